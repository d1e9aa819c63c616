/* AGT-2: agents who cannot answer. Source: docs/development/protocol/route-points.md,
 * docs/development/protocol/sip-edge.md#agents. */
#include "cluster/judge/check/invariant/judges.h"

#include "cluster/judge/check/history/connectivity.h"
#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/outages.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"

#define RING_NO_ANSWER 19 /* the CallDisposition */

struct tally {
    uint64_t returned, lost, still_ready, preserved, rung;
    struct cases cases;
    struct check_example example;
};

static size_t index_of(const struct history *h, const struct event *e)
{
    return (size_t)(e - h->events);
}

/* The start of the CallManager that ran at the node at the time of `e`; or NULL. */
static const struct event *start_before(const struct history *h, struct proc_id node,
                                        const struct event *e)
{
    do {
        e = history_last(h, EVENT_SERVICE_START, node, index_of(h, e));
    } while (e != NULL && strcmp(e->text, service_text(SERVICE_CALLMANAGER)) != 0);
    return e;
}

/* -- The caller. -- */

/* What followed the last route of a call that nobody answered. */
struct outcome {
    const struct event *ring, *refusal; /* at the agent's phone */
    const struct event *end;            /* of the caller's leg */
    bool gave_up;
};

/* Whether the event shows that the call got further than the phone of this route. */
static bool goes_on(const struct event *routed, const struct event *e)
{
    switch ((int)e->kind) {
    case EVENT_CALL_RETURNED:
        return true;
    case EVENT_ROUTED:
        return event_routed_how(e) == ROUTE_LABEL;
    case EVENT_KEY_TAKEN:
        return event_key_taken_key(e) == KEY_ANSWER;
    case EVENT_CALL_STATE:
        return event_call_state_leg(e) == LEG_CONNECTED;
    default:
        return event_is_ring(e) && !device_id_eq(e->device, routed->device);
    }
}

/* Whether the event is of a phone from which the call has returned. On a slow link, that phone
 * stops ringing only after the next one has begun. */
static bool is_of_earlier_ring(const struct history *h, const struct event *event)
{
    EVENTS_EACH (e, history_call_events(h, event->call)) {
        if (e->kind == EVENT_CALL_RETURNED && device_id_eq(e->device, event->device)) {
            return true;
        }
    }
    return false;
}

/* Returns false if the call went on. */
static bool find_outcome(const struct history *h, const struct event *routed, struct outcome *ret)
{
    const size_t first =
        history_from(h, routed->at.us - history_clock_error_us(h, routed->proc, routed->at.us) -
                            history_clock_error_us(h, call_id_owner(routed->call), routed->at.us));
    *ret = (struct outcome){0};

    EVENTS_EACH (e, key_index_from(history_call_events(h, routed->call), first)) {
        const bool hangs_up = e->kind == EVENT_KEY_TAKEN && event_key_taken_key(e) == KEY_HANGUP;
        if ((e->kind == EVENT_ROUTED && e <= routed)) {
            continue;
        }
        if (goes_on(routed, e)) {
            return false;
        }

        if (!device_id_eq(e->device, routed->device)) {
            ret->gave_up = ret->gave_up || hangs_up;
            if (e->kind == EVENT_CALL_END && !is_of_earlier_ring(h, e)) {
                ret->end = e;
            }
        } else if (hangs_up) {
            ret->refusal = e;
        } else if (event_is_ring(e)) {
            ret->ring = e;
        }
    }
    return ret->ring != NULL && ret->end != NULL && ret->ring < ret->end;
}

/* A caller's own hang-up ends the leg for the same reason as a refusal would. No node logs it if
 * it comes by CTI, or is lost. */
static bool may_have_given_up(const struct history *h, const struct outcome *o)
{
    const struct proc_id owner = call_id_owner(o->end->call);
    const int64_t from = o->ring->at.us;
    const int64_t until = max(o->end->at.us, o->refusal->at.us) + TOLERANCE_TRANSIT_US;

    /* The event of the hang-up may be missing from the recording. */
    if (until > h->end_us || outages_unlogged(h, owner, from, until)) {
        return true;
    }

    /* A fault may have lost the hang-up. */
    if (history_disturbed(h, owner, from, until) ||
        !connectivity_open(h, o->refusal->proc, owner, LINK_SDL, from, until)) {
        return true;
    }

    /* A client may have hung up by CTI. */
    struct agent_info caller;
    return topology_agent_by_device(h->topology, o->end->device, &caller) &&
           topology_driven(h->topology, caller.id);
}

static void judge_route(const struct history *h, const struct event *routed, struct tally *t)
{
    struct outcome o;
    if (!find_outcome(h, routed, &o)) {
        return;
    }

    const bool refused = o.end->reason == REASON_HUNG_UP && o.refusal != NULL && !o.gave_up;
    if (!refused && o.end->reason != REASON_NO_ANSWER) {
        return;
    }

    if (start_before(h, call_id_owner(routed->call), routed) == NULL) {
        (void)cases_skip(&t->cases, EXCUSE_UNLOGGED);
    } else if (refused && may_have_given_up(h, &o)) {
        cases_excuse(&t->cases, 1, "the caller may have hung up just as the phone refused");
    } else {
        t->cases.judged++;
        t->lost += check_note_if(&t->example, true, o.ring);
    }
}

