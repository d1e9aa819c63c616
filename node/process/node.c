#include "node/process/node.h"

#include "node/base/plant.h"
#include "node/base/proc_set.h"
#include "node/edge/sip/sip_preserved.h"
#include "node/edge/sip/sip_probe.h"
#include "node/process/node_op.h"
#include "node/replica/replica_members.h"
#include "node/role/callmanager/takeover.h"
#include "node/role/ctimanager/reach.h"

#include <stdio.h>
#include <string.h>

/* The top bits of a proposal's tag identify its proposer, so that on_result can route the result.
 * The bits below hold the proposer's own tag; the CallManager's is the widest. */
enum tag_owner { TAG_CALLMANAGER = 1, TAG_CTIMANAGER, TAG_ISLAND, TAG_OPERATOR };

#define TAG_SHIFT      CALLMANAGER_TAG_BITS
#define TAG_MASK       ((1ull << TAG_SHIFT) - 1)
#define POLLS_IN_A_ROW 4

static_assert(TAG_OPERATOR <= UINT64_MAX >> TAG_SHIFT, "every proposer fits above its tag");
static_assert(ISLAND_TAG_BITS <= TAG_SHIFT, "the tag of the island fits");

static bool has_islands(const struct node *n)
{
    return topology_has_islands(n->config.topology);
}

const struct registry *node_view(const struct node *n)
{
    return has_islands(n) ? &n->island.view : &n->registry;
}

static enum err propose(struct node *n, enum tag_owner owner, const struct msg_command *command,
                        uint64_t tag)
{
    ASSERT(tag <= TAG_MASK);
    n->again = true;
    tag |= (uint64_t)owner << TAG_SHIFT;

    if (has_islands(n) && (owner == TAG_CALLMANAGER || owner == TAG_CTIMANAGER)) {
        return island_propose(&n->island, command, tag);
    }
    return member_propose(&n->member, n->now, command, tag);
}

enum err node_propose(struct node *n, const struct msg_command *command, uint64_t tag)
{
    return propose(n, TAG_OPERATOR, command, tag);
}

static enum err callmanager_propose(void *context, struct instant,
                                    const struct msg_command *command, uint64_t tag)
{
    return propose(context, TAG_CALLMANAGER, command, tag);
}

static bool has_lease(void *context, struct instant now)
{
    const struct node *n = context;
    return member_has_lease(&n->member, now);
}

static bool callmanager_lease(void *context, struct instant now)
{
    return has_islands(context) || has_lease(context, now);
}

static bool sip_may_work(void *context, struct instant now)
{
    const struct node *n = context;
    return callmanager_serving(&n->callmanager) && callmanager_lease(context, now);
}

static void ctimanager_propose(void *context, const struct msg_command *command)
{
    err_ignore(propose(context, TAG_CTIMANAGER, command, 0), "it asks again after a while");
}

/* ---- Services ---- */

static void trace_service(struct node *n, enum event_kind kind, enum service service)
{
    struct event e = {.kind = kind, .value = (int64_t)n->services[service].incarnation.v};
    e.reason = n->spare ? REASON_NOT_MEMBER : REASON_NONE;
    e.value2 = kind == EVENT_SERVICE_START ? EVENT_SERVICE_REVISION : 0;
    snprintf(e.text, sizeof e.text, "%s", service_text(service));
    world_trace(n->config.world, &e);
}

/* Notify the CTI Manager when the local CallManager starts or stops serving. */
static void notify_ctimanager(struct node *n)
{
    bool serving = callmanager_serving(&n->callmanager);
    if (n->services[SERVICE_CTIMANAGER].up && serving != n->serving_reported) {
        n->serving_reported = serving;
        ctimanager_local_callmanager(&n->ctimanager, n->now, serving);
    }
}

bool node_service_start(struct node *n, enum service service)
{
    ASSERT(service == SERVICE_CALLMANAGER || service == SERVICE_CTIMANAGER);
    struct node_service *s = &n->services[service];
    if (s->up || s->starts + 1 == NODE_STARTS_MAX) {
        return false;
    }

    s->up = true;
    s->starts++;
    s->incarnation.v = n->config.incarnation.v * NODE_STARTS_MAX + s->starts;
    trace_service(n, EVENT_SERVICE_START, service);

    if (service == SERVICE_CALLMANAGER) {
        if (has_islands(n)) {
            island_start(&n->island, n->now, s->incarnation);
        }
        callmanager_start(&n->callmanager, n->now, s->incarnation);
        n->callmanager.calls_made =
            (uint64_t)n->config.call_series << 32 | node_calls_before(s->incarnation);
        sip_edge_start(&n->sip, n->now);
    } else {
        ctimanager_start(&n->ctimanager, n->now, s->incarnation);
        n->serving_reported = callmanager_serving(&n->callmanager);
        ctimanager_local_callmanager(&n->ctimanager, n->now, n->serving_reported);
    }

    member_service(&n->member, n->now, service, s->incarnation, true);
    n->again = true;
    return true;
}

