#include "node/hub/turn.h"

#include "proto/record.h"

#include <stdio.h>

#define ROUNDS_MAX        64 /* rounds of local messages and deadlines in one turn */
#define REJECTED_EVERY_MS 1000

static struct instant read_clock(struct turn *t)
{
    t->now = t->ground.now(t->world->context);
    return t->now;
}

static void deliver(struct turn *t, struct instant now, enum link link, struct proc_id peer,
                    const struct msg *msg)
{
    if (t->ground.deliver != NULL) {
        t->ground.deliver(t->world->context, link, peer, msg);
    } else {
        t->process->message(t->process->self, now, link, peer, msg);
    }
}

/* -- From the hub. -- */

static void trace_link(const struct turn *t, enum link link, struct event e)
{
    snprintf(e.text, sizeof e.text, "%s", msg_link_name(link));
    world_trace(t->world, &e);
}

static void on_message(void *context, enum link link, struct proc_id peer, const struct msg *msg)
{
    struct turn *t = context;
    const struct instant now = read_clock(t);

    t->sender = peer;
    deliver(t, now, link, peer, msg);
    t->sender = (struct proc_id){0};
}

static void on_up(void *context, enum link link, struct proc_id peer)
{
    struct turn *t = context;
    const struct instant now = read_clock(t);
    trace_link(t, link, (struct event){.kind = EVENT_LINK_UP, .peer = peer});

    if (t->process->link_up != NULL) {
        t->process->link_up(t->process->self, now, link, peer);
    }
}

static void on_down(void *context, enum link link, struct proc_id peer, enum reason reason,
                    struct instant heard)
{
    struct turn *t = context;
    const struct instant now = read_clock(t);
    const struct event e = {
        .kind = EVENT_LINK_DOWN, .peer = peer, .reason = reason, .value = now.us - heard.us};

    trace_link(t, link, e);
    if (t->process->link_down != NULL) {
        t->process->link_down(t->process->self, now, link, peer, reason);
    }
}

static void on_rejected(void *context, enum link link, struct proc_id peer, enum err why)
{
    turn_reject(context, (unsigned)link, peer, why);
}

/* The figures need only the links that carry calls. Two processes share at most one of those. */
static void on_stalled(void *context, enum link link, struct proc_id peer, bool stalled)
{
    if (link == LINK_MEMBER || link == LINK_PRIVATE || link == LINK_OPERATOR) {
        return;
    }

    const enum event_kind kind = stalled ? EVENT_LINK_STALLED : EVENT_LINK_RESUMED;
    trace_link(context, link, (struct event){.kind = kind, .peer = peer});
}

struct hub_events turn_hub_events(struct turn *t)
{
    return (struct hub_events){t, on_message, on_up, on_down, on_rejected, on_stalled};
}

/* -- From the roles and the world. -- */

void turn_send(struct turn *t, enum link link, struct proc_id peer, const struct msg *msg)
{
    ASSERT(msg_allowed(msg->kind, link));
    if (link == LINK_LOCAL || (link == LINK_STATION && peer.v == t->self.v)) {
        mailbox_put(&t->local, link, msg);
    } else {
        hub_send(t->hub, link, peer, msg);
    }
}

struct proc_id turn_author(const struct turn *t, const struct msg *msg)
{
    /* A duplexed controller has stamped the record with its original sender. */
    if (record_is(msg->kind) && proc_id_some(record_sender(msg))) {
        return record_sender(msg);
    }
    return proc_id_some(t->sender) ? t->sender : t->self;
}

void turn_stored(struct turn *t, uint64_t ticket)
{
    if (ticket > t->stored && t->process->stored != NULL) {
        t->stored = ticket;
        t->process->stored(t->process->self, read_clock(t), ticket);
    }
}

void turn_reject(struct turn *t, unsigned listener, struct proc_id peer, enum err why)
{
    t->rejected[listener][why].waiting++;
    t->rejected[listener][why].peer = peer;
    t->untraced++;
}

/* -- The end of a turn. -- */

static struct instant roles_deadline(const struct turn *t)
{
    return t->process->deadline != NULL ? t->process->deadline(t->process->self) : INSTANT_NEVER;
}

static void run_due(struct turn *t)
{
    for (unsigned i = 0; i < ROUNDS_MAX; i++) {
        const struct instant now = read_clock(t);
        const bool raft = t->ground.raft != NULL && t->ground.raft(t->world->context);
        const bool due = instant_reached(now, roles_deadline(t));
        if (mailbox_empty(&t->local) && !due && !raft) {
            return;
        }

        enum link link = LINK_LOCAL;
        while (mailbox_take(&t->local, &link, &t->message)) {
            deliver(t, now, link, t->self, &t->message);
        }
        if (due) {
            t->process->tick(t->process->self, now);
        }
    }
}

static const char *listener_name(unsigned listener)
{
    if (listener == TURN_AT_RAFT) {
        return "raft";
    }
    if (listener == TURN_AT_TAP) {
        return "tap";
    }
    if (listener == TURN_AT_WIRE) {
        return "wire";
    }
    return msg_link_name((enum link)listener);
}

static void trace_rejected(struct turn *t, unsigned listener, enum err why)
{
    struct turn_rejected *r = &t->rejected[listener][why];
    if (r->waiting == 0 ||
        !instant_reached(t->now, instant_add(r->traced, duration_ms(REJECTED_EVERY_MS)))) {
        return;
    }

    struct event e = {
        .kind = EVENT_MESSAGE_REJECTED, .peer = r->peer, .value = (int64_t)r->waiting};
    snprintf(e.text, sizeof e.text, "%s: %s", listener_name(listener), err_text(why));
    world_trace(t->world, &e);

    t->untraced -= r->waiting;
    r->waiting = 0;
    r->traced = t->now;
}

void turn_end(struct turn *t)
{
    run_due(t);

    if (t->ground.media != NULL) {
        t->ground.media(t->world->context);
        run_due(t);
    }

    if (t->ground.commit != NULL) {
        t->ground.commit(t->world->context);
    }

    hub_turn(t->hub, t->now);

    for (unsigned listener = 0; listener < TURN_LISTENERS && t->untraced > 0; listener++) {
        for (unsigned why = 0; why < ERR_COUNT; why++) {
            trace_rejected(t, listener, (enum err)why);
        }
    }
}

struct instant turn_deadline(const struct turn *t)
{
    if (!mailbox_empty(&t->local)) {
        return t->now;
    }
    return instant_min(roles_deadline(t), hub_deadline(t->hub));
}
