#include "node/station/station.h"

#include "node/base/minmax.h"
#include "node/base/plant.h"
#include "node/base/raft_timers.h"

/* At its start a device waits for the first member of its group: for this many election timeouts,
 * and at least START_GRACE_MS. */
#define START_ELECTIONS 3
#define START_GRACE_MS  500

/* The registration timeout grows by one step for every so many devices in the site, since all of
 * them may be queued ahead of this one. */
#define WAIT_STEP_DEVICES 2000
#define WAIT_STEP_US      200000

#define PAUSE_MIN_MS           50
#define PAUSE_MAX_MS           250
#define ASK_HOME_AGAIN_DIVISOR 12 /* retry after fallback_watch / 12: 250 ms in lab, 10 s in srnd */
#define ASK_HOME_BUSY_MS       500
#define HOME_SETTLE_MS         300 /* the pause between a call's end and a fall-back */
#define COUNTER_BITS           20
#define COUNTER_JUMP           (1u << 16)

/* The inputs of the state machine. An input that `moves` does not list for a state is a bug. */
enum input {
    INPUT_ASK,       /* a registration request is sent */
    INPUT_ACCEPTED,  /* acknowledged by the CallManager that was asked */
    INPUT_EXHAUSTED, /* no member of the group can be asked now */
    INPUT_LOST_IDLE, /* the CallManager is lost; no call is established */
    INPUT_LOST_BUSY, /* the CallManager is lost during an established call */
    INPUT_CALL_OVER, /* the preserved call ended */
    INPUTS
};

#define TO(state) (STATION_##state + 1)

static const uint8_t moves[STATION_STATES][INPUTS] = {
    [STATION_UNREGISTERED] =
        {
            [INPUT_ASK] = TO(REGISTERING),
            [INPUT_EXHAUSTED] = TO(UNREGISTERED),
        },
    [STATION_REGISTERING] =
        {
            [INPUT_ASK] = TO(REGISTERING),
            [INPUT_ACCEPTED] = TO(REGISTERED),
            [INPUT_EXHAUSTED] = TO(UNREGISTERED),
        },
    [STATION_REGISTERED] =
        {
            [INPUT_ACCEPTED] = TO(REGISTERED),
            [INPUT_LOST_IDLE] = TO(UNREGISTERED),
            [INPUT_LOST_BUSY] = TO(PRESERVED),
        },
    [STATION_PRESERVED] = {[INPUT_CALL_OVER] = TO(UNREGISTERED)},
};

static void fsm_move(struct station *s, enum input input)
{
    uint8_t to = moves[s->state][input];
    ASSERT(to != 0);

    s->state = (enum station_state)(to - 1);
    if (s->state == STATION_REGISTERED) {
        ASSERT(proc_id_some(s->owner));
    }
}

static const struct topology_group *group_of(const struct station *s, const struct station_env *env)
{
    return &env->topology->groups[s->group];
}

static struct instant after_ms(struct instant now, int64_t ms)
{
    return instant_add(now, duration_ms(ms));
}

void station_init(struct station *s, const struct station_env *env, struct device_id device,
                  uint32_t group)
{
    ASSERT(device_id_some(device));
    ASSERT(group < env->topology->groups_n);
    *s = (struct station){
        .device = device,
        .group = group,
        .sip_timed = topology_keeps_sip_time(env->topology, device),
        .counter = env->incarnation.v << COUNTER_BITS,
        .deadline = INSTANT_NEVER,
        .first_lease_due = INSTANT_NEVER,
        .rand = {.v = env->topology->traffic.seed ^ device.v},
    };
}

static struct instant answer_due(const struct station *s, const struct station_env *env,
                                 struct instant now)
{
    const struct duration wait = topology_register_wait(&env->topology->timers);
    return instant_add(now, (struct duration){wait.us << s->doublings});
}

/* Each request cancels the one before it. With a fixed timeout, a cluster that commits more slowly
 * would therefore never register the device. */
static void wait_longer(struct station *s)
{
    s->doublings = min(s->doublings + 1, (uint32_t)STATION_DOUBLINGS_MAX);
}

