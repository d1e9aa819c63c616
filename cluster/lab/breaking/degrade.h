/* degrade: the faults that a script of deploy/faults makes: of links, disks, clocks, processors and
 * memory. `on` makes a fault; `off` undoes it, even if it is only partly made, and is safe to
 * repeat.
 *
 * Besides the variables of script.h, a script gets FAULT and KIND, the number and the word of the
 * fault; PID, or 0 if the process is down; each part of the parameters as a number (LATENCY); and,
 * of a link, FROM and TO: the address of the process, and those of the other part. */
#ifndef CLUSTER_LAB_BREAKING_DEGRADE_H
#define CLUSTER_LAB_BREAKING_DEGRADE_H

#include "cluster/lab/breaking/faults.h"

/* Whether two faults exclude each other: a disk can have one fault, a link one delay. */
bool degrade_clashes(const struct fault *a, const struct fault *b);

/* These print any error. */
MUST_CHECK int degrade_make(const struct cluster *c, const struct fault *f);
/* If the fault is about to end the process, the process has ended on return. */
MUST_CHECK int degrade_undo(const struct cluster *c, const struct fault *f);
/* Reapply the faults that a restart of the process or its machine cleared. */
MUST_CHECK int degrade_again(const struct cluster *c, const struct faults *all, struct proc_id id);
/* The machine of the process has power again. No script reached it while it was off, and a skew
 * outlasts a boot, so remove one that is no longer listed. */
MUST_CHECK int degrade_booted(const struct cluster *c, const struct faults *all, struct proc_id id);
/* The standing delay between all nodes (runner/link_delay.h). It is in no list, so a note in the
 * cluster's folder tells a later command that there is one to undo. */
MUST_CHECK int degrade_make_delay(const struct cluster *c, const struct fault_params *params);
MUST_CHECK int degrade_undo_delay(const struct cluster *c);
/* Undo that delay and all listed faults of a cluster that is ending, without starting or notifying
 * any process. */
void degrade_clear(const struct cluster *c);

#endif
