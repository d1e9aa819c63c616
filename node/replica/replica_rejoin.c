#include "node/replica/replica_rejoin.h"

#include "node/replica/replica_seam.h"

void replica_rejoin_begin(struct replica *r)
{
    r->rejoin = (struct replica_rejoin){.abstains = true, .deaf = true};
}

void replica_rejoin_release(struct replica *r)
{
    r->rejoin = (struct replica_rejoin){0};
}

bool replica_rejoin_needs_commit(const struct replica *r)
{
    return r->rejoin.deaf && r->rejoin.committed == 0;
}

void replica_rejoin_committed(struct replica *r, uint64_t index)
{
    if (replica_rejoin_needs_commit(r)) {
        r->rejoin.committed = index;
    }
}

bool replica_rejoin_abstains(const struct replica *r)
{
    return r->rejoin.abstains;
}

/* Only the leader that made the new entry, or a later one, can know that it is committed. The node
 * takes its term from this message, and libraft then refuses earlier leaders as usual. */
static bool is_from_current_leader(const struct replica *r, const struct raft_message *message)
{
    return message->type == RAFT_APPEND_ENTRIES && r->rejoin.committed != 0 &&
           message->append_entries.leader_commit >= r->rejoin.committed;
}

/* Only a commit of the leader's own term is known to follow those of earlier leaders. */
static bool has_log(const struct replica *r, const struct raft_append_entries *m)
{
    return !r->raft.snapshot.installing && r->raft.last_stored >= m->leader_commit &&
           replica_seam_term_at(r, m->leader_commit) == m->term;
}

bool replica_rejoin_admits(struct replica *r, const struct raft_message *message)
{
    if (!is_from_current_leader(r, message)) {
        return !r->rejoin.deaf;
    }

    r->rejoin.deaf = false;
    if (has_log(r, &message->append_entries)) {
        replica_rejoin_release(r);
    }
    return true;
}
