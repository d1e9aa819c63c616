/* The audit of Raft's messages: the rules of the protocol that libraft keeps only with the help of
 * the replica (docs/reference/raft.md), and the events that tell of votes and followers. */
#include "cluster/sim/audit/audit_parts.h"

#include "cluster/sim/sim_raft.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/raft_only.h"
#include "node/replica/replica_members.h"
#include "node/replica/replica_seam.h"
#include "node/replica/replica_timers.h"

#include <stdlib.h>
#include <string.h>

static const struct replica *replica_of(const struct audit_node *n)
{
    return &n->node->member.replica;
}

static bool hears_leader(const struct audit_node *n)
{
    return n->raft.leader != 0 &&
           audit_node_now_ms(n) - n->raft.leader_ms < audit_node_election_ms(n);
}

/* The term of a message that only a leader sends; else 0. */
static uint64_t led_term(const struct raft_message *m)
{
    switch ((int)m->type) {
    case RAFT_APPEND_ENTRIES:
        return m->append_entries.term;
    case RAFT_INSTALL_SNAPSHOT:
        return m->install_snapshot.term;
    default:
        return 0;
    }
}

static const char *vote_word(bool pre_vote)
{
    return pre_vote ? "pre-vote" : "vote";
}

/* -- Messages that arrive. -- */

/* Whether a node that has lost its disk cannot be sure that the message is of a current leader. */
static bool is_ignored(const struct replica *r, const struct raft_message *m)
{
    return r->rejoin.deaf && (m->type != RAFT_APPEND_ENTRIES || r->rejoin.committed == 0 ||
                              m->append_entries.leader_commit < r->rejoin.committed);
}

/* Whether the message shows that a node that has lost its disk has stored the leader's log, as far
 * as the entry that was committed without it. */
static bool is_refilled(const struct replica *r, const struct raft_message *m)
{
    const uint64_t barrier = r->rejoin.committed;
    const struct raft_append_entries *a = &m->append_entries;
    if (m->type != RAFT_APPEND_ENTRIES || a->term < r->raft.current_term || barrier == 0) {
        return false;
    }

    const bool stored = r->raft.last_stored >= barrier && !r->raft.snapshot.installing;
    return stored && a->leader_commit >= barrier && a->prev_log_index >= barrier &&
           replica_seam_term_at(r, a->prev_log_index) == a->prev_log_term;
}

static void on_received(void *context, const struct raft_message *m)
{
    struct audit_node *n = context;
    struct audit_raft *s = &n->raft;
    const struct replica *r = replica_of(n);

    s->in = *m;
    s->term_before = r->raft.current_term;
    s->last_before = replica_last(r);
    s->open_change = r->raft.configuration_uncommitted_index;
    s->campaigned = r->raft.state == RAFT_CANDIDATE && r->raft.candidate_state.in_pre_vote;
    s->abstained = r->rejoin.abstains;
    s->refilled = is_refilled(r, m);
    audit_paper_received(n, m);

    if (m->type == RAFT_TIMEOUT_NOW) {
        s->may_ask_in = max(s->may_ask_in, (uint64_t)m->timeout_now.term + 1);
        s->leader_ms = audit_node_now_ms(n);
    } else if (led_term(m) >= s->term_before && !is_ignored(r, m)) {
        s->leader = m->server_id;
        s->leader_term = led_term(m);
        s->leader_ms = audit_node_now_ms(n);
        s->campaign_by_ms = 0;
    } else if (m->type == RAFT_REQUEST_VOTE) {
        s->had_leader = proc_id_some(replica_leader(r)) && hears_leader(n);
    } else if (m->type == RAFT_REQUEST_VOTE_RESULT && s->campaigned) {
        s->may_ask_in = s->term_before + 1;
    } else if (m->type == RAFT_APPEND_ENTRIES_RESULT && r->raft.state == RAFT_LEADER &&
               m->append_entries_result.term == s->term_before) {
        audit_followers_heard(n, m->server_id, m->append_entries_result.last_log_index,
                              m->append_entries_result.rejected != 0);
    }
}

