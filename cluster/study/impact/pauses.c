#include "cluster/study/impact/pauses.h"

#include "cluster/judge/figures/site_service.h"
#include "node/base/minmax.h"

static void note_broken(struct pauses *p, int64_t from_us, int64_t until_us)
{
    if (p->broken_us == 0 && p->queues) {
        p->busy_us = from_us;
    }
    p->broken_us = until_us;
}

/* The state of the last event has lasted until now. */
static void advance(struct pauses *p, int64_t now_us)
{
    if (p->asked_us != 0 && now_us - p->asked_us > ROUTING_PAUSE_SETUP_US) {
        note_broken(p, p->asked_us, now_us);
        p->queues = false;
    }
    if (p->impaired) {
        p->broken_us = now_us;
    }
}

/* The skill group that a caller dialled; UINT32_MAX if it is not known. */
static uint32_t skill_of(const struct history *h, struct call_id call)
{
    const struct topology *t = h->topology;
    EVENTS_EACH (e, history_call_events(h, call)) {
        struct device_info point;
        if (e->kind == EVENT_CALL_BEGIN &&
            topology_device_place(t, topology_number(t, e->text), &point) &&
            point.kind == DEVICE_KIND_ROUTE_POINT) {
            return t->dialled[point.index].skill;
        }
    }
    return UINT32_MAX;
}

/* A router also queues its callers if it is cut off from their agents, who then sit idle. */
static bool queues_rightly(const struct pauses *p, const struct site_state *s, int64_t now_us)
{
    if (!p->queues) {
        return false;
    }

    const struct topology *t = s->topology;
    const uint32_t skill = skill_of(p->history, p->queued);
    for (uint32_t i = 0; i < t->agents_n; i++) {
        const struct site_agent *a = &s->devices[t->agents[i].phone.v].agent;
        const bool idle =
            a->state == AGENT_STATE_READY && now_us - a->since_us > ROUTING_PAUSE_SETUP_US;
        if (idle && (a->skill == skill || skill == UINT32_MAX)) {
            return false;
        }
    }
    return true;
}

static struct pauses_found trim(const struct pauses *p, const struct site_state *s,
                                struct routing_span span, int64_t now_us)
{
    span.from_us = max(span.from_us, p->busy_us);
    if (span.from_us < span.until_us && queues_rightly(p, s, now_us)) {
        span.until_us = min(span.until_us, p->broken_us);
    }
    span.until_us = max(span.until_us, span.from_us);

    struct pauses_found found = {span, span};
    if (!p->routing.closed && p->fair_us != p->routing.tried_us) {
        const bool waited = p->fair_us != 0 && span.until_us - p->fair_us > span.usual_us;
        found.all.from_us = waited ? max(span.from_us, p->fair_us) : span.until_us;
    }
    return found;
}

static void note_callers(struct pauses *p, const struct routing_pause *next, bool fair,
                         const struct event *e)
{
    const int64_t now_us = e->at.us;
    const bool dialled = next->dialled > p->routing.dialled;
    if (dialled && p->asked_us == 0) {
        p->asked_us = now_us;
    }
    if ((dialled || next->tried != p->routing.tried) && fair && p->fair_us == 0) {
        p->fair_us = now_us;
    }

    if (next->queued > p->routing.queued) {
        p->queues = true;
        p->queued = e->call;
        p->asked_us = 0;
    }
}

struct pauses_found pauses_take(struct pauses *p, const struct site_state *s, const struct event *e,
                                bool unrouted)
{
    advance(p, e->at.us);
    struct routing_pause next = p->routing;
    const struct routing_span ended = routing_pause_take(&next, s, e);
    const struct pauses_found found = trim(p, s, ended, e->at.us);
    const bool deserted = p->routing.tried && next.tried_us != p->routing.tried_us;
    if (next.reached != p->routing.reached || deserted || ended.from_us < ended.until_us) {
        *p = (struct pauses){.history = p->history};
    }

    note_callers(p, &next, !unrouted && s->out[SITE_NUMBERS] == 0, e);
    p->routing = next;

    const bool closed = site_service_is_closed(s);
    p->impaired = closed || s->out[SITE_AGENTS] > 0;
    if (p->impaired) {
        note_broken(p, e->at.us, e->at.us);
    }
    p->queues = p->queues && !closed;
    return found;
}

struct pauses_found pauses_open(const struct pauses *p, const struct site_state *s, int64_t now_us)
{
    struct pauses now = *p;
    advance(&now, now_us);
    return trim(&now, s, routing_pause_open(&p->routing, s, now_us), now_us);
}

bool pauses_is_busy(const struct pauses *p, const struct site_state *s, int64_t now_us)
{
    return !p->impaired && queues_rightly(p, s, now_us);
}
