#include "cluster/judge/figures/site_service.h"

#include "cluster/judge/figures/site_procs.h"

bool site_service_is(const struct site_state *s, enum site_kind kind, struct device_id id)
{
    const struct site_device *d = &s->devices[id.v];
    if (kind == SITE_AGENTS) {
        return d->agent.pg != 0;
    }
    return d->kind == kind && s->count[kind] > 0;
}

bool site_service_works(const struct site_state *s, enum site_kind kind, struct device_id id)
{
    const struct site_device *d = &s->devices[id.v];
    return kind == SITE_AGENTS ? d->agent.works : d->works;
}

bool site_service_is_missed(const struct site_state *s, enum site_kind kind, struct device_id id)
{
    const struct site_device *d = &s->devices[id.v];
    const bool talks = d->kind == SITE_PHONES && d->talks;
    const bool off_duty = kind == SITE_AGENTS && d->agent.off_duty;
    const bool at_router = kind == SITE_PHONES && d->srst;
    return !site_service_works(s, kind, id) && !talks && !off_duty && !at_router;
}

uint32_t site_service_down(const struct site_state *s, enum site_kind kind)
{
    return s->out[kind] - (kind == SITE_PHONES ? s->srst : 0);
}

bool site_service_is_closed(const struct site_state *s)
{
    return s->count[SITE_NUMBERS] > 0 && s->out[SITE_NUMBERS] == s->count[SITE_NUMBERS];
}

bool site_service_is_whole(const struct site_state *s)
{
    for (int kind = 0; kind < SITE_KINDS; kind++) {
        if (s->out[kind] > 0) {
            return false;
        }
    }
    return true;
}

static bool has_active_side(const struct site_state *s, struct proc_id pg)
{
    PROC_SET_EACH (side, design_sides(s->topology, pg)) {
        const struct site_proc *p = &s->procs[side.v];
        if (p->life.active && p->reaches != 0) {
            return true;
        }
    }
    return false;
}

bool site_service_is_logged_in(const struct site_state *s, struct device_id phone)
{
    const struct site_agent *a = &s->devices[phone.v].agent;
    if (a->state == AGENT_STATE_LOGGED_OFF) {
        return false;
    }

    /* Without events of its desktop, only the PG tells of an agent. */
    if (!proc_id_some(a->fleet) || !s->logs_desktops) {
        return has_active_side(s, (struct proc_id){a->pg});
    }
    return proc_id_some(a->desktop) && s->procs[a->fleet.v].reaches != 0;
}

uint32_t site_service_logged_in(const struct site_state *s)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < s->topology->agents_n; i++) {
        n += site_service_is_logged_in(s, s->topology->agents[i].phone);
    }
    return n;
}

/* -- The definitions. -- */

/* The nodes that a trunk's calls go to: the first member that would take one. A CVP server tries
 * the others too, if that one cannot route the call. */
static uint64_t nodes_of_trunk(const struct site_state *s, const struct site_device *d)
{
    const struct topology *t = s->topology;
    const struct topology_gateway *g = &t->gateways[d - &s->devices[topology_gateway(t, 0).v]];
    const struct topology_group *group = &t->groups[g->group];

    uint64_t nodes = 0;
    for (uint32_t i = 0; i < group->members_n && (nodes == 0 || g->cvp_n > 0); i++) {
        nodes |= proc_set_of(group->members[i]) & s->procs[d->fleet.v].servers;
    }
    return nodes;
}

/* A phone or gateway is registered with a node that runs, hears it and accepts its calls. A planned
 * return home is no outage, although the old node lets go of the device a moment early. */
static bool device_works(const struct site_state *s, const struct site_device *d)
{
    if (d->sip) {
        return site_procs_serves(s, d->node);
    }
    if (d->trunk) {
        return !d->closed && nodes_of_trunk(s, d) != 0;
    }

    const bool known = !d->disowned || d->leaves;
    return known && proc_set_has(s->procs[d->fleet.v].servers, d->node);
}

struct proc_id site_service_side(const struct site_state *s, struct proc_id pg, struct proc_id node)
{
    const uint32_t pair = topology_proc_of(s->topology, pg)->pair;
    struct proc_id found = {0};

