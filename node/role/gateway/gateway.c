#include "node/role/gateway/gateway.h"

#include "node/base/fickle.h"
#include "node/base/ingress.h"
#include "node/base/valid.h"
#include "node/role/gateway/trunk.h"

#include <string.h>

#define CALLER_TALKS_TIMES 6 /* the other callers stay at most this many mean talk times */

void gateway_init(struct gateway *g, const struct station_env *env, struct device_id device,
                  struct gateway_channel *channels, uint32_t n)
{
    struct device_info info;
    bool known = topology_device(env->topology, device, &info);
    ASSERT(known);
    ASSERT(info.kind == DEVICE_KIND_GATEWAY);
    ASSERT(n <= CHANNELS_MAX);

    memset(g, 0, sizeof *g);
    station_init(&g->station, env, device, info.group);
    g->station.drains = true;
    g->design = &env->topology->gateways[info.index];
    g->channels = channels;
    g->channels_n = n;
    channels_init(g);
}

static struct device_id device_of(const struct gateway *g)
{
    return g->station.device;
}

static bool is_off(const struct gateway *g)
{
    return (g->lost & INGRESS_GATEWAY) != 0;
}

static struct duration draw(struct gateway *g, struct duration mean)
{
    return (struct duration){rand_between(&g->station.rand, mean.us / 2, mean.us + mean.us / 2)};
}

/* Whether all remaining calls are preserved ones, which a fall-back does not affect. */
static bool drained(const struct gateway *g)
{
    for (uint32_t i = 0; i < g->channels_n; i++) {
        if (VALID_AT(g->channels, i).leg.state != LEG_IDLE &&
            !VALID_AT(g->channels, i).leg.preserved) {
            return false;
        }
    }
    return true;
}

/* The caller leaves the channel. */
static void clear(struct gateway *g, struct station_env *env, struct instant now,
                  struct gateway_channel *c, enum reason reason)
{
    c->hangup_at = INSTANT_NEVER;
    c->dial_at = INSTANT_NEVER;
    c->kept = false;
    c->orphaned = false;
    if (c->leg.state != LEG_IDLE) {
        call_leg_end(&c->leg, env, now, device_of(g), reason);
    }
    channels_changed(g, c);
}

static void check_drained(struct gateway *g, struct station_env *env, struct instant now)
{
    if (!g->design->trunk && drained(g)) {
        station_idle(&g->station, env, now);
    }
}

static void end_leg(struct gateway *g, struct station_env *env, struct instant now,
                    struct gateway_channel *c, enum reason reason)
{
    clear(g, env, now, c, reason);
    check_drained(g, env, now);
}

void gateway_fail(struct gateway *g, struct station_env *env, struct instant now,
                  struct gateway_channel *c, enum reason reason)
{
    if (g->design->trunk && c->leg.state != LEG_IDLE && trunk_keeps(g, env, now, c, reason)) {
        call_leg_end(&c->leg, env, now, device_of(g), reason);
        channels_changed(g, c);
    } else {
        clear(g, env, now, c, reason);
    }
}

/* Nobody may tell a preserved leg of its end, so its caller does not stay long. */
static void preserve(struct gateway *g, struct station_env *env, struct instant now,
                     struct gateway_channel *c, enum reason reason)
{
    call_leg_preserve(&c->leg, env, device_of(g), reason);
    struct instant latest = instant_add(now, draw(g, env->topology->traffic.talk_mean));
    c->hangup_at = instant_min(c->hangup_at, latest);
    channels_changed(g, c);
}

void gateway_orphan(struct gateway *g, struct station_env *env, struct instant now,
                    struct gateway_channel *c, enum reason reason)
{
    c->orphaned = c->leg.state != LEG_IDLE;
    if (c->leg.state == LEG_IDLE || c->leg.preserved) {
        return;
    }

    if (call_leg_established(&c->leg)) {
        preserve(g, env, now, c, reason);
    } else {
        gateway_fail(g, env, now, c, REASON_DROPPED_IN_SETUP);
    }
}

/* A CallManager is lost: preserve the established calls and drop the others. A trunk has calls at
 * several nodes, and loses only those at `node`. */
static void orphan_legs(struct gateway *g, struct station_env *env, struct instant now,
                        struct proc_id node, enum reason reason)
{
    for (uint32_t i = 0; i < g->channels_n; i++) {
        struct gateway_channel *c = &VALID_AT(g->channels, i);
        if (!g->design->trunk || proc_id_eq(c->leg.server, node)) {
            gateway_orphan(g, env, now, c, reason);
        }
    }
}

