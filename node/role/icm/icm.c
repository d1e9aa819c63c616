#include "node/role/icm/icm.h"

#include "node/base/valid.h"
#include "node/role/icm/record_check.h"

#include <stdio.h>
#include <string.h>

void icm_init(struct icm *icm, const struct topology *topology, const struct world *world)
{
    memset(icm, 0, offsetof(struct icm, router));
    icm->topology = topology;
    icm->world = world;
    grants_init(&icm->grants, topology, world);
    acks_init(&icm->acks);
    router_init(&icm->router, topology, world, &icm->grants);
}

void icm_restore(struct icm *icm, const struct msg *msg)
{
    if (msg->kind == MSG_PG_GRANT) {
        grants_restore(&icm->grants, &msg->pg_grant);
    } else if (msg->kind == MSG_ROUTE_ANSWER && msg->route_answer.kind == ROUTE_NONE) {
        call_keys_restore(&icm->router.call_keys, msg->route_answer.day, msg->route_answer.key);
    }
}

void icm_note_issued(struct icm *icm, const struct msg *msg)
{
    if (msg->kind == MSG_PG_GRANT) {
        grants_note_issued(&icm->grants, &msg->pg_grant);
    } else if (msg->kind == MSG_ROUTE_ANSWER && msg->route_answer.kind == ROUTE_NONE) {
        call_keys_note_issued(&icm->router.call_keys, msg->route_answer.day, msg->route_answer.key);
    }
}

void icm_start(struct icm *icm, struct instant now, int64_t wall_us)
{
    call_keys_start(&icm->router.call_keys, now, wall_us);
}

void icm_begin(struct icm *icm, struct instant now, int64_t wall_us, enum side side)
{
    grants_begin(&icm->grants);
    icm->grants.orders = side;
    acks_init(&icm->acks);

    for (uint32_t i = 0; i < icm->grants.pairs_n; i++) {
        router_forget(&icm->router, VALID_AT(icm->grants.pairs, i).pair);
    }

    call_keys_start_alone(&icm->router.call_keys, now, wall_us, side);
}

void icm_reject(struct icm *icm, struct proc_id peer, enum reason reason, const char *why)
{
    struct event event = {.kind = EVENT_MESSAGE_REJECTED, .peer = peer, .reason = reason};
    snprintf(event.text, sizeof event.text, "%s", why);
    icm->rejected++;
    world_trace(icm->world, &event);
}

/* The sender's PG pair, if it is the active side and `epoch` is current. Otherwise the message is
 * rejected, and the result is NULL. */
static const struct grants_pair *check_epoch(struct icm *icm, struct proc_id peer, uint32_t epoch,
                                             const struct msg *msg)
{
    if (!grants_valid(&icm->grants, peer, epoch)) {
        icm_reject(icm, peer, REASON_OLD_EPOCH, msg_name(msg->kind));
        return NULL;
    }
    return grants_of(&icm->grants, peer);
}

/* A rejected record gets no acknowledgement of its own; that of a later record covers it. */
static void take_record(struct icm *icm, struct proc_id peer, const struct msg *msg,
                        uint64_t outbox)
{
    const struct grants_pair *p = grants_of(&icm->grants, peer);
    const char *wrong = p == NULL ? "record from a process that is not a PG side"
                                  : record_check_wrong(icm->topology, p->pair, msg);
    if (wrong != NULL) {
        icm_reject(icm, peer, REASON_BAD_REQUEST, wrong);
        return;
    }

    uint64_t ticket = icm->world->store(icm->world->context, msg);
    acks_add(&icm->acks, peer, ticket, outbox);
}

/* Pass a message to the router if its epoch is current. */
static void route_message(struct icm *icm, struct instant now, struct proc_id peer,
                          const struct msg *msg, uint32_t epoch)
{
    const struct grants_pair *p = check_epoch(icm, peer, epoch, msg);
    if (p == NULL) {
        return;
    }

    if (msg->kind == MSG_ROUTE_REQUEST) {
        router_request(&icm->router, now, peer, p->pair, &msg->route_request);
    } else if (msg->kind == MSG_ROUTE_CANCEL) {
        router_cancel(&icm->router, now, p->pair, &msg->route_cancel);
    } else {
        ASSERT(msg->kind == MSG_AGENT_UPDATE);
        router_agent(&icm->router, now, p->pair, &msg->agent_update);
    }
}

