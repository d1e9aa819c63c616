#include "node/replica/replica.h"

#include "node/base/minmax.h"
#include "node/base/plant.h"
#include "node/base/valid.h"
#include "node/replica/replica_campaign.h"
#include "node/replica/replica_change.h"
#include "node/replica/replica_entry.h"
#include "node/replica/replica_fsm.h"
#include "node/replica/replica_handover.h"
#include "node/replica/replica_members.h"
#include "node/replica/replica_progress.h"
#include "node/replica/replica_rejoin.h"
#include "node/replica/replica_seam.h"
#include "node/replica/replica_timers.h"
#include "proto/codec.h"

#include <string.h>

#define ENTRY_ALIGN    8
#define SLICE_EVERY_MS 3

#define LOST_RETRY_MIN_MS 1
#define LOST_RETRY_MAX_MS 5

static void trace(const struct replica *r, const struct event *event)
{
    world_trace(r->config.world, event);
}

static void put32(uint8_t *at, uint32_t v)
{
    for (unsigned i = 0; i < 4; i++) {
        at[i] = (uint8_t)(v >> (8 * i));
    }
}

static enum err err_from_raft(int code)
{
    switch (code) {
    case 0:
        return ERR_OK;
    case RAFT_NOMEM:
        return ERR_MEMORY;
    case RAFT_CORRUPT:
    case RAFT_MALFORMED:
        return ERR_CORRUPT;
    case RAFT_NOSPACE:
        return ERR_FULL;
    case RAFT_NOTLEADER:
    case RAFT_CANTCHANGE:
    case RAFT_LEADERSHIPLOST:
        return ERR_STATE;
    case RAFT_INVALID:
    case RAFT_NAMETOOLONG:
        return ERR_INVALID;
    default:
        return ERR_IO;
    }
}

/* -- Start and stop. -- */

static const struct replica_peer *self_of(const struct replica_config *config)
{
    for (uint32_t i = 0; i < config->peers_n; i++) {
        if (proc_id_eq(VALID_AT(config->peers, i).id, config->self)) {
            return &VALID_AT(config->peers, i);
        }
    }
    UNREACHABLE("a node is one of its cluster's nodes");
}

enum err replica_init(struct replica *r, const struct replica_config *config)
{
    const struct topology_timers *timers = &config->topology->timers;
    const struct replica_peer *self = self_of(config);
    ASSERT(config->peers_n <= NODES_MAX);

    memset(r, 0, offsetof(struct replica, next));
    r->config = *config;
    r->lost_at = r->timeout_at = INSTANT_NEVER;
    r->fsm = replica_fsm_make(r);

    int code = raft_init(&r->raft, config->io, &r->fsm, config->self.v, self->address);
    if (code != 0) {
        return err_from_raft(code);
    }
    r->raft.data = r;
    r->raft.tracer = NULL; /* the default tracer formats a line for every step, only to drop it */

    unsigned election = (unsigned)duration_to_ms(timers->raft_election);
    raft_set_election_timeout(&r->raft, election);
    raft_set_heartbeat_timeout(&r->raft, (unsigned)duration_to_ms(timers->raft_heartbeat));
    raft_set_install_snapshot_timeout(&r->raft, election * REPLICA_INSTALL_ELECTIONS);
    raft_set_pre_vote(&r->raft, !config->topology->raft.no_pre_vote);

    const struct topology_raft *log = &config->topology->raft;
    const uint32_t every = log->snapshot_every != 0 ? log->snapshot_every : TOPOLOGY_SNAPSHOT_EVERY;
    const uint32_t keeps = min(every, (uint32_t)TOPOLOGY_SNAPSHOT_KEEPS);
    r->snapshot_every = every;
    r->members = members_first(config->topology);
    raft_set_snapshot_threshold(&r->raft, every);
    raft_set_snapshot_trailing(&r->raft, log->snapshot_keeps != 0 ? log->snapshot_keeps : keeps);
    raft_set_max_inflight_entries(&r->raft, topology_entries_in_flight(log));
    raft_set_max_catch_up_round_duration(&r->raft, election * REPLICA_CATCH_UP_ELECTIONS);

    replica_log_init(&r->log, config->io);
    replica_seam_join(r);
    return ERR_OK;
}

