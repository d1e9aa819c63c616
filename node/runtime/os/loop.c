#include "node/runtime/os/loop.h"

#include "node/base/checksum.h"
#include "node/base/minmax.h"
#include "node/runtime/os/zwatch.h"

#include <stdio.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

#define AT_ONCE_US   100 /* two clock readings this close together count as simultaneous */
#define ALARM_MIN_US 100 /* denser deadlines share a turn, or the loop would never sleep */
#define TRIES        5

static _Atomic int64_t wall_skew_us; /* atomic: every thread reads it when it logs */

static int64_t clock_us(clockid_t clock)
{
    struct timespec t;
    clock_gettime(clock, &t);
    return (int64_t)t.tv_sec * 1000000 + t.tv_nsec / 1000;
}

struct instant loop_now(void)
{
    return (struct instant){.us = clock_us(CLOCK_MONOTONIC)};
}

int64_t loop_wall_us(void)
{
    return clock_us(CLOCK_REALTIME) + wall_skew_us;
}

void loop_wall_skew(int64_t skew_us)
{
    wall_skew_us = skew_us;
}

int64_t loop_wall_offset_us(void)
{
    int64_t offset_us = 0;
    int64_t nearest_us = INT64_MAX;

    /* Read the wall clock between two monotonic readings, and keep the tightest attempt. */
    for (int i = 0; i < TRIES && nearest_us > AT_ONCE_US; i++) {
        int64_t before_us = clock_us(CLOCK_MONOTONIC);
        int64_t wall_us = loop_wall_us();
        int64_t took_us = clock_us(CLOCK_MONOTONIC) - before_us;
        if (took_us < nearest_us) {
            nearest_us = took_us;
            offset_us = wall_us - before_us - took_us / 2;
        }
    }
    return offset_us;
}

/* Add a file of /proc to a checksum. Returns false if the file is missing or empty. */
static bool sum_file(const char *path, uint64_t *sum)
{
    char text[256] = "";
    size_t n = 0;
    FILE *f = fopen(path, "re");
    if (f != NULL) {
        n = fread(text, 1, sizeof text, f);
        fclose(f);
    }

    *sum = checksum_bytes(*sum, text, n);
    return n > 0;
}

int64_t loop_clock(void)
{
    uint64_t sum = CHECKSUM_BEGIN;
    bool known = sum_file("/proc/sys/kernel/random/boot_id", &sum);
    (void)sum_file("/proc/self/timens_offsets", &sum); /* missing without time namespaces */

    /* 48 bits, so that the value is exact as a JSON number. */
    return known ? (int64_t)(sum >> 16) + 1 : 0;
}

static void on_wakeup(uv_timer_t *)
{
    /* The timer only has to wake the loop. */
}

static void on_alarm(uv_poll_t *alarm, int, int)
{
    struct loop *loop = alarm->data;
    uint64_t expirations = 0;
    if (read(loop->alarm_fd, &expirations, sizeof expirations) > 0) {
        loop->alarm_at = INSTANT_NEVER;
    }
}

/* If this fails, libuv's timer still wakes the loop. */
static void set_alarm(struct loop *loop, struct instant at)
{
    const struct itimerspec time = {.it_value = {at.us / 1000000, at.us % 1000000 * 1000}};
    if (loop->alarm_fd >= 0 && at.us != loop->alarm_at.us &&
        timerfd_settime(loop->alarm_fd, TFD_TIMER_ABSTIME, &time, NULL) == 0) {
        loop->alarm_at = at;
    }
}

static void on_idle(uv_idle_t *)
{
    /* An active idle handle keeps the loop from blocking. */
}

/* The part of `late` that this thread did not spend on the CPU: it was stopped, the machine was
 * suspended or busy, or a disk blocked it. */
static struct duration time_stalled(struct loop *loop, struct duration late)
{
    struct duration ran = {.us = clock_us(CLOCK_THREAD_CPUTIME_ID)};
    int64_t still = late.us - (ran.us - loop->ran.us);
    loop->ran = ran;
    return (struct duration){.us = max(still, 0)};
}

