#include "cluster/study/impact/loss_links.h"

#include "cluster/study/impact/branches.h"
#include "node/config/topology_file.h"
#include "tests/unit/unit.h"

#include <stdlib.h>
#include <string.h>

#define TEXT_MAX 4096

static const char site[] =
    "name: site\n"
    "nodes:\n"
    "  - {name: e, role: publisher, host: 1, services: [callmanager, ctimanager], place: East}\n"
    "  - {name: w, role: subscriber, host: 2, services: [callmanager, ctimanager], place: West}\n"
    "peripheral_gateways:\n"
    "  - {name: pga, side: A, host: 3, pair: 5000, ctimanager: e, place: East}\n"
    "  - {name: pgb, side: B, host: 4, pair: 5000, ctimanager: w, place: West}\n"
    "controllers: [{name: icma, side: A, host: 5, place: East},\n"
    "              {name: icmb, side: B, host: 6, place: West}]\n"
    "fleets: [{name: city, host: 7, place: City}, {name: town, host: 8, place: Town}]\n"
    "groups: [{name: ab, members: [e, w]}]\n"
    "phones: [{first: 1001, count: 2, group: ab}, {first: 2001, count: 3, group: ab, fleet: "
    "town}]\n";

static struct topology t;
static struct loss_list losses;
static uint32_t left_out;

static void load(const char *more)
{
    char text[TEXT_MAX];
    snprintf(text, sizeof text, "%s%s", site, more);
    assert_int_equal(topology_file_parse("site.yaml", text, stderr, &t), ERR_OK);

    left_out = branches_separate(&t);
    free(losses.at);
    losses = loss_list(&t, false);
}

static struct loss *find(const char *id)
{
    for (struct loss *l = losses.at; l < losses.at + losses.n; l++) {
        if (strcmp(l->id, id) == 0) {
            return l;
        }
    }
    return NULL;
}

/* Whether one of the cuts that make the loss lies between the two processes. */
static bool cuts_between(const char *id, enum cut_net net, struct proc_id a, struct proc_id b)
{
    struct cut cuts[LINKS_CUTS_MAX];
    assert_non_null(find(id));
    const uint32_t n = loss_cuts(find(id), &t, cuts);

    uint32_t found = 0;
    for (const struct cut *c = cuts; c < cuts + n; c++) {
        found += c->net == net && proc_set_has(c->from, a) && proc_set_has(c->to, b);
        found += c->net == net && proc_set_has(c->from, b) && proc_set_has(c->to, a);
    }
    assert_true(found <= 1);
    return found == 1;
}

static bool parts(const char *id, const char *a, const char *b)
{
    return cuts_between(id, CUT_VISIBLE, topology_proc_named(&t, a), topology_proc_named(&t, b));
}

static bool unpairs(const char *id, const char *a, const char *b)
{
    return cuts_between(id, CUT_PRIVATE, topology_proc_named(&t, a), topology_proc_named(&t, b));
}

static struct proc_id fleet_of(const char *number)
{
    return t.phones[topology_number(&t, number).v - 1].fleet;
}

TEST(test_links__each_network_between_data_centres_is_lost_alone)
{
    load("");

    assert_true(parts("visible:East", "e", "w") && parts("visible:East", "pgb", "icma"));
    assert_false(parts("visible:East", "city", "e") || parts("visible:East", "city", "w"));
    assert_false(unpairs("visible:East", "pga", "pgb"));

    assert_true(unpairs("private:East", "pga", "pgb") && unpairs("private:East", "icma", "icmb"));
    assert_false(parts("private:East", "pga", "pgb"));

    assert_false(find("visible:East")->alias);
    assert_true(find("visible:West")->alias);
    assert_string_equal(find("visible:West")->same_as, "visible:East");
    assert_null(find("visible:City"));
}

TEST(test_links__a_longer_way_is_no_backup)
{
    load("branches: [{name: City, links: [East, West]}, {name: Town, links: [East, West]}]\n"
         "links: [{name: dc, between: [East, West]}]\n");

    assert_true(parts("link:City-East", "city", "e"));
    assert_false(parts("link:City-East", "city", "w") || parts("link:City-East", "city", "town"));
    assert_false(parts("link:City-East", "e", "w") || parts("link:City-East", "town", "e"));

    assert_true(parts("link:dc", "e", "w") && unpairs("link:dc", "pga", "pgb"));
    assert_false(parts("link:dc", "city", "e") || parts("link:dc", "city", "w"));
}

TEST(test_links__desktops_reach_a_pg_side_through_the_other_data_centre)
{
    load("branches: [{name: City, links: [East, West]}, {name: Town, links: [West]}]\n"
         "links: [{name: dc, between: [East, West]}]\n");

    assert_false(parts("link:City-East", "city", "pga"));
    assert_true(parts("link:dc", "town", "pga"));
}

