#include "cluster/judge/status/replay.h"

#include "cluster/judge/check/history/island_claims.h"
#include "cluster/judge/figures/site_procs.h"
#include "cluster/judge/figures/site_service.h"
#include "cluster/judge/status/replay_legs.h"
#include "cluster/judge/status/replay_registry.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <stdlib.h>
#include <string.h>

struct replay {
    const struct history *history;
    const struct topology *topology;
    const struct wall *wall;
    struct replay_registry registry;
    /* The state at the current moment. */
    int64_t at_us;
    size_t next; /* the index of the history's first event after it */
    struct site_state site;
    struct replay_legs legs;
    struct cluster_status cluster_status;
};

const enum event_kind replay_foreseen_kinds[] = {EVENT_OWNER_CHANGED, EVENT_NONE};

void replay_new(const struct history *history, const struct wall *wall, struct replay **ret_replay)
{
    struct replay *r = memory_new(1, sizeof *r);

    r->history = history;
    r->topology = history->topology;
    r->wall = wall;
    site_state_init(&r->site, r->topology);
    replay_legs_init(&r->legs, history);
    replay_registry_init(&r->registry, history->devices_n);
    for (size_t i = 0; i < history->events_n; i++) {
        replay_registry_take(&r->registry, &history->events[i]);
    }

    *ret_replay = r;
}

void replay_free(struct replay **replay)
{
    struct replay *r = *replay;
    if (r == NULL) {
        return;
    }

    replay_legs_deinit(&r->legs);
    replay_registry_deinit(&r->registry);
    site_state_deinit(&r->site);
    free(r);
    *replay = NULL;
}

static void apply_event(struct replay *r, const struct event *e)
{
    site_state_take(&r->site, e);

    const bool stops = e->kind == EVENT_SERVICE_CRASH || e->kind == EVENT_SERVICE_STOP;
    if (e->kind == EVENT_PROCESS_START ||
        (stops && fault_service(e->text) == SERVICE_CALLMANAGER)) {
        replay_legs_lost(&r->legs, e->proc);
    }
    replay_legs_take(&r->legs, e);
}

/* -- The cluster status. -- */

/* The rows that a running node gives: its own, and as the leader those of its followers. */
static void fill_logs(const struct site_state *site, struct proc_id proc,
                      struct msg_op_node_status *n)
{
    const struct site_raft *own = &site->procs[proc.v].raft;
    if (own->stored < 0) {
        return;
    }

    n->last = max(n->last, (uint64_t)own->stored);
    n->followers[n->followers_n++] =
        (struct msg_op_follower){.node = proc, .match = (uint64_t)own->stored};
    if (own->state != RAFT_STATE_LEADER || !site->logs_followers) {
        return;
    }

    PROC_SET_EACH (id, design_kind(site->topology, PROC_NODE) & ~proc_set_of(proc)) {
        const struct site_raft *theirs = &site->procs[id.v].raft;
        if (members_of(site->members, id) != MEMBERSHIP_SPARE) {
            n->followers[n->followers_n++] = (struct msg_op_follower){
                .node = id, .progress = theirs->progress, .match = (uint64_t)theirs->confirmed};
        }
    }
}

static void fill_node(const struct replay *r, struct proc_id proc, struct msg_op_node_status *n)
{
    const struct site_raft *raft = &r->site.procs[proc.v].raft;
    const struct site_life *life = &r->site.procs[proc.v].life;

    n->raft = raft->state;
    n->term = (uint64_t)raft->term;
    n->commit = n->applied = n->last = (uint64_t)raft->applied;
    fill_logs(&r->site, proc, n);
    n->snapshot = (uint64_t)raft->snapshot;
    n->voters = raft->members.voters;
    n->standbys = raft->members.standbys;
    if (raft->hash_index == raft->applied) {
        n->hash = (uint64_t)raft->hash;
    }
    n->callmanager = life->callmanager;
    n->ctimanager = life->ctimanager;
    n->lease = life->lease;
    n->abstains = life->abstains;
    static_assert(sizeof n->fallback == sizeof life->fallback, "the whole setting is copied");
    memcpy(n->fallback, life->fallback, sizeof n->fallback);

    n->devices = topology_devices(r->topology);
    for (uint32_t v = 1; v <= n->devices; v++) {
        const struct replay_change *c =
            replay_registry_at(&r->registry, (struct device_id){v}, n->applied);
        struct device_info info;
        if (c == NULL || c->state != DEVICE_STATE_REGISTERED ||
            !topology_device(r->topology, c->device, &info)) {
            continue;
        }

        n->registered++;
        bool served = n->callmanager && proc_id_eq(c->node, proc);
        if (served) {
            n->phones += info.kind == DEVICE_KIND_PHONE;
            n->gateways += info.kind == DEVICE_KIND_GATEWAY;
            n->route_points += info.kind == DEVICE_KIND_ROUTE_POINT;
        }
    }
}

