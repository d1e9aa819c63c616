#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/history/standstill.h"
#include "cluster/judge/check/invariant/judges.h"
#include "cluster/judge/check/ledger/expect.h"

#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"

#include <stdio.h>

/* The faults that disturb the fleets, which measure the media. A gateway's power does not, nor does
 * the network of the only fleet, because its media never leaves the process. */
static uint32_t faults_of_media(const struct history *h)
{
    uint32_t harmless = DISTURBANCE_GATEWAY;
    if (members_count(design_kind(h->topology, PROC_FLEET)) == 1) {
        harmless |= DISTURBANCE_CUT | DISTURBANCE_SLOW_LINK;
    }
    return (DISTURBANCE_ANY & ~harmless) | DISTURBANCE_IF_FAULT;
}

/* For how long the leg can have counted the silence of a party that left at `left_us`. A gap ends
 * when the leg gets media from elsewhere, or when it gives its media up as lost. */
static int64_t listened_after(const struct history *h, const struct history_leg *leg,
                              int64_t left_us)
{
    const int64_t beyond_us = leg->gap_us - h->topology->timers.media_lost_after.us;
    if (beyond_us >= 0 &&
        beyond_us <= check_call_pause_max(h) + standstill_us(h, left_us, leg->end_us)) {
        return leg->end_us - left_us;
    }

    int64_t until = left_us;
    EVENTS_EACH (e, history_before(h, history_call_events(h, leg->call), leg->end_us)) {
        if (e->kind == EVENT_MEDIA_BEGIN && device_id_eq(e->device, leg->device)) {
            until = e->at.us;
        }
    }
    return until - left_us;
}

/* How long the leg went on after another party had hung up; that silence is not a gap. The other
 * party's line in the call log may come seconds later, so its CALL_END event counts, too. */
static int64_t silence_after_hangup(const struct history *h, const struct history_leg *leg)
{
    int64_t longest = 0;
    LEGS_EACH (other, history_call_legs(h, leg->call)) {
        if (!device_id_eq(other->device, leg->device) && !other->open &&
            other->end_us < leg->end_us) {
            longest = max(longest, listened_after(h, leg, other->end_us));
        }
    }

    EVENTS_EACH (e, history_before(h, history_call_events(h, leg->call), leg->end_us)) {
        if (e->kind == EVENT_CALL_END && !device_id_eq(e->device, leg->device)) {
            longest = max(longest, listened_after(h, leg, e->at.us));
        }
    }

    return longest;
}

/* Whether a leg moved from call `from` into call `to`. */
static bool moved_into(const struct history *h, struct call_id from, struct call_id to)
{
    LEGS_EACH (leg, history_legs_moved_from(h, from)) {
        if (call_id_eq(leg->call, to)) {
            return true;
        }
    }
    return false;
}

/* How long the leg was silent because its CallManager did not finish a conference: a party of this
 * call ended its consultation leg, but the third party never joined. */
static int64_t silence_of_third(const struct history *h, const struct history_leg *leg)
{
    int64_t since = leg->end_us;
    LEGS_EACH (here, history_call_legs(h, leg->call)) {
        for (uint32_t k = history_legs(h, here->device, leg->end_us); k > 0; k--) {
            uint32_t place = h->legs_of[here->device.v].first + k - 1;
            const struct history_leg *back = &h->legs[h->leg_index[place]];
            if (h->busy[place].latest <= leg->begin_us) {
                break; /* this leg and all earlier ones ended before `leg` began */
            }

            bool within = back->end_us > leg->begin_us && back->end_us < since;
            if (back->reason == REASON_CONFERENCED && within &&
                !call_id_eq(back->call, leg->call) && !moved_into(h, back->call, leg->call)) {
                since = back->end_us;
            }
        }
    }

    return leg->end_us - since;
}

/* Whether no other party of the call was ever connected, as when the caller's CallManager died
 * during setup. */
