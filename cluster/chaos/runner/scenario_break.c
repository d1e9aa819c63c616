#include "cluster/chaos/runner/scenario_break.h"

#include "cluster/lab/breaking/cut_parts.h"
#include "cluster/lab/breaking/target.h"
#include "node/base/design.h"
#include "node/base/proc_set.h"
#include "proto/time_out.h"

#include <string.h>

#define FLAP_POLL_MS 10
#define ORDER_MS     200

/* The step's target, or the sides of its cut; NULL if it names neither. */
static const char *whom_of(const struct scenario_step *step)
{
    if (step->target[0] != '\0') {
        return step->target;
    }
    return step->sides[0] != '\0' ? step->sides : NULL;
}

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

/* The name or role of the process that a step breaks; `room` may hold the text. */
static const char *target_of(const struct scenario_step_state *st, const struct scenario_step *step,
                             char room[2 * NAME_LEN])
{
    if (strcmp(step->target, SCENARIO_ITS_BACKUP) == 0) {
        snprintf(room, 2 * NAME_LEN, TARGET_BACKUP "%s", st->scenario->target);
        return room;
    }
    return step->target[0] != '\0' ? step->target : st->scenario->target;
}

/* Fill in the fault of a step, resolving its roles to processes. */
static int find(struct scenario_step_state *st, const struct scenario_step *step,
                struct scenario_fault *f)
{
    const struct topology *t = &st->cluster->topology;
    if (step->sides[0] != '\0') {
        f->whom = step->sides;
        f->cut.net = step->net;
        f->cut.reject = step->reject;
        f->cut.one_way = step->one_way;
        if (step->text[0] == '\0' && st->pace.is_on) {
            snprintf(st->detail, sizeof st->detail, "%.*s", (int)sizeof st->detail - 1,
                     step->sides);
        }

        TRY(cut_parts_find(step->sides, t, st->cluster_status, &f->cut.from, &f->cut.to));
        return cut_parts_separate(&f->cut, step->sides, t);
    }

    f->whom = step->target[0] != '\0' ? step->target : st->scenario->target;
    f->how = step->how != FAULT_NONE ? step->how : st->trigger->how;
    const bool own = step->how != FAULT_NONE || step->service != SERVICE_NONE;
    f->service = own ? step->service : st->trigger->service;
    f->wipe = step->wipe;
    memcpy(f->params.of[FAULT_PARAMS_LATENCY], step->by, sizeof step->by);

    /* The file is valid, because another of its triggers may suit the step's service. */
    if (f->service != SERVICE_NONE && fault_of_service(f->how) == FAULT_NONE) {
        return outcome_error(OUTCOME_USAGE, NULL, "%s breaks a whole process, not a single service",
                             fault_word(f->how));
    }

    char room[2 * NAME_LEN];
    int code = target_find(target_of(st, step, room), t, st->cluster_status, &f->target);
    snprintf(st->detail, sizeof st->detail, "%s", topology_name(t, f->target));
    return code;
}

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

int scenario_break_make(struct scenario_step_state *st, const struct scenario_step *step)
{
    struct scenario_fault f = {.whom = NULL};
    if (st->faults_n == SCENARIO_FAULTS_MAX) {
        return outcome_error(OUTCOME_CONFIG, NULL, "more than %d faults at a time",
                             SCENARIO_FAULTS_MAX);
    }

    st->ops->survey(st->ops->context, st->cluster_status);
    if (find(st, step, &f) != OUTCOME_DONE) {
        return OUTCOME_NO;
    }

    scenario_break_note_active(st, &f);
    int code = make(st, &f);
    if (code == OUTCOME_DONE) {
        st->faults[st->faults_n++] = f;
    }
    return code;
}

static void pass_until(const struct scenario_step_state *st, int64_t until_us)
{
    while (st->ops->now_us(st->ops->context) < until_us &&
           !st->ops->interrupted(st->ops->context)) {
        st->ops->pass_ms(st->ops->context, FLAP_POLL_MS);
    }
}

int scenario_break_flap(struct scenario_step_state *st, const struct scenario_step *step,
                        struct duration within)
{
    struct scenario_fault f = {.whom = NULL};
    int64_t half_us = within.us / (2 * (int64_t)step->count);

    st->ops->survey(st->ops->context, st->cluster_status);
    if (find(st, step, &f) != OUTCOME_DONE) {
        return OUTCOME_NO;
    }

    scenario_break_note_active(st, &f);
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
    return OUTCOME_DONE;
}

/* Whether a HEAL step means this fault. It names a fault as the step that made it did, or by the
 * processes that the fault's roles stood for. */
static bool is_meant(const struct scenario_step_state *st, const struct scenario_step *step,
                     const struct scenario_fault *f)
{
    const struct topology *t = &st->cluster->topology;
    const char *whom = whom_of(step);
    if (step->how != FAULT_NONE && step->how != f->how) {
        return false;
    }
    if (whom == NULL || strcmp(whom, f->whom) == 0) {
        return true;
    }
    if (proc_id_some(f->target)) {
        return strcmp(whom, topology_name(t, f->target)) == 0;
    }

    char sides[SCENARIO_TEXT_LEN];
    cut_text(&f->cut, t, sides, sizeof sides);
    return strcmp(whom, sides) == 0;
}

int scenario_break_undo(struct scenario_step_state *st, const struct scenario_step *step)
{
    const char *whom = whom_of(step);
    uint32_t left = 0;
    uint32_t met = 0;
    int code = OUTCOME_DONE;

    for (uint32_t i = 0; i < st->faults_n; i++) {
        const struct scenario_fault f = st->faults[i];
        bool meant = is_meant(st, step, &f);
        met += meant;
        if (meant && code == OUTCOME_DONE) {
            code = st->ops->undo(st->ops->context, &f);
        }
        if (!meant || code != OUTCOME_DONE) {
            st->faults[left++] = f;
        }
    }

    st->faults_n = left;
    if (met == 0 && whom != NULL) {
        return outcome_error(OUTCOME_CONFIG, NULL, "there is no active fault for '%s'", whom);
    }
    return code;
}
