#include "node/runtime/raft/raft_disk.h"

#include "node/base/memory.h"
#include "node/base/proc_set.h"
#include "node/base/wiped.h"
#include "node/runtime/raft/raft_check.h"
#include "node/runtime/raft/raft_reached.h"
#include "node/runtime/raft/raft_tcp.h"
#include "node/runtime/raft/raft_watch.h"

#include <errno.h>
#include <fcntl.h>
#include <raft/uv.h>
#include <signal.h>
#include <stdatomic.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/statvfs.h>
#include <unistd.h>

/* libraft counts free space in KiB, in an unsigned short: three segments must stay below 64 MiB. */
#define SEGMENT_BYTES    8388608
#define CONNECT_RETRY_MS 100
#define DISK_RETRY_MS    (RAFT_WATCH_LOST_MS + 1000)

/* One timer drives both the mark and raft_watch. */
#define TURN_MS RAFT_WATCH_TURN_MS

static_assert(RAFT_DISK_TEXT_LEN == RAFT_CHECK_TEXT_LEN, "one text");

struct raft_disk {
    struct raft_disk_config config;
    char folder[4096];
    struct raft_io io;       /* libraft's I/O, with some functions replaced by our wrappers */
    struct raft_io original; /* libraft's original functions */
    struct raft_greeting_peers book;
    struct raft_uv_transport transport;
    uv_timer_t timer;
    uv_work_t mark_work;
    uv_mutex_t mark_lock; /* guards `mark` and its file; it is held during a sync */
    int mark_fd;
    int reached_fd;          /* -1: there is no state folder */
    uint64_t mark;           /* the index in the mark file */
    uint64_t next;           /* the index of the next append */
    uint64_t cuts;           /* how often the log was shortened */
    _Atomic uint64_t stored; /* the last index that is on disk; only the loop changes it */
    struct raft_watch watch;
    bool marking, closing, free_wanted, failed;
    uint64_t lost;    /* peers to probe again at the next timer tick; bit v is process v */
    bool was_full;    /* the disk was full the last time that an append stalled */
    unsigned handles; /* our libuv handles that are not closed yet */
};

static struct raft_disk *disk_of(struct raft_io *io)
{
    return (struct raft_disk *)(void *)((char *)io - offsetof(struct raft_disk, io));
}

static void report_failure(struct raft_disk *d, const char *what)
{
    if (!d->failed) {
        d->failed = true;
        d->config.failed(d->config.context, ERR_IO, what);
    }
}

static void fail(struct raft_disk *d, const char *what, int code)
{
    char text[RAFT_DISK_TEXT_LEN];
    if (code != RAFT_CANCELED) {
        snprintf(text, sizeof text, "%s: %s %s", what, raft_strerror(code), d->io.errmsg);
        report_failure(d, text);
    }
}

bool raft_disk_has_vote(const char *folder)
{
    char path[4096];
    for (unsigned i = 1; i <= 2; i++) {
        snprintf(path, sizeof path, "%s/metadata%u", folder, i);
        if (access(path, F_OK) == 0 || errno != ENOENT) {
            return true;
        }
    }
    return false;
}

enum err raft_disk_check(const char *folder, char ret_text[RAFT_DISK_TEXT_LEN])
{
    return raft_check_folder(folder, ret_text);
}

/* -- The mark: raised after the log is written, lowered before the log is truncated. -- */

static int mark_write(struct raft_disk *d, uint64_t index)
{
    uint8_t bytes[RAFT_CHECK_MARK_LEN];
    raft_check_mark_encode(index, bytes);
    if (pwrite(d->mark_fd, bytes, sizeof bytes, 0) != (ssize_t)sizeof bytes ||
        fdatasync(d->mark_fd) != 0) {
        return RAFT_IOERR;
    }
    d->mark = index;
    return 0;
}

