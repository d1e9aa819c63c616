#include "node/role/finesse/finesse.h"

#include "node/base/minmax.h"

#include <string.h>

void finesse_init(struct finesse *f, const struct topology *topology, struct proc_id self,
                  const struct world *world)
{
    memset(f, 0, offsetof(struct finesse, desktops) + topology->agents_n * sizeof f->desktops[0]);
    f->topology = topology;
    f->world = world;
    f->pair = topology_proc_of(topology, self)->pair;
    f->sides = design_pair(topology, f->pair);
    f->admins = design_kind(topology, PROC_ADMIN);
    f->deadline = INSTANT_NEVER;
}

void finesse_start(struct finesse *f)
{
    f->world->listen(f->world->context, LINK_DESKTOP, true);
    PROC_SET_EACH (id, f->sides | f->admins) {
        f->world->connect(f->world->context, LINK_DESKTOP, id, true);
    }
}

/* Send f->out, whose body is filled. */
static void send(struct finesse *f, struct proc_id peer, enum msg_kind kind)
{
    f->out.kind = kind;
    f->out.correlation = f->out.desktop_open.agent.v;
    world_send(f->world, LINK_DESKTOP, peer, &f->out);
}

static void open_at_side(struct finesse *f, struct agent_id agent)
{
    f->out.desktop_open = (struct msg_desktop_open){.agent = agent};
    send(f, f->side, MSG_DESKTOP_OPEN);
}

static void close_desktop(struct finesse *f, struct proc_id fleet, struct agent_id agent)
{
    f->out.desktop_closed =
        (struct msg_desktop_closed){.agent = agent, .reason = REASON_NOT_ACTIVE};
    send(f, fleet, MSG_DESKTOP_CLOSED);
}

static void trace(const struct finesse *f, struct proc_id side, enum reason reason)
{
    world_trace(f->world,
                &(struct event){.kind = EVENT_DESKTOP_SERVER, .peer = side, .reason = reason});
}

/* -- The session with the PG. -- */

static bool can_work(const struct finesse *f)
{
    return (f->linked & f->sides) != 0 && (f->admins == 0 || (f->linked & f->admins) != 0);
}

static void leave_service(struct finesse *f, struct instant now, enum reason reason)
{
    if (f->state == FINESSE_SERVING || f->state == FINESSE_FOLLOWING) {
        trace(f, (struct proc_id){0}, reason);
    }

    for (uint32_t i = 0; i < f->topology->agents_n; i++) {
        if (proc_id_some(f->desktops[i].fleet)) {
            close_desktop(f, f->desktops[i].fleet, f->topology->agents[i].id);
            f->desktops[i] = (struct finesse_desktop){0};
        }
    }

    f->state = FINESSE_SEEKING;
    f->deadline = now;
}

/* Ask the next side that has a link. */
static void seek(struct finesse *f, struct instant now)
{
    if (!can_work(f)) {
        f->deadline = INSTANT_NEVER; /* finesse_link resumes */
        return;
    }

    const uint64_t others = f->linked & f->sides & ~proc_set_of(f->side);
    if (others != 0) {
        f->side = proc_set_first(others);
    }
    open_at_side(f, (struct agent_id){0});
    f->deadline = instant_add(now, duration_ms((int64_t)FINESSE_ANSWER_MS << f->late_answers));
}

static void serve(struct finesse *f)
{
    f->state = FINESSE_SERVING;
    f->late_answers = 0;
    f->deadline = INSTANT_NEVER;
    trace(f, f->side, REASON_NONE);

    for (uint32_t i = 0; i < f->topology->agents_n; i++) {
        if (proc_id_some(f->desktops[i].fleet)) {
            open_at_side(f, f->topology->agents[i].id);
        }
    }
}

static void on_answer(struct finesse *f, struct instant now, enum reason reason)
{
    const bool follows = f->state == FINESSE_FOLLOWING;
    if (!follows && f->state != FINESSE_SEEKING) {
        return;
    }

    if (reason != REASON_NONE) {
        f->deadline = instant_add(now, duration_ms(follows ? FINESSE_FOLLOW_MS : FINESSE_SEEK_MS));
    } else if (follows) {
        serve(f);
    } else if (can_work(f)) {
        f->state = FINESSE_LOADING;
        f->deadline = instant_add(now, f->topology->timers.desktop_recovery);
    }
}

static void on_given_up(struct finesse *f, struct instant now, enum reason reason)
{
    if (reason != REASON_PLANNED || f->state != FINESSE_SERVING) {
        leave_service(f, now, reason);
        return;
    }

    f->state = FINESSE_FOLLOWING;
    f->follow_until = instant_add(now, duration_ms(FINESSE_FOLLOW_MAX_MS));
    seek(f, now);
}

void finesse_link(struct finesse *f, struct instant now, struct proc_id peer, bool up)
{
    if (up) {
        f->linked |= proc_set_of(peer);
        if (f->state == FINESSE_SEEKING && f->deadline.us == INSTANT_NEVER.us) {
            seek(f, now);
        }
        return;
    }

    f->linked &= ~proc_set_of(peer);
    for (uint32_t i = 0; i < f->topology->agents_n; i++) {
        if (proc_id_eq(f->desktops[i].fleet, peer)) {
            f->desktops[i] = (struct finesse_desktop){0};
        }
    }
    if (proc_id_eq(peer, f->side) || !can_work(f)) {
        leave_service(f, now, REASON_PEER_LOST);
    }
}

