#include "node/role/icm/mds.h"

#include "node/base/timeouts.h"
#include "node/base/wiped.h"
#include "node/role/icm/icm_state.h"
#include "node/role/icm/mds_order.h"
#include "proto/record.h"

#include <stddef.h>
#include <stdio.h>
#include <string.h>

/* In mesh timeouts: longer than a slow disk needs, and well within live_bound. */
#define DISK_STUCK_AFTER 4

static struct proc_id other_side(const struct topology *t, struct proc_id self)
{
    for (uint16_t v = 1; v <= t->procs_n; v++) {
        if (t->procs[v - 1].kind == PROC_ICM && v != self.v) {
            return (struct proc_id){v};
        }
    }
    return (struct proc_id){0};
}

void mds_init(struct mds *m, const struct topology *topology, struct proc_id self,
              const struct world *world, int64_t wall_offset_us)
{
    memset(m, 0, offsetof(struct mds, unacked));
    m->unacked.first = m->unacked.n = 0;
    m->forwarded.first = m->forwarded.n = 0;

    m->topology = topology;
    m->world = world;
    m->self = self;
    m->side = topology_proc_of(topology, self)->side;
    m->peer = other_side(topology, self);
    m->wall_offset_us = wall_offset_us;
    m->peer_state = MDS_STATE_ISOLATED_DISABLED;
    m->beat_at = INSTANT_NEVER;

    mds_order_world(m);
    icm_init(&m->icm, topology, proc_id_some(m->peer) ? &m->inner : world);
    majority_init(&m->majority, topology, m->side);
    recovery_init(&m->recovery, topology, m->peer, world);
}

static bool is_duplexed(const struct mds *m)
{
    return proc_id_some(m->peer);
}

static bool serves(enum mds_state state)
{
    return state != MDS_STATE_ISOLATED_DISABLED;
}

static bool is_enabled(enum mds_state state)
{
    return state == MDS_STATE_PAIRED_ENABLED || state == MDS_STATE_ISOLATED_ENABLED;
}

void mds_restore(struct mds *m, const struct msg *msg)
{
    if (msg->kind == MSG_RECOVERY_HELD || msg->kind == MSG_RECOVERY_END) {
        recovery_restore(&m->recovery, msg);
    } else {
        icm_restore(&m->icm, msg);
    }
}

/* -- State changes. -- */

/* Send the status over both networks. The private one forms the pair; the visible one lets the peer
 * tell a cut private link from a dead side. */
static void send_status(struct mds *m)
{
    struct msg msg;
    msg.kind = MSG_MDS_STATUS;
    msg.correlation = 0;
    msg.mds_status =
        (struct msg_mds_status){.state = m->state, .majority = majority_reached(&m->majority)};
    world_send(m->world, LINK_CONTROLLER, m->peer, &msg);
    world_send(m->world, LINK_PRIVATE, m->peer, &msg);
}

static void set_state(struct mds *m, enum mds_state state)
{
    enum mds_state before = m->state;
    if (state == before) {
        return;
    }

    m->state = state;
    struct event event = {.kind = EVENT_MDS_STATE, .value = state};
    world_trace(m->world, &event);
    send_status(m);

    for (uint16_t v = 1; v <= m->topology->procs_n && serves(before) != serves(state); v++) {
        if (m->linked[v]) {
            mds_order_path(m, (struct proc_id){v}, serves(state));
        }
    }

    recovery_unpaired(&m->recovery);
    if (state == MDS_STATE_PAIRED_ENABLED || state == MDS_STATE_PAIRED_DISABLED) {
        majority_met(&m->majority, m->now);
    }
}

static void start_serving(struct mds *m, enum mds_state state)
{
    ASSERT(!serves(m->state));
    m->state_asked = false;
    m->taking = false;
    set_state(m, state);
    mds_order_begin(m);
}

static void stop_serving(struct mds *m)
{
    m->state_asked = false;
    m->taking = false;
    mds_order_end(m);
    set_state(m, MDS_STATE_ISOLATED_DISABLED);
}

bool mds_disk_is_stuck(const struct mds *m)
{
    const struct topology_timers *t = &m->topology->timers;
    const int64_t limit_us = DISK_STUCK_AFTER * timeouts_mesh_us(t);
    return m->tickets_n > 0 && instant_since(m->now, m->disk_moved).us >= limit_us;
}

