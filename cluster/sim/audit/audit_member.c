/* The audit of LINK_MEMBER: batches, reads, leases and deaths. A retry or a timeout would hide most
 * mistakes here, so each message must have its effect at once, and a turn leaves no work undone. */
#include "cluster/sim/audit/audit_parts.h"

#include "node/base/minmax.h"
#include "node/base/plural.h"
#include "node/base/proc_set.h"
#include "node/replica/member_queue.h"
#include "node/replica/member_read.h"
#include "node/replica/replica_members.h"

#include <stdio.h>
#include <string.h>

static const struct topology_timers *timers_of(const struct audit_node *n)
{
    return &n->audit->topology->timers;
}

static const struct member_item *item_at(const struct member *m, uint64_t position)
{
    return &m->queue[position % MEMBER_QUEUE_MAX];
}

static bool is_ignored(const struct member *m, struct proc_id peer)
{
    return m->serving && members_of(replica_members(&m->replica), peer) == MEMBERSHIP_SPARE;
}

static bool is_new_leader(const struct member *m)
{
    return !m->serving && replica_state(&m->replica) == RAFT_STATE_LEADER;
}

/* A request that has waited for the leader's first commit counts from that commit. */
static void note_serving(struct audit_node *n)
{
    for (uint32_t v = 1; v <= n->audit->topology->procs_n; v++) {
        struct audit_peer *p = &n->peers[v];
        if (!p->read_in_own_term) {
            p->read_in_own_term = true;
            p->read_commit = replica_committed(&n->node->member.replica);
        }
    }
}

void audit_member_traced(struct audit_node *n, const struct event *e)
{
    struct audit_member *s = &n->member;
    const bool of_link = e->kind == EVENT_LINK_UP || e->kind == EVENT_LINK_DOWN;

    if (of_link && strcmp(e->text, msg_link_name(LINK_MEMBER)) == 0) {
        n->peers[e->peer.v].up = e->kind == EVENT_LINK_UP;
        n->peers[e->peer.v].read_seq = n->peers[e->peer.v].read_newest = 0;
        s->batch = 0;
    } else if (e->kind == EVENT_RAFT_SERVING) {
        note_serving(n);
    } else if (e->kind == EVENT_CONFIG_WRITTEN) {
        s->writes++;
    } else if (e->kind == EVENT_LOOP_LATE) {
        s->awake_since = audit_node_now(n);
        s->slept.us = e->value;
    }
}

/* -- Messages that leave. -- */

static void read_batch(struct audit_node *n, const struct msg_propose *batch)
{
    struct audit_member *s = &n->member;
    const struct instant now = n->node->now;
    const uint64_t term = replica_term(&n->node->member.replica);

    audit_rule_always(n->c,
                      batch->seq > s->batch || term != s->term ||
                          now.us - s->batch_at.us >= timers_of(n)->raft_election.us,
                      "a batch is sent again without a cause: "
                      "%s repeats batch %" PRIu64 " after %" PRId64 " ms, in the same term "
                      "%" PRIu64 " and without a refusal",
                      n->name, batch->seq, (now.us - s->batch_at.us) / 1000, term);
    s->batch = batch->seq;
    s->term = term;
    s->batch_at = now;
}

static void read_grant(struct audit_node *n, struct proc_id to, const struct msg_lease_granted *g)
{
    const struct member *m = &n->node->member;
    const bool may = n->node->now.us < m->lease_until.us && !m->peers[to.v - 1].down_proposed;
    audit_rule_safety(n->c, n->member.owed == MSG_LEASE_GRANTED && (g->granted_ms > 0) == may,
                      "a lease is granted or withheld wrongly: "
                      "%s gives %s %u ms%s, and its own lease has %" PRId64 " ms left",
                      n->name, audit_node_name(n, to.v), g->granted_ms,
                      n->member.owed == MSG_LEASE_GRANTED ? "" : " unasked",
                      (m->lease_until.us - n->node->now.us) / 1000);
}

