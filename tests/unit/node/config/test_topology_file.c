#include "node/config/topology_file.h"

#include "node/config/topology_scale.h"
#include "tests/unit/support/same_topology.h"
#include "tests/unit/unit.h"

#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define ERRORS_MAX 8192
#define DEFAULT    "deploy/topologies/default.yaml"
#define BAD        "tests/unit/node/config/topology/bad"
#define GOOD       "deploy/topologies"
#define PATH_SIZE  512

static struct topology topology;

/* Run topology_file_prepare, and capture its error messages in `errors`. */
static enum err prepare(const char *path, const struct topology_change *change, char *errors)
{
    char *text = NULL;
    size_t length = 0;
    FILE *complaints = fmemopen(errors, ERRORS_MAX, "w");
    assert_non_null(complaints);
    memset(errors, 0, ERRORS_MAX);

    enum err err = topology_file_prepare(path, change, complaints, &topology, &text, &length);
    fclose(complaints);
    free(text);
    return err;
}

TEST(test_topology_file__the_default_file_describes_the_designed_cluster)
{
    assert_int_equal(topology_file_load(DEFAULT, stderr, &topology), ERR_OK);

    assert_string_equal(topology.name, "default");
    assert_int_equal(topology.procs_n, 8);
    assert_int_equal(topology_devices(&topology), 1000 + 4 + 10);
    assert_int_equal(topology_agents_total(&topology), 100);
    assert_int_equal(topology.traffic.agent_calls_mps, 8000);
    assert_int_equal(topology.traffic.phone_calls_mps, 12000);
    assert_int_equal(topology.traffic.talk_mean.us, 5000000);
    assert_string_equal(topology.timers.profile, "lab");

    const struct topology_proc *pga =
        topology_proc_of(&topology, topology_proc_named(&topology, "pga"));
    assert_non_null(pga);
    assert_string_equal(topology_name(&topology, pga->ctimanager_node), "sub1");
    assert_int_equal(topology_rank(&topology, 0, topology_proc_named(&topology, "sub2")), 1);

    struct agent_info agent;
    assert_true(topology_agent_by_id(&topology, (struct agent_id){5012}, &agent));
    assert_string_equal(agent.number, "1012");
}

TEST(test_topology_file__every_shipped_topology_loads)
{
    DIR *dir = opendir(GOOD);
    assert_non_null(dir);
    unsigned seen = 0;

    for (struct dirent *e = readdir(dir); e != NULL; e = readdir(dir)) {
        char path[PATH_SIZE];
        if (strstr(e->d_name, ".yaml") == NULL) {
            continue;
        }
        snprintf(path, sizeof path, GOOD "/%s", e->d_name);
        assert_int_equal(topology_file_load(path, stderr, &topology), ERR_OK);
        seen++;
    }

    closedir(dir);
    assert_true(seen >= 5);
}

static void expect_complaint(const char *yaml)
{
    char path[PATH_SIZE];
    char want[PATH_SIZE] = "";
    char errors[ERRORS_MAX];
    snprintf(path, sizeof path, BAD "/%.*s.txt", (int)(strlen(yaml) - 5), yaml);
    FILE *in = fopen(path, "r");
    assert_non_null(in);
    assert_non_null(fgets(want, sizeof want, in));
    fclose(in);
    want[strcspn(want, "\n")] = '\0';

    snprintf(path, sizeof path, BAD "/%s", yaml);
    const struct topology_change none = {.name_is_folder = true};
    enum err err = prepare(path, &none, errors);
    if (err != ERR_INVALID || strstr(errors, want) == NULL) {
        fail_msg("%s: expected \"%s\", got %s:\n%s", yaml, want, err_text(err), errors);
    }

    /* The message begins with FILE:LINE:COLUMN. */
    char *end = NULL;
    assert_int_equal(strncmp(errors, path, strlen(path)), 0);
    unsigned long line = strtoul(errors + strlen(path) + 1, &end, 10);
    assert_int_equal(*end, ':');
    unsigned long column = strtoul(end + 1, &end, 10);
    assert_int_equal(*end, ':');
    assert_true(line >= 1 && column >= 1);
}

