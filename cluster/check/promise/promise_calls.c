#include "cluster/check/invariant/judges.h"
#include "cluster/check/ledger/ledger.h"
#include "cluster/check/promise/incident.h"
#include "cluster/check/promise/promise.h"

#include "cluster/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/raft_timers.h"

#include <string.h>

#define MS 1000

/* When the fault reached the CallManager of the leg's device. Several nodes fail one by one. */
static int64_t struck_us(const struct history *h, const struct history_leg *leg)
{
    return incident_struck_us(h, history_leg_server(h, leg, history_fault(h)->from));
}

/* Whether the leg was up when the fault took down the CallManager of its device. */
static bool in_progress(const struct history *h, const struct history_outage *fault,
                        const struct history_leg *leg)
{
    const int64_t at = struck_us(h, leg);
    return leg->begin_us < at && (leg->open || leg->end_us > at) &&
           incident_took_callmanager(h, history_leg_server(h, leg, fault->from));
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
        if (!leg->preserved || !incident_is_phone(h, leg->device) || !in_progress(h, fault, leg)) {
            continue;
        }

        const struct history_move *move = history_rehomed(h, leg->device, fault->from);
        bool before_end = move != NULL && (leg->open || move->at < leg->end_us);
        early += before_end;
        stayed += !before_end;
    }

    check_report(ret, check_share(ret, stayed, early),
                 "%llu phones stayed unregistered for the rest of their call, %llu did not",
                 (unsigned long long)stayed, (unsigned long long)early);
}

/* Whether the leg's media timed out because the other party had hung up, which no CallManager could
 * pass on. A party without a leg, such as a SIP phone, may have. */