static void mark_in_thread(uv_work_t *work)
{
    struct raft_disk *d = work->data;
    if (d->reached_fd >= 0) {
        (void)fdatasync(d->reached_fd); /* or a power cut would take the last half minute of it */
    }

    uv_mutex_lock(&d->mark_lock);
    const uint64_t stored = d->stored;
    if (stored > d->mark) {
        /* A failure leaves an older mark, which is safe. The log's writes report a broken disk. */
        (void)mark_write(d, stored);
    }
    uv_mutex_unlock(&d->mark_lock);
}

static void maybe_free(struct raft_disk *d)
{
    if (!d->free_wanted || d->handles > 0 || d->marking) {
        return;
    }

    raft_uv_close(&d->io);
    raft_tcp_deinit(&d->transport);
    uv_mutex_destroy(&d->mark_lock);
    raft_watch_deinit(&d->watch);
    if (d->mark_fd >= 0) {
        close(d->mark_fd);
    }
    if (d->reached_fd >= 0) {
        close(d->reached_fd);
    }
    free(d);
}

static void mark_done(uv_work_t *work, int)
{
    struct raft_disk *d = work->data;
    d->marking = false;
    maybe_free(d);
}

/* An append has stalled. That is expected if there is no space for another segment, and libraft
 * will retry. Otherwise the disk has failed. */
static void check_free_space(struct raft_disk *d)
{
    struct statvfs fs;
    bool full = statvfs(d->folder, &fs) == 0 && fs.f_blocks > 0 &&
                (uint64_t)fs.f_bavail * fs.f_frsize < 2 * SEGMENT_BYTES;

    if (full) {
        d->config.waits(d->config.context, "the disk is full: entries wait for room");
    } else if (!d->was_full) { /* if space was just freed, wait for libraft's retry */
        report_failure(d, "the Raft log cannot be written: the disk does not answer");
    }
    d->was_full = full;
}

static void watch_disk(struct raft_disk *d)
{
    char why[RAFT_WATCH_TEXT_LEN], text[RAFT_DISK_TEXT_LEN];
    switch (raft_watch_turn(&d->watch, why)) {
    case RAFT_WATCH_OK:
        return;
    case RAFT_WATCH_FAILED:
        snprintf(text, sizeof text, "the Raft log cannot be written: %s", why);
        report_failure(d, text);
        return;
    case RAFT_WATCH_LOST:
        check_free_space(d);
        return;
    case RAFT_WATCH_SLOW:
        d->config.waits(
            d->config.context,
            "no snapshot could be stored for a minute: the log grows until one is stored");
        return;
    }
    UNREACHABLE("every status is handled above");
}

/* The node must end at once. While it still answers, `rehome heal` takes it for well. */
static void on_write_failed(void *context)
{
    struct raft_disk *d = context;
    if (!d->closing) {
        watch_disk(d);
    }
}

static void on_probe_sent(struct raft_io_send *req, int)
{
    free(req);
}

/* Write to the connection of each peer in the bit set, so that libraft detects a dead one. The
 * message is an AppendEntries result of term 0, which every node ignores. */
static void probe_peers(struct raft_disk *d, uint64_t peers)
{
    for (const struct raft_greeting_peer *p = d->book.peers; p < d->book.peers + d->book.n; p++) {
        if (!proc_set_has(peers, p->id) || d->closing) {
            continue;
        }

        const struct raft_message probe = {
            .type = RAFT_APPEND_ENTRIES_RESULT, .server_id = p->id.v, .server_address = p->address};
        struct raft_io_send *req = memory_new(1, sizeof *req);
        if (d->original.send(&d->io, req, &probe, on_probe_sent) != 0) {
            free(req);
        }
    }
}

/* The first write provokes a TCP reset, and only a write after the reset fails. On loopback that is
 * the second probe here; over a network it is the probe at the next timer tick. */
void raft_disk_redial(struct raft_disk *d, struct proc_id peer)
{
    d->lost |= proc_set_of(peer);
    probe_peers(d, proc_set_of(peer));
    probe_peers(d, proc_set_of(peer));
}

