#include "cluster/chaos/runner/scenario_step.h"

#include "cluster/chaos/runner/nemesis.h"
#include "cluster/chaos/runner/scenario_await.h"
#include "cluster/chaos/runner/scenario_break.h"
#include "cluster/chaos/runner/scenario_condition.h"
#include "cluster/chaos/runner/scenario_lead.h"
#include "cluster/chaos/runner/scenario_members.h"
#include "cluster/chaos/runner/scenario_order.h"
#include "cluster/chaos/runner/scenario_request.h"
#include "cluster/chaos/runner/scenario_rest.h"
#include "cluster/chaos/runner/scenario_tamper.h"
#include "cluster/chaos/runner/scenario_timed.h"
#include "cluster/chaos/runner/scenario_traffic.h"
#include "cluster/chaos/runner/scenario_workload.h"
#include "cluster/terminal/tick.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/plural.h"
#include "node/base/proc_set.h"

#include <stdarg.h>
#include <stdio.h>

/* -- What all steps use. -- */

int64_t scenario_step_now_us(const struct scenario_step_state *st)
{
    return st->ops->now_us(st->ops->context);
}

bool scenario_step_is_interrupted(const struct scenario_step_state *st)
{
    return st->ops->interrupted(st->ops->context);
}

const struct msg_op_node_status *scenario_step_status(const struct scenario_step_state *st,
                                                      struct proc_id node)
{
    return &st->cluster_status->procs[node.v - 1].node;
}

void scenario_step_result(struct scenario_step_state *st, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(st->result, sizeof st->result, format, args);
    va_end(args);
}

void scenario_step_survey(struct scenario_step_state *st)
{
    st->ops->survey(st->ops->context, st->cluster_status);
    for (uint32_t i = 0; i < st->faults_n; i++) {
        const struct scenario_fault *f = &st->faults[i];
        const struct topology_proc *p = topology_proc_of(&st->cluster->topology, f->target);
        if (p != NULL && p->kind == PROC_NODE && fault_row(f->how)->life == FAULT_LIFE_ALONE) {
            cluster_status_mark_down(&st->cluster->topology, st->cluster_status, f->target);
        }
    }
}

static int64_t starved_us(const struct scenario_step_state *st)
{
    return st->ops->world == NULL ? tick_starved_us() : 0;
}

bool scenario_step_is_watched(const struct scenario_step_state *st,
                              const struct scenario_step *step)
{
    return st->setup.is_watched || scenario_time_is_set(&step->at);
}

void scenario_step_wait_begin(struct scenario_step_state *st)
{
    if (st->wait.until_us == 0) {
        st->wait = (struct scenario_step_wait){.from_us = scenario_step_now_us(st),
                                               .starved_us = starved_us(st)};
    }
}

void scenario_step_wait_end(struct scenario_step_state *st)
{
    if (st->wait.until_us == 0) {
        st->wait.until_us = scenario_step_now_us(st);
        st->wait.starved_us =
            min(starved_us(st) - st->wait.starved_us, st->wait.until_us - st->wait.from_us);
    }
}

/* -- The steps that need no module of their own. -- */

static int do_nothing(struct scenario_step_state *)
{
    return OUTCOME_DONE;
}

static bool never(struct scenario_step_state *)
{
    return false;
}

static bool always(struct scenario_step_state *)
{
    return true;
}

/* Polling keeps the narration going. An exact scenario must send no query that it does not need. */
static int look_on(struct scenario_step_state *st)
{
    if (st->scenario->exact) {
        st->ops->pass_until(st->ops->context, st->until_us);
    } else {
        TRY(scenario_await(st, (struct scenario_await){.holds = never, .suffices = always}));
    }

    scenario_step_result(st, "that time has passed");
    return scenario_step_is_interrupted(st) ? OUTCOME_INTERRUPTED : OUTCOME_DONE;
}

