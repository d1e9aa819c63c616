#include "cluster/judge/status/cluster_status.h"

#include "node/base/directory.h"
#include "node/config/topology_file.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

static struct topology topology;
static struct cluster_status cluster_status;
static struct cluster_status_homes homes;
static char why[CLUSTER_STATUS_WHY_LEN];

static struct cluster_status_proc *proc(const char *name)
{
    return &cluster_status.procs[topology_proc_named(&topology, name).v - 1];
}

/* Set up a healthy cluster status of the small topology. */
static int healthy_cluster(void **)
{
    memset(&cluster_status, 0, sizeof cluster_status);
    memset(&homes, 0, sizeof homes);
    assert_int_equal(topology_file_load("deploy/topologies/small.yaml", stderr, &topology), ERR_OK);

    for (uint32_t i = 0; i < topology.procs_n; i++) {
        cluster_status.procs[i].state = CLUSTER_STATUS_UP;
        cluster_status.procs[i].node.callmanager = topology.procs[i].callmanager;
        cluster_status.procs[i].node.ctimanager = topology.procs[i].ctimanager;
        cluster_status.procs[i].node.lease = true;
        cluster_status.procs[i].pg.provider_up = true;
        cluster_status.procs[i].pg.controller_up = true;
    }

    cluster_status.members = members_first(&topology);
    cluster_status.leader = topology_proc_named(&topology, "sub1");
    proc("pga")->pg.active = true;
    proc("pga")->pg.monitors = proc("pga")->pg.monitors_wanted = 24;
    cluster_status.agents_logged_in = 20;
    homes.total = homes.registered = homes.at_home = 64;
    return 0;
}

static bool healthy(void)
{
    return cluster_status_healthy(&cluster_status, &topology, &homes, why);
}

TEST_WITH(test_cluster_status__a_cluster_without_faults_is_healthy, healthy_cluster, NULL)
{
    assert_true(healthy());
    assert_string_equal(why, "");
}

TEST_WITH(test_cluster_status__a_dead_node_is_named, healthy_cluster, NULL)
{
    proc("sub2")->state = CLUSTER_STATUS_DOWN;
    assert_false(healthy());
    assert_string_equal(why, "sub2 is down");
}

TEST_WITH(test_cluster_status__a_cluster_is_healthy_without_its_recorder, healthy_cluster, NULL)
{
    proc("recorder")->state = CLUSTER_STATUS_DOWN;
    assert_true(healthy());
}

TEST_WITH(test_cluster_status__a_crashed_service_is_named, healthy_cluster, NULL)
{
    proc("sub1")->node.callmanager = false;
    assert_false(healthy());
    assert_string_equal(why, "the CallManager of sub1 is down");
}

TEST_WITH(test_cluster_status__every_process_that_is_not_up_is_named, healthy_cluster, NULL)
{
    proc("sub2")->state = CLUSTER_STATUS_HUNG;
    proc("icma")->state = CLUSTER_STATUS_DOWN;
    proc("recorder")->state = CLUSTER_STATUS_DOWN;
    assert_false(healthy());
    assert_string_equal(why, "sub2 is hung, icma is down");
}

static void kill_pair(const char *side_a, const char *side_b)
{
    proc(side_a)->state = proc(side_b)->state = CLUSTER_STATUS_DOWN;
    assert_false(healthy());
}

TEST(test_cluster_status__of_several_pg_pairs_those_without_an_active_side_are_named)
{
    assert_int_equal(topology_file_load("deploy/topologies/cvp.yaml", stderr, &topology), ERR_OK);
    for (uint32_t i = 0; i < topology.procs_n; i++) {
        cluster_status.procs[i].state = CLUSTER_STATUS_UP;
        cluster_status.procs[i].pg.active = topology.procs[i].side == SIDE_A;
    }

    kill_pair("pg2a", "pg2b");
    assert_string_equal(why, "pg2a is down, pg2b is down; no side of PG pair 5001 is active");

    kill_pair("vrua", "vrub");
    assert_string_equal(strchr(why, ';'), "; no side of PG pair 5001 or 5002 is active");

    kill_pair("pg1a", "pg1b");
    assert_string_equal(strchr(why, ';'), "; no PG side is active, so no caller reaches an agent");
}

TEST_WITH(test_cluster_status__no_leader_is_not_healthy, healthy_cluster, NULL)
{
    cluster_status.leader.v = 0;
    assert_false(healthy());
    assert_string_equal(why, "there is no Raft leader");
}