static bool was_left_alone(const struct history *h, const struct history_leg *leg)
{
    const struct key_index_row legs = key_index_of(&h->index.legs_by_call, leg->call.v);
    bool others = false;
    if (leg->reason != REASON_MEDIA_LOST) {
        return false;
    }

    for (uint32_t i = 0; i < legs.n; i++) {
        const struct history_leg *other = &h->legs[legs.at[i]];
        if (other == leg || !call_id_eq(other->call, leg->call)) {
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
    int64_t longest = 0;
    int64_t bound = check_at_most(ret, check_call_pause_max(h));
    for (size_t i = 0; i < h->legs_n; i++) {
        const struct history_leg *leg = &h->legs[i];
        if (!leg->preserved) {
            continue;
        }
        if (was_left_alone(h, leg)) {
            cases_excuse(&ret->cases, 1, "its media ended because the other party had left");
            continue;
        }

        int64_t pause = check_call_pause(h, leg);
        longest = max(longest, pause);
        bad += pause > bound;
        kept++;
    }

    check_report(ret, check_share(ret, kept - bad, bad),
                 "%llu preserved legs, %llu of them silent for too long, the longest pause %lld ms",
                 (unsigned long long)kept, (unsigned long long)bad, (long long)(longest / MS));
}

void promise_calls_features(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = incident_dead_callmanager(h, ret);
    if (fault == NULL) {
        return;
    }

    uint64_t refused = 0;
    uint64_t holds = 0;
    uint64_t transfers = 0;
    uint64_t conferences = 0;
    struct check_result done = {.verdict = VERDICT_INCONCLUSIVE};
    check_call_2(h, &done);

    for (size_t i = history_from(h, fault->from); i < h->events_n; i++) {
        const struct event *e = &h->events[i];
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

    check_report(ret, check_verdict(ret, refused, done.verdict == VERDICT_FAIL),
                 "%llu button presses refused (%llu hold, %llu transfer, %llu conference); %s",
                 (unsigned long long)refused, (unsigned long long)holds,
                 (unsigned long long)transfers, (unsigned long long)conferences,
                 done.verdict == VERDICT_FAIL ? "but some were done" : "none was done");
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
        if (!leg->preserved || !incident_is_phone(h, leg->device) || !in_progress(h, fault, leg)) {
            continue;
        }

        const struct history_move *move = history_rehomed(h, leg->device, fault->from);
        bool in_time = move != NULL && move->at <= leg->end_us + bound;
        if (leg->open || (!in_time && leg->end_us + bound > h->end_us)) {
            cases_excuse(&ret->cases, 1, INCIDENT_TIME_LEFT);
            continue;
        }

        back += in_time;
        late += !in_time;
        if (in_time && move->at - leg->end_us > slowest) {
            slowest = move->at - leg->end_us;
        }
    }

    check_report(
        ret, check_share(ret, back, late),
        "%llu phones registered after their call, the slowest %lld ms after it; %llu did not",
        (unsigned long long)back, (long long)(slowest / MS), (unsigned long long)late);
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
           left_us < struck_us(h, leg) + incident_delay_us(h, TOLERANCE_IN_FLIGHT_US);
}

void promise_calls_setup(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = incident_dead_callmanager(h, ret);
    if (fault == NULL) {
        return;
    }

    uint64_t dropped = 0;
    uint64_t other = 0;
    for (size_t i = 0; i < h->legs_n; i++) {
        const struct history_leg *leg = &h->legs[i];
        if (!in_progress(h, fault, leg)) {
            continue;
        }

        const int64_t at = struck_us(h, leg);
        const bool named = leg->reason == REASON_DROPPED_IN_SETUP;
        if (!named && leg->answer_us != 0 && leg->answer_us <= at) {
            continue;
        }

        if (!named && left_setup_unaware(h, fault, leg)) {
            cases_excuse(&ret->cases, 1,
                         "it was answered or ended before its device noticed the failure");
        } else if (named && !leg->open && leg->end_us < at + h->topology->timers.home_bound.us) {
            dropped++;
        } else {
            other++;
        }
    }

    check_report(
        ret, check_share(ret, dropped, other),
        "%llu legs in setup or in mid-transfer dropped and logged as dropped, %llu did not",
        (unsigned long long)dropped, (unsigned long long)other);
}

/* Whether the leg is of an agent whose PG pair this side belongs to. */
static bool is_of_pair(const struct history *h, const struct history_leg *leg, struct proc_id side)
{
    struct agent_info agent;
    const struct topology_proc *p = topology_proc_of(h->topology, side);
    return p != NULL && topology_agent_by_id(h->topology, leg->agent, &agent) &&
           agent.pair == p->pair;
}

/* Whether the agent's leg was up at the fault, which took it out of the PG's view: any leg of a
 * pair that switches sides, or a leg of a dead CallManager. */
static bool is_cut_leg(const struct history *h, const struct history_outage *fault,
                       const struct history_leg *leg)
{
    if (in_progress(h, fault, leg)) {
        return true;
    }

    struct incident_sides sides;
    const bool was_up = leg->begin_us < fault->from && leg->end_us > fault->from;
    return was_up && incident_switches(h, &sides) && is_of_pair(h, leg, sides.before);
}

/* Whether the leg's agent may have been in wrap-up when the PG switched. */
static bool is_in_wrapup(const struct history *h, const struct history_outage *fault,
                         const struct history_leg *leg)
{
    struct incident_sides sides;
    const bool pair_switches = incident_switches(h, &sides) && is_of_pair(h, leg, sides.before);
    return pair_switches && leg->answer_us != 0 && leg->end_us < fault->from &&
           leg->end_us > fault->from - expect_wrapup_max_us(h);
}

/* Whether the PG may have missed the begin of a leg that the fault cut, or heard of its end. */
static bool crosses_fault(const struct history *h, const struct history_outage *fault,
                          const struct history_leg *leg)
{
    return leg->end_us > fault->from && (leg->begin_us >= fault->from - expect_slack_us(h) ||
                                         leg->end_us <= struck_us(h, leg) + expect_slack_us(h));
}

static const struct history_row *cut_row(const struct history *h, const struct ledger_entry *entry)
{
    for (uint32_t i = 0; i < entry->rows_n; i++) {
        if (h->rows[entry->rows[i]].partial) {
            return &h->rows[entry->rows[i]];
        }
    }
    return NULL;
}

/* What the judges of call records count. Each judge uses some of the fields. */
struct counts {
    uint64_t judged, bad;
    uint64_t wrapups_entered; /* legs whose agent entered wrap-up data */
    uint64_t wrapups_cut;     /* rows of wrap-ups that a PG switch cut */
    uint64_t with_second;     /* legs with exactly two rows */
};

/* Call `look` for each leg of an agent that `pick` accepts. Returns false, with an inconclusive
 * result, if there was no fault or the ledger is inconclusive. */
static bool each_leg(const struct history *h, struct check_result *ret,
                     bool (*pick)(const struct history *h, const struct history_outage *fault,
                                  const struct history_leg *leg),
                     void (*look)(const struct history *h, const struct history_outage *fault,
                                  const struct ledger_entry *entry, struct counts *counts),
                     struct counts *counts)
{
    const struct ledger *l = h->ledger;
    const struct history_outage *fault = incident_fault(h, ret);
    if (fault == NULL) {
        return false;
    }
    if (!l->conclusive) {
        check_report(ret, VERDICT_INCONCLUSIVE, "%s", l->why_not);
        return false;
    }

    for (size_t i = 0; i < l->entries_n; i++) {
        const struct ledger_entry *entry = &l->entries[i];
        if (entry->leg == UINT32_MAX || entry->at_route_point ||
            !pick(h, fault, &h->legs[entry->leg])) {
            continue;
        }

        if (entry->found == LEDGER_LEFT_OUT) {
            cases_excuse(&ret->cases, 1, "the ledger could not judge the leg");
        } else if (cut_row(h, entry) == NULL && crosses_fault(h, fault, &h->legs[entry->leg])) {
            cases_excuse(&ret->cases, 1,
                         "the news of its begin or end may have crossed the failure");
        } else {
            look(h, fault, entry, counts);
        }
    }
    return true;
}

static void count_records(const struct history *h, const struct history_outage *fault,
                          const struct ledger_entry *entry, struct counts *counts)
{
    const struct history_leg *leg = &h->legs[entry->leg];
    const struct history_row *row = cut_row(h, entry);

    /* Compare talk time, not duration: the duration includes time in the queue before this leg. */
    bool talked = leg->answer_us != 0 && leg->answer_us < fault->from;
    int64_t until_fault = talked ? fault->from - leg->answer_us : 0;
    int64_t soon = TOLERANCE_CUT_RECORD_US + raft_timers_slack(&h->topology->timers).us +
                   TOLERANCE_CUT_RECORD_HEARTBEATS * h->topology->timers.private_heartbeat.us;
    bool in_time = row != NULL && row->at_us <= fault->from + soon;
    bool so_far =
        row != NULL && row->talk_s * INT64_C(1000000) <= until_fault + soon + INT64_C(1000000);

    counts->judged++;
    counts->bad += !(in_time && so_far);
}

void promise_calls_records(const struct history *h, struct check_result *ret)
{
    struct counts counts = {0};
    if (each_leg(h, ret, is_cut_leg, count_records, &counts)) {
        uint64_t good = counts.judged - counts.bad;
        check_report(
            ret, check_share(ret, good, counts.bad),
            "%llu legs in progress have a record of the time of the failure, %llu have not",
            (unsigned long long)good, (unsigned long long)counts.bad);
    }
}

static void count_wrapup_data(const struct history *h, const struct history_outage *fault,
                              const struct ledger_entry *entry, struct counts *counts)
{
    const struct history_leg *leg = &h->legs[entry->leg];
    const struct history_row *row = cut_row(h, entry);
    (void)fault;

    counts->wrapups_entered += leg->wrapup[0] != '\0';
    if (row != NULL) {
        counts->judged++;
        counts->bad += row->wrapup[0] != '\0';
    }
}

void promise_calls_wrapup(const struct history *h, struct check_result *ret)
{
    struct counts counts = {0};
    if (each_leg(h, ret, is_cut_leg, count_wrapup_data, &counts)) {
        check_report(
            ret, check_verdict(ret, counts.judged - counts.bad, counts.bad),
            "%llu agents entered wrap-up after the failure, %llu of %llu cut records hold any",
            (unsigned long long)counts.wrapups_entered, (unsigned long long)counts.bad,
            (unsigned long long)counts.judged);
    }
}

static void count_second_rows(const struct history *h, const struct history_outage *fault,
                              const struct ledger_entry *entry, struct counts *counts)
{
    const struct history_row *row = cut_row(h, entry);
    struct incident_sides sides;
    (void)fault;

    bool linked = false;
    for (uint32_t i = 0; row != NULL && i < entry->rows_n; i++) {
        const struct history_row *other = &h->rows[entry->rows[i]];
        const bool same_call = other->router_key != 0 && other->router_key == row->router_key &&
                               other->day == row->day;
        linked = linked || (other != row && same_call);
    }

    uint32_t rows_max = incident_switches(h, &sides) ? 2 : 1;
    counts->judged++;
    counts->with_second += entry->rows_n == 2;
    counts->bad += entry->rows_n > rows_max || linked;
}

void promise_calls_second(const struct history *h, struct check_result *ret)
{
    struct counts counts = {0};
    if (each_leg(h, ret, is_cut_leg, count_second_rows, &counts)) {
        check_report(ret, check_verdict(ret, counts.judged - counts.bad, counts.bad),
                     "%llu of %llu legs in progress have a further record; %llu have more, or a "
                     "linked one",
                     (unsigned long long)counts.with_second, (unsigned long long)counts.judged,
                     (unsigned long long)counts.bad);
    }
}

/* When the active side lost control or the other side was granted it, whichever came first. Rows
 * written from then on are of calls and wrap-ups that the switch cut. */
static int64_t cut_at(const struct history *h, const struct history_outage *fault)
{
    struct incident_sides sides;
    if (!incident_switches(h, &sides)) {
        return HISTORY_FOREVER;
    }

    size_t from = history_from(h, fault->from);
    const struct event *causes[] = {history_next(h, EVENT_PG_STANDBY, sides.before, from),
                                    history_next(h, EVENT_PROVIDER_DOWN, sides.before, from),
                                    history_next(h, EVENT_PG_GRANTED, sides.other, from)};

    int64_t at = HISTORY_FOREVER;
    for (size_t i = 0; i < sizeof causes / sizeof causes[0]; i++) {
        if (causes[i] != NULL) {
            at = min(at, causes[i]->at.us);
        }
    }
    return at;
}

/* When a PG side wrote the row, by its TCD_WRITTEN event: the row's own time is wall-clock time. */
static int64_t written_at(const struct history *h, const struct history_row *row)
{
    struct key_index_row events = key_index_of(&h->index.by_value, (uint64_t)row->key);
    for (uint32_t i = 0; i < events.n; i++) {
        const struct event *e = &h->events[events.at[i]];
        if (e->kind == EVENT_TCD_WRITTEN && event_tcd_written_key(e) == row->key) {
            return e->at.us;
        }
    }
    return h->begin_us;
}

static void count_cut_wrapups(const struct history *h, const struct history_outage *fault,
                              const struct ledger_entry *entry, struct counts *counts)
{
    int64_t at = cut_at(h, fault);
    for (uint32_t i = 0; i < entry->rows_n; i++) {
        const struct history_row *row = &h->rows[entry->rows[i]];
        if (written_at(h, row) >= at) {
            counts->wrapups_cut++;
            counts->bad += row->wrapup[0] != '\0';
        }
    }
}

void promise_calls_data_lost(const struct history *h, struct check_result *ret)
{
    struct counts counts = {0};
    if (each_leg(h, ret, is_cut_leg, count_wrapup_data, &counts) &&
        each_leg(h, ret, is_in_wrapup, count_cut_wrapups, &counts)) {
        check_report(
            ret, check_verdict(ret, counts.judged + counts.wrapups_cut - counts.bad, counts.bad),
            "%llu records of calls that were cut, %llu of wrap-ups that were cut; %llu hold "
            "the entered data",
            (unsigned long long)counts.judged, (unsigned long long)counts.wrapups_cut,
            (unsigned long long)counts.bad);
    }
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
    struct key_index_row legs = key_index_of(&h->index.legs_by_call, call.v);
    for (uint32_t i = 0; i < legs.n; i++) {
        const struct history_leg *leg = &h->legs[legs.at[i]];
        if (call_id_eq(leg->call, call) && is_struck(h, fault, leg->device)) {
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
    struct key_index_row legs = key_index_of(&h->index.legs_by_call, call.v);
    for (uint32_t i = 0; i < legs.n && !touches; i++) {
        const struct history_leg *leg = &h->legs[legs.at[i]];
        if (!call_id_eq(leg->call, call)) {
            continue;
        }

        touches = moves_on(h, fault, leg);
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
    struct key_index_row legs = key_index_of(&h->index.legs_by_call, leg->call.v);
    for (uint32_t i = 0; i < legs.n && leg->reason == REASON_UNREGISTERED; i++) {
        const struct history_leg *other = &h->legs[legs.at[i]];
        const bool transferred =
            call_id_eq(other->call, leg->call) && other->reason == REASON_TRANSFERRED;
        if (transferred && other->end_us <= leg->end_us &&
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
    const struct key_index_row legs = key_index_of(&h->index.legs_by_call, leg->call.v);
    int64_t hit = incident_next_of(h, call_id_owner(leg->call));

    for (uint32_t i = 0; i < legs.n; i++) {
        const struct history_leg *party = &h->legs[legs.at[i]];
        if (call_id_eq(party->call, leg->call)) {
            hit = min(hit, incident_next_of(h, history_leg_server(h, party, party->begin_us)));
        }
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
    for (size_t i = 0; i < h->legs_n; i++) {
        const struct history_leg *leg = &h->legs[i];
        if (!was_connected(fault, leg) || has_struck_party(h, fault, leg->call)) {
            continue;
        }

        if (!leg->preserved && !failed(leg->reason)) {
            kept++;
        } else if (touches_dead(h, fault, leg->call) || sent_nowhere(h, leg)) {
            cases_excuse(&ret->cases, 1,
                         "a transfer or a second call tied it to a failed CallManager");
        } else if (was_hit_later(h, leg)) {
            cases_excuse(&ret->cases, 1, INCIDENT_LATER);
        } else {
            bad++;
        }
    }

    check_call_1(h, &media);
    bool pause = media.verdict == VERDICT_FAIL;
    check_report(ret, check_verdict(ret, kept, bad + pause),
                 "%llu connected legs went on with their CallManager, %llu did not; %s",
                 (unsigned long long)kept, (unsigned long long)bad,
                 pause ? media.observed : "no media paused");
}

/* Whether a leg of this call was connected at the fault. */
static bool call_was_connected(const struct history *h, const struct history_outage *fault,
                               struct call_id call)
{
    struct key_index_row legs = key_index_of(&h->index.legs_by_call, call.v);
    for (uint32_t i = 0; i < legs.n; i++) {
        const struct history_leg *leg = &h->legs[legs.at[i]];
        if (call_id_eq(leg->call, call) && was_connected(fault, leg)) {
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
                 "%llu times a call from before was put on hold or a colleague consulted; %llu "
                 "button presses "
                 "were refused for want of a CallManager, %llu calls lost theirs",
                 (unsigned long long)done, (unsigned long long)refused,
                 (unsigned long long)preserved);
}
