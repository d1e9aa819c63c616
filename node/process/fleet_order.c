#include "node/process/fleet_order.h"

#include "node/base/doubt.h"
#include "node/base/minmax.h"
#include "node/base/number.h"
#include "node/process/fleet_op.h"

#include <stdio.h>
#include <string.h>

#define EFFECT_MS 5000 /* a command without effect by then is answered with TIMEOUT */
#define TEXT_MAX  96

static void finish(struct fleet *f, struct fleet_wait *w, enum reason reason, uint64_t value,
                   const char *text)
{
    ASSERT(w->used);
    w->used = false;
    fleet_op_done(f, w->peer, w->id, reason, value, text);
}

static struct fleet_wait *wait_for(struct fleet *f, struct proc_id peer, uint64_t id)
{
    for (uint32_t i = 0; i < FLEET_WAITS_MAX; i++) {
        struct fleet_wait *w = &f->waits[i];
        if (!w->used) {
            f->waits_n = max(f->waits_n, i + 1);
            *w = (struct fleet_wait){.used = true,
                                     .peer = peer,
                                     .id = id,
                                     .until = instant_add(f->now, duration_ms(EFFECT_MS))};
            return w;
        }
    }
    return NULL;
}

void fleet_order_gone(struct fleet *f, struct proc_id peer)
{
    for (uint32_t i = 0; i < f->waits_n; i++) {
        if (proc_id_eq(f->waits[i].peer, peer)) {
            f->waits[i].used = false;
        }
    }
}

struct instant fleet_order_deadline(const struct fleet *f)
{
    struct instant first = INSTANT_NEVER;
    for (uint32_t i = 0; i < f->waits_n; i++) {
        if (f->waits[i].used) {
            first = instant_min(first, f->waits[i].until);
        }
    }
    return first;
}

void fleet_order_tick(struct fleet *f)
{
    for (uint32_t i = 0; i < f->waits_n; i++) {
        struct fleet_wait *w = &f->waits[i];
        if (!w->used || !instant_reached(f->now, w->until)) {
            continue;
        }

        if (w->closed && w->asked) {
            finish(f, w, REASON_NOT_ACTIVE, 0,
                   "the desktop closed after the request; " DOUBT_WORDS);
        } else if (w->closed) {
            finish(f, w, REASON_NOT_ACTIVE, 0, "no side has a desktop open for this agent");
        } else {
            finish(f, w, REASON_TIMEOUT, 0, "the effect was not seen in time");
        }
    }
}

/* ---- Phones ---- */

/* Whether a leg in `state` shows that the key press had its effect. */
static bool reached(enum key key, enum leg state)
{
    if (key == KEY_DIAL) {
        return state == LEG_RINGBACK || state == LEG_QUEUED || state == LEG_CONNECTED;
    }
    if (key == KEY_TRANSFER || key == KEY_CONFERENCE) {
        return state == LEG_RINGBACK || state == LEG_QUEUED;
    }
    return (key == KEY_HOLD && state == LEG_HOLDING) ||
           (key == KEY_RETRIEVE && (state == LEG_CONNECTED || state == LEG_HELD)) ||
           ((key == KEY_ANSWER || key == KEY_CONFERENCE_COMPLETE) && state == LEG_CONNECTED);
}

/* Whether a leg ended with its node, which may have executed a key without telling the phone. */
static bool is_cut_off(enum reason reason)
{
    return reason == REASON_NODE_LOST || reason == REASON_SERVICE_LOST ||
           reason == REASON_DROPPED_IN_SETUP;
}

/* Finish a key press whose leg has ended. For a transfer, that end is the expected effect. */
static void finish_ended(struct fleet *f, struct fleet_wait *w, const struct notice *n)
{
    /* Only the consultation leg has ended: keep waiting until the other leg is connected. */
    if (w->key == KEY_CONFERENCE_COMPLETE && n->reason == REASON_CONFERENCED) {
        return;
    }

    bool is_transfer = w->key == KEY_TRANSFER_COMPLETE || w->key == KEY_TRANSFER_BLIND;
    bool succeeded = is_transfer && n->reason == REASON_TRANSFERRED;
    finish(f, w, succeeded ? REASON_NONE : n->reason, n->call.v,
           is_cut_off(n->reason) ? DOUBT_WORDS : "");
}

