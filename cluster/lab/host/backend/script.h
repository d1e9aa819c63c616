/* script: runs a script of deploy/faults where a process of the cluster runs: here, or on its
 * machine, which needs no copy of the script.
 *
 * Every script gets STATE (the process's folder), PROGRAMS (the daemons' folder) and, if the
 * process has them, NETNS (its network namespace) and UNIT (its systemd unit). A script that had to
 * set something which was missing prints the line in LACKED. */
#ifndef CLUSTER_LAB_HOST_BACKEND_SCRIPT_H
#define CLUSTER_LAB_HOST_BACKEND_SCRIPT_H

#include "cluster/lab/host/backend/backend.h"

#include <stdio.h>

#define SCRIPT_OUTPUT_LEN (WORKDIR_PATH_MAX + 256)

struct script {
    const char *name, *verb;
    bool as_owner; /* as the folder's owner, not root: it only changes files there */
    uint64_t at;   /* the processes to run it for, in parallel: bits 1 << proc.v */
    /* Writes shell lines that precede the script; may be NULL. */
    void (*variables)(FILE *out, const struct cluster *c, struct proc_id id, const void *context);
    const void *context;
    char said[SCRIPT_OUTPUT_LEN]; /* result: the first line of the script's output */
    uint64_t lacked;              /* result: the processes for which it printed LACKED */
};

/* Run the script; machines without power are skipped. Prints any error. */
MUST_CHECK int script_run(const struct cluster *c, struct script *s);
/* The same for those processes in `s->at` that are among `hosts`, whose results it adds to. */
MUST_CHECK int script_set(const struct cluster *c, struct script *s, struct backend_hosts *hosts);

/* Whether a process stores data, and so gets its own disk in a cluster with disks. */
bool script_has_disk(const struct topology_proc *p);
/* The set of all processes that have one. */
uint64_t script_disks(const struct topology *t);
/* Run `disk VERB` for those processes in `at` that have their own disk. */
MUST_CHECK int script_disk(const struct cluster *c, uint64_t at, const char *verb);

#endif
