#include "cluster/lab/host/process/proc_local.h"

#include "cluster/lab/fault/userns.h"
#include "cluster/lab/host/address/address.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/process/slowdown.h"
#include "cluster/lab/host/workdir/owner.h"
#include "cluster/terminal/tick.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#define STAT_MAX     1024
#define BY_SIGNAL    128
#define STOP_MS      3000
#define POLL_MS      5
#define PID_TEXT_MAX (WORKDIR_PATH_MAX + 64)
/* A process has a copy of its pid file outside its folder. While it still runs, the folder may be
 * wiped, replaced by a copy, or hidden by the death of its disk's server. */
#define SPARE_PID_FILE "pid.%s"

/* The daemons that this program started: where their logs began, and how they ended. */
static struct {
    uint32_t n;
    struct {
        pid_t pid;
        long log_from;
        int code; /* -1: still running */
    } at[PROCS_MAX];
} children;

static void remember(pid_t pid, long log_from)
{
    uint32_t i = children.n++ % PROCS_MAX;
    children.at[i].pid = pid;
    children.at[i].log_from = log_from;
    children.at[i].code = -1;
}

/* If the process is our child and has exited, collect it and record its exit code. */
static void reap(pid_t pid)
{
    int status = 0;
    if (pid <= 0 || waitpid(pid, &status, WNOHANG) != pid) {
        return;
    }

    for (uint32_t i = 0; i < children.n && i < PROCS_MAX; i++) {
        if (children.at[i].pid == pid) {
            children.at[i].code =
                WIFEXITED(status) ? WEXITSTATUS(status) : BY_SIGNAL + WTERMSIG(status);
        }
    }
}

static bool read_stat(pid_t pid, struct proc_stat *ret)
{
    char path[64];
    char text[STAT_MAX];
    snprintf(path, sizeof path, "/proc/%d/stat", (int)pid);
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return false;
    }

    ssize_t n = read(fd, text, sizeof text - 1);
    close(fd);
    if (n <= 0) {
        return false;
    }
    text[n] = '\0';
    return proc_stat_parse(text, ret);
}

enum proc_state proc_local_state(const struct proc_pid *pid)
{
    struct proc_stat s = {.state = PROC_STATE_DEAD};
    reap(pid->pid);

    bool is_same = pid->pid > 0 && read_stat(pid->pid, &s) && s.started == pid->started;
    return is_same ? s.state : PROC_STATE_DEAD;
}

/* Whether the pid file at `path`, which was written as `origin`, is that of another process or
 * cluster. A cluster that was moved, or is reached by another path, keeps its processes. */
static bool is_copy(const struct cluster *c, const char *path, const char *origin)
{
    const char *within = path + strlen(c->folder);
    const int folder_length = (int)strlen(origin) - (int)strlen(within);
    if (folder_length < 0 || strcmp(origin + folder_length, within) != 0) {
        return true;
    }

    char folder[WORKDIR_PATH_MAX];
    struct stat theirs, ours;
    snprintf(folder, sizeof folder, "%.*s", folder_length, origin);
    if (stat(folder, &theirs) != 0 || stat(c->folder, &ours) != 0) {
        return false;
    }
    return theirs.st_dev != ours.st_dev || theirs.st_ino != ours.st_ino;
}

enum proc_state proc_local_read(const struct cluster *c, const char *path, struct proc_pid *ret)
{
    char text[PID_TEXT_MAX] = "";
    *ret = (struct proc_pid){0};
    FILE *in = fopen(path, "re");
    if (in == NULL) {
        return PROC_STATE_DEAD;
    }

    const size_t n = fread(text, 1, sizeof text - 1, in);
    fclose(in);
    if (n > 0 && text[n - 1] == '\n') {
        text[n - 1] = '\0';
    }

    char *end = NULL;
    const long pid = strtol(text, &end, 10);
    if (*end != ' ' || pid <= 0 || pid > INT32_MAX) {
        return PROC_STATE_DEAD;
    }

