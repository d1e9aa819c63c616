#include "cluster/judge/check/ledger/ledger.h"

#include "cluster/judge/check/history/dial.h"
#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/ledger/custody.h"
#include "cluster/judge/check/ledger/duplicates.h"
#include "cluster/judge/check/ledger/match.h"
#include "cluster/judge/check/ledger/missed_legs.h"
#include "cluster/judge/check/ledger/stored_rows.h"
#include "cluster/judge/check/ledger/surplus.h"
#include "cluster/judge/check/ledger/tracked_legs.h"
#include "cluster/judge/check/ledger/truncated.h"
#include "cluster/judge/check/ledger/unlogged_legs.h"

#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/timeouts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define BIT(class) (1u << (class))

#define NOT_DUE "the leg was up at the end, or its record not yet due"

const char *ledger_class_text(enum ledger_class class)
{
    static const char *const texts[LEDGER_CLASSES] = {
        "ok", "truncated", "split", "unseen", "lost", "duplicate", "unexplained", "left_out"};
    return class < LEDGER_CLASSES ? texts[class] : "?";
}

struct call_id ledger_entry_call(const struct history *h, const struct ledger_entry *entry)
{
    if (entry->leg != UINT32_MAX) {
        return h->legs[entry->leg].call;
    }
    return entry->lost != NULL ? entry->lost->call : h->rows[entry->rows[0]].call;
}

const char *ledger_entry_number(const struct history *h, const struct ledger_entry *entry,
                                char ret[NUMBER_LEN])
{
    struct device_info info;
    const char *number = "";

    if (entry->leg != UINT32_MAX) {
        number = entry->at_route_point ? h->legs[entry->leg].to : h->legs[entry->leg].number;
    } else if (entry->lost == NULL) {
        number = h->rows[entry->rows[0]].instrument;
    } else if (topology_device(h->topology, entry->lost->device, &info)) {
        number = info.number;
    }

    snprintf(ret, NUMBER_LEN, "%s", number);
    return ret;
}

static enum ledger_class class_of(uint32_t partial, uint32_t whole)
{
    if (partial + whole == 0) {
        return LEDGER_UNSEEN;
    }
    if (partial + whole >= 2) {
        return LEDGER_SPLIT;
    }
    return partial == 1 ? LEDGER_TRUNCATED : LEDGER_OK;
}

/* Whether the leg overlaps a period without an active PG side that no fault caused, such as the
 * start of the cluster. No PG side could write a call record then. */
static bool before_the_start(const struct history *h, const struct history_leg *leg, uint32_t pair)
{
    int64_t end = leg->open ? HISTORY_FOREVER : leg->end_us;
    struct history_span span = history_windows(h, pair, leg->begin_us, end);
    for (uint32_t i = span.first; i < span.first + span.n; i++) {
        const struct history_window *w = &h->windows[i];
        if (!w->injected && leg->begin_us < w->until && end > w->from) {
            return true;
        }
    }
    return false;
}

/* A caller who hangs up just as the call is routed has the record either at the route point, or at
 * the agent's phone. */
static uint32_t allowed_far_from_faults(const struct expect_leg *what)
{
    if (what->went_on) {
        return BIT(LEDGER_UNSEEN);
    }
    if (what->rang_late || what->never_offered) {
        return BIT(LEDGER_OK) | BIT(LEDGER_UNSEEN);
    }
    return BIT(LEDGER_OK);
}

static void add_entry(const struct history *h, struct ledger *l, const struct expect_leg *what)
{
    const uint32_t any =
        BIT(LEDGER_OK) | BIT(LEDGER_TRUNCATED) | BIT(LEDGER_SPLIT) | BIT(LEDGER_UNSEEN);
    const bool routed = what->went_on || what->rang_late || what->sent_on;
    const bool near_fault = expect_is_near_fault(h, what);

    l->entries[l->entries_n++] =
        (struct ledger_entry){.leg = (uint32_t)(what->leg - h->legs),
                              .pair = what->pair,
                              .at_route_point = what->at_point,
                              .none_due = routed || what->never_offered,
                              .near_fault = near_fault,
                              .allowed = near_fault ? any : allowed_far_from_faults(what),
                              .found = LEDGER_LEFT_OUT};
}

