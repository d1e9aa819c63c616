#include "node/replica/replica_seam.h"

#include "node/base/minmax.h"
#include "node/base/plant.h"
#include "node/base/rand.h"
#include "node/base/valid.h"
#include "node/replica/replica_campaign.h"
#include "node/replica/replica_era.h"
#include "node/replica/replica_handover.h"
#include "node/replica/replica_members.h"
#include "node/replica/replica_patience.h"
#include "node/replica/replica_progress.h"
#include "node/replica/replica_rejoin.h"
#include "node/replica/replica_votes.h"

#include <string.h>

static struct replica *replica_of(struct raft_io *io)
{
    struct raft *raft = io->data;
    return raft->data;
}

/* The term of the entry at `index`; 0 if the entry is compacted or beyond the end of the log. */
static uint64_t term_at(const struct raft_trail *trail, uint64_t index)
{
    if (index == trail->snapshot.index) {
        return trail->snapshot.term;
    }
    if (index <= trail->offset || trail->size == 0) {
        return 0;
    }

    for (unsigned i = trail->front; i != trail->back; i = (i + 1) % trail->size) {
        if (index <= trail->records[i].index) {
            return trail->records[i].term;
        }
    }
    return 0;
}

uint64_t replica_seam_term_at(const struct replica *r, uint64_t index)
{
    return term_at(&r->raft.trail, index);
}

static void drop_snapshot(struct raft_message *message)
{
    raft_configuration_close(&message->install_snapshot.conf);
    raft_free(message->install_snapshot.data.base);
}

/* A message of an earlier term: libraft refuses it. */
static bool is_stale(const struct replica *r, const struct raft_message *message)
{
    raft_term term = raft_current_term(&r->raft);
    return (message->type == RAFT_APPEND_ENTRIES && message->append_entries.term < term) ||
           (message->type == RAFT_INSTALL_SNAPSHOT && message->install_snapshot.term < term) ||
           (message->type == RAFT_REQUEST_VOTE && message->request_vote.term < term);
}

uint64_t replica_seam_last_term(const struct replica *r)
{
    const struct raft_trail *trail = &r->raft.trail;
    if (trail->size == 0 || trail->front == trail->back) {
        return trail->snapshot.term;
    }
    return trail->records[(trail->back + trail->size - 1) % trail->size].term;
}

/* libraft always adds up to one election timeout at random. For another spread, replace each
 * timeout that it has drawn. It draws nothing else, so a change of its random state shows one. */
static void spread_timeout(struct replica *r)
{
    struct raft *raft = &r->raft;
    const int64_t spread_ms = duration_to_ms(r->config.topology->timers.raft_spread);
    if (spread_ms == raft->election_timeout || r->drawn == raft->random) {
        return;
    }
    r->drawn = raft->random;

    struct rand_state rand = {raft->random};
    const unsigned timeout = raft->election_timeout + (unsigned)rand_between(&rand, 0, spread_ms);
    if (raft->state == RAFT_FOLLOWER) {
        raft->follower_state.randomized_election_timeout = timeout;
    } else if (raft->state == RAFT_CANDIDATE) {
        raft->candidate_state.randomized_election_timeout = timeout;
    }
}

/* Hand a message to libraft. The wrappers that libraft calls meanwhile read the fields set here. */
static void pass_on(struct replica *r, struct raft_message *message)
{
    r->refusing = is_stale(r, message);
    r->receiving = message;
    r->last_index = raft_last_index(&r->raft);
    r->last_term = replica_seam_last_term(r);

    const bool was_leader = r->raft.state == RAFT_LEADER;
    replica_campaign_receive(r, message);
    replica_members_receive(r, message);
    replica_notice(r);
    if (!was_leader) {
        r->led_since = r->raft.now;
    }

    r->receiving = NULL;
    r->refusing = false;
}

