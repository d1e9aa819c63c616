/* The first rule of CALL-4 at the phones and gateways: each change has an act behind it (acts.h),
 * or one of the few other causes below. */
#include "cluster/judge/check/invariant/service.h"

#include "cluster/judge/check/history/tolerance.h"
#include "cluster/judge/check/invariant/acts.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/timeouts.h"

static bool explains(const struct event *act, const struct event *e, enum acts_change change)
{
    const struct acts_row *row = acts_of_key(event_key(act));
    const bool own = device_id_eq(act->device, e->device);
    const uint32_t effects = own ? row->must.own | row->may.own : row->must.other | row->may.other;

    /* What a retrieve may end is the consultation. */
    if (event_key(act) == KEY_RETRIEVE && change == ACTS_ENDS && call_id_eq(act->call, e->call)) {
        return false;
    }
    return (effects & ACTS_BIT(change)) != 0;
}

/* A phone's key may concern both of its calls. The callers at a gateway are strangers. */
static bool has_act_of(const struct service_judge *s, struct device_id party, const struct event *e,
                       enum acts_change change)
{
    const struct history *h = s->h;
    const int64_t from = e->at.us - TOLERANCE_KEY_US - s->margin_us;
    const bool any_call = party.v <= h->topology->phones_n || change == ACTS_DIALS;

    EVENTS_EACH_BACK (act, service_events_of(h, party, from, e->at.us + s->margin_us)) {
        if (acts_is_act(act) && (any_call || call_id_eq(act->call, e->call)) &&
            explains(act, e, change)) {
            return true;
        }
    }
    return false;
}

static bool has_act(const struct service_judge *s, const struct event *e, enum acts_change change)
{
    const struct history *h = s->h;
    struct device_id asked = e->device;
    if (has_act_of(s, asked, e, change)) {
        return true;
    }

    EVENTS_EACH (of, history_until(h, history_call_events(h, e->call), e->at.us + s->margin_us)) {
        const bool is_party = acts_is_act(of) || acts_change_of(h, of) != ACTS_NO_CHANGE;
        if (!is_party || device_id_eq(of->device, asked)) {
            continue;
        }

        asked = of->device;
        if (has_act_of(s, asked, e, change)) {
            return true;
        }
    }
    return false;
}

/* -- A caller who waits. -- */

struct wait {
    bool waits;               /* a party has dialled or was transferred, and has no answer yet */
    struct device_id sender;  /* who transferred that party */
    struct device_id ringing; /* another phone that rings for it */
};

static bool is_hang_up(const struct event *e)
{
    return e->reason == REASON_HUNG_UP || e->reason == REASON_ABANDONED;
}

static void note_wait(const struct history *h, const struct event *e, const struct event *at,
                      struct wait *w)
{
    const enum acts_change change = acts_change_of(h, e);
    const bool settled = e->at.us < at->at.us - TOLERANCE_KEY_US;
    const bool transfers = acts_is_transfer(e);

    /* An agent who declines a ring sends the caller back to the queue. */
    const bool leaves = change == ACTS_ENDS && is_hang_up(e) &&
                        !device_id_eq(e->device, w->sender) && !device_id_eq(e->device, w->ringing);

    if (change == ACTS_DIALS || transfers) {
        *w = (struct wait){.waits = true, .ringing = w->ringing};
        w->sender.v = transfers ? e->device.v : 0;
    } else if ((change == ACTS_TALKS || leaves) && settled) {
        w->waits = false;
    }

    if (change == ACTS_RINGS && e < at) {
        w->ringing = e->device;
    } else if (change != ACTS_NO_CHANGE && e != at && device_id_eq(e->device, w->ringing)) {
        w->ringing.v = 0;
    }
}

static struct wait wait_at(const struct service_judge *s, const struct event *at)
{
    const struct history *h = s->h;
    const int64_t until = at->at.us + s->margin_us + TOLERANCE_TRANSIT_US;
    struct wait w = {.waits = false};

    EVENTS_EACH (e, history_until(h, history_call_events(h, at->call), until)) {
        note_wait(h, e, at, &w);
    }
    return w;
}

/* The phone's last change before `end`, if that was a ring; else NULL. A transfer may have given
 * the ringing leg another call since. */
static const struct event *unanswered_ring(const struct history *h, const struct event *end)
{
    const int64_t from = end->at.us - 3 * h->topology->timers.ring_timeout.us;
    if (end->device.v > h->topology->phones_n) {
        return NULL;
    }

    EVENTS_EACH_BACK (e, service_events_of(h, end->device, from, end->at.us)) {
        const enum acts_change change = acts_change_of(h, e);
        if (e < end && change != ACTS_NO_CHANGE && change != ACTS_MUTES) {
            return change == ACTS_RINGS ? e : NULL;
        }
    }
    return NULL;
}

