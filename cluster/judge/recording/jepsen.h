/* jepsen: the registrations and lookups of a run in the form that Jepsen writes, and Knossos and
 * Porcupine read (docs/reference/chaos.md). A device is a register that holds the name of its
 * node. */
#ifndef CLUSTER_JUDGE_RECORDING_JEPSEN_H
#define CLUSTER_JUDGE_RECORDING_JEPSEN_H

#include "cluster/judge/check/history/history.h"

#include <stdio.h>

void jepsen_write(FILE *f, const struct history *h);

#endif