void gateway_give_up(struct gateway *g, struct station_env *env, struct instant now,
                     enum reason reason)
{
    orphan_legs(g, env, now, g->station.owner, reason);
    station_lose(&g->station, env, now, reason, (struct call_id){0});
}

void gateway_start(struct gateway *g, struct station_env *env, struct instant now)
{
    if (!g->design->trunk) {
        station_start(&g->station, env, now);
    }
}

void gateway_link_up(struct gateway *g, struct station_env *env, struct instant now,
                     struct proc_id node)
{
    if (g->design->trunk) {
        trunk_heard(g, env, node);
    } else if (!is_off(g)) {
        station_link_up(&g->station, env, now, node);
    }
}

void gateway_link_down(struct gateway *g, struct station_env *env, struct instant now,
                       struct proc_id node)
{
    if (g->design->trunk) {
        orphan_legs(g, env, now, node, REASON_SERVICE_LOST);
    } else if (!is_off(g) && station_link_down(&g->station, env, now, node)) {
        gateway_give_up(g, env, now, REASON_SERVICE_LOST);
    }
}

void gateway_keepalive(struct gateway *g, struct station_env *env, struct instant now, bool standby,
                       bool forgive)
{
    if (is_off(g)) {
        return;
    }

    if (g->design->trunk) {
        trunk_keepalive(g, env, now, forgive);
    } else if (station_keepalive(&g->station, env, standby, forgive)) {
        gateway_give_up(g, env, now, REASON_TIMEOUT);
    }
}

/* The gateway forgets all but the counter and the epoch of its registration, which a real one keeps
 * on its disk. */
static void power_off(struct gateway *g, struct station_env *env, struct instant now)
{
    for (uint32_t i = 0; i < g->channels_n; i++) {
        clear(g, env, now, &VALID_AT(g->channels, i), REASON_OUT_OF_SERVICE);
    }

    const struct station was = g->station;
    if (was.state == STATION_REGISTERED) {
        station_env_trace(env, &(struct event){.kind = EVENT_DEVICE_LOST,
                                               .device = was.device,
                                               .peer = was.owner,
                                               .epoch = was.epoch,
                                               .reason = REASON_OUT_OF_SERVICE});
    }

    station_init(&g->station, env, was.device, was.group);
    g->station.drains = true;
    g->station.counter = was.counter;
    g->station.epoch = was.epoch;
    g->station.rand = was.rand;
}

void gateway_set_lost(struct gateway *g, struct station_env *env, struct instant now, uint32_t lost)
{
    const bool was_off = is_off(g);
    if (lost == g->lost) {
        return;
    }

    g->lost = lost;
    station_env_trace(env, &(struct event){.kind = EVENT_GATEWAY_OPEN,
                                           .device = device_of(g),
                                           .value = ingress_is_open(g->design, lost)});

    if (is_off(g)) {
        power_off(g, env, now);
    } else if (!g->design->trunk) {
        station_start(&g->station, env, now);
    } else if (was_off) {
        trunk_restart(g, env);
    } else {
        trunk_lose_cvp(g, env, now);
    }
}

static void send_hangup(struct gateway *g, struct station_env *env, struct proc_id node,
                        struct call_id call)
{
    env->msg.station_key = (struct msg_station_key){
        .device = device_of(g), .epoch = g->station.epoch, .call = call, .key = KEY_HANGUP};
    station_env_send(env, node, device_of(g), MSG_STATION_KEY);
}

/* Whether a CallManager may have the leg. Nothing but a HANGUP ends a leg that the CallManager has
 * preserved, until the gateway registers again; a trunk never does. */
static bool is_controlled(const struct gateway *g, const struct station_env *env,
                          const struct gateway_channel *c)
{
    const struct call_leg *leg = &c->leg;
    if (!call_id_some(leg->call)) {
        return false;
    }
    if (g->design->trunk) {
        return station_env_up(env, leg->server);
    }
    return !c->orphaned && g->station.state == STATION_REGISTERED;
}

/* The caller hangs up: free the channel at once, and send HANGUP if a CallManager has the call. */
static void hang_up(struct gateway *g, struct station_env *env, struct instant now,
                    struct gateway_channel *c, enum reason reason)
{
    if (is_controlled(g, env, c)) {
        send_hangup(g, env, c->leg.server, c->leg.call);
    }
    end_leg(g, env, now, c, reason);
}

