#include "node/role/callmanager/device.h"

#include "node/base/minmax.h"
#include "node/base/plant.h"
#include "node/role/callmanager/callmanager.h"
#include "node/role/callmanager/device_talk.h"

/* The tag of a proposal holds its kind (4 bits), the low bits of the incarnation (16), the device
 * (24) and the low bits of the counter (16). */
enum tag_kind { TAG_OTHER = 1, TAG_REGISTER };

#define TAG_KIND_SHIFT        56
#define TAG_INCARNATION_SHIFT 40
#define TAG_DEVICE_SHIFT      16
#define FULL_RETRY_MS         100
#define SECOND_US             1000000

static_assert(TAG_KIND_SHIFT + 4 <= CALLMANAGER_TAG_BITS, "the fields fit into a tag");

static uint64_t tag_of(const struct callmanager *cm, enum tag_kind kind, struct device_id device,
                       uint64_t counter)
{
    return ((uint64_t)kind << TAG_KIND_SHIFT) |
           ((cm->incarnation.v & 0xffff) << TAG_INCARNATION_SHIFT) |
           ((uint64_t)device.v << TAG_DEVICE_SHIFT) | (counter & 0xffff);
}

static enum err propose(struct callmanager *cm, enum tag_kind kind, const struct msg_command *c)
{
    return cm->raft.propose(cm->raft.context, cm->now, c, tag_of(cm, kind, c->device, c->counter));
}

bool device_exists(const struct callmanager *cm, struct device_id device)
{
    return device_id_some(device) && device.v <= cm->devices_n;
}

/* Returns the phone or gateway with this id; NULL for a route point or an unknown id. */
static struct device *find(struct callmanager *cm, struct device_id id)
{
    if (!device_exists(cm, id) || cm->devices[id.v].kind == DEVICE_KIND_ROUTE_POINT) {
        return NULL;
    }
    return &cm->devices[id.v];
}

static void send_reset(struct callmanager *cm, struct proc_id peer, struct device_id device,
                       uint32_t epoch, enum reason reason)
{
    struct msg *m = callmanager_out(cm, MSG_STATION_RESET, device.v);
    m->station_reset =
        (struct msg_station_reset){.device = device, .epoch = epoch, .reason = reason};
    world_send(cm->world, LINK_STATION, peer, m);
}

static void refuse(struct callmanager *cm, struct proc_id peer,
                   const struct msg_station_register *r, enum reason reason, int64_t retry_ms)
{
    struct msg *m = callmanager_out(cm, MSG_STATION_REFUSED, r->device.v);
    m->station_refused = (struct msg_station_refused){.device = r->device,
                                                      .counter = r->counter,
                                                      .reason = reason,
                                                      .retry_ms = (uint32_t)retry_ms};
    world_send(cm->world, LINK_STATION, peer, m);
}

static void acknowledge(struct callmanager *cm, struct device_id device)
{
    const struct device *d = &cm->devices[device.v];
    struct msg *m = callmanager_out(cm, MSG_STATION_REGISTERED, device.v);
    m->station_registered =
        (struct msg_station_registered){.device = device, .counter = d->counter, .epoch = d->epoch};
    world_send(cm->world, LINK_STATION, d->peer, m);
}

/* ---- Ending a session ---- */

/* This node no longer serves the device: remove its legs from their calls. */
static void drop_legs(struct callmanager *cm, struct device_id device, enum reason reason)
{
    for (uint32_t i = cm->devices[device.v].parties, next; i != 0; i = next) {
        struct party *p = party_at(cm, i);
        next = p->next;
        if (!proc_id_eq(p->server, cm->self)) {
            continue;
        }

        party_publish(cm, p, DEVICE_EVENT_DISCONNECTED, reason, (struct call_id){0});
        if (!proc_id_eq(p->owner, cm->self)) {
            /* To the other party, a device that has moved away is unregistered. */
            mesh_gone(cm, p->owner, p->call, p->device,
                      reason == REASON_NOT_OWNER ? REASON_UNREGISTERED : reason);
            party_drop(cm, p);
            continue;
        }

        call_party_gone(cm, call_find(cm, p->call), p, reason);
        next = cm->devices[device.v].parties; /* that may have removed other legs: start over */
    }
}