static void judge_abstention(const struct audit_node *n, const struct raft *raft)
{
    const struct audit_raft *s = &n->raft;
    const bool votes = !replica_of(n)->rejoin.abstains;
    audit_rule_safety(n->c, !votes || s->refilled,
                      "a node that lost its disk votes before it has stored the log: "
                      "%s has stored entry %llu, and needs entry %" PRIu64 " (0 if no leader has "
                      "told it yet)",
                      n->name, raft->last_stored, replica_of(n)->rejoin.committed);
    audit_rule_always(n->c, votes || !s->refilled,
                      "a node that lost its disk abstains although it has stored the log: "
                      "%s has stored entry %llu, and needs only %" PRIu64,
                      n->name, raft->last_stored, replica_of(n)->rejoin.committed);
}

static void judge_handled(struct audit_node *n, const struct raft *raft)
{
    const struct audit_raft *s = &n->raft;
    const struct raft_message *m = &s->in;
    const struct audit_peer *f = &n->peers[m->server_id];
    const bool same_term = raft->current_term == s->term_before;

    audit_rule_safety(n->c, raft->commit_index >= s->committed,
                      "the commit index falls: "
                      "%s lowers it from %" PRIu64 " to %llu, after a message of %s",
                      n->name, s->committed, raft->commit_index, audit_node_name(n, m->server_id));
    if (m->type == RAFT_REQUEST_VOTE_RESULT && m->request_vote_result.pre_vote) {
        audit_rule_always(n->c, s->campaigned || same_term,
                          "a late pre-vote changes the term: "
                          "%s goes from term %" PRIu64 " to %llu on an answer of %s, although it "
                          "is not asking for pre-votes",
                          n->name, s->term_before, raft->current_term,
                          audit_node_name(n, m->server_id));
    } else if (m->type == RAFT_APPEND_ENTRIES_RESULT && m->append_entries_result.term == f->term &&
               f->term == s->term_before) {
        const bool lost =
            f->less_since_ms != 0 && f->heard_ms - f->less_since_ms >=
                                         REPLICA_LOST_LOG_ELECTIONS * audit_node_election_ms(n);
        audit_rule_always(n->c, same_term != lost,
                          "a leader is wrong about whether a follower has lost its log: "
                          "%s %s its term when %s, which had stored entry %" PRIu64 ", answers "
                          "with %llu",
                          n->name, same_term ? "keeps" : "ends", audit_node_name(n, m->server_id),
                          f->stored, m->append_entries_result.last_log_index);
    } else if (s->open_change != 0 && raft->configuration_uncommitted_index > s->open_change) {
        audit_rule_safety(n->c, raft->configuration_committed_index >= s->open_change,
                          "a second change of the members makes a follower forget the first: "
                          "%s had the first as entry %" PRIu64 ", and takes entry %llu for the "
                          "committed one",
                          n->name, s->open_change, raft->configuration_committed_index);
    }

    if (raft->state == RAFT_FOLLOWER && led_term(m) == raft->current_term &&
        m->type == RAFT_APPEND_ENTRIES && !replica_of(n)->rejoin.deaf) {
        audit_rule_always(n->c, raft->follower_state.current_leader.id == m->server_id,
                          "a follower does not recognise its leader: "
                          "%s follows %s, although it has just heard %s lead term %llu",
                          n->name, audit_node_name(n, raft->follower_state.current_leader.id),
                          audit_node_name(n, m->server_id), raft->current_term);

        uint64_t *followed = &n->audit->followed[n->c.proc.v];
        audit_rule_safety(n->c, !replica_of(n)->rejoin.abstains || raft->current_term >= *followed,
                          "a node that lost its disk follows a leader that it knew to be replaced: "
                          "%s follows %s in term %llu, and had followed the leader of term "
                          "%" PRIu64,
                          n->name, audit_node_name(n, m->server_id), raft->current_term, *followed);
        *followed = raft->current_term;
    }

    if (s->abstained && !raft->legacy.closing) {
        judge_abstention(n, raft);
    }
}

static void on_handled(void *context)
{
    struct audit_node *n = context;
    const struct replica *r = replica_of(n);
    if (r->failure == ERR_OK) {
        audit_paper_handled(n);
        judge_handled(n, &r->raft);
        audit_commit_judge(n);
    }

    n->raft.committed = r->raft.commit_index;
    if (r->raft.state == RAFT_LEADER && r->standing != RAFT_STATE_LEADER) {
        n->raft.elected_ms = audit_node_now_ms(n);
    }
    n->raft.in.type = 0;
}

