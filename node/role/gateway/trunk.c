#include "node/role/gateway/trunk.h"

#include "node/base/ingress.h"
#include "node/base/minmax.h"
#include "node/base/timeouts.h"

#include <string.h>

#define PAUSE_MS 1000 /* before a CVP server repeats a call that a working node could not route */

static const struct topology_group *group_of(const struct gateway *g, const struct station_env *env)
{
    return &env->topology->groups[g->design->group];
}

static uint32_t rank_of(const struct gateway *g, const struct station_env *env, struct proc_id node)
{
    return topology_rank(env->topology, g->design->group, node);
}

static bool answers(const struct gateway *g, const struct station_env *env, uint32_t rank)
{
    return station_env_up(env, group_of(g, env)->members[rank]) && !g->members[rank].silent;
}

/* The first member that answers and is not in the set `tried`; none if there is none. */
static struct proc_id choose_node(const struct gateway *g, const struct station_env *env,
                                  uint32_t tried)
{
    for (uint32_t rank = 0; rank < group_of(g, env)->members_n; rank++) {
        if ((tried >> rank & 1) == 0 && answers(g, env, rank)) {
            return group_of(g, env)->members[rank];
        }
    }
    return (struct proc_id){0};
}

/* The bit of the next CVP server in turn; 0 if none is left. */
static uint8_t choose_cvp(struct gateway *g)
{
    for (uint32_t i = 0; i < g->design->cvp_n; i++) {
        const uint32_t bit = INGRESS_CVP(g->next_cvp);
        g->next_cvp = (g->next_cvp + 1) % g->design->cvp_n;
        if ((g->lost & bit) == 0) {
            return (uint8_t)bit;
        }
    }
    return 0;
}

/* A CVP server answers a caller even while no node does. */
bool trunk_is_usable(const struct gateway *g, const struct station_env *env)
{
    return g->design->cvp_n > 0 || proc_id_some(choose_node(g, env, 0));
}

/* -- Messages to a node. -- */

static void send_keepalive(const struct gateway *g, struct station_env *env, struct proc_id node)
{
    env->msg.station_keepalive = (struct msg_station_keepalive){.device = g->station.device};
    station_env_send(env, node, g->station.device, MSG_STATION_KEEPALIVE);
}

static void leave_all_calls(const struct gateway *g, struct station_env *env, struct proc_id node)
{
    env->msg.station_unregister = (struct msg_station_unregister){.device = g->station.device};
    station_env_send(env, node, g->station.device, MSG_STATION_UNREGISTER);
}

/* A call that has no id yet is hung up when its id arrives. */
static void leave_call(const struct gateway *g, struct station_env *env, const struct call_leg *leg)
{
    if (call_id_some(leg->call) && station_env_up(env, leg->server)) {
        env->msg.station_preserved =
            (struct msg_station_preserved){.device = g->station.device, .call = leg->call};
        station_env_send(env, leg->server, g->station.device, MSG_STATION_PRESERVED);
    }
}

/* -- Dialling. -- */

/* At first the trunk waits for a node as long as the nodes wait for each other. */
static struct duration answer_wait(const struct station_env *env, uint32_t doublings)
{
    const struct topology_timers *t = &env->topology->timers;
    return (struct duration){timeouts_mesh_us(t) << doublings};
}

void trunk_answered(struct gateway *g, const struct station_env *env, struct instant now,
                    const struct call_leg *leg)
{
    if (instant_since(now, leg->begin).us < answer_wait(env, 0).us) {
        g->members[rank_of(g, env, leg->server)].doublings = 0;
    }
}

/* The idle leg of a kept caller still has both numbers. */
static void dial(struct gateway *g, struct station_env *env, struct instant now,
                 struct gateway_channel *c)
{
    const struct proc_id node = choose_node(g, env, c->tried);
    if (!proc_id_some(node)) {
        c->tried = 0;
        c->kept = c->cvp != 0;
        c->dial_at = c->kept ? instant_add(now, duration_ms(PAUSE_MS)) : INSTANT_NEVER;
        if (!c->kept) {
            c->hangup_at = INSTANT_NEVER;
        }
        return;
    }

    g->lines = call_leg_next_line(g->lines);
    struct msg_station_dial m = {.device = g->station.device, .line = g->lines};
    memcpy(m.number, c->leg.to, sizeof m.number);
    memcpy(m.ani, c->leg.from, sizeof m.ani);
    call_leg_begin(&c->leg, now, node, m.line, false, m.ani, m.number);

    c->dial_at = instant_add(now, answer_wait(env, g->members[rank_of(g, env, node)].doublings));
    c->kept = false;

    env->msg.station_dial = m;
    station_env_send(env, node, g->station.device, MSG_STATION_DIAL);
}

void trunk_call(struct gateway *g, struct station_env *env, struct instant now,
                struct gateway_channel *c, const char *number, const char *ani)
{
    strcpy(c->leg.to, number);
    strcpy(c->leg.from, ani);
    c->tried = 0;
    c->cvp = choose_cvp(g);
    dial(g, env, now, c);
}

/* Whether the end of the call was somebody's decision, which another try would not change. */
static bool is_final(enum reason reason)
{
    return reason == REASON_HUNG_UP || reason == REASON_ABANDONED || reason == REASON_NO_AGENT ||
           reason == REASON_UNKNOWN_NUMBER;
}