static bool never_connected(const struct history *h, const struct history_leg *leg)
{
    bool known = false;
    bool spoke = false;
    LEGS_EACH (other, history_call_legs(h, leg->call)) {
        if (!device_id_eq(other->device, leg->device)) {
            known = true;
            spoke = spoke || other->answer_us != 0 || other->open;
        }
    }
    return known && !spoke;
}

/* Whether `device` began to exchange media with `other` within from..until. */
static bool began_media(const struct history *h, struct device_id device, struct device_id other,
                        int64_t from, int64_t until)
{
    EVENTS_EACH (e, history_during(h, history_device_events(h, device), from, until)) {
        if (e->kind == EVENT_MEDIA_BEGIN && device_id_eq(event_media_begin_with(e), other)) {
            return true;
        }
    }
    return false;
}

static struct proc_id server_of(const struct history *h, struct device_id device,
                                struct call_id call, int64_t at)
{
    return history_leg_server(h, &(struct history_leg){.device = device, .call = call}, at);
}

/* Whether the leg answered a caller that had left the node of the call, and so never joined it.
 * After a cut or a hang, a node reads dial requests whose phones have given it up since. */
static bool caller_had_left(const struct history *h, const struct history_leg *leg)
{
    if (!leg->incoming) {
        return false;
    }

    EVENTS_EACH (e, history_call_events(h, leg->call)) {
        if (e->kind != EVENT_MEDIA_BEGIN) {
            continue;
        }

        const struct device_id caller = event_media_begin_with(e);
        const struct proc_id server = server_of(h, caller, leg->call, e->at.us);
        return device_id_eq(e->device, leg->device) &&
               !proc_id_eq(server, call_id_owner(leg->call)) &&
               !began_media(h, caller, leg->device, leg->begin_us, leg->end_us);
    }
    return false;
}

/* Whether the node had a fault that can delay its log. */
static bool may_lag(const struct history *h, struct proc_id node, int64_t from, int64_t until)
{
    return disturbance_in(h, proc_set_of(node), DISTURBANCE_HINDERS, from, until);
}

/* Whether the node's CallManager may have been unheard by its phones. */
static bool may_be_silent(const struct history *h, struct proc_id node, int64_t from, int64_t until)
{
    const uint32_t still_sends = DISTURBANCE_NO_CTIMANAGER | DISTURBANCE_DISK;
    return disturbance_in(h, proc_set_of(node), DISTURBANCE_HINDERS & ~still_sends, from, until);
}

/* Whether the device refused a message of a faulty node that it had left. A node whose log lags
 * can miss a move, and a desktop can then answer a call there that never rang. */
static bool refused_old_owner(const struct history *h, struct device_id device, int64_t from,
                              int64_t until)
{
    EVENTS_EACH (e, history_during(h, history_device_events(h, device), from, until)) {
        if (e->kind == EVENT_MESSAGE_REJECTED &&
            !proc_id_eq(e->peer, history_server(h, device, e->at.us)) &&
            may_lag(h, e->peer, from, until)) {
            return true;
        }
    }
    return false;
}

/* Whether the device has no server at `at`, because it gave up a node that was silent. That node
 * notices only when the keepalives run out, and until then a desktop can answer a call there. */
static bool gave_up_silent_node(const struct history *h, struct device_id device, int64_t at)
{
    const struct history_move *last = history_last_move(h, device, at);
    return last != NULL && !proc_id_some(last->node) &&
           may_be_silent(h, history_server(h, device, last->at - 1),
                         last->at - expect_detection_us(h), last->at);
}

/* How long the leg was silent because its new media peer never started its own media: the peer had
 * left its CallManager, or that died, hung or was cut off before it could send the command. */