static void on_timer(uv_timer_t *timer)
{
    struct raft_disk *d = timer->data;
    if (!d->closing) {
        watch_disk(d);
        probe_peers(d, d->lost);
        d->lost = 0;
    }

    if (d->marking || d->closing || d->stored <= d->mark) {
        return;
    }

    d->mark_work.data = d;
    d->marking = uv_queue_work(d->config.loop, &d->mark_work, mark_in_thread, mark_done) == 0;
}

static int reached_lower(struct raft_disk *d)
{
    return d->reached_fd < 0 || raft_reached_lower(d->reached_fd, d->stored) ? 0 : RAFT_IOERR;
}

/* Lower the mark to `index` before the log is shortened on purpose, so that the next start does not
 * report lost entries. */
static int mark_lower(struct raft_disk *d, uint64_t index)
{
    int code = 0;
    uv_mutex_lock(&d->mark_lock);
    if (d->stored > index) {
        d->stored = index;
        code = reached_lower(d);
    }
    if (code == 0 && index < d->mark) {
        code = mark_write(d, index);
    }
    uv_mutex_unlock(&d->mark_lock);
    return code;
}

/* -- Wrappers around libraft's disk functions. -- */

struct append {
    struct raft_io_append ours, *theirs;
    struct raft_disk *disk;
    uint64_t last;
    uint64_t cuts; /* of the log, when the append began */
};

static int report_errno(struct raft_disk *d, const char *what)
{
    int code = errno == ENOSPC ? RAFT_NOSPACE : RAFT_IOERR;
    snprintf(d->io.errmsg, sizeof d->io.errmsg, "%s: %s", what, strerror(errno));
    return code;
}

/* libraft opens its files by name, so it would write into a copy that the user has put back. */
static int check_folder(struct raft_disk *d)
{
    if (d->config.is_gone != NULL && d->config.is_gone()) {
        report_failure(d, "the state folder is gone");
        return RAFT_IOERR;
    }
    return 0;
}

static int open_mark(struct raft_disk *d)
{
    char path[4200];
    snprintf(path, sizeof path, "%s/%s", d->folder, RAFT_CHECK_MARK);
    enum err err = raft_check_mark_read(d->folder, RAFT_CHECK_MARK, &d->mark);
    if (err != ERR_OK && err != ERR_UNKNOWN) {
        return report_errno(d, RAFT_CHECK_MARK " cannot be read");
    }

    d->mark_fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    if (d->mark_fd < 0 || (err == ERR_UNKNOWN && mark_write(d, 0) != 0)) {
        return report_errno(d, RAFT_CHECK_MARK " cannot be written");
    }
    return 0;
}

/* The note may be of a log that the node has lost, so it begins again at the mark of this one. */
static int open_reached(struct raft_disk *d)
{
    if (d->config.state_dir == NULL) {
        return 0;
    }

    d->reached_fd = raft_reached_open(d->config.state_dir);
    if (d->reached_fd < 0 || !raft_reached_lower(d->reached_fd, d->mark)) {
        return report_errno(d, WIPED_REACHED_FILE " cannot be written");
    }
    return 0;
}

static void note_stored(struct raft_disk *d, uint64_t index)
{
    d->stored = index;
    if (d->reached_fd >= 0) {
        raft_reached_raise(d->reached_fd, index);
    }
}

static bool supports_tmpfile(const char *folder)
{
    int fd = open(folder, O_TMPFILE | O_WRONLY | O_CLOEXEC, 0600);
    if (fd >= 0) {
        close(fd);
    }
    return fd >= 0 || (errno != EOPNOTSUPP && errno != EISDIR && errno != EINVAL);
}

/* libraft probes the file system for its needs, but not for O_TMPFILE. It stores snapshots that
 * way, and retries forever where that is unsupported. So a new node refuses such a file system; a
 * node that already has state there (the first release allowed it) continues with a warning. */
