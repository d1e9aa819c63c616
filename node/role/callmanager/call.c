#include "node/role/callmanager/call.h"

#include "node/role/callmanager/callmanager.h"
#include "node/role/callmanager/feature.h"
#include "node/role/callmanager/party_media.h"

#include <stdio.h>
#include <string.h>

#define COUNT_MASK ((1ull << CALL_INCARNATION_SHIFT) - 1)

static const struct call_id no_call = {0};

void call_forget_all(struct callmanager *cm)
{
    if (cm->calls_n > 0) {
        memset(cm->calls, 0, sizeof cm->calls);
    }
    cm->calls_n = 0;
    cm->calls_at = INSTANT_NEVER;
}

struct call *call_find(struct callmanager *cm, struct call_id id)
{
    struct call *call = &cm->calls[id.v & (CALLS_MAX - 1)];
    return call_id_some(id) && call_id_eq(call->id, id) ? call : NULL;
}

struct party *call_party_at(struct callmanager *cm, const struct call *call, uint32_t nth)
{
    ASSERT(nth < call->parties_n);
    return party_at(cm, call->parties[nth]);
}

struct party *call_party(struct callmanager *cm, struct call *call, struct device_id device)
{
    for (uint32_t i = 0; i < call->parties_n; i++) {
        struct party *p = call_party_at(cm, call, i);
        if (device_id_eq(p->device, device)) {
            return p;
        }
    }
    return NULL;
}

struct call *call_new(struct callmanager *cm)
{
    if (cm->calls_n == CALLS_MAX) {
        return NULL;
    }

    /* Call ids are never reused. Skip those whose slot is occupied. */
    do {
        cm->calls_made++;
    } while (call_id_some(cm->calls[cm->calls_made & (CALLS_MAX - 1)].id));

    struct call *call = &cm->calls[cm->calls_made & (CALLS_MAX - 1)];
    call->id.v = ((uint64_t)cm->self.v << CALL_ID_NODE_SHIFT) |
                 ((cm->incarnation.v & 0xffff) << CALL_INCARNATION_SHIFT) |
                 (cm->calls_made & COUNT_MASK);
    call->deadline = INSTANT_NEVER;
    cm->calls_n++;
    return call;
}

void call_free(struct callmanager *cm, struct call *call)
{
    ASSERT(call_id_some(call->id));
    ASSERT(call->parties_n == 0);
    route_forget(cm, call);

    struct call *first = call_find(cm, call->consult_of);
    if (first != NULL) {
        first->consult = no_call;
    }

    struct call *second = call_find(cm, call->consult);
    if (second != NULL) {
        second->consult_of = no_call;
        struct party *p = call_party(cm, second, second->initiator);
        if (p != NULL) {
            p->consult_of = no_call;
        }
    }

    memset(call, 0, sizeof *call);
    cm->calls_n--;
}

void call_arm(struct callmanager *cm, struct call *call, struct duration limit)
{
    /* Whatever such a call would wait for next, it has its answer and ends now. */
    call->deadline = call->caller_left ? cm->now : instant_add(cm->now, limit);
    cm->calls_at = instant_min(cm->calls_at, call->deadline);
}

void call_remove(struct callmanager *cm, struct call *call, struct party *p)
{
    uint32_t index = party_index(cm, p);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < call->parties_n; i++) {
        if (call->parties[i] != index) {
            call->parties[kept++] = call->parties[i];
        }
    }

    ASSERT(kept + 1 == call->parties_n);
    call->parties_n = kept;
    party_drop(cm, p);
}

void call_end(struct callmanager *cm, struct call *call, struct party *p, enum reason reason,
              struct call_id consult)
{
    struct party_change c = {.state = LEG_ENDED, .reason = reason, .consult_of = consult};
    party_set(cm, p, &c, no_call);
    call_remove(cm, call, p);
}

void call_end_all(struct callmanager *cm, struct call *call, enum reason reason)
{
    while (call->parties_n > 0) {
        call_end(cm, call, party_at(cm, call->parties[0]), reason, no_call);
    }
    call_free(cm, call);
}

void call_abandon(struct callmanager *cm, struct call *call)
{
    call_end(cm, call, call_party_at(cm, call, 0), REASON_HUNG_UP, no_call);
    call_end_all(cm, call, REASON_ABANDONED);
}

enum leg call_state_of(struct callmanager *cm, const struct call *call, const struct party *p,
                       struct device_id freed)
{
    if (p->state == LEG_HOLDING && !device_id_eq(p->device, freed)) {
        return LEG_HOLDING;
    }

    for (uint32_t i = 0; i < call->parties_n; i++) {
        const struct party *q = call_party_at(cm, call, i);
        if (q != p && (q->state != LEG_HOLDING || device_id_eq(q->device, freed))) {
            return LEG_CONNECTED;
        }
    }
    return LEG_HELD;
}