static int64_t silence_of_joined(const struct history *h, const struct history_leg *leg)
{
    const struct key_index_row events = history_call_events(h, leg->call);
    EVENTS_EACH (begin, history_during(h, events, leg->begin_us, leg->end_us)) {
        if (begin->kind != EVENT_MEDIA_BEGIN || !device_id_eq(begin->device, leg->device)) {
            continue;
        }

        const struct device_id joined = event_media_begin_with(begin);
        if (began_media(h, joined, leg->device, leg->begin_us, leg->end_us)) {
            continue;
        }

        const int64_t from = begin->at.us - expect_detection_us(h);
        const int64_t until = begin->at.us + expect_detection_us(h);
        if (may_be_silent(h, server_of(h, joined, leg->call, begin->at.us), from, until) ||
            refused_old_owner(h, joined, from, until) ||
            gave_up_silent_node(h, joined, begin->at.us)) {
            return leg->end_us - begin->at.us;
        }
    }
    return 0;
}

/* Whether the key separates a party from the others in its call. */
static bool separates_parties(enum key key)
{
    return key == KEY_HOLD || key == KEY_TRANSFER || key == KEY_TRANSFER_BLIND ||
           key == KEY_TRANSFER_COMPLETE || key == KEY_CONFERENCE;
}

/* Whether a fault of the leg's CallManager may have kept what happened at `at` from its phone. */
static bool may_not_know(const struct history *h, const struct history_leg *leg, int64_t at)
{
    return may_be_silent(h, history_leg_server(h, leg, at), at - expect_detection_us(h),
                         at + TOLERANCE_IN_FLIGHT_US);
}

/* How long the leg was silent because a hold or transfer stopped the other parties' media, and this
 * leg's CallManager died or was cut off before it could stop this leg's media too. */
static int64_t silence_of_parted(const struct history *h, const struct history_leg *leg)
{
    bool asked = false;
    int64_t since = leg->end_us;

    EVENTS_EACH (e, history_since(h, history_call_events(h, leg->call), leg->begin_us)) {
        bool other = !device_id_eq(e->device, leg->device);
        if (e->at.us > leg->end_us) {
            break;
        }

        if (e->kind == EVENT_KEY_TAKEN) {
            asked = separates_parties(event_key_taken_key(e));
            if (event_key_taken_key(e) == KEY_RETRIEVE) {
                since = leg->end_us; /* media must flow again */
            }
        } else if (e->kind == EVENT_MEDIA_END && other && asked && since == leg->end_us) {
            since = e->at.us;
        } else if (e->kind == EVENT_MEDIA_BEGIN && other) {
            const bool with_leg = device_id_eq(event_media_begin_with(e), leg->device);

            /* The end of the old stream is logged after the begin of the one that replaces it. */
            asked = asked && !with_leg;

            /* A phone that was not told stays silent while the others talk without it. */
            if (with_leg || !may_not_know(h, leg, since)) {
                since = leg->end_us;
            }
        }
    }

    return leg->end_us - since;
}

/* How long the leg was silent because a transfer or conference moved its other party into another
 * call, while a fault kept that news from this phone. */
static int64_t silence_of_moved(const struct history *h, const struct history_leg *leg)
{
    LEGS_EACH (other, history_legs_moved_from(h, leg->call)) {
        EVENTS_EACH (e, history_call_events(h, other->call)) {
            if (e->kind == EVENT_CALL_STATE && call_id_eq(event_call_state_left(e), leg->call) &&
                may_not_know(h, leg, e->at.us)) {
                return leg->end_us - e->at.us;
            }
        }
    }
    return 0;
}

int64_t check_call_pause_max(const struct history *h)
{
    return TOLERANCE_GAP_INTERVALS * h->topology->timers.media_interval.us;
}

