#include "cluster/judge/check/history/actual_service.h"

#include "node/base/design.h"
#include "node/base/event_values.h"
#include "node/base/proc_set.h"

/* The last event of a kind about the device up to `at`; or NULL. */
static const struct event *last_about(const struct history *h, enum event_kind kind,
                                      struct device_id device, int64_t at)
{
    EVENTS_EACH_BACK (e, history_until(h, history_device_events(h, device), at)) {
        if (e->kind == kind) {
            return e;
        }
    }
    return NULL;
}

static bool reaches(const struct expected_service *p, struct proc_id from, struct proc_id to)
{
    return history_kind(p->h, to) != PROC_NONE && history_up(p->h, to, SERVICE_NONE, p->at) &&
           !proc_set_has(p->cut[from.v], to);
}

/* -- Phones, gateways and desktops. -- */

bool actual_service_can_call(const struct expected_service *p, struct device_id device,
                             struct proc_id fleet, int64_t at)
{
    const struct proc_id node = history_server(p->h, device, at);
    return reaches(p, fleet, node) && expected_service_takes_calls(p->h, node, at);
}

bool actual_service_has_desktop(const struct expected_service *p, struct device_id phone,
                                struct proc_id fleet, int64_t at)
{
    const struct history *h = p->h;
    const struct event *open = last_about(h, EVENT_DESKTOP_OPEN, phone, at);
    if (open == NULL || !reaches(p, fleet, open->peer)) {
        return false;
    }
    if (history_kind(h, open->peer) == PROC_PG) {
        return expected_service_is_active(h, open->peer, at);
    }

    const struct event *e =
        history_last(h, EVENT_DESKTOP_SERVER, open->peer, history_from(h, at + 1));
    return e != NULL && reaches(p, open->peer, e->peer) &&
           expected_service_is_active(h, e->peer, at);
}

bool actual_service_is_closed(const struct expected_service *p, struct device_id gateway)
{
    const struct event *e = last_about(p->h, EVENT_GATEWAY_OPEN, gateway, p->at);
    return e != NULL && !event_gateway_open_open(e);
}

uint64_t actual_service_nodes(const struct expected_service *p, struct device_id device)
{
    const struct history *h = p->h;
    struct device_info info;
    if (!topology_device_place(h->topology, device, &info) ||
        (info.kind == DEVICE_KIND_GATEWAY && actual_service_is_closed(p, device))) {
        return 0;
    }

    /* A trunk never registers, and only the registry knows where a SIP phone is. */
    uint64_t nodes = proc_set_of(history_server(h, device, p->at));
    if (info.trunk || (info.sip && info.kind == DEVICE_KIND_GATEWAY)) {
        nodes = design_members(h->topology, info.group);
    } else if (info.sip) {
        nodes = proc_set_of(history_owner(h, device, p->at));
    }

    uint64_t serving = 0;
    PROC_SET_EACH (node, nodes) {
        if (reaches(p, info.fleet, node) && expected_service_takes_calls(h, node, p->at)) {
            serving |= proc_set_of(node);
        }
    }
    return serving;
}

/* -- Agents and callers. -- */

/* The event by which the side's partner took over, if the partner is still active; or NULL. A side
 * that is cut off does not hear of that, and believes to be active too. */
static const struct event *replaced_by(const struct expected_service *p, struct proc_id side)
{
    const struct history *h = p->h;
    const size_t end = history_from(h, p->at + 1);
    const struct event *own = history_last(h, EVENT_PG_ACTIVE, side, end);
    if (own == NULL || history_kind(h, side) != PROC_PG) {
        return NULL;
    }

    PROC_SET_EACH (partner, design_sides(h->topology, side) & ~proc_set_of(side)) {
        const struct event *other = history_last(h, EVENT_PG_ACTIVE, partner, end);
        if (history_follows(other, own) && expected_service_is_active(h, partner, p->at)) {
            return other;
        }
    }
    return NULL;
}

/* The side of the pair that controls the calls at `node`, through its CTI Manager; or none. Of two,
 * the controller follows the later one. */
static struct proc_id side_for(const struct expected_service *p, uint32_t pair, struct proc_id node)
{
    const struct history *h = p->h;
    struct proc_id found = {0};

    PROC_SET_EACH (side, design_pair(h->topology, pair)) {
        const struct proc_id manager = topology_proc_of(h->topology, side)->ctimanager_node;
        if (expected_service_is_active(h, side, p->at) && reaches(p, side, manager) &&
            history_up(h, manager, SERVICE_CTIMANAGER, p->at) &&
            history_up(h, manager, SERVICE_CALLMANAGER, p->at) && reaches(p, manager, node) &&
            (!proc_id_some(found) || replaced_by(p, found) != NULL)) {
            found = side;
        }
    }
    return found;
}

