#include "cluster/command/explain.h"

#include "cluster/chaos/scenario/bundled_promises.h"
#include "cluster/judge/check/check.h"
#include "cluster/judge/check/ledger/ledger.h"
#include "cluster/judge/figures/site_state.h"
#include "cluster/judge/figures/timings.h"
#include "cluster/study/impact/loss_cost.h"
#include "cluster/terminal/columns.h"
#include "cluster/terminal/outcome.h"

#include "cluster/judge/status/cluster_status.h"
#include "cluster/web/page/glossary.h"
#include "node/base/event.h"
#include "node/runtime/store/logger.h"
#include "proto/msg.h"
#include "tests/unit/support/small.h"
#include "tests/unit/unit.h"

#include <string.h>
#include <strings.h>

static struct explain_found found[EXPLAIN_FOUND_MAX];
static struct nearest near;

TEST(test_explain__every_event_is_known)
{
    for (unsigned k = EVENT_NONE + 1; k < EVENT_COUNT; k++) {
        const char *word = event_word((enum event_kind)k);
        uint32_t n = explain_find(word, found, &near);
        assert_true(n >= 1);
        assert_string_equal(found[0].kind, "event");
        assert_string_equal(found[0].text, event_explanation((enum event_kind)k));
    }
}

/* Whether the word has an explanation with this kind and text (NULL: any). A text that only repeats
 * the word is not required, because the glossary may replace it. */
static bool explained(const char *word, const char *kind, const char *text)
{
    if (text != NULL && strcasecmp(word, text) == 0) {
        text = NULL;
    }

    uint32_t n = explain_find(word, found, &near);
    for (uint32_t i = 0; i < n; i++) {
        if ((kind == NULL || strcmp(found[i].kind, kind) == 0) &&
            (text == NULL || strcmp(found[i].text, text) == 0)) {
            return found[i].text[0] != '\0';
        }
    }

    print_message("'%s' is not explained as %s\n", word, kind != NULL ? kind : "anything");
    return false;
}

