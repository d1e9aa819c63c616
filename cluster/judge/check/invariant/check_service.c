/* CALL-4: in a calm period, people get what they ask their phones for. A call arrives where it
 * should (arrival.h), has audio, and obeys the keys. A single case is inconclusive if the person
 * could not expect that, and is then not counted. */
#include "cluster/judge/check/invariant/judges.h"

#include "cluster/judge/check/history/consultation.h"
#include "cluster/judge/check/history/dial.h"
#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/history/tolerance.h"
#include "cluster/judge/check/invariant/arrival.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"

struct tally {
    uint64_t given, denied;
};

struct users {
    const struct history *h;
    struct calm calm;
    struct forwards forwards;
    bool media_dropped; /* by a fleet that was overloaded */
    struct tally calls, talks, keys;
    struct check_example example;
};

/* -- The call around an event. -- */

/* What a call's phones and gateways logged before an event of one of them, and soon after. */
struct around {
    enum leg state;        /* of the event's own leg, before it */
    struct device_id peer; /* with whom that leg last began media, unless that party has left */
    uint32_t own, other;   /* a bit for each state that it, or another leg, then entered */
    bool crossed;          /* another party pressed a key just before */
    bool released;         /* a party hung up just before, or soon after */
    bool muted;            /* the media of the event's own leg ended soon after */
};

static bool is_release(const struct event *e)
{
    return e->kind == EVENT_CALL_END &&
           (e->reason == REASON_HUNG_UP || e->reason == REASON_ABANDONED ||
            e->reason == REASON_NO_ANSWER);
}

static void note_before(struct around *a, const struct event *e, const struct event *at)
{
    const bool own = device_id_eq(e->device, at->device);
    if (e->kind == EVENT_CALL_STATE && own) {
        a->state = event_call_state_leg(e);
    } else if (event_is_ring(e) && own) {
        a->state = LEG_RINGING;
    } else if (e->kind == EVENT_MEDIA_BEGIN && own) {
        a->peer = event_media_begin_with(e);
    } else if (e->kind == EVENT_CALL_END && device_id_eq(e->device, a->peer)) {
        a->peer.v = 0;
    }

    if (e->at.us > at->at.us - TOLERANCE_TRANSIT_US) {
        a->crossed = a->crossed || (e->kind == EVENT_KEY_PRESSED && !own);
        a->released = a->released || is_release(e);
    }
}

static void note_after(struct around *a, const struct event *e, const struct event *at)
{
    if (e->kind == EVENT_CALL_STATE && (unsigned)event_call_state_leg(e) < LEG_COUNT) {
        uint32_t *states = device_id_eq(e->device, at->device) ? &a->own : &a->other;
        *states |= 1u << event_call_state_leg(e);
    }
    a->released = a->released || is_release(e);
    a->muted = a->muted || (e->kind == EVENT_MEDIA_END && device_id_eq(e->device, at->device));
}

static struct around look_around(const struct history *h, const struct event *at, int64_t until)
{
    const struct key_index_row row = key_index_of(&h->index.by_call, at->call.v);
    struct around a = {.state = LEG_IDLE};

    for (uint32_t i = 0; i < row.n && h->events[row.at[i]].at.us <= until; i++) {
        const struct event *e = &h->events[row.at[i]];
        if (!call_id_eq(e->call, at->call) || history_kind(h, e->proc) != PROC_FLEET) {
            continue;
        }

        if (e < at) {
            note_before(&a, e, at);
        } else if (e > at) {
            note_after(&a, e, at);
        }
    }
    return a;
}

/* -- Audio. -- */

/* Whether the leg's device received media in its call. A phone that transfers a call to itself has
 * its next leg before the stream ends, and the fleet counts the stream for that one. */
static bool has_received(const struct history *h, const struct history_leg *leg)
{
    const struct key_index_row row = key_index_of(&h->index.legs_by_call, leg->call.v);
    for (uint32_t i = 0; i < row.n; i++) {
        const struct history_leg *own = &h->legs[row.at[i]];
        const bool counts = own == leg || (leg->transferred && own->begin_us >= leg->end_us);
        if (counts && call_id_eq(own->call, leg->call) && device_id_eq(own->device, leg->device) &&
            own->received > 0) {
            return true;
        }
    }
    return false;
}

/* CALL-1 judges the gaps of a stream, but a leg without any stream has no gap. */
static enum verdict judge_audio(const struct users *s, const struct event *connected)
{
    const struct history *h = s->h;
    const int64_t at = connected->at.us;
    const struct around a = look_around(h, connected, at + check_call_pause_max(h));
    if (a.released) {
        return VERDICT_INCONCLUSIVE;
    }
    if (!device_id_some(a.peer)) {
        return VERDICT_FAIL;
    }

