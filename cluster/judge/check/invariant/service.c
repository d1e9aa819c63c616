#include "cluster/judge/check/invariant/service.h"

#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/history/tolerance.h"
#include "cluster/judge/check/invariant/acts.h"
#include "node/base/proc_set.h"

#include <stdarg.h>

void service_fail(struct service_judge *s, enum service_case which, const struct event *e,
                  const char *format, ...)
{
    s->bad[which]++;

    va_list args;
    va_start(args, format);
    check_vexpect(&s->example, check_example_of(e), format, args);
    va_end(args);
}

bool service_skip(struct service_judge *s, enum excuse why)
{
    return cases_skip(&s->cases, why);
}

struct key_index_row service_events_of(const struct history *h, struct device_id device,
                                       int64_t from, int64_t until)
{
    return history_during(h, history_device_events(h, device), from, until);
}

bool service_is_release(const struct event *e)
{
    return e->kind == EVENT_CALL_END &&
           (e->reason == REASON_HUNG_UP || e->reason == REASON_ABANDONED ||
            e->reason == REASON_NO_ANSWER);
}

bool service_is_simulated(const struct history *h, struct device_id device, int64_t from,
                          int64_t until)
{
    struct agent_info agent;
    if (device.v > h->topology->phones_n) {
        return true;
    }
    if (topology_agent_by_device(h->topology, device, &agent) &&
        topology_driven(h->topology, agent.id)) {
        return false;
    }

    EVENTS_EACH (e, service_events_of(h, device, from, until)) {
        if (e->kind == EVENT_PHONE_TAKEN) {
            return false;
        }
    }
    return true;
}

/* What has befallen the party of `e`, its fleet or its node since its call began. A call that is
 * older than the calm period needs healthy servers: for example, if sub1 hung during the talk, its
 * phone may have missed that the other party was put on hold. */
static enum excuse party_excuse(const struct calm *calm, const struct calm_period *p,
                                const struct event *e, int64_t begin, int64_t until)
{
    const struct history *h = calm->h;
    if (!calm_serves(calm, p, e->device, begin, until)) {
        return EXCUSE_MOVED;
    }
    if (!service_is_simulated(h, e->device, begin, until)) {
        return EXCUSE_OUTSIDER;
    }
    if (begin >= p->from) {
        return EXCUSE_NONE;
    }

    const struct proc_id server = history_server(h, e->device, begin);
    if (e->kind == EVENT_CALL_PRESERVED || !proc_id_some(server)) {
        return EXCUSE_MOVED;
    }

    const uint64_t procs =
        proc_set_of(e->proc) | proc_set_of(server) | proc_set_of(call_id_owner(e->call));
    return disturbance_in(h, procs, DISTURBANCE_ANY, begin - h->topology->timers.live_bound.us,
                          until);
}

enum excuse service_call_excuse(const struct calm *calm, struct call_id call, int64_t until)
{
    const struct history *h = calm->h;
    const struct calm_period *p = calm_during(calm, until - 2 * TOLERANCE_KEY_US, until);
    if (p == NULL) {
        return calm_excuse(calm, until - 2 * TOLERANCE_KEY_US, until);
    }
    if (!p->acts) {
        return EXCUSE_UNLOGGED;
    }
    if (!proc_set_has(p->nodes, call_id_owner(call))) {
        return EXCUSE_DOWN;
    }
    if (sip_history_in_call(h, call)) {
        return EXCUSE_OUTSIDER;
    }

    int64_t begin = 0;
    bool dialled = false;

    EVENTS_EACH (e, history_until(h, history_call_events(h, call), until)) {
        const enum acts_change change = acts_change_of(h, e);
        if (change == ACTS_NO_CHANGE) {
            continue;
        }

        if (begin == 0) {
            begin = e->at.us - TOLERANCE_KEY_US;
        }
        const enum excuse excuse = party_excuse(calm, p, e, begin, until);
        if (excuse != EXCUSE_NONE) {
            return excuse;
        }
        dialled = dialled || change == ACTS_DIALS;
    }
    return dialled ? EXCUSE_NONE : EXCUSE_UNLOGGED;
}

enum excuse service_media_excuse(const struct calm *calm, struct call_id call, int64_t until)
{
    const enum excuse excuse = service_call_excuse(calm, call, until);
    if (excuse != EXCUSE_NONE) {
        return excuse;
    }
    return disturbance_of_call_media(calm->h, call, until);
}
