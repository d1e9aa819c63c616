#include "node/role/icm/mds_order.h"

#include "node/base/minmax.h"
#include "node/role/icm/icm_state.h"
#include "proto/record.h"

#include <string.h>

#define TIME_MAX_US (INT64_C(1) << 60)

static bool enabled(const struct mds *m)
{
    return m->state == MDS_STATE_PAIRED_ENABLED || m->state == MDS_STATE_ISOLATED_ENABLED;
}

static uint32_t bit(enum side side)
{
    return side == SIDE_B ? 2 : 1;
}

static enum side other(enum side side)
{
    return side == SIDE_B ? SIDE_A : SIDE_B;
}

/* -- Items. -- */

static bool has_body(enum msg_kind kind)
{
#define IS(NAME, name) kind == MSG_##NAME ||
    return MDS_BODY_MAP(IS) false;
#undef IS
}

static void body_from(struct mds_item *item, const struct msg *msg)
{
    item->kind = msg->kind;
    item->correlation = msg->correlation;
#define FROM(NAME, name)           \
    if (msg->kind == MSG_##NAME) { \
        item->name = msg->name;    \
    }
    MDS_BODY_MAP(FROM)
#undef FROM
}

static void body_to(const struct mds_item *item, struct msg *ret_msg)
{
    ret_msg->kind = item->kind;
    ret_msg->correlation = item->correlation;
#define TO(NAME, name)              \
    if (item->kind == MSG_##NAME) { \
        ret_msg->name = item->name; \
    }
    MDS_BODY_MAP(TO)
#undef TO
}

/* Returns false if the queue is full, which means that the peer has stopped responding. */
static bool push(struct mds_queue *q, const struct mds_item *item)
{
    if (q->n == MDS_INPUTS_MAX) {
        return false;
    }
    q->items[(q->first + q->n++) % MDS_INPUTS_MAX] = *item;
    return true;
}

static bool pop(struct mds_queue *q, struct mds_item *ret_item)
{
    if (q->n == 0) {
        return false;
    }

    *ret_item = q->items[q->first];
    q->first = (q->first + 1) % MDS_INPUTS_MAX;
    q->n--;
    return true;
}

static void send_item(struct mds *m, const struct mds_item *item)
{
    struct msg msg;
    msg.kind = MSG_MDS_INPUT;
    msg.correlation = item->correlation;
    msg.mds_input = item->head;
    world_send(m->world, LINK_PRIVATE, m->peer, &msg);

    if (item->head.kind == MDS_INPUT_MESSAGE) {
        body_to(item, &msg);
        world_send(m->world, LINK_PRIVATE, m->peer, &msg);
    }
}

/* -- The router's world. -- */

/* Whether this side sends the routers' output for a PG side: it is on the PG's active path or, if
 * there is none, it is the enabled side. */
static bool answers(const struct mds *m, struct proc_id pg)
{
    ASSERT(pg.v <= PROCS_MAX);
    enum side active = m->paths[pg.v].active;
    return active == SIDE_NONE ? enabled(m) : active == m->side;
}

static void inner_send(void *context, enum link link, struct proc_id peer, const struct msg *msg)
{
    const struct mds *m = context;
    if (answers(m, peer)) {
        world_send(m->world, link, peer, msg);
    }
}

static void inner_trace(void *context, const struct event *event)
{
    const struct mds *m = context;
    if (answers(m, event->peer)) {
        world_trace(m->world, event);
    }
}

/* Remember which ticket of the driver completes the router's latest ticket. If the ring is full,
 * the last entry is replaced, which only delays the completion. */
static void note_ticket(struct mds *m, uint64_t driver)
{
    if (m->tickets_n == 0) {
        m->disk_moved = m->now;
    }

    struct mds_ticket ticket = {.driver = driver, .router = m->ticket};
    if (m->tickets_n == MDS_TICKETS_MAX) {
        m->tickets[(m->tickets_first + m->tickets_n - 1) % MDS_TICKETS_MAX] = ticket;
        return;
    }

    m->tickets[(m->tickets_first + m->tickets_n++) % MDS_TICKETS_MAX] = ticket;
}

static uint64_t inner_store(void *context, const struct msg *msg)
{
    struct mds *m = context;
    m->ticket++;

    if (record_is(msg->kind)) {
        note_ticket(m, recovery_store(&m->recovery, msg));
    } else {
        note_ticket(m, m->world->store(m->world->context, msg));
    }
    return m->ticket;
}