static int bootstrap(struct replica *r)
{
    struct raft_configuration configuration;
    raft_configuration_init(&configuration);

    int code = 0;
    for (uint32_t i = 0; i < r->config.peers_n && code == 0; i++) {
        const struct replica_peer *peer = &VALID_AT(r->config.peers, i);
        const enum membership membership = members_of(r->members, peer->id);
        if (membership != MEMBERSHIP_SPARE) {
            code =
                raft_configuration_add(&configuration, peer->id.v, peer->address,
                                       membership == MEMBERSHIP_VOTER ? RAFT_VOTER : RAFT_STANDBY);
        }
    }

    if (code == 0) {
        code = raft_bootstrap(&r->raft, &configuration);
    }
    raft_configuration_close(&configuration);
    return code == RAFT_CANTBOOTSTRAP ? 0 : code; /* CANTBOOTSTRAP: not the first start */
}

enum err replica_start(struct replica *r)
{
    ASSERT(!r->running);
    replica_rejoin_start(r);

    int code = bootstrap(r);
    if (code == 0) {
        code = raft_start(&r->raft);
    }
    if (code != 0) {
        if (r->failure == ERR_OK) {
            r->failure = err_from_raft(code);
        }
        return r->failure;
    }

    r->kept_term = raft_current_term(&r->raft);
    r->running = true;
    return ERR_OK;
}

static void on_closed(struct raft *raft)
{
    struct replica *r = raft->data;
    r->closed = true;
}

void replica_close(struct replica *r)
{
    r->running = false;
    if (r->taking.copy != NULL) {
        raft_free(r->taking.copy);
        r->taking.copy = NULL;
        r->raft.legacy.closing = true; /* libraft accepts RAFT_CANCELED only while closing */
        r->taking.cb(r->taking.req, RAFT_CANCELED);
    }

    raft_close(&r->raft, on_closed);
}

bool replica_closed(const struct replica *r)
{
    return r->closed;
}

/* -- Leadership. -- */

static void confirmed(struct replica *r, bool ok)
{
    r->confirm_busy = false;
    r->config.hooks.confirmed(r->config.hooks.context, ok, raft_last_applied(&r->raft));
}

static void begin_serving(struct replica *r)
{
    if (r->serving_term != r->term) {
        r->serving_term = r->term;
        trace(r, &(struct event){.kind = EVENT_RAFT_SERVING,
                                 .value = (int64_t)raft_last_applied(&r->raft),
                                 .value2 = (int64_t)r->term});
    }
}

static void notice_state_change(struct replica *r)
{
    enum raft_role standing = (enum raft_role)raft_state(&r->raft);
    uint64_t term = raft_current_term(&r->raft);
    if (standing == r->standing && term == r->term) {
        return;
    }

    /* If the disks have no room for a new leader's first entry, libraft 0.22.1 does not record that
     * it became leader (convertToLeader). On stepping down it would then not fail the pending
     * requests, and we would queue the same request structs twice. Setting prev_state is safe: no
     * request was submitted since the state changed. */
    r->raft.legacy.prev_state = r->raft.state;

    /* The state or term changed, so libraft has failed all requests of the previous leadership. */
    bool confirm_pending = r->confirm_busy || r->confirm_wanted;
    bool was_leader = r->standing == RAFT_STATE_LEADER;

    r->standing = standing;
    r->term = term;
    r->barrier_busy = r->confirm_wanted = false;
    r->batches_n = r->flight_first = r->flight_n = 0;
    r->next_len = 0;

    struct event event = {.kind = EVENT_RAFT_STATE, .value = standing, .value2 = (int64_t)term};
    event.peer = replica_leader(r);
    trace(r, &event);

    if (was_leader && PLANTED(USURP)) {
        begin_serving(r);
    }
    if (confirm_pending) {
        confirmed(r, false);
    }
}

static void begin_barrier(struct replica *r, struct instant now, bool confirm)
{
    int code = raft_barrier(&r->raft, &r->barrier, NULL);
    if (code != 0) {
        return; /* no disk space, or no longer the leader: the next poll retries */
    }

    r->barrier_busy = true;
    r->barrier_at = now;
    if (confirm) {
        r->confirm_wanted = false;
        r->confirm_busy = true;
    }
}

static void count_commit(struct replica *r, struct duration latency)
{
    r->commits.n++;
    r->commits.sum.us += latency.us;
    r->commits.longest.us = max(r->commits.longest.us, latency.us);
}

static void end_barrier(struct replica *r)
{
    r->barrier_busy = false;
    r->passed = r->barrier_at;
    begin_serving(r);
    if (r->confirm_busy) {
        confirmed(r, true);
    }
}