static void send_register(struct station *s, struct station_env *env, struct instant now,
                          struct proc_id node, bool fallback)
{
    s->counter++;
    s->asked = node;
    s->deadline = answer_due(s, env, now);
    if (!fallback) {
        s->deadline.us +=
            (int64_t)(topology_devices(env->topology) / WAIT_STEP_DEVICES) * WAIT_STEP_US;
    }

    /* Trace before sending: the linearizability check (REG-3) dates the operation from this
     * event. */
    struct event e = {.kind = EVENT_REGISTER_SENT,
                      .device = s->device,
                      .peer = node,
                      .epoch = s->epoch,
                      .value = (int64_t)s->counter};
    station_env_trace(env, &e);

    env->msg.station_register = (struct msg_station_register){
        .device = s->device, .counter = s->counter, .fallback = fallback};
    station_env_send(env, node, s->device, MSG_STATION_REGISTER);
}

/* Register with the next live member of the group, or pause after a full round. If no link is up,
 * set no deadline: station_link_up resumes. */
static void ask_next(struct station *s, struct station_env *env, struct instant now)
{
    const struct topology_group *g = group_of(s, env);
    while (s->tried < g->members_n) {
        struct proc_id node = g->members[PLANTED(STAY_PUT) ? 0 : s->cursor % g->members_n];
        s->cursor = (s->cursor + 1) % g->members_n;
        s->tried++;
        if (station_env_up(env, node)) {
            fsm_move(s, INPUT_ASK);
            send_register(s, env, now, node, false);
            return;
        }
    }

    bool any = false;
    for (uint32_t i = 0; i < g->members_n; i++) {
        any = any || station_env_up(env, g->members[i]);
    }

    if (s->timed_out) {
        wait_longer(s);
    }

    fsm_move(s, INPUT_EXHAUSTED);
    s->timed_out = false;
    s->asked = (struct proc_id){0};
    s->tried = 0;
    s->cursor = 0;
    s->deadline =
        any ? after_ms(now, rand_between(&s->rand, PAUSE_MIN_MS, PAUSE_MAX_MS)) : INSTANT_NEVER;
}

static int64_t start_grace_ms(const struct station_env *env)
{
    const int64_t election_ms = duration_to_ms(raft_timers_unit(&env->topology->timers));
    return max(START_ELECTIONS * election_ms, START_GRACE_MS);
}

void station_start(struct station *s, struct station_env *env, struct instant now)
{
    ASSERT(s->state == STATION_UNREGISTERED);
    s->deadline = after_ms(now, start_grace_ms(env));
    if (station_env_up(env, group_of(s, env)->members[0])) {
        ask_next(s, env, now);
    }
}

/* When the device may fall back to a member that precedes its owner; NEVER if none is up. Each move
 * costs a registration, so prefer an earlier member of the group even if that means a slightly
 * longer wait. */
static struct instant fallback_time(const struct station *s, const struct station_env *env,
                                    struct proc_id *ret_target)
{
    const struct topology_group *g = group_of(s, env);
    struct duration watch = {PLANTED(NO_WATCH) ? 0 : env->topology->timers.fallback_watch.us};
    struct instant times[GROUP_MEMBERS_MAX];
    struct instant first = INSTANT_NEVER;
    uint32_t n = 0;
    for (; n < g->members_n && !proc_id_eq(g->members[n], s->owner) && !PLANTED(NO_FALLBACK); n++) {
        const struct proc_id node = g->members[n];
        const struct instant since = {max(env->up_since[node.v].us, env->stranded_at[node.v].us)};
        times[n] = station_env_up(env, node) ? instant_add(since, watch) : INSTANT_NEVER;
        first = instant_min(first, times[n]);
    }

    for (uint32_t i = 0; i < n; i++) {
        if (times[i].us != INSTANT_NEVER.us &&
            times[i].us - first.us <= watch.us / ASK_HOME_AGAIN_DIVISOR) {
            *ret_target = g->members[i];
            return times[i];
        }
    }
    return INSTANT_NEVER;
}

/* Schedule the next fall-back request, unless a fall-back is under way. */
static void plan_fallback(struct station *s, const struct station_env *env)
{
    struct proc_id target = {0};
    if (s->state == STATION_REGISTERED && s->home == STATION_HOME_NONE) {
        s->deadline = fallback_time(s, env, &target);
    }
}

