#include "cluster/control/runner/nemesis.h"

#include "cluster/control/runner/fault_aim.h"
#include "cluster/control/runner/fault_lines.h"
#include "cluster/control/runner/scenario_break.h"
#include "cluster/control/runner/scenario_workload.h"
#include "cluster/control/scenario/scenario_entries.h"
#include "cluster/control/terminal/memory.h"
#include "cluster/figures/fault_words.h"
#include "node/base/minmax.h"

#include <string.h>

#define POLL_MS  20
#define AGAIN_US 250000 /* between two tries of a waiting fault, and between two lines */

struct nemesis {
    struct scenario_step_state *st;
    struct fault_lines ticker;
    int64_t began_us, patience_us;
    int64_t *next_us; /* when each fault is tried next; INT64_MAX: it is made or left out */
    uint32_t first;   /* that is neither */
    char why[CLUSTER_STATUS_WHY_LEN]; /* of the last error */
};

static int64_t now_us(const struct nemesis *n)
{
    return n->st->ops->now_us(n->st->ops->context);
}

/* -- Making and undoing. -- */

/* Keep the first error of the cluster for the verdict. The faults go on. */
static void blame(struct nemesis *n)
{
    if (n->st->why[0] == '\0') {
        memcpy(n->st->why, n->why, sizeof n->why);
    }
}

static void note_played(struct nemesis *n, const struct scenario_entry *e,
                        const struct scenario_fault *f, int64_t at_us)
{
    const struct topology *t = &n->st->cluster->topology;
    struct scenario_entry *played = &n->st->played[n->st->played_n++];
    char parts[FAULT_WORDS_TARGET_LEN];
    *played = *e;

    if (!n->st->scenario->exact) {
        scenario_entries_time(max(at_us - n->began_us, 0), played->at);
    }
    if (f->how == FAULT_ENTRY) {
        return;
    }
    if (proc_id_some(f->target)) {
        snprintf(played->target, sizeof played->target, "%s", topology_name(t, f->target));
    } else if (strlen(fault_words_target(t, (const uint64_t[]){f->cut.from, f->cut.to}, parts)) <
               sizeof played->sides) {
        memcpy(played->sides, parts, strlen(parts) + 1);
    }
}

/* When a fault that is made now ends. */
static int64_t end_of(const struct nemesis *n, const struct scenario_entry *e)
{
    if (n->st->scenario->exact) {
        return n->began_us + scenario_entries_us(e->at) + scenario_entries_us(e->lasts);
    }
    return now_us(n) + scenario_entries_us(e->lasts);
}

static void postpone_or_skip(struct nemesis *n, uint32_t i, const char *advice)
{
    const struct scenario_entry *e = &n->st->scenario->faults[i];
    if (now_us(n) < n->began_us + scenario_entries_us(e->at) + n->patience_us) {
        n->next_us[i] = now_us(n) + AGAIN_US;
        return;
    }

    if (n->st->skipped[0] == '\0') {
        snprintf(n->st->skipped, sizeof n->st->skipped,
                 "the fault '%s' of %s at %s was skipped, because %s", fault_word(e->fault),
                 scenario_entries_whom(e), e->at, n->why);
        n->st->skipped_advice = advice;
    }
    if (!n->st->quiet) {
        outcome_progress("skipped: %s at %s: %s", fault_word(e->fault), e->at, n->why);
    }
}

static int try_one(struct nemesis *n, uint32_t i)
{
    struct scenario_step_state *st = n->st;
    const struct scenario_entry *e = &st->scenario->faults[i];
    n->next_us[i] = INT64_MAX;

    struct scenario_fault f;
    int64_t at_us = 0;
    const char *advice = NULL;
    int code = fault_aim_now(st, e, &f, &advice);
    if (code == OUTCOME_DONE) {
        scenario_break_note_active(st, &f);
        scenario_break_allow_split(st);
        f.until_us = end_of(n, e);
        code = st->ops->make(st->ops->context, &f, &at_us);
    }

    if (code == OUTCOME_NO || code == OUTCOME_EXISTS || code == OUTCOME_UNREACHABLE) {
        postpone_or_skip(n, i, advice);
        /* An order without an answer may have been obeyed. */
        return f.id != 0 ? st->ops->undo(st->ops->context, &f) : OUTCOME_DONE;
    }

    if (code == OUTCOME_DONE || f.id != 0) {
        f.until_us = end_of(n, e); /* making it took time */
        st->faults[st->faults_n++] = f;
        note_played(n, e, &f, at_us);
    }
    if (code == OUTCOME_TIMEOUT) {
        blame(n);
        return OUTCOME_DONE;
    }
    return code;
}

static void undo_due(struct nemesis *n)
{
    struct scenario_step_state *st = n->st;
    uint32_t left = 0;
    for (uint32_t i = 0; i < st->faults_n; i++) {
        const struct scenario_fault f = st->faults[i];
        if (f.until_us == 0 || f.until_us > now_us(n)) {
            st->faults[left++] = f;
        } else if (st->ops->undo(st->ops->context, &f) != OUTCOME_DONE) {
            blame(n);
        }
    }
    st->faults_n = left;
}

