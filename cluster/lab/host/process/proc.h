/* proc: the daemons of a cluster as operating-system processes: start, query, signal.
 *
 * A pid is stored with its start time, so a pid that the system has reused is never signalled.
 * The backend decides whether they run on this machine or on others. */
#ifndef CLUSTER_LAB_HOST_PROCESS_PROC_H
#define CLUSTER_LAB_HOST_PROCESS_PROC_H

#include "cluster/lab/host/workdir/workdir.h"

#include <stdint.h>
#include <sys/types.h>

enum proc_state { PROC_STATE_DEAD, PROC_STATE_ALIVE, PROC_STATE_STOPPED /* by SIGSTOP */ };

struct proc_pid {
    pid_t pid;
    uint64_t started; /* in clock ticks since boot */
};

/* The fields of /proc/PID/stat that are needed. */
struct proc_stat {
    enum proc_state state;
    uint64_t started;
};

/* false: the line is malformed. */
bool proc_stat_parse(const char *text, struct proc_stat *ret);

/* A backend's implementation of the first four functions below. */
struct proc_ops {
    int (*start)(const struct cluster *c, struct proc_id id);
    enum proc_state (*read)(const struct cluster *c, const char *name, struct proc_pid *ret);
    bool (*signal)(const struct cluster *c, const char *name, int signal, int64_t *ret_at_us);
    bool (*ended)(const struct cluster *c, const char *name);
};

/* The pid and state of a process; dead if there is no such process. */
enum proc_state proc_read(const struct cluster *c, const char *name, struct proc_pid *ret);
/* Whether the process was started since the cluster came up and has exited, as opposed to being
 * unreachable. */
bool proc_ended(const struct cluster *c, const char *name);
/* Decides whether processes may start although they have lost their disks, and prints why not
 * (cluster/lab/breaking/admission.h). */
typedef int proc_admit(const struct cluster *c, uint64_t procs);

/* Start the daemon of a process of the topology; its output goes to its log. If it has lost its
 * disk, nothing changes before `admit` has passed, which is NULL if the caller has admitted that
 * very loss. Prints any error. */
MUST_CHECK int proc_start(const struct cluster *c, struct proc_id id, proc_admit *admit);
/* The same, but a sound folder keeps its mark (start_mark.h). That is for `up`, which has just
 * marked all folders, and for a disk with a fault, where the write could fail or hang. */
MUST_CHECK int proc_start_unmarked(const struct cluster *c, struct proc_id id, proc_admit *admit);
/* Send a signal, if the process is still the one that was started. `*ret_at_us`, which may be NULL:
 * when it was sent, by our clock, as far as that machine's clock is known. false: the process is
 * gone. */
bool proc_signal(const struct cluster *c, const char *name, int signal, int64_t *ret_at_us);
/* Wait until the process is gone; false on timeout. */
bool proc_wait_gone(const struct cluster *c, const char *name, uint32_t timeout_ms);
/* The program of a kind of process, "rehome-node". */
const char *proc_program(enum proc_kind kind);
/* Find a program on this machine: beside this one (installed), or where the build puts the daemons.
 * false: not found. */
bool proc_find(const char *program, char *ret, size_t size);
/* Whether the program for this kind of process exists. */
bool proc_exists(enum proc_kind kind);
/* The size of a log in bytes; 0 if it does not exist. */
long proc_log_size(const char *path);
/* Report that the daemon of `name` ended unexpectedly: print the end of its log (since its start,
 * if this program started it) and return the matching exit code. If the log has advice, print that,
 * followed by `then`, the command that restarts the daemon. */
MUST_CHECK int proc_report_exit(const struct cluster *c, const char *name, const char *then);

/* Fail if its pid file cannot be read: the process would be taken for dead. Prints any error. */
MUST_CHECK int proc_check_pid_file(const struct cluster *c, const char *name);

#endif
