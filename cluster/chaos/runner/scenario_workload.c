#include "cluster/chaos/runner/scenario_workload.h"

#include "cluster/chaos/runner/scenario_restart.h"
#include "cluster/sim/sim_world.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/process/workload.h"

#include <stdio.h>

#define ORDER_MS         1000
#define ORDER_TRIES      3 /* a session that breaks loses the order */
#define POLL_MS          50
#define WRITES_PER_BATCH 10

static bool has_workload(const struct scenario_step_state *st)
{
    return st->scenario != NULL && (st->setup.writes > 0 || scenario_asks_workload(st->scenario));
}

static int64_t steps_us(const struct topology *t, const struct scenario_step *steps, uint32_t n)
{
    int64_t us = 0;
    for (uint32_t i = 0; i < n; i++) {
        const uint32_t times =
            steps[i].step == SCENARIO_RESTART ? SCENARIO_RESTART_PARTS * t->procs_n : 1;
        us += times * steps[i].limit.us;
    }
    return us;
}

/* The workload's deadline: the time that the faults and the steps may take, and a margin. */
static uint32_t at_most_s(const struct scenario_step_state *st)
{
    const struct scenario *s = st->scenario;
    const struct topology *t = &st->cluster->topology;
    int64_t us = 0;
    for (uint32_t i = 0; i < s->faults_count; i++) {
        const struct scenario_entry *e = &s->faults[i];
        us = max(us, e->at.us + e->lasts.us);
    }

    us += steps_us(t, s->when, s->when_count) + t->timers.live_bound.us;
    if (!st->setup.is_random) {
        us += steps_us(t, s->then, s->then_count);
    }
    return (uint32_t)min(us / 1000000 + 1, (int64_t)UINT32_MAX);
}

/* A write and its reads are five entries on three nodes. With `raft_batch: 1`, as in a lesson, a
 * follower takes 50 entries a second, so from ten writes a second on it would never catch up. */
static bool outruns_log(const struct scenario *s)
{
    return s->raft_batch > 0 && s->writes <= WORKLOAD_LOAD_SAMPLE &&
           s->writes / WRITES_PER_BATCH >= s->raft_batch;
}

static struct workload_plan plan_of(const struct scenario_step_state *st)
{
    const struct scenario *s = st->scenario;
    return (struct workload_plan){.rate = st->setup.writes,
                                  .reads = s->reads,
                                  .clients = s->clients,
                                  .even = !st->setup.is_random,
                                  .local = s->reads > 0 && s->read == SCENARIO_READ_LOCAL,
                                  .read_at = s->read_at,
                                  .sparing = outruns_log(s),
                                  .timeout = {s->client_timeout.us}};
}

/* An empty plan ends the workload. Returns whether it is known to be at work. */
static bool order(const struct scenario_step_state *st, struct workload_plan plan)
{
    if (st->ops->world != NULL) {
        return sim_world_workload(st->ops->world, plan);
    }

    const struct topology *t = &st->cluster->topology;
    const uint64_t recorders = design_kind(t, PROC_RECORDER);
    struct msg m = {.kind = MSG_OP_COMMAND,
                    .op_command = {.verb = OP_VERB_WORKLOAD,
                                   .value = plan.rate,
                                   .even = plan.even,
                                   .reads = plan.reads,
                                   .clients = plan.clients,
                                   .local = plan.local,
                                   .read_at = plan.read_at,
                                   .timeout_ms = (uint32_t)duration_to_ms(plan.timeout)}};
    snprintf(m.op_command.text, sizeof m.op_command.text, "%u", (uint32_t)t->traffic.seed);
    snprintf(m.op_command.to, sizeof m.op_command.to, "%u", at_most_s(st));

    for (int i = 0; i < ORDER_TRIES && recorders != 0; i++) {
        const struct operator_ask *ask =
            operator_ask_one(st->client, proc_set_first(recorders), &m, ORDER_MS);
        if (ask->err == ERR_OK) {
            return ask->answer.op_done.value != 0;
        }
    }
    return false;
}

bool scenario_workload_spans_steps(const struct scenario_step_state *st)
{
    return scenario_asks_workload(st->scenario) && !st->setup.is_random;
}

void scenario_workload_begin(struct scenario_step_state *st)
{
    if (!has_workload(st) || st->writing) {
        return;
    }

    st->writing = true;
    if (!order(st, plan_of(st))) {
        outcome_progress("no forwards or settings are written: that needs a running recorder");
    }
}

void scenario_workload_lead_in(struct scenario_step_state *st)
{
    if (has_workload(st) && !st->setup.is_random) {
        scenario_workload_begin(st);

        /* Without a phase `given`, the first step must come before any election. */
        if (st->scenario->given_count > 0) {
            st->ops->pass_ms(st->ops->context, WORKLOAD_LEAD_IN_MS);
        }
    }
}

void scenario_workload_end(struct scenario_step_state *st)
{
    if (st->writing) {
        st->writing = false;
        (void)order(st, (struct workload_plan){.rate = 0});
    }
}

void scenario_workload_await(const struct scenario_step_state *st)
{
    /* The workload gives up after twice live_bound. */
    while (has_workload(st) && order(st, (struct workload_plan){.rate = 0}) &&
           !st->ops->interrupted(st->ops->context)) {
        st->ops->pass_ms(st->ops->context, POLL_MS);
    }
}
