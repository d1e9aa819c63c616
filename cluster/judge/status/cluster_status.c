#include "cluster/judge/status/cluster_status.h"

#include "node/base/config.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/plural.h"
#include "node/base/proc_set.h"
#include "node/base/whole.h"
#include "node/registry/registry_era.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NO_LEADER "there is no Raft leader"

const char *cluster_status_state_word(enum cluster_status_state state)
{
    static const char *const words[] = {[CLUSTER_STATUS_DOWN] = "down",
                                        [CLUSTER_STATUS_UP] = "up",
                                        [CLUSTER_STATUS_HUNG] = "hung",
                                        [CLUSTER_STATUS_STARTING] = "starting"};
    return words[state];
}

static void find_leader(const struct topology *t, struct cluster_status *s)
{
    s->leader.v = 0;
    s->term = s->commit = 0;

    for (uint16_t v = 1; v <= t->procs_n; v++) {
        const struct cluster_status_proc *p = &s->procs[v - 1];
        if (t->procs[v - 1].kind == PROC_NODE && p->state == CLUSTER_STATUS_UP &&
            p->node.raft == RAFT_STATE_LEADER && p->node.term >= s->term) {
            s->leader.v = v;
            s->term = p->node.term;
            s->commit = p->node.commit;
        }
    }
}

void cluster_status_mark_down(const struct topology *t, struct cluster_status *s,
                              struct proc_id node)
{
    if (s->procs[node.v - 1].state == CLUSTER_STATUS_UP) {
        s->procs[node.v - 1].state = CLUSTER_STATUS_DOWN;
        s->nodes_up -= members_of(s->members, node) == MEMBERSHIP_VOTER;
        find_leader(t, s);
    }
}

struct proc_id cluster_status_longest_log(const struct cluster_status *s, uint64_t nodes)
{
    struct proc_id best = {0};
    PROC_SET_EACH (id, nodes) {
        const struct msg_op_node_status *n = &s->procs[id.v - 1].node;
        if (n->voters != 0 && (!proc_id_some(best) || n->last > s->procs[best.v - 1].node.last)) {
            best = id;
        }
    }
    return best;
}

/* The Raft membership according to the leader; without a leader, to the node with the longest
 * log. A node that has lost its disk may know only the first members, so it is asked last. */
static struct members find_members(const struct topology *t, const struct cluster_status *s)
{
    uint64_t kept = 0;
    PROC_SET_EACH (id, proc_set_all(t)) {
        kept |= s->procs[id.v - 1].node.abstains ? 0 : proc_set_of(id);
    }

    struct proc_id best = proc_id_some(s->leader) ? s->leader : cluster_status_longest_log(s, kept);
    if (!proc_id_some(best)) {
        best = cluster_status_longest_log(s, proc_set_all(t));
    }
    if (!proc_id_some(best) || s->procs[best.v - 1].node.voters == 0) {
        return members_first(t);
    }

    const struct msg_op_node_status *n = &s->procs[best.v - 1].node;
    return (struct members){n->voters, n->standbys};
}

bool cluster_status_spare(const struct cluster_status *s, const struct topology *t,
                          struct proc_id id)
{
    return topology_proc_of(t, id)->kind == PROC_NODE &&
           members_of(s->members, id) == MEMBERSHIP_SPARE;
}

void cluster_status_total(const struct topology *t, struct cluster_status *s)
{
    find_leader(t, s);
    s->members = find_members(t, s);

    const struct proc_id node = cluster_status_node(s, t);
    s->fallback = config_policy(t, proc_id_some(node) ? s->procs[node.v - 1].node.fallback : NULL);

    for (uint32_t i = 0; i < t->procs_n; i++) {
        const struct cluster_status_proc *p = &s->procs[i];
        bool up = p->state == CLUSTER_STATUS_UP;
        s->any_answered = s->any_answered || (up && t->procs[i].kind != PROC_RECORDER);

        if (proc_set_has(s->members.voters, (struct proc_id){(uint16_t)(i + 1)})) {
            s->nodes++;
            s->nodes_up += up;
        } else if (t->procs[i].kind == PROC_FLEET && up) {
            s->phones += p->fleet.phones;
            s->gateways += p->fleet.gateways;
            s->phones_registered += p->fleet.phones_registered;
            s->phones_srst += p->fleet.phones_srst;
            s->gateways_registered += p->fleet.gateways_registered;
            s->calls += p->fleet.calls;
            s->preserved += p->fleet.preserved;
            s->media_flowing += p->fleet.media_flowing;
            s->agents += p->fleet.agents;
            s->agents_logged_in += p->fleet.agents_logged_in;
            s->agents_ready += p->fleet.agents_ready;
        }
    }
}