/* Whether `peer` may control calls of this gateway. */
static bool is_served(const struct gateway *g, const struct station_env *env, struct proc_id peer,
                      uint32_t epoch)
{
    if (g->design->trunk) {
        return topology_rank(env->topology, g->design->group, peer) < GROUP_MEMBERS_MAX;
    }
    return station_served(&g->station, peer, epoch);
}

static struct gateway_channel *channel_of(const struct gateway *g, const struct msg_station_call *m)
{
    struct gateway_channel *c = channels_find_leg(g, m->call, &m->line);

    /* A transfer or conference may move a leg to another call; `consult_of` names its old call. */
    if (c == NULL && call_id_some(m->consult_of)) {
        c = channels_find_leg(g, m->consult_of, NULL);
    }
    return c;
}

/* Set a new hang-up time when the call connects, or goes back to waiting after a transfer. */
static void update_caller(struct gateway *g, const struct station_env *env, struct instant now,
                          struct gateway_channel *c, bool was_established)
{
    const struct topology_traffic *t = &env->topology->traffic;
    bool is_established = call_leg_established(&c->leg);
    if (is_established == was_established || c->fickle) {
        return;
    }

    if (!is_established) {
        c->hangup_at = instant_add(now, draw(g, t->patience));
    } else if (rand_below(&g->station.rand, 100) < GATEWAY_CALLER_FIRST_PERCENT) {
        c->hangup_at = instant_add(now, draw(g, t->talk_mean));
    } else {
        c->hangup_at = (struct instant){now.us + CALLER_TALKS_TIMES * t->talk_mean.us};
    }
}

static void on_call(struct gateway *g, struct station_env *env, struct instant now,
                    struct proc_id peer, const struct msg_station_call *m)
{
    if (!is_served(g, env, peer, m->epoch)) {
        station_env_reject(env, device_of(g), peer, "call from a wrong owner or epoch");
        return;
    }

    struct gateway_channel *c = channel_of(g, m);
    if (c == NULL) {
        if (m->state != LEG_ENDED) {
            send_hangup(g, env, peer, m->call); /* the caller hung up before the call id arrived */
        }
        return;
    }

    if (c->leg.preserved && m->state != LEG_ENDED) {
        return;
    }
    if (!call_leg_may(&c->leg, (enum leg)m->state)) {
        station_env_reject(env, device_of(g), peer, "invalid leg state transition");
        return;
    }
    if (m->state == LEG_ENDED && c->leg.preserved) {
        end_leg(g, env, now, c, (enum reason)m->reason);
        return;
    }

    if (g->design->trunk && !call_id_some(c->leg.call)) {
        trunk_answered(g, env, now, &c->leg);
    }

    const bool was = call_leg_established(&c->leg);
    const bool kept = m->state == LEG_ENDED && g->design->trunk &&
                      trunk_keeps(g, env, now, c, (enum reason)m->reason);
    call_leg_apply(&c->leg, env, now, device_of(g), m);
    if (kept) {
        channels_changed(g, c);
        return;
    }
    if (c->leg.state == LEG_IDLE) {
        end_leg(g, env, now, c, (enum reason)m->reason);
        return;
    }

    c->dial_at = INSTANT_NEVER;
    update_caller(g, env, now, c, was);
    channels_changed(g, c);

    bool orphaned = m->reason == REASON_NODE_LOST || m->reason == REASON_SERVICE_LOST ||
                    m->reason == REASON_PRESERVED;
    if (orphaned && call_leg_established(&c->leg)) {
        preserve(g, env, now, c, (enum reason)m->reason);
        check_drained(g, env, now);
    }
}

/* Handle a refused DIAL. Results come in request order, so it is for the oldest leg without a call
 * id. */
static void on_key_result(struct gateway *g, struct station_env *env, struct instant now,
                          struct proc_id peer, const struct msg_station_key_result *m)
{
    if (!station_served(&g->station, peer, m->epoch) || m->key != KEY_DIAL ||
        m->reason == REASON_NONE) {
        return;
    }

    struct gateway_channel *first = NULL;
    for (uint32_t i = 0; i < g->channels_n; i++) {
        struct gateway_channel *c = &VALID_AT(g->channels, i);
        if (c->leg.state == LEG_DIALING && !call_id_some(c->leg.call) &&
            (first == NULL || c->leg.line < first->leg.line)) {
            first = c;
        }
    }

    if (first != NULL) {
        end_leg(g, env, now, first, (enum reason)m->reason);
    }
}

void gateway_message(struct gateway *g, struct station_env *env, struct instant now,
                     struct proc_id peer, const struct msg *msg)
{
    if (is_off(g)) {
        return;
    }

