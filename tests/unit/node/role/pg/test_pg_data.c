#include "node/role/pg/opc_data.h"
#include "tests/unit/node/role/pg/pg_world.h"
#include "tests/unit/unit.h"

#define A 0
#define B 1

static const struct call_id call = {UINT64_C(0x0100010000000001)};
static const struct call_variable account = {"account", "4711"};

/* Side A is active, and an agent is in `call`. */
static struct pg_world *talking(void)
{
    struct pg_world *w = pg_world_new();
    pg_world_start(w, A);
    pg_world_start(w, B);
    pg_world_run(w, 5000);

    pg_world_event(w, A, DEVICE_EVENT_CONNECTED, (struct device_id){1}, call.v, REASON_NONE);
    pg_world_run(w, 100);
    return w;
}

static enum reason set(struct pg_world *w, int side, struct call_id id)
{
    return pg_client_variable(&w->sides[side].pg, w->now, id, &account);
}

static bool has(const struct pg_world *w, int side, struct call_id id)
{
    const struct call_data *data = opc_data_of(&w->sides[side].pg.opc, id);
    if (data != NULL) {
        assert_string_equal(data->text, "0704account4711");
    }
    return data != NULL;
}

TEST(test_pg_data__variables_survive_a_switch_and_the_switch_back)
{
    struct pg_world *w = talking();
    assert_int_equal(set(w, B, call), REASON_NOT_ACTIVE);
    assert_int_equal(set(w, A, call), REASON_NONE);
    pg_world_run(w, 100);

    pg_world_kill(w, A);
    pg_world_run(w, 2000);
    assert_true(pg_world_is_active(w, B) && has(w, B, call));

    /* Side A gets them by the state transfer. */
    pg_world_start(w, A);
    pg_world_run(w, 5000);
    assert_true(opc_state_digest(&w->sides[A].pg.opc) == opc_state_digest(&w->sides[B].pg.opc));
    pg_world_cti(w, B, false);
    pg_world_run(w, 5000);
    assert_true(pg_world_is_active(w, A) && has(w, A, call));
    pg_world_free(w);
}

TEST(test_pg_data__only_the_variables_of_calls_that_are_long_gone_expire)
{
    struct pg_world *w = talking();
    const struct call_id gone = {call.v + 1};
    assert_int_equal(set(w, A, call), REASON_NONE);
    assert_int_equal(set(w, A, gone), REASON_NONE);
    assert_int_equal(set(w, A, (struct call_id){call.v + 2}), REASON_NONE);
    assert_true(has(w, A, gone));

    pg_world_run(w, OPC_DATA_KEEP_US / 1000 + 1);
    assert_int_equal(set(w, A, (struct call_id){call.v + 3}), REASON_NONE);
    pg_world_run(w, 100);

    assert_true(has(w, B, call) && !has(w, B, gone));
    pg_world_free(w);
}

TEST(test_pg_data__a_switch_does_not_put_off_the_expiry)
{
    struct pg_world *w = talking();
    const struct call_id gone = {call.v + 1};
    assert_int_equal(set(w, A, gone), REASON_NONE);
    assert_int_equal(set(w, A, call), REASON_NONE);
    pg_world_run(w, OPC_DATA_KEEP_US / 2000);

    pg_world_kill(w, A);
    pg_world_run(w, OPC_DATA_KEEP_US / 2000 + 1000);
    assert_int_equal(set(w, B, (struct call_id){call.v + 2}), REASON_NONE);

    assert_true(has(w, B, call) && !has(w, B, gone));
    pg_world_free(w);
}

TEST(test_pg_data__a_call_that_came_back_gets_its_full_time_again)
{
    struct pg_world *w = talking();
    const struct call_id back = {call.v + 1};
    assert_int_equal(set(w, A, back), REASON_NONE);
    assert_int_equal(set(w, A, call), REASON_NONE);
    pg_world_event(w, A, DEVICE_EVENT_CONNECTED, (struct device_id){2}, back.v, REASON_NONE);
    pg_world_run(w, OPC_DATA_KEEP_US / 1000 + 1);

    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, (struct device_id){2}, back.v, REASON_HUNG_UP);
    pg_world_run(w, OPC_DATA_KEEP_US / 2000);
    assert_int_equal(set(w, A, (struct call_id){call.v + 2}), REASON_NONE);

    assert_true(has(w, A, back));
    pg_world_free(w);
}

TEST(test_pg_data__a_full_table_drops_a_call_that_is_gone)
{
    struct pg_world *w = talking();
    pg_world_kill(w, B);

    for (uint64_t i = 0; i <= OPC_DATA_MAX; i++) {
        assert_int_equal(set(w, A, (struct call_id){call.v + i}), REASON_NONE);
    }

    assert_true(has(w, A, call) && !has(w, A, (struct call_id){call.v + 1}));
    pg_world_free(w);
}
