#include "cluster/web/live/dashboard.h"

#include "tests/unit/support/small.h"
#include "tests/unit/unit.h"

enum { PUB = 1, SUB1, SUB2, PGA, PGB, ICMA, FLEET, GUEST = PROCS_MAX + 1 };

static struct topology topology;
static int64_t now_us;
static struct dashboard *d;

static void happens(uint16_t proc, struct event e)
{
    if (e.at.us == 0) {
        e.at.us = ++now_us;
    }
    e.proc.v = proc;
    e.incarnation.v = 1;
    e.seq = d->site.procs[proc].seq + 1;
    dashboard_take(d, &e);
}

static void cut(enum event_kind kind, uint32_t id, uint16_t from, uint16_t to)
{
    now_us += 1000000;
    struct event e = {.kind = kind,
                      .at.us = now_us,
                      .peer.v = from,
                      .epoch = id,
                      .value = FAULT_PART_TARGET,
                      .value2 = FAULT_PARTITION,
                      .text = "partition"};
    happens(GUEST, e);

    e.peer.v = to;
    e.value = FAULT_PART_OTHER;
    happens(GUEST, e);
}

static int set_up(void **state)
{
    (void)state;
    small_topology(&topology);
    topology.groups[0] = (struct topology_group){"home", 2, {{SUB1}, {SUB2}}};
    d = dashboard_new(&topology);

    for (uint16_t v = PUB; v <= (uint16_t)FLEET; v++) {
        happens(v, (struct event){.kind = EVENT_PROCESS_START});
    }
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    dashboard_free(&d);
    return 0;
}

static const char *newest(void)
{
    return d->news.items[d->news.n - 1].text;
}

TEST_WITH(test_dashboard__a_cut_and_its_heal_are_one_item_each, set_up, tear_down)
{
    const uint32_t before = d->news.n;

    cut(EVENT_FAULT, 1, SUB1, PGA);
    assert_string_equal(newest(), "sub1 was cut off from pga");

    cut(EVENT_HEAL, 1, SUB1, PGA);
    assert_string_equal(newest(), "the fault at sub1 / pga was undone");
    assert_int_equal(d->news.n, before + 2);
}

TEST_WITH(test_dashboard__the_oldest_items_are_dropped, set_up, tear_down)
{
    for (uint32_t id = 1; id <= NEWS_MAX + 1; id++) {
        cut(EVENT_FAULT, id, SUB1, SUB2);
    }

    assert_int_equal(d->news.n, NEWS_MAX);
    assert_string_equal(d->news.items[0].text, "sub1 was cut off from sub2");
}

TEST_WITH(test_dashboard__phones_that_move_together_are_one_item, set_up, tear_down)
{
    for (uint32_t v = 1; v <= 7; v++) {
        happens(FLEET, (struct event){
                           .kind = EVENT_REGISTERED, .device.v = v, .peer.v = SUB2, .epoch = 2});
    }

    assert_string_equal(newest(), "7 phones moved to the backup sub2");
}

TEST_WITH(test_dashboard__phones_that_give_up_for_two_reasons_are_two_items, set_up, tear_down)
{
    struct event lost = {
        .kind = EVENT_DEVICE_LOST, .device.v = 1, .peer.v = SUB1, .reason = REASON_NO_QUORUM};
    happens(FLEET, lost);
    assert_string_equal(newest(), "1 phone gave up waiting for the lease of sub1");

    lost.device.v = 2;
    lost.reason = REASON_ORDERED;
    happens(FLEET, lost);
    assert_string_equal(newest(), "1 phone gave up a registration with sub1");
}

TEST_WITH(test_dashboard__an_agent_whom_both_sides_log_out_counts_once, set_up, tear_down)
{
    const struct event logout = {
        .kind = EVENT_AGENT_LOGOUT, .device = {1}, .value2 = LOGOUT_PHONE_LOST};

    /* The later items reuse the marks of those that were dropped. */
    for (uint32_t wave = 0; wave < 2 * NEWS_MAX; wave++) {
        now_us += 10000000;
        happens(PGA, logout);
        happens(PGB, logout);
        assert_string_equal(newest(), "1 agent got logged out when the phone left its server");
    }
}
