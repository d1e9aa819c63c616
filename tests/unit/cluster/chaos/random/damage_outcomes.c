/* Damage to what people got: talks, calls, keys, agents and the content of records. */
#include "tests/unit/cluster/chaos/random/damage.h"

#include "cluster/judge/check/history/dial.h"
#include "cluster/judge/check/history/sip_history.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define S INT64_C(1000000)

/* Whether no fault and no start of a PG side was near from..until, and the run went on. */
static bool is_quiet(const struct history *h, int64_t from, int64_t until)
{
    const int64_t before = from - h->topology->timers.live_bound.us - 2 * S;
    for (HISTORY_OUTAGES(i, h, before, until)) {
        return false;
    }

    for (uint32_t i = 0; i < h->windows_n; i++) {
        if (h->windows[i].from < until && h->windows[i].until > from - 2 * S) {
            return false;
        }
    }
    return from > h->begin_us + 3 * S && until < h->end_us;
}

/* Whether the device is simulated, and had its CallManager from a second before until `until`. */
static bool stays(const struct history *h, struct device_id device, int64_t from, int64_t until)
{
    return !sip_history_is(h, device) && proc_id_some(history_server(h, device, from)) &&
           history_moves(h, device, from - S) == history_moves(h, device, until);
}

/* The other leg, if the call had just two, both answered, and no key but those of a hold. */
static const struct history_leg *other_leg(const struct history *h, const struct history_leg *leg)
{
    const struct history_leg *other = NULL;
    for (const struct history_leg *l = h->legs; l < h->legs + h->legs_n; l++) {
        if (l == leg ||
            (!call_id_eq(l->call, leg->call) && !call_id_eq(l->moved_from, leg->call))) {
            continue;
        }
        if (other != NULL || l->transferred || l->open || l->answer_us == 0) {
            return NULL;
        }
        other = l;
    }

    for (size_t i = history_from(h, leg->begin_us); i < history_from(h, leg->end_us); i++) {
        const struct event *e = &h->events[i];
        const bool is_key = e->kind == EVENT_KEY_PRESSED || e->kind == EVENT_KEY_TAKEN;
        if (is_key && call_id_eq(e->call, leg->call) && event_key(e) >= KEY_TRANSFER &&
            event_key(e) != KEY_HANGUP && event_key(e) != KEY_ROUTE) {
            return NULL;
        }
    }
    return other;
}

static bool is_only_leg(const struct history *h, const struct history_leg *leg)
{
    return leg->device.v > h->topology->phones_n ||
           (history_legs(h, leg->device, leg->end_us) ==
                history_legs(h, leg->device, leg->begin_us) &&
            history_busy_until(h, leg->device, leg->begin_us - 1) < leg->begin_us);
}

/* The leg of the event, if it is one of a plain talk of two simulated parties. */
static const struct history_leg *plain_leg(const struct history *h, const struct event *e)
{
    const struct history_leg *leg = history_leg(h, e->device, e->call, HISTORY_FOREVER);
    if (leg == NULL || leg->open || leg->transferred || leg->answer_us == 0 ||
        sip_history_in_call(h, e->call) || history_is_srst_call(h, e->call)) {
        return NULL;
    }

    const struct history_leg *other = other_leg(h, leg);
    return other != NULL && is_only_leg(h, leg) && is_only_leg(h, other) ? leg : NULL;
}

/* The same, if all was quiet since the call began, and both parties talked on for two seconds. */
static const struct history_leg *quiet_leg(const struct history *h, const struct event *e)
{
    if (history_kind(h, e->proc) != PROC_FLEET || !is_quiet(h, e->at.us, e->at.us + 2 * S)) {
        return NULL;
    }

    const struct history_leg *leg = plain_leg(h, e);
    const struct history_leg *other = leg != NULL ? other_leg(h, leg) : NULL;
    if (other == NULL) {
        return NULL;
    }

    const struct history_leg *both[] = {leg, other};
    for (size_t i = 0; i < 2; i++) {
        if (both[i]->end_us < e->at.us + 2 * S || !is_quiet(h, both[i]->begin_us, e->at.us) ||
            !stays(h, both[i]->device, both[i]->begin_us, e->at.us + 2 * S)) {
            return NULL;
        }
    }
    return leg;
}

