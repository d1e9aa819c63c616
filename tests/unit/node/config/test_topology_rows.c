#include "node/config/topology_file.h"

#include "node/base/ingress.h"
#include "node/base/memory.h"
#include "node/base/timer_keys.h"
#include "tests/unit/support/same_topology.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define ERRORS_MAX 8192
#define HEADING    "kind,name,number,group,place,fleet,channels,agent,skill,pair\n"

static const char servers[] =
    "name: site\n"
    "nodes:\n"
    "  - {name: cm-pub.example.com, role: publisher, host: 1, services: []}\n"
    "  - {name: cm-tftp.example.com, role: subscriber, host: 2, services: [tftp]}\n"
    "  - {name: 10.1.2.3, role: subscriber, host: 3, services: [callmanager, ctimanager]}\n"
    "peripheral_gateways: [{name: pga, side: A, host: 4, pair: 5000, ctimanager: 10.1.2.3}]\n"
    "controllers: [{name: icma, side: A, host: 5}]\n"
    "fleets: [{name: floor, host: 6, place: Main}]\n"
    "groups: [{name: east, members: [10.1.2.3]}]\n"
    "skills: [{name: sales, number: 1}]\n";

static const char table[] =
    HEADING "phone,SEP0C1167A0B1C2,+442079460001,east,Leeds,,,77,sales,5000\n"
            "gateway,trunk 1,,east,\"York, north\",,3000,,,\n"
            "phone,CSFdesk,0800123,east,,floor,,,,\n"
            "route_point,Sales_RP,8XXX,east,,,,,sales,5000\n";

static struct topology topology, other;
static struct topology_change change;
static char errors[ERRORS_MAX];
static char *effective;

static int set_up(void **)
{
    change = (struct topology_change){0};
    return 0;
}

static void write_file(const char *path, const char *first, const char *second)
{
    FILE *f = fopen(path, "w");
    assert_non_null(f);
    fputs(first, f);
    fputs(second, f);
    assert_int_equal(fclose(f), 0);
}

/* Load `servers` and `more`, with `csv` as rows.csv beside them. */
static enum err load(const char *more, const char *csv, struct topology *ret)
{
    char folder[] = "/tmp/test_topology_rows.XXXXXX";
    char yaml[sizeof folder + 16];
    char rows[sizeof folder + 16];
    assert_non_null(mkdtemp(folder));
    snprintf(yaml, sizeof yaml, "%s/site.yaml", folder);
    snprintf(rows, sizeof rows, "%s/rows.csv", folder);
    write_file(yaml, servers, more);
    write_file(rows, csv, "");

    size_t length = 0;
    free(effective);
    effective = NULL;
    memset(errors, 0, sizeof errors);
    FILE *complaints = fmemopen(errors, sizeof errors - 1, "w");
    const enum err err = topology_file_prepare(yaml, &change, complaints, ret, &effective, &length);
    fclose(complaints);
    if (err == ERR_OK) {
        effective = memory_more(effective, length + 1, 1);
        effective[length] = '\0';
    }

    unlink(yaml);
    unlink(rows);
    rmdir(folder);
    return err;
}

static void expect_error(const char *more, const char *csv, const char *want)
{
    if (load(more, csv, &topology) != ERR_INVALID || strstr(errors, want) == NULL) {
        fail_msg("expected \"%s\", got \"%s\"", want, errors);
    }
}

static const char *name_of(const struct topology *t, const char *number)
{
    return topology_device_name(t, topology_number(t, number));
}

/* A table with `n` rows, in each of which every `@` stands for the row's number. */
static char *rows_of(const char *pattern, uint32_t n)
{
    char *text = NULL;
    size_t length = 0;
    FILE *f = open_memstream(&text, &length);
    fputs(HEADING, f);
    for (uint32_t row = 1; row <= n; row++) {
        for (const char *p = pattern; *p != '\0'; p++) {
            if (*p == '@') {
                fprintf(f, "%u", row);
            } else {
                fputc(*p, f);
            }
        }
    }
    assert_int_equal(fclose(f), 0);
    return text;
}