static void drop(struct raft_message *message)
{
    if (message->type == RAFT_INSTALL_SNAPSHOT) {
        drop_snapshot(message);
    } else if (message->type == RAFT_APPEND_ENTRIES && message->append_entries.n_entries > 0) {
        raft_free(message->append_entries.entries[0].batch);
        raft_free(message->append_entries.entries);
    }
}

/* Strip the entries that our snapshot already covers from an AppendEntries. libraft 0.22.1 denies
 * having a compacted previous entry, until the leader has backed up to index 1. It then takes the
 * old entries for new ones, appends them after its last entry, and dereferences NULL
 * (checkConflictingEntries, recvAppendEntries).
 *
 * The entry at `offset` is compacted too. libraft knows its term only if the snapshot ends
 * there. */
static void skip_compacted(const struct replica *r, struct raft_append_entries *m)
{
    const struct raft_trail *trail = &r->raft.trail;
    const bool is_known =
        m->prev_log_index > trail->offset || m->prev_log_index >= trail->snapshot.index;
    if (is_known || r->raft.snapshot.installing) {
        return;
    }

    ASSERT(trail->offset <= trail->snapshot.index);
    uint64_t have = trail->snapshot.index - m->prev_log_index;
    unsigned n = (unsigned)min(have, m->n_entries);
    m->prev_log_index = trail->snapshot.index;
    m->prev_log_term = trail->snapshot.term;

    if (n > 0 && n == m->n_entries) {
        raft_free(m->entries[0].batch);
        raft_free(m->entries);
        m->entries = NULL;
    } else if (n > 0) { /* every entry points to the shared batch, so it is still freed later */
        memmove(m->entries, m->entries + n, (m->n_entries - n) * sizeof m->entries[0]);
    }
    m->n_entries -= n;
}

/* Whether this answers a pre-vote that has ended. The answer carries the proposed term, which no
 * node has reached. A libraft 0.22.1 node that is a follower by now may adopt that term, depending
 * on a flag that is valid only for candidates (recvRequestVoteResult). It then rejects the current
 * leader, which steps down. */
static bool is_late_pre_vote(const struct replica *r, const struct raft_message *message)
{
    return message->type == RAFT_REQUEST_VOTE_RESULT && message->request_vote_result.pre_vote &&
           (r->raft.state != RAFT_CANDIDATE || !r->raft.candidate_state.in_pre_vote || r->gave_way);
}

/* Whether the message is of a type that only a leader sends. */
static bool is_from_leader(const struct raft_message *m)
{
    return m != NULL && (m->type == RAFT_APPEND_ENTRIES || m->type == RAFT_INSTALL_SNAPSHOT ||
                         m->type == RAFT_TIMEOUT_NOW);
}

/* When libraft 0.22.1 moves to a later term, it keeps the leader of the previous term
 * (recvBumpCurrentTerm, src/recv.c). It then reports the wrong leader, and refuses votes because it
 * has one. */
static void forget_leader(struct raft *raft)
{
    if (raft->state == RAFT_FOLLOWER) {
        raft->follower_state.current_leader.id = 0;
        raft_free(raft->follower_state.current_leader.address);
        raft->follower_state.current_leader.address = NULL;
    }
}

/* libraft 0.22.1 adopts the later term of an answer to a vote only if `candidate_state.in_pre_vote`
 * is false, and reads that in any state (recvRequestVoteResult). In a follower it is a byte of the
 * pointer to the leader's address. The later term ends that leader's anyway, so forget it first. */
static void prepare_for_later_term(struct replica *r, const struct raft_message *message)
{
    if (message->type == RAFT_REQUEST_VOTE_RESULT && !r->raft.legacy.closing &&
        message->request_vote_result.term > replica_term(r)) {
        forget_leader(&r->raft);
    }
}

/* Forget a leader that was silent for the minimum election timeout, which is all that Raft requires
 * (Ongaro's thesis, 4.2.3). libraft 0.22.1 refuses votes until its own randomized timeout expires,
 * and a standby refuses for ever (recvRequestVote), so an election would wait for the slowest node
 * of a majority. */
