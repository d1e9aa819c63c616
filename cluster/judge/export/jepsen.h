/* jepsen: the registrations and lookups of a run in the form that Jepsen writes, and Knossos and
 * Porcupine read (docs/reference/chaos.md). A device is a register that holds the name of its
 * node. */
#ifndef CLUSTER_JUDGE_EXPORT_JEPSEN_H
#define CLUSTER_JUDGE_EXPORT_JEPSEN_H

#include "cluster/judge/check/history/history.h"

#include <stdio.h>

#define JEPSEN_NEVER INT64_MAX

/* `order` decides at equal times. If it is equal too, a call comes before an answer. */
struct jepsen_moment {
    int64_t us;
    uint64_t order;
};

struct jepsen_operation {
    const char *key, *value;
    bool reads;
    struct jepsen_moment call, answer; /* at JEPSEN_NEVER: the outcome is unknown */
    uint32_t client;                   /* set when it is written */
};

void jepsen_write(FILE *f, const struct history *h);
/* The kinds of events that it reads; the list ends with EVENT_NONE. */
extern const enum event_kind jepsen_kinds[];
/* Write any operations in that form. */
void jepsen_write_operations(FILE *f, struct jepsen_operation *all, size_t n);

#endif
