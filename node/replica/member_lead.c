#include "node/replica/member_lead.h"

#include "node/base/plant.h"
#include "node/replica/member_queue.h"
#include "node/replica/replica_members.h"

#include <string.h>

static struct member_peer *peer_at(struct member *m, struct proc_id id)
{
    ASSERT(id.v >= 1);
    ASSERT(id.v <= PROCS_MAX);
    return &m->peers[id.v - 1];
}

static void send(struct member *m, struct proc_id to, const struct msg *msg)
{
    world_send(m->config.world, LINK_MEMBER, to, msg);
}

static void refuse(struct member *m, struct proc_id to, uint64_t seq)
{
    if (proc_id_eq(to, m->config.self)) {
        return; /* our own batch stays queued until there is a leader */
    }

    m->out.kind = MSG_NOT_LEADER;
    m->out.correlation = 0;
    m->out.not_leader = (struct msg_not_leader){
        .seq = seq, .term = replica_term(&m->replica), .leader = replica_leader(&m->replica)};
    send(m, to, &m->out);
}

static void answer(struct member *m, const struct msg_proposed *proposed)
{
    if (proc_id_eq(proposed->origin, m->config.self)) {
        return; /* we learn the result from our own replica */
    }

    m->out.kind = MSG_PROPOSED;
    m->out.correlation = 0;
    if (&m->out.proposed != proposed) {
        size_t used = offsetof(struct msg_proposed, results) +
                      proposed->results_n * sizeof proposed->results[0];
        memcpy(&m->out.proposed, proposed, used);
    }
    send(m, proposed->origin, &m->out);
}

void member_lead_propose(struct member *m, struct proc_id from, const struct msg *msg)
{
    const struct msg_propose *propose = &msg->propose;
    struct member_peer *p = peer_at(m, from);

    if (replica_state(&m->replica) != RAFT_STATE_LEADER) {
        refuse(m, from, propose->seq);
        return;
    }
    if (registry_answered(m->config.registry, propose, &m->out.proposed)) {
        answer(m, &m->out.proposed);
        return;
    }
    if (incarnation_eq(p->queued_incarnation, propose->incarnation) &&
        p->queued_seq >= propose->seq) {
        return; /* a retry of a batch that is already in flight */
    }
    if (p->queued_seq != 0 && propose->incarnation.v < p->queued_incarnation.v) {
        return; /* a late batch of an earlier life must not make us forget the one in flight */
    }
    if (p->waits.commands_n > 0) {
        return; /* must not overtake the waiting batch; the origin will retry */
    }

    enum err err = replica_submit(&m->replica, msg);
    if (err == ERR_FULL) {
        size_t used = offsetof(struct msg_propose, commands) +
                      propose->commands_n * sizeof propose->commands[0];
        memcpy(&p->waits, propose, used);
        return;
    }
    if (err != ERR_OK) {
        refuse(m, from, propose->seq);
        return;
    }

    p->queued_incarnation = propose->incarnation;
    p->queued_seq = propose->seq;
}

void member_lead_poll(struct member *m)
{
    for (uint32_t i = 0; i < m->config.peers_n && m->serving; i++) {
        struct member_peer *p = peer_at(m, m->config.peers[i].id);
        if (p->waits.commands_n == 0) {
            continue;
        }

        size_t used = offsetof(struct msg_propose, commands) +
                      p->waits.commands_n * sizeof p->waits.commands[0];
        m->out.kind = MSG_PROPOSE;
        m->out.correlation = 0;
        memcpy(&m->out.propose, &p->waits, used);
        enum err err = replica_submit(&m->replica, &m->out);
        if (err != ERR_OK) {
            return;
        }

        p->queued_incarnation = p->waits.incarnation;
        p->queued_seq = p->waits.seq;
        p->waits.commands_n = 0;
    }
}

void member_lead_applied(struct member *m, const struct msg_proposed *proposed)
{
    struct member_peer *p = peer_at(m, proposed->origin);
    if (incarnation_eq(p->queued_incarnation, proposed->incarnation) &&
        p->queued_seq == proposed->seq) {
        p->queued_seq = 0;
    }

    if (replica_state(&m->replica) == RAFT_STATE_LEADER) {
        answer(m, proposed);
    }
}

/* -- Leases and dead nodes. -- */

struct instant member_lead_lease(const struct member *m, struct instant now)
{
    /* For each other voter, the last time it is known to have followed us; sorted, latest first. */
    struct instant proven[PROCS_MAX];
    const uint64_t voters = replica_members(&m->replica).voters;
    uint32_t n = 0;
    for (uint16_t v = 1; voters >> v != 0; v++) {
        if ((voters >> v & 1) == 0 || v == m->config.self.v) {
            continue;
        }

        struct instant last = m->peers[v - 1].proven;
        uint32_t at = n++;
        for (; at > 0 && proven[at - 1].us < last.us; at--) {
            proven[at] = proven[at - 1];
        }
        proven[at] = last;
    }

