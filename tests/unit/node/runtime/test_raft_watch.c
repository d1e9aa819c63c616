#include "node/runtime/raft/raft_disk.h"
#include "node/runtime/raft/raft_watch.h"
#include "tests/unit/support/raft_keys.h"
#include "tests/unit/support/small.h"
#include "tests/unit/unit.h"

#include <raft.h>
#include <signal.h>
#include <sys/resource.h>
#include <uv.h>

#define ENTRY_BYTES 4096
#define ENTRIES     8

/* One node's raft_io without libraft's core: the test calls the I/O functions directly. */
struct io {
    uv_loop_t loop;
    char dir[64];
    struct raft_disk *disk;
    struct raft_io *io;
    struct raft_io_append requests[2 * ENTRIES];
    unsigned asked, stored, waited;
    char waits_for[RAFT_DISK_TEXT_LEN];
    char failure[RAFT_DISK_TEXT_LEN];
    struct io *left_before;
};

static void on_lost(void *, struct proc_id)
{
}

static void on_refused(void *, enum err)
{
}

static void on_failed(void *context, enum err why, const char *what)
{
    struct io *t = context;
    assert_int_equal(why, ERR_IO);
    assert_string_equal(t->failure, ""); /* a failure is reported only once */
    snprintf(t->failure, sizeof t->failure, "%s", what);
}

static void on_waits(void *context, const char *what)
{
    struct io *t = context;
    t->waited++;
    snprintf(t->waits_for, sizeof t->waits_for, "%s", what);
}

static void on_tick(struct raft_io *)
{
}

static void on_message(struct raft_io *, struct raft_message *)
{
}

static struct io *io_new(void)
{
    static unsigned port = 18700; /* a new port each time: earlier tests leave theirs open */
    struct io *t = calloc(1, sizeof *t);
    struct raft_greeting_peers book = {0};
    char address[RAFT_ADDRESS_LEN];
    raft_term term = 0;
    raft_id vote = 0;
    struct raft_snapshot *snapshot = NULL;
    raft_index first = 0;
    struct raft_entry *entries = NULL;
    size_t n = 0;

    assert_non_null(t);
    small_folder(t->dir, sizeof t->dir);
    assert_int_equal(uv_loop_init(&t->loop), 0);

    snprintf(address, sizeof address, "127.99.%u.%u:%u", (unsigned)getpid() >> 8 & 255,
             (unsigned)getpid() & 255, port++);
    raft_keys_know(&book, 1, 1, address);

    const struct raft_disk_config config = {.loop = &t->loop,
                                            .folder = t->dir,
                                            .book = &book,
                                            .context = t,
                                            .peer_lost = on_lost,
                                            .refused = on_refused,
                                            .failed = on_failed,
                                            .waits = on_waits};
    assert_int_equal(raft_disk_new(&config, &t->disk), ERR_OK);

    t->io = raft_disk_io(t->disk);
    assert_int_equal(t->io->init(t->io, 1, address), 0);
    assert_int_equal(t->io->load(t->io, &term, &vote, &snapshot, &first, &entries, &n), 0);
    assert_int_equal(t->io->start(t->io, 100, on_tick, on_message), 0);
    return t;
}

/* libraft cannot close an I/O that has failed, so its memory, files and loop are left until
 * exit. They stay reachable, so that LeakSanitizer does not take them for a leak. */
static void io_leave(struct io *t)
{
    static struct io *volatile left;
    t->left_before = left;
    left = t;
    small_remove(t->dir);
}

static bool until(struct io *t, bool (*done)(const struct io *t), uint64_t ms)
{
    for (uint64_t end = uv_hrtime() / 1000000 + ms; !done(t) && uv_hrtime() / 1000000 < end;) {
        uv_run(&t->loop, UV_RUN_ONCE);
    }
    return done(t);
}

static bool all_stored(const struct io *t)
{
    return t->stored == ENTRIES;
}

static bool failed(const struct io *t)
{
    return t->failure[0] != '\0';
}

static void on_stored(struct raft_io_append *request, int status)
{
    struct io *t = request->data;
    t->stored += status == 0;
}

static void append(struct io *t)
{
    static uint8_t bytes[ENTRY_BYTES];
    static struct raft_entry entry = {
        .term = 1, .type = RAFT_COMMAND, .buf = {.base = bytes, .len = sizeof bytes}};
    struct raft_io_append *request = &t->requests[t->asked++];
    request->data = t;
    assert_int_equal(t->io->append(t->io, request, &entry, 1, on_stored), 0);
}