/* The three conditions of ReadIndex, from the messages that came and went. */
static void judge_round(struct audit_node *n, const struct audit_peer *reader, uint64_t index)
{
    const struct replica *r = &n->node->member.replica;
    const struct members members = replica_members(r);
    uint64_t confirmed = proc_set_of(n->c.proc);
    PROC_SET_EACH (voter, members.voters) {
        if (n->peers[voter.v].round > reader->read_round) {
            confirmed |= proc_set_of(voter);
        }
    }

    char names[MEMBERS_NAMES_LEN];
    audit_rule_safety(n->c, reader->read_in_own_term,
                      "a leader gives a read index before it has committed an entry of its term: "
                      "%s gives the index %" PRIu64 " in term %" PRIu64,
                      n->name, index, replica_term(r));
    audit_rule_safety(n->c, index >= reader->read_commit,
                      "a read index is below the commit index: "
                      "%s gives the index %" PRIu64 ", and had committed entry %" PRIu64 " when "
                      "the request came",
                      n->name, index, reader->read_commit);
    audit_rule_safety(n->c, members_majority(members, confirmed),
                      "a read is confirmed without a majority for a later round: "
                      "%s gives the index %" PRIu64 ", although only %s confirmed a round after "
                      "round %" PRIu64,
                      n->name, index, members_names(n->audit->topology, confirmed, names),
                      reader->read_round);
}

static void read_round_answer(struct audit_node *n, struct proc_id to,
                              const struct msg_read_round_answer *a)
{
    const struct replica *r = &n->node->member.replica;
    audit_rule_safety(n->c, !r->rejoin.abstains,
                      "a node that abstains confirms a round: "
                      "%s confirms round %" PRIu64 " of %s",
                      n->name, a->round, audit_node_name(n, to.v));
    audit_rule_safety(n->c, a->term == replica_term(r) && to.v == n->raft.leader,
                      "a node confirms a leader that it does not follow: "
                      "%s confirms %s for term %" PRIu64 ", and follows %s in term %" PRIu64,
                      n->name, audit_node_name(n, to.v), a->term,
                      audit_node_name(n, n->raft.leader), replica_term(r));
}

static void read_index_request(struct audit_node *n, struct proc_id to,
                               const struct msg_read_index *request)
{
    const struct member *m = &n->node->member;
    struct audit_member *s = &n->member;

    audit_rule_always(n->c,
                      (m->reads_n > 0 && member_read_at(m, m->reads_n - 1)->index == 0) ||
                          m->replica.rejoin.deaf,
                      "an index is asked for, and no read needs it: "
                      "%s sends %s request %" PRIu64 " for a read index, and none of its "
                      "reads lacks one",
                      n->name, audit_node_name(n, to.v), request->seq);
    audit_rule_when(
        n->c, AUDIT_UNHURT,
        !s->reading || s->read_term != replica_term(&m->replica) ||
            (request->by_round && member_read_at(m, m->reads_n - 1)->seq == request->seq),
        "an index is asked for twice: "
        "%s sends %s request %" PRIu64 " for a read index, while an earlier one "
        "of term %" PRIu64 " is still open",
        n->name, audit_node_name(n, to.v), request->seq, s->read_term);

    s->reading = true;
    s->read_term = replica_term(&m->replica);
}

static void read_index_answer(struct audit_node *n, struct proc_id to,
                              const struct msg_read_index_answer *m)
{
    struct audit_peer *p = &n->peers[to.v];
    audit_rule_always(n->c, m->seq != 0 && p->read_seq != 0,
                      "a read is answered twice, or was never asked for: "
                      "%s answers request %" PRIu64 " of %s for a read index, which is not open",
                      n->name, m->seq, audit_node_name(n, to.v));
    if (m->seq != p->read_seq) {
        return;
    }

    p->read_seq = 0;
    if (m->reason == REASON_NONE && p->read_by_round) {
        judge_round(n, p, m->index);
    } else if (m->reason == REASON_NONE) {
        audit_rule_safety(n->c, m->index > p->read_after,
                          "a read is confirmed by an entry from before it: "
                          "%s gives %s the index %" PRIu64 ", and its log ended with entry "
                          "%" PRIu64 " when the request came",
                          n->name, audit_node_name(n, to.v), m->index, p->read_after);
    }
}