/* -- CALL-3 and CALL-4. -- */

static bool talk_dropped(struct damaged *d, const struct event *preserved)
{
    const struct history *h = d->sound;
    const int64_t at = preserved->at.us;
    const struct history_leg *leg = plain_leg(h, preserved);
    if (leg == NULL || history_kind(h, preserved->proc) != PROC_FLEET ||
        other_leg(h, leg)->answer_us > at || other_leg(h, leg)->end_us < at) {
        return false;
    }

    struct history_leg *dropped = &d->legs[leg - h->legs];
    dropped->end_us = at;
    dropped->gap_us = 0;
    dropped->preserved = false;
    dropped->reason = REASON_DROPPED_IN_SETUP;
    return true;
}

static bool rings_elsewhere(struct damaged *d, const struct event *ring)
{
    const struct history *h = d->sound;
    struct agent_info agent;
    const struct device_id wrong = damaged_any_phone(d, ring->at.us);
    if (!event_is_ring(ring) || !device_id_some(wrong) || device_id_eq(wrong, ring->device) ||
        topology_agent_by_device(h->topology, wrong, &agent) || quiet_leg(h, ring) == NULL) {
        return false;
    }

    damaged_event(d, ring)->device = wrong;
    return true;
}

static bool no_stream(struct damaged *d, const struct event *begin)
{
    if (quiet_leg(d->sound, begin) == NULL) {
        return false;
    }

    damaged_drop(d, begin);
    return true;
}

static bool key_ignored(struct damaged *d, const struct event *press)
{
    const struct history *h = d->sound;
    const struct event *state = damage_next(h, press, press->device, EVENT_CALL_STATE);
    if (state == NULL || state->at.us > press->at.us + S / 10 || quiet_leg(h, press) == NULL) {
        return false;
    }

    for (const struct event *e = state; e->at.us < press->at.us + 2 * S; e++) {
        if (e->kind == EVENT_CALL_STATE && call_id_eq(e->call, press->call)) {
            damaged_drop(d, e);
        }
    }
    return true;
}

/* The leg of the event, if simulated people alone had a part in its call, and all was quiet from
 * well before its start to well after its end. */
static const struct history_leg *own_leg(const struct history *h, const struct event *e)
{
    const struct history_leg *leg = history_kind(h, e->proc) == PROC_FLEET ? plain_leg(h, e) : NULL;
    const struct history_leg *other = leg != NULL ? other_leg(h, leg) : NULL;
    if (other == NULL || h->topology->cti.on) {
        return NULL;
    }

    const struct history_leg *both[] = {leg, other};
    const int64_t from = min(both[0]->begin_us, both[1]->begin_us) - 4 * S;
    const int64_t until = leg->end_us + 10 * S;
    const bool stay =
        stays(h, both[0]->device, from, until) && stays(h, both[1]->device, from, until);
    return stay && is_quiet(h, from, until) ? leg : NULL;
}

/* No other key of the call is near enough to excuse what follows this act, or to explain it. */
static bool is_lone_act(const struct history *h, const struct event *act)
{
    for (size_t i = history_from(h, act->at.us - 2 * S); i < history_from(h, act->at.us + 2 * S);
         i++) {
        const struct event *e = &h->events[i];
        const bool acts = e->kind == EVENT_KEY_PRESSED || e->kind == EVENT_PERSON_ACTED;
        if (acts && e != act &&
            (call_id_eq(e->call, act->call) || device_id_eq(e->device, act->device))) {
            return false;
        }
    }
    return call_id_some(act->call) && own_leg(h, act) != NULL;
}

static bool act_missing(struct damaged *d, const struct event *act)
{
    if (!is_lone_act(d->sound, act)) {
        return false;
    }

    damaged_drop(d, act);
    return true;
}

