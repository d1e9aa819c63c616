/* TCD-4: a call record tells what happened in its call. TCD-1 has matched the records with the legs
 * of the fleet's log. Source: docs/reference/protocol/call-records.md. */
#include "cluster/judge/check/invariant/judges.h"

#include "cluster/judge/check/history/calm.h"
#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/dial.h"
#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/history/tolerance.h"
#include "cluster/judge/check/invariant/service.h"
#include "cluster/judge/check/ledger/ledger.h"
#include "node/base/design.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TYPE_ROUTED 2 /* the PeripheralCallType */

/* The CallDispositions. */
enum {
    ABANDONED_IN_NETWORK = 1,
    ABANDONED_IN_QUEUE = 2,
    ABANDONED_RING = 3,
    DROP_NO_ANSWER = 10,
    HANDLED = 13,
    HANDLED_OTHER = 14,
    RING_NO_ANSWER = 19
};

struct content {
    const struct history *h;
    struct calm calm;
    int64_t slack_us; /* between a time at the phone and the same time in a record */
    uint64_t right, callers, numbers, agents, times, wrapups, dispositions, unrouted, shared;
    struct check_example example;
};

/* The leg that began the call, if the call had at most two legs and never changed; else NULL. */
static const struct history_leg *plain_caller(const struct history *h, struct call_id call)
{
    const struct history_leg *caller = NULL;
    uint32_t n = 0;

    LEGS_EACH (leg, history_call_legs(h, call)) {
        if (leg->transferred || leg->open) {
            return NULL;
        }

        n++;
        if (!leg->incoming) {
            caller = leg;
        }
    }
    return n <= 2 && !sip_history_in_call(h, call) ? caller : NULL;
}

/* Whether a PG side began to track the row's leg only after a failure, as when both sides died. */
static bool is_found_late(const struct content *c, const struct history_leg *leg,
                          const struct history_row *row)
{
    EVENTS_EACH (e, history_call_events(c->h, row->call)) {
        if (e->kind == EVENT_LEG_TRACKED && event_record_key(e) == row->key &&
            device_id_eq(e->device, leg->device)) {
            return calm_during(&c->calm, leg->begin_us, e->at.us) == NULL;
        }
    }
    return false;
}

/* Whether the row is the one that covers the start of its leg. A node that wakes can show the PG a
 * leg that it has already cut, and then two rows claim that. */
static bool covers_start(const struct history *h, const struct ledger_entry *entry,
                         const struct history_row *row)
{
    uint32_t claims = 0;
    for (uint32_t i = 0; i < entry->rows_n; i++) {
        claims += h->rows[entry->rows[i]].segment == 0;
    }
    return row->segment == 0 && claims == 1;
}

/* -- Numbers and agent. -- */

static bool has_caller(const struct history *h, const struct history_row *row,
                       const struct history_leg *leg, const struct history_leg *caller)
{
    if (!row->has_ani) {
        return true;
    }
    if (caller != NULL) {
        return strcmp(row->ani, caller->from) == 0;
    }

    /* A SIP trunk may give no number. The phone then shows none, unless it was rung for a
     * consultation, and joined that caller later. */
    const bool joined_sip = call_id_some(leg->moved_from) && sip_history_in_call(h, leg->call);
    return row->ani[0] != '\0' || leg->from[0] == '\0' || joined_sip;
}

/* A side that did not see the call routed or forwarded knows only the phone or the route point. */
static bool has_number(const struct content *c, const struct history_row *row,
                       const struct history_leg *caller)
{
    if (caller == NULL || strcmp(row->digits, caller->to) == 0) {
        return row->digits[0] != '\0';
    }
    if (dial_may_be_forwarded(c->h, caller)) {
        return row->digits[0] != '\0';
    }

    /* A state transfer between controller sides omits the number that another pair would need. */
    const struct topology_dialled *number = dial_route_point(c->h, caller->to);
    const bool transferable = members_count(design_kind(c->h->topology, PROC_ICM)) > 1;
    const bool untold = transferable && number != NULL && number->pair != row->pair;

    const bool routed = row->router_key != 0 && agent_id_some(row->agent) && !untold;
    return !routed && strcmp(row->digits, row->instrument) == 0;
}