void mds_order_world(struct mds *m)
{
    m->inner = (struct world){
        .context = m, .send = inner_send, .trace = inner_trace, .store = inner_store};
}

/* -- Applying. -- */

static void path_down(struct mds *m, struct instant at, struct proc_id pg, enum side via)
{
    struct mds_path *p = &m->paths[pg.v];
    bool was_linked = p->linked != 0;
    p->linked &= ~bit(via);

    if (p->active == via) {
        p->active = SIDE_NONE;
        grants_path_lost(&m->icm.grants, pg);
    }

    if (was_linked && p->linked == 0) {
        icm_link_down(&m->icm, at, pg);
    }
}

static void path_up(struct mds *m, struct instant at, struct proc_id pg, enum side via)
{
    struct mds_path *p = &m->paths[pg.v];
    bool was_linked = p->linked != 0;
    p->linked |= bit(via);
    if (!was_linked) {
        icm_link_up(&m->icm, at, pg);
    }
}

static void side_lost(struct mds *m, struct instant at, enum side via)
{
    for (uint16_t v = 1; v <= m->topology->procs_n; v++) {
        path_down(m, at, (struct proc_id){v}, via);
    }
}

/* A hello may come late, over a path that the PG side has left. Opening the path that it uses again
 * makes it send a new one. To ignore the late one would break the lockstep with older releases. */
static void choose_path(struct mds *m, struct proc_id pg, enum side via, uint32_t hello)
{
    const struct grants_pair *p = grants_of(&m->icm.grants, pg);
    const bool late = hello < p->hello[proc_id_eq(p->sides[1], pg) ? 1 : 0];
    if (late && m->linked[pg.v] && via != m->side && m->paths[pg.v].active == m->side) {
        mds_order_path(m, pg, true);
    }

    m->paths[pg.v].active = via;
}

static void apply_message(struct mds *m, struct instant at, const struct mds_item *item)
{
    struct msg msg;
    body_to(item, &msg);
    if (item->kind == MSG_PG_HELLO && grants_of(&m->icm.grants, item->head.peer) != NULL) {
        choose_path(m, item->head.peer, (enum side)item->head.via, item->pg_hello.number);
    }
    icm_message(&m->icm, at, item->head.peer, &msg);
}

static void apply(struct mds *m, const struct mds_item *item)
{
    const struct msg_mds_input *in = &item->head;
    struct instant at = {in->at_us};
    ASSERT(in->seq == m->seq + 1);

    m->seq = in->seq;
    m->at_us = in->at_us;

    switch ((enum mds_input)in->kind) {
    case MDS_INPUT_BEGIN:
        icm_begin(&m->icm, at, at.us - m->clock_us + m->wall_offset_us, (enum side)in->via);
        return;
    case MDS_INPUT_MESSAGE:
        apply_message(m, at, item);
        return;
    case MDS_INPUT_LINK_UP:
        path_up(m, at, in->peer, (enum side)in->via);
        return;
    case MDS_INPUT_LINK_DOWN:
        path_down(m, at, in->peer, (enum side)in->via);
        return;
    case MDS_INPUT_SIDE_LOST:
        grants_go_on_alone(&m->icm.grants, other((enum side)in->via));
        call_keys_go_on_alone(&m->icm.router.call_keys, m->icm.grants.orders);
        side_lost(m, at, (enum side)in->via);
        return;
    case MDS_INPUT_STORED:
        m->stored_on_both = max(m->stored_on_both, in->ticket);
        icm_stored(&m->icm, at, in->ticket);
        return;
    case MDS_INPUT_TICK:
        m->tick_ordered = false;
        if (in->ticket != 0) {
            call_keys_wall(&m->icm.router.call_keys, (int64_t)in->ticket);
        }
        icm_tick(&m->icm, at);
        return;
    case MDS_INPUT_NONE:
    case MDS_INPUT_COUNT:
        break;
    }
    UNREACHABLE("only such inputs are ordered, and what comes is looked at");
}

/* -- Ordering. -- */

/* Apply the queued inputs up to `seq`. */
static void apply_up_to(struct mds *m, uint64_t seq)
{
    struct mds_item item;
    while (m->unacked.n > 0 && m->unacked.items[m->unacked.first].head.seq <= seq) {
        bool popped = pop(&m->unacked, &item);
        ASSERT(popped);
        apply(m, &item);
    }
}

