/* script: runs one of deploy/faults where a process of the cluster is: here, or on its machine,
 * which needs no copy of it.
 *
 * Every script finds STATE, the folder of the process, PROGRAMS, that of the daemons, and, if the
 * process has one, NETNS, its network namespace, and UNIT, its unit of systemd. */
#ifndef CLUSTER_CONTROL_PLACE_SCRIPT_H
#define CLUSTER_CONTROL_PLACE_SCRIPT_H

#include "cluster/control/place/workdir.h"

#include <stdio.h>

#define SCRIPT_SAID_LEN (WORKDIR_PATH_MAX + 256)

struct script {
    const char *name, *verb;
    bool as_owner; /* of the folder of the process, and not as root: it only changes files there */
    uint64_t at;   /* for which processes, all at once: 1 << proc.v */
    /* Lines of a shell that come before it; may be NULL. */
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