/* Add the ledger entries of a leg: one if it is at an agent's phone, and one if it dialled a route
 * point. After a forward, the fleet's log does not tell at which route points the caller waited. */
static void add_entries(const struct history *h, const struct forwards *forwards, struct ledger *l,
                        uint32_t index)
{
    const struct history_leg *leg = &h->legs[index];
    if (history_is_srst_call(h, leg->call)) {
        return;
    }

    struct agent_info info;
    if (topology_agent_by_device(h->topology, leg->device, &info)) {
        add_entry(h, l, &(struct expect_leg){.leg = leg, .pair = info.pair});
    }

    for (uint32_t i = 0; i < h->topology->dialled_n && !leg->incoming; i++) {
        if (strcmp(h->topology->dialled[i].number, leg->to) == 0 &&
            !dial_was_forwarded(forwards, leg->call)) {
            const struct expect_leg what = expect_at_point(h, leg, h->topology->dialled[i].pair,
                                                           topology_route_point(h->topology, i));
            add_entry(h, l, &what);
            return;
        }
    }
}

bool ledger_may_be_pending(const struct history *h, int64_t after_us, int64_t within_us)
{
    return after_us > h->delivered_us && after_us > h->end_us - within_us;
}

/* How long after the end of a leg the fleet may take to write the leg to its call log. */
static int64_t log_delay_us(const struct history *h)
{
    return TOLERANCE_LEG_LOG_US + 2 * h->topology->traffic.wrapup_mean.us;
}

/* Whether the entry's call records, or the log lines of the other legs of its call, may still be
 * pending. Wrap-up begins when the phone's last call ends, which after a consultation may be long
 * after the caller hung up. */
static bool too_recent(const struct history *h, const struct ledger_entry *entry)
{
    const struct history_leg *leg = &h->legs[entry->leg];
    int64_t rows = expect_wrapup_max_us(h) + TOLERANCE_RECORD_DELIVERY_US;
    if (entry->none_due) {
        rows +=
            timeouts_mesh_us(&h->topology->timers); /* a side waits for a ring of a routed call */
    }

    int64_t ended =
        entry->at_route_point ? leg->end_us : history_busy_until(h, leg->device, leg->end_us);
    return ledger_may_be_pending(h, ended, max(rows, log_delay_us(h))) ||
           ledger_may_be_pending(h, expect_wrapup_left_us(h, leg), TOLERANCE_RECORD_DELIVERY_US);
}

/* The times of the leg that a call record describes, taken from the events. */
struct leg_times {
    int64_t first; /* the first event of the call; FOREVER: none */
    int64_t end;   /* 0: the fleet saw no such leg; FOREVER: the leg is still up */
};

static bool is_route_point(const struct history *h, const char *number)
{
    struct device_info info;
    return topology_device(h->topology, topology_number(h->topology, number), &info) &&
           info.kind == DEVICE_KIND_ROUTE_POINT;
}

static struct leg_times leg_times_of(const struct history *h, const struct history_row *row)
{
    /* The record of a phone has no agent either, if that agent is logged out. */
    const bool at_point = is_route_point(h, row->instrument);
    struct device_id device = {0}; /* the record's phone, or the caller of its route point */
    struct leg_times leg_times = {HISTORY_FOREVER, 0};
    EVENTS_EACH (e, history_call_events(h, row->call)) {
        struct device_info info;
        leg_times.first = min(leg_times.first, e->at.us);
        if (history_kind(h, e->proc) != PROC_FLEET ||
            !topology_device(h->topology, e->device, &info)) {
            continue;
        }

        bool dials =
            at_point && e->kind == EVENT_CALL_BEGIN && strcmp(e->text, row->instrument) == 0;
        if (dials || strcmp(info.number, row->instrument) == 0) {
            device = e->device;
        }
        if (!device_id_some(device) || !device_id_eq(e->device, device)) {
            continue;
        }

        if (e->kind == EVENT_CALL_END) {
            leg_times.end = e->at.us;
        } else if (e->kind == EVENT_CALL_BEGIN || e->kind == EVENT_CALL_STATE) {
            leg_times.end = HISTORY_FOREVER;
        }
    }
    return leg_times;
}

