#include "node/replica/member.h"

#include "node/base/minmax.h"
#include "node/base/plant.h"
#include "node/base/valid.h"
#include "node/base/workload_key.h"
#include "node/replica/member_confirm.h"
#include "node/replica/member_lead.h"
#include "node/replica/member_queue.h"
#include "node/replica/member_read.h"
#include "node/replica/replica_members.h"
#include "node/replica/replica_rejoin.h"
#include "proto/codec.h"

#include <stdio.h>
#include <string.h>

/* -- Callbacks from the registry and the replica. -- */

static void trace_change(const struct member *m, const struct registry_change *change)
{
    struct event event = {.peer = change->node, .value = (int64_t)change->incarnation.v};
    if (change->kind == REGISTRY_CHANGE_DEVICE) {
        event.kind = EVENT_OWNER_CHANGED;
        event.device = change->device;
        event.epoch = change->epoch;
        event.value = (int64_t)change->index;
        event.value2 = change->state;
        world_trace(m->config.world, &event);
    } else if (change->kind == REGISTRY_CHANGE_NODE && !change->up) {
        event.kind = EVENT_NODE_DOWN;
        world_trace(m->config.world, &event);
    }
}

static void on_changed(void *context, const struct registry_change *change)
{
    struct member *m = context;
    trace_change(m, change);
    if (PLANTED(RESTORE_SILENT) && change->kind == REGISTRY_CHANGE_ALL && m->replica.running) {
        return;
    }

    /* If the ring overflows, one REGISTRY_CHANGE_ALL replaces its contents. */
    if (change->kind == REGISTRY_CHANGE_ALL || m->changes_n == MEMBER_CHANGES_MAX) {
        m->changes_lost = true;
        m->changes_n = 0;
    }
    if (!m->changes_lost) {
        m->changes[(m->changes_first + m->changes_n++) % MEMBER_CHANGES_MAX] = *change;
    }
}

static void trace_written(const struct member *m, uint64_t index, const struct msg_command *c)
{
    struct event event = {.kind = EVENT_CONFIG_WRITTEN, .value = (int64_t)index};
    if (c->kind == COMMAND_FORWARD) {
        snprintf(event.text, sizeof event.text, "%s=%.*s", c->number, NUMBER_LEN, c->text);
    } else {
        snprintf(event.text, sizeof event.text, "%s", c->text);
    }
    world_trace(m->config.world, &event);
}

static void on_applied(void *context, uint64_t index, const struct msg_propose *propose,
                       const struct msg_proposed *proposed)
{
    struct member *m = context;
    if (proposed->index == index) { /* not a duplicate of an earlier batch */
        for (uint32_t i = 0; i < propose->commands_n; i++) {
            const struct msg_command *c = &VALID_AT(propose->commands, i);
            if ((c->kind == COMMAND_FORWARD || c->kind == COMMAND_CONFIG) &&
                proposed->results[i].reason == REASON_NONE && !workload_key_is_load(c->number)) {
                trace_written(m, index, c);
            }
        }
    }

    if (propose->origin.v == 0 || propose->origin.v > PROCS_MAX) {
        return; /* the registry has refused it as BAD_REQUEST */
    }

    member_queue_answer(m, proposed, true);
    member_lead_applied(m, proposed);
}

static void on_confirmed(void *context, bool ok, uint64_t index)
{
    member_confirm_barrier(context, ok, index);
}

/* -- Start and stop. -- */

enum err member_init(struct member *m, const struct member_config *config)
{
    ASSERT(incarnation_some(config->incarnation));

