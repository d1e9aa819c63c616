#include "cluster/study/impact/branches.h"

#include "node/base/directory.h"
#include "tests/unit/support/small.h"
#include "tests/unit/unit.h"

#include <stdio.h>

#define FLEET 7

static struct topology t;

/* The small site: its ten phones, their fleet and sub1 stand in Main, and sub2 in East. */
static void make(void)
{
    small_topology(&t);
    snprintf(t.procs[1].place, NAME_LEN, "Main");
    snprintf(t.procs[2].place, NAME_LEN, "East");
    snprintf(t.procs[FLEET - 1].place, NAME_LEN, "Main");
}

/* Returns the first of the new phones. */
static struct device_id add_phones(const char *place, uint32_t count)
{
    char first[NUMBER_LEN];
    const struct device_id id = {t.phones_n + 1};
    snprintf(first, sizeof first, "%u", 2000 + id.v);
    directory_add_phones(
        &t, first, count,
        (struct topology_phone){.fleet = {FLEET}, .place = directory_place(&t, place)});
    return id;
}

/* Branch N has N + 1 phones. */
static void add_branches(uint32_t n)
{
    for (uint32_t i = 1; i <= n; i++) {
        char place[NAME_LEN];
        snprintf(place, sizeof place, "Branch %u", i);
        (void)add_phones(place, i + 1);
    }
}

static const char *fleet_place(struct device_id phone)
{
    return topology_proc_of(&t, t.phones[phone.v - 1].fleet)->place;
}

TEST(test_branches__a_site_without_places_of_devices_stays_as_it_is)
{
    make();

    assert_int_equal(branches_separate(&t), 0);

    assert_int_equal(t.procs_n, 8);
    assert_int_equal(t.phones[0].fleet.v, FLEET);
}

TEST(test_branches__each_place_gets_one_fleet)
{
    make();
    const struct device_id home = add_phones("Main", 1);
    const struct device_id leeds = add_phones("Leeds", 2);
    const struct device_id east = add_phones("East", 1);

    assert_int_equal(branches_separate(&t), 0);
    assert_int_equal(branches_separate(&t), 0);

    assert_int_equal(t.procs_n, 10);
    assert_int_equal(t.phones[home.v - 1].fleet.v, FLEET);
    assert_string_equal(fleet_place(leeds), "Leeds");
    assert_string_equal(fleet_place(east), "East");
}

TEST(test_branches__the_smallest_of_many_branches_share_a_fleet_without_a_place)
{
    make();
    const struct device_id east = add_phones("East", 1);
    const struct device_id smallest = {t.phones_n + 1};
    add_branches(80);

    assert_int_equal(branches_separate(&t), 80 - BRANCHES_MAX);

    assert_string_equal(fleet_place(east), "East");
    assert_string_equal(fleet_place(smallest), "");
    assert_string_equal(fleet_place((struct device_id){t.phones_n}), "Branch 80");
}

TEST(test_branches__a_small_branch_with_a_whole_skill_group_is_simulated)
{
    make();
    const struct device_id desk = add_phones("Help desk", 1);
    add_branches(80);
    directory_add_skill(&t, (struct topology_skill){0});
    directory_add_agents(&t, (struct topology_agent){.id = {1}, .phone = desk}, 1, false);

    (void)branches_separate(&t);

    assert_string_equal(fleet_place(desk), "Help desk");
}
