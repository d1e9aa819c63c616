/* A look reads only a part of a run file, and must show what a load of the whole run shows. Each
 * test goes through the good run, and through versions of it that an SQL statement has spoiled. */
#include "cluster/judge/check/history/outages.h"
#include "cluster/judge/export/jepsen.h"
#include "cluster/judge/judgement/judged.h"
#include "cluster/judge/pieces/piece_plan.h"
#include "cluster/judge/pieces/run_outline.h"
#include "cluster/judge/status/replay.h"
#include "tests/unit/support/good_files.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NOISE 20000 /* more than RUN_SURVEY_RARE_MAX */
#define ADD_NOISE                                                                                 \
    "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 20000)"             \
    " INSERT INTO event(at_us, wall_us, process, incarnation, seq, kind)"                         \
    " SELECT 40000000 + i * 1000, 1764000040000000 + i * 1000, 'guest', 1, i, 'message_rejected'" \
    " FROM n;"
#define LIMITS "INSERT INTO meta VALUES('from_us', 3000000), ('until_us', 25000000);"
#define SHIFT  "UPDATE event SET at_us = at_us + 900000000 WHERE process IN ('sub2', 'pga');"

static const char *const spoilers[] = {
    "",
    ADD_NOISE,
    /* Nobody ordered the crash, so it is inferred from the node's last event. */
    "DELETE FROM event WHERE kind IN ('fault', 'heal')",
    "DELETE FROM event WHERE kind IN ('fault', 'heal') OR process = 'sub1' AND at_us > 20000000",
    /* The wall clock steps, and steps back. */
    "UPDATE event SET wall_us = wall_us + 2000000 WHERE at_us BETWEEN 10000000 AND 30000000",
    LIMITS,
    LIMITS "DELETE FROM leg WHERE id % 2 = 0",
    SHIFT,
    SHIFT LIMITS,
    /* The phones have the names of the first releases. */
    "UPDATE event SET device = 'SEP' || CAST(substr(device, 4) AS INTEGER) WHERE device GLOB "
    "'SEP*'",
    /* The run is of several machines, and one runs on after the order to cut its power. */
    "INSERT INTO meta VALUES('clock.0', 'sub1 0 0 100 1');"
    "UPDATE event SET text = 'power', value2 = 0, at_us = at_us - 15000000 WHERE kind = 'fault'",
};
#define SPOILERS (sizeof spoilers / sizeof spoilers[0])

static char dir[GOOD_PATH];
static struct runfile *file;
static struct load whole;
static struct run_outline *sketch;

static void open_run(const char *spoiler)
{
    good_run_make();
    good_run_add_details();
    good_run_add_calls();
    good_run_finish();
    file = good_files_run(dir);
    assert_int_equal(sqlite3_exec(runfile_db(file), spoiler, NULL, NULL, NULL), SQLITE_OK);

    assert_int_equal(load_run(file, &good_topology, &whole), ERR_OK);
    assert_int_equal(run_outline_sketch(file, &good_topology, &sketch), ERR_OK);
}

static void close_run(void)
{
    run_outline_free(&sketch);
    load_free(&whole);
    runfile_free(&file);
    history_free(&good);
    good_files_remove(dir);
}

TEST(test_looks__a_sketch_has_the_span_the_outages_and_the_wall_clock_of_the_whole)
{
    for (size_t i = 0; i < SPOILERS; i++) {
        open_run(spoilers[i]);
        const struct history *all = &whole.history;
        const struct history *h = &sketch->outline.history;

        assert_true(h->events_n < all->events_n / 2);
        assert_int_equal(h->begin_us, all->begin_us);
        assert_int_equal(h->end_us, all->end_us);
        assert_int_equal(outages_run_end_us(h), outages_run_end_us(all));
        assert_int_equal(h->rows_known, all->rows_known);

        assert_int_equal(h->outages_all_n, all->outages_all_n);
        for (uint32_t k = 0; k < h->outages_all_n; k++) {
            assert_int_equal(h->outages[k].proc.v, all->outages[k].proc.v);
            assert_int_equal(h->outages[k].fault, all->outages[k].fault);
            assert_int_equal(h->outages[k].from, all->outages[k].from);
            assert_int_equal(h->outages[k].until, all->outages[k].until);
        }

        assert_int_equal(sketch->outline.wall.n, whole.wall.n);
        assert_memory_equal(sketch->outline.wall.steps, whole.wall.steps,
                            whole.wall.n * sizeof whole.wall.steps[0]);
        close_run();
    }
}