    uint32_t others = members_count(voters) / 2; /* voters needed for a majority, besides us */
    ASSERT(n >= others);
    return instant_add(others == 0 ? now : proven[others - 1],
                       m->config.topology->timers.lease_grant);
}

void member_lead_renew(struct member *m, struct instant now, struct proc_id from,
                       const struct msg_lease_renew *renew)
{
    if (!m->serving) {
        return;
    }

    /* The arrival time proves nothing: the renewal may have been queued, here or in the network. It
     * echoes a timestamp of ours, and so was sent after that time. A timestamp from an earlier
     * leadership is older than `proven`, and has no effect. */
    struct member_peer *p = peer_at(m, from);
    struct instant stamp = {(int64_t)renew->stamp_us};
    if (stamp.us > p->proven.us && stamp.us <= now.us) {
        p->proven = stamp;
    }

    bool grant = !p->down_proposed && member_has_lease(m, now);
    m->out.kind = MSG_LEASE_GRANTED;
    m->out.correlation = 0;
    m->out.lease_granted = (struct msg_lease_granted){
        .term = replica_term(&m->replica),
        .seq = renew->seq,
        .granted_ms = grant ? (uint32_t)duration_to_ms(m->config.topology->timers.lease_grant) : 0,
        .stamp_us = (uint64_t)now.us};
    send(m, from, &m->out);
}

/* Send DISMISSED to every connected spare. This repeats on each tick, because a spare receives no
 * log and forgets the dismissal when it restarts. */
static void dismiss_spares(struct member *m)
{
    if (!m->serving) {
        return;
    }

    const uint64_t index = replica_members_committed(&m->replica);
    for (uint32_t i = 0; i < m->config.peers_n && index > 1; i++) {
        const struct proc_id id = m->config.peers[i].id;
        if (peer_at(m, id)->up && member_lead_ignores(m, id)) {
            m->out.kind = MSG_DISMISSED;
            m->out.correlation = 0;
            m->out.dismissed.index = index;
            send(m, id, &m->out);
        }
    }
}

bool member_lead_ignores(const struct member *m, struct proc_id node)
{
    return m->serving && members_of(replica_members(&m->replica), node) == MEMBERSHIP_SPARE;
}

/* While an exercise holds the timers, no silence counts. Otherwise an entry that declares a node
 * dead would depend on how long the steps happen to take. */
static void hold_silences(struct member *m, struct instant now)
{
    m->served_since = now;
    for (uint32_t i = 0; i < m->config.topology->procs_n; i++) {
        m->peers[i].counted = now;
    }
}

void member_lead_tick(struct member *m, struct instant now)
{
    dismiss_spares(m);
    if (replica_timers_held(&m->replica)) {
        hold_silences(m, now);
    }

    if (m->serving && !member_has_lease(m, now) && !PLANTED(STALE_REVOKE)) {
        /* A leader without a lease hears no majority on LINK_MEMBER, so it can neither detect dead
         * nodes nor serve. libraft's connections still work, or another node would lead by now, so
         * hand the leadership over. */
        if (instant_since(now, m->served_since).us >
            m->config.topology->timers.node_down_after.us) {
            replica_yield(&m->replica);
        }
        return;
    }

    for (uint16_t i = 0; i < m->config.topology->procs_n && m->serving; i++) {
        struct proc_id id = {(uint16_t)(i + 1)};
        const struct duration silence = instant_since(now, peer_at(m, id)->counted);
        if (!proc_id_eq(id, m->config.self) &&
            silence.us >= m->config.topology->timers.node_down_after.us) {
            member_lead_declare_down(m, now, id);
        }
    }
}

void member_lead_declare_down(struct member *m, struct instant now, struct proc_id node)
{
    const struct registry_node *n = registry_node(m->config.registry, node);
    struct member_peer *p = peer_at(m, node);
    if (n == NULL || !n->up || p->down_proposed) {
        return;
    }

    const struct msg_command down = {
        .kind = COMMAND_NODE_DOWN, .node = node, .incarnation = n->incarnation};
    p->down_proposed = member_queue_add(m, now, &down, 0, true) == ERR_OK;
}

void member_lead_down_done(struct member *m, struct proc_id node)
{
    peer_at(m, node)->down_proposed = false;
}

void member_lead_begin(struct member *m, struct instant now)
{
    /* A new leader has heard from no peer yet, so each gets a full node_down_after from now. The
     * committed barrier proves that a majority followed us after the barrier was submitted, however
     * late we notice the commit. */
    m->served_since = now;
    for (uint32_t i = 0; i < m->config.topology->procs_n; i++) {
        m->peers[i].counted = now;
        m->peers[i].proven = replica_passed(&m->replica);
    }
}

void member_lead_end(struct member *m)
{
    for (uint32_t i = 0; i < m->config.topology->procs_n; i++) {
        m->peers[i].waits.commands_n = 0;
        m->peers[i].queued_seq = 0;
    }
}
