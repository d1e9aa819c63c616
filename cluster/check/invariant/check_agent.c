#include "cluster/check/invariant/judges.h"

#include "cluster/check/history/claims.h"
#include "cluster/check/history/sip_history.h"
#include "node/base/minmax.h"

/* How long the loss of a phone may take to reach the router, through registry, CTI and PG. */
#define DELAY_US INT64_C(1500000)
/* A logout follows its cause within this time. */
#define CAUSE_US INT64_C(15000000)

/* Whether at `at` the phone had been lost for so long that the router must know. It cannot know
 * while the registry has no majority, nor if a late request of the phone made the registry list it
 * as registered (docs/protocol/station.md). In an island it cannot know while a node still claims
 * the phone, as one does that returns from a hang. */
static bool long_lost(const struct history *h, struct device_id device, int64_t at)
{
    uint32_t n = history_moves(h, device, at);
    const struct history_move *last = history_last_move(h, device, at);

    /* Consecutive losses are failed retries; go back to the first. */
    for (; n > 1 && !proc_id_some(last->node) && !proc_id_some(last[-1].node); n--) {
        last--;
    }

    return last != NULL && !proc_id_some(last->node) && at - last->at > DELAY_US &&
           history_majority(h, last->at, at) && !history_missed_ack(h, device, at) &&
           !proc_id_some(claims_owner(h, device, at - DELAY_US));
}

/* The earliest time of a cause for a logout that `side` makes at `at`. Time in which the pair had
 * no active side does not count, because no side could log an agent out. */
static int64_t cause_since(const struct history *h, struct proc_id side, int64_t at)
{
    const struct topology_proc *p = topology_proc_of(h->topology, side);
    struct history_span span = {0};
    int64_t since = at;
    if (p != NULL) {
        span = history_windows(h, p->pair, h->begin_us, at);
    }

    /* Go back through adjacent windows: a side that gave up before it became active ends one window
     * and begins the next. */
    for (uint32_t i = span.first + span.n; i > span.first; i--) {
        const struct history_window *w = &h->windows[i - 1];
        if (w->until != HISTORY_FOREVER && w->until + DELAY_US < since) {
            break;
        }
        since = min(since, w->from);
    }

    return since - CAUSE_US;
}

/* Whether the registry changed the phone's owner since the login (`epoch`), which the phone may not
 * know yet. Either its node was cut off and declared down, or the phone asked another node and the
 * acknowledgement was lost. */
static bool was_taken(const struct history *h, struct device_id device, uint32_t epoch, int64_t at)
{
    const struct history_owned *owned = history_owned(h, device, at);
    return owned != NULL && epoch != 0 && owned->epoch > epoch;
}

/* Whether the node of the side's CTI Manager had not yet applied the registration under `epoch`, or
 * had only just done so. The CTI Manager then still reports the loss before it. A follower whose
 * disk stalls applies nothing, and then everything at once. */
static bool node_lagged(const struct history *h, struct proc_id side, struct device_id device,
                        uint32_t epoch, int64_t at)
{
    const struct topology_proc *p = topology_proc_of(h->topology, side);
    if (p == NULL) {
        return false;
    }

    for (uint32_t i = history_owner_since(h, device, at + 1); i > 0; i--) {
        const struct event *e = history_owner_change(h, device, i - 1);
        if (proc_id_eq(e->proc, p->ctimanager_node)) {
            return e->epoch < epoch || (e->epoch == epoch && at - e->at.us <= DELAY_US);
        }
    }
    return false;
}

/* Whether the phone lost its CallManager or moved, after `since` or after the login (`epoch`). The
 * login counts because a side that takes over late also learns of the move late. */
static bool was_affected(const struct history *h, struct device_id device, uint32_t epoch,
                         int64_t since, int64_t at)
{
    uint32_t n = history_moves(h, device, at + DELAY_US);
    const struct history_move *last = history_last_move(h, device, at + DELAY_US);
    if (last != NULL && ((n > 1 && last->at >= since) || (epoch != 0 && last->newest > epoch))) {
        return true;
    }

    /* The phone's own events are not enough: a busy phone is lost long before its agent is logged
     * out, and the registry detects a silent CallManager before the phones do. */
    struct proc_id home = history_server(h, device, at);
    return !proc_id_some(home) || !history_up(h, home, SERVICE_CALLMANAGER, at) ||
           history_disturbed(h, home, since, at);
}

/* Whether, in an island, the side's CTI Manager lost sight of the phone in since..at: a claim to it
 * ended or began, or its node had no session with the phone's node. */
static bool left_view(const struct history *h, struct proc_id side, struct device_id device,
                      int64_t since, int64_t at)
{
    const struct topology_proc *p = topology_proc_of(h->topology, side);
    const struct history_span span = h->claims_of[device.v];

    /* A cut may hold the report back until the JTAPI link times out and is resumed. */
    const struct topology_timers *t = &h->topology->timers;
    since -= t->jtapi_heartbeat.us * t->cti_misses;

    for (uint32_t i = span.first; p != NULL && i < span.first + span.n; i++) {
        const struct history_claim *claim = &h->claims[i];
        if (claim->from > at || claim->until < since) {
            continue;
        }

        const bool changed = claim->until <= at || (i > span.first && claim->from >= since);
        if (changed ||
            claims_apart(h, p->ctimanager_node, claim->node, max(since, claim->from), at)) {
            return true;
        }
    }
    return false;
}

void check_agent_1(const struct history *h, struct check_result *ret)
{
    uint64_t routed = 0;
    uint64_t to_nobody = 0;
    uint64_t logouts = 0;
    uint64_t causeless = 0;

    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (!history_covers(h, e->at.us)) {
            continue;
        }

        if (e->kind == EVENT_ROUTED && e->value2 == ROUTE_LABEL) {
            routed++;
            to_nobody += long_lost(h, e->device, e->at.us);
        }

        if (e->kind == EVENT_AGENT_LOGOUT && e->value2 == LOGOUT_PHONE_LOST) {
            struct agent_info info;
            struct agent_id id = {(uint32_t)e->value};
            logouts++;
            if (topology_agent_by_id(h->topology, id, &info) && info.device.v >= 1 &&
                info.device.v <= h->devices_n) {
                int64_t since = cause_since(h, e->proc, e->at.us);
                bool caused = sip_history_is(h, info.device) ||
                              was_affected(h, info.device, e->epoch, since, e->at.us) ||
                              left_view(h, e->proc, info.device, since, e->at.us) ||
                              was_taken(h, info.device, e->epoch, e->at.us) ||
                              node_lagged(h, e->proc, info.device, e->epoch, e->at.us);
                causeless += !caused;
            }
        }
    }

    if (to_nobody + causeless > 0) {
        check_report(
            ret, VERDICT_FAIL,
            "%llu of %llu calls went to an agent without a phone, %llu of %llu logouts had "
            "no cause",
            (unsigned long long)to_nobody, (unsigned long long)routed,
            (unsigned long long)causeless, (unsigned long long)logouts);
        return;
    }

    check_report(
        ret, check_verdict(ret, routed, 0),
        "%llu calls routed, all to agents with a phone; %llu logouts with 50003, all with a "
        "cause",
        (unsigned long long)routed, (unsigned long long)logouts);
}