    /* Releases up to 1.1 wrote no path. */
    const uint64_t started = strtoull(end, &end, 10);
    if (*end == ' ' && is_copy(c, path, end + 1)) {
        return PROC_STATE_DEAD;
    }

    *ret = (struct proc_pid){(pid_t)pid, started};
    return proc_local_state(ret);
}

static void signal_and_wait(const struct cluster *c, const struct proc_pid *pid, int signal)
{
    const int64_t until_us = tick_now_us() + (int64_t)STOP_MS * 1000 * slowdown_of(&c->topology);
    if (proc_local_state(pid) != PROC_STATE_DEAD) {
        (void)kill(pid->pid, signal);
    }

    while (proc_local_state(pid) != PROC_STATE_DEAD && tick_now_us() < until_us) {
        tick_sleep_ms(POLL_MS);
    }
}

void proc_local_stop(const struct cluster *c, const char *pid_path)
{
    struct proc_pid pid;
    if (proc_local_read(c, pid_path, &pid) != PROC_STATE_DEAD) {
        signal_and_wait(c, &pid, SIGTERM);
        signal_and_wait(c, &pid, SIGKILL);
    }
}

static enum proc_state read_pid(const struct cluster *c, const char *name, struct proc_pid *ret)
{
    char path[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, "pid", path, sizeof path);
    const enum proc_state state = proc_local_read(c, path, ret);
    if (state != PROC_STATE_DEAD) {
        return state;
    }

    struct proc_pid running;
    workdir_path(c, path, sizeof path, SPARE_PID_FILE, name);
    const enum proc_state spare = proc_local_read(c, path, &running);
    if (spare != PROC_STATE_DEAD) {
        *ret = running;
    }
    return spare;
}

/* The step at which a child failed before its exec. */
enum step { STEP_ENTER = 1, STEP_OWNER, STEP_LOG, STEP_PID, STEP_FILES, STEP_PROGRAM };

struct failure {
    enum step step;
    int error;
};

[[noreturn]] static void give_up(int report, enum step step)
{
    struct failure f = {step, errno};
    ssize_t ignored = write(report, &f, sizeof f);
    (void)ignored;
    _exit(OUTCOME_BUG);
}

/* Write a pid file: the pid and the start time of the process, and the file's own path. */
static bool write_pid(const char *path, const struct proc_pid *pid)
{
    char text[PID_TEXT_MAX];
    int n = snprintf(text, sizeof text, "%d %" PRIu64 " %s\n", (int)pid->pid, pid->started, path);
    return workdir_write(path, text, (size_t)n) == ERR_OK;
}

static bool write_own_pid(const char *path)
{
    struct proc_stat s = {0};
    (void)read_stat(getpid(), &s);
    return write_pid(path, &(struct proc_pid){getpid(), s.started});
}

/* Make sure that no descriptor from `first` up survives the exec. */
static bool close_from(int first)
{
    if (close_range((unsigned)first, ~0u, 0) == 0) {
        return true;
    }

    /* Fallback for Linux before 5.9, and for sandboxes that do not know close_range. */
    DIR *list = opendir("/proc/self/fd");
    if (list == NULL) {
        return false;
    }

    const struct dirent *entry;
    bool done = true;
    while (done && (entry = readdir(list)) != NULL) {
        int fd = atoi(entry->d_name);
        done = fd < first || fcntl(fd, F_SETFD, FD_CLOEXEC) == 0;
    }
    closedir(list);
    return done;
}

/* In the child. It writes its own pid file before the exec, so that killing the command at any
 * point leaves no untracked daemon. */
