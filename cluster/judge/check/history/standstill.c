#include "cluster/judge/check/history/standstill.h"

#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>
#include <string.h>

static int by_begin(const void *a, const void *b)
{
    const struct history_standstill *x = a;
    const struct history_standstill *y = b;
    return compare(x->from, y->from);
}

/* Merge the sorted standstills that overlap, and give each the total length of those before it. */
static void merge(struct history *h)
{
    struct history_standstill *s = h->standstills;
    size_t n = 0;
    int64_t before = 0;

    for (size_t i = 0; i < h->standstills_n; i++) {
        if (n > 0 && s[i].from <= s[n - 1].until) {
            s[n - 1].until = max(s[n - 1].until, s[i].until);
            continue;
        }

        if (n > 0) {
            before += s[n - 1].until - s[n - 1].from;
        }
        s[n] = s[i];
        s[n++].before = before;
    }

    h->standstills_n = n;
}

static bool reports_standstill(const struct event *e)
{
    return e->kind == EVENT_LOOP_LATE && event_loop_late_stood_still(e) > 0;
}

/* Whether another process hung by itself for at least half of this outage. */
static bool is_shared(const struct history *h, const struct history_outage *hang)
{
    for (HISTORY_OUTAGES(i, h, hang->from, hang->until)) {
        const struct history_outage *o = &h->outages[i];
        const int64_t both_us = min(o->until, hang->until) - max(o->from, hang->from);
        if (o->outside && history_hangs(o) && !proc_id_eq(o->proc, hang->proc) &&
            both_us >= (hang->until - hang->from) / 2) {
            return true;
        }
    }
    return false;
}

/* Whether a fault may have made the process late. The loader takes each long stall for a hang by
 * another tool, but one that processes share is the machine's. */
static bool is_late_by_fault(const struct history *h, const struct event *e)
{
    const int64_t from = e->at.us - event_loop_late_late(e);
    for (HISTORY_OUTAGES(i, h, from, e->at.us)) {
        const struct history_outage *o = &h->outages[i];
        const bool about = proc_id_eq(o->proc, e->proc) || (o->degraded && !proc_id_some(o->proc));
        const bool only_network = fault_row(o->fault)->target == FAULT_TARGET_PARTS;

        const bool overlaps = o->from <= e->at.us && from < o->until;
        if (!about || only_network || !overlaps) {
            continue;
        }

        const bool of_machine = o->outside && history_hangs(o) && is_shared(h, o);
        if (!of_machine) {
            return true;
        }
    }
    return false;
}

void standstill_find(struct history *h)
{
    size_t n = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        if (reports_standstill(&h->events[i])) {
            n++;
        }
    }

    h->standstills_n = 0;
    h->standstills = memory_new(n + 1, sizeof h->standstills[0]);

    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        /* A process that a fault paused, or whose disk a fault stalled, is no evidence that the
         * machine stood still. A late recorder delays no other process. */
        if (reports_standstill(e) && history_kind(h, e->proc) != PROC_RECORDER &&
            !is_late_by_fault(h, e)) {
            h->standstills[h->standstills_n++] = (struct history_standstill){
                .from = e->at.us - event_loop_late_stood_still(e), .until = e->at.us};
        }
    }

    qsort(h->standstills, h->standstills_n, sizeof h->standstills[0], by_begin);
    merge(h);
}

