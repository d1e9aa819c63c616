/* pool: work in child processes, some at a time: each piece of work runs in a process of its own,
 * so that a crash affects no other piece.
 *
 * A child that is killed from outside, as when a batch job runs out of memory, has not crashed and
 * says nothing about its piece. Neither does one that gets no memory, or cannot write its files. */
#ifndef CLUSTER_CHAOS_RUNNER_POOL_H
#define CLUSTER_CHAOS_RUNNER_POOL_H

#include <stddef.h>
#include <stdint.h>

#define POOL_MESSAGE_LEN 256
#define POOL_PATIENCE    10 /* allows for other load on the processors */

struct pool_work {
    void *context;
    uint64_t n;         /* pieces, numbered from 0 */
    uint32_t jobs;      /* at a time */
    uint32_t limit_s;   /* CPU time for one piece; a child is killed after that, or after
                           POOL_PATIENCE times as much real time */
    size_t result_size; /* bytes; what `run` fills */
                        /* Called in the child to compute one piece. */
    void (*run)(void *context, uint64_t piece, void *ret_result);
    /* Called in the parent, in the order in which pieces end. `result` is NULL for a piece that did
     * not finish; `message` is the last line that it wrote to stderr, or how it ended. */
    void (*done)(void *context, uint64_t piece, const void *result, const char *message);
    /* May be NULL. Otherwise a piece that does not finish is not over: the parent calls this with
     * the result as far as it got, and a new child goes on with that. */
    void (*crashed)(void *context, uint64_t piece, void *result, const char *message);
    /* Polled to ask whether to stop; `done` is then not called for unfinished pieces. May be
     * NULL. */
    bool (*stop)(void *context);
    /* Whether `run` may begin a piece anew, with an empty result, after its child was killed from
     * outside. Otherwise such a kill ends the work. */
    bool repeats;
    /* By tick_now_us. After it, no piece begins but the first; 0: no limit. */
    int64_t until_us;
};

/* Run all pieces, or those that begin in time. Returns false if `stop` ended the work, or the
 * machine did. */
bool pool_run(const struct pool_work *work);
/* Print how the machine has ended the last pool_run, and return the exit code for that. */
int pool_error(void);

#endif