TEST(test_topology_file__every_bad_file_is_refused_with_line_and_column)
{
    DIR *dir = opendir(BAD);
    assert_non_null(dir);
    unsigned seen = 0;

    for (struct dirent *e = readdir(dir); e != NULL; e = readdir(dir)) {
        if (strstr(e->d_name, ".yaml") != NULL) {
            expect_complaint(e->d_name);
            seen++;
        }
    }

    closedir(dir);
    assert_true(seen >= 30);
}

TEST(test_topology_file__the_caret_points_at_the_wrong_value)
{
    char errors[ERRORS_MAX];
    const struct topology_change none = {.name = NULL};
    assert_int_equal(prepare(BAD "/wrong-role.yaml", &none, errors), ERR_INVALID);
    assert_string_equal(
        errors, BAD "/wrong-role.yaml:7:24: role 'subscribr' is not one of publisher, subscriber\n"
                    "    7 |   - {name: sub1, role: subscribr, host: 2, services: [callmanager, "
                    "ctimanager]}\n"
                    "      |                        ^ did you mean 'subscriber'?\n");
}

/* Load a file with these bytes. The error message must begin with the file's name and `want`. */
static void expect_error_at(const char *bytes, size_t n, const char *want)
{
    char errors[ERRORS_MAX];
    char path[] = "/tmp/test_topology_file.XXXXXX";
    const struct topology_change none = {.name = NULL};

    int fd = mkstemp(path);
    assert_true(fd >= 0);
    assert_int_equal(write(fd, bytes, n), (ssize_t)n);
    close(fd);

    enum err err = prepare(path, &none, errors);
    unlink(path);

    assert_int_not_equal(err, ERR_OK);
    assert_int_equal(strncmp(errors, path, strlen(path)), 0);
    if (strncmp(errors + strlen(path), want, strlen(want)) != 0) {
        fail_msg("expected \"%s\", got \"%s\"", want, errors);
    }
}

TEST(test_topology_file__invalid_encoding_is_reported_with_line_and_column)
{
    static const char latin1[] = "name: a\n# \xc3\xa9\nschema: \xe9t\xe9\n";
    static const char nul[] = "name: a\n\nschema: \0\n";
    static const char cut_off[] = "name: a\nschema: \xe2\x82";
    static const char broken[] = "name: \xc3\xa9\xe2\x82x\n";

    expect_error_at(latin1, sizeof latin1 - 1, ":3:9: not YAML: invalid");
    expect_error_at(nul, sizeof nul - 1, ":3:9: not YAML: control characters");
    expect_error_at(cut_off, sizeof cut_off - 1, ":2:9: not YAML: incomplete");
    expect_error_at(broken, sizeof broken - 1, ":1:8: not YAML: invalid");
}

TEST(test_topology_file__a_file_over_the_size_limit_is_refused)
{
    size_t n = YAML_FILE_BYTES_MAX + 1;
    char *bytes = malloc(n);
    assert_non_null(bytes);
    memset(bytes, '#', n);

    expect_error_at(bytes, n, ":1:1: the file is larger than 16 MiB");
    bytes[n - 1] = '\0';
    assert_int_equal(topology_file_parse("a.yaml", bytes, NULL, &topology), ERR_INVALID);

    char *more = malloc(2 * n);
    assert_non_null(more);
    memset(more, '#', 2 * n);
    more[2 * n - 1] = '\0';
    assert_int_equal(topology_file_parse("a.yaml", more, NULL, &topology), ERR_TOO_BIG);

    free(more);
    free(bytes);
}