TEST_WITH(test_topology_rows__a_server_may_have_a_full_name_or_an_address_and_no_services, set_up,
          NULL)
{
    assert_int_equal(load("", "", &topology), ERR_OK);

    assert_int_equal(topology_proc_named(&topology, "cm-pub.example.com").v, 1);
    assert_false(topology.procs[0].callmanager || topology.procs[0].ctimanager);
    assert_false(topology.procs[1].callmanager || topology.procs[1].ctimanager);
    assert_int_equal(topology_rank(&topology, 0, topology_proc_named(&topology, "10.1.2.3")), 0);
}

TEST_WITH(test_topology_rows__a_range_keeps_a_plus_and_leading_zeros, set_up, NULL)
{
    assert_int_equal(load("phones:\n"
                          "  - {first: +442079460099, count: 2, group: east, fleet: floor}\n"
                          "  - {first: 0099, count: 2, group: east, fleet: floor, name: desk9}\n"
                          "agents: [{first: 1, count: 2, phone: 0099, skill: sales, pair: 5000}]\n",
                          "", &topology),
                     ERR_OK);

    struct agent_info agent;
    assert_string_equal(name_of(&topology, "+442079460100"), "SEP000000000002");
    assert_string_equal(name_of(&topology, "0100"), "desk10");
    assert_int_equal(topology_number(&topology, "100").v, 0);
    assert_true(topology_agent_by_id(&topology, (struct agent_id){2}, &agent));
    assert_string_equal(agent.number, "0100");
}

TEST_WITH(test_topology_rows__a_table_beside_the_file_lists_devices_and_agents, set_up, NULL)
{
    struct device_info info;
    struct agent_info agent;
    assert_int_equal(load("devices: rows.csv\n", table, &topology), ERR_OK);

    assert_int_equal(topology_devices(&topology), 4);
    assert_string_equal(name_of(&topology, "8XXX"), "Sales_RP");
    assert_true(topology_agent_by_id(&topology, (struct agent_id){77}, &agent));
    assert_string_equal(agent.number, "+442079460001");

    assert_true(topology_device(&topology, topology_device_named(&topology, "trunk 1"), &info));
    assert_string_equal(topology_place(&topology, &info), "York, north");
    assert_int_equal(topology.gateways[info.index].channels, 3000);

    assert_true(topology_device(&topology, topology_device_named(&topology, "csfDESK"), &info));
    assert_string_equal(topology_place(&topology, &info), "Main");
}

TEST_WITH(test_topology_rows__the_effective_file_needs_no_table_beside_it, set_up, NULL)
{
    assert_int_equal(load("devices: rows.csv\n", table, &topology), ERR_OK);

    assert_int_equal(topology_file_parse("/nowhere/a.yaml", effective, stderr, &other), ERR_OK);
    same_topology(&other, &topology);
}

TEST_WITH(test_topology_rows__a_table_from_a_spreadsheet_gives_the_same_topology, set_up, NULL)
{
    static const char saved[] = "\xef\xbb\xbfOur phones;;\r\n"
                                "Owner;Number;Kind;Group;Name\r\n"
                                "a secret;=\"0800123\";phone;east;CSFdesk\r\n";
    assert_int_equal(load("devices: rows.csv\n", HEADING "phone,CSFdesk,0800123,east\n", &other),
                     ERR_OK);

    assert_int_equal(load("devices: rows.csv\n", saved, &topology), ERR_OK);

    same_topology(&other, &topology);
    assert_null(strstr(effective, "secret"));
}

