/* The effects of a simulated process: on the network, its store, the media and its wires. */
#include "cluster/sim/sim_proc_parts.h"

#include "cluster/sim/audit/audit.h"

/* -- What the roles ask for. -- */

static void send_to(void *context, enum link link, struct proc_id peer, const struct msg *msg)
{
    struct sim_proc *p = context;
    ASSERT(msg_allowed(msg->kind, link));
    if (!p->alive) {
        return;
    }

    audit_sent(p->shared->audit, p->self, link == LINK_LOCAL ? p->self : peer, msg);
    if (link != LINK_OPERATOR) {
        turn_send(&p->turn, link, peer, msg);
    } else if (p->shared->answer != NULL) {
        p->shared->answer(p->shared->context, p->self, msg);
    }
}

static void listen_on(void *context, enum link link, bool on)
{
    struct sim_proc *p = context;
    if (p->alive) {
        enum err err = hub_listen(p->turn.hub, link, on);
        ASSERT(err == ERR_OK);
    }
}

static void connect_to(void *context, enum link link, struct proc_id peer, bool on)
{
    struct sim_proc *p = context;
    if (p->alive) {
        enum err err = hub_connect(p->turn.hub, link, peer, on);
        ASSERT(err == ERR_OK);
    }
}

static bool acknowledges(void *context, enum link link, struct proc_id peer)
{
    const struct sim_proc *p = context;
    return sim_net_acknowledges(p->shared->net, p->self, peer, link);
}

static uint64_t store_put(void *context, const struct msg *msg)
{
    struct sim_proc *p = context;
    ASSERT(p->store != NULL); /* only PGs and controllers have a store */
    if (p->kind == PROC_PG && msg->kind == MSG_RECORD_TCD) {
        sim_skews_record(&p->skews, p->turn.now, msg->record_tcd.outbox, msg->record_tcd.wall_us);
    }

    audit_stored(p->shared->audit, p->self, msg);
    return sim_db_put(p->store, turn_author(&p->turn, msg), msg);
}

static bool store_row_after(void *context, int64_t after, const int64_t held[2],
                            struct msg *ret_msg)
{
    struct sim_proc *p = context;
    return sim_db_row_after(p->store, after, held, ret_msg);
}

static void store_trim(void *context, uint64_t outbox)
{
    struct sim_proc *p = context;
    sim_db_trim(p->store, outbox);
}

static void store_rows(void *context, struct world_rows *ret_rows)
{
    struct sim_proc *p = context;
    /* sim_db keeps only call records (TCD) as rows. */
    *ret_rows = (struct world_rows){.tcd = sim_db_rows_stored(p->store)};
    sim_db_last(p->store, ret_rows->last);
}

static void order_media(void *context, const struct media_order *order)
{
    struct sim_proc *p = context;
    ASSERT(p->kind == PROC_FLEET);
    if (p->alive) {
        sim_media_order(p->shared->media, p->self, order);
        p->shared->media_changed(p->shared->context);
    }
}

/* -- What an edge asks for. -- */

static void wire_listen(void *context, uint16_t port, bool datagrams, bool on)
{
    const struct sim_proc *p = context;
    if (p->alive) {
        sim_wires_effects().listen(p->host, port, datagrams, on);
    }
}

static uint32_t wire_dial(void *context, uint16_t port, struct endpoint to)
{
    const struct sim_proc *p = context;
    return p->alive ? sim_wires_effects().dial(p->host, port, to) : 0;
}

static void wire_send(void *context, const struct wire_path *path, const void *bytes, size_t length)
{
    const struct sim_proc *p = context;
    if (p->alive) {
        sim_wires_effects().send(p->host, path, bytes, length);
    }
}

static void wire_close(void *context, uint32_t stream)
{
    const struct sim_proc *p = context;
    if (p->alive) {
        sim_wires_effects().close(p->host, stream);
    }
}

static uint32_t wire_address(void *context)
{
    const struct sim_proc *p = context;
    return sim_wires_proc_ip(p->self);
}

void sim_proc_world_init(struct sim_proc *p,
                         void (*trace)(void *context, const struct event *event))
{
    p->world = (struct world){.context = p,
                              .send = send_to,
                              .listen = listen_on,
                              .connect = connect_to,
                              .acknowledges = acknowledges,
                              .trace = trace,
                              .store = store_put,
                              .trim = store_trim,
                              .media = order_media,
                              .rows = store_rows,
                              .row_after = store_row_after};
    p->world.wire = (struct wire_effects){.listen = wire_listen,
                                          .dial = wire_dial,
                                          .send = wire_send,
                                          .close = wire_close,
                                          .address = wire_address,
                                          .address_of = sim_wires_effects().address_of};
}