TEST(test_topology_file__a_byte_order_mark_is_ignored)
{
    static const char marked[] = "\xef\xbb\xbfname: a\nshcema: 1\n";
    expect_error_at(marked, sizeof marked - 1, ":2:1: unknown field 'shcema'");
}

TEST(test_topology_file__an_error_quotes_its_line_in_utf16_and_cr_files)
{
    static const char wide[] = "\xff\xfen\0a\0m\0e\0:\0 \0\xfc\0\r\0\n\0x\0:\0 \0\x31\0\r\0\n\0";
    static const char old[] = "name: a\rx: 1\r";
    const char want[] =
        ":2:1: unknown field 'x'; known here: name, profile, nodes, "
        "peripheral_gateways, controllers, desktop_servers, admin_servers, "
        "fleets, recorders, groups, phones, "
        "gateways, skills, dialled, agents, branches, links, devices, traffic, policies, networks, "
        "monitors, srnd_timers, raft, cti_server, guessed\n"
        "    2 | x: 1\n";

    expect_error_at(wide, sizeof wide - 1, want);
    expect_error_at(old, sizeof old - 1, want);
}

TEST(test_topology_file__an_error_replaces_terminal_escape_characters)
{
    static const char escapes[] = "name: a\n\"\\e[2J\\u009b2J\": \x1b[2J\n";
    static const char written[] = "name: a\n\"\\e[2J\\u009b2J\": 1\n";

    expect_error_at(escapes, sizeof escapes - 1,
                    ":2:18: not YAML: control characters are not allowed\n"
                    "    2 | \"\\e[2J\\u009b2J\": ?[2J\n");
    expect_error_at(written, sizeof written - 1, ":2:1: unknown field '?[2J?2J'; known");
}

static const char odd_site[] =
    "name: Site 1/2\n"
    "nodes:\n"
    "  - {name: CUCM-PUB, role: publisher, host: 010, services: [callmanager, ctimanager]}\n"
    "  - {name: no, role: subscriber, host: 08, services: [callmanager]}\n"
    "peripheral_gateways:\n"
    "  - {name: on, side: A, host: 021, pair: 05000, ctimanager: CUCM-PUB}\n"
    "controllers: [{name: off, side: A, host: 31}]\n"
    "fleets: [{name: yes, host: 41}]\n"
    "groups: [{name: ~, members: [no, CUCM-PUB]}]\n"
    "phones: [{first: 1001, count: 010, group: ~, fleet: yes}]\n"
    "skills: [{name: null, number: 1}, {name: other, number: 2}]\n"
    "dialled: [{number: 01001, group: ~, skill: null, pair: 5000}]\n"
    "agents: [{first: 1, count: 2, phone: 1001, skill: null, spread: True, pair: 5000}]\n"
    "traffic: {hold_percent: 020, talk: 010s}\n";

TEST(test_topology_file__numbers_are_decimal_and_yaml_keywords_are_plain_names)
{
    assert_int_equal(topology_file_parse("a.yaml", odd_site, stderr, &topology), ERR_OK);

    const struct topology_proc *pub = &topology.procs[0];
    assert_string_equal(pub->name, "CUCM-PUB");
    assert_int_equal(pub->host, 10);
    assert_int_equal(topology.procs[1].host, 8);
    assert_int_equal(topology.procs[2].host, 21);
    assert_int_equal(topology.procs[2].pair, 5000);
    assert_int_equal(topology.phones_n, 10);
    assert_int_equal(topology.traffic.hold_percent, 20);
    assert_int_equal(topology.traffic.talk_mean.us, 10000000);
    assert_int_equal(topology.agents[1].skill, 1);

    static const char *const names[] = {"no", "on", "off", "yes"};
    for (uint16_t i = 0; i < 4; i++) {
        assert_int_equal(topology_proc_named(&topology, names[i]).v, i + 2);
    }
    assert_string_equal(topology.groups[0].name, "~");
    assert_string_equal(topology.skills[0].name, "null");
}

