#include "cluster/judge/check/history/expected_service.h"

#include "cluster/judge/check/history/revision.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/design.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/wiped.h"

#include <string.h>

#define WORDS(clause) clause, "by design: " clause
static const struct {
    const char *clause, *text;
} obstacles[] = {
    [EXPECTED_SERVICE_NO_NODE] = {WORDS("no healthy node of a CallManager group was within reach")},
    [EXPECTED_SERVICE_NO_SIDE] = {WORDS("no healthy PG side was within reach")},
    [EXPECTED_SERVICE_NO_CONTROLLER] = {WORDS("no healthy controller was within reach")},
    [EXPECTED_SERVICE_NO_MANAGER] = {WORDS(
        "a PG side lost its CTI Manager, and never cross-connects")},
    [EXPECTED_SERVICE_NO_DESKTOP_SERVER] = {WORDS("no working desktop server was within reach")},
    [EXPECTED_SERVICE_NO_MAJORITY] = {WORDS("the nodes within reach had no Raft majority")},
    [EXPECTED_SERVICE_LEADER_STAYS] = {WORDS("the Raft leader kept a majority elsewhere")},
    [EXPECTED_SERVICE_NO_ROUTER] = {WORDS("the controller side lacked the device majority")},
    [EXPECTED_SERVICE_NODES_APART] = {WORDS("two serving nodes could not reach each other")},
    [EXPECTED_SERVICE_SIDE_STAYS] = {WORDS("the active PG side kept its other clients")},
    [EXPECTED_SERVICE_ROUTER_WAITS] = {WORDS(
        "a controller side had lost its disk, and waited for its partner")},
    [EXPECTED_SERVICE_MANAGER_LAGS] = {WORDS("the active PG side used a node with a stalled disk")},
};
#undef WORDS

const char *expected_service_text(enum expected_service_obstacle obstacle)
{
    ASSERT(obstacle != EXPECTED_SERVICE_CLEAR);
    return obstacles[obstacle].text;
}

const char *expected_service_clause(enum expected_service_obstacle obstacle)
{
    ASSERT(obstacle != EXPECTED_SERVICE_CLEAR);
    return obstacles[obstacle].clause;
}

enum expected_service_obstacle expected_service_named(const char *text)
{
    for (size_t i = EXPECTED_SERVICE_CLEAR + 1; i < sizeof obstacles / sizeof obstacles[0]; i++) {
        if (strcmp(text, obstacles[i].text) == 0) {
            return (enum expected_service_obstacle)i;
        }
    }
    return EXPECTED_SERVICE_CLEAR;
}

/* -- What the processes logged. -- */

static const struct event *last_by(const struct history *h, enum event_kind kind,
                                   struct proc_id proc, int64_t at)
{
    return history_last(h, kind, proc, history_from(h, at + 1));
}

/* Whether the process runs, and has logged `on` since its start and since its last `off`. */
static bool is_on(const struct history *h, struct proc_id proc, enum event_kind on,
                  enum event_kind off, int64_t at)
{
    const struct event *began = last_by(h, on, proc, at);
    if (began == NULL || !history_up(h, proc, SERVICE_NONE, at)) {
        return false;
    }

    const struct event *ended = last_by(h, off, proc, at);
    const struct event *start = last_by(h, EVENT_PROCESS_START, proc, at);
    return (ended == NULL || ended < began) && (start == NULL || start < began);
}

bool expected_service_holds_lease(const struct history *h, struct proc_id node, int64_t at)
{
    return is_on(h, node, EVENT_LEASE_GOT, EVENT_LEASE_LOST, at);
}

bool expected_service_takes_calls(const struct history *h, struct proc_id node, int64_t at)
{
    return history_up(h, node, SERVICE_CALLMANAGER, at) &&
           (topology_has_islands(h->topology) || expected_service_holds_lease(h, node, at));
}

bool expected_service_is_active(const struct history *h, struct proc_id side, int64_t at)
{
    return is_on(h, side, EVENT_PG_ACTIVE, EVENT_PG_STANDBY, at);
}

/* Whether the node is still working through a backlog at `at`: it has just applied a write that
 * another node had left behind an election timeout earlier. With `raft_batch: 2` on a slow link,
 * for example, a replaced node needs many seconds for the log. One that stands still is not. */