static void fill_pg(const struct replay *r, struct proc_id proc, struct msg_op_pg_status *g)
{
    const struct topology *t = r->topology;
    const struct site_life *life = &r->site.procs[proc.v].life;
    const uint32_t pair = t->procs[proc.v - 1].pair;

    g->active = life->active;
    g->epoch = r->site.procs[proc.v].pg_epoch;
    g->provider_up = life->provider;
    g->controller_up = site_procs_is_linked(life, design_kind(t, PROC_ICM));
    g->peer_up = site_procs_is_linked(life, design_pair(t, pair));
    g->monitors = life->monitors;

    for (uint32_t i = 0; i < t->dialled_n; i++) {
        g->monitors_wanted += t->dialled[i].pair == pair;
    }

    struct agent_info info;
    for (uint32_t i = 0; topology_agent(t, i, &info); i++) {
        const enum agent_state state = r->site.devices[info.device.v].agent.state;
        if (info.pair == pair) {
            g->monitors_wanted++;
            g->agents_logged_in += state != AGENT_STATE_LOGGED_OFF;
            g->agents_ready += state == AGENT_STATE_READY;
        }
    }
}

static void fill_icm(const struct replay *r, struct proc_id proc, struct msg_op_icm_status *m)
{
    const struct site_proc *p = &r->site.procs[proc.v];
    m->state = p->life.mds;
    m->active_pg = r->site.granted;
    m->epoch = r->site.procs[r->site.granted.v].pg_epoch;
    m->tcd_rows = p->tcd_rows;
    m->queued = replay_legs_queued(&r->legs);
    m->routed = p->routed;
}

static void fill_fleet(struct replay *r, struct proc_id proc, struct msg_op_fleet_status *f)
{
    for (uint32_t v = 1; v <= r->site.devices_n; v++) {
        const struct site_device *d = &r->site.devices[v];
        const bool own = proc_id_eq(d->fleet, proc);
        if (own && d->kind == SITE_PHONES) {
            f->phones++;
            f->phones_registered += proc_id_some(d->node);
            f->phones_srst += d->srst;
        } else if (own) {
            f->gateways++;
            f->gateways_registered += proc_id_some(d->node);
        }

        if (proc_id_eq(d->agent.fleet, proc)) {
            const bool logged_in = site_service_is_logged_in(&r->site, (struct device_id){v});
            f->agents++;
            f->agents_logged_in += logged_in;
            f->agents_ready += logged_in && d->agent.state == AGENT_STATE_READY;
        }
    }

    replay_legs_count(&r->legs, proc, f);
}

/* Whether the process logs nothing more in its present life. */
static bool stays_silent(const struct replay *r, struct proc_id proc)
{
    const struct history *h = r->history;
    for (size_t i = r->next; i < h->events_n; i++) {
        if (proc_id_eq(h->events[i].proc, proc)) {
            return h->events[i].kind == EVENT_PROCESS_START;
        }
    }
    return true;
}

/* A process that has lost all its links may be dead or only cut off. Unlike the reducer, a replay
 * can look ahead: the process is dead if no fault targets it and it logs nothing more. */
static enum cluster_status_state state_of(const struct replay *r, struct proc_id proc)
{
    const struct site_proc *p = &r->site.procs[proc.v];
    if (p->status == SITE_HUNG) {
        return CLUSTER_STATUS_HUNG;
    }