void finesse_tick(struct finesse *f, struct instant now)
{
    if (!instant_reached(now, f->deadline)) {
        return;
    }

    if (f->state == FINESSE_LOADING) {
        serve(f);
        return;
    }
    if (f->state == FINESSE_FOLLOWING && instant_reached(now, f->follow_until)) {
        leave_service(f, now, REASON_TIMEOUT);
    }
    seek(f, now);
}

/* -- Desktops. -- */

/* Why the server refuses a sign-in now; REASON_NONE: it takes it. */
static enum reason admit(struct finesse *f, struct instant now)
{
    if (f->state != FINESSE_SERVING) {
        return can_work(f) ? REASON_NOT_ACTIVE : REASON_OUT_OF_SERVICE;
    }
    if (!instant_reached(now, f->sign_in_at)) {
        return REASON_THROTTLED;
    }

    const int64_t oldest_us = now.us - duration_ms(FINESSE_SIGN_IN_GAP_MS).us;
    f->sign_in_at.us =
        max(f->sign_in_at.us, oldest_us) + 1000000 / f->topology->timers.sign_ins_per_s;
    return REASON_NONE;
}

static void sign_in(struct finesse *f, struct instant now, struct proc_id fleet,
                    const struct agent_info *agent)
{
    const enum reason reason = admit(f, now);
    if (reason != REASON_NONE) {
        f->desktops[agent->nth] = (struct finesse_desktop){0};
        f->out.desktop_opened = (struct msg_desktop_opened){.agent = agent->id, .reason = reason};
        send(f, fleet, MSG_DESKTOP_OPENED);
        return;
    }

    f->desktops[agent->nth] = (struct finesse_desktop){.fleet = fleet};
    open_at_side(f, agent->id);
}

static void from_desktop(struct finesse *f, struct instant now, struct proc_id fleet,
                         const struct agent_info *agent, const struct msg *msg)
{
    if (msg->kind == MSG_DESKTOP_OPEN) {
        sign_in(f, now, fleet, agent);
    } else if (!proc_id_eq(f->desktops[agent->nth].fleet, fleet)) {
        close_desktop(f, fleet, agent->id);
    } else if (f->state == FINESSE_SERVING) {
        world_send(f->world, LINK_DESKTOP, f->side, msg);
    } /* else the desktop repeats its request after a timeout */
}

static void from_side(struct finesse *f, struct finesse_desktop *desktop, const struct msg *msg)
{
    if (f->state != FINESSE_SERVING || !proc_id_some(desktop->fleet)) {
        return;
    }

    const struct msg_desktop_opened *opened = &msg->desktop_opened;
    const bool is_answer = msg->kind == MSG_DESKTOP_OPENED;
    if (is_answer && opened->reason != REASON_NONE) {
        close_desktop(f, desktop->fleet, opened->agent);
        *desktop = (struct finesse_desktop){0};
    } else if (is_answer && desktop->open) {
        /* The desktop never noticed the planned switch, and needs only the present state. */
        f->out.desktop_agent = (struct msg_desktop_agent){.agent = opened->agent,
                                                          .state = opened->state,
                                                          .reason_code = opened->reason_code,
                                                          .in_service = opened->in_service};
        send(f, desktop->fleet, MSG_DESKTOP_AGENT);
    } else {
        world_send(f->world, LINK_DESKTOP, desktop->fleet, msg);
        desktop->open = desktop->open || is_answer;
        if (msg->kind == MSG_DESKTOP_CLOSED) {
            *desktop = (struct finesse_desktop){0};
        }
    }
}

void finesse_message(struct finesse *f, struct instant now, struct proc_id peer,
                     const struct msg *msg)
{
    /* `agent` is the first field of every DESKTOP message, so any member of the union will do. */
    const struct agent_id id = msg->desktop_open.agent;
    const bool of_side = proc_id_eq(peer, f->side);
    if (!of_side && proc_set_has(f->sides, peer)) {
        if (msg->kind == MSG_DESKTOP_OPENED && !agent_id_some(id) &&
            f->late_answers < FINESSE_DOUBLINGS) {
            f->late_answers++;
        }
        return; /* a side that this server has left */
    }

    struct agent_info agent;
    if (of_side && !agent_id_some(id) && msg->kind == MSG_DESKTOP_OPENED) {
        on_answer(f, now, (enum reason)msg->desktop_opened.reason);
    } else if (of_side && !agent_id_some(id) && msg->kind == MSG_DESKTOP_CLOSED) {
        on_given_up(f, now, (enum reason)msg->desktop_closed.reason);
    } else if (!topology_agent_by_id(f->topology, id, &agent) || agent.pair != f->pair) {
        world_trace(f->world, &(struct event){.kind = EVENT_MESSAGE_REJECTED,
                                              .peer = peer,
                                              .reason = REASON_BAD_REQUEST,
                                              .text = "no such agent at this server"});
    } else if (of_side) {
        from_side(f, &f->desktops[agent.nth], msg);
    } else {
        from_desktop(f, now, peer, &agent, msg);
    }
}
