#include "node/replica/member_confirm.h"

#include "node/base/minmax.h"
#include "node/base/plant.h"
#include "node/base/proc_set.h"
#include "node/base/valid.h"
#include "node/replica/member_read.h"
#include "node/replica/replica_members.h"
#include "node/replica/replica_progress.h"
#include "node/replica/replica_rejoin.h"

static struct member_peer *peer_at(struct member *m, struct proc_id id)
{
    return &m->peers[valid_index(id.v - 1u, PROCS_MAX)];
}

static void answer(struct member *m, struct proc_id to, uint64_t seq, enum reason reason,
                   uint64_t index)
{
    const struct msg_read_index_answer a = {.seq = seq, .index = index, .reason = (uint32_t)reason};
    if (proc_id_eq(to, m->config.self)) {
        member_read_answer(m, &a);
        return;
    }

    m->out.kind = MSG_READ_INDEX_ANSWER;
    m->out.correlation = 0;
    m->out.read_index_answer = a;
    world_send(m->config.world, LINK_MEMBER, to, &m->out);
}

/* -- By an entry. -- */

/* The barrier covers all requests that are pending now. */
static void begin_barrier(struct member *m)
{
    if (m->confirm_busy || replica_confirm(&m->replica) != ERR_OK) {
        return;
    }

    m->confirm_busy = true;
    for (uint32_t i = 0; i < m->config.topology->procs_n; i++) {
        m->peers[i].read_covered = m->peers[i].read_seq;
    }
}

void member_confirm_barrier(struct member *m, bool ok, uint64_t index)
{
    bool more = false;
    m->confirm_busy = false;

    for (struct proc_id id = {1}; id.v <= m->config.topology->procs_n; id.v++) {
        struct member_peer *p = peer_at(m, id);
        const uint64_t seq = ok ? p->read_covered : p->read_seq;
        const bool is_answered = p->read_seq != 0 && seq != 0;

        p->read_covered = 0;
        if (p->read_seq == seq) {
            p->read_seq = 0;
        }
        more = more || p->read_seq != 0;

        if (is_answered && ok) {
            replica_progress_awaits(&m->replica, id, index);
            answer(m, id, seq, REASON_NONE, index);
        } else if (is_answered) {
            answer(m, id, seq, REASON_NO_QUORUM, index);
        }
    }

    if (more) {
        begin_barrier(m);
    }
}

/* -- By a round. -- */

static struct member_request *request_at(struct member_rounds *r, uint32_t nth)
{
    return &r->waiting[(r->first + nth) % MEMBER_REQUESTS_MAX];
}

static void await_round(struct member *m, struct proc_id from, const struct msg_read_index *request)
{
    struct member_rounds *r = &m->rounds;
    const uint64_t index = replica_committed(&m->replica);
    if (index > request->commit) {
        replica_progress_awaits(&m->replica, from, index);
    }

    /* A request that finds no room is repeated by its node. It still causes a round, or a full
     * table whose rounds were lost would stay full. */
    r->due = true;
    if (r->n == MEMBER_REQUESTS_MAX) {
        return;
    }

    /* Only a round that begins from now on counts. Example: the voters answer round 7, and then
     * elect another leader, which commits a write. Their answers arrive after a read of that write
     * has come here, and must not confirm it. */
    const uint64_t round = PLANTED(INDEX_OLD_ROUND) ? max(r->last, UINT64_C(1)) : r->last + 1;
    *request_at(r, r->n++) =
        (struct member_request){.node = from, .seq = request->seq, .index = index, .round = round};
}

static void begin_round(struct member *m)
{
    m->rounds.due = false;
    m->rounds.last++;

    PROC_SET_EACH (voter, replica_members(&m->replica).voters) {
        if (peer_at(m, voter)->up) {
            m->out.kind = MSG_READ_ROUND;
            m->out.correlation = 0;
            m->out.read_round =
                (struct msg_read_round){.term = replica_term(&m->replica), .round = m->rounds.last};
            world_send(m->config.world, LINK_MEMBER, voter, &m->out);
        }
    }
}

/* A node that abstains has forgotten its term, and may have elected a later leader. */
static bool follows(const struct replica *r, struct proc_id leader, uint64_t term)
{
    if (PLANTED(INDEX_ABSTAINER) && replica_rejoin_abstains(r)) {
        return true;
    }
    return replica_term(r) == term && proc_id_eq(replica_leader(r), leader) &&
           !replica_members_stays_out(r);
}

