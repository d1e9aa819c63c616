/* The audit of the rules in Figure 2 of the Raft paper, message by message, and of those that
 * Ongaro's thesis adds for reads and members. A server that breaks one of them loses an entry only
 * after several further faults, so this finds the mistake itself. */
#include "cluster/sim/audit/audit_parts.h"

#include "node/base/minmax.h"
#include "node/base/plural.h"
#include "node/base/proc_set.h"
#include "node/replica/member_read.h"
#include "node/replica/replica_members.h"
#include "node/replica/replica_seam.h"

static const struct replica *replica_of(const struct audit_node *n)
{
    return &n->node->member.replica;
}

/* The first entry of the message for which the log has one of another term; 0: there is none. */
static uint64_t find_conflict(const struct replica *r, const struct raft_append_entries *m)
{
    for (unsigned i = 0; i < m->n_entries; i++) {
        const uint64_t own = replica_seam_term_at(r, m->prev_log_index + 1 + i);
        if (own != 0 && own != m->entries[i].term) {
            return m->prev_log_index + 1 + i;
        }
    }
    return 0;
}

void audit_paper_received(struct audit_node *n, const struct raft_message *m)
{
    struct audit_paper *s = &n->paper;
    const struct replica *r = replica_of(n);
    const struct raft_request_vote_result *vote = &m->request_vote_result;
    s->state = r->raft.state;
    s->timer_ms = r->raft.election_timer_start;
    s->keeps_timer = m->type == RAFT_REQUEST_VOTE && r->patience.synced_at == 0;

    if (s->votes_in != replica_term(r)) {
        s->votes_in = replica_term(r);
        s->votes = proc_set_of(n->c.proc);
    }

    if (m->type == RAFT_APPEND_ENTRIES) {
        s->previous_term = replica_seam_term_at(r, m->append_entries.prev_log_index);
        s->conflict = find_conflict(r, &m->append_entries);
    } else if (m->type == RAFT_REQUEST_VOTE_RESULT && vote->vote_granted && !vote->pre_vote &&
               vote->term == replica_term(r)) {
        s->votes |= proc_set_of((struct proc_id){(uint16_t)m->server_id});
    }
}

/* A snapshot stands for the entries that it covers. While one is being installed, libraft answers
 * each message with an empty confirmation. */
static void judge_acceptance(const struct audit_node *n, const struct raft_append_entries *m)
{
    const struct replica *r = replica_of(n);
    if (m->prev_log_index < replica_snapshot(r) || r->raft.snapshot.installing) {
        return;
    }

    audit_rule_safety(n->c, n->paper.previous_term == m->prev_log_term,
                      "a follower accepts a message whose previous entry it lacks: "
                      "%s accepts a message of %s in which entry %llu has the term %llu, and its "
                      "own log has the term %" PRIu64 " there (0 if it has no such entry)",
                      n->name, audit_node_name(n, n->raft.in.server_id), m->prev_log_index,
                      m->prev_log_term, n->paper.previous_term);
}

static void judge_grant(const struct audit_node *n, const struct raft_request_vote *m)
{
    const uint64_t term = replica_seam_last_term(replica_of(n));
    const uint64_t last = replica_last(replica_of(n));
    audit_rule_safety(
        n->c, m->last_log_term != term ? m->last_log_term > term : m->last_log_index >= last,
        "a vote goes to a candidate whose log is less up to date: "
        "%s, whose log ends with entry %" PRIu64 " of term %" PRIu64 ", votes for "
        "%s, whose log ends with entry %llu of term %llu",
        n->name, last, term, audit_node_name(n, m->candidate_id), m->last_log_index,
        m->last_log_term);
}

/* RAFT-1 sees a second vote only if both candidates win, and cannot tell whose fault that is. */
static void judge_single_vote(struct audit_node *n, uint64_t term, uint64_t candidate)
{
    struct audit_paper *s = &n->paper;
    audit_rule_safety(n->c, term != s->voted_in || candidate == s->voted,
                      "a server votes twice in a term: "
                      "%s voted twice in term %" PRIu64 ": for %s, and then for %s",
                      n->name, term, audit_node_name(n, s->voted), audit_node_name(n, candidate));
    s->voted = candidate;
    s->voted_in = term;
}

void audit_paper_sent(struct audit_node *n, const struct raft_message *m)
{
    const struct raft_message *in = &n->raft.in;
    if (m->type == RAFT_REQUEST_VOTE_RESULT && m->request_vote_result.vote_granted) {
        n->paper.keeps_timer = false;
        judge_grant(n, &in->request_vote);
        if (!m->request_vote_result.pre_vote) {
            judge_single_vote(n, m->request_vote_result.term, m->server_id);
        }
    } else if (m->type == RAFT_REQUEST_VOTE && !m->request_vote.pre_vote) {
        judge_single_vote(n, m->request_vote.term, n->c.proc.v);
    } else if (m->type == RAFT_APPEND_ENTRIES_RESULT && m->append_entries_result.rejected == 0 &&
               in->type == RAFT_APPEND_ENTRIES) {
        judge_acceptance(n, &in->append_entries);
    }
}

