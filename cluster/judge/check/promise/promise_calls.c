/* Promises about what becomes of the calls that are up at the fault. */
#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/invariant/judges.h"
#include "cluster/judge/check/promise/incident.h"
#include "cluster/judge/check/promise/incident_leg.h"
#include "cluster/judge/check/promise/promise.h"

#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#define MS 1000

/* So many calls that end early are no longer the work of an operator who hangs up by hand. */
#define EARLY_CALLS_MIN 3

/* How many of the calls that ended early count against the cluster. */
static uint64_t broken_off(const struct history *h, uint64_t early)
{
    const struct topology_traffic *t = &h->topology->traffic;
    const bool all_by_hand = t->agent_calls_mps == 0 && t->phone_calls_mps == 0;
    return all_by_hand || early < EARLY_CALLS_MIN ? 0 : early;
}

void promise_calls_stay(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = incident_dead_callmanager(h, ret);
    if (fault == NULL) {
        return;
    }

    uint64_t stayed = 0;
    uint64_t early = 0;
    for (size_t i = 0; i < h->legs_n; i++) {
        const struct history_leg *leg = &h->legs[i];
        if (!incident_is_phone(h, leg->device) || !incident_leg_outlived(h, leg)) {
            continue;
        }

        const struct history_move *move = history_rehomed(h, leg->device, fault->from);
        bool before_end = move != NULL && (leg->open || move->at < leg->end_us);
        early += before_end;
        stayed += !before_end;
    }

    check_report(ret, check_share(ret, stayed, early),
                 "%llu %s stayed unregistered for the rest of their call, %llu did not",
                 COUNTED(stayed, "phone", "phones"), (unsigned long long)early);
    check_if_failed(ret, "%llu %s did not stay unregistered for the rest of the call",
                    COUNTED(early, "phone", "phones"));
}

/* Whether the leg's media timed out because the other party had hung up, which no CallManager could
 * pass on. A party without a leg, such as a SIP phone, may have. */
static bool was_left_alone(const struct history *h, const struct history_leg *leg)
{
    bool others = false;
    if (leg->reason != REASON_MEDIA_LOST) {
        return false;
    }

    LEGS_EACH (other, history_call_legs(h, leg->call)) {
        if (other == leg) {
            continue;
        }
        if (!other->open && other->end_us <= leg->end_us && other->reason != REASON_MEDIA_LOST) {
            return true;
        }
        others = true;
    }
    return !others;
}

void promise_calls_media(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = incident_dead_callmanager(h, ret);
    if (fault == NULL) {
        return;
    }

    uint64_t kept = 0;
    uint64_t bad = 0;
    uint64_t early = 0;
    int64_t longest = 0;
    int64_t bound = check_at_most(ret, check_call_pause_max(h));
    for (size_t i = 0; i < h->legs_n; i++) {
        const struct history_leg *leg = &h->legs[i];
        early += incident_leg_was_hit(h, leg) && incident_leg_ended_early(h, leg);
        if (!leg->preserved && !incident_leg_outlived(h, leg)) {
            continue;
        }
        if (was_left_alone(h, leg)) {
            cases_excuse(&ret->cases, 1, "its media ended because the other party had left");
            continue;
        }

        int64_t pause = max(check_call_pause(h, leg), incident_leg_muted_us(h, leg));
        longest = max(longest, pause);
        bad += pause > bound;
        kept++;
    }

    if (broken_off(h, early) > 0) {
        check_report(ret, check_share(ret, kept - bad, bad + early),
                     "%llu %s ended after the failure, sooner than their people would hang up",
                     COUNTED(early, "call", "calls"));
        return;
    }

    check_report(ret, check_share(ret, kept - bad, bad),
                 "%llu %s, %llu of them silent for too long, the longest pause %lld ms",
                 COUNTED(kept, "preserved leg", "preserved legs"), (unsigned long long)bad,
                 (long long)(longest / MS));
    check_if_failed(ret, "%llu %s silent for too long, for up to %lld ms",
                    COUNTED(bad, "leg was", "legs were"), (long long)(longest / MS));
}

/* Whether the event is a button of a phone without a CallManager, which did not refuse it. */
static bool is_unrefused(const struct history *h, const struct event *press)
{
    if (press->kind != EVENT_KEY_PRESSED || proc_id_some(press->peer)) {
        return false;
    }

    const struct history_leg *leg = history_leg(h, press->device, press->call, press->at.us);
    const struct history_move *lost = incident_noticed(h, press->device);
    if (leg == NULL || lost == NULL || press->at.us <= lost->at || !incident_leg_outlived(h, leg)) {
        return false;
    }

    const struct key_index_row events = history_device_events(h, press->device);
    EVENTS_EACH (next, key_index_from(events, (size_t)(press - h->events) + 1)) {
        if (proc_id_eq(next->proc, press->proc)) {
            return next->kind != EVENT_KEY_REFUSED || next->reason != REASON_PRESERVED;
        }
    }
    return true;
}

