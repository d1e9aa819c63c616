#include "cluster/sim/sim_bug_plant.h"

#include "cluster/sim/sim_message.h"
#include "node/replica/replica_seam.h"

#include <string.h>

/* libraft traces this where it has decided not to commit (replicationQuorum, src/replication.c). */
#define NOT_COMMITTED "next uncommitted entry"

static bool majority_holds(const struct raft *raft, raft_index index)
{
    unsigned voters = 0;
    unsigned holders = 0;
    for (unsigned i = 0; i < raft->configuration.n; i++) {
        const struct raft_server *s = &raft->configuration.servers[i];
        raft_index match = raft->last_stored;
        if (s->role != RAFT_VOTER) {
            continue;
        }

        voters++;
        if (s->id == raft->id || raft_match_index(raft, s->id, &match) == 0) {
            holders += match >= index;
        }
    }
    return 2 * holders > voters;
}

/* The tracer is the only code of ours that runs inside that step of libraft. */
static void commit_by_count(struct raft_tracer *tracer, int type, const void *data)
{
    struct raft *raft = tracer->impl;
    const struct raft_tracer_info *info = data;
    if (type != RAFT_TRACER_DIAGNOSTIC || strstr(info->diagnostic.message, NOT_COMMITTED) == NULL) {
        return;
    }

    for (raft_index index = raft_last_index(raft); index > raft->commit_index; index--) {
        if (majority_holds(raft, index)) {
            raft->commit_index = index;
            raft->update->flags |= RAFT_UPDATE_COMMIT_INDEX;
        }
    }
}

void sim_bug_plant(struct replica *r, struct raft_tracer *tracer)
{
    *tracer = (struct raft_tracer){.impl = &r->raft, .version = 2, .emit = commit_by_count};
    r->raft.tracer = tracer;
}

bool sim_bug_plant_is_fatal(const struct replica *r, const uint8_t *bytes, size_t len)
{
    char address[SIM_MESSAGE_ADDRESS_LEN];
    struct raft_message message;
    if (sim_message_decode(bytes, len, address, &message) != ERR_OK) {
        return false;
    }

    const bool fatal = replica_seam_contradicts(r, &message);
    sim_message_free(&message);
    return fatal;
}
