#include "cluster/judge/figures/dropped_calls.h"

#include "node/config/topology_file.h"
#include "tests/unit/unit.h"

enum { SUB1 = 2, SUB2, FLEET = 7 };

static struct topology topology;
static struct site_state site;
static struct dropped_calls dropped;
static struct device_id trunk, gateway, softphone;
static int64_t now_us;

static void happens(uint16_t proc, struct event e)
{
    e.at.us = ++now_us;
    e.proc.v = proc;
    e.incarnation.v = 1;
    site_state_take(&site, &e);
    dropped_calls_take(&dropped, &site, &e);
}

static void service(uint16_t node, enum event_kind kind)
{
    happens(node, (struct event){.kind = kind, .text = "callmanager"});
}

static int set_up(void **)
{
    assert_int_equal(topology_file_load("deploy/topologies/sip.yaml", stderr, &topology), ERR_OK);
    site_state_init(&site, &topology);

    /* No supplied site has a SIP trunk, so one SIP phone stands in for it. */
    softphone.v = topology.phones_n;
    trunk.v = topology.phones_n - 1;
    gateway.v = topology.phones_n + 1;
    site.devices[trunk.v].kind = SITE_GATEWAYS;

    for (uint16_t node = SUB1; node <= (uint16_t)SUB2; node++) {
        happens(node, (struct event){.kind = EVENT_PROCESS_START});
        service(node, EVENT_SERVICE_START);
    }
    return 0;
}

static int tear_down(void **)
{
    dropped_calls_deinit(&dropped);
    site_state_deinit(&site);
    return 0;
}

static void dials(uint16_t node, struct device_id device, uint64_t call)
{
    happens(node, (struct event){.kind = EVENT_CALL_BEGIN, .device = device, .call.v = call});
}

static void talks(uint16_t node, struct device_id device, uint64_t call)
{
    dials(node, device, call);
    happens(node, (struct event){.kind = EVENT_CALL_STATE,
                                 .device = device,
                                 .call.v = call,
                                 .value = LEG_CONNECTED});
}

static void ends(uint16_t witness, struct device_id device, uint64_t call, enum reason reason)
{
    happens(witness, (struct event){.kind = EVENT_CALL_END,
                                    .device = device,
                                    .call.v = call,
                                    .reason = reason,
                                    .value = 1000});
}

static void assert_dropped(uint64_t sip_legs, uint64_t callers)
{
    assert_int_equal(dropped.sip_legs, sip_legs);
    assert_int_equal(dropped_calls_callers(&dropped), callers);
}

TEST_WITH(test_dropped_calls__a_dead_node_drops_only_its_unanswered_legs, set_up, tear_down)
{
    dials(SUB1, trunk, 1);
    dials(SUB1, softphone, 2);
    talks(SUB1, trunk, 3);
    dials(SUB2, trunk, 4);
    dials(SUB1, trunk, 5);
    ends(SUB1, trunk, 5, REASON_ABANDONED);
    assert_dropped(0, 0);

    service(SUB1, EVENT_SERVICE_CRASH);
    assert_dropped(2, 1);
}

TEST_WITH(test_dropped_calls__a_leg_counts_once, set_up, tear_down)
{
    dials(SUB1, trunk, 1);
    service(SUB1, EVENT_SERVICE_STOP);
    ends(SUB1, trunk, 1, REASON_DROPPED_IN_SETUP);

    service(SUB1, EVENT_SERVICE_START);
    dials(SUB1, trunk, 2);
    ends(SUB1, trunk, 2, REASON_DROPPED_IN_SETUP);
    service(SUB1, EVENT_SERVICE_CRASH);
    assert_dropped(2, 2);
}

TEST_WITH(test_dropped_calls__a_talk_at_a_dead_node_is_dropped_if_its_other_party_was, set_up,
          tear_down)
{
    talks(SUB1, trunk, 1);
    talks(SUB2, softphone, 1);
    service(SUB1, EVENT_SERVICE_CRASH);
    assert_dropped(0, 0);

    ends(SUB2, softphone, 1, REASON_DROPPED_IN_SETUP);
    assert_dropped(2, 1);
}

TEST_WITH(test_dropped_calls__a_ringing_leg_that_moved_to_another_call_ends_with_it, set_up,
          tear_down)
{
    dials(SUB1, softphone, 1);
    ends(SUB1, softphone, 2, REASON_HUNG_UP);

    service(SUB1, EVENT_SERVICE_CRASH);
    assert_dropped(0, 0);
}

TEST_WITH(test_dropped_calls__callers_of_simulated_and_real_trunks_add_up_unless_kept, set_up,
          tear_down)
{
    dials(SUB1, trunk, 1);
    service(SUB1, EVENT_SERVICE_CRASH);
    ends(FLEET, gateway, 2, REASON_DROPPED_IN_SETUP);
    ends(FLEET, gateway, 3, REASON_DROPPED_IN_SETUP);
    happens(FLEET, (struct event){.kind = EVENT_CALLER_KEPT,
                                  .device = gateway,
                                  .reason = REASON_DROPPED_IN_SETUP});

    assert_dropped(1, 2);
    assert_int_equal(dropped.fleet_legs, 2);
}

TEST_WITH(test_dropped_calls__only_drops_since_the_start_count, set_up, tear_down)
{
    dials(SUB1, trunk, 1);
    dials(SUB2, trunk, 2);
    dropped.from_us = now_us + 2;

    service(SUB1, EVENT_SERVICE_CRASH);
    service(SUB2, EVENT_SERVICE_CRASH);
    assert_dropped(1, 1);
}