void promise_calls_features(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = incident_dead_callmanager(h, ret);
    if (fault == NULL) {
        return;
    }

    uint64_t refused = 0;
    uint64_t unrefused = 0;
    uint64_t holds = 0;
    uint64_t transfers = 0;
    uint64_t conferences = 0;
    struct check_result done = {.verdict = VERDICT_INCONCLUSIVE};
    check_call_2(h, &done);

    for (size_t i = history_from(h, fault->from); i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        unrefused += is_unrefused(h, e);
        if (e->kind != EVENT_KEY_REFUSED || e->reason != REASON_PRESERVED ||
            history_kind(h, e->proc) != PROC_FLEET) {
            continue;
        }

        refused++;
        holds += event_key_refused_key(e) == KEY_HOLD;
        transfers += event_key_refused_key(e) == KEY_TRANSFER ||
                     event_key_refused_key(e) == KEY_TRANSFER_BLIND;
        conferences += event_key_refused_key(e) == KEY_CONFERENCE;
    }

    if (unrefused > 0) {
        check_report(ret, check_verdict(ret, refused, unrefused),
                     "%llu %s in preserved calls got no refusal for that reason",
                     COUNTED(unrefused, "button press", "button presses"));
        return;
    }

    check_report(ret, check_verdict(ret, refused, done.verdict == VERDICT_FAIL),
                 "%llu %s refused (%llu hold, %llu transfer, %llu conference); none was done",
                 COUNTED(refused, "button press", "button presses"), (unsigned long long)holds,
                 (unsigned long long)transfers, (unsigned long long)conferences);
    check_if_failed(ret, "%s", done.observed);
}

void promise_calls_after_hangup(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = incident_dead_callmanager(h, ret);
    if (fault == NULL) {
        return;
    }

    uint64_t back = 0;
    uint64_t late = 0;
    int64_t slowest = 0;
    int64_t bound = check_at_most(ret, h->topology->timers.home_bound.us);
    for (size_t i = 0; i < h->legs_n; i++) {
        const struct history_leg *leg = &h->legs[i];
        if (!incident_is_phone(h, leg->device) || !incident_leg_outlived(h, leg)) {
            continue;
        }

        const struct history_move *move = history_rehomed(h, leg->device, fault->from);
        bool in_time = move != NULL && move->at <= leg->end_us + bound;
        if (leg->open || (!in_time && leg->end_us + bound > h->end_us)) {
            cases_excuse(&ret->cases, 1, cases_reason(EXCUSE_RUN_ENDED));
            continue;
        }

        back += in_time;
        late += !in_time;
        if (in_time && move->at - leg->end_us > slowest) {
            slowest = move->at - leg->end_us;
        }
    }

    check_report(ret, check_share(ret, back, late),
                 "%llu %s registered after their call, the slowest %lld ms after it; "
                 "%llu did not",
                 COUNTED(back, "phone", "phones"), (long long)(slowest / MS),
                 (unsigned long long)late);
    check_if_failed(ret, "%llu %s did not register in time after the call",
                    COUNTED(late, "phone", "phones"));
}

/* Whether the leg left its setup before its device noticed the failure: its caller gave up, or its
 * node still sent a message. A real node can do that for as long as the fault takes to arrive. */
static bool left_setup_unaware(const struct history *h, const struct history_outage *fault,
                               const struct history_leg *leg)
{
    const struct history_move *lost = incident_noticed(h, leg->device);
    const int64_t left_us = leg->answer_us != 0 ? leg->answer_us : leg->end_us;
    if ((leg->answer_us == 0 && leg->open) || (lost != NULL && left_us >= lost->at)) {
        return false;
    }

    const bool gave_up = leg->reason == REASON_ABANDONED && history_silences(fault);
    return gave_up || (lost != NULL && !h->exact) ||
           left_us < incident_leg_struck_us(h, leg) + incident_delay_us(h, TOLERANCE_IN_FLIGHT_US);
}

