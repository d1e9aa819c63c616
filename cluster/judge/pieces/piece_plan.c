#include "cluster/judge/pieces/piece_plan.h"

#include "cluster/judge/pieces/trimmed_findings.h"
#include "node/base/minmax.h"

#include <stdlib.h>

/* A loaded event takes about 200 bytes, and twice that if the run is judged again without the
 * machine's standstills. */
#define USUAL_EVENTS 200000
#define REACH_EVENTS 100000 /* on each side, at most, to follow an unusually long call */

/* A SIP device logs no legs, so the call records count too. */
static const struct run_outline_span *span_at(const struct run_outline *s, size_t i)
{
    return i < s->legs_n ? &s->legs[i] : &s->rows[i - s->legs_n].span;
}

/* Twice the length that 99 of 100 legs stay below. A site with many long calls needs larger pieces,
 * but a single call that never ends must not make them grow. */
static int64_t long_call_us(const struct run_outline *s)
{
    struct sorted_keys lengths = {0};
    for (size_t i = 0; i < s->legs_n + s->rows_n; i++) {
        const struct run_outline_span *span = span_at(s, i);
        if (span->end_us != HISTORY_FOREVER) {
            sorted_keys_add(&lengths, span->end_us - span->begin_us);
        }
    }
    sorted_keys_sort(&lengths);

    const int64_t usual_us = lengths.n >= 100 ? lengths.at[lengths.n * 99 / 100 - 1] : 0;
    free(lengths.at);
    return 2 * max(usual_us, INT64_C(0));
}

/* The time that the calls near a moment take, with the margin. Calls that are out of reach do not
 * count. */
static struct run_outline_span calls_around(const struct piece_plan *p, int64_t at_us)
{
    const struct run_outline *s = p->whole;
    const int64_t least_us = min(at_us - p->reach_us, run_outline_step(s, at_us, -REACH_EVENTS));
    const int64_t most_us = max(at_us + p->reach_us, run_outline_step(s, at_us, REACH_EVENTS));
    int64_t begin_us = at_us;
    int64_t end_us = at_us;

    for (size_t i = 0; i < s->legs_n + s->rows_n; i++) {
        const struct run_outline_span *span = span_at(s, i);
        if (span->begin_us > at_us || span->end_us < at_us - p->margin_us) {
            continue;
        }

        if (span->begin_us >= least_us) {
            begin_us = min(begin_us, span->begin_us);
        }
        if (min(span->end_us, s->outline.history.end_us) <= most_us) {
            end_us = max(end_us, min(span->end_us, s->outline.history.end_us));
        }
    }

    /* A leg that has just ended explains records, but is not judged, so it needs no margin. */
    return (struct run_outline_span){.begin_us = min(begin_us - 1, at_us - p->margin_us),
                                     .end_us = end_us + p->margin_us};
}

/* Set the end of the piece that is judged from `from_us` on. */
static void plan_end(struct piece_plan *p, int64_t from_us)
{
    const struct run_outline *s = p->whole;
    const struct history *run = &s->outline.history;
    const struct history_part *all = &s->blank.part;
    const int64_t until_us = min(run_outline_step(s, from_us, p->events), p->whole_from_us);
    const struct run_outline_span calls = calls_around(p, until_us);

    p->part.until_us = all->until_us;
    p->part.next_cut_us = p->part.from_us < all->until_us ? all->next_cut_us : 0;
    p->last = until_us <= from_us || calls.end_us >= run->end_us ||
              run_outline_step(s, until_us, p->events / 2) == run->end_us;
    if (p->last) {
        p->end_us = s->until_us;
        p->part.outline = NULL;
        return;
    }

    p->end_us = max(p->end_us, calls.end_us);
    p->until_us = until_us;
    p->part.outline = run;
    if (calls.begin_us > run->begin_us) {
        p->next_cut_us = max(p->next_cut_us, calls.begin_us);
    }
    if (all->until_us == 0 || until_us < all->until_us) {
        p->part.until_us = until_us;
        p->part.next_cut_us = p->next_cut_us;
    }
}

/* The time stays linear only if the overlap is no larger than the piece. */
static int64_t usual_events(const struct piece_plan *p)
{
    const struct history *run = &p->whole->outline.history;
    const int64_t all = (int64_t)run_outline_events_most(p->whole, INT64_MIN, INT64_MAX);
    const int64_t overlaps = (run->end_us - run->begin_us) / (p->reach_us + p->margin_us);
    return max((int64_t)USUAL_EVENTS, all / max(overlaps, INT64_C(1)));
}

void piece_plan_init(struct piece_plan *p, const struct run_outline *s, int64_t events,
                     int64_t whole_from_us)
{
    const int64_t begin_us = s->outline.history.begin_us;
    *p = (struct piece_plan){.part = s->blank.part,
                             .end_us = begin_us,
                             .whole = s,
                             .whole_from_us = whole_from_us,
                             .margin_us = trimmed_findings_margin_us(s->blank.topology),
                             .next_cut_us = s->blank.part.cut_us};
    p->reach_us = max(long_call_us(s), p->margin_us);
    p->events = events != PIECE_PLAN_USUAL ? events : usual_events(p);
    if (p->part.cut_us == 0) {
        p->part.began_us = begin_us;
    }

    plan_end(p, max(begin_us, p->part.from_us));
}

void piece_plan_stop(struct piece_plan *p)
{
    const struct history_part *all = &p->whole->blank.part;
    p->part.until_us = all->until_us;
    p->part.next_cut_us = p->part.from_us < all->until_us ? all->next_cut_us : 0;
    p->part.outline = NULL;
    p->last = true;
}

void piece_plan_next(struct piece_plan *p)
{
    ASSERT(!p->last);
    p->part.cut_us = p->next_cut_us;
    p->part.from_us = p->until_us;
    plan_end(p, p->until_us);
}
