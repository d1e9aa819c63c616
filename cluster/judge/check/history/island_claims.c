#include "cluster/judge/check/history/island_claims.h"

#include "cluster/judge/check/history/disturbance.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

/* When the CallManager that ran on `node` at `at` ended; FOREVER if it never did. */
static int64_t service_end(const struct history *h, struct proc_id node, int64_t at)
{
    const struct history_outage *end =
        disturbance_first(h, proc_set_of(node), DISTURBANCE_CALLMANAGER_DEAD, at, HISTORY_FOREVER);
    return end != NULL ? max(end->from, at) : HISTORY_FOREVER;
}

/* ---- Claims ---- */

static void end_claim(struct history *h, const struct history_span *span, const struct event *e)
{
    for (uint32_t i = span->n; i > 0; i--) {
        struct history_claim *claim = &h->claims[span->first + i - 1];
        if (proc_id_eq(claim->node, e->proc)) {
            claim->until = min(claim->until, e->at.us);
            return;
        }
    }
}

static void find_claims_of(struct history *h, uint32_t device, uint32_t first)
{
    struct history_span *span = &h->claims_of[device];
    span->first = first;

    EVENTS_EACH (e, history_device_events(h, (struct device_id){device})) {
        if ((e->kind != EVENT_CLAIMED && e->kind != EVENT_CLAIM_ENDED)) {
            continue;
        }

        end_claim(h, span, e);
        if (e->kind == EVENT_CLAIMED) {
            h->claims[first + span->n++] =
                (struct history_claim){.node = e->proc,
                                       .from = e->at.us,
                                       .until = service_end(h, e->proc, e->at.us),
                                       .counter = event_claimed_counter(e),
                                       .epoch = e->epoch,
                                       .provisional = event_claimed_provisional(e)};
        }
    }
}

/* The number of the device's claims that were made by `at`. */
static uint32_t made_by(const struct history *h, struct device_id device, int64_t at)
{
    uint32_t low = 0;
    uint32_t high = device.v <= h->devices_n ? h->claims_of[device.v].n : 0;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (h->claims[h->claims_of[device.v].first + middle].from <= at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

const struct history_claim *island_claims_numbered(const struct history *h, struct device_id device,
                                                   struct proc_id node, int64_t counter, int64_t at)
{
    for (uint32_t i = made_by(h, device, at); i > 0; i--) {
        const struct history_claim *claim = &h->claims[h->claims_of[device.v].first + i - 1];
        if (proc_id_eq(claim->node, node) && claim->counter == counter) {
            return claim;
        }
    }
    return NULL;
}

const struct history_claim *island_claims_under(const struct history *h, const struct event *e,
                                                struct proc_id node, bool provisional)
{
    for (uint32_t i = made_by(h, e->device, e->at.us); i > 0; i--) {
        const struct history_claim *claim = &h->claims[h->claims_of[e->device.v].first + i - 1];
        if (proc_id_eq(claim->node, node) && claim->epoch == e->epoch &&
            (claim->provisional || !provisional)) {
            return claim;
        }
    }
    return NULL;
}

const struct history_claim *island_claims_latest(const struct history *h, struct device_id device,
                                                 int64_t at)
{
    for (uint32_t i = made_by(h, device, at); i > 0; i--) {
        const struct history_claim *claim = &h->claims[h->claims_of[device.v].first + i - 1];
        if (at < claim->until || claim->until == HISTORY_FOREVER) {
            return claim;
        }
    }
    return NULL;
}

struct proc_id island_claims_owner(const struct history *h, struct device_id device, int64_t at)
{
    const struct history_claim *claim = island_claims_latest(h, device, at);
    return claim != NULL ? claim->node : (struct proc_id){0};
}

/* ---- Sessions ---- */

static bool is_about_sdl(const struct event *e)
{
    if (e->kind != EVENT_LINK_UP && e->kind != EVENT_LINK_DOWN) {
        return false;
    }

    return strcmp(e->text, "sdl") == 0 && e->proc.v <= PROCS_MAX && e->peer.v <= PROCS_MAX;
}

static void find_sessions(struct history *h)
{
    struct history_session *last[PROCS_MAX + 1][PROCS_MAX + 1] = {{NULL}};

    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (!is_about_sdl(e)) {
            continue;
        }

        struct history_session **session = &last[e->proc.v][e->peer.v];
        if (*session != NULL) {
            (*session)->until = min((*session)->until, e->at.us);
        }
        if (e->kind == EVENT_LINK_UP) {
            *session = &h->sessions[h->sessions_n++];
            **session = (struct history_session){.node = e->proc,
                                                 .peer = e->peer,
                                                 .from = e->at.us,
                                                 .until = service_end(h, e->proc, e->at.us)};
        }
    }
}

bool island_claims_apart(const struct history *h, struct proc_id node, struct proc_id peer,
                         int64_t from, int64_t until)
{
    for (const struct history_session *s = h->sessions; s < h->sessions + h->sessions_n; s++) {
        if (proc_id_eq(s->node, node) && proc_id_eq(s->peer, peer) && s->from <= from &&
            until < s->until) {
            return false;
        }
    }
    return !proc_id_eq(node, peer);
}

void island_claims_find(struct history *h)
{
    const bool islands = topology_has_islands(h->topology);
    size_t claims = 0;
    size_t sessions = 0;
    for (size_t i = 0; i < h->events_n && islands; i++) {
        claims += h->events[i].kind == EVENT_CLAIMED;
        sessions += is_about_sdl(&h->events[i]);
    }

    h->claims = memory_new(claims + 1, sizeof h->claims[0]);
    h->claims_of = memory_new(h->devices_n + 1, sizeof h->claims_of[0]);
    h->sessions = memory_new(sessions + 1, sizeof h->sessions[0]);
    h->sessions_n = 0;
    if (!islands) {
        return;
    }

    uint32_t first = 0;
    for (uint32_t device = 1; device <= h->devices_n; device++) {
        find_claims_of(h, device, first);
        first += h->claims_of[device].n;
    }
    find_sessions(h);
}
