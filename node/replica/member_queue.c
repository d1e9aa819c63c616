#include "node/replica/member_queue.h"

#include "node/base/minmax.h"
#include "node/base/valid.h"
#include "node/replica/member_lead.h"

/* Commits that are slow get this many times `give_up`, until one takes only that fraction of it. */
#define SLOW_FACTOR 8

static struct member_item *item_at(struct member *m, uint64_t position)
{
    return &m->queue[position % MEMBER_QUEUE_MAX];
}

static bool in_flight(const struct member *m)
{
    return m->answered < m->sent;
}

/* With raft.commands_per_entry, a node sends batches for twice the entries in flight, and one more.
 * That keeps the leader busy while a follower's batches and their answers travel. */
void member_queue_init(struct member *m)
{
    m->head = m->answered = m->left = m->sent = m->tail = m->seq = 0;
    m->backlog_head = m->backlog_tail = m->writes_n = 0;
    m->sent_to = (struct proc_id){0};

    const struct topology_raft *raft = &m->config.topology->raft;
    const uint64_t per_entry = raft->commands_per_entry != 0
                                   ? min(raft->commands_per_entry, (uint32_t)MEMBER_FLIGHT_MAX)
                                   : MEMBER_FLIGHT_MAX;
    const uint64_t ahead = per_entry * (2 * (uint64_t)topology_entries_in_flight(raft) + 1);
    m->batch_max = (uint32_t)min(per_entry, (uint64_t)MAX_command);
    m->batches_max = (uint32_t)min(ahead, (uint64_t)MEMBER_FLIGHT_MAX) / m->batch_max;
}

/* -- Admitting. --
 *
 * Clients may write faster than the log commits. The queue takes only as many of their writes as
 * fill the batches in flight and the next one, and the others wait in the backlog. At 50 commits a
 * second, a registration or a NODE_DOWN thus waits behind a few writes, and not for minutes behind
 * 10,000. And a write is sent with all its time left, so overload commits none that is given up. */

static bool is_write(const struct msg_command *command)
{
    return command->kind == COMMAND_FORWARD || command->kind == COMMAND_CONFIG;
}

static bool is_full(const struct member *m)
{
    return m->tail - m->head == MEMBER_QUEUE_MAX;
}

static bool takes_write(const struct member *m)
{
    return m->writes_n < (m->batches_max + 1) * m->batch_max;
}

static struct member_item *backlog_at(struct member *m, uint64_t position)
{
    return &m->backlog[position % MEMBER_QUEUE_MAX];
}

static void enqueue(struct member *m, struct instant now, const struct member_item *item)
{
    m->writes_n += is_write(&item->command);
    *item_at(m, m->tail) = *item;
    item_at(m, m->tail++)->since = now;
}

enum err member_queue_add(struct member *m, struct instant now, const struct msg_command *command,
                          uint64_t tag, bool internal)
{
    const struct member_item item = {
        .command = *command, .tag = tag, .since = now, .internal = internal};
    const uint64_t backlog_n = m->backlog_tail - m->backlog_head;
    if (is_write(command) && (backlog_n > 0 || !takes_write(m))) {
        if (m->writes_n + backlog_n >= MEMBER_QUEUE_MAX) {
            return ERR_FULL;
        }
        *backlog_at(m, m->backlog_tail++) = item;
        return ERR_OK;
    }

    if (is_full(m)) {
        return ERR_FULL;
    }
    enqueue(m, now, &item);
    return ERR_OK;
}

static void admit_writes(struct member *m, struct instant now)
{
    while (m->backlog_head < m->backlog_tail && takes_write(m) && !is_full(m)) {
        enqueue(m, now, backlog_at(m, m->backlog_head++));
    }

    if (m->backlog_head == m->backlog_tail) {
        m->backlog_head = m->backlog_tail = 0;
    }
}