void member_confirm_round(struct member *m, struct proc_id from, const struct msg_read_round *round)
{
    if (!follows(&m->replica, from, round->term)) {
        return;
    }

    m->out.kind = MSG_READ_ROUND_ANSWER;
    m->out.correlation = 0;
    m->out.read_round_answer =
        (struct msg_read_round_answer){.term = round->term, .round = round->round};
    world_send(m->config.world, LINK_MEMBER, from, &m->out);
}

/* The term tells this life's rounds from those of an earlier one, which had the same numbers. */
void member_confirm_round_answer(struct member *m, struct proc_id from,
                                 const struct msg_read_round_answer *a)
{
    struct member_peer *p = peer_at(m, from);
    if (a->term == replica_term(&m->replica) && a->round <= m->rounds.last) {
        p->round = max(p->round, a->round);
    }
}

/* Whether a majority of the present voters has answered this round or a later one. */
static bool is_confirmed(struct member *m, uint64_t round)
{
    const struct members members = replica_members(&m->replica);
    uint64_t confirmed = proc_set_of(m->config.self);
    PROC_SET_EACH (voter, members.voters) {
        if (peer_at(m, voter)->round >= round) {
            confirmed |= proc_set_of(voter);
        }
    }
    return members_majority(members, confirmed);
}

static void answer_oldest(struct member *m, enum reason reason)
{
    struct member_rounds *r = &m->rounds;
    const struct member_request request = *request_at(r, 0);
    r->n--;
    r->first = r->n > 0 ? (r->first + 1) % MEMBER_REQUESTS_MAX : 0;

    if (proc_id_some(request.node)) {
        answer(m, request.node, request.seq, reason, reason == REASON_NONE ? request.index : 0);
    }
}

static void poll_rounds(struct member *m)
{
    struct member_rounds *r = &m->rounds;
    if (r->n == 0 || replica_state(&m->replica) != RAFT_STATE_LEADER) {
        return;
    }

    if (r->due) {
        begin_round(m);
    }
    while (r->n > 0 && is_confirmed(m, request_at(r, 0)->round)) {
        answer_oldest(m, REASON_NONE);
    }
}

void member_confirm_end(struct member *m)
{
    while (m->rounds.n > 0) {
        answer_oldest(m, REASON_NO_QUORUM);
    }
}

/* -- Requests and links. -- */

static bool is_new_leader(const struct member *m)
{
    return !m->serving && replica_state(&m->replica) == RAFT_STATE_LEADER;
}

void member_confirm_request(struct member *m, struct proc_id from,
                            const struct msg_read_index *request)
{
    if ((PLANTED(LEADER_READ) && m->serving) || (PLANTED(EARLY_READ) && is_new_leader(m))) {
        answer(m, from, request->seq, REASON_NONE, replica_committed(&m->replica));
        return;
    }

    /* Until an entry of its own term is committed, a new leader's commit index may be below that of
     * its predecessor. The request waits for that commit. Only the last one of a node is held,
     * because its answer holds for the earlier ones too. */
    const bool too_early = PLANTED(INDEX_EARLY) && is_new_leader(m) && request->by_round;
    if (is_new_leader(m) && !too_early) {
        peer_at(m, from)->held = *request;
        return;
    }

    peer_at(m, from)->held.seq = 0;
    if (!m->serving && !too_early) {
        answer(m, from, request->seq, REASON_NO_QUORUM, 0);
        return;
    }

    if (request->by_round) {
        peer_at(m, from)->read_seq = 0; /* the answer will hold for its earlier requests too */
        await_round(m, from, request);
    } else {
        peer_at(m, from)->read_seq = request->seq;
        begin_barrier(m);
    }
}

/* The new leader serves now, or has lost its term: it confirms or refuses what it has held. */
static void release_held(struct member *m)
{
    for (uint32_t i = 0; i < m->config.peers_n; i++) {
        const struct proc_id id = m->config.peers[i].id;
        if (peer_at(m, id)->held.seq != 0) {
            const struct msg_read_index request = peer_at(m, id)->held;
            member_confirm_request(m, id, &request);
        }
    }
}

void member_confirm_poll(struct member *m)
{
    if (!is_new_leader(m)) {
        release_held(m);
    }
    poll_rounds(m);
}

/* The peer may have missed the last round. */
void member_confirm_link_up(struct member *m)
{
    m->rounds.due = m->rounds.n > 0;
}

void member_confirm_link_down(struct member *m, struct proc_id peer)
{
    peer_at(m, peer)->read_seq = 0;
    peer_at(m, peer)->held.seq = 0;
    for (uint32_t i = 0; i < m->rounds.n; i++) {
        struct member_request *request = request_at(&m->rounds, i);
        if (proc_id_eq(request->node, peer)) {
            request->node = (struct proc_id){0};
        }
    }
}
