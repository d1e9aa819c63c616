#include "node/role/agent/agent.h"

#include "node/base/design.h"
#include "node/base/fickle.h"
#include "node/role/agent/cti_client.h"

#include <string.h>

#define CONSULT_PATIENCE_MS 4000 /* how long to wait for a consulted agent to answer */
#define CONSULT_TALK_MS     600
#define HOLD_MS             700
#define THINK_MS            200

bool agent_connects_to(const struct topology *t, struct proc_id server)
{
    const struct topology_proc *p = topology_proc_of(t, server);
    return p->kind == PROC_DESKTOP ||
           (p->kind == PROC_PG && design_desktop_servers(t, p->pair) == 0);
}

/* An agent prefers the desktop server in its own place. Other agents take the two in turn. */
static void choose_servers(struct agent *a, const struct topology *t, uint64_t servers,
                           uint32_t nth)
{
    const struct proc_id first = proc_set_first(servers);
    const struct proc_id second = proc_set_next(servers, first);
    bool swap = false;
    struct device_info phone;
    if (proc_id_some(second) && topology_device_place(t, a->device, &phone)) {
        const char *place = topology_place(t, &phone);
        const bool near_first = strcmp(place, topology_proc_of(t, first)->place) == 0;
        const bool near_second = strcmp(place, topology_proc_of(t, second)->place) == 0;
        swap = near_first == near_second ? nth % 2 == 1 : near_second;
    }

    a->sides[0] = swap ? second : first;
    a->sides[1] = swap ? first : second;
    a->stays_home = true;
}

void agent_init(struct agent *a, const struct agent_env *env, uint32_t nth)
{
    struct agent_info info;
    const struct topology *t = env->topology;
    bool known = topology_agent(t, nth, &info);
    ASSERT(known);

    memset(a, 0, sizeof *a);
    a->id = info.id;
    a->device = info.device;
    a->skill = info.skill;

    for (uint32_t i = 0; i < t->procs_n; i++) {
        const struct topology_proc *p = &t->procs[i];
        if (p->kind == PROC_PG && p->pair == info.pair) {
            uint32_t side = p->side == SIDE_B ? 1 : 0;
            a->sides[side] = (struct proc_id){(uint16_t)(i + 1)};
        }
    }

    const uint64_t servers = design_desktop_servers(t, info.pair);
    if (servers != 0) {
        choose_servers(a, t, servers, nth);
    }

    a->login_at = INSTANT_NEVER;
    a->desktop_at = INSTANT_NEVER;
    a->phone_at = INSTANT_NEVER;
    a->hangup_at = INSTANT_NEVER;
    a->rand.v = t->traffic.seed ^ ((uint64_t)info.id.v << 32);
}

void agent_start(struct agent *a, struct agent_env *env, struct instant now)
{
    a->since = now;
    cti_client_trace_intent(a, env);
}

void agent_link_up(struct agent *a, struct agent_env *env, struct instant now, struct proc_id peer)
{
    cti_client_link_up(a, env, now, peer);
}

void agent_link_down(struct agent *a, struct agent_env *env, struct instant now,
                     struct proc_id peer)
{
    cti_client_link_down(a, env, now, peer);
}

void agent_message(struct agent *a, struct agent_env *env, struct instant now, struct proc_id peer,
                   const struct msg *msg)
{
    cti_client_message(a, env, now, peer, msg);
}

enum reason agent_request(struct agent *a, struct agent_env *env, struct instant now,
                          enum agent_request request, bool *ret_asked)
{
    return cti_client_request(a, env, now, request, ret_asked);
}

bool agent_in_call(const struct agent *a)
{
    return cti_client_phase(a) == CTI_CLIENT_CALL;
}

struct instant agent_deadline(const struct agent *a)
{
    return instant_min(instant_min(a->desktop_at, a->login_at),
                       instant_min(a->phone_at, a->hangup_at));
}

static struct instant after(struct agent *a, struct instant now, int64_t mean_ms)
{
    return instant_add(now, cti_client_draw(a, duration_ms(mean_ms)));
}

static bool established(enum leg state)
{
    return state == LEG_CONNECTED || state == LEG_HOLDING || state == LEG_HELD;
}

static void reset_call(struct agent *a)
{
    a->call = (struct call_id){0};
    a->consult = (struct call_id){0};
    a->leg = LEG_IDLE;
    a->consult_leg = LEG_IDLE;
    a->hands_off = false;
    a->plan = AGENT_PLAN_TALK;
    a->step = 0;
    a->phone_at = INSTANT_NEVER;
    a->hangup_at = INSTANT_NEVER;
}

