#include "cluster/judge/store/runfile.h"

#include "cluster/judge/pieces/load.h"
#include "tests/unit/support/good_files.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static char dir[GOOD_PATH];
static struct runfile *run;
static struct load loaded;

static void open_run(void)
{
    char path[GOOD_PATH + 16];
    snprintf(path, sizeof path, "%s/run.db", dir);
    assert_int_equal(runfile_open(path, &good_topology, &run), ERR_OK);
}

static void set_up(void)
{
    good_run_make();
    good_run_finish();
    good_files_folder(dir);
    open_run();
}

static void tear_down(void)
{
    runfile_free(&run);
    history_free(&good);
    good_files_remove(dir);
}

static uint64_t follow(void)
{
    uint64_t lines = 0;
    char procs[GOOD_PATH + sizeof "/proc"];
    snprintf(procs, sizeof procs, "%s/proc", dir);
    assert_int_equal(runfile_follow(run, procs, &lines), ERR_OK);
    return lines;
}

static void append(const char *name, const char *text)
{
    char path[GOOD_PATH + 64];
    snprintf(path, sizeof path, "%s/proc/%s", dir, name);
    FILE *f = fopen(path, "a");
    assert_non_null(f);
    fputs(text, f);
    fclose(f);
}

TEST(test_runfile__events_of_all_processes_are_loaded_in_time_order)
{
    set_up();
    good_files_database(dir);
    good_files_write(dir, 0, INT64_MAX);

    assert_int_equal(follow(), good.events_n + good.legs_n);
    assert_int_equal(runfile_records(run, dir), ERR_OK);
    assert_int_equal(load_run(run, &good_topology, &loaded), ERR_OK);

    const struct history *h = &loaded.history;
    assert_int_equal(h->events_n, good.events_n);
    assert_int_equal(h->legs_n, good.legs_n);
    assert_int_equal(h->rows_n, good.rows_n);
    assert_true(h->rows_known);
    assert_int_equal(h->gaps, 0);

    for (size_t i = 1; i < h->events_n; i++) {
        assert_true(h->events[i - 1].at.us <= h->events[i].at.us);
    }

    const struct history_outage *fault = history_fault(h);
    assert_non_null(fault);
    assert_int_equal(fault->from, GOOD_FAULT);
    assert_string_equal(fault->what, "crash");

    for (size_t i = 0; i < h->rows_n; i++) {
        assert_int_equal(h->rows[i].key, good_rows[i].key);
        assert_int_equal(h->rows[i].at_us, good_rows[i].at_us);
        assert_int_equal(h->rows[i].call.v, good_rows[i].call.v);
        assert_int_equal(h->rows[i].partial, good_rows[i].partial);
        assert_string_equal(h->rows[i].instrument, good_rows[i].instrument);
        assert_int_equal(strlen(h->rows[i].hash), 16);
    }

    load_free(&loaded);
    tear_down();
}

TEST(test_runfile__an_amended_row_has_another_checksum)
{
    char before[EVENT_TEXT_LEN];
    set_up();
    good_files_database(dir);
    good_files_write(dir, 0, INT64_MAX);

    assert_true(follow() > 0);
    assert_int_equal(runfile_records(run, dir), ERR_OK);
    assert_int_equal(load_run(run, &good_topology, &loaded), ERR_OK);
    assert_true(loaded.history.rows_n > 0);
    memcpy(before, loaded.history.rows[0].hash, sizeof before);
    load_free(&loaded);

    good_files_amend(dir);
    assert_int_equal(runfile_records(run, dir), ERR_OK);
    assert_int_equal(load_run(run, &good_topology, &loaded), ERR_OK);
    assert_string_not_equal(loaded.history.rows[0].hash, before);

    load_free(&loaded);
    tear_down();
}

TEST(test_runfile__a_second_follow_reads_only_new_lines)
{
    set_up();
    good_files_write(dir, 0, GOOD_FAULT);

    uint64_t first = follow();
    assert_true(first > 0);
    assert_int_equal(follow(), 0);

    good_files_write(dir, GOOD_FAULT, INT64_MAX);
    /* Reopen the file, as a reader does after a crash. */
    runfile_free(&run);
    open_run();
    assert_int_equal(first + follow(), good.events_n + good.legs_n);

    tear_down();
}

