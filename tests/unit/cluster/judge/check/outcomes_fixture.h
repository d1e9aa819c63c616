/* outcomes_fixture: a calm run in which sub1 serves all devices, and the events of its calls. */
#ifndef TESTS_UNIT_CLUSTER_JUDGE_CHECK_OUTCOMES_FIXTURE_H
#define TESTS_UNIT_CLUSTER_JUDGE_CHECK_OUTCOMES_FIXTURE_H

#include "cluster/judge/check/invariant/judges.h"
#include "node/base/event_values.h"

#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

#define S    (1000 * GOOD_MS)
#define CALL 0x0200010000000001 /* of sub1 */

/* sub1 has all devices, and pga is active. */
static inline void begin(void)
{
    good_run_begin(NULL);
    struct event *start = good_run_event(EVENT_SERVICE_START, GOOD_SUB1, 1);
    snprintf(start->text, sizeof start->text, "callmanager");
    start->value2 = EVENT_SERVICE_REVISION;

    for (uint32_t d = 1; d <= GOOD_ROUTE_POINT; d++) {
        good_run_registers(d, GOOD_SUB1, 1, S, d);
    }
    good_run_event(EVENT_LOOKUP_ASKED, GOOD_RECORDER, GOOD_END);
}

/* The nodes are of release 1.2.0. */
static inline void make_old(void)
{
    good_run_find(EVENT_SERVICE_START, GOOD_SUB1, 0)->value2 = 2;
}

/* The second gateway becomes a SIP trunk, and its node logs a leg of it. */
static inline void trunk_logs(enum event_kind kind, uint64_t call, int64_t at)
{
    good_topology.gateways[1].sip.ip = 1;
    good_topology.sip_n = 1;

    struct event *e = good_run_event(kind, GOOD_SUB1, at);
    e->device.v = GOOD_GATEWAY + 1;
    e->call.v = call;
}

static inline struct event *at_phone(enum event_kind kind, uint32_t device, uint64_t call,
                                     int64_t at)
{
    struct event *e = good_run_event(kind, GOOD_FLEET, at);
    e->device.v = device;
    e->call.v = call;
    return e;
}

static inline void dials(uint32_t device, const char *number, uint64_t call, int64_t at)
{
    struct event *e = at_phone(EVENT_CALL_BEGIN, device, call, at);
    e->value = CALL_DIALLED;
    snprintf(e->text, sizeof e->text, "%s", number);
}

static inline void rings(uint32_t device, uint64_t call, int64_t at)
{
    at_phone(EVENT_CALL_BEGIN, device, call, at)->value = CALL_RANG;
}

static struct check_result result;

static inline enum verdict judged_by(check_judge *judge)
{
    result = (struct check_result){0};
    good_run_finish();
    judge(&good, &result);
    history_free(&good);
    return result.verdict;
}

#endif