    m->config = *config;
    m->give_up.us = config->topology->timers.node_down_after.us * TOPOLOGY_GIVE_UP_FACTOR;
    m->patience = m->give_up;
    m->abandoned_seq = 0;
    m->slow = false;
    member_queue_init(m);
    m->changes_first = m->changes_n = 0;
    m->changes_lost = m->leased = m->serving = m->confirm_busy = m->read_asked = false;
    m->lease_until = m->stamp = m->renew_at = m->retry_at = m->read_retry_at = (struct instant){0};
    m->lease_term = m->led_term = m->read_term = m->dropped = 0;
    /* The leader may still answer a read or a renewal of this node's previous life. */
    m->read_seq = m->renew_seq = (uint64_t)config->incarnation.v << 32;
    m->reads_first = m->reads_n = 0;
    m->rounds.last = m->rounds.first = m->rounds.n = 0;
    m->rounds.due = false;
    m->withdrawn = false;
    memset(m->services, 0, sizeof m->services);

    for (uint32_t i = 0; i < m->config.topology->procs_n; i++) {
        struct member_peer *p = &m->peers[valid_index(i, PROCS_MAX)];
        p->up = p->down_proposed = false;
        p->waits.commands_n = 0;
        p->queued_seq = p->read_newest = p->read_seq = p->read_covered = p->round = p->held.seq = 0;
        p->proven = p->counted = (struct instant){0};
    }

    registry_init(config->registry, config->topology, (struct registry_watch){m, on_changed});

    struct replica_config replica_config = {.self = config->self,
                                            .topology = config->topology,
                                            .registry = config->registry,
                                            .world = config->world,
                                            .io = config->io,
                                            .peers_n = config->peers_n,
                                            .era = config->era,
                                            .hooks = {m, on_applied, on_confirmed}};
    memcpy(replica_config.peers, config->peers, sizeof replica_config.peers);
    return replica_init(&m->replica, &replica_config);
}

enum err member_start(struct member *m, struct instant now)
{
    TRY(replica_start(&m->replica));

    const struct world *w = m->config.world;
    m->renew_at = m->lease_until = now;
    m->standing = (struct member_standing){.looked = now};

    w->listen(w->context, LINK_MEMBER, true);
    /* Of each pair of nodes, the one with the lower id connects. */
    for (uint32_t i = 0; i < m->config.peers_n; i++) {
        if (m->config.peers[i].id.v > m->config.self.v) {
            w->connect(w->context, LINK_MEMBER, m->config.peers[i].id, true);
        }
    }
    return ERR_OK;
}

void member_close(struct member *m)
{
    replica_close(&m->replica);
}

bool member_closed(const struct member *m)
{
    return replica_closed(&m->replica);
}

/* -- Lease. -- */

bool member_has_lease(const struct member *m, struct instant now)
{
    return now.us < m->lease_until.us;
}

static void report_lease_change(struct member *m, struct instant now)
{
    bool held = member_has_lease(m, now);
    if (held == m->leased) {
        return;
    }

    m->leased = held;
    world_trace(m->config.world,
                &(struct event){.kind = held ? EVENT_LEASE_GOT : EVENT_LEASE_LOST});
}

/* Followers are granted their leases. The leader derives its own from the last time at which a
 * majority is known to have followed it. */
static void update_leader_lease(struct member *m, struct instant now)
{
    if (m->serving) {
        m->lease_until = member_lead_lease(m, now);
        m->lease_term = replica_term(&m->replica);
    }
}

static void renew(struct member *m, struct instant now)
{
    struct proc_id leader = replica_leader(&m->replica);
    if (!proc_id_some(leader) || proc_id_eq(leader, m->config.self) || member_is_spare(m)) {
        return;
    }

    m->renewed[++m->renew_seq % MEMBER_RENEWALS] = now;
    m->out.kind = MSG_LEASE_RENEW;
    m->out.correlation = 0;
    bool of_this_term = m->lease_term == replica_term(&m->replica);
    m->out.lease_renew =
        (struct msg_lease_renew){.incarnation = m->config.incarnation,
                                 .seq = m->renew_seq,
                                 .stamp_us = of_this_term ? (uint64_t)m->stamp.us : 0};
    world_send(m->config.world, LINK_MEMBER, leader, &m->out);
}