static void on_truncated(void *context, uint64_t index)
{
    struct audit_node *n = context;
    const struct event *e = &n->last[EVENT_RAFT_TRUNCATED];
    n->paper.terms_judged = min(n->paper.terms_judged, index - 1);

    if (n->raft.in.type == RAFT_APPEND_ENTRIES && index <= n->raft.last_before) {
        audit_paper_truncated(n, index);
        audit_rule_always(n->c,
                          e->at.us == n->audit->shared->heap.now_us &&
                              (uint64_t)e->value == index &&
                              index + (uint64_t)e->value2 == n->raft.last_before + 1,
                          "overwritten entries are not logged: "
                          "%s drops the entries %" PRIu64 " to %" PRIu64 " without an event that "
                          "says so",
                          n->name, index, n->raft.last_before);
    }
}

/* libraft does not campaign while it writes. */
static bool is_writing(const struct replica *r)
{
    return r->raft.last_stored < replica_last(r) || r->raft.snapshot.installing;
}

/* The other voters campaign one after the other, a fraction of the timeout apart. */
static void on_disconnected(void *context, struct proc_id peer)
{
    struct audit_node *n = context;
    const struct replica *r = replica_of(n);
    if (r->raft.state != RAFT_FOLLOWER || !proc_id_eq(replica_leader(r), peer) ||
        replica_members_own(r) != MEMBERSHIP_VOTER || r->rejoin.abstains ||
        n->audit->topology->raft.no_fast_failover) {
        return;
    }

    n->raft.leader = 0;
    if (is_writing(r)) {
        return;
    }

    const uint64_t before = replica_members(r).voters & (proc_set_of(n->c.proc) - 1);
    const uint32_t rank = members_count(before & ~proc_set_of(peer));
    n->raft.campaign_by_ms =
        audit_node_now_ms(n) + rank * audit_node_election_ms(n) / REPLICA_STAGGER_DIVISOR + 2;
}

/* -- Messages that leave. -- */

static void read_entries(struct audit_node *n, struct proc_id to,
                         const struct raft_append_entries *m)
{
    const struct replica *r = replica_of(n);

    for (unsigned i = 0; i < m->n_entries; i++) {
        audit_rule_always(n->c, m->entries[i].batch == NULL,
                          "a sent entry shares memory that a snapshot may free: "
                          "%s sends %s entry %llu, which is part of a batch",
                          n->name, audit_node_name(n, to.v), m->prev_log_index + 1 + i);
        if (m->entries[i].type == RAFT_CHANGE) {
            audit_rule_always(n->c, i == 0,
                              "a change of the members is not first in its message: "
                              "%s sends %s the change in entry %llu, in a message that begins "
                              "with entry %llu",
                              n->name, audit_node_name(n, to.v), m->prev_log_index + 1 + i,
                              m->prev_log_index + 1);
            audit_rule_always(
                n->c,
                m->prev_log_index < m->leader_commit || proc_set_has(replica_members(r).voters, to),
                "a node without a vote gets a change before its commit: "
                "%s sends %s the change in entry %llu, and has committed only entry "
                "%llu",
                n->name, audit_node_name(n, to.v), m->prev_log_index + 1 + i, m->leader_commit);
        }
    }
}

static void read_result(struct audit_node *n, const struct raft_append_entries_result *m)
{
    const struct raft_message *in = &n->raft.in;
    const struct raft *raft = &replica_of(n)->raft;
    if (led_term(in) == 0) {
        return;
    }

    if (led_term(in) < n->raft.term_before) {
        audit_rule_always(n->c, m->last_log_index == 0,
                          "the refusal of an old term has an index: "
                          "%s, in term %" PRIu64 ", answers a message of %s from term %" PRIu64 " "
                          "with entry %llu",
                          n->name, n->raft.term_before, audit_node_name(n, in->server_id),
                          led_term(in), m->last_log_index);
    } else if (in->type == RAFT_APPEND_ENTRIES && !raft->snapshot.installing) {
        const uint64_t previous = in->append_entries.prev_log_index;
        const bool is_compacted =
            previous <= raft->trail.offset && previous < raft->trail.snapshot.index;
        audit_rule_always(n->c, m->rejected == 0 || !is_compacted,
                          "a follower denies an entry that its snapshot holds: "
                          "%s tells %s that it lacks entry %llu, and its snapshot ends with entry "
                          "%llu",
                          n->name, audit_node_name(n, in->server_id),
                          in->append_entries.prev_log_index, raft->trail.snapshot.index);
    }
}