static void expire_leader(struct replica *r, const struct raft_message *message)
{
    const uint64_t now = r->config.io->time(r->config.io);
    if (is_from_leader(message) && !is_stale(r, message)) {
        r->leader_heard = now;
    } else if (message->type == RAFT_REQUEST_VOTE && !r->raft.legacy.closing &&
               now - r->leader_heard >= r->raft.election_timeout) {
        forget_leader(&r->raft);
    }
}

/* libraft would lower its commit index to the end of a message that ends before that index
 * (replicationAppend). */
static void keep_commit(const struct replica *r, struct raft_append_entries *m)
{
    if (m->prev_log_index + m->n_entries < replica_committed(r)) {
        m->leader_commit = 0;
    }
}

static bool differs_from_committed(const struct replica *r, uint64_t index, uint64_t term)
{
    const uint64_t own = term_at(&r->raft.trail, index);
    return index <= replica_committed(r) && own != 0 && own != term;
}

bool replica_seam_contradicts(const struct replica *r, const struct raft_message *message)
{
    const struct raft_append_entries *m = &message->append_entries;
    if (message->type != RAFT_APPEND_ENTRIES || is_stale(r, message)) {
        return false;
    }

    bool differs = differs_from_committed(r, m->prev_log_index, m->prev_log_term);
    for (unsigned i = 0; i < m->n_entries && !differs; i++) {
        differs = differs_from_committed(r, m->prev_log_index + 1 + i, m->entries[i].term);
    }
    return differs;
}

/* Whether a leader's message cannot stem from this node's log, as when that leader has the folder
 * of another cluster. If entries contradict committed ones, libraft 0.22.1 frees them twice
 * (recvAppendEntries, recvCb). It asserts that no second node leads its term, and it lets such a
 * snapshot replace what is committed. */
static bool is_of_another_log(const struct replica *r, const struct raft_message *message)
{
    const struct raft_install_snapshot *s = &message->install_snapshot;
    const bool has_log =
        message->type == RAFT_APPEND_ENTRIES || message->type == RAFT_INSTALL_SNAPSHOT;
    if (!has_log || is_stale(r, message)) {
        return false;
    }

    const bool is_snapshot = message->type == RAFT_INSTALL_SNAPSHOT;
    const raft_term term = is_snapshot ? s->term : message->append_entries.term;
    if (r->raft.state == RAFT_LEADER && term == replica_term(r)) {
        return true;
    }
    return is_snapshot ? differs_from_committed(r, s->last_index, s->last_term)
                       : replica_seam_contradicts(r, message);
}

/* Such a leader repeats its message with each heartbeat, so log it once in a term. */
static void trace_other_log(struct replica *r, const struct raft_message *message)
{
    if (r->contradicted_in != replica_term(r)) {
        r->contradicted_in = replica_term(r);
        world_trace(r->config.world, &(struct event){.kind = EVENT_MESSAGE_REJECTED,
                                                     .peer = {(uint16_t)message->server_id},
                                                     .value = 1,
                                                     .text = "raft, a leader with another log"});
    }
}

/* Whether the node acts as if the message had not arrived. */
static bool ignores(struct replica *r, const struct raft_message *message)
{
    if (replica_era_is_over(r, message)) {
        return true;
    }
    if (is_of_another_log(r, message)) {
        trace_other_log(r, message);
        return true;
    }
    if (is_from_leader(message) && !is_stale(r, message) && !replica_rejoin_admits(r, message)) {
        return true;
    }
    return !replica_patience_admits(r, message);
}

