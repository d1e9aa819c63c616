#include "cluster/judge/figures/site_outage.h"

#include "cluster/judge/figures/site_procs.h"
#include "cluster/judge/figures/site_service.h"
#include "node/base/group_set.h"
#include "node/base/plural.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define CAUSES_MAX 3 /* more would not be read */
#define CAUSE_LEN  256

struct causes {
    uint32_t n;
    char at[CAUSES_MAX][CAUSE_LEN];
    bool recovers;
};

__attribute__((format(printf, 2, 3))) static void add_cause(struct causes *c, const char *format,
                                                            ...)
{
    if (c->n == CAUSES_MAX) {
        return;
    }

    va_list args;
    va_start(args, format);
    vsnprintf(c->at[c->n], CAUSE_LEN, format, args);
    va_end(args);

    for (uint32_t i = 0; i < c->n; i++) {
        if (strcmp(c->at[i], c->at[c->n]) == 0) {
            return;
        }
    }
    c->n++;
}

static uint64_t awake_among(const struct site_state *s, uint64_t procs)
{
    uint64_t awake = 0;
    PROC_SET_EACH (id, procs) {
        if (s->procs[id.v].status > SITE_HUNG) {
            awake |= proc_set_of(id);
        }
    }
    return awake;
}

/* -- Nodes. -- */

/* A voter that reaches `node` and a majority, and so could give it a lease; none if there is no
 * such voter, or if the leader reaches the node itself. */
static struct proc_id better_leader(const struct site_state *s, struct proc_id node,
                                    struct proc_id leader)
{
    if (proc_set_has(s->procs[leader.v].reaches, node)) {
        return (struct proc_id){0};
    }

    PROC_SET_EACH (id, s->members.voters & s->procs[leader.v].reaches) {
        const uint64_t reached = s->procs[id.v].reaches;
        if (proc_set_has(reached, node) && members_majority(s->members, reached)) {
            return id;
        }
    }
    return (struct proc_id){0};
}

static void explain_lease(const struct site_state *s, struct proc_id node, struct causes *c)
{
    uint32_t voters = 0;
    uint32_t awake = 0;
    bool hung = false;
    struct proc_id leader = {0};
    PROC_SET_EACH (id, s->members.voters) {
        const struct site_proc *p = &s->procs[id.v];
        voters++;
        awake += p->status > SITE_HUNG;
        hung = hung || p->status == SITE_HUNG;
        if (p->status > SITE_HUNG && p->raft.state == RAFT_STATE_LEADER) {
            leader = id;
        }
    }

    const struct topology *t = s->topology;
    const struct proc_id better = better_leader(s, node, leader);
    if (awake * 2 <= voters) {
        add_cause(c, "no quorum: %u of %u nodes %s%s", awake, voters, hung ? "answer" : "run",
                  plural_of(awake, "s", ""));
    } else if (!proc_id_some(leader)) {
        add_cause(c, "there is no Raft leader");
    } else if (proc_id_some(better)) {
        add_cause(c,
                  "%s has no lease, as it cannot reach the leader; try `rehome raft transfer %s`",
                  topology_name(t, node), topology_name(t, better));
    } else {
        add_cause(c, "%s has no lease", topology_name(t, node));
    }
}

static void explain_device(const struct site_state *s, const struct site_device *d,
                           struct causes *c)
{
    const struct topology *t = s->topology;
    const struct topology_group *group = &t->groups[d->group];
    const bool in_fleet = !d->sip && proc_id_some(d->fleet);

    uint64_t members = 0;
    uint64_t running = 0;
    uint64_t serving = 0;
    for (uint32_t i = 0; i < group->members_n; i++) {
        const struct proc_id id = group->members[i];
        members |= proc_set_of(id);
        if (s->procs[id.v].status > SITE_HUNG && s->procs[id.v].life.callmanager) {
            running |= proc_set_of(id);
        }
        if (site_procs_serves(s, id)) {
            serving |= proc_set_of(id);
        }
    }
    const uint64_t near = in_fleet ? running & s->procs[d->fleet.v].reaches : running;

    char names[DESIGN_NAMES_LEN];
    if (in_fleet && s->procs[d->fleet.v].status <= SITE_HUNG) {
        add_cause(c, "%s is %s", topology_name(t, d->fleet),
                  site_procs_word(s->procs[d->fleet.v].status));
    } else if (d->closed) {
        add_cause(c, "a gateway or its CVP servers are lost");
    } else if (running == 0) {
        add_cause(c, "no CallManager answers at %s", design_names(t, members, " or ", names));
    } else if (near == 0) {
        add_cause(c, "the devices cannot reach %s", design_names(t, running, " or ", names));
    } else if (proc_set_has(near & ~serving, d->node)) {
        explain_lease(s, d->node, c);
    } else if ((near & serving) == 0) {
        explain_lease(s, proc_set_first(near), c);
    } else {
        add_cause(c, "the devices have not yet registered with %s",
                  design_names(t, near & serving, " or ", names));
        c->recovers = c->recovers || !d->sip;
    }
}