static int io_init(struct raft_io *io, raft_id id, const char *address)
{
    struct raft_disk *d = disk_of(io);
    if (!supports_tmpfile(d->folder)) {
        if (!raft_disk_has_vote(d->folder)) {
            snprintf(io->errmsg, sizeof io->errmsg,
                     "unsupported file system: no files without a name (O_TMPFILE)");
            return RAFT_IOERR;
        }
        d->config.waits(d->config.context, "no snapshot can be stored, and the log grows: this "
                                           "file system has no files without a name (O_TMPFILE)");
    }

    TRY(open_mark(d));
    TRY(open_reached(d));
    return d->original.init(io, id, address);
}

static int io_load(struct raft_io *io, raft_term *term, raft_id *voted_for,
                   struct raft_snapshot **snapshot, raft_index *start_index,
                   struct raft_entry *entries[], size_t *n_entries)
{
    struct raft_disk *d = disk_of(io);
    int code = d->original.load(io, term, voted_for, snapshot, start_index, entries, n_entries);
    if (code == 0) {
        d->next = *start_index + *n_entries;
        note_stored(d, d->next - 1);
    }
    return code;
}

/* libraft dials a node when it first has a message for it. Followers would therefore connect to
 * each other only in their first election, and delay it by several round trips. */
static int io_start(struct raft_io *io, unsigned msecs, raft_io_tick_cb tick, raft_io_recv_cb recv)
{
    struct raft_disk *d = disk_of(io);
    TRY(d->original.start(io, msecs, tick, recv));

    probe_peers(d, ~proc_set_of(d->book.self));
    return 0;
}

static void on_append(struct raft_io_append *req, int status)
{
    struct append *a = req->data;
    struct raft_disk *d = a->disk;
    struct raft_io_append *theirs = a->theirs;

    /* If the log was cut during the write, those entries may be about to go, although new ones have
     * their indexes already. Taking mark_lock here would stop the event loop for as long as the
     * mark's sync takes. */
    if (status == 0 && a->cuts == d->cuts && a->last > d->stored) {
        note_stored(d, a->last);
    }

    raft_free(a);
    raft_watch_answered(&d->watch.appends);
    if (status != 0) {
        fail(d, "append to the log", status);
    }
    theirs->cb(theirs, status);
}

static int io_append(struct raft_io *io, struct raft_io_append *req,
                     const struct raft_entry entries[], unsigned n, raft_io_append_cb cb)
{
    struct raft_disk *d = disk_of(io);
    struct append *a = raft_malloc(sizeof *a);
    if (a == NULL) {
        return RAFT_NOMEM;
    }

    *a = (struct append){.theirs = req, .disk = d, .last = d->next + n - 1, .cuts = d->cuts};
    a->ours.data = a;
    req->cb = cb;
    d->next += n;

    int code = d->original.append(io, &a->ours, entries, n, on_append);
    if (code != 0) {
        d->next -= n;
        raft_free(a);
        fail(d, "append to the log", code);
    } else {
        raft_watch_asked(&d->watch.appends);
    }
    return code;
}

static int io_truncate(struct raft_io *io, raft_index index)
{
    struct raft_disk *d = disk_of(io);
    TRY(check_folder(d));

    int code = 0;
    if (index <= d->mark || index <= d->stored) {
        code = mark_lower(d, index - 1);
    }
    if (code == 0) {
        code = d->original.truncate(io, index);
    }

    if (code != 0) {
        fail(d, "cut the log", code);
        return code;
    }

    d->next = index;
    d->cuts++;
    return 0;
}

struct put {
    struct raft_io_snapshot_put ours, *theirs;
    struct raft_disk *disk;
};