void call_connect(struct callmanager *cm, struct call *call, struct party *moved,
                  struct call_id old_call, struct device_id joiner)
{
    struct party *in[CALL_PARTIES_MAX];
    enum leg state[CALL_PARTIES_MAX];
    uint32_t n = 0;
    for (uint32_t i = 0; i < call->parties_n; i++) {
        in[n] = call_party_at(cm, call, i);
        state[n] = call_state_of(cm, call, in[n], joiner);
        n++;
    }
    ASSERT(n == 2 || n == 3);

    call->deadline = INSTANT_NEVER;
    for (uint32_t i = 0; i < n; i++) {
        struct party *p = in[i];
        struct party *a = in[(i + 1) % n];
        struct party *b = in[(i + 2) % n];
        struct party_change c = {.state = state[i], .number = a->own, .peer = a->device};
        if (n == 3) {
            c.peer2 = b->device;
        }
        if (device_id_eq(p->device, joiner)) {
            c.consult_of = old_call;
        }

        bool is_moved = moved != NULL && party_index(cm, p) == party_index(cm, moved);
        party_set(cm, p, &c, is_moved ? old_call : no_call);
    }
}

void call_settle(struct callmanager *cm, struct call *call)
{
    if (call->parties_n == 0) {
        call_free(cm, call);
    } else if (call->lost > 0) {
        return; /* a preserved call: the remaining parties still talk to the lost one */
    } else if (call->parties_n == 1) {
        call_end_all(cm, call, REASON_HUNG_UP);
    } else {
        call_connect(cm, call, NULL, no_call, (struct device_id){0});
    }
}

void call_fail(struct callmanager *cm, struct call *call, enum reason reason)
{
    route_report_failure(cm, call, reason);
    call_end_all(cm, call, reason);
}

enum reason call_dial(struct callmanager *cm, struct device_id device, struct proc_id server,
                      uint32_t line, const char *number, const char *ani, struct party_audio media,
                      struct call *consult_of)
{
    if (!party_has_room(cm)) {
        return REASON_FULL;
    }
    struct call *call = call_new(cm);
    if (call == NULL) {
        return REASON_FULL;
    }

    struct party *p = party_add(cm, call->id, device, server, cm->self);
    ASSERT(p != NULL);
    call->parties[call->parties_n++] = party_index(cm, p);
    p->line = line;
    p->dialled = true;
    party_media_take(cm, p, media);
    if (ani[0] != '\0') {
        snprintf(p->own, sizeof p->own, "%s", ani);
    }
    snprintf(p->from, sizeof p->from, "%s", p->own);
    snprintf(p->to, sizeof p->to, "%s", number);

    if (consult_of != NULL) {
        call->consult_of = consult_of->id;
        call->initiator = device;
        consult_of->consult = call->id;
        consult_of->initiator = device;
        p->consult_of = consult_of->id;
    }

    struct party_change c = {.state = LEG_DIALING, .number = number};
    party_set(cm, p, &c, no_call);

    enum reason reason = route_begin(cm, call, number);
    if (reason != REASON_NONE) {
        call_fail(cm, call, reason);
    }
    return REASON_NONE;
}

static bool in_setup(const struct party *p)
{
    return !party_established(p);
}

static bool consulting(const struct call *call)
{
    return call_id_some(call->consult) || call_id_some(call->consult_of);
}

/* If the lost device had begun a transfer or conference, it is about to lose its leg in the other
 * call too. Mark that call, so that both calls are dropped instead of preserved. */
static void mark_initiator_lost(struct callmanager *cm, struct call *call, struct device_id device)
{
    if (consulting(call) && device_id_eq(device, call->initiator)) {
        struct call_id other = call_id_some(call->consult) ? call->consult : call->consult_of;
        call_find(cm, other)->initiator_lost = true;
    }
}

void call_party_gone(struct callmanager *cm, struct call *call, struct party *p, enum reason reason)
{
    bool first = call->parties[0] == party_index(cm, p);
    bool routing_target = !first && p->asked && call->routing;
    bool at_route_point = !first && p->state == LEG_QUEUED && !routing_target;
    bool rang = p->state == LEG_RINGING;
    bool keep = party_established(p) && !consulting(call) && !call->initiator_lost;
    struct device_id device = p->device;
    struct proc_id server = p->server;
    char number[NUMBER_LEN];
    memcpy(number, p->to, sizeof number);

    mark_initiator_lost(cm, call, device);
    call_remove(cm, call, p);

    /* A SIP phone may leave a node that is well. Only the loss of that node drops the caller. */
    const bool left = rang && reason != REASON_DROPPED_IN_SETUP &&
                      topology_sip_user(cm->topology, device)[0] != '\0';
    if (left && route_return(cm, call, device, reason)) {
        return;
    }

    if (call->parties_n == 0) {
        call_free(cm, call);
    } else if (routing_target || rang) {
        route_refused(cm, call, number, reason);
    } else if (at_route_point) {
        route_point_lost(cm, call, device, server);
    } else if (keep) {
        call->lost++;
        for (uint32_t i = 0; i < call->parties_n; i++) {
            party_preserve(cm, call_party_at(cm, call, i));
        }
    } else {
        call_fail(cm, call, REASON_DROPPED_IN_SETUP);
    }
}