static void release(struct callmanager *cm, struct device_id device, uint32_t epoch)
{
    struct device *d = &cm->devices[device.v];
    d->orphan = epoch;
    d->last_seen = cm->now;

    /* If the proposal queue is full, the registry still shows the device as ours. */
    struct msg_command c = {
        .kind = COMMAND_RELEASE, .device = device, .node = cm->self, .epoch = epoch};
    err_ignore(propose(cm, TAG_OTHER, &c), "device_scan retries while the device is an orphan");
}

static void end_session(struct callmanager *cm, struct device_id device, enum reason reason)
{
    struct device *d = &cm->devices[device.v];
    drop_legs(cm, device, reason);
    d->epoch = 0;
    device_move_end(cm, device);
}

/* ---- Registration ---- */

/* The rate limit for registrations. Each device is assigned a time, 1 s / rate after the previous
 * device's; times left unused in the last second are available at once. Returns true if the
 * device's time has come, and otherwise sets the delay for its retry.
 *
 * The delay is capped, because this node may stop serving during a long wait. A device that retries
 * early keeps its assigned time. */
static bool claim_turn(struct callmanager *cm, struct device *d, int64_t *ret_retry_ms)
{
    int64_t interval = SECOND_US / (int64_t)cm->topology->timers.registrations_per_s;
    if (d->turn.us == 0 || instant_since(cm->now, d->turn).us > DEVICE_ASK_MS_MAX * 1000LL) {
        int64_t earliest = cm->now.us - SECOND_US + interval;
        d->turn.us = max(cm->next_turn.us, earliest);
        cm->next_turn.us = d->turn.us + interval;
    }

    if (instant_reached(cm->now, d->turn)) {
        return true;
    }

    int64_t ms = instant_since(d->turn, cm->now).us / 1000 + 1;
    *ret_retry_ms = min(ms, DEVICE_ASK_MS_MAX);
    return false;
}

/* The process that speaks for a device: its fleet, or for a SIP device this node's own edge. */
static struct proc_id speaker_of(const struct callmanager *cm, const struct device_info *info)
{
    return info->sip ? cm->self : info->fleet;
}

/* Returns NONE if `peer` speaks for the device and this node is in its CallManager group. */
static enum reason check_placement(const struct callmanager *cm, struct proc_id peer,
                                   struct device_id device)
{
    struct device_info info;
    if (!topology_device_place(cm->topology, device, &info) ||
        info.kind == DEVICE_KIND_ROUTE_POINT || !proc_id_eq(speaker_of(cm, &info), peer)) {
        return REASON_UNKNOWN_DEVICE;
    }

    bool in_group = topology_rank(cm->topology, info.group, cm->self) < GROUP_MEMBERS_MAX;
    return in_group ? REASON_NONE : REASON_BAD_REQUEST;
}

static void begin_session(struct callmanager *cm, struct device_id device, uint32_t epoch)
{
    struct device *d = &cm->devices[device.v];
    if (d->epoch != 0) {
        /* A device that registers again has dropped the calls of its old session. */
        end_session(cm, device, REASON_OUT_OF_SERVICE);
    }

    d->epoch = epoch;
    d->counter = d->pending;
    d->pending = 0;
    d->orphan = 0;
    d->preserved = 0;
    d->last_seen = cm->now;

    callmanager_trace(cm, &(struct event){.kind = EVENT_REGISTER_ACKED,
                                          .device = device,
                                          .epoch = epoch,
                                          .peer = d->peer,
                                          .value = (int64_t)d->counter});
    acknowledge(cm, device);
    device_talk_review(cm, device);
}

/* Queue a registration until it can be proposed. The queue is linked through the devices (four
 * bytes each), so it cannot overflow; refusing instead would cause retries that slow a busy node
 * further. Other registry commands bypass this queue. */
static void enqueue(struct callmanager *cm, uint32_t v)
{
    if (cm->devices[v].queue_next != 0) {
        return;
    }

    if (cm->queue_first == 0) {
        cm->queue_first = v;
    } else {
        cm->devices[cm->queue_last].queue_next = v;
    }
    cm->devices[v].queue_next = v;
    cm->queue_last = v;
}