static void on_put(struct raft_io_snapshot_put *req, int status)
{
    struct put *p = req->data;
    struct raft_io_snapshot_put *theirs = p->theirs;
    raft_watch_answered(&p->disk->watch.snapshots);
    if (status != 0) {
        fail(p->disk, "store a snapshot", status);
    }
    raft_free(p);
    theirs->cb(theirs, status);
}

static int io_snapshot_put(struct raft_io *io, unsigned trailing, struct raft_io_snapshot_put *req,
                           const struct raft_snapshot *snapshot, raft_io_snapshot_put_cb cb)
{
    struct raft_disk *d = disk_of(io);
    TRY(check_folder(d));

    struct put *p = raft_malloc(sizeof *p);
    if (p == NULL) {
        return RAFT_NOMEM;
    }

    *p = (struct put){.theirs = req, .disk = d};
    p->ours.data = p;
    req->cb = cb;

    int code = 0;
    if (trailing == 0) { /* a snapshot from the leader: the log restarts after it */
        code = mark_lower(d, snapshot->index);
        d->next = snapshot->index + 1;
        d->cuts++;
    }
    if (code == 0) {
        code = d->original.snapshot_put(io, trailing, &p->ours, snapshot, on_put);
    }

    if (code != 0) {
        raft_free(p);
        fail(d, "store a snapshot", code);
    } else {
        raft_watch_asked(&d->watch.snapshots);
    }
    return code;
}

static int io_set_term(struct raft_io *io, raft_term term)
{
    struct raft_disk *d = disk_of(io);
    TRY(check_folder(d));

    int code = d->original.set_term(io, term);
    if (code != 0) {
        fail(d, "store the term", code);
    }
    return code;
}

static int io_set_vote(struct raft_io *io, raft_id id)
{
    struct raft_disk *d = disk_of(io);
    TRY(check_folder(d));

    int code = d->original.set_vote(io, id);
    if (code != 0) {
        fail(d, "store the vote", code);
    }
    return code;
}

/* A request for a vote, or its answer. Neither points to memory of libraft. */
struct vote {
    struct raft_io_send ours, *theirs;
    struct raft_disk *disk;
    struct raft_message message;
    bool resent;
};

/* A failed write makes libraft dial again, and it queues messages until it has a connection. */
static void on_vote_sent(struct raft_io_send *req, int status)
{
    struct vote *v = req->data;
    struct raft_disk *d = v->disk;
    if (status == RAFT_IOERR && !v->resent && !d->closing) {
        v->resent = true;
        if (d->original.send(&d->io, &v->ours, &v->message, on_vote_sent) == 0) {
            return;
        }
    }

    struct raft_io_send *theirs = v->theirs;
    free(v);
    if (theirs->cb != NULL) {
        theirs->cb(theirs, status);
    }
}

/* Send a vote once more if its write fails; libraft would not repeat it in that election. The
 * probes of raft_disk_redial can come too early: a dying process closes its sockets one by one. */
static int io_send(struct raft_io *io, struct raft_io_send *req, const struct raft_message *message,
                   raft_io_send_cb cb)
{
    struct raft_disk *d = disk_of(io);
    const struct raft_greeting_peer *peer = raft_greeting_peer(&d->book, message->server_id);
    if (peer == NULL ||
        (message->type != RAFT_REQUEST_VOTE && message->type != RAFT_REQUEST_VOTE_RESULT)) {
        return d->original.send(io, req, message, cb);
    }

    struct vote *v = memory_new(1, sizeof *v);
    *v = (struct vote){.ours = {.data = v}, .theirs = req, .disk = d, .message = *message};
    v->message.server_address = peer->address; /* the caller's text may not outlive this call */
    req->cb = cb;

    int code = d->original.send(io, &v->ours, &v->message, on_vote_sent);
    if (code != 0) {
        free(v);
    }
    return code;
}

static void on_handle_closed(uv_handle_t *handle)
{
    struct raft_disk *d = handle->data;
    d->handles--;
    maybe_free(d);
}

