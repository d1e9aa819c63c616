#include "node/replica/replica_members.h"

#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/replica/replica_change.h"
#include "node/replica/replica_handover.h"
#include "node/replica/replica_progress.h"
#include "node/replica/replica_seam.h"

static struct raft_server *server_of(const struct replica *r, raft_id id)
{
    for (unsigned i = 0; i < r->raft.configuration.n; i++) {
        if (r->raft.configuration.servers[i].id == id) {
            return &r->raft.configuration.servers[i];
        }
    }
    return NULL;
}

static enum membership membership_of(const struct raft_server *s)
{
    if (s == NULL || s->role == RAFT_SPARE) {
        return MEMBERSHIP_SPARE;
    }
    return s->role == RAFT_VOTER ? MEMBERSHIP_VOTER : MEMBERSHIP_STANDBY;
}

struct members replica_members_in(const struct raft_configuration *configuration)
{
    struct members m = {0};
    for (unsigned i = 0; i < configuration->n; i++) {
        const struct raft_server *s = &configuration->servers[i];
        const uint64_t bit = s->id <= PROCS_MAX ? UINT64_C(1) << s->id : 0;
        if (s->role == RAFT_VOTER) {
            m.voters |= bit;
        } else if (s->role == RAFT_STANDBY) {
            m.standbys |= bit;
        }
    }
    return m;
}

struct members replica_members(const struct replica *r)
{
    return r->running ? replica_members_in(&r->raft.configuration) : (struct members){0};
}

static uint64_t newest_index(const struct replica *r)
{
    return r->raft.configuration_uncommitted_index != 0 ? r->raft.configuration_uncommitted_index
                                                        : r->raft.configuration_committed_index;
}

uint64_t replica_members_committed(const struct replica *r)
{
    return r->raft.configuration_uncommitted_index == 0 ? newest_index(r) : 0;
}

enum membership replica_members_own(const struct replica *r)
{
    if (!r->running || r->dismissed > newest_index(r)) {
        return MEMBERSHIP_SPARE;
    }
    return membership_of(server_of(r, r->raft.id));
}

bool replica_members_may_be_past(const struct replica *r)
{
    return r->dismissed == 0 && replica_trails(r);
}

bool replica_members_stays_out(const struct replica *r)
{
    return r->rejoin.abstains || replica_members_own(r) == MEMBERSHIP_SPARE;
}

void replica_members_dismiss(struct replica *r, struct proc_id by, uint64_t index)
{
    if (!r->running || r->raft.state == RAFT_LEADER ||
        (!proc_id_eq(by, replica_leader(r)) &&
         r->config.io->time(r->config.io) < r->leader_heard + r->raft.election_timeout)) {
        return;
    }

    r->dismissed = max(r->dismissed, index);
    r->dismissed_at = r->config.io->time(r->config.io);
    if (replica_members_own(r) == MEMBERSHIP_SPARE) {
        replica_seam_forget_leader(r);
    }
}

static struct raft_configuration copy_members(struct replica *r)
{
    const struct raft *raft = &r->raft;
    struct raft_configuration members;
    raft_configuration_init(&members);
    for (unsigned i = 0; i < raft->configuration.n; i++) {
        const struct raft_server *s = &raft->configuration.servers[i];
        if (raft_configuration_add(&members, s->id, s->address, s->role) != 0) {
            r->failure = ERR_MEMORY;
        }
    }
    return members;
}

/* A snapshot of release 1.0.0 may lack the last change before its index. libraft then finds that
 * change in the log, and would take it for uncommitted for ever. */
static void commit_covered_change(struct replica *r)
{
    struct raft *raft = &r->raft;
    const raft_index open = raft->configuration_uncommitted_index;
    if (!r->running || raft->snapshot.installing || open == 0 ||
        open > raft->trail.snapshot.index) {
        return;
    }

    raft_configuration_close(&raft->configuration_committed);
    raft->configuration_committed = copy_members(r);
    raft->configuration_committed_index = open;
    raft->configuration_uncommitted_index = 0;
}