/* Give a record its RecoveryKey and its sender, so that both loggers store the same row. */
static void stamp_record(struct mds *m, struct mds_item *item)
{
    struct msg msg;
    int64_t wall_us = item->head.at_us - m->clock_us + m->wall_offset_us;
    if (record_is(item->kind)) {
        body_to(item, &msg);
        record_order(&msg, item->head.peer, recovery_key(&m->recovery, m->side, wall_us));
        body_from(item, &msg);
    }
}

/* Send an input whose number skips one, so that the peer detects a gap and requests the state. */
static void send_gap(struct mds *m)
{
    struct mds_item none = {.head = {.kind = MDS_INPUT_TICK, .via = (uint32_t)m->side}};
    none.head.seq = m->ordered + 1;
    none.head.at_us = m->at_us;
    send_item(m, &none);
}

static void order(struct mds *m, struct mds_item *item)
{
    int64_t at_us = max(m->now.us + m->clock_us, m->at_us);
    if (m->unacked.n > 0) {
        uint32_t last = (m->unacked.first + m->unacked.n - 1) % MDS_INPUTS_MAX;
        at_us = max(at_us, m->unacked.items[last].head.at_us);
    }
    item->head.at_us = at_us;
    item->head.seq = ++m->ordered;

    if (item->head.kind == MDS_INPUT_TICK) {
        /* A tick carries the wall clock's offset, so that both routers agree on the day. */
        item->head.ticket = (uint64_t)(m->wall_offset_us - m->clock_us);
        m->tick_ordered = true;
    }
    if (item->head.kind == MDS_INPUT_MESSAGE) {
        stamp_record(m, item);
    }

    if (m->peer_synced && push(&m->unacked, item)) {
        send_item(m, item);
        return;
    }

    if (m->peer_synced) {
        /* The queue is full: the peer has stopped acknowledging, so continue without it. */
        m->peer_synced = false;
        send_gap(m);
        apply_up_to(m, UINT64_MAX);
    }

    apply(m, item);
}

static void order_one(struct mds *m, enum mds_input kind, struct proc_id pg, enum side via,
                      uint64_t ticket)
{
    struct mds_item item = {
        .head = {.kind = kind, .peer = pg, .via = (uint32_t)via, .ticket = ticket}};
    order(m, &item);
}

/* Order a STORED input for the writes that are on this disk and, in a pair, on the peer's too. */
static void order_stored(struct mds *m)
{
    uint64_t both = m->peer_synced ? min(m->peer_stored, m->stored) : m->stored;
    if (enabled(m) && both > m->stored_on_both) {
        m->stored_on_both = both;
        order_one(m, MDS_INPUT_STORED, (struct proc_id){0}, m->side, both);
    }
}

static void send_ack(struct mds *m)
{
    struct msg msg;
    msg.kind = MSG_MDS_ACK;
    msg.correlation = 0;
    msg.mds_ack = (struct msg_mds_ack){.seq = m->seq, .stored = m->stored};
    world_send(m->world, LINK_PRIVATE, m->peer, &msg);
}

void mds_order_path(struct mds *m, struct proc_id pg, bool open)
{
    struct msg msg;
    msg.kind = MSG_PG_PATH;
    msg.correlation = 0;
    msg.pg_path.open = open;
    world_send(m->world, LINK_CONTROLLER, pg, &msg);
}

void mds_order_input(struct mds *m, enum mds_input kind, struct proc_id pg, const struct msg *msg)
{
    struct mds_item item = {.head = {.kind = kind, .peer = pg, .via = (uint32_t)m->side}};
    if (msg != NULL && !has_body(msg->kind)) {
        icm_reject(&m->icm, pg, REASON_BAD_REQUEST, msg_name(msg->kind));
        return;
    }

    if (msg != NULL) {
        body_from(&item, msg);
    }

    if (enabled(m)) {
        order(m, &item);
    } else if (m->state == MDS_STATE_PAIRED_DISABLED && kind != MDS_INPUT_TICK) {
        if (push(&m->forwarded, &item)) {
            send_item(m, &item);
        } else if (kind == MDS_INPUT_MESSAGE) {
            /* The queue is full. Reopen the path, so that the PG side resends its state. */
            mds_order_path(m, pg, false);
            mds_order_path(m, pg, true);
        }
    }
}