/* The waiting batches that form the next entry. */
struct cut {
    uint32_t batches;
    size_t len;
    bool full; /* it cannot grow by waiting */
};

/* A batch is never split, so one from a node with a higher limit gets an entry of its own. */
static struct cut cut_entry(const struct replica *r)
{
    const uint32_t limit = r->config.topology->raft.commands_per_entry;
    if (limit == 0) {
        return (struct cut){.batches = r->batches_n, .len = r->next_len};
    }

    struct cut cut = {0};
    uint32_t commands = 0;
    for (; cut.batches < r->batches_n; cut.batches++) {
        const struct replica_batch *batch = &r->batches[cut.batches];
        if (cut.batches > 0 && commands + batch->commands > limit) {
            break;
        }
        commands += batch->commands;
        cut.len += batch->len;
    }

    cut.full = commands >= limit || cut.batches < r->batches_n;
    return cut;
}

/* Returns whether the entry is appended. */
static bool begin_entry(struct replica *r, struct instant now, struct cut cut)
{
    size_t len = (REPLICA_ENTRY_HEAD + cut.len + ENTRY_ALIGN - 1) / ENTRY_ALIGN * ENTRY_ALIGN;
    uint8_t *bytes = raft_calloc(1, len);
    if (bytes == NULL) {
        r->failure = ERR_MEMORY;
        return false;
    }

    put32(bytes, REPLICA_ENTRY_FORMAT);
    put32(bytes + 4, (uint32_t)cut.len);
    memcpy(bytes + REPLICA_ENTRY_HEAD, r->next, cut.len);

    struct replica_flight *f = &r->flight[(r->flight_first + r->flight_n) % REPLICA_FLIGHT_MAX];
    const struct raft_buffer buf = {.base = bytes, .len = len};
    int code = raft_apply(&r->raft, &f->request, &buf, 1, NULL);
    if (code == RAFT_NOTLEADER || code == RAFT_NOSPACE) {
        raft_free(bytes); /* lost leadership, or a majority of disks is full: retry later */
        return false;
    }
    if (code != 0) {
        r->failure = err_from_raft(code); /* libraft may have freed the buffer, so do not free it */
        return false;
    }

    f->since = now;
    r->flight_n++;
    r->next_len -= cut.len;
    r->batches_n -= cut.batches;
    memmove(r->next, r->next + cut.len, r->next_len);
    memmove(r->batches, r->batches + cut.batches, r->batches_n * sizeof r->batches[0]);
    return true;
}

static void begin_entries(struct replica *r, struct instant now)
{
    const uint32_t window =
        min(topology_entries_in_flight(&r->config.topology->raft), (uint32_t)REPLICA_FLIGHT_MAX);
    while (r->batches_n > 0 && r->flight_n < window && r->failure == ERR_OK) {
        const struct cut cut = cut_entry(r);
        if ((r->flight_n > 0 && !cut.full) || !begin_entry(r, now, cut)) {
            return;
        }
    }
}

static void end_entries(struct replica *r, struct instant now, uint64_t applied)
{
    while (r->flight_n > 0 && applied >= r->flight[r->flight_first].request.index) {
        count_commit(r, instant_since(now, r->flight[r->flight_first].since));
        r->flight_n--;
        r->flight_first = r->flight_n > 0 ? (r->flight_first + 1) % REPLICA_FLIGHT_MAX : 0;
    }
}

static void lead(struct replica *r, struct instant now)
{
    uint64_t applied = raft_last_applied(&r->raft);
    if (PLANTED(SERVE_EARLY)) {
        begin_serving(r);
    }

    if (r->barrier_busy && applied >= r->barrier.index) {
        count_commit(r, instant_since(now, r->barrier_at));
        end_barrier(r);
    }
    end_entries(r, now, applied);

    if (!r->barrier_busy && (r->serving_term != r->term || r->confirm_wanted)) {
        begin_barrier(r, now, r->confirm_wanted);
    }
    if (r->serving_term == r->term) {
        begin_entries(r, now);
    }
}

/* libraft's getters take a non-const pointer, but write nothing. */
static struct raft *raft_at(const struct replica *r)
{
    union {
        const struct raft *constant;
        struct raft *variable;
    } u = {.constant = &r->raft};
    return u.variable;
}

bool replica_leads(const struct replica *r)
{
    return r->running && r->standing == RAFT_STATE_LEADER &&
           raft_state(raft_at(r)) == RAFT_LEADER && r->term == raft_current_term(&r->raft);
}

/* -- Early election when the connection to the leader closes. -- */

