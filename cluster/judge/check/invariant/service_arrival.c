/* The second rule of CALL-4 for a call: it arrives where its caller wanted, with the caller's
 * number. */
#include "cluster/judge/check/invariant/service.h"

#include "cluster/judge/check/history/dial.h"
#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/history/tolerance.h"

#include <stdio.h>
#include <string.h>

#define QUEUE_FULL_MIN 256 /* fewer callers cannot have filled the router's queue */

static bool gave_up(const struct dial *d)
{
    return d->end->reason == REASON_ABANDONED || d->end->reason == REASON_HUNG_UP;
}

static bool may_queue_be_full(const struct history *h, int64_t at)
{
    const int64_t since = at - 2 * h->topology->traffic.patience.us;
    uint32_t callers = sip_history_trunk_calls(h, at);
    for (uint32_t i = 0; i < h->topology->gateways_n; i++) {
        const struct device_id gateway = topology_gateway(h->topology, i);
        callers += history_legs(h, gateway, at) - history_legs(h, gateway, since);
    }
    return callers >= QUEUE_FULL_MIN;
}

/* AGT-3 judges how long the caller waits. */
static enum verdict reach_agent(const struct calm *calm, const struct event *e,
                                const struct dial *d, const struct topology_dialled *number)
{
    const struct calm_period *p = calm_during(calm, e->at.us, d->waited_until);
    if (p == NULL || !calm_has_pair(calm, p, number->pair) ||
        !calm_serves(calm, p, e->device, e->at.us, d->waited_until)) {
        return VERDICT_INCONCLUSIVE;
    }

    if (d->ring != NULL) {
        struct agent_info agent;
        const bool rang = topology_agent_by_device(calm->h->topology, d->ring->device, &agent);
        return rang && agent.skill == number->skill ? VERDICT_PASS : VERDICT_FAIL;
    }
    if (d->end == NULL || gave_up(d) || may_queue_be_full(calm->h, d->end->at.us)) {
        return VERDICT_INCONCLUSIVE;
    }

    /* A gateway that fails ends its calls at the very moment at which the calm ends. */
    const int64_t after = d->end->at.us + TOLERANCE_TRANSIT_US;
    return calm_during(calm, e->at.us, after) != NULL ? VERDICT_FAIL : VERDICT_INCONCLUSIVE;
}

static enum verdict reach_phone(const struct calm *calm, const struct event *e,
                                const struct dial *d, struct device_id phone)
{
    if (d->ring != NULL) {
        return device_id_eq(d->ring->device, phone) ? VERDICT_PASS : VERDICT_FAIL;
    }

    const int64_t due = e->at.us + TOLERANCE_KEY_US;
    const struct calm_period *p = calm_during(calm, e->at.us, due);
    if (p == NULL || !calm_serves(calm, p, phone, e->at.us, due)) {
        return VERDICT_INCONCLUSIVE;
    }

    const bool left = d->end != NULL && d->end->at.us < due && gave_up(d);
    const bool busy = history_had_leg(calm->h, phone, e->at.us - TOLERANCE_KEY_US, due);
    return left || busy ? VERDICT_INCONCLUSIVE : VERDICT_FAIL;
}

static void report(struct service_judge *s, const struct event *e, const struct dial *d,
                   struct device_id target)
{
    char due[CHECK_DEVICE_LEN], found[CHECK_DEVICE_LEN];
    const char *number = topology_device_number(s->h->topology, target);
    const struct topology_dialled *point = dial_route_point(s->h, number);
    if (point != NULL) {
        snprintf(due, sizeof due, "an agent of the skill group %u", point->skill);
    } else {
        snprintf(due, sizeof due, "phone %s", number);
    }

    if (d->ring != NULL) {
        service_fail(s, SERVICE_CALLS, e, "a call to %s should ring at %s, but rang at %s", e->text,
                     due, check_device_text(s->h, d->ring->device, found));
    } else if (d->end != NULL && !gave_up(d)) {
        service_fail(s, SERVICE_CALLS, e, "a call to %s should ring at %s, but ended (%s)", e->text,
                     due, reason_text(d->end->reason));
    } else {
        service_fail(s, SERVICE_CALLS, e, "a call to %s should ring at %s, but did not in time",
                     e->text, due);
    }
}

/* A leg that is not in the fleet's call log yet has no number. */
static void judge_number(struct service_judge *s, const struct event *dialled,
                         const struct event *ring)
{
    const struct history_leg *caller =
        history_leg(s->h, dialled->device, dialled->call, dialled->at.us);
    if (caller != NULL && !caller->incoming && caller->from[0] != '\0' &&
        strcmp(ring->text, caller->from) != 0 &&
        service_is_own_call(&s->calm, dialled->call, ring->at.us)) {
        service_fail(s, SERVICE_ACTS, ring,
                     "a ringing phone should show the caller %s, but showed \"%s\"", caller->from,
                     ring->text);
    }
}

void service_arrival_judge(struct service_judge *s, const struct event *e, bool overtaken)
{
    const struct calm *calm = &s->calm;
    const struct topology *t = s->h->topology;
    const int64_t at = e->at.us;
    const struct calm_period *p = calm_during(calm, at, at);
    const struct forwards_target target = forwards_follow(&s->forwards, e->text, at);
    if (p == NULL || !calm_serves(calm, p, target.device, at, at)) {
        return;
    }

    /* Only the nodes know a forward from an earlier run, or one at the phone of an agent. */
    const struct dial d = dial_follow(s->h, e);
    struct device_info info;
    if (d.hops > target.hops || !topology_device_place(t, target.device, &info)) {
        return;
    }

    const enum verdict verdict = info.kind == DEVICE_KIND_ROUTE_POINT
                                     ? reach_agent(calm, e, &d, &t->dialled[info.index])
                                     : reach_phone(calm, e, &d, target.device);
    if (verdict == VERDICT_FAIL && !overtaken) {
        report(s, e, &d, target.device);
    } else if (verdict == VERDICT_PASS) {
        s->good[SERVICE_CALLS]++;
    }

    if (d.ring != NULL && e->kind == EVENT_CALL_BEGIN) {
        judge_number(s, e, d.ring);
    }
}