void mds_order_ack(struct mds *m, const struct msg_mds_ack *ack)
{
    if (!enabled(m) || !m->peer_synced || ack->seq > m->ordered || ack->stored > m->ticket) {
        return;
    }

    apply_up_to(m, ack->seq);
    if (ack->stored > m->peer_stored) {
        m->peer_stored = ack->stored;
        m->peer_disk_moved = m->now;
    }
    order_stored(m);
}

void mds_order_stored(struct mds *m, uint64_t ticket)
{
    m->disk_moved = m->now;
    while (m->tickets_n > 0 && m->tickets[m->tickets_first].driver <= ticket) {
        m->stored = m->tickets[m->tickets_first].router;
        m->tickets_first = (m->tickets_first + 1) % MDS_TICKETS_MAX;
        m->tickets_n--;
    }

    if (m->state == MDS_STATE_PAIRED_DISABLED) {
        send_ack(m);
    }
    order_stored(m);
}

/* -- From the peer. -- */

static bool is_pg(const struct mds *m, struct proc_id proc)
{
    const struct topology_proc *p = topology_proc_of(m->topology, proc);
    return p != NULL && p->kind == PROC_PG;
}

/* Whether an input that the peer forwarded or numbered is well-formed. */
static bool plausible(const struct mds *m, const struct mds_item *item)
{
    const struct msg_mds_input *in = &item->head;
    if (in->kind == MDS_INPUT_TICK && (in->at_us > TIME_MAX_US || in->ticket > TIME_MAX_US)) {
        return false; /* no real clock has such a value */
    }

    bool of_pg = in->kind == MDS_INPUT_MESSAGE || in->kind == MDS_INPUT_LINK_UP ||
                 in->kind == MDS_INPUT_LINK_DOWN;
    bool of_side = in->kind == MDS_INPUT_SIDE_LOST || in->kind == MDS_INPUT_STORED ||
                   in->kind == MDS_INPUT_TICK;
    return in->via != SIDE_NONE && (of_side || (of_pg && is_pg(m, in->peer)));
}

/* The peer forwarded an input for this side to number. */
static void receive_forwarded(struct mds *m, struct mds_item *item)
{
    if (!enabled(m) || !m->peer_synced) {
        return; /* sent before the pair was split; the PG will resend on a new path */
    }

    bool forwardable = item->head.kind == MDS_INPUT_MESSAGE ||
                       item->head.kind == MDS_INPUT_LINK_UP ||
                       item->head.kind == MDS_INPUT_LINK_DOWN;
    if (forwardable && plausible(m, item) && item->head.via == (uint32_t)other(m->side)) {
        order(m, item);
    } else {
        icm_reject(&m->icm, m->peer, REASON_BAD_REQUEST, "invalid forwarded input");
    }
}

static void receive_ordered(struct mds *m, const struct mds_item *item)
{
    struct mds_item own;
    if (m->state != MDS_STATE_PAIRED_DISABLED) {
        return;
    }

    if (item->head.seq != m->seq + 1 || item->head.at_us < m->at_us || !plausible(m, item)) {
        m->gap = true;
        return;
    }

    bool ours = item->head.via == (uint32_t)m->side && proc_id_some(item->head.peer);
    if (ours && !pop(&m->forwarded, &own)) {
        m->gap = true;
        return;
    }

    m->clock_us = item->head.at_us - m->now.us;
    m->ordered = item->head.seq;
    apply(m, item);
    send_ack(m);
}

bool mds_order_private(struct mds *m, const struct msg *msg)
{
    struct mds_item item;
    if (msg->kind == MSG_MDS_INPUT) {
        m->head = msg->mds_input;
        m->head_waits = m->head.kind == MDS_INPUT_MESSAGE;
        if (m->head_waits) {
            return true;
        }
        item.kind = MSG_NONE;
        item.correlation = 0;
    } else if (m->head_waits && has_body(msg->kind)) {
        m->head_waits = false;
        body_from(&item, msg);
    } else {
        return false;
    }

    item.head = m->head;
    if (item.head.seq == 0) {
        receive_forwarded(m, &item);
    } else {
        receive_ordered(m, &item);
    }
    return true;
}

/* -- Changes of the ordering side. -- */