static bool tells_of(const struct audit_ballot *logged, const struct raft_request_vote *m)
{
    return (uint64_t)logged->term == m->term && logged->pre_vote == m->pre_vote;
}

/* A node that forgot its vote in a crash could vote again in that term. A later term on the disk
 * prevents that too. */
static void judge_vote_stored(const struct audit_node *n, uint64_t term, struct proc_id candidate)
{
    const struct sim_disk_stats disk =
        sim_disk_stats(sim_proc_disk(n->audit->sim_procs[n->c.proc.v]));
    audit_rule_safety(n->c, disk.term > term || (disk.term == term && disk.vote == candidate.v),
                      "a vote is sent before it is on the disk: "
                      "%s votes for %s in term %" PRIu64 ", and its disk has a vote for %s in "
                      "term %" PRIu64,
                      n->name, audit_node_name(n, candidate.v), term, audit_node_name(n, disk.vote),
                      disk.term);
}

static void read_request(struct audit_node *n, struct proc_id to, const struct raft_request_vote *m)
{
    struct audit_raft *s = &n->raft;
    const struct audit_ballot *logged = &n->peers[to.v].asked;
    const uint64_t now = audit_node_now_ms(n);

    audit_rule_always(n->c, tells_of(logged, m) && (uint64_t)logged->value == m->last_log_index,
                      "a request for a vote is not logged: "
                      "%s asks %s for a %s in term %llu with entry %llu, and has logged a request "
                      "for a %s in term %" PRId64 " with entry %" PRId64,
                      n->name, audit_node_name(n, to.v), vote_word(m->pre_vote), m->term,
                      m->last_log_index, vote_word(logged->pre_vote), logged->term, logged->value);
    const bool needs_none =
        n->audit->topology->raft.no_pre_vote || (m->pre_vote && !m->disrupt_leader);
    audit_rule_always(n->c, needs_none || m->term <= s->may_ask_in,
                      "a candidate skips the pre-vote: "
                      "%s asks %s in term %llu, and may ask only up to term %" PRIu64,
                      n->name, audit_node_name(n, to.v), m->term, s->may_ask_in);
    if (!m->pre_vote) {
        judge_vote_stored(n, m->term, n->c.proc);
    }

    const bool hurried =
        n->ordered || m->disrupt_leader || audit_node_now(n).us < replica_of(n)->lost_until.us;
    if (m->pre_vote && now != s->quiet_ms && !hurried) {
        audit_rule_always(n->c, now + 1 >= s->quiet_ms + audit_node_election_ms(n),
                          "a node campaigns before its timeout: "
                          "%s asks %s after %" PRIu64 " ms of %" PRIu64,
                          n->name, audit_node_name(n, to.v), now - s->quiet_ms,
                          audit_node_election_ms(n));
    }
    s->quiet_ms = now;
    s->campaign_by_ms = 0;
}

static void read_vote(struct audit_node *n, struct proc_id to,
                      const struct raft_request_vote_result *m)
{
    const struct raft_request_vote *asked = &n->raft.in.request_vote;
    const struct audit_ballot *logged = &n->peers[to.v].answered;

    audit_rule_always(
        n->c, tells_of(logged, asked) && (logged->value == BALLOT_GRANTED) == m->vote_granted,
        "a vote is not logged: "
        "%s %s %s a %s in term %llu, and has logged \"%s\" for a %s in term %" PRId64,
        n->name, m->vote_granted ? "grants" : "refuses", audit_node_name(n, to.v),
        vote_word(asked->pre_vote), asked->term, ballot_meaning((enum ballot)logged->value),
        vote_word(logged->pre_vote), logged->term);
    audit_rule_always(n->c, !m->vote_granted || !n->raft.had_leader || asked->disrupt_leader,
                      "a node that hears its leader votes for another: "
                      "%s votes for %s, %" PRIu64 " ms after it heard %s",
                      n->name, audit_node_name(n, to.v), audit_node_now_ms(n) - n->raft.leader_ms,
                      audit_node_name(n, n->raft.leader));
    audit_rule_always(
        n->c, m->term >= n->raft.term_before && (!m->vote_granted || m->term == asked->term),
        "a vote has a wrong term: "
        "%s, which was in term %" PRIu64 ", answers a request of %s for term %llu "
        "with the term %llu",
        n->name, n->raft.term_before, audit_node_name(n, to.v), asked->term, m->term);
    if (m->vote_granted && !m->pre_vote) {
        judge_vote_stored(n, m->term, to);
    }
    if (m->vote_granted) {
        n->raft.campaign_by_ms = 0; /* it gives way */
    }
}

