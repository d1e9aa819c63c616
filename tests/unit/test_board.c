#include "cluster/live/board.h"

#include "tests/unit/small.h"
#include "tests/unit/unit.h"

enum { PUB = 1, SUB1, SUB2, PGA, PGB, ICMA, FLEET };

static struct topology topology;
static struct board *b;
static int64_t now_us;

static void happens(uint16_t proc, struct event e)
{
    e.at.us = e.at.us != 0 ? e.at.us : ++now_us;
    e.proc.v = proc;
    e.incarnation.v = 1;
    e.seq = b->procs[proc].seq + 1;
    board_take(b, &e);
}

static int set_up(void **state)
{
    (void)state;
    small_topology(&topology);
    topology.groups[0] = (struct topology_group){"home", 2, {{SUB1}, {SUB2}}};
    b = board_new(&topology);
    for (uint16_t v = PUB; v <= (uint16_t)FLEET; v++) {
        happens(v, (struct event){.kind = EVENT_PROCESS_START});
    }
    return 0;
}

static void cut(enum event_kind kind, uint16_t from, uint16_t to)
{
    struct event e = {.kind = kind,
                      .at.us = now_us += 1000000,
                      .peer.v = from,
                      .value = FAULT_TOLD_TARGET,
                      .value2 = FAULT_PARTITION,
                      .text = "partition"};
    happens(PROCS_MAX + 1, e);
    e.peer.v = to;
    e.value = FAULT_TOLD_OTHER;
    happens(PROCS_MAX + 1, e);
}

static const char *newest(void)
{
    return b->news.items[b->news.n - 1].text;
}

static void test_board__of_two_cuts_at_one_node_the_healed_one_ends(void **state)
{
    (void)state;
    cut(EVENT_FAULT, SUB1, SUB2);
    cut(EVENT_FAULT, SUB1, PGA);
    assert_string_equal(newest(), "sub1 was cut off from pga");
    cut(EVENT_HEAL, SUB1, PGA);
    assert_int_equal(b->faults_n, 1);
    assert_int_equal(b->faults[0].parts[1], 1 << SUB2);
}

static void test_board__too_many_faults_are_owned_up_to(void **state)
{
    (void)state;
    for (int i = 0; i <= BOARD_FAULTS_MAX; i++) {
        assert_int_equal(b->faults_more, 0);
        cut(EVENT_FAULT, SUB1, SUB2);
    }
    assert_true(b->faults_more > 0);
    assert_int_equal(b->news.n, NEWS_MAX);
}

static void test_board__a_crash_that_is_told_after_the_restart_kills_nothing(void **state)
{
    (void)state;
    struct event crash = {
        .kind = EVENT_FAULT, .at.us = ++now_us, .peer.v = ICMA, .value2 = FAULT_CRASH};
    happens(ICMA, (struct event){.kind = EVENT_PROCESS_START});
    happens(PROCS_MAX + 1, crash);
    assert_int_equal(b->procs[ICMA].standing, BOARD_UP);
    crash.at.us = 0;
    happens(PROCS_MAX + 1, crash);
    assert_int_equal(b->procs[ICMA].standing, BOARD_DOWN);
}

static void test_board__a_start_that_arrives_after_the_crash_revives_nothing(void **state)
{
    (void)state;
    const struct event start = {.kind = EVENT_PROCESS_START, .at.us = ++now_us};
    happens(PROCS_MAX + 1,
            (struct event){.kind = EVENT_FAULT, .peer.v = ICMA, .value2 = FAULT_CRASH});

    happens(ICMA, start);
    assert_int_equal(b->procs[ICMA].standing, BOARD_DOWN);

    happens(ICMA, (struct event){.kind = EVENT_PROCESS_START});
    assert_int_equal(b->procs[ICMA].standing, BOARD_UP);
}

static void test_board__phones_that_move_are_one_item_and_end_with_their_fleet(void **state)
{
    (void)state;
    for (uint32_t v = 1; v <= 7; v++) {
        happens(FLEET, (struct event){
                           .kind = EVENT_REGISTERED, .device.v = v, .peer.v = SUB2, .epoch = 2});
    }
    assert_string_equal(newest(), "7 phones moved to the backup sub2");
    assert_int_equal(b->procs[SUB2].phones, 7);
    happens(FLEET, (struct event){.kind = EVENT_PROCESS_STOP});
    assert_int_equal(b->procs[SUB2].phones, 0);
}

static int tear_down(void **state)
{
    (void)state;
    free(b);
    return 0;
}

#define BOARD_TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

static const struct CMUnitTest tests[] = {
    BOARD_TEST(test_board__of_two_cuts_at_one_node_the_healed_one_ends),
    BOARD_TEST(test_board__too_many_faults_are_owned_up_to),
    BOARD_TEST(test_board__a_crash_that_is_told_after_the_restart_kills_nothing),
    BOARD_TEST(test_board__a_start_that_arrives_after_the_crash_revives_nothing),
    BOARD_TEST(test_board__phones_that_move_are_one_item_and_end_with_their_fleet),
};

UNIT_MAIN(tests);
