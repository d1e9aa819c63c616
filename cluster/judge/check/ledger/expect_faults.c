#include "cluster/judge/check/ledger/expect_parts.h"

#include "cluster/judge/check/history/disturbance.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

/* Whether the process has a part in the leg or its record. Any node has, through the registry. A
 * controller only decides how long a caller waits at a route point. */
static bool is_on_the_way(const struct history *h, const struct expect_leg *what, struct proc_id id)
{
    const enum proc_kind kind = history_kind(h, id);
    if (kind == PROC_PG) {
        return topology_proc_of(h->topology, id)->pair == what->pair;
    }
    return kind != PROC_RECORDER && (kind != PROC_ICM || what->at_point);
}

/* A cut has an outage at the processes on both of its sides. One that parts a node or a fleet only
 * from processes off the way does nothing to the leg. */
static bool touches(const struct history *h, const struct expect_leg *what,
                    const struct history_outage *o)
{
    if (fault_row(o->fault)->target == FAULT_TARGET_CLOCK || !is_on_the_way(h, what, o->proc)) {
        return false;
    }

    PROC_SET_EACH (peer, o->beyond) {
        if (is_on_the_way(h, what, peer)) {
            return true;
        }
    }
    return o->beyond == 0 || history_kind(h, o->proc) == PROC_PG;
}

/* Whether an earlier outage stands for the same fault: a fault that hits several
 * processes has one outage for each. */
static bool is_duplicate(const struct history *h, const struct expect_leg *what, uint32_t index)
{
    const struct history_outage *o = &h->outages[index];
    for (uint32_t i = index; i > 0 && h->outages[i - 1].from == o->from; i--) {
        if (h->outages[i - 1].fault == o->fault && h->outages[i - 1].service == o->service &&
            touches(h, what, &h->outages[i - 1])) {
            return true;
        }
    }
    return false;
}

int64_t expect_faults_until(const struct history *h, const struct history_outage *o)
{
    int64_t last = history_silences(o) ? o->until : o->from;
    return history_plus(last, expect_detection_us(h));
}

/* Until when a PG could track the leg: the time at which the phone of a preserved leg lost its
 * CallManager, or otherwise the leg's end. */
static int64_t watched_until(const struct history *h, const struct expect_leg *what)
{
    const struct history_span *span = &h->moves_of[what->device.v];
    if (!what->leg->preserved || what->at_point) {
        return what->end_us;
    }

    for (uint32_t i = history_moves(h, what->device, what->begin_us - 1);
         i < span->n && h->moves[span->first + i].at <= what->end_us; i++) {
        const struct history_move *move = &h->moves[span->first + i];
        if (!proc_id_some(move->node)) {
            return move->at;
        }
    }
    return what->end_us;
}

/* Whether nodes may lose each other and meet again with their devices. A call then leaves a PG's
 * view and returns to it, and a reset at the heal may cut it once more. */
static bool splits_islands(const struct history *h, const struct history_outage *o)
{
    const bool node_hangs = history_hangs(o) && history_kind(h, o->proc) == PROC_NODE;
    return topology_has_islands(h->topology) && (node_hangs || history_hits_network(o));
}

/* A slow or lossy link is one fault, but may part two nodes many times. Returns the most sessions
 * that a node lost with one peer during the fault, while a PG could track the leg. */
static uint32_t partings(const struct history *h, const struct expect_leg *what,
                         const struct history_outage *o)
{
    const int64_t from = max(o->from, what->begin_us - expect_detection_us(h));
    const int64_t until = history_plus(min(o->until, what->end_us), expect_detection_us(h));
    uint32_t lost[PROCS_MAX + 1][PROCS_MAX + 1] = {{0}};
    uint32_t most = 0;

    for (uint32_t i = 0; i < h->sessions_n; i++) {
        const struct history_session *s = &h->sessions[i];
        if (from <= s->until && s->until < until) {
            lost[s->node.v][s->peer.v]++;
            most = max(most, lost[s->node.v][s->peer.v]);
        }
    }
    return most;
}

struct expect_faults expect_faults_of(const struct history *h, const struct expect_leg *what)
{
    struct expect_faults effects = {0};
    int64_t watched = watched_until(h, what);
    int64_t wrapup = expect_wrapup_max_us(h) + expect_slack_us(h);
    int64_t over = what->end_us + wrapup; /* until when the PG may receive the leg's end */
    int64_t busy = 0; /* until when the faults so far have effects; outages are sorted by start */

