/* fault_log: the log of faults made and undone by hand, in the operator's event file
 * proc/operator/events.jsonl. Judges, stories and `rehome events` read it.
 *
 * A cut is logged for every process in either part. The lines of one entry are written together or
 * not at all, and only by the holder of the cluster's lock. */
#ifndef CLUSTER_LAB_BREAKING_FAULT_LOG_H
#define CLUSTER_LAB_BREAKING_FAULT_LOG_H

#include "cluster/lab/breaking/faults.h"
#include "node/base/event.h"

/* The size of the log in bytes; it grows with each entry. */
int64_t fault_log_size(const struct cluster *c);
/* Check that there is room for the next entry. Prints any error. */
MUST_CHECK int fault_log_room(const struct cluster *c);
/* Log EVENT_FAULT with the time of each fault, or EVENT_HEAL with the current time. Prints any
 * error; then nothing was logged. */
MUST_CHECK int fault_log_write(const struct cluster *c, enum event_kind kind,
                               const struct fault *const *faults, uint32_t n);
/* Fail if the log cannot be read, because its size would then pass for 0. Prints any error. */
MUST_CHECK int fault_log_check(const struct cluster *c);

#endif