TEST(test_explain__every_word_of_the_vocabulary_is_known)
{
#define ALL(type, prefix)                                                                      \
    for (unsigned v = 0; v < prefix##_COUNT; v++) {                                            \
        assert_true(explained(type##_text((enum type)v), NULL, type##_meaning((enum type)v))); \
    }
    VOCABULARY_MAP(ALL);
#undef ALL
}

TEST(test_explain__every_word_of_the_glossary_is_known)
{
    assert_non_null(glossary_rows[0].word);
    for (const struct glossary_row *row = glossary_rows; row->word != NULL; row++) {
        if (!explained(row->word, "glossary", row->text)) {
            fail_msg("%s", row->word);
        }
    }
}

static bool mentions(const char *word, const char *other)
{
    uint32_t n = explain_find(word, found, &near);
    for (uint32_t i = 0; i < n; i++) {
        if (strstr(found[i].text, other) != NULL) {
            return true;
        }
    }
    return false;
}

TEST(test_explain__the_words_of_the_field_lead_to_ours)
{
    static const char *const pairs[][2] = {
        {"failover", "re-home"},        {"registration", "registry"}, {"learner", "standby"},
        {"non-voter", "standby"},       {"no-op", "barrier"},         {"split brain", "islands"},
        {"AppendEntries", "heartbeat"}, {"linearizable", "REG-3"},    {"invariant", "check"},
        {"nemesis", "scenario"},        {"calm period", "degraded"},  {"state machine", "registry"},
    };

    for (size_t i = 0; i < sizeof pairs / sizeof pairs[0]; i++) {
        if (!mentions(pairs[i][0], pairs[i][1]) || !explained(pairs[i][1], NULL, NULL)) {
            fail_msg("%s does not lead to %s", pairs[i][0], pairs[i][1]);
        }
    }
}

TEST(test_explain__every_column_is_known)
{
    for (unsigned c = COLUMN_END + 1; c < COLUMN_COUNT; c++) {
        assert_true(explained(columns_head((enum column)c), "column", NULL));
    }
}

TEST(test_explain__every_column_of_the_records_is_known)
{
    static struct topology topology;
    static const char *const tables[] = {"SELECT * FROM Termination_Call_Detail",
                                         "SELECT * FROM Agent_Logout",
                                         "SELECT * FROM Agent_State_Trace"};
    struct store *store = NULL;
    sqlite3 *db = NULL;
    char dir[64];
    char path[128];
    int n = 0;

    small_topology(&topology);
    small_folder(dir, sizeof dir);
    snprintf(path, sizeof path, "%s/%s", dir, LOGGER_FILE);
    assert_int_equal(store_new(dir, &topology, &logger_backend, &store), ERR_OK);
    assert_int_equal(sqlite3_open_v2(path, &db, SQLITE_OPEN_READONLY, NULL), SQLITE_OK);

    for (unsigned t = 0; t < sizeof tables / sizeof *tables; t++) {
        sqlite3_stmt *s = NULL;
        assert_int_equal(sqlite3_prepare_v2(db, tables[t], -1, &s, NULL), SQLITE_OK);
        for (int c = 0; c < sqlite3_column_count(s); c++) {
            assert_true(explained(sqlite3_column_name(s, c), "column", NULL));
            n++;
        }
        sqlite3_finalize(s);
    }

    assert_true(n > 60);
    sqlite3_close(db);
    store_free(&store);
    small_remove(dir);
}

TEST(test_explain__every_exit_code_is_known)
{
#define CODE(name, number, text) assert_true(explained(#number, "exit code", text));
    OUTCOME_MAP(CODE);
#undef CODE
}

TEST(test_explain__every_fault_is_known)
{
    for (enum fault_kind k = FAULT_NONE + 1; k < FAULT_COUNT; k++) {
        assert_true(explained(fault_word(k), NULL, fault_row(k)->meaning));
    }
}

TEST(test_explain__every_check_is_known)
{
    size_t n = 0;
    const struct check *checks = check_invariants(&n);
    for (size_t i = 0; i < n; i++) {
        assert_true(explained(checks[i].id, "invariant", checks[i].title));
    }

    assert_true(explained("ISL-1", "invariant", "Within an island a device has one owner"));
    assert_true(explained("CLI-1", "invariant", "Every CTI client is told what happened"));

    const char *scenario = NULL;
    const struct promise *p = bundled_promises_nth(0, &scenario);
    assert_non_null(p);
    for (size_t i = 0; (p = bundled_promises_nth(i, &scenario)) != NULL; i++) {
        assert_true(explained(p->id, scenario, p->text));
    }

    const struct promise_judge *judges = promise_judges(&n);
    for (size_t i = 0; i < n; i++) {
        assert_true(explained(judges[i].word, NULL, judges[i].meaning));
    }

    const struct promise_condition *conditions = promise_conditions(&n);
    for (size_t i = 0; i < n; i++) {
        assert_true(explained(conditions[i].word, "when a promise counts", conditions[i].meaning));
    }
}

TEST(test_explain__every_ledger_class_verdict_process_state_and_link_is_known)
{
    for (unsigned c = 0; c < LEDGER_LEFT_OUT; c++) {
        assert_true(
            explained(ledger_class_text((enum ledger_class)c), "class of the ledger", NULL));
    }
    for (unsigned v = VERDICT_INCONCLUSIVE; v < VERDICTS; v++) {
        assert_true(explained(check_verdict_text((enum verdict)v), "verdict", NULL));
    }
    for (unsigned v = CLUSTER_STATUS_DOWN; v <= CLUSTER_STATUS_STARTING; v++) {
        assert_true(explained(cluster_status_state_word((enum cluster_status_state)v),
                              "state of a process", NULL));
    }
    for (unsigned l = 0; l < LINK_COUNT; l++) {
        assert_true(explained(msg_link_name((enum link)l), NULL, NULL));
    }
}

TEST(test_explain__a_word_may_mean_several_things)
{
    uint32_t n = explain_find("hangup", found, &near);
    assert_int_equal(n, 1);
    n = explain_find("ready", found, &near);
    assert_true(n >= 1);
    n = explain_find("preserved", found, &near);
    assert_true(n >= 2);
    assert_string_not_equal(found[0].kind, found[1].kind);
}

TEST(test_explain__case_does_not_matter)
{
    assert_true(explain_find("no_quorum", found, &near) >= 1);
    assert_true(explain_find("NO_QUORUM", found, &near) >= 1);
    assert_true(explain_find("home-1", found, &near) >= 1);
}

TEST(test_explain__an_unknown_word_suggests_the_nearest_one)
{
    assert_int_equal(explain_find("raft_servin", found, &near), 0);
    assert_string_equal(near.best, "raft_serving");
}

TEST(test_explain__every_figure_and_every_word_of_the_time_bar_is_known)
{
#define WORD(name, word) #word,
#define KEY(field, key)  key,
    static const char *const words[] = {"left out", "stood_still_ms",
                                        SITE_STATUS_MAP(WORD) LOSS_COST_MAP(WORD) TIMINGS_MAP(KEY)};
#undef WORD
#undef KEY

    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        assert_true(explained(words[i], NULL, NULL));
    }
}