bool node_service_end(struct node *n, enum service service, bool graceful)
{
    ASSERT(service == SERVICE_CALLMANAGER || service == SERVICE_CTIMANAGER);
    struct node_service *s = &n->services[service];
    if (!s->up) {
        return false;
    }

    if (service == SERVICE_CALLMANAGER && graceful) {
        sip_edge_stop(&n->sip, n->now);
    }

    s->up = false;
    trace_service(n, graceful ? EVENT_SERVICE_STOP : EVENT_SERVICE_CRASH, service);

    if (service == SERVICE_CALLMANAGER) {
        sip_edge_reset(&n->sip);
        callmanager_reset(&n->callmanager);
        if (has_islands(n)) {
            island_reset(&n->island);
        }
        notify_ctimanager(n);
    } else {
        if (graceful) {
            ctimanager_stop(&n->ctimanager);
        } else {
            ctimanager_reset(&n->ctimanager);
        }

        /* Unsubscribe on the CTI Manager's behalf: there is no link whose loss would do that. */
        n->out.kind = MSG_SDL_SUBSCRIBE;
        n->out.correlation = 0;
        n->out.sdl_subscribe = (struct msg_sdl_subscribe){.on = false};
        callmanager_message(&n->callmanager, n->now, LINK_LOCAL, n->config.self, &n->out);
    }

    member_service(&n->member, n->now, service, s->incarnation, false);
    n->again = true;
    return true;
}

/* A member runs the services that the topology gives it. A spare runs none, and traces a stop for
 * each, even if the service was not running. */
static void follow_membership(struct node *n)
{
    const struct topology_proc *p = topology_proc_of(n->config.topology, n->config.self);
    n->spare = member_is_spare(&n->member);

    for (enum service s = SERVICE_NONE + 1; s < SERVICE_COUNT; s++) {
        const bool configured = s == SERVICE_CALLMANAGER ? p->callmanager : p->ctimanager;
        if (!configured) {
            continue;
        }

        if (!n->spare) {
            node_service_start(n, s);
        } else if (!node_service_end(n, s, true)) {
            trace_service(n, EVENT_SERVICE_STOP, s);
        }
    }
}

/* A node that was removed and added again while it was away meets that removal as it catches up.
 * It must not stop its services for it. */
static bool has_new_membership(const struct node *n)
{
    const struct replica *r = member_replica(&n->member);
    if (replica_state(r) == RAFT_STATE_UNAVAILABLE || n->spare == member_is_spare(&n->member)) {
        return false;
    }
    return n->spare || !replica_members_may_be_past(r);
}

/* ---- Callbacks of the Raft member ---- */

static void on_result(void *context, struct instant now, uint64_t tag,
                      const struct msg_command_result *result, uint64_t index)
{
    struct node *n = context;
    enum tag_owner owner = (enum tag_owner)(tag >> TAG_SHIFT);
    if (owner == TAG_CALLMANAGER) {
        callmanager_result(&n->callmanager, now, tag & TAG_MASK, result);
    } else if (owner == TAG_ISLAND) {
        island_result(&n->island, now, tag & TAG_MASK, result);
    } else if (owner == TAG_OPERATOR) {
        node_op_result(n, tag & TAG_MASK, (enum reason)result->reason, index);
    }
}

/* What the services read (node_view) has changed. */
static void view_changed(struct node *n, struct instant now, const struct registry_change *change)
{
    struct device_id device = {0};
    if (change->kind == REGISTRY_CHANGE_DEVICE) {
        device = change->device;
        n->changed[device.v] = now;
    }

    callmanager_registry_changed(&n->callmanager, now, change);
    sip_edge_registry_changed(&n->sip, now, change);
    if (change->kind != REGISTRY_CHANGE_FORWARD && change->kind != REGISTRY_CHANGE_CONFIG &&
        n->services[SERVICE_CTIMANAGER].up) {
        notify_ctimanager(n);
        ctimanager_registry_changed(&n->ctimanager, now, device);
    }

    if (change->kind != REGISTRY_CHANGE_DEVICE) {
        node_op_check(n);
    }
}