static void seam_recv(struct raft_io *io, struct raft_message *message)
{
    struct replica *r = replica_of(io);
    if (!r->raft.legacy.closing && ignores(r, message)) {
        drop(message);
        return;
    }

    replica_era_receive(r, message);
    replica_progress_receive(r, message);
    expire_leader(r, message);

    if (is_late_pre_vote(r, message)) {
        return;
    }
    if (r->failure != ERR_OK && !r->raft.legacy.closing) {
        drop(message); /* after a failure, libraft's state may differ from the disk */
        return;
    }

    prepare_for_later_term(r, message);
    if (message->type == RAFT_APPEND_ENTRIES && !is_stale(r, message)) {
        r->leader_commit = message->append_entries.leader_commit;
        skip_compacted(r, &message->append_entries);
        keep_commit(r, &message->append_entries);
    }
    if (message->type != RAFT_INSTALL_SNAPSHOT || r->raft.legacy.closing) {
        pass_on(r, message);
        return;
    }

    /* libraft 0.22.1 dereferences NULL if a snapshot arrives while it is taking one
     * (takeSnapshotCb, src/legacy.c). Drop the message; the leader will resend it. */
    if (r->raft.legacy.snapshot_taking) {
        drop_snapshot(message);
        return;
    }

    /* libraft leaks a snapshot that arrives while it installs another (replicationInstallSnapshot,
     * src/replication.c), unless it refuses the message for a stale term. */
    bool leaked = r->raft.snapshot.installing &&
                  message->install_snapshot.term >= raft_current_term(&r->raft);
    pass_on(r, message);
    if (leaked) {
        drop_snapshot(message);
    }
}

/* The addresses in the log date from the first start, and a restarted cluster may use others. */
static const char *current_address(const struct replica *r, raft_id id, const char *logged)
{
    for (uint32_t i = 0; i < r->config.peers_n; i++) {
        if (VALID_AT(r->config.peers, i).id.v == id) {
            return VALID_AT(r->config.peers, i).address;
        }
    }
    return logged;
}

/* All voters learn of a leader's crash at about the same time. On a slow network their requests
 * cross, each would win its pre-vote, and the vote would split. So a voter that grants a pre-vote
 * ends its early campaign, and waits for its timeout. Of two candidates with equal logs, which
 * grant each other's requests, the one with the lower id goes on. */
static void give_way(struct replica *r, const struct raft_request_vote *granted)
{
    const bool equal_logs =
        granted->last_log_index == r->last_index && granted->last_log_term == r->last_term;
    const bool goes_on =
        r->raft.state == RAFT_CANDIDATE && equal_logs && r->raft.id < granted->candidate_id;

    if (r->lost_at.us != INSTANT_NEVER.us && !goes_on && r->insists_in != replica_term(r)) {
        r->lost_at = INSTANT_NEVER;
        r->gave_way = true;
        replica_campaign_give_way(r, (struct proc_id){(uint16_t)granted->candidate_id});
    }
}

