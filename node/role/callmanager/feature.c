#include "node/role/callmanager/feature.h"

#include "node/role/callmanager/callmanager.h"
#include "node/role/callmanager/party_media.h"

#include <string.h>

static const struct call_id no_call = {0};

static struct party *other_than(struct callmanager *cm, const struct call *call,
                                const struct party *p)
{
    for (uint32_t i = 0; i < call->parties_n; i++) {
        struct party *q = call_party_at(cm, call, i);
        if (q != p) {
            return q;
        }
    }
    return NULL;
}

/* After `p` held or retrieved the call, update the other parties that became HELD or CONNECTED. */
static void update_others(struct callmanager *cm, struct call *call, const struct party *p)
{
    for (uint32_t i = 0; i < call->parties_n; i++) {
        struct party *q = call_party_at(cm, call, i);
        enum leg state = call_state_of(cm, call, q, (struct device_id){0});
        if (q != p && q->state != state) {
            struct party_change c = {.state = state, .peer = q->peer, .peer2 = q->peer2};
            party_set(cm, q, &c, no_call);
        }
    }
}

static void hold(struct callmanager *cm, struct call *call, struct party *p)
{
    struct party_change c = {.state = LEG_HOLDING, .peer = p->peer, .peer2 = p->peer2};
    party_set(cm, p, &c, no_call);
    update_others(cm, call, p);
}

static void retrieve(struct callmanager *cm, struct call *call, struct party *p)
{
    struct party_change c = {
        .state = call_state_of(cm, call, p, p->device), .peer = p->peer, .peer2 = p->peer2};
    party_set(cm, p, &c, no_call);
    update_others(cm, call, p);
}

enum reason feature_hold(struct callmanager *cm, struct call *call, struct party *p, const char *)
{
    ASSERT(p->state == LEG_CONNECTED);
    hold(cm, call, p);
    return REASON_NONE;
}

enum reason feature_retrieve(struct callmanager *cm, struct call *call, struct party *p,
                             const char *)
{
    ASSERT(p->state == LEG_HOLDING);

    /* A SIP phone changes between its two calls without asking. */
    if (call_id_some(call->consult) && !party_media_is_sip(cm, p->device)) {
        return REASON_BAD_STATE; /* the consultation must be ended or completed first */
    }

    retrieve(cm, call, p);
    return REASON_NONE;
}

enum reason feature_consult(struct callmanager *cm, struct call *call, struct party *p,
                            const char *number)
{
    if (!callmanager_may_work(cm)) {
        return REASON_NO_QUORUM;
    }
    if (call_id_some(call->consult) || call_id_some(call->consult_of) || call->parties_n != 2) {
        return REASON_BAD_STATE;
    }
    if (number[0] == '\0') {
        return REASON_BAD_REQUEST;
    }
    if (registry_device(cm->registry, p->device)->kind != DEVICE_KIND_PHONE) {
        return REASON_BAD_REQUEST;
    }
    if (cm->calls_n == CALLS_MAX || !party_has_room(cm)) {
        return REASON_FULL;
    }

    if (p->state == LEG_CONNECTED) {
        hold(cm, call, p);
    }
    const struct party_audio media = {p->media, party_codecs_text(&cm->codecs, p->codecs)};
    return call_dial(cm, p->device, p->server, 0, number, "", media, call);
}

/* A held call, its consultation, and their parties. */
struct call_pair {
    struct call *first, *second;
    struct party *first_leg, *second_leg; /* the initiator's legs */
    struct party *caller;                 /* the other party of the first call */
    struct party *target;                 /* the other party of the second call */
};

/* Find the held call and its consultation, given either one. Returns false if `p` cannot join
 * them. */
static bool find_call_pair(struct callmanager *cm, struct call *call, const struct party *p,
                           struct call_pair *ret)
{
    struct call_pair j = {.first = call, .second = call};
    if (call_id_some(call->consult)) {
        j.second = call_find(cm, call->consult);
    } else if (call_id_some(call->consult_of)) {
        j.first = call_find(cm, call->consult_of);
    } else {
        return false;
    }

    ASSERT(j.first != NULL);
    ASSERT(j.second != NULL);
    if (!device_id_eq(j.second->initiator, p->device) || j.first->parties_n != 2 ||
        j.second->parties_n != 2) {
        return false;
    }

