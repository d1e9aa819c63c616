#include "node/role/agent/cti_client.h"

#include "node/base/rona.h"

#include <stdio.h>
#include <string.h>

#define OPEN_TIMEOUT_MS   2000
#define OPEN_DOUBLINGS    3
#define HANDOVER_AGAIN_MS 10
#define HANDOVER_MAX_MS   2000

struct duration cti_client_draw(struct agent *a, struct duration mean)
{
    return (struct duration){rand_between(&a->rand, mean.us / 2, mean.us + mean.us / 2)};
}

static struct instant soon(struct agent *a, struct instant now, int64_t min_ms, int64_t max_ms)
{
    return instant_add(now, duration_ms(rand_between(&a->rand, min_ms, max_ms)));
}

static bool reachable(const struct agent_env *env, struct proc_id side)
{
    return proc_id_some(side) && env->up[side.v];
}

static void send(struct agent *a, struct agent_env *env, enum msg_kind kind)
{
    env->msg.kind = kind;
    env->msg.correlation = a->device.v;
    world_send(env->world, LINK_DESKTOP, a->sides[a->side], &env->msg);
}

/* Open the desktop at the current PG side, or at the other one if the current one is
 * unreachable. */
static void open_desktop(struct agent *a, struct agent_env *env, struct instant now)
{
    if (!reachable(env, a->sides[a->side])) {
        a->side = (a->side + 1) % AGENT_SIDES;
    }
    if (!reachable(env, a->sides[a->side])) {
        a->desktop = AGENT_DESKTOP_CLOSED;
        a->desktop_at = INSTANT_NEVER; /* cti_client_link_up tries again */
        return;
    }

    a->desktop = AGENT_DESKTOP_OPENING;
    a->desktop_at = instant_add(now, duration_ms((int64_t)OPEN_TIMEOUT_MS << a->late_answers));
    env->msg.desktop_open = (struct msg_desktop_open){.agent = a->id};
    send(a, env, MSG_DESKTOP_OPEN);
}

/* The current PG side refused or lost the desktop: try the other side after a short delay. */
static void close_desktop(struct agent *a, struct instant now)
{
    a->desktop = AGENT_DESKTOP_CLOSED;
    a->asked = false;
    a->late = a->late || cti_client_phase(a) == CTI_CLIENT_WRAPUP;
    a->side = (a->side + 1) % AGENT_SIDES;
    a->desktop_at = soon(a, now, CTI_CLIENT_OPEN_AGAIN_MIN_MS, CTI_CLIENT_OPEN_AGAIN_MAX_MS);
}

/* The desktop was refused or closed for this reason. */
static void turned_away(struct agent *a, struct instant now, enum reason reason)
{
    const uint32_t side = a->side;
    close_desktop(a, now);

    if (reason == REASON_PLANNED) {
        a->handover_until = instant_add(now, duration_ms(HANDOVER_MAX_MS));
        a->desktop_at = now;
    } else if (!instant_reached(now, a->handover_until)) {
        a->side = side;
        a->desktop_at = instant_add(now, duration_ms(HANDOVER_AGAIN_MS));
    } else if (a->stays_home && (side != 0 || reason != REASON_OUT_OF_SERVICE)) {
        a->side = 0; /* a server that is still starting is no reason to use the other */
    }
}

void cti_client_link_up(struct agent *a, struct agent_env *env, struct instant now,
                        struct proc_id peer)
{
    bool mine = proc_id_eq(peer, a->sides[0]) || proc_id_eq(peer, a->sides[1]);
    if (mine && a->desktop == AGENT_DESKTOP_CLOSED && a->desktop_at.us == INSTANT_NEVER.us) {
        open_desktop(a, env, now);
    }
}

void cti_client_link_down(struct agent *a, struct agent_env *, struct instant now,
                          struct proc_id peer)
{
    if (a->desktop != AGENT_DESKTOP_CLOSED && proc_id_eq(peer, a->sides[a->side])) {
        close_desktop(a, now);
    }
}

static void ask(struct agent *a, struct agent_env *env, struct instant now,
                enum agent_request request)
{
    world_trace(env->world, &(struct event){.kind = EVENT_AGENT_ASKED,
                                            .device = a->device,
                                            .value = a->id.v,
                                            .value2 = request});