struct comparison {
    const struct event_choice *choice;
    int64_t from_us, until_us;
    size_t next, taken;
};

/* The next event of the whole that the comparison chooses; NULL: there is none. */
static const struct event *next_chosen(struct comparison *c)
{
    while (c->next < whole.history.events_n) {
        const struct event *e = &whole.events[c->next++];
        if (e->at.us >= c->from_us && e->at.us <= c->until_us && event_choice_has(c->choice, e)) {
            return e;
        }
    }
    return NULL;
}

static void compare_event(void *comparison, const struct event *e)
{
    struct comparison *c = comparison;
    const struct event *expected = next_chosen(c);
    assert_non_null(expected);
    assert_int_equal(e->kind, expected->kind);
    assert_int_equal(e->at.us, expected->at.us);
    assert_int_equal(e->proc.v, expected->proc.v);
    assert_int_equal(e->seq, expected->seq);
    c->taken++;
}

/* Returns how many events were chosen. */
static size_t compare_choice(const struct event_choice *choice, int64_t from_us, int64_t until_us)
{
    struct comparison c = {.choice = choice, .from_us = from_us, .until_us = until_us};
    assert_int_equal(run_outline_each(sketch, choice, from_us, until_us, compare_event, &c),
                     ERR_OK);
    assert_null(next_chosen(&c));
    return c.taken;
}

TEST(test_looks__the_file_chooses_the_events_that_a_filter_of_the_whole_does)
{
    static const enum event_kind faults[] = {EVENT_FAULT, EVENT_HEAL, EVENT_NONE};
    static const enum event_kind mixed[] = {EVENT_MESSAGE_REJECTED, EVENT_OWNER_CHANGED,
                                            EVENT_NONE};

    for (size_t i = 0; i < SPOILERS; i++) {
        open_run(spoilers[i]);
        const struct call_id call = good_legs[GOOD_LEG_KEPT].call;
        const struct event_choice choices[] = {{0},
                                               {.kinds = mixed},
                                               {.proc = GOOD_SUB2},
                                               {.device = {3}},
                                               {.kinds = mixed, .proc = GOOD_SUB2, .device = {3}},
                                               {.kinds = faults, .calls = &call, .calls_n = 1}};

        for (size_t k = 0; k < sizeof choices / sizeof choices[0]; k++) {
            assert_true(compare_choice(&choices[k], INT64_MIN, INT64_MAX) > 0);
            (void)compare_choice(&choices[k], INT64_MIN, GOOD_FAULT);
            (void)compare_choice(&choices[k], GOOD_FAULT, GOOD_FAULT + 2000 * GOOD_MS);
        }
        close_run();
    }
}

static void take_batch(void *replay, const struct history *batch)
{
    assert_true(batch->events_n <= 7);
    replay_take(replay, batch);
}

static void assert_same_calls(struct replay *a, struct replay *b)
{
    struct msg_op_call *rows[2];
    uint32_t n[2];
    replay_calls(a, &rows[0], &n[0]);
    replay_calls(b, &rows[1], &n[1]);

    assert_int_equal(n[0], n[1]);
    for (uint32_t i = 0; i < n[0]; i++) {
        assert_int_equal(rows[0][i].call.v, rows[1][i].call.v);
        assert_int_equal(rows[0][i].state, rows[1][i].state);
        assert_int_equal(rows[0][i].for_us, rows[1][i].for_us);
        assert_string_equal(rows[0][i].from, rows[1][i].from);
        assert_string_equal(rows[0][i].to, rows[1][i].to);
    }
    free(rows[0]);
    free(rows[1]);
}

static void assert_same_state(int64_t at_us)
{
    static struct cluster_status expected, status;
    struct replay *of_whole = NULL, *of_batches = NULL;
    replay_new(&whole.history, &whole.wall, &of_whole);
    struct history until = whole.history;
    until.events_n = history_from(&until, at_us + 1);
    replay_take(of_whole, &until);
    replay_show(of_whole, at_us, &expected);

    replay_new(&sketch->outline.history, &sketch->outline.wall, &of_batches);
    assert_int_equal(load_batches(sketch, INT64_MIN, at_us, 7, take_batch, of_batches), ERR_OK);
    replay_show(of_batches, at_us, &status);

    assert_int_equal(status.wall_us, expected.wall_us);
    assert_int_equal(status.leader.v, expected.leader.v);
    for (uint32_t i = 0; i < good_topology.procs_n; i++) {
        assert_int_equal(status.procs[i].state, expected.procs[i].state);
        assert_int_equal(status.procs[i].node.applied, expected.procs[i].node.applied);
        assert_int_equal(status.procs[i].node.phones, expected.procs[i].node.phones);
        assert_int_equal(status.procs[i].fleet.calls, expected.procs[i].fleet.calls);
    }
    assert_same_calls(of_whole, of_batches);

    replay_free(&of_whole);
    replay_free(&of_batches);
}