void audit_member_sent(struct audit_node *n, struct proc_id to, const struct msg *msg)
{
    const struct member *m = &n->node->member;
    struct audit_member *s = &n->member;

    switch ((int)msg->kind) {
    case MSG_PROPOSE:
        read_batch(n, &msg->propose);
        break;
    case MSG_PROPOSED:
        s->answered = msg->proposed.index;
        audit_rule_always(n->c, proc_id_eq(msg->proposed.origin, to),
                          "a batch is answered to a stranger: "
                          "%s answers batch %" PRIu64 " of %s to %s",
                          n->name, msg->proposed.seq, audit_node_name(n, msg->proposed.origin.v),
                          audit_node_name(n, to.v));
        break;
    case MSG_NOT_LEADER:
        audit_rule_always(n->c, !replica_serving(&m->replica),
                          "a leader denies that it leads: "
                          "%s leads term %" PRIu64 ", and refuses batch %" PRIu64 " of %s",
                          n->name, replica_term(&m->replica), msg->not_leader.seq,
                          audit_node_name(n, to.v));
        break;
    case MSG_LEASE_RENEW:
        s->renew_seq = msg->lease_renew.seq;
        s->renewed = n->node->now;
        break;
    case MSG_LEASE_GRANTED:
        read_grant(n, to, &msg->lease_granted);
        break;
    case MSG_READ_INDEX:
        read_index_request(n, to, &msg->read_index);
        break;
    case MSG_READ_ROUND:
        s->round = msg->read_round.round;
        break;
    case MSG_READ_ROUND_ANSWER:
        read_round_answer(n, to, &msg->read_round_answer);
        break;
    case MSG_READ_INDEX_ANSWER:
        read_index_answer(n, to, &msg->read_index_answer);
        break;
    case MSG_DISMISSED:
        audit_rule_always(n->c, is_ignored(m, to) && msg->dismissed.index > 1,
                          "a member is dismissed: "
                          "%s, as %s, tells the %s %s that entry %" PRIu64 " has removed it",
                          n->name, m->serving ? "a serving leader" : "no serving leader",
                          membership_text(members_of(replica_members(&m->replica), to)),
                          audit_node_name(n, to.v), msg->dismissed.index);
        n->peers[to.v].dismissed = n->node->now;
        break;
    default:
        return;
    }

    audit_rule_always(n->c, !proc_id_eq(to, n->c.proc),
                      "a member sends to itself: "
                      "%s addresses the message %s to itself",
                      n->name, msg_name(msg->kind));
    if (msg->kind == s->owed) {
        s->owed = MSG_NONE;
    }
}

/* -- Messages that arrive. -- */

static enum msg_kind answer_to(const struct member *m, const struct msg *msg)
{
    if (msg->kind == MSG_LEASE_RENEW && m->serving) {
        return MSG_LEASE_GRANTED;
    }
    if (msg->kind == MSG_READ_INDEX && !m->serving && !is_new_leader(m)) {
        return MSG_READ_INDEX_ANSWER;
    }
    if (msg->kind != MSG_PROPOSE) {
        return MSG_NONE;
    }
    if (replica_state(&m->replica) != RAFT_STATE_LEADER) {
        return MSG_NOT_LEADER;
    }

    const struct registry_batch *last = &m->config.registry->batches[msg->propose.origin.v - 1];
    const bool applied = last->seq == msg->propose.seq &&
                         incarnation_eq(last->incarnation, msg->propose.incarnation);
    return applied ? MSG_PROPOSED : MSG_NONE;
}

static void note_read(const struct audit_node *n, struct audit_peer *p,
                      const struct msg_read_index *request)
{
    const struct replica *r = &n->node->member.replica;
    p->read_seq = p->read_newest = request->seq;
    p->read_by_round = request->by_round;

    /* A copy of a request may come in the next session. An entry after the original confirms it. */
    if (request->seq != p->read_after_seq) {
        p->read_after_seq = request->seq;
        p->read_after = replica_last(r);
    }

    p->read_commit = replica_committed(r);
    p->read_round = n->member.round;
    p->read_in_own_term = (uint64_t)n->last[EVENT_RAFT_SERVING].value2 == replica_term(r);
}

