/* Promises about the records of the calls and wrap-ups that the fault cuts. */
#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/tolerance.h"
#include "cluster/judge/check/ledger/ledger.h"
#include "cluster/judge/check/promise/incident.h"
#include "cluster/judge/check/promise/incident_leg.h"
#include "cluster/judge/check/promise/promise.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/raft_timers.h"

#include <stdlib.h>
#include <string.h>

/* The CallDisposition of a cut row, by the policy `cut_row`. */
#define CUT_FAILED  27
#define CUT_PARTIAL 53

#define TYPE_ROUTED 2 /* the PeripheralCallType */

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
    if (incident_leg_was_hit(h, leg)) {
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
    return leg->end_us > fault->from &&
           (leg->begin_us >= fault->from - expect_slack_us(h) ||
            leg->end_us <= incident_leg_struck_us(h, leg) + expect_slack_us(h));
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
    uint64_t wrapups_cut; /* wrap-ups that a PG switch cut, and whose data the agent entered */
    uint64_t went_on;     /* legs that outlasted their cut row */
    uint64_t with_second; /* legs with exactly two rows */
    /* By device: a leg whose wrap-up data came too late for any row, or NULL. */
    const struct history_leg **late;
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
    bool says_cut =
        row != NULL && (row->disposition == CUT_FAILED || row->disposition == CUT_PARTIAL);
    bool has_key = row != NULL && (row->call_type != TYPE_ROUTED || row->router_key != 0);

    counts->judged++;
    counts->bad += !(in_time && so_far && says_cut && has_key);
}

void promise_records_at_fault(const struct history *h, struct check_result *ret)
{
    struct counts counts = {0};
    if (each_leg(h, ret, is_cut_leg, count_records, &counts)) {
        uint64_t good = counts.judged - counts.bad;
        check_report(ret, check_share(ret, good, counts.bad),
                     "%llu %s in progress have a record of the time of the failure, %llu have not",
                     COUNTED(good, "leg", "legs"), (unsigned long long)counts.bad);
        check_if_failed(ret, "%llu %s had no record of the time of the failure",
                        COUNTED(counts.bad, "leg", "legs"));
    }
}

static void count_wrapup_data(const struct history *h, const struct history_outage *,
                              const struct ledger_entry *entry, struct counts *counts)
{
    const struct history_leg *leg = &h->legs[entry->leg];
    const struct history_row *row = cut_row(h, entry);

    if (row == NULL) {
        return;
    }

    /* A PG side may find the call again, unless the phone has lost its CallManager. The data then
     * belongs into the second row. */
    if (leg->wrapup[0] != '\0' && incident_leg_outlived(h, leg)) {
        counts->late[leg->device.v] = leg;
    }
    counts->judged += leg->wrapup[0] != '\0';
    counts->bad += row->wrapup[0] != '\0';
}

/* The uncut rows that hold late wrap-up data of their phone, even if they are of another call. */
static uint64_t rows_with_late_data(const struct history *h, const struct counts *counts)
{
    uint64_t n = 0;
    for (const struct history_row *row = h->rows; row < h->rows + h->rows_n; row++) {
        const struct device_id phone = topology_number(h->topology, row->instrument);
        const struct history_leg *late = counts->late[phone.v];
        if (late == NULL || row->partial || row->copy || strcmp(row->wrapup, late->wrapup) != 0) {
            continue;
        }

        /* A fleet that has restarted uses the same texts again. */
        const struct history_leg *own = history_leg(h, phone, row->call, HISTORY_FOREVER);
        n += own == NULL || own == late || strcmp(own->wrapup, row->wrapup) != 0;
    }
    return n;
}

/* A case is wrap-up data that an agent entered, so a run in which nobody did is no pass. */
static enum verdict verdict_on_data(struct check_result *ret, const struct counts *counts)
{
    const uint64_t entered = counts->judged + counts->wrapups_cut;
    return check_verdict(ret, entered - min(entered, counts->bad), counts->bad);
}