/* The fault that is tried next; the length of the list if none is left. */
static uint32_t next_fault(struct nemesis *n)
{
    const uint32_t count = n->st->scenario->faults_count;
    while (n->first < count && n->next_us[n->first] == INT64_MAX) {
        n->first++;
    }

    uint32_t next = n->first;
    for (uint32_t i = n->first; i < count; i++) {
        if (n->next_us[i] < n->next_us[next]) {
            next = i;
        }
    }
    return next;
}

/* Undo all that is due, but make one fault at most, so that no end has to wait for many. */
static int do_what_is_due(struct nemesis *n)
{
    undo_due(n);

    const uint32_t next = next_fault(n);
    if (next < n->st->scenario->faults_count && n->next_us[next] <= now_us(n)) {
        return try_one(n, next);
    }
    return OUTCOME_DONE;
}

/* -- Letting time pass. -- */

static int play_patiently(struct nemesis *n)
{
    const struct scenario_step_state *st = n->st;
    const uint32_t others = st->faults_n; /* of earlier steps */
    int64_t print_us = 0, end_us = INT64_MAX;

    while (now_us(n) < end_us) {
        TRY(do_what_is_due(n));
        if (now_us(n) >= print_us) {
            fault_lines_print(&n->ticker, now_us(n));
            print_us = now_us(n) + AGAIN_US;
        }

        /* Go on a little after the last fault, so that its line has its effects. */
        if (end_us == INT64_MAX && n->first == st->scenario->faults_count &&
            st->faults_n == others) {
            end_us = now_us(n) + 2 * st->cluster->topology.timers.phone_keepalive.us;
        }

        st->ops->pass_ms(st->ops->context, POLL_MS);
        if (st->ops->interrupted(st->ops->context)) {
            return OUTCOME_INTERRUPTED;
        }
    }
    return OUTCOME_DONE;
}

/* When a fault begins or ends next; INT64_MAX: never. */
static int64_t next_change_us(struct nemesis *n)
{
    const struct scenario_step_state *st = n->st;
    const uint32_t next = next_fault(n);
    int64_t us = next < st->scenario->faults_count ? n->next_us[next] : INT64_MAX;

    for (uint32_t i = 0; i < st->faults_n; i++) {
        if (st->faults[i].until_us != 0) {
            us = min(us, st->faults[i].until_us);
        }
    }
    return us;
}

static int play_exactly(struct nemesis *n, int64_t end_us)
{
    const struct scenario_step_ops *ops = n->st->ops;
    for (int64_t us = next_change_us(n); us != INT64_MAX; us = next_change_us(n)) {
        ops->pass_until(ops->context, us);
        if (ops->interrupted(ops->context)) {
            return OUTCOME_INTERRUPTED;
        }
        TRY(do_what_is_due(n));
        fault_lines_print(&n->ticker, now_us(n));
    }

    ops->pass_until(ops->context, end_us);
    return ops->interrupted(ops->context) ? OUTCOME_INTERRUPTED : OUTCOME_DONE;
}

/* -- The step. -- */

static int conclude(const struct nemesis *n, int code)
{
    struct scenario_step_state *st = n->st;
    const uint32_t count = st->scenario->faults_count;
    snprintf(st->detail, sizeof st->detail, "%u of %u", st->played_n, count);

    if (code != OUTCOME_DONE) {
        memcpy(st->why, n->why, sizeof n->why);
        return code;
    }
    if (st->why[0] != '\0') {
        return OUTCOME_TIMEOUT;
    }

    /* Faults that cannot wait collide often, so an exact scenario needs only one. */
    const uint32_t needed = st->scenario->exact ? min(count, 1u) : (count + 1) / 2;
    if (st->played_n < needed) {
        snprintf(st->why, sizeof st->why, "only %u of %u faults could be made: %.100s",
                 st->played_n, count, n->why);
        return OUTCOME_NO;
    }
    return OUTCOME_DONE;
}

int nemesis_play(struct scenario_step_state *st, const struct scenario_step *step)
{
    const struct scenario *s = st->scenario;
    struct nemesis n = {.st = st, .next_us = memory_new(s->faults_count + 1, sizeof(int64_t))};
    st->played = memory_more(st->played, s->faults_count + 1, sizeof *st->played);
    st->ops->survey(st->ops->context, st->cluster_status);
    fault_lines_init(&n.ticker, st);
    scenario_workload_begin(st);

    n.began_us = now_us(&n);
    for (uint32_t i = 0; i < s->faults_count; i++) {
        n.next_us[i] = n.began_us + scenario_entries_us(s->faults[i].at);
    }

    int code = OUTCOME_DONE;
    outcome_capture(n.why, sizeof n.why);
    if (s->exact) {
        code = play_exactly(&n, n.began_us + scenario_entries_us(step->within));
    } else {
        n.patience_us = scenario_step_within(step, &st->cluster->topology).us;
        code = play_patiently(&n);
    }
    outcome_capture(NULL, 0);

    /* After an error some faults are still on, and would keep the keys from being deleted. */
    if (code == OUTCOME_DONE || st->ops->world != NULL) {
        scenario_workload_end(st);
    }

    fault_lines_end(&n.ticker);
    free(n.next_us);
    return conclude(&n, code);
}