static int seam_send(struct raft_io *io, struct raft_io_send *req,
                     const struct raft_message *message, raft_io_send_cb cb)
{
    struct replica *r = replica_of(io);
    struct raft_message fixed = *message;
    if (r->failure != ERR_OK) {
        return RAFT_IOERR; /* the message may promise state that is not on disk */
    }
    if (message->type == RAFT_INSTALL_SNAPSHOT && message->install_snapshot.data.base == NULL) {
        return RAFT_IOERR; /* reading the snapshot failed: see on_snapshot_read */
    }

    /* libraft 0.22.1 leaves last_log_index uninitialised in a refusal (recvAppendEntries,
     * recvInstallSnapshot). The refused node may lead again by the time it arrives, in the term of
     * the answer, and would take the garbage for the length of our log. */
    if (message->type == RAFT_APPEND_ENTRIES_RESULT && r->refusing) {
        fixed.append_entries_result.last_log_index = 0;
    }

    /* libraft echoes the candidate's term when it refuses a pre-vote, so the candidate never learns
     * ours. If that candidate has the longest log, no leader is ever elected. */
    if (message->type == RAFT_REQUEST_VOTE_RESULT && r->refusing) {
        fixed.request_vote_result.term = raft_current_term(&r->raft);
    }

    /* If the disk returns a newer snapshot than libraft asked for, libraft sends the newer index
     * with the older term (legacyLoadSnapshotCb, src/legacy.c). A follower that installs such a
     * snapshot rejects all later entries. */
    if (message->type == RAFT_INSTALL_SNAPSHOT) {
        uint64_t term = term_at(&r->raft.trail, message->install_snapshot.last_index);
        if (term != 0) {
            fixed.install_snapshot.last_term = term;
        }
    }

    /* In a leadership transfer, libraft sends TimeoutNow after any answer from the target, and only
     * once (replicationUpdate). A target that still lacks entries ignores it. Clearing the flag
     * makes libraft send it again. */
    raft_index match = 0;
    if (message->type == RAFT_TIMEOUT_NOW &&
        raft_match_index(&r->raft, message->server_id, &match) == 0 && match < replica_last(r)) {
        r->raft.leader_state.transferring = false;
    }

    if (message->type == RAFT_REQUEST_VOTE) {
        r->gave_way = false;
        fixed.request_vote.disrupt_leader |= io->time(io) < r->unopposed_until;
    } else if (message->type == RAFT_REQUEST_VOTE_RESULT && r->receiving != NULL &&
               message->request_vote_result.vote_granted) {
        give_way(r, &r->receiving->request_vote);
    }

    fixed.server_address = current_address(r, message->server_id, message->server_address);
    replica_members_send(r, &fixed);
    replica_patience_send(r, &fixed);
    replica_campaign_send(r, &fixed);
    replica_progress_send(r, &fixed);
    replica_handover_send(r, &fixed);
    replica_votes_trace(r, &fixed);
    return r->io_send(io, req, &fixed, cb);
}

static void on_heartbeat_sent(struct raft_io_send *req, int)
{
    /* A failure does no harm: the next regular heartbeat carries the same commit index. */
    raft_free(req);
}

void replica_seam_heartbeat(struct replica *r, struct proc_id to, uint64_t match)
{
    const uint64_t match_term = term_at(&r->raft.trail, match);
    if (match_term == 0) {
        return;
    }

    const struct raft_message message = {.type = RAFT_APPEND_ENTRIES,
                                         .server_id = to.v,
                                         .append_entries = {.term = replica_term(r),
                                                            .prev_log_index = match,
                                                            .prev_log_term = match_term,
                                                            .leader_commit = replica_committed(r)}};
    struct raft_io_send *req = raft_calloc(1, sizeof *req);
    if (req != NULL && seam_send(r->config.io, req, &message, on_heartbeat_sent) != 0) {
        raft_free(req);
    }
}

/* Loaded entries share one block for each file. libraft 0.22.1 frees a block when the log no longer
 * has any of its entries, even if one is still being sent, and then frees it again (destroyEntry,
 * logRelease). So each gets memory of its own, as the entries that arrive later have. */
void replica_seam_own_loaded(struct replica *r)
{
    for (size_t i = 0; i < r->loaded_n; i++) {
        struct raft_entry *entry = &r->loaded[i];
        void *own = raft_malloc(max(entry->buf.len, (size_t)1));
        ASSERT(own != NULL);
        memcpy(own, entry->buf.base, entry->buf.len);

        if (i + 1 == r->loaded_n || entry[1].batch != entry->batch) {
            raft_free(entry->batch);
        }
        entry->buf.base = own;
        entry->batch = NULL;
    }

    r->loaded = NULL;
    r->loaded_n = 0;
}

/* -- Reading a snapshot to send it to a follower. -- */

struct reading {
    struct raft_io_snapshot_get get;
    struct raft_io_snapshot_get *asked;
    raft_io_snapshot_get_cb cb;
    uint64_t index; /* the snapshot must cover at least this index */
};

