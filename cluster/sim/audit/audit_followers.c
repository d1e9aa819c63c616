/* The audit of what a leader knows and logs of its followers, against their answers. */
#include "cluster/sim/audit/audit_parts.h"

#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/replica/replica_members.h"
#include "node/replica/replica_progress.h"

static const struct replica *replica_of(const struct audit_node *n)
{
    return &n->node->member.replica;
}

/* A node that is added again begins without a past, already while it is only announced. */
static void forget_added(struct audit_node *n)
{
    const struct raft_configuration *all = &replica_of(n)->raft.configuration;
    const uint64_t before = n->raft.configured;
    n->raft.configured = 0;

    for (unsigned i = 0; i < all->n; i++) {
        const struct proc_id id = {(uint16_t)all->servers[i].id};
        n->raft.configured |= proc_set_of(id);
        if (!proc_set_has(before, id)) {
            n->peers[id.v].term = 0;
        }
    }
}

static struct audit_peer *follower_of(struct audit_node *n, uint64_t id)
{
    forget_added(n);

    struct audit_peer *f = &n->peers[id];
    if (f->term != replica_of(n)->raft.current_term) {
        f->term = replica_of(n)->raft.current_term;
        f->heard_ms = f->stored = f->less_since_ms = f->probed_from = 0;
        f->lacked = 0;
    }
    return f;
}

void audit_followers_heard(struct audit_node *n, uint64_t id, uint64_t stored, bool refuses)
{
    struct audit_peer *f = follower_of(n, id);
    const uint64_t now = audit_node_now_ms(n);
    if (f->heard_ms == 0 || now - f->heard_ms >= audit_node_election_ms(n)) {
        const uint64_t had = f->stored != 0 ? min(stored, f->stored) : stored;
        const uint64_t committed = replica_committed(replica_of(n));
        if (f->lacked == 0 && had + REPLICA_PROGRESS_IN_FLIGHT < committed) {
            const uint64_t era = replica_of(n)->config.era.index; /* no entries lie just below */
            f->lacked = committed - max(had, era > 0 && era <= committed ? era - 1 : 0);
        }
    }

    if (refuses && (f->probed_from == 0 || stored < f->probed_from)) {
        f->probed_from = stored + 1;
    }

    f->heard_ms = now;
    if (stored >= f->stored) {
        if (!refuses) {
            f->stored = stored;
        }
        f->less_since_ms = 0;
    } else if (refuses && f->less_since_ms == 0) {
        f->less_since_ms = now;
    }
}

void audit_followers_judge_match(struct audit_node *n, uint64_t id)
{
    const struct audit_peer *f = follower_of(n, id);
    raft_index match = 0;
    if (raft_match_index(&replica_of(n)->raft, id, &match) == 0) {
        audit_rule_safety(n->c, match <= f->stored,
                          "a leader counts entries that a follower has not confirmed in its term: "
                          "%s counts %s as having entry %llu, and in term %" PRIu64 " it has "
                          "confirmed only entry %" PRIu64,
                          n->name, audit_node_name(n, id), match, f->term, f->stored);
    }
}

void audit_followers_traced(struct audit_node *n, const struct event *e)
{
    const struct replica *r = replica_of(n);
    struct audit_peer *f = follower_of(n, e->peer.v);
    raft_index match = 0;
    audit_rule_always(n->c, raft_match_index(&r->raft, e->peer.v, &match) == 0,
                      "a node that is no follower is logged as one: "
                      "%s logs %s for %s, which it does not lead",
                      n->name, event_word(e->kind), audit_node_name(n, e->peer.v));

    if (e->kind == EVENT_RAFT_CAUGHT_UP) {
        audit_rule_always(
            n->c, e->value > 0 && (uint64_t)e->value == f->lacked && match >= replica_committed(r),
            "a follower is wrongly logged as having caught up: "
            "%s logs that %s has made up a lag of %" PRId64 "; the lag was "
            "%" PRIu64 ", it has entry %llu, and entry %" PRIu64 " is committed",
            n->name, audit_node_name(n, e->peer.v), e->value, f->lacked, match,
            replica_committed(r));
        f->lacked = 0;
    } else if (e->kind == EVENT_RAFT_PROGRESS) {
        audit_rule_always(
            n->c, e->value2 == 0 || (match > 0 && match + (uint64_t)e->value2 == replica_last(r)),
            "the logged lag of a follower is wrong: "
            "%s logs a lag of %" PRId64 " for %s, which has entry %llu of %" PRIu64,
            n->name, e->value2, audit_node_name(n, e->peer.v), match, replica_last(r));
        f->progress = (enum progress)e->value;
        f->progress_match = match;
    } else {
        /* The next index goes back, and the match stays, if a refusal was overtaken by a
         * confirmation, or if the follower has lost its log. */
        const bool follows_match =
            e->value2 > e->value || (f->probed_from != 0 && (uint64_t)e->value2 >= f->probed_from);
        audit_rule_always(n->c, follows_match && (uint64_t)e->value2 <= replica_last(r) + 1,
                          "the logged next index is not between the match and the end: "
                          "%s logs the match %" PRId64 " and the next index %" PRId64 " for %s, "
                          "and its log ends with entry %" PRIu64,
                          n->name, e->value, e->value2, audit_node_name(n, e->peer.v),
                          replica_last(r));
        f->match = (uint64_t)e->value;
    }
}