void promise_calls_setup(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = incident_dead_callmanager(h, ret);
    if (fault == NULL) {
        return;
    }

    uint64_t dropped = 0;
    uint64_t other = 0;
    uint64_t talking = 0;
    for (size_t i = 0; i < h->legs_n; i++) {
        const struct history_leg *leg = &h->legs[i];
        if (!incident_leg_was_hit(h, leg)) {
            continue;
        }

        const int64_t at = incident_leg_struck_us(h, leg);
        const bool named = leg->reason == REASON_DROPPED_IN_SETUP;
        if (!named && leg->answer_us != 0 && leg->answer_us <= at) {
            continue;
        }

        if (named && leg->answer_us != 0 && !incident_leg_was_in_transfer(h, leg)) {
            talking++;
        } else if (!named && left_setup_unaware(h, fault, leg)) {
            cases_excuse(&ret->cases, 1,
                         "it was answered or ended before its device noticed the failure");
        } else if (named && !leg->open && leg->end_us < at + h->topology->timers.home_bound.us) {
            dropped++;
        } else {
            other++;
        }
    }

    if (talking > 0) {
        check_report(ret, check_share(ret, dropped, other + talking),
                     "%llu %s dropped as if in setup, although answered and in no transfer",
                     COUNTED(talking, "leg was", "legs were"));
        return;
    }

    check_report(ret, check_share(ret, dropped, other),
                 "%llu %s in setup or in mid-transfer dropped and logged as dropped, %llu did not",
                 COUNTED(dropped, "leg", "legs"), (unsigned long long)other);
    check_if_failed(ret, "%llu %s in setup or in mid-transfer, and not logged as dropped",
                    COUNTED(other, "leg was", "legs were"));
}

/* Whether the leg was connected when the fault began. */
static bool was_connected(const struct history_outage *fault, const struct history_leg *leg)
{
    return leg->answer_us != 0 && leg->answer_us < fault->from &&
           (leg->open || leg->end_us > fault->from);
}

static bool is_struck(const struct history *h, const struct history_outage *fault,
                      struct device_id device)
{
    return incident_took_callmanager(h, history_server(h, device, fault->from));
}

/* Whether the fault took down the CallManager of a party of the call, or the one that owns the
 * call. They can differ: a consultation is owned by the CallManager of the held call. */
static bool has_struck_party(const struct history *h, const struct history_outage *fault,
                             struct call_id call)
{
    LEGS_EACH (leg, history_call_legs(h, call)) {
        if (is_struck(h, fault, leg->device)) {
            return true;
        }
    }

    const uint64_t sip_servers = sip_history_servers(h, call);
    PROC_SET_EACH (node, sip_servers) {
        if (incident_took_callmanager(h, node)) {
            return true;
        }
    }
    return incident_took_callmanager(h, call_id_owner(call));
}

/* Whether the leg was transferred or conferenced right after a CallManager failed, before that was
 * detected. */
static bool moves_on(const struct history *h, const struct history_outage *fault,
                     const struct history_leg *leg)
{
    if (leg->reason != REASON_TRANSFERRED && leg->reason != REASON_CONFERENCED) {
        return false;
    }

    return leg->end_us > fault->from &&
           leg->end_us < incident_injected_us(h) + TOLERANCE_IN_FLIGHT_US &&
           incident_callmanager_lost(h);
}

/* Whether the fault may end the call: it was being transferred, or one of
 * its phones had a second call that the fault hit. A phone then drops both of its calls. */
static bool touches_dead(const struct history *h, const struct history_outage *fault,
                         struct call_id call)
{
    bool touches = false;
    LEGS_EACH (leg, history_call_legs(h, call)) {
        touches = touches || moves_on(h, fault, leg);
        if (!incident_is_phone(h, leg->device)) {
            continue;
        }

        for (uint32_t k = history_legs(h, leg->device, fault->from); k > 0 && !touches; k--) {
            uint32_t place = h->legs_of[leg->device.v].first + k - 1;
            const struct history_leg *other = &h->legs[h->leg_index[place]];
            if (h->busy[place].latest <= fault->from) {
                break;
            }
            touches = other->begin_us < fault->from &&
                      (other->open || other->end_us > fault->from) &&
                      has_struck_party(h, fault, other->call);
        }
    }
    return touches;
}

static bool failed(enum reason reason)
{
    return reason == REASON_DROPPED_IN_SETUP || reason == REASON_NODE_LOST ||
           reason == REASON_SERVICE_LOST || reason == REASON_OUT_OF_SERVICE ||
           reason == REASON_UNREGISTERED || reason == REASON_MEDIA_LOST;
}

static bool some_callmanager_is_dead(const struct history *h, int64_t at)
{
    bool dead = false;
    for (uint16_t v = 1; v <= h->topology->procs_n; v++) {
        dead = dead || (h->topology->procs[v - 1].kind == PROC_NODE &&
                        !history_up(h, (struct proc_id){v}, SERVICE_CALLMANAGER, at));
    }
    return dead;
}

/* Whether the leg ended because the other party transferred it to a phone of a dead node. That is a
 * regular refusal, not a dropped call. */