    PROC_SET_EACH (id, s->control) {
        const struct topology_proc *side = topology_proc_of(s->topology, id);
        const bool sees_node = proc_set_has(s->procs[side->ctimanager_node.v].reaches, node);

        /* While both sides believe to be active, the controller follows the later one. */
        if (side->pair == pair && sees_node &&
            (!proc_id_some(found) || s->procs[id.v].was_active)) {
            found = id;
        }
    }
    return found;
}

/* A node that has lost its lease has usually lost the log too, so its CTI Manager does not know
 * where a phone has registered since. */
static bool has_missed_move(const struct site_state *s, struct proc_id side,
                            const struct site_device *d)
{
    const struct proc_id node = topology_proc_of(s->topology, side)->ctimanager_node;
    const struct site_proc *manager = &s->procs[node.v];
    if (manager->life.lease || topology_has_islands(s->topology)) {
        return false;
    }
    return d->registered_us > manager->lease_lost_us;
}

/* The PG side through which an agent gets calls: it is logged in at a phone in service, which that
 * side controls. None if it gets no calls. */
static struct proc_id side_of_agent(const struct site_state *s, const struct site_device *d)
{
    if (!d->works || d->agent.state == AGENT_STATE_LOGGED_OFF) {
        return (struct proc_id){0};
    }

    const struct proc_id side = site_service_side(s, (struct proc_id){d->agent.pg}, d->node);
    if (proc_id_some(side) && has_missed_move(s, side, d)) {
        return (struct proc_id){0};
    }
    return side;
}

/* Whether a desktop server has what it needs to serve the agents of that side. */
static bool server_works(const struct site_state *s, const struct site_proc *server,
                         struct proc_id side)
{
    const uint64_t admins = design_kind(s->topology, PROC_ADMIN);
    return proc_id_eq(server->life.side, side) && proc_set_has(server->reaches, side) &&
           (admins == 0 || (server->reaches & admins) != 0);
}

/* An agent is in service if it gets calls, and its desktop is open at the same side, or at a
 * desktop server that serves that side. One that a client drives has no desktop of a fleet. */
static bool agent_works(const struct site_state *s, const struct site_device *d,
                        struct proc_id side)
{
    if (!proc_id_some(d->agent.fleet)) {
        return proc_id_some(side);
    }

    const struct site_proc *server = &s->procs[d->agent.desktop.v];
    if (proc_id_some(server->life.side)) {
        return server_works(s, server, side) && proc_set_has(server->reaches, d->agent.fleet);
    }

    const bool open = proc_id_eq(d->agent.desktop, side) || !s->logs_desktops;
    return open && proc_set_has(s->procs[side.v].reaches, d->agent.fleet);
}

/* Whether the router knows agents of the skill group that a call at `node` can reach, at any PG
 * pair. A number whose skill group never had an agent loses nothing while other agents get
 * calls. */
static bool has_agents(const struct site_state *s, struct proc_id node, uint32_t skill,
                       uint64_t routers)
{
    bool staffed = false;
    bool others = false;
    PROC_SET_EACH (pg, s->pairs) {
        const struct site_team *team = site_state_team(s, pg, skill);
        const bool reached = (s->procs[site_service_side(s, pg, node).v].reaches & routers) != 0;
        if (reached && team->routable > 0) {
            return true;
        }

        staffed = staffed || team->staff > 0;
        others = others || (reached && s->routable[pg.v] > 0);
    }
    return !staffed && others;
}

/* A call to a dialled number can get from a gateway at one of the nodes `trunks` to its route point
 * at `holder`, be routed by a PG side and a controller side, and find an agent who gets calls. */
static bool number_works_at(const struct site_state *s, uint32_t dialled, struct proc_id holder,
                            uint64_t trunks, uint64_t routers)
{
    const struct topology *t = s->topology;
    if (!site_procs_serves(s, holder) || (s->procs[holder.v].reaches & trunks) == 0) {
        return false;
    }

    const struct proc_id pg = proc_set_first(design_pair(t, t->dialled[dialled].pair));
    const struct proc_id side = site_service_side(s, pg, holder);
    return (s->procs[side.v].reaches & routers) != 0 &&
           has_agents(s, holder, t->dialled[dialled].skill, routers);
}