    for (HISTORY_OUTAGES(i, h, what->begin_us - expect_detection_us(h), over)) {
        const struct history_outage *o = &h->outages[i];
        int64_t until = expect_faults_until(h, o);
        if (over <= o->from || until <= what->begin_us || !touches(h, what, o) ||
            is_duplicate(h, what, i)) {
            continue;
        }

        bool quiet = history_silences(o);
        effects.faults++;
        effects.overlap = effects.overlap || o->from < busy;
        bool silent = quiet && fault_row(o->fault)->life != FAULT_LIFE_SLEEPS;
        if (splits_islands(h, o)) {
            effects.faults++; /* the heal */
            effects.overlap = true;
        }
        if (splits_islands(h, o) && o->fault == FAULT_SLOW) {
            /* A route point moves when two nodes part, and again when they meet. */
            effects.faults += partings(h, what, o) * (what->at_point ? 2 : 1);
        }
        effects.silence = effects.silence || silent;
        effects.unheard =
            effects.unheard ||
            (quiet && o->from <= what->begin_us + expect_slack_us(h) && watched <= until);

        /* A network fault delays the event of the leg's end. So does a hang that outlasts the
         * leg. */
        if (silent || (quiet && o->until > what->end_us)) {
            int64_t reported = history_plus(until, wrapup);
            over = max(over, reported);
        }
        busy = max(busy, until);
    }

    struct history_span span =
        history_windows(h, what->pair, what->begin_us - expect_detection_us(h), over);
    for (uint32_t i = span.first; i < span.first + span.n; i++) {
        const struct history_window *w = &h->windows[i];
        int64_t until = history_plus(w->until, expect_detection_us(h));
        bool inside = w->from < over && what->begin_us < until;
        effects.switches += inside;
    }
    return effects;
}

/* Whether a fleet or a node was partitioned or hung during the leg. The call may then have ended
 * earlier than the phone logged. */
static bool may_have_ended_earlier(const struct history *h, const struct expect_leg *what)
{
    return disturbance_in(h, expect_call_carriers(h), DISTURBANCE_DELAYS, what->begin_us - 1,
                          what->end_us);
}

/* Whether both sides of the pair were active when the leg ended. */
static bool both_saw_the_end(const struct history *h, const struct expect_leg *what)
{
    int64_t end = may_have_ended_earlier(h, what) ? what->begin_us : what->end_us;
    struct history_span span = history_both(h, what->pair, end - expect_slack_us(h));
    return span.n > 0 && h->both[span.first].from <= what->end_us + expect_slack_us(h);
}

/* How often, while the caller waited at the route point, the registry removed the route point's
 * owner or declared the caller's node dead. */
static uint32_t taken_at_point(const struct history *h, const struct expect_leg *what)
{
    struct proc_id home = history_leg_server(h, what->leg, what->begin_us);
    int64_t down = 0;
    uint32_t n = 0;
    uint32_t epoch = 0; /* every node logs each change; count it once */

    for (size_t i = history_from(h, what->begin_us);
         i < h->events_n && what->at_point && h->events[i].at.us < what->end_us; i++) {
        const struct event *e = &h->events[i];
        bool lost = e->kind == EVENT_OWNER_CHANGED && device_id_eq(e->device, what->device) &&
                    !proc_id_some(e->peer) && e->epoch > epoch;
        bool dead = e->kind == EVENT_NODE_DOWN && proc_id_eq(e->peer, home) &&
                    event_node_down_peer_incarnation(e) > down;
        if (e->at.us <= what->begin_us || e->at.us >= what->end_us || (!lost && !dead)) {
            continue;
        }

        if (lost) {
            epoch = e->epoch;
        } else {
            down = event_node_down_peer_incarnation(e);
        }
        n++;
    }
    return n;
}

/* Where faults overlap or delay messages, the events do not show what each process detected first.
 * These limits still hold:
 *
 * - Each fault and each PG switch explains at most one truncated call record, and the end of the
 *   leg one complete record.
 * - A leg may have no record only if possibly no PG side ever tracked it, or no record was due.
 * - If a fault removed the route point's owner, or got the caller's node declared dead, the call
 *   may have been offered again and dropped, which explains one more truncated record.
 * - A replaced PG side writes records until it learns of its replacement, and the logger accepts
 *   records of any epoch. So a leg that ends while both sides are active has two complete records.
 * - A leg that moved to another call also has two, if the PG missed the move and finds one call
 *   gone and the other new. */
uint64_t expect_faults_outcomes(const struct history *h, const struct expect_leg *what,
                                const struct expect_faults *effects)
{
    bool none = effects->unheard || effects->switches > 0 || what->went_on || what->rang_late ||
                what->never_offered || what->sent_on;
    uint64_t set = none ? EXPECT_BIT(0, false) : 0;

    uint32_t most = effects->faults + effects->switches;
    uint32_t taken = expect_was_dropped(what) ? taken_at_point(h, what) : 0;
    if (taken > 0 && most < taken + effects->switches + 1) {
        most = taken + effects->switches + 1;
    }

    bool twice = call_id_some(what->leg->moved_from) || both_saw_the_end(h, what);
    for (uint32_t p = 0; p <= most && p <= EXPECT_PARTIALS_MAX; p++) {
        if (p > 0) {
            set |= EXPECT_BIT(p, 0);
        }
        set |= EXPECT_BIT(p, 1);
        if (twice) {
            set |= EXPECT_BIT(p, 2);
        }
    }
    return set;
}