void cluster_status_add_driven(const struct topology *t, const struct msg_op_agent *rows,
                               uint32_t n, struct cluster_status *s)
{
    bool counted[PHONES_MAX + 1] = {false}; /* both sides of a pair may be active */
    for (uint32_t i = 0; i < n; i++) {
        const uint32_t phone = rows[i].device.v;
        if (phone <= PHONES_MAX && !counted[phone] && topology_driven(t, rows[i].agent) &&
            rows[i].state != AGENT_STATE_LOGGED_OFF) {
            counted[phone] = true;
            s->driven_logged_in++;
            s->agents_logged_in++;
            s->agents_ready += rows[i].state == AGENT_STATE_READY;
        }
    }
}

struct proc_id cluster_status_node(const struct cluster_status *s, const struct topology *t)
{
    if (proc_id_some(s->leader)) {
        return s->leader;
    }

    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].kind == PROC_NODE && s->procs[i].state == CLUSTER_STATUS_UP &&
            !cluster_status_spare(s, t, (struct proc_id){(uint16_t)(i + 1)})) {
            return (struct proc_id){(uint16_t)(i + 1)};
        }
    }
    return (struct proc_id){0};
}

struct proc_id cluster_status_active(const struct cluster_status *s, const struct topology *t,
                                     uint32_t pair)
{
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].kind == PROC_PG && t->procs[i].pair == pair &&
            s->procs[i].state == CLUSTER_STATUS_UP && s->procs[i].pg.active) {
            return (struct proc_id){(uint16_t)(i + 1)};
        }
    }
    return (struct proc_id){0};
}

bool cluster_status_serves(const struct cluster_status *s, const struct topology *t,
                           struct proc_id node)
{
    const struct topology_proc *p = topology_proc_of(t, node);
    const struct cluster_status_proc *sp = &s->procs[node.v - 1];
    return p != NULL && p->kind == PROC_NODE && sp->state == CLUSTER_STATUS_UP &&
           sp->node.callmanager && (sp->node.lease || topology_has_islands(t));
}

static struct proc_id first_living(const struct cluster_status *s, const struct topology *t,
                                   uint32_t group)
{
    const struct topology_group *g = &t->groups[group];
    for (uint32_t i = 0; i < g->members_n; i++) {
        if (cluster_status_serves(s, t, g->members[i])) {
            return g->members[i];
        }
    }
    return (struct proc_id){0};
}

uint64_t cluster_status_lag(const struct cluster_status *s, struct proc_id node)
{
    const struct cluster_status_proc *p = &s->procs[node.v - 1];
    return s->commit > p->node.applied ? s->commit - p->node.applied : 0;
}

bool cluster_status_may_add(const struct cluster_status *s, const struct topology *t,
                            struct proc_id node, const struct msg_op_device *rows, uint32_t n)
{
    if (!topology_has_islands(t) || !cluster_status_serves(s, t, node) ||
        proc_id_eq(node, cluster_status_node(s, t))) {
        return false;
    }
    if (!s->procs[node.v - 1].node.lease) {
        return true;
    }

    for (uint32_t i = 0; i < n; i++) {
        struct device_info info;
        if (rows[i].state != DEVICE_STATE_REGISTERED &&
            topology_device_place(t, rows[i].device, &info) && !info.trunk &&
            topology_rank(t, info.group, node) < GROUP_MEMBERS_MAX) {
            return true;
        }
    }
    return false;
}