TEST(test_looks__a_state_from_small_batches_is_that_of_the_whole)
{
    for (size_t i = 0; i < SPOILERS; i++) {
        open_run(spoilers[i]);
        for (int64_t at_us = 4000 * GOOD_MS; at_us < GOOD_RETURN + 3000 * GOOD_MS;
             at_us += 2100 * GOOD_MS) {
            assert_same_state(at_us);
        }
        close_run();
    }
}

TEST(test_looks__the_ledger_of_a_moment_is_the_same_in_pieces)
{
    open_run(ADD_NOISE "DELETE FROM tcd WHERE rowid = 2");
    for (int64_t at_us = GOOD_FAULT; at_us <= GOOD_END; at_us += 10000 * GOOD_MS) {
        json_t *expected = NULL, *ledger = NULL;
        assert_int_equal(judged_ledger(file, &good_topology, at_us, PIECE_PLAN_WHOLE, &expected),
                         ERR_OK);
        assert_int_equal(judged_ledger(file, &good_topology, at_us, 2000, &ledger), ERR_OK);

        assert_true(json_equal(ledger, expected));
        assert_true(json_integer_value(json_object_get(ledger, "calls")) > 0);
        json_decref(expected);
        json_decref(ledger);
    }
    close_run();
}

TEST(test_looks__a_gap_is_found_in_any_order_of_the_rows_and_despite_a_repeated_row)
{
    open_run("DELETE FROM event WHERE process = 'sub2' AND seq IN (5, 6, 20);"
             "INSERT INTO event(at_us, wall_us, process, incarnation, seq, kind)"
             " SELECT at_us, wall_us, process, incarnation, seq, 'message_rejected' FROM event"
             " WHERE process = 'sub2' AND seq = 9;"
             "UPDATE event SET id = -id WHERE id % 3 = 0");

    assert_int_equal(whole.history.gaps, 2);
    close_run();
}

/* What the export writes; the caller frees it. */
static char *exported(const struct history *h)
{
    char *text = NULL;
    size_t size = 0;
    FILE *out = open_memstream(&text, &size);
    jepsen_write(out, h);
    fclose(out);
    return text;
}

TEST(test_looks__the_export_needs_only_its_kinds_of_events)
{
    for (size_t i = 0; i < SPOILERS; i++) {
        struct load chosen;
        open_run(spoilers[i]);
        assert_int_equal(
            load_chosen(sketch, &(struct event_choice){.kinds = jepsen_kinds}, &chosen), ERR_OK);
        char *expected = exported(&whole.history);
        char *text = exported(&chosen.history);

        assert_true(chosen.history.events_n < whole.history.events_n);
        assert_non_null(strstr(expected, ":put"));
        assert_string_equal(text, expected);

        free(expected);
        free(text);
        load_free(&chosen);
        close_run();
    }
}

static int count_row(unsigned, void *rows, void *, void *)
{
    (*(size_t *)rows)++;
    return 0;
}

/* The rows that SQLite hands over for a sketch, two lists, and a state near the fault. */
static size_t rows_of_looks(const char *spoiler)
{
    static const enum event_kind faults[] = {EVENT_FAULT, EVENT_NONE};
    size_t rows = 0;
    open_run(spoiler);
    run_outline_free(&sketch);
    sqlite3_trace_v2(runfile_db(file), SQLITE_TRACE_ROW, count_row, &rows);

    assert_int_equal(run_outline_sketch(file, &good_topology, &sketch), ERR_OK);
    assert_int_equal(compare_choice(&(struct event_choice){.kinds = faults}, INT64_MIN, INT64_MAX),
                     1);
    assert_true(compare_choice(&(struct event_choice){.device = {3}}, INT64_MIN, INT64_MAX) > 0);
    assert_same_state(GOOD_FAULT + 1000 * GOOD_MS);

    close_run();
    return rows;
}

TEST(test_looks__events_that_a_look_does_not_show_stay_in_the_file)
{
    const size_t rows = rows_of_looks("");

    assert_true(rows > 0);
    assert_true(rows_of_looks(ADD_NOISE) < rows + NOISE / 1000);
}