TEST(test_topology_file__a_dialled_number_keeps_its_zeros)
{
    struct device_info info;
    assert_int_equal(topology_file_parse("a.yaml", odd_site, stderr, &topology), ERR_OK);

    struct device_id point = topology_number(&topology, "01001");
    assert_true(topology_device(&topology, point, &info));
    assert_int_equal(info.kind, DEVICE_KIND_ROUTE_POINT);
    assert_string_equal(info.number, "01001");

    assert_int_equal(topology_device_named(&topology, "RP01001").v, point.v);
    assert_int_equal(topology_number(&topology, "1001").v, 1);
    assert_int_equal(topology_number(&topology, "01002").v, 0);
}

TEST(test_topology_file__the_name_must_suit_a_folder_only_on_request)
{
    char path[] = "/tmp/test_topology_file.XXXXXX";
    char errors[ERRORS_MAX];
    const struct topology_change own = {.name_is_folder = true};
    const struct topology_change other = {.name = "site", .name_is_folder = true};

    int fd = mkstemp(path);
    assert_true(fd >= 0);
    assert_int_equal(write(fd, odd_site, sizeof odd_site - 1), (ssize_t)sizeof odd_site - 1);
    close(fd);

    enum err as_it_is = topology_file_load(path, stderr, &topology);
    enum err renamed = prepare(path, &other, errors);
    enum err named = prepare(path, &own, errors);
    unlink(path);

    assert_int_equal(as_it_is, ERR_OK);
    assert_int_equal(renamed, ERR_OK);
    assert_int_equal(named, ERR_INVALID);
    assert_non_null(strstr(errors, ":1:7: the name of the cluster contains a /"));
}

TEST(test_topology_file__a_missing_file_is_an_io_error)
{
    char errors[ERRORS_MAX];
    const struct topology_change none = {.name = NULL};
    assert_int_equal(prepare("/nowhere/x.yaml", &none, errors), ERR_IO);
    assert_string_equal(errors, "/nowhere/x.yaml: No such file or directory\n");
}

TEST(test_topology_file__options_change_phones_agents_calls_and_profile)
{
    char errors[ERRORS_MAX];
    const struct topology_change change = {.name = "mine",
                                           .profile = "srnd",
                                           .phones = 2001,
                                           .phones_set = true,
                                           .agents = 10,
                                           .agents_set = true,
                                           .calls_per_second_m = 10000,
                                           .calls_set = true};

    assert_int_equal(prepare(GOOD "/balanced.yaml", &change, errors), ERR_OK);

    assert_string_equal(topology.name, "mine");
    assert_string_equal(topology.timers.profile, "srnd");
    assert_int_equal(topology.phones_n, 2001);
    assert_string_equal(topology_device_number(&topology, (struct device_id){2001}), "3001");
    assert_int_equal(topology_agents_total(&topology), 10);
    assert_int_equal(topology.traffic.agent_calls_mps, 4000);
    assert_int_equal(topology.traffic.phone_calls_mps, 6000);

    struct agent_info last;
    assert_true(topology_agent(&topology, 9, &last));
    assert_true(device_id_some(last.device));
}

TEST(test_topology_file__scaling_phones_down_drops_the_agents_without_one)
{
    char errors[ERRORS_MAX];
    const struct topology_change change = {.phones = 40, .phones_set = true};
    assert_int_equal(prepare(DEFAULT, &change, errors), ERR_OK);
    assert_int_equal(topology_agents_total(&topology), 40);
}