void cluster_status_add_island(struct msg_op_device *rows, const struct msg_op_device *theirs,
                               uint32_t n, struct proc_id node)
{
    for (uint32_t i = 0; i < n; i++) {
        /* A device on two nodes has most likely left the one whose registration is committed. */
        const bool yields = rows[i].state != DEVICE_STATE_REGISTERED ||
                            (theirs[i].provisional && !rows[i].provisional);
        if (yields && theirs[i].state == DEVICE_STATE_REGISTERED &&
            proc_id_eq(theirs[i].node, node)) {
            rows[i] = theirs[i];
        }
    }
}

const char *cluster_status_kind_word(enum proc_kind kind)
{
    switch (kind) {
    case PROC_NODE:
        return "node";
    case PROC_PG:
        return "pg";
    case PROC_ICM:
        return "controller";
    case PROC_FLEET:
        return "fleet";
    case PROC_RECORDER:
        return "recorder";
    case PROC_DESKTOP:
        return "desktop_server";
    case PROC_ADMIN:
        return "admin_server";
    case PROC_NONE:
        break;
    }
    UNREACHABLE("every process has a kind");
}

void cluster_status_no_homes(const struct topology *t, struct cluster_status_homes *ret)
{
    uint32_t total = topology_devices(t) - t->dialled_n - t->trunks_n;
    *ret = (struct cluster_status_homes){.total = total, .unregistered = total, .sip = t->sip_n};

    for (uint32_t i = 0; i < t->gateways_n; i++) {
        ret->sip_trunks += t->gateways[i].sip.ip != 0;
    }
}

static bool is_busy(const bool *busy, struct device_id device)
{
    return busy != NULL && device.v <= DEVICES_MAX && busy[device.v];
}

void cluster_status_count_homes(const struct cluster_status *s, const struct topology *t,
                                const struct msg_op_device *rows, uint32_t n, uint64_t index,
                                const bool *busy, struct cluster_status_homes *ret)
{
    cluster_status_no_homes(t, ret);
    ret->index = index;

    for (uint32_t i = 0; i < n; i++) {
        struct device_info info;
        if (!topology_device_place(t, rows[i].device, &info) ||
            info.kind == DEVICE_KIND_ROUTE_POINT || info.trunk) {
            continue;
        }

        bool served = rows[i].state == DEVICE_STATE_REGISTERED && proc_id_some(rows[i].node);
        bool home = served && proc_id_eq(first_living(s, t, info.group), rows[i].node);
        if (served) {
            ret->registered++;
            if (rows[i].node.v <= PROCS_MAX) {
                ret->by_node[rows[i].node.v - 1]++;
            }
            ret->gateways_away += !home && !info.sip && info.kind == DEVICE_KIND_GATEWAY;
        } else if (rows[i].state == DEVICE_STATE_IN_CALL) {
            ret->in_call++;
        }

        if (info.sip) {
            ret->sip_registered += served;
            continue;
        }

        ret->at_home += home;
        if (!home && is_busy(busy, rows[i].device)) {
            ret->away_busy++;
            ret->phones_away_busy += info.kind == DEVICE_KIND_PHONE;
        } else if (!home && served && rows[i].node.v <= t->procs_n) {
            ret->at_backup += cluster_status_serves(s, t, rows[i].node);
        }
    }

    ret->unregistered = ret->total - ret->registered - ret->in_call;
}

static int by_call(const void *a, const void *b)
{
    return compare(((const struct msg_op_call *)a)->call.v,
                   ((const struct msg_op_call *)b)->call.v);
}

void cluster_status_count_sip_calls(const struct topology *t, struct msg_op_call *legs, uint32_t n,
                                    struct cluster_status_homes *homes)
{
    if (n > 1) {
        qsort(legs, n, sizeof legs[0], by_call);
    }

    for (uint32_t i = 0; i < n;) {
        const struct call_id call = legs[i].call;
        bool only_sip = true;
        bool preserved = false;
        for (; i < n && call_id_eq(legs[i].call, call); i++) {
            struct device_info info;
            only_sip = only_sip && topology_device_place(t, legs[i].device, &info) && info.sip;
            preserved = preserved || legs[i].preserved;
        }

        homes->sip_calls += only_sip;
        homes->sip_preserved += only_sip && preserved;
    }
}