static bool is_catching_up(const struct history *h, struct proc_id node, int64_t at)
{
    const struct event *own = history_last(h, EVENT_CONFIG_WRITTEN, node, history_from(h, at + 1));
    if (own == NULL || own->at.us < at - TOLERANCE_APPLY_US) {
        return false;
    }

    const size_t earlier = history_from(h, own->at.us - h->topology->timers.raft_election.us);
    PROC_SET_EACH (id, design_kind(h->topology, PROC_NODE) & ~proc_set_of(node)) {
        const struct event *other = history_last(h, EVENT_CONFIG_WRITTEN, id, earlier);
        if (other != NULL && event_config_written_index(other) > event_config_written_index(own)) {
            return true;
        }
    }
    return false;
}

bool expected_service_catches_up(const struct history *h, struct proc_id node, int64_t from,
                                 int64_t until)
{
    for (int64_t at = until; at >= from; at -= TOLERANCE_APPLY_US) {
        if (is_catching_up(h, node, at)) {
            return true;
        }
    }
    return false;
}

static bool leads(const struct history *h, struct proc_id node, int64_t at)
{
    const struct event *e = last_by(h, EVENT_RAFT_STATE, node, at);
    return e != NULL && event_raft_state_state(e) == RAFT_STATE_LEADER &&
           expected_service_holds_lease(h, node, at);
}

static bool routes_alone(const struct history *h, struct proc_id side, int64_t at)
{
    const struct event *e = last_by(h, EVENT_MDS_STATE, side, at);
    return e != NULL && event_mds_state_state(e) == MDS_STATE_ISOLATED_ENABLED;
}

static bool awaits_partner(const struct history *h, struct proc_id side, int64_t at)
{
    const struct event *e = last_by(h, EVENT_MDS_STATE, side, at);
    if (e == NULL || !wiped_is_wait(e)) {
        return false;
    }

    const struct event *start = last_by(h, EVENT_PROCESS_START, side, at);
    return start == NULL || start < e;
}

bool expected_service_is_promised(const struct history *h, int64_t at)
{
    return revision_holds(h, REVISION_1_2, at);
}

/* -- The healthy part. -- */

static void take_outage(struct expected_service *p, const struct history_outage *o,
                        struct proc_id proc)
{
    if (o->service != SERVICE_NONE || o->fault == FAULT_CLOCK) {
        return; /* the process works on, and no timer runs by its wall clock */
    }

    if (o->net == FAULT_NET_PRIVATE) {
        p->unpaired |= proc_set_of(proc);
    } else if (o->beyond == 0) {
        p->healthy &= ~proc_set_of(proc);
    } else if (o->fault == FAULT_SLOW) {
        p->links[proc.v] &= ~o->beyond;
    } else {
        p->cut[proc.v] |= o->beyond;
    }
}

static void find_links(struct expected_service *p)
{
    const struct history *h = p->h;
    const uint64_t all = proc_set_all(h->topology);
    p->healthy = all;

    PROC_SET_EACH (proc, all) {
        p->links[proc.v] = all;
        for (HISTORY_OUTAGES(i, h, p->at, p->at)) {
            if (p->at < h->outages[i].until && history_is_about(&h->outages[i], proc)) {
                take_outage(p, &h->outages[i], proc);
            }
        }
    }

    PROC_SET_EACH (proc, all) {
        p->links[proc.v] &= proc_set_has(p->healthy, proc) ? p->healthy & ~p->cut[proc.v] : 0;
    }
}

static uint64_t linked_to_any(const struct expected_service *p, uint64_t procs)
{
    uint64_t linked = 0;
    PROC_SET_EACH (proc, procs) {
        linked |= p->links[proc.v];
    }
    return linked;
}

static uint64_t linked_to_all(const struct expected_service *p, uint64_t procs)
{
    uint64_t linked = p->healthy;
    PROC_SET_EACH (proc, procs) {
        linked &= p->links[proc.v];
    }
    return linked;
}

/* A node that missed a recovery is shut out until an operator adds it again. */
static uint64_t of_newest_era(const struct expected_service *p, uint64_t nodes)
{
    uint64_t newest = 0;
    int64_t newest_term = 0;
    PROC_SET_EACH (node, nodes) {
        const struct event *era = last_by(p->h, EVENT_RAFT_ERA, node, p->at);
        const int64_t term = era != NULL ? event_raft_era_term(era) : 0;
        if (term > newest_term) {
            newest = 0;
            newest_term = term;
        }
        if (term == newest_term) {
            newest |= proc_set_of(node);
        }
    }
    return newest;
}