/* -- The contact centre. -- */

/* Returns whether the PG sides lack a controller. */
static bool explain_controller(const struct site_state *s, uint64_t sides, struct causes *c)
{
    const uint64_t routers =
        awake_among(s, design_kind(s->topology, PROC_ICM)) & ~site_procs_disabled(s);
    if (routers == 0) {
        add_cause(c, "no controller serves");
        return true;
    }

    PROC_SET_EACH (side, sides) {
        if ((s->procs[side.v].reaches & routers) != 0) {
            return false;
        }
    }

    char names[DESIGN_NAMES_LEN];
    add_cause(c, "%s cannot reach a controller", design_names(s->topology, sides, " and ", names));
    return true;
}

/* None of these sides of a pair controls the phones of `node`. */
static void explain_pair(const struct site_state *s, uint64_t sides, struct proc_id node,
                         struct causes *c)
{
    const struct topology *t = s->topology;
    if ((sides & s->control) != 0) {
        add_cause(c, "the CTI Manager of %s cannot reach %s",
                  topology_name(t, proc_set_first(sides & s->control)), topology_name(t, node));
        return;
    }

    const uint64_t awake = awake_among(s, sides);
    bool provider = false;
    PROC_SET_EACH (side, awake) {
        if (s->procs[side.v].life.active) {
            add_cause(c, "%s has lost its CTI Manager", topology_name(t, side));
            c->recovers = true;
            return;
        }
        provider = provider || s->procs[side.v].life.provider;
    }

    char none[CAUSE_LEN] = "no PG side";
    if (sides != design_kind(t, PROC_PG)) {
        snprintf(none, sizeof none, "no side of PG pair %u",
                 topology_proc_of(t, proc_set_first(sides))->pair);
    }

    if (awake != 0 && !provider) {
        add_cause(c, "%s has a CTI Manager", none);
        return;
    }

    add_cause(c, "%s is active", none);
    if (awake != 0 && !explain_controller(s, awake, c)) {
        c->recovers = true;
    }
}

/* The active side monitors phones and takes route points through the node of its CTI Manager.
 * Returns whether that node runs, and lacks the lease for this. */
static bool explain_stranded_side(const struct site_state *s, uint64_t sides, struct causes *c)
{
    PROC_SET_EACH (side, awake_among(s, sides)) {
        const struct proc_id node = topology_proc_of(s->topology, side)->ctimanager_node;
        const struct site_proc *p = &s->procs[node.v];
        if (s->procs[side.v].life.active && p->status > SITE_HUNG && p->life.callmanager &&
            !site_procs_serves(s, node)) {
            explain_lease(s, node, c);
            return true;
        }
    }
    return false;
}

static bool has_desktop_server(const struct site_state *s, uint64_t servers, struct proc_id fleet,
                               struct proc_id side)
{
    const uint64_t admins = design_kind(s->topology, PROC_ADMIN);
    PROC_SET_EACH (id, servers & s->procs[fleet.v].reaches & s->procs[side.v].reaches) {
        if (admins == 0 || (s->procs[id.v].reaches & admins) != 0) {
            return true;
        }
    }
    return false;
}

/* The agent's phone is in service. */
static void explain_agent(const struct site_state *s, const struct site_device *d, struct causes *c)
{
    const struct topology *t = s->topology;
    const struct proc_id pg = {d->agent.pg};
    const struct proc_id fleet = d->agent.fleet;
    const struct proc_id side = site_service_side(s, pg, d->node);
    const uint64_t servers = design_desktop_servers(t, topology_proc_of(t, pg)->pair);

    if (!proc_id_some(side)) {
        explain_pair(s, design_sides(t, pg), d->node, c);
    } else if (proc_id_some(fleet) && servers == 0 &&
               !proc_set_has(s->procs[side.v].reaches, fleet)) {
        add_cause(c, "the desktops cannot reach %s, the active PG side", topology_name(t, side));
    } else if (proc_id_some(fleet) && servers != 0 &&
               !has_desktop_server(s, servers, fleet, side)) {
        add_cause(c, "no desktop server in reach can serve");
    } else if (d->agent.state == AGENT_STATE_LOGGED_OFF) {
        add_cause(c, "agents are logged out");
        c->recovers = c->recovers || t->policies.login != LOGIN_MANUAL;
    } else if (!explain_stranded_side(s, proc_set_of(side), c)) {
        add_cause(c, "the desktops are not yet connected");
        c->recovers = true;
    }
}

/* What a dialled number lacks itself. Its gateways and agents have been explained before. */
static void explain_number(const struct site_state *s, uint32_t dialled, struct causes *c)
{
    const struct topology *t = s->topology;
    const struct site_device *point = &s->devices[topology_route_point(t, dialled).v];
    const uint64_t sides = design_pair(t, t->dialled[dialled].pair);
    const struct proc_id holder = proc_set_first(point->holders);
    const struct proc_id side = site_service_side(s, proc_set_first(sides), holder);

    if (!site_procs_serves(s, holder)) {
        if (!explain_stranded_side(s, sides, c) && c->n == 0) {
            explain_device(s, point, c);
        }
    } else if (!proc_id_some(side)) {
        explain_pair(s, sides, holder, c);
    } else {
        (void)explain_controller(s, proc_set_of(side), c);
    }
}