[[noreturn]] static void exec_daemon(const char *program, const char *log, const char *pid_path,
                                     char *const argv[], int input, int report)
{
    (void)setsid();

    int in = input;
    if (in < 0) {
        in = open("/dev/null", O_RDONLY);
    }
    int out = open(log, O_WRONLY | O_CREAT | O_APPEND, 0600);
    if (in < 0 || out < 0 || dup2(in, 0) < 0 || dup2(out, 1) < 0 || dup2(out, 2) < 0) {
        give_up(report, STEP_LOG);
    }

    if (!write_own_pid(pid_path)) {
        give_up(report, STEP_PID);
    }

    if (report != 3 && dup3(report, 3, O_CLOEXEC) < 0) {
        give_up(report, STEP_FILES);
    }
    if (!close_from(4)) {
        give_up(3, STEP_FILES);
    }

    /* If systemd started this command, the daemon must not notify it in the command's place. */
    (void)unsetenv("NOTIFY_SOCKET");
    (void)unsetenv("WATCHDOG_USEC");
    (void)unsetenv("WATCHDOG_PID");

    /* Ignored signals are inherited: a background job ignores SIGINT and SIGQUIT, nohup SIGHUP. */
    (void)signal(SIGINT, SIG_DFL);
    (void)signal(SIGQUIT, SIG_DFL);
    (void)signal(SIGTERM, SIG_DFL);
    (void)signal(SIGHUP, SIG_DFL);
    sigset_t none;
    sigemptyset(&none);
    (void)sigprocmask(SIG_SETMASK, &none, NULL);

    execv(program, argv);
    give_up(3, STEP_PROGRAM);
}

/* Wait for the child's exec, which closes the pipe. If the child reports a failure, print it. */
static int await_exec(int report, const char *name, const char *log, const char *pid_path)
{
    struct failure f = {0};
    ssize_t n = read(report, &f, sizeof f);
    while (n < 0 && errno == EINTR) {
        n = read(report, &f, sizeof f);
    }
    if (n != (ssize_t)sizeof f) {
        return OUTCOME_DONE;
    }

    if (f.step == STEP_ENTER) {
        return outcome_error(f.error == EPERM ? OUTCOME_PRIVILEGES : OUTCOME_IO, "rehome down",
                             "cannot enter the network of %s: %s", name, strerror(f.error));
    }
    if (f.step == STEP_OWNER) {
        return outcome_error(OUTCOME_PRIVILEGES, "run as the cluster's owner",
                             "cannot start %s as its owner: %s", name, strerror(f.error));
    }
    if (f.step == STEP_FILES) {
        return outcome_error(OUTCOME_IO, "mount /proc, or allow close_range",
                             "cannot start %s without the open files of this command: %s", name,
                             strerror(f.error));
    }
    if (f.step == STEP_PROGRAM) {
        return outcome_error(OUTCOME_UNREACHABLE, NULL, "cannot run the program of %s: %s", name,
                             strerror(f.error));
    }
    return outcome_errno(OUTCOME_EXISTS, f.error, "cannot write the file of %s, %s", name,
                         f.step == STEP_LOG ? log : pid_path);
}

int proc_local_spawn(const struct cluster *c, const struct proc_local_daemon *d)
{
    int report[2] = {-1, -1};
    const long log_from = proc_log_size(d->log);
    fflush(NULL);

    pid_t pid = -1;
    if (pipe2(report, O_CLOEXEC) == 0) {
        pid = fork();
    }
    if (pid == 0) {
        if (!userns_enter() || (proc_id_some(d->id) && backend_of(c)->enter(c, d->id) != ERR_OK)) {
            give_up(report[1], STEP_ENTER);
        }
        if (proc_id_some(d->id) && !owner_become(c->folder, d->argv[0])) {
            give_up(report[1], STEP_OWNER);
        }
        exec_daemon(d->argv[0], d->log, d->pid_path, d->argv, d->input, report[1]);
    }

    const int error = errno;
    close(report[1]);
    if (d->input >= 0) {
        close(d->input);
    }

    int code;
    if (pid > 0) {
        remember(pid, log_from);
        code = await_exec(report[0], d->name, d->log, d->pid_path);
    } else {
        code = outcome_error(OUTCOME_IO, NULL, "cannot start %s: %s", d->name, strerror(error));
    }
    close(report[0]);
    return code;
}

