#include "node/runtime/store/store.h"

#include "node/runtime/os/log.h"
#include "node/runtime/os/loop.h"
#include "node/runtime/store/logger.h"
#include "proto/record.h"
#include "tests/unit/support/sample.h"
#include "tests/unit/support/small.h"
#include "tests/unit/unit.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/stat.h>
#include <sys/wait.h>

#define PAGE    4096
#define RECORDS 200

static struct topology topology;
static char dir[64];
static struct msg msg;
static unsigned restored;

static int set_up(void **)
{
    log_setup("test", LOG_ERROR);
    small_topology(&topology);
    small_folder(dir, sizeof dir);
    restored = 0;
    return 0;
}

static int tear_down(void **)
{
    small_remove(dir);
    return 0;
}

static void on_one(void *, const struct msg *m)
{
    restored += m->kind == MSG_RECORD_TCD;
}

static void no_trace(void *, const struct event *)
{
}

static const char *path_of(const struct store_backend *backend, const char *suffix)
{
    static char path[2][160];
    static unsigned turn;
    turn = !turn;
    snprintf(path[turn], sizeof path[turn], "%s/%s%s", dir, backend->file, suffix);
    return path[turn];
}

static void put_records(struct store *s, uint32_t from, uint32_t to)
{
    for (uint32_t i = from; i <= to; i++) {
        sample_msg(MSG_RECORD_TCD, &msg);
        record_order(&msg, (struct proc_id){0}, 0);
        msg.record_tcd.outbox = i;
        msg.record_tcd.icr_call_key = i;
        store_put(s, "pga", &msg);
    }

    uint64_t ticket = store_commit_last(s, loop_now(), no_trace, NULL);
    assert_true(ticket >= to - from + 1);
}

/* Create a database with RECORDS records. Closing it moves the WAL into the main file. */
static void fill(const struct store_backend *backend)
{
    struct store *s = NULL;
    assert_int_equal(store_new(dir, &topology, backend, &s), ERR_OK);
    put_records(s, 1, RECORDS);
    store_free(&s);
}

/* Overwrite the header of one page of the database file. */
static void damage(const struct store_backend *backend, off_t page)
{
    const uint8_t junk[64] = {0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff};
    int fd = open(path_of(backend, ""), O_WRONLY);
    assert_int_equal(pwrite(fd, junk, sizeof junk, page * PAGE), sizeof junk);
    close(fd);
}

static off_t pages_of(const struct store_backend *backend)
{
    struct stat st;
    assert_int_equal(stat(path_of(backend, ""), &st), 0);
    return st.st_size / PAGE;
}

static void move_away(const struct store_backend *backend)
{
    assert_int_equal(rename(path_of(backend, ""), path_of(backend, ".damaged")), 0);
}

/* -- A copy of the file. -- */

static void shell(const char *line)
{
    char whole[512];
    snprintf(whole, sizeof whole, "cd %s && %s", dir, line);
    assert_int_equal(system(whole), 0); /* NOLINT(cert-env33-c): the test's own words */
}

static enum err start_and_stop(void)
{
    struct store *s = NULL;
    const enum err err = store_new(dir, &topology, &outbox_db_backend, &s);
    store_free(&s);
    return err;
}

TEST_WITH(test_store__a_file_without_its_write_ahead_log_is_refused, set_up, tear_down)
{
    struct store *s = NULL;
    assert_int_equal(store_new(dir, &topology, &outbox_db_backend, &s), ERR_OK);

    sqlite3 *db = NULL;
    assert_int_equal(sqlite3_open(path_of(&outbox_db_backend, ""), &db), SQLITE_OK);
    assert_int_equal(sqlite3_exec(db, "PRAGMA wal_checkpoint(TRUNCATE)", NULL, NULL, NULL), 0);
    assert_int_equal(sqlite3_close(db), SQLITE_OK);
    put_records(s, 1, 1);
    shell("cp outbox.db copy");
    store_free(&s);

    shell("cp copy outbox.db");
    assert_int_equal(start_and_stop(), ERR_CORRUPT);
    shell("cmp copy outbox.db && touch abstains");
    assert_int_equal(start_and_stop(), ERR_OK);
}

