#include "cluster/judge/check/invariant/judges.h"

#include "cluster/judge/check/history/awake.h"
#include "cluster/judge/check/history/connectivity.h"
#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/eras.h"
#include "cluster/judge/check/history/island_claims.h"
#include "cluster/judge/check/history/outages.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/timeouts.h"

/* A session that stays up for this long has delivered what was sent at its start. */
static int64_t delivery_us(const struct history *h)
{
    const struct topology_timers *t = &h->topology->timers;
    return 2 * timeouts_mesh_us(t);
}

/* Two claims of different nodes to one device, during a session of those nodes. */
struct meeting {
    struct device_id device;
    const struct history_claim *claims[2];
    const struct history_session *sessions[2]; /* at the node of each claim */
    int64_t from, until;                       /* while both nodes had the session */
};

struct tally {
    uint64_t good, bad;
    struct meeting example;
};

typedef void meeting_judge(const struct history *h, const struct meeting *m, struct tally *t);

static bool joins(const struct history_session *s, const struct history_claim *from,
                  const struct history_claim *to)
{
    return proc_id_eq(s->node, from->node) && proc_id_eq(s->peer, to->node) &&
           s->from < from->until && from->from < s->until;
}

/* Judge the two claims in each session that lasted long enough to settle them. */
static void judge_sessions(const struct history *h, struct meeting m, meeting_judge *judge,
                           struct tally *t)
{
    const struct history_session *end = h->sessions + h->sessions_n;
    for (const struct history_session *a = h->sessions; a < end; a++) {
        if (!joins(a, m.claims[0], m.claims[1])) {
            continue;
        }

        for (const struct history_session *b = h->sessions; b < end; b++) {
            m.sessions[0] = a;
            m.sessions[1] = b;
            m.from = max(a->from, b->from);
            m.until = min(min(a->until, b->until), h->end_us);
            if (joins(b, m.claims[1], m.claims[0]) && m.until - m.from > delivery_us(h) &&
                history_covers(h, max(m.from, m.claims[1]->from))) {
                judge(h, &m, t);
            }
        }
    }
}

static void judge_meetings(const struct history *h, meeting_judge *judge, struct tally *t)
{
    for (struct device_id id = {1}; id.v <= h->devices_n; id.v++) {
        const struct history_claim *first = &h->claims[h->claims_of[id.v].first];
        const struct history_claim *end = first + h->claims_of[id.v].n;

        for (const struct history_claim *a = first; a < end; a++) {
            for (const struct history_claim *b = a + 1; b < end && b->from < a->until; b++) {
                judge_sessions(h, (struct meeting){.device = id, .claims = {a, b}}, judge, t);
            }
        }
    }
}

/* How long the two nodes may take from `from` on to settle their claims. Both must be awake. */
static int64_t settling_us(const struct history *h, const struct meeting *m, int64_t from,
                           int64_t usual_us)
{
    return max(awake_timeout_us(h, m->claims[0]->node, from, usual_us),
               awake_timeout_us(h, m->claims[1]->node, from, usual_us));
}

static int64_t began(const struct meeting *m)
{
    return max(m->claims[0]->from, m->claims[1]->from);
}

static void count(struct tally *t, const struct meeting *m, bool good)
{
    t->good += good;
    t->bad += !good;
    if (!good && (t->bad == 1 || began(m) < began(&t->example))) {
        t->example = *m;
    }
}

static void report_example(const struct history *h, const struct tally *t, const char *what,
                           struct check_result *ret)
{
    const struct meeting *m = &t->example;
    ret->example = (struct check_example){.at_us = began(m), .device = m->device};
    char device[CHECK_DEVICE_LEN];
    check_fail(ret, "%llu %s %s, for example %s at %s and %s", COUNTED(t->bad, "time", "times"),
               what, check_device_text(h, m->device, device),
               topology_name(h->topology, m->claims[0]->node),
               topology_name(h->topology, m->claims[1]->node));
}

/* ---- ISL-1 ---- */

static bool is_slowed(const struct history *h, struct proc_id node, struct proc_id peer,
                      int64_t from, int64_t until)
{
    return disturbance_towards(h, node, peer, DISTURBANCE_SLOW_LINK, from, until) != NULL;
}

