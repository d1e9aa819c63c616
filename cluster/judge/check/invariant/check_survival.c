/* CALL-3: an answered call survives the loss of a node. Whether a party was in set-up or in a
 * consultation follows from the other legs, and not from the reason that the leg was given. */
#include "cluster/judge/check/invariant/judges.h"

#include "cluster/judge/check/history/consultation.h"
#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/revision.h"
#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"

#define COINCIDENCES_MAX 2 /* so many people may really hang up just as their node is lost */

struct tally {
    uint64_t kept, dropped, coinciding;
    const struct history_leg *first_dropped, *first_coinciding;
};

static bool is_ended_by_a_person(const struct history_leg *leg)
{
    return leg->reason == REASON_HUNG_UP || leg->reason == REASON_TRANSFERRED ||
           leg->reason == REASON_CONFERENCED;
}

/* Whether the phone of `leg` had a second leg at `at`, or until just before. */
static bool was_consulting(const struct history *h, const struct history_leg *leg, int64_t at)
{
    const int64_t last = leg->open ? HISTORY_FOREVER : leg->end_us - 1;
    return consultation_leg(h, leg, max(at - TOLERANCE_SETUP_DROP_US, leg->begin_us + 1),
                            min(at + TOLERANCE_IN_FLIGHT_US, last)) != NULL;
}

/* Whether a party asked for a transfer or a conference after `since`. The node may have begun it,
 * and a fault may have kept that from the phone. */
static bool was_being_changed(const struct history *h, struct call_id call, int64_t since,
                              int64_t until)
{
    EVENTS_EACH (e, history_during(h, history_call_events(h, call), since, until)) {
        if ((e->kind != EVENT_KEY_PRESSED && e->kind != EVENT_KEY_TAKEN)) {
            continue;
        }

        const enum key key = event_key(e);
        if (key == KEY_TRANSFER_BLIND || key == KEY_TRANSFER || key == KEY_CONFERENCE) {
            return true;
        }
    }
    return false;
}

/* Whether a party can have asked for that without an event. No node logs a request that comes by
 * CTI, and only the desktops of a fleet log their own. rehome's own clients never ask for it. */
static bool has_unlogged_keys(const struct history *h, const struct history_leg *leg)
{
    const bool is_old = !revision_holds(h, REVISION_1_3, leg->end_us);
    const bool real_clients = !h->topology->cti.own_clients.desktops;

    LEGS_EACH (party, history_call_legs(h, leg->call)) {
        if (agent_id_some(party->agent) &&
            (is_old || (real_clients && topology_driven(h->topology, party->agent)))) {
            return true;
        }
    }
    return false;
}

/* Whether another party was still in the call when the leg ended, and all had answered and were in
 * no other call. */
static bool ended_in_a_talk(const struct history *h, const struct history_leg *leg)
{
    const int64_t at = leg->end_us;
    int64_t answered = 0;
    bool accompanied = false;

    LEGS_EACH (party, history_call_legs(h, leg->call)) {
        const bool gone = !party->open && party->end_us < at - TOLERANCE_SETUP_DROP_US;
        if (party->begin_us > at || gone) {
            continue;
        }
        if (party->answer_us == 0 || party->answer_us > at || was_consulting(h, party, at)) {
            return false;
        }

        answered = max(answered, party->answer_us);
        accompanied = accompanied || (party != leg && (party->open || party->end_us >= at));
    }
    return accompanied && !was_being_changed(h, leg->call, answered, at);
}

/* A gateway that loses its power takes its calls with it, and a fleet that wakes does at once all
 * that was due. A fleet runs on through a fault of its network. */
static enum excuse fleet_disturbed(const struct history *h, int64_t at)
{
    const uint32_t network = DISTURBANCE_CUT | DISTURBANCE_SLOW_LINK | DISTURBANCE_UNPLUGGED;
    return disturbance_in(h, design_kind(h->topology, PROC_FLEET), DISTURBANCE_HINDERS & ~network,
                          at - TOLERANCE_SETUP_DROP_US, at);
}

static bool ended_with_its_node(const struct history *h, const struct history_leg *leg)
{
    const struct history_move *move = history_last_move(h, leg->device, leg->end_us);
    return !leg->preserved && move != NULL && !proc_id_some(move->node) && move->at >= leg->end_us;
}

static void judge_leg(const struct history *h, const struct history_leg *leg, struct tally *t,
                      struct cases *cases)
{
    /* CALL-1 judges the silence after which a phone gives a call up. */
    const bool fell_silent = leg->gap_us >= h->topology->timers.media_lost_after.us;
    const bool dropped = !leg->open && !is_ended_by_a_person(leg) && !fell_silent;
    if (!dropped && (leg->open || !ended_with_its_node(h, leg))) {
        t->kept += leg->preserved;
        return;
    }

    if (cases_skip(cases, fleet_disturbed(h, leg->end_us)) || !ended_in_a_talk(h, leg)) {
        return;
    }

    if (leg->reason == REASON_DROPPED_IN_SETUP && has_unlogged_keys(h, leg)) {
        (void)cases_skip(cases, EXCUSE_UNLOGGED); /* a desktop may have begun a transfer */
    } else if (dropped && (t->dropped++ == 0 || leg->end_us < t->first_dropped->end_us)) {
        t->first_dropped = leg;
    } else if (!dropped && t->coinciding++ == 0) {
        t->first_coinciding = leg;
    }
}

void check_survival_call_3(const struct history *h, struct check_result *ret)
{
    struct tally t = {0};
    for (const struct history_leg *leg = h->legs; leg < h->legs + h->legs_n; leg++) {
        if (leg->answer_us == 0 || !history_covers_leg(h, leg) ||
            history_is_srst_call(h, leg->call)) {
            continue;
        }

        /* Of the legs that cannot be judged, only those that lost their node are cases. */
        if (sip_history_in_call(h, leg->call)) {
            cases_excuse(&ret->cases, leg->preserved, cases_reason(EXCUSE_OUTSIDER));
        } else {
            judge_leg(h, leg, &t, &ret->cases);
        }
    }

    /* So many did not hang up by chance, whatever their legs say. */
    if (t.coinciding > COINCIDENCES_MAX && 2 * t.coinciding > t.kept) {
        t.dropped += t.coinciding;
        t.first_dropped = t.first_coinciding;
    }

    const enum verdict verdict = check_verdict(ret, t.kept, t.dropped);
    if (t.first_dropped == NULL) {
        check_report(ret, verdict, "%llu %s lost their node in a talk, and none was dropped",
                     COUNTED(t.kept, "leg", "legs"));
        return;
    }

    ret->example = (struct check_example){.at_us = t.first_dropped->end_us,
                                          .device = t.first_dropped->device,
                                          .call = t.first_dropped->call};
    check_report(ret, verdict,
                 "%llu %s dropped in a talk, although no party was in set-up or in a consultation",
                 COUNTED(t.dropped, "leg was", "legs were"));
}
