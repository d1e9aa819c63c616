#include "cluster/judge/figures/site_state.h"

#include "cluster/judge/figures/routing_pause.h"
#include "cluster/judge/figures/site_outage.h"
#include "cluster/judge/figures/site_procs.h"
#include "cluster/judge/figures/site_service.h"
#include "node/base/directory.h"
#include "tests/unit/support/small.h"
#include "tests/unit/unit.h"

enum { PUB = 1, SUB1, SUB2, PGA, PGB, ICMA, FLEET, GUEST = PROCS_MAX + 1 };

static struct topology topology;
static int64_t now_us;
static struct site_state s;
static struct routing_pause routing;
static int64_t paused_us; /* the sum of the routing pauses that have ended */

static void happens(uint16_t proc, struct event e)
{
    if (e.at.us == 0) {
        e.at.us = ++now_us;
    }
    e.proc.v = proc;
    e.incarnation.v = 1;
    e.seq = s.procs[proc].seq + 1;
    site_state_take(&s, &e);

    const struct routing_span ended = routing_pause_take(&routing, &s, &e);
    paused_us += ended.until_us - ended.from_us;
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

static void start_node(uint16_t node)
{
    happens(node, (struct event){.kind = EVENT_PROCESS_START});
    happens(node, (struct event){.kind = EVENT_SERVICE_START, .text = "callmanager"});
    happens(node, (struct event){.kind = EVENT_SERVICE_START, .text = "ctimanager"});
    happens(node, (struct event){.kind = EVENT_LEASE_GOT});
}

static void register_phone(uint32_t device, uint16_t node, uint32_t epoch)
{
    happens(FLEET,
            (struct event){
                .kind = EVENT_REGISTERED, .device.v = device, .peer.v = node, .epoch = epoch});
}

static void set_agent(uint16_t side, enum agent_state to)
{
    happens(side, (struct event){
                      .kind = EVENT_AGENT_STATE, .device.v = 1, .value2 = to, .text = "50003"});
}

static void start_site(void)
{
    routing = (struct routing_pause){0};
    site_state_init(&s, &topology);

    for (uint16_t v = PUB; v <= (uint16_t)SUB2; v++) {
        start_node(v);
    }
    for (uint16_t v = PGA; v <= (uint16_t)FLEET; v++) {
        happens(v, (struct event){.kind = EVENT_PROCESS_START});
    }
    for (uint32_t v = 1; v <= 10; v++) {
        register_phone(v, SUB1, 1);
    }

    happens(PGA, (struct event){.kind = EVENT_PROVIDER_UP});
    happens(PGB, (struct event){.kind = EVENT_PROVIDER_UP});
    happens(PGA, (struct event){.kind = EVENT_PG_ACTIVE});
    set_agent(PGA, AGENT_STATE_READY);
}

/* Ten phones at sub1; an agent at the first, under pga. */
static int set_up(void **)
{
    small_topology(&topology);
    directory_add_agents(
        &topology, (struct topology_agent){.id = {5001}, .phone = {1}, .pair = 5000}, 1, false);
    start_site();
    return 0;
}

static int tear_down(void **)
{
    site_state_deinit(&s);
    return 0;
}

TEST_WITH(test_site_state__a_server_that_is_not_whole_is_impaired_unless_it_is_in_charge, set_up,
          tear_down)
{
    happens(SUB2, (struct event){.kind = EVENT_ABSTAINS, .value = 1});
    assert_int_equal(s.procs[SUB2].status, SITE_IMPAIRED);
    assert_string_equal(site_procs_why(&s, (struct proc_id){SUB2}), "no vote yet");
    assert_string_equal(site_procs_why(&s, (struct proc_id){PGB}), "no controller");
    assert_int_equal(s.procs[PGA].status, SITE_ACTIVE);

    happens(SUB2, (struct event){.kind = EVENT_ABSTAINS, .value = 0});
    happens(PGB, (struct event){.kind = EVENT_LINK_UP, .peer.v = ICMA});
    assert_int_equal(s.procs[SUB2].status, SITE_FOLLOWER);
    assert_int_equal(s.procs[PGB].status, SITE_STANDBY);
}

TEST_WITH(test_site_state__a_heal_ends_the_cut_with_its_id, set_up, tear_down)
{
    cut(EVENT_FAULT, 7, SUB1, SUB2);
    cut(EVENT_FAULT, 8, SUB1, SUB2);
    cut(EVENT_HEAL, 8, SUB1, SUB2);

    assert_int_equal(s.faults_n, 1);
    assert_int_equal(s.faults[0].id, 7);
}

static void own_phone(uint16_t node, uint32_t epoch)
{
    happens(PUB, (struct event){.kind = EVENT_OWNER_CHANGED,
                                .device.v = 2,
                                .peer.v = node,
                                .epoch = epoch,
                                .value2 = DEVICE_STATE_REGISTERED});
}

TEST_WITH(test_site_state__a_sip_phone_follows_the_registry_and_is_never_out, set_up, tear_down)
{
    site_state_deinit(&s);
    directory_make_sip(&topology, (struct device_id){2}, "desk");
    site_state_init(&s, &topology);
    start_node(SUB1);
    start_node(SUB2);
    const uint32_t others = topology.phones_n - 1;
    assert_int_equal(s.absent[SITE_PHONES], 1);
    assert_int_equal(s.out[SITE_PHONES], others);

    own_phone(SUB1, 1);
    assert_int_equal(s.procs[SUB1].phones_served, 1);
    assert_int_equal(s.absent[SITE_PHONES], 0);

    happens(SUB1, (struct event){.kind = EVENT_SERVICE_CRASH, .text = "callmanager"});
    own_phone(SUB1, 1); /* another node logs the old change late */
    assert_int_equal(s.absent[SITE_PHONES], 1);
    assert_int_equal(s.out[SITE_PHONES], others);

    own_phone(SUB2, 2);
    assert_int_equal(s.procs[SUB2].phones_served, 1);
    assert_int_equal(s.away, others + topology.gateways_n);
}

TEST_WITH(test_site_state__without_ids_a_heal_ends_the_cut_with_its_parts, set_up, tear_down)
{
    cut(EVENT_FAULT, 0, SUB1, SUB2);
    cut(EVENT_FAULT, 0, SUB1, PGA);
    cut(EVENT_HEAL, 0, SUB1, PGA);

    assert_int_equal(s.faults_n, 1);
    assert_int_equal(s.faults[0].parts[1], 1 << SUB2);
}

TEST_WITH(test_site_state__faults_beyond_the_limit_are_counted, set_up, tear_down)
{
    for (uint32_t id = 1; id <= SITE_FAULTS_MAX + 1; id++) {
        assert_int_equal(s.faults_more, 0);
        cut(EVENT_FAULT, id, SUB1, SUB2);
    }

    assert_true(s.faults_more > 0);
}

TEST_WITH(test_site_state__a_crash_event_that_arrives_after_the_restart_kills_nothing, set_up,
          tear_down)
{
    struct event crash = {
        .kind = EVENT_FAULT, .at.us = ++now_us, .peer.v = ICMA, .value2 = FAULT_CRASH};
    happens(ICMA, (struct event){.kind = EVENT_PROCESS_START});

    happens(GUEST, crash);
    assert_int_equal(s.procs[ICMA].status, SITE_UP);

    crash.at.us = 0;
    happens(GUEST, crash);
    assert_int_equal(s.procs[ICMA].status, SITE_DOWN);
}

TEST_WITH(test_site_state__a_start_event_that_arrives_after_the_crash_revives_nothing, set_up,
          tear_down)
{
    const struct event start = {.kind = EVENT_PROCESS_START, .at.us = ++now_us};
    happens(GUEST, (struct event){.kind = EVENT_FAULT, .peer.v = ICMA, .value2 = FAULT_CRASH});

    happens(ICMA, start);
    assert_int_equal(s.procs[ICMA].status, SITE_DOWN);

    happens(ICMA, (struct event){.kind = EVENT_PROCESS_START});
    assert_int_equal(s.procs[ICMA].status, SITE_UP);
}

TEST_WITH(test_site_state__phones_end_with_their_fleet, set_up, tear_down)
{
    assert_int_equal(s.procs[SUB1].phones, 10);
    assert_int_equal(s.procs[SUB1].phones_served, 10);

    happens(FLEET, (struct event){.kind = EVENT_PROCESS_STOP});

    assert_int_equal(s.procs[SUB1].phones, 0);
    assert_int_equal(s.procs[SUB1].phones_served, 0);
    assert_int_equal(s.changed_n, 10);
}

TEST_WITH(test_site_state__only_a_cut_between_phones_and_their_node_puts_them_out, set_up,
          tear_down)
{
    cut(EVENT_FAULT, 1, SUB1, SUB2);
    assert_int_equal(s.out[SITE_PHONES], 0);

    cut(EVENT_FAULT, 2, FLEET, SUB1);
    assert_int_equal(s.out[SITE_PHONES], 10);
    assert_int_equal(s.out[SITE_AGENTS], 1);

    cut(EVENT_HEAL, 2, FLEET, SUB1);
    assert_int_equal(s.out[SITE_PHONES], 0);
    assert_int_equal(s.out[SITE_AGENTS], 0);
}

TEST_WITH(test_site_state__a_restarted_node_serves_only_phones_that_register_again, set_up,
          tear_down)
{
    happens(GUEST, (struct event){.kind = EVENT_FAULT, .peer.v = SUB1, .value2 = FAULT_POWER});
    start_node(SUB1);
    assert_int_equal(s.out[SITE_PHONES], 10);

    register_phone(4, SUB1, 3);
    assert_int_equal(s.out[SITE_PHONES], 9);
}

TEST_WITH(test_site_state__a_phone_is_out_when_its_own_node_learns_of_a_newer_epoch, set_up,
          tear_down)
{
    const struct event taken = {.kind = EVENT_OWNER_CHANGED, .device.v = 2, .epoch = 2};

    happens(SUB2, taken);
    assert_int_equal(s.out[SITE_PHONES], 0);

    happens(SUB1, taken);
    assert_int_equal(s.out[SITE_PHONES], 1);
}

TEST_WITH(test_site_state__an_agent_gets_calls_but_is_out_until_its_desktop_opens, set_up,
          tear_down)
{
    happens(FLEET, (struct event){.kind = EVENT_DESKTOP_OPEN, .device.v = 1, .peer.v = PGA});
    assert_int_equal(s.out[SITE_AGENTS], 0);

    happens(GUEST, (struct event){.kind = EVENT_FAULT, .peer.v = PGA, .value2 = FAULT_HANG});
    happens(PGB, (struct event){.kind = EVENT_PG_ACTIVE});
    assert_true(s.devices[1].agent.routable);
    assert_int_equal(s.out[SITE_AGENTS], 1);

    happens(FLEET, (struct event){.kind = EVENT_DESKTOP_OPEN, .device.v = 1, .peer.v = PGB});
    assert_int_equal(s.out[SITE_AGENTS], 0);
}

TEST_WITH(test_site_state__a_side_that_the_desktop_does_not_use_logs_nobody_out, set_up, tear_down)
{
    set_agent(PGB, AGENT_STATE_LOGGED_OFF);
    assert_int_equal(site_service_logged_in(&s), 1);

    set_agent(PGA, AGENT_STATE_LOGGED_OFF);
    assert_int_equal(site_service_logged_in(&s), 0);
}

TEST_WITH(test_site_state__an_agent_is_logged_in_only_while_its_desktop_is_open, set_up, tear_down)
{
    happens(FLEET, (struct event){.kind = EVENT_DESKTOP_OPEN, .device.v = 1, .peer.v = PGA});
    assert_int_equal(site_service_logged_in(&s), 1);

    happens(PGA, (struct event){.kind = EVENT_PG_STANDBY});
    happens(PGB, (struct event){.kind = EVENT_PG_ACTIVE});
    assert_int_equal(site_service_logged_in(&s), 0);

    happens(FLEET, (struct event){.kind = EVENT_DESKTOP_OPEN, .device.v = 1, .peer.v = PGB});
    assert_int_equal(site_service_logged_in(&s), 1);
}

TEST_WITH(test_site_state__a_login_counts_although_its_link_seems_stalled, set_up, tear_down)
{
    happens(FLEET, (struct event){.kind = EVENT_DESKTOP_OPEN, .device.v = 1, .peer.v = PGA});
    set_agent(PGA, AGENT_STATE_LOGGED_OFF);
    cut(EVENT_FAULT, 1, FLEET, PGA);
    happens(FLEET, (struct event){.kind = EVENT_LINK_STALLED, .peer.v = PGA});
    cut(EVENT_HEAL, 1, FLEET, PGA);

    set_agent(PGA, AGENT_STATE_READY);
    happens(FLEET, (struct event){.kind = EVENT_LINK_RESUMED, .peer.v = PGA});

    assert_int_equal(site_service_logged_in(&s), 1);
}

/* The trunk's group is pub and sub2, so it can lose its nodes while the agent keeps sub1. */
static void start_with_sip_trunk(void)
{
    site_state_deinit(&s);
    topology.groups[topology.groups_n++] =
        (struct topology_group){.members_n = 2, .members = {{PUB}, {SUB2}}};
    directory_add_gateway(
        &topology, (struct topology_gateway){
                       .name = "carrier", .channels = 30, .group = 1, .sip = {0x7f000009, 5070}});
    directory_add_skill(&topology, (struct topology_skill){.name = "sales", .number = 7001});
    directory_add_dialled(&topology, (struct topology_dialled){.number = "80001", .pair = 5000});

    start_site();
    happens(PUB, (struct event){.kind = EVENT_OWNER_CHANGED,
                                .device = topology_route_point(&topology, 0),
                                .peer.v = SUB1,
                                .epoch = 1,
                                .value2 = DEVICE_STATE_REGISTERED});
}

TEST_WITH(test_site_state__a_sip_trunk_reaches_the_numbers_through_any_node_of_its_group, set_up,
          tear_down)
{
    start_with_sip_trunk();
    assert_false(site_service_is_closed(&s));

    happens(PUB, (struct event){.kind = EVENT_SERVICE_CRASH, .text = "callmanager"});
    assert_false(site_service_is_closed(&s));
    assert_int_equal(site_service_unrouted(&s), 0);

    happens(SUB2, (struct event){.kind = EVENT_SERVICE_CRASH, .text = "callmanager"});
    assert_true(site_service_is_closed(&s));
}

TEST_WITH(test_site_state__a_routing_pause_ends_when_a_sip_trunk_has_a_node_again, set_up,
          tear_down)
{
    start_with_sip_trunk();
    happens(PUB, (struct event){.kind = EVENT_SERVICE_CRASH, .text = "callmanager"});
    paused_us = 0;

    happens(SUB2, (struct event){.kind = EVENT_LEASE_LOST});
    now_us += 2000000 - 1;
    happens(SUB2, (struct event){.kind = EVENT_LEASE_GOT});

    /* A caller gets through a minute later. */
    now_us += 60000000;
    struct event leg = {.kind = EVENT_CALL_BEGIN,
                        .device = topology_gateway(&topology, 0),
                        .call.v = 7,
                        .value = CALL_DIALLED};
    happens(SUB2, leg);
    happens(PGA, (struct event){
                     .kind = EVENT_ROUTED, .device.v = 1, .call.v = 7, .value2 = ROUTE_LABEL});
    leg.device.v = 1;
    leg.value = CALL_RANG;
    happens(FLEET, leg);

    const struct routing_span open = routing_pause_open(&routing, &s, now_us + 60000000);
    assert_int_equal(s.total.reached, 1);
    assert_int_equal(paused_us, 2000000);
    assert_int_equal(open.until_us - open.from_us, 0);
}

static void queue_caller(uint32_t phone)
{
    happens(FLEET, (struct event){.kind = EVENT_CALL_BEGIN,
                                  .device.v = phone,
                                  .call.v = phone,
                                  .value = CALL_DIALLED,
                                  .text = "80001"});
    happens(ICMA, (struct event){.kind = EVENT_ROUTED, .call.v = phone, .value2 = ROUTE_QUEUED});
}

static void abandon(uint32_t phone)
{
    happens(FLEET, (struct event){.kind = EVENT_CALL_END,
                                  .device.v = phone,
                                  .call.v = phone,
                                  .reason = REASON_ABANDONED});
}

/* A minute later, no number is in service for two seconds. */
static void close_for_two_seconds(void)
{
    now_us += 60000000;
    happens(SUB1, (struct event){.kind = EVENT_LEASE_LOST});
    now_us += 2000000;
    happens(SUB1, (struct event){.kind = EVENT_LEASE_GOT});
}

static int64_t seconds_paused(void)
{
    const struct routing_span open = routing_pause_open(&routing, &s, now_us + 60000000);
    return (paused_us + open.until_us - open.from_us) / 1000000;
}

TEST_WITH(test_site_state__a_caller_who_has_left_keeps_no_pause_open, set_up, tear_down)
{
    start_with_sip_trunk();
    queue_caller(2);
    abandon(2);
    paused_us = 0;

    close_for_two_seconds();
    close_for_two_seconds();
    assert_int_equal(seconds_paused(), 4);
}

TEST_WITH(test_site_state__a_pause_lasts_until_the_last_caller_has_left, set_up, tear_down)
{
    start_with_sip_trunk();
    paused_us = 0;
    happens(SUB1, (struct event){.kind = EVENT_LEASE_LOST});
    queue_caller(2);
    queue_caller(3);
    happens(SUB1, (struct event){.kind = EVENT_LEASE_GOT});

    abandon(3);
    now_us += 30000000;
    abandon(2);
    close_for_two_seconds();
    assert_int_equal(seconds_paused(), 32);
}

TEST_WITH(test_site_state__a_sip_trunk_does_not_hide_the_loss_of_the_simulated_gateways, set_up,
          tear_down)
{
    directory_add_gateway(
        &topology, (struct topology_gateway){.name = "gw", .channels = 30, .fleet = {FLEET}});
    start_with_sip_trunk();
    assert_true(site_service_is_closed(&s));

    register_phone(topology_gateway(&topology, 0).v, SUB1, 1);
    assert_false(site_service_is_closed(&s));
}

static void assert_outage(const char *part, bool recovers)
{
    const struct site_outage outage = site_outage_of(&s);
    if (strstr(outage.text, part) == NULL) {
        fail_msg("'%s' lacks '%s'", outage.text, part);
    }
    assert_int_equal(outage.recovers, recovers);
}

static void start_without_outage(void)
{
    start_with_sip_trunk();
    happens(PUB, (struct event){.kind = EVENT_RAFT_STATE, .value = RAFT_STATE_LEADER, .value2 = 1});

    const struct site_outage none = site_outage_of(&s);
    assert_string_equal(none.text, "");
}

TEST_WITH(test_site_state__an_outage_tells_a_lost_lease_from_a_lost_quorum, set_up, tear_down)
{
    start_without_outage();

    happens(SUB1, (struct event){.kind = EVENT_LEASE_LOST});
    assert_outage("10 phones, 1 agent and all callers have no service (sub1 has no lease)", false);

    happens(PUB, (struct event){.kind = EVENT_PROCESS_STOP});
    assert_outage("(there is no Raft leader)", false);

    happens(GUEST, (struct event){.kind = EVENT_FAULT, .peer.v = SUB2, .value2 = FAULT_HANG});
    assert_outage("(no quorum: 1 of 3 nodes answers", false);
}

TEST_WITH(test_site_state__an_outage_names_what_is_out_of_reach, set_up, tear_down)
{
    start_without_outage();

    cut(EVENT_FAULT, 1, FLEET, PGA);
    assert_outage("1 agent has no service (the desktops cannot reach pga, the active PG side)",
                  false);

    cut(EVENT_FAULT, 2, PGA, ICMA);
    assert_outage("; pga cannot reach a controller)", false);

    happens(FLEET, (struct event){.kind = EVENT_DEVICE_LOST, .device.v = 2});
    assert_outage("(the devices have not yet registered with sub1", true);

    cut(EVENT_FAULT, 3, FLEET, SUB1);
    assert_outage("(the devices cannot reach sub1", false);
}

TEST_WITH(test_site_state__an_outage_without_a_pg_side_lasts_if_no_controller_can_grant, set_up,
          tear_down)
{
    start_without_outage();

    happens(PGA, (struct event){.kind = EVENT_PROCESS_STOP});
    assert_outage("1 agent and all callers have no service (no PG side is active)", true);

    happens(ICMA, (struct event){.kind = EVENT_PROCESS_STOP});
    assert_outage("(no PG side is active; no controller serves)", false);
}

TEST_WITH(test_site_state__an_outage_names_the_pg_pair_if_there_are_several, set_up, tear_down)
{
    small_proc(&topology, "pg2a", PROC_PG);
    topology.procs[topology.procs_n - 1].pair = 5001;
    start_without_outage();

    happens(PGB, (struct event){.kind = EVENT_PROVIDER_DOWN});
    happens(PGA, (struct event){.kind = EVENT_PROCESS_STOP});
    assert_outage("(no side of PG pair 5000 has a CTI Manager)", false);

    happens(PGB, (struct event){.kind = EVENT_PROCESS_STOP});
    assert_outage("(no side of PG pair 5000 is active)", false);
}

TEST_WITH(test_site_state__an_agent_who_logs_out_causes_no_outage, set_up, tear_down)
{
    start_without_outage();

    happens(PGA, (struct event){
                     .kind = EVENT_AGENT_STATE, .device.v = 1, .value2 = AGENT_STATE_LOGGED_OFF});

    const struct site_outage none = site_outage_of(&s);
    assert_true(site_service_is_closed(&s));
    assert_string_equal(none.text, "");
}