/* The call has connected: draw its duration, and the feature that the agent will use in it. */
static void plan_call(struct agent *a, const struct agent_env *env, struct instant now)
{
    const struct topology_traffic *t = &env->topology->traffic;
    struct duration talk = cti_client_draw(a, t->talk_mean);
    uint64_t dice = rand_below(&a->rand, 100);

    a->hangup_at = instant_add(now, talk);
    a->phone_at = INSTANT_NEVER;
    a->plan = AGENT_PLAN_TALK;
    a->step = 0;
    if (!a->incoming) {
        return;
    }

    if (dice < t->hold_percent) {
        a->plan = AGENT_PLAN_HOLD;
    } else if (dice < t->hold_percent + t->transfer_percent) {
        a->plan = dice % 2 == 0 ? AGENT_PLAN_TRANSFER : AGENT_PLAN_BLIND;
    } else if (dice < t->hold_percent + t->transfer_percent + t->conference_percent) {
        a->plan = AGENT_PLAN_CONFERENCE;
    } else {
        return;
    }

    a->phone_at = (struct instant){now.us + talk.us / 2};
}

static void abandon_plan(struct agent *a, struct instant now)
{
    a->plan = AGENT_PLAN_TALK;
    a->step = 0;
    a->phone_at = a->leg == LEG_HOLDING ? after(a, now, THINK_MS) : INSTANT_NEVER;
}

static void consult_ended(struct agent *a, struct instant now)
{
    a->consult = (struct call_id){0};
    a->consult_leg = LEG_IDLE;
    abandon_plan(a, now);
}

static void call_ended(struct agent *a, struct instant now, bool answered)
{
    if (answered) {
        const bool away = a->desktop != AGENT_DESKTOP_OPEN || a->state == AGENT_STATE_LOGGED_OFF;
        a->last = a->call;
        a->late = a->incoming && away;
    }
    if (!call_id_some(a->consult)) {
        reset_call(a);
        return;
    }

    /* The caller left during a consultation, which now becomes the agent's call. */
    a->call = a->consult;
    a->leg = a->consult_leg;
    a->consult = (struct call_id){0};
    a->consult_leg = LEG_IDLE;
    a->plan = AGENT_PLAN_TALK;
    a->phone_at = INSTANT_NEVER;
    a->hangup_at = after(a, now, CONSULT_TALK_MS);
}

static void consult_moved(struct agent *a, struct instant now, enum leg state)
{
    if (a->consult_leg != LEG_CONNECTED && state == LEG_CONNECTED) {
        a->step = 2;
        a->phone_at = after(a, now, CONSULT_TALK_MS);
    }
    a->consult_leg = state;
}

static void plan_answer(struct agent *a, const struct topology_traffic *t, struct instant now)
{
    a->phone_at = instant_add(now, cti_client_draw(a, t->ring_mean));
    a->lets_ring = fickle_draw(&a->rand, t);
    if (a->lets_ring) {
        a->phone_at = INSTANT_NEVER;
    }
}

static void call_moved(struct agent *a, const struct agent_env *env, struct instant now,
                       enum leg state)
{
    enum leg was = a->leg;
    a->leg = state;

    if (state == LEG_RINGING && was != LEG_RINGING) {
        plan_answer(a, &env->topology->traffic, now);
    } else if (established(state) && !established(was)) {
        plan_call(a, env, now);
    } else if (state == LEG_HOLDING && was == LEG_CONNECTED && a->plan == AGENT_PLAN_HOLD) {
        a->step = 1;
        a->phone_at = after(a, now, HOLD_MS);
    } else if (state == LEG_CONNECTED && was == LEG_HOLDING && !call_id_some(a->consult)) {
        a->plan = AGENT_PLAN_TALK;
        a->phone_at = INSTANT_NEVER;
    }
}

void agent_phone(struct agent *a, struct agent_env *env, struct instant now, struct call_id call,
                 enum leg state, bool incoming, bool answered)
{
    if (state == LEG_ENDED) {
        if (call_id_some(a->consult) && call_id_eq(call, a->consult)) {
            consult_ended(a, now);
        } else if (call_id_eq(call, a->call)) {
            call_ended(a, now, answered);
        }
        return;
    }

    bool setup = state == LEG_DIALING || state == LEG_RINGBACK || state == LEG_QUEUED;
    if (!call_id_some(a->call)) {
        a->call = call;
        a->incoming = incoming;
        a->leg = LEG_IDLE;
    } else if (!call_id_eq(call, a->call) && setup && !incoming) {
        a->consult = call;
    }

    if (call_id_some(a->consult) && call_id_eq(call, a->consult)) {
        consult_moved(a, now, state);
        return;
    }

    a->call = call; /* a transfer or a conference may have moved the leg to another call */
    call_moved(a, env, now, state);
}