TEST(test_runfile__a_partial_line_is_read_once_it_is_complete)
{
    set_up();
    good_files_write(dir, 0, GOOD_FAULT);
    err_ignore(follow() > 0 ? ERR_OK : ERR_STATE, "only what follows counts here");

    append("pub/events.jsonl",
           "{\"at\":\"2026-01-01T00:00:00.000001Z\",\"at_us\":5,\"hlc\":1,\"process\":\"pub\",");
    assert_int_equal(follow(), 0);

    append("pub/events.jsonl", "\"incarnation\":1,\"seq\":99,\"kind\":\"lease_got\"}\n");
    assert_int_equal(follow(), 1);
    assert_int_equal(runfile_unparsed_lines(run), 0);

    tear_down();
}

TEST(test_runfile__a_line_torn_by_a_crash_is_counted_and_skipped)
{
    set_up();
    good_files_write(dir, 0, GOOD_FAULT);
    err_ignore(follow() > 0 ? ERR_OK : ERR_STATE, "only what follows counts here");
    append("pub/events.jsonl",
           "{\"at\":\"2026-01-01T00:00:0\n{\"at\":\"2026-01-01T00:00:00.000001Z\","
           "\"at_us\":5,\"process\":\"pub\",\"incarnation\":2,\"seq\":1,"
           "\"kind\":\"process_start\"}\n");

    assert_int_equal(follow(), 2);
    assert_int_equal(runfile_unparsed_lines(run), 1);

    tear_down();
}

TEST(test_runfile__a_missing_sequence_number_counts_as_a_gap)
{
    set_up();
    good_files_write(dir, 0, GOOD_FAULT);
    append("pub/events.jsonl",
           "{\"at\":\"2026-01-01T00:00:00.000001Z\",\"at_us\":5,\"process\":\"pub\","
           "\"incarnation\":1,\"seq\":100000,\"kind\":\"lease_got\"}\n");

    assert_true(follow() > 0);
    assert_int_equal(load_run(run, &good_topology, &loaded), ERR_OK);
    assert_int_equal(loaded.history.gaps, 1);

    load_free(&loaded);
    tear_down();
}

TEST(test_runfile__missing_lines_of_a_call_log_are_counted)
{
    static const char form[] =
        "{\"incarnation\":%d,\"seq\":%d,\"device\":\"SEP000000001001\",\"begin_us\":5,"
        "\"begin\":\"2026-01-01T00:00:00.000005Z\"}\n";
    static const int lines[][2] = {{1, 1}, {1, 2}, {1, 5}, {2, 1}, {3, 3}};
    set_up();
    struct device_info first;
    assert_true(topology_device(&good_topology, (struct device_id){1}, &first));

    good_files_write(dir, 0, GOOD_FAULT);
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        char line[256];
        snprintf(line, sizeof line, form, lines[i][0], lines[i][1]);
        char *name = strstr(line, "SEP000000001001");
        assert_int_equal(strlen(first.name), strlen("SEP000000001001"));
        memcpy(name, first.name, strlen(first.name));
        append("fleet/calls.log", line);
    }

    assert_true(follow() > 0);
    assert_int_equal(load_run(run, &good_topology, &loaded), ERR_OK);
    assert_int_equal(loaded.history.lines_gone, 4);

    load_free(&loaded);
    tear_down();
}

TEST(test_runfile__without_a_record_database_the_rows_are_not_known)
{
    set_up();
    good_files_write(dir, 0, INT64_MAX);

    assert_true(follow() > 0);
    assert_int_equal(load_run(run, &good_topology, &loaded), ERR_OK);
    assert_false(loaded.history.rows_known);

    load_free(&loaded);
    tear_down();
}

TEST(test_runfile__a_record_database_marked_late_is_not_copied)
{
    char late[GOOD_PATH + 64];
    set_up();
    good_files_database(dir);
    good_files_write(dir, 0, INT64_MAX);
    assert_true(follow() > 0);

    snprintf(late, sizeof late, "%s/proc/icma/icm.db" RUNFILE_LATE, dir);
    for (int i = 0; i < 2; i++) {
        assert_int_equal(runfile_records(run, dir), ERR_OK);
        assert_int_equal(load_run(run, &good_topology, &loaded), ERR_OK);
        assert_int_equal(loaded.history.rows_known, i == 0);
        load_free(&loaded);
        append("icma/icm.db" RUNFILE_LATE, "");
    }

    assert_int_equal(access(late, F_OK), 0);
    tear_down();
}