/* A side that was replaced logs an agent out for itself alone, unless it still has the desktop. */
static bool concerns_agent(const struct expected_service *p, const struct topology_agent *agent,
                           const struct event *state)
{
    const struct event *takeover = replaced_by(p, state->proc);
    if (takeover == NULL || state < takeover) {
        return true;
    }

    const struct event *open = last_about(p->h, EVENT_DESKTOP_OPEN, agent->phone, p->at);
    return open != NULL && proc_id_eq(open->peer, state->proc);
}

const struct event *actual_service_agent_state(const struct expected_service *p,
                                               const struct topology_agent *agent)
{
    const struct history *h = p->h;
    EVENTS_EACH_BACK (e, history_until(h, history_agent_events(h, agent->id), p->at)) {
        if (e->kind == EVENT_AGENT_STATE && concerns_agent(p, agent, e)) {
            return e;
        }
    }
    return NULL;
}

static bool is_routable(const struct expected_service *p, const struct topology_agent *agent)
{
    const struct event *state = actual_service_agent_state(p, agent);
    const struct proc_id node = proc_set_first(actual_service_nodes(p, agent->phone));
    return state != NULL && event_agent_state_state(state) != AGENT_STATE_LOGGED_OFF &&
           proc_id_some(side_for(p, agent->pair, node));
}

bool actual_service_of_agent(const struct expected_service *p, const struct topology_agent *agent)
{
    /* An agent whom a CTI client drives has no desktop, and the first releases logged none. */
    const struct proc_id fleet = topology_desktop(p->h->topology, agent->phone);
    const bool has_none = last_about(p->h, EVENT_DESKTOP_OPEN, agent->phone, p->at) == NULL;
    return is_routable(p, agent) &&
           (has_none || actual_service_has_desktop(p, agent->phone, fleet, p->at));
}

static bool reaches_router(const struct expected_service *p, struct proc_id side)
{
    const struct history *h = p->h;
    PROC_SET_EACH (router, design_kind(h->topology, PROC_ICM)) {
        const struct event *e =
            history_last(h, EVENT_MDS_STATE, router, history_from(h, p->at + 1));
        const bool disabled = e != NULL && event_mds_state_state(e) == MDS_STATE_ISOLATED_DISABLED;
        if (proc_id_some(side) && !disabled && reaches(p, side, router)) {
            return true;
        }
    }
    return false;
}

/* Whether the router can send a call at `node` to an agent of the skill group. A group that has no
 * agents loses nothing while other agents get calls. */
static bool has_agents(const struct expected_service *p, struct proc_id node, uint32_t skill)
{
    const struct topology *t = p->h->topology;
    bool staffed = false;
    bool others = false;

    for (const struct topology_agent *agent = t->agents; agent < t->agents + t->agents_n; agent++) {
        const bool counts = agent->skill == skill || !others;
        staffed = staffed || agent->skill == skill;
        if (counts && reaches_router(p, side_for(p, agent->pair, node)) && is_routable(p, agent)) {
            if (agent->skill == skill) {
                return true;
            }
            others = true;
        }
    }
    return !staffed && others;
}

/* The nodes at which new calls enter. A real SIP trunk counts only if the site has no other
 * gateway, because perhaps nobody calls through it. */
static uint64_t entry_nodes(const struct expected_service *p)
{
    const struct topology *t = p->h->topology;
    uint64_t simulated = 0, real = 0;
    bool only_real = true;

    for (uint32_t i = 0; i < t->gateways_n; i++) {
        const bool is_real = t->gateways[i].sip.ip != 0;
        *(is_real ? &real : &simulated) |= actual_service_nodes(p, topology_gateway(t, i));
        only_real = only_real && is_real;
    }
    return only_real ? real : simulated;
}

/* The nodes that hold a route point: its owner, or one in each island. */
static uint64_t holders_of(const struct expected_service *p, struct device_id point)
{
    const struct history *h = p->h;
    uint64_t holders = proc_set_of(history_owner(h, point, p->at));
    if (!topology_has_islands(h->topology)) {
        return holders;
    }

    const struct history_claim *first = &h->claims[h->claims_of[point.v].first];
    for (const struct history_claim *c = first; c < first + h->claims_of[point.v].n; c++) {
        if (c->from <= p->at && p->at < c->until) {
            holders |= proc_set_of(c->node);
        }
    }
    return holders;
}

bool actual_service_of_number(const struct expected_service *p, uint32_t nth)
{
    const struct topology *t = p->h->topology;
    const uint64_t entries = entry_nodes(p);
    const uint64_t holders = holders_of(p, topology_route_point(t, nth));

    PROC_SET_EACH (holder, holders) {
        if (expected_service_takes_calls(p->h, holder, p->at) &&
            (entries & ~p->cut[holder.v]) != 0 &&
            reaches_router(p, side_for(p, t->dialled[nth].pair, holder)) &&
            has_agents(p, holder, t->dialled[nth].skill)) {
            return true;
        }
    }
    return false;
}