/* Make the kernel refuse every write beyond the first 64 bytes of a file, or lift that limit. */
static void refuse_writes(bool refuse)
{
    struct rlimit limit;
    signal(SIGXFSZ, SIG_IGN);
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &limit), 0);
    limit.rlim_cur = refuse ? 64 : limit.rlim_max;
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &limit), 0);
}

TEST(test_raft_watch__a_failed_write_is_reported_with_its_reason)
{
    struct io *t = io_new();
    for (unsigned i = 0; i < ENTRIES; i++) {
        append(t);
    }
    assert_true(until(t, all_stored, 10000));
    assert_false(failed(t));

    refuse_writes(true);
    append(t);
    bool reported = until(t, failed, 9000);
    refuse_writes(false);

    assert_true(reported);
    assert_non_null(strstr(t->failure, "the Raft log cannot be written"));
    assert_non_null(strstr(t->failure, "File too large"));
    io_leave(t);
}

TEST(test_raft_watch__a_failed_truncation_is_reported)
{
    struct io *t = io_new();
    for (unsigned i = 0; i < ENTRIES; i++) {
        append(t);
    }
    assert_true(until(t, all_stored, 10000));

    refuse_writes(true);
    assert_int_equal(t->io->truncate(t->io, ENTRIES / 2), 0);
    bool reported = until(t, failed, 9000);
    refuse_writes(false);

    assert_true(reported);
    assert_non_null(strstr(t->failure, "the Raft log cannot be written"));
    io_leave(t);
}

TEST(test_raft_watch__a_successful_truncation_is_not_reported)
{
    struct io *t = io_new();
    for (unsigned i = 0; i < ENTRIES; i++) {
        append(t);
    }
    assert_true(until(t, all_stored, 10000));

    assert_int_equal(t->io->truncate(t->io, ENTRIES / 2), 0);
    t->stored = ENTRIES - 1;
    append(t);
    assert_true(until(t, all_stored, 10000)); /* the append after the truncation */

    assert_false(until(t, failed, 1200));
    assert_int_equal(t->waited, 0);
    io_leave(t);
}

/* raft_watch counts timer ticks, not time. Make its timer fire every millisecond. */
static void speed_up_timer(uv_handle_t *handle, void *context)
{
    uv_timer_t *timer = (uv_timer_t *)handle;
    unsigned *sped_up = context;
    if (handle->type == UV_TIMER && uv_timer_get_repeat(timer) == RAFT_WATCH_TURN_MS) {
        uv_timer_set_repeat(timer, 1);
        assert_int_equal(uv_timer_again(timer), 0);
        ++*sped_up;
    }
}

static bool waited_twice(const struct io *t)
{
    return t->waited == 2;
}

static void on_put(struct raft_io_snapshot_put *, int status)
{
    fail_msg("a snapshot that cannot be stored is answered: %d", status);
}

TEST(test_raft_watch__a_stuck_snapshot_is_reported_repeatedly)
{
    static uint8_t bytes[ENTRY_BYTES];
    static struct raft_buffer content = {.base = bytes, .len = sizeof bytes};
    static struct raft_io_snapshot_put request;
    struct raft_snapshot snapshot = {.index = ENTRIES, .term = 1, .bufs = &content, .n_bufs = 1};
    struct io *t = io_new();
    unsigned sped_up = 0;

    for (unsigned i = 0; i < ENTRIES; i++) {
        append(t);
    }
    assert_true(until(t, all_stored, 10000));

    raft_configuration_init(&snapshot.configuration);
    assert_int_equal(raft_configuration_add(&snapshot.configuration, 1, "127.0.0.1:1", RAFT_VOTER),
                     0);

    refuse_writes(true);
    assert_int_equal(t->io->snapshot_put(t->io, ENTRIES, &request, &snapshot, on_put), 0);
    uv_walk(&t->loop, speed_up_timer, &sped_up);
    assert_int_equal(sped_up, 1);
    bool reported = until(t, waited_twice, 9000);
    refuse_writes(false);

    assert_true(reported);
    assert_non_null(strstr(t->waits_for, "no snapshot could be stored"));
    assert_false(failed(t));

    raft_configuration_close(&snapshot.configuration);
    io_leave(t);
}