TEST_WITH(test_store__a_start_that_is_killed_while_it_marks_the_file_spoils_nothing, set_up,
          tear_down)
{
    fill(&outbox_db_backend);
    shell("cp outbox.db before.db && cp reached before");
    assert_int_equal(start_and_stop(), ERR_OK);
    shell("cp outbox.db after.db && echo $(cut -d ' ' -f 1-3 before) $(cut -d ' ' -f 2 reached) "
          ">between");

    shell("cp between reached && cp before.db outbox.db");
    assert_int_equal(start_and_stop(), ERR_OK);
    shell("cp between reached && cp after.db outbox.db");
    assert_int_equal(start_and_stop(), ERR_OK);
}

TEST_WITH(test_store__a_power_cut_that_takes_the_last_count_spoils_nothing, set_up, tear_down)
{
    struct store *s = NULL;
    assert_int_equal(store_new(dir, &topology, &outbox_db_backend, &s), ERR_OK);
    shell("cp reached synced");
    put_records(s, 1, 1);
    store_free(&s);

    shell("! cmp -s synced reached && cp synced reached");
    assert_int_equal(start_and_stop(), ERR_OK);
}

TEST_WITH(test_store__a_count_of_a_later_format_is_refused, set_up, tear_down)
{
    fill(&outbox_db_backend);
    shell("echo 2 >reached");
    assert_int_equal(start_and_stop(), ERR_VERSION);
    shell("grep -qx 2 reached");
}

TEST_WITH(test_store__the_write_ahead_log_of_a_file_that_was_moved_away_is_kept, set_up, tear_down)
{
    struct store *s = NULL;
    assert_int_equal(store_new(dir, &topology, &outbox_db_backend, &s), ERR_OK);
    put_records(s, 1, 1);
    shell("cp outbox.db-wal copy");
    store_free(&s);

    shell("rm outbox.db && cp copy outbox.db-wal");
    assert_int_equal(start_and_stop(), ERR_OK);
    shell("cmp copy outbox.db-wal.left-*");
}

/* -- A file that another process has locked. -- */

/* Fork a process that locks the file and unlocks it after `ms`; with -1, only when it is killed. */
static pid_t lock(const struct store_backend *backend, int ms)
{
    int ready[2];
    char byte = 0;
    assert_int_equal(pipe(ready), 0);

    pid_t pid = fork();
    if (pid == 0) {
        sqlite3 *db = NULL;
        bool good = sqlite3_open(path_of(backend, ""), &db) == SQLITE_OK &&
                    sqlite3_exec(db, "PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE", NULL, NULL,
                                 NULL) == SQLITE_OK &&
                    write(ready[1], &byte, 1) == 1;
        poll(NULL, 0, good ? ms : 0);
        sqlite3_close(db);
        _exit(0);
    }

    close(ready[1]);
    assert_int_equal(read(ready[0], &byte, 1), 1);
    close(ready[0]);
    return pid;
}

TEST_WITH(test_store__opening_waits_for_a_short_lock, set_up, tear_down)
{
    struct store *s = NULL;
    fill(&outbox_db_backend);
    pid_t pid = lock(&outbox_db_backend, 300);

    assert_int_equal(store_new(dir, &topology, &outbox_db_backend, &s), ERR_OK);
    assert_int_equal(store_restore(s, on_one, NULL), ERR_OK);
    assert_int_equal(restored, RECORDS);
    store_free(&s);
    waitpid(pid, NULL, 0);
}

TEST_WITH(test_store__a_lasting_lock_is_a_timeout_and_not_damage, set_up, tear_down)
{
    struct store *s = NULL;
    fill(&logger_backend);
    pid_t pid = lock(&logger_backend, -1);

    assert_int_equal(store_new(dir, &topology, &logger_backend, &s), ERR_TIMEOUT);
    assert_int_not_equal(access(path_of(&logger_backend, ".rescued"), F_OK), 0);

    kill(pid, SIGKILL);
    waitpid(pid, NULL, 0);
    assert_int_equal(store_new(dir, &topology, &logger_backend, &s), ERR_OK);
    store_free(&s);
}