static void propose_queued(struct callmanager *cm)
{
    while (cm->queue_first != 0 && cm->proposed_n < DEVICE_PROPOSED_MAX) {
        struct device *d = &cm->devices[cm->queue_first];
        const struct msg_command c = {.kind = COMMAND_REGISTER,
                                      .device = {cm->queue_first},
                                      .node = cm->self,
                                      .incarnation = cm->incarnation,
                                      .counter = d->pending};

        cm->queue_first = d->queue_next != c.device.v ? d->queue_next : 0;
        d->queue_next = 0;
        if (d->pending == 0) {
            continue; /* the registration was cancelled while it was queued */
        }

        const bool works = callmanager_may_work(cm);
        if (works && propose(cm, TAG_REGISTER, &c) == ERR_OK) {
            cm->proposed_n++;
            continue;
        }

        const struct msg_station_register request = {.device = c.device, .counter = c.counter};
        d->pending = 0;
        if (works) {
            /* Too many proposals are pending at this node. */
            refuse(cm, d->peer, &request, REASON_THROTTLED, FULL_RETRY_MS);
        } else {
            refuse(cm, d->peer, &request, REASON_NO_QUORUM, 0);
        }
        device_registry_changed(cm, c.device);
    }
}

void device_register(struct callmanager *cm, struct proc_id peer,
                     const struct msg_station_register *m)
{
    enum reason reason = check_placement(cm, peer, m->device);
    if (reason == REASON_NONE && m->counter == 0) {
        reason = REASON_BAD_REQUEST;
    }
    if (reason == REASON_NONE && !callmanager_may_work(cm)) {
        reason = REASON_NO_QUORUM;
    }
    if (reason != REASON_NONE) {
        refuse(cm, peer, m, reason, 0);
        return;
    }

    struct device *d = find(cm, m->device);
    ASSERT(d != NULL);
    if (d->epoch != 0 && d->counter == m->counter && proc_id_eq(d->peer, peer)) {
        /* A duplicate of the current registration: repeat the answer. */
        d->last_seen = cm->now;
        acknowledge(cm, m->device);
        return;
    }
    if (d->pending == m->counter) {
        return; /* a duplicate of the pending registration */
    }
    if (m->counter < d->pending || m->counter < d->counter) {
        refuse(cm, peer, m, REASON_OLD_COUNTER, 0);
        return;
    }

    int64_t retry_ms = 0;
    if (!claim_turn(cm, d, &retry_ms)) {
        refuse(cm, peer, m, REASON_THROTTLED, retry_ms);
        return;
    }

    d->pending = m->counter;
    d->turn.us = 0;
    if (d->epoch == 0) {
        d->peer = peer;
    }
    enqueue(cm, m->device.v);
    propose_queued(cm);

    if (PLANTED(ACK_EARLY)) {
        begin_session(cm, m->device, registry_device(cm->registry, m->device)->epoch + 1);
    }
}

void device_result(struct callmanager *cm, uint64_t tag, const struct msg_command_result *result)
{
    enum tag_kind kind = (enum tag_kind)(tag >> TAG_KIND_SHIFT);
    struct device_id device = {(uint32_t)(tag >> TAG_DEVICE_SHIFT) & 0xffffffu};
    uint64_t incarnation = (tag >> TAG_INCARNATION_SHIFT) & 0xffff;
    struct device *d = find(cm, device);
    if (kind != TAG_REGISTER || d == NULL || incarnation != (cm->incarnation.v & 0xffff)) {
        return;
    }

    if (cm->proposed_n > 0) {
        cm->proposed_n--;
    }
    propose_queued(cm);

    if (d->pending == 0 || (d->pending & 0xffff) != (tag & 0xffff)) {
        /* The registration was cancelled or superseded while its proposal was in flight. */
        device_registry_changed(cm, device);
        return;
    }

    struct device_info info;
    bool known = topology_device_place(cm->topology, device, &info);
    ASSERT(known);
    if (result->reason == REASON_NONE &&
        registry_owns(cm->registry, device, cm->self, cm->incarnation, result->epoch)) {
        d->peer = speaker_of(cm, &info);
        begin_session(cm, device, result->epoch);
        return;
    }

    /* If the command succeeded but the registry does not show us as owner, report ROLLED_BACK. */
    struct msg_station_register r = {.device = device, .counter = d->pending};
    enum reason reason = (enum reason)result->reason;
    d->pending = 0;
    refuse(cm, speaker_of(cm, &info), &r, reason == REASON_NONE ? REASON_ROLLED_BACK : reason, 0);
    device_registry_changed(cm, device);
}

/* When a route point gets a new owner, restart the route timeout of the calls that wait there, and
 * offer them again. The CTI Manager that opened the route point finds them in a snapshot. */