static void judge_overlap(const struct history *h, const struct meeting *m, struct tally *t)
{
    const int64_t from = max(m->from, m->claims[1]->from);
    const int64_t until = min(m->until, min(m->claims[0]->until, m->claims[1]->until));

    /* A link that loses packets can stay up while it falls further and further behind. */
    const struct proc_id a = m->claims[0]->node, b = m->claims[1]->node;
    const bool slowed = is_slowed(h, a, b, from, until) || is_slowed(h, b, a, from, until);
    const int64_t allowed_us = slowed ? h->topology->timers.live_bound.us : delivery_us(h);
    count(t, m, until - from <= settling_us(h, m, from, allowed_us));
}

void check_island_1(const struct history *h, struct check_result *ret)
{
    struct tally t = {0};
    judge_meetings(h, judge_overlap, &t);

    uint64_t claims = 0;
    uint64_t provisional = 0;
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (e->kind == EVENT_CLAIMED) {
            claims++;
            provisional += event_claimed_provisional(e);
            ret->cases.judged += history_covers(h, e->at.us);
        }
    }

    if (t.bad > 0) {
        report_example(h, &t, "two connected nodes went on serving one device", ret);
        return;
    }
    check_report(ret, check_verdict_of(claims, 0),
                 "%llu %s, %llu of them provisional; no two connected nodes kept one device",
                 COUNTED(claims, "claim", "claims"), (unsigned long long)provisional);
}

/* ---- ISL-2 ---- */

#define NOT_HEALED "the run ended before the cluster was healed"

/* Whether the run ends with a quorum, and with no fault that could hold up a message. */
static bool ends_healed(const struct history *h)
{
    const uint32_t kinds = DISTURBANCE_DELAYS | DISTURBANCE_IF_VISIBLE | DISTURBANCE_IF_LASTING;
    return !disturbance_in(h, DISTURBANCE_ALL_PROCS, kinds, h->end_us, h->end_us) &&
           history_quorum(h, h->end_us);
}

static struct proc_id recorded_owner(const struct history *h, struct device_id device, int64_t at)
{
    const struct history_owned *owned = history_owned(h, device, at);
    return owned != NULL ? owned->owner : (struct proc_id){0};
}

/* Since when the claims to the device have been as they are at the end. */
static int64_t unchanged_since(const struct history *h, struct device_id device)
{
    const struct history_span span = h->claims_of[device.v];
    int64_t since = h->begin_us;
    for (uint32_t i = span.first; i < span.first + span.n; i++) {
        const struct history_claim *claim = &h->claims[i];
        since = max(since, claim->until != HISTORY_FOREVER ? claim->until : claim->from);
    }
    return since;
}

/* When the registry first showed the owner and the epoch that it has at the end. */
static int64_t recorded_since(const struct history *h, struct device_id device)
{
    const struct event *given = history_owner_given(h, device, h->end_us);
    return given != NULL ? given->at.us : h->begin_us;
}

void check_island_2(const struct history *h, struct check_result *ret)
{
    const bool at_end = history_covers(h, h->end_us);
    if (!ends_healed(h)) {
        cases_excuse(&ret->cases, at_end ? h->devices_n : 0, NOT_HEALED);
        check_report(ret, VERDICT_INCONCLUSIVE, NOT_HEALED);
        return;
    }

    const int64_t bound = h->topology->timers.live_bound.us;
    const int64_t calm = history_visible_calm_since(h);
    uint32_t agree = 0;
    uint32_t late = 0;
    int64_t slowest = 0;

    for (struct device_id id = {1}; id.v <= h->devices_n; id.v++) {
        const int64_t since = max(calm, unchanged_since(h, id));
        const bool same =
            proc_id_eq(island_claims_owner(h, id, h->end_us), recorded_owner(h, id, h->end_us));
        const int64_t took = (same ? recorded_since(h, id) : h->end_us) - since;

        if (took > bound && history_covers(h, since + took)) {
            late++;
            ret->example = (struct check_example){.at_us = since + bound, .device = id};
        } else if (same) {
            agree++;
            slowest = max(slowest, took);
        }
    }

    if (at_end) {
        ret->cases.judged = agree + late;
        cases_excuse(&ret->cases, h->devices_n - agree - late, cases_reason(EXCUSE_RUN_ENDED));
    }
    if (late > 0) {
        check_fail(ret,
                   "for %llu %s the registry did not show the node that serves them within %lld ms",
                   COUNTED(late, "device", "devices"), (long long)(bound / 1000));
        return;
    }
    check_report(ret, check_verdict_of(agree, 0),
                 "the registry shows %u of %llu %s as the nodes serve them, at most %lld ms after "
                 "the last fault or move",
                 agree, COUNTED(h->devices_n, "device", "devices"), (long long)(slowest / 1000));
}

