#include "node/replica/replica_patience.h"

#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/rand.h"
#include "node/replica/replica_members.h"

#define SYNCS_MAX_MS 2500 /* of a term and a vote; a stalled disk must not lengthen a wait */

static uint64_t now_ms(const struct replica *r)
{
    return r->config.io->time(r->config.io);
}

static bool is_patient(const struct replica *r)
{
    return !r->config.topology->raft.no_fast_failover;
}

void replica_patience_sync(struct replica *r)
{
    if (is_patient(r)) {
        r->patience.synced_at = now_ms(r);
    }
}

/* Without pre-votes, a candidate's timeout ends its term, and so voids the votes that are still to
 * come. Wait for one to four times as long as something has just taken. The random part keeps two
 * slow candidates from splitting the vote again. */
static void wait_longer(struct replica *r, uint64_t took_ms)
{
    struct raft *raft = &r->raft;
    if (raft->pre_vote || raft->state != RAFT_CANDIDATE) {
        return;
    }

    struct rand_state rand = {raft->random};
    const int64_t least_ms = (int64_t)min(took_ms, (uint64_t)SYNCS_MAX_MS) + raft->election_timeout;
    raft->election_timer_start = now_ms(r);
    raft->candidate_state.randomized_election_timeout =
        (unsigned)rand_between(&rand, least_ms, 4 * least_ms);
}

/* libraft's clock stands still during a turn of the event loop, so a sync shows its length only in
 * the next turn. Ticks come a heartbeat apart, so a longer gap was the sync's. */
void replica_patience_tick(struct replica *r)
{
    struct replica_patience *p = &r->patience;
    const uint64_t now = now_ms(r);
    if (p->synced_at == 0 || p->synced_at == now) {
        return;
    }

    if (now - p->synced_at > r->raft.heartbeat_timeout + 1 && r->raft.state != RAFT_LEADER) {
        r->raft.election_timer_start = now;
        p->voted_until = raft_voted_for(&r->raft) != 0 ? now + r->raft.election_timeout : 0;
        wait_longer(r, now - p->synced_at);
    }
    p->synced_at = 0;
}

void replica_patience_send(struct replica *r, const struct raft_message *message)
{
    if (message->type == RAFT_REQUEST_VOTE && !message->request_vote.pre_vote) {
        r->patience.term = message->request_vote.term;
        r->patience.votes = proc_set_of(r->config.self);
    }
}

/* libraft forgets its votes when it begins a pre-vote, and ignores further ones. Once they make a
 * majority, put them back, so that it counts this last one itself. */
static void count_vote(struct replica *r, struct proc_id voter)
{
    struct replica_patience *p = &r->patience;
    struct raft *raft = &r->raft;
    p->votes |= proc_set_of(voter);
    if (!members_majority(replica_members(r), p->votes)) {
        return;
    }

    p->term = 0; /* a node wins a term only once */
    raft->candidate_state.in_pre_vote = false;

    unsigned nth = 0;
    for (unsigned i = 0; i < raft->configuration.n; i++) {
        const struct raft_server *s = &raft->configuration.servers[i];
        if (s->role == RAFT_VOTER) {
            const struct proc_id id = {(uint16_t)s->id};
            raft->candidate_state.votes[nth++].grant = proc_set_has(p->votes, id);
        }
    }
}

bool replica_patience_admits(struct replica *r, const struct raft_message *message)
{
    const struct raft_request_vote_result *vote = &message->request_vote_result;
    replica_patience_tick(r);

    /* Others have timed out during the sync. Their campaigns would depose the node that has just
     * got this vote. */
    if (message->type == RAFT_REQUEST_VOTE && message->request_vote.pre_vote) {
        return now_ms(r) >= r->patience.voted_until;
    }

    if (!is_patient(r) || r->raft.state != RAFT_CANDIDATE ||
        message->type != RAFT_REQUEST_VOTE_RESULT || vote->pre_vote || !vote->vote_granted) {
        return true;
    }

    if (vote->term == replica_term(r) && vote->term == r->patience.term) {
        count_vote(r, (struct proc_id){(uint16_t)message->server_id});
    } else {
        wait_longer(r, now_ms(r) - r->leader_heard); /* until the voter has reached this term */
    }
    return true;
}