/* The record of a phone names no agent who was logged out. The router picks only one who is not. */
static bool has_agent(const struct content *c, const struct history_row *row,
                      const struct history_leg *leg, const struct history_leg *caller)
{
    struct agent_info agent;
    if (!topology_agent_by_device(c->h->topology, leg->device, &agent)) {
        return true;
    }
    if (agent_id_some(row->agent)) {
        return agent_id_eq(row->agent, agent.id);
    }

    const bool routed = caller != NULL && caller != leg &&
                        dial_route_point(c->h, caller->to) != NULL &&
                        !dial_may_be_forwarded(c->h, caller);

    /* A phone that moves logs its agent out, even while a routed call is on its way. */
    const int64_t routed_us = leg->begin_us - TOLERANCE_KEY_US;
    const struct calm_period *p = calm_during(&c->calm, routed_us, leg->begin_us);
    return !routed || p == NULL || !calm_serves(&c->calm, p, leg->device, routed_us, leg->begin_us);
}

/* -- Times. -- */

static bool is_between(const struct content *c, uint32_t seconds, int64_t least_us, int64_t most_us)
{
    const int64_t us = duration_ms((int64_t)seconds * 1000).us;
    return us > least_us - c->slack_us && us < history_plus(most_us, c->slack_us);
}

/* The PG sees a leg as it is while the cluster stays calm. What follows may be cut off. */
static bool has_times(const struct content *c, const struct history_row *row,
                      const struct history_leg *leg, const struct history_leg *caller)
{
    const struct history *h = c->h;
    const struct calm_period *p = calm_during(&c->calm, leg->begin_us, leg->answer_us);
    const bool alone =
        history_legs(h, leg->device, leg->end_us) == history_legs(h, leg->device, leg->begin_us);
    if (p == NULL || caller == NULL || leg->answer_us == 0 || !alone ||
        !calm_serves(&c->calm, p, leg->device, leg->begin_us, leg->answer_us)) {
        return true;
    }

    const int64_t seen_until = min(leg->end_us, p->until);
    const int64_t talk_us = seen_until - leg->answer_us - leg->held_us;
    if (calm_during(&c->calm, leg->begin_us, row->at_us) == NULL || row->partial) {
        return is_between(c, row->talk_s, talk_us, HISTORY_FOREVER) &&
               is_between(c, row->duration_s, seen_until - leg->begin_us, HISTORY_FOREVER);
    }

    const int64_t work_us = row->at_us - leg->end_us;
    return is_between(c, row->talk_s, talk_us, talk_us) &&
           is_between(c, row->work_s, work_us, work_us) &&
           is_between(c, row->duration_s, row->at_us - leg->begin_us,
                      row->at_us - caller->begin_us);
}

/* A failure, a move of the phone or a further call may end a wrap-up before its data is entered,
 * and a CTI client may replace that. */
static bool has_wrapup(const struct content *c, const struct history_row *row,
                       const struct history_leg *leg)
{
    const struct history *h = c->h;
    const int64_t until = row->at_us + TOLERANCE_KEY_US;
    const struct calm_period *p = calm_during(&c->calm, leg->begin_us, until);
    if (p == NULL || h->topology->cti.on || row->work_s == 0 || leg->wrapup[0] == '\0' ||
        !calm_serves(&c->calm, p, leg->device, leg->begin_us, until) ||
        history_legs(h, leg->device, row->at_us) != history_legs(h, leg->device, leg->begin_us)) {
        return true;
    }
    return strcmp(row->wrapup, leg->wrapup) == 0;
}

/* -- How the leg ended. -- */

/* Whether somebody pressed a key so late that the PG and the phone may differ about its effect. */
static bool has_key_near_end(const struct history *h, const struct history_leg *leg)
{
    const size_t from = history_from(h, leg->end_us - TOLERANCE_KEY_US);

    EVENTS_EACH (e, key_index_from(history_call_events(h, leg->call), from)) {
        if (e->kind == EVENT_KEY_PRESSED) {
            return true;
        }
    }
    return false;
}

/* Whether the node took the caller back from the ringing phone, as when its agent hangs up. */
static bool was_taken_back(const struct history *h, const struct history_leg *leg)
{
    EVENTS_EACH (e, history_call_events(h, leg->call)) {
        if (e->kind == EVENT_CALL_RETURNED && device_id_eq(e->device, leg->device)) {
            return true;
        }
    }
    return false;
}

/* The disposition that follows from the acts in a call that never changed; 0 if the row's own will
 * do. */