struct instant call_expire(struct callmanager *cm)
{
    struct instant next = INSTANT_NEVER;
    uint32_t left = cm->calls_n;
    for (uint32_t i = 0; i < CALLS_MAX && left > 0; i++) {
        struct call *call = &cm->calls[i];
        if (!call_id_some(call->id)) {
            continue;
        }

        left--;
        if (instant_reached(cm->now, call->deadline)) {
            call->deadline = INSTANT_NEVER;
            route_expire(cm, call);
        } else {
            next = instant_min(next, call->deadline);
        }
    }
    return next;
}

static enum reason key_answer(struct callmanager *cm, struct call *call, struct party *p,
                              const char *)
{
    if (call->parties_n != 2) {
        return REASON_BAD_STATE;
    }

    ASSERT(in_setup(p));
    call->routed_by = (struct device_id){0};
    call_connect(cm, call, NULL, no_call, (struct device_id){0});
    return REASON_NONE;
}

/* HANGUP before the answer: the caller gives up, or the called party rejects the call. */
static enum reason key_release_setup(struct callmanager *cm, struct call *call, struct party *p,
                                     const char *)
{
    if (call->parties[0] == party_index(cm, p)) {
        if (!route_defers_hang_up(cm, call)) {
            call_abandon(cm, call);
        }
    } else if (!route_return(cm, call, p->device, REASON_HUNG_UP)) {
        route_report_failure(cm, call, REASON_HUNG_UP);
        call_end(cm, call, p, REASON_HUNG_UP, no_call);
        call_end_all(cm, call, REASON_HUNG_UP);
    }
    return REASON_NONE;
}

static enum reason key_release(struct callmanager *cm, struct call *call, struct party *p,
                               const char *)
{
    call_end(cm, call, p, REASON_HUNG_UP, no_call);
    call_settle(cm, call);
    return REASON_NONE;
}

/* HANGUP on a QUEUED leg: either the waiting caller's or the route point's. */
static enum reason key_release_queued(struct callmanager *cm, struct call *call, struct party *p,
                                      const char *number)
{
    if (call->parties[0] == party_index(cm, p)) {
        return key_release_setup(cm, call, p, number);
    }

    call_end(cm, call, p, REASON_NO_AGENT, no_call);
    call_end_all(cm, call, REASON_NO_AGENT);
    return REASON_NONE;
}

/* The action for each state of a leg and key. A pair that is not listed is refused with
 * BAD_STATE. */
static enum reason (*const actions[LEG_COUNT][KEY_COUNT])(struct callmanager *, struct call *,
                                                          struct party *, const char *) = {
    [LEG_DIALING] = {[KEY_HANGUP] = key_release_setup},
    [LEG_RINGBACK] = {[KEY_HANGUP] = key_release_setup, [KEY_TRANSFER_COMPLETE] = feature_transfer},
    [LEG_QUEUED] = {[KEY_HANGUP] = key_release_queued, [KEY_ROUTE] = route_key},
    [LEG_RINGING] = {[KEY_HANGUP] = key_release_setup, [KEY_ANSWER] = key_answer},
    [LEG_CONNECTED] = {[KEY_HANGUP] = key_release,
                       [KEY_HOLD] = feature_hold,
                       [KEY_TRANSFER] = feature_consult,
                       [KEY_TRANSFER_COMPLETE] = feature_transfer,
                       [KEY_TRANSFER_BLIND] = feature_transfer_blind,
                       [KEY_CONFERENCE] = feature_consult,
                       [KEY_CONFERENCE_COMPLETE] = feature_conference},
    [LEG_HOLDING] = {[KEY_HANGUP] = key_release,
                     [KEY_RETRIEVE] = feature_retrieve,
                     [KEY_TRANSFER] = feature_consult,
                     [KEY_TRANSFER_COMPLETE] = feature_transfer,
                     [KEY_TRANSFER_BLIND] = feature_transfer_blind,
                     [KEY_CONFERENCE] = feature_consult,
                     [KEY_CONFERENCE_COMPLETE] = feature_conference},
    [LEG_HELD] = {[KEY_HANGUP] = key_release},
};

enum reason call_key(struct callmanager *cm, struct call *call, struct party *p, enum key key,
                     const char *number)
{
    ASSERT((unsigned)key < KEY_COUNT);
    ASSERT(call_id_eq(p->call, call->id));

    /* A key from the called party may overtake sdl_offered, and implies it. */
    route_taken(cm, call, p);

    enum reason reason;
    if (p->preserved && key != KEY_HANGUP) {
        reason = REASON_PRESERVED;
    } else if (actions[p->state][key] == NULL || (call->caller_left && key != KEY_HANGUP)) {
        reason = REASON_BAD_STATE;
    } else {
        reason = actions[p->state][key](cm, call, p, number);
        if (reason == REASON_NONE) {
            return REASON_NONE;
        }
    }

    callmanager_trace(cm, &(struct event){.kind = EVENT_KEY_REFUSED,
                                          .device = p->device,
                                          .call = p->call,
                                          .reason = reason,
                                          .value = key});
    return reason;
}