static bool other_party_stays(struct damaged *d, const struct event *act)
{
    const struct history *h = d->sound;
    if (!is_lone_act(h, act)) {
        return false;
    }

    for (const struct event *e = act; e->at.us < act->at.us + 2 * S; e++) {
        if (call_id_eq(e->call, act->call) && !device_id_eq(e->device, act->device)) {
            damaged_drop(d, e);
        }
    }
    return true;
}

static bool audio_halved(struct damaged *d, const struct event *end)
{
    const struct history_leg *leg = own_leg(d->sound, end);
    if (leg == NULL || leg->end_us - leg->answer_us < 2 * S) {
        return false;
    }

    damaged_event(d, end)->value /= 2;
    return true;
}

static bool wrong_display(struct damaged *d, const struct event *ring)
{
    if (!event_is_ring(ring) || own_leg(d->sound, ring) == NULL) {
        return false;
    }

    snprintf(damaged_event(d, ring)->text, EVENT_TEXT_LEN, "0");
    return true;
}

static bool phone_reset(struct damaged *d, const struct event *act)
{
    if (!is_lone_act(d->sound, act)) {
        return false;
    }

    struct event *lost = damaged_add(d, EVENT_DEVICE_LOST, act->proc, act->at.us + S);
    lost->device = act->device;
    lost->peer = history_server(d->sound, act->device, act->at.us);
    lost->reason = REASON_SERVICE_LOST;
    return true;
}

/* The desktop's event, if it shows `state` because of a routed talk that ends just then. */
static bool follows_talk(const struct history *h, const struct event *shows, enum agent_state state)
{
    const struct event *end = damage_last(h, shows, shows->device, EVENT_MEDIA_BEGIN);
    const struct history_leg *leg = end != NULL ? own_leg(h, end) : NULL;
    return event_desktop_state_state(shows) == state && leg != NULL &&
           llabs(shows->at.us - leg->end_us) < S / 10;
}

static bool no_wrapup_shown(struct damaged *d, const struct event *shows)
{
    if (!follows_talk(d->sound, shows, AGENT_STATE_WORK_READY)) {
        return false;
    }

    damaged_drop(d, shows);
    return true;
}

static bool logged_out_unasked(struct damaged *d, const struct event *shows)
{
    if (!follows_talk(d->sound, shows, AGENT_STATE_WORK_READY)) {
        return false;
    }

    struct event *out = damaged_add(d, EVENT_DESKTOP_STATE, shows->proc, shows->at.us + 1);
    out->device = shows->device;
    out->value2 = AGENT_STATE_LOGGED_OFF;
    return true;
}

/* -- AGT-3. -- */

static bool is_at_desk(const struct history *h, const struct event *ready, int64_t from,
                       int64_t until)
{
    return event_desktop_state_state(ready) == AGENT_STATE_READY && is_quiet(h, from, until) &&
           stays(h, ready->device, from, until) &&
           damage_next(h, ready, ready->device, EVENT_AGENT_INTENT) == NULL;
}

/* The agent logs in at the start, and nothing more happens at that desk. */
static bool never_ready(struct damaged *d, const struct event *ready)
{
    const struct history *h = d->sound;
    const int64_t from = h->begin_us + 3 * S + 1;
    const int64_t until = from + h->topology->timers.live_bound.us / 2 + S;
    if (ready->at.us > from || damage_last(h, ready, ready->device, EVENT_CALL_BEGIN) != NULL ||
        !is_at_desk(h, ready, from, until)) {
        return false;
    }

    for (const struct event *e = ready; e->at.us < until; e++) {
        if (device_id_eq(e->device, ready->device) && proc_id_eq(e->proc, ready->proc)) {
            damaged_drop(d, e);
        }
    }
    return true;
}

