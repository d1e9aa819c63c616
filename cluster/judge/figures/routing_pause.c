#include "cluster/judge/figures/routing_pause.h"

#include "cluster/judge/figures/site_service.h"
#include "node/base/minmax.h"

#include <string.h>

#define BUSY_TIMES 8 /* when all agents are busy: the longest wait for one, in mean waits */

int64_t routing_pause_call_us(const struct topology *t)
{
    return t->traffic.ring_mean.us + t->traffic.talk_mean.us + t->traffic.wrapup_mean.us;
}

static uint32_t channels_of(const struct topology *t)
{
    uint32_t channels = 0;
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        channels += t->gateways[i].channels;
    }
    return channels;
}

static int64_t busy_wait_us(const struct topology *t, uint32_t agents)
{
    return BUSY_TIMES * routing_pause_call_us(t) / max(min(channels_of(t), agents), 1u);
}

/* The longest time between two callers. */
static int64_t lull_us(const struct topology *t)
{
    const uint32_t rate = t->traffic.agent_calls_mps;
    return rate > 0 ? 2 * INT64_C(1000000000) / rate : 0;
}

int64_t routing_pause_usual_us(const struct topology *t)
{
    if (!design_routes(t) || t->traffic.agent_calls_mps == 0) {
        return 0;
    }

    return ROUTING_PAUSE_SETUP_US + max(lull_us(t), busy_wait_us(t, topology_agents_total(t)));
}

/* How long callers may wait before that counts as a pause. */
static int64_t tolerance_us(const struct routing_pause *p, const struct site_state *s)
{
    if (p->queued == 0) {
        return ROUTING_PAUSE_SETUP_US;
    }

    const uint32_t working = s->count[SITE_AGENTS] - s->out[SITE_AGENTS];
    return ROUTING_PAUSE_SETUP_US + busy_wait_us(s->topology, working);
}

struct routing_span routing_pause_until(const struct routing_pause *p, const struct site_state *s,
                                        int64_t until_us)
{
    struct routing_span span = {
        .from_us = until_us, .until_us = until_us, .usual_us = tolerance_us(p, s)};

    /* The last caller may be the one who got through. */
    span.all_queued = !p->closed && p->queued > 0 && p->queued + 1 >= p->dialled;

    if (p->closed) {
        span.from_us = min(span.from_us, p->closed_us);
    }
    if (p->tried && (p->closed || until_us - p->tried_us > span.usual_us)) {
        span.from_us = min(span.from_us, p->tried_us);
    }
    return span;
}

static bool is_about_gateway(const struct site_state *s, const struct event *e)
{
    return e->device.v <= s->devices_n && s->devices[e->device.v].kind == SITE_GATEWAYS;
}

/* Whether the event shows a caller from outside who has not been answered. */
static bool is_attempt(const struct routing_pause *p, const struct site_state *s,
                       const struct event *e)
{
    if (e->kind == EVENT_CALL_BEGIN && event_call_begin_how(e) == CALL_DIALLED) {
        return is_about_gateway(s, e);
    }

    /* A number may be back for one gateway, while the node of another still turns callers away. */
    if (e->kind == EVENT_KEY_REFUSED && event_key_refused_key(e) == KEY_DIAL) {
        return p->reopened && is_about_gateway(s, e);
    }
    return e->kind == EVENT_ROUTED && event_routed_how(e) != ROUTE_LABEL;
}

static void note_attempts(struct routing_pause *p, const struct site_state *s,
                          const struct event *e)
{
    if (is_attempt(p, s, e)) {
        if (!p->tried) {
            p->tried = true;
            p->tried_us = e->at.us;
        }
        p->failed_us = e->at.us;
        p->dialled += e->kind != EVENT_ROUTED;

        /* A caller learns the call's id late, so the router may log its answer first. */
        const bool answered = call_id_some(e->call) && call_id_eq(e->call, p->last_queued);
        if (p->asked_us == 0 && !answered && !site_service_is_closed(s)) {
            p->asked_us = e->at.us;
        }
    }

    if (e->kind == EVENT_ROUTED && event_routed_how(e) == ROUTE_QUEUED) {
        p->queued++;
        p->last_queued = e->call;
        p->asked_us = 0;
    }
}