    bool died = p->life.abandoned;
    for (uint32_t i = 0; i < r->site.faults_n; i++) {
        const struct site_fault *f = &r->site.faults[i];
        died = died && !proc_set_has(f->parts[0] | f->parts[1], proc);
    }

    died = died && stays_silent(r, proc);
    return p->life.runs && !died ? CLUSTER_STATUS_UP : CLUSTER_STATUS_DOWN;
}

static void fill(struct replay *r, struct proc_id proc)
{
    struct cluster_status_proc *p = &r->cluster_status.procs[proc.v - 1];
    switch (r->topology->procs[proc.v - 1].kind) {
    case PROC_NODE:
        fill_node(r, proc, &p->node);
        return;
    case PROC_PG:
        fill_pg(r, proc, &p->pg);
        return;
    case PROC_ICM:
        fill_icm(r, proc, &p->icm);
        return;
    case PROC_FLEET:
        fill_fleet(r, proc, &p->fleet);
        return;
    case PROC_NONE:
    case PROC_RECORDER:
    case PROC_DESKTOP:
    case PROC_ADMIN:
        return;
    }
    UNREACHABLE("every kind is listed");
}

/* An entry that any node has applied is committed, so raise the leader's commit index to it. */
static void raise_commit(struct cluster_status *s, uint32_t procs_n)
{
    uint64_t highest = 0;
    for (uint32_t i = 0; i < procs_n; i++) {
        highest = max(highest, s->procs[i].node.applied);
    }
    for (uint32_t i = 0; i < procs_n; i++) {
        if (s->procs[i].node.raft == RAFT_STATE_LEADER) {
            s->procs[i].node.commit = highest;
        }
    }
}

static bool has_indexes(const struct site_state *site)
{
    PROC_SET_EACH (id, design_kind(site->topology, PROC_NODE)) {
        if (site->procs[id.v].raft.stored >= 0) {
            return true;
        }
    }
    return false;
}

void replay_take(struct replay *r, const struct history *batch)
{
    r->legs.history = batch;
    for (size_t i = 0; i < batch->events_n; i++) {
        replay_registry_take(&r->registry, &batch->events[i]);
        apply_event(r, &batch->events[i]);
    }
    r->legs.history = r->history;
}

void replay_foresee(void *replay, const struct event *e)
{
    struct replay *r = replay;
    replay_registry_take(&r->registry, e);
}

void replay_show(struct replay *r, int64_t at_us, struct cluster_status *ret_status)
{
    r->at_us = at_us;
    r->next = history_from(r->history, at_us + 1);

    r->cluster_status = (struct cluster_status){.recorded = true,
                                                .no_indexes = !has_indexes(&r->site),
                                                .at_us = at_us,
                                                .wall_us = at_us + wall_offset(r->wall, at_us)};
    for (uint16_t v = 1; v <= r->topology->procs_n; v++) {
        struct cluster_status_proc *p = &r->cluster_status.procs[v - 1];
        p->state = state_of(r, (struct proc_id){v});
        if (p->state != CLUSTER_STATUS_DOWN) {
            p->pid = r->site.procs[v].life.pid;
        }
        if (p->state == CLUSTER_STATUS_UP) {
            fill(r, (struct proc_id){v});
        }
    }

    raise_commit(&r->cluster_status, r->topology->procs_n);
    cluster_status_total(r->topology, &r->cluster_status);
    if (r->topology->cti.drives_n > 0) {
        struct msg_op_agent *agents = NULL;
        uint32_t n = 0;
        replay_agents(r, &agents, &n);
        cluster_status_add_driven(r->topology, agents, n, &r->cluster_status);
        free(agents);
    }
    *ret_status = r->cluster_status;
}

void replay_return(struct replay *r, const struct site_state *site, const struct replay_legs *legs)
{
    site_state_copy(&r->site, site);
    replay_legs_copy(&r->legs, legs);
}

const struct replay_legs *replay_open_legs(const struct replay *r)
{
    return &r->legs;
}

const struct site_state *replay_site(const struct replay *r)
{
    return &r->site;
}

/* -- Lists. -- */