/* The phone's simulated user and its agent press no key until the phone is idle again. */
static void take_over(struct fleet *f, struct phone *p)
{
    if (!p->person.by_hand) {
        world_trace(f->world,
                    &(struct event){.kind = EVENT_PHONE_TAKEN, .device = p->station.device});
    }
    p->person.by_hand = true;

    struct agent *a = fleet_agent_at(f, p->station.device);
    if (a != NULL) {
        agent_hands_off(a);
    }
}

static bool has_answered(const struct phone *p, struct call_id call)
{
    for (const struct call_leg *leg = p->legs; leg < p->legs + PHONE_LEGS; leg++) {
        if (call_id_eq(leg->call, call) && call_leg_established(leg)) {
            return true;
        }
    }
    return false;
}

static void take_over_if_staying(struct fleet *f, struct phone *p)
{
    for (uint64_t i = 0; i < min(f->stays_n, (uint64_t)FLEET_STAYS_MAX); i++) {
        if (has_answered(p, f->stays[i])) {
            take_over(f, p);
        }
    }
}

static void let_stay(struct fleet *f, struct proc_id peer, const struct msg_op_command *c)
{
    struct call_id call;
    if (!number_read(c->text, UINT64_MAX, &call.v)) {
        fleet_op_done(f, peer, c->id, REASON_BAD_REQUEST, 0, "`text` is the id of a call");
        return;
    }
    f->stays[f->stays_n++ % FLEET_STAYS_MAX] = call;

    /* A quick user may have answered already. */
    for (struct phone *p = f->phones; p < f->phones + f->phones_n; p++) {
        if (has_answered(p, call)) {
            take_over(f, p);
            fleet_touch(f, p->station.device);
        }
    }
    fleet_op_done(f, peer, c->id, REASON_NONE, call.v, "");
}

void fleet_order_notice(struct fleet *f, const struct notice *n)
{
    if (n->kind == NOTICE_LEG) {
        take_over_if_staying(f, fleet_phone(f, n->device));
    }

    for (uint32_t i = 0; i < f->waits_n; i++) {
        struct fleet_wait *w = &f->waits[i];
        if (!w->used || w->key == KEY_NONE || !device_id_eq(w->device, n->device)) {
            continue;
        }

        if (n->kind == NOTICE_KEY && n->key == w->key && n->reason != REASON_NONE) {
            finish(f, w, n->reason, n->call.v, "");
        } else if (n->kind == NOTICE_LEG && reached(w->key, n->state)) {
            finish(f, w, REASON_NONE, n->call.v, leg_text(n->state));
        } else if (n->kind == NOTICE_ENDED) {
            finish_ended(f, w, n);
        } else if (n->kind == NOTICE_PRESERVED) {
            finish(f, w, REASON_PRESERVED, n->call.v, DOUBT_WORDS);
        }
    }
}

static void explain_phone_refusal(const struct phone *p, enum reason reason, char *ret_text)
{
    const struct call_leg *leg = phone_leg(p);
    ret_text[0] = '\0';
    if (leg != NULL && (reason == REASON_BAD_STATE || reason == REASON_BUSY)) {
        snprintf(ret_text, TEXT_MAX, "phone %s is %s", p->number, leg_text(leg->state));
    } else if (reason == REASON_NO_CALL || reason == REASON_OUT_OF_SERVICE) {
        snprintf(ret_text, TEXT_MAX, "phone %s is %s", p->number,
                 phone_is_served(p) ? "idle" : "not registered");
    }
}

static void register_again(struct fleet *f, struct proc_id peer, uint64_t id, struct phone *p)
{
    char text[TEXT_MAX];
    const enum reason reason = phone_register(p, &f->env, f->now);
    explain_phone_refusal(p, reason, text);
    fleet_op_done(f, peer, id, reason, 0, text);
}