static bool dials_a_number(const struct site_state *s, const struct event *e)
{
    if (e->kind != EVENT_CALL_BEGIN || event_call_begin_how(e) != CALL_DIALLED ||
        e->device.v > s->devices_n) {
        return false;
    }
    return is_about_gateway(s, e) ||
           s->devices[topology_number(s->topology, e->text).v].kind == SITE_NUMBERS;
}

static bool ends_wait(const struct event *e, struct call_id call, struct device_id caller)
{
    const bool own = device_id_eq(e->device, caller);
    return call_id_eq(e->call, call) && e->kind == (own ? EVENT_CALL_END : EVENT_CALL_BEGIN);
}

static void forget_caller(struct routing_callers *all, uint32_t i)
{
    all->n--;
    memmove(&all->at[i], &all->at[i + 1], (all->n - i) * sizeof all->at[0]);
}

static void note_callers(struct routing_pause *p, const struct site_state *s, const struct event *e)
{
    struct routing_callers *all = &p->waiting;
    for (uint32_t i = all->n; i-- > 0;) {
        /* No event ends a leg whose fleet or node has died. */
        const bool vanished = s->devices[all->at[i].device.v].legs == 0;
        if (vanished || ends_wait(e, all->at[i].call, all->at[i].device)) {
            forget_caller(all, i);
            p->failed_us = e->at.us;
        }
    }

    if (dials_a_number(s, e)) {
        if (all->n == ROUTING_PAUSE_CALLERS) {
            forget_caller(all, 0);
        }
        all->at[all->n].call = e->call;
        all->at[all->n++].device = e->device;
    }
}

/* Whether all who tried have left, and nobody has come for longer than callers stay away. */
static bool is_deserted(const struct routing_pause *p, const struct site_state *s, int64_t now_us)
{
    const bool in_service = !p->closed || p->reopened;
    return p->tried && in_service && p->waiting.n == 0 &&
           now_us - p->failed_us > lull_us(s->topology);
}

/* Whether the pause was over when the numbers came back: nobody has tried since for longer than
 * callers stay away, or the first who did got through at once. */
static bool ended_at_reopening(const struct routing_pause *p, const struct site_state *s,
                               bool reached, int64_t now_us)
{
    if (!p->reopened) {
        return false;
    }
    if (!p->tried) {
        return !reached && now_us - p->reopened_us > lull_us(s->topology);
    }
    return reached && p->tried_us > p->reopened_us &&
           now_us - p->tried_us <= ROUTING_PAUSE_SETUP_US;
}

static void note_service(struct routing_pause *p, const struct site_state *s, int64_t now_us)
{
    if (site_service_is_closed(s)) {
        if (!p->closed) {
            p->closed = true;
            p->closed_us = now_us;
        }
        p->reopened = false;
    } else if (p->closed && !p->reopened) {
        p->reopened = true;
        p->reopened_us = now_us;
        p->failed_us = now_us;
    }
}

struct routing_span routing_pause_take(struct routing_pause *p, const struct site_state *s,
                                       const struct event *e)
{
    const bool reached = s->total.reached != p->reached;

    int64_t until_us = SITE_NEVER;
    if (ended_at_reopening(p, s, reached, e->at.us)) {
        until_us = p->reopened_us;
    } else if (reached) {
        until_us = e->at.us;
    } else if (is_deserted(p, s, e->at.us)) {
        until_us = p->failed_us;
    }

    struct routing_span ended = {.from_us = e->at.us, .until_us = e->at.us};
    if (until_us != SITE_NEVER) {
        ended = routing_pause_until(p, s, until_us);
        *p = (struct routing_pause){.reached = s->total.reached, .waiting = p->waiting};
    }

    note_attempts(p, s, e);
    note_callers(p, s, e);
    note_service(p, s, e->at.us);
    return ended;
}

struct routing_span routing_pause_open(const struct routing_pause *p, const struct site_state *s,
                                       int64_t now_us)
{
    /* When the traffic is off, no further call ends the pause, so it ends with its last caller. */
    return routing_pause_until(p, s, site_service_is_closed(s) ? now_us : p->failed_us);
}

bool routing_pause_queues(const struct routing_pause *p, const struct site_state *s, int64_t now_us)
{
    const bool ignored = p->asked_us != 0 && now_us - p->asked_us > ROUTING_PAUSE_SETUP_US;
    return p->queued > 0 && !ignored && !site_service_is_closed(s);
}