static void on_changed(void *context, struct instant now, const struct registry_change *change)
{
    struct node *n = context;
    if (has_islands(n)) {
        island_replica_changed(&n->island, now, change);
        if (change->kind != REGISTRY_CHANGE_DEVICE) {
            node_op_check(n);
        } else if (!n->island.serving) {
            n->changed[change->device.v] = now;
        }
    } else {
        view_changed(n, now, change);
    }
}

static void on_read(void *context, struct instant, uint64_t tag, enum reason reason, uint64_t index)
{
    node_op_read(context, tag, reason, index);
}

/* ---- Callbacks of the island ---- */

static enum err on_island_propose(void *context, const struct msg_command *command, uint64_t tag)
{
    return propose(context, TAG_ISLAND, command, tag);
}

static void on_island_result(void *context, uint64_t tag, const struct msg_command_result *result)
{
    const struct node *n = context;
    on_result(context, n->now, tag, result, 0);
}

static void on_island_changed(void *context, const struct registry_change *change)
{
    struct node *n = context;
    view_changed(n, n->now, change);
}

/* ---- Polling ---- */

/* Trace the registry's hash once nothing was applied for a while, so that the judge of REG-4 can
 * compare the replicas even in a quiet cluster. */
static void trace_hash(struct node *n)
{
    uint64_t applied = registry_applied(&n->registry);
    if (applied != n->seen) {
        n->seen = applied;
        n->quiet_at = instant_add(n->now, duration_ms(NODE_QUIET_MS));
    } else if (applied != n->hashed && instant_reached(n->now, n->quiet_at)) {
        n->hashed = applied;
        n->quiet_at = INSTANT_NEVER;
        world_trace(n->config.world,
                    &(struct event){.kind = EVENT_STATE_HASH,
                                    .value = (int64_t)applied,
                                    .value2 = (int64_t)registry_hash(&n->registry)});
    }
}

/* Whether the node has lost the count of its starts. An earlier life with the same incarnation
 * shows in a batch that this life has not made. */
static bool is_outlived(const struct node *n)
{
    const struct incarnation own = n->config.incarnation;
    const struct registry_batch *last = &n->registry.batches[n->config.self.v - 1];
    return registry_node(&n->registry, n->config.self)->incarnation.v > own.v ||
           (incarnation_eq(last->incarnation, own) && last->seq > n->member.seq);
}

/* A node with a bad link keeps its SDL sessions, and so stays in the island's view. Only the
 * majority notices its silences, and devices must not leave a steady node for it. */
static void defer_fallbacks(struct node *n)
{
    PROC_SET_EACH (id, n->island.sessions) {
        if (!registry_service_up(&n->registry, id, SERVICE_CALLMANAGER)) {
            device_move_defer(&n->callmanager, n->now, id);
        }
    }
}

void node_poll(struct node *n, struct instant now)
{
    n->now = now;
    if (has_new_membership(n)) {
        follow_membership(n);
    }

    for (uint32_t i = 0; i < POLLS_IN_A_ROW; i++) {
        n->again = false;
        member_poll(&n->member, now);
        if (has_islands(n)) {
            island_poll(&n->island, now);
        }
        if (!n->again) {
            break;
        }
    }

    const struct member_standing *standing = &n->member.standing;
    takeover_standing(&n->callmanager, now, standing->stranded, standing->steady);
    member_withdraw(&n->member, n->callmanager.relieved);
    reach_standing(&n->ctimanager, now, standing->stranded);
    if (has_islands(n) && standing->steady) {
        defer_fallbacks(n);
    }

    if (n->transferring) {
        node_op_check(n);
    }
    trace_hash(n);

    enum err failure = replica_failure(member_replica(&n->member));
    if (failure != ERR_OK && n->failure == ERR_OK) {
        n->failure = failure;
        n->ended = true;
    }

    if (is_outlived(n)) {
        n->outlived = registry_node(&n->registry, n->config.self)->incarnation;
        n->ended = true;
    }
}

void node_peer_lost(struct node *n, struct instant now, struct proc_id peer)
{
    member_peer_lost(&n->member, now, peer);
}

/* ---- Entry points ---- */

/* Tell the judges why a term, an index or an epoch may not follow the last that they saw. */
static void trace_origin(const struct node_config *c)
{
    if (c->empty) {
        world_trace(c->world, &(struct event){.kind = EVENT_RAFT_EMPTY});
    }
    if (c->era.index != 0) {
        world_trace(c->world, &(struct event){.kind = EVENT_RAFT_ERA,
                                              .epoch = c->era.epoch,
                                              .value = (int64_t)c->era.index,
                                              .value2 = (int64_t)c->era.term});
    }
}

