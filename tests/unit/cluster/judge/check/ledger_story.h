/* ledger_story: tells the history of one call, step by step, and prints its ledger.
 *
 * The site is that of good_run.h, without its fault. pga is active, and pgb is its standby. The
 * caller dials 80001 from a gateway, and the agent is 5007. Times are in ms from the dialling. */
#ifndef TESTS_UNIT_CLUSTER_JUDGE_CHECK_LEDGER_STORY_H
#define TESTS_UNIT_CLUSTER_JUDGE_CHECK_LEDGER_STORY_H

#include "cluster/judge/check/ledger/ledger.h"

#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

#define PGA   GOOD_PGA
#define PGB   GOOD_PGB
#define QUEUE GOOD_ROUTE_POINT
#define PHONE 7

enum disposition { IN_QUEUE = 2, WHILE_RINGING = 3, HANDLED = 13, NO_ANSWER = 19, CUT = 27 };

/* A leg as a PG side knows it. */
struct tracked {
    uint32_t device;
    int64_t key;
};

static struct {
    struct history_leg *caller, *agent;
    int64_t epoch, legs_made;
} story;

static inline int64_t story_us(int64_t ms)
{
    return (20000 + ms) * GOOD_MS;
}

static inline struct event *story_event(struct proc_id proc, enum event_kind kind, uint32_t device,
                                        int64_t ms)
{
    struct event *e = good_run_event(kind, proc, story_us(ms));
    e->call.v = 0x700;
    e->device.v = device;
    return e;
}

/* ---- People ---- */

static inline struct history_leg *story_leg(uint32_t device, const char *to, int64_t ms)
{
    struct history_leg *leg = &good_legs[good.legs_n++];
    *leg = (struct history_leg){
        .device = {device}, .call = {0x700}, .incoming = device == PHONE, .begin_us = story_us(ms)};
    snprintf(leg->to, sizeof leg->to, "%s", to);

    story_event(GOOD_FLEET, EVENT_CALL_BEGIN, device, ms)->value =
        leg->incoming ? CALL_RANG : CALL_DIALLED;
    return leg;
}

static inline void story_end_leg(struct history_leg *leg, enum reason reason, int64_t ms)
{
    leg->end_us = story_us(ms);
    leg->reason = reason;
    story_event(GOOD_FLEET, EVENT_CALL_END, leg->device.v, ms)->reason = reason;
}

/* Begins a new story. */
static inline void caller_dials(void)
{
    good_run_begin(NULL);
    good_run_event(EVENT_PG_SYNCED, PGB, 2000 * GOOD_MS)->peer = PGA;
    good_run_event(EVENT_LINK_UP, GOOD_FLEET, GOOD_END)->peer = GOOD_SUB1;

    memset(&story, 0, sizeof story);
    story.epoch = 1;
    story.caller = story_leg(GOOD_GATEWAY, "80001", 0);
}

static inline void caller_hangs_up(int64_t ms)
{
    story_end_leg(story.caller, story.caller->answer_us != 0 ? REASON_HUNG_UP : REASON_ABANDONED,
                  ms);
}

static inline void phone_rings(int64_t ms)
{
    story.agent = story_leg(PHONE, "1007", ms);
    story.agent->agent.v = 5007;
    strcpy(story.agent->number, "1007");
}

static inline void agent_answers(int64_t ms)
{
    story.agent->answer_us = story_us(ms);
    story.caller->answer_us = story_us(ms);
}

static inline void phone_is_free(int64_t ms)
{
    story_end_leg(story.agent, REASON_HUNG_UP, ms);
}

/* ---- The cluster ---- */

static inline void call_is_routed(struct proc_id side, int64_t ms)
{
    good_run_routed(5007, side, 0x700, story_us(ms));
}

static inline void call_returns_to_queue(int64_t ms)
{
    story_end_leg(story.agent, REASON_NO_ANSWER, ms);
    story_event(GOOD_SUB1, EVENT_CALL_RETURNED, PHONE, ms)->value = QUEUE;
}

