#include "cluster/lab/host/process/proc.h"

#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/backend/script.h"
#include "cluster/lab/host/disk/disk_loss.h"
#include "cluster/lab/host/machine/deploy.h"
#include "cluster/lab/host/process/proc_local.h"
#include "cluster/terminal/tick.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/runtime/os/log.h"

#include <libgen.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* As every release prints it. */
#define LOG_UNKNOWN_FIELD ": unknown field '"

#define LOG_END_MAX  2000
#define BY_SIGNAL    128
#define THREADS_NTH  18 /* num_threads in /proc/PID/stat, counted from the field after the name */
#define STARTED_NTH  20 /* starttime, counted likewise */
#define WAIT_STEP_MS 5

/* The fields after the name: state, …, number of threads, …, start time. */
bool proc_stat_parse(const char *text, struct proc_stat *ret)
{
    unsigned long long threads = 0;
    const char *p = strrchr(text, ')');
    if (p == NULL || p[1] != ' ') {
        return false;
    }

    p += 2;
    char state = *p;
    for (int field = 1; field < STARTED_NTH; field++) {
        p = strchr(p, ' ');
        if (p == NULL) {
            return false;
        }
        p++;
        if (field + 1 == THREADS_NTH) {
            threads = strtoull(p, NULL, 10);
        }
    }

    ret->started = strtoull(p, NULL, 10);

    /* A zombie whose other threads are still exiting holds its sockets and files: not dead yet. */
    if (state == 'X' || (state == 'Z' && threads <= 1)) {
        ret->state = PROC_STATE_DEAD;
    } else if (state == 'T') {
        ret->state = PROC_STATE_STOPPED;
    } else {
        ret->state = PROC_STATE_ALIVE;
    }
    return true;
}

static int start(const struct cluster *c, struct proc_id id, bool mark, proc_admit *admit)
{
    if (backend_of(c)->away && c->up) { /* otherwise `up` has just deployed it */
        TRY(deploy_if_missing(c, id));
    }
    TRY(disk_loss_prepare(c, id, mark, admit));
    TRY(script_disk(c, proc_set_of(id), "mount"));
    return backend_of(c)->procs->start(c, id);
}

int proc_start(const struct cluster *c, struct proc_id id, proc_admit *admit)
{
    return start(c, id, true, admit);
}

int proc_start_unmarked(const struct cluster *c, struct proc_id id, proc_admit *admit)
{
    return start(c, id, false, admit);
}

enum proc_state proc_read(const struct cluster *c, const char *name, struct proc_pid *ret)
{
    *ret = (struct proc_pid){0};
    return backend_of(c)->procs->read(c, name, ret);
}

bool proc_signal(const struct cluster *c, const char *name, int signal, int64_t *ret_at_us)
{
    int64_t at_us = 0;
    return backend_of(c)->procs->signal(c, name, signal, ret_at_us != NULL ? ret_at_us : &at_us);
}

bool proc_ended(const struct cluster *c, const char *name)
{
    return backend_of(c)->procs->ended(c, name);
}

const char *proc_program(enum proc_kind kind)
{
    static const char *const programs[] = {[PROC_NONE] = "",
                                           [PROC_NODE] = "rehome-node",
                                           [PROC_PG] = "rehome-pg",
                                           [PROC_ICM] = "rehome-icm",
                                           [PROC_FLEET] = "rehome-fleet",
                                           [PROC_RECORDER] = "rehome-recorder",
                                           [PROC_DESKTOP] = "rehome-desktop",
                                           [PROC_ADMIN] = "rehome-desktop"};
    return programs[kind];
}

bool proc_find(const char *name, char *ret, size_t size)
{
    static const char *const places[] = {"", "/../../node/main", "/../node/main",
                                         "/../libexec/rehome"};
    char self[WORKDIR_PATH_MAX];
    const char *folder = getenv("REHOME_BIN");
    if (folder == NULL) {
        ssize_t n = readlink("/proc/self/exe", self, sizeof self - 1);
        if (n < 0) {
            return false;
        }
        self[n] = '\0';
        folder = dirname(self);
    }

    for (size_t i = 0; i < sizeof places / sizeof places[0]; i++) {
        int n = snprintf(ret, size, "%s%s/%s", folder, places[i], name);
        if (n > 0 && (size_t)n < size && access(ret, X_OK) == 0) {
            return true;
        }
    }
    return false;
}

bool proc_exists(enum proc_kind kind)
{
    char path[WORKDIR_PATH_MAX];
    return proc_find(proc_program(kind), path, sizeof path);
}

