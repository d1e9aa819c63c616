/* sim_era: a recovery in the simulation. It stands for the carried state of real nodes, which each
 * installs at its next start (node/runtime/raft/raft_era.h). */
#ifndef CLUSTER_SIM_SIM_ERA_H
#define CLUSTER_SIM_SIM_ERA_H

#include "cluster/sim/sim_disk.h"
#include "node/base/members.h"
#include "node/registry/registry_era.h"

/* All zero: there was no recovery. */
struct sim_era {
    struct registry_era era;
    struct members members;
    uint8_t *snapshot; /* owned */
    size_t snapshot_len;
    uint64_t entered; /* the nodes that have started since */
};

/* Begin an era from the disk of a survivor that does not run. false: its log cannot be read, and
 * nothing has changed. */
bool sim_era_begin(struct sim_era *e, const struct topology *t, struct proc_id survivor,
                   struct sim_disk *disk);
/* A node starts: replace a log of an earlier era. */
void sim_era_enter(struct sim_era *e, struct proc_id node, struct sim_disk *disk);
void sim_era_deinit(struct sim_era *e);

#endif