static void hang_up_by_hand(struct fleet *f, struct proc_id peer, uint64_t id)
{
    uint64_t n = 0;
    for (struct phone *p = f->phones; p < f->phones + f->phones_n; p++) {
        if (!p->person.by_hand || phone_idle(p)) {
            continue;
        }

        /* The first press ends only a consultation. */
        for (uint32_t i = 0; i < PHONE_LEGS && !phone_idle(p); i++) {
            (void)phone_key(p, &f->env, f->now, KEY_HANGUP, "");
        }
        fleet_touch(f, p->station.device);
        n++;
    }
    fleet_op_done(f, peer, id, REASON_NONE, n, "");
}

void fleet_order_phone(struct fleet *f, struct proc_id peer, const struct msg_op_command *c)
{
    if (c->text[0] != '\0') {
        let_stay(f, peer, c);
        return;
    }
    if (c->number[0] == '\0' && c->key == KEY_HANGUP) {
        hang_up_by_hand(f, peer, c->id);
        return;
    }

    struct device_id device = topology_number(f->topology, c->number);
    struct phone *p = fleet_phone(f, device);
    if (p == NULL) {
        fleet_op_done(f, peer, c->id, REASON_UNKNOWN_NUMBER, 0,
                      "no phone of this fleet has that number");
        return;
    }

    if (c->verb == OP_VERB_REGISTER) {
        register_again(f, peer, c->id, p);
        fleet_touch(f, device);
        return;
    }

    enum key key = (enum key)c->key;
    const struct call_leg *leg = phone_leg(p);
    bool answered = key == KEY_ANSWER && leg != NULL && leg->state == LEG_CONNECTED;
    uint64_t call = leg != NULL ? leg->call.v : 0;

    /* The simulated user may have answered already; that counts as success. */
    enum reason reason = REASON_NONE;
    if (!answered) {
        reason = phone_key(p, &f->env, f->now, key, c->to);
    }

    if (reason == REASON_NONE && !phone_idle(p)) {
        take_over(f, p);
    }

    bool answer_now = answered || key == KEY_HANGUP || c->value == FLEET_ORDER_NO_WAIT;
    struct fleet_wait *w = NULL;
    if (reason == REASON_NONE && !answer_now) {
        w = wait_for(f, peer, c->id);
    }

    if (w != NULL) {
        w->device = device;
        w->key = key;
    } else {
        char text[TEXT_MAX] = "";
        explain_phone_refusal(p, reason, text);
        if (reason == REASON_NONE && !answer_now) {
            reason = REASON_FULL;
            snprintf(text, sizeof text, "too many requests are pending to follow it; " DOUBT_WORDS);
        }
        fleet_op_done(f, peer, c->id, reason, call, text);
    }

    fleet_touch(f, device);
}

/* ---- Agents ---- */

static bool granted(enum agent_request request, enum agent_state state)
{
    switch (request) {
    case AGENT_REQUEST_LOGIN:
        return state != AGENT_STATE_LOGGED_OFF;
    case AGENT_REQUEST_LOGOUT:
        return state == AGENT_STATE_LOGGED_OFF;
    case AGENT_REQUEST_READY:
        return state == AGENT_STATE_READY;
    case AGENT_REQUEST_NOT_READY:
        return state == AGENT_STATE_NOT_READY;
    case AGENT_REQUEST_WRAPUP_DONE:
        return state == AGENT_STATE_READY || state == AGENT_STATE_NOT_READY;
    case AGENT_REQUEST_NONE:
    case AGENT_REQUEST_COUNT:
        break;
    }
    return true;
}