TEST_WITH(test_topology_rows__a_wrong_row_is_reported_with_file_and_line, set_up, NULL)
{
    static const char *const cases[][2] = {
        {HEADING "phone,a,1,eats\n", "rows.csv:2: there is no group 'eats'\n      | did you mean"},
        {HEADING "phone,a,1,east\n\nphone,b,1,east\n", "rows.csv:4: 1 is the number of a phone"},
        {HEADING "phone,a,1,east\nphone,A,2,east\n", "rows.csv:3: two phones are named 'A'"},
        {HEADING "phone,a,4.42079E+11,east\n", "rows.csv:2: a spreadsheet has rounded"},
        {HEADING "phone,,1,east\n", "rows.csv:2: this phone has no name"},
        {HEADING "phone,a,1,east,main\n", "the place 'main' is also written 'Main'"},
        {HEADING "phone,a,1,east,,,,7,sales,5001\n", "there is no Peripheral Gateway pair 5001"},
        {HEADING "gateway,a,,east\n", "rows.csv:2: channels '' is not a whole number"},
        {HEADING "fax,a,1,east\n", "rows.csv:2: kind 'fax' is not one of"},
        {"name,number\na,1\n", "kind"}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        expect_error("devices: rows.csv\n", cases[i][0], cases[i][1]);
    }
    expect_error("devices: other.csv\n", "", "other.csv: No such file");
    expect_error("devices: .\n", "", "it is not a plain file");
}

TEST_WITH(test_topology_rows__each_table_takes_its_limit_and_no_more, set_up, NULL)
{
    static const struct {
        const char *row;
        uint32_t limit;
        const char *error;
    } cases[] = {
        {"phone,p@,@,east\n", PHONES_MAX, "50001 phones or more, there can be at most 50000"},
        {"phone,p@,@,east,,,,@,sales,5000\n", AGENTS_MAX, "8001 agents"},
        {"gateway,g@,,east,,,30\n", GATEWAYS_MAX, "2101 gateways"},
        {"route_point,,@,east,,,,,sales,5000\n", DIALLED_MAX, "4001 dialled numbers"},
        {"phone,p@,@,east,Branch @\n", PLACES_MAX - 1, "1001 places"}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char *fits = rows_of(cases[i].row, cases[i].limit);
        char *more = rows_of(cases[i].row, cases[i].limit + 50);
        assert_int_equal(load("devices: rows.csv\n", fits, &topology), ERR_OK);
        assert_int_equal(topology_devices(&topology), cases[i].limit);

        expect_error("devices: rows.csv\n", more, cases[i].error);
        assert_null(strstr(strstr(errors, "at most") + 1, "at most"));
        free(fits);
        free(more);
    }
}

TEST_WITH(test_topology_rows__a_phone_of_a_kept_cluster_keeps_its_name, set_up, NULL)
{
    assert_int_equal(
        load("phones: [{first: 1001, count: 4, group: east, fleet: floor}]\n", "", &other), ERR_OK);
    change.kept = &other;

    assert_int_equal(load("phones:\n"
                          "  - {first: 2001, count: 1, group: east, fleet: floor}\n"
                          "  - {first: 1003, count: 3, group: east, fleet: floor, place: Leeds}\n",
                          "", &topology),
                     ERR_OK);

    /* The names of 1001 and 1002 are not given to the new phones. */
    assert_string_equal(name_of(&topology, "1003"), "SEP000000000003");
    assert_string_equal(name_of(&topology, "1004"), "SEP000000000004");
    assert_string_equal(name_of(&topology, "2001"), "SEP000000000005");
    assert_string_equal(name_of(&topology, "1005"), "SEP000000000006");

    assert_int_equal(topology_file_parse("a.yaml", effective, stderr, &other), ERR_OK);
    same_topology(&other, &topology);
}

TEST_WITH(test_topology_rows__each_part_of_a_split_range_keeps_the_protocol, set_up, NULL)
{
    assert_int_equal(
        load("phones: [{first: 1001, count: 4, group: east, fleet: floor}]\n", "", &other), ERR_OK);
    change.kept = &other;

    assert_int_equal(
        load("phones: [{first: 1000, count: 6, group: east, fleet: floor, protocol: sip}]\n", "",
             &topology),
        ERR_OK);

    assert_int_equal(topology_file_parse("a.yaml", effective, stderr, &other), ERR_OK);
    same_topology(&other, &topology);
}

TEST_WITH(test_topology_rows__an_unchanged_file_of_a_kept_cluster_has_the_same_hash, set_up, NULL)
{
    static const char phones[] = "phones: [{first: 1001, count: 4, group: east, fleet: floor}]\n";
    assert_int_equal(load(phones, "", &other), ERR_OK);
    change.kept = &other;

    assert_int_equal(load(phones, "", &topology), ERR_OK);

    assert_int_equal(topology.hash, other.hash);
}