/* -- The agent. -- */

/* Whether the call of the record returned from its phone, after it last rang there. */
static bool has_returned(const struct history *h, const struct event *written)
{
    bool returned = false;

    EVENTS_EACH (e, key_index_before(history_call_events(h, written->call), index_of(h, written))) {
        if (device_id_eq(e->device, written->device) &&
            (e->kind == EVENT_CALL_RETURNED || event_is_ring(e))) {
            returned = e->kind == EVENT_CALL_RETURNED;
        }
    }
    return returned;
}

/* Whether the side had the agent RESERVED. One in wrap-up, or logged out, stays so. */
static bool was_reserved(const struct history *h, const struct event *written)
{
    const struct key_index_row events = history_device_events(h, written->device);
    EVENTS_EACH_BACK (e, key_index_before(events, index_of(h, written))) {
        if (e->kind == EVENT_AGENT_STATE) {
            return proc_id_eq(e->proc, written->proc) &&
                   event_agent_state_state(e) == AGENT_STATE_RESERVED;
        }
    }
    return false;
}

/* A side changes the agent's state in the step in which it writes the record. */
static void judge_record(const struct history *h, const struct event *written, struct tally *t)
{
    const struct event *next =
        history_next(h, EVENT_AGENT_STATE, written->proc, index_of(h, written));
    const bool same_step = next != NULL && device_id_eq(next->device, written->device) &&
                           next->at.us - written->at.us <= TOLERANCE_TRANSIT_US;
    if (!same_step || !has_returned(h, written) || !was_reserved(h, written)) {
        return;
    }

    t->cases.judged++;
    t->still_ready +=
        check_note_if(&t->example, event_agent_state_state(next) == AGENT_STATE_READY, next);
}

/* -- Preserved calls of SIP phones. -- */

/* Why the node that registered the phone need not have known of its call; NULL if it had to. */
static const char *why_unknown(const struct history *h, const struct event *shared,
                               const struct event *acked)
{
    const struct event *start = start_before(h, acked->proc, acked);
    const int64_t arrived = shared->at.us + TOLERANCE_TRANSIT_US;
    if (start == NULL) {
        return cases_reason(EXCUSE_UNLOGGED);
    }
    if (start > shared || acked->at.us < arrived ||
        !connectivity_open(h, shared->proc, acked->proc, LINK_SDL, shared->at.us, arrived)) {
        return "a fault may have kept the news of the call from the phone's next node";
    }
    return NULL;
}

/* A call is a case if its phone registers anew before any node has found it to be over. */
static void judge_talk(const struct history *h, const struct event *shared, struct tally *t)
{
    const struct event *acked = NULL;
    const struct event *ring = NULL;

    EVENTS_EACH (e, key_index_from(history_device_events(h, shared->device), index_of(h, shared))) {
        if (e->kind == EVENT_TALK_OVER &&
            event_talk_over_dialog(e) == event_talk_shared_dialog(shared)) {
            break;
        }
        if (e->kind == EVENT_REGISTER_ACKED) {
            acked = e;
        } else if (event_is_ring(e) && acked != NULL && proc_id_eq(e->proc, acked->proc)) {
            ring = e;
            break;
        }
    }
    if (acked == NULL || !history_covers(h, (ring != NULL ? ring : acked)->at.us)) {
        return;
    }

    const char *excuse = ring != NULL ? why_unknown(h, shared, acked) : NULL;
    if (excuse != NULL) {
        cases_excuse(&t->cases, 1, excuse);
        return;
    }

    t->cases.judged++;
    t->preserved++;
    if (ring != NULL) {
        t->rung += check_note_if(&t->example, true, ring);
    }
}

void check_answer_agt_2(const struct history *h, struct check_result *ret)
{
    struct tally t = {0};
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (e->kind == EVENT_TALK_SHARED) {
            judge_talk(h, e, &t);
        }
        if (!history_covers(h, e->at.us)) {
            continue;
        }

        if (e->kind == EVENT_CALL_RETURNED) {
            t.returned++;
            t.cases.judged++;
        } else if (e->kind == EVENT_ROUTED && event_routed_how(e) == ROUTE_LABEL) {
            judge_route(h, e, &t);
        } else if (e->kind == EVENT_TCD_WRITTEN &&
                   event_tcd_written_disposition(e) == RING_NO_ANSWER) {
            judge_record(h, e, &t);
        }
    }

    ret->cases = t.cases;
    ret->example = t.example;
    if (t.lost + t.still_ready + t.rung > 0) {
        check_fail(ret,
                   "%llu %s lost to an agent's phone that took no call; "
                   "%llu %s stayed ready after a call that they did not take; "
                   "%llu %s rang in a preserved call",
                   COUNTED(t.lost, "caller was", "callers were"),
                   COUNTED(t.still_ready, "agent", "agents"), COUNTED(t.rung, "phone", "phones"));
        return;
    }

    check_report(ret, check_verdict_of(t.cases.judged, 0),
                 "%llu %s of a caller to the queue; "
                 "%llu %s during which an agent's SIP phone registered again, and was not rung",
                 COUNTED(t.returned, "return", "returns"), COUNTED(t.preserved, "call", "calls"));
}