/* This node's position among the voters other than `leader`, by id. */
static uint32_t rank_without(const struct replica *r, struct proc_id leader)
{
    uint32_t rank = 0;
    for (uint32_t i = 0; i < r->raft.configuration.n; i++) {
        const struct raft_server *s = &r->raft.configuration.servers[i];
        rank += s->role == RAFT_VOTER && s->id < r->config.self.v && s->id != leader.v;
    }
    return rank;
}

void replica_peer_lost(struct replica *r, struct instant now, struct proc_id peer)
{
    if (r->config.topology->raft.no_fast_failover) {
        return;
    }
    if (!r->running || raft_state(&r->raft) != RAFT_FOLLOWER || !proc_id_some(peer) ||
        !proc_id_eq(replica_leader(r), peer) || replica_members_own(r) != MEMBERSHIP_VOTER ||
        r->rejoin.abstains) {
        return;
    }

    struct duration election = r->config.topology->timers.raft_election;
    struct duration step = {election.us / REPLICA_STAGGER_DIVISOR * rank_without(r, peer)};
    replica_seam_forget_leader(r);
    r->lost_term = raft_current_term(&r->raft);
    r->lost_at = instant_add(now, step);
    r->lost_until = instant_add(r->lost_at, election);
}

/* Whether the term is unchanged, no leader is known, and this node has not won a pre-vote yet. */
static bool still_leaderless(const struct replica *r)
{
    int state = (int)raft_state(raft_at(r));
    return raft_current_term(&r->raft) == r->lost_term && !proc_id_some(replica_leader(r)) &&
           (state == RAFT_FOLLOWER ||
            (state == RAFT_CANDIDATE && r->raft.candidate_state.in_pre_vote));
}

/* The other voters usually notice the loss within a millisecond, so the first retries come soon. */
static struct duration retry_wait(const struct replica *r, struct instant now)
{
    const int64_t began_us = r->lost_until.us - r->config.topology->timers.raft_election.us;
    const int64_t wait_us = max(now.us - began_us, duration_ms(LOST_RETRY_MIN_MS).us);
    return (struct duration){min(wait_us, duration_ms(LOST_RETRY_MAX_MS).us)};
}

/* Campaign again and again until `lost_until`. One attempt is not enough: libraft does not campaign
 * while it is writing entries, and voters that have not noticed the loss yet refuse. A node that
 * meanwhile learns of its removal stops. */
static void campaign_after_loss(struct replica *r, struct instant now)
{
    if (!instant_reached(now, r->lost_at)) {
        return;
    }

    if (!still_leaderless(r) || replica_members_stays_out(r) ||
        instant_reached(now, r->lost_until)) {
        r->lost_at = INSTANT_NEVER;
        return;
    }

    r->lost_at = instant_add(instant_add(now, retry_wait(r, now)), r->round_trip);
    (void)replica_campaign_begin(r, RAFT_CAUSE_LOST_LEADER);
}

void replica_insist(struct replica *r)
{
    r->insists_in = replica_term(r);
}

void replica_ask_unopposed(struct replica *r)
{
    r->unopposed_until = r->config.io->time(r->config.io) + r->raft.election_timeout;
}

bool replica_timers_held(const struct replica *r)
{
    return r->timers_held != NULL && *r->timers_held;
}

void replica_forget_leader(struct replica *r)
{
    replica_seam_forget_leader(r);
}

enum err replica_time_out(struct replica *r)
{
    if (!r->running || raft_state(&r->raft) == RAFT_LEADER ||
        replica_members_own(r) != MEMBERSHIP_VOTER || r->rejoin.abstains) {
        return ERR_STATE;
    }

    trace(r, &(struct event){.kind = EVENT_RAFT_TIMEOUT});
    replica_insist(r);
    if (!replica_campaign_begin(r, RAFT_CAUSE_ORDER)) {
        trace(r, &(struct event){.kind = EVENT_RAFT_DECLINED,
                                 .text = "does not stand: it is still writing to its disk"});
    }
    return ERR_OK;
}

void replica_yield(struct replica *r)
{
    err_ignore(replica_handover_begin(r, replica_progress_best(r), RAFT_CAUSE_NO_LEASE),
               "tried again later");
}

enum err replica_transfer(struct replica *r, struct proc_id to)
{
    return replica_handover_begin(r, to, RAFT_CAUSE_ORDER);
}

void replica_notice(struct replica *r)
{
    if (r->running && r->failure == ERR_OK) {
        replica_campaign_notice(r);
        replica_handover_notice(r);
        replica_change_notice(r);
    }
}