void station_link_up(struct station *s, struct station_env *env, struct instant now,
                     struct proc_id node)
{
    if (topology_rank(env->topology, s->group, node) == GROUP_MEMBERS_MAX) {
        return;
    }

    bool first = proc_id_eq(node, group_of(s, env)->members[0]);
    bool waiting = s->deadline.us == INSTANT_NEVER.us;
    bool field = env->topology->timers.tcp_retries.us > 0;
    bool prefers_first = field || s->epoch == 0;
    if (s->state == STATION_UNREGISTERED && waiting && !first && prefers_first) {
        /* At a start or after a heal, the shared links come up in any order. A real phone tries its
         * list from the top, so give the first member a moment. */
        s->deadline = instant_add(now, topology_register_wait(&env->topology->timers));
    } else if (s->state == STATION_UNREGISTERED && (waiting || first)) {
        s->tried = 0;
        s->cursor = 0;
        ask_next(s, env, now);
    } else {
        plan_fallback(s, env);
    }
}

static void send_keepalive(const struct station *s, struct station_env *env)
{
    env->msg.station_keepalive =
        (struct msg_station_keepalive){.device = s->device, .epoch = s->epoch};
    station_env_send(env, s->owner, s->device, MSG_STATION_KEEPALIVE);
}

static void trace_fallback(const struct station *s, struct station_env *env, enum event_kind kind)
{
    struct event e = {.kind = kind, .device = s->device, .peer = s->target, .epoch = s->epoch};
    station_env_trace(env, &e);
}

static void cancel_fallback(struct station *s, struct station_env *env, struct instant now,
                            struct duration pause)
{
    if (s->home == STATION_HOME_PERMITTED || s->home == STATION_HOME_SENT) {
        trace_fallback(s, env, EVENT_FALLBACK_ENDED);
    }

    s->home = STATION_HOME_NONE;
    s->asked = (struct proc_id){0};
    s->target = (struct proc_id){0};
    s->deadline = instant_add(now, pause);
}

void station_idle(struct station *s, struct station_env *env, struct instant now)
{
    s->settled = after_ms(now, HOME_SETTLE_MS);
    if (s->state == STATION_REGISTERED && s->home == STATION_HOME_PERMITTED && s->drains) {
        s->deadline = s->settled;
    } else if (s->state == STATION_REGISTERED && s->home == STATION_HOME_PERMITTED) {
        /* The phone made a call after it got permission, which may have expired: ask again. */
        cancel_fallback(s, env, now, duration_ms(0));
    } else {
        plan_fallback(s, env);
    }
}

bool station_link_down(struct station *s, struct station_env *env, struct instant now,
                       struct proc_id node)
{
    bool asks = s->state == STATION_REGISTERING || s->state == STATION_UNREGISTERED;
    if (asks && proc_id_eq(s->asked, node)) {
        ask_next(s, env, now);
        return false;
    }

    if (s->state != STATION_REGISTERED) {
        return false;
    }
    if (proc_id_eq(s->owner, node)) {
        return !s->sip_timed || !env->timed_out[node.v];
    }
    if (s->home != STATION_HOME_NONE && proc_id_eq(s->target, node)) {
        cancel_fallback(s, env, now, env->topology->timers.fallback_watch);
    }
    return false;
}

static void stop_waiting(struct station *s)
{
    s->waits = false;
    s->waited.us = 0;
}

