/* jepsen_forwards: the writes and reads of forwards and settings, in the form that Jepsen writes
 * and Porcupine's key-value parser reads (docs/reference/chaos.md). */
#ifndef CLUSTER_JUDGE_EXPORT_JEPSEN_FORWARDS_H
#define CLUSTER_JUDGE_EXPORT_JEPSEN_FORWARDS_H

#include "cluster/judge/check/history/history.h"

#include <stdio.h>

/* Of the settings, a run records only the workload's. */
struct jepsen_forwards_keys {
    bool forwards, settings;
};

struct jepsen_forwards_counts {
    size_t operations, local_reads;
    size_t left_out; /* operations on the keys that were not asked for */
};

struct jepsen_forwards_counts jepsen_forwards_write(FILE *f, const struct history *h,
                                                    struct jepsen_forwards_keys keys);
/* The kinds of events that it reads; the list ends with EVENT_NONE. */
extern const enum event_kind jepsen_forwards_kinds[];

#endif