static void on_granted(struct member *m, const struct msg_lease_granted *granted)
{
    if (granted->seq == 0 || granted->seq > m->renew_seq ||
        m->renew_seq - granted->seq >= MEMBER_RENEWALS || granted->term < m->lease_term) {
        m->dropped++;
        return;
    }

    /* The lease runs from when we sent the request, by our own clock, so a delayed grant cannot
     * extend it. */
    struct instant until =
        instant_add(m->renewed[granted->seq % MEMBER_RENEWALS], duration_ms(granted->granted_ms));
    m->lease_term = granted->term;
    m->stamp = (struct instant){(int64_t)granted->stamp_us};
    m->lease_until.us = max(m->lease_until.us, until.us);
}

/* -- After the loss of the disk. -- */

/* A leader answers a read by an entry only when it has committed a barrier that it appended
 * afterwards. That is the commit for which replica_rejoin waits. The node knows no leader yet, so
 * it asks everybody. */
static void ask_for_commit(struct member *m, struct proc_id peer)
{
    if (!replica_rejoin_needs_commit(&m->replica) || !m->peers[peer.v - 1].up) {
        return;
    }

    m->out.kind = MSG_READ_INDEX;
    m->out.correlation = 0;
    m->out.read_index = (struct msg_read_index){.seq = ++m->read_seq};
    world_send(m->config.world, LINK_MEMBER, peer, &m->out);
}

static void on_read_answer(struct member *m, const struct msg_read_index_answer *answer)
{
    const bool of_this_life = answer->seq >> 32 == m->read_seq >> 32;
    if (of_this_life && answer->reason == REASON_NONE) {
        replica_rejoin_committed(&m->replica, answer->index);
    }

    member_read_answer(m, answer);
}

/* -- Services. -- */

/* Propose SERVICE_UP or SERVICE_DOWN if the registry disagrees with the local state of the
 * service. */
static void announce(struct member *m, struct instant now, enum service service)
{
    struct member_service_state *s = &m->services[service];
    const struct registry_node *n = registry_node(m->config.registry, m->config.self);
    if (!incarnation_some(s->incarnation) || s->asked || !instant_reached(now, s->retry_at) ||
        n == NULL || member_is_spare(m)) {
        return;
    }

    bool registered_up =
        n->service_up[service] && incarnation_eq(n->service[service], s->incarnation);
    if (registered_up == s->up) {
        return;
    }

    /* The other nodes would send devices to a service that cannot serve until it has the log. */
    if (s->up && (!proc_id_some(replica_leader(&m->replica)) || replica_trails(&m->replica))) {
        return;
    }

    const struct msg_command c = {.kind = s->up ? COMMAND_SERVICE_UP : COMMAND_SERVICE_DOWN,
                                  .node = m->config.self,
                                  .service = service,
                                  .incarnation = s->incarnation};
    s->asked = member_queue_add(m, now, &c, 0, true) == ERR_OK;
}

void member_service(struct member *m, struct instant now, enum service service,
                    struct incarnation incarnation, bool up)
{
    ASSERT(service > SERVICE_NONE);
    ASSERT(service < SERVICE_COUNT);
    ASSERT(incarnation.v >= m->services[service].incarnation.v);

    m->services[service].incarnation = incarnation;
    m->services[service].up = up;
    m->services[service].retry_at = now;
}

void member_withdraw(struct member *m, bool withdrawn)
{
    m->withdrawn = withdrawn;
}

/* -- From the driver. -- */

static void resend(struct member *m, struct instant at)
{
    member_queue_resend(m, at);
    member_read_resend(m, at);
}

/* A request that comes late, or twice, must not take the place of a newer one. The answer to that
 * one holds for it too. */
static void on_read_request(struct member *m, struct proc_id peer,
                            const struct msg_read_index *request)
{
    struct member_peer *p = &m->peers[peer.v - 1];
    if (request->seq > p->read_newest) {
        p->read_newest = request->seq;
        member_confirm_request(m, peer, request);
    }
}

