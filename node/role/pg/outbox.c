#include "node/role/pg/outbox.h"

#include "node/base/minmax.h"
#include "proto/record.h"

#include <stddef.h>
#include <stdio.h>
#include <string.h>

void outbox_init(struct outbox *r, const struct world *world)
{
    memset(r, 0, offsetof(struct outbox, entries));
    r->world = world;
}

static struct outbox_entry *at(struct outbox *r, uint64_t count)
{
    return &r->entries[count & (OUTBOX_MAX - 1)];
}

static uint64_t *number_in(struct msg *msg)
{
    if (msg->kind == MSG_RECORD_TCD) {
        return &msg->record_tcd.outbox;
    }
    return msg->kind == MSG_RECORD_LOGOUT ? &msg->record_logout.outbox : &msg->record_state.outbox;
}

static void keep(struct outbox *r, const struct msg *msg, uint64_t number, uint64_t ticket)
{
    struct outbox_entry *e = at(r, r->head);
    e->number = number;
    e->ticket = ticket;
    e->kind = msg->kind;

    if (msg->kind == MSG_RECORD_TCD) {
        e->tcd = msg->record_tcd;
    } else if (msg->kind == MSG_RECORD_LOGOUT) {
        e->logout = msg->record_logout;
    } else {
        e->state = msg->record_state;
    }

    r->head++;
}

static void drop(struct outbox *r, const struct msg *msg)
{
    struct event event = {.kind = EVENT_MESSAGE_REJECTED, .reason = REASON_FULL};
    snprintf(event.text, sizeof event.text, "outbox: %s", msg_name(msg->kind));
    r->dropped++;
    world_trace(r->world, &event);
}

void outbox_restore(struct outbox *r, const struct msg *msg)
{
    if (!record_is(msg->kind) || r->head - r->first == OUTBOX_MAX) {
        return;
    }

    uint64_t number = record_outbox(msg);
    keep(r, msg, number, 0);
    r->stored = r->head;
    r->last = max(r->last, number);
}

void outbox_start(struct outbox *r, struct incarnation incarnation)
{
    r->last = max(r->last, incarnation.v << 32);
}

static void send_more(struct outbox *r)
{
    if (!proc_id_some(r->controller)) {
        return;
    }

    r->sent = max(r->sent, r->first);

    while (r->sent < r->stored && r->sent - r->first < OUTBOX_WINDOW) {
        const struct outbox_entry *e = at(r, r->sent);
        struct msg out;
        out.kind = e->kind;
        out.correlation = 0;
        if (e->kind == MSG_RECORD_TCD) {
            out.record_tcd = e->tcd;
            out.correlation = e->tcd.call.v;
        } else if (e->kind == MSG_RECORD_LOGOUT) {
            out.record_logout = e->logout;
        } else {
            out.record_state = e->state;
        }

        world_send(r->world, LINK_CONTROLLER, r->controller, &out);
        r->sent++;
    }
}

void outbox_add(struct outbox *r, struct msg *msg)
{
    ASSERT(record_is(msg->kind));
    uint64_t waiting = r->head - r->first;
    if (waiting == OUTBOX_MAX || (msg->kind == MSG_RECORD_STATE && waiting >= OUTBOX_STATES_MAX)) {
        drop(r, msg);
        return;
    }

    uint64_t number = ++r->last;
    *number_in(msg) = number;
    uint64_t ticket = r->world->store(r->world->context, msg);
    keep(r, msg, number, ticket);
}

void outbox_stored(struct outbox *r, uint64_t ticket)
{
    while (r->stored < r->head && at(r, r->stored)->ticket <= ticket) {
        r->stored++;
    }

    send_more(r);
}

void outbox_controller(struct outbox *r, struct proc_id controller)
{
    r->controller = controller;
    r->sent = r->first;
    send_more(r);
}

void outbox_ack(struct outbox *r, uint64_t number)
{
    uint64_t before = r->first;
    while (r->first < r->stored && at(r, r->first)->number <= number) {
        r->first++;
    }

    if (r->first != before) {
        r->world->trim(r->world->context, at(r, r->first - 1)->number);
    }

    /* Reuse the first slots, so that the other pages of the ring stay untouched. */
    if (r->first == r->head) {
        r->head = r->first = r->stored = r->sent = 0;
    }

    send_more(r);
}

uint64_t outbox_waiting(const struct outbox *r)
{
    return r->head - r->first;
}

uint32_t outbox_unstored(const struct outbox *r)
{
    return (uint32_t)(r->head - r->stored);
}
