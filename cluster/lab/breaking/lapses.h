/* lapses: the times when a running process did not have the faults that were logged for it, because
 * someone else removed them, or its machine did not answer. The judges know only the log, so the
 * verdict must be told.
 *
 * They are kept in the cluster's folder, in lapses.json, until the next `up`. */
#ifndef CLUSTER_LAB_BREAKING_LAPSES_H
#define CLUSTER_LAB_BREAKING_LAPSES_H

#include "cluster/lab/host/workdir/workdir.h"
#include "node/base/design.h"

#include <jansson.h>

#define LAPSES_TEXT_LEN (DESIGN_NAMES_LEN + 96)
#define LAPSES_MAX      64 /* a further one replaces the oldest */
#define LAPSES_LATE     0  /* in place of a fault's number: the machines learned of a change late */

/* Note that a fault was missing at these processes (a proc_set). The caller holds the cluster's
 * lock. Prints any error. */
MUST_CHECK int lapses_note(const struct cluster *c, uint32_t fault, uint64_t procs);
void lapses_forget(const struct cluster *c);

/* The processes at which a fault was ever missing. */
uint64_t lapses_of(const struct cluster *c, uint32_t fault);
/* A sentence without its full stop: "fault 1 was not in effect all the time: ..." */
const char *lapses_text(const struct cluster *c, uint32_t fault, uint64_t procs,
                        char ret[LAPSES_TEXT_LEN]);
/* The gravest lapse since `from_us`, as the key "lapse" of step_checks.h; NULL: there was none. */
json_t *lapses_json(const struct cluster *c, int64_t from_us);

#endif
