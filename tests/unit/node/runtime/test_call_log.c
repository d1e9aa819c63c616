#include "node/runtime/call_log.h"

#include "tests/unit/support/fake_world.h"
#include "tests/unit/unit.h"

#include <jansson.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

static char dir[] = "/tmp/test_call_log.XXXXXX";
static char path[64];
static struct topology topology;

static int make_folder(void **)
{
    strcpy(dir + sizeof dir - 7, "XXXXXX");
    fake_world_topology(&topology, 10, 2);
    if (mkdtemp(dir) == NULL) {
        return -1;
    }
    snprintf(path, sizeof path, "%s/" CALL_LOG_FILE, dir);
    return 0;
}

static int remove_folder(void **)
{
    unlink(path);
    return rmdir(dir);
}

static const struct leg_entry record = {
    .device = {1},
    .agent = {5001},
    .call = {0x0200010000000007u},
    .incoming = true,
    .preserved = true,
    .reason = REASON_HUNG_UP,
    .begin = {1000000},
    .answer = {1500000},
    .end = {4000000},
    .held_us = 250000,
    .received = 123,
    .gap_us = 52999,
    .from = "4911",
    .to = "80001",
    .wrapup = "W5001-\"1\"",
};

static json_t *line_of_file(size_t nth)
{
    char line[CALL_LOG_LINE_MAX];
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    for (size_t i = 0; i <= nth; i++) {
        assert_non_null(fgets(line, sizeof line, file));
    }
    fclose(file);
    return json_loads(line, 0, NULL);
}

TEST_WITH(test_call_log__a_leg_is_one_line_with_all_its_fields, make_folder, remove_folder)
{
    struct call_log *log = NULL;
    assert_int_equal(call_log_new(dir, &topology, (struct incarnation){3}, &log), ERR_OK);
    call_log_clock(log, (struct instant){0}, 86400000000);

    call_log_write(log, &record);
    assert_int_equal(call_log_flush(log), ERR_OK);

    json_t *o = line_of_file(0);
    assert_non_null(o);
    assert_int_equal(json_integer_value(json_object_get(o, "incarnation")), 3);
    assert_int_equal(json_integer_value(json_object_get(o, "seq")), 1);
    assert_string_equal(json_string_value(json_object_get(o, "device")), "SEP000000000001");
    assert_string_equal(json_string_value(json_object_get(o, "number")), "1001");
    assert_int_equal(json_integer_value(json_object_get(o, "agent")), 5001);
    assert_string_equal(json_string_value(json_object_get(o, "call")), "0200010000000007");
    assert_string_equal(json_string_value(json_object_get(o, "direction")), "in");
    assert_string_equal(json_string_value(json_object_get(o, "begin")),
                        "1970-01-02T00:00:01.000000Z");
    assert_int_equal(json_integer_value(json_object_get(o, "answer_us")), 1500000);
    assert_string_equal(json_string_value(json_object_get(o, "reason")), "hung_up");
    assert_true(json_is_true(json_object_get(o, "preserved")));
    assert_string_equal(json_string_value(json_object_get(o, "wrapup")), "W5001-\"1\"");
    assert_null(json_object_get(o, "open"));

    json_t *media = json_object_get(o, "media");
    assert_int_equal(json_integer_value(json_object_get(media, "received")), 123);
    assert_int_equal(json_integer_value(json_object_get(media, "gap_ms")), 52);

    json_decref(o);
    call_log_free(&log);
}

TEST_WITH(test_call_log__times_follow_a_step_of_the_wall_clock, make_folder, remove_folder)
{
    struct call_log *log = NULL;
    assert_int_equal(call_log_new(dir, &topology, (struct incarnation){3}, &log), ERR_OK);

    call_log_clock(log, (struct instant){0}, 86400000000);
    call_log_clock(log, (struct instant){2000000}, 2 * INT64_C(86400000000) + 2000000);
    /* The leg lasts from 1 s to 4 s; at 2 s the clock steps by a day. */
    call_log_write(log, &record);
    call_log_free(&log);

    json_t *o = line_of_file(0);
    assert_string_equal(json_string_value(json_object_get(o, "begin")),
                        "1970-01-02T00:00:01.000000Z");
    assert_string_equal(json_string_value(json_object_get(o, "end")),
                        "1970-01-03T00:00:04.000000Z");
    json_decref(o);
}

TEST_WITH(test_call_log__an_unanswered_gateway_leg_has_a_line_number_and_no_answer_time,
          make_folder, remove_folder)
{
    struct call_log *log = NULL;
    struct leg_entry r = record;
    r.device.v = 11;
    r.line = 7;
    r.answer = INSTANT_NEVER;
    r.open = true;

    assert_int_equal(call_log_new(dir, &topology, (struct incarnation){3}, &log), ERR_OK);
    call_log_write(log, &r);
    call_log_free(&log);

    json_t *o = line_of_file(0);
    assert_non_null(o);
    assert_string_equal(json_string_value(json_object_get(o, "device")), "gw1");
    assert_int_equal(json_integer_value(json_object_get(o, "line")), 7);
    assert_int_equal(json_integer_value(json_object_get(o, "answer_us")), 0);
    assert_true(json_is_null(json_object_get(o, "answer")));
    assert_true(json_is_true(json_object_get(o, "open")));
    json_decref(o);
}