/* Why the leg's longest pause does not count; NULL if it does. */
static const char *excuse_of(const struct history *h, const struct history_leg *leg)
{
    const int64_t most = check_call_pause_max(h);
    if (sip_history_in_call(h, leg->call) || sip_history_in_call(h, leg->moved_from)) {
        return cases_reason(EXCUSE_OUTSIDER);
    }
    if (leg->received == 0 && (never_connected(h, leg) || caller_had_left(h, leg))) {
        return "the other party was never connected";
    }
    if (leg->gap_us <= most) {
        return NULL;
    }

    if (leg->gap_us <= silence_after_hangup(h, leg) + most) {
        return "the other party had hung up";
    }
    if (leg->gap_us <= silence_of_third(h, leg) + most ||
        leg->gap_us <= silence_of_joined(h, leg) + most ||
        leg->gap_us <= silence_of_moved(h, leg) + most ||
        leg->gap_us <= silence_of_parted(h, leg) + most) {
        return "a set-up, hold, transfer or conference was left half done";
    }
    return NULL;
}

int64_t check_call_pause(const struct history *h, const struct history_leg *leg)
{
    return excuse_of(h, leg) != NULL ? 0 : leg->gap_us;
}

struct check_gaps check_call_gaps(const struct history *h, int64_t from_us)
{
    const uint64_t fleets = design_kind(h->topology, PROC_FLEET);
    const uint32_t faults = faults_of_media(h);
    struct check_gaps t = {0};

    for (size_t i = 0; i < h->legs_n; i++) {
        const struct history_leg *leg = &h->legs[i];
        int64_t end = leg->open ? h->end_us : leg->end_us;
        if (leg->answer_us == 0 || end < from_us || !history_covers_leg(h, leg)) {
            continue;
        }
        if (cases_skip(&t.cases, disturbance_in(h, fleets, faults, leg->begin_us - 1, end))) {
            continue;
        }

        if (leg->open && h->part.until_us != 0) {
            cases_excuse(&t.cases, 1, "the talk outlasted the piece of the run in which it began");
            continue;
        }

        t.judged++;
        const char *excuse = excuse_of(h, leg);
        if (excuse != NULL) {
            cases_excuse(&t.cases, 1, excuse);
            continue;
        }

        int64_t most = check_call_pause_max(h);
        int64_t gap = leg->gap_us;

        /* No media can flow while the machine stands still. */
        int64_t still = gap > most ? min(standstill_longest_us(h, leg->begin_us, end), gap) : 0;
        t.still_us = max(t.still_us, still);
        gap -= still;

        if (gap > t.longest_us) {
            t.longest_us = gap;
            t.worst = leg;
        }
        if (gap > most && cases_skip(&t.cases, disturbance_of_media(h, leg->begin_us, end))) {
            t.starved++;
            continue;
        }

        t.cases.judged++;
        if (gap > most && (t.bad++ == 0 || leg->begin_us < t.first->begin_us)) {
            t.first = leg;
        }
    }

    return t;
}

/* A stall of the machine has excused the talks that it hit, and leaves the others judged. A fault
 * after this piece is left to the next: where a trim's events end, a fleet that has just lost its
 * links looks dead. */
static bool fleet_had_fault(const struct history *h)
{
    const uint32_t faults = faults_of_media(h) & ~(uint32_t)DISTURBANCE_STALL;
    const int64_t until = h->part.until_us != 0 ? h->part.until_us - 1 : h->end_us;
    return disturbance_in(h, design_kind(h->topology, PROC_FLEET), faults, h->rehearsed_us, until);
}