static bool sent_nowhere(const struct history *h, const struct history_leg *leg)
{
    if (leg->reason != REASON_UNREGISTERED) {
        return false;
    }

    LEGS_EACH (other, history_call_legs(h, leg->call)) {
        if (other->reason == REASON_TRANSFERRED && other->end_us <= leg->end_us &&
            other->end_us > leg->end_us - TOLERANCE_IN_FLIGHT_US &&
            some_callmanager_is_dead(h, leg->end_us)) {
            return true;
        }
    }
    return false;
}

/* Whether a later fault took down a CallManager of the call while the leg was up. */
static bool was_hit_later(const struct history *h, const struct history_leg *leg)
{
    int64_t hit = incident_next_of(h, call_id_owner(leg->call));

    LEGS_EACH (party, history_call_legs(h, leg->call)) {
        hit = min(hit, incident_next_of(h, history_leg_server(h, party, party->begin_us)));
    }

    const uint64_t sip_servers = sip_history_servers(h, leg->call);
    PROC_SET_EACH (node, sip_servers) {
        hit = min(hit, incident_next_of(h, node));
    }
    return hit <= (leg->open ? h->end_us : leg->end_us);
}

void promise_calls_go_on(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = incident_fault(h, ret);
    if (fault == NULL) {
        return;
    }

    struct check_result media = {.verdict = VERDICT_INCONCLUSIVE};
    uint64_t kept = 0;
    uint64_t bad = 0;
    uint64_t early = 0;
    for (size_t i = 0; i < h->legs_n; i++) {
        const struct history_leg *leg = &h->legs[i];
        if (!was_connected(fault, leg) || has_struck_party(h, fault, leg->call)) {
            continue;
        }

        if (!leg->preserved && !failed(leg->reason)) {
            kept++;
            early += incident_leg_ended_early(h, leg);
        } else if (touches_dead(h, fault, leg->call) || sent_nowhere(h, leg)) {
            cases_excuse(&ret->cases, 1,
                         "a transfer or a second call tied it to a failed CallManager");
        } else if (was_hit_later(h, leg)) {
            cases_excuse(&ret->cases, 1, INCIDENT_LATER);
        } else if (!leg->preserved && sip_history_in_call(h, leg->call)) {
            cases_excuse(&ret->cases, 1, cases_reason(EXCUSE_OUTSIDER));
        } else {
            bad++;
        }
    }

    kept -= broken_off(h, early);
    bad += broken_off(h, early);

    check_call_1(h, &media);
    bool pause = media.verdict == VERDICT_FAIL;
    check_report(ret, check_verdict(ret, kept, bad + pause),
                 "%llu %s went on with their CallManager; no media paused",
                 COUNTED(kept, "connected leg", "connected legs"));
    check_if_failed(ret, "%llu %s connected, and did not go on; %s",
                    COUNTED(bad, "leg was", "legs were"), pause ? media.observed : "");
}

/* Whether a leg of this call was connected at the fault. */
static bool call_was_connected(const struct history *h, const struct history_outage *fault,
                               struct call_id call)
{
    LEGS_EACH (leg, history_call_legs(h, call)) {
        if (was_connected(fault, leg)) {
            return true;
        }
    }
    return false;
}

void promise_calls_features_stay(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = incident_fault(h, ret);
    if (fault == NULL) {
        return;
    }

    uint64_t done = 0;
    uint64_t refused = 0;
    uint64_t preserved = 0;
    int64_t next = incident_next(h);
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->at.us < fault->from || e->at.us >= next || history_kind(h, e->proc) != PROC_FLEET) {
            continue;
        }

        if (e->kind == EVENT_CALL_STATE) {
            const enum leg leg = event_call_state_leg(e);
            const bool feature = leg == LEG_HOLDING || leg == LEG_CONSULTING;
            done += feature && call_was_connected(h, fault, e->call);
        }
        refused +=
            e->kind == EVENT_KEY_REFUSED && (e->reason == REASON_PRESERVED || failed(e->reason));
        preserved += e->kind == EVENT_CALL_PRESERVED;
    }

    check_report(ret, check_verdict(ret, done, refused + preserved),
                 "%llu %s a call from before was put on hold or a colleague consulted; "
                 "%llu %s refused for want of a CallManager, %llu %s lost theirs",
                 COUNTED(done, "time", "times"),
                 COUNTED(refused, "button press was", "button presses were"),
                 COUNTED(preserved, "call", "calls"));
    check_if_failed(ret,
                    "%llu %s a button was refused for want of a CallManager; "
                    "%llu %s lost the CallManager",
                    COUNTED(refused, "time", "times"), COUNTED(preserved, "call", "calls"));
}