static uint32_t due_disposition(const struct content *c, const struct ledger_entry *entry,
                                const struct history_row *row, const struct history_leg *caller)
{
    const struct history_leg *leg = &c->h->legs[entry->leg];
    const int64_t until = max(row->at_us, leg->end_us) + TOLERANCE_KEY_US;
    const struct calm_period *p = calm_during(&c->calm, caller->begin_us - TOLERANCE_KEY_US, until);
    if (p == NULL || service_call_excuse(&c->calm, leg->call, until) != EXCUSE_NONE ||
        !calm_has_pair(&c->calm, p, row->pair) || entry->rows_n != 1 ||
        caller->reason == REASON_CONFERENCED || dial_may_be_forwarded(c->h, caller) ||
        has_key_near_end(c->h, leg)) {
        return 0;
    }

    if (entry->at_route_point) {
        const bool offered = row->disposition == ABANDONED_IN_NETWORK;
        return leg->reason == REASON_ABANDONED && !offered ? ABANDONED_IN_QUEUE : 0;
    }
    if (leg->answer_us != 0) {
        /* The PG of another pair may hear of the ring before it hears of the route. */
        const struct topology_dialled *number = dial_route_point(c->h, caller->to);
        const bool routed =
            leg->incoming && number != NULL && (number->pair == row->pair || row->router_key != 0);
        return routed ? HANDLED : HANDLED_OTHER;
    }
    if (!leg->incoming) {
        return DROP_NO_ANSWER;
    }
    const bool unanswered = leg->reason == REASON_NO_ANSWER || was_taken_back(c->h, leg);
    return unanswered ? RING_NO_ANSWER : ABANDONED_RING;
}

/* -- A row. -- */

/* Count a wrong column, and keep both values if it is the earliest. */
static void note_wrong(struct content *c, uint64_t *count, const struct history_leg *leg,
                       const char *column, const char *due, const char *found)
{
    const struct check_example example = {
        .at_us = leg->begin_us, .device = leg->device, .call = leg->call};

    (*count)++;
    check_expect(&c->example, example, "%s should be \"%s\", but is \"%s\"", column, due, found);
}

static void note_wrong_number(struct content *c, uint64_t *count, const struct history_leg *leg,
                              const char *column, uint32_t due, uint32_t found)
{
    char due_text[NUMBER_LEN], found_text[NUMBER_LEN];
    snprintf(due_text, sizeof due_text, "%u", due);
    snprintf(found_text, sizeof found_text, "%u", found);
    note_wrong(c, count, leg, column, due_text, found_text);
}

static void note_wrong_times(struct content *c, const struct history_leg *leg,
                             const struct history_row *row)
{
    char due[CHECK_DEVICE_LEN], found[CHECK_DEVICE_LEN];
    const int64_t second_us = duration_ms(1000).us;
    snprintf(due, sizeof due, "%lld/%lld/%lld",
             (long long)((leg->end_us - leg->answer_us - leg->held_us) / second_us),
             (long long)(max(row->at_us - leg->end_us, INT64_C(0)) / second_us),
             (long long)((row->at_us - leg->begin_us) / second_us));
    snprintf(found, sizeof found, "%u/%u/%u", row->talk_s, row->work_s, row->duration_s);
    note_wrong(c, &c->times, leg, "TalkTime/WorkTime/Duration", due, found);
}

static void note_wrong_date(struct content *c, const struct history_leg *leg,
                            const struct history_row *row)
{
    char found[CHECK_DEVICE_LEN];
    snprintf(found, sizeof found, "WallUs %+lld s",
             (long long)(row->misdated_us / duration_ms(1000).us));
    note_wrong(c, &c->times, leg, "DateTime", "WallUs", found);
}

static void judge_row(struct content *c, const struct ledger_entry *entry,
                      const struct history_row *row)
{
    const struct history_leg *leg = &c->h->legs[entry->leg];
    const struct history_leg *caller =
        call_id_eq(row->call, leg->call) ? plain_caller(c->h, leg->call) : NULL;
    const struct history_leg *known = caller != NULL ? caller : leg;

    /* Only such a row must know how the call began. */
    const bool from_start = covers_start(c->h, entry, row) && !is_found_late(c, leg, row);
    const struct history_leg *seen_caller = from_start ? caller : NULL;
    uint32_t disposition = 0;
    if (seen_caller != NULL) {
        disposition = due_disposition(c, entry, row, seen_caller);
    }

    if (!has_caller(c->h, row, leg, caller)) {
        note_wrong(c, &c->callers, leg, "ANI", known->from, row->ani);
    } else if (!has_number(c, row, caller)) {
        note_wrong(c, &c->numbers, leg, "DigitsDialed", known->to, row->digits);
    } else if (row->misdated_us > TOLERANCE_ROUNDING_US ||
               row->misdated_us < -TOLERANCE_ROUNDING_US) {
        note_wrong_date(c, leg, row);
    } else if (!entry->at_route_point && !has_agent(c, row, leg, seen_caller)) {
        note_wrong_number(c, &c->agents, leg, "AgentPeripheralNumber", leg->agent.v, row->agent.v);
    } else if (!entry->at_route_point && !has_times(c, row, leg, seen_caller)) {
        note_wrong_times(c, leg, row);
    } else if (!entry->at_route_point && caller != NULL && !has_wrapup(c, row, leg)) {
        note_wrong(c, &c->wrapups, leg, "WrapupData", leg->wrapup, row->wrapup);
    } else if (disposition != 0 && disposition != row->disposition) {
        note_wrong_number(c, &c->dispositions, leg, "CallDisposition", disposition,
                          row->disposition);
    } else if (disposition == HANDLED && row->call_type != TYPE_ROUTED) {
        note_wrong_number(c, &c->unrouted, leg, "PeripheralCallType", TYPE_ROUTED, row->call_type);
    } else if (disposition == HANDLED && row->router_key == 0) {
        note_wrong(c, &c->unrouted, leg, "RouterCallKey", "1 or more", "0");
    } else {
        c->right++;
    }
}