TEST_WITH(test_topology_rows__a_range_avoids_the_names_that_the_table_uses, set_up, NULL)
{
    assert_int_equal(
        load("phones: [{first: 1001, count: 1, group: east, fleet: floor}]\ndevices: rows.csv\n",
             HEADING "phone,SEP000000000001,2001,east\n", &topology),
        ERR_OK);

    assert_string_equal(name_of(&topology, "2001"), "SEP000000000001");
    assert_string_equal(name_of(&topology, "1001"), "SEP000000000002");
}

TEST_WITH(test_topology_rows__the_timers_of_the_site_apply_to_srnd_alone, set_up, NULL)
{
    static const char timers[] = "srnd_timers: {phone_keepalive: 120s, fallback_watch: 0s}\n";
    assert_int_equal(load(timers, "", &other), ERR_OK);
    change.profile = "srnd";
    assert_int_equal(load(timers, "", &topology), ERR_OK);

    assert_int_equal(duration_to_ms(other.timers.phone_keepalive), 1000);
    assert_int_equal(duration_to_ms(topology.timers.phone_keepalive), 120000);
    assert_int_equal(duration_to_ms(topology.timers.fallback_watch), 0);
    assert_true(topology.timers.home_bound.us > 3 * topology.timers.phone_keepalive.us);
    expect_error("srnd_timers: {phone_keepalive: 0s}\n", "", "is not a duration from 1s");
}

TEST_WITH(test_topology_rows__leases_and_bounds_grow_with_the_election_timeout, set_up, NULL)
{
    const struct topology_timers *t = &topology.timers;
    assert_int_equal(load("", "", &other), ERR_OK);
    assert_int_equal(load("raft: {election_timeout: 1500ms}\n", "", &topology), ERR_OK);

    assert_int_equal(duration_to_ms(t->raft_spread), 1500);
    assert_int_equal(duration_to_ms(t->raft_heartbeat), 30);
    assert_int_equal(duration_to_ms(t->lease_grant), 4000);
    assert_int_equal(duration_to_ms(t->node_down_after), 6000);
    assert_int_equal(t->home_bound.us - other.timers.home_bound.us, 16 * 1350000);
    assert_int_equal(t->live_bound.us - other.timers.live_bound.us, 16 * 1350000);

    assert_int_equal(load("raft: {election_timeout: 20ms}\n", "", &topology), ERR_OK);
    assert_int_equal(duration_to_ms(t->raft_heartbeat), 4);
    assert_int_equal(t->lease_grant.us, other.timers.lease_grant.us);
    assert_int_equal(t->live_bound.us, other.timers.live_bound.us);
}

TEST_WITH(test_topology_rows__every_timer_can_be_set_within_its_limits, set_up, NULL)
{
    change.profile = "srnd";
    for (enum timer_key key = 0; key < TIMER_KEYS; key++) {
        const struct timer_keys_row *row = timer_keys_row(key);
        const char *unit = row->is_time ? "ms" : "";
        const bool is_private = strncmp(row->key, "private", strlen("private")) == 0;
        char text[128];

        snprintf(text, sizeof text, "srnd_timers: {%s: %lld%s}\n", row->key,
                 (long long)(is_private ? row->least + 1 : row->most), unit);
        assert_int_equal(load(text, "", &topology), ERR_OK);
        assert_int_equal(timer_keys_get(&topology.timers, key),
                         is_private ? row->least + 1 : row->most);

        snprintf(text, sizeof text, "srnd_timers: {%s: %lld%s}\n", row->key,
                 (long long)row->most + 1, unit);
        expect_error(text, "",
                     row->is_time ? "is not a duration from" : "is not a whole number from");
    }
    expect_error("srnd_timers: {private_heartbeat: 1s}\n", "", "at least twice as long");
}

