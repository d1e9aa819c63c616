#include "node/replica/replica_rejoin.h"

#include "node/base/wiped.h"
#include "node/replica/replica_seam.h"

void replica_rejoin_begin(struct replica *r, const char *why)
{
    r->rejoin = (struct replica_rejoin){.abstains = true, .deaf = true, .why = why};
}

static void trace(const struct replica *r, bool begins, const char *why)
{
    if (r->rejoin.abstains) {
        const struct event e = wiped_abstention(begins, why);
        world_trace(r->config.world, &e);
    }
}

void replica_rejoin_start(const struct replica *r)
{
    trace(r, true, r->rejoin.why);
}

void replica_rejoin_release(struct replica *r, const char *why)
{
    trace(r, false, why);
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

/* Whether the node has stored the leader's log up to the new entry, and so all that it may have
 * acknowledged before the loss. A slow disk may never catch up with the later entries. */
static bool has_log(const struct replica *r, const struct raft_append_entries *m)
{
    const bool matches = m->prev_log_index >= r->rejoin.committed &&
                         replica_seam_term_at(r, m->prev_log_index) == m->prev_log_term;
    return matches && !r->raft.snapshot.installing && r->raft.last_stored >= r->rejoin.committed;
}

bool replica_rejoin_admits(struct replica *r, const struct raft_message *message)
{
    if (!is_from_current_leader(r, message)) {
        return !r->rejoin.deaf;
    }

    r->rejoin.deaf = false;
    if (has_log(r, &message->append_entries)) {
        replica_rejoin_release(r, "it has the log again");
    }
    return true;
}
