#include "node/replica/replica_progress.h"

#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/replica/replica_members.h"
#include "node/replica/replica_seam.h"
#include "node/replica/replica_timers.h"

#include <string.h>

#define KNOWN_VERSION 2201

static_assert(MAX_op_follower >= NODES_MAX, "every follower has a row, and so has the node itself");

/* libraft has no getter for a follower's replication mode (probe, pipeline, snapshot) or its
 * next index. In KNOWN_VERSION they are the first fields of a private struct of this size. A real
 * node only reads them, for display. */
struct private_progress {
    unsigned short state;
    uint64_t next_index;
    uint64_t rest[5];
};

static enum progress progress_at(const struct replica *r, unsigned i)
{
    if (RAFT_VERSION_NUMBER != KNOWN_VERSION) {
        return PROGRESS_UNKNOWN;
    }

    const struct private_progress *all = (const void *)r->raft.leader_state.progress;
    return (enum progress)(PROGRESS_PROBE + all[i].state);
}

uint32_t replica_progress_list(const struct replica *r, struct msg_op_follower ret[MAX_op_follower])
{
    uint32_t n = 0;
    for (unsigned i = 0; r->running && i < r->raft.configuration.n && n < NODES_MAX - 1; i++) {
        const struct raft_server *s = &r->raft.configuration.servers[i];
        raft_index match = 0;
        if (s->id != r->raft.id && s->id <= PROCS_MAX && s->role != RAFT_SPARE &&
            raft_match_index(&r->raft, s->id, &match) == 0) {
            ret[n++] = (struct msg_op_follower){
                .node = {(uint16_t)s->id}, .progress = progress_at(r, i), .match = match};
        }
    }
    return n;
}

uint64_t replica_progress_next(const struct replica *r, struct proc_id follower)
{
    if (RAFT_VERSION_NUMBER != KNOWN_VERSION || r->raft.state != RAFT_LEADER) {
        return 0;
    }

    const struct private_progress *all = (const void *)r->raft.leader_state.progress;
    for (unsigned i = 0; i < r->raft.configuration.n; i++) {
        if (r->raft.configuration.servers[i].id == follower.v) {
            return all[i].next_index;
        }
    }
    return 0;
}

static uint64_t now_ms(const struct replica *r)
{
    return r->config.io->time(r->config.io);
}

static bool is_responsive(const struct replica *r, const struct replica_follower *f)
{
    return f->term == replica_term(r) && f->heard != 0 &&
           now_ms(r) - f->heard < r->raft.election_timeout;
}

uint64_t replica_progress_heard(const struct replica *r)
{
    uint64_t heard = proc_set_of(r->config.self);
    for (uint16_t v = 1; v <= PROCS_MAX; v++) {
        if (is_responsive(r, &r->followers[v - 1])) {
            heard |= UINT64_C(1) << v;
        }
    }
    return heard;
}

struct proc_id replica_progress_best(const struct replica *r)
{
    const uint64_t able = replica_progress_heard(r) & replica_members(r).voters;
    struct msg_op_follower all[MAX_op_follower];
    const uint32_t n = replica_progress_list(r, all);

    struct msg_op_follower best = {0};
    for (uint32_t i = 0; i < n; i++) {
        if (proc_set_has(able, all[i].node) && all[i].match > best.match) {
            best = all[i];
        }
    }
    return best.node;
}

/* A follower's record, reset in each new term. NULL if this node does not lead or `id` is
 * invalid. */
static struct replica_follower *follower_of(struct replica *r, raft_id id)
{
    if (r->raft.state != RAFT_LEADER || id == 0 || id > PROCS_MAX) {
        return NULL;
    }

    struct replica_follower *f = &r->followers[id - 1];
    if (f->term != replica_term(r)) {
        *f = (struct replica_follower){.term = replica_term(r)};
    }
    return f;
}