    j.first_leg = call_party(cm, j.first, p->device);
    j.second_leg = call_party(cm, j.second, p->device);
    ASSERT(j.first_leg != NULL);
    ASSERT(j.second_leg != NULL);
    j.caller = other_than(cm, j.first, j.first_leg);
    j.target = other_than(cm, j.second, j.second_leg);
    *ret = j;
    return party_established(j.first_leg) && party_established(j.caller);
}

/* Move the consulted party into the first call, and end the consultation. If that party is holding,
 * retrieve first: a phone would mistake the move of a HOLDING leg for a new consultation. Returns
 * true if the party was holding and must be put back in that state. */
static bool move_target(struct callmanager *cm, struct call_pair *j, enum reason reason)
{
    ASSERT(j->target != NULL);
    bool holds = j->target->state == LEG_HOLDING;
    if (holds) {
        retrieve(cm, j->second, j->target);
    }

    uint32_t index = party_index(cm, j->target);
    struct call_id first = j->first->id;
    j->second->parties_n = 1;
    j->second->parties[0] = party_index(cm, j->second_leg);
    call_end(cm, j->second, j->second_leg, reason, no_call);
    call_free(cm, j->second);

    party_move(cm, j->target, first);
    ASSERT(j->first->parties_n < CALL_PARTIES_MAX);
    j->first->parties[j->first->parties_n++] = index;
    return holds;
}

/* Finish a transfer to a target that has not answered: it rings, and the caller gets ringback. */
static void ring_target(struct callmanager *cm, struct call *call, struct party *caller,
                        struct party *target, struct call_id moved)
{
    call->parties[0] = party_index(cm, caller);
    call->parties[1] = party_index(cm, target);
    struct party_change ring = {
        .state = LEG_RINGING, .number = caller->own, .other = caller->device};
    party_set(cm, target, &ring, moved);

    struct party_change back = {
        .state = LEG_RINGBACK, .number = target->own, .other = target->device};
    party_set(cm, caller, &back, no_call);
    call_arm(cm, call, cm->topology->timers.ring_timeout);
}

enum reason feature_transfer(struct callmanager *cm, struct call *call, struct party *p,
                             const char *)
{
    struct call_pair j;
    if (!find_call_pair(cm, call, p, &j)) {
        return REASON_BAD_STATE;
    }
    bool alerting = j.target->state == LEG_RINGING && j.second_leg->state == LEG_RINGBACK;
    if (!alerting && !(party_established(j.target) && party_established(j.second_leg))) {
        return REASON_BAD_STATE;
    }

    struct call_id second = j.second->id;
    j.first->routed_by = j.second->routed_by;
    j.first->routed_server = j.second->routed_server;
    bool holds = move_target(cm, &j, REASON_TRANSFERRED);
    call_end(cm, j.first, j.first_leg, REASON_TRANSFERRED, second);
    if (alerting) {
        ring_target(cm, j.first, j.caller, j.target, second);
    } else {
        call_connect(cm, j.first, j.target, second, (struct device_id){0});
    }

    if (holds) {
        hold(cm, j.first, j.target);
    }
    return REASON_NONE;
}

enum reason feature_conference(struct callmanager *cm, struct call *call, struct party *p,
                               const char *)
{
    struct call_pair j;
    if (!find_call_pair(cm, call, p, &j) || !party_established(j.target) ||
        !party_established(j.second_leg)) {
        return REASON_BAD_STATE;
    }

    struct call_id second = j.second->id;
    struct device_id joiner = p->device;
    bool holds = move_target(cm, &j, REASON_CONFERENCED);
    call_connect(cm, j.first, j.target, second, joiner);

    if (holds) {
        hold(cm, j.first, j.target);
    }
    return REASON_NONE;
}

enum reason feature_transfer_blind(struct callmanager *cm, struct call *call, struct party *p,
                                   const char *number)
{
    if (!callmanager_may_work(cm)) {
        return REASON_NO_QUORUM;
    }
    if (call_id_some(call->consult) || call_id_some(call->consult_of) || call->parties_n != 2) {
        return REASON_BAD_STATE;
    }
    if (number[0] == '\0') {
        return REASON_BAD_REQUEST;
    }

    struct dialplan_target target;
    enum reason known = dialplan_resolve(cm, number, &target);
    if (known != REASON_NONE) {
        return known;
    }

    call_end(cm, call, p, REASON_TRANSFERRED, no_call);
    call->routed_by = (struct device_id){0};
    enum reason reason = route_begin(cm, call, number);
    if (reason != REASON_NONE) {
        call_fail(cm, call, reason);
    }
    return REASON_NONE;
}