    bool lost = false;
    if (g->design->trunk && msg->kind == MSG_STATION_KEEPALIVE_ACK) {
        trunk_heard(g, env, peer);
    } else if (g->design->trunk && msg->kind == MSG_STATION_RESET) {
        orphan_legs(g, env, now, peer, REASON_TIMEOUT);
    } else if (station_message(&g->station, env, now, peer, msg, &lost)) {
        if (lost && msg->kind == MSG_STATION_REGISTERED) {
            orphan_legs(g, env, now, peer, REASON_NOT_OWNER);
        } else if (lost) {
            gateway_give_up(g, env, now, REASON_SERVICE_LOST);
        }
    } else if (msg->kind == MSG_STATION_CALL) {
        on_call(g, env, now, peer, &msg->station_call);
    } else if (msg->kind == MSG_STATION_KEY_RESULT) {
        on_key_result(g, env, now, peer, &msg->station_key_result);
    } else {
        station_env_reject(env, device_of(g), peer, "unexpected message for a gateway");
    }
}

bool gateway_media(struct gateway *g, struct station_env *env, struct instant now,
                   const struct media_report *report)
{
    struct gateway_channel *c = channels_find_leg(g, report->call, NULL);
    if (c != NULL && call_leg_media(&c->leg, report) && !device_id_some(c->leg.peer2)) {
        hang_up(g, env, now, c, REASON_MEDIA_LOST);
    }
    return c != NULL;
}

struct instant gateway_deadline(const struct gateway *g)
{
    return instant_min(g->station.deadline, channels_deadline(g));
}

void gateway_tick(struct gateway *g, struct station_env *env, struct instant now)
{
    station_tick(&g->station, env, now, drained(g));

    struct gateway_channel *c = channels_find_due(g, g->channels, now);
    for (; c != NULL; c = channels_find_due(g, c + 1, now)) {
        if (instant_reached(now, c->hangup_at)) {
            ASSERT(c->leg.state != LEG_IDLE || c->kept);
            const bool answered = c->leg.answer.us != INSTANT_NEVER.us;
            const enum reason reason = answered ? REASON_HUNG_UP : REASON_ABANDONED;
            call_leg_trace_hangup(&c->leg, env, device_of(g), reason);
            hang_up(g, env, now, c, reason);
        } else {
            trunk_tick(g, env, now, c);
            channels_changed(g, c);
        }
    }
}

static bool draining(const struct gateway *g)
{
    return g->station.home == STATION_HOME_PERMITTED || g->station.home == STATION_HOME_SENT;
}

static bool is_in_service(const struct gateway *g, const struct station_env *env)
{
    if (!ingress_is_open(g->design, g->lost)) {
        return false;
    }
    return g->design->trunk ? trunk_is_usable(g, env) : g->station.state == STATION_REGISTERED;
}

bool gateway_can_call(const struct gateway *g, const struct station_env *env)
{
    return is_in_service(g, env) && !draining(g) && channels_find_free(g) != NULL;
}

enum reason gateway_call(struct gateway *g, struct station_env *env, struct instant now,
                         const char *number, const char *ani)
{
    ASSERT(strlen(number) < NUMBER_LEN);
    ASSERT(strlen(ani) < NUMBER_LEN);
    if (!is_in_service(g, env)) {
        return REASON_OUT_OF_SERVICE;
    }
    if (draining(g)) {
        return REASON_BUSY;
    }

    struct gateway_channel *c = channels_find_free(g);
    if (c == NULL) {
        return REASON_FULL;
    }

    g->called++;
    c->hangup_at = instant_add(now, draw(g, env->topology->traffic.patience));
    c->fickle = fickle_caller(&g->station.rand, &env->topology->traffic, now, &c->hangup_at);
    call_leg_trace_dial(env, device_of(g), number);
    if (g->design->trunk) {
        trunk_call(g, env, now, c, number, ani);
        channels_changed(g, c);
        return REASON_NONE;
    }

    g->lines = call_leg_next_line(g->lines);
    call_leg_begin(&c->leg, now, g->station.owner, g->lines, false, ani, number);
    channels_changed(g, c);

    struct msg_station_dial *m = &env->msg.station_dial;
    *m = (struct msg_station_dial){
        .device = device_of(g), .epoch = g->station.epoch, .line = g->lines};
    strcpy(m->number, number);
    strcpy(m->ani, ani);
    station_env_send(env, g->station.owner, device_of(g), MSG_STATION_DIAL);
    return REASON_NONE;
}
