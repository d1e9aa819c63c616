#include "node/replica/replica_votes.h"

#include "node/base/raft_only.h"
#include "node/replica/replica_members.h"
#include "node/replica/replica_timers.h"

#include <stdio.h>

/* Why libraft refused a vote. The conditions are in the order of libraft's checks. */
static enum ballot refusal(const struct replica *r, const struct raft_request_vote *asked)
{
    const raft_id voted = raft_voted_for(&r->raft);

    /* During a hand-over, a leader names no leader. */
    const bool leads = r->raft.state == RAFT_LEADER;
    if ((leads || proc_id_some(replica_leader(r))) && !asked->disrupt_leader) {
        return leads ? BALLOT_LEADS : BALLOT_HEARS_LEADER;
    }
    if (r->raft.snapshot.installing) {
        return BALLOT_INSTALLING;
    }
    if (asked->term < replica_term(r)) {
        return BALLOT_LATER_TERM;
    }
    if (replica_members_stays_out(r)) {
        return BALLOT_NOT_VOTING;
    }
    if (!asked->pre_vote && voted != 0 && voted != asked->candidate_id) {
        return voted == r->raft.id ? BALLOT_VOTED_SELF : BALLOT_VOTED_OTHER;
    }
    return asked->last_log_term < r->last_term ? BALLOT_LOG_NEWER : BALLOT_LOG_LONGER;
}

static void trace_unless_repeat(const struct replica *r, struct replica_ballot *last,
                                const struct raft_request_vote *asked, struct event *e)
{
    const uint64_t now = r->config.io->time(r->config.io);
    const bool repeat =
        last->term == asked->term && last->pre_vote == asked->pre_vote && last->value == e->value &&
        now - last->at < (uint64_t)REPLICA_REPEAT_ELECTIONS * r->raft.election_timeout;
    *last = (struct replica_ballot){asked->term, asked->pre_vote, e->value, now};

    /* The answer of an exercise tells each round, with the answers that it got. */
    if (repeat && !replica_timers_held(r) && !raft_only(r->config.topology)) {
        return;
    }

    const char *round = asked->pre_vote ? "pre-vote" : "vote";
    e->value2 = (int64_t)asked->term;
    if (e->kind == EVENT_RAFT_VOTE) {
        snprintf(e->text, sizeof e->text, "%s %s", round, ballot_meaning((enum ballot)e->value));
    } else {
        snprintf(e->text, sizeof e->text, "%s", round);
        e->epoch = (uint32_t)asked->last_log_term;
    }
    world_trace(r->config.world, e);
}

void replica_votes_trace(struct replica *r, const struct raft_message *message)
{
    if (message->server_id == 0 || message->server_id > PROCS_MAX) {
        return;
    }

    struct event e = {.peer = {(uint16_t)message->server_id}};
    if (message->type == RAFT_REQUEST_VOTE) {
        e.kind = EVENT_RAFT_ASK;
        e.value = (int64_t)message->request_vote.last_log_index;
        trace_unless_repeat(r, &r->asked[e.peer.v - 1], &message->request_vote, &e);
    } else if (message->type == RAFT_REQUEST_VOTE_RESULT && r->receiving != NULL) {
        const struct raft_request_vote *asked = &r->receiving->request_vote;
        e.kind = EVENT_RAFT_VOTE;
        e.value = message->request_vote_result.vote_granted ? BALLOT_GRANTED : refusal(r, asked);
        trace_unless_repeat(r, &r->answered[e.peer.v - 1], asked, &e);
    }
}