static bool is_in_lockstep(const struct mds *m)
{
    return m->state == MDS_STATE_PAIRED_DISABLED ||
           (m->peer_synced && m->peer_state == MDS_STATE_PAIRED_DISABLED);
}

/* A side that takes over must store a range of call keys before it can route. If its disk is no
 * better, the enabled side routes for longer, with the keys that it has left. */
static bool peer_could_go_on(const struct mds *m)
{
    if (!is_enabled(m->state) || m->peer_stored == m->ticket) {
        return true;
    }

    const struct duration idle = instant_since(m->now, m->peer_disk_moved);
    return idle.us <= m->topology->timers.private_heartbeat.us;
}

static void ask_state(struct mds *m)
{
    struct msg msg;
    if (m->state_asked || mds_disk_is_stuck(m)) {
        return;
    }

    msg.kind = MSG_MDS_STATE_REQUEST;
    msg.correlation = 0;
    msg.mds_state_request.seq = m->seq;
    world_send(m->world, LINK_PRIVATE, m->peer, &msg);
    m->state_asked = true;
    m->taking = false;
}

/* The peer has reported its state over the private link: form the pair. */
static void form_pair(struct mds *m)
{
    bool peer_enabled = is_enabled(m->peer_state);
    m->state_asked = m->state_asked && peer_enabled;

    if (is_enabled(m->state)) {
        if (peer_enabled && m->side == SIDE_B) {
            stop_serving(m); /* both sides served: A's router state wins; all rows are kept */
            ask_state(m);
        } else {
            set_state(m, MDS_STATE_PAIRED_ENABLED);
        }
    } else if (m->state == MDS_STATE_PAIRED_DISABLED) {
        if (!peer_enabled) { /* the peer slept and gave up, so this side takes over */
            set_state(m, MDS_STATE_PAIRED_ENABLED);
            mds_order_alone(m);
        }
    } else if (peer_enabled) {
        ask_state(m);
    } else if (m->side == SIDE_A && m->peer_state == MDS_STATE_ISOLATED_DISABLED) {
        start_serving(m, MDS_STATE_PAIRED_ENABLED);
    }
}

/* Without a working private link, start or stop serving alone, as the device majority allows. */
static void settle(struct mds *m)
{
    if (!is_duplexed(m) || (m->peer_up && m->peer_reported)) {
        return;
    }

    if (m->state == MDS_STATE_ISOLATED_DISABLED) {
        if (majority_may_begin(&m->majority, m->now)) {
            start_serving(m, MDS_STATE_ISOLATED_ENABLED);
        }
    } else if (m->state == MDS_STATE_ISOLATED_ENABLED) {
        if (majority_must_end(&m->majority)) {
            stop_serving(m);
        }
    }
}

/* The private link is lost. A side that continues alone has every input that the other side
 * applied. */
static void on_peer_lost(struct mds *m)
{
    m->peer_up = false;
    m->peer_reported = false;
    m->state_asked = false;
    m->taking = false;
    m->peer_state = MDS_STATE_ISOLATED_DISABLED;

    if (m->state != MDS_STATE_PAIRED_ENABLED && m->state != MDS_STATE_PAIRED_DISABLED) {
        settle(m);
        return;
    }

    if (!majority_may_go_on(&m->majority, m->now)) {
        stop_serving(m);
        return;
    }

    set_state(m, MDS_STATE_ISOLATED_ENABLED);
    mds_order_alone(m);
}

/* -- A lost disk. -- */

void mds_lose_disk(struct mds *m, struct incarnation starts, const char *why)
{
    ASSERT(starts.v != 0);
    m->lost_at = starts;
    m->lost_why = why;
    m->majority.abstains = is_duplexed(m);
}

bool mds_awaits_partner(const struct mds *m)
{
    return m->majority.abstains;
}

bool mds_lacks_disk(const struct mds *m)
{
    return m->lost_at.v != 0;
}

static void trace_abstention(const struct mds *m, bool begins, const char *why)
{
    if (mds_lacks_disk(m)) {
        const struct event event = wiped_abstention(begins, why);
        world_trace(m->world, &event);
    }
}