static bool node_is_up(const struct replay *r, struct proc_id node)
{
    return node.v >= 1 && node.v <= r->topology->procs_n &&
           r->topology->procs[node.v - 1].kind == PROC_NODE &&
           r->cluster_status.procs[node.v - 1].state == CLUSTER_STATUS_UP;
}

/* The claim to a device that `node` knows at the current moment, and that counts; or NULL. */
static const struct history_claim *claim_seen(const struct replay *r, struct proc_id node,
                                              struct device_id device)
{
    const struct history *h = r->history;
    const struct history_span span = h->claims_of[device.v];
    const struct history_claim *best = NULL;

    for (uint32_t i = 0; i < span.n; i++) {
        const struct history_claim *c = &h->claims[span.first + i];
        if (c->from <= r->at_us && r->at_us < c->until &&
            !island_claims_apart(h, node, c->node, r->at_us, r->at_us) &&
            (best == NULL || c->counter > best->counter)) {
            best = c;
        }
    }
    return best;
}

/* Turn a row of the registry into that of the node's island, as the running node does. */
static void show_island(const struct replay *r, struct proc_id node, struct msg_op_device *row)
{
    const struct history_claim *claim = claim_seen(r, node, row->device);
    if (claim == NULL) {
        if (proc_id_some(row->node)) {
            row->node = (struct proc_id){0};
            row->state = DEVICE_STATE_UNREGISTERED;
        }
        return;
    }

    const bool newer =
        claim->provisional && claim->from > row->since_us && row->kind != DEVICE_KIND_ROUTE_POINT;
    row->provisional = newer || !proc_id_eq(claim->node, row->node);
    if (row->provisional) {
        row->node = claim->node;
        row->since_us = claim->from;
        row->state = DEVICE_STATE_REGISTERED;
    }
}

enum err replay_devices(const struct replay *r, struct proc_id node,
                        struct msg_op_device **ret_rows, uint32_t *ret_n, uint64_t *ret_index)
{
    if (!node_is_up(r, node)) {
        return ERR_STATE;
    }

    const uint64_t index = (uint64_t)r->site.procs[node.v].raft.applied;
    const uint32_t n = topology_devices(r->topology);
    struct msg_op_device *rows = memory_new((size_t)n + 1, sizeof rows[0]);

    for (uint32_t v = 1; v <= n; v++) {
        const struct replay_change *c =
            replay_registry_at(&r->registry, (struct device_id){v}, index);
        struct device_info info = {0};
        struct msg_op_device *row = &rows[v - 1];
        bool known = topology_device(r->topology, (struct device_id){v}, &info);
        ASSERT(known);
        *row = (struct msg_op_device){.device = {v}, .kind = info.kind};
        if (c != NULL) {
            row->node = c->node;
            row->epoch = c->epoch;
            row->state = c->state;
            row->since_us = c->at_us;
        }
        if (topology_has_islands(r->topology) && r->site.procs[node.v].life.callmanager) {
            show_island(r, node, row);
        }
    }

    *ret_rows = rows;
    *ret_n = n;
    *ret_index = index;
    return ERR_OK;
}

/* The leg of a SIP device logs no media, and so does not name its peer. */
static struct device_id other_in_call(const struct replay_leg *legs, size_t n,
                                      const struct replay_leg *leg)
{
    for (const struct replay_leg *other = legs; other < legs + n; other++) {
        if (other != leg && call_id_eq(other->call, leg->call)) {
            return other->device;
        }
    }
    return (struct device_id){0};
}

void replay_calls(struct replay *r, struct msg_op_call **ret_rows, uint32_t *ret_n)
{
    size_t legs_n = 0;
    const struct replay_leg *legs = replay_legs_sorted(&r->legs, &legs_n);
    struct msg_op_call *rows = memory_new(legs_n + 1, sizeof rows[0]);
    uint32_t n = 0;

    for (size_t i = 0; i < legs_n; i++) {
        if (r->cluster_status.procs[legs[i].holder.v - 1].state != CLUSTER_STATUS_UP) {
            continue;
        }

        rows[n] = (struct msg_op_call){.call = legs[i].call,
                                       .device = legs[i].device,
                                       .other = legs[i].other,
                                       .state = legs[i].state,
                                       .for_us = r->at_us - legs[i].begin_us,
                                       .preserved = legs[i].preserved};
        if (!device_id_some(legs[i].other) &&
            history_kind(r->history, legs[i].holder) == PROC_NODE) {
            rows[n].other = other_in_call(legs, legs_n, &legs[i]);
        }
        memcpy(rows[n].from, legs[i].from, sizeof rows[n].from);
        memcpy(rows[n].to, legs[i].to, sizeof rows[n].to);
        n++;
    }

    *ret_rows = rows;
    *ret_n = n;
}