void replica_members_notice(struct replica *r)
{
    commit_covered_change(r);

    /* DISMISSED has stopped and a leader sends entries, so trust the log once it is complete. Until
     * then it may still name this node as the member that it was before its removal. */
    if (r->leader_heard > r->dismissed_at + r->raft.election_timeout && !replica_trails(r)) {
        r->dismissed = 0;
    }

    const struct members now = replica_members(r);
    if (!members_eq(now, r->members)) {
        r->members = now;
        world_trace(r->config.world, &(struct event){.kind = EVENT_RAFT_MEMBERS,
                                                     .epoch = (uint32_t)newest_index(r),
                                                     .value = (int64_t)now.voters,
                                                     .value2 = (int64_t)now.standbys});
    }
}

/* -- Changing the membership. -- */

/* Submit one membership change. Errors are ignored: the next step reads the result from the log.
 * libraft adds a node as a spare, and a second entry assigns its role. */
static void propose(struct replica *r, struct proc_id node, enum membership as)
{
    /* Skip the free-space check: the entry is tiny, and may remove the very node whose disk is
     * full. */
    const unsigned short threshold = r->raft.capacity_threshold;
    raft_set_capacity_threshold(&r->raft, 0);

    if (as == MEMBERSHIP_SPARE) {
        (void)raft_remove(&r->raft, &r->change, node.v, NULL);
    } else if (server_of(r, node.v) == NULL) {
        r->followers[node.v - 1] = (struct replica_follower){0};
        /* The log only needs a unique address; seam_send substitutes the current one. */
        (void)raft_add(&r->raft, &r->change, node.v, topology_name(r->config.topology, node), NULL);
    } else {
        (void)raft_assign(&r->raft, &r->change, node.v,
                          as == MEMBERSHIP_VOTER ? RAFT_VOTER : RAFT_STANDBY, NULL);
    }

    raft_set_capacity_threshold(&r->raft, threshold);
}

static enum reason with_reason(const char **ret_why, enum reason reason, const char *why)
{
    *ret_why = why;
    return reason;
}

/* A change between spare and voter goes through standby. */
static enum membership next_towards(enum membership current, enum membership wanted)
{
    return current != MEMBERSHIP_STANDBY ? MEMBERSHIP_STANDBY : wanted;
}

/* REASON_NONE: the node has that membership, or can take the next step towards it. */
static enum reason check_step(const struct replica *r, struct proc_id node, enum membership wanted,
                              const char **ret_why)
{
    /* Only a leader that has committed an entry of its own term knows of every earlier change. */
    if (!replica_serving(r) || r->raft.state != RAFT_LEADER || raft_transferee(&r->raft) != 0) {
        return with_reason(ret_why, REASON_BUSY, "no leader is ready");
    }
    if (replica_members_committed(r) == 0 || r->raft.leader_state.promotee_id != 0) {
        return with_reason(ret_why, REASON_BUSY, "a change of the members is under way");
    }

    const struct members now = replica_members(r);
    const enum membership current = members_of(now, node);
    const enum membership next = next_towards(current, wanted);
    const char *lack = members_change_problem(r->config.topology, now, node, wanted);
    const uint64_t heard = replica_progress_heard(r);

    /* A leader that was deposed behind a cut would call a node a voter that its successor has
     * removed. */
    if (current == wanted && !members_majority(now, heard)) {
        return with_reason(ret_why, REASON_BUSY, "the leader hears no majority");
    }
    if (current == wanted) {
        return with_reason(ret_why, REASON_NONE, "");
    }
    if (lack != NULL) {
        return with_reason(ret_why, REASON_BAD_REQUEST, lack);
    }
    if (next == MEMBERSHIP_VOTER &&
        members_count(now.voters) >= members_limit(r->config.topology)) {
        return with_reason(ret_why, REASON_FULL, "raft.voters allows no further voter");
    }
    if (next == MEMBERSHIP_VOTER && !proc_set_has(heard, node)) {
        return with_reason(ret_why, REASON_BUSY, "it does not answer the leader");
    }
    if (!members_majority(members_with(now, node, next), heard)) {
        return with_reason(ret_why, REASON_NO_QUORUM,
                           "too few of the remaining voters answer to be a majority");
    }
    return with_reason(ret_why, REASON_NONE, "");
}