/* ---- ISL-3 ---- */

/* A phone or gateway that both nodes had when they met must be given up by both. */
static void judge_reset(const struct history *h, const struct meeting *m, struct tally *t)
{
    struct device_info info;
    if (!topology_device_place(h->topology, m->device, &info) ||
        info.kind == DEVICE_KIND_ROUTE_POINT || m->claims[0]->from >= m->sessions[0]->from ||
        m->claims[1]->from >= m->sessions[1]->from) {
        return;
    }

    const int64_t due = m->from + settling_us(h, m, m->from, delivery_us(h));
    count(t, m, max(m->claims[0]->until, m->claims[1]->until) <= due);
}

/* A duplicate is explained if both nodes had made their claims, and have been apart since the
 * later one. A node that died may have lost the events of its claim. */
static bool is_explained(const struct history *h, const struct event *e)
{
    const struct history_claim *own =
        island_claims_numbered(h, e->device, e->proc, event_duplicate_counter(e), e->at.us);
    const struct history_claim *other = island_claims_numbered(
        h, e->device, e->peer, event_duplicate_peer_counter(e), eras_left_us(h, e->peer, e));
    if (own == NULL || other == NULL) {
        return own != NULL && outages_unlogged(h, e->peer, e->at.us, e->at.us);
    }

    /* A node may lose a session, make a claim and get the next session in one instant. */
    const int64_t from = max(own->from, other->from) - 1;
    return island_claims_apart(h, e->proc, e->peer, from, e->at.us) ||
           island_claims_apart(h, e->peer, e->proc, from, e->at.us);
}

/* Whether the node went on serving a phone or gateway that it had logged as a duplicate. */
static bool is_kept(const struct history *h, const struct event *e)
{
    struct device_info info;
    const struct history_claim *own =
        island_claims_numbered(h, e->device, e->proc, event_duplicate_counter(e), e->at.us);
    return own != NULL && min(own->until, h->end_us) > e->at.us + delivery_us(h) &&
           topology_device_place(h->topology, e->device, &info) &&
           info.kind != DEVICE_KIND_ROUTE_POINT;
}

/* Both nodes log a duplicate. Whether this event is the second of the two. */
static bool is_mirror(const struct history *h, size_t place)
{
    const struct event *e = &h->events[place];

    EVENTS_EACH_BACK (before, key_index_before(history_device_events(h, e->device), place)) {
        if (before->kind == EVENT_DUPLICATE) {
            return proc_id_eq(before->proc, e->peer) &&
                   event_duplicate_counter(before) == event_duplicate_peer_counter(e);
        }
    }
    return false;
}

void check_island_3(const struct history *h, struct check_result *ret)
{
    struct tally t = {0};
    judge_meetings(h, judge_reset, &t);

    uint64_t duplicates = 0;
    const struct event *causeless = NULL;
    const struct event *kept = NULL;
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->kind != EVENT_DUPLICATE || !history_covers(h, e->at.us)) {
            continue;
        }

        duplicates += !is_mirror(h, i);
        if (causeless == NULL && !is_explained(h, e)) {
            causeless = e;
        }
        if (kept == NULL && is_kept(h, e)) {
            kept = e;
        }
    }

    ret->cases.judged = duplicates;
    if (t.bad > 0) {
        report_example(h, &t, "a registration stayed although two nodes had the device", ret);
        return;
    }
    if (kept != NULL) {
        ret->example = check_example_of(kept);
        char device[CHECK_DEVICE_LEN];
        check_fail(ret, "%s went on serving %s, although it knew that %s had it too",
                   topology_name(h->topology, kept->proc),
                   check_device_text(h, kept->device, device),
                   topology_name(h->topology, kept->peer));
        return;
    }
    if (causeless != NULL) {
        ret->example = check_example_of(causeless);
        char device[CHECK_DEVICE_LEN];
        check_fail(ret, "%s reset %s, but was never cut off from %s",
                   topology_name(h->topology, causeless->proc),
                   check_device_text(h, causeless->device, device),
                   topology_name(h->topology, causeless->peer));
        return;
    }
    if (duplicates == 0) {
        check_report(ret, VERDICT_INCONCLUSIVE, "no device was on two nodes when they met");
        return;
    }
    check_report(
        ret, VERDICT_PASS,
        "%llu %s a device was on two nodes that had been cut off from each other, and was reset",
        COUNTED(duplicates, "time", "times"));
}