    env->msg.desktop_request =
        (struct msg_desktop_request){.agent = a->id, .request = request, .device = a->device};
    send(a, env, MSG_DESKTOP_REQUEST);
    a->asked = true;
    a->desktop_at = instant_add(now, duration_ms(CTI_CLIENT_RESULT_TIMEOUT_MS));
}

enum cti_client_phase cti_client_phase(const struct agent *a)
{
    switch (a->state) {
    case AGENT_STATE_LOGGED_OFF:
        return CTI_CLIENT_OUT;
    case AGENT_STATE_LOGGED_ON:
    case AGENT_STATE_NOT_READY:
    case AGENT_STATE_READY:
    case AGENT_STATE_UNKNOWN:
    case AGENT_STATE_COUNT:
        return CTI_CLIENT_IDLE;
    case AGENT_STATE_WORK_READY:
    case AGENT_STATE_WORK_NOT_READY:
        return CTI_CLIENT_WRAPUP;
    case AGENT_STATE_TALKING:
    case AGENT_STATE_BUSY_OTHER:
    case AGENT_STATE_RESERVED:
    case AGENT_STATE_CALL_INITIATED:
    case AGENT_STATE_HELD:
    case AGENT_STATE_RETRIEVED:
    case AGENT_STATE_TRANSFERRED:
    case AGENT_STATE_CONFERENCED:
        return CTI_CLIENT_CALL;
    }
    UNREACHABLE("every state of an agent is listed");
}

/* Whether the desktop logs in as soon as it can, and not by a schedule. */
static bool logs_in_at_once(const struct agent *a)
{
    return a->goal != AGENT_GOAL_LOGGED_OUT && a->login_at.us == INSTANT_NEVER.us;
}

/* Schedule the agent's next request, based on the state that the PG has just reported. */
static void plan_next_request(struct agent *a, struct agent_env *env, struct instant now)
{
    const struct duration pause = rona_pause_after(env->topology, a->device, a->reason_code);

    a->desktop_at = INSTANT_NEVER;
    switch (a->state) {
    case AGENT_STATE_LOGGED_OFF:
        if (logs_in_at_once(a) && a->in_service) {
            a->desktop_at = soon(a, now, 0, CTI_CLIENT_OPEN_AGAIN_MIN_MS);
        }
        return;
    case AGENT_STATE_LOGGED_ON:
    case AGENT_STATE_NOT_READY:
        if (a->goal == AGENT_GOAL_WORK && pause.us > 0) {
            a->desktop_at = instant_add(now, pause);
        } else if (a->goal == AGENT_GOAL_WORK) {
            a->desktop_at = soon(a, now, 0, CTI_CLIENT_OPEN_AGAIN_MIN_MS);
        }
        return;
    case AGENT_STATE_WORK_READY:
    case AGENT_STATE_WORK_NOT_READY:
        a->desktop_at = instant_add(now, cti_client_draw(a, env->topology->traffic.wrapup_mean));
        return;
    case AGENT_STATE_READY:
    case AGENT_STATE_TALKING:
    case AGENT_STATE_BUSY_OTHER:
    case AGENT_STATE_RESERVED:
    case AGENT_STATE_CALL_INITIATED:
    case AGENT_STATE_HELD:
    case AGENT_STATE_RETRIEVED:
    case AGENT_STATE_TRANSFERRED:
    case AGENT_STATE_CONFERENCED:
    case AGENT_STATE_UNKNOWN:
    case AGENT_STATE_COUNT:
        return;
    }
}

static void trace_state(const struct agent *a, const struct agent_env *env, enum agent_state to)
{
    world_trace(env->world, &(struct event){.kind = EVENT_DESKTOP_STATE,
                                            .device = a->device,
                                            .value = a->id.v,
                                            .value2 = to});
}