    /* The fleet counts a stream when it ends, unless the leg moves to another call. */
    const struct history_leg *leg = history_leg(h, connected->device, connected->call, at);
    if (leg == NULL || leg->open || call_id_some(leg->moved_from) || s->media_dropped ||
        leg->end_us < at + check_call_pause_max(h) ||
        calm_during(&s->calm, at, leg->end_us) == NULL) {
        return VERDICT_INCONCLUSIVE;
    }
    if (has_received(h, leg)) {
        return VERDICT_PASS;
    }

    /* A script can hold or transfer a call before the first datagram is due. */
    return a.muted ? VERDICT_INCONCLUSIVE : VERDICT_FAIL;
}

/* -- Keys. -- */

static bool is_up(const struct history_leg *leg, int64_t from, int64_t until)
{
    return leg->begin_us <= until && (leg->open || leg->end_us >= from);
}

/* The leg at which the key was pressed, if its call had two parties, the other was in no second
 * call, and a node of the period controlled both. Else NULL. */
static const struct history_leg *plain_leg(const struct users *s, const struct calm_period *p,
                                           const struct event *press)
{
    const struct history *h = s->h;
    const int64_t at = press->at.us;
    const struct key_index_row row = key_index_of(&h->index.legs_by_call, press->call.v);
    const struct history_leg *own = NULL;
    uint32_t parties = 0;

    for (uint32_t i = 0; i < row.n; i++) {
        const struct history_leg *leg = &h->legs[row.at[i]];
        const bool joins_later = call_id_some(leg->moved_from) && event_key_completes(press);
        if (!call_id_eq(leg->call, press->call) || !is_up(leg, at, at) || joins_later) {
            continue;
        }

        /* A desktop has no control of a call that its PG side did not see begin. */
        const bool is_old = leg->begin_us < p->from;
        if ((is_old && (leg->preserved || leg->open || proc_id_some(press->peer))) ||
            !calm_serves(&s->calm, p, leg->device, at, at + TOLERANCE_KEY_US)) {
            return NULL;
        }

        parties++;
        const int64_t since = max(at - TOLERANCE_KEY_US, leg->begin_us + 1);
        if (device_id_eq(leg->device, press->device)) {
            own = leg;
        } else if (consultation_leg(h, leg, since, at + TOLERANCE_KEY_US) != NULL) {
            return NULL;
        }
    }
    return parties == 2 ? own : NULL;
}

/* Whether the consultation was answered, and neither of its parties hung up. */
static bool may_complete(const struct history_leg *consult, int64_t at)
{
    return consult != NULL && consult->answer_us != 0 && consult->answer_us < at &&
           (consult->reason != REASON_HUNG_UP || consult->end_us > at + TOLERANCE_KEY_US);
}

static bool has(uint32_t states, enum leg state)
{
    return (states & 1u << state) != 0;
}

/* Whether the key fits the state of its leg, and then whether it had its effect. */
static enum verdict judge_effect(const struct users *s, const struct event *press,
                                 const struct history_leg *leg, const struct around *a)
{
    const int64_t at = press->at.us;
    const enum key key = event_key(press);
    const struct history_leg *consult =
        consultation_leg(s->h, leg, at - TOLERANCE_TRANSIT_US, at - 1);

    if (event_key_completes(press) && a->state == LEG_HOLDING && may_complete(consult, at)) {
        return has(a->other, LEG_CONNECTED) ? VERDICT_PASS : VERDICT_FAIL;
    }
    if (consult != NULL) {
        return VERDICT_INCONCLUSIVE;
    }

    if ((key == KEY_ANSWER && a->state == LEG_RINGING) ||
        (key == KEY_RETRIEVE && a->state == LEG_HOLDING)) {
        return has(a->own, LEG_CONNECTED) || has(a->own, LEG_HELD) ? VERDICT_PASS : VERDICT_FAIL;
    }
    if (a->state != LEG_CONNECTED) {
        return VERDICT_INCONCLUSIVE;
    }

    if (key == KEY_HOLD) {
        return has(a->own, LEG_HOLDING) ? VERDICT_PASS : VERDICT_FAIL;
    }
    if (key == KEY_TRANSFER_BLIND) {
        return arrival_judge(&s->calm, &s->forwards, press);
    }
    if ((key == KEY_TRANSFER || key == KEY_CONFERENCE) && press->text[0] != '\0') {
        return consultation_leg(s->h, leg, at, at + TOLERANCE_KEY_US) != NULL ? VERDICT_PASS
                                                                              : VERDICT_FAIL;
    }
    return VERDICT_INCONCLUSIVE;
}

