#include "node/process/desktop_server.h"

#include <stdio.h>

static void start(void *self, struct instant)
{
    struct desktop_server *s = self;

    s->world->listen(s->world->context, LINK_OPERATOR, true);
    if (s->administers) {
        s->world->listen(s->world->context, LINK_DESKTOP, true);
    } else {
        finesse_start(&s->finesse);
    }
}

static void operator_message(struct desktop_server *s, struct proc_id peer, const struct msg *in)
{
    struct msg out = {.kind = MSG_OP_DONE};
    if (in->kind == MSG_OP_STATUS) {
        out.op_done.id = in->op_status.id;
    } else if (in->kind != MSG_OP_COMMAND) {
        return;
    } else if (in->op_command.verb == OP_VERB_SHUTDOWN) {
        out.op_done.id = in->op_command.id;
        s->ended = true;
    } else {
        out.op_done.id = in->op_command.id;
        out.op_done.reason = REASON_BAD_REQUEST;
        snprintf(out.op_done.text, sizeof out.op_done.text, "this server does not know how to %s",
                 op_verb_text((enum op_verb)in->op_command.verb));
    }

    world_send(s->world, LINK_OPERATOR, peer, &out);
}

static void message(void *self, struct instant now, enum link link, struct proc_id peer,
                    const struct msg *msg)
{
    struct desktop_server *s = self;
    if (link == LINK_OPERATOR) {
        operator_message(s, peer, msg);
    } else if (link == LINK_DESKTOP && !s->administers) {
        finesse_message(&s->finesse, now, peer, msg);
    }
}

static void link_up(void *self, struct instant now, enum link link, struct proc_id peer)
{
    struct desktop_server *s = self;
    if (link == LINK_DESKTOP && !s->administers) {
        finesse_link(&s->finesse, now, peer, true);
    }
}

static void link_down(void *self, struct instant now, enum link link, struct proc_id peer,
                      enum reason)
{
    struct desktop_server *s = self;
    if (link == LINK_DESKTOP && !s->administers) {
        finesse_link(&s->finesse, now, peer, false);
    }
}

static struct instant deadline(const void *self)
{
    const struct desktop_server *s = self;
    return s->finesse.deadline;
}

static void tick(void *self, struct instant now)
{
    struct desktop_server *s = self;
    finesse_tick(&s->finesse, now);
}

struct process desktop_server_init(struct desktop_server *s, const struct topology *topology,
                                   struct proc_id self, const struct world *world)
{
    s->world = world;
    s->administers = topology_proc_of(topology, self)->kind == PROC_ADMIN;
    s->ended = false;
    finesse_init(&s->finesse, topology, self, world);

    return (struct process){.self = s,
                            .start = start,
                            .message = message,
                            .link_up = link_up,
                            .link_down = link_down,
                            .deadline = deadline,
                            .tick = tick};
}