/* Returns whether the message is about reads. */
static bool take_read_message(struct member *m, struct proc_id peer, const struct msg *msg)
{
    if (msg->kind == MSG_READ_INDEX) {
        on_read_request(m, peer, &msg->read_index);
    } else if (msg->kind == MSG_READ_INDEX_ANSWER) {
        on_read_answer(m, &msg->read_index_answer);
    } else if (msg->kind == MSG_READ_ROUND) {
        member_confirm_round(m, peer, &msg->read_round);
    } else if (msg->kind == MSG_READ_ROUND_ANSWER) {
        member_confirm_round_answer(m, peer, &msg->read_round_answer);
    } else {
        return false;
    }
    return true;
}

void member_message(struct member *m, struct instant now, struct proc_id peer,
                    const struct msg *msg)
{
    if (registry_node(m->config.registry, peer) == NULL || proc_id_eq(peer, m->config.self)) {
        m->dropped++;
        return;
    }
    if (member_lead_ignores(m, peer)) {
        return;
    }

    struct member_peer *p = &m->peers[peer.v - 1];
    p->counted = now;

    if (take_read_message(m, peer, msg)) {
        return;
    }

    if (msg->kind == MSG_PROPOSE && proc_id_eq(msg->propose.origin, peer)) {
        member_lead_propose(m, peer, msg);
    } else if (msg->kind == MSG_PROPOSED) {
        member_queue_answer(m, &msg->proposed, false);
    } else if (msg->kind == MSG_NOT_LEADER) {
        if (proc_id_eq(m->sent_to, peer) && msg->not_leader.seq == m->seq) {
            resend(m, instant_add(now, duration_ms(MEMBER_NOT_LEADER_WAIT_MS)));
        }
    } else if (msg->kind == MSG_LEASE_RENEW) {
        member_lead_renew(m, now, peer, &msg->lease_renew);
    } else if (msg->kind == MSG_LEASE_GRANTED) {
        on_granted(m, &msg->lease_granted);
    } else if (msg->kind == MSG_DISMISSED) {
        replica_members_dismiss(&m->replica, peer, msg->dismissed.index);
    } else {
        m->dropped++;
    }
}

void member_link_up(struct member *m, struct instant now, struct proc_id peer)
{
    if (registry_node(m->config.registry, peer) == NULL) {
        return;
    }

    m->peers[peer.v - 1].up = true;
    m->peers[peer.v - 1].read_newest = 0;
    m->peers[peer.v - 1].counted = now;
    ask_for_commit(m, peer);
    member_confirm_link_up(m);

    if (proc_id_eq(replica_leader(&m->replica), peer)) {
        resend(m, now);
        renew(m, now);
    }
}

void member_link_down(struct member *m, struct instant now, struct proc_id peer)
{
    if (registry_node(m->config.registry, peer) == NULL) {
        return;
    }

    struct member_peer *p = &m->peers[peer.v - 1];
    p->up = false;
    p->waits.commands_n = 0;
    member_confirm_link_down(m, peer);

    if (proc_id_eq(m->sent_to, peer) || proc_id_eq(replica_leader(&m->replica), peer)) {
        resend(m, now);
    }
}

void member_peer_lost(struct member *m, struct instant now, struct proc_id peer)
{
    replica_peer_lost(&m->replica, now, peer);
}

struct instant member_deadline(const struct member *m)
{
    struct instant at = instant_min(m->renew_at, replica_deadline(&m->replica));
    at = instant_min(at, instant_min(member_queue_deadline(m), member_read_deadline(m)));
    return m->leased ? instant_min(at, m->lease_until) : at;
}

