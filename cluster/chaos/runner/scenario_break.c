#include "cluster/chaos/runner/scenario_break.h"

#include "cluster/chaos/runner/scenario_traffic.h"
#include "cluster/lab/breaking/cut_parts.h"
#include "cluster/terminal/text.h"
#include "node/base/design.h"
#include "node/base/proc_set.h"
#include "proto/time_out.h"

#include <string.h>

#define FLAP_POLL_MS 10
#define ORDER_MS     200

bool scenario_break_met(const struct scenario_step_state *st, struct proc_id proc)
{
    for (uint32_t i = 0; i < st->faults_n; i++) {
        if (proc_id_eq(st->faults[i].target, proc)) {
            return true;
        }
    }
    return false;
}

/* Whether the fault hits a PG side, its network or its CTI Manager. Any fault on the CTI Manager's
 * node counts, because a CTI Manager closes its providers when the local CallManager is gone. */
static bool hits(const struct scenario_fault *f, const struct topology *t, struct proc_id side)
{
    struct proc_id node = topology_proc_of(t, side)->ctimanager_node;
    if (proc_id_some(f->target)) {
        return proc_id_eq(f->target, side) || proc_id_eq(f->target, node);
    }
    return proc_set_has(f->cut.from, side);
}

/* The PG side that is active before the first fault. With several pairs, it is the active side that
 * the fault hits, or else the first active side. */
static struct proc_id active_before(const struct scenario_step_state *st,
                                    const struct scenario_fault *f)
{
    const struct topology *t = &st->cluster->topology;
    struct proc_id active = {0};
    for (uint16_t v = 1; v <= t->procs_n; v++) {
        struct proc_id side = {v};
        if (t->procs[v - 1].kind == PROC_PG && st->cluster_status->procs[v - 1].pg.active) {
            if (hits(f, t, side)) {
                return side;
            }
            if (!proc_id_some(active)) {
                active = side;
            }
        }
    }
    return active;
}

void scenario_break_note_active(struct scenario_step_state *st, const struct scenario_fault *f)
{
    if (st->faults_n == 0) {
        st->active = active_before(st, f);
        st->pg_lost = false;
    }
    st->pg_lost = st->pg_lost || (proc_id_some(st->active) && proc_id_some(f->target) &&
                                  hits(f, &st->cluster->topology, st->active));
}

/* These two fill in the fault of the current step, and resolve its roles. */
typedef int find_fault(struct scenario_step_state *st, struct scenario_fault *ret);

static int find_cut(struct scenario_step_state *st, struct scenario_fault *ret)
{
    const struct topology *t = &st->cluster->topology;
    const struct scenario_step *step = st->step;
    *ret = (struct scenario_fault){
        .whom = step->whom,
        .cut = {.net = step->net, .reject = step->reject, .one_way = step->one_way}};
    if (step->text[0] == '\0' && st->pace.is_on) {
        text_add(st->detail, sizeof st->detail, "%s", step->whom.words);
    }

    TRY(scenario_whom_find_sides(&step->whom, t, st->cluster_status, &ret->cut));
    return cut_parts_separate(&ret->cut, step->whom.words, t);
}

static int find_process(struct scenario_step_state *st, struct scenario_fault *ret)
{
    const struct topology *t = &st->cluster->topology;
    const struct scenario_step *step = st->step;
    const bool own = step->how != FAULT_NONE || step->service != SERVICE_NONE;
    *ret = (struct scenario_fault){.whom = step->whom,
                                   .how = step->how != FAULT_NONE ? step->how : st->trigger->how,
                                   .service = own ? step->service : st->trigger->service,
                                   .wipe = step->wipe};
    if (ret->how == FAULT_DISK_STALL) {
        ret->stalls_until_us = scenario_step_now_us(st) + step->by.us;
    } else if (step->by.us > 0) {
        text_add(ret->params.of[FAULT_PARAMS_LATENCY], FAULT_PARAMS_LEN, "%s",
                 scenario_time_of(step->by.us).text);
    }

    /* The file is valid, because another of its triggers may suit the step's service. */
    if (ret->service != SERVICE_NONE && fault_of_service(ret->how) == FAULT_NONE) {
        return outcome_error(OUTCOME_USAGE, NULL, "%s breaks a whole process, not a single service",
                             fault_word(ret->how));
    }

    const int code = scenario_whom_find(&step->whom, t, st->cluster_status, &ret->target);
    snprintf(st->detail, sizeof st->detail, "%s", topology_name(t, ret->target));
    st->subject = ret->target;
    return code;
}

