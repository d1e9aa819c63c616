#include "cluster/judge/check/ledger/expect_parts.h"

#include "cluster/judge/check/history/tolerance.h"
#include "node/base/minmax.h"

/* Whether the phone lost its CallManager through this outage before `end`. A phone may not detect a
 * short hang of its CallManager. */
static bool lost_by(const struct history *h, struct device_id device,
                    const struct history_outage *o, int64_t end)
{
    if (!history_hangs(o)) {
        return true;
    }

    const struct history_span *span = &h->moves_of[device.v];
    int64_t last = history_plus(o->until, TOLERANCE_SETUP_DROP_US);
    for (uint32_t i = history_moves(h, device, o->from - 1); i < span->n; i++) {
        const struct history_move *move = &h->moves[span->first + i];
        if (move->at >= end || move->at > last) {
            return false;
        }
        if (!proc_id_some(move->node)) {
            return true;
        }
    }
    return false;
}

/* Whether the registry took the device from its node within from..until. */
static bool was_taken(const struct history *h, struct device_id device, int64_t from, int64_t until)
{
    const struct event *e;
    for (uint32_t i = history_owner_since(h, device, from);
         (e = history_owner_change(h, device, i)) != NULL && e->at.us <= until; i++) {
        if (!proc_id_some(e->peer)) {
            return true;
        }
    }
    return false;
}

/* When the leg's phone lost its CallManager within begin..end; FOREVER if it did not. With `woke`,
 * a hang counts only if the phone detected it before `end`: otherwise the CallManager may have
 * resumed and reported the leg's end first. A phone that falls back as its node resumes never
 * detects that the registry had taken it. */
static int64_t cut_of_phone(const struct history *h, const struct expect_leg *what, int64_t begin,
                            int64_t end, bool woke)
{
    int64_t first = HISTORY_FOREVER;
    for (HISTORY_OUTAGES(i, h, begin, end)) {
        const struct history_outage *o = &h->outages[i];
        if (expect_takes_callmanager(h, o) && begin < o->from && o->from < end && o->from < first &&
            proc_id_eq(history_server(h, what->device, o->from), o->proc) &&
            (lost_by(h, what->device, o, woke ? end : HISTORY_FOREVER) ||
             (!woke && was_taken(h, what->device, o->from, o->until)))) {
            first = o->from;
        }
    }
    return first;
}

/* The number of truncated call records that failures of the route point's node caused while the PG
 * tracked the call (from..until). A node that hangs briefly keeps the route point. With `woke`, a
 * hung node that lost the route point resumes and still routes the call, or reports the hang-up,
 * before it learns of that loss. */
static uint32_t cuts_of_point(const struct history *h, const struct expect_leg *what, int64_t from,
                              int64_t until, bool woke)
{
    if (!what->at_point) {
        return 0;
    }

    uint32_t n = 0;
    for (HISTORY_OUTAGES(i, h, from, until)) {
        const struct history_outage *o = &h->outages[i];
        if (o->from <= from || o->from >= until || !expect_takes_callmanager(h, o)) {
            continue;
        }

        bool hung = history_hangs(o);
        bool first = what->went_on ? o->until <= what->end_us : what->end_us <= o->until;
        if ((hung && woke && first) ||
            !proc_id_eq(history_owner(h, what->device, o->from - 1), o->proc)) {
            continue;
        }

        int64_t known = o->until == HISTORY_FOREVER
                            ? h->end_us
                            : o->until + h->topology->timers.node_down_after.us;
        n += !hung || was_taken(h, what->device, o->from, known);
    }
    return n;
}

/* Whether the failure of the phone's CallManager at time `cut` also took down the CTI Manager of
 * the active PG side, and that side died before writing its call records. */
static bool cut_unwritten(const struct history *h, const struct expect_leg *what, int64_t cut)
{
    struct history_span span =
        history_windows(h, what->pair, cut - expect_slack_us(h), cut + expect_slack_us(h));
    for (uint32_t i = span.first; i < span.first + span.n; i++) {
        const struct history_window *w = &h->windows[i];
        if (w->unwritten && w->from <= cut + expect_slack_us(h) &&
            cut <= w->from + expect_slack_us(h)) {
            return true;
        }
    }
    return false;
}

static bool was_found_early(const struct history *h, const struct expect_leg *what,
                            const struct history_window *w, enum expect_early early)
{
    if (early != EXPECT_EARLY_AS_LOGGED) {
        return early == EXPECT_EARLY_ALWAYS;
    }

    const struct key_index_row events = history_device_events(h, what->device);
    EVENTS_EACH (e, history_during(h, events, w->seen_from, w->until)) {
        if (e->kind == EVENT_LEG_TRACKED &&
            (call_id_eq(e->call, what->leg->call) || call_id_eq(e->call, what->leg->moved_from))) {
            return true;
        }
    }
    return false;
}

uint64_t expect_sequence_outcome(const struct history *h, const struct expect_leg *what,
                                 int64_t begin, int64_t end, struct expect_variant v)
{
    uint32_t partial = 0;
    int64_t cut = what->at_point
                      ? HISTORY_FOREVER
                      : cut_of_phone(h, what, begin, end, v.delivered == EXPECT_DELIVERED_ALL);
    int64_t last = min(cut, end);
    int64_t in_view = begin; /* since when a PG side tracks the leg */

    struct history_span span = history_windows(h, what->pair, begin, last);
    for (uint32_t i = span.first; i < span.first + span.n; i++) {
        const struct history_window *w = &h->windows[i];
        int64_t from = v.delivered != EXPECT_DELIVERED_NOTHING ? w->queued_until : w->from;
        int64_t until = was_found_early(h, what, w, v.early) ? w->seen_from : w->until;
        bool ended_while_queued =
            w->from < last && last <= w->queued_until && begin < w->queued_until;

        if (v.delivered == EXPECT_DELIVERED_BEGIN && ended_while_queued) {
            return EXPECT_BIT(partial + 1, false);
        }
        if (in_view >= until || last <= from) {
            continue;
        }

        if (in_view < from) {
            partial += !(w->unwritten && v.missing);
            partial += cuts_of_point(h, what, in_view, from, v.delivered == EXPECT_DELIVERED_ALL);
        }
        if (last <= until) {
            return EXPECT_BIT(partial, false);
        }
        in_view = until;
    }

    partial += cuts_of_point(h, what, in_view, last, v.delivered == EXPECT_DELIVERED_ALL);

    /* The phone lost its CallManager first. The side may have died with that record. */
    if (cut < end) {
        const bool written = !v.missing || !cut_unwritten(h, what, cut);
        return EXPECT_BIT(partial + written, 0);
    }

    /* The last record of such a call is the agent's. */
    if (what->went_on) {
        return EXPECT_BIT(partial, 0);
    }

    /* A failure at the end truncates the record of a phone. A route point then gets none. */
    if (v.no_whole) {
        return EXPECT_BIT(partial + !what->at_point, 0);
    }
    return EXPECT_BIT(partial, 1);
}