static void store_leap(void *context, const struct msg *msg)
{
    struct mds *m = context;
    m->leap_ticket = m->world->store(m->world->context, msg);
}

/* Even a partner's disk lacks what this side issued while it served alone. */
static void leap(struct mds *m, bool met)
{
    grants_leap(&m->icm.grants, m->lost_at, met);
    call_keys_leap(&m->icm.router.call_keys, m->now, m->now.us + m->wall_offset_us, m->lost_at);
    icm_state_durable(&m->icm, m, store_leap);
}

/* The range of call keys also carries the newest RecoveryKey, in a field that it has no use for.
 * An older release would reject a new one. */
static void send_durable(void *context, const struct msg *msg)
{
    const struct mds *m = context;
    struct msg out = *msg;
    if (out.kind == MSG_ROUTE_ANSWER) {
        out.route_answer.request = (uint64_t)recovery_newest(&m->recovery);
    }
    world_send(m->world, LINK_PRIVATE, m->peer, &out);
}

static void end_wait(struct mds *m, bool met)
{
    leap(m, met);
    m->majority.abstains = false;

    /* A partner that serves must have the leap in the state that it will send. */
    if (m->peer_up) {
        icm_state_durable(&m->icm, m, send_durable);
    }
    if (majority_reached(&m->majority)) {
        send_status(m);
    }
}

void mds_release(struct mds *m, struct instant now)
{
    ASSERT(mds_awaits_partner(m));
    m->now = now;
    end_wait(m, false);
    settle(m);
}

static void trace_wait(const struct mds *m)
{
    struct event event = {.kind = EVENT_MDS_STATE, .peer = m->peer, .value = m->state};
    snprintf(event.text, sizeof event.text, WIPED_WAIT_TEXT);
    world_trace(m->world, &event);
}

/* -- Time. -- */

int64_t mds_sleep_max_us(const struct mds *m)
{
    const struct topology_timers *t = &m->topology->timers;
    return t->private_heartbeat.us * (int64_t)(t->private_misses - 1);
}

/* Called first for every input: update the clock, and detect that the process slept (was stopped or
 * starved). Such a side may have been replaced, so it stops ordering inputs until it has contact
 * with its peer, or has waited for the mesh timeout. */
static void enter(struct mds *m, struct instant now)
{
    struct instant last = m->now;
    m->now = now;
    if (!is_duplexed(m) || !serves(m->state) || instant_since(now, last).us < mds_sleep_max_us(m)) {
        return;
    }

    majority_wait(&m->majority, now);
    if (is_enabled(m->state)) {
        stop_serving(m);
    }
}

/* In a pair, the enabled side passes the new offset to both routers in a TICK input. */
void mds_wall(struct mds *m, int64_t wall_offset_us)
{
    m->wall_offset_us = wall_offset_us;
    if (!is_duplexed(m)) {
        call_keys_wall(&m->icm.router.call_keys, wall_offset_us);
    } else if (is_enabled(m->state)) {
        mds_order_input(m, MDS_INPUT_TICK, (struct proc_id){0}, NULL);
    }
}

void mds_start(struct mds *m, struct instant now)
{
    m->now = now;
    trace_abstention(m, true, m->lost_why);

    if (!is_duplexed(m)) {
        if (mds_lacks_disk(m)) {
            leap(m, false);
        }
        icm_start(&m->icm, now, now.us + m->wall_offset_us);
        return;
    }

    m->state = MDS_STATE_ISOLATED_DISABLED;
    m->beat_at = now;
    majority_wait(&m->majority, now);
    recovery_start(&m->recovery);
    if (mds_awaits_partner(m)) {
        trace_wait(m);
    }
}

static struct instant icm_due(const struct mds *m)
{
    struct instant at = icm_deadline(&m->icm);
    bool ticks = is_enabled(m->state) && !m->tick_ordered && at.us != INSTANT_NEVER.us;
    if (!ticks) {
        return INSTANT_NEVER;
    }
    return (struct instant){at.us - m->clock_us};
}

struct instant mds_deadline(const struct mds *m)
{
    if (!is_duplexed(m)) {
        return icm_deadline(&m->icm);
    }
    struct instant next = instant_min(m->beat_at, icm_due(m));
    bool waits =
        m->state == MDS_STATE_ISOLATED_DISABLED && !instant_reached(m->now, m->majority.not_before);
    return waits ? instant_min(next, m->majority.not_before) : next;
}

