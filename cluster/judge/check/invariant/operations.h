/* operations: the registrations and lookups of a history as operations, each with its call and its
 * answer: the input of REG-3 or of an external linearizability checker. */
#ifndef CLUSTER_JUDGE_CHECK_INVARIANT_OPERATIONS_H
#define CLUSTER_JUDGE_CHECK_INVARIANT_OPERATIONS_H

#include "cluster/judge/check/history/history.h"
#include "cluster/judge/check/invariant/linear.h"

/* An operation, and the keys that identify its answer. */
struct operation {
    uint32_t device;
    size_t at;     /* index of its call's event, or of its answer's if no call was recorded */
    uint32_t sent; /* how often the request was sent */
    bool refused;  /* a node refused it for lack of a quorum */
    int64_t era;   /* of a SIP phone's registration: its counter begins again in each era */
    struct linear_op op;
};

struct operations {
    struct operation *all;
    size_t n;
    struct question *questions;
    size_t questions_n;
    uint64_t cut_off; /* lookups of this part that are left out, because of the cut before it */
    uint64_t through[PROCS_MAX + 1]; /* lookups through each node */
};

/* The operations come grouped by device. */
void operations_find(const struct history *h, struct operations *ret);
void operations_free(struct operations *l);

#endif