/* Whether an outage of a fleet or a node may have dropped or delayed their messages in
 * from..until. */
static bool messages_disrupted(const struct history *h, int64_t from, int64_t until)
{
    return disturbance_in(h, expect_call_carriers(h), DISTURBANCE_HINDERS,
                          from - expect_detection_us(h), until - 1);
}

/* Whether the step `register` had taken the phone from its node, which does not know that until the
 * phone has registered again. */
static bool was_ordered_away(const struct history *h, struct device_id phone, int64_t from,
                             int64_t until)
{
    const struct key_index_row events = history_device_events(h, phone);
    EVENTS_EACH (e, history_during(h, events, from, until)) {
        if (e->kind == EVENT_DEVICE_LOST && e->reason == REASON_ORDERED) {
            return true;
        }
    }
    return false;
}

/* Whether it is legitimate that a call record has no leg in the fleet's call log. Either the fleet
 * has not logged the leg yet, because the leg is still up or awaits its last media and wrap-up
 * data. Or the call never reached the phone, which was partitioned from the call's CallManager or
 * had missed the acknowledgement of its registration there, or was told to register again. Or its
 * caller hung up at once. */
static bool unlogged(const struct history *h, const struct history_row *row)
{
    struct leg_times leg_times = leg_times_of(h, row);
    if (match_never_rang(h, row)) {
        return true;
    }

    if (leg_times.end == 0) {
        struct device_id phone = topology_number(h->topology, row->instrument);
        bool missed_ack = agent_id_some(row->agent) && history_missed_ack(h, phone, row->at_us);
        return leg_times.first != HISTORY_FOREVER &&
               (messages_disrupted(h, leg_times.first, row->at_us) || missed_ack ||
                was_ordered_away(h, phone, tracked_legs_earliest_us(h, row), row->at_us) ||
                dial_was_left_unnamed(h, row->call));
    }
    return ledger_may_be_pending(h, leg_times.end, log_delay_us(h));
}

/* Whether a call record describes a leg that no fleet can have seen: one at a SIP phone, or the
 * time at a route point of a SIP device or a forwarded caller. */
static bool is_foreign(const struct history *h, const struct forwards *forwards,
                       const struct history_row *row)
{
    if (agent_id_some(row->agent)) {
        struct agent_info agent;
        return topology_agent_by_id(h->topology, row->agent, &agent) &&
               sip_history_is(h, agent.device);
    }

    const bool at_point = row->instrument[0] == '\0' || is_route_point(h, row->instrument);
    return sip_history_in_call(h, row->call) ||
           (at_point && dial_was_forwarded(forwards, row->call));
}

/* The entry's phone, or its route point. */
static struct device_id device_of(const struct history *h, const struct ledger_entry *entry)
{
    const struct history_leg *leg = &h->legs[entry->leg];
    return entry->at_route_point ? topology_number(h->topology, leg->to) : leg->device;
}