static void on_registered(struct station *s, struct station_env *env, struct proc_id peer,
                          const struct msg_station_registered *m, bool *ret_lost)
{
    bool falling_back = s->state == STATION_REGISTERED && s->home == STATION_HOME_SENT;
    if (s->state != STATION_REGISTERING && !falling_back) {
        return; /* a late answer: the device no longer waits for one */
    }
    if (m->counter != s->counter || !proc_id_eq(peer, s->asked)) {
        return;
    }

    /* A node in an island may not know the newest epoch. */
    if (m->epoch == 0 || (m->epoch < s->epoch && !topology_has_islands(env->topology))) {
        station_env_reject(env, s->device, peer, "registered under an old epoch");
        return;
    }

    s->owner = peer;
    s->epoch = m->epoch;
    s->home = STATION_HOME_NONE;
    s->asked = (struct proc_id){0};
    s->target = (struct proc_id){0};
    s->tried = 0;
    s->cursor = 0;
    s->doublings = 0;
    s->timed_out = false;
    s->misses = 0;
    s->unanswered = false;
    stop_waiting(s);
    fsm_move(s, INPUT_ACCEPTED);

    struct event e = {.kind = EVENT_REGISTERED,
                      .device = s->device,
                      .peer = peer,
                      .epoch = s->epoch,
                      .value = (int64_t)s->counter};
    station_env_trace(env, &e);
    station_env_notice(env, &(struct notice){.kind = NOTICE_REGISTERED, .device = s->device});
    plan_fallback(s, env);
    *ret_lost = falling_back; /* the new owner knows none of the old owner's calls */
}

/* The delay before asking again to fall back. The owner lets only a few devices move at a time, so
 * the delay is randomized to spread the retries. */
static struct duration fallback_retry_delay(struct station *s, const struct station_env *env)
{
    int64_t pause = env->topology->timers.fallback_watch.us / ASK_HOME_AGAIN_DIVISOR;
    return (struct duration){pause + rand_between(&s->rand, 0, pause)};
}

static void ask_again(struct station *s, const struct station_env *env, struct instant now,
                      int64_t pause_ms)
{
    s->cursor = topology_rank(env->topology, s->group, s->asked) % group_of(s, env)->members_n;
    if (s->tried > 0) {
        s->tried--;
    }

    fsm_move(s, INPUT_EXHAUSTED);
    s->deadline = after_ms(now, pause_ms + rand_between(&s->rand, 1, PAUSE_MIN_MS));
}

/* In a new cluster the leader has its lease a moment before the others. A starting device that
 * went on at the first refusal could begin at its backup, although nothing has failed. */
static bool awaits_first_lease(struct station *s, const struct station_env *env, struct instant now)
{
    if (s->epoch != 0 || !proc_id_eq(s->asked, group_of(s, env)->members[0])) {
        return false;
    }

    s->first_lease_due = instant_min(s->first_lease_due, after_ms(now, 2 * start_grace_ms(env)));
    return !instant_reached(now, s->first_lease_due);
}

static void on_refused(struct station *s, struct station_env *env, struct instant now,
                       struct proc_id peer, const struct msg_station_refused *m)
{
    if (m->counter != s->counter || !proc_id_eq(peer, s->asked)) {
        return;
    }

    if (m->reason != REASON_THROTTLED) {
        struct event e = {.kind = EVENT_REGISTER_REFUSED,
                          .device = s->device,
                          .peer = peer,
                          .reason = (enum reason)m->reason,
                          .value = (int64_t)s->counter};
        station_env_trace(env, &e);
    }

    if (s->state == STATION_REGISTERED) {
        cancel_fallback(s, env, now, fallback_retry_delay(s, env));
        return;
    }
    if (s->state != STATION_REGISTERING) {
        return;
    }

    if (m->reason == REASON_THROTTLED) {
        ask_again(s, env, now, m->retry_ms);
        return;
    }
    if (m->reason == REASON_NO_QUORUM && awaits_first_lease(s, env, now)) {
        ask_again(s, env, now, PAUSE_MIN_MS);
        return;
    }

    if (m->reason == REASON_OLD_COUNTER) {
        s->counter += COUNTER_JUMP;
    }
    ask_next(s, env, now);
}

static void on_fallback_answer(struct station *s, struct station_env *env, struct instant now,
                               struct proc_id peer, const struct msg_station_fallback_answer *m)
{
    if (!station_served(s, peer, m->epoch) || s->home != STATION_HOME_ASKED) {
        return;
    }
    if (m->reason != REASON_NONE || !station_env_up(env, s->target)) {
        bool by_hand = m->reason == REASON_BY_HAND;
        struct duration pause =
            by_hand ? env->topology->timers.fallback_watch : fallback_retry_delay(s, env);
        /* BUSY means that the phone has just hung up and the other party's node has not yet
         * confirmed it. Retry soon: after a long pause an agent would be in the next call. */
        bool soon = m->reason == REASON_BUSY && duration_to_ms(pause) > ASK_HOME_BUSY_MS;
        cancel_fallback(s, env, now, soon ? duration_ms(ASK_HOME_BUSY_MS) : pause);
        return;
    }

