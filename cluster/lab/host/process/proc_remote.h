/* proc_remote: the daemons of a cluster as processes of other machines: units of systemd, or
 * programs started from a prefix and tracked by their pid files there. If ssh does not reach a
 * machine, a process there counts as alive for as long as it accepts connections, or we have no
 * route to it. */
#ifndef CLUSTER_LAB_HOST_PROCESS_PROC_REMOTE_H
#define CLUSTER_LAB_HOST_PROCESS_PROC_REMOTE_H

#include "cluster/lab/host/machine/machines.h"
#include "node/base/design.h"

#define PROC_REMOTE_TEXT_LEN (DESIGN_NAMES_LEN + MACHINES_WHY_LEN + 32)

extern const struct proc_ops proc_remote;

/* "rehome-node@sub1.service" */
void proc_remote_unit(const struct topology_proc *p, char *ret, size_t size);
/* Invalidate the cached process states; the next query reads them again. */
void proc_remote_changed(void);
/* The set of processes that have not run since systemd last booted their machine. */
uint64_t proc_remote_rebooted(const struct cluster *c);

/* The processes whose machines ssh has failed to reach, unless we have cut their power. */
uint64_t proc_remote_unreached(const struct cluster *c);
/* Those of them that may still run. */
uint64_t proc_remote_out_of_reach(const struct cluster *c);
/* Whether ssh has failed, and reaches no machine at all; false on any other backend. */
bool proc_remote_reaches_none(const struct cluster *c);
/* "sub1 is not reached by ssh (WHY)", for at least one such process; the reason is the first's. */
const char *proc_remote_unreached_text(const struct cluster *c, uint64_t procs,
                                       char ret[PROC_REMOTE_TEXT_LEN]);
/* Fail with "cannot WHAT: …" if any of these processes may run out of reach, on any backend. */
MUST_CHECK int proc_remote_check_reached(const struct cluster *c, uint64_t procs, const char *what);
/* Fail with "cannot WHAT: …" if no machine gives a sign of life, on any backend. */
MUST_CHECK int proc_remote_check_route(const struct cluster *c, const char *what);

#endif