static bool number_works(const struct site_state *s, uint32_t dialled, uint64_t trunks,
                         uint64_t routers)
{
    const struct site_device *point = &s->devices[topology_route_point(s->topology, dialled).v];
    PROC_SET_EACH (holder, point->holders) {
        if (number_works_at(s, dialled, holder, trunks, routers)) {
            return true;
        }
    }
    return false;
}

/* -- Keeping them up to date. -- */

static void list_as_changed(struct site_state *s, struct device_id id)
{
    if (!s->devices[id.v].listed) {
        s->devices[id.v].listed = true;
        s->changed[s->changed_n++] = id;
    }
}

static void set_works(struct site_state *s, struct site_device *d, bool works)
{
    struct site_proc *node = &s->procs[d->node.v];
    uint32_t *served = d->kind == SITE_PHONES ? &node->phones_served : &node->gateways_served;
    uint32_t *out = d->sip ? s->absent : s->out;

    d->works = works;
    if (works) {
        out[d->kind]--;
        *served += d->kind != SITE_NUMBERS;
    } else {
        out[d->kind]++;
        *served -= d->kind != SITE_NUMBERS;
    }
}

void site_service_withdraw(struct site_state *s, struct site_device *d)
{
    if (d->works) {
        set_works(s, d, false);
        list_as_changed(s, (struct device_id){(uint32_t)(d - s->devices)});
    }
}

/* Returns whether the agent's service has changed. */
static bool update_agent(struct site_state *s, struct site_device *d)
{
    struct site_agent *a = &d->agent;
    const struct proc_id side = side_of_agent(s, d);

    if (a->routable != proc_id_some(side)) {
        struct site_team *team = site_state_team(s, (struct proc_id){a->pg}, a->skill);
        a->routable = !a->routable;
        if (a->routable) {
            team->routable++;
            s->routable[a->pg]++;
        } else {
            team->routable--;
            s->routable[a->pg]--;
        }
        s->numbers_stale = s->numbers_stale || team->routable <= 1;
    }

    if (a->works == agent_works(s, d, side)) {
        return false;
    }
    a->works = !a->works;
    s->out[SITE_AGENTS] = a->works ? s->out[SITE_AGENTS] - 1 : s->out[SITE_AGENTS] + 1;
    return true;
}

/* Returns whether the service of the device or of its agent has changed. */
static bool update(struct site_state *s, struct site_device *d, int64_t at_us)
{
    bool changed = false;

    if (d->kind != SITE_NUMBERS && d->works != device_works(s, d)) {
        set_works(s, d, !d->works);
        s->numbers_stale = s->numbers_stale || d->kind == SITE_GATEWAYS;
        changed = true;
    }
    if (d->agent.pg != 0 && update_agent(s, d)) {
        changed = true;
    }

    if (changed) {
        s->moved_us = at_us;
    }
    return changed;
}

void site_service_review(struct site_state *s, struct device_id id, int64_t at_us)
{
    (void)update(s, &s->devices[id.v], at_us);
    list_as_changed(s, id);
}

/* Returns whether any fleet's servers have changed. */
static bool review_servers(struct site_state *s)
{
    uint64_t serving = 0;
    PROC_SET_EACH (id, proc_set_all(s->topology)) {
        if (site_procs_serves(s, id)) {
            serving |= proc_set_of(id);
        }
    }

    bool changed = false;
    PROC_SET_EACH (id, design_kind(s->topology, PROC_FLEET)) {
        struct site_proc *fleet = &s->procs[id.v];
        changed = changed || fleet->servers != (serving & fleet->reaches);
        fleet->servers = serving & fleet->reaches;
    }
    return changed;
}

static bool has_control(const struct site_state *s, struct proc_id side)
{
    const struct site_proc *p = &s->procs[side.v];
    const struct proc_id node = topology_proc_of(s->topology, side)->ctimanager_node;
    const struct site_life *manager = &s->procs[node.v].life;

    /* A CTI Manager needs the CallManager of its own node. */
    return p->life.active && p->life.provider && proc_set_has(p->reaches, node) &&
           manager->ctimanager && manager->callmanager;
}

