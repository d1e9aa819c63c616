/* degrade: the faults that a script of deploy/faults makes: of links, disks, clocks, processors and
 * memory. `on` makes a fault; `off` undoes it, even if it is only partly made. Both are safe to
 * repeat, except `rot on`, and reconcile.h runs all the others.
 *
 * Besides the variables of script.h, a script gets FAULT and KIND, the number and the word of the
 * fault; PID, or 0 if the process is down; each part of the parameters as a number (LATENCY); and,
 * of a link, FROM and TO: the address of the process, and those of the other part. */
#ifndef CLUSTER_LAB_BREAKING_DEGRADE_H
#define CLUSTER_LAB_BREAKING_DEGRADE_H

#include "cluster/lab/breaking/faults.h"
#include "cluster/lab/host/backend/script.h"

#define DEGRADE_DELAY_ID 0 /* no listed fault has this number */

/* Whether two faults exclude each other: a disk can have one fault, a link one delay. */
bool degrade_clashes(const struct fault *a, const struct fault *b);
/* The script of a fault, for all its processes. It borrows `f`. */
struct script degrade_script(const struct cluster *c, const struct fault *f, const char *verb);

/* Damage the log of a node, or repair it. Prints any error. */
MUST_CHECK int degrade_rot(const struct cluster *c, const struct fault *f, bool on);

/* The standing delay between all nodes (runner/link_delay.h). It is in no list, so a note in the
 * cluster's folder tells a later command of it. These take the cluster's lock, and print any
 * error. */
MUST_CHECK int degrade_make_delay(const struct cluster *c, const struct fault_params *params);
MUST_CHECK int degrade_undo_delay(const struct cluster *c);
/* That delay as a fault; false: there is none. */
bool degrade_find_delay(const struct cluster *c, struct fault *ret);

/* Undo that delay and the listed faults of this module, in a cluster that is ending. No process is
 * started or notified. */
void degrade_clear(const struct cluster *c);

#endif