static void route_point_changed(struct callmanager *cm, struct device_id device, bool ours)
{
    struct device *d = &cm->devices[device.v];
    const struct registry_device *r = registry_device(cm->registry, device);
    if (!ours) {
        drop_legs(cm, device, REASON_OUT_OF_SERVICE);
    }

    /* In an island the owner may change while the epoch stays. */
    bool changed = d->counter != r->epoch || !proc_id_eq(d->holder, r->owner);
    d->counter = r->epoch;
    d->holder = r->owner;
    if (!changed || !proc_id_some(r->owner)) {
        return;
    }

    for (uint32_t i = d->parties; i != 0; i = party_at(cm, i)->next) {
        const struct party *p = party_at(cm, i);
        struct call *call = call_find(cm, p->call);
        if (proc_id_eq(p->owner, cm->self) && !call->routing) {
            call_arm(cm, call, cm->topology->timers.route_timeout);
        }
    }

    route_point_held(cm, device);
}

/* The device has moved here: remove the legs that it has in our calls at other nodes.
 *
 * After a move between two other nodes, the old one reports the end of its legs. Our replica cannot
 * decide that, because it may lag, and show a move that is older than the leg. */
static void drop_stale_legs(struct callmanager *cm, const struct device *d)
{
    for (uint32_t i = d->parties, next; i != 0; i = next) {
        struct party *p = party_at(cm, i);
        next = p->next;
        if (!proc_id_eq(p->server, cm->self)) {
            mesh_gone(cm, p->server, p->call, p->device, REASON_UNREGISTERED);
            call_party_gone(cm, call_find(cm, p->call), p, REASON_UNREGISTERED);
            next = d->parties;
        }
    }
}

void device_reset(struct callmanager *cm, struct device_id device, enum reason reason)
{
    const struct device *d = &cm->devices[device.v];
    const uint32_t epoch = d->epoch;
    if (epoch != 0) {
        callmanager_trace(
            cm, &(struct event){
                    .kind = EVENT_RESET_SENT, .device = device, .epoch = epoch, .reason = reason});
        end_session(cm, device, REASON_NOT_OWNER);
        send_reset(cm, d->peer, device, epoch, reason);
    }
}

void device_registry_changed(struct callmanager *cm, struct device_id device)
{
    const struct registry_device *r = registry_device(cm->registry, device);
    ASSERT(r != NULL);
    ASSERT(device.v > 0 && device.v <= cm->devices_n);
    struct device *d = &cm->devices[device.v];
    bool ours = r->state == DEVICE_STATE_REGISTERED && proc_id_eq(r->owner, cm->self) &&
                incarnation_eq(r->incarnation, cm->incarnation);

    if (proc_id_eq(r->owner, cm->self)) {
        drop_stale_legs(cm, d);
    }
    if (d->kind == DEVICE_KIND_ROUTE_POINT) {
        route_point_changed(cm, device, ours);
        return;
    }

    bool superseded = d->epoch != 0 && (!ours || r->epoch != d->epoch);
    if (superseded && d->pending == 0 && !PLANTED(OLD_EPOCH)) {
        device_reset(cm, device, REASON_NOT_OWNER);
    }

    if (!ours) {
        d->orphan = 0;
    } else if (d->epoch == 0 && d->pending == 0 && d->orphan != r->epoch) {
        release(cm, device, r->epoch); /* registered here, but without a session */
    }

    /* Record a reported preserved call once the registry shows the device as unregistered. */
    if (d->preserved != 0 && r->state == DEVICE_STATE_UNREGISTERED) {
        struct msg_command c = {.kind = COMMAND_IN_CALL,
                                .device = device,
                                .node = cm->self,
                                .epoch = d->preserved,
                                .call = d->preserved_call};
        d->preserved = 0;
        err_ignore(propose(cm, TAG_OTHER, &c), "the device stays unregistered, which is true too");
    } else if (d->preserved != 0 && r->state == DEVICE_STATE_REGISTERED &&
               r->epoch > d->preserved) {
        d->preserved = 0;
    }
}

