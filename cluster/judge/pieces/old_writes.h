/* old_writes: supplies the events operation_done for a run of release 1.3.
 *
 * Its client did not retry, and logged no such event. So a write that succeeds stands for the
 * retries of all that were due before it. For example, if write 1 is rolled back and write 2
 * succeeds, both are done at that moment. */
#ifndef CLUSTER_JUDGE_PIECES_OLD_WRITES_H
#define CLUSTER_JUDGE_PIECES_OLD_WRITES_H

#include "node/base/event.h"

#include <stddef.h>

/* All zero at first. The caller frees `at`. */
struct old_writes {
    struct event *at; /* one for each write that was due; the first `done_n` are complete */
    size_t n, capacity, done_n;
};

/* Take the next event of the run. */
void old_writes_take(struct old_writes *writes, const struct event *e);

#endif