/* The processes that carry the news of the entry's leg to a PG side, and those sides. */
static uint64_t news_carriers(const struct history *h, const struct ledger_entry *entry)
{
    const struct history_leg *leg = &h->legs[entry->leg];
    uint64_t procs = design_kind(h->topology, PROC_FLEET);

    /* A node that wakes may ring a phone and reset it in one frame. */
    procs |= proc_set_of(history_leg_server(h, leg, leg->begin_us - 1)) |
             proc_set_of(history_leg_server(h, leg, leg->begin_us));

    /* The owner of the call reports to the owner of the device, which tells the CTI Managers. */
    procs |= proc_set_of(call_id_owner(leg->call)) |
             proc_set_of(history_owner(h, device_of(h, entry), leg->begin_us));

    PROC_SET_EACH (side, design_pair(h->topology, entry->pair)) {
        procs |=
            proc_set_of(side) | proc_set_of(topology_proc_of(h->topology, side)->ctimanager_node);
    }
    return procs;
}

/* Whether an injected fault explains why no PG side tracked a leg: a switch of its own pair, or
 * delayed messages on its own way, between the leg's start and the time its call record was due; or
 * the death of the device's CallManager as the leg began. */
static bool explains_unseen(const struct history *h, const struct ledger_entry *entry)
{
    const struct history_leg *leg = &h->legs[entry->leg];
    struct proc_id owner = history_owner(h, device_of(h, entry), leg->begin_us);
    int64_t since = leg->begin_us - expect_detection_us(h);
    int64_t idle = entry->at_route_point ? leg->end_us : expect_idle_us(h, leg);
    int64_t due =
        max(idle + expect_wrapup_max_us(h), expect_wrapup_left_us(h, leg)) + expect_detection_us(h);

    struct history_span span = history_windows(h, entry->pair, since, due);
    for (uint32_t i = span.first; i < span.first + span.n; i++) {
        if (h->windows[i].injected) {
            return true;
        }
    }

    /* The CallManager failed before it could report the leg. A route point hears of a caller only
     * by an offer, which may cross a slow link. */
    const uint32_t failures = (DISTURBANCE_ANY & ~DISTURBANCE_NO_CTIMANAGER) | DISTURBANCE_IF_FAULT;
    const int64_t slack_us = expect_slack_us(h) - 1;
    const int64_t report_us = entry->at_route_point ? TOLERANCE_LEG_NEWS_US : slack_us;
    if (disturbance_next(h, proc_set_of(owner), failures, leg->begin_us - slack_us,
                         leg->begin_us + report_us) != NULL) {
        return true;
    }

    /* The report was held up on its way. */
    const uint32_t delays = (DISTURBANCE_DELAYS & DISTURBANCE_HINDERS) | DISTURBANCE_IF_FAULT;
    return disturbance_in(h, news_carriers(h, entry), delays, since, due);
}

/* Whether a logger stored a call record of this entry that is now missing from its database. */
static bool is_gone(const struct history *h, const struct stored_rows *stored,
                    const struct ledger_entry *entry)
{
    const struct history_leg *leg = &h->legs[entry->leg];
    struct device_id device = device_of(h, entry);
    return stored->gone_n > 0 && (stored_rows_lost(stored, leg->call, device) ||
                                  stored_rows_lost(stored, leg->moved_from, device));
}

/* Whether the entry belongs to the piece of the run that is judged. The leg of a call record may
 * have been trimmed; the record itself then tells when it began. */
static bool is_covered(const struct history *h, const struct ledger_entry *entry)
{
    if (entry->leg != UINT32_MAX) {
        return history_covers_leg(h, &h->legs[entry->leg]);
    }

    const struct history_row *row = &h->rows[entry->rows[0]];
    return history_covers_call(h, row->call, row->at_us) &&
           !history_is_trimmed(h, tracked_legs_earliest_us(h, row));
}

/* Whether this piece has a record of a call that was up at its cut. The piece before may have ended
 * too early to see it. */
static bool has_late_row(const struct history *h, const struct ledger_entry *entry)
{
    for (uint32_t i = 0; i < entry->rows_n; i++) {
        const struct history_row *row = &h->rows[entry->rows[i]];
        if (history_covers(h, row->at_us) && !history_covers_call(h, row->call, row->at_us)) {
            return true;
        }
    }
    return false;
}