/* A node that has lost its disk votes again only when a majority without it has sent it the log. */
static uint64_t abstaining(const struct expected_service *p)
{
    uint64_t nodes = 0;
    PROC_SET_EACH (node, design_nodes(p->h->topology)) {
        if (history_abstains(p->h, node, p->at)) {
            nodes |= proc_set_of(node);
        }
    }
    return nodes;
}

static void find_leases(struct expected_service *p)
{
    const struct members m = history_members(p->h, p->at);
    const uint64_t nodes = (m.voters | m.standbys) & proc_set_all(p->h->topology);
    const uint64_t members = of_newest_era(p, nodes);
    const uint64_t voters = m.voters & members & ~abstaining(p);
    if (members_count(voters) > NODES_MAX) {
        return; /* the file is damaged, and the search would never end */
    }

    /* Only a majority whose nodes all reach each other can elect, whatever their logs are. */
    for (uint64_t some = voters; some != 0; some = (some - 1) & voters) {
        const uint64_t linked = linked_to_all(p, some);
        if (members_majority(m, some) && (some & ~linked) == 0) {
            p->quorate |= linked & members;
        }
    }

    /* But nobody is elected while a majority follows its leader, who alone grants leases. */
    p->leased = p->quorate;
    PROC_SET_EACH (node, voters) {
        if (!leads(p->h, node, p->at)) {
            continue;
        }
        if (members_majority(m, p->links[node.v])) {
            p->leased = p->links[node.v] & members;
        }
        p->leased &= ~p->cut[node.v];
    }
}

static bool has_device_majority(const struct expected_service *p, struct proc_id router)
{
    const struct topology *t = p->h->topology;
    uint32_t all = 0, reached = 0;
    PROC_SET_EACH (side, design_kind(t, PROC_PG)) {
        const uint64_t unit =
            t->policies.pg_counts_once ? design_sides(t, side) : proc_set_of(side);
        if (proc_id_eq(side, proc_set_first(unit))) {
            all++;
            reached += (unit & p->links[router.v]) != 0;
        }
    }

    return topology_proc_of(t, router)->side == SIDE_A ? 2 * reached >= all : 2 * reached > all;
}

/* Such a side keeps its paths, and so the majority, although it can grant no epoch. */
static bool routes_with_bad_disk(const struct expected_service *p, struct proc_id side)
{
    bool bad_disk = false;
    for (HISTORY_OUTAGES(i, p->h, p->at, p->at)) {
        const struct history_outage *o = &p->h->outages[i];
        if (p->at >= o->until || !proc_id_eq(o->proc, side) || o->net == FAULT_NET_PRIVATE) {
            continue;
        }
        if (fault_row(o->fault)->target != FAULT_TARGET_DISK) {
            return false;
        }
        bad_disk = true;
    }
    return bad_disk && proc_set_has(p->unpaired, side) && routes_alone(p->h, side, p->at);
}

static void find_routers(struct expected_service *p)
{
    const uint64_t sides = design_kind(p->h->topology, PROC_ICM);
    if (members_count(sides) == 1 || (sides & p->healthy & ~p->unpaired) == sides) {
        p->routers = sides;
        return;
    }

    PROC_SET_EACH (side, sides) {
        if (routes_with_bad_disk(p, side)) {
            p->routers = proc_set_of(side);
            return;
        }
        if (!has_device_majority(p, side)) {
            continue;
        }
        if (awaits_partner(p->h, side, p->at)) {
            p->waiting |= proc_set_of(side);
            continue;
        }
        if (routes_alone(p->h, side, p->at)) {
            p->routers = proc_set_of(side); /* the other must not join it */
            return;
        }
        p->routers |= proc_set_of(side);
    }
}

void expected_service_init(struct expected_service *p, const struct history *h, int64_t at)
{
    *p = (struct expected_service){.h = h, .at = at};
    find_links(p);
    find_leases(p);
    find_routers(p);

    PROC_SET_EACH (proc, p->healthy) {
        if (topology_proc_of(h->topology, proc)->callmanager &&
            history_up(h, proc, SERVICE_CALLMANAGER, at)) {
            p->callmanagers |= proc_set_of(proc);
        }
    }
}

/* -- Who could be served. -- */

