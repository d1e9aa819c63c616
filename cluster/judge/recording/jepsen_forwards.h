/* jepsen_forwards: the writes and reads of forwards, in the form that Jepsen writes and Porcupine's
 * key-value parser reads (docs/reference/chaos.md). */
#ifndef CLUSTER_JUDGE_RECORDING_JEPSEN_FORWARDS_H
#define CLUSTER_JUDGE_RECORDING_JEPSEN_FORWARDS_H

#include "cluster/judge/check/history/history.h"

#include <stdio.h>

struct jepsen_forwards_counts {
    size_t operations, local_reads;
};

struct jepsen_forwards_counts jepsen_forwards_write(FILE *f, const struct history *h);

#endif