/* An empty snapshot. It has the highest index, because libraft asserts that a snapshot is not older
 * than the one it asked for. */
static struct raft_snapshot *empty_snapshot(void)
{
    struct raft_snapshot *s = raft_calloc(1, sizeof *s);
    ASSERT(s != NULL);
    s->index = UINT64_MAX;
    s->bufs = raft_calloc(1, sizeof *s->bufs);
    ASSERT(s->bufs != NULL);
    s->n_bufs = 1;
    return s;
}

static void free_snapshot(struct raft_snapshot *s)
{
    if (s == NULL) {
        return;
    }

    for (unsigned i = 0; s->bufs != NULL && i < s->n_bufs; i++) {
        raft_free(s->bufs[i].base);
    }
    raft_configuration_close(&s->configuration);
    raft_free(s->bufs);
    raft_free(s);
}

/* After a failed read, libraft 0.22.1 frees an uninitialised pointer (legacyLoadSnapshotCb,
 * src/legacy.c). Give it an empty snapshot instead: seam_send refuses to send that, and libraft
 * cleans up and retries later.
 *
 * If the snapshot's files are missing, libraft's disk code reads an older snapshot, or none, and
 * reports success (uvSnapshotGetWorkCb, src/uv_snapshot.c). raft_disk.c zeroes the struct, so that
 * case is detected here too. */
static void on_snapshot_read(struct raft_io_snapshot_get *get, struct raft_snapshot *snapshot,
                             int status)
{
    struct reading done = *(struct reading *)get->data;
    raft_free(get->data);

    if (status != 0 || snapshot->n_bufs == 0 || snapshot->index < done.index) {
        free_snapshot(snapshot);
        snapshot = empty_snapshot();
    }
    done.cb(done.asked, snapshot, 0);
}

static int seam_snapshot_get(struct raft_io *io, struct raft_io_snapshot_get *req,
                             raft_io_snapshot_get_cb cb)
{
    struct replica *r = replica_of(io);
    struct reading *reading = raft_malloc(sizeof *reading);
    if (reading == NULL) {
        return RAFT_NOMEM;
    }

    *reading = (struct reading){
        .get = {.data = reading}, .asked = req, .cb = cb, .index = r->raft.trail.snapshot.index};

    int code = r->io_snapshot_get(io, &reading->get, on_snapshot_read);
    if (code != 0) {
        raft_free(reading);
    }
    return code;
}

/* libraft 0.22.1 can only take a snapshot synchronously. For a large one, defer the write until
 * replica_fsm_slice has encoded it. */
static int seam_snapshot_put(struct raft_io *io, unsigned trailing,
                             struct raft_io_snapshot_put *req, const struct raft_snapshot *snapshot,
                             raft_io_snapshot_put_cb cb)
{
    struct replica *r = replica_of(io);
    if (r->taking.copy == NULL) {
        return r->io_snapshot_put(io, trailing, req, snapshot, cb);
    }

    r->taking.trailing = trailing;
    r->taking.req = req;
    r->taking.snapshot = snapshot;
    r->taking.cb = cb;
    return 0;
}

/* Record a failed disk operation; the process must then exit. Returns `code`.
 *
 * libraft 0.22.1 frees received entries that it rejects or is about to store, and frees them again
 * if the disk then fails (recvCb, src/legacy.c). `entries_freed` means that the first free has
 * happened. */
static int record_disk_result(struct replica *r, int code, bool entries_freed)
{
    struct raft_message *m = r->receiving;
    if (code == 0) {
        return 0;
    }

    if (r->failure == ERR_OK) {
        r->failure = code == RAFT_NOSPACE ? ERR_FULL : ERR_IO;
    }

    if (entries_freed && m != NULL && m->type == RAFT_APPEND_ENTRIES &&
        m->append_entries.n_entries > 0) {
        m->append_entries.entries[0].batch = NULL;
    }
    return code;
}