/* The agent is logged out, because its phone was lost. */
static void follow_login_policy(struct agent *a, const struct agent_env *env, struct instant now)
{
    const struct topology *t = env->topology;
    if (t->policies.login == LOGIN_MANUAL) {
        a->goal = AGENT_GOAL_LOGGED_OUT;
    } else if (t->policies.login == LOGIN_RETRY && a->goal != AGENT_GOAL_LOGGED_OUT &&
               a->login_at.us == INSTANT_NEVER.us) {
        a->login_tries = t->timers.login_tries;
        a->login_at = instant_add(now, t->timers.login_retry);
    }
}

static void enter_wrapup_data(struct agent *a, struct agent_env *env)
{
    a->late = false;
    if (!call_id_some(a->last)) {
        return;
    }

    struct msg_desktop_wrapup *m = &env->msg.desktop_wrapup;
    *m = (struct msg_desktop_wrapup){.agent = a->id, .call = a->last};
    a->wrapups++;
    snprintf(m->text, sizeof m->text, "W%u-%u", a->id.v, a->wrapups);

    struct event e = {.kind = EVENT_WRAPUP_ENTERED,
                      .device = a->device,
                      .call = a->last,
                      .peer = a->sides[a->side],
                      .value = a->id.v};
    snprintf(e.text, sizeof e.text, "%s", m->text);
    world_trace(env->world, &e);

    env->wrapup(env->context, a->device, a->last, m->text);
    send(a, env, MSG_DESKTOP_WRAPUP);
    a->last = (struct call_id){0};
}

static void apply_state(struct agent *a, struct agent_env *env, struct instant now, uint32_t state,
                        bool in_service, uint32_t reason_code)
{
    bool changed = a->state != (enum agent_state)state || a->in_service != in_service;
    if (a->state != (enum agent_state)state) {
        trace_state(a, env, (enum agent_state)state);
        a->since = now;
    }
    a->state = (enum agent_state)state;
    a->in_service = in_service;
    a->reason_code = reason_code;

    if (a->state != AGENT_STATE_LOGGED_OFF) {
        a->login_at = INSTANT_NEVER;
    } else if (reason_code == LOGOUT_PHONE_LOST) {
        follow_login_policy(a, env, now);
    }

    if (a->late && cti_client_phase(a) == CTI_CLIENT_IDLE) {
        enter_wrapup_data(a, env);
    }

    if (changed || a->desktop_at.us == INSTANT_NEVER.us) {
        a->asked = false;
        plan_next_request(a, env, now);
    }
}

static void on_opened(struct agent *a, struct agent_env *env, struct instant now,
                      const struct msg_desktop_opened *m)
{
    if (a->desktop != AGENT_DESKTOP_OPENING) {
        return;
    }
    if (m->reason != REASON_NONE) {
        turned_away(a, now, (enum reason)m->reason);
        return;
    }

    world_trace(env->world, &(struct event){.kind = EVENT_DESKTOP_OPEN,
                                            .peer = a->sides[a->side],
                                            .device = a->device,
                                            .value = a->id.v});

    a->desktop = AGENT_DESKTOP_OPEN;
    a->stays_home = false;
    a->late_answers = 0;
    a->handover_until = now;
    a->asked = false;
    a->desktop_at = INSTANT_NEVER;
    apply_state(a, env, now, m->state, m->in_service, m->reason_code);
}

static void on_result(struct agent *a, struct instant now, const struct msg_desktop_result *m)
{
    /* If the new state arrived before this result, the next request is already scheduled. */
    bool state_came_first = !a->asked;
    a->asked = false;

    if (m->reason == REASON_NOT_ACTIVE) {
        close_desktop(a, now);
    } else if (m->reason == REASON_NONE && !state_came_first) {
        /* The new state should follow. If it does not, decide again after a timeout. */
        a->desktop_at = instant_add(now, duration_ms(CTI_CLIENT_RESULT_TIMEOUT_MS));
    } else if (m->reason != REASON_NONE) {
        a->desktop_at = soon(a, now, CTI_CLIENT_ASK_AGAIN_MIN_MS, CTI_CLIENT_ASK_AGAIN_MAX_MS);
    }
}

void cti_client_message(struct agent *a, struct agent_env *env, struct instant now,
                        struct proc_id peer, const struct msg *msg)
{
    if (!proc_id_eq(peer, a->sides[a->side]) || a->desktop == AGENT_DESKTOP_CLOSED) {
        env->lost++;
        if (msg->kind == MSG_DESKTOP_OPENED && a->late_answers < OPEN_DOUBLINGS) {
            a->late_answers++;
        }
        return;
    }

