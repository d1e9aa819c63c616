#include "cluster/chaos/runner/nemesis.h"

#include "cluster/chaos/runner/fault_aim.h"
#include "cluster/chaos/runner/fault_lines.h"
#include "cluster/chaos/runner/fault_moment.h"
#include "cluster/chaos/runner/scenario_break.h"
#include "cluster/chaos/runner/scenario_workload.h"
#include "cluster/chaos/scenario/scenario_entries.h"
#include "cluster/judge/figures/fault_words.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/text.h"
#include "node/base/minmax.h"
#include "node/base/plural.h"

#include <string.h>

#define POLL_MS  20
#define AIM_MS   1       /* in its place, while a fault waits for its moment */
#define AGAIN_US 250000  /* between two tries of a waiting fault, and between two lines */
#define LATE_US  1000000 /* making a fault may take this long, and it is still on time */

/* What a fault had to wait for at first. */
struct wait {
    char why[SCENARIO_TEXT_LEN]; /* "": it has not waited */
    const char *advice;
};

struct nemesis {
    struct scenario_step_state *st;
    struct fault_lines ticker;
    int64_t began_us, patience_us;
    int64_t *next_us; /* when each fault is tried next; INT64_MAX: it is made or left out */
    uint32_t first;   /* that is neither */
    int64_t end_us;   /* of an exact step */
    bool aims;        /* some fault has `upon` */
    struct fault_moment_finder moments;
    struct proc_id *subjects; /* of each fault: where its moment has come; none: it has not */
    struct wait *waits;       /* of each fault */
    char why[CLUSTER_STATUS_WHY_LEN]; /* of the last error */
};

static int64_t now_us(const struct nemesis *n)
{
    return n->st->ops->now_us(n->st->ops->context);
}

static int64_t due_us(const struct nemesis *n, uint32_t i)
{
    return n->began_us + n->st->scenario->faults[i].at.us;
}

/* -- Moments. -- */

static bool is_aimed(const struct nemesis *n, uint32_t i)
{
    return n->st->scenario->faults[i].upon != SCENARIO_MOMENT_NONE;
}

/* When a fault that still waits is skipped. */
static int64_t deadline_us(const struct nemesis *n, uint32_t i)
{
    if (is_aimed(n, i) && n->st->scenario->exact) {
        return max(n->end_us, due_us(n, i));
    }
    return due_us(n, i) + n->patience_us;
}

static bool awaits_moment(const struct nemesis *n, uint32_t i)
{
    return is_aimed(n, i) && n->next_us[i] != INT64_MAX && !proc_id_some(n->subjects[i]);
}

/* From when on some fault waits for its moment; INT64_MAX: none will. */
static int64_t aiming_from_us(const struct nemesis *n)
{
    for (uint32_t i = n->first; n->aims && i < n->st->scenario->faults_count; i++) {
        if (awaits_moment(n, i)) {
            return due_us(n, i);
        }
    }
    return INT64_MAX;
}

static void take_event(void *context, const struct event *e, const char *)
{
    struct nemesis *n = context;
    fault_lines_take(&n->ticker, e);

    const struct fault_moment m = fault_moment_find(&n->moments, e);
    const struct scenario *s = n->st->scenario;
    for (uint32_t i = n->first; m.kind != SCENARIO_MOMENT_NONE && i < s->faults_count; i++) {
        if (s->faults[i].upon == m.kind && awaits_moment(n, i) && e->at.us >= due_us(n, i)) {
            n->subjects[i] = m.subject;
            n->next_us[i] = n->began_us; /* before all others */
        }
    }
}

static void read_events(struct nemesis *n)
{
    if (n->aims || !n->st->quiet) {
        n->st->ops->read_events(n->st->ops->context, take_event, n);
    }
}

/* -- Making and undoing. -- */

/* Keep the first error of the cluster for the verdict. The faults go on. */
static void blame(struct nemesis *n)
{
    if (n->st->why[0] == '\0') {
        memcpy(n->st->why, n->why, sizeof n->why);
        scenario_step_wait_end(n->st);
    }
}