    /* The owner no longer rings the device. It moves once it is idle and `settled` has passed. */
    s->home = STATION_HOME_PERMITTED;
    if (s->drains) {
        trace_fallback(s, env, EVENT_DRAIN);
    }
    s->deadline.us = max(s->settled.us, now.us);
}

void station_fall_back(struct station *s, struct station_env *env, struct instant now)
{
    ASSERT(s->state == STATION_REGISTERED);
    ASSERT(s->home == STATION_HOME_PERMITTED);
    if (!station_env_up(env, s->target)) {
        cancel_fallback(s, env, now, env->topology->timers.fallback_watch);
        return;
    }

    trace_fallback(s, env, EVENT_FALLBACK);
    s->home = STATION_HOME_SENT;
    send_register(s, env, now, s->target, true);
}

bool station_served(const struct station *s, struct proc_id peer, uint32_t epoch)
{
    return s->state == STATION_REGISTERED && proc_id_eq(s->owner, peer) && s->epoch == epoch;
}

bool station_message(struct station *s, struct station_env *env, struct instant now,
                     struct proc_id peer, const struct msg *msg, bool *ret_lost)
{
    *ret_lost = false;
    if (proc_id_eq(peer, s->owner) && !PLANTED(DEAF)) {
        stop_waiting(s);
    }

    if (msg->kind == MSG_STATION_REGISTERED) {
        on_registered(s, env, peer, &msg->station_registered, ret_lost);
    } else if (msg->kind == MSG_STATION_REFUSED) {
        on_refused(s, env, now, peer, &msg->station_refused);
    } else if (msg->kind == MSG_STATION_FALLBACK_ANSWER) {
        on_fallback_answer(s, env, now, peer, &msg->station_fallback_answer);
    } else if (msg->kind == MSG_STATION_KEEPALIVE_ACK) {
        if (station_served(s, peer, msg->station_keepalive_ack.epoch) && !PLANTED(DEAF)) {
            s->unanswered = false;
            s->misses = 0;
        }
    } else if (msg->kind == MSG_STATION_RESET) {
        /* During a fall-back the old owner's reset may arrive before the new owner's answer, so
         * ignore it. If that answer never comes, the next reset takes effect. */
        *ret_lost =
            station_served(s, peer, msg->station_reset.epoch) && s->home != STATION_HOME_SENT;
    } else {
        return false;
    }
    return true;
}

static struct proc_id standby_of(const struct station *s, const struct station_env *env)
{
    const struct topology_group *g = group_of(s, env);
    for (uint32_t i = 0; i < g->members_n; i++) {
        if (!proc_id_eq(g->members[i], s->owner) && station_env_up(env, g->members[i])) {
            return g->members[i];
        }
    }
    return (struct proc_id){0};
}

bool station_keepalive(struct station *s, struct station_env *env, bool standby, bool forgive)
{
    bool served = s->state == STATION_REGISTERED;
    if (!served && s->state != STATION_PRESERVED) {
        return false;
    }

    struct proc_id other = standby ? standby_of(s, env) : (struct proc_id){0};
    if (proc_id_some(other)) {
        env->msg.station_keepalive = (struct msg_station_keepalive){.device = s->device};
        station_env_send(env, other, s->device, MSG_STATION_KEEPALIVE);
    }

    if (!served) {
        return false;
    }

    if (forgive) {
        s->misses = 0;
    } else if (s->unanswered) {
        s->misses++;
    }
    if (s->misses >= env->topology->timers.phone_misses) {
        return true;
    }

    s->unanswered = true;
    s->waits = true;
    send_keepalive(s, env);
    return false;
}

bool station_may_move(const struct station *s, const struct station_env *env, struct proc_id node,
                      struct proc_id backup)
{
    return station_served(s, node, s->epoch) && s->home != STATION_HOME_SENT &&
           topology_rank(env->topology, s->group, backup) < GROUP_MEMBERS_MAX;
}

/* A stranded node may get no news from the registry. It would keep the device's legs until the
 * registration expires. */