static void drop_queues(struct mds *m)
{
    m->peer_synced = false;
    m->head_waits = false;
    m->tick_ordered = false;
    m->unacked.n = 0;
    m->forwarded.n = 0;
}

void mds_order_begin(struct mds *m)
{
    ASSERT(enabled(m));
    drop_queues(m);
    m->ordered = m->seq;

    memset(m->paths, 0, sizeof m->paths);
    order_one(m, MDS_INPUT_BEGIN, (struct proc_id){0}, m->side, 0);
    for (uint16_t v = 1; v <= m->topology->procs_n; v++) {
        if (m->linked[v]) {
            order_one(m, MDS_INPUT_LINK_UP, (struct proc_id){v}, m->side, 0);
        }
    }
}

void mds_order_alone(struct mds *m)
{
    struct mds_item item;
    ASSERT(enabled(m));

    m->peer_synced = false;
    m->head_waits = false;
    apply_up_to(m, UINT64_MAX);
    ASSERT(m->ordered == m->seq);

    order_one(m, MDS_INPUT_SIDE_LOST, (struct proc_id){0}, other(m->side), 0);
    while (pop(&m->forwarded, &item)) {
        order(m, &item);
    }
    order_stored(m);
}

void mds_order_end(struct mds *m)
{
    drop_queues(m);
    m->ordered = m->seq;
}

/* -- State transfer. -- */

static void send_to_peer(void *context, const struct msg *msg)
{
    const struct mds *m = context;
    world_send(m->world, LINK_PRIVATE, m->peer, msg);
}

void mds_order_send_state(struct mds *m)
{
    struct msg msg;
    ASSERT(enabled(m));

    m->peer_synced = false;
    apply_up_to(m, UINT64_MAX);
    ASSERT(m->ordered == m->seq);
    order_one(m, MDS_INPUT_SIDE_LOST, (struct proc_id){0}, other(m->side), 0);

    struct msg_mds_end end = {.seq = m->seq, .at_us = m->at_us, .ticket = m->ticket};
    icm_state_export(&m->icm, m, send_to_peer, &end);

    msg.correlation = 0;
    for (uint16_t v = 1; v <= m->topology->procs_n; v++) {
        const struct mds_path *p = &m->paths[v];
        msg.kind = MSG_MDS_PATH;
        msg.mds_path =
            (struct msg_mds_path){.pg = {v}, .linked = p->linked, .path = (uint32_t)p->active};
        if (p->linked != 0) {
            send_to_peer(m, &msg);
        }
    }

    msg.kind = MSG_MDS_END;
    msg.mds_end = end;
    send_to_peer(m, &msg);

    m->peer_synced = true;
    m->peer_stored = 0;
}

static void store_durable(void *context, const struct msg *msg)
{
    struct mds *m = context;
    note_ticket(m, m->world->store(m->world->context, msg));
}

static enum err finish_transfer(struct mds *m, const struct msg_mds_end *end)
{
    TRY(icm_state_import_end(&m->icm, end));

    m->seq = m->ordered = end->seq;
    m->at_us = end->at_us;
    m->clock_us = end->at_us - m->now.us;
    m->ticket = end->ticket;
    m->stored_on_both = 0;
    m->tickets_n = 0;
    m->stored = 0;

    m->icm.grants.orders = m->icm.router.call_keys.side = other(m->side);
    icm_state_durable(&m->icm, m, store_durable);
    return ERR_OK;
}

enum err mds_order_receive_state(struct mds *m, const struct msg *msg, bool *ret_last)
{
    if (!m->taking) {
        m->taking = true;
        drop_queues(m);
        memset(m->paths, 0, sizeof m->paths);
        icm_state_clear(&m->icm);
    }

    *ret_last = msg->kind == MSG_MDS_END;
    if (msg->kind == MSG_MDS_END) {
        return finish_transfer(m, &msg->mds_end);
    }
    if (msg->kind != MSG_MDS_PATH) {
        return icm_state_import(&m->icm, msg);
    }
    if (!is_pg(m, msg->mds_path.pg)) {
        return ERR_INVALID;
    }

    m->paths[msg->mds_path.pg.v] =
        (struct mds_path){.linked = msg->mds_path.linked, .active = (enum side)msg->mds_path.path};
    grants_linked(&m->icm.grants, msg->mds_path.pg, msg->mds_path.path != SIDE_NONE);
    return ERR_OK;
}