    if (msg->kind == MSG_DESKTOP_OPENED) {
        on_opened(a, env, now, &msg->desktop_opened);
    } else if (msg->kind == MSG_DESKTOP_CLOSED) {
        turned_away(a, now, (enum reason)msg->desktop_closed.reason);
    } else if (a->desktop != AGENT_DESKTOP_OPEN) {
        env->lost++;
    } else if (msg->kind == MSG_DESKTOP_AGENT) {
        const struct msg_desktop_agent *m = &msg->desktop_agent;
        apply_state(a, env, now, m->state, m->in_service, m->reason_code);
    } else if (msg->kind == MSG_DESKTOP_RESULT) {
        on_result(a, now, &msg->desktop_result);
    } else if (msg->kind == MSG_DESKTOP_CONTROL_RESULT) {
        const struct msg_desktop_control_result *m = &msg->desktop_control_result;
        if (m->reason != REASON_NONE && call_id_eq(m->call, a->call)) {
            agent_refused(a, env, now, (enum key)m->key);
        }
    } else if (msg->kind != MSG_DESKTOP_CALL) {
        /* desktop_call is expected but ignored, because the agent follows calls on the phone. */
        env->lost++;
    }
}

static void finish_wrapup(struct agent *a, struct agent_env *env, struct instant now)
{
    enter_wrapup_data(a, env);
    ask(a, env, now, AGENT_REQUEST_WRAPUP_DONE);
}

/* One try of `login: retry`. It is used up even if the desktop or the phone is out of service. One
 * interval after the last try, the desktop leaves the login to the agent. */
static void retry_login(struct agent *a, struct agent_env *env, struct instant now)
{
    if (a->login_tries == 0 || a->goal == AGENT_GOAL_LOGGED_OUT) {
        a->login_at = INSTANT_NEVER;
        a->goal = AGENT_GOAL_LOGGED_OUT;
        return;
    }

    a->login_tries--;
    a->login_at = instant_add(now, env->topology->timers.login_retry);
    if (a->desktop == AGENT_DESKTOP_OPEN && a->in_service) {
        ask(a, env, now, AGENT_REQUEST_LOGIN);
    }
}

void cti_client_tick(struct agent *a, struct agent_env *env, struct instant now)
{
    if (instant_reached(now, a->login_at)) {
        retry_login(a, env, now);
    }
    if (!instant_reached(now, a->desktop_at)) {
        return;
    }

    a->desktop_at = INSTANT_NEVER;
    if (a->desktop == AGENT_DESKTOP_OPENING) {
        close_desktop(a, now); /* desktop_open timed out */
        return;
    }
    if (a->desktop == AGENT_DESKTOP_CLOSED) {
        open_desktop(a, env, now);
        return;
    }

    a->asked = false;
    if (cti_client_phase(a) == CTI_CLIENT_WRAPUP) {
        finish_wrapup(a, env, now);
    } else if (a->state == AGENT_STATE_LOGGED_OFF && logs_in_at_once(a)) {
        ask(a, env, now, AGENT_REQUEST_LOGIN);
    } else if ((a->state == AGENT_STATE_NOT_READY || a->state == AGENT_STATE_LOGGED_ON) &&
               a->goal == AGENT_GOAL_WORK) {
        ask(a, env, now, AGENT_REQUEST_READY);
    }
}

bool cti_client_control(struct agent *a, struct agent_env *env, struct call_id call, enum key key,
                        const char *number)
{
    if (a->desktop != AGENT_DESKTOP_OPEN || !a->in_service) {
        return false;
    }

    world_trace(env->world, &(struct event){.kind = EVENT_KEY_PRESSED,
                                            .peer = a->sides[a->side],
                                            .device = a->device,
                                            .call = call,
                                            .value = key});

    struct msg_desktop_control *m = &env->msg.desktop_control;
    *m = (struct msg_desktop_control){.agent = a->id, .call = call, .key = key};
    snprintf(m->number, sizeof m->number, "%s", number);
    send(a, env, MSG_DESKTOP_CONTROL);
    return true;
}

