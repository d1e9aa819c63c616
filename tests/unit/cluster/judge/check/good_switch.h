/* good_switch: a small run of pg-side-fails or ctimanager-fails that passes every judge, for tests
 * to spoil. Only control of the PG moves, at GOOD_FAULT, from side A to side B.
 *
 * The cluster is that of good_run.h. At the fault 5001 talks, 5003 is in wrap-up, and 5009 and 5010
 * are on a break; 5004 later gets a call through the new side. */
#ifndef TESTS_UNIT_CLUSTER_JUDGE_CHECK_GOOD_SWITCH_H
#define TESTS_UNIT_CLUSTER_JUDGE_CHECK_GOOD_SWITCH_H

#include "tests/unit/support/good_run.h"

/* When side B becomes active. */
#define GOOD_TAKEN (GOOD_FAULT + 900 * GOOD_MS)

/* Indices into good_rows: the two rows of agent 5001, and the row of 5003. */
#define GOOD_ROW_CUT     0
#define GOOD_ROW_SECOND  1
#define GOOD_ROW_WRAPPED 2

/* "pg-side-fails" or "ctimanager-fails". */
void good_switch_make(const char *scenario);
/* Build the run and assert that every promise of the scenario passes. */
void good_switch_passes(const char *scenario);

/* Ways to spoil the run; each violates a promise that both scenarios make. */
void good_switch_too_few_monitors(void);
void good_switch_phone_moves(void);
void good_switch_media_pauses(void);
void good_switch_call_is_preserved(void);
void good_switch_key_is_refused(void);
void good_switch_record_is_late(void);
void good_switch_third_record(void);
void good_switch_record_is_amended(void);
void good_switch_data_is_kept(void);
void good_switch_wrapup_is_kept(void);
void good_switch_no_route(void);
void good_switch_logout(void);
void good_switch_ready_becomes_not_ready(void);
void good_switch_not_ready_becomes_ready(void);
void good_switch_call_for_not_ready_agent(void);
void good_switch_all_agents_ready(void);
void good_switch_wrong_after_call(void);
void good_switch_requests_not_ready(int64_t at, bool gets_it);
void good_switch_no_state(void);
void good_switch_no_provider(void);
void good_switch_fails_back(void);
void good_switch_record_is_lost(void);

#endif
