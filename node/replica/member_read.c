#include "node/replica/member_read.h"

#include "node/replica/member_confirm.h"
#include "node/replica/replica_rejoin.h"

static uint32_t slot_of(const struct member *m, uint32_t nth)
{
    return (m->reads_first + nth) % MEMBER_READS_MAX;
}

const struct member_read_item *member_read_at(const struct member *m, uint32_t nth)
{
    return &m->reads[slot_of(m, nth)];
}

enum err member_read(struct member *m, struct instant now, uint64_t tag)
{
    if (m->reads_n == MEMBER_READS_MAX) {
        return ERR_FULL;
    }

    m->reads[slot_of(m, m->reads_n++)] = (struct member_read_item){.tag = tag, .since = now};
    return ERR_OK;
}

/* -- Asking. -- */

/* A node that has lost its disk takes the first answer for a new commit (replica_rejoin.h), so it
 * asks for an entry in any case. */
static bool asks_for_round(const struct member *m)
{
    return m->config.topology->raft.reads == TOPOLOGY_READS_INDEX &&
           !replica_rejoin_needs_commit(&m->replica);
}

/* A barrier costs a write, so new reads wait for the answer to the last request, and share the next
 * one. A round costs only messages, so they need not wait. */
static bool is_due(const struct member *m, struct instant now)
{
    const struct member_read_item *newest = member_read_at(m, m->reads_n - 1);
    if (newest->index != 0) {
        return false;
    }

    /* A request of an earlier term went to a leader that can no longer confirm it. */
    if (!m->read_asked || m->read_term != replica_term(&m->replica) ||
        instant_reached(now, m->read_retry_at)) {
        return true;
    }
    return newest->seq == 0 && asks_for_round(m);
}

void member_read_send(struct member *m, struct instant now)
{
    const struct proc_id leader = replica_leader(&m->replica);
    if (m->reads_n == 0 || !member_reaches(m, leader) || !is_due(m, now)) {
        return;
    }

    m->read_seq++;
    m->read_asked = true;
    m->read_term = replica_term(&m->replica);
    m->read_retry_at = instant_add(now, m->config.topology->timers.raft_election);
    for (uint32_t n = m->reads_n; n > 0 && member_read_at(m, n - 1)->seq == 0; n--) {
        m->reads[slot_of(m, n - 1)].seq = m->read_seq;
    }

    struct msg_read_index request = {.seq = m->read_seq};
    if (asks_for_round(m)) {
        request.by_round = true;
        request.commit = replica_committed(&m->replica);
    }

    if (proc_id_eq(leader, m->config.self)) {
        member_confirm_request(m, leader, &request);
        return;
    }

    m->out.kind = MSG_READ_INDEX;
    m->out.correlation = 0;
    m->out.read_index = request;
    world_send(m->config.world, LINK_MEMBER, leader, &m->out);
}

void member_read_resend(struct member *m, struct instant at)
{
    m->read_asked = false;
    m->read_retry_at = at;
}

struct instant member_read_deadline(const struct member *m)
{
    const bool awaits_answer = m->reads_n > 0 && member_read_at(m, m->reads_n - 1)->index == 0 &&
                               m->read_asked && member_reaches(m, replica_leader(&m->replica));
    return awaits_answer ? m->read_retry_at : INSTANT_NEVER;
}

/* -- Answers. -- */

/* An answer holds for every read that began before its request, even if that request has been
 * repeated since. Otherwise no read would end while a commit takes longer than the retry. */
void member_read_answer(struct member *m, const struct msg_read_index_answer *answer)
{
    if (answer->seq > m->read_seq) {
        return;
    }
    if (answer->reason != REASON_NONE || answer->index == 0) {
        return; /* retried in the next term, or at read_retry_at */
    }

    if (answer->seq == m->read_seq) {
        m->read_asked = false;
    }
    for (uint32_t i = 0; i < m->reads_n; i++) {
        struct member_read_item *read = &m->reads[slot_of(m, i)];
        if (read->seq == 0 || read->seq > answer->seq) {
            break;
        }
        if (read->index == 0) {
            read->index = answer->index;
        }
    }
}

void member_read_deliver(struct member *m, struct instant now)
{
    const uint64_t applied = replica_applied(&m->replica);
    while (m->reads_n > 0) {
        const struct member_read_item read = *member_read_at(m, 0);
        const bool ready = read.index != 0 && read.index <= applied;
        if (!ready && instant_since(now, read.since).us <= m->give_up.us) {
            return;
        }

        m->reads_first = slot_of(m, 1);
        m->reads_n--;
        if (ready) {
            m->config.hooks.read(m->config.hooks.context, now, read.tag, REASON_NONE, read.index);
        } else {
            m->config.hooks.read(m->config.hooks.context, now, read.tag, REASON_NO_QUORUM, 0);
        }
    }
    m->reads_first = 0; /* reuse the first slots, so that the other pages stay untouched */
}
