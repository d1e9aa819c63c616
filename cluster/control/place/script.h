/* script: runs a script of deploy/faults where a process of the cluster runs: here, or on its
 * machine, which needs no copy of the script.
 *
 * Every script gets STATE (the process's folder), PROGRAMS (the daemons' folder) and, if the
 * process has them, NETNS (its network namespace) and UNIT (its systemd unit). */
#ifndef CLUSTER_CONTROL_PLACE_SCRIPT_H
#define CLUSTER_CONTROL_PLACE_SCRIPT_H

#include "cluster/control/place/workdir.h"

#include <stdio.h>

#define SCRIPT_SAID_LEN (WORKDIR_PATH_MAX + 256)

struct script {
    const char *name, *verb;
    bool as_owner; /* as the folder's owner, not root: it only changes files there */
    uint64_t at;   /* for which processes, all at once: 1 << proc.v */
    /* Writes shell lines that precede the script; may be NULL. */
    void (*variables)(FILE *out, const struct cluster *c, struct proc_id id, const void *context);
    const void *context;
    char said[SCRIPT_SAID_LEN]; /* afterwards: its first line */
};

/* On a machine without power there is nothing to do. Prints any error. */
MUST_CHECK int script_run(const struct cluster *c, struct script *s);

/* Whether a process keeps anything on a disk, and so has one of its own if the cluster has any. */
bool script_has_disk(const struct topology_proc *p);
/* `disk VERB` for those of these processes that have a disk of their own. */
MUST_CHECK int script_disk(const struct cluster *c, uint64_t at, const char *verb);

#endif