/* What the events show about the records, apart from the fleet's log. */
struct evidence {
    const struct forwards *forwards;
    struct stored_rows stored;
    struct custody custody;
    struct tracked_legs tracked;
    bool *repeats; /* duplicates_find */
};

/* Whether one of the entry's rows has the flag. */
static bool has_row(const struct ledger_entry *entry, const bool *flags)
{
    for (uint32_t i = 0; i < entry->rows_n; i++) {
        if (flags[entry->rows[i]]) {
            return true;
        }
    }
    return false;
}

/* The class that the events prove; LEDGER_OK if they show nothing wrong. */
static enum ledger_class proven_class(const struct history *h, const struct evidence *e,
                                      const struct ledger_entry *entry)
{
    if (entry->leg != UINT32_MAX && is_gone(h, &e->stored, entry)) {
        return LEDGER_LOST;
    }
    if (entry->leg != UINT32_MAX && !entry->at_route_point &&
        missed_legs_by_pair(h, &h->legs[entry->leg], entry->pair)) {
        return LEDGER_LOST;
    }
    if (has_row(entry, e->repeats)) {
        return LEDGER_DUPLICATE;
    }
    if (has_row(entry, e->tracked.unowed)) {
        return entry->rows_n > 1 ? LEDGER_DUPLICATE : LEDGER_UNEXPLAINED;
    }
    for (uint32_t i = 0; i < entry->rows_n; i++) {
        if (surplus_is(h, &h->rows[entry->rows[i]])) {
            return LEDGER_DUPLICATE;
        }
        if (truncated_without_cause(h, &h->rows[entry->rows[i]])) {
            return LEDGER_UNEXPLAINED;
        }
    }
    return has_row(entry, e->custody.altered) ? LEDGER_UNEXPLAINED : LEDGER_OK;
}

/* The class of a leg by the number of its records. */
static enum ledger_class counted_class(const struct history *h, const struct ledger_entry *entry)
{
    const enum ledger_class class = class_of(entry->partials_n, entry->rows_n - entry->partials_n);
    const bool allowed = (entry->allowed & BIT(class)) != 0;

    if (class == LEDGER_UNSEEN) {
        if (allowed && entry->none_due) {
            return LEDGER_LEFT_OUT;
        }
        /* A leg that no side tracked leaves no evidence, so it needs a fault that could hide it. */
        return explains_unseen(h, entry) ? LEDGER_UNSEEN : LEDGER_LOST;
    }

    if (allowed) {
        return class;
    }
    const bool one_is_due = (entry->allowed & BIT(LEDGER_OK)) != 0;
    return entry->rows_n == 1 && one_is_due ? LEDGER_UNEXPLAINED : LEDGER_DUPLICATE;
}

/* Classify a leg in which the events show nothing wrong. Returns why it is excused, or NULL. */
static const char *judge_leg(const struct history *h, struct ledger *l, struct ledger_entry *entry)
{
    const struct history_leg *leg = &h->legs[entry->leg];
    entry->found = counted_class(h, entry);

    const bool bad = entry->found >= LEDGER_LOST && entry->found != LEDGER_LEFT_OUT;
    if (leg->open || ((bad || entry->found == LEDGER_UNSEEN) && too_recent(h, entry))) {
        entry->found = LEDGER_LEFT_OUT;
        return h->part.until_us != 0 ? "the leg outlasted the piece of the run in which it began"
                                     : NOT_DUE;
    }
    if (entry->waits && entry->found != LEDGER_DUPLICATE) {
        entry->found = LEDGER_LEFT_OUT;
        return "a fault kept the record waiting in an outbox";
    }

    /* The log does not tell how often a call that a SIP phone transferred came to a route point. */
    if (before_the_start(h, leg, entry->pair) ||
        (entry->at_route_point && sip_history_transferred(h, leg->call))) {
        entry->found = LEDGER_LEFT_OUT;
        return "no PG side was active yet, or a SIP phone transferred the call";
    }

    if (!bad && entry->near_fault && unlogged_legs_is_doubtful(h, entry)) {
        l->doubtful++;
        return cases_reason(EXCUSE_UNLOGGED);
    }
    return entry->found == LEDGER_UNSEEN ? "after a fault, no side that tracked the leg was left"
                                         : NULL;
}