static void hello(struct icm *icm, struct instant now, struct proc_id peer, const struct msg *msg)
{
    if (grants_hello(&icm->grants, now, peer, &msg->pg_hello) != ERR_OK) {
        icm_reject(icm, peer, REASON_BAD_REQUEST, "pg_hello with a wrong side, pair or epoch");
        return;
    }

    const struct grants_pair *p = grants_of(&icm->grants, peer);
    if (!proc_id_some(p->active)) {
        router_forget(&icm->router, p->pair);
    }
}

void icm_message(struct icm *icm, struct instant now, struct proc_id peer, const struct msg *msg)
{
    /* No switch: only a few message kinds are valid on this link, and all others are rejected. */
    if (msg->kind == MSG_PG_HELLO) {
        hello(icm, now, peer, msg);
    } else if (msg->kind == MSG_PG_WEIGHT) {
        if (grants_weigh(&icm->grants, peer, &msg->pg_weight) != ERR_OK) {
            icm_reject(icm, peer, REASON_BAD_REQUEST, "pg_weight with a wrong side or pair");
        }
    } else if (msg->kind == MSG_ROUTE_REQUEST) {
        route_message(icm, now, peer, msg, msg->route_request.epoch);
    } else if (msg->kind == MSG_ROUTE_CANCEL) {
        route_message(icm, now, peer, msg, msg->route_cancel.epoch);
    } else if (msg->kind == MSG_AGENT_UPDATE) {
        route_message(icm, now, peer, msg, msg->agent_update.epoch);
    } else if (msg->kind == MSG_RECORD_TCD) {
        take_record(icm, peer, msg, msg->record_tcd.outbox);
    } else if (msg->kind == MSG_RECORD_LOGOUT) {
        take_record(icm, peer, msg, msg->record_logout.outbox);
    } else if (msg->kind == MSG_RECORD_STATE) {
        take_record(icm, peer, msg, msg->record_state.outbox);
    } else {
        icm_reject(icm, peer, REASON_BAD_REQUEST, msg_name(msg->kind));
    }
}

void icm_link_up(struct icm *icm, struct instant now, struct proc_id peer)
{
    grants_link(&icm->grants, now, peer, true);
}

void icm_link_down(struct icm *icm, struct instant now, struct proc_id peer)
{
    grants_link(&icm->grants, now, peer, false);

    const struct grants_pair *p = grants_of(&icm->grants, peer);
    if (p != NULL && proc_id_eq(p->active, peer)) {
        /* Updates are lost while the link is down; the PG resends everything after its hello. */
        router_forget(&icm->router, p->pair);
    }
}

void icm_stored(struct icm *icm, struct instant now, uint64_t ticket)
{
    call_keys_stored(&icm->router.call_keys, ticket);

    for (const struct grants_pair *p; (p = grants_stored(&icm->grants, now, ticket)) != NULL;) {
        router_forget(&icm->router, p->pair);
    }

    for (uint16_t v = 1; v <= icm->topology->procs_n; v++) {
        uint64_t outbox = acks_stored(&icm->acks, (struct proc_id){v}, ticket);
        if (outbox != 0) {
            struct msg msg; /* an initializer would clear all 47 kB */
            msg.kind = MSG_RECORD_ACK;
            msg.correlation = 0;
            msg.record_ack = (struct msg_record_ack){.outbox = outbox};
            world_send(icm->world, LINK_CONTROLLER, (struct proc_id){v}, &msg);
        }
    }

    if (icm->router.keyless > 0) {
        router_serve(&icm->router, now);
    }
}

struct instant icm_deadline(const struct icm *icm)
{
    return router_deadline(&icm->router);
}

void icm_tick(struct icm *icm, struct instant now)
{
    router_tick(&icm->router, now);
}

void icm_status(const struct icm *icm, struct msg_op_icm_status *ret_status)
{
    *ret_status = (struct msg_op_icm_status){
        .queued = router_queued(&icm->router),
        .agents_ready = router_ready(&icm->router),
        .routed = icm->router.routed,
    };

    if (icm->grants.pairs_n > 0) {
        ret_status->active_pg = icm->grants.pairs[0].active;
        ret_status->epoch = icm->grants.pairs[0].highest;
    }
}