/* The servers that one user needs: one of each set. An empty set is not needed. */
struct need {
    struct proc_id fleet;
    uint64_t homes;   /* for its phone or gateway */
    uint64_t holders; /* for the route point */
    uint64_t sides;   /* each with its CTI Manager and a router */
};

static uint64_t group_of(const struct topology *t, uint32_t group)
{
    uint64_t members = 0;
    for (uint32_t i = 0; i < t->groups[group].members_n; i++) {
        members |= proc_set_of(t->groups[group].members[i]);
    }
    return members;
}

/* Whether healthy links join all that the user needs, if only these nodes and routers serve. */
static bool could_serve(const struct expected_service *p, const struct need *need, uint64_t nodes,
                        uint64_t routers)
{
    uint64_t reach = nodes & p->callmanagers;
    if (need->homes != 0) {
        reach &= linked_to_any(p, reach & need->homes & p->links[need->fleet.v]);
    }
    if (need->holders != 0) {
        reach &= linked_to_any(p, reach & need->holders);
    }

    PROC_SET_EACH (side, need->sides & linked_to_any(p, routers)) {
        const struct proc_id manager = topology_proc_of(p->h->topology, side)->ctimanager_node;
        if (proc_set_has(reach & p->links[side.v], manager) &&
            history_up(p->h, manager, SERVICE_CTIMANAGER, p->at)) {
            return true;
        }
    }
    return need->sides == 0 && reach != 0;
}

/* The first kind of server that is missing on the user's way, if no healthy ones join up. */
static enum expected_service_obstacle missing_server(const struct expected_service *p,
                                                     const struct need *need)
{
    struct need nodes = *need;
    nodes.sides = 0;
    if (!could_serve(p, &nodes, p->healthy, 0)) {
        return EXPECTED_SERVICE_NO_NODE;
    }

    if ((need->sides & p->healthy) == 0) {
        return EXPECTED_SERVICE_NO_SIDE;
    }
    if ((need->sides & linked_to_any(p, design_kind(p->h->topology, PROC_ICM))) == 0) {
        return EXPECTED_SERVICE_NO_CONTROLLER;
    }
    return EXPECTED_SERVICE_NO_MANAGER;
}

/* Apply the rules of the design one by one, to find the one that leaves no way. */
static enum expected_service_obstacle obstacle_to(const struct expected_service *p,
                                                  const struct need *need)
{
    if (!could_serve(p, need, p->healthy, design_kind(p->h->topology, PROC_ICM))) {
        return missing_server(p, need);
    }
    if (!could_serve(p, need, p->healthy, p->routers)) {
        return could_serve(p, need, p->healthy, p->waiting) ? EXPECTED_SERVICE_ROUTER_WAITS
                                                            : EXPECTED_SERVICE_NO_ROUTER;
    }
    if (topology_has_islands(p->h->topology) || could_serve(p, need, p->leased, p->routers)) {
        return EXPECTED_SERVICE_CLEAR;
    }
    if (could_serve(p, need, p->quorate, p->routers)) {
        return EXPECTED_SERVICE_LEADER_STAYS;
    }
    return EXPECTED_SERVICE_NO_MAJORITY;
}

enum expected_service_obstacle expected_service_of_device(const struct expected_service *p,
                                                          const struct device_info *device)
{
    const uint64_t homes = group_of(p->h->topology, device->group);
    return obstacle_to(p, &(struct need){.fleet = device->fleet, .homes = homes});
}

enum expected_service_obstacle expected_service_of_pair(const struct expected_service *p,
                                                        uint32_t pair)
{
    return obstacle_to(p, &(struct need){.sides = design_pair(p->h->topology, pair)});
}

/* Whether a cut parts two of the nodes although both take calls. Nothing then leaves either. */
static bool serve_apart(const struct expected_service *p, uint64_t nodes)
{
    uint64_t serving = 0, beyond = 0;
    PROC_SET_EACH (node, nodes) {
        if (expected_service_takes_calls(p->h, node, p->at)) {
            serving |= proc_set_of(node);
            beyond |= p->cut[node.v];
        }
    }
    return (serving & beyond) != 0;
}

/* Whether the node's disk has stalled since before the device came to its owner. */
static bool has_missed_move(const struct expected_service *p, struct proc_id node,
                            struct device_id device)
{
    const struct event *moved = history_owner_given(p->h, device, p->at);
    for (HISTORY_OUTAGES(i, p->h, p->at, p->at)) {
        const struct history_outage *o = &p->h->outages[i];
        if (o->fault == FAULT_DISK_STALL && proc_id_eq(o->proc, node) && p->at < o->until) {
            return moved != NULL && moved->at.us >= o->from;
        }
    }
    return false;
}