void audit_member_received(struct audit_node *n, const struct audit_input *in)
{
    const struct member *m = &n->node->member;
    struct audit_member *s = &n->member;
    struct audit_peer *p = &n->peers[in->from.v];
    s->ignores = is_ignored(m, in->from);
    if (s->ignores) {
        return;
    }

    p->heard = n->audit->procs[in->at.v].now;
    s->owed = answer_to(m, in->msg);
    s->lease_before = m->lease_until;
    s->proven_before = m->peers[in->from.v - 1].proven;
    s->dropped = m->dropped;

    if (in->msg->kind == MSG_READ_INDEX && in->msg->read_index.seq <= p->read_newest) {
        s->owed = MSG_NONE; /* sim_traps has made it late, or repeated it */
    } else if (in->msg->kind == MSG_READ_INDEX) {
        note_read(n, p, &in->msg->read_index);
    } else if (in->msg->kind == MSG_READ_ROUND_ANSWER &&
               in->msg->read_round_answer.term == replica_term(&m->replica)) {
        p->round = max(p->round, in->msg->read_round_answer.round);
    } else if (in->msg->kind == MSG_READ_INDEX_ANSWER) {
        s->reading = false;
    } else if (in->msg->kind == MSG_NOT_LEADER) {
        s->batch = 0;
    }
}

static void judge_grant(struct audit_node *n, const struct msg_lease_granted *g)
{
    const struct member *m = &n->node->member;
    const struct audit_member *s = &n->member;
    if (m->serving || g->seq != s->renew_seq) {
        return;
    }

    const int64_t until_us =
        g->term >= m->lease_term ? s->renewed.us + 1000 * (int64_t)g->granted_ms : 0;
    audit_rule_safety(n->c, m->lease_until.us == max(s->lease_before.us, until_us),
                      "a lease does not run from its request: "
                      "%s lets a grant of %u ms end at %" PRId64 " us instead of %" PRId64 " us",
                      n->name, g->granted_ms, m->lease_until.us, max(s->lease_before.us, until_us));
}

static void judge_dismissal(struct audit_node *n, struct proc_id by, uint64_t index)
{
    const struct raft *raft = &n->node->member.replica.raft;
    const uint64_t known =
        max(raft->configuration_committed_index, raft->configuration_uncommitted_index);
    const int64_t silent_us = n->node->now.us - 1000 * (int64_t)n->raft.leader_ms;

    if (raft->state != RAFT_LEADER && index > known &&
        (silent_us > timers_of(n)->raft_election.us ||
         proc_id_eq(by, replica_leader(&n->node->member.replica)))) {
        audit_rule_always(
            n->c, n->node->spare && !proc_id_some(replica_leader(&n->node->member.replica)),
            "a dismissed node stays a member: "
            "%s has heard from %s that entry %" PRIu64 " removes it, and is %s that "
            "follows %s",
            n->name, audit_node_name(n, by.v), index, n->node->spare ? "a spare" : "a member",
            audit_node_name(n, replica_leader(&n->node->member.replica).v));
    }
}

void audit_member_handled(struct audit_node *n, const struct audit_input *in)
{
    const struct member *m = &n->node->member;
    const struct member_peer *p = &m->peers[in->from.v - 1];
    const struct msg *msg = in->msg;
    if (n->member.ignores) {
        return;
    }

    audit_rule_always(n->c,
                      n->member.owed == MSG_NONE &&
                          (m->dropped == n->member.dropped || msg->kind == MSG_LEASE_GRANTED),
                      "a member drops a message, or does not answer it: "
                      "%s %s the message %s of %s",
                      n->name, n->member.owed == MSG_NONE ? "drops" : "does not answer",
                      msg_name(msg->kind), audit_node_name(n, in->from.v));

    if (msg->kind == MSG_LEASE_GRANTED) {
        judge_grant(n, &msg->lease_granted);
    } else if (msg->kind == MSG_LEASE_RENEW) {
        const int64_t known_us =
            max(n->member.proven_before.us, (int64_t)msg->lease_renew.stamp_us);
        audit_rule_safety(n->c, p->proven.us <= known_us,
                          "a leader's lease counts from a time that no renewal proves: "
                          "%s counts from %" PRId64 " us after the stamp that %s has sent back",
                          n->name, p->proven.us - known_us, audit_node_name(n, in->from.v));
    } else if (msg->kind == MSG_DISMISSED) {
        judge_dismissal(n, in->from, msg->dismissed.index);
    } else if (msg->kind == MSG_NOT_LEADER && msg->not_leader.seq == m->seq) {
        audit_rule_always(n->c, !proc_id_eq(m->sent_to, in->from) || n->member.batch != 0,
                          "a refused batch is not sent again: "
                          "%s still waits for %s, which has refused batch %" PRIu64 " because it "
                          "does not lead",
                          n->name, audit_node_name(n, in->from.v), m->seq);
    } else if (msg->kind == MSG_PROPOSED && msg->proposed.results[0].reason != REASON_STALE_LINK &&
               incarnation_eq(msg->proposed.incarnation, m->config.incarnation)) {
        audit_rule_always(n->c, m->answered == m->sent || m->seq != msg->proposed.seq,
                          "a batch stays in flight after its answer: "
                          "%s still waits for batch %" PRIu64 ", which %s has answered with entry "
                          "%" PRIu64,
                          n->name, m->seq, audit_node_name(n, in->from.v), msg->proposed.index);
    } else if (msg->kind == MSG_PROPOSE && m->serving && answer_to(m, msg) == MSG_NONE) {
        audit_rule_always(
            n->c, p->waits.commands_n > 0 || m->replica.next_len > 0 || m->replica.flight_n > 0,
            "the leader drops a batch: "
            "%s neither appends nor keeps batch %" PRIu64 " of %s",
            n->name, msg->propose.seq, audit_node_name(n, in->from.v));
    }
}

