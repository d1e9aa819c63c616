#include "node/base/fault_event.h"
#include "node/base/proc_set.h"
#include "tests/unit/unit.h"

#define NODE ((struct proc_id){1})
#define SIDE ((struct proc_id){2})

static struct topology site = {.procs_n = 2,
                               .procs = {{.kind = PROC_NODE}, {.kind = PROC_PG}},
                               .timers = {.raft_heartbeat = {30000},
                                          .lease_renew = {50000},
                                          .private_heartbeat = {100000},
                                          .mesh_heartbeat = {200000},
                                          .media_interval = {50000}}};

TEST(test_fault_event__the_reader_finds_what_the_writer_was_given)
{
    const struct {
        struct fault_event f;
        const char *text;
    } rows[] = {
        {{.kind = FAULT_PARTITION, .net = FAULT_NET_VISIBLE}, "partition"},
        {{.kind = FAULT_ONE_WAY, .net = FAULT_NET_VISIBLE, .one_way = true}, "partition one-way"},
        {{.kind = FAULT_PRIVATE, .net = FAULT_NET_PRIVATE}, "partition private"},
        {{.kind = FAULT_PRIVATE, .net = FAULT_NET_PRIVATE, .one_way = true},
         "partition one-way private"},
        {{.kind = FAULT_SLOW, .net = FAULT_NET_PRIVATE, .amounts = {1, 2, 3, 4}}, "slow"},
        {{.kind = FAULT_SERVICE_STOP, .service = SERVICE_CTIMANAGER}, "stop ctimanager"},
        {{.kind = FAULT_ENTRY, .entry = "gw1"}, "entry gw1"}};

    for (uint32_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct fault_event given = rows[i].f;
        struct event e = {.kind = EVENT_FAULT};
        given.id = i + 1;
        given.parts[i % 2] = proc_set_of(SIDE);

        fault_event_write(&given, SIDE, &e);
        const struct fault_event found = fault_event_read(&e);

        assert_string_equal(e.text, rows[i].text);
        assert_true(found.id == given.id && found.kind == given.kind && found.net == given.net);
        assert_true(found.service == given.service && found.one_way == given.one_way);
        assert_string_equal(found.entry, given.entry);
        assert_memory_equal(found.parts, given.parts, sizeof found.parts);
        assert_int_equal(found.amounts.amount, given.amounts.amount);
        assert_int_equal(found.amounts.rate_kbit, given.amounts.rate_kbit);
    }
}

static bool is_harmless(enum fault_kind kind, enum fault_net net, struct fault_amounts amounts,
                        struct proc_id at)
{
    const struct fault_event f = {.kind = kind, .net = net, .amounts = amounts};
    return fault_event_is_harmless(&site, &f, at);
}

TEST(test_fault_event__only_a_short_delay_without_loss_or_limit_is_harmless)
{
    const struct {
        struct fault_amounts amounts;
        bool harmless;
    } rows[] = {{{.amount = 1000}, true},
                {{.amount = 1000, .jitter_us = 1000}, true},
                {{.amount = 1000, .jitter_us = 1001}, false},
                {{.amount = 2001}, false},
                {{.amount = 1000, .loss_ppm = 10}, false},
                {{.amount = 1000, .rate_kbit = 1000}, false}};

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        assert_int_equal(is_harmless(FAULT_SLOW, FAULT_NET_VISIBLE, rows[i].amounts, NODE),
                         rows[i].harmless);
    }
    assert_true(is_harmless(FAULT_DISK_SLOW, FAULT_NET_NONE, rows[0].amounts, NODE));
    assert_false(is_harmless(FAULT_STARVE_CPU, FAULT_NET_NONE, rows[0].amounts, NODE));
}

TEST(test_fault_event__a_millisecond_is_not_harmless_beside_a_short_timer)
{
    site.timers.raft_heartbeat.us = 6000;
    const bool harmless =
        is_harmless(FAULT_SLOW, FAULT_NET_VISIBLE, (struct fault_amounts){.amount = 1000}, NODE);
    site.timers.raft_heartbeat.us = 30000;

    assert_false(harmless);
}

TEST(test_fault_event__a_delay_that_an_older_release_did_not_record_is_not_harmless)
{
    assert_false(is_harmless(FAULT_SLOW, FAULT_NET_NONE, (struct fault_amounts){0}, NODE));
    assert_false(is_harmless(FAULT_DISK_SLOW, FAULT_NET_NONE, (struct fault_amounts){0}, NODE));
}

TEST(test_fault_event__the_private_network_harms_only_the_sides_of_a_pair)
{
    assert_true(is_harmless(FAULT_PRIVATE, FAULT_NET_PRIVATE, (struct fault_amounts){0}, NODE));
    assert_false(is_harmless(FAULT_PRIVATE, FAULT_NET_PRIVATE, (struct fault_amounts){0}, SIDE));
}
