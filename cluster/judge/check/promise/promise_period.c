#include "cluster/judge/check/promise/promise_period.h"

#include "node/base/event_values.h"

#include <string.h>

struct promise_period promise_period_since(int64_t from)
{
    return (struct promise_period){from, HISTORY_FOREVER};
}

bool promise_period_has(struct promise_period period, const struct event *e)
{
    return e->at.us >= period.from && e->at.us < period.until;
}

const struct event *promise_period_first(const struct history *h, struct promise_period period,
                                         enum event_kind kind, struct proc_id proc)
{
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->kind == kind && proc_id_eq(e->proc, proc) && promise_period_has(period, e)) {
            return e;
        }
    }
    return NULL;
}

const struct event *promise_period_link_down(const struct history *h, struct promise_period period,
                                             struct proc_id proc, const char *link)
{
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->kind == EVENT_LINK_DOWN && proc_id_eq(e->proc, proc) && strcmp(e->text, link) == 0 &&
            promise_period_has(period, e)) {
            return e;
        }
    }
    return NULL;
}

uint64_t promise_period_routed(const struct history *h, struct promise_period period)
{
    uint64_t n = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        n += e->kind == EVENT_ROUTED && event_routed_how(e) == ROUTE_LABEL &&
             promise_period_has(period, e);
    }
    return n;
}

bool promise_period_is_route(const struct history *h, const struct event *e, uint32_t pair)
{
    struct agent_info agent;
    return e->kind == EVENT_ROUTED && event_routed_how(e) == ROUTE_LABEL &&
           topology_agent_by_id(h->topology, event_routed_agent(e), &agent) && agent.pair == pair;
}

uint64_t promise_period_routed_at(const struct history *h, struct promise_period period,
                                  struct proc_id side)
{
    const uint32_t pair = topology_proc_of(h->topology, side)->pair;
    uint64_t n = 0;
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        n += promise_period_has(period, e) && promise_period_is_route(h, e, pair);
    }
    return n;
}

/* An active side monitors every dialled number and every agent's phone of its pair. */
static uint64_t monitors_of(const struct topology *t, uint32_t pair)
{
    uint64_t n = 0;
    for (uint32_t i = 0; i < t->dialled_n; i++) {
        n += t->dialled[i].pair == pair;
    }
    for (uint32_t i = 0; i < topology_agents_total(t); i++) {
        struct agent_info info;
        n += topology_agent(t, i, &info) && info.pair == pair;
    }
    return n;
}

struct promise_takeover promise_period_takeover(const struct history *h,
                                                struct promise_period period, struct proc_id side,
                                                int64_t limit_us)
{
    const struct topology_proc *proc = topology_proc_of(h->topology, side);
    const struct event *active = promise_period_first(h, period, EVENT_PG_ACTIVE, side);
    if (proc == NULL || active == NULL) {
        return (struct promise_takeover){.as_promised = false};
    }

    struct promise_takeover takeover = {.active = active,
                                        .took_us = active->at.us - period.from,
                                        .monitors_due = monitors_of(h->topology, proc->pair)};
    bool all_monitors = event_pg_active_monitors(active) >= 0 &&
                        (uint64_t)event_pg_active_monitors(active) >= takeover.monitors_due;
    takeover.as_promised = all_monitors && takeover.took_us <= limit_us;
    return takeover;
}
