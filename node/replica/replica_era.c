#include "node/replica/replica_era.h"

#include "node/base/proc_set.h"
#include "node/replica/replica_members.h"
#include "node/replica/replica_seam.h"

bool replica_era_is_over(const struct replica *r, const struct raft_message *message)
{
    const uint64_t first = r->config.era.index;
    return (message->type == RAFT_APPEND_ENTRIES &&
            message->append_entries.leader_commit < first) ||
           (message->type == RAFT_INSTALL_SNAPSHOT &&
            message->install_snapshot.last_index < first) ||
           (message->type == RAFT_REQUEST_VOTE && message->request_vote.last_log_index < first);
}

static bool votes_alone(const struct replica *r, struct members members)
{
    return r->config.peers_n > 1 && members.voters == proc_set_of(r->config.self);
}

/* Only old members that have elected each other can answer a single voter with a later term. It
 * would adopt that term and lead it, too, so let it take the next one. */
void replica_era_receive(const struct replica *r, struct raft_message *message)
{
    if (message->type == RAFT_APPEND_ENTRIES_RESULT &&
        message->append_entries_result.term > replica_term(r) &&
        votes_alone(r, replica_members(r))) {
        message->append_entries_result.term++;
    }
}

static struct members last_members(const struct raft_snapshot *snapshot, raft_index first,
                                   const struct raft_entry *entries, size_t n)
{
    const raft_index compacted = snapshot != NULL ? snapshot->index : 0;
    for (size_t i = n; i > 0 && first + i - 1 > compacted; i--) {
        struct raft_configuration configuration;
        if (entries[i - 1].type == RAFT_CHANGE &&
            raft_configuration_decode(&entries[i - 1].buf, &configuration) == 0) {
            const struct members members = replica_members_in(&configuration);
            raft_configuration_close(&configuration);
            return members;
        }
    }
    return snapshot != NULL ? replica_members_in(&snapshot->configuration) : (struct members){0};
}

/* libraft lets a single voter lead without a new term. After a crash it could then write other
 * entries under an index and a term that a standby already holds. */
static int seam_load(struct raft_io *io, raft_term *term, raft_id *voted_for,
                     struct raft_snapshot **snapshot, raft_index *first,
                     struct raft_entry *entries[], size_t *n)
{
    const struct raft *raft = io->data;
    struct replica *r = raft->data;
    TRY(r->io_load(io, term, voted_for, snapshot, first, entries, n));
    r->loaded = *entries;
    r->loaded_n = *n;
    if (*snapshot == NULL) {
        replica_seam_own_loaded(r);
    }

    if (!votes_alone(r, last_members(*snapshot, *first, *entries, *n))) {
        return 0;
    }

    /* libraft takes over what was loaded only after a success, so the replica fails instead. */
    *voted_for = 0;
    if (r->io_set_term(io, ++*term) != 0) {
        r->failure = ERR_IO;
    }
    return 0;
}

void replica_era_join(struct replica *r)
{
    r->io_load = r->config.io->load;
    r->config.io->load = seam_load;
}
