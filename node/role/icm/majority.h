/* majority: whether a side of a duplexed controller may serve while the private link is down.
 *
 * Device majority: side A needs paths from at least half of the PG sides, side B from more than
 * half. This is not a quorum, since both may have it, so each side also tests the other one over
 * the visible network. B yields to A if A has the majority; A, if it is not enabled, yields to an
 * enabled B. After a start or a long pause, a side first waits a while for the private link.
 *
 * Source: docs/development/adr/0015-duplexed-controller.md */
#ifndef NODE_ROLE_ICM_MAJORITY_H
#define NODE_ROLE_ICM_MAJORITY_H

#include "node/base/topology.h"
#include "proto/msg.h"

struct majority {
    const struct topology *topology;
    enum side side;
    uint32_t devices, devices_all; /* PG sides with a path to this side; all PG sides */
    bool tested;                   /* the other side answers over the visible network */
    struct msg_mds_status other;   /* its status; valid only if `tested` */
    struct instant not_before;
    bool abstains; /* it has lost its disk and claims no majority, so that the other may serve */
};

void majority_init(struct majority *m, const struct topology *topology, enum side side);
/* Set the PG sides that have a path to this side, by process id. Under the policy `pg_counts_once`,
 * a pair counts as one device. */
void majority_paths(struct majority *m, const bool linked[PROCS_MAX + 1]);
/* Wait for the other side: do not serve alone until the mesh timeout has passed. */
void majority_wait(struct majority *m, struct instant now);
/* This side has made contact with the other side. */
void majority_met(struct majority *m, struct instant now);
/* Record the other side's status from the visible network; NULL if it is unreachable. */
void majority_test(struct majority *m, const struct msg_mds_status *other);
/* Whether enough PG sides have a path to this side, and it does not abstain. */
bool majority_reached(const struct majority *m);
/* Whether this side, paired until now, may continue alone with its present state. */
bool majority_may_go_on(const struct majority *m, struct instant now);
/* Whether this isolated side may begin to serve now, with an empty state. It may not while the
 * other side reports PAIRED_ENABLED: that side is either still paired with this one, or will soon
 * detect the loss and report a new state. */
bool majority_may_begin(const struct majority *m, struct instant now);
/* Whether this side, isolated and serving, must stop: it has lost the device majority, or the other
 * side is serving and has priority. */
bool majority_must_end(const struct majority *m);

#endif