/* -- The outcomes, for the answer of an exercise. -- */

static const char *state_of(const struct scenario_fault *f)
{
    switch ((int)f->how) {
    case FAULT_DISK_SLOW:
        return "has a slow disk";
    case FAULT_DISK_STALL:
        return "has a stalled disk";
    case FAULT_DISK_FULL:
        return "has a full disk";
    case FAULT_DISK_ERROR:
        return "has a failing disk";
    case FAULT_HANG:
        return "hangs";
    case FAULT_UNPLUG:
        return "is unplugged";
    default:
        return f->wipe ? "is down, and has lost its disk" : "is down";
    }
}

static void add_cut(struct scenario_step_state *st, const struct cut *cut, const char *fate)
{
    const struct topology *t = &st->cluster->topology;
    char from[MEMBERS_NAMES_LEN], to[MEMBERS_NAMES_LEN];
    text_add(st->result, sizeof st->result, "messages %s %s %s %s %s",
             cut->one_way ? "from" : "between", members_names(t, cut->from, from),
             cut->one_way ? "to" : "and", members_names(t, cut->to, to), fate);
}

static void add_healed(struct scenario_step_state *st, const struct scenario_fault *f)
{
    text_add(st->result, sizeof st->result, "%s", st->result[0] != '\0' ? "; " : "");
    if (!proc_id_some(f->target)) {
        add_cut(st, &f->cut, "are no longer cut");
        return;
    }

    const char *state = "is back";
    if (f->how == FAULT_DISK_SLOW) {
        state = "has a fast disk again";
    } else if (fault_row(f->how)->target == FAULT_TARGET_DISK) {
        state = "has a sound disk again";
    }
    text_add(st->result, sizeof st->result, "%s %s",
             topology_name(&st->cluster->topology, f->target), state);
}

/* -- The steps. -- */

static bool promises_split(const struct scenario *s)
{
    for (uint32_t i = 0; i < s->promises_count; i++) {
        if (strcmp(s->promises[i].judge, "vote_splits") == 0) {
            return true;
        }
    }
    return false;
}

void scenario_break_allow_split(struct scenario_step_state *st)
{
    if (!promises_split(st->scenario)) {
        return;
    }

    const struct msg order = {
        .kind = MSG_OP_COMMAND,
        .op_command = {.verb = OP_VERB_TIME_OUT, .value = TIME_OUT_WITH_LEADER}};
    PROC_SET_EACH (node, design_kind(&st->cluster->topology, PROC_NODE)) {
        (void)operator_ask_one(st->client, node, &order, ORDER_MS); /* it may be down */
    }
}

/* Inject a resolved fault. The first fault on real processes starts the narration, which the ending
 * of an exercise makes needless. */
static int make(struct scenario_step_state *st, struct scenario_fault *f)
{
    int64_t t0_us = 0;
    scenario_break_allow_split(st);
    int code = st->ops->make(st->ops->context, f, &t0_us);
    const bool is_told = st->ops->writes_events && !st->pace.is_on;
    if (code == OUTCOME_DONE && is_told && st->narrate == NULL) {
        st->narrate = narrate_new(st->cluster, t0_us, st->quiet);
    }
    return code;
}

static int aim(struct scenario_step_state *st, find_fault *find, struct scenario_fault *ret)
{
    st->ops->survey(st->ops->context, st->cluster_status);
    if (find(st, ret) != OUTCOME_DONE) {
        return OUTCOME_NO;
    }

    scenario_break_note_active(st, ret);
    return OUTCOME_DONE;
}

/* On success, the fault is the last of `faults`. */
static int make_lasting(struct scenario_step_state *st, find_fault *find)
{
    struct scenario_fault f;
    scenario_traffic_await_setup(st);
    if (st->faults_n == SCENARIO_FAULTS_MAX) {
        return outcome_error(OUTCOME_CONFIG, NULL, "more than %d faults at a time",
                             SCENARIO_FAULTS_MAX);
    }

    TRY(aim(st, find, &f));
    TRY(make(st, &f));
    st->faults[st->faults_n++] = f;
    st->is_result_first = true;
    return OUTCOME_DONE;
}