TEST_WITH(test_store__a_commit_does_not_wait_long_for_a_lock, set_up, tear_down)
{
    struct store *s = NULL;
    sqlite3 *db = NULL;
    fill(&outbox_db_backend);
    assert_int_equal(store_new(dir, &topology, &outbox_db_backend, &s), ERR_OK);
    assert_int_equal(sqlite3_open(path_of(&outbox_db_backend, ""), &db), SQLITE_OK);
    assert_int_equal(sqlite3_exec(db, "BEGIN IMMEDIATE", NULL, NULL, NULL), SQLITE_OK);

    sample_msg(MSG_RECORD_TCD, &msg);
    msg.record_tcd.outbox = RECORDS + 1;
    uint64_t ticket = store_put(s, "pga", &msg);
    struct instant before = loop_now();
    assert_true(store_commit(s, before, no_trace, NULL) < ticket);
    assert_true(loop_now().us - before.us < 1000000);

    sqlite3_close(db);
    assert_int_equal(store_commit_last(s, loop_now(), no_trace, NULL), ticket);
    store_free(&s);
}

/* -- A damaged file. -- */

TEST_WITH(test_store__the_readable_rows_of_a_damaged_outbox_are_rescued, set_up, tear_down)
{
    struct store *s = NULL;
    fill(&outbox_db_backend);
    damage(&outbox_db_backend, pages_of(&outbox_db_backend) / 2);

    assert_int_equal(store_new(dir, &topology, &outbox_db_backend, &s), ERR_CORRUPT);
    /* The damaged file is refused until it is moved away. */
    assert_int_equal(store_new(dir, &topology, &outbox_db_backend, &s), ERR_CORRUPT);

    move_away(&outbox_db_backend);
    assert_int_equal(store_new(dir, &topology, &outbox_db_backend, &s), ERR_OK);
    assert_int_equal(store_restore(s, on_one, NULL), ERR_OK);
    print_message("%u of %u records\n", restored, RECORDS);
    assert_in_range(restored, RECORDS * 3 / 4, RECORDS - 1);
    store_free(&s);
}

TEST_WITH(test_store__a_row_with_a_wrong_checksum_is_not_rescued, set_up, tear_down)
{
    struct store *s = NULL;
    sqlite3 *db = NULL;
    fill(&outbox_db_backend);
    assert_int_equal(sqlite3_open(path_of(&outbox_db_backend, ""), &db), SQLITE_OK);
    assert_int_equal(
        sqlite3_exec(db, "UPDATE Outbox SET Checksum = 1 WHERE Number = 7", NULL, NULL, NULL),
        SQLITE_OK);
    sqlite3_close(db);

    assert_int_equal(store_new(dir, &topology, &outbox_db_backend, &s), ERR_OK);
    assert_int_equal(store_restore(s, on_one, NULL), ERR_CORRUPT);
    store_free(&s);

    move_away(&outbox_db_backend);
    restored = 0;
    assert_int_equal(store_new(dir, &topology, &outbox_db_backend, &s), ERR_OK);
    assert_int_equal(store_restore(s, on_one, NULL), ERR_OK);
    assert_int_equal(restored, RECORDS - 1);
    store_free(&s);
}

TEST_WITH(test_store__a_rescued_logger_reuses_no_recovery_key, set_up, tear_down)
{
    struct store *s = NULL;
    struct world_rows rows;
    fill(&logger_backend);
    for (off_t page = 1, last = pages_of(&logger_backend); page < last; page++) {
        /* Damage each page in turn, except the schema's. New rows must be stored in every case. */
        damage(&logger_backend, page);
        assert_int_equal(store_new(dir, &topology, &logger_backend, &s), ERR_CORRUPT);
        move_away(&logger_backend);
        assert_int_equal(store_new(dir, &topology, &logger_backend, &s), ERR_OK);

        store_rows(s, &rows);
        uint64_t before = rows.tcd;
        put_records(s, RECORDS + 1, RECORDS + 3);
        store_rows(s, &rows);
        assert_int_equal(rows.tcd, before + 3);

        store_free(&s);
        assert_int_equal(unlink(path_of(&logger_backend, "")), 0);
        fill(&logger_backend);
    }
}

TEST_WITH(test_store__a_damaged_duplexed_logger_restarts_empty, set_up, tear_down)
{
    struct store *s = NULL;
    struct world_rows rows;
    small_proc(&topology, "icmb", PROC_ICM);
    fill(&logger_backend);
    damage(&logger_backend, pages_of(&logger_backend) / 2);

    assert_int_equal(store_new(dir, &topology, &logger_backend, &s), ERR_CORRUPT);

    move_away(&logger_backend);
    assert_int_equal(store_new(dir, &topology, &logger_backend, &s), ERR_OK);
    store_rows(s, &rows);
    assert_int_equal(rows.tcd, 0);
    store_free(&s);
}