static void start(void *self, struct instant now)
{
    struct node *n = self;
    n->now = now;
    trace_origin(&n->config);

    n->config.world->listen(n->config.world->context, LINK_OPERATOR, true);
    n->failure = member_start(&n->member, now);
    if (n->failure != ERR_OK) {
        n->ended = true;
        return;
    }

    follow_membership(n);
    node_poll(n, now);
}

static void local_message(struct node *n, struct proc_id peer, const struct msg *msg)
{
    if (msg->kind == MSG_SDL_EVENT || msg->kind == MSG_SDL_REQUEST_RESULT ||
        msg->kind == MSG_SDL_SESSION) {
        if (n->services[SERVICE_CTIMANAGER].up) {
            ctimanager_message(&n->ctimanager, n->now, LINK_LOCAL, peer, msg);
        }
    } else {
        callmanager_message(&n->callmanager, n->now, LINK_LOCAL, peer, msg);
    }
}

static void message(void *self, struct instant now, enum link link, struct proc_id peer,
                    const struct msg *msg)
{
    struct node *n = self;
    n->now = now;

    if (link == LINK_STATION && proc_id_eq(peer, n->config.self) && sip_edge_takes(msg->kind)) {
        sip_edge_message(&n->sip, now, msg);
    } else if (link == LINK_SDL && msg->kind == MSG_SDL_DIALOG) {
        sip_preserved_take(n->sip_calls.preserved, now, &msg->sdl_dialog);
    } else if (link == LINK_SDL && sip_probe_takes(n->config.topology, n->config.self, msg)) {
        sip_probe_take(&n->sip, now, peer, &msg->station_fallback);
    } else if (link == LINK_SDL && has_islands(n) && island_takes(msg->kind)) {
        island_message(&n->island, now, peer, msg);
    } else if (link == LINK_STATION || link == LINK_SDL) {
        callmanager_message(&n->callmanager, now, link, peer, msg);
    } else if (link == LINK_MEMBER) {
        member_message(&n->member, now, peer, msg);
    } else if (link == LINK_JTAPI) {
        if (n->services[SERVICE_CTIMANAGER].up) {
            ctimanager_message(&n->ctimanager, now, link, peer, msg);
        }
    } else if (link == LINK_LOCAL) {
        local_message(n, peer, msg);
    } else if (link == LINK_OPERATOR) {
        node_op_message(n, peer, msg);
    }

    /* The turn's last poll makes one batch of all its registrations and forwards, and one
     * request of all its reads. */
    if (link != LINK_STATION && !node_op_is_batched(msg)) {
        node_poll(n, now);
    }
}

static void link_up(void *self, struct instant now, enum link link, struct proc_id peer)
{
    struct node *n = self;
    n->now = now;

    /* The claims go first, because the peer needs them to make sense of anything else. */
    if (link == LINK_SDL && has_islands(n)) {
        island_link_up(&n->island, now, peer);
    }
    if (link == LINK_SDL) {
        sip_preserved_link(n->sip_calls.preserved, peer, true);
    }

    if (link == LINK_STATION || link == LINK_SDL) {
        callmanager_link_up(&n->callmanager, now, link, peer);
    } else if (link == LINK_MEMBER) {
        member_link_up(&n->member, now, peer);
    } else if (link == LINK_JTAPI && n->services[SERVICE_CTIMANAGER].up) {
        ctimanager_link_up(&n->ctimanager, now, link, peer);
    }

    node_poll(n, now);
}

static void link_down(void *self, struct instant now, enum link link, struct proc_id peer,
                      enum reason reason)
{
    struct node *n = self;
    n->now = now;

    if (link == LINK_STATION || link == LINK_SDL) {
        callmanager_link_down(&n->callmanager, now, link, peer);
    } else if (link == LINK_MEMBER) {
        member_link_down(&n->member, now, peer);
    } else if (link == LINK_JTAPI && n->services[SERVICE_CTIMANAGER].up) {
        ctimanager_link_down(&n->ctimanager, now, link, peer, reason);
    }

    if (link == LINK_SDL && has_islands(n)) {
        island_link_down(&n->island, now, peer, reason == REASON_STALE_LINK);
    }
    if (link == LINK_SDL) {
        sip_preserved_link(n->sip_calls.preserved, peer, false);
    }

    node_poll(n, now);
}

static void wire_opened(void *self, struct instant now, const struct wire_path *path)
{
    struct node *n = self;
    sip_edge_opened(&n->sip, now, path);
}

static void wire_bytes(void *self, struct instant now, const struct wire_path *path,
                       const void *bytes, size_t length)
{
    struct node *n = self;
    sip_edge_bytes(&n->sip, now, path, bytes, length);
}