void audit_paper_truncated(struct audit_node *n, uint64_t index)
{
    const struct raft_append_entries *m = &n->raft.in.append_entries;
    audit_rule_safety(n->c, n->paper.conflict != 0 && index >= n->paper.conflict,
                      "a follower cuts its log without a conflict: "
                      "%s drops the entries %" PRIu64 " to %" PRIu64 ", for a message with %u %s "
                      "after entry %llu",
                      n->name, index, n->raft.last_before, m->n_entries,
                      plural_of(m->n_entries, "entry", "entries"), m->prev_log_index);
}

static void judge_victory(const struct audit_node *n)
{
    const struct topology *t = n->audit->topology;
    const struct members members = replica_members(replica_of(n));
    char voters[MEMBERS_NAMES_LEN], votes[MEMBERS_NAMES_LEN];

    audit_rule_safety(n->c, members_majority(members, n->paper.votes),
                      "a candidate wins without a majority in its term: "
                      "%s wins term %" PRIu64 " with the votes of %s, and the voters are %s",
                      n->name, n->paper.votes_in, members_names(t, n->paper.votes, votes),
                      members_names(t, members.voters, voters));
}

void audit_paper_handled(struct audit_node *n)
{
    const struct audit_paper *s = &n->paper;
    const struct raft *raft = &replica_of(n)->raft;
    const struct raft_message *in = &n->raft.in;

    if (s->keeps_timer && s->state == raft->state && raft->state != RAFT_LEADER) {
        audit_rule_safety(n->c, raft->election_timer_start == s->timer_ms,
                          "a refused request for a vote restarts the election timer: "
                          "%s restarts it after %llu ms, although it gives %s no vote",
                          n->name, raft->election_timer_start - s->timer_ms,
                          audit_node_name(n, in->server_id));
    }

    if (raft->state == RAFT_LEADER && s->state == RAFT_CANDIDATE) {
        judge_victory(n);
    } else if (raft->state == RAFT_LEADER && in->type == RAFT_APPEND_ENTRIES_RESULT) {
        audit_followers_judge_match(n, in->server_id);
    }
}

/* A single voter needs no entry of its own term, because no other node can have led meanwhile. */
void audit_paper_leads(struct audit_node *n, uint64_t commit_before)
{
    const struct replica *r = replica_of(n);
    const uint64_t commit = replica_committed(r);
    const uint64_t change = r->raft.configuration_uncommitted_index;
    if ((commit == commit_before && change == 0) || members_count(replica_members(r).voters) == 1) {
        return;
    }

    const uint64_t term = replica_term(r);
    const uint64_t commit_term = replica_seam_term_at(r, commit);
    audit_rule_safety(n->c, commit == commit_before || commit_term == term,
                      "a leader commits an entry of an earlier term by counting its copies: "
                      "%s leads term %" PRIu64 ", and commits entry %" PRIu64 " of term %" PRIu64,
                      n->name, term, commit, commit_term);
    audit_rule_safety(n->c,
                      change == 0 || replica_seam_term_at(r, change) != term || commit_term == term,
                      "a leader changes the members before it has committed an entry of its term: "
                      "%s appends the change as entry %" PRIu64 " of term %" PRIu64 ", and its "
                      "last committed entry is %" PRIu64 " of term %" PRIu64,
                      n->name, change, term, commit, commit_term);
}

/* The term of the entry before the listed ones is known only if a snapshot ends with it. */
static uint64_t listed_term(const struct replica *r, uint64_t index)
{
    const struct replica_log_row *row = replica_log_row(&r->log, index);
    return row != NULL ? row->term : replica_seam_term_at(r, index);
}

/* Raft cannot produce a log whose terms fall, and a vote compares only the last entries of two
 * logs. The first turn judges the log that was loaded from the disk, and later ones what is new. */
void audit_paper_turn(struct audit_node *n)
{
    const struct replica *r = replica_of(n);
    if (!r->running || r->failure != ERR_OK) {
        return;
    }

    for (uint64_t i = max(n->paper.terms_judged + 1, r->log.first); i < r->log.next; i++) {
        audit_rule_safety(
            n->c, listed_term(r, i) >= listed_term(r, i - 1),
            "the terms in a log fall: "
            "%s %s entry %" PRIu64 " of term %" PRIu64 " after entry %" PRIu64 " of term %" PRIu64,
            n->name, n->paper.terms_judged == 0 ? "starts from a disk that has" : "has", i,
            listed_term(r, i), i - 1, listed_term(r, i - 1));
    }
    n->paper.terms_judged = r->log.next - 1;
}

void audit_paper_ordered(struct audit_node *n)
{
    const struct member *m = &n->node->member;
    const uint64_t tag = m->reads_n > 0 ? member_read_at(m, m->reads_n - 1)->tag : 0;
    struct audit_read *read = &n->paper.reads[tag % AUDIT_READS];
    if (tag != 0 && read->tag != tag) {
        *read = (struct audit_read){tag, n->audit->committed};
    }
}

/* REG-3 sees such a read only if the missing entries have changed the very value that it asks
 * for. */
void audit_paper_read(struct audit_node *n, uint64_t tag, uint64_t index)
{
    const struct audit_read *read = &n->paper.reads[tag % AUDIT_READS];
    audit_rule_always(n->c, read->tag != tag || index >= read->committed,
                      "a read may miss an entry that was committed before it began: "
                      "%s reads at entry %" PRIu64 ", and entry %" PRIu64 " was committed",
                      n->name, index, read->committed);
}