uint32_t cluster_status_away(const struct cluster_status_homes *homes)
{
    return homes->total - homes->sip - homes->at_home;
}

uint32_t cluster_status_on_the_way(const struct cluster_status *s,
                                   const struct cluster_status_homes *homes)
{
    const uint32_t away = cluster_status_away(homes);
    const uint32_t stay = s->fallback == FALLBACK_MANUAL ? homes->at_backup : 0;
    return away - min(away, homes->away_busy + stay);
}

__attribute__((format(printf, 2, 3))) static bool not_healthy(char *ret_why, const char *format,
                                                              ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(ret_why, CLUSTER_STATUS_WHY_LEN, format, args);
    va_end(args);
    return false;
}

/* Append to `why` which PG pairs have no active side, if any. */
static void add_no_control(const struct cluster_status *s, const struct topology *t, char *why)
{
    char pairs[CLUSTER_STATUS_WHY_LEN] = "";
    size_t n = 0;
    bool any_active = false;

    PROC_SET_EACH (side, design_kind(t, PROC_PG)) {
        const uint32_t pair = topology_proc_of(t, side)->pair;
        if (proc_id_some(cluster_status_active(s, t, pair))) {
            any_active = true;
        } else if (proc_id_eq(side, proc_set_first(design_pair(t, pair))) && n < sizeof pairs) {
            n += (size_t)snprintf(pairs + n, sizeof pairs - n, "%s%u", n > 0 ? " or " : "", pair);
        }
    }

    const size_t used = strlen(why);
    if (n > 0 && any_active) {
        snprintf(why + used, CLUSTER_STATUS_WHY_LEN - used, "; no side of PG pair %s is active",
                 pairs);
    } else if (n > 0) {
        snprintf(why + used, CLUSTER_STATUS_WHY_LEN - used,
                 "; no PG side is active, so no caller reaches an agent");
    }
}

/* List in `why` all processes that are not up, except the recorder and a dead spare node: the
 * cluster needs neither. */
static bool processes_healthy(const struct cluster_status *s, const struct topology *t, char *why)
{
    size_t n = 0;
    for (uint32_t i = 0; i < t->procs_n && n < CLUSTER_STATUS_WHY_LEN; i++) {
        const bool gone = s->procs[i].state == CLUSTER_STATUS_DOWN &&
                          cluster_status_spare(s, t, (struct proc_id){(uint16_t)(i + 1)});
        if (t->procs[i].kind != PROC_RECORDER && s->procs[i].state != CLUSTER_STATUS_UP && !gone) {
            n += (size_t)snprintf(why + n, CLUSTER_STATUS_WHY_LEN - n, "%s%s is %s",
                                  n > 0 ? ", " : "", t->procs[i].name,
                                  cluster_status_state_word(s->procs[i].state));
        }
    }

    if (n > 0) {
        add_no_control(s, t, why);
    }
    return n == 0;
}

/* A leader that is a whole era behind another node leads old members that missed a recovery. */
static bool is_one_cluster(const struct cluster_status *s, const struct topology *t, char *why)
{
    uint64_t newest = 0;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        newest = max(newest, s->procs[i].node.applied);
    }

    for (uint32_t i = 0; i < t->procs_n; i++) {
        const struct msg_op_node_status *n = &s->procs[i].node;
        if (n->raft == RAFT_STATE_LEADER && n->applied + REGISTRY_ERA_INDEX_STEP < newest) {
            return not_healthy(why, "%s leads members from before a recovery; stop and start them",
                               t->procs[i].name);
        }
    }
    return true;
}

static enum whole_need lack_of(const struct cluster_status *s, const struct topology *t,
                               struct proc_id id)
{
    const struct cluster_status_proc *p = &s->procs[id.v - 1];
    const struct proc_id active = cluster_status_active(s, t, topology_proc_of(t, id)->pair);
    const struct whole_facts facts = {
        .callmanager = p->node.callmanager,
        .ctimanager = p->node.ctimanager,
        .lease = p->node.lease,
        .abstains = p->node.abstains,
        .controller = p->pg.controller_up,
        .provider = p->pg.provider_up,
        .lacks_monitors = p->pg.active && p->pg.monitors < p->pg.monitors_wanted,
        .pair_active = proc_id_some(active),
        .mds = (enum mds_state)p->icm.state,
    };
    return whole_lack(t, s->members, id, &facts);
}