TEST(test_topology_file__agents_stay_on_their_phone_range_when_it_moves)
{
    struct raw_phones phones[] = {{.first = "1001", .count = 10},
                                  {.first = "1011", .count = 10},
                                  {.first = "1021", .count = 10}};
    struct raw_agents agents[] = {{.first = 5001, .count = 5, .phone = "1001"},
                                  {.first = 5011, .count = 5, .phone = "1013"},
                                  {.first = 5021, .count = 5, .phone = "1021"}};
    struct raw_topology raw = {
        .phones = phones, .phones_count = 3, .agents = agents, .agents_count = 3};
    const struct topology_change change = {.phones = 60, .phones_set = true};

    /* The second range moves to the numbers that the third one had. */
    assert_int_equal(topology_scale_apply(&raw, &change, stderr), ERR_OK);

    assert_string_equal(phones[1].first, "1021");
    assert_string_equal(phones[2].first, "1041");
    assert_string_equal(agents[0].phone, "1001");
    assert_string_equal(agents[1].phone, "1023");
    assert_string_equal(agents[2].phone, "1041");
}

TEST(test_topology_file__too_many_agents_are_refused)
{
    char errors[ERRORS_MAX];
    const struct topology_change change = {.agents = 1001, .agents_set = true};
    assert_int_equal(prepare(DEFAULT, &change, errors), ERR_INVALID);
    assert_non_null(strstr(errors, "--agents 1001"));
}

TEST(test_topology_file__the_effective_file_loads_as_the_same_topology)
{
    static struct topology again;
    char *text = NULL;
    size_t length = 0;
    const struct topology_change change = {.phones = 300, .phones_set = true};
    assert_int_equal(topology_file_prepare(DEFAULT, &change, stderr, &topology, &text, &length),
                     ERR_OK);

    char path[] = "/tmp/test_topology_file.XXXXXX";
    int fd = mkstemp(path);
    assert_true(fd >= 0);
    assert_int_equal(write(fd, text, length), (ssize_t)length);
    close(fd);
    free(text);

    enum err err = topology_file_load(path, stderr, &again);
    unlink(path);

    assert_int_equal(err, ERR_OK);
    assert_int_equal(again.hash, topology.hash);
    same_topology(&again, &topology);
}

static void load_srnd(const char *more)
{
    static const struct topology_change srnd = {.profile = "srnd"};
    char *text = NULL;
    size_t length = 0;
    char path[] = "/tmp/topology-XXXXXX";
    assert_int_equal(topology_file_prepare(DEFAULT, &srnd, stderr, &topology, &text, &length),
                     ERR_OK);

    int fd = mkstemp(path);
    assert_true(fd >= 0);
    assert_int_equal(write(fd, text, length), (ssize_t)length);
    assert_int_equal(write(fd, more, strlen(more)), (ssize_t)strlen(more));
    close(fd);
    free(text);

    enum err err = topology_file_load(path, stderr, &topology);
    unlink(path);
    assert_int_equal(err, ERR_OK);
}

TEST(test_topology_file__recovery_bounds_grow_with_size_and_monitor_rates)
{
    struct topology_timers srnd;
    assert_int_equal(topology_profile("srnd", &srnd), ERR_OK);

    load_srnd("");
    /* 1,014 devices at 100 a second; 10 dialled numbers at 5 and 100 agents' phones at 25. */
    assert_int_equal(topology.timers.home_bound.us - srnd.home_bound.us, 10140000);
    assert_int_equal(topology.timers.live_bound.us - srnd.live_bound.us, 10140000 + 6000000);

    load_srnd("monitors: {phones_per_s: 10}\n");
    assert_int_equal(topology.timers.point_monitors_per_s, 5);
    assert_int_equal(topology.timers.phone_monitors_per_s, 10);
    assert_int_equal(topology.timers.live_bound.us - srnd.live_bound.us, 10140000 + 12000000);
}

TEST(test_topology_file__different_content_has_a_different_hash)
{
    assert_int_equal(topology_file_load(DEFAULT, stderr, &topology), ERR_OK);
    uint64_t before = topology.hash;
    assert_int_equal(topology_file_load(GOOD "/balanced.yaml", stderr, &topology), ERR_OK);
    assert_true(before != topology.hash);
}