static inline void fault(struct proc_id proc, const char *what, int64_t from_ms, int64_t until_ms)
{
    good_run_fault(EVENT_FAULT, proc, what, story_us(from_ms));
    good_run_fault(EVENT_HEAL, proc, what, story_us(until_ms));
}

static inline void pga_crashes(int64_t ms)
{
    good_run_fault(EVENT_FAULT, PGA, "crash", story_us(ms));
    struct event *lost = good_run_event(EVENT_LINK_DOWN, PGB, story_us(ms + 1));
    lost->peer = PGA;
    strcpy(lost->text, "private");
}

static inline void pgb_takes_over(int64_t ms)
{
    good_run_activates(PGB, GOOD_SUB2, ++story.epoch, story_us(ms));
}

/* A leg under the call's next leg number, of which no side logs anything. */
static inline struct tracked next_leg(uint32_t device)
{
    return (struct tracked){device,
                            tcd_key(story.epoch << 20 | 1, ++story.legs_made, story.epoch > 1)};
}

static inline struct tracked tracks(struct proc_id side, uint32_t device, int64_t ms)
{
    const struct tracked leg = next_leg(device);
    story_event(side, EVENT_LEG_TRACKED, device, ms)->value = leg.key;
    return leg;
}

static inline void passes(struct proc_id side, struct tracked leg, int64_t ms)
{
    story_event(side, EVENT_LEG_PASSED, leg.device, ms)->value =
        tcd_key(tcd_key_call(leg.key), 0, 0);
}

/* The side writes a record, and the logger stores it unless it has the key already. */
static inline void writes(struct proc_id side, struct tracked leg, enum disposition disposition,
                          int64_t ms)
{
    struct event *written = story_event(side, EVENT_TCD_WRITTEN, leg.device, ms);
    written->value = leg.key;
    written->value2 = disposition;
    strcpy(written->text, disposition == CUT ? "partial" : "");

    for (size_t i = 0; i < good.rows_n; i++) {
        if (good_rows[i].key == leg.key) {
            return;
        }
    }

    struct history_row *row = &good_rows[good.rows_n++];
    *row = (struct history_row){.recovery_key = (int64_t)good.rows_n,
                                .key = leg.key,
                                .at_us = story_us(ms),
                                .pair = 5000,
                                .call = {0x700},
                                .agent = {leg.device == PHONE ? 5007 : 0},
                                .disposition = disposition,
                                .partial = disposition == CUT};
    strcpy(row->instrument, leg.device == PHONE ? "1007" : "80001");
}

/* Make it a story of release 1.0, whose sides logged no leg that they tracked or passed on. */
static inline void as_of_release_1_0(void)
{
    size_t kept = 0;
    for (const struct event *e = good_events; e < good_events + good.events_n; e++) {
        if (e->kind != EVENT_LEG_TRACKED && e->kind != EVENT_LEG_PASSED) {
            good_events[kept++] = *e;
        }
    }
    good.events_n = kept;
    strcpy(good_run_event(EVENT_SERVICE_START, GOOD_SUB1, 1)->text, "callmanager");
}

/* ---- Its ledger ---- */

/* Such as "queue: truncated, phone: ok"; entries that are left out are not named. */
static inline const char *ledger_text(void)
{
    static char text[256];
    struct ledger ledger;
    good_run_finish();
    ledger_make(&good, &ledger);

    int n = snprintf(text, sizeof text, "%s", ledger.conclusive ? "" : "inconclusive");
    for (size_t i = 0; i < ledger.entries_n && ledger.conclusive; i++) {
        const struct ledger_entry *entry = &ledger.entries[i];
        if (entry->found != LEDGER_LEFT_OUT) {
            n += snprintf(text + n, sizeof text - (size_t)n, "%s%s: %s", n > 0 ? ", " : "",
                          entry->at_route_point ? "queue" : "phone",
                          ledger_class_text(entry->found));
        }
    }

    ledger_free(&ledger);
    history_free(&good);
    return text;
}

#endif