/* The class of a leg that is_foreign. One with several records counts at the first of them. */
static enum ledger_class foreign_class(const struct history *h, const struct history_row *row)
{
    const struct device_id device = topology_number(h->topology, row->instrument);
    bool continued = false;

    EVENTS_EACH (e, history_call_events(h, row->call)) {
        if (e->kind != EVENT_TCD_STORED || !device_id_eq(e->device, device)) {
            continue;
        }

        if (event_tcd_stored_key(e) < row->key && row->segment > 0) {
            return LEDGER_LEFT_OUT;
        }
        const bool later_segment =
            event_tcd_stored_key(e) > row->key && (event_tcd_stored_key(e) & UINT8_MAX) > 0;
        continued = continued || later_segment;
    }

    if (continued) {
        return LEDGER_SPLIT;
    }
    return row->partial ? LEDGER_TRUNCATED : LEDGER_OK;
}

/* As judge_leg, for a record without a leg. A foreign one is judged by the events alone. */
static const char *judge_row(const struct history *h, const struct evidence *e,
                             struct ledger_entry *entry)
{
    const struct history_row *row = &h->rows[entry->rows[0]];
    if (is_foreign(h, e->forwards, row)) {
        entry->found = foreign_class(h, row);
    } else if (unlogged(h, row)) {
        entry->found = LEDGER_LEFT_OUT;
        return "the leg of the record is not in the fleet's log yet, or never reached the phone";
    }
    return NULL;
}

static void judge(const struct history *h, const struct evidence *e, struct ledger *l,
                  struct ledger_entry *entry)
{
    const char *excuse = NULL;
    const enum ledger_class proven = entry->lost != NULL ? LEDGER_LOST : proven_class(h, e, entry);
    if (entry->lost == NULL && !is_covered(h, entry) &&
        (proven == LEDGER_OK || !has_late_row(h, entry))) {
        entry->found = LEDGER_LEFT_OUT;
        return;
    }

    if (proven != LEDGER_OK) {
        entry->found = proven;
        l->proven++;
    } else if (entry->leg != UINT32_MAX) {
        excuse = judge_leg(h, l, entry);
    } else {
        excuse = judge_row(h, e, entry);
    }

    /* A side that missed the end of a leg, as during a cut, writes its record later. A trim must
     * wait for that. */
    if (entry->found == LEDGER_UNSEEN &&
        tracked_legs_is_open(&e->tracked, ledger_entry_call(h, entry))) {
        l->awaited++;
    }

    /* A call that went on from its route point is a case at the agent's phone. */
    const bool none_due = entry->none_due && entry->found == LEDGER_LEFT_OUT;
    if (excuse == NULL) {
        l->cases.judged += !none_due;
    } else {
        cases_excuse(&l->cases, !none_due, excuse);
    }

    l->by_class[entry->found]++;
    l->calls += entry->found != LEDGER_LEFT_OUT;
}

static void judge_all(const struct history *h, const struct forwards *forwards, struct ledger *l)
{
    struct evidence e = {.forwards = forwards, .repeats = duplicates_find(h)};
    stored_rows_find(h, &e.stored);
    custody_find(h, &e.custody);
    l->awaited = e.custody.awaited;
    l->waiting = e.custody.waiting_n;
    tracked_legs_find(h, &e.tracked);

    /* Each row, and each missing record, may need an entry of its own. */
    const size_t lost_n = e.custody.lost_n + e.tracked.unwritten_n;
    const struct event **lost = memory_new(lost_n + 1, sizeof lost[0]);
    memcpy(lost, e.custody.lost, e.custody.lost_n * sizeof lost[0]);
    memcpy(lost + e.custody.lost_n, e.tracked.unwritten, e.tracked.unwritten_n * sizeof lost[0]);
    l->entries = memory_more(l->entries, l->entries_n + h->rows_n + lost_n + 1, sizeof *l->entries);

    match_rows(h, lost, lost_n, e.custody.waiting, e.custody.waiting_n, l);
    for (size_t i = 0; i < l->entries_n; i++) {
        judge(h, &e, l, &l->entries[i]);
    }

    free(lost);
    free(e.repeats);
    stored_rows_free(&e.stored);
    custody_free(&e.custody);
    tracked_legs_free(&e.tracked);
}

