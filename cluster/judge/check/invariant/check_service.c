/* CALL-4: in a calm period, nothing happens to a person unless a person caused it, and each act has
 * its whole effect. acts.h has the table of both rules, and TCD-4 judges the effect in the
 * record. */
#include "cluster/judge/check/invariant/judges.h"

#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/dial.h"
#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/history/tolerance.h"
#include "cluster/judge/check/invariant/acts.h"
#include "cluster/judge/check/invariant/service.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"

#include <stdlib.h>

/* Whether the node has taken a call or a registration since it got its lease. One that returns has
 * a lease at once, but serves only when it has caught up with the log. */
static bool has_served(const struct history *h, const struct event *refusal)
{
    const size_t place = (size_t)(refusal - h->events);
    const struct event *leased = history_last(h, EVENT_LEASE_GOT, refusal->proc, place);
    const struct event *taken = history_last(h, EVENT_KEY_TAKEN, refusal->proc, place);
    const struct event *acked = history_last(h, EVENT_REGISTER_ACKED, refusal->proc, place);
    return leased == NULL || (taken != NULL && taken > leased) || (acked != NULL && acked > leased);
}

/* Whether a node that did not serve yet refused a trunk, and another node took the call. A trunk
 * does not register, so it learns only in this way which members of its group serve. */
static bool went_to_next_node(const struct history *h, const struct event *refusal)
{
    struct device_info info;
    if (refusal->reason != REASON_NO_QUORUM ||
        !topology_device_place(h->topology, refusal->device, &info) || !info.trunk ||
        has_served(h, refusal)) {
        return false;
    }

    const int64_t at = refusal->at.us;
    EVENTS_EACH (e, service_events_of(h, refusal->device, at, at + TOLERANCE_KEY_US)) {
        if (dial_begins(h, e) && !proc_id_eq(e->peer, refusal->proc)) {
            return true;
        }
    }
    return false;
}

/* A phone may have begun to ring just as it dialled, and a gateway that goes home takes no call. */
static void judge_refusal(struct service_judge *s, const struct event *e)
{
    const struct history *h = s->h;
    const bool may_be_busy =
        e->device.v > h->topology->phones_n ||
        history_had_leg(h, e->device, e->at.us - TOLERANCE_KEY_US, e->at.us + TOLERANCE_KEY_US);
    if (went_to_next_node(h, e)) {
        (void)service_skip(s, EXCUSE_RECOVERING);
    } else if (e->reason != REASON_FULL && (e->reason != REASON_BUSY || !may_be_busy)) {
        service_fail(s, SERVICE_CALLS, e, "a call should begin, but was refused (%s)",
                     reason_text(e->reason));
    } else {
        s->cases.judged++;
    }
}

/* What keeps the act or change `e` from showing its effect. */
static enum excuse effect_excuse(const struct service_judge *s, const struct event *e)
{
    const int64_t at = e->at.us;
    const struct calm_period *p = calm_during(&s->calm, at, at + 1);
    if (p == NULL) {
        return calm_excuse(&s->calm, at, at + 1);
    }
    if (sip_history_in_call(s->h, e->call) || sip_history_is(s->h, e->device)) {
        return EXCUSE_OUTSIDER;
    }
    return calm_serves(&s->calm, p, e->device, at, at + TOLERANCE_KEY_US) ? EXCUSE_NONE
                                                                          : EXCUSE_MOVED;
}

/* One event can be two cases: a change that needs a cause, and a cause that needs an effect. */
static void judge_event(struct service_judge *s, const struct event *e)
{
    const struct history *h = s->h;
    const enum acts_change change = acts_change_of(h, e);
    const bool refused = e->kind == EVENT_KEY_REFUSED && event_key_refused_key(e) == KEY_DIAL;
    const bool lost = e->kind == EVENT_DEVICE_LOST && history_kind(h, e->proc) == PROC_FLEET;
    const bool needs_cause = lost || change != ACTS_NO_CHANGE;
    const bool needs_effect = refused || acts_is_act(e) || (needs_cause && dial_begins(h, e)) ||
                              change == ACTS_TALKS || change == ACTS_MUTES;
    if ((!needs_cause && !needs_effect) || history_is_trimmed(h, e->at.us) ||
        !history_covers_call(h, e->call, e->at.us)) {
        return;
    }

    if (needs_cause && !service_skip(s, calm_excuse(&s->calm, e->at.us, e->at.us + 1))) {
        service_causes_judge(s, e);
    }
    if (!needs_effect || service_skip(s, effect_excuse(s, e))) {
        return;
    }

    if (refused) {
        judge_refusal(s, e);
    } else if (acts_is_act(e)) {
        service_effects_judge(s, e);
    } else if (dial_begins(h, e)) {
        service_arrival_judge(s, e, false);
    } else {
        service_audio_judge(s, e);
    }
}

void check_service_call_4(const struct history *h, struct check_result *ret)
{
    struct service_judge s = {.h = h, .margin_us = 2 * history_clock_margin_us(h)};
    calm_find(h, &s.calm);
    forwards_find(h, &s.forwards);
    s.redialled = memory_new(h->events_n + 1, sizeof s.redialled[0]);

    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        judge_event(&s, e);
    }
    service_desktops_judge(&s);

    free(s.redialled);
    forwards_free(&s.forwards);
    calm_free(&s.calm);

    uint64_t good = 0, bad = 0;
    for (enum service_case c = 0; c < SERVICE_CASES; c++) {
        good += s.good[c];
        bad += s.bad[c];
    }
    const enum verdict verdict = check_verdict(ret, good, bad);
    cases_add(&ret->cases, &s.cases);
    ret->example = s.example;

    if (bad > 0) {
        check_fail(ret,
                   "%llu %s did not reach the dialled number; %llu %s lacked audio; "
                   "%llu %s lacked an effect; %llu %s had no cause; the cluster was calm",
                   COUNTED(s.bad[SERVICE_CALLS], "call", "calls"),
                   COUNTED(s.bad[SERVICE_AUDIO], "leg", "legs"),
                   COUNTED(s.bad[SERVICE_ACTS], "act", "acts"),
                   COUNTED(s.bad[SERVICE_CHANGES], "change", "changes"));
        return;
    }
    check_report(ret, verdict,
                 "while the cluster was calm, %llu %s reached their number, %llu %s had audio, "
                 "%llu %s had their effect, and %llu %s had a cause",
                 COUNTED(s.good[SERVICE_CALLS], "call", "calls"),
                 COUNTED(s.good[SERVICE_AUDIO], "leg", "legs"),
                 COUNTED(s.good[SERVICE_ACTS], "act", "acts"),
                 COUNTED(s.good[SERVICE_CHANGES], "change", "changes"));
}