static int snapshot(struct scenario_step_state *st)
{
    if (st->step->whom.kind == SCENARIO_WHOM_TARGET) {
        return scenario_order_snapshot(st);
    }

    TRY(scenario_condition_snapshots(st));

    uint64_t holders = 0;
    PROC_SET_EACH (id, design_nodes(&st->cluster->topology)) {
        holders |= scenario_step_status(st, id)->snapshot >= st->before ? proc_set_of(id) : 0;
    }

    char names[MEMBERS_NAMES_LEN];
    scenario_step_result(st, "%s %s a snapshot",
                         members_names(&st->cluster->topology, holders, names),
                         plural_of(members_count(holders), "has", "have"));
    return OUTCOME_DONE;
}

/* The client's last writes change the registry, so their time is not the step's. They may need an
 * election. */
static void end_writes(struct scenario_step_state *st)
{
    scenario_workload_end(st);
    if (!st->setup.is_random) {
        st->pace.timers_held = false;
        scenario_workload_await(st);
    }
}

static int settle(struct scenario_step_state *st)
{
    if (st->setup.is_timed) {
        return scenario_timed_settle(st);
    }
    return st->pace.is_on ? scenario_rest_settle(st) : scenario_condition_same_state(st);
}

static int await_sentence(struct scenario_step_state *st)
{
    while (!scenario_lesson_saw(&st->lesson, st->ops->world, st->step->text)) {
        if (scenario_step_is_interrupted(st)) {
            return OUTCOME_INTERRUPTED;
        }
        if (scenario_step_now_us(st) >= st->until_us) {
            /* Not OUTCOME_TIMEOUT: the lesson must end here, because its later texts would be
             * false. */
            return outcome_error(OUTCOME_NO, NULL, "no sentence of the Raft view said so within %s",
                                 scenario_time_of(st->step->within.us).text);
        }
        st->ops->pass_step(st->ops->context, st->until_us);
    }
    return OUTCOME_DONE;
}

/* The text is shown at this moment, so the next step must happen after it. */
static int show_text(struct scenario_step_state *st, bool claims)
{
    if (st->ops->world == NULL) {
        return OUTCOME_DONE; /* real processes cannot pause; the step's line shows the text */
    }

    st->ops->pass_ms(st->ops->context, 0); /* finish what is due at this moment */
    if (scenario_step_is_interrupted(st)) {
        return OUTCOME_INTERRUPTED;
    }

    scenario_lesson_say(&st->lesson, st->ops->world, st->step);
    if (claims) {
        scenario_lesson_claim(&st->lesson, st->ops->world, st->step);
    }
    st->ops->pass_step(st->ops->context, scenario_step_now_us(st) + 1);
    return OUTCOME_DONE;
}

static int say(struct scenario_step_state *st)
{
    return show_text(st, false);
}

static int claim(struct scenario_step_state *st)
{
    return show_text(st, true);
}

/* -- One row for each row of SCENARIO_STEP_MAP. -- */