TEST_WITH(test_cluster_status__two_standby_sides_are_not_healthy, healthy_cluster, NULL)
{
    proc("pga")->pg.active = false;
    assert_false(healthy());
    assert_string_equal(why, "no side of PG pair 5000 is active");
}

TEST_WITH(test_cluster_status__missing_monitors_are_not_healthy, healthy_cluster, NULL)
{
    proc("pga")->pg.monitors = 23;
    assert_false(healthy());
    assert_string_equal(why, "pga has 23 of 24 monitors");
}

TEST_WITH(test_cluster_status__only_devices_in_a_call_may_be_on_a_backup_node, healthy_cluster,
          NULL)
{
    homes.at_home = 60;
    assert_false(healthy());
    assert_string_equal(why, "4 idle phones and gateways of 64 are not registered at home");
    homes.away_busy = 4;
    assert_true(healthy());
}

TEST_WITH(test_cluster_status__a_gateway_that_is_off_is_not_said_to_be_elsewhere, healthy_cluster,
          NULL)
{
    homes.registered = homes.at_home = 63;
    homes.unregistered = 1;
    assert_false(healthy());
    assert_string_equal(why, "1 idle phone or gateway of 64 is not registered at home");
}

TEST_WITH(test_cluster_status__agents_must_be_logged_in, healthy_cluster, NULL)
{
    cluster_status.agents_logged_in = 19;
    assert_false(healthy());
    assert_string_equal(why, "19 of 20 agents are logged in");
}

TEST_WITH(test_cluster_status__sip_phones_and_their_agents_may_be_absent, healthy_cluster, NULL)
{
    static struct msg_op_device rows[64];
    const struct device_id absent = topology.agents[0].phone;
    const struct device_id elsewhere = topology.agents[1].phone;
    directory_make_sip(&topology, absent, "absent");
    directory_make_sip(&topology, elsewhere, "elsewhere");
    cluster_status.agents_logged_in -= 2;

    const uint32_t n = topology_devices(&topology) - topology.dialled_n;
    assert_true(n <= sizeof rows / sizeof rows[0]);
    for (struct device_id id = {1}; id.v <= n; id.v++) {
        struct device_info info;
        assert_true(topology_device(&topology, id, &info));
        rows[id.v - 1] = (struct msg_op_device){
            .device = id,
            .state = DEVICE_STATE_REGISTERED,
            .node = topology.groups[info.group].members[device_id_eq(id, elsewhere) ? 1 : 0]};
    }
    rows[absent.v - 1] = (struct msg_op_device){.device = absent};

    cluster_status_count_homes(&cluster_status, &topology, rows, n, 1, NULL, &homes);
    assert_true(healthy());
    assert_int_equal(homes.sip, 2);
    assert_int_equal(homes.sip_registered, 1);

    rows[n - 1].state = DEVICE_STATE_IN_CALL;
    cluster_status_count_homes(&cluster_status, &topology, rows, n, 1, NULL, &homes);
    assert_false(healthy());
}

TEST_WITH(test_cluster_status__under_the_setting_manual_a_device_needs_only_a_server,
          healthy_cluster, NULL)
{
    struct msg_op_device rows[64];
    for (uint32_t v = 1; v <= 64; v++) {
        rows[v - 1] = (struct msg_op_device){.device = {v},
                                             .state = DEVICE_STATE_REGISTERED,
                                             .node = topology_proc_named(&topology, "sub2")};
    }
    const uint32_t n = topology_devices(&topology) - topology.dialled_n;
    assert_true(n <= 64);

    proc("sub1")->node.raft = RAFT_STATE_LEADER;
    cluster_status_total(&topology, &cluster_status);
    cluster_status_count_homes(&cluster_status, &topology, rows, n, 1, NULL, &homes);
    assert_false(healthy());

    snprintf(proc("sub1")->node.fallback, sizeof proc("sub1")->node.fallback, "manual");
    cluster_status_total(&topology, &cluster_status);
    assert_true(healthy());

    rows[0].state = DEVICE_STATE_UNREGISTERED;
    cluster_status_count_homes(&cluster_status, &topology, rows, n, 1, NULL, &homes);
    assert_false(healthy());
}

TEST_WITH(test_cluster_status__a_leader_of_an_earlier_era_is_named, healthy_cluster, NULL)
{
    proc("sub1")->node.raft = RAFT_STATE_LEADER;
    proc("sub1")->node.applied = 14;
    proc("sub2")->node.applied = 15;
    assert_true(healthy());

    proc("sub2")->node.applied = 2000003;
    assert_false(healthy());
    assert_non_null(strstr(why, "sub1 leads members from before a recovery"));
}
