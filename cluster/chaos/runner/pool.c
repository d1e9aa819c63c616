#include "cluster/chaos/runner/pool.h"

#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/outcome.h"
#include "cluster/terminal/tick.h"
#include "node/base/err.h"
#include "node/base/minmax.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define ERROR_PREFIX "rehome: "
#define FEWER_JOBS   "try again with fewer --jobs, or with higher limits"
#define JOBS_MAX     256
#define POLL_MS      200
#define KILLS_MAX    3 /* of the children of one piece */

struct job {
    pid_t pid; /* 0: none */
    uint64_t piece;
    int out;      /* pipe on which the child sends one byte when its result is complete */
    int errors;   /* memory file that holds the child's stderr */
    void *result; /* memory shared with the child */
    int64_t until_us;
    bool killed;  /* for taking too long; not yet reaped */
    bool goes_on; /* with its piece, after a crash */
    bool repeats; /* its piece, after a kill from outside */
    uint32_t kills;
};

/* Why the machine has ended the work; OUTCOME_DONE: it has not. */
static struct {
    enum outcome code;
    const char *next;
    char text[POOL_MESSAGE_LEN];
} obstacle;

static void give_up(enum outcome code, const char *next, const char *text)
{
    obstacle.code = code;
    obstacle.next = next;
    snprintf(obstacle.text, sizeof obstacle.text, "%s", text);
}

[[noreturn]] static void run_child(const struct pool_work *w, const struct job *j, int out)
{
    (void)signal(SIGINT, SIG_DFL);
    (void)signal(SIGTERM, SIG_DFL);
    (void)dup2(j->errors, STDERR_FILENO);

    if (!j->goes_on) {
        memset(j->result, 0, w->result_size);
    }
    w->run(w->context, j->piece, j->result);
    _exit(write(out, "!", 1) == 1 ? 0 : 1);
}

static bool begin(const struct pool_work *w, struct job *j, uint64_t piece)
{
    int ends[2];
    j->errors = memfd_create("words", MFD_CLOEXEC);
    if (j->errors < 0) {
        return false;
    }
    if (pipe(ends) != 0) {
        close(j->errors);
        return false;
    }

    j->piece = piece;
    j->killed = false;
    j->out = ends[0];
    j->until_us = tick_now_us() + (int64_t)w->limit_s * 1000000 * POOL_PATIENCE;

    fflush(NULL);
    j->pid = fork();
    if (j->pid == 0) {
        close(ends[0]);
        run_child(w, j, ends[1]);
    }

    close(ends[1]);
    if (j->pid < 0) {
        j->pid = 0;
        close(ends[0]);
        close(j->errors);
        return false;
    }
    return true;
}