void check_call_1(const struct history *h, struct check_result *ret)
{
    const struct check_gaps t = check_call_gaps(h, INT64_MIN);
    const uint64_t sip_talks = sip_history_legs(h, INT64_MIN).talks;
    ret->cases = t.cases;
    cases_excuse(&ret->cases, sip_talks, cases_reason(EXCUSE_OUTSIDER));

    if (t.bad == 0 && fleet_had_fault(h)) {
        ret->blind = true;
        check_report(ret, VERDICT_INCONCLUSIVE, "the fleet, which measures media, had a fault");
        return;
    }

    uint64_t dropped = 0;
    uint64_t without_room = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        if (h->events[i].kind == EVENT_MEDIA_DROPPED) {
            dropped += (uint64_t)event_media_dropped_datagrams(&h->events[i]);
            without_room += (uint64_t)event_media_dropped_talks(&h->events[i]);
        }
    }

    if (t.bad == 0 && without_room > 0) {
        ret->blind = true;
        check_report(ret, VERDICT_INCONCLUSIVE,
                     "the fleet had no room for the media of %llu %s; move some to a second fleet",
                     COUNTED(without_room, "party", "parties"));
        return;
    }
    if (t.bad == 0 && t.starved > 0) {
        ret->blind = true;
        check_report(ret, VERDICT_INCONCLUSIVE,
                     "%llu of %llu %s had a gap, but the fleet's kernel dropped %llu %s; "
                     "raise net.core.rmem_max, or make fewer calls",
                     (unsigned long long)t.starved, COUNTED(t.judged, "talk", "talks"),
                     COUNTED(dropped, "datagram", "datagrams"));
        return;
    }
    if (t.bad > 0 && t.worst != NULL) {
        ret->example = (struct check_example){
            .at_us = t.first->begin_us, .device = t.first->device, .call = t.first->call};
        check_report(ret, VERDICT_FAIL, "%llu of %llu %s had a gap; the longest, %lld ms, at %s",
                     (unsigned long long)t.bad, COUNTED(t.judged, "talk", "talks"),
                     (long long)(t.longest_us / 1000),
                     t.worst->number[0] != '\0' ? t.worst->number : "a gateway");
        return;
    }

    long long tenths = t.still_us / 100000;
    char still[80] = "";
    if (tenths > 0) {
        snprintf(still, sizeof still, "; this machine stood still for %lld.%lld s, not counted",
                 tenths / 10, tenths % 10);
    }

    if (t.cases.judged == 0 && sip_talks > 0) {
        check_report(ret, VERDICT_INCONCLUSIVE,
                     "%llu %s of SIP devices, whose media rehome cannot measure",
                     COUNTED(sip_talks, "talk", "talks"));
        return;
    }
    check_report(ret, check_verdict(ret, t.cases.judged, 0), "%llu %s, the longest gap %lld ms%s",
                 COUNTED(t.cases.judged, "talk", "talks"), (long long)(t.longest_us / 1000), still);
}

static bool is_feature(enum leg state)
{
    return state == LEG_HOLDING || state == LEG_CONSULTING;
}

void check_call_2(const struct history *h, struct check_result *ret)
{
    const struct sip_history_legs sip = sip_history_legs(h, INT64_MIN);
    uint64_t preserved = sip.preserved;
    uint64_t refused = sip.refused;
    uint64_t bad = sip.features;

    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        /* CallManagers log the same kinds of event; only the phone's view counts. */
        if (history_kind(h, e->proc) != PROC_FLEET) {
            continue;
        }

        refused += e->kind == EVENT_KEY_REFUSED && e->reason == REASON_PRESERVED;
        if (e->kind != EVENT_CALL_PRESERVED) {
            continue;
        }

        preserved += history_covers(h, e->at.us);
        EVENTS_EACH (later, key_index_from(history_call_events(h, e->call), i + 1)) {
            if (!device_id_eq(later->device, e->device) || !proc_id_eq(later->proc, e->proc)) {
                continue;
            }
            if (later->kind == EVENT_CALL_END) {
                break;
            }
            if (later->kind == EVENT_CALL_STATE && is_feature(event_call_state_leg(later))) {
                (void)check_note(&ret->example, check_example_of(later));
                bad++;
            }
        }
    }

    if (bad > 0) {
        ret->cases.judged = preserved;
        check_report(ret, VERDICT_FAIL, "%llu %s worked in %llu %s",
                     COUNTED(bad, "feature", "features"),
                     COUNTED(preserved, "preserved call", "preserved calls"));
        return;
    }

    check_report(ret, check_verdict(ret, preserved, 0),
                 "%llu %s, %llu %s refused with a reason, none done",
                 COUNTED(preserved, "preserved leg", "preserved legs"),
                 COUNTED(refused, "button press", "button presses"));
}