static void note_played(struct nemesis *n, const struct scenario_entry *e,
                        const struct scenario_fault *f, int64_t at_us)
{
    const struct topology *t = &n->st->cluster->topology;
    struct scenario_entry *played = &n->st->played[n->st->played_n++];
    char parts[FAULT_WORDS_TARGET_LEN];
    *played = *e;
    played->upon = SCENARIO_MOMENT_NONE;

    if (!n->st->scenario->exact) {
        played->at = scenario_time_hundredths(max(at_us - n->began_us, 0));
    } else if (n->aims) {
        played->at = scenario_time_exact(max(at_us - n->began_us, 0));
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

static void note_put_off(struct nemesis *n, uint32_t i, const struct scenario_fault *f,
                         int64_t at_us)
{
    struct scenario_step_state *st = n->st;
    const struct wait *wait = &n->waits[i];
    const bool late = !is_aimed(n, i) && at_us - due_us(n, i) > LATE_US;
    if ((wait->why[0] == '\0' && !late) || st->put_off_n++ > 0) {
        return;
    }

    text_add(st->put_off, sizeof st->put_off, "The fault '%s' of %s at %s was put off until %.1f s",
             fault_word(f->how), f->whom.words, st->scenario->faults[i].at.text,
             (double)(at_us - n->began_us) / 1e6);
    if (wait->why[0] != '\0') {
        text_add(st->put_off, sizeof st->put_off, ", because %s. %s", wait->why, wait->advice);
    } else {
        text_add(st->put_off, sizeof st->put_off, ".");
    }
}

/* When a fault that is made now ends. */
static int64_t end_of(const struct nemesis *n, const struct scenario_entry *e)
{
    if (n->st->scenario->exact && e->upon == SCENARIO_MOMENT_NONE) {
        return n->began_us + e->at.us + e->lasts.us;
    }
    return now_us(n) + e->lasts.us;
}

static void postpone_or_skip(struct nemesis *n, uint32_t i, const char *advice)
{
    const struct scenario_entry *e = &n->st->scenario->faults[i];
    if (now_us(n) < deadline_us(n, i)) {
        if (n->waits[i].why[0] == '\0') {
            text_add(n->waits[i].why, sizeof n->waits[i].why, "%s", n->why);
            n->waits[i].advice = advice;
        }

        n->subjects[i] = (struct proc_id){0};
        n->next_us[i] = is_aimed(n, i) ? deadline_us(n, i) : now_us(n) + AGAIN_US;
        return;
    }

    if (n->st->skipped[0] == '\0') {
        snprintf(n->st->skipped, sizeof n->st->skipped,
                 "the fault '%s' of %s at %s was skipped, because %s", fault_word(e->fault),
                 scenario_entries_whom(e), e->at.text, n->why);
        n->st->skipped_advice = advice;
    }
    if (!n->st->quiet) {
        outcome_progress("skipped: %s at %s: %s", fault_word(e->fault), e->at.text, n->why);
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
    int code = fault_aim_now(st, e, n->subjects[i], deadline_us(n, i), &f, &advice);
    if (code == OUTCOME_DONE) {
        scenario_break_note_active(st, &f);
        scenario_break_allow_split(st);
        f.until_us = end_of(n, e);
        scenario_step_wait_begin(st);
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
        note_put_off(n, i, &f, at_us);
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
            continue;
        }

        scenario_step_wait_begin(st);
        if (st->ops->undo(st->ops->context, &f) != OUTCOME_DONE) {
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
    if (aiming_from_us(n) <= now_us(n)) {
        read_events(n);
    }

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
            read_events(n);
            fault_lines_print(&n->ticker, now_us(n));
            print_us = now_us(n) + AGAIN_US;
        }

        /* Go on a little after the last fault, so that its line has its effects. */
        if (end_us == INT64_MAX && n->first == st->scenario->faults_count &&
            st->faults_n == others) {
            end_us = now_us(n) + 2 * st->cluster->topology.timers.phone_keepalive.us;
        }

        st->ops->pass_ms(st->ops->context, aiming_from_us(n) <= now_us(n) ? AIM_MS : POLL_MS);
        if (st->ops->interrupted(st->ops->context)) {
            return OUTCOME_INTERRUPTED;
        }
    }
    return OUTCOME_DONE;
}

/* When a fault may begin or end next; INT64_MAX: never. */
static int64_t next_change_us(struct nemesis *n)
{
    const struct scenario_step_state *st = n->st;
    const uint32_t next = next_fault(n);
    int64_t us = next < st->scenario->faults_count ? n->next_us[next] : INT64_MAX;
    us = min(us, max(aiming_from_us(n), now_us(n) + AIM_MS * INT64_C(1000)));

    for (uint32_t i = 0; i < st->faults_n; i++) {
        if (st->faults[i].until_us != 0) {
            us = min(us, st->faults[i].until_us);
        }
    }
    return us;
}

static int play_exactly(struct nemesis *n)
{
    const struct scenario_step_ops *ops = n->st->ops;
    for (int64_t us = next_change_us(n); us != INT64_MAX; us = next_change_us(n)) {
        ops->pass_until(ops->context, us);
        if (ops->interrupted(ops->context)) {
            return OUTCOME_INTERRUPTED;
        }
        TRY(do_what_is_due(n));
        read_events(n);
        fault_lines_print(&n->ticker, now_us(n));
    }

    ops->pass_until(ops->context, n->end_us);
    return ops->interrupted(ops->context) ? OUTCOME_INTERRUPTED : OUTCOME_DONE;
}

/* -- The step. -- */

static int conclude(const struct nemesis *n, int code)
{
    struct scenario_step_state *st = n->st;
    const uint32_t count = st->scenario->faults_count;
    snprintf(st->detail, sizeof st->detail, "%u of %u", st->played_n, count);
    scenario_step_result(st, "%s %s made", st->detail, plural_of(count, "fault is", "faults are"));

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

static void schedule(struct nemesis *n, const struct scenario_step *step)
{
    const struct scenario *s = n->st->scenario;
    for (uint32_t i = 0; i < s->faults_count; i++) {
        n->aims = n->aims || is_aimed(n, i);
        n->next_us[i] = INT64_MAX;
    }
    read_events(n); /* those of an old cluster take long, and hold no moment for us */

    n->began_us = now_us(n);
    if (s->exact) {
        n->end_us = n->began_us + step->within.us;
    } else {
        n->patience_us = step->limit.us;
    }
    for (uint32_t i = 0; i < s->faults_count; i++) {
        n->next_us[i] = is_aimed(n, i) ? deadline_us(n, i) : due_us(n, i);
    }
}

int nemesis_play(struct scenario_step_state *st)
{
    const struct scenario *s = st->scenario;
    struct nemesis n = {.st = st, .next_us = memory_new(s->faults_count + 1, sizeof(int64_t))};
    n.subjects = memory_new(s->faults_count + 1, sizeof n.subjects[0]);
    n.waits = memory_new(s->faults_count + 1, sizeof n.waits[0]);
    st->played = memory_more(st->played, s->faults_count + 1, sizeof *st->played);
    st->ops->survey(st->ops->context, st->cluster_status);
    fault_lines_init(&n.ticker, st);
    scenario_workload_begin(st);

    schedule(&n, st->step);

    outcome_capture(n.why, sizeof n.why);
    const int code = s->exact ? play_exactly(&n) : play_patiently(&n);
    outcome_capture(NULL, 0);

    /* After an error some faults are still on, and would keep the keys from being deleted. */
    if (!scenario_workload_spans_steps(st) && (code == OUTCOME_DONE || st->ops->world != NULL)) {
        scenario_workload_end(st);
    }

    read_events(&n);
    fault_lines_end(&n.ticker);
    free(n.waits);
    free(n.subjects);
    free(n.next_us);
    return conclude(&n, code);
}
