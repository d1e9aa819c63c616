#include "node/replica/replica_campaign.h"

#include "node/base/proc_set.h"
#include "node/base/raft_only.h"
#include "node/replica/replica_members.h"
#include "node/replica/replica_seam.h"

#include <stdio.h>

static void trace(const struct replica *r, enum event_kind kind, enum raft_cause cause,
                  struct proc_id peer, uint64_t nodes)
{
    const struct event e =
        raft_cause_put(cause, (struct event){.kind = kind,
                                             .peer = peer,
                                             .epoch = r->campaign.pre_vote,
                                             .value = (int64_t)nodes,
                                             .value2 = (int64_t)r->campaign.term});
    world_trace(r->config.world, &e);
}

static struct proc_id sender(const struct replica *r)
{
    const struct raft_message *m = r->receiving;
    return (struct proc_id){m != NULL && m->server_id <= PROCS_MAX ? (uint16_t)m->server_id : 0};
}

static bool is_handling(const struct replica *r, enum raft_message_type type)
{
    return r->receiving != NULL && r->receiving->type == type;
}

static void end(struct replica *r, enum raft_cause how, struct proc_id peer)
{
    if (r->campaign.is_open) {
        r->campaign.is_open = false;
        trace(r, EVENT_RAFT_STOOD, how, peer, r->campaign.votes);
    }
}

static void begin(struct replica *r, uint64_t term, bool pre_vote, enum raft_cause cause)
{
    struct replica_campaign *c = &r->campaign;
    c->is_open = true;
    c->term = term;
    c->pre_vote = pre_vote;
    c->cause = cause;

    const struct proc_id leader = cause == RAFT_CAUSE_HANDOVER ? sender(r) : (struct proc_id){0};
    trace(r, EVENT_RAFT_STANDS, cause, leader, replica_members(r).voters);
}

/* A node without a majority repeats its pre-vote for as long as that lasts. Only a cluster that
 * exists to show Raft logs each round. */
static bool is_repeat(const struct replica *r, const struct raft_request_vote *asked,
                      enum raft_cause cause)
{
    const struct replica_campaign *c = &r->campaign;
    return c->is_open && c->pre_vote && asked->pre_vote && c->term == asked->term &&
           c->cause == cause && cause != RAFT_CAUSE_ORDER && !raft_only(r->config.topology);
}

static void begin_round(struct replica *r, const struct raft_request_vote *asked)
{
    struct replica_campaign *c = &r->campaign;
    enum raft_cause cause = c->due != RAFT_CAUSE_NONE ? c->due : RAFT_CAUSE_TIMER;
    c->due = RAFT_CAUSE_NONE;

    /* libraft asks for votes upon an answer only if that has decided the pre-vote. */
    if (is_handling(r, RAFT_REQUEST_VOTE_RESULT)) {
        cause = c->cause;
        end(r, RAFT_CAUSE_WON, (struct proc_id){0});
    } else if (is_handling(r, RAFT_TIMEOUT_NOW)) {
        cause = RAFT_CAUSE_HANDOVER;
    }

    if (!is_repeat(r, asked, cause)) {
        end(r, RAFT_CAUSE_STOOD_AGAIN, (struct proc_id){0});
        begin(r, asked->term, asked->pre_vote, cause);
    }
    c->asked = 0;
    c->votes = proc_set_of(r->config.self);
}

void replica_campaign_send(struct replica *r, const struct raft_message *message)
{
    struct replica_campaign *c = &r->campaign;
    const struct raft_request_vote *asked = &message->request_vote;
    if (message->type != RAFT_REQUEST_VOTE || message->server_id > PROCS_MAX) {
        return;
    }

    /* A round asks each voter once. */
    const struct proc_id to = {(uint16_t)message->server_id};
    if (!c->is_open || c->term != asked->term || c->pre_vote != asked->pre_vote ||
        proc_set_has(c->asked, to)) {
        begin_round(r, asked);
    }
    c->asked |= proc_set_of(to);
}