bool device_check(struct callmanager *cm, struct proc_id peer, struct device_id device,
                  uint32_t epoch)
{
    struct device *d = find(cm, device);
    if (d == NULL) {
        cm->rejected++;
        return false;
    }

    if (d->trunk && proc_id_eq(d->peer, peer)) {
        return true;
    }

    /* Check the registry's epoch too: a change there may not have reached our session yet. */
    bool newest = registry_device(cm->registry, device)->epoch == epoch || PLANTED(OLD_EPOCH);
    if (d->epoch != 0 && d->epoch == epoch && newest && proc_id_eq(d->peer, peer)) {
        return true;
    }

    bool outdated = d->epoch != 0 && (epoch < d->epoch || !newest);
    send_reset(cm, peer, device, epoch, outdated ? REASON_OLD_EPOCH : REASON_NOT_OWNER);
    return false;
}

void device_unregister(struct callmanager *cm, struct proc_id peer,
                       const struct msg_station_unregister *m)
{
    if (!device_check(cm, peer, m->device, m->epoch)) {
        return;
    }

    struct msg_command c = {.kind = COMMAND_UNREGISTER,
                            .device = m->device,
                            .node = cm->self,
                            .counter = m->counter,
                            .epoch = m->epoch};
    end_session(cm, m->device, REASON_OUT_OF_SERVICE);

    struct device *d = &cm->devices[m->device.v];
    d->pending = 0;
    d->orphan = m->epoch;
    d->last_seen = cm->now;
    err_ignore(propose(cm, TAG_OTHER, &c), "device_scan releases the device if this fails");
}

void device_keepalive(struct callmanager *cm, struct proc_id peer,
                      const struct msg_station_keepalive *m)
{
    /* Epoch 0 marks a keepalive on the standby connection, which needs no session. */
    if (m->epoch != 0 && !device_check(cm, peer, m->device, m->epoch)) {
        return;
    }
    struct device *d = find(cm, m->device);
    if (d == NULL) {
        cm->rejected++;
        return;
    }

    if (m->epoch != 0) {
        d->last_seen = cm->now;
    }

    struct msg *out = callmanager_out(cm, MSG_STATION_KEEPALIVE_ACK, m->device.v);
    out->station_keepalive_ack =
        (struct msg_station_keepalive_ack){.device = m->device, .epoch = m->epoch};
    world_send(cm->world, LINK_STATION, peer, out);
}

void device_preserved(struct callmanager *cm, struct proc_id peer,
                      const struct msg_station_preserved *m)
{
    struct device *d = find(cm, m->device);
    if (d == NULL || check_placement(cm, peer, m->device) != REASON_NONE || m->epoch == 0) {
        cm->rejected++;
        return;
    }

    d->preserved = m->epoch;
    d->preserved_call = m->call;
    /* Propose IN_CALL if the registry shows the device as unregistered. If it still lists the
     * failed node as the owner, d->preserved stays set, and the device's next registry change
     * proposes IN_CALL. */
    device_registry_changed(cm, m->device);
}

void device_link_down(struct callmanager *cm, struct proc_id peer)
{
    for (uint32_t v = 1; v <= cm->devices_n; v++) {
        struct device *d = &cm->devices[v];
        if (!proc_id_eq(d->peer, peer)) {
            continue;
        }

        d->pending = 0;
        if (d->epoch == 0) {
            continue;
        }

        struct device_id device = {v};
        uint32_t epoch = d->epoch;
        bool busy = d->parties != 0;
        end_session(cm, device, REASON_OUT_OF_SERVICE);
        if (PLANTED(DELETE_LOCAL)) {
            continue;
        }
        d->orphan = epoch;
        d->last_seen = cm->now;

        if (busy) {
            /* A device in a call will not register again before the call ends. */
            release(cm, device, epoch);
        }
    }
}

void device_scan(struct callmanager *cm, struct duration late)
{
    device_move_expire(cm);
    for (uint32_t v = 1; v <= cm->devices_n; v++) {
        struct device *d = &cm->devices[v];
        if (d->epoch == 0 && d->orphan == 0) {
            continue;
        }
        if (d->epoch != 0 && proc_id_eq(d->peer, cm->self)) {
            continue; /* the edge sends no keepalives: it ends the session when the phone expires */
        }

        d->last_seen = instant_add(d->last_seen, late);
        const struct duration limit = topology_expiry(cm->topology, (struct device_id){v});
        if (!instant_reached(cm->now, instant_add(d->last_seen, limit))) {
            continue;
        }

        uint32_t epoch = d->epoch != 0 ? d->epoch : d->orphan;
        if (d->epoch != 0) {
            end_session(cm, (struct device_id){v}, REASON_TIMEOUT);
        }
        release(cm, (struct device_id){v}, epoch);
    }
}

