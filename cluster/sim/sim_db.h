/* sim_db: the durable state of a PG side or controller side, on a simulated disk: the outbox and
 * the record store, with the rules of node/runtime/store/{store,outbox_db,logger}.
 *
 * A write waits for a commit, which covers all pending writes and takes simulated time. A crash
 * loses pending writes. A commit in progress survives entirely or not at all, and is never
 * acknowledged.
 *
 * A PG's records are kept under their outbox numbers until they are trimmed. The controller's
 * records become rows, and the first row of a key wins. RecoveryKey is assigned in the order of
 * arrival; on a duplexed controller it comes with the record, which is then also kept for the other
 * logger. For any other kind of message, the last one of each pair is kept. */
#ifndef CLUSTER_SIM_SIM_DB_H
#define CLUSTER_SIM_SIM_DB_H

#include "cluster/judge/check/history/history.h"
#include "cluster/sim/sim_heap.h"
#include "node/base/rand.h"
#include "proto/msg.h"

/* The faults of a store's disk; all zero: none. */
struct sim_db_faults {
    int64_t slow_us;  /* extra latency of each commit */
    int64_t stall_us; /* true time before which no commit ends */
    bool fails;       /* full, or input/output errors: a commit fails, and is tried again */
};

struct sim_db_config {
    const struct topology *topology;
    struct sim_heap *heap;
    struct proc_id self;
    bool rows; /* the controller's record store; else a PG's outbox */
    bool keep; /* keep the rows for the judges */
    uint64_t seed;
    void *context;
    /* A commit has succeeded or failed. The process must call sim_db_settle: at once or, if it
     * hangs, when it resumes. */
    void (*done)(void *context, struct proc_id self);
};

struct sim_db;

struct sim_db *sim_db_new(const struct sim_db_config *config);
void sim_db_free(struct sim_db **store);

/* -- The process. -- */

/* Queue a write, and return its ticket. `sender` is the process that the message came from. */
uint64_t sim_db_put(struct sim_db *s, struct proc_id sender, const struct msg *msg);
void sim_db_trim(struct sim_db *s, uint64_t outbox);
/* At the end of each turn: begin a commit if something waits and none is under way. */
void sim_db_commit(struct sim_db *s);
/* Complete a finished commit, and return the last durable ticket. `trace` gets an event for each
 * call record that the commit stored or dropped as a duplicate. */
uint64_t sim_db_settle(struct sim_db *s, void (*trace)(void *context, const struct event *e),
                       void *context);
/* The last commit before the process ends: all pending writes become durable, unless the disk
 * fails. */
void sim_db_stop(struct sim_db *s, void (*trace)(void *context, const struct event *e),
                 void *context);
void sim_db_restore(struct sim_db *s, void (*one)(void *context, const struct msg *msg),
                    void *context);

/* The `rows` and `row_after` functions of struct world, for a duplexed controller's store. */
void sim_db_last(const struct sim_db *s, int64_t ret_last[2]);
bool sim_db_row_after(struct sim_db *s, int64_t after, const int64_t held[2], struct msg *ret_msg);

/* -- The world. -- */

/* Whether every write is durable. */
bool sim_db_is_idle(const struct sim_db *s);
void sim_db_crash(struct sim_db *s);
/* After a crash: all that was stored is gone. The faults of the disk stay. */
void sim_db_wipe(struct sim_db *s);
/* Whether it has a call record on its disk that none of the `others` has. */
bool sim_db_has_only_copy(struct sim_db *s, struct sim_db *const *others, size_t others_n);
void sim_db_set(struct sim_db *s, const struct sim_db_faults *faults);
struct sim_db_row {
    struct history_row row; /* at_us is the wall clock of the PG side that wrote it */
    struct proc_id sender;
    uint64_t outbox; /* begins with the incarnation of the sender's process */
};
/* The rows, in the order of RecoveryKey. */
const struct sim_db_row *sim_db_rows(const struct sim_db *s, size_t *ret_n);
/* Drop the oldest rows, up to the first that is not dated before `wall_us`. Their keys stay taken,
 * but the other logger can no longer fetch them. */
void sim_db_forget(struct sim_db *s, int64_t wall_us);
/* How many rows were stored, the forgotten ones included. */
size_t sim_db_rows_stored(const struct sim_db *s);
/* The memory that stands for the rows and their index on a real disk. */
size_t sim_db_disk_bytes(const struct sim_db *s);

#endif