void promise_records_wrapup(const struct history *h, struct check_result *ret)
{
    struct counts counts = {.late = memory_new(h->devices_n + 1, sizeof(struct history_leg *))};
    if (each_leg(h, ret, is_cut_leg, count_wrapup_data, &counts)) {
        counts.bad += rows_with_late_data(h, &counts);
        check_report(ret, verdict_on_data(ret, &counts),
                     "%llu %s entered wrap-up after the failure; it is in %llu %s",
                     COUNTED(counts.judged, "agent", "agents"),
                     COUNTED(counts.bad, "record", "records"));
    }
    free(counts.late);
}

static void count_second_rows(const struct history *h, const struct history_outage *,
                              const struct ledger_entry *entry, struct counts *counts)
{
    const struct history_row *row = cut_row(h, entry);
    struct incident_sides sides;

    bool linked = false;
    for (uint32_t i = 0; row != NULL && i < entry->rows_n; i++) {
        const struct history_row *other = &h->rows[entry->rows[i]];
        const bool same_call = other->router_key != 0 && other->router_key == row->router_key &&
                               other->day == row->day;
        linked = linked || (other != row && same_call);
    }

    uint32_t rows_max = incident_switches(h, &sides) ? 2 : 1;
    counts->judged++;
    counts->went_on += row != NULL && h->legs[entry->leg].end_us > row->at_us;
    counts->with_second += entry->rows_n == 2;
    counts->bad += entry->rows_n > rows_max || linked;
}

void promise_records_second(const struct history *h, struct check_result *ret)
{
    struct counts counts = {0};
    if (each_leg(h, ret, is_cut_leg, count_second_rows, &counts)) {
        check_report(
            ret, check_verdict(ret, counts.judged - counts.bad, counts.bad),
            "%llu of %llu %s in progress outlasted their record, and %llu have a further one; "
            "%llu have more, or a linked one",
            (unsigned long long)counts.went_on, COUNTED(counts.judged, "leg", "legs"),
            (unsigned long long)counts.with_second, (unsigned long long)counts.bad);
        check_if_failed(ret, "%llu %s had too many records, or a linked one",
                        COUNTED(counts.bad, "leg", "legs"));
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
    EVENTS_EACH (e, history_record_events(h, row->key)) {
        if (e->kind == EVENT_TCD_WRITTEN) {
            return e->at.us;
        }
    }
    return h->begin_us;
}

static void count_cut_wrapups(const struct history *h, const struct history_outage *fault,
                              const struct ledger_entry *entry, struct counts *counts)
{
    const struct history_leg *leg = &h->legs[entry->leg];
    int64_t at = cut_at(h, fault);
    bool cut = false;
    for (uint32_t i = 0; i < entry->rows_n; i++) {
        const struct history_row *row = &h->rows[entry->rows[i]];
        if (written_at(h, row) >= at) {
            cut = true;
            counts->bad += row->wrapup[0] != '\0';
        }
    }

    counts->wrapups_cut += cut && leg->wrapup[0] != '\0';
}

void promise_records_data_lost(const struct history *h, struct check_result *ret)
{
    struct counts counts = {.late = memory_new(h->devices_n + 1, sizeof(struct history_leg *))};
    if (each_leg(h, ret, is_cut_leg, count_wrapup_data, &counts) &&
        each_leg(h, ret, is_in_wrapup, count_cut_wrapups, &counts)) {
        check_report(ret, verdict_on_data(ret, &counts),
                     "agents entered data for %llu %s and %llu %s that were cut; "
                     "it is in %llu %s of the cut",
                     COUNTED(counts.judged, "call", "calls"),
                     COUNTED(counts.wrapups_cut, "wrap-up", "wrap-ups"),
                     COUNTED(counts.bad, "record", "records"));
        check_if_failed(ret, "%llu %s cut, and yet had data that an agent entered",
                        COUNTED(counts.bad, "record was", "records were"));
    }
    free(counts.late);
}