static void read_snapshot(struct audit_node *n, const struct raft_install_snapshot *m)
{
    const struct replica_log_row *row = replica_log_row(&replica_of(n)->log, m->last_index);
    audit_rule_safety(n->c,
                      registry_snapshot_check(m->data.base, m->data.len) == ERR_OK &&
                          m->last_term != 0 && (row == NULL || row->term == m->last_term),
                      "a snapshot is sent with wrong content or a wrong term: "
                      "%s sends one that ends with entry %llu of term %llu, and its log has the "
                      "term %" PRIu64 " there (0 if it has no such entry)",
                      n->name, m->last_index, m->last_term, row != NULL ? row->term : 0);
}

static void read_timeout_now(struct audit_node *n, struct proc_id to)
{
    const struct replica *r = replica_of(n);
    raft_index match = 0;
    if (raft_match_index(&r->raft, to.v, &match) == 0) {
        audit_rule_always(n->c, r->raft.leader_state.transferring == (match == replica_last(r)),
                          "a leader is wrong about whether its successor can take over: "
                          "%s tells %s to campaign, which has entry %llu of %" PRIu64 ", and %s "
                          "the handover as begun",
                          n->name, audit_node_name(n, to.v), match, replica_last(r),
                          r->raft.leader_state.transferring ? "counts" : "does not count");
    }
}

static void on_sent(void *context, const struct raft_message *m)
{
    struct audit_node *n = context;
    const struct proc_id to = {(uint16_t)m->server_id};

    /* The simulated network ignores the address, which is the process id. */
    unsigned address = 0;
    for (const char *digit = m->server_address; digit != NULL && *digit != '\0'; digit++) {
        address = 10 * address + (unsigned)(*digit - '0');
    }
    audit_rule_always(n->c, address == to.v && replica_of(n)->failure == ERR_OK,
                      "a Raft message has a wrong address, or leaves a failed node: "
                      "%s sends to %s, which has the address %u, at the address %u, and its own "
                      "state is '%s'",
                      n->name, audit_node_name(n, to.v), (unsigned)to.v, address,
                      err_text(replica_of(n)->failure));

    audit_paper_sent(n, m);
    switch (m->type) {
    case RAFT_APPEND_ENTRIES:
        read_entries(n, to, &m->append_entries);
        return;
    case RAFT_APPEND_ENTRIES_RESULT:
        read_result(n, &m->append_entries_result);
        return;
    case RAFT_REQUEST_VOTE:
        read_request(n, to, &m->request_vote);
        return;
    case RAFT_REQUEST_VOTE_RESULT:
        read_vote(n, to, &m->request_vote_result);
        return;
    case RAFT_INSTALL_SNAPSHOT:
        read_snapshot(n, &m->install_snapshot);
        return;
    case RAFT_TIMEOUT_NOW:
        read_timeout_now(n, to);
        return;
    }
    UNREACHABLE("libraft 0.22.1 has six messages");
}

void audit_raft_start(struct audit_node *n)
{
    const struct sim_raft_tap tap = {n,       on_received,  on_handled,
                                     on_sent, on_truncated, on_disconnected};
    sim_raft_tap(n->node->config.io, &tap);
    n->raft.quiet_ms = audit_node_now_ms(n);
}

/* -- Events. -- */

