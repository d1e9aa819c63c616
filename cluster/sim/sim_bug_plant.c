#include "cluster/sim/sim_bug_plant.h"

#include "cluster/sim/sim_message.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/registry/registry_row.h"
#include "node/replica/member_confirm.h"
#include "node/replica/replica_seam.h"

#include <string.h>

/* libraft traces this where it has decided not to commit (replicationQuorum, src/replication.c). */
#define NOT_COMMITTED "next uncommitted entry"

/* As libraft fills them in (src/message.h). */
#define RESULT_VERSION   2
#define FEATURE_CAPACITY 1

/* -- Commits. -- */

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

/* -- Messages. -- */

static void forget_vote(struct raft *raft, const struct raft_message *m)
{
    if (m->type == RAFT_REQUEST_VOTE && raft->state == RAFT_FOLLOWER) {
        raft->voted_for = 0;
    }
}

/* No log ends in a later term than that of the election. */
static void flatter_log(struct raft_message *m)
{
    if (m->type == RAFT_REQUEST_VOTE) {
        m->request_vote.last_log_term = m->request_vote.term;
    }
}

/* A gap in the log is still refused, because libraft has no way to store one. */
static void match_previous_entry(const struct replica *r, struct raft_message *m)
{
    struct raft_append_entries *a = &m->append_entries;
    if (m->type == RAFT_APPEND_ENTRIES && replica_seam_term_at(r, a->prev_log_index) != 0) {
        a->prev_log_term = replica_seam_term_at(r, a->prev_log_index);
    }
}

static void renew_answer(const struct replica *r, struct raft_message *m)
{
    if (m->type == RAFT_APPEND_ENTRIES_RESULT) {
        m->append_entries_result.term = max(m->append_entries_result.term, replica_term(r));
    } else if (m->type == RAFT_REQUEST_VOTE_RESULT) {
        m->request_vote_result.term = max(m->request_vote_result.term, replica_term(r));
    }
}

static void on_acknowledged(struct raft_io_send *request, int)
{
    raft_free(request);
}

/* libraft answers again when the entries are stored. */
static void acknowledge_unsynced(struct replica *r)
{
    const struct raft *raft = &r->raft;
    if (raft->state != RAFT_FOLLOWER || !proc_id_some(replica_leader(r)) ||
        raft->snapshot.installing || raft->follower_state.match <= raft->last_stored) {
        return;
    }

    const struct raft_message answer = {
        .type = RAFT_APPEND_ENTRIES_RESULT,
        .server_id = replica_leader(r).v,
        .append_entries_result = {.version = RESULT_VERSION,
                                  .term = replica_term(r),
                                  .last_log_index = raft->follower_state.match,
                                  .features = FEATURE_CAPACITY,
                                  .capacity = raft->capacity}};
    struct raft_io_send *request = raft_calloc(1, sizeof *request);
    memory_need(request != NULL);
    if (r->config.io->send(r->config.io, request, &answer, on_acknowledged) != 0) {
        raft_free(request);
    }
}

void sim_bug_plant_receive(const struct sim_bug_plant *p, raft_io_recv_cb recv,
                           struct raft_message *message)
{
    struct replica *r = &p->member->replica;
    const bool appends = message->type == RAFT_APPEND_ENTRIES;

    if (p->bug == SIM_BUG_VOTES_TWICE) {
        forget_vote(&r->raft, message);
    } else if (p->bug == SIM_BUG_VOTES_FOR_ANY_LOG) {
        flatter_log(message);
    } else if (p->bug == SIM_BUG_SKIPS_PREVIOUS_ENTRY) {
        match_previous_entry(r, message);
    } else if (p->bug == SIM_BUG_COUNTS_OLD_ANSWERS) {
        renew_answer(r, message);
    }

    recv(r->config.io, message);
    if (p->bug == SIM_BUG_ACKNOWLEDGES_UNSYNCED && appends) {
        acknowledge_unsynced(r);
    }
}

bool sim_bug_plant_stores_vote(const struct sim_bug_plant *p)
{
    return p->bug != SIM_BUG_FORGETS_VOTE;
}

/* -- Reads. Those by an entry have no rule of their own to switch off. -- */

/* Every voter seems to have answered the last round. */
static bool confirm_rounds(struct member *m)
{
    for (uint32_t i = 0; i < m->config.topology->procs_n; i++) {
        m->peers[i].round = m->rounds.last;
    }
    return m->rounds.n > 0;
}

/* A new leader holds the requests until it serves, so it seems to serve for a moment. */
static bool release_held(struct member *m)
{
    if (m->serving || replica_state(&m->replica) != RAFT_STATE_LEADER) {
        return false;
    }

    bool any = false;
    m->serving = true;
    for (struct proc_id id = {1}; id.v <= m->config.topology->procs_n; id.v++) {
        const struct msg_read_index request = m->peers[id.v - 1].held;
        if (request.seq != 0 && request.by_round) {
            member_confirm_request(m, id, &request);
            any = true;
        }
    }
    m->serving = false;
    return any;
}

bool sim_bug_plant_polled(const struct sim_bug_plant *p)
{
    if (p->bug == SIM_BUG_READS_WITHOUT_MAJORITY) {
        return confirm_rounds(p->member);
    }
    return p->bug == SIM_BUG_READS_BEFORE_FIRST_COMMIT && release_held(p->member);
}

/* -- Retries. -- */

/* The registry knows a retry by the number of the last batch of its node. */
static void forget_batch(void *context, uint64_t index, const struct msg_propose *propose,
                         const struct msg_proposed *proposed)
{
    const struct sim_bug_plant *p = context;
    struct registry *registry = p->member->config.registry;
    struct registry_batch *batch = &registry->batches[propose->origin.v - 1];
    p->hooks.applied(p->hooks.context, index, propose, proposed);

    registry->hash ^= registry_row_batch(propose->origin, batch);
    batch->seq = 0;
}

static void pass_confirmed(void *context, bool ok, uint64_t index)
{
    const struct sim_bug_plant *p = context;
    p->hooks.confirmed(p->hooks.context, ok, index);
}

/* -- The node. -- */

void sim_bug_plant_init(struct sim_bug_plant *p, enum sim_bug bug, struct member *member)
{
    struct replica *r = &member->replica;
    *p = (struct sim_bug_plant){.bug = bug, .member = member, .hooks = r->config.hooks};

    if (bug == SIM_BUG_COUNTS_OLD_TERMS) {
        p->tracer = (struct raft_tracer){.impl = &r->raft, .version = 2, .emit = commit_by_count};
        r->raft.tracer = &p->tracer;
    } else if (bug == SIM_BUG_APPLIES_RETRIES_TWICE) {
        r->config.hooks = (struct replica_hooks){p, forget_batch, pass_confirmed};
    }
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
