/* history_index: indexes of a history, so that a judge can look up one call, device, agent or time
 * without a full scan. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_HISTORY_INDEX_H
#define CLUSTER_JUDGE_CHECK_HISTORY_HISTORY_INDEX_H

#include "cluster/judge/check/history/intervals.h"
#include "cluster/judge/check/history/key_index.h"

#include "node/base/event.h"
#include "node/base/topology.h"

struct history;
struct history_leg;

struct history_span {
    uint32_t first, n;
};

struct history_pair {
    uint32_t pair;
    struct history_span windows;
};

struct history_index {
    struct key_index by_call, by_device; /* events */
    struct key_index by_proc;            /* events, by kind and process: see history_events */
    struct key_index by_value;           /* events about an agent or a record, by their `value` */
    struct key_index legs_by_call, legs_by_origin; /* legs, by `call` and by `moved_from` */
    struct key_index rows_by_call;
    struct intervals outages_last;
    uint32_t first_fault; /* history_fault_index */
    bool lacks_eras;      /* no event is a RAFT_ERA, as in most runs */
    uint32_t pairs_n;
    struct history_pair pairs[PROCS_MAX];
};

/* Index the events, legs and call records. */
void history_index_make(struct history *h);
/* Index the outages, once they are known. */
void history_index_outages(struct history *h);
void history_index_free(struct history_index *index);

/* Loops over the events, legs or call records that the functions below find:
 *
 *     EVENTS_EACH (e, history_since(h, history_call_events(h, call), at)) { ... } */
#define EVENTS_EACH(e, row)      KEY_INDEX_EACH(struct event, e, row, key_index_take_first)
#define EVENTS_EACH_BACK(e, row) KEY_INDEX_EACH(struct event, e, row, key_index_take_last)
#define LEGS_EACH(leg, row)      KEY_INDEX_EACH(struct history_leg, leg, row, key_index_take_first)
#define ROWS_EACH(r, row)        KEY_INDEX_EACH(struct history_row, r, row, key_index_take_first)

struct key_index_row history_call_events(const struct history *h, struct call_id call);
struct key_index_row history_device_events(const struct history *h, struct device_id device);
/* The AGENT_STATE, AGENT_AFTER, AGENT_LOGOUT and ROUTED events of an agent. */
struct key_index_row history_agent_events(const struct history *h, struct agent_id agent);
/* The TCD_WRITTEN and TCD_STORED events of the call record with this key. */
struct key_index_row history_record_events(const struct history *h, int64_t key);
struct key_index_row history_call_legs(const struct history *h, struct call_id call);
struct key_index_row history_legs_moved_from(const struct history *h, struct call_id call);
struct key_index_row history_call_rows(const struct history *h, struct call_id call);

/* Those of `events` that are within a time. Only history_before leaves out its limit. */
struct key_index_row history_since(const struct history *h, struct key_index_row events,
                                   int64_t from);
struct key_index_row history_before(const struct history *h, struct key_index_row events,
                                    int64_t end);
struct key_index_row history_until(const struct history *h, struct key_index_row events,
                                   int64_t until);
struct key_index_row history_during(const struct history *h, struct key_index_row events,
                                    int64_t from, int64_t until);

/* The events of a kind that `proc` logged (for PG_GRANTED and NODE_DOWN: that are about `proc`). */
struct key_index_row history_events(const struct history *h, enum event_kind kind,
                                    struct proc_id proc);
/* The first event of that kind, by or about `proc`, at or after index `place` of h->events; or
 * NULL. */
const struct event *history_next(const struct history *h, enum event_kind kind, struct proc_id proc,
                                 size_t place);
/* As history_next, but the last such event before index `place`. */
const struct event *history_last(const struct history *h, enum event_kind kind, struct proc_id proc,
                                 size_t place);

/* The device's first leg that is in `call` or was moved from it, and that was up at `at`
 * (HISTORY_FOREVER: at any time); or NULL. */
const struct history_leg *history_leg(const struct history *h, struct device_id device,
                                      struct call_id call, int64_t at);

/* The first outage at index `i` or later that overlaps from..until, both ends included; outages_n
 * if there is none. */
uint32_t history_outage(const struct history *h, uint32_t i, int64_t from, int64_t until);
/* for (HISTORY_OUTAGES(i, h, from, until)): loops over the indices of all such outages. */
#define HISTORY_OUTAGES(i, h, from, until)          \
    uint32_t i = history_outage(h, 0, from, until); \
    i < (h)->outages_n;                             \
    i = history_outage(h, i + 1, from, until)
/* The windows of a pair that overlap from..until. */
struct history_span history_windows(const struct history *h, uint32_t pair, int64_t from,
                                    int64_t until);

#endif
