/* proc_local: the daemons of a cluster as processes of this machine: children of the command that
 * starts them, and known by `proc/NAME/pid` to later commands. */
#ifndef CLUSTER_LAB_HOST_PROCESS_PROC_LOCAL_H
#define CLUSTER_LAB_HOST_PROCESS_PROC_LOCAL_H

#include "cluster/lab/host/process/proc.h"

extern const struct proc_ops proc_local;

/* Dead if there is no such process, or its pid has been reused. */
enum proc_state proc_local_state(const struct proc_pid *pid);
/* For a daemon that this program started: the offset in its log at its start, and its exit code
 * (128 plus the signal if it was killed, -1 if it still runs). false: this program did not start
 * it. */
bool proc_local_ended(const struct proc_pid *pid, long *ret_log_from, int *ret_code);

/* As proc_read, for the pid file at `path` in the cluster's folder. A file that was copied from
 * another process or cluster counts as missing. */
enum proc_state proc_local_read(const struct cluster *c, const char *path, struct proc_pid *ret);
/* End the process of such a file, if it runs, and wait for that. */
void proc_local_stop(const struct cluster *c, const char *pid_path);

struct proc_local_daemon {
    const char *name; /* for messages */
    /* Run in the network of this process, as the cluster's owner. Zero: as this command runs. */
    struct proc_id id;
    char *const *argv;
    const char *log, *pid_path;
    int input; /* its standard input, which is closed here; -1: none */
};

/* Start a program in a session of its own, and write its pid file. Prints any error. */
MUST_CHECK int proc_local_spawn(const struct cluster *c, const struct proc_local_daemon *d);

#endif
