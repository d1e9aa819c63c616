/* loop: a libuv loop that runs in turns, with a clock and a deadline.
 *
 * In one turn, input on the ZeroMQ sockets is handed to their owners. Then `turn` is called, which
 * does all that is due, flushes, and returns when it must be called again. Other libuv handles
 * (libraft's) may live in the same loop; `turn` runs after them, too. */
#ifndef NODE_RUNTIME_OS_LOOP_H
#define NODE_RUNTIME_OS_LOOP_H

#include "node/base/err.h"
#include "node/base/time.h"

#include <uv.h>

#define LOOP_LATE_US 50000 /* a longer delay is traced as EVENT_LOOP_LATE */

struct zwatch;

struct loop {
    uv_loop_t uv;
    uv_prepare_t prepare;
    uv_check_t check;
    uv_idle_t idle;
    uv_timer_t timer;
    uv_poll_t alarm;
    int alarm_fd; /* a timerfd; -1 unless the loop is punctual */
    struct instant alarm_at;
    struct zwatch *watches; /* node/runtime/os/zwatch.h */
    void *context;
    /* Do all work due by `now` and return the next deadline (`now` or earlier: call again). `late`
     * is the delay since the last deadline, the arrival of the waking input, or the start of a slow
     * turn. */
    struct instant (*turn)(void *context, struct instant now, struct duration late);
    struct instant deadline; /* what `turn` returned */
    struct instant turn_begin;
    struct duration ran;   /* CPU time of this thread, up to the start of the last turn */
    struct duration still; /* the part of `late` in which the thread got no CPU time */
};

MUST_CHECK enum err loop_init(struct loop *loop);
/* Wake within 0.1 ms of a deadline, and not up to a millisecond later as libuv does. That costs
 * more turns, so it is only for a process that times requests from when they are due.
 * Errors   ERR_IO: the loop is as before */
MUST_CHECK enum err loop_be_punctual(struct loop *loop);
/* Run turns until loop_stop. */
void loop_run(struct loop *loop);
void loop_stop(struct loop *loop);
/* Close the handles that are still open, and then the loop. */
void loop_deinit(struct loop *loop);

/* CLOCK_MONOTONIC, and microseconds since 1970. */
struct instant loop_now(void);
int64_t loop_wall_us(void);
/* Set this process's wall clock `skew_us` ahead of the machine's. */
void loop_wall_skew(int64_t skew_us);
/* The wall clock minus the monotonic clock, correct even if the process stalls between readings. */
int64_t loop_wall_offset_us(void);
/* Identifies the monotonic clock: each boot of a machine begins another one, and so does a time
 * namespace (boot_id, timens_offsets: proc(5)). 0: it cannot be known. */
int64_t loop_clock(void);

#endif