static bool begins_with(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

/* The first line of an assertion or a sanitizer error near the end of the file; else the last
 * line that is no advice. */
static void last_line(int fd, char ret[POOL_MESSAGE_LEN])
{
    char text[8192];
    off_t size = lseek(fd, 0, SEEK_END);
    off_t from = max(size - (off_t)sizeof text + 1, 0);
    ssize_t n = pread(fd, text, sizeof text - 1, from);
    ret[0] = '\0';
    if (n <= 0) {
        return;
    }

    text[n] = '\0';
    char *rest = text;
    for (char *line = strtok_r(rest, "\n", &rest); line != NULL;
         line = strtok_r(rest, "\n", &rest)) {
        if (!begins_with(line, "  next:")) {
            snprintf(ret, POOL_MESSAGE_LEN, "%s", line);
        }
        if (strstr(line, "assertion failed") != NULL || strstr(line, "ERROR: ") != NULL) {
            return;
        }
    }
}

static bool must_stop(const struct pool_work *w)
{
    return w->stop != NULL && w->stop(w->context);
}

/* Whether a child ended by a signal that neither a bug nor our own limit sends. */
static bool is_killed(const struct job *j, int status)
{
    const int number = WIFSIGNALED(status) ? WTERMSIG(status) : 0;
    return !j->killed && (number == SIGKILL || number == SIGTERM || number == SIGINT ||
                          number == SIGHUP || number == SIGXCPU || number == SIGXFSZ);
}

static void on_killed(const struct pool_work *w, struct job *j, int number)
{
    j->repeats = w->repeats && ++j->kills < KILLS_MAX;
    outcome_progress("a worker was killed from outside (%s)%s", strsignal(number),
                     j->repeats ? "; its work is repeated" : "");
    if (!j->repeats) {
        give_up(OUTCOME_TIMEOUT, FEWER_JOBS,
                "its workers are killed from outside, perhaps for lack of memory");
    }
}

static bool cannot_write(int status)
{
    return WIFEXITED(status) &&
           (WEXITSTATUS(status) == OUTCOME_IO || WEXITSTATUS(status) == OUTCOME_EXISTS);
}

static void reap(const struct pool_work *w, struct job *j)
{
    char message[POOL_MESSAGE_LEN];
    char byte = 0;
    int status = 0;
    while (waitpid(j->pid, &status, 0) < 0 && errno == EINTR) {
    }
    bool complete = read(j->out, &byte, 1) == 1 && WIFEXITED(status) && WEXITSTATUS(status) == 0;

    last_line(j->errors, message);

    /* A fault of memory comes without last words, so the line is about something else. */
    const bool is_silent = WIFSIGNALED(status) && WTERMSIG(status) == SIGSEGV;
    if (!complete && (message[0] == '\0' || is_silent)) {
        if (WIFSIGNALED(status)) {
            snprintf(message, sizeof message, "ended by signal %d", WTERMSIG(status));
        } else {
            snprintf(message, sizeof message, "ended by exit code %d", WEXITSTATUS(status));
        }
    }

    close(j->out);
    close(j->errors);
    j->pid = 0;

    /* A child that was ended by the stop, or by the ^C behind it, has not crashed. */
    if (!complete && (must_stop(w) || obstacle.code != OUTCOME_DONE)) {
        return;
    }

    if (is_killed(j, status)) {
        on_killed(w, j, WTERMSIG(status));
    } else if (cannot_write(status)) {
        give_up((enum outcome)WEXITSTATUS(status), "make that place writable, or make room there",
                message);
    } else if (!complete && begins_with(message, ERROR_PREFIX "out of memory")) {
        give_up(OUTCOME_TIMEOUT, FEWER_JOBS, message);
    } else if (!complete && w->crashed != NULL) {
        j->goes_on = true;
        w->crashed(w->context, j->piece, j->result, message);
    } else {
        w->done(w->context, j->piece, complete ? j->result : NULL, message);
    }
}

/* The limit is on CPU time, so that other load on the machine does not fail a piece. A longer limit
 * on real time catches a child that only sleeps. */
static bool too_long(const struct pool_work *w, const struct job *j)
{
    clockid_t clock;
    struct timespec used;
    return tick_now_us() > j->until_us ||
           (clock_getcpuclockid(j->pid, &clock) == 0 && clock_gettime(clock, &used) == 0 &&
            used.tv_sec >= (time_t)w->limit_s);
}

static void check_job(const struct pool_work *w, struct job *j, bool readable)
{
    if (readable) {
        reap(w, j);
    } else if (!j->killed && too_long(w, j)) {
        static const char late[] = "it took too long\n";
        err_ignore(write(j->errors, late, sizeof late - 1) > 0 ? ERR_OK : ERR_IO,
                   "then the signal is all there is to say");
        (void)kill(j->pid, SIGKILL);
        j->killed = true;
    }
}

static void wait_for_some(const struct pool_work *w, struct job *jobs, uint32_t n)
{
    struct pollfd fds[JOBS_MAX];
    for (uint32_t i = 0; i < n; i++) {
        fds[i] = (struct pollfd){.fd = jobs[i].pid > 0 ? jobs[i].out : -1, .events = POLLIN};
    }

    if (poll(fds, n, POLL_MS) < 0) {
        return; /* interrupted */
    }

    for (uint32_t i = 0; i < n; i++) {
        if (jobs[i].pid > 0) {
            check_job(w, &jobs[i], (fds[i].revents & (POLLIN | POLLHUP)) != 0);
        }
    }
}

static uint32_t busy(const struct job *jobs, uint32_t n)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < n; i++) {
        count += jobs[i].pid > 0 || jobs[i].goes_on || jobs[i].repeats;
    }
    return count;
}

static bool has_more(const struct pool_work *w, uint64_t next)
{
    return next < w->n && (next == 0 || w->until_us == 0 || tick_now_us() < w->until_us);
}

/* Give an idle job its own piece again, or else the next one, if any is left. */
static void employ(const struct pool_work *w, struct job *j, uint64_t *next)
{
    uint64_t piece = j->piece;
    if (!j->goes_on && !j->repeats) {
        if (!has_more(w, *next)) {
            return;
        }
        piece = (*next)++;
        j->kills = 0;
    }

    if (!begin(w, j, piece)) {
        give_up(OUTCOME_EXISTS, FEWER_JOBS, "no more processes can be started");
    }
}

bool pool_run(const struct pool_work *w)
{
    uint32_t n = min(w->jobs, (uint32_t)JOBS_MAX);
    ASSERT(n > 0);
    struct job jobs[JOBS_MAX] = {0};
    bool going = true;
    uint64_t next = 0;
    obstacle.code = OUTCOME_DONE;

    for (uint32_t i = 0; i < n; i++) {
        jobs[i].result =
            mmap(NULL, w->result_size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
        memory_need(jobs[i].result != MAP_FAILED);
    }

    while (busy(jobs, n) > 0 || (going && has_more(w, next))) {
        for (struct job *j = jobs; j < jobs + n; j++) {
            if (j->pid == 0 && going && obstacle.code == OUTCOME_DONE) {
                employ(w, j, &next);
            }
            j->goes_on = j->repeats = false;
        }

        wait_for_some(w, jobs, n);
        if (going && (must_stop(w) || obstacle.code != OUTCOME_DONE)) {
            going = false;
            for (uint32_t i = 0; i < n; i++) {
                if (jobs[i].pid > 0) {
                    (void)kill(jobs[i].pid, SIGKILL);
                }
            }
        }
    }

    for (uint32_t i = 0; i < n; i++) {
        (void)munmap(jobs[i].result, w->result_size);
    }
    return going;
}

int pool_error(void)
{
    const size_t skipped = begins_with(obstacle.text, ERROR_PREFIX) ? strlen(ERROR_PREFIX) : 0;
    return outcome_error(obstacle.code, obstacle.next, "the command could not finish: %s",
                         obstacle.text + skipped);
}