static enum verdict judge_key(const struct users *s, const struct event *press)
{
    const int64_t due = press->at.us + TOLERANCE_KEY_US;
    const struct calm_period *p = calm_during(&s->calm, press->at.us, due);
    const struct history_leg *leg = p != NULL ? plain_leg(s, p, press) : NULL;
    if (leg == NULL) {
        return VERDICT_INCONCLUSIVE;
    }

    struct agent_info agent;
    if (proc_id_some(press->peer) &&
        (!topology_agent_by_device(s->h->topology, press->device, &agent) ||
         !calm_has_pair(&s->calm, p, agent.pair) ||
         s->h->topology->policies.control == CONTROL_UNTIL_CLEAR)) {
        return VERDICT_INCONCLUSIVE;
    }

    const struct around a = look_around(s->h, press, due);
    const enum verdict outcome = judge_effect(s, press, leg, &a);
    const bool overtaken = a.crossed || a.released || has(a.own, LEG_HELD);
    return outcome == VERDICT_FAIL && overtaken ? VERDICT_INCONCLUSIVE : outcome;
}

/* -- The verdict. -- */

static void count(struct users *s, struct tally *t, enum verdict outcome, const struct event *e)
{
    t->given += outcome == VERDICT_PASS;
    t->denied += check_note_if(&s->example, outcome == VERDICT_FAIL, e);
}

static bool is_refused_dial(const struct event *e)
{
    return e->kind == EVENT_KEY_REFUSED && event_key_refused_key(e) == KEY_DIAL;
}

/* A phone may have begun to ring just as it dialled, and a gateway that goes home takes no call. */
static enum verdict judge_refusal(const struct history *h, const struct event *e)
{
    const bool may_be_busy =
        e->device.v > h->topology->phones_n ||
        history_had_leg(h, e->device, e->at.us - TOLERANCE_KEY_US, e->at.us + TOLERANCE_KEY_US);
    if (e->reason == REASON_FULL || (e->reason == REASON_BUSY && may_be_busy)) {
        return VERDICT_INCONCLUSIVE;
    }
    return VERDICT_FAIL;
}

static void judge_event(struct users *s, const struct calm_period *p, const struct event *e)
{
    const struct history *h = s->h;
    const bool connects = e->kind == EVENT_CALL_STATE && history_kind(h, e->proc) == PROC_FLEET &&
                          event_call_state_leg(e) == LEG_CONNECTED;
    if (!connects && !dial_begins(h, e) && !is_refused_dial(e) && e->kind != EVENT_KEY_PRESSED) {
        return;
    }

    if (!history_covers_call(h, e->call, e->at.us) || sip_history_in_call(h, e->call) ||
        !calm_serves(&s->calm, p, e->device, e->at.us, e->at.us + TOLERANCE_KEY_US)) {
        return;
    }

    if (connects) {
        count(s, &s->talks, judge_audio(s, e), e);
    } else if (e->kind == EVENT_KEY_PRESSED) {
        count(s, &s->keys, judge_key(s, e), e);
    } else if (e->kind == EVENT_KEY_REFUSED) {
        count(s, &s->calls, judge_refusal(h, e), e);
    } else {
        count(s, &s->calls, arrival_judge(&s->calm, &s->forwards, e), e);
    }
}

void check_service_call_4(const struct history *h, struct check_result *ret)
{
    struct users s = {.h = h};
    calm_find(h, &s.calm);
    forwards_find(h, &s.forwards);
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        s.media_dropped = s.media_dropped || e->kind == EVENT_MEDIA_DROPPED;
    }

    for (const struct calm_period *p = s.calm.periods; p < s.calm.periods + s.calm.n; p++) {
        for (size_t i = history_from(h, p->from); i < history_from(h, p->until); i++) {
            judge_event(&s, p, &h->events[i]);
        }
    }
    forwards_free(&s.forwards);
    calm_free(&s.calm);

    const uint64_t denied = s.calls.denied + s.talks.denied + s.keys.denied;
    const enum verdict verdict =
        check_verdict(ret, s.calls.given + s.talks.given + s.keys.given, denied);
    ret->example = s.example;

    if (denied > 0) {
        check_fail(ret,
                   "%llu calls did not reach the dialled number; %llu legs had no audio; %llu keys "
                   "had no effect; the cluster was calm",
                   (unsigned long long)s.calls.denied, (unsigned long long)s.talks.denied,
                   (unsigned long long)s.keys.denied);
        return;
    }
    check_report(ret, verdict,
                 "while the cluster was calm, %llu calls reached their number, %llu legs had "
                 "audio, and %llu keys had their effect",
                 (unsigned long long)s.calls.given, (unsigned long long)s.talks.given,
                 (unsigned long long)s.keys.given);
}
