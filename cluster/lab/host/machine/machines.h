/* machines: the machines of a cluster whose processes run elsewhere: one for each process, named
 * after it, and reached by the system's ssh.
 *
 *     clusters/NAME/ssh/config         how each is reached: by the user's own configuration, else
 *                                      at its visible address
 *                       machines.json  the other options of `up`
 *                       PROCESS.behind its machine has missed a change of the faults
 *                       PROCESS.added  it was added to a kept cluster, and is not deployed yet
 *
 * With a prefix the daemons are in PREFIX/libexec/rehome and are started directly; without one they
 * are systemd units, as the packages install them. A command keeps one root shell open on each
 * machine. */
#ifndef CLUSTER_LAB_HOST_MACHINE_MACHINES_H
#define CLUSTER_LAB_HOST_MACHINE_MACHINES_H

#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/shell/shell.h"

#define MACHINES_ASK_MS     30000 /* for a short script; generous, as a machine may be emulated */
#define MACHINES_START_MS   120000
#define MACHINES_COMMAND_MS 600000 /* for a remote `rehome`, which contacts all other machines */
#define MACHINES_CONNECT_S  10     /* ssh's ConnectTimeout; multiplied by the slowdown */
#define MACHINES_WHY_LEN    160

/* The pause after a refused login. Since OpenSSH 9.8, sshd adds up 5 s for each, and locks out an
 * address that has more than 15 s left. */
#define MACHINES_REFUSED_MS 10000

/* Where things are on a machine. */
struct machines_layout {
    bool units;                /* the daemons are units of systemd */
    char owner[NAME_LEN + 24]; /* marks the machines' state as this cluster's, until destroyed */
    char etc[WORKDIR_PATH_MAX];
    char state[WORKDIR_PATH_MAX];
    char programs[WORKDIR_PATH_MAX];
};

/* Check the options that machines_remember takes, without any effect. Prints any error. */
MUST_CHECK int machines_check_place(const struct backend_place *place);
/* Record how to reach the machines. Prints any error. */
MUST_CHECK int machines_remember(const struct cluster *c, const struct backend_place *place);
/* Whether machines_remember was called for the cluster. */
bool machines_known(const struct cluster *c);
/* The stored layout; false: there is none. */
bool machines_layout(const struct cluster *c, struct machines_layout *ret);
/* The program that cuts and gives power, and the folder in which it runs; false: there is none. */
bool machines_power(const struct cluster *c, char ret_program[WORKDIR_PATH_MAX],
                    char ret_folder[WORKDIR_PATH_MAX]);

/* A script for one machine. `script` is freed by machines_run. */
struct machines_job {
    struct proc_id to;
    char *script;
    enum err err; /* as shell_wait; ERR_UNKNOWN: skipped, as the machine is off or silent */
    struct shell_output output;
};

/* A job with a script as by printf. */
struct machines_job machines_job(struct proc_id to, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Run the jobs in parallel, one for each machine; the caller owns their output. */
void machines_run(const struct cluster *c, struct machines_job *jobs, uint32_t n,
                  uint32_t timeout_ms);
/* Run one and print any error: "cannot WHAT: …". `*ret_output` may be NULL. */
MUST_CHECK int machines_do(const struct cluster *c, struct machines_job job, uint32_t timeout_ms,
                           const char *what, struct shell_output *ret_output);
/* Returns OUTCOME_DONE if the job succeeded; otherwise prints the error. */
MUST_CHECK int machines_check(const struct cluster *c, const struct machines_job *job,
                              const char *what);
/* Start a command of sh on a machine; it answers line by line. NULL: no process can be started. */
struct shell *machines_program(const struct cluster *c, struct proc_id to, const char *program);
/* Whether that command has failed because the machine closed the connection before the login. It
 * has not run then, and can be repeated. */
bool machines_dropped(const struct shell *s);
/* sshd drops some logins while more than ten are under way (MaxStartups), as when many processes
 * share a machine. If none of ours has got through since `since_us`, wait for those of other
 * commands to finish. false: give up, because three seconds have passed, or a fault is due. */
bool machines_await_logins(int64_t since_us);

/* From now on, wait for no job beyond `at_us`, or a second if that is later; 0 ends that. A machine
 * that has not answered by then is late: it counts as silent until it does. */
void machines_hurry(int64_t at_us);
bool machines_is_late(const struct cluster *c, struct proc_id id);
/* Wait until the late ones among these machines (a proc_set) have answered or failed. */
void machines_await_late(const struct cluster *c, uint64_t procs);

/* Go on trying the silent machines, without waiting. A command that runs no job for long calls this
 * meanwhile, or its next job would skip a machine that has long been back. */
void machines_try_silent(const struct cluster *c);

/* Close a machine's shell, and forget any failure. */
void machines_forget(const struct cluster *c, struct proc_id id);

/* Whether the machine failed to answer the last request, for no known reason. */
bool machines_is_silent(const struct cluster *c, struct proc_id id);
/* What ssh said then. */
const char *machines_why_silent(const struct cluster *c, struct proc_id id);
/* Whether that was because the login was refused. */
bool machines_refuses(const struct cluster *c, struct proc_id id);
/* Whether we cut the machine's power. */
bool machines_is_off(const struct cluster *c, const char *name);
void machines_set_off(const struct cluster *c, const char *name, bool off);

/* The processes whose machines have missed a change of the faults, as a proc_set. */
uint64_t machines_behind(const struct cluster *c);
void machines_set_behind(const struct cluster *c, uint64_t procs, bool behind);

/* Whether the process is new to a kept cluster, so that any state of that name on its machine is
 * another's. Setting it prints any error. */
bool machines_is_new(const struct cluster *c, const char *name);
MUST_CHECK int machines_set_new(const struct cluster *c, const char *name, bool new);

#endif