static void io_close(struct raft_io *io, raft_io_close_cb cb)
{
    struct raft_disk *d = disk_of(io);
    d->closing = true;
    uv_close((uv_handle_t *)&d->timer, on_handle_closed);
    d->original.close(io, cb);
}

/* -- Setup and teardown. -- */

static void wrap(struct raft_disk *d)
{
    d->original = d->io;
    d->io.init = io_init;
    d->io.load = io_load;
    d->io.start = io_start;
    d->io.append = io_append;
    d->io.truncate = io_truncate;
    d->io.snapshot_put = io_snapshot_put;
    d->io.set_term = io_set_term;
    d->io.set_vote = io_set_vote;
    d->io.send = io_send;
    d->io.close = io_close;

    raft_uv_set_segment_size(&d->io, SEGMENT_BYTES);
    raft_uv_set_auto_recovery(&d->io, false); /* it would silently drop a damaged end of the log */
    raft_uv_set_disk_retry(&d->io, DISK_RETRY_MS);
    raft_uv_set_tracer(&d->io, &d->watch.tracer);
    raft_uv_set_connect_retry_delay(&d->io, CONNECT_RETRY_MS);
}

/* -- libraft gets zeroed memory, so that a snapshot that it failed to read can be detected. -- */

static void *zeroed(void *, size_t size)
{
    return calloc(1, size); /* libraft handles NULL itself */
}

static void zero_memory(void)
{
    static struct raft_heap heap;
    if (raft_heap_get() != &heap) {
        heap = *raft_heap_get();
        heap.malloc = zeroed;
        raft_heap_set(&heap);
    }
}

enum err raft_disk_new(const struct raft_disk_config *config, struct raft_disk **ret)
{
    struct raft_disk *d = memory_new(1, sizeof *d);

    d->config = *config;
    d->mark_fd = -1;
    d->reached_fd = -1;
    zero_memory();

    /* libuv may write to a socket that its peer has closed: that must fail, not kill the
     * process. */
    signal(SIGPIPE, SIG_IGN);
    snprintf(d->folder, sizeof d->folder, "%s", config->folder);

    if (!raft_watch_init(&d->watch, on_write_failed, d)) {
        goto fail_memory;
    }
    if (uv_mutex_init(&d->mark_lock) != 0) {
        goto fail_watch;
    }

    d->book = *config->book;
    const struct raft_tcp_config net = {.loop = config->loop,
                                        .book = &d->book,
                                        .context = config->context,
                                        .peer_lost = config->peer_lost,
                                        .refused = config->refused,
                                        .greeted = config->greeted,
                                        .failed = config->failed};
    raft_tcp_init(&d->transport, &net);

    d->io.version = 2;
    if (raft_uv_init(&d->io, config->loop, d->folder, &d->transport) != 0) {
        goto fail_transport;
    }
    wrap(d);

    if (uv_timer_init(config->loop, &d->timer) != 0) {
        goto fail_io;
    }
    d->timer.data = d;
    d->handles = 1;
    if (uv_timer_start(&d->timer, on_timer, TURN_MS, TURN_MS) != 0) {
        UNREACHABLE("a timer that is not closing starts");
    }

    *ret = d;
    return ERR_OK;

fail_io:
    raft_uv_close(&d->io);
fail_transport:
    raft_tcp_deinit(&d->transport);
    uv_mutex_destroy(&d->mark_lock);
fail_watch:
    raft_watch_deinit(&d->watch);
fail_memory:
    free(d);
    return ERR_IO;
}

struct raft_io *raft_disk_io(struct raft_disk *d)
{
    return &d->io;
}

void raft_disk_free(struct raft_disk **disk)
{
    struct raft_disk *d = *disk;
    if (d == NULL) {
        return;
    }

    *disk = NULL;
    d->free_wanted = true;
    if (!d->closing) {
        d->closing = true;
        uv_close((uv_handle_t *)&d->timer, on_handle_closed);
    }

    maybe_free(d);
}