void agent_refused(struct agent *a, struct agent_env *, struct instant now, enum key key)
{
    if (key != KEY_HANGUP && key != KEY_ANSWER && !a->hands_off && !call_id_some(a->consult)) {
        abandon_plan(a, now);
        if (key == KEY_RETRIEVE) {
            a->phone_at = INSTANT_NEVER; /* do not retry; the call ends with the hang-up */
        }
    }
}

void agent_hands_off(struct agent *a)
{
    a->hands_off = true;
    a->phone_at = INSTANT_NEVER;
    a->hangup_at = INSTANT_NEVER;
}

/* The number of a random other agent; empty if eight draws find none. */
static const char *random_colleague(struct agent *a, const struct agent_env *env,
                                    struct agent_info *ret_info)
{
    uint32_t n = topology_agents_total(env->topology);
    for (uint32_t i = 0; i < 8; i++) {
        if (topology_agent(env->topology, (uint32_t)rand_below(&a->rand, n), ret_info) &&
            !agent_id_eq(ret_info->id, a->id)) {
            return ret_info->number;
        }
    }
    return "";
}

static void press(struct agent *a, struct agent_env *env, struct instant now, enum key key,
                  const char *number)
{
    bool on_desktop_too = key == KEY_HOLD || key == KEY_RETRIEVE;
    if (on_desktop_too && rand_below(&a->rand, 100) < AGENT_DESKTOP_PERCENT &&
        cti_client_control(a, env, a->call, key, number)) {
        return;
    }

    if (env->key(env->context, a->device, key, number) != REASON_NONE) {
        agent_refused(a, env, now, key);
    }
}

/* Begin a transfer or conference by calling a random colleague. */
static void consult(struct agent *a, struct agent_env *env, struct instant now, enum key key)
{
    struct agent_info info;
    const char *number = random_colleague(a, env, &info);
    if (number[0] == '\0') {
        abandon_plan(a, now);
        return;
    }

    a->step = 1;
    a->phone_at = key == KEY_TRANSFER_BLIND ? INSTANT_NEVER : after(a, now, CONSULT_PATIENCE_MS);
    a->hangup_at.us += CONSULT_PATIENCE_MS * 1000LL;
    press(a, env, now, key, number);
}

static void step_consult(struct agent *a, struct agent_env *env, struct instant now, enum key begin,
                         enum key complete)
{
    if (a->step == 0) {
        consult(a, env, now, begin);
    } else if (a->step == 2 && a->consult_leg == LEG_CONNECTED) {
        a->step = 3;
        press(a, env, now, complete, "");
    } else if (call_id_some(a->consult) && a->step == 1) {
        press(a, env, now, KEY_HANGUP, ""); /* no answer: end the consultation */
    } else {
        abandon_plan(a, now);
    }
}

static void step_plan(struct agent *a, struct agent_env *env, struct instant now)
{
    if (a->leg == LEG_RINGING) {
        press(a, env, now, KEY_ANSWER, "");
        return;
    }
    switch (a->plan) {
    case AGENT_PLAN_TALK:
        if (a->leg == LEG_HOLDING) {
            press(a, env, now, KEY_RETRIEVE, "");
        }
        return;
    case AGENT_PLAN_HOLD:
        if (a->leg == LEG_CONNECTED && a->step == 0) {
            press(a, env, now, KEY_HOLD, "");
        } else if (a->leg == LEG_HOLDING) {
            press(a, env, now, KEY_RETRIEVE, "");
        }
        return;
    case AGENT_PLAN_TRANSFER:
        step_consult(a, env, now, KEY_TRANSFER, KEY_TRANSFER_COMPLETE);
        return;
    case AGENT_PLAN_BLIND:
        consult(a, env, now, KEY_TRANSFER_BLIND);
        return;
    case AGENT_PLAN_CONFERENCE:
        step_consult(a, env, now, KEY_CONFERENCE, KEY_CONFERENCE_COMPLETE);
        return;
    }
    UNREACHABLE("every plan is listed");
}

void agent_tick(struct agent *a, struct agent_env *env, struct instant now)
{
    cti_client_tick(a, env, now);

    if (a->hands_off) {
        a->phone_at = INSTANT_NEVER;
        a->hangup_at = INSTANT_NEVER;
        return;
    }

    if (instant_reached(now, a->phone_at)) {
        a->phone_at = INSTANT_NEVER;
        step_plan(a, env, now);
    }

    if (instant_reached(now, a->hangup_at)) {
        if (call_id_some(a->consult)) {
            a->hangup_at = after(a, now, CONSULT_TALK_MS); /* finish the consultation first */
            return;
        }
        a->hangup_at = INSTANT_NEVER;
        press(a, env, now, KEY_HANGUP, "");
    }
}