/* A follower whose log was damaged or replaced reports a lower index than before. libraft 0.22.1
 * treats these answers as delayed, and sends it no entries for the rest of the term
 * (progressMaybeDecrement and progressMaybeUpdate, src/progress.c). Raising the term in the answer
 * forces an election, after which the leader probes every follower again. Answers can really be
 * delayed, for example after a pause, so wait REPLICA_LOST_LOG_ELECTIONS timeouts first.
 *
 * Only a refusal shows that the follower lacks entries. An acknowledgement tells what is on its
 * disk, which is less during a slow write, and 0 while it installs a snapshot. */
static void detect_lost_log(const struct replica *r, struct replica_follower *f,
                            struct raft_append_entries_result *m)
{
    if (m->last_log_index >= f->stored) {
        if (m->rejected == 0) {
            f->stored = m->last_log_index;
        }
        f->less_since = 0;
    } else if (f->less_since == 0) {
        f->less_since = m->rejected != 0 ? f->heard : 0;
    } else if (f->heard - f->less_since >=
               (uint64_t)REPLICA_LOST_LOG_ELECTIONS * r->raft.election_timeout) {
        m->term++;
    }
}

static void trace(const struct replica *r, enum event_kind kind, struct proc_id peer,
                  uint64_t value, uint64_t value2)
{
    world_trace(r->config.world, &(struct event){.kind = kind,
                                                 .peer = peer,
                                                 .value = (int64_t)value,
                                                 .value2 = (int64_t)value2});
}

static void trace_repair(const struct replica *r, struct proc_id peer, enum raft_cause cause,
                         uint64_t index, uint32_t refusals)
{
    const struct event e = raft_cause_put(cause, (struct event){.kind = EVENT_RAFT_REPAIR,
                                                                .peer = peer,
                                                                .value = (int64_t)index,
                                                                .value2 = refusals});
    world_trace(r->config.world, &e);
}

/* A refusal of an entry that the follower has confirmed since is a late one. */
static void count_refusal(const struct replica *r, struct replica_follower *f, struct proc_id peer,
                          uint64_t rejected)
{
    raft_index match = 0;
    if (raft_match_index(&r->raft, peer.v, &match) != 0 || rejected <= match) {
        return;
    }

    if (f->repair.refusals++ == 0) {
        f->repair.refused = rejected;
        trace_repair(r, peer, RAFT_CAUSE_BEGUN, rejected, 1);
    }
}

static void end_repair(const struct replica *r, struct replica_follower *f, struct proc_id peer)
{
    const struct replica_repair *repair = &f->repair;
    raft_index match = 0;
    if (repair->refusals > 0 && raft_match_index(&r->raft, peer.v, &match) == 0 &&
        match >= repair->refused) {
        trace_repair(r, peer, repair->by_snapshot ? RAFT_CAUSE_BY_SNAPSHOT : RAFT_CAUSE_REPAIRED,
                     repair->by_snapshot ? 0 : repair->from, repair->refusals);
        f->repair = (struct replica_repair){0};
    }
}

void replica_progress_send(struct replica *r, const struct raft_message *message)
{
    const bool is_snapshot = message->type == RAFT_INSTALL_SNAPSHOT;
    const struct raft_append_entries *m = &message->append_entries;
    const struct proc_id peer = {(uint16_t)message->server_id};
    struct replica_follower *f = follower_of(r, message->server_id);
    if (f == NULL) {
        return;
    }

    /* libraft acts on an answer before the next poll, with more entries or the order to stand. A
     * repair that the answer has completed must end before those. */
    end_repair(r, f, peer);
    if (!is_snapshot && message->type != RAFT_APPEND_ENTRIES) {
        return;
    }

    memmove(f->sent_at + 1, f->sent_at, sizeof f->sent_at - sizeof f->sent_at[0]);
    f->sent_at[0] = now_ms(r);

    struct replica_repair *repair = &f->repair;
    if (is_snapshot) {
        repair->by_snapshot = repair->refusals > 0;
        trace(r, EVENT_RAFT_SNAPSHOT_SENT, peer, message->install_snapshot.last_index,
              replica_term(r));
    } else if (repair->refusals > 0 && (repair->from == 0 || m->prev_log_index < repair->from)) {
        repair->from = m->prev_log_index + 1;
    }
}

