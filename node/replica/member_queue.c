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

enum err member_queue_add(struct member *m, struct instant now, const struct msg_command *command,
                          uint64_t tag, bool internal)
{
    if (m->tail - m->head == MEMBER_QUEUE_MAX) {
        return ERR_FULL;
    }

    *item_at(m, m->tail++) =
        (struct member_item){.command = *command, .tag = tag, .since = now, .internal = internal};
    return ERR_OK;
}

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
        m->oldest_n = MAX_command;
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
        if (item.internal) {
            deliver_internal(m, now, &item);
        } else {
            m->config.hooks.result(m->config.hooks.context, now, item.tag, &item.result,
                                   item.index);
        }
    }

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
    return (m->sent - m->answered + MAX_command - 1) / MAX_command;
}

/* Send the nth batch in flight; 0 is the oldest. */
static void send_batch(struct member *m, struct instant now, struct proc_id leader, uint64_t nth)
{
    struct msg_propose *p = &m->batch.propose;
    const uint64_t end = m->answered + m->oldest_n + nth * MAX_command;

    m->batch.kind = MSG_PROPOSE;
    m->batch.correlation = 0;
    p->origin = m->config.self;
    p->incarnation = m->config.incarnation;
    p->seq = m->seq + nth;
    p->commands_n = nth == 0 ? m->oldest_n : MAX_command;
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
    if (!in_flight(m) && m->sent < m->tail) {
        begin_batch(m, now, MAX_command);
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
    while (proc_id_some(m->sent_to) && m->tail - m->sent >= MAX_command &&
           batches_n(m) < MEMBER_BATCHES_MAX) {
        m->sent += MAX_command;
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