void audit_followers_look(struct audit_node *n, const struct replica *r)
{
    const struct members members = replica_members(r);
    const uint64_t heard = replica_progress_heard(r);
    const struct proc_id best = replica_progress_best(r);
    raft_index best_match = 0;
    (void)raft_match_index(&r->raft, best.v, &best_match);

    struct msg_op_follower all[MAX_op_follower];
    const uint32_t listed = replica_progress_list(r, all);
    audit_rule_always(n->c, listed + 1 == members_count(members.voters | members.standbys),
                      "the leader does not list its followers: "
                      "%s lists %u of %u",
                      n->name, listed, members_count(members.voters | members.standbys) - 1);

    for (const struct msg_op_follower *row = all; row < all + listed; row++) {
        const struct audit_case c = audit_node_case(n, row->node.v);
        const struct audit_peer *f = follower_of(n, row->node.v);
        const bool answers =
            f->heard_ms != 0 && audit_node_now_ms(n) - f->heard_ms < audit_node_election_ms(n);
        const bool able = answers && proc_set_has(members.voters, row->node);

        audit_rule_always(c, f->progress == row->progress,
                          "the logged progress of a follower is wrong: "
                          "%s has logged \"%s\" for %s, and is at \"%s\"",
                          n->name, progress_text(f->progress), audit_node_name(n, row->node.v),
                          progress_text((enum progress)row->progress));
        audit_rule_always(c, row->progress != PROGRESS_UNKNOWN || RAFT_VERSION_NUMBER != 2201,
                          "the progress of a follower is unknown: "
                          "%s cannot tell how it sends its log to %s",
                          n->name, audit_node_name(n, row->node.v));
        if (sim_raft_options_trace_all(&n->audit->shared->raft)) {
            audit_rule_always(c, f->match == row->match,
                              "the logged match of a follower is wrong: "
                              "%s has logged entry %" PRIu64 " for %s, which has entry %" PRIu64,
                              n->name, f->match, audit_node_name(n, row->node.v), row->match);
        }

        /* libraft ends a probe only when the match rises, so a follower that has missed nothing
         * stays probed until the next entry. */
        const bool is_idle = row->match == f->progress_match && row->match == replica_last(r);
        audit_rule_soon(c, AUDIT_CLEAR, !answers || is_idle || row->progress == PROGRESS_PIPELINE,
                        "a follower that answers is still being probed: "
                        "%s probes %s, which has entry %" PRIu64 " of %" PRIu64,
                        n->name, audit_node_name(n, row->node.v), row->match, replica_last(r));
        audit_rule_always(c, proc_set_has(heard, row->node) == answers,
                          "the leader is wrong about who answers: "
                          "%s takes %s for %s, which has %s within the election timeout",
                          n->name, audit_node_name(n, row->node.v),
                          answers ? "silent" : "responsive", answers ? "answered" : "not answered");
        audit_rule_always(c, f->lacked == 0 || row->match < replica_committed(r),
                          "a follower has caught up, and that is not logged: "
                          "%s knows that %s, which had a lag of %" PRIu64 ", has entry "
                          "%" PRIu64 ", and entry %" PRIu64 " is committed",
                          n->name, audit_node_name(n, row->node.v), f->lacked, row->match,
                          replica_committed(r));
        audit_rule_always(c, able ? row->match <= best_match : !proc_id_eq(row->node, best),
                          "the leader would hand over to a wrong node: "
                          "%s would choose %s, which has entry %llu, although %s has entry "
                          "%" PRIu64 " and %s",
                          n->name, audit_node_name(n, best.v), best_match,
                          audit_node_name(n, row->node.v), row->match,
                          able ? "is a voter that answers" : "is silent or has no vote");
    }
}
