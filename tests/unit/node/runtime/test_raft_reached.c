/* The note is written by raft_disk, so the tests call its I/O as libraft would. */
#include "node/runtime/raft/raft_reached.h"

#include "node/base/wiped.h"
#include "node/runtime/raft/raft_check.h"
#include "node/runtime/raft/raft_disk.h"
#include "tests/unit/support/folder.h"

#include <stdio.h>
#include <stdlib.h>
#include <uv.h>

static struct folder root;
static uv_loop_t loop;
static struct raft_disk *disk;
static struct raft_io *io;
static uint32_t waiting;

static void shell(const char *line)
{
    char whole[512];
    snprintf(whole, sizeof whole, "cd %s && %s", root.path, line);
    assert_int_equal(system(whole), 0); /* NOLINT(cert-env33-c): the test's own words */
}

static void on_failed(void *, enum err, const char *what)
{
    fail_msg("%s", what);
}

static void on_closed(struct raft_io *)
{
    waiting--;
}

static void on_appended(struct raft_io_append *request, int status)
{
    assert_int_equal(status, 0);
    free(request);
    waiting--;
}

static void wait_until(uint32_t left)
{
    while (waiting > left) {
        uv_run(&loop, UV_RUN_ONCE);
    }
}

static int set_up(void **)
{
    static const struct raft_greeting_peers book = {.self = {1}};
    char folder[sizeof root.path + sizeof "/raft"];
    root = folder_make();
    shell("mkdir raft");
    snprintf(folder, sizeof folder, "%s/raft", root.path);

    assert_int_equal(uv_loop_init(&loop), 0);
    const struct raft_disk_config config = {.loop = &loop,
                                            .folder = folder,
                                            .state_dir = root.path,
                                            .book = &book,
                                            .failed = on_failed};
    assert_int_equal(raft_disk_new(&config, &disk), ERR_OK);
    io = raft_disk_io(disk);
    assert_int_equal(io->init(io, 1, "127.0.0.1:1"), 0);

    raft_term term = 0;
    raft_id vote = 0;
    raft_index first = 0;
    struct raft_snapshot *snapshot = NULL;
    struct raft_entry *entries = NULL;
    size_t n = 0;
    assert_int_equal(io->load(io, &term, &vote, &snapshot, &first, &entries, &n), 0);
    assert_int_equal(io->set_term(io, 1), 0);
    return 0;
}

static void stop(void)
{
    waiting++;
    io->close(io, on_closed);
    wait_until(0);
    raft_disk_free(&disk);
    uv_run(&loop, UV_RUN_DEFAULT);
    assert_int_equal(uv_loop_close(&loop), 0);
}

static int tear_down(void **)
{
    shell("rm -r \"$PWD\"");
    return 0;
}

static void begin_append(unsigned n)
{
    static uint64_t content;
    static struct raft_entry entries[8];
    for (unsigned i = 0; i < n; i++) {
        entries[i] = (struct raft_entry){
            .term = 1, .type = RAFT_COMMAND, .buf = {.base = &content, .len = sizeof content}};
    }

    waiting++;
    struct raft_io_append *request = calloc(1, sizeof *request);
    assert_int_equal(io->append(io, request, entries, n, on_appended), 0);
}

static void append(unsigned n)
{
    begin_append(n);
    wait_until(0);
}

static uint64_t noted(void)
{
    uint64_t index = 0;
    assert_int_equal(raft_check_mark_read(root.path, WIPED_REACHED_FILE, &index), ERR_OK);
    return index;
}

TEST_WITH(test_raft_reached__a_copy_that_lacks_the_last_entry_is_old, set_up, tear_down)
{
    append(3);
    shell("cp -a raft copy");
    append(1);
    stop();
    assert_false(raft_reached_is_ahead(root.path));

    shell("rm -r raft && mv copy raft");
    assert_true(raft_reached_is_ahead(root.path));
}

TEST_WITH(test_raft_reached__a_log_that_was_cut_is_no_copy, set_up, tear_down)
{
    append(5);
    assert_int_equal(io->truncate(io, 3), 0);
    assert_int_equal(noted(), 2);

    append(1);
    stop();
    assert_int_equal(noted(), 3);
    assert_false(raft_reached_is_ahead(root.path));
}

TEST_WITH(test_raft_reached__entries_that_are_cut_as_they_are_written_do_not_count, set_up,
          tear_down)
{
    append(2);
    begin_append(4);
    assert_int_equal(io->truncate(io, 4), 0);
    begin_append(5);

    /* The cut comes next, and a crash then leaves three entries. */
    wait_until(1);
    assert_true(noted() <= 3);

    wait_until(0);
    assert_int_equal(noted(), 8);
    stop();
}

TEST_WITH(test_raft_reached__the_log_of_a_running_node_is_not_judged, set_up, tear_down)
{
    append(3);
    shell("cp -a raft copy");
    append(1);
    shell("mv raft own && mv copy raft");
    assert_false(raft_reached_is_ahead(root.path));

    shell("mv raft copy && mv own raft");
    stop();
}