void mds_tick(struct mds *m, struct instant now)
{
    if (!is_duplexed(m)) {
        icm_tick(&m->icm, now);
        return;
    }

    enter(m, now);

    /* Wake up at each heartbeat, so that enter() can tell a long pause from idleness. */
    if (instant_reached(now, m->beat_at)) {
        m->beat_at = instant_add(now, m->topology->timers.private_heartbeat);
    }

    /* A pair waits for both disks, so it could grant nothing while this side stayed in it. */
    if (mds_disk_is_stuck(m) && is_in_lockstep(m) && peer_could_go_on(m)) {
        stop_serving(m);
    }

    settle(m);
    if (instant_reached(now, icm_due(m))) {
        mds_order_input(m, MDS_INPUT_TICK, (struct proc_id){0}, NULL);
    }
}

/* -- Messages and links. -- */

static void store_merged(void *context, const struct msg *msg)
{
    const struct mds *m = context;
    m->world->store(m->world->context, msg);
}

/* A stored grant or key range of the peer, sent when the private link comes up. */
static void merge_durable(struct mds *m, const struct msg *msg)
{
    if (mds_awaits_partner(m) && msg->kind == MSG_ROUTE_ANSWER) {
        recovery_go_on_after(&m->recovery, (int64_t)msg->route_answer.request);
    }

    if (!serves(m->state)) {
        /* This side may become the enabled one, so it needs the contents of both disks. The
         * message itself may be older than what it would replace in the store. */
        icm_restore(&m->icm, msg);
        icm_state_durable(&m->icm, m, store_merged);
    } else if (is_enabled(m->state) && !m->peer_synced) {
        /* Do not issue the peer's epochs and keys again. Its status may have come first. */
        icm_note_issued(&m->icm, msg);
    }
}

static void receive_state(struct mds *m, const struct msg *msg)
{
    bool last = false;
    if (serves(m->state) || !m->state_asked) {
        return; /* the answer to a request from before the private link was lost */
    }

    enum err err = mds_order_receive_state(m, msg, &last);
    if (err != ERR_OK) {
        icm_reject(&m->icm, m->peer, REASON_BAD_REQUEST, err_text(err));
        m->state_asked = false;
        ask_state(m);
        return;
    }

    if (!last) {
        return;
    }

    m->state_asked = false;
    m->taking = false;
    set_state(m, MDS_STATE_PAIRED_DISABLED);
    recovery_paired(&m->recovery);

    for (uint16_t v = 1; v <= m->topology->procs_n; v++) {
        if (m->linked[v]) {
            mds_order_input(m, MDS_INPUT_LINK_UP, (struct proc_id){v}, NULL);
        }
    }
}

static void send_state(struct mds *m)
{
    if (is_enabled(m->state)) {
        mds_order_send_state(m);
        set_state(m, MDS_STATE_PAIRED_ENABLED);
        recovery_paired(&m->recovery);
    }
}

static void take_status(struct mds *m, enum mds_state peer_state)
{
    /* The peer has sent what it has stored before its status. */
    if (mds_awaits_partner(m)) {
        end_wait(m, true);
    }

    /* A peer that has left the pair acknowledges no more inputs. */
    if (is_enabled(m->state) && is_in_lockstep(m) && !serves(peer_state)) {
        recovery_unpaired(&m->recovery);
        mds_order_alone(m);
    }

    m->peer_reported = true;
    m->peer_state = peer_state;
    form_pair(m);
}

static void private_message(struct mds *m, const struct msg *msg)
{
    if (mds_order_private(m, msg)) {
        if (m->gap) {
            m->gap = false;
            stop_serving(m);
            ask_state(m);
        }
    } else if (msg->kind == MSG_MDS_STATUS) {
        take_status(m, (enum mds_state)msg->mds_status.state);
    } else if (msg->kind == MSG_MDS_ACK) {
        mds_order_ack(m, &msg->mds_ack);
    } else if (msg->kind == MSG_MDS_STATE_REQUEST) {
        send_state(m);
    } else if (msg->kind == MSG_MDS_PAIR || msg->kind == MSG_MDS_AGENT ||
               msg->kind == MSG_MDS_CALL || msg->kind == MSG_MDS_PATH || msg->kind == MSG_MDS_END) {
        receive_state(m, msg);
    } else if (msg->kind == MSG_PG_GRANT || msg->kind == MSG_ROUTE_ANSWER) {
        merge_durable(m, msg);
    } else if (!recovery_message(&m->recovery, msg)) {
        icm_reject(&m->icm, m->peer, REASON_BAD_REQUEST, msg_name(msg->kind));
    }
}

