#include "cluster/web/live/dashboard.h"

#include "tests/unit/support/small.h"
#include "tests/unit/unit.h"

#include <stdio.h>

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

static int set_up(void **)
{
    small_topology(&topology);
    topology.groups[0] = (struct topology_group){"home", 2, {{SUB1}, {SUB2}}};
    d = dashboard_new(&topology);

    for (uint16_t v = PUB; v <= (uint16_t)FLEET; v++) {
        happens(v, (struct event){.kind = EVENT_PROCESS_START});
    }
    return 0;
}

static int tear_down(void **)
{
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

static void logs_forward(enum event_kind kind, int64_t request, const char *text, uint32_t index)
{
    struct event e = {.kind = kind, .value = request, .epoch = index};
    snprintf(e.text, sizeof e.text, "%s", text);
    happens(SUB1, e);
}

static void writes(const char *text, uint32_t index)
{
    logs_forward(EVENT_FORWARD_ASKED, 1000 + index, text, 0);
    logs_forward(EVENT_FORWARD_ANSWERED, 1000 + index, text, index);
}

/* Answer the last read. Returns what the page says that it missed, or "fresh". */
static const char *answers_read(int64_t request, uint32_t index)
{
    static char missed[NUMBER_LEN];
    logs_forward(EVENT_FORWARD_READ_ANSWERED, request, "1001=", index);

    json_t *view = raft_view_json(&d->raft, &d->site);
    const json_t *rows = json_object_get(view, "requests");
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i);
        const bool stale = json_is_true(json_object_get(row, "stale"));
        if (strcmp(json_string_value(json_object_get(row, "kind")), "write") != 0) {
            snprintf(missed, sizeof missed, "%s",
                     stale ? json_string_value(json_object_get(row, "missed")) : "fresh");
        }
    }
    json_decref(view);
    return missed;
}

static const char *reads(int64_t request, uint32_t index)
{
    logs_forward(EVENT_FORWARD_READ_ASKED, request, "1001", 0);
    return answers_read(request, index);
}

TEST_WITH(test_dashboard__a_read_is_stale_long_after_the_write_has_left_the_list, set_up, tear_down)
{
    writes("1001=21", 5);
    writes("1001=22", 7);
    writes("1002=9", 8);

    for (int64_t request = 1; request <= RAFT_VIEW_REQUESTS + 1; request++) {
        assert_string_equal(reads(request, 6), "22");
    }
    assert_string_equal(reads(9, 7), "fresh");
    assert_int_equal(d->raft.highest_value, 22);
}

TEST_WITH(test_dashboard__a_read_may_miss_a_write_that_it_overlaps, set_up, tear_down)
{
    logs_forward(EVENT_FORWARD_READ_ASKED, 1, "1001", 0);
    writes("1001=21", 5);
    assert_string_equal(answers_read(1, 4), "fresh");
}

TEST_WITH(test_dashboard__a_read_can_miss_a_write_of_the_workload_among_many_keys, set_up,
          tear_down)
{
    for (uint32_t index = 1; index <= 2 * STALENESS_NEWEST_MAX; index++) {
        char text[NUMBER_LEN];
        snprintf(text, sizeof text, "%u=7", index);
        writes(text, index);
    }

    logs_forward(EVENT_WRITE_ANSWERED, 1, "1001", 100);
    writes("1=8", 101);
    assert_string_equal(reads(1, 99), "");
    assert_string_equal(reads(2, 100), "fresh");
}