TEST_WITH(test_topology_rows__a_range_or_a_row_gives_the_protocol_of_a_phone, set_up, NULL)
{
    static const char range[] = "phones: [{first: 1001, count: 2, group: east, protocol: sip}]\n"
                                "devices: rows.csv\n";
    change.profile = "srnd";
    assert_int_equal(load(range,
                          "kind,name,number,group,protocol\nphone,a,1,east,\nphone,b,2,east,SIP\n",
                          &topology),
                     ERR_OK);
    assert_int_equal(topology.sip_timed_n, 3);
    assert_false(topology_keeps_sip_time(&topology, (struct device_id){3}));
    assert_true(topology_keeps_sip_time(&topology, (struct device_id){4}));
    assert_int_equal(duration_to_ms(topology_silence(&topology)), 152000);

    expect_error(range, "kind,name,number,group,protocol\nphone,a,1,east,h323\n",
                 "not one of sccp, sip");
    expect_error("phones: [{number: 1, group: east, protocol: sip, sip: {}}]\n", "",
                 "has timers of its own");
}

TEST_WITH(test_topology_rows__a_pg_pair_has_at_most_two_desktop_servers, set_up, NULL)
{
    expect_error("desktop_servers: [{name: f1, host: 7, pair: 5001}]\n", "",
                 "no Peripheral Gateway pair 5001");
    expect_error(
        "desktop_servers: [{name: f1, host: 7, pair: 5000}, {name: f2, host: 8, pair: 5000},\n"
        "  {name: f3, host: 9, pair: 5000}]\n",
        "", "two desktop servers already");
    expect_error("admin_servers: [{name: aw, host: 7}]\n", "", "only desktop servers use");
}

TEST_WITH(test_topology_rows__sip_devices_are_in_no_fleet_and_leave_no_secret, set_up, NULL)
{
    struct device_info info;
    change = (struct topology_change){.phones = 13, .phones_set = true};
    assert_int_equal(
        load("phones:\n"
             "  - {number: 7101, group: east, sip: {user: desk1, secret: s3cret}}\n"
             "  - {first: 7102, count: 2, group: east, sip: {}}\n"
             "  - {first: 1001, count: 2, group: east}\n"
             "gateways: [{name: cube, channels: 9, group: east, sip: {address: 127.0.0.9}}]\n",
             "", &topology),
        ERR_OK);

    assert_int_equal(topology.phones_n, 13);
    assert_int_equal(topology.sip_n, 4);
    assert_int_equal(topology_sip_phone(&topology, "desk1").v,
                     topology_number(&topology, "7101").v);
    assert_int_equal(topology_sip_phone(&topology, "7103").v, 3);
    assert_int_equal(topology_number(&topology, "1010").v, 13);
    assert_int_equal(topology.gateways[0].sip.port, SIP_PORT);
    assert_true(topology_device(&topology, (struct device_id){1}, &info));
    assert_true(info.sip && !proc_id_some(info.fleet));

    assert_null(strstr(effective, "s3cret"));
    assert_int_equal(topology_file_parse("a.yaml", effective, stderr, &other), ERR_OK);
    same_topology(&other, &topology);
}

#define CTI_SITE                                       \
    "phones: [{first: 1001, count: 3, group: east}]\n" \
    "agents: [{first: 51, count: 3, phone: 1001, skill: sales, pair: 5000}]\n"

TEST_WITH(test_topology_rows__a_cti_server_drives_agents_and_leaves_no_password, set_up, NULL)
{
    assert_int_equal(load(CTI_SITE
                          "cti_server: {password: s3cret, drives: [{first: 52, count: 1}]}\n",
                          "", &topology),
                     ERR_OK);

    assert_string_equal(topology.cti.password, "s3cret");
    assert_true(proc_id_some(topology_desktop(&topology, topology_number(&topology, "1001"))));
    assert_false(proc_id_some(topology_desktop(&topology, topology_number(&topology, "1002"))));
    assert_false(topology_driven(&topology, (struct agent_id){53}));

    assert_null(strstr(effective, "s3cret"));
    assert_int_equal(topology_file_parse("a.yaml", effective, stderr, &other), ERR_OK);
    assert_true(other.hash == topology.hash && topology_driven(&other, (struct agent_id){52}));
}