/* A ring ends after its time limit. A wait ends if the number cannot be reached, which is for
 * service_arrival.c to judge. */
static bool may_end_unanswered(const struct service_judge *s, const struct event *end)
{
    const struct history *h = s->h;
    const struct event *ring = unanswered_ring(h, end);
    if (ring == NULL) {
        return !is_hang_up(end) && wait_at(s, end).waits;
    }

    const int64_t limit_us = h->topology->timers.ring_timeout.us;
    return end->reason == REASON_NO_ANSWER &&
           end->at.us - ring->at.us >= limit_us - limit_us / TOLERANCE_EARLY_PART;
}

/* A CVP server dials again for a caller whose call was not routed, until that caller gives up. It
 * pauses between its tries, and a node's refusal leaves no event. Each kept caller explains one
 * dial, so take the one who gives up first, and leave the others for later dials. */
static bool take_kept_caller(struct service_judge *s, const struct event *dial)
{
    const struct history *h = s->h;
    const int64_t bound_us = h->topology->timers.live_bound.us;
    int64_t first_leaves = HISTORY_FOREVER;
    uint32_t first = 0;

    EVENTS_EACH (e, service_events_of(h, dial->device, dial->at.us - bound_us, dial->at.us)) {
        if (e->kind != EVENT_CALLER_KEPT || s->redialled[e - h->events]) {
            continue;
        }

        const int64_t leaves = e->at.us +
                               min(event_caller_kept_patience(e), bound_us - TOLERANCE_KEY_US) +
                               TOLERANCE_KEY_US;
        if (dial->at.us <= leaves && leaves < first_leaves) {
            first_leaves = leaves;
            first = (uint32_t)(e - h->events);
        }
    }

    if (first_leaves == HISTORY_FOREVER) {
        return false;
    }
    s->redialled[first] = true;
    return true;
}

static bool has_cause(struct service_judge *s, const struct event *e, enum acts_change change)
{
    if (change == ACTS_RINGS) {
        const struct wait w = wait_at(s, e);
        return w.waits && !device_id_some(w.ringing);
    }
    if (change == ACTS_DIALS) {
        return has_act(s, e, change) || take_kept_caller(s, e);
    }
    return has_act(s, e, change) || (change == ACTS_ENDS && may_end_unanswered(s, e));
}

/* -- A device that loses its node. -- */

/* A device may learn of an earlier fault only at a keepalive, unless it has registered since. */
static enum excuse loss_excuse(const struct service_judge *s, const struct event *e)
{
    const int64_t at = e->at.us;
    const struct calm_period *p = calm_during(&s->calm, at, at + TOLERANCE_TRANSIT_US);
    const struct history_move *last = history_last_move(s->h, e->device, at - 1);
    if (p == NULL) {
        return calm_excuse(&s->calm, at, at + TOLERANCE_TRANSIT_US);
    }
    if (!p->acts || last == NULL) {
        return EXCUSE_UNLOGGED;
    }
    if (!proc_set_has(p->nodes, e->peer)) {
        return EXCUSE_DOWN;
    }

    const bool may_learn_late =
        last->at < p->from && at - p->from < timeouts_phone_expiry_us(&s->h->topology->timers);
    return may_learn_late ? EXCUSE_RECOVERING : EXCUSE_NONE;
}

static void judge_loss(struct service_judge *s, const struct event *e)
{
    if (service_skip(s, loss_excuse(s, e))) {
        return;
    }

    if (e->reason == REASON_ORDERED) {
        s->good[SERVICE_CHANGES]++;
        return;
    }
    service_fail(s, SERVICE_CHANGES, e, "a device should stay with %s, but lost it (%s)",
                 topology_name(s->h->topology, e->peer), reason_text(e->reason));
}

void service_causes_judge(struct service_judge *s, const struct event *e)
{
    if (e->kind == EVENT_DEVICE_LOST) {
        judge_loss(s, e);
        return;
    }

    /* Without its datagrams, a party takes the other for gone. */
    const enum acts_change change = acts_change_of(s->h, e);
    const int64_t until = e->at.us + s->margin_us + TOLERANCE_TRANSIT_US;
    if (service_skip(s, service_media_excuse(&s->calm, e->call, until))) {
        return;
    }

    if (has_cause(s, e, change)) {
        s->good[SERVICE_CHANGES]++;
    } else if (e->reason != REASON_NONE) {
        service_fail(s, SERVICE_CHANGES, e, "without an act, a device should not %s, but did (%s)",
                     acts_change_text(change), reason_text(e->reason));
    } else {
        service_fail(s, SERVICE_CHANGES, e, "without an act, a device should not %s, but did",
                     acts_change_text(change));
    }
}