/* -- RouterCallKeys. -- */

static int by_router_key(const void *a, const void *b)
{
    const struct history_row *x = *(const struct history_row *const *)a;
    const struct history_row *y = *(const struct history_row *const *)b;
    if (x->day != y->day) {
        return compare(x->day, y->day);
    }
    return x->router_key != y->router_key ? compare(x->router_key, y->router_key)
                                          : compare(x - y, 0);
}

/* The rows of earlier runs count too, and come last. A caller may change calls, but not numbers. */
static void judge_keys(struct content *c)
{
    const struct history *h = c->h;
    const size_t all = max(h->rows_all_n, h->rows_n);
    const struct history_row **rows = memory_new(all + 1, sizeof *rows);
    size_t n = 0;
    for (const struct history_row *row = h->rows; row < h->rows + all; row++) {
        if (row->router_key != 0 && row->call_type == TYPE_ROUTED && row->has_ani && !row->copy) {
            rows[n++] = row;
        }
    }
    qsort(rows, n, sizeof *rows, by_router_key);

    for (size_t i = 1; i < n; i++) {
        const struct history_row *a = rows[i - 1];
        const struct history_row *b = rows[i];
        const struct history_row *newer = b < h->rows + h->rows_n ? b : a;
        if (a->day != b->day || a->router_key != b->router_key || call_id_eq(a->call, b->call) ||
            strcmp(a->ani, b->ani) == 0 || newer >= h->rows + h->rows_n ||
            !history_covers(h, newer->at_us)) {
            continue;
        }

        c->shared++;
        check_expect(&c->example,
                     (struct check_example){.at_us = newer->at_us, .call = newer->call},
                     "RouterCallKey %u should have one caller, but has %s and %s", a->router_key,
                     a->ani, b->ani);
    }
    free(rows);
}

void check_content_tcd_4(const struct history *h, struct check_result *ret)
{
    const struct ledger *l = h->ledger;
    const int64_t news_us = h->exact ? TOLERANCE_IN_FLIGHT_US : TOLERANCE_LEG_NEWS_US;
    struct content c = {
        .h = h, .slack_us = TOLERANCE_ROUNDING_US + news_us + 2 * history_clock_margin_us(h)};
    calm_find(h, &c.calm);

    for (const struct ledger_entry *entry = l->entries; entry < l->entries + l->entries_n;
         entry++) {
        if (entry->leg == UINT32_MAX || entry->found >= LEDGER_LOST) {
            continue; /* TCD-1 judges it */
        }
        for (uint32_t i = 0; i < entry->rows_n; i++) {
            judge_row(&c, entry, &h->rows[entry->rows[i]]);
        }
    }
    calm_free(&c.calm);
    judge_keys(&c);

    const uint64_t wrong = c.callers + c.numbers + c.agents + c.times + c.wrapups + c.dispositions +
                           c.unrouted + c.shared;
    const enum verdict verdict = check_verdict(ret, c.right, wrong);
    ret->example = c.example;
    if (wrong == 0) {
        check_report(ret, verdict, "%llu %s with the fleet's log",
                     COUNTED(c.right, "record agrees", "records agree"));
        return;
    }

    check_fail(ret,
               "%llu %s a wrong caller; %llu %s a wrong dialled number; "
               "%llu %s a wrong agent; %llu %s wrong times; %llu %s lost the wrap-up data; "
               "%llu %s a wrong disposition; %llu %s call was routed; "
               "%llu %s went to a second caller",
               COUNTED(c.callers, "record has", "records have"),
               COUNTED(c.numbers, "record has", "records have"),
               COUNTED(c.agents, "record has", "records have"),
               COUNTED(c.times, "record has", "records have"),
               COUNTED(c.wrapups, "record has", "records have"),
               COUNTED(c.dispositions, "record has", "records have"),
               COUNTED(c.unrouted, "record hides that its", "records hide that their"),
               COUNTED(c.shared, "RouterCallKey", "RouterCallKeys"));
}