TEST_WITH(test_topology_rows__a_cti_server_with_only_a_password_stays_in_the_file, set_up, NULL)
{
    assert_int_equal(load("cti_server: {password: s3cret}\n", "", &topology), ERR_OK);

    assert_int_equal(topology_file_parse("a.yaml", effective, stderr, &other), ERR_OK);
    assert_true(other.cti.on && other.hash == topology.hash);
}

TEST_WITH(test_topology_rows__a_wrong_cti_server_is_refused, set_up, NULL)
{
    expect_error(CTI_SITE "cti_server: {drives: [{first: 52, count: 3}]}\n", "", "no agent 54");
    expect_error(CTI_SITE "cti_server: {drives: [{first: 52, count: 0}]}\n", "", "has no agent");
    expect_error("cti_server: {password: a b}\n", "", "not allowed");
}

TEST_WITH(test_topology_rows__a_wrong_sip_device_is_refused, set_up, NULL)
{
    static const char *const cases[][2] = {
        {"phones: [{group: east, sip: {}}]\n", "either `first` and `count`, or `number`"},
        {"phones: [{first: 1, group: east}]\n", "either `first` and `count`, or `number`"},
        {"phones: [{number: 1, group: east, fleet: floor, sip: {}}]\n", "lives in no fleet"},
        {"phones: [{number: 1, group: east, sip: {user: a b}}]\n", "cannot be the login"},
        {"phones: [{number: 1, group: east, sip: {secret: a;b}}]\n", "phones do not agree on"},
        {"phones: [{number: 1, group: east, sip: {}}, {number: 2, group: east, sip: {user: 1}}]\n",
         "two SIP phones log in as '1'"},
        {"gateways: [{name: a, channels: 1, group: east, sip: {address: cube}}]\n", "not an IPv4"},
        {"gateways: [{name: a, channels: 1, group: east, sip: {address: 127.0.0.9}},\n"
         "           {name: b, channels: 1, group: east, sip: {address: \"127.0.0.9:5060\"}}]\n",
         "the trunk 'a' has this address"}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        expect_error(cases[i][0], "", cases[i][1]);
    }
}

#define CUBE(name, more) "  - {name: " name ", channels: 9, group: east, " more "}\n"

TEST_WITH(test_topology_rows__gateways_may_be_trunks_and_share_cvp_servers, set_up, NULL)
{
    assert_int_equal(load("devices: rows.csv\ngateways:\n" CUBE("a", "cvp: [one, two]")
                              CUBE("b", "cvp: [two]") CUBE("c", "trunk: false"),
                          HEADING "trunk,d,,east,,,30,,,\n", &topology),
                     ERR_OK);

    assert_int_equal(topology.trunks_n, 3);
    assert_false(topology.gateways[2].trunk);
    assert_string_equal(topology.gateways[0].cvp[1], "two");
    assert_int_equal(ingress_closed_by(&topology, "one"), 0);
    assert_int_equal(ingress_closed_by(&topology, "two"), 1);
}

TEST_WITH(test_topology_rows__a_cvp_server_has_a_name_and_a_place_of_its_own, set_up, NULL)
{
    expect_error("gateways:\n" CUBE("a", "cvp: [x, x]"), "", "'x' is in this list twice");
    expect_error("gateways:\n" CUBE("a", "cvp: [a]"), "", "name of a process or a gateway");
    expect_error("gateways:\n" CUBE("a", "cvp: [pga]"), "", "name of a process or a gateway");
    expect_error("gateways:\n" CUBE("a", "cvp: [b]") CUBE("b", "trunk: true"), "",
                 "'b' is the name of a CVP server");
    expect_error("gateways:\n" CUBE("a", "cvp: [x]") CUBE("b", "place: York, cvp: [x]"), "",
                 "'x' stands behind a, which has another fleet or place");
    expect_error("gateways:\n" CUBE("a", "sip: {address: 127.0.0.9}, cvp: [x]"), "",
                 "a real SIP trunk cannot have");
    expect_error("gateways:\n" CUBE("a", "cvp: [v, w, x, y, z]"), "", "4");
}