/* -- The end of a turn. -- */

struct due {
    char text[32];
};

static struct due due(struct instant at, struct instant now)
{
    struct due words = {"never"};
    if (at.us != INSTANT_NEVER.us) {
        snprintf(words.text, sizeof words.text, "in %" PRId64 " ms", (at.us - now.us) / 1000);
    }
    return words;
}

static bool reaches(const struct audit_node *n, struct proc_id leader)
{
    return proc_id_eq(leader, n->c.proc) || n->peers[leader.v].up;
}

static bool is_overdue(const struct audit_node *n, struct instant since, struct instant now,
                       struct duration limit)
{
    return now.us - since.us > limit.us + timers_of(n)->lease_renew.us + 1000;
}

/* A pause of the leader is no silence of the others, apart from a few periods of renewal. */
static void judge_death(struct audit_node *n, struct proc_id dead, struct instant now)
{
    const struct audit_member *s = &n->member;
    const int64_t since_us = max(n->peers[dead.v].heard.us, n->node->member.served_since.us);
    int64_t silent_us = now.us - since_us;
    if (since_us < s->awake_since.us) {
        silent_us -= max(s->slept.us - 3 * timers_of(n)->lease_renew.us, 0);
    }

    audit_rule_safety(n->c, silent_us >= timers_of(n)->node_down_after.us,
                      "a node is declared dead too early: "
                      "%s declares %s dead after a silence of %" PRId64 " ms instead of %" PRId64,
                      n->name, audit_node_name(n, dead.v), silent_us / 1000,
                      timers_of(n)->node_down_after.us / 1000);
}

static void judge_flight(struct audit_node *n, struct instant now)
{
    const struct member *m = &n->node->member;
    const struct proc_id leader = replica_leader(&m->replica);

    audit_rule_always(n->c, !proc_id_some(m->sent_to) || reaches(n, m->sent_to),
                      "a batch waits for an answer over a lost link: "
                      "%s has sent batch %" PRIu64 " to %s, and the link has closed since",
                      n->name, m->seq, audit_node_name(n, m->sent_to.v));
    if (!reaches(n, leader)) {
        return;
    }

    const bool sent = proc_id_eq(m->sent_to, leader);
    const struct duration wait =
        sent ? timers_of(n)->raft_election : duration_ms(MEMBER_NOT_LEADER_WAIT_MS);
    audit_rule_always(
        n->c, member_deadline(m).us <= m->retry_at.us && m->retry_at.us - now.us <= wait.us,
        "a batch is not sent to the leader, or has no timer: "
        "%s follows %s, has sent batch %" PRIu64 " to %s, retries %s (at most "
        "%" PRId64 " ms), and wakes %s",
        n->name, audit_node_name(n, leader.v), m->seq, audit_node_name(n, m->sent_to.v),
        due(m->retry_at, now).text, wait.us / 1000, due(member_deadline(m), now).text);
    audit_rule_always(n->c,
                      !sent || m->tail - m->sent < m->batch_max ||
                          m->sent - m->answered > (uint64_t)(m->batches_max - 1) * m->batch_max,
                      "a full batch waits: "
                      "%s holds %" PRIu64 " commands back from %s, and has only %" PRIu64 " in "
                      "flight",
                      n->name, m->tail - m->sent, audit_node_name(n, leader.v),
                      m->sent - m->answered);
}