enum expected_service_obstacle expected_service_of_caller(const struct expected_service *p,
                                                          const struct device_info *gateway,
                                                          const struct topology_dialled *number)
{
    const struct topology *t = p->h->topology;
    const struct need need = {.fleet = gateway->fleet,
                              .homes = group_of(t, gateway->group),
                              .holders = group_of(t, number->group),
                              .sides = design_pair(t, number->pair)};
    const enum expected_service_obstacle obstacle = obstacle_to(p, &need);
    if (obstacle != EXPECTED_SERVICE_CLEAR) {
        return obstacle;
    }

    /* The nodes that the call passes as things are. A trunk may use any member of its group. */
    const struct device_id point = topology_route_point(t, (uint32_t)(number - t->dialled));
    uint64_t passed = proc_set_of(history_owner(p->h, point, p->at));
    passed |= proc_set_of(history_server(p->h, topology_gateway(t, gateway->index), p->at));
    if (gateway->trunk) {
        passed |= need.homes & ~p->cut[gateway->fleet.v];
    }
    PROC_SET_EACH (side, need.sides) {
        const struct proc_id manager = topology_proc_of(t, side)->ctimanager_node;
        if (!expected_service_is_active(p->h, side, p->at)) {
            continue;
        }
        if (has_missed_move(p, manager, point)) {
            return EXPECTED_SERVICE_MANAGER_LAGS;
        }
        passed |= proc_set_of(manager);
    }
    return serve_apart(p, passed) ? EXPECTED_SERVICE_NODES_APART : EXPECTED_SERVICE_CLEAR;
}

/* Whether the side is active and still reaches one of `clients`. */
static bool keeps_clients(const struct expected_service *p, struct proc_id side, uint64_t clients)
{
    PROC_SET_EACH (client, clients & ~p->cut[side.v]) {
        if (history_up(p->h, client, SERVICE_NONE, p->at)) {
            return expected_service_is_active(p->h, side, p->at);
        }
    }
    return false;
}

enum expected_service_obstacle expected_service_of_desktop(const struct expected_service *p,
                                                           struct proc_id fleet, uint32_t pair)
{
    const struct topology *t = p->h->topology;
    const uint64_t servers = design_desktop_servers(t, pair);
    const uint64_t admins = design_kind(t, PROC_ADMIN);

    /* The desktop connects to a side itself, or through a desktop server. */
    uint64_t through = servers != 0 ? servers & p->links[fleet.v] : proc_set_of(fleet);
    if (servers != 0 && admins != 0) {
        through &= linked_to_any(p, admins);
    }

    if (through == 0) {
        return EXPECTED_SERVICE_NO_DESKTOP_SERVER;
    }

    const struct need need = {.sides = design_pair(t, pair) & linked_to_any(p, through)};
    if (need.sides == 0) {
        return EXPECTED_SERVICE_NO_SIDE;
    }

    const uint64_t clients = servers != 0 ? servers : design_kind(t, PROC_FLEET);
    PROC_SET_EACH (side, design_pair(t, pair) & ~need.sides) {
        if (keeps_clients(p, side, clients & ~through)) {
            return EXPECTED_SERVICE_SIDE_STAYS;
        }
    }
    return obstacle_to(p, &need);
}

enum expected_service_obstacle expected_service_of_agent(const struct expected_service *p,
                                                         const struct topology_agent *agent)
{
    const struct topology *t = p->h->topology;
    struct device_info phone;
    if (!topology_device_place(t, agent->phone, &phone)) {
        return EXPECTED_SERVICE_NO_NODE;
    }

    const enum expected_service_obstacle at_desk =
        expected_service_of_desktop(p, phone.fleet, agent->pair);
    if (at_desk != EXPECTED_SERVICE_CLEAR) {
        return at_desk;
    }

    const struct need need = {.fleet = phone.fleet,
                              .homes = group_of(t, phone.group),
                              .sides = design_pair(t, agent->pair)};
    const enum expected_service_obstacle obstacle = obstacle_to(p, &need);
    if (obstacle == EXPECTED_SERVICE_CLEAR && serve_apart(p, design_kind(t, PROC_NODE))) {
        return EXPECTED_SERVICE_NODES_APART;
    }
    return obstacle;
}
