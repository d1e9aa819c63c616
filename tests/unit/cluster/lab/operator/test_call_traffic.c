#include "cluster/lab/operator/call_traffic.h"
#include "tests/unit/unit.h"

static void loses_orders(void *context, struct operator_ask *asks, uint32_t n, uint32_t)
{
    int *to_lose = context;
    assert_int_equal(n, 1);
    asks->err = (*to_lose)-- > 0 ? ERR_TIMEOUT : ERR_OK;
    asks->answer = (struct msg){.kind = MSG_OP_DONE};
}

static int turn_off(int to_lose)
{
    static const struct cluster c = {
        .topology = {.procs_n = 1, .procs = {{.kind = PROC_FLEET, .name = "fleet"}}}};
    struct operator_client *client = operator_open_over(&c.topology, loses_orders, &to_lose);
    int code = call_traffic_set(client, &c, false);
    operator_close(&client);
    return code;
}

TEST(test_call_traffic__a_lost_order_is_resent)
{
    assert_int_equal(turn_off(2), OUTCOME_DONE);
}

TEST(test_call_traffic__the_order_times_out_if_the_fleet_never_answers)
{
    assert_int_equal(turn_off(1000), OUTCOME_TIMEOUT);
}