TEST(test_links__a_data_centre_forwards_for_its_branches)
{
    load("branches: [{name: City, links: [East]}, {name: Town, links: [West]}]\n"
         "links: [{name: dc, between: [East, West], carries: visible}]\n");

    assert_true(parts("link:dc", "city", "w") && parts("link:dc", "city", "town"));
    assert_false(parts("link:dc", "city", "e") || unpairs("link:dc", "pga", "pgb"));
}

TEST(test_links__a_lost_data_centre_takes_the_ways_through_it)
{
    load("branches: [{name: City, links: [East, West]}, {name: Town, links: [East]}]\n");

    static const char *const ids[] = {"place:East", "wan:East", "visible:East", "visible:West"};
    for (size_t i = 0; i < sizeof ids / sizeof ids[0]; i++) {
        assert_true(parts(ids[i], "town", "w") && parts(ids[i], "town", "pgb"));
        assert_false(parts(ids[i], "city", "w"));
    }

    assert_true(parts("place:East", "town", "city"));
    assert_false(parts("visible:East", "town", "e") || parts("visible:East", "town", "city"));
    assert_int_equal(find("place:West")->beyond | find("wan:West")->beyond, 0);
}

TEST(test_links__a_parallel_link_is_a_backup)
{
    load("links: [{name: a, between: [East, West]}, {name: b, between: [West, East], carries: "
         "visible}]\n");

    assert_int_equal(find("link:a")->parted, 0);
    assert_true(unpairs("link:a", "icma", "icmb"));
    assert_int_equal(find("link:b")->parted | find("link:b")->unpaired, 0);
    assert_false(find("link:b")->alias || find("visible:East")->alias);
}

TEST(test_links__a_cable_is_listed_once_under_the_name_of_its_link)
{
    load("links: [{name: dsl, between: [Town, West]}, {name: fibre, between: [East, West], "
         "carries: private}]\n");

    assert_true(parts("link:dsl", "town", "e") && parts("link:dsl", "town", "city"));
    assert_false(find("link:dsl")->alias);
    assert_int_equal(find("link:dsl")->phones, 3);

    static const char *const same[][2] = {
        {"wan:Town", "link:dsl"}, {"private:East", "link:fibre"}, {"private:West", "link:fibre"}};
    for (size_t i = 0; i < sizeof same / sizeof same[0]; i++) {
        assert_true(find(same[i][0])->alias);
        assert_string_equal(find(same[i][0])->same_as, same[i][1]);
    }
}

TEST(test_links__one_branch_stands_for_its_twins_and_takes_their_names)
{
    load("branches:\n"
         "  - {name: shop, count: 80, first: 5000, phones: 5, group: ab, links: [East, West]}\n"
         "  - {name: safe, first: 6000, phones: 5, group: ab, links: [East, West], srst: true}\n"
         "  - {name: big, first: 7000, phones: 6, group: ab, links: [East, West]}\n");

    assert_int_equal(left_out, 0);
    assert_int_equal(find("wan:shop1")->twins, 79);
    assert_int_equal(find("link:shop1-West")->twins, 79);
    assert_int_equal(find("wan:safe")->twins + find("wan:big")->twins, 0);
    assert_null(find("wan:shop2"));

    assert_false(loss_links_rename(find("wan:shop1"), &t, "wan:shop81"));
    assert_false(loss_links_rename(find("link:shop1-West"), &t, "link:shop9-East"));
    assert_true(loss_links_rename(find("link:shop1-East"), &t, "link:shop9-East"));
    assert_true(loss_links_rename(find("wan:shop1"), &t, "wan:shop9"));
    assert_string_equal(find("wan:shop9")->title, "both links to shop9 (one of 80 equal branches)");
}

TEST(test_links__twins_without_a_fleet_of_their_own_keep_their_links)
{
    load("branches:\n"
         "  - {name: east, count: 3, first: 5000, phones: 5, group: ab, links: [East]}\n"
         "  - {name: west, count: 3, first: 6000, phones: 5, group: ab, links: [West]}\n"
         "links: [{name: dc, between: [East, West]}]\n");
    const struct proc_id e = topology_proc_named(&t, "e");

    assert_false(cuts_between("link:dc", CUT_VISIBLE, fleet_of("5014"), e));
    assert_true(cuts_between("link:dc", CUT_VISIBLE, fleet_of("6014"), e));
    assert_false(cuts_between("link:west1-West", CUT_VISIBLE, fleet_of("6014"), e));

    const uint32_t procs = t.procs_n;
    assert_int_equal(branches_separate(&t), 0);
    assert_int_equal(t.procs_n, procs);
}