static bool is_true(const struct audit_node *n, enum ballot reason)
{
    const struct replica *r = replica_of(n);
    const struct raft_request_vote *asked = &n->raft.in.request_vote;
    const uint64_t voted = raft_voted_for(&r->raft);

    switch (reason) {
    case BALLOT_GRANTED:
        return !n->node->spare && !r->rejoin.abstains;
    case BALLOT_LEADS:
        return r->raft.state == RAFT_LEADER;
    case BALLOT_HEARS_LEADER:
        return hears_leader(n);
    case BALLOT_LATER_TERM:
        return asked->term < replica_term(r);
    case BALLOT_INSTALLING:
        return r->raft.snapshot.installing;
    case BALLOT_NOT_VOTING:
        return replica_members_own(r) == MEMBERSHIP_SPARE || r->rejoin.abstains;
    case BALLOT_VOTED_SELF:
        return !asked->pre_vote && voted == n->c.proc.v;
    case BALLOT_VOTED_OTHER:
        return !asked->pre_vote && voted != 0 && voted != asked->candidate_id;
    case BALLOT_LOG_NEWER:
        return asked->last_log_term < replica_seam_last_term(r);
    case BALLOT_LOG_LONGER:
        return asked->last_log_index < replica_last(r);
    case BALLOT_COUNT:
        break;
    }
    return false;
}

static void note_ballot(struct audit_node *n, struct audit_ballot *last, const struct event *e)
{
    const struct audit_ballot is = {e->value2, e->value, e->at.us, e->text[0] == 'p'};
    const bool repeats = is.term == last->term && is.value == last->value &&
                         is.pre_vote == last->pre_vote && !replica_timers_held(replica_of(n)) &&
                         !raft_only(n->audit->topology);

    /* One timeout less than the node waits, because its clock may run fast. */
    const int64_t pause_us =
        (REPLICA_REPEAT_ELECTIONS - 1) * n->audit->topology->timers.raft_election.us;
    audit_rule_always(n->c, !repeats || is.at_us - last->at_us > pause_us,
                      "a repeated vote or request is logged again: "
                      "%s logs the same %s for %s in term %" PRId64 " after only %" PRId64 " ms",
                      n->name, event_word(e->kind), audit_node_name(n, e->peer.v), is.term,
                      (is.at_us - last->at_us) / 1000);
    *last = is;
}

void audit_raft_traced(struct audit_node *n, const struct event *e)
{
    if (e->kind == EVENT_RAFT_ASK) {
        note_ballot(n, &n->peers[e->peer.v].asked, e);

        /* The request may wait for the disk, and leave when its sender has become a spare. */
        audit_rule_always(n->c, !n->peers[e->peer.v].asked.pre_vote || !n->node->spare,
                          "a spare campaigns: "
                          "%s is no member, and asks %s for a pre-vote in term %" PRId64,
                          n->name, audit_node_name(n, e->peer.v), e->value2);
    } else if (e->kind == EVENT_RAFT_VOTE) {
        const enum ballot reason = (enum ballot)e->value;
        note_ballot(n, &n->peers[e->peer.v].answered, e);
        audit_rule_always(
            n->c, is_true(n, reason) && strstr(e->text, ballot_meaning(reason)) != NULL,
            "the logged reason for a vote is wrong: "
            "%s tells %s \"%s\" in term %" PRId64 "; it is a %s, its log ends with "
            "entry %" PRIu64 " of term %" PRIu64 ", and that of the candidate with "
            "entry %llu of term %llu",
            n->name, audit_node_name(n, e->peer.v), ballot_meaning(reason), e->value2,
            membership_text(replica_members_own(replica_of(n))), replica_last(replica_of(n)),
            replica_seam_last_term(replica_of(n)), n->raft.in.request_vote.last_log_index,
            n->raft.in.request_vote.last_log_term);
    } else if (e->kind == EVENT_RAFT_CAUGHT_UP || e->kind == EVENT_RAFT_PROGRESS ||
               e->kind == EVENT_RAFT_FOLLOWER) {
        audit_followers_traced(n, e);
    }
}

/* -- State. -- */