static void wire_closed(void *self, struct instant now, const struct wire_path *path)
{
    struct node *n = self;
    sip_edge_closed(&n->sip, now, path);
}

static struct instant deadline(const void *self)
{
    const struct node *n = self;
    struct instant next = instant_min(member_deadline(&n->member), n->again ? n->now : n->quiet_at);
    next = instant_min(next, callmanager_deadline(&n->callmanager));
    next = instant_min(next, island_deadline(&n->island));
    next = instant_min(next, sip_edge_deadline(&n->sip));
    if (n->services[SERVICE_CTIMANAGER].up) {
        next = instant_min(next, ctimanager_deadline(&n->ctimanager));
    }
    return instant_min(next, node_op_deadline(n));
}

static void tick(void *self, struct instant now)
{
    struct node *n = self;
    n->now = now;

    member_tick(&n->member, now);
    callmanager_tick(&n->callmanager, now);
    sip_edge_tick(&n->sip, now);
    if (n->services[SERVICE_CTIMANAGER].up &&
        instant_reached(now, ctimanager_deadline(&n->ctimanager))) {
        ctimanager_tick(&n->ctimanager, now);
    }

    node_op_check(n);
    node_poll(n, now);
}

/* All times of a node are monotonic. Only the planted bug follows the wall clock. */
static void wall(void *self, int64_t offset_us)
{
    struct node *n = self;
    if (PLANTED(WALL_LEASE)) {
        n->member.lease_until.us -= offset_us - n->config.wall_offset_us;
        n->config.wall_offset_us = offset_us;
    }
}

struct process node_entries(struct node *n)
{
    return (struct process){
        .self = n,
        .start = start,
        .wall = wall,
        .message = message,
        .link_up = link_up,
        .link_down = link_down,
        .deadline = deadline,
        .tick = tick,
        .wire = {wire_opened, wire_bytes, wire_closed},
    };
}

/* ---- Setup and shutdown ---- */

static void init_sip(struct node *n)
{
    const struct node_config *c = &n->config;
    struct sip_config sip = {.topology = c->topology,
                             .self = c->self,
                             .world = c->world,
                             .registry = node_view(n),
                             .node = n,
                             .may_work = sip_may_work,
                             .secrets = c->secrets,
                             .secret = c->sip_secret,
                             .hooks = sip_call_hooks_init(&n->sip_calls, &n->sip)};
    static_assert(sizeof sip.key == sizeof c->sip_key, "the edge takes the whole key");
    memcpy(sip.key, c->sip_key, sizeof sip.key);

    sip_edge_init(&n->sip, &sip);
}

enum err node_init(struct node *n, const struct node_config *config)
{
    ASSERT(topology_proc_of(config->topology, config->self) != NULL);
    ASSERT(topology_proc_of(config->topology, config->self)->kind == PROC_NODE);

    n->config = *config;
    n->quiet_at = INSTANT_NEVER;

    struct member_config m = {.self = config->self,
                              .incarnation = config->incarnation,
                              .topology = config->topology,
                              .world = config->world,
                              .registry = &n->registry,
                              .io = config->io,
                              .peers_n = config->peers_n,
                              .era = config->era,
                              .hooks = {n, on_result, on_changed, on_read}};
    memcpy(m.peers, config->peers, sizeof m.peers);

    if (has_islands(n)) {
        const struct island_hooks hooks = {n, on_island_propose, has_lease, on_island_result,
                                           on_island_changed};
        island_init(&n->island, config->topology, config->self, config->world, &n->registry,
                    &hooks);
    }

    const struct ctimanager_raft cti = {n, ctimanager_propose};
    TRY(ctimanager_init(&n->ctimanager, config->topology, config->self, config->world, node_view(n),
                        &cti));

    enum err err = member_init(&n->member, &m);
    if (err != ERR_OK) {
        ctimanager_deinit(&n->ctimanager);
        return err;
    }

    const struct callmanager_raft raft = {n, callmanager_propose, callmanager_lease};
    callmanager_init(&n->callmanager, config->topology, config->self, config->world, node_view(n),
                     &raft);
    init_sip(n);
    return ERR_OK;
}

void node_deinit(struct node *n)
{
    sip_edge_deinit(&n->sip);
    sip_call_hooks_deinit(&n->sip_calls);
    ctimanager_deinit(&n->ctimanager);
}

void node_stop(struct node *n, struct instant now)
{
    n->now = now;
    node_service_end(n, SERVICE_CTIMANAGER, true);
    node_service_end(n, SERVICE_CALLMANAGER, true);
    member_close(&n->member);
}

bool node_closed(const struct node *n)
{
    return member_closed(&n->member);
}