/* The end of a turn, before the loop waits. */
static void on_prepare(uv_prepare_t *prepare)
{
    struct loop *loop = prepare->data;
    struct instant now = loop_now();

    if (loop->turn != NULL) {
        struct instant due = instant_min(loop->deadline, loop->turn_begin);
        struct duration late = {.us = now.us > due.us ? now.us - due.us : 0};
        loop->still = time_stalled(loop, late);
        struct instant next = loop->turn(loop->context, now, late);

        /* A deadline in the past counts from the start of this call: the work arose during the
         * call, so the next turn is late by no more than the call took. */
        loop->deadline.us = max(next.us, now.us);

        /* A slow call may have read the clock after its stall, and returned a later deadline. Run
         * the next turn at once, so that the stall is still reported. */
        struct instant ended = loop_now();
        if (instant_since(ended, now).us > LOOP_LATE_US) {
            loop->deadline = now;
        }
        now = ended;
    }
    loop->turn_begin = INSTANT_NEVER;

    if (zwatch_pending(loop) || instant_reached(now, loop->deadline)) {
        uv_idle_start(&loop->idle, on_idle);
        return;
    }

    uv_idle_stop(&loop->idle);
    uv_timer_stop(&loop->timer);
    if (loop->deadline.us != INSTANT_NEVER.us) {
        uv_update_time(&loop->uv);
        uint64_t ms = (uint64_t)(loop->deadline.us - now.us + 999) / 1000;
        uv_timer_start(&loop->timer, on_wakeup, ms, 0);
        set_alarm(loop, (struct instant){max(loop->deadline.us, now.us + ALARM_MIN_US)});
    }
}

static void on_check(uv_check_t *check)
{
    struct loop *loop = check->data;
    loop->turn_begin = loop_now();
    zwatch_dispatch(loop);
}

enum err loop_init(struct loop *loop)
{
    *loop = (struct loop){.alarm_fd = -1, .deadline = INSTANT_NEVER, .turn_begin = INSTANT_NEVER};
    if (uv_loop_init(&loop->uv) != 0) {
        return ERR_IO;
    }

    uv_prepare_init(&loop->uv, &loop->prepare);
    uv_check_init(&loop->uv, &loop->check);
    uv_idle_init(&loop->uv, &loop->idle);
    uv_timer_init(&loop->uv, &loop->timer);

    loop->prepare.data = loop;
    loop->check.data = loop;
    uv_prepare_start(&loop->prepare, on_prepare);
    uv_check_start(&loop->check, on_check);
    return ERR_OK;
}

enum err loop_be_punctual(struct loop *loop)
{
    if (loop->alarm_fd >= 0) {
        return ERR_OK;
    }

    const int fd = timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK | TFD_CLOEXEC);
    if (fd < 0) {
        return ERR_IO;
    }
    if (uv_poll_init(&loop->uv, &loop->alarm, fd) != 0) {
        close(fd);
        return ERR_IO;
    }

    loop->alarm_fd = fd;
    loop->alarm.data = loop;
    uv_poll_start(&loop->alarm, UV_READABLE, on_alarm);
    return ERR_OK;
}

void loop_run(struct loop *loop)
{
    uv_run(&loop->uv, UV_RUN_DEFAULT);
}

void loop_stop(struct loop *loop)
{
    uv_stop(&loop->uv);
}

static void close_handle(uv_handle_t *handle, void *)
{
    if (!uv_is_closing(handle)) {
        uv_close(handle, NULL);
    }
}

void loop_deinit(struct loop *loop)
{
    loop->turn = NULL;
    uv_walk(&loop->uv, close_handle, NULL);
    uv_run(&loop->uv, UV_RUN_DEFAULT);
    int rc = uv_loop_close(&loop->uv);
    ASSERT(rc == 0);

    if (loop->alarm_fd >= 0) {
        close(loop->alarm_fd);
    }
}