static bool caller_waits(struct damaged *d, const struct event *ready)
{
    const struct history *h = d->sound;
    const struct topology *t = h->topology;
    const int64_t from = max(ready->at.us, h->begin_us + 3 * S + 1);
    const int64_t until = from + 4 * S;
    const struct event *next = damage_next(h, ready, ready->device, EVENT_DESKTOP_STATE);

    struct agent_info agent;
    uint32_t number = 0;
    if (!is_at_desk(h, ready, from, until) || (next != NULL && next->at.us < until) ||
        history_had_leg(h, ready->device, ready->at.us, until) ||
        !topology_agent_by_device(t, ready->device, &agent)) {
        return false;
    }
    while (number < t->dialled_n && t->dialled[number].skill != agent.skill) {
        number++;
    }
    if (number == t->dialled_n) {
        return false;
    }

    const uint64_t node = history_server(h, ready->device, from).v;
    for (int ends = 0; ends <= 1; ends++) {
        struct event *e = damaged_add(d, ends ? EVENT_CALL_END : EVENT_CALL_BEGIN, ready->proc,
                                      ends ? until : from);
        e->device = topology_gateway(t, 0);
        e->call.v = node << CALL_ID_NODE_SHIFT | UINT32_MAX;
        e->value = ends ? 0 : CALL_DIALLED;
        e->reason = ends ? REASON_ABANDONED : REASON_NONE;
        snprintf(e->text, sizeof e->text, "%s", ends ? "" : t->dialled[number].number);
    }
    return true;
}

/* -- TCD-4. -- */

/* The only row of the agent in a routed, plain talk; with `quiet`, of an undisturbed one. */
static struct history_row *routed_row(struct damaged *d, const struct event *stored, bool quiet)
{
    const struct history *h = d->sound;
    const struct history_leg *leg = plain_leg(h, stored);
    if (leg == NULL || (quiet && !(is_quiet(h, leg->begin_us, leg->answer_us + 3 * S) &&
                                   stays(h, leg->device, leg->begin_us, leg->answer_us) &&
                                   leg->held_us == 0 && leg->end_us > leg->answer_us + 3 * S))) {
        return NULL;
    }

    for (size_t i = 0; i < h->rows_n; i++) {
        const struct history_row *row = &h->rows[i];
        if (row->key == event_tcd_stored_key(stored) && call_id_eq(row->call, stored->call) &&
            row->router_key != 0 && agent_id_some(row->agent) && !row->copy) {
            return &d->rows[i];
        }
    }
    return NULL;
}

static bool wrong_caller(struct damaged *d, const struct event *stored)
{
    struct history_row *row = routed_row(d, stored, false);
    if (row != NULL) {
        row->ani[rand_below(d->rand, strlen(row->ani))] = '\0';
    }
    return row != NULL;
}

static bool abandoned_for_answered(struct damaged *d, const struct event *stored)
{
    struct history_row *row = routed_row(d, stored, true);
    const struct event *start = damage_last(d->sound, stored, stored->device, EVENT_MEDIA_BEGIN);
    const struct history_leg *leg = start != NULL ? own_leg(d->sound, start) : NULL;
    if (row == NULL || leg == NULL || !call_id_eq(leg->call, row->call)) {
        return false;
    }

    /* The PG says so too, or TCD-1 would find that the row is not the one that was written. */
    row->disposition = 3;
    for (const struct event *e = d->sound->events; e < stored; e++) {
        if (e->kind == EVENT_TCD_WRITTEN && event_record_key(e) == row->key &&
            call_id_eq(e->call, row->call)) {
            damaged_event(d, e)->value2 = row->disposition;
        }
    }
    return true;
}

static bool wrong_number(struct damaged *d, const struct event *stored)
{
    struct history_row *row = routed_row(d, stored, false);
    const struct topology_dialled *number =
        row != NULL ? dial_route_point(d->sound, row->digits) : NULL;
    if (number == NULL || number->pair != row->pair) {
        return false;
    }

    memcpy(row->digits, row->instrument, sizeof row->digits);
    return true;
}

static bool wrong_agent(struct damaged *d, const struct event *stored)
{
    struct history_row *row = routed_row(d, stored, false);
    if (row != NULL) {
        row->agent.v++;
    }
    return row != NULL;
}