static void judge_commands(struct audit_node *n, struct instant now)
{
    const struct member *m = &n->node->member;
    const struct member_item *newest = item_at(m, m->tail - 1);

    audit_rule_safety(n->c, m->head <= m->answered && m->answered <= m->sent && m->sent <= m->tail,
                      "the member's queue is out of order: "
                      "%s has delivered its commands up to position %" PRIu64 ", has answers up "
                      "to %" PRIu64 ", has sent up to %" PRIu64 ", and has queued up to %" PRIu64,
                      n->name, m->head, m->answered, m->sent, m->tail);
    audit_rule_always(n->c, m->answered < m->sent || m->sent == m->tail,
                      "a command is in no batch: "
                      "%s has no batch in flight, and has not sent its command %s",
                      n->name, command_text((enum command)newest->command.kind));
    audit_rule_always(n->c, !is_overdue(n, item_at(m, m->head)->since, now, m->patience),
                      "a command is never given up: "
                      "%s has kept its command %s for %" PRId64 " ms, and should give up after "
                      "%" PRId64,
                      n->name, command_text((enum command)item_at(m, m->head)->command.kind),
                      (now.us - item_at(m, m->head)->since.us) / 1000, m->patience.us / 1000);
    audit_rule_always(
        n->c, m->head == m->answered || item_at(m, m->head)->index > replica_applied(&m->replica),
        "a result is held back: "
        "%s has applied entry %" PRIu64 ", and has not delivered the result of "
        "entry %" PRIu64,
        n->name, replica_applied(&m->replica), item_at(m, m->head)->index);
    if (newest->command.kind == COMMAND_NODE_DOWN && newest->since.us == now.us &&
        n->member.turn.us != now.us) {
        if (proc_id_eq(newest->command.node, n->c.proc)) {
            audit_rule_always(n->c, m->standing.stranded,
                              "a node withdraws without a cause: "
                              "%s declares itself down, although it has lacked its lease for only "
                              "%" PRId64 " ms",
                              n->name, m->standing.lacked.us / 1000);
        } else {
            judge_death(n, newest->command.node, now);
        }
    }
    if (m->answered != m->sent) {
        judge_flight(n, now);
    }
}

static void judge_reads(struct audit_node *n, struct instant now)
{
    const struct member *m = &n->node->member;
    const struct member_read_item *oldest = member_read_at(m, 0);

    audit_rule_always(n->c,
                      !is_overdue(n, oldest->since, now, m->give_up) &&
                          (oldest->index == 0 || oldest->index > replica_applied(&m->replica)),
                      "the result of a read is held back: "
                      "%s has kept a read for %" PRId64 " ms (at most %" PRId64 "), its index is "
                      "%" PRIu64 " (0 if unknown), and entry %" PRIu64 " is applied",
                      n->name, (now.us - oldest->since.us) / 1000, m->give_up.us / 1000,
                      oldest->index, replica_applied(&m->replica));
    if (member_read_at(m, m->reads_n - 1)->index == 0 && reaches(n, replica_leader(&m->replica))) {
        audit_rule_always(n->c,
                          m->read_asked && m->read_term == replica_term(&m->replica) &&
                              member_deadline(m).us <= m->read_retry_at.us,
                          "a read is not sent to the leader, or has no timer: "
                          "%s follows %s in term %" PRIu64 ", has %s request of term %" PRIu64 ", "
                          "retries %s, and wakes %s",
                          n->name, audit_node_name(n, replica_leader(&m->replica).v),
                          replica_term(&m->replica), m->read_asked ? "an open" : "no open",
                          m->read_term, due(m->read_retry_at, now).text,
                          due(member_deadline(m), now).text);
    }
}

static void judge_leading(struct audit_node *n)
{
    const struct replica *r = &n->node->member.replica;
    const uint64_t applied = r->raft.last_applied;
    const raft_index oldest =
        r->flight_n > 0 ? r->flight[r->flight_first].request.index : UINT64_MAX;
    audit_rule_always(n->c, applied < oldest && (!r->barrier_busy || applied < r->barrier.index),
                      "the leader waits for an entry that is applied: "
                      "%s has applied entry %" PRIu64 ", and still waits for entry %llu",
                      n->name, applied, applied >= oldest ? oldest : r->barrier.index);
    if (n->audit->rules.calm >= AUDIT_HEALED && r->raft.leader_state.transferee == 0) {
        audit_rule_always(
            n->c, (r->next_len == 0 || r->flight_n > 0) && (!r->confirm_wanted || r->barrier_busy),
            "the leader holds an entry back: "
            "%s could append %s after entry %" PRIu64 ", and does not",
            n->name, r->next_len > 0 && r->flight_n == 0 ? "commands" : "a barrier",
            replica_last(r));
    }
}

