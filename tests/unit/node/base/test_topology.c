#include "node/base/directory.h"
#include "node/base/topology.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

static struct topology t;

static void add_proc(const char *name, enum proc_kind kind, bool publisher)
{
    struct topology_proc *p = &t.procs[t.procs_n++];
    snprintf(p->name, sizeof p->name, "%s", name);
    p->kind = kind;
    p->publisher = publisher;
}

/* Phones 1001 to 1010 are devices 1 to 10, and 5001 to 5005 are 11 to 15. Gateways are 16 and 17,
 * route points 18 and 19. Agents 7001 to 7004 have the phones 1003 to 1006; agent 8001 has 5005. */
static void make(void)
{
    topology_deinit(&t);
    memset(&t, 0, sizeof t);
    add_proc("sub1", PROC_NODE, false);
    add_proc("pub", PROC_NODE, true);
    add_proc("fleet", PROC_FLEET, false);

    t.groups_n = 2;
    t.groups[0] = (struct topology_group){.members_n = 2, .members = {{1}, {2}}};
    t.groups[1] = (struct topology_group){.members_n = 1, .members = {{2}}};
    directory_add_phones(&t, "1001", 10, (struct topology_phone){.fleet = {3}});
    directory_add_phones(&t, "5001", 5, (struct topology_phone){.group = 1, .fleet = {3}});

    directory_add_gateway(&t, (struct topology_gateway){.name = "gw1"});
    /* This name begins like that of a phone. */
    directory_add_gateway(&t, (struct topology_gateway){.name = "SEPia", .group = 1});

    for (uint32_t i = 0; i < 3; i++) {
        directory_add_skill(&t, (struct topology_skill){.number = i});
    }
    directory_add_dialled(&t, (struct topology_dialled){.number = "80001"});
    directory_add_dialled(&t, (struct topology_dialled){.number = "*900"});

    directory_add_agents(
        &t, (struct topology_agent){.id = {7001}, .phone = {3}, .skill = 1, .pair = 5000}, 4, true);
    directory_add_agents(
        &t, (struct topology_agent){.id = {8001}, .phone = {15}, .skill = 2, .pair = 6000}, 1,
        false);
}

TEST(test_topology__devices_are_phones_gateways_and_route_points)
{
    make();
    static const enum device_kind kinds[] = {DEVICE_KIND_PHONE, DEVICE_KIND_GATEWAY,
                                             DEVICE_KIND_ROUTE_POINT};
    static const uint32_t last[] = {15, 17, 19};
    struct device_info info;

    assert_int_equal(topology_devices(&t), 19);
    for (uint32_t v = 1, k = 0; v <= 19; v++) {
        if (v > last[k]) {
            k++;
        }
        assert_true(topology_device(&t, (struct device_id){v}, &info));
        assert_int_equal(info.kind, kinds[k]);
    }

    assert_false(topology_device(&t, (struct device_id){0}, &info));
    assert_false(topology_device(&t, (struct device_id){20}, &info));
    assert_false(topology_device(&t, (struct device_id){UINT32_MAX}, &info));
}

TEST(test_topology__every_device_is_found_by_its_name_and_number)
{
    make();
    for (uint32_t v = 1; v <= topology_devices(&t); v++) {
        struct device_info info;
        assert_true(topology_device(&t, (struct device_id){v}, &info));
        assert_int_equal(topology_device_named(&t, info.name).v, v);
        if (info.kind != DEVICE_KIND_GATEWAY) {
            assert_int_equal(topology_number(&t, info.number).v, v);
        }
    }

    assert_int_equal(topology_gateway(&t, 1).v, 17);
    assert_int_equal(topology_route_point(&t, 1).v, 19);
}

TEST(test_topology__a_device_has_the_name_number_and_group_of_its_range)
{
    make();
    struct device_info info;

    assert_true(topology_device(&t, (struct device_id){12}, &info));
    assert_string_equal(info.name, "SEP000000000012");
    assert_string_equal(info.number, "5002");
    assert_int_equal(info.group, 1);
    assert_int_equal(info.fleet.v, 3);

    assert_true(topology_device(&t, (struct device_id){17}, &info));
    assert_int_equal(info.index, 1);
    assert_int_equal(info.group, 1);
    assert_string_equal(info.number, "");

    assert_true(topology_device(&t, (struct device_id){18}, &info));
    assert_string_equal(info.name, "RP80001");
    assert_int_equal(info.fleet.v, 0);
}

TEST(test_topology__unknown_names_and_numbers_are_not_found)
{
    make();
    static const char *const names[] = {"",
                                        "SEP",
                                        "SEP000000000000",
                                        "SEP000000000016",
                                        "SEP12x",
                                        "SEP-1",
                                        "SEP+5",
                                        "SEP 5",
                                        "sep1",
                                        "gw",
                                        "gw11",
                                        "RP",
                                        "RP1001",
                                        "RP8000",
                                        "SEP99999999999999999999999"};
    static const char *const numbers[] = {"",
                                          "1000",
                                          "1011",
                                          "5006",
                                          "0",
                                          "01001",
                                          "1001 ",
                                          "-1001",
                                          "+1001",
                                          "1001x",
                                          "80002",
                                          "99999999999999999999999",
                                          "18446744073709551616"};

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        assert_int_equal(topology_device_named(&t, names[i]).v, 0);
    }
    for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
        assert_int_equal(topology_number(&t, numbers[i]).v, 0);
    }
}