bool proc_wait_gone(const struct cluster *c, const char *name, uint32_t timeout_ms)
{
    struct proc_pid pid;
    int64_t until = tick_now_us() + (int64_t)timeout_ms * 1000;
    while (proc_read(c, name, &pid) != PROC_STATE_DEAD) {
        if (tick_now_us() > until) {
            return false;
        }
        tick_sleep_ms(WAIT_STEP_MS);
    }
    return true;
}

long proc_log_size(const char *path)
{
    struct stat st;
    return stat(path, &st) == 0 ? (long)st.st_size : 0;
}

/* What the end of a log tells the user to do. */
struct log_advice {
    char next[LOG_END_MAX];
    char unknown_field[NAME_LEN]; /* of the topology */
};

/* Print the end of a process's log, from offset `from` at the earliest. Its line of advice, if any,
 * goes to `ret` instead. */
static void show_log(const struct cluster *c, const char *name, long from, struct log_advice *ret)
{
    char path[WORKDIR_PATH_MAX];
    char text[LOG_END_MAX + 1];
    workdir_proc_path(c, name, "log", path, sizeof path);
    long size = proc_log_size(path);
    FILE *in = fopen(path, "re");
    if (in == NULL) {
        return;
    }

    from = max(from, size - LOG_END_MAX);
    size_t n = 0;
    if (fseek(in, from, SEEK_SET) == 0) {
        n = fread(text, 1, LOG_END_MAX, in);
    }
    fclose(in);
    text[n] = '\0';

    char *next = strstr(text, "\n" LOG_NEXT);
    if (next != NULL) {
        const char *words = next + strlen("\n" LOG_NEXT);
        snprintf(ret->next, sizeof ret->next, "%.*s", (int)strcspn(words, "\n"), words);
        next[1] = '\0';
        n = strlen(text);
    }

    const char *unknown = strstr(text, LOG_UNKNOWN_FIELD);
    if (unknown != NULL) {
        const char *field = unknown + strlen(LOG_UNKNOWN_FIELD);
        snprintf(ret->unknown_field, sizeof ret->unknown_field, "%.*s", (int)strcspn(field, "'"),
                 field);
    }

    fprintf(stderr, "%s:\n%s%s", path, text, n > 0 && text[n - 1] != '\n' ? "\n" : "");
}

/* How a daemon ended, as this command's exit code (node/main/main_common.h has the daemon's). */
static int outcome_of_exit(int code)
{
    switch (code) {
    case OUTCOME_DATA:
    case OUTCOME_EXISTS:
    case OUTCOME_IO:
    case OUTCOME_TIMEOUT:
    case OUTCOME_CONFIG:
        return code;
    case BY_SIGNAL + SIGABRT:
    case BY_SIGNAL + SIGSEGV:
    case BY_SIGNAL + SIGBUS:
        return OUTCOME_BUG;
    default:
        return OUTCOME_UNREACHABLE; /* it was killed, or the cause is unknown */
    }
}

int proc_report_exit(const struct cluster *c, const char *name, const char *then)
{
    struct log_advice log = {0};
    char advice[LOG_END_MAX + WORKDIR_PATH_MAX];
    struct proc_pid pid;
    long log_from = 0;
    int code = -1;

    err_ignore(backend_fetch(c, true) == OUTCOME_DONE ? ERR_OK : ERR_IO, "the error was printed");
    (void)proc_read(c, name, &pid);
    (void)proc_local_ended(&pid, &log_from, &code);
    show_log(c, name, log_from, &log);

    int outcome = outcome_of_exit(code);

    /* This command has read the same topology without a complaint. */
    if (outcome == OUTCOME_CONFIG && log.unknown_field[0] != '\0') {
        return outcome_error(
            OUTCOME_CONFIG,
            "upgrade all hosts to the release of this command, or leave that field out",
            "%s is of an earlier release, which does not know the field '%s' of the topology", name,
            log.unknown_field);
    }

    snprintf(advice, sizeof advice, "%s; %s", log.next, then);
    return outcome_error((enum outcome)outcome,
                         log.next[0] != '\0' ? advice : "look at its log above", "%s ended: %s",
                         name,
                         outcome == OUTCOME_UNREACHABLE ? "it cannot be reached any more"
                                                        : outcome_meaning(outcome));
}

/* A disk of its own may be broken on purpose; the file then has a copy outside it. */
int proc_check_pid_file(const struct cluster *c, const char *name)
{
    char path[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, "pid", path, sizeof path);
    if (c->disks || access(path, F_OK) != 0) {
        return OUTCOME_DONE;
    }
    return workdir_check_file(path);
}