TEST_WITH(test_call_log__an_entry_after_a_torn_line_starts_on_a_new_line, make_folder,
          remove_folder)
{
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    fputs("{\"device\":\"SEP", file);
    fclose(file);

    struct call_log *log = NULL;
    assert_int_equal(call_log_new(dir, &topology, (struct incarnation){3}, &log), ERR_OK);
    call_log_write(log, &record);
    call_log_free(&log);

    json_t *o = line_of_file(1);
    assert_non_null(o);
    json_decref(o);
}

TEST_WITH(test_call_log__more_lines_than_the_buffer_holds_are_all_written, make_folder,
          remove_folder)
{
    struct call_log *log = NULL;
    assert_int_equal(call_log_new(dir, &topology, (struct incarnation){3}, &log), ERR_OK);

    for (int i = 0; i < 2000; i++) {
        call_log_write(log, &record);
    }
    assert_int_equal(call_log_lost(log), 0);
    call_log_free(&log);

    json_t *o = line_of_file(1999);
    assert_non_null(o);
    json_decref(o);
}

TEST_WITH(test_call_log__a_missing_folder_is_an_error, make_folder, remove_folder)
{
    struct call_log *log = NULL;
    assert_int_equal(call_log_new("/nonexistent", &topology, (struct incarnation){3}, &log),
                     ERR_IO);
    assert_null(log);
}

TEST_WITH(test_call_log__lines_lost_to_a_full_disk_are_counted, make_folder, remove_folder)
{
    assert_int_equal(symlink("/dev/full", path), 0);
    struct call_log *log = NULL;
    assert_int_equal(call_log_new(dir, &topology, (struct incarnation){3}, &log), ERR_OK);

    call_log_write(log, &record);
    call_log_write(log, &record);

    assert_int_equal(call_log_flush(log), ERR_IO);
    assert_int_equal(call_log_lost(log), 2);
    call_log_free(&log);
}

/* Log `lines` entries, and flush them to a disk that has room for only `room` more bytes. */
static void write_to_full_disk(struct call_log *log, unsigned lines, off_t room)
{
    struct stat file;
    struct rlimit usual;
    assert_int_equal(stat(path, &file), 0);
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &usual), 0);
    const struct rlimit full = {(rlim_t)(file.st_size + room), usual.rlim_max};

    for (unsigned i = 0; i < lines; i++) {
        call_log_write(log, &record);
    }

    signal(SIGXFSZ, SIG_IGN);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &full), 0);
    enum err err = call_log_flush(log);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &usual), 0);
    assert_int_equal(err, ERR_IO);
}

static json_int_t seq_of_line(size_t nth)
{
    json_t *o = line_of_file(nth);
    assert_non_null(o);
    json_int_t seq = json_integer_value(json_object_get(o, "seq"));
    json_decref(o);
    return seq;
}

TEST_WITH(test_call_log__a_flush_that_writes_nothing_leaves_no_empty_line, make_folder,
          remove_folder)
{
    struct call_log *log = NULL;
    assert_int_equal(call_log_new(dir, &topology, (struct incarnation){3}, &log), ERR_OK);

    write_to_full_disk(log, 1, 0);
    call_log_write(log, &record);
    call_log_free(&log);

    assert_int_equal(seq_of_line(0), 2);
}

TEST_WITH(test_call_log__a_partial_flush_loses_only_the_unwritten_entries, make_folder,
          remove_folder)
{
    struct call_log *log = NULL;
    struct stat one_line;
    assert_int_equal(call_log_new(dir, &topology, (struct incarnation){3}, &log), ERR_OK);
    call_log_write(log, &record);
    assert_int_equal(call_log_flush(log), ERR_OK);
    assert_int_equal(stat(path, &one_line), 0);

    /* Entry 2 fits, 3 is torn, and 4 is not written. */
    write_to_full_disk(log, 3, one_line.st_size + 10);
    assert_int_equal(call_log_lost(log), 2);

    /* Neither entry 5 nor the newline that ends the torn line is written. */
    write_to_full_disk(log, 1, 0);
    assert_int_equal(call_log_lost(log), 3);

    call_log_write(log, &record);
    call_log_free(&log);
    assert_int_equal(seq_of_line(1), 2);
    assert_int_equal(seq_of_line(3), 6);
}

#define WITH_FOLDER(test) cmocka_unit_test_setup_teardown(test, make_folder, remove_folder)