/* Whether libraft has appended none of the entries in the message that it is handling. */
static bool log_unchanged(struct replica *r)
{
    return raft_last_index(&r->raft) == r->last_index && replica_seam_last_term(r) == r->last_term;
}

static int seam_set_term(struct raft_io *io, raft_term term)
{
    struct replica *r = replica_of(io);
    if (term > r->kept_term && !is_from_leader(r->receiving)) {
        forget_leader(&r->raft);
    }

    /* Setting the timeout makes a follower draw a new random one. Otherwise it would keep the long
     * timeout with which it just lost the election. The call must not see the heartbeat: for the
     * sake of dqlite's tests, libraft 0.22.1 triples both times if they are 150 and 15 ms. */
    const unsigned heartbeat = r->raft.heartbeat_timeout;
    raft_set_heartbeat_timeout(&r->raft, 0);
    raft_set_election_timeout(&r->raft, r->raft.election_timeout);
    raft_set_heartbeat_timeout(&r->raft, heartbeat);

    /* libraft also stores an unchanged term before a vote. That would cost a sync, and erase a vote
     * that it is only repeating. */
    if (term == r->kept_term) {
        return 0;
    }

    r->kept_term = term;
    replica_patience_sync(r);
    return record_disk_result(r, r->io_set_term(io, term), log_unchanged(r));
}

static int seam_set_vote(struct raft_io *io, raft_id id)
{
    struct replica *r = replica_of(io);
    if (id == 0 || PLANTED(VOTE_LOST)) {
        return 0; /* a new term is stored without a vote */
    }

    replica_patience_sync(r);
    return record_disk_result(r, r->io_set_vote(io, id), log_unchanged(r));
}

static int seam_truncate(struct raft_io *io, raft_index index)
{
    struct replica *r = replica_of(io);
    if (r->receiving != NULL && index <= r->last_index) {
        world_trace(r->config.world,
                    &(struct event){.kind = EVENT_RAFT_TRUNCATED,
                                    .peer = {(uint16_t)r->receiving->server_id},
                                    .value = (int64_t)index,
                                    .value2 = (int64_t)(r->last_index - index + 1)});
    }
    return record_disk_result(r, r->io_truncate(io, index), true);
}

static int seam_append(struct raft_io *io, struct raft_io_append *req,
                       const struct raft_entry entries[], unsigned n, raft_io_append_cb cb)
{
    struct replica *r = replica_of(io);
    return record_disk_result(r, r->io_append(io, req, entries, n, cb), true);
}

/* A libraft 0.22.1 leader marks a follower unreachable if it has not answered since the last tick,
 * even if nothing was sent to it (checkContactQuorum). The leader then sends it only one message
 * per heartbeat, and aborts a snapshot in transit. Move the timer back, so that the follower has a
 * full election timeout before the time at which this tick was due. */
static void extend_contact_window(struct replica *r)
{
    const uint64_t due = r->ticked_at + r->raft.heartbeat_timeout;
    const uint64_t timeout = r->raft.election_timeout;
    r->raft.election_timer_start = due > r->led_since + timeout ? due - timeout : r->led_since;
}

/* Let no election timer get older than a heartbeat. A follower that hears its leader is not
 * affected, so its timer is true when the timers run again. A leader's timer stops just before it
 * would step down, because it also says since when a follower must have answered. */
static void hold_timer(struct replica *r)
{
    struct raft *raft = &r->raft;
    const uint64_t now = r->config.io->time(r->config.io);
    uint64_t age = min(raft->heartbeat_timeout, raft->election_timeout / 2);
    if (raft->state == RAFT_LEADER) {
        age = raft->election_timeout - 1;
    }

    if (raft->election_timer_start + age < now) {
        raft->election_timer_start = now - age;
    }
}