void member_tick(struct member *m, struct instant now)
{
    struct duration period = m->config.topology->timers.lease_renew;
    if (instant_reached(now, m->renew_at)) {
        /* If our own loop was stalled, that time does not count as silence of the peers. A peer
         * may have been heard since the stall, so no sign of life moves beyond `now`. */
        struct duration late = instant_since(now, m->renew_at);
        if (PLANTED(STALE_REVOKE) && m->serving) {
            late.us = 0;
        }
        for (uint32_t i = 0; i < m->config.topology->procs_n && late.us > period.us; i++) {
            m->peers[i].counted = instant_min(instant_add(m->peers[i].counted, late), now);
        }

        m->renew_at = instant_add(now, period);
        renew(m, now);
        for (uint32_t i = 0; i < m->config.peers_n; i++) {
            ask_for_commit(m, m->config.peers[i].id);
        }
        member_lead_tick(m, now);
        member_queue_tick(m, now);
    }

    member_poll(m, now);
}

static void deliver_changes(struct member *m, struct instant now)
{
    if (m->changes_lost) {
        const struct registry_change all = {.kind = REGISTRY_CHANGE_ALL,
                                            .index = registry_applied(m->config.registry)};
        m->changes_lost = false;
        m->changes_n = 0;
        m->config.hooks.changed(m->config.hooks.context, now, &all);
    }

    while (m->changes_n > 0) {
        struct registry_change change = m->changes[m->changes_first];
        m->changes_first = (m->changes_first + 1) % MEMBER_CHANGES_MAX;
        m->changes_n--;
        m->config.hooks.changed(m->config.hooks.context, now, &change);
    }
    m->changes_first = 0; /* reuse the first slots, so that the other pages stay untouched */
}

void member_poll(struct member *m, struct instant now)
{
    replica_poll(&m->replica, now);

    /* A leader accepts batches before it serves, and may lose them without ever serving. */
    const bool leads = replica_state(&m->replica) == RAFT_STATE_LEADER;
    const uint64_t led_term = leads ? replica_term(&m->replica) : 0;
    if (m->led_term != 0 && m->led_term != led_term) {
        member_lead_end(m);
        member_confirm_end(m);
    }
    m->led_term = led_term;

    bool serving = replica_serving(&m->replica);
    if (serving && !m->serving) {
        member_lead_begin(m, now);
    }
    m->serving = serving;

    update_leader_lease(m, now);
    member_standing_update(m, now);
    report_lease_change(m, now);

    /* Send the next batch before delivering results, so that its disk write overlaps that work. */
    if (m->head < m->answered) {
        member_queue_send(m, now);
        replica_poll(&m->replica, now);
    }

    deliver_changes(m, now);
    member_queue_deliver(m, now);

    if (m->withdrawn && m->standing.stranded) {
        member_lead_declare_down(m, now, m->config.self);
    } else {
        for (enum service s = SERVICE_NONE + 1; s < SERVICE_COUNT; s++) {
            announce(m, now, s);
        }
    }

    member_lead_poll(m);
    member_queue_send(m, now);
    member_read_send(m, now);
    member_confirm_poll(m);
    replica_poll(&m->replica, now);
    member_read_deliver(m, now);
}

/* -- From the roles. -- */

enum err member_propose(struct member *m, struct instant now, const struct msg_command *command,
                        uint64_t tag)
{
    ASSERT(command->kind > COMMAND_NONE);
    ASSERT(command->kind < COMMAND_COUNT);
    if (!codec_text_is_clean(command->number) || !codec_text_is_clean(command->text)) {
        return ERR_INVALID;
    }
    return member_queue_add(m, now, command, tag, false);
}

enum err member_transfer(struct member *m, struct proc_id to)
{
    return replica_transfer(&m->replica, to);
}

void member_read_log(struct member *m, uint64_t after, uint32_t skip, struct msg_op_log *ret_page)
{
    replica_read_log(&m->replica, after, skip, &m->out, ret_page);
}

bool member_is_spare(const struct member *m)
{
    return replica_members_own(&m->replica) == MEMBERSHIP_SPARE;
}

bool member_reaches(const struct member *m, struct proc_id node)
{
    return proc_id_some(node) && (proc_id_eq(node, m->config.self) || m->peers[node.v - 1].up);
}

const struct replica *member_replica(const struct member *m)
{
    return &m->replica;
}