static void copy_pid(const struct cluster *c, const char *name, const char *pid_path)
{
    char path[WORKDIR_PATH_MAX];
    struct proc_pid pid = {0};
    workdir_path(c, path, sizeof path, SPARE_PID_FILE, name);
    if (proc_local_read(c, pid_path, &pid) != PROC_STATE_DEAD) {
        (void)write_pid(path, &pid);
    }
}

static int start(const struct cluster *c, struct proc_id id)
{
    const struct topology_proc *p = topology_proc_of(&c->topology, id);
    ASSERT(p != NULL);
    char program[WORKDIR_PATH_MAX];
    char topology[WORKDIR_PATH_MAX];
    char state[WORKDIR_PATH_MAX];
    char keys_dir[WORKDIR_PATH_MAX];
    char log[WORKDIR_PATH_MAX];
    char name[NAME_LEN];
    char block[WORKDIR_BLOCK_LEN];
    char private_block[WORKDIR_BLOCK_LEN];
    if (!proc_find(proc_program(p->kind), program, sizeof program)) {
        return outcome_error(OUTCOME_UNREACHABLE, "build it, or say where it is in REHOME_BIN",
                             "the program %s is not beside this one", proc_program(p->kind));
    }

    workdir_path(c, topology, sizeof topology, "topology.yaml");
    workdir_path(c, keys_dir, sizeof keys_dir, "keys");
    workdir_proc_path(c, p->name, "", state, sizeof state);
    workdir_proc_path(c, p->name, "log", log, sizeof log);
    snprintf(name, sizeof name, "%s", p->name);
    snprintf(block, sizeof block, "%s", c->block);
    snprintf(private_block, sizeof private_block, "%s", c->private_block);

    TRY(workdir_make_folder(state));

    owner_give(c->folder); /* the daemon runs as the owner, and must read and write there */

    char words[][16] = {"--topology", "--name", "--state", "--keys", "--block", "--private-block"};
    char lan[sizeof "--lan=" + sizeof c->lan];
    snprintf(lan, sizeof lan, "--lan=%s", c->lan);
    const bool faces_lan = c->lan[0] != '\0' && (p->kind == PROC_NODE || p->kind == PROC_FLEET);
    char *const argv[] = {
        program,  words[0], topology, words[1], name,     words[2],      state,
        words[3], keys_dir, words[4], block,    words[5], private_block, faces_lan ? lan : NULL,
        NULL};

    char pid_path[WORKDIR_PATH_MAX];
    workdir_proc_path(c, p->name, "pid", pid_path, sizeof pid_path);

    /* The recorder serves the live page, and gets the listening socket as its stdin. */
    int input = -1;
    if (p->kind == PROC_RECORDER) {
        input = address_take(c);
    }

    int code =
        proc_local_spawn(c, &(struct proc_local_daemon){p->name, id, argv, log, pid_path, input});
    if (code == OUTCOME_DONE) {
        copy_pid(c, p->name, pid_path);
    }
    return code;
}

static bool send_signal(const struct cluster *c, const char *name, int number, int64_t *ret_at_us)
{
    struct proc_pid pid;
    if (read_pid(c, name, &pid) == PROC_STATE_DEAD) {
        return false;
    }

    *ret_at_us = tick_now_us();
    return kill(pid.pid, number) == 0;
}

static bool ended(const struct cluster *c, const char *name)
{
    struct proc_pid pid = {0};
    return read_pid(c, name, &pid) == PROC_STATE_DEAD && pid.pid > 0;
}

bool proc_local_ended(const struct proc_pid *pid, long *ret_log_from, int *ret_code)
{
    for (uint32_t i = 0; i < children.n && i < PROCS_MAX; i++) {
        if (children.at[i].pid == pid->pid) {
            *ret_log_from = children.at[i].log_from;
            *ret_code = children.at[i].code;
            return true;
        }
    }
    return false;
}

const struct proc_ops proc_local = {
    .start = start, .read = read_pid, .signal = send_signal, .ended = ended};