/* After a failed election, libraft 0.22.1 reuses the candidate's flags (timeoutCandidate,
 * src/timeout.c): it skips the pre-vote if it won the last one, and keeps disrupt_leader from a
 * leadership transfer. A candidate that cannot win would raise the cluster's term for ever, so
 * reset both flags. */
static void seam_tick(struct raft_io *io)
{
    struct replica *r = replica_of(io);
    spread_timeout(r);
    replica_patience_tick(r);

    /* Start the election timer at the first tick: no message is received while the disk loads. */
    if (!r->ticked) {
        r->ticked = true;
        r->raft.election_timer_start = io->time(io);
    }

    if (r->raft.state == RAFT_LEADER) {
        replica_rejoin_release(r, "it is the only voter");
        extend_contact_window(r);
    } else if (replica_members_stays_out(r)) {
        r->raft.election_timer_start = io->time(io); /* so it never campaigns */
    }
    if (replica_timers_held(r)) {
        hold_timer(r);
    }
    r->ticked_at = io->time(io);

    if (raft_state(&r->raft) == RAFT_CANDIDATE && io->time(io) >= raft_timeout(&r->raft)) {
        r->raft.candidate_state.in_pre_vote = r->raft.pre_vote;
        r->raft.candidate_state.disrupt_leader = false;
    }

    r->io_tick(io);
    spread_timeout(r);
}

/* libraft looks at its election timer only once per heartbeat. A tick that is due is left to the
 * raft_io, so that a node that wakes from a pause campaigns no sooner than it would anyway. */
struct instant replica_seam_timer(struct replica *r, struct instant now)
{
    if (!r->ticked || r->raft.state == RAFT_LEADER) {
        return INSTANT_NEVER;
    }

    spread_timeout(r);
    const uint64_t now_ms = r->config.io->time(r->config.io);
    const uint64_t expires_ms = raft_timeout(&r->raft);
    if (max(now_ms, expires_ms) >= r->ticked_at + r->raft.heartbeat_timeout) {
        return INSTANT_NEVER;
    }
    if (now_ms < expires_ms) {
        return instant_add(now, duration_ms((int64_t)(expires_ms - now_ms)));
    }

    seam_tick(r->config.io);
    return INSTANT_NEVER;
}

void replica_seam_forget_leader(struct replica *r)
{
    forget_leader(&r->raft);
}

void replica_seam_campaign(struct replica *r)
{
    struct raft *raft = &r->raft;
    if (raft->state == RAFT_FOLLOWER) {
        raft->follower_state.randomized_election_timeout = 0;
    } else if (raft->state == RAFT_CANDIDATE) {
        raft->candidate_state.randomized_election_timeout = 0;
        raft->candidate_state.in_pre_vote = raft->pre_vote; /* see seam_tick */
        raft->candidate_state.disrupt_leader = false;
    }

    raft->election_timer_start = r->config.io->time(r->config.io);
    r->io_tick(r->config.io);
}

static int seam_start(struct raft_io *io, unsigned msecs, raft_io_tick_cb tick,
                      raft_io_recv_cb recv)
{
    struct replica *r = replica_of(io);
    r->io_tick = tick;
    r->io_recv = recv;
    return r->io_start(io, msecs, seam_tick, seam_recv);
}

void replica_seam_join(struct replica *r)
{
    struct raft_io *io = r->config.io;
    r->io_start = io->start;
    r->io_send = io->send;
    r->io_snapshot_get = io->snapshot_get;
    r->io_set_term = io->set_term;
    r->io_set_vote = io->set_vote;
    r->io_truncate = io->truncate;
    r->io_append = io->append;
    r->io_snapshot_put = io->snapshot_put;

    io->snapshot_put = seam_snapshot_put;
    io->snapshot_get = seam_snapshot_get;
    io->set_term = seam_set_term;
    io->set_vote = seam_set_vote;
    io->truncate = seam_truncate;
    io->append = seam_append;
    io->start = seam_start;
    io->send = seam_send;
    replica_era_join(r);
}