/* Returns whether two nodes that serve are cut off from each other. */
static bool explain_split(const struct site_state *s, struct causes *c)
{
    const struct topology *t = s->topology;
    PROC_SET_EACH (one, proc_set_all(t)) {
        PROC_SET_EACH (other, proc_set_all(t) & ~s->procs[one.v].reaches) {
            if (site_procs_serves(s, one) && site_procs_serves(s, other)) {
                add_cause(c, "%s cannot reach %s", topology_name(t, one), topology_name(t, other));
                return true;
            }
        }
    }
    return false;
}

/* -- Who. -- */

/* A SIP device without a node may just be switched off, unless no node could serve it. */
static bool may_be_off(const struct site_state *s, const struct site_device *d)
{
    if (!d->sip || proc_id_some(d->node)) {
        return false;
    }

    const struct topology_group *group = &s->topology->groups[d->group];
    for (uint32_t i = 0; i < group->members_n; i++) {
        if (site_procs_serves(s, group->members[i])) {
            return true;
        }
    }
    return false;
}

/* A page asks for each frame, so the first of a group or PG pair stands for the rest. */
static uint32_t count_missing(const struct site_state *s, enum site_kind kind, struct causes *c)
{
    struct group_set groups = {0};
    uint64_t pairs = 0;
    uint32_t n = 0;

    for (struct device_id id = {1}; id.v <= s->devices_n; id.v++) {
        const struct site_device *d = &s->devices[id.v];
        const struct proc_id pg = {d->agent.pg};
        const bool awaits_client =
            kind == SITE_AGENTS && !proc_id_some(d->agent.fleet) && d->agent.since_us == 0;
        if (!site_service_is(s, kind, id) || !site_service_is_missed(s, kind, id) ||
            may_be_off(s, d) || awaits_client) {
            continue;
        }

        n++;
        if (!d->works && !group_set_has(&groups, d->group)) {
            group_set_add(&groups, d->group);
            explain_device(s, d, c);
        } else if (d->works && !proc_set_has(pairs, pg)) {
            pairs |= proc_set_of(pg);
            explain_agent(s, d, c);
        }
    }
    return n;
}

static uint32_t count_talking_agents(const struct site_state *s)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < s->topology->agents_n; i++) {
        const struct device_id phone = s->topology->agents[i].phone;
        n += s->devices[phone.v].talks && !site_service_works(s, SITE_AGENTS, phone);
    }
    return n;
}

/* NULL: callers have service. */
static const char *callers_missing(const struct site_state *s, struct causes *c)
{
    const uint32_t gateways = count_missing(s, SITE_GATEWAYS, c);
    if (gateways == 0 && s->out[SITE_NUMBERS] == 0 && site_service_unrouted(s) == 0) {
        return NULL;
    }

    for (uint32_t i = 0; i < s->count[SITE_NUMBERS]; i++) {
        if (!s->devices[topology_route_point(s->topology, i).v].works) {
            explain_number(s, i, c);
        }
    }
    if (c->n == 0 && !explain_split(s, c)) {
        return NULL; /* nothing is broken: the agents of a number have not come to work */
    }

    const bool all = site_service_is_closed(s) || gateways == s->count[SITE_GATEWAYS];
    return all ? "all callers" : "some callers";
}

__attribute__((format(printf, 2, 3))) static void put(struct site_outage *o, const char *format,
                                                      ...)
{
    const size_t used = strlen(o->text);
    va_list args;
    va_start(args, format);
    vsnprintf(o->text + used, sizeof o->text - used, format, args);
    va_end(args);
}

struct site_outage site_outage_of(const struct site_state *s)
{
    struct causes c = {0};
    const uint32_t phones = count_missing(s, SITE_PHONES, &c);
    const uint32_t agents = count_missing(s, SITE_AGENTS, &c);
    const char *callers = callers_missing(s, &c);

    struct site_outage o = {.agents_talking = count_talking_agents(s), .recovers = c.recovers};
    if (c.n == 0) {
        return o;
    }

    if (phones > 0) {
        put(&o, "%u %s", phones, plural_of(phones, "phone", "phones"));
    }
    if (agents > 0) {
        const char *joint = callers != NULL ? ", " : " and ";
        put(&o, "%s%u %s", phones > 0 ? joint : "", agents, plural_of(agents, "agent", "agents"));
    }
    if (callers != NULL) {
        put(&o, "%s%s", phones + agents > 0 ? " and " : "", callers);
    }

    put(&o, " %s no service", phones + agents == 1 && callers == NULL ? "has" : "have");
    for (uint32_t i = 0; i < c.n; i++) {
        put(&o, "%s%s", i == 0 ? " (" : "; ", c.at[i]);
    }
    put(&o, ")");
    return o;
}