static const struct {
    int (*play)(struct scenario_step_state *st);
    unsigned traits;
    void (*prepare)(struct scenario_step_state *st); /* may be NULL */
} rows[SCENARIO_STEPS] = {
    [SCENARIO_HEALTHY] = {.play = scenario_condition_healthy},
    [SCENARIO_TRAFFIC] = {.play = scenario_traffic_await},
    [SCENARIO_BREAK] = {.play = scenario_break_process},
    [SCENARIO_CUT] = {.play = scenario_break_cut},
    [SCENARIO_FLAP] = {.play = scenario_break_flap},
    [SCENARIO_FAULTS] = {.play = nemesis_play},
    [SCENARIO_REHOMED] = {.play = scenario_condition_rehomed},
    [SCENARIO_PG_MOVED] = {.play = scenario_condition_pg_moved},
    [SCENARIO_PG_BACK] = {.play = scenario_condition_pg_back},
    [SCENARIO_PG_DUE] = {.play = scenario_condition_pg_due},
    [SCENARIO_PG_NONE] = {.play = scenario_condition_pg_none},
    [SCENARIO_PAIRED] = {.play = scenario_condition_paired},
    [SCENARIO_REST] = {.play = scenario_condition_rest},
    [SCENARIO_LOOK_ON] = {.play = look_on},
    [SCENARIO_ROUTED] = {.play = scenario_condition_routed},
    [SCENARIO_PRESERVED_OVER] = {.play = scenario_condition_preserved_over},
    [SCENARIO_QUORUM] = {.play = scenario_condition_quorum},
    [SCENARIO_NO_QUORUM] = {.play = scenario_condition_no_quorum},
    [SCENARIO_ACCEPTED] = {.play = scenario_condition_accepted},
    [SCENARIO_REFUSED] = {.play = scenario_condition_refused},
    [SCENARIO_LEAD] = {.play = scenario_lead_take,
                       .traits = SCENARIO_STEP_ELECTS | SCENARIO_STEP_REFUSABLE},
    [SCENARIO_ENTRIES] = {.play = scenario_condition_entries, .traits = SCENARIO_STEP_REFUSABLE},
    [SCENARIO_SNAPSHOT] = {.play = snapshot, .traits = SCENARIO_STEP_REFUSABLE},
    [SCENARIO_RESTART] = {.play = do_nothing}, /* scenario_restart.h gives its parts */
    [SCENARIO_HEAL] = {.play = scenario_break_heal, .traits = SCENARIO_STEP_UNDOES},
    [SCENARIO_PHONES_HOME] = {.play = scenario_condition_phones_home},
    [SCENARIO_HOME] = {.play = scenario_condition_home},
    [SCENARIO_TRAFFIC_OFF] = {.play = scenario_traffic_stop},
    [SCENARIO_QUIET] = {.play = scenario_condition_quiet, .prepare = scenario_workload_end},
    [SCENARIO_SETTLED] = {.play = settle, .traits = SCENARIO_STEP_SETTLES, .prepare = end_writes},
    [SCENARIO_TIME_OUT] = {.play = scenario_lead_time_out, .traits = SCENARIO_STEP_REFUSABLE},
    [SCENARIO_WRITE] = {.play = scenario_request_write},
    [SCENARIO_READ] = {.play = scenario_request_read},
    [SCENARIO_REGISTER] = {.play = scenario_order_register},
    [SCENARIO_ADD] = {.play = scenario_members_add, .traits = SCENARIO_STEP_REFUSABLE},
    [SCENARIO_REMOVE] = {.play = scenario_members_remove, .traits = SCENARIO_STEP_REFUSABLE},
    [SCENARIO_RECOVER] = {.play = scenario_order_recover, .traits = SCENARIO_STEP_REFUSABLE},
    [SCENARIO_PROMOTE] = {.play = scenario_members_promote, .traits = SCENARIO_STEP_REFUSABLE},
    [SCENARIO_DROP] = {.play = scenario_tamper_drop},
    [SCENARIO_DELAY] = {.play = scenario_tamper_delay},
    [SCENARIO_DUPLICATE] = {.play = scenario_tamper_duplicate},
    [SCENARIO_UNTIL] = {.play = await_sentence},
    [SCENARIO_SAY] = {.play = say},
    [SCENARIO_ASK] = {.play = say},
    [SCENARIO_CHOOSE] = {.play = say},
    [SCENARIO_CLAIM] = {.play = claim},
    [SCENARIO_END] = {.play = do_nothing},
};

bool scenario_step_has(const struct scenario_step *step, enum scenario_step_trait trait)
{
    return (rows[step->step].traits & trait) != 0;
}

void scenario_step_prepare(struct scenario_step_state *st, const struct scenario_step *step)
{
    if (rows[step->step].prepare != NULL) {
        rows[step->step].prepare(st);
    }
}

int scenario_step_run(struct scenario_step_state *st, const struct scenario_step *step)
{
    if (st->forward.unknown) {
        scenario_step_survey(st);
        scenario_write_find(st->client, st->cluster_status, &st->forward);
    }

    st->step = step;
    st->until_us = scenario_step_now_us(st) + step->limit.us;
    st->why[0] = st->detail[0] = st->result[0] = '\0';
    st->is_result_first = false;
    st->mark = SCENARIO_STEP_OK;
    st->counted = st->saw_leg = st->is_delivered = st->got_other_answer = false;
    st->subject = (struct proc_id){0};
    st->order = st->trap = 0;
    st->resting = 0;
    st->overtime.us = st->held_us = 0;
    st->wait.until_us = 0;
    scenario_step_wait_begin(st);

    ASSERT(rows[step->step].play != NULL);
    return rows[step->step].play(st);
}