void audit_raft_turn(struct audit_node *n, struct instant now)
{
    const struct raft *raft = &replica_of(n)->raft;
    struct audit_raft *s = &n->raft;

    if (raft->state == RAFT_FOLLOWER && raft->follower_state.current_leader.id != 0) {
        audit_rule_always(n->c,
                          raft->follower_state.current_leader.id == s->leader &&
                              raft->current_term == s->leader_term,
                          "a follower keeps a leader that it has lost, or one of an earlier term: "
                          "%s follows %s in term %llu, and last heard %s in term %" PRIu64,
                          n->name, audit_node_name(n, raft->follower_state.current_leader.id),
                          raft->current_term, audit_node_name(n, s->leader), s->leader_term);
    }
    if (s->campaign_by_ms == 0) {
        return;
    }

    if (raft->current_term != s->leader_term || is_writing(replica_of(n)) ||
        n->member.awake_since.us == now.us || n->node->spare) {
        s->campaign_by_ms = 0;
        return;
    }
    audit_rule_always(n->c, (uint64_t)now.us / 1000 <= s->campaign_by_ms,
                      "a voter that has lost its leader misses its turn to campaign: "
                      "%s is %" PRIu64 " ms late, after the leader of term %" PRIu64 " has gone",
                      n->name, (uint64_t)now.us / 1000 - s->campaign_by_ms, s->leader_term);
}

void audit_raft_look(struct audit_node *n)
{
    const struct replica *r = replica_of(n);
    const struct raft *raft = &r->raft;
    const struct topology *t = n->audit->topology;

    audit_rule_always(n->c,
                      raft->election_timeout == audit_node_election_ms(n) &&
                          raft->heartbeat_timeout == duration_to_ms(t->timers.raft_heartbeat),
                      "libraft does not run on the site's timers: "
                      "%s has an election timeout of %u ms and a heartbeat of %u ms, instead of "
                      "%" PRIu64 " and %" PRId64,
                      n->name, raft->election_timeout, raft->heartbeat_timeout,
                      audit_node_election_ms(n), duration_to_ms(t->timers.raft_heartbeat));
    audit_rule_always(n->c,
                      raft->install_snapshot_timeout ==
                              REPLICA_INSTALL_ELECTIONS * raft->election_timeout &&
                          raft->max_catch_up_round_duration ==
                              REPLICA_CATCH_UP_ELECTIONS * raft->election_timeout,
                      "libraft waits for a follower for a wrong time: "
                      "%s allows %u ms for a snapshot and %u ms for a round of catching up, "
                      "instead of %u and %u",
                      n->name, raft->install_snapshot_timeout, raft->max_catch_up_round_duration,
                      REPLICA_INSTALL_ELECTIONS * raft->election_timeout,
                      REPLICA_CATCH_UP_ELECTIONS * raft->election_timeout);
    audit_rule_always(
        n->c,
        raft->legacy.snapshot_threshold <= r->snapshot_every &&
            raft->legacy.snapshot_trailing <= max(r->snapshot_every, t->raft.snapshot_keeps) &&
            raft->capacity_threshold > 0,
        "libraft may fill the disk: "
        "%s has a snapshot threshold of %u (at most %u), a trail of %u (at most "
        "%u), and a reserve of %u KiB (not 0)",
        n->name, raft->legacy.snapshot_threshold, r->snapshot_every, raft->legacy.snapshot_trailing,
        max(r->snapshot_every, t->raft.snapshot_keeps), (unsigned)raft->capacity_threshold);
    audit_rule_always(n->c,
                      raft->configuration_uncommitted_index == 0 ||
                          raft->configuration_uncommitted_index > replica_applied(r),
                      "an applied change of the members counts as open: "
                      "%s takes entry %llu for uncommitted, and has applied entry %" PRIu64,
                      n->name, raft->configuration_uncommitted_index, replica_applied(r));

    audit_rule_always(n->c, strtoul(raft->address, NULL, 10) == raft->id,
                      "a node has the address of another: "
                      "%s has the id %llu, and the address %s",
                      n->name, raft->id, raft->address);

    if (raft->state == RAFT_LEADER) {
        audit_rule_always(n->c, r->led_since == n->raft.elected_ms || n->raft.elected_ms == 0,
                          "a leader is wrong about the time of its election: "
                          "%s won term %llu at %" PRIu64 " ms by its clock, and believes that it "
                          "was at %" PRIu64 " ms",
                          n->name, raft->current_term, n->raft.elected_ms, r->led_since);
        audit_followers_look(n, r);
    }
}
