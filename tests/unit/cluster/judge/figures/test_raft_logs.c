#include "cluster/judge/figures/raft_logs.h"

#include "node/base/rand.h"
#include "proto/entry_words.h"
#include "tests/unit/support/small.h"
#include "tests/unit/unit.h"

#include <stdio.h>

enum { PUB = 1, SUB1, SUB2 };

static struct topology topology;
static struct site_state site;
static struct raft_logs logs;

static void appends(uint16_t node, int64_t index, int64_t term)
{
    struct event e = {.kind = EVENT_RAFT_ENTRY,
                      .proc.v = node,
                      .epoch = LOG_ENTRY_COMMANDS,
                      .value = index,
                      .value2 = term};
    snprintf(e.text, sizeof e.text, "entry %lld", (long long)index);
    raft_logs_take(&logs, &site, &e);
}

static int set_up(void **)
{
    small_topology(&topology);
    site_state_init(&site, &topology);
    logs = (struct raft_logs){0};

    for (uint16_t node = PUB; node <= (uint16_t)SUB2; node++) {
        appends(node, 0, 0);
        appends(node, 1, 1);
    }
    return 0;
}

static int tear_down(void **)
{
    site_state_deinit(&site);
    return 0;
}

static bool has_content(int64_t index, int64_t term)
{
    for (uint32_t i = 0; i < logs.contents_n; i++) {
        if (logs.contents[i].index == index && logs.contents[i].term == term) {
            return true;
        }
    }
    return false;
}

TEST_WITH(test_raft_logs__a_short_log_differs_but_does_not_conflict, set_up, tear_down)
{
    assert_int_equal(raft_logs_compare(&logs, &site).any, 0);

    appends(PUB, 5, 2);
    appends(SUB1, 3, 2);
    assert_int_equal(raft_logs_compare(&logs, &site).any, 2);
    assert_int_equal(raft_logs_compare(&logs, &site).conflict, 0);

    appends(SUB1, 4, 3);
    assert_int_equal(raft_logs_compare(&logs, &site).any, 2);
    assert_int_equal(raft_logs_compare(&logs, &site).conflict, 4);
}

TEST_WITH(test_raft_logs__a_conflict_keeps_its_content_while_the_logs_go_on, set_up, tear_down)
{
    appends(PUB, 2, 2);
    for (int64_t index = 2; index <= 1000; index++) {
        appends(SUB1, index, 3);
        appends(SUB2, index, 3);
    }

    assert_int_equal(raft_logs_compare(&logs, &site).conflict, 2);
    assert_int_equal(logs.contents_n, RAFT_LOGS_CONTENTS);
    assert_true(has_content(2, 2) && has_content(2, 3) && has_content(1000, 3));
    assert_false(has_content(500, 3));
}

TEST_WITH(test_raft_logs__overwritten_entries_are_remembered, set_up, tear_down)
{
    appends(PUB, 3, 2);
    appends(PUB, 5, 4);
    raft_logs_take(&logs, &site,
                   &(struct event){.kind = EVENT_RAFT_TRUNCATED, .proc.v = PUB, .value = 3});

    const struct raft_logs_node *pub = &logs.nodes[PUB];
    assert_int_equal(raft_logs_last(&pub->log), 2);
    assert_int_equal(raft_logs_term(&pub->dropped, 2), 0);
    assert_int_equal(raft_logs_term(&pub->dropped, 3), 2);
    assert_int_equal(raft_logs_term(&pub->dropped, 5), 4);
}

/* The model is an array of terms. Some entries are skipped, and some replace earlier ones. */
TEST_WITH(test_raft_logs__every_known_term_equals_that_of_a_plain_array, set_up, tear_down)
{
    enum { ROUNDS = 2000, JUMP = 4 };
    static int64_t terms[ROUNDS * JUMP + 2] = {0, 1};
    struct rand_state rand = {.v = 35};
    int64_t last = 1, term = 1;

    for (int round = 0; round < ROUNDS; round++) {
        const int64_t index = rand_between(&rand, last > 3 ? last - 2 : 2, last + JUMP);
        term += index <= last || rand_below(&rand, 8) == 0;
        for (int64_t i = index <= last ? index : last + 1; i <= index; i++) {
            terms[i] = term;
        }
        last = index;
        appends(PUB, index, term);

        const struct raft_logs_terms *log = &logs.nodes[PUB].log;
        assert_int_equal(raft_logs_last(log), last);
        for (int64_t i = log->first; i <= last; i++) {
            assert_int_equal(raft_logs_term(log, i), terms[i]);
        }
    }
    assert_true(logs.nodes[PUB].log.first > 1);
}

static struct entry_words_fields read_back(enum command command, const char *text)
{
    char words[ENTRY_WORDS_LEN];
    struct msg_op_log_row row = {
        .command = command, .node.v = SUB1, .device.v = 1, .number = "1001"};
    snprintf(row.text, sizeof row.text, "%s", text);
    entry_words_describe(&topology, &row, 1, 12, words);
    return entry_words_read(words);
}

TEST_WITH(test_raft_logs__the_fields_of_an_entry_are_read_back, set_up, tear_down)
{
    assert_string_equal(read_back(COMMAND_REGISTER, "").node, "sub1");
    assert_string_equal(read_back(COMMAND_FORWARD, "1002").forward, "1002");
    assert_string_equal(read_back(COMMAND_RESTORE, "").node, "");
    assert_string_equal(read_back(COMMAND_CONFIG, "a=1 register at sub2").node, "");
    assert_string_equal(read_back(COMMAND_CONFIG, "a=calls to 1 go to 2").forward, "");

    /* As released runs have them. */
    assert_string_equal(entry_words_read("1 register at S2: SEP000000000001").node, "S2");
    assert_string_equal(read_back(COMMAND_FORWARD, "").forward, "off");
    assert_string_equal(read_back(COMMAND_FORWARD, "").number, "1001");
    assert_string_equal(read_back(COMMAND_FORWARD, "1002").number, "1001");
    assert_string_equal(entry_words_read("calls to 1001 go to 7, etc.").forward, "7");
}