/* The requests that the desktop offers in each phase. During a call, READY and NOT_READY take
 * effect after the call. */
static const bool buttons[CTI_CLIENT_PHASES][AGENT_REQUEST_COUNT] = {
    [CTI_CLIENT_OUT] = {[AGENT_REQUEST_LOGIN] = true, [AGENT_REQUEST_LOGOUT] = true},
    [CTI_CLIENT_IDLE] = {[AGENT_REQUEST_LOGIN] = true,
                         [AGENT_REQUEST_LOGOUT] = true,
                         [AGENT_REQUEST_READY] = true,
                         [AGENT_REQUEST_NOT_READY] = true},
    [CTI_CLIENT_CALL] = {[AGENT_REQUEST_LOGIN] = true,
                         [AGENT_REQUEST_READY] = true,
                         [AGENT_REQUEST_NOT_READY] = true},
    [CTI_CLIENT_WRAPUP] = {[AGENT_REQUEST_LOGIN] = true,
                           [AGENT_REQUEST_LOGOUT] = true,
                           [AGENT_REQUEST_READY] = true,
                           [AGENT_REQUEST_NOT_READY] = true,
                           [AGENT_REQUEST_WRAPUP_DONE] = true},
};

/* Whether the agent is already in the requested state, and no pending request could change that. */
static bool is_redundant(const struct agent *a, enum agent_request request)
{
    return !a->asked && ((request == AGENT_REQUEST_LOGIN && a->state != AGENT_STATE_LOGGED_OFF) ||
                         (request == AGENT_REQUEST_LOGOUT && a->state == AGENT_STATE_LOGGED_OFF) ||
                         (request == AGENT_REQUEST_READY && a->state == AGENT_STATE_READY) ||
                         (request == AGENT_REQUEST_NOT_READY && a->state == AGENT_STATE_NOT_READY));
}

static enum agent_goal goal_after(const struct agent *a, enum agent_request request)
{
    switch (request) {
    case AGENT_REQUEST_LOGOUT:
        return AGENT_GOAL_LOGGED_OUT;
    case AGENT_REQUEST_NOT_READY:
        return AGENT_GOAL_NOT_READY;
    case AGENT_REQUEST_READY:
        return AGENT_GOAL_WORK;
    case AGENT_REQUEST_LOGIN:
        return a->goal == AGENT_GOAL_LOGGED_OUT ? AGENT_GOAL_NOT_READY : a->goal;
    case AGENT_REQUEST_WRAPUP_DONE:
    case AGENT_REQUEST_NONE:
    case AGENT_REQUEST_COUNT:
        break;
    }
    return a->goal;
}

void cti_client_trace_intent(const struct agent *a, const struct agent_env *env)
{
    world_trace(env->world, &(struct event){.kind = EVENT_AGENT_INTENT,
                                            .device = a->device,
                                            .value = a->id.v,
                                            .value2 = a->goal == AGENT_GOAL_WORK});
}

enum reason cti_client_request(struct agent *a, struct agent_env *env, struct instant now,
                               enum agent_request request, bool *ret_asked)
{
    *ret_asked = false;
    if (request == AGENT_REQUEST_NONE || (unsigned)request >= AGENT_REQUEST_COUNT) {
        return REASON_BAD_REQUEST;
    }
    if (a->desktop != AGENT_DESKTOP_OPEN) {
        return REASON_NOT_ACTIVE;
    }
    if (!buttons[cti_client_phase(a)][request]) {
        return REASON_BAD_STATE;
    }
    if (request == AGENT_REQUEST_LOGIN && cti_client_phase(a) == CTI_CLIENT_OUT && !a->in_service) {
        return REASON_OUT_OF_SERVICE;
    }

    a->goal = goal_after(a, request);
    cti_client_trace_intent(a, env);
    if (is_redundant(a, request)) {
        return REASON_NONE;
    }

    *ret_asked = true;
    if (request == AGENT_REQUEST_WRAPUP_DONE) {
        finish_wrapup(a, env, now);
    } else {
        ask(a, env, now, request);
    }
    return REASON_NONE;
}