static const char *why_inconclusive(const struct history *h)
{
    /* A fleet that its machine held up resumes, and misses nothing. */
    const uint32_t kills = (DISTURBANCE_DOWN & ~DISTURBANCE_STALL) | DISTURBANCE_IF_FAULT;
    if (disturbance_in(h, design_kind(h->topology, PROC_FLEET), kills, INT64_MIN,
                       HISTORY_FOREVER)) {
        return "the fleet was killed, and it is the only witness";
    }

    if (h->lines_gone > 0) {
        return "lines of the call log of a fleet are missing";
    }
    if (h->gaps > 0) {
        return "events are missing";
    }
    if (!h->rows_known) {
        return "the record database was not read";
    }
    return NULL;
}

static void conclude(const struct history *h, struct ledger *l)
{
    const uint64_t *n = l->by_class;
    l->why_not = why_inconclusive(h);
    if (l->doubtful > 0 && n[LEDGER_LOST] + n[LEDGER_DUPLICATE] + n[LEDGER_UNEXPLAINED] == 0) {
        l->why_not = "the PG sides are of a release that does not log which legs they track";
    }

    l->blind = l->why_not != NULL;
    if (!l->blind && !l->has_legs) {
        l->why_not = "the fleet logged no leg";
    }
    l->conclusive = l->why_not == NULL;
}

static void note_sip_legs(const struct history *h, struct ledger *l)
{
    for (size_t i = 0; i < h->events_n && h->topology->sip_n > 0; i++) {
        const struct event *e = &h->events[i];
        if (e->kind != EVENT_CALL_BEGIN || !sip_history_is(h, e->device)) {
            continue;
        }

        struct agent_info agent;
        l->has_legs = true;
        l->owes = l->owes || topology_agent_by_device(h->topology, e->device, &agent) ||
                  is_route_point(h, e->text);
    }
}

void ledger_make(const struct history *h, struct ledger *ret_ledger)
{
    struct ledger *l = ret_ledger;
    *l = (struct ledger){.has_legs = h->legs_n > 0};

    struct forwards forwards;
    forwards_find(h, &forwards);

    l->entries = memory_new(2 * h->legs_n + 1, sizeof l->entries[0]);
    for (size_t i = 0; i < h->legs_n; i++) {
        add_entries(h, &forwards, l, (uint32_t)i);
    }
    if (h->rows_known) {
        judge_all(h, &forwards, l);
    }
    forwards_free(&forwards);

    l->owes = l->entries_n > 0;
    note_sip_legs(h, l);
    conclude(h, l);
}

void ledger_add(const struct history *outline, struct ledger *sum, const struct ledger *part)
{
    sum->calls += part->calls;
    for (size_t c = 0; c < LEDGER_CLASSES; c++) {
        sum->by_class[c] += part->by_class[c];
    }
    sum->doubtful += part->doubtful;
    sum->awaited += part->awaited;
    sum->waiting += part->waiting;
    sum->proven += part->proven;
    sum->has_legs = sum->has_legs || part->has_legs;
    sum->owes = sum->owes || part->owes;
    cases_add(&sum->cases, &part->cases);

    conclude(outline, sum);
}

void ledger_free(struct ledger *ledger)
{
    free(ledger->entries);
    free(ledger->rows);
    ledger->entries = NULL;
    ledger->rows = NULL;
}