/* When the message was sent that a follower answers now. An answer does not name its message, but
 * it cannot be to one that is younger than a round trip. */
static uint64_t asked_at(const struct replica *r, const struct replica_follower *f)
{
    const uint64_t now = now_ms(r);
    uint64_t at = now;
    for (size_t i = 0; i < REPLICA_SENDS && f->sent_at[i] != 0; i++) {
        at = f->sent_at[i];
        if (now - at >= (uint64_t)duration_to_ms(r->round_trip)) {
            break;
        }
    }
    return at;
}

/* An era begins far above the last index, and the indexes between hold no entries. */
static uint64_t count_lacked(const struct replica *r, uint64_t has)
{
    const uint64_t era = r->config.era.index, committed = replica_committed(r);
    return committed - max(has, era > 0 && era <= committed ? era - 1 : 0);
}

void replica_progress_receive(struct replica *r, struct raft_message *message)
{
    struct raft_append_entries_result *m = &message->append_entries_result;
    struct replica_follower *f = follower_of(r, message->server_id);
    if (message->type != RAFT_APPEND_ENTRIES_RESULT || f == NULL || m->term != f->term) {
        return;
    }

    /* A follower that returns after a silence starts a catch-up, which is traced when it ends. */
    uint64_t has = m->last_log_index;
    if (f->stored != 0) {
        has = min(has, f->stored);
    }
    if (!is_responsive(r, f) && f->lacked == 0 &&
        has + REPLICA_PROGRESS_IN_FLIGHT < replica_committed(r)) {
        f->lacked = count_lacked(r, has);
        f->behind_since = asked_at(r, f);
    }
    count_refusal(r, f, (struct proc_id){(uint16_t)message->server_id}, m->rejected);

    f->heard = now_ms(r);
    detect_lost_log(r, f, m);
}

void replica_progress_awaits(struct replica *r, struct proc_id node, uint64_t index)
{
    struct replica_follower *f = follower_of(r, node.v);
    if (f != NULL) {
        f->awaits = index;
    }
}

/* After a cut, libraft probes a follower until that confirms a new entry, and sends it this entry
 * only with the next heartbeat. In an exercise, a write must leave for all followers at once. */
static void end_probes(struct replica *r)
{
    struct private_progress *all = (void *)r->raft.leader_state.progress;
    for (unsigned i = 0; i < r->raft.configuration.n; i++) {
        const raft_id id = r->raft.configuration.servers[i].id;
        const struct replica_follower *f = follower_of(r, id);
        if (f != NULL && progress_at(r, i) == PROGRESS_PROBE && is_responsive(r, f) &&
            f->stored == replica_last(r) && all[i].next_index == f->stored + 1) {
            all[i].state = PROGRESS_PIPELINE - PROGRESS_PROBE;
        }
    }
}

void replica_progress_poll(struct replica *r)
{
    if (replica_timers_held(r)) {
        end_probes(r);
    }

    struct msg_op_follower all[MAX_op_follower];
    const uint32_t n = replica_progress_list(r, all);
    for (uint32_t i = 0; i < n; i++) {
        const struct msg_op_follower *row = &all[i];
        struct replica_follower *f = follower_of(r, row->node.v);

        if (f->progress != row->progress) {
            f->progress = (enum progress)row->progress;
            const uint64_t unconfirmed = row->match > 0 ? replica_last(r) - row->match : 0;
            world_trace(r->config.world, &(struct event){.kind = EVENT_RAFT_PROGRESS,
                                                         .peer = row->node,
                                                         .epoch = (uint32_t)row->match,
                                                         .value = row->progress,
                                                         .value2 = (int64_t)unconfirmed});
        }

        end_repair(r, f, row->node);

        if (f->lacked != 0 && row->match >= replica_committed(r)) {
            trace(r, EVENT_RAFT_CAUGHT_UP, row->node, f->lacked,
                  (now_ms(r) - f->behind_since) * 1000);
            f->lacked = 0;
        }

        if (f->awaits != 0 && row->match >= f->awaits) {
            replica_seam_heartbeat(r, row->node, row->match);
            f->awaits = 0;
        }
    }
}