static void review_control(struct site_state *s)
{
    s->control = 0;
    PROC_SET_EACH (side, design_kind(s->topology, PROC_PG)) {
        if (has_control(s, side)) {
            s->control |= proc_set_of(side);
        }
    }
}

void site_service_review_all(struct site_state *s, int64_t at_us)
{
    const bool all_devices = review_servers(s) || s->devices_stale;
    s->devices_stale = false;
    review_control(s);

    for (struct device_id id = {1}; id.v <= s->devices_n; id.v++) {
        struct site_device *d = &s->devices[id.v];
        if ((all_devices || d->sip || d->agent.pg != 0) && update(s, d, at_us)) {
            list_as_changed(s, id);
        }
    }
    s->numbers_stale = true;
}

/* The nodes at which a gateway's new calls enter. */
static uint64_t nodes_of_gateway(const struct site_state *s, const struct site_device *gateway)
{
    if (!gateway->works || gateway->leaves) {
        return 0;
    }
    return gateway->trunk ? nodes_of_trunk(s, gateway) : proc_set_of(gateway->node);
}

static uint64_t serving_routers(const struct site_state *s)
{
    return design_kind(s->topology, PROC_ICM) & ~site_procs_disabled(s);
}

static bool reaches_a_number(const struct site_state *s, uint64_t nodes)
{
    const uint64_t routers = serving_routers(s);
    for (uint32_t i = 0; i < s->count[SITE_NUMBERS]; i++) {
        if (number_works(s, i, nodes, routers)) {
            return true;
        }
    }
    return false;
}

uint32_t site_service_unrouted(const struct site_state *s)
{
    if (s->out[SITE_NUMBERS] == s->count[SITE_NUMBERS]) {
        return 0;
    }

    /* Many gateways share a node, which is asked only once. */
    uint64_t asked = 0;
    uint64_t routed = 0;
    uint32_t n = 0;
    for (uint32_t i = 0; i < s->topology->gateways_n; i++) {
        const uint64_t nodes = nodes_of_gateway(s, &s->devices[topology_gateway(s->topology, i).v]);
        PROC_SET_EACH (node, nodes & ~asked) {
            if (reaches_a_number(s, proc_set_of(node))) {
                routed |= proc_set_of(node);
            }
        }
        asked |= nodes;
        n += nodes != 0 && (nodes & routed) == 0;
    }
    return n;
}

/* A real SIP trunk has no owner, and may call through any member of its group that serves. */
static uint64_t nodes_of_sip_trunk(const struct site_state *s, const struct topology_gateway *g)
{
    const struct topology_group *group = &s->topology->groups[g->group];

    uint64_t nodes = 0;
    for (uint32_t i = 0; i < group->members_n; i++) {
        if (site_procs_serves(s, group->members[i])) {
            nodes |= proc_set_of(group->members[i]);
        }
    }
    return nodes;
}

/* The nodes with a gateway that takes new calls. Real SIP trunks count only if the site has no
 * other gateway: one that nobody calls through would hide the outage of the simulated callers. */
static uint64_t trunk_nodes(const struct site_state *s)
{
    const struct topology *t = s->topology;

    uint64_t simulated = 0;
    uint64_t real = 0;
    bool only_real = true;
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        const struct site_device *gateway = &s->devices[topology_gateway(t, i).v];
        if (gateway->sip) {
            real |= nodes_of_sip_trunk(s, &t->gateways[i]);
        } else {
            simulated |= nodes_of_gateway(s, gateway);
            only_real = false;
        }
    }
    return only_real ? real : simulated;
}

void site_service_review_numbers(struct site_state *s, int64_t at_us)
{
    if (!s->numbers_stale) {
        return;
    }
    s->numbers_stale = false;

    const uint64_t trunks = trunk_nodes(s);
    const uint64_t routers = serving_routers(s);

    for (uint32_t i = 0; i < s->count[SITE_NUMBERS]; i++) {
        const struct device_id id = topology_route_point(s->topology, i);
        struct site_device *point = &s->devices[id.v];
        if (point->works != number_works(s, i, trunks, routers)) {
            set_works(s, point, !point->works);
            list_as_changed(s, id);
            s->moved_us = at_us;
        }
    }
}
