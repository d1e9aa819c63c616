/* CALL-4 at the desktops: which changes of an agent's state have a cause. */
#include "cluster/judge/check/invariant/judges.h"

#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <stdio.h>

#define S (1000 * GOOD_MS)

static struct event *at_desk(enum event_kind kind, struct proc_id proc, int64_t at)
{
    struct event *e = good_run_event(kind, proc, at);
    e->device.v = 1;
    return e;
}

static void shows(enum agent_state state, int64_t at)
{
    at_desk(EVENT_DESKTOP_STATE, GOOD_FLEET, at)->value2 = state;
}

static void begin_with_a_ready_agent(void)
{
    good_run_begin(NULL);
    struct event *start = good_run_event(EVENT_SERVICE_START, GOOD_SUB1, 1);
    start->value2 = EVENT_SERVICE_REVISION;
    snprintf(start->text, sizeof start->text, "callmanager");
    good_run_event(EVENT_ACTS_LOGGED, GOOD_FLEET, 1);
    good_run_event(EVENT_LOOKUP_ASKED, GOOD_RECORDER, GOOD_END);

    good_run_registers(1, GOOD_SUB1, 1, S, 1);
    at_desk(EVENT_DESKTOP_OPEN, GOOD_FLEET, 4 * S);
    shows(AGENT_STATE_READY, 4 * S);
}

TEST(test_service_desktops__the_pg_takes_an_agent_out_only_as_a_reservation_ends)
{
    static const struct {
        bool reserved;
        int64_t after_us;
        enum verdict verdict;
    } rows[] = {{true, 0, VERDICT_PASS}, {true, S, VERDICT_FAIL}, {false, 0, VERDICT_FAIL}};

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        begin_with_a_ready_agent();
        if (rows[i].reserved) {
            at_desk(EVENT_ROUTED, GOOD_ICMA, 20 * S - 2);
            shows(AGENT_STATE_RESERVED, 20 * S - 1);
            shows(AGENT_STATE_READY, 20 * S);
        }
        shows(AGENT_STATE_NOT_READY, 20 * S + 1 + rows[i].after_us);
        good_run_finish();

        struct check_result result = {0};
        check_service_call_4(&good, &result);
        assert_int_equal(result.verdict, rows[i].verdict);
        history_free(&good);
    }
}