/* How many standstills began before `at`. */
static size_t begun(const struct history *h, int64_t at)
{
    size_t low = 0;
    size_t high = h->standstills_n;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (h->standstills[middle].from < at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

/* The total length of the standstills up to `at`. */
static int64_t until_us(const struct history *h, int64_t at)
{
    size_t n = begun(h, at);
    if (n == 0) {
        return 0;
    }

    const struct history_standstill *last = &h->standstills[n - 1];
    return last->before + min(at, last->until) - last->from;
}

int64_t standstill_us(const struct history *h, int64_t from, int64_t until)
{
    return until > from ? until_us(h, until) - until_us(h, from) : 0;
}

int64_t standstill_longest_us(const struct history *h, int64_t from, int64_t until)
{
    int64_t longest = 0;
    for (size_t i = begun(h, until); i > 0 && h->standstills[i - 1].until > from; i--) {
        const struct history_standstill *s = &h->standstills[i - 1];
        int64_t begin = max(s->from, from);
        int64_t end = min(s->until, until);
        longest = max(longest, end - begin);
    }
    return longest;
}

int64_t standstill_last_us(const struct history *h)
{
    for (size_t i = h->standstills_n; i > 0; i--) {
        const struct history_standstill *s = &h->standstills[i - 1];
        if (s->until - s->from >= h->topology->timers.raft_election.us) {
            return s->until;
        }
    }
    return 0;
}

void standstill_excuse(struct check_result *result, int64_t still_us)
{
    char observed[CHECK_OBSERVED_LEN];
    const long long tenths = max((still_us + 50000) / 100000, INT64_C(1));

    memcpy(observed, result->observed, sizeof observed);
    check_report(result, VERDICT_INCONCLUSIVE,
                 "%.380s" STANDSTILL_WORDS "%lld.%lld s, which can explain that", observed,
                 tenths / 10, tenths % 10);
    result->stood_still = true;
}

/* -- A copy of the history on a clock that omits the standstills. -- */

/* Other processes may run while one is stalled. Each event takes a microsecond on the new clock, so
 * that events keep their order, and a violation of order stays one. */
static int64_t moved(const struct history *h, int64_t at)
{
    return at == HISTORY_FOREVER ? at : at - until_us(h, at) + (int64_t)history_from(h, at);
}

static void move_events(const struct history *h, struct event *events)
{
    for (size_t i = 0; i < h->events_n; i++) {
        events[i] = h->events[i];
        events[i].at.us = moved(h, events[i].at.us);
        if (events[i].kind == EVENT_LOOP_LATE) {
            event_loop_late_clear_standstill(&events[i]); /* it is already subtracted */
        }
    }
}

static void move_legs(const struct history *h, struct history_leg *legs)
{
    for (size_t i = 0; i < h->legs_n; i++) {
        const struct history_leg *leg = &h->legs[i];
        int64_t end = leg->open ? h->end_us : leg->end_us;
        int64_t still = standstill_longest_us(h, leg->begin_us, end);

        legs[i] = *leg;
        legs[i].begin_us = moved(h, leg->begin_us);
        legs[i].answer_us = leg->answer_us == 0 ? 0 : moved(h, leg->answer_us);
        legs[i].end_us = moved(h, leg->end_us);
        legs[i].gap_us = leg->gap_us > still ? leg->gap_us - still : 0;
    }
}

static void move_margin(const struct history *h, struct margin *m)
{
    m->from_us = moved(h, m->from_us);
    for (uint32_t i = 0; i < m->n; i++) {
        m->steps[i].until_us = moved(h, m->steps[i].until_us);
    }
}

struct history *standstill_cut(const struct history *h)
{
    struct history *cut = memory_new(1, sizeof *cut);
    struct event *events = memory_new(h->events_n + 1, sizeof *events);
    struct history_leg *legs = memory_new(h->legs_n + 1, sizeof *legs);
    const size_t rows_n = max(h->rows_all_n, h->rows_n);
    struct history_row *rows = memory_new(rows_n + 1, sizeof *rows);

    move_events(h, events);
    move_legs(h, legs);
    for (size_t i = 0; i < rows_n; i++) {
        rows[i] = h->rows[i];
        rows[i].at_us = moved(h, rows[i].at_us);
    }

    *cut = *h;
    cut->events = events;
    cut->legs = legs;
    cut->rows = rows;
    cut->rehearsed_us = moved(h, h->rehearsed_us);
    cut->asked_us = moved(h, h->asked_us);
    cut->delivered_us = moved(h, h->delivered_us);
    cut->part.cut_us = moved(h, h->part.cut_us);
    cut->part.from_us = moved(h, h->part.from_us);
    cut->part.until_us = moved(h, h->part.until_us);
    cut->part.began_us = moved(h, h->part.began_us);
    cut->part.next_cut_us = moved(h, h->part.next_cut_us);
    for (uint32_t v = 1; v <= PROCS_MAX; v++) {
        move_margin(h, &cut->margins[v]);
    }

    history_prepare(cut);
    return cut;
}

void standstill_free(struct history **cut)
{
    struct history *h = *cut;
    if (h == NULL) {
        return;
    }

    *cut = NULL;
    history_free(h);

    /* The copy owns these arrays; the union removes their const. */
    union {
        const void *in;
        void *out;
    } lists[] = {{h->events}, {h->legs}, {h->rows}};
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        free(lists[i].out);
    }
    free(h);
}