/* Explain to the operator why the agent's request was refused; empty if the reason suffices. */
static void explain_agent_refusal(const struct agent *a, enum agent_request request,
                                  enum reason reason, char *ret_text)
{
    const char *state = agent_state_text(a->state);
    ret_text[0] = '\0';
    if (reason == REASON_OUT_OF_SERVICE) {
        snprintf(ret_text, TEXT_MAX, "the agent can log in when the phone is registered");
    } else if (reason != REASON_BAD_STATE) {
        return;
    } else if (a->state == AGENT_STATE_LOGGED_OFF) {
        snprintf(ret_text, TEXT_MAX, "the agent is %s: log in first", state);
    } else if (request == AGENT_REQUEST_WRAPUP_DONE) {
        snprintf(ret_text, TEXT_MAX, "the agent is %s: there is no wrap-up to end", state);
    } else if (request == AGENT_REQUEST_LOGOUT) {
        snprintf(ret_text, TEXT_MAX, "the agent is %s: log out after the call", state);
    }
}

static void refuse(struct fleet *f, struct fleet_wait *w, const struct agent *a, enum reason reason)
{
    char text[TEXT_MAX];
    explain_agent_refusal(a, w->request, reason, text);
    finish(f, w, reason, 0, text);
}

static void done(struct fleet *f, struct fleet_wait *w, const struct agent *a)
{
    finish(f, w, REASON_NONE, 0, agent_state_text(a->state));
}

/* The PG accepted the request, but it takes effect only after the agent's call. */
static void finish_noted(struct fleet *f, struct fleet_wait *w, const struct agent *a)
{
    char text[TEXT_MAX];
    snprintf(text, sizeof text, "the agent is %s: %s after the call", agent_state_text(a->state),
             w->request == AGENT_REQUEST_READY ? "ready" : "not ready");
    finish(f, w, REASON_NONE, FLEET_ORDER_NOTED, text);
}

/* Send the request to the PG. If no desktop is open, it stays pending and is sent later. */
static void send_request(struct fleet *f, struct fleet_wait *w, struct agent *a)
{
    bool asked = false;
    enum reason reason = agent_request(a, &f->agent_env, f->now, w->request, &asked);
    w->asked = w->asked || asked;
    w->closed = reason == REASON_NOT_ACTIVE;
    if (w->closed) {
        return;
    }

    if (reason != REASON_NONE) {
        refuse(f, w, a, reason);
    } else if (!asked) {
        done(f, w, a);
    } else if (w->no_wait) {
        finish(f, w, REASON_NONE, 0, "asked");
    }
}

void fleet_order_desktop(struct fleet *f, struct agent *a, const struct msg *msg)
{
    for (uint32_t i = 0; i < f->waits_n; i++) {
        struct fleet_wait *w = &f->waits[i];
        if (!w->used || !agent_id_eq(w->agent, a->id)) {
            continue;
        }

        const struct msg_desktop_result *r = &msg->desktop_result;
        bool result = msg->kind == MSG_DESKTOP_RESULT && r->request == w->request;
        if (a->desktop != AGENT_DESKTOP_OPEN) {
            w->closed = true;
        } else if (w->closed || msg->kind == MSG_DESKTOP_OPENED) {
            send_request(f, w, a); /* a request sent on the previous desktop session may be lost */
        } else if (granted(w->request, a->state)) {
            done(f, w, a);
        } else if (result && r->reason != REASON_NONE) {
            refuse(f, w, a, (enum reason)r->reason);
        } else if (result && agent_in_call(a)) {
            finish_noted(f, w, a);
        }
    }
}

void fleet_order_agent(struct fleet *f, struct proc_id peer, const struct msg_op_command *c)
{
    struct agent_info info;
    struct agent *a = NULL;
    if (topology_agent_by_id(f->topology, c->agent, &info)) {
        a = fleet_agent_at(f, info.device);
    }
    if (a == NULL) {
        fleet_op_done(f, peer, c->id, REASON_BAD_REQUEST, 0, "no such agent in this fleet");
        return;
    }

    struct fleet_wait *w = wait_for(f, peer, c->id);
    if (w == NULL) {
        fleet_op_done(f, peer, c->id, REASON_FULL, 0, "too many requests are pending");
        return;
    }

    w->agent = a->id;
    w->request = (enum agent_request)c->request;
    w->no_wait = c->value == FLEET_ORDER_NO_WAIT;

    send_request(f, w, a);
    fleet_touch(f, info.device);
}