bool trunk_keeps(struct gateway *g, struct station_env *env, struct instant now,
                 struct gateway_channel *c, enum reason reason)
{
    const bool taken = call_id_some(c->leg.call);
    if (c->leg.answer.us != INSTANT_NEVER.us || is_final(reason) || (taken && c->cvp == 0)) {
        return false;
    }

    const uint32_t rank = rank_of(g, env, c->leg.server);
    c->dial_at = now;
    if ((g->lost & c->cvp) != 0) {
        /* Survivability: the gateway's own script hands the caller to another CVP server. */
        c->cvp = choose_cvp(g);
        if (c->cvp == 0) {
            return false;
        }
    } else {
        c->tried |= (uint8_t)(1u << rank);
        if (taken && answers(g, env, rank)) {
            c->dial_at = instant_add(now, duration_ms(PAUSE_MS));
        }
    }

    c->kept = true;
    if (taken) {
        station_env_trace(env, &(struct event){.kind = EVENT_CALLER_KEPT,
                                               .device = g->station.device,
                                               .call = c->leg.call,
                                               .reason = reason,
                                               .value = max(c->hangup_at.us - now.us, 0)});
    }
    return true;
}

/* -- Nodes that fail. -- */

/* A node has not answered a call. Its other calls may be well, so only the callers that a CVP
 * server has waiting there move. The node may just be slow, so its next call gets more time. */
static void avoid(struct gateway *g, struct station_env *env, struct instant now,
                  struct proc_id node)
{
    struct gateway_member *member = &g->members[rank_of(g, env, node)];
    member->silent = true;
    member->doublings = min(member->doublings + 1, (uint32_t)STATION_DOUBLINGS_MAX);

    for (struct gateway_channel *c = g->channels; c < g->channels + g->channels_n; c++) {
        const bool waits = c->cvp != 0 && c->leg.answer.us == INSTANT_NEVER.us;
        if (c->leg.state != LEG_IDLE && proc_id_eq(c->leg.server, node) &&
            (waits || !call_id_some(c->leg.call))) {
            leave_call(g, env, &c->leg);
            gateway_fail(g, env, now, c, REASON_DROPPED_IN_SETUP);
        }
    }
    send_keepalive(g, env, node);
}

void trunk_tick(struct gateway *g, struct station_env *env, struct instant now,
                struct gateway_channel *c)
{
    if (!c->kept) {
        ASSERT(c->leg.state != LEG_IDLE && !call_id_some(c->leg.call));
        avoid(g, env, now, c->leg.server);
    }
    if (c->kept) {
        dial(g, env, now, c);
    }
}

void trunk_heard(struct gateway *g, const struct station_env *env, struct proc_id node)
{
    const uint32_t rank = rank_of(g, env, node);
    if (rank < GROUP_MEMBERS_MAX) {
        g->members[rank] = (struct gateway_member){.doublings = g->members[rank].doublings};
    }
}

/* A node has missed too many keepalives. If it only hangs, it learns this when it wakes. */
static void give_up(struct gateway *g, struct station_env *env, struct instant now, uint32_t rank)
{
    const struct proc_id node = group_of(g, env)->members[rank];
    g->members[rank].silent = true;
    leave_all_calls(g, env, node);

    for (struct gateway_channel *c = g->channels; c < g->channels + g->channels_n; c++) {
        if (proc_id_eq(c->leg.server, node)) {
            gateway_orphan(g, env, now, c, REASON_TIMEOUT);
        }
    }
}

void trunk_keepalive(struct gateway *g, struct station_env *env, struct instant now, bool forgive)
{
    for (uint32_t rank = 0; rank < group_of(g, env)->members_n; rank++) {
        const struct proc_id node = group_of(g, env)->members[rank];
        struct gateway_member *m = &g->members[rank];
        if (!station_env_up(env, node)) {
            continue;
        }

        if (forgive) {
            m->misses = 0;
        } else if (m->unanswered && ++m->misses == env->topology->timers.phone_misses) {
            give_up(g, env, now, rank);
        }

        m->unanswered = true;
        send_keepalive(g, env, node);
    }
}

/* -- Entries that fail. -- */

void trunk_restart(struct gateway *g, struct station_env *env)
{
    memset(g->members, 0, sizeof g->members);
    for (uint32_t rank = 0; rank < group_of(g, env)->members_n; rank++) {
        if (answers(g, env, rank)) {
            leave_all_calls(g, env, group_of(g, env)->members[rank]);
        }
    }
}

void trunk_lose_cvp(struct gateway *g, struct station_env *env, struct instant now)
{
    for (struct gateway_channel *c = g->channels; c < g->channels + g->channels_n; c++) {
        if ((g->lost & c->cvp) == 0) {
            continue;
        }

        if (c->leg.state != LEG_IDLE) {
            leave_call(g, env, &c->leg);
            gateway_orphan(g, env, now, c, REASON_SERVICE_LOST);
        } else if (c->kept) {
            c->cvp = choose_cvp(g);
            if (c->cvp == 0) {
                gateway_fail(g, env, now, c, REASON_SERVICE_LOST);
            }
        }
    }
}
