#include "cluster/study/impact/call_outcomes.h"

#include "cluster/study/impact/loss_entries.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

/* A summary of the legs of one call: each flag is set if it holds for any leg. */
struct call {
    struct call_id id;
    bool talked;          /* it was answered, before or after the loss */
    bool orphaned;        /* its CallManager is lost */
    bool failed;          /* it was ended by the system, not by a person */
    bool waited;          /* a customer abandoned it during the routing pause */
    bool kept;            /* a gateway kept its caller, who waited until routing went on */
    bool inside, outside; /* a device is inside, or outside, a place that is lost or cut off */
    uint64_t fleets;      /* of its devices */
    bool severed;         /* a lost link lies between two of them */
};

static bool by_a_person(enum reason reason)
{
    return reason == REASON_HUNG_UP || reason == REASON_ABANDONED || reason == REASON_NO_ANSWER ||
           reason == REASON_BUSY || reason == REASON_TRANSFERRED || reason == REASON_CONFERENCED ||
           reason == REASON_REDIRECTED;
}

/* When the caller gives up, if the gateway kept the caller of this leg; else 0. */
static int64_t kept_until_us(const struct history *h, const struct history_leg *leg)
{
    EVENTS_EACH (e, history_call_events(h, leg->call)) {
        if (e->kind == EVENT_CALLER_KEPT) {
            return e->at.us + event_caller_kept_patience(e);
        }
    }
    return 0;
}

static void add_leg(struct call *c, const struct history *h, const struct history_leg *leg,
                    const struct loss *loss, const struct links_apart *apart, int64_t lost_us,
                    struct routing_span paused)
{
    struct device_info info = {0};
    (void)topology_device_place(h->topology, leg->device, &info);
    const bool inside =
        proc_set_has(loss->procs, info.fleet) || loss_entries_takes(loss, h->topology, leg->device);

    c->talked = c->talked || leg->answer_us != 0;
    c->orphaned =
        c->orphaned || leg->preserved || inside ||
        proc_set_has(loss_takes(loss, SERVICE_CALLMANAGER), history_leg_server(h, leg, lost_us));
    c->failed = c->failed || (!leg->open && !by_a_person(leg->reason));
    c->waited = c->waited || (info.kind == DEVICE_KIND_GATEWAY && leg->reason == REASON_ABANDONED &&
                              leg->end_us >= paused.from_us && leg->end_us <= paused.until_us);
    c->kept = c->kept || (info.trunk && !loss_pauses(loss, h->topology, info.fleet) &&
                          kept_until_us(h, leg) > paused.until_us);

    const uint64_t unreached = apart->from[CUT_VISIBLE][info.fleet.v];
    c->orphaned = c->orphaned || proc_set_has(unreached, history_server(h, leg->device, lost_us));
    c->severed = c->severed || (unreached & c->fleets) != 0;
    c->fleets |= proc_set_of(info.fleet);
    c->inside = c->inside || inside;
    c->outside = c->outside || !inside;
}

/* Voice flows directly between the devices, so an answered call drops only if one of its devices is
 * lost or the network between them is cut. */
static bool is_dropped(const struct call *c, const struct loss *loss)
{
    if (!c->talked) {
        return c->orphaned || c->failed || c->waited;
    }
    return c->severed || (c->inside && (c->outside || loss->kind == LOSS_PLACE));
}

static enum figure outcome_of(const struct call *c, const struct loss *loss)
{
    if (c->kept) {
        return FIGURE_CALLS_KEPT;
    }
    if (is_dropped(c, loss)) {
        return FIGURE_CALLS_DROPPED;
    }
    return c->orphaned ? FIGURE_CALLS_PRESERVED : FIGURE_CALLS_GO_ON;
}

static int by_call(const void *a, const void *b)
{
    const struct history_leg *x = a, *y = b;
    return compare(x->call.v, y->call.v);
}

void call_outcomes_count(const struct history *h, const struct loss *loss, int64_t lost_us,
                         struct routing_span paused, const struct baseline *baseline,
                         struct loss_cost *ret)
{
    struct history_leg *up = NULL;
    size_t n = 0, cap = 0;
    for (size_t i = 0; i < h->legs_n; i++) {
        /* A lost gateway ends its legs at the very moment of the loss. */
        if (h->legs[i].begin_us <= lost_us && (h->legs[i].open || h->legs[i].end_us >= lost_us)) {
            up = memory_grow(up, n, &cap, sizeof *up);
            up[n++] = h->legs[i];
        }
    }

    if (n > 0) {
        qsort(up, n, sizeof *up, by_call);
    }

    struct links_apart apart;
    loss_apart(loss, h->topology, &apart);
    for (size_t i = 0; i < n;) {
        struct call call = {.id = up[i].call};
        for (; i < n && call_id_eq(up[i].call, call.id); i++) {
            add_leg(&call, h, &up[i], loss, &apart, lost_us, paused);
        }

        const enum figure alone = outcome_of(&call, loss);
        call.waited = call.waited && !baseline_loses(baseline, call.id);
        ret->of[outcome_of(&call, loss)]++;
        ret->left_anyway += outcome_of(&call, loss) != alone;
    }
    free(up);
}