void audit_member_turn(struct audit_node *n, struct instant now)
{
    const struct member *m = &n->node->member;
    struct audit_member *s = &n->member;

    audit_rule_safety(n->c, s->changes == 0 && m->reads_n + s->reads >= s->pending_reads,
                      "the roles are not told of a change or a read: "
                      "%s has not told them of %u %s; it had %u %s pending, has ended %u, and "
                      "keeps %u",
                      n->name, s->changes, plural_of(s->changes, "change", "changes"),
                      s->pending_reads, plural_of(s->pending_reads, "read", "reads"), s->reads,
                      m->reads_n);
    if (m->head != m->tail) {
        judge_commands(n, now);
    }
    if (m->reads_n > 0) {
        judge_reads(n, now);
    }
    if (m->serving) {
        judge_leading(n);
    }

    s->turn = now;
    s->oldest_read = m->reads_n > 0 ? member_read_at(m, 0)->since : INSTANT_NEVER;
    s->pending_reads = m->reads_n;
    s->reads = 0;
}

/* -- A look. -- */

/* The lease ends one grant after a majority was last known to follow. */
static void look_at_lease(struct audit_node *n, struct members members)
{
    const struct member *m = &n->node->member;
    const int64_t from_us = m->lease_until.us - timers_of(n)->lease_grant.us;
    uint64_t then = proc_set_of(n->c.proc);
    uint64_t later = then;

    PROC_SET_EACH (id, members.voters) {
        then |= m->peers[id.v - 1].proven.us >= from_us ? proc_set_of(id) : 0;
        later |= m->peers[id.v - 1].proven.us > from_us ? proc_set_of(id) : 0;
    }

    char names[MEMBERS_NAMES_LEN], voters[MEMBERS_NAMES_LEN];
    audit_rule_safety(n->c,
                      members_majority(members, then) &&
                          (members_count(members.voters) == 1 || !members_majority(members, later)),
                      "the leader's lease is not that of a majority: "
                      "%s counts it from when %s followed, and the voters are %s",
                      n->name, members_names(n->audit->topology, then, names),
                      members_names(n->audit->topology, members.voters, voters));
}

static void look_at_follower(struct audit_node *n, struct proc_id id, struct members members)
{
    const struct member *m = &n->node->member;
    const struct member_peer *p = &m->peers[id.v - 1];
    const struct audit_case c = audit_node_case(n, id.v);
    const int64_t ticked_us = m->renew_at.us - timers_of(n)->lease_renew.us;

    audit_rule_always(c, p->counted.us >= m->served_since.us && p->proven.us > 0,
                      "a new leader judges a node by the time before it led: "
                      "%s has served since %" PRId64 " ms by its clock, counts the silence of %s "
                      "from %" PRId64 " ms, and its loyalty from %" PRId64 " ms",
                      n->name, m->served_since.us / 1000, audit_node_name(n, id.v),
                      p->counted.us / 1000, p->proven.us / 1000);
    audit_rule_soon(c, AUDIT_ROUGH,
                    !m->leased || !n->node->registry.nodes[id.v - 1].up || p->down_proposed ||
                        ticked_us - p->counted.us <= timers_of(n)->node_down_after.us,
                    "a silent node is not declared dead: "
                    "%s has not heard %s for %" PRId64 " ms, and should wait only %" PRId64,
                    n->name, audit_node_name(n, id.v), (ticked_us - p->counted.us) / 1000,
                    timers_of(n)->node_down_after.us / 1000);
    if (p->up && members_of(members, id) == MEMBERSHIP_SPARE && ticked_us > m->served_since.us &&
        replica_members_committed(&m->replica) > 1) {
        audit_rule_soon(c, AUDIT_ROUGH, n->peers[id.v].dismissed.us >= ticked_us,
                        "a spare is not dismissed: "
                        "%s does not tell %s that the members of entry %" PRIu64 " leave it out",
                        n->name, audit_node_name(n, id.v), replica_members_committed(&m->replica));
    }
}