int scenario_break_process(struct scenario_step_state *st)
{
    TRY(make_lasting(st, find_process));

    const struct scenario_fault *f = &st->faults[st->faults_n - 1];
    scenario_step_result(st, "%s %s", topology_name(&st->cluster->topology, f->target),
                         state_of(f));
    return OUTCOME_DONE;
}

int scenario_break_cut(struct scenario_step_state *st)
{
    TRY(make_lasting(st, find_cut));

    add_cut(st, &st->faults[st->faults_n - 1].cut, "are lost");
    return OUTCOME_DONE;
}

static void pass_until(const struct scenario_step_state *st, int64_t until_us)
{
    while (st->ops->now_us(st->ops->context) < until_us &&
           !st->ops->interrupted(st->ops->context)) {
        st->ops->pass_ms(st->ops->context, FLAP_POLL_MS);
    }
}

int scenario_break_flap(struct scenario_step_state *st)
{
    const struct scenario_step *step = st->step;
    const int64_t half_us = step->limit.us / (2 * (int64_t)step->count);
    struct scenario_fault f;
    scenario_traffic_await_setup(st);
    TRY(aim(st, find_cut, &f));

    for (uint32_t i = 0; i < step->count; i++) {
        TRY(make(st, &f));

        /* A busy machine is slow to make a cut. Catching up would heal it before anyone notices. */
        int64_t next_us = st->ops->now_us(st->ops->context) + half_us;
        pass_until(st, next_us);

        const int code = st->ops->undo(st->ops->context, &f);
        if (st->narrate != NULL) {
            narrate_step(st->narrate);
        }

        next_us += half_us;
        pass_until(st, next_us);

        if (st->ops->interrupted(st->ops->context)) {
            return OUTCOME_INTERRUPTED;
        }
        TRY(code);
    }

    add_cut(st, &f.cut, "were lost for half of that time");
    return OUTCOME_DONE;
}

/* Whether a step `heal` means this fault. It names a fault as the step that made it did, or by the
 * processes that the fault's roles stood for. */
static bool is_meant(const struct scenario_whom *whom, enum fault_kind how,
                     const struct scenario_fault *f)
{
    if (how != FAULT_NONE && how != f->how) {
        return false;
    }
    if (whom->kind == SCENARIO_WHOM_NOBODY || scenario_whom_eq(whom, &f->whom)) {
        return true;
    }

    const struct scenario_whom resolved = {
        .kind = proc_id_some(f->target) ? SCENARIO_WHOM_TARGET : SCENARIO_WHOM_SIDES,
        .target.proc = f->target,
        .sides = {.from.procs = f->cut.from, .to.procs = f->cut.to}};
    return scenario_whom_eq(whom, &resolved);
}

static int undo(struct scenario_step_state *st, const struct scenario_whom *whom,
                enum fault_kind how)
{
    uint32_t left = 0;
    uint32_t met = 0;
    int code = OUTCOME_DONE;

    for (uint32_t i = 0; i < st->faults_n; i++) {
        const struct scenario_fault f = st->faults[i];
        const bool meant = is_meant(whom, how, &f);
        met += meant;
        if (meant && code == OUTCOME_DONE) {
            code = st->ops->undo(st->ops->context, &f);
            add_healed(st, &f);
        }
        if (!meant || code != OUTCOME_DONE) {
            st->faults[left++] = f;
        }
    }

    st->faults_n = left;
    st->is_result_first = true;
    if (met == 0 && whom->kind != SCENARIO_WHOM_NOBODY) {
        return outcome_error(OUTCOME_CONFIG, NULL, "there is no active fault for '%s'",
                             whom->words);
    }
    if (met == 0) {
        scenario_step_result(st, "there is nothing to heal");
    }
    return code;
}

int scenario_break_heal(struct scenario_step_state *st)
{
    return undo(st, &st->step->whom, st->step->how);
}

int scenario_break_undo_all(struct scenario_step_state *st)
{
    return undo(st, &(struct scenario_whom){.kind = SCENARIO_WHOM_NOBODY}, FAULT_NONE);
}