static void refuse_old_writes(struct member *m, struct instant now)
{
    const struct msg_command_result refusal = {
        .reason = member_has_lease(m, now) ? REASON_FULL : REASON_NO_QUORUM};
    while (m->backlog_head < m->backlog_tail &&
           instant_since(now, backlog_at(m, m->backlog_head)->since).us > m->give_up.us) {
        const uint64_t tag = backlog_at(m, m->backlog_head++)->tag;
        m->config.hooks.result(m->config.hooks.context, now, tag, &refusal, 0);
    }
}

/* -- Answers. -- */

/* Finish the oldest batch. Without an `answer`, its commands get ROLLED_BACK (outcome unknown) if
 * they were ever sent, and NO_QUORUM otherwise. */
static void end_batch(struct member *m, const struct msg_proposed *answer)
{
    const bool was_sent = m->answered < m->left;
    const struct msg_command_result unanswered = {.reason = was_sent ? REASON_ROLLED_BACK
                                                                     : REASON_NO_QUORUM};
    for (uint32_t i = 0; i < m->oldest_n; i++) {
        struct member_item *item = item_at(m, m->answered++);
        if (answer != NULL) {
            item->result = answer->results[i];
            item->index = answer->index;
        } else {
            item->result = unanswered;
            item->index = 0;
        }
    }

    if (in_flight(m)) {
        m->seq++;
        m->oldest_n = m->batch_max;
    } else {
        m->sent_to = (struct proc_id){0};
    }
}

/* The registry remembers only the last batch of each node, and answers STALE_LINK to an earlier one
 * whether it was applied or not. Such an answer from the leader is ignored. The local log
 * (`own_log`) yields every answer in order, so it decides. */
void member_queue_answer(struct member *m, const struct msg_proposed *proposed, bool own_log)
{
    if (!proc_id_eq(proposed->origin, m->config.self) ||
        !incarnation_eq(proposed->incarnation, m->config.incarnation)) {
        return;
    }

    if (proposed->seq <= m->abandoned_seq) {
        m->slow = true;
    }

    while (own_log && m->answered + m->oldest_n < m->sent && m->seq < proposed->seq) {
        end_batch(m, NULL);
    }

    if (!in_flight(m) || proposed->seq != m->seq || proposed->results_n != m->oldest_n) {
        return;
    }

    const bool overtaken =
        m->answered + m->oldest_n < m->sent && proposed->results[0].reason == REASON_STALE_LINK;
    if (own_log || !overtaken) {
        end_batch(m, overtaken ? NULL : proposed);
    }
}

void member_queue_resend(struct member *m, struct instant at)
{
    m->sent_to = (struct proc_id){0};
    m->retry_at = at;
}

/* -- Delivering. -- */

static void deliver_internal(struct member *m, struct instant now, const struct member_item *item)
{
    if (item->command.kind == COMMAND_NODE_DOWN) {
        member_lead_down_done(m, item->command.node);
        return;
    }

    ASSERT(item->command.service < SERVICE_COUNT);
    struct member_service_state *s = &m->services[item->command.service];
    s->asked = false;
    s->retry_at = now;
    if (item->result.reason != REASON_NONE) {
        s->retry_at = instant_add(now, m->config.topology->timers.lease_renew);
    }
}

void member_queue_deliver(struct member *m, struct instant now)
{
    while (m->head < m->answered) {
        struct member_item item = *item_at(m, m->head);
        /* A result waits until the local registry has applied it, but no longer than `patience`: a
         * replica that is far behind catches up later. */
        const struct duration age = instant_since(now, item.since);
        const bool behind = item.index > replica_applied(&m->replica);
        if (behind && age.us <= m->patience.us) {
            break;
        }

        if (behind) {
            m->slow = true;
        } else if (age.us < m->give_up.us / SLOW_FACTOR) {
            m->slow = false;
        }

        m->head++;
        m->writes_n -= is_write(&item.command);
        if (item.internal) {
            deliver_internal(m, now, &item);
        } else {
            m->config.hooks.result(m->config.hooks.context, now, item.tag, &item.result,
                                   item.index);
        }
    }

    refuse_old_writes(m, now);

    /* Reuse the first slots, so that the other pages of the ring stay untouched. */
    if (m->head == m->tail) {
        m->head = m->answered = m->left = m->sent = m->tail = 0;
    }
}

