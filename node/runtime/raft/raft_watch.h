/* raft_watch: detects disk failures that libraft does not report. libraft retries a failed write
 * through the wrong timer, which ends the process, and carries on after a failed truncation or
 * rename of its log (docs/development/libraft.md). So this module reads its trace and counts its
 * requests.
 *
 * The trace also comes from libraft's threads; all other functions are for the thread of the loop.
 */
#ifndef NODE_RUNTIME_RAFT_RAFT_WATCH_H
#define NODE_RUNTIME_RAFT_RAFT_WATCH_H

#include <raft.h>
#include <uv.h>

#define RAFT_WATCH_TEXT_LEN 256
#define RAFT_WATCH_TURN_MS  500 /* between two calls of raft_watch_turn */
/* After this time an unanswered append is investigated; libraft must not retry before then. */
#define RAFT_WATCH_LOST_MS 10000
#define RAFT_WATCH_SLOW_MS 60000 /* a snapshot that takes longer is reported */

/* How long disk requests of one kind have gone unanswered. It is counted in calls of
 * raft_watch_turn, to exclude time during which the process was stopped. */
struct raft_watch_kind {
    unsigned waiting, turns;
};

struct raft_watch {
    struct raft_tracer tracer;
    uv_mutex_t lock; /* guards the fields up to the next comment */
    bool cutting;    /* a truncation of the log is in progress */
    char failure[RAFT_WATCH_TEXT_LEN];
    /* Used by the loop's thread only. */
    struct raft_watch_kind appends, snapshots;
    void (*write_failed)(void *context);
    void *context;
};

/* `write_failed` is called when an append fails, so that the owner need not wait for the next turn.
 * Returns false if out of memory. */
bool raft_watch_init(struct raft_watch *watch, void (*write_failed)(void *context), void *context);
void raft_watch_deinit(struct raft_watch *watch);

/* Count a request that was submitted to the disk, and one that has completed. */
void raft_watch_asked(struct raft_watch_kind *kind);
void raft_watch_answered(struct raft_watch_kind *kind);

enum raft_watch_status {
    RAFT_WATCH_OK,
    RAFT_WATCH_FAILED, /* a write failed: the log on disk differs from libraft's view */
    RAFT_WATCH_LOST,   /* no append was answered for another RAFT_WATCH_LOST_MS */
    RAFT_WATCH_SLOW,   /* no snapshot was stored for another RAFT_WATCH_SLOW_MS */
};

/* Call it every RAFT_WATCH_TURN_MS. With RAFT_WATCH_FAILED, `ret_text` describes the failure. */
enum raft_watch_status raft_watch_turn(struct raft_watch *watch,
                                       char ret_text[RAFT_WATCH_TEXT_LEN]);

#endif
