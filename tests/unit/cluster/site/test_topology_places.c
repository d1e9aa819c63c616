#include "node/config/topology_file.h"

#include "cluster/site/topology_text.h"
#include "node/base/directory.h"
#include "tests/unit/support/same_topology.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TEXT_MAX 8192

static const char site[] =
    "name: site\n"
    "nodes:\n"
    "  - {name: pub, role: publisher, host: 1, services: [callmanager], place: East}\n"
    "  - {name: sub, role: subscriber, host: 2, services: [callmanager], place: West}\n"
    "fleets: [{name: floor, host: 6}, {name: town, host: 7, place: Town}]\n"
    "groups: [{name: ab, members: [pub, sub]}]\n"
    "phones: [{first: 1001, count: 2, group: ab}, {first: 2001, count: 2, group: ab, fleet: "
    "town}]\n";

static const char shops[] =
    "profile: srnd\n"
    "branches:\n"
    "  - {name: shop, count: 80, first: 5000, phones: 25, channels: 4, group: ab, srst: true,\n"
    "     links: [East, West]}\n"
    "  - {name: Town, srst: true, srst_delay: 20s, connection_monitor: 5m}\n"
    "links: [{name: dc, between: [East, West], carries: private}]\n";

static struct topology t, other;
static char errors[TEXT_MAX];

static enum err load(const char *more)
{
    char text[TEXT_MAX];
    snprintf(text, sizeof text, "%s%s", site, more);
    memset(errors, 0, sizeof errors);

    FILE *complaints = fmemopen(errors, sizeof errors - 1, "w");
    const enum err err = topology_file_parse("site.yaml", text, complaints, &t);
    fclose(complaints);
    return err;
}

static uint16_t router_of(const struct topology *of, const char *number)
{
    return topology_srst_place(of, topology_number(of, number));
}

TEST(test_topology_places__a_count_makes_branches_with_devices_and_links)
{
    assert_int_equal(load(shops), ERR_OK);

    assert_int_equal(t.phones_n, 4 + 80 * 25);
    assert_int_equal(t.gateways_n, 80);
    assert_int_equal(t.links_n, 2 * 80 + 1);
    assert_string_equal(t.gateways[79].name, "shop80-gw");
    assert_string_equal(t.links[159].name, "shop80-West");
    assert_int_equal(t.links[160].carries, WAN_PRIVATE);

    assert_int_equal(router_of(&t, "5024"), directory_find_place(&t, "shop1"));
    assert_int_equal(router_of(&t, "5025"), directory_find_place(&t, "shop2"));
    assert_int_equal(router_of(&t, "6999"), directory_find_place(&t, "shop80"));
    assert_int_equal(router_of(&t, "2001"), directory_find_place(&t, "Town"));
    assert_int_equal(router_of(&t, "1001"), 0);
}

TEST(test_topology_places__the_timers_of_a_router_apply_to_srnd_alone)
{
    assert_int_equal(load(shops), ERR_OK);
    const struct topology_srst_times usual = topology_srst_times(&t, router_of(&t, "5000"));
    const struct topology_srst_times own = topology_srst_times(&t, router_of(&t, "2001"));

    assert_int_equal(duration_to_ms(usual.delay), 10000);
    assert_int_equal(duration_to_ms(usual.monitor), 120000);
    assert_int_equal(duration_to_ms(own.delay), 20000);
    assert_int_equal(duration_to_ms(own.monitor), 300000);
    assert_true(t.timers.live_bound.us > own.monitor.us + t.timers.fallback_watch.us);

    assert_int_equal(load(strchr(shops, '\n') + 1), ERR_OK);
    assert_int_equal(topology_srst_longest(&t).monitor.us, t.timers.fallback_watch.us);
}

TEST(test_topology_places__routers_and_links_survive_a_copy_and_a_round_trip)
{
    struct topology copy;
    assert_int_equal(load(shops), ERR_OK);
    directory_copy(&t, &copy);

    char *text = topology_text_of(&copy);
    assert_int_equal(topology_file_parse("again.yaml", text, stderr, &other), ERR_OK);
    other.hash = t.hash;

    same_topology(&t, &other);
    assert_int_equal(duration_to_ms(topology_srst_longest(&other).delay), 20000);
    assert_int_equal(duration_to_ms(topology_srst_longest(&other).monitor), 300000);
    topology_deinit(&copy);
    free(text);
}

TEST(test_topology_places__a_wrong_entry_is_refused_with_its_reason)
{
    static const char *const wrong[][2] = {
        {"links: [{name: a, between: [East, Wset]}]", "did you mean 'West'"},
        {"links: [{name: a, between: [East, east]}]", "nothing stands in a place 'east'"},
        {"links: [{name: a, between: [East, East]}]", "begins and ends in one place"},
        {"links: [{name: a, between: [East]}]", "between"},
        {"links: [{name: a, between: [East, Town], carries: private}]", "have a private network"},
        {"links: [{name: a, between: [East, West]}, {name: a, between: [East, Town]}]",
         "two links are named 'a'"},
        {"branches: [{name: b, first: 7, phones: 1, group: ab, links: [Town]}]", "neither end"},
        {"branches: [{name: Twon, srst: true}]", "did you mean 'Town'"},
        {"branches: [{name: b, count: 0, first: 7, phones: 1, group: ab}]", "count 0"},
        {"branches: [{name: b, phones: 5, group: ab}]", "need `first`"},
        {"branches: [{name: b, first: 7, phones: 5}]", "need a CallManager group"},
        {"branches: [{name: Town, group: ab}]", "adds no devices"},
        {"branches: [{name: b, count: 2, first: 990, phones: 10, group: ab}]",
         "1001 is the number"},
        {"branches: [{name: b, count: 999, first: 100000, phones: 1, group: ab}]", "at most 1000"},
        {"branches: [{name: b, first: 9000, phones: 4294967295, group: ab}]", "at most 50000"},
        {"branches: [{name: Town, connection_monitor: 9s}]", "add `srst: true`"},
        {"branches: [{name: Town, srst: true, srst_delay: 0s}]", "from 1s to 86400s"},
        {"branches: [{name: Town, srst: true}, {name: Town, srst: true}]", "router already"},
    };

    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        if (load(wrong[i][0]) != ERR_INVALID || strstr(errors, wrong[i][1]) == NULL) {
            fail_msg("%s: expected '%s' in: %s", wrong[i][0], wrong[i][1], errors);
        }
    }
}
