#include "cluster/lab/serving/fetchers.h"

#include "cluster/lab/host/machine/fetch.h"
#include "cluster/lab/host/machine/machines.h"
#include "cluster/lab/host/process/slowdown.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/tick.h"
#include "node/base/minmax.h"

#include <errno.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define STEP_MS      100
#define HURRY_US     1000000
#define IDLE_US      2000000 /* between two fetches while no page is open; times the slowdown */
#define PAUSE_FACTOR 10      /* pause this many times as long as a fetch took, for slow machines */
#define PAUSE_MAX_US 5000000

#define LOGIN_US 1000000 /* between two new logins, so that a refusal is known before the next */

#define STUCK_US     1000000 /* a longer fetch no longer holds the page back; times the slowdown */
#define UNWRITTEN_US 50000   /* events may be this late: they are written once per loop iteration */
#define NEVER        INT64_MAX

/* Shared between the parent and its children. */
struct fetches {
    _Atomic int64_t hurry_until_us;
    _Atomic int64_t login_us; /* no child logs in again before this time */
    struct {
        /* The start of the last fetch; NEVER: the machine did not answer. */
        _Atomic int64_t until_us;
        _Atomic int64_t stuck_us; /* when the running fetch counts as stuck; NEVER: none runs */
    } of[PROCS_MAX];
};

static struct fetches *shared;
static pid_t children[PROCS_MAX];
static uint32_t children_n;

static void pause_after(const struct cluster *c, int64_t began_us)
{
    const int64_t ended_us = tick_now_us();
    const int64_t idle_us = (int64_t)IDLE_US * slowdown_of(&c->topology);
    const int64_t watched_us = min(PAUSE_FACTOR * (ended_us - began_us), PAUSE_MAX_US);

    for (;;) {
        tick_sleep_ms(STEP_MS);
        const int64_t now_us = tick_now_us();
        const bool watched = now_us < shared->hurry_until_us;
        if (now_us - ended_us >= idle_us || (watched && now_us - ended_us >= watched_us)) {
            return;
        }
    }
}

/* The children of silent machines take turns to log in again. They may share a machine, whose sshd
 * would lock out the user's commands too if it had to refuse them all. */
static void await_turn(void)
{
    for (;;) {
        int64_t login_us = shared->login_us;
        const int64_t now_us = tick_now_us();
        if (now_us >= login_us &&
            atomic_compare_exchange_strong(&shared->login_us, &login_us, now_us + LOGIN_US)) {
            return;
        }
        tick_sleep_ms(STEP_MS);
    }
}

/* In the child. SIGKILL is safe at any point, because the next fetch repeats an unfinished one. */
[[noreturn]] static void fetch_for_ever(const struct cluster *c, struct proc_id id, pid_t parent)
{
    if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid() != parent) {
        _exit(OUTCOME_IO);
    }

    for (;;) {
        const int64_t began_us = tick_now_us();
        shared->of[id.v - 1].stuck_us = began_us + (int64_t)STUCK_US * slowdown_of(&c->topology);
        const bool fetched = fetch_events_of(c, id) == OUTCOME_DONE && !machines_is_silent(c, id);
        shared->of[id.v - 1].until_us = fetched ? began_us : NEVER;
        shared->of[id.v - 1].stuck_us = NEVER;

        if (machines_refuses(c, id)) {
            shared->login_us = tick_now_us() + MACHINES_REFUSED_MS * INT64_C(1000);
        }
        pause_after(c, began_us);

        if (machines_is_silent(c, id)) {
            await_turn();
            machines_forget(c, id);
        }
    }
}

int fetchers_start(const struct cluster *c, int socket)
{
    const pid_t parent = getpid();
    shared = mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    memory_need(shared != MAP_FAILED);
    fflush(NULL);

    for (struct proc_id id = {1}; id.v <= c->topology.procs_n; id.v++) {
        shared->of[id.v - 1].until_us = c->began_us;
        shared->of[id.v - 1].stuck_us = NEVER;

        const pid_t pid = fork();
        if (pid < 0) {
            return outcome_error(OUTCOME_IO, NULL, "cannot start a process for the live page: %s",
                                 strerror(errno));
        }
        if (pid == 0) {
            close(socket);
            fetch_for_ever(c, id, parent);
        }
        children[children_n++] = pid;
    }
    return OUTCOME_DONE;
}

int64_t fetchers_until_us(bool hurry)
{
    const int64_t now_us = tick_now_us();
    if (hurry) {
        shared->hurry_until_us = now_us + HURRY_US;
    }

    int64_t until_us = now_us;
    for (uint32_t i = 0; i < children_n; i++) {
        const int64_t fetched_us = shared->of[i].until_us;
        if (now_us < shared->of[i].stuck_us && fetched_us < until_us) {
            until_us = fetched_us;
        }
    }
    return until_us - UNWRITTEN_US;
}

void fetchers_stop(void)
{
    while (children_n > 0) {
        const pid_t pid = children[--children_n];
        (void)kill(pid, SIGKILL);
        (void)waitpid(pid, NULL, 0);
    }
}