static void send_unregister(const struct station *s, struct station_env *env)
{
    env->msg.station_unregister = (struct msg_station_unregister){
        .device = s->device, .counter = s->counter, .epoch = s->epoch};
    station_env_send(env, s->owner, s->device, MSG_STATION_UNREGISTER);
}

void station_lose(struct station *s, struct station_env *env, struct instant now,
                  enum reason reason, struct call_id call)
{
    ASSERT(s->state == STATION_REGISTERED);
    const struct topology_group *g = group_of(s, env);
    bool busy = call_id_some(call);
    struct event e = {.kind = EVENT_DEVICE_LOST,
                      .device = s->device,
                      .peer = s->owner,
                      .call = call,
                      .epoch = s->epoch,
                      .reason = reason,
                      .value = busy};
    station_env_trace(env, &e);

    fsm_move(s, busy ? INPUT_LOST_BUSY : INPUT_LOST_IDLE);
    station_env_notice(
        env, &(struct notice){.kind = NOTICE_LOST, .device = s->device, .reason = reason});

    s->home = STATION_HOME_NONE;
    s->target = (struct proc_id){0};
    s->asked = (struct proc_id){0};
    s->deadline = INSTANT_NEVER;
    s->unanswered = false;
    s->misses = 0;

    if (reason == REASON_NO_QUORUM) {
        send_unregister(s, env);
    }

    /* The link to a hung or stranded owner may still be up, so try it last. */
    const bool avoids = reason == REASON_TIMEOUT || reason == REASON_NO_QUORUM;
    uint32_t rank = topology_rank(env->topology, s->group, s->owner);
    s->cursor = avoids ? (rank + 1) % g->members_n : 0;
    s->tried = 0;

    if (!busy) {
        ask_next(s, env, now);
        return;
    }

    struct proc_id other = standby_of(s, env);
    if (proc_id_some(other)) {
        env->msg.station_preserved =
            (struct msg_station_preserved){.device = s->device, .epoch = s->epoch, .call = call};
        station_env_send(env, other, s->device, MSG_STATION_PRESERVED);
    }
}

void station_call_over(struct station *s, struct station_env *env, struct instant now)
{
    if (s->state != STATION_PRESERVED) {
        return;
    }

    fsm_move(s, INPUT_CALL_OVER);
    s->tried = 0;
    ask_next(s, env, now);
}

static void ask_for_fallback(struct station *s, struct station_env *env, struct instant now)
{
    struct proc_id target = {0};
    struct instant at = fallback_time(s, env, &target);
    if (!instant_reached(now, at)) {
        s->deadline = at;
        return;
    }

    s->home = STATION_HOME_ASKED;
    s->target = target;
    s->deadline = answer_due(s, env, now);
    env->msg.station_fallback =
        (struct msg_station_fallback){.device = s->device, .epoch = s->epoch, .target = target};
    station_env_send(env, s->owner, s->device, MSG_STATION_FALLBACK);
}

void station_tick(struct station *s, struct station_env *env, struct instant now, bool idle)
{
    if (!instant_reached(now, s->deadline)) {
        return;
    }

    s->deadline = INSTANT_NEVER;
    switch (s->state) {
    case STATION_UNREGISTERED:
        ask_next(s, env, now);
        return;
    case STATION_REGISTERING:
        s->timed_out = true;
        ask_next(s, env, now);
        return;
    case STATION_PRESERVED:
        return;
    case STATION_REGISTERED:
        break;
    case STATION_STATES:
        UNREACHABLE("no state");
    }

    switch (s->home) {
    case STATION_HOME_NONE:
        /* For a busy phone, station_idle sets a new deadline when its call ends. */
        if (idle || s->drains) {
            ask_for_fallback(s, env, now);
        }
        return;
    case STATION_HOME_PERMITTED:
        if (idle) {
            station_fall_back(s, env, now);
        }
        return;
    case STATION_HOME_ASKED:
    case STATION_HOME_SENT:
        if (s->home == STATION_HOME_SENT) {
            send_keepalive(s, env); /* the owner repeats a reset that was ignored meanwhile */
        }
        wait_longer(s);
        cancel_fallback(s, env, now, env->topology->timers.fallback_watch);
        return;
    }
}
