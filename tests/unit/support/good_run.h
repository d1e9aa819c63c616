/* good_run: a small run of the scenario subscriber-fails that passes every judge. Tests spoil it.
 *
 * pub, sub1, sub2, pga (sub1), pgb (sub2), icma, fleet; phones 1001..1020 and two gateways, home on
 * sub1; agents 5001..5010 on 1001..1010; 80001 is their dialled number. sub1 dies at GOOD_FAULT and
 * is back at GOOD_RETURN. */
#ifndef TESTS_UNIT_SUPPORT_GOOD_RUN_H
#define TESTS_UNIT_SUPPORT_GOOD_RUN_H

#include "cluster/judge/check/check.h"
#include "cluster/judge/check/history/history.h"

#define GOOD_PUB      ((struct proc_id){1})
#define GOOD_SUB1     ((struct proc_id){2})
#define GOOD_SUB2     ((struct proc_id){3})
#define GOOD_PGA      ((struct proc_id){4})
#define GOOD_PGB      ((struct proc_id){5})
#define GOOD_ICMA     ((struct proc_id){6})
#define GOOD_FLEET    ((struct proc_id){7})
#define GOOD_RECORDER ((struct proc_id){8})
#define GOOD_GUEST    ((struct proc_id){PROCS_MAX + 1})

#define GOOD_PHONES      20
#define GOOD_GATEWAYS    2
#define GOOD_GATEWAY     (GOOD_PHONES + 1) /* the first gateway's device id */
#define GOOD_ROUTE_POINT (GOOD_PHONES + GOOD_GATEWAYS + 1)
#define GOOD_MS          INT64_C(1000)
#define GOOD_FAULT       (20000 * GOOD_MS)
#define GOOD_RETURN      (35000 * GOOD_MS)
#define GOOD_END         (70000 * GOOD_MS)
#define GOOD_WALL        INT64_C(1764000000000000) /* wall clock at 0 */
#define GOOD_MAX         4096

/* Indices into good_legs: the leg that is up at the fault, and one that ended before it. */
#define GOOD_LEG_KEPT 0
#define GOOD_LEG_DONE 2
/* The indices of those legs' rows in good_rows. */
#define GOOD_ROW_KEPT 0
#define GOOD_ROW_DONE 1

extern struct topology good_topology;
extern struct event good_events[GOOD_MAX];
extern struct history_leg good_legs[64];
extern struct history_row good_rows[64];
extern struct history good;
extern const char *good_scenario; /* the scenario whose promises judge the run */

/* Build the run from scratch. A test then changes events, legs and rows (and the counts in `good`),
 * and calls good_run_finish. */
void good_run_make(void);
/* Build only the start of the run, until the agents are ready, without registrations or calls: the
 * base for runs of other scenarios. */
void good_run_begin(const char *scenario);
/* Add what the reducer (cluster/judge/figures) reads, and no judge does: services, links, and the
 * phone of each agent's event. Call it after good_run_make. */
void good_run_add_details(void);
/* Likewise the events of the legs, and the states of the agents who are logged out. */
void good_run_add_calls(void);
/* Append an event; the caller fills in the other fields. */
struct event *good_run_event(enum event_kind kind, struct proc_id proc, int64_t at_us);
/* A PG side opens its provider, is granted `epoch`, and becomes active at `at_us`. */
void good_run_activates(struct proc_id side, struct proc_id node, int64_t epoch, int64_t at_us);
/* A fault or its heal, as the rehome command logs it. */
void good_run_fault(enum event_kind kind, struct proc_id proc, const char *what, int64_t at_us);
/* The events of one process in the partition `id`, as a member of its first part or of the other.
 * If `until_us` is HISTORY_FOREVER, it is not healed. */
void good_run_cut(struct proc_id proc, bool first_part, uint32_t id, int64_t from_us,
                  int64_t until_us);
/* The first event of a kind by `proc` (none: by anybody) at or after `at_us`, or NULL. */
struct event *good_run_find(enum event_kind kind, struct proc_id proc, int64_t at_us);
/* A complete registration: sent, committed, acknowledged, and received by the device. */
void good_run_registers(uint32_t device, struct proc_id node, uint32_t epoch, int64_t at,
                        int64_t index);
/* All nodes, or all but sub1, log their state hash at an index. */
void good_run_hashes(int64_t at, int64_t index, bool all);
/* A PG side logs a state for the agents first..last. */
void good_run_agents(struct proc_id side, enum agent_state to, uint32_t first, uint32_t last,
                     int64_t at);
void good_run_routed(uint32_t agent, struct proc_id side, uint64_t call, int64_t at);
/* Add an answered call: the agent's leg, which is returned, and next to it the caller's leg at the
 * gateway. */
struct history_leg *good_run_talk(uint32_t agent, uint64_t call, int64_t begin, int64_t end);
/* Add a whole row for a leg, and its TCD_STORED event. */
struct history_row *good_run_row(const struct history_leg *leg, int64_t key, int64_t at);
/* Sort the events and call history_prepare. Aborts if that fails. */
void good_run_finish(void);

/* Judge the finished run by the invariants and by its scenario's promises. */
size_t good_run_results(struct check_result results[CHECK_RESULTS_MAX], enum verdict *ret_whole);
/* Finish the run, assert that every promise of its scenario passes, and free the history. */
void good_run_keeps_promises(void);
/* Judge the finished run and return the result with this id. It is valid until the next call. */
const struct check_result *good_run_judged(const char *id);
/* Finish the run, assert that the check with this id fails, and free the history. */
void good_run_caught(const char *id);

#endif
