/* switches: a run in which the active PG side dies again and again. Each time the other side takes
 * over, and the dead side restarts and syncs as its standby. */
#ifndef TESTS_UNIT_CLUSTER_JUDGE_CHECK_SWITCHES_H
#define TESTS_UNIT_CLUSTER_JUDGE_CHECK_SWITCHES_H

#include "tests/unit/support/good_run.h"

/* The time of the nth crash. */
#define SWITCHES_AT(n) ((30000 + 8000 * (int64_t)(n)) * GOOD_MS)

static inline struct proc_id switches_side(uint32_t n)
{
    return n % 2 == 0 ? GOOD_PGA : GOOD_PGB;
}

static inline void switches_make(uint32_t n)
{
    good_run_begin(NULL);
    good_run_event(EVENT_PG_SYNCED, GOOD_PGB, 20000 * GOOD_MS)->peer = GOOD_PGA;
    for (uint32_t i = 0; i < n; i++) {
        struct proc_id from = switches_side(i);
        struct proc_id to = switches_side(i + 1);
        int64_t at = SWITCHES_AT(i);

        good_run_fault(EVENT_FAULT, from, "crash", at);
        good_run_activates(to, to.v == GOOD_PGA.v ? GOOD_SUB1 : GOOD_SUB2, i + 2,
                           at + 1000 * GOOD_MS);

        good_run_fault(EVENT_HEAL, from, "start", at + 2000 * GOOD_MS);
        good_run_event(EVENT_PROCESS_START, from, at + 2001 * GOOD_MS)->incarnation.v = i + 2;
        good_run_event(EVENT_PG_SYNCED, from, at + 2500 * GOOD_MS)->peer = to;
    }
}

#endif