void replica_poll(struct replica *r, struct instant now)
{
    r->timeout_at = INSTANT_NEVER;
    if (r->running && r->failure == ERR_OK) {
        campaign_after_loss(r, now);
        r->timeout_at = replica_seam_timer(r, now);
    }
    if (!r->running || r->failure != ERR_OK) {
        return; /* after a failure, do not report a term that may not be on disk */
    }

    if (r->taking.copy != NULL && instant_reached(now, r->taking.next_at)) {
        r->taking.next_at = instant_add(now, duration_ms(SLICE_EVERY_MS));
        replica_fsm_slice(r);
    }

    replica_notice(r);
    notice_state_change(r);
    replica_members_notice(r);
    if (r->standing == RAFT_STATE_LEADER) {
        lead(r, now);
        replica_progress_poll(r);
    }
}

struct instant replica_deadline(const struct replica *r)
{
    if (!r->running) {
        return INSTANT_NEVER;
    }

    const bool taking_snapshot = r->taking.copy != NULL && r->failure == ERR_OK;
    const struct instant campaign_at = instant_min(r->lost_at, r->timeout_at);
    return taking_snapshot ? instant_min(campaign_at, r->taking.next_at) : campaign_at;
}

/* -- Requests. -- */

enum err replica_submit(struct replica *r, const struct msg *propose)
{
    ASSERT(propose->kind == MSG_PROPOSE);
    if (!replica_leads(r)) {
        return ERR_STATE;
    }

    if (r->batches_n == REPLICA_BATCHES_MAX) {
        return ERR_FULL;
    }

    const size_t room = REPLICA_ENTRY_MAX - REPLICA_ENTRY_HEAD - ENTRY_ALIGN - r->next_len;
    size_t len = 0;
    TRY(codec_pack(propose, r->next + r->next_len, room, &len));

    r->next_len += len;
    r->batches[r->batches_n++] =
        (struct replica_batch){.len = (uint32_t)len, .commands = propose->propose.commands_n};
    return ERR_OK;
}

enum err replica_confirm(struct replica *r)
{
    if (!replica_leads(r)) {
        return ERR_STATE;
    }
    r->confirm_wanted = true;
    return ERR_OK;
}

/* -- Getters. -- */

bool replica_serving(const struct replica *r)
{
    return (replica_leads(r) || PLANTED(USURP)) && r->serving_term == r->term;
}

struct instant replica_passed(const struct replica *r)
{
    return r->passed;
}

struct proc_id replica_leader(const struct replica *r)
{
    raft_id id = 0;
    const char *address = NULL;
    raft_leader(raft_at(r), &id, &address);
    return (struct proc_id){(uint16_t)id};
}

uint64_t replica_term(const struct replica *r)
{
    return raft_current_term(&r->raft);
}

enum raft_role replica_state(const struct replica *r)
{
    return r->running ? (enum raft_role)raft_state(raft_at(r)) : RAFT_STATE_UNAVAILABLE;
}

uint64_t replica_applied(const struct replica *r)
{
    return raft_last_applied(raft_at(r));
}

uint64_t replica_committed(const struct replica *r)
{
    return raft_commit_index(&r->raft);
}

uint64_t replica_stored(const struct replica *r)
{
    return r->raft.last_stored;
}

uint64_t replica_last(const struct replica *r)
{
    return raft_last_index(raft_at(r));
}

bool replica_trails(const struct replica *r)
{
    return replica_last(r) < r->leader_commit;
}

uint64_t replica_snapshot(const struct replica *r)
{
    return r->raft.trail.snapshot.index;
}

void replica_compact(struct replica *r)
{
    if (replica_snapshot(r) < replica_applied(r)) {
        r->snapshot_ordered = true;
        raft_set_snapshot_threshold(&r->raft, 1);
    } else {
        trace(r, &(struct event){.kind = EVENT_RAFT_DECLINED,
                                 .text = "takes no snapshot: it has applied nothing new"});
    }
}

void replica_read_log(const struct replica *r, uint64_t after, uint32_t skip, struct msg *scratch,
                      struct msg_op_log *ret_page)
{
    replica_log_page(&r->log, after, skip, scratch, ret_page);
    ret_page->commit = replica_committed(r);
    ret_page->applied = replica_applied(r);
    ret_page->snapshot = replica_snapshot(r);
}

enum err replica_failure(const struct replica *r)
{
    return r->failure;
}