/* ---- Fall-back ---- */

void device_fallback(struct callmanager *cm, struct proc_id peer,
                     const struct msg_station_fallback *m)
{
    if (proc_id_eq(peer, cm->self)) {
        device_move_ask(cm, m);
        return;
    }
    if (!device_check(cm, peer, m->device, m->epoch)) {
        return;
    }

    enum reason reason = device_move_permit(cm, m);
    struct msg *out = callmanager_out(cm, MSG_STATION_FALLBACK_ANSWER, m->device.v);
    out->station_fallback_answer = (struct msg_station_fallback_answer){
        .device = m->device, .epoch = m->epoch, .reason = reason};
    world_send(cm->world, LINK_STATION, peer, out);
}

/* ---- Queries for call control ---- */

bool device_served(const struct callmanager *cm, struct device_id device)
{
    if (!device_exists(cm, device)) {
        return false;
    }
    return cm->devices[device.v].epoch != 0 || cm->devices[device.v].trunk;
}

uint32_t device_epoch(const struct callmanager *cm, struct device_id device)
{
    ASSERT(device.v > 0 && device.v <= cm->devices_n);
    const struct device *d = &cm->devices[device.v];
    const struct registry_device *r = registry_device(cm->registry, device);
    if (d->epoch != 0) {
        return d->epoch;
    }

    /* The registry may show a route point's next owner before this node has dropped its legs there.
     * Events about those legs must carry the epoch under which this node held it (REG-2).
     * Conversely, calls are accepted as soon as the registry shows the route point as ours, before
     * `counter` is updated; those use the registry's epoch. */
    bool gone = d->kind == DEVICE_KIND_ROUTE_POINT && d->counter != 0 &&
                !registry_owns(cm->registry, device, cm->self, cm->incarnation, r->epoch);
    return gone ? (uint32_t)d->counter : r->epoch;
}

enum reason device_may_ring(const struct callmanager *cm, struct device_id device)
{
    ASSERT(device.v > 0 && device.v <= cm->devices_n);
    const struct device *d = &cm->devices[device.v];
    if (d->kind == DEVICE_KIND_ROUTE_POINT) {
        bool held = proc_id_eq(registry_owner(cm->registry, device), cm->self);
        return held && callmanager_serving(cm) ? REASON_NONE : REASON_UNREGISTERED;
    }

    if (d->epoch == 0 || d->kind != DEVICE_KIND_PHONE) {
        return REASON_UNREGISTERED;
    }
    if (d->parties != 0 || d->talks_elsewhere) {
        return REASON_BUSY;
    }
    return device_move_pending(cm, device) ? REASON_THROTTLED : REASON_NONE;
}

enum reason device_may_dial(const struct callmanager *cm, struct device_id device)
{
    const struct device *d = &cm->devices[device.v];
    if (!callmanager_may_work(cm)) {
        return REASON_NO_QUORUM;
    }
    if (d->kind == DEVICE_KIND_PHONE) {
        return d->parties != 0 ? REASON_BUSY : REASON_NONE;
    }

    /* A gateway takes one call for each channel, and none while it drains. */
    struct device_info info;
    if (device_move_pending(cm, device) || !topology_device_place(cm->topology, device, &info)) {
        return REASON_BUSY;
    }

    const uint32_t channels = cm->topology->gateways[info.index].channels;
    return d->parties_n < channels ? REASON_NONE : REASON_BUSY;
}

void device_show(struct callmanager *cm, struct msg_station_call *m)
{
    const struct device *d = &cm->devices[m->device.v];
    if (d->kind == DEVICE_KIND_ROUTE_POINT || !device_served(cm, m->device)) {
        return;
    }

    struct msg *out = callmanager_out(cm, MSG_STATION_CALL, m->call.v);
    m->epoch = d->epoch;
    out->station_call = *m;
    world_send(cm->world, LINK_STATION, d->peer, out);
}

uint32_t device_count(const struct callmanager *cm, enum device_kind kind)
{
    uint32_t n = 0;
    for (uint32_t v = 1; v <= cm->devices_n; v++) {
        const struct device *d = &cm->devices[v];
        bool held = kind == DEVICE_KIND_ROUTE_POINT
                        ? proc_id_eq(registry_owner(cm->registry, (struct device_id){v}), cm->self)
                        : d->epoch != 0;
        n += d->kind == kind && held;
    }
    return n;
}