static bool is_whole(const struct cluster_status *s, const struct topology *t, struct proc_id id,
                     char *why)
{
    const struct cluster_status_proc *p = &s->procs[id.v - 1];
    const char *name = topology_name(t, id);

    switch (lack_of(s, t, id)) {
    case WHOLE_CALLMANAGER:
        return not_healthy(why, "the CallManager of %s is down", name);
    case WHOLE_CTIMANAGER:
        return not_healthy(why, "the CTI Manager of %s is down", name);
    case WHOLE_LEASE:
        if (topology_has_islands(t)) {
            return not_healthy(why, "%s is in an island without a quorum", name);
        }
        if (!proc_id_some(s->leader)) {
            return not_healthy(why, NO_LEADER);
        }
        return not_healthy(why, "%s has no lease", name);
    case WHOLE_LOG:
        return not_healthy(why, "%s has lost its disk, and does not vote yet", name);
    case WHOLE_CONTROLLER:
        return not_healthy(why, "%s has no path to the central controller", name);
    case WHOLE_PROVIDER:
        return not_healthy(why, "%s has no provider at its CTI Manager", name);
    case WHOLE_MONITORS:
        return not_healthy(why, "%s has %u of %u monitors", name, p->pg.monitors,
                           p->pg.monitors_wanted);
    case WHOLE_ACTIVE_SIDE:
        return not_healthy(why, "no side of PG pair %u is active", topology_proc_of(t, id)->pair);
    case WHOLE_PARTNER:
        return not_healthy(why, "%s is %s", name, mds_state_text((enum mds_state)p->icm.state));
    case WHOLE_NEEDS:
        return true;
    }
    UNREACHABLE("each need has its words");
}

static bool are_whole(const struct cluster_status *s, const struct topology *t, enum proc_kind kind,
                      char *why)
{
    PROC_SET_EACH (id, design_kind(t, kind)) {
        if (!is_whole(s, t, id, why)) {
            return false;
        }
    }
    return true;
}

static uint32_t agents_of_fleets(const struct topology *t)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < t->agents_n; i++) {
        const struct topology_agent *a = &t->agents[i];
        n += t->phones[a->phone.v - 1].sip_user == 0 && !topology_driven(t, a->id);
    }
    return n;
}

bool cluster_status_healthy(const struct cluster_status *s, const struct topology *t,
                            const struct cluster_status_homes *homes,
                            char ret_why[CLUSTER_STATUS_WHY_LEN])
{
    ret_why[0] = '\0';
    if (!processes_healthy(s, t, ret_why) || !is_one_cluster(s, t, ret_why) ||
        !are_whole(s, t, PROC_NODE, ret_why)) {
        return false;
    }
    if (!proc_id_some(s->leader)) {
        return not_healthy(ret_why, NO_LEADER);
    }
    if (!are_whole(s, t, PROC_PG, ret_why) || !are_whole(s, t, PROC_ICM, ret_why)) {
        return false;
    }

    if (s->phones_srst > 0) {
        return not_healthy(ret_why, "%u of %u phones are in SRST", s->phones_srst, s->phones);
    }

    const uint32_t idle = cluster_status_on_the_way(s, homes);
    if (idle > 0) {
        return not_healthy(ret_why, "%u idle %s of %u %s not registered%s", idle,
                           plural_of(idle, "phone or gateway", "phones and gateways"),
                           homes->total - homes->sip, plural_of(idle, "is", "are"),
                           s->fallback == FALLBACK_MANUAL ? "" : " at home");
    }

    const uint32_t agents = agents_of_fleets(t) + s->driven_logged_in;
    if (s->agents_logged_in < agents) {
        return not_healthy(ret_why, "%u of %u agents are logged in", s->agents_logged_in, agents);
    }
    return true;
}
