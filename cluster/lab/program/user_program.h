/* user_program: runs a shell command of the user beside a cluster, and keeps its output.
 *
 *     rehome ── keeper ── sh -c COMMAND ── its children
 *
 * The keeper is a process of its own. It gives each line its time while the command is busy with
 * the run, and it ends the whole tree when it is told to, or when the
 * command dies, even by SIGKILL: first with SIGTERM, and after USER_PROGRAM_GRACE_MS with SIGKILL.
 *
 * The program writes to a pseudo-terminal, because most runtimes hold lines back from a pipe. */
#ifndef CLUSTER_LAB_PROGRAM_USER_PROGRAM_H
#define CLUSTER_LAB_PROGRAM_USER_PROGRAM_H

#include "cluster/lab/host/workdir/workdir.h"

#include <jansson.h>

#define USER_PROGRAM_GRACE_MS 3000
#define USER_PROGRAM_START_MS 10000
#define USER_PROGRAM_LOG_MAX  (256u << 20) /* bytes; later output is not written to the log */

struct user_program_spec {
    const char *command;
    const char *log;         /* the file that gets its stdout and stderr, byte by byte */
    const json_t *variables; /* an object of strings, added to its environment */
    const struct cluster *cluster;
    struct proc_id beside; /* it shares the network of this process; none: of this command */
};

struct user_program;

/* Start it as the owner of the cluster, in the present folder, with an empty stdin. Prints any
 * error. A command that the shell cannot run is no error here: it ends with 126 or 127. */
MUST_CHECK int user_program_start(const struct user_program_spec *spec,
                                  struct user_program **ret_program);
/* Whether the shell has ended; what it left in the background may still run. */
bool user_program_ended(struct user_program *p);
/* Whether the shell ended within USER_PROGRAM_START_MS, and said that it cannot run the command. */
bool user_program_unstarted(struct user_program *p);
/* Begin to stop it, and return at once. */
void user_program_stop(struct user_program *p);
/* Stop it, wait for that, and free it. Returns a new reference, as run_programs.h describes
 * one program. */
json_t *user_program_finish(struct user_program **p);

#endif