TEST(test_runfile__times_of_another_machine_are_converted_to_the_fleet_clock)
{
    set_up();
    for (size_t i = 0; i < good.events_n; i++) {
        if (proc_id_eq(good_events[i].proc, GOOD_PUB)) {
            good_events[i].at.us += INT64_C(3600000000);
        }
    }

    good_files_write(dir, 0, INT64_MAX);
    assert_true(follow() > 0);
    assert_int_equal(load_run(run, &good_topology, &loaded), ERR_OK);
    assert_true(loaded.history.end_us < INT64_C(3600000000));

    load_free(&loaded);
    tear_down();
}

TEST(test_runfile__a_meta_value_is_stored_and_read_back)
{
    char value[RUNFILE_META_LEN];
    set_up();

    assert_string_equal(runfile_meta(run, "scenario", value), "");
    assert_int_equal(runfile_meta_set(run, "scenario", "subscriber-fails"), ERR_OK);
    assert_string_equal(runfile_meta(run, "scenario", value), "subscriber-fails");

    tear_down();
}

TEST(test_runfile__a_file_that_is_no_database_is_refused)
{
    char path[GOOD_PATH + 16];
    struct runfile *other = NULL;
    set_up();
    snprintf(path, sizeof path, "%s/other", dir);
    FILE *f = fopen(path, "w");
    assert_non_null(f);
    fputs("this is no database, and long enough to be looked at as one", f);
    fclose(f);

    assert_int_equal(runfile_open(path, &good_topology, &other), ERR_CORRUPT);
    assert_null(other);

    tear_down();
}

static void write_file(const char *path, const char *text)
{
    FILE *f = fopen(path, "w");
    assert_non_null(f);
    fputs(text, f);
    fclose(f);
}

TEST(test_runfile__the_topology_is_kept_with_the_run)
{
    char path[GOOD_PATH + 32];
    set_up();
    snprintf(path, sizeof path, "%s/topology.yaml", dir);

    assert_null(runfile_topology(run));
    assert_int_equal(runfile_topology_keep(run, path), ERR_IO);

    write_file(path, "name: first\n");
    assert_int_equal(runfile_topology_keep(run, path), ERR_OK);

    /* A run has one topology: a later change of the file is ignored. */
    write_file(path, "name: second\n");
    assert_int_equal(runfile_topology_keep(run, path), ERR_OK);
    char *text = runfile_topology(run);
    assert_string_equal(text, "name: first\n");
    free(text);
    assert_int_equal(runfile_topology_reads(run), TOPOLOGY_READS_INDEX);

    tear_down();
}

TEST(test_runfile__a_run_before_2_0_read_by_an_entry_unless_its_topology_says_otherwise)
{
    set_up();
    assert_int_equal(runfile_topology_reads(run), TOPOLOGY_READS_ENTRY);

    assert_int_equal(runfile_meta_set(run, "topology", "raft:\n  voters: 3\n"), ERR_OK);
    assert_int_equal(runfile_topology_reads(run), TOPOLOGY_READS_ENTRY);

    assert_int_equal(runfile_meta_set(run, "topology", "raft:\n  reads: index\n"), ERR_OK);
    assert_int_equal(runfile_topology_reads(run), TOPOLOGY_READS_INDEX);

    tear_down();
}

TEST(test_runfile__a_read_only_open_changes_and_creates_no_file)
{
    char path[GOOD_PATH + 32];
    struct runfile *look = NULL;
    set_up();
    good_files_write(dir, 0, INT64_MAX);
    uint64_t lines = follow();
    snprintf(path, sizeof path, "%s/run.db", dir);

    /* First while a writer has the file open, then after it has closed it. */
    for (int i = 0; i < 2; i++) {
        assert_int_equal(runfile_open_read_only(path, &look), ERR_OK);
        assert_int_equal(load_run(look, &good_topology, &loaded), ERR_OK);
        assert_int_equal(loaded.history.events_n + loaded.history.legs_n, lines);
        assert_int_equal(runfile_meta_set(look, "scenario", "mine"), ERR_IO);
        load_free(&loaded);
        runfile_free(&look);
        runfile_free(&run);
    }

    snprintf(path, sizeof path, "%s/run.db-shm", dir);
    assert_int_not_equal(access(path, F_OK), 0);
    tear_down();
}

