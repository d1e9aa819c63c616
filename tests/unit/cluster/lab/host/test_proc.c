#include "cluster/lab/host/process/proc_local.h"

#include "tests/unit/unit.h"

#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

static void *wait_for_ever(void *)
{
    for (;;) {
        pause();
    }
    return NULL;
}

/* Fork a process with two threads; with `headless`, its main thread exits and the other lives
 * on. */
static pid_t child(bool headless)
{
    pid_t pid = fork();
    if (pid == 0) {
        pthread_t thread;
        prctl(PR_SET_PDEATHSIG, SIGKILL); /* so that a failed test leaves no process behind */
        if (pthread_create(&thread, NULL, wait_for_ever, NULL) != 0) {
            _exit(1);
        }
        if (headless) {
            pthread_exit(NULL);
        }
        wait_for_ever(NULL);
    }
    assert_true(pid > 0);
    return pid;
}

static char state_of(pid_t pid, unsigned long long *ret_started)
{
    char path[64];
    char state = '?';
    snprintf(path, sizeof path, "/proc/%d/stat", (int)pid);
    FILE *in = fopen(path, "re");
    assert_non_null(in);
    int n = fscanf(in,
                   "%*d (%*[^)]) %c %*d %*d %*d %*d %*d %*u %*u %*u %*u %*u %*u %*u %*d %*d "
                   "%*d %*d %*d %*d %llu",
                   &state, ret_started);

    fclose(in);
    assert_int_equal(n, 2);
    return state;
}

static struct proc_pid await_state(pid_t pid, char state)
{
    unsigned long long started = 0;
    for (unsigned i = 0; i < 5000 && state_of(pid, &started) != state; i++) {
        usleep(1000);
    }
    assert_int_equal(state_of(pid, &started), state);
    return (struct proc_pid){.pid = pid, .started = started};
}

static void kill_and_reap(pid_t pid)
{
    assert_int_equal(kill(pid, SIGKILL), 0);
    waitpid(pid, NULL, 0);
}

TEST(test_proc__a_process_is_seen_as_alive_stopped_and_dead)
{
    pid_t pid = child(false);
    struct proc_pid p = await_state(pid, 'S');
    assert_int_equal(proc_local_state(&p), PROC_STATE_ALIVE);

    kill(pid, SIGSTOP);
    p = await_state(pid, 'T');
    assert_int_equal(proc_local_state(&p), PROC_STATE_STOPPED);

    kill_and_reap(pid);
    assert_int_equal(proc_local_state(&p), PROC_STATE_DEAD);
}

TEST(test_proc__a_zombie_with_a_running_thread_counts_as_alive)
{
    pid_t pid = child(true);
    struct proc_pid p = await_state(pid, 'Z');
    assert_int_equal(proc_local_state(&p), PROC_STATE_ALIVE);

    kill_and_reap(pid);
    assert_int_equal(proc_local_state(&p), PROC_STATE_DEAD);
}

TEST(test_proc__a_reused_pid_counts_as_dead)
{
    pid_t pid = child(false);
    struct proc_pid p = await_state(pid, 'S');
    p.started++;
    assert_int_equal(proc_local_state(&p), PROC_STATE_DEAD);
    kill_and_reap(pid);
}