/* A message to a simplex controller. Only the controller may set a record's RecoveryKey and
 * sender. */
static void simplex_message(struct mds *m, struct instant now, struct proc_id peer,
                            const struct msg *msg)
{
    if (record_is(msg->kind) &&
        (record_recovery_key(msg) != 0 || proc_id_some(record_sender(msg)))) {
        icm_reject(&m->icm, peer, REASON_BAD_REQUEST, "record already has a RecoveryKey or sender");
        return;
    }

    icm_message(&m->icm, now, peer, msg);
}

void mds_message(struct mds *m, struct instant now, enum link link, struct proc_id peer,
                 const struct msg *msg)
{
    if (!is_duplexed(m)) {
        simplex_message(m, now, peer, msg);
        return;
    }

    enter(m, now);
    if (link == LINK_PRIVATE) {
        private_message(m, msg);
    } else if (proc_id_eq(peer, m->peer)) {
        if (msg->kind == MSG_MDS_STATUS) {
            majority_test(&m->majority, &msg->mds_status);
            settle(m);
        } else {
            icm_reject(&m->icm, peer, REASON_BAD_REQUEST, msg_name(msg->kind));
        }
    } else {
        mds_order_input(m, MDS_INPUT_MESSAGE, peer, msg);
    }
}

static void device_link(struct mds *m, struct proc_id pg, bool up)
{
    bool reached = majority_reached(&m->majority);
    if (m->linked[pg.v] == up) {
        return;
    }

    m->linked[pg.v] = up;
    majority_paths(&m->majority, m->linked);
    if (reached != majority_reached(&m->majority)) {
        send_status(m);
    }

    if (up && serves(m->state)) {
        mds_order_path(m, pg, true);
    }
    mds_order_input(m, up ? MDS_INPUT_LINK_UP : MDS_INPUT_LINK_DOWN, pg, NULL);
    settle(m);
}

void mds_link_up(struct mds *m, struct instant now, enum link link, struct proc_id peer)
{
    if (!is_duplexed(m)) {
        icm_link_up(&m->icm, now, peer);
        return;
    }

    enter(m, now);
    if (link == LINK_PRIVATE) {
        m->peer_up = true;
        m->peer_reported = false;
        icm_state_durable(&m->icm, m, send_durable);
        send_status(m);
    } else if (proc_id_eq(peer, m->peer)) {
        send_status(m);
    } else {
        device_link(m, peer, true);
    }
}

void mds_link_down(struct mds *m, struct instant now, enum link link, struct proc_id peer)
{
    if (!is_duplexed(m)) {
        icm_link_down(&m->icm, now, peer);
        return;
    }

    enter(m, now);
    if (link == LINK_PRIVATE) {
        on_peer_lost(m);
    } else if (proc_id_eq(peer, m->peer)) {
        majority_test(&m->majority, NULL);
        settle(m);
    } else {
        device_link(m, peer, false);
    }
}

void mds_stored(struct mds *m, struct instant now, uint64_t ticket)
{
    if (m->leap_ticket != 0 && ticket >= m->leap_ticket) {
        trace_abstention(m, false, "it has stored safe epochs and call keys");
        m->lost_at.v = 0;
    }

    if (!is_duplexed(m)) {
        icm_stored(&m->icm, now, ticket);
        return;
    }

    enter(m, now);
    const bool was_stuck = mds_disk_is_stuck(m);
    mds_order_stored(m, ticket);
    recovery_stored(&m->recovery, ticket);

    if (was_stuck && m->peer_reported && !serves(m->state)) {
        form_pair(m);
    }
}

uint64_t mds_sum(const struct mds *m)
{
    struct msg_mds_end end;
    icm_state_export(&m->icm, NULL, NULL, &end);
    return end.sum;
}