/* -- Sending. -- */

static void begin_batch(struct member *m, struct instant now, uint64_t commands_max)
{
    m->seq++;
    m->oldest_n = (uint32_t)min(m->tail - m->sent, commands_max);
    m->sent += m->oldest_n;
    m->sent_to = (struct proc_id){0};
    m->retry_at = now;
}

static uint64_t batches_n(const struct member *m)
{
    return (m->sent - m->answered + m->batch_max - 1) / m->batch_max;
}

/* Send the nth batch in flight; 0 is the oldest. */
static void send_batch(struct member *m, struct instant now, struct proc_id leader, uint64_t nth)
{
    struct msg_propose *p = &m->batch.propose;
    const uint64_t end = m->answered + m->oldest_n + nth * m->batch_max;

    m->batch.kind = MSG_PROPOSE;
    m->batch.correlation = 0;
    p->origin = m->config.self;
    p->incarnation = m->config.incarnation;
    p->seq = m->seq + nth;
    p->commands_n = nth == 0 ? m->oldest_n : m->batch_max;
    for (uint32_t i = 0; i < p->commands_n; i++) {
        VALID_AT(p->commands, i) = item_at(m, end - p->commands_n + i)->command;
    }

    m->sent_to = leader;
    m->left = max(m->left, end);
    m->retry_at = instant_add(now, m->config.topology->timers.raft_election);

    if (proc_id_eq(leader, m->config.self)) {
        member_lead_propose(m, leader, &m->batch);
    } else {
        world_send(m->config.world, LINK_MEMBER, leader, &m->batch);
    }
}

void member_queue_send(struct member *m, struct instant now)
{
    struct proc_id leader = replica_leader(&m->replica);
    admit_writes(m, now);
    if (!in_flight(m) && m->sent < m->tail) {
        begin_batch(m, now, m->batch_max);
    }

    if (!member_reaches(m, leader)) {
        return;
    }

    bool leader_changed = proc_id_some(m->sent_to) && !proc_id_eq(m->sent_to, leader);
    const bool due = leader_changed || instant_reached(now, m->retry_at);
    for (uint64_t nth = 0; due && nth < batches_n(m); nth++) {
        send_batch(m, now, leader, nth);
    }

    /* Pipeline full batches: they cannot grow by waiting for the previous answer. */
    while (proc_id_some(m->sent_to) && m->tail - m->sent >= m->batch_max &&
           batches_n(m) < m->batches_max) {
        m->sent += m->batch_max;
        send_batch(m, now, leader, batches_n(m) - 1);
    }
}

/* -- Giving up. -- */

void member_queue_tick(struct member *m, struct instant now)
{
    /* With a fixed limit, a cluster that commits more slowly would fail every command. */
    m->patience = m->give_up;
    if (m->slow && member_has_lease(m, now)) {
        m->patience.us *= SLOW_FACTOR;
    }

    while (m->answered < m->tail &&
           instant_since(now, item_at(m, m->answered)->since).us > m->patience.us) {
        if (!in_flight(m)) {
            begin_batch(m, now, 1);
        }
        m->abandoned_seq = m->seq;
        end_batch(m, NULL);
    }
}

struct instant member_queue_deadline(const struct member *m)
{
    if (!member_reaches(m, replica_leader(&m->replica))) {
        return INSTANT_NEVER; /* nothing can be sent until a link comes up or the leader changes */
    }

    return in_flight(m) ? m->retry_at : INSTANT_NEVER;
}