void replay_agents(const struct replay *r, struct msg_op_agent **ret_rows, uint32_t *ret_n)
{
    struct msg_op_agent *rows = memory_new((size_t)r->site.count[SITE_AGENTS] + 1, sizeof rows[0]);

    uint32_t n = 0;
    struct agent_info info;
    for (uint32_t i = 0; topology_agent(r->topology, i, &info); i++) {
        const struct site_device *phone = &r->site.devices[info.device.v];
        const struct site_agent *a = &phone->agent;
        if (!proc_id_some(cluster_status_active(&r->cluster_status, r->topology, info.pair))) {
            continue;
        }

        rows[n++] = (struct msg_op_agent){.agent = info.id,
                                          .state = a->state,
                                          .device = info.device,
                                          .skill = r->topology->skills[info.skill].number,
                                          .for_us = a->since_us != 0 ? r->at_us - a->since_us : 0,
                                          .reason_code = a->reason_code,
                                          .in_service = proc_id_some(phone->node)};
    }

    *ret_rows = rows;
    *ret_n = n;
}

static void add_islands(const struct replay *r, const struct cluster_status *s,
                        struct msg_op_device *rows, uint32_t n)
{
    for (struct proc_id node = {1}; node.v <= r->topology->procs_n; node.v++) {
        struct msg_op_device *theirs = NULL;
        uint32_t theirs_n = 0;
        uint64_t index = 0;
        if (cluster_status_may_add(s, r->topology, node, rows, n) &&
            replay_devices(r, node, &theirs, &theirs_n, &index) == ERR_OK) {
            cluster_status_add_island(rows, theirs, n, node);
        }
        free(theirs);
    }
}

/* Without a quorum the registry keeps a dead owner. As for a running cluster, a registration counts
 * only while the device knows of one. */
static void drop_unacknowledged(const struct replay *r, struct msg_op_device *rows, uint32_t n)
{
    for (struct msg_op_device *row = rows; row < rows + n; row++) {
        const struct site_device *d = &r->site.devices[row->device.v];
        const bool answers = proc_id_some(d->fleet) &&
                             r->cluster_status.procs[d->fleet.v - 1].state == CLUSTER_STATUS_UP;
        if (answers && row->state == DEVICE_STATE_REGISTERED && !proc_id_some(d->node)) {
            row->state = d->preserved ? DEVICE_STATE_IN_CALL : DEVICE_STATE_UNREGISTERED;
        }
    }
}

enum err replay_homes(struct replay *r, const struct cluster_status *cluster_status,
                      struct cluster_status_homes *ret_homes)
{
    cluster_status_no_homes(r->topology, ret_homes);
    struct proc_id node = cluster_status_node(cluster_status, r->topology);
    if (!proc_id_some(node)) {
        return ERR_OK;
    }

    struct msg_op_device *rows = NULL;
    uint32_t n = 0;
    uint64_t index = 0;
    TRY(replay_devices(r, node, &rows, &n, &index));
    add_islands(r, cluster_status, rows, n);
    drop_unacknowledged(r, rows, n);

    bool *busy = memory_new(DEVICES_MAX + 1, sizeof *busy);
    for (size_t i = 0; i < r->legs.legs_n; i++) {
        busy[r->legs.legs[i].device.v] = true;
    }

    cluster_status_count_homes(cluster_status, r->topology, rows, n, index, busy, ret_homes);
    if (r->topology->sip_n > 0) {
        struct msg_op_call *legs = NULL;
        replay_calls(r, &legs, &n);
        cluster_status_count_sip_calls(r->topology, legs, n, ret_homes);
        free(legs);
    }

    free(busy);
    free(rows);
    return ERR_OK;
}