/* The flags that say which of the member's own commands are in its queue. */
static void look_at_flags(struct audit_node *n)
{
    const struct member *m = &n->node->member;
    uint32_t queued = 0;
    for (uint64_t at = m->head; at < m->tail; at++) {
        queued += item_at(m, at)->internal;
    }

    uint32_t flagged = 0;
    for (enum service s = SERVICE_NONE; s < SERVICE_COUNT; s++) {
        flagged += m->services[s].asked;
    }
    for (uint32_t i = 0; i < m->config.peers_n; i++) {
        flagged += m->peers[m->config.peers[i].id.v - 1].down_proposed;
    }
    audit_rule_always(n->c, queued == flagged,
                      "the member is wrong about its own commands: "
                      "%s has %u in its queue, and waits for %u",
                      n->name, queued, flagged);
}

/* Such a node asks for a read index although no step of the exercise reads. */
static bool has_lost_disk(const struct audit_node *n, struct proc_id id)
{
    const struct node *other = n->audit->procs[id.v].parts.node;
    return other != NULL && other->member.replica.rejoin.abstains;
}

void audit_member_look(struct audit_node *n)
{
    const struct member *m = &n->node->member;
    const struct replica *r = &m->replica;
    const struct members members = replica_members(r);
    if (sim_proc_waits(n->audit->sim_procs[n->c.proc.v])) {
        return;
    }

    look_at_flags(n);
    audit_rule_always(n->c, m->confirm_busy == (r->confirm_busy || r->confirm_wanted),
                      "member and replica differ about a confirmation: "
                      "%s %s for a barrier to confirm a read, and its replica has %s",
                      n->name, m->confirm_busy ? "waits" : "does not wait",
                      m->confirm_busy ? "none under way" : "one under way");
    audit_rule_always(n->c,
                      m->serving ==
                          (replica_state(r) == RAFT_STATE_LEADER &&
                           (uint64_t)n->last[EVENT_RAFT_SERVING].value2 == replica_term(r)),
                      "the logged start of a leader is wrong: "
                      "%s is %s in term %" PRIu64 " and %s, and has logged that it serves in term "
                      "%" PRId64,
                      n->name, raft_role_text(replica_state(r)), replica_term(r),
                      m->serving ? "serves" : "does not serve", n->last[EVENT_RAFT_SERVING].value2);
    if (m->serving) {
        look_at_lease(n, members);
    }

    bool covered = false;
    for (uint32_t i = 0; i < m->config.peers_n; i++) {
        const struct proc_id id = m->config.peers[i].id;
        const struct member_peer *p = &m->peers[id.v - 1];
        const struct audit_case c = audit_node_case(n, id.v);
        covered = covered || p->read_covered != 0;

        audit_rule_always(c, p->up == n->peers[id.v].up,
                          "a member is wrong about a link: "
                          "%s takes its link to %s for %s, and it is %s",
                          n->name, audit_node_name(n, id.v), p->up ? "up" : "down",
                          p->up ? "down" : "up");
        audit_rule_always(
            c,
            m->confirm_busy || m->rounds.n > 0 || (is_new_leader(m) && p->held.seq != 0) ||
                p->read_seq + n->peers[id.v].read_seq == 0,
            "a read is neither answered nor being confirmed: "
            "%s leaves request %" PRIu64 " of %s for a read index open, without a "
            "round or a barrier for it%s",
            n->name, max(p->read_seq, n->peers[id.v].read_seq), audit_node_name(n, id.v),
            has_lost_disk(n, id) ? "; a server that has lost its disk asks for one to rejoin" : "");
        audit_rule_always(c, p->queued_seq == 0 || r->flight_n > 0 || r->next_len > 0,
                          "a batch counts as being in flight, and is not: "
                          "%s waits for batch %" PRIu64 " of %s, and has no entry under way",
                          n->name, p->queued_seq, audit_node_name(n, id.v));
        if (m->serving && !proc_id_eq(id, n->c.proc)) {
            look_at_follower(n, id, members);
        }
    }
    audit_rule_always(n->c, covered == m->confirm_busy,
                      "a barrier serves no read: "
                      "%s has %s",
                      n->name,
                      covered ? "a read that waits for a barrier, and no barrier"
                              : "a barrier under way, and no read that waits for it");
}