TEST(test_runfile__a_read_only_open_of_a_bad_file_returns_the_matching_error)
{
    char path[GOOD_PATH + 32];
    struct runfile *look = NULL;
    sqlite3 *db = NULL;
    set_up();

    assert_int_equal(runfile_open_read_only(dir, &look), ERR_IO);
    snprintf(path, sizeof path, "%s/nothing", dir);
    assert_int_equal(runfile_open_read_only(path, &look), ERR_IO);

    snprintf(path, sizeof path, "%s/other?#%%", dir);
    write_file(path, "this is no database, and long enough to be looked at as one");
    assert_int_equal(runfile_open_read_only(path, &look), ERR_CORRUPT);
    write_file(path, "");
    assert_int_equal(runfile_open_read_only(path, &look), ERR_CORRUPT);

    assert_int_equal(sqlite3_open(path, &db), SQLITE_OK);
    assert_int_equal(sqlite3_exec(db, "PRAGMA user_version = 99", NULL, NULL, NULL), SQLITE_OK);
    sqlite3_close(db);
    assert_int_equal(runfile_open_read_only(path, &look), ERR_VERSION);
    assert_null(look);

    tear_down();
}

TEST(test_runfile__a_line_of_a_mebibyte_or_more_is_counted_and_skipped)
{
    static const size_t lengths[] = {1u << 20, 3u << 20};
    static char line[(3u << 20) + 1];
    set_up();
    good_files_write(dir, 0, GOOD_FAULT);
    assert_true(follow() > 0);

    for (size_t i = 0; i < 2; i++) {
        memset(line, 'x', lengths[i]);
        append("pub/events.jsonl", line);
        append("pub/events.jsonl",
               "\n{\"at\":\"2026-01-01T00:00:00.000001Z\",\"at_us\":5,\"process\":\"pub\","
               "\"incarnation\":2,\"seq\":1,\"kind\":\"process_start\"}\n");

        assert_int_equal(follow(), 2);
        assert_int_equal(runfile_unparsed_lines(run), i + 1);
    }

    tear_down();
}

TEST(test_runfile__a_file_without_the_amounts_of_faults_gains_them_when_it_is_continued)
{
    set_up();
    assert_int_equal(
        sqlite3_exec(runfile_db(run),
                     "ALTER TABLE event DROP net; ALTER TABLE event DROP amount;"
                     "ALTER TABLE event DROP jitter_us; ALTER TABLE event DROP loss_ppm;"
                     "ALTER TABLE event DROP rate_kbit",
                     NULL, NULL, NULL),
        SQLITE_OK);
    runfile_free(&run);

    open_run();
    const struct event slow = {.kind = EVENT_FAULT,
                               .at = {1},
                               .proc = GOOD_GUEST,
                               .peer = GOOD_PGA,
                               .value2 = FAULT_SLOW,
                               .net = FAULT_NET_PRIVATE,
                               .amounts.amount = 1000};
    assert_int_equal(runfile_event(run, &slow), ERR_OK);
    assert_int_equal(load_run(run, &good_topology, &loaded), ERR_OK);

    assert_int_equal(loaded.history.events[0].net, FAULT_NET_PRIVATE);
    assert_int_equal(loaded.history.events[0].amounts.amount, 1000);
    load_free(&loaded);
    tear_down();
}

TEST(test_runfile__in_a_run_of_1_3_a_later_write_stands_for_the_retry)
{
    good_run_make();
    for (int64_t request = 1; request <= 4; request++) {
        struct event *due = good_run_event(EVENT_WRITE_DUE, GOOD_FLEET, 5000 * GOOD_MS + request);
        due->value = request;
        due->epoch = request == 1 ? 500 : 0; /* the first is of a client that retries */
    }
    struct event *answer = good_run_event(EVENT_WRITE_ANSWERED, GOOD_FLEET, 5100 * GOOD_MS);
    answer->value = 2;
    answer->reason = REASON_ROLLED_BACK;
    good_run_event(EVENT_WRITE_ANSWERED, GOOD_FLEET, 5200 * GOOD_MS)->value = 3;
    good_run_finish();

    good_files_folder(dir);
    open_run();
    good_files_write(dir, 0, INT64_MAX);
    follow();
    assert_int_equal(load_run(run, &good_topology, &loaded), ERR_OK);

    uint32_t done = 0;
    for (const struct event *e = loaded.events; e < loaded.events + loaded.history.events_n; e++) {
        if (e->kind == EVENT_OPERATION_DONE) {
            assert_int_equal(e->at.us, 5200 * GOOD_MS);
            done |= 1u << e->value;
        }
    }
    assert_int_equal(done, 1u << 2 | 1u << 3);

    load_free(&loaded);
    tear_down();
}
