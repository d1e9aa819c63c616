/* save: writes a history from memory to a run file, so that a simulated run opens like a real
 * one. */
#ifndef CLUSTER_JUDGE_STORE_SAVE_H
#define CLUSTER_JUDGE_STORE_SAVE_H

#include "cluster/judge/check/history/history.h"
#include "cluster/judge/store/runfile.h"

struct save_run {
    const char *topology_file; /* kept with the run */
    struct runfile_scenario rehearsal;
    int64_t wall_us; /* the wall clock at 0 of the history's clock */
};

/* Write events, legs and rows into RUN_DIR/run.db, which has at most earlier events. ERR_IO: the
 * file cannot be written, and is left incomplete. */
MUST_CHECK enum err save_history(const char *run_dir, const struct history *history,
                                 const struct save_run *run);

/* Add events, legs and rows to an open run file that has no rows yet. Errors: ERR_IO. */
MUST_CHECK enum err save_part(struct runfile *file, const struct history *history, int64_t wall_us);

/* Replace the events after `after_us` in an open run file with these, in one transaction. ERR_IO:
 * the file is unchanged. */
MUST_CHECK enum err save_events(struct runfile *file, int64_t after_us, const struct event *events,
                                size_t n, int64_t wall_us);

#endif