static bool no_talk_time(struct damaged *d, const struct event *stored)
{
    struct history_row *row = routed_row(d, stored, true);
    if (row != NULL) {
        row->talk_s = 0;
    }
    return row != NULL;
}

static bool no_wrapup(struct damaged *d, const struct event *stored)
{
    const struct history *h = d->sound;
    struct history_row *row = routed_row(d, stored, true);
    const struct history_leg *leg = row != NULL ? plain_leg(h, stored) : NULL;
    if (leg == NULL || row->wrapup[0] == '\0' || row->work_s == 0 || h->topology->cti.on ||
        !is_quiet(h, leg->begin_us, row->at_us + S) ||
        !stays(h, leg->device, leg->begin_us, row->at_us + S) ||
        history_had_leg(h, leg->device, leg->end_us + 1, row->at_us)) {
        return false;
    }

    row->wrapup[0] = '\0';
    return true;
}

/* A long run is judged in parts, so the two records are close in time. */
static bool key_shared(struct damaged *d, const struct event *stored)
{
    struct history_row *row = routed_row(d, stored, false);
    for (const struct history_row *other = d->rows; row != NULL && other < row; other++) {
        if (other->call_type == row->call_type && other->router_key != 0 && !other->copy &&
            llabs(other->at_us - row->at_us) < 3 * S && !call_id_eq(other->call, row->call) &&
            strcmp(other->ani, row->ani) != 0) {
            row->day = other->day;
            row->router_key = other->router_key;
            return true;
        }
    }
    return false;
}

const struct damage damage_outcomes[] = {
    {"CALL-3", "a talk ends with its node", EVENT_CALL_PRESERVED, talk_dropped, NULL},
    {"CALL-4", "a call rings at another phone", EVENT_CALL_BEGIN, rings_elsewhere, NULL},
    {"CALL-4", "a connected leg gets no stream", EVENT_MEDIA_BEGIN, no_stream, NULL},
    {"CALL-4", "a key has no effect", EVENT_KEY_PRESSED, key_ignored, NULL},
    {"CALL-4", "a call ends, and nobody has hung up", EVENT_PERSON_ACTED, act_missing, NULL},
    {"CALL-4", "a call is answered without a key", EVENT_KEY_PRESSED, act_missing, NULL},
    {"CALL-4", "the other party misses a hang-up", EVENT_PERSON_ACTED, other_party_stays, NULL},
    {"CALL-4", "half of the audio is lost", EVENT_MEDIA_END, audio_halved, NULL},
    {"CALL-4", "a phone shows a wrong caller", EVENT_CALL_BEGIN, wrong_display, NULL},
    {"CALL-4", "a device loses a healthy node", EVENT_PERSON_ACTED, phone_reset, NULL},
    {"CALL-4", "a desktop shows no wrap-up", EVENT_DESKTOP_STATE, no_wrapup_shown, NULL},
    {"CALL-4", "an agent is logged out unasked", EVENT_DESKTOP_STATE, logged_out_unasked, NULL},
    {"AGT-3", "an agent never becomes ready", EVENT_DESKTOP_STATE, never_ready, NULL},
    {"AGT-3", "a caller waits beside a ready agent", EVENT_DESKTOP_STATE, caller_waits, NULL},
    {"TCD-4", "a record has a wrong caller", EVENT_TCD_STORED, wrong_caller, NULL},
    {"TCD-4", "a record has the extension as its number", EVENT_TCD_STORED, wrong_number, NULL},
    {"TCD-4", "a record has a wrong agent", EVENT_TCD_STORED, wrong_agent, NULL},
    {"TCD-4", "a record has no talk time", EVENT_TCD_STORED, no_talk_time, NULL},
    {"TCD-4", "a record loses its wrap-up data", EVENT_TCD_STORED, no_wrapup, NULL},
    {"TCD-4", "an answered call is recorded as abandoned", EVENT_TCD_STORED, abandoned_for_answered,
     NULL},
    {"TCD-4", "two callers share a RouterCallKey", EVENT_TCD_STORED, key_shared, NULL},
    {0}};