void replica_campaign_receive(struct replica *r, const struct raft_message *message)
{
    struct replica_campaign *c = &r->campaign;
    const struct raft_request_vote_result *vote = &message->request_vote_result;
    if (message->type != RAFT_REQUEST_VOTE_RESULT || !c->is_open || !vote->vote_granted ||
        vote->pre_vote != c->pre_vote) {
        return;
    }

    /* In a pre-vote, libraft also counts a late grant from the pre-vote of its current term. */
    if (vote->term >= replica_term(r) && vote->term <= c->term) {
        c->votes |= proc_set_of(sender(r)) & c->asked;
    }
}

static void notice_win(struct replica *r)
{
    struct replica_campaign *c = &r->campaign;
    if (!c->is_open) {
        c->due = RAFT_CAUSE_NONE;
        c->votes = proc_set_of(r->config.self);
        if (members_count(replica_members(r).voters) == 1) {
            begin(r, replica_term(r), false, RAFT_CAUSE_ALONE);
        }
    }

    /* replica_patience.h has counted the votes of an election that had ended. */
    if (!c->is_open || c->pre_vote) {
        end(r, RAFT_CAUSE_LATE_VOTES, (struct proc_id){0});
        *c = (struct replica_campaign){
            .is_open = true, .term = replica_term(r), .votes = r->patience.votes};
    }
    end(r, RAFT_CAUSE_WON, (struct proc_id){0});
}

/* The leader may repeat its order with every answer that it gets, so log it once in a term. */
static void notice_ignored_order(struct replica *r)
{
    struct replica_campaign *c = &r->campaign;
    const uint64_t term = r->receiving->timeout_now.term;
    const bool obeyed = c->cause == RAFT_CAUSE_HANDOVER && c->term == term + 1;
    if (obeyed || c->ignored_in == term) {
        return;
    }
    c->ignored_in = term;

    const char *why = "its disk lacks some of the log";
    if (r->raft.state != RAFT_FOLLOWER || !proc_id_eq(replica_leader(r), sender(r)) ||
        term != replica_term(r)) {
        why = "it does not follow that leader";
    } else if (members_of(replica_members(r), r->config.self) != MEMBERSHIP_VOTER) {
        why = "it has no vote";
    }

    struct event e = {.kind = EVENT_RAFT_DECLINED, .peer = sender(r)};
    snprintf(e.text, sizeof e.text, "ignores the order to stand: %s", why);
    world_trace(r->config.world, &e);
}

void replica_campaign_notice(struct replica *r)
{
    const bool leads = r->raft.state == RAFT_LEADER;
    if (leads && !r->campaign.has_won) {
        notice_win(r);
    } else if (r->raft.state == RAFT_FOLLOWER && r->campaign.is_open) {
        const bool by_leader =
            is_handling(r, RAFT_APPEND_ENTRIES) || is_handling(r, RAFT_INSTALL_SNAPSHOT);
        end(r, by_leader ? RAFT_CAUSE_FOLLOWS : RAFT_CAUSE_LATER_TERM, sender(r));
    }
    r->campaign.has_won = leads;

    if (is_handling(r, RAFT_TIMEOUT_NOW)) {
        notice_ignored_order(r);
    }
}

void replica_campaign_give_way(struct replica *r, struct proc_id peer)
{
    if (r->campaign.pre_vote && r->raft.state == RAFT_CANDIDATE) {
        end(r, RAFT_CAUSE_GAVE_WAY, peer);
    }
}

bool replica_campaign_begin(struct replica *r, enum raft_cause cause)
{
    r->campaign.due = cause;
    replica_seam_campaign(r);
    replica_campaign_notice(r);

    const bool stands = r->campaign.due == RAFT_CAUSE_NONE;
    r->campaign.due = RAFT_CAUSE_NONE;
    return stands;
}
