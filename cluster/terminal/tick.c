#include "cluster/terminal/tick.h"

#include "node/base/minmax.h"

#include <errno.h>
#include <glob.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <time.h>

static volatile sig_atomic_t interrupted;

static int64_t read_clock(clockid_t clock)
{
    struct timespec t;
    (void)clock_gettime(clock, &t);
    return (int64_t)t.tv_sec * 1000000 + t.tv_nsec / 1000;
}

int64_t tick_now_us(void)
{
    return read_clock(CLOCK_MONOTONIC);
}

int64_t tick_wall_us(void)
{
    return read_clock(CLOCK_REALTIME);
}

void tick_sleep_ms(uint32_t ms)
{
    struct timespec t = {.tv_sec = ms / 1000, .tv_nsec = (long)(ms % 1000) * 1000000};
    (void)nanosleep(&t, NULL);
}

int64_t tick_starved_us(void)
{
    glob_t threads;
    int64_t longest_ns = 0;
    if (glob("/proc/self/task/*/schedstat", 0, NULL, &threads) != 0) {
        return 0;
    }

    for (size_t i = 0; i < threads.gl_pathc; i++) {
        int64_t waited_ns = 0;
        FILE *in = fopen(threads.gl_pathv[i], "re");
        if (in == NULL) {
            continue;
        }

        if (fscanf(in, "%*s %" SCNd64, &waited_ns) == 1) {
            longest_ns = max(longest_ns, waited_ns);
        }
        fclose(in);
    }

    globfree(&threads);
    return longest_ns / 1000;
}

static void on_signal(int)
{
    interrupted = 1;
}

void tick_catch_interrupts(void)
{
    struct sigaction action = {.sa_handler = on_signal};
    (void)sigaction(SIGINT, &action, NULL);
    (void)sigaction(SIGTERM, &action, NULL);
    (void)sigaction(SIGHUP, &action, NULL);
    (void)sigaction(SIGPIPE, &action, NULL);
}

bool tick_interrupted(void)
{
    return interrupted != 0;
}

void tick_forget_interrupt(void)
{
    interrupted = 0;
}
