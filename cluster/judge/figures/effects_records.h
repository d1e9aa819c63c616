/* effects_records: counts the partial call records that each fault left, as the database has them.
 *
 * Both sides of a PG pair may write such a record, and both loggers store it. A logger may also
 * drop it, because it has a whole record with that key. */
#ifndef CLUSTER_JUDGE_FIGURES_EFFECTS_RECORDS_H
#define CLUSTER_JUDGE_FIGURES_EFFECTS_RECORDS_H

#include "cluster/judge/figures/effects.h"

void effects_records_take(struct effects *all, const struct event *e);

#endif