enum reason replica_members_step(struct replica *r, struct proc_id node, enum membership wanted,
                                 const char **ret_why)
{
    const enum reason reason = check_step(r, node, wanted, ret_why);
    if (reason != REASON_NONE) {
        /* Whoever asks again while this very change proceeds is not refused. */
        const bool leaves = proc_id_eq(node, r->config.self) && proc_id_some(r->handover.to);
        if (!leaves && !(replica_serving(r) && replica_change_awaits(r, node))) {
            replica_change_refuse(r, node, wanted, reason, *ret_why);
        }
        return reason;
    }

    const enum membership current = members_of(replica_members(r), node);
    if (current == wanted) {
        return REASON_NONE;
    }
    if (proc_id_eq(node, r->config.self)) {
        err_ignore(replica_handover_begin(r, replica_progress_best(r), RAFT_CAUSE_LEAVES),
                   "tried again with the next request");
        return with_reason(ret_why, REASON_BUSY, "it is the leader, and must hand over first");
    }

    propose(r, node, next_towards(current, wanted));
    replica_change_notice(r);
    return with_reason(ret_why, REASON_BUSY, "a change of the members is under way");
}

/* -- Workarounds for the membership bugs of libraft 0.22.1 (docs/development/libraft.md). -- */

/* Cut an AppendEntries short before a membership entry, in two cases.
 *
 * A follower records a membership change under the index of the message's first entry
 * (replicationAppend), and then never sees it committed. So a change must come first in its
 * message.
 *
 * A node that stores its own demotion stops campaigning, but refuses its vote to nodes with shorter
 * logs, which still need that vote. So it gets the entry only after the commit. */
void replica_members_send(const struct replica *r, struct raft_message *message)
{
    struct raft_append_entries *m = &message->append_entries;
    for (unsigned i = 0; message->type == RAFT_APPEND_ENTRIES && i < m->n_entries; i++) {
        if (m->entries[i].type == RAFT_CHANGE &&
            (i > 0 || (m->prev_log_index >= m->leader_commit &&
                       membership_of(server_of(r, message->server_id)) != MEMBERSHIP_VOTER))) {
            m->n_entries = i;
        }
    }
}

/* Let a standby vote. libraft would refuse (electionVote), though the candidate may hold the entry
 * that promotes the standby, and need its vote. The candidate decides whose vote counts. A
 * dismissed node may have lost its log, and must not vote. */
static void receive_request(struct replica *r, struct raft_message *message,
                            struct raft_server *self)
{
    const int role = self->role;
    self->role = replica_members_stays_out(r) ? RAFT_SPARE : RAFT_VOTER;
    r->io_recv(r->config.io, message);
    self->role = role;
}

/* A second membership change proves that the first is committed. A follower that has not applied
 * the first yet forgets it (membershipUncommittedChange), so a rollback or a snapshot would restore
 * an older membership. Record the first change as committed here. */
static void receive_change(struct replica *r, struct raft_message *message)
{
    struct raft *raft = &r->raft;
    const raft_index first = raft->configuration_uncommitted_index;
    struct raft_configuration members = copy_members(r);

    r->io_recv(r->config.io, message);
    if (raft->configuration_uncommitted_index > first &&
        raft->configuration_committed_index < first) {
        raft_configuration_close(&raft->configuration_committed);
        raft->configuration_committed = members;
        raft->configuration_committed_index = first;
    } else {
        raft_configuration_close(&members);
    }
}

/* libraft submits a promotion at the answer that shows that the standby has caught up. If that
 * fails for lack of space, it leaks the entry and keeps the request (legacyCheckChangeRequest). So
 * skip the check of free space, as `propose` does. */
static void receive_while_promoting(struct replica *r, struct raft_message *message)
{
    const unsigned short threshold = r->raft.capacity_threshold;
    raft_set_capacity_threshold(&r->raft, 0);
    r->io_recv(r->config.io, message);
    raft_set_capacity_threshold(&r->raft, threshold);
}

void replica_members_receive(struct replica *r, struct raft_message *message)
{
    const struct raft_append_entries *m = &message->append_entries;
    struct raft_server *self = server_of(r, r->raft.id);
    if (message->type == RAFT_REQUEST_VOTE && self != NULL) {
        receive_request(r, message, self);
    } else if (message->type == RAFT_APPEND_ENTRIES && m->n_entries > 0 &&
               m->entries[0].type == RAFT_CHANGE) {
        receive_change(r, message);
    } else if (r->raft.state == RAFT_LEADER &&
               r->raft.leader_state.promotee_id == message->server_id) {
        receive_while_promoting(r, message);
    } else {
        r->io_recv(r->config.io, message);
    }
}