TEST(test_topology__agents_are_found_by_index_id_and_phone)
{
    make();
    struct agent_info info, same;

    assert_int_equal(topology_agents_total(&t), 5);
    for (uint32_t nth = 0; nth < 5; nth++) {
        assert_true(topology_agent(&t, nth, &info));
        assert_true(topology_agent_by_id(&t, info.id, &same));
        assert_int_equal(same.device.v, info.device.v);
        assert_true(topology_agent_by_device(&t, info.device, &same));
        assert_int_equal(same.id.v, info.id.v);
    }

    assert_false(topology_agent(&t, 5, &info));
    assert_false(topology_agent_by_id(&t, (struct agent_id){7000}, &info));
    assert_false(topology_agent_by_id(&t, (struct agent_id){7005}, &info));
    assert_false(topology_agent_by_device(&t, (struct device_id){1}, &info));
    assert_false(topology_agent_by_device(&t, (struct device_id){16}, &info));
    assert_false(topology_agent_by_device(&t, (struct device_id){0}, &info));
}

TEST(test_topology__agents_get_skills_in_rotation_or_all_the_same_one)
{
    make();
    static const uint32_t skills[] = {1, 2, 0, 1, 2};
    for (uint32_t nth = 0; nth < 5; nth++) {
        struct agent_info info;
        assert_true(topology_agent(&t, nth, &info));
        assert_int_equal(info.skill, skills[nth]);
        assert_int_equal(info.pair, nth < 4 ? 5000 : 6000);
    }
}

TEST(test_topology__processes_have_numbers_names_and_ranks)
{
    make();
    for (uint16_t v = 1; v <= 3; v++) {
        struct proc_id id = {v};
        assert_int_equal(topology_proc_named(&t, topology_name(&t, id)).v, v);
        assert_ptr_equal(topology_proc_of(&t, id), &t.procs[v - 1]);
    }

    assert_int_equal(topology_proc_named(&t, "sub").v, 0);
    assert_null(topology_proc_of(&t, (struct proc_id){0}));
    assert_null(topology_proc_of(&t, (struct proc_id){4}));
    assert_string_equal(topology_name(&t, (struct proc_id){0}), "none");
    assert_string_equal(topology_name(&t, (struct proc_id){PROCS_MAX + 7}), "guest");

    assert_int_equal(topology_publisher(&t).v, 2);
    assert_int_equal(topology_rank(&t, 0, (struct proc_id){1}), 0);
    assert_int_equal(topology_rank(&t, 0, (struct proc_id){2}), 1);
    assert_int_equal(topology_rank(&t, 1, (struct proc_id){1}), GROUP_MEMBERS_MAX);

    t.procs[1].publisher = false;
    assert_int_equal(topology_publisher(&t).v, 0);
}

TEST(test_topology__profiles_are_known_by_name_and_complete)
{
    static const char *const names[] = {"lab", "srnd", "slow"};
    struct topology_timers timers;

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        memset(&timers, 0, sizeof timers);
        assert_int_equal(topology_profile(names[i], &timers), ERR_OK);
        assert_string_equal(timers.profile, names[i]);
        assert_true(timers.phone_keepalive.us > 0 && timers.phone_misses > 0);
        assert_true(timers.lease_grant.us > timers.lease_renew.us);
        assert_true(timers.node_down_after.us > timers.lease_grant.us);
        assert_true(timers.raft_election.us > timers.raft_heartbeat.us);
        assert_true(timers.point_monitors_per_s > 0 && timers.phone_monitors_per_s > 0 &&
                    timers.registrations_per_s > 0);
        /* An offer to another node must time out before its route request does. */
        assert_true(timers.mesh_heartbeat.us * (timers.mesh_misses + 1) < timers.route_timeout.us);
    }

    struct topology_timers before = timers;
    assert_int_equal(topology_profile("fast", &timers), ERR_UNKNOWN);
    assert_int_equal(topology_profile("", &timers), ERR_UNKNOWN);
    assert_memory_equal(&before, &timers, sizeof timers);
}

TEST(test_topology__an_empty_topology_has_no_devices_agents_or_processes)
{
    topology_deinit(&t);
    memset(&t, 0, sizeof t);
    struct device_info device;
    struct agent_info agent;

    assert_int_equal(topology_devices(&t), 0);
    assert_int_equal(topology_agents_total(&t), 0);
    assert_false(topology_device(&t, (struct device_id){1}, &device));
    assert_false(topology_agent(&t, 0, &agent));
    assert_int_equal(topology_number(&t, "1001").v, 0);
    assert_int_equal(topology_device_named(&t, "SEP000000000001").v, 0);
    assert_int_equal(topology_proc_named(&t, "pub").v, 0);
}
