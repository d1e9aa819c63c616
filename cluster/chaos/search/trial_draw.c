#include "cluster/chaos/search/trial_draw.h"

#include "cluster/chaos/runner/scenario_reach.h"
#include "cluster/chaos/runner/scenario_timed.h"
#include "cluster/sim/sim_life.h"
#include "cluster/sim/sim_world.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/process/node.h"
#include "node/replica/replica_seam.h"

#define GRAIN_US           100 /* of the times in a file */
#define GAP_LATENCIES      3   /* between two steps, at most */
#define ELECTION_LATENCIES 10
#define CONNECT_US         3000   /* after a heal */
#define PAUSE_EVERY        200    /* steps */
#define PAUSE_US_MAX       700000 /* longer than a lease */
#define DELAY_MS_MAX       200
#define SLOW_MS_MAX        60
#define STALL_MS_MAX       400
#define LATE_MS_MAX        600 /* for a trapped message; long enough for a restart, or a lease */
#define DRIFT_PERCENT      5
#define CUE_US             1000 /* for how long a cue is fresh */
#define FLIGHTS_MAX        32   /* for a `duplicate`, which may double the messages in flight */
#define TRIES              8    /* to draw a step that can be done */

#define COUNT(a) (sizeof(a) / sizeof(a)[0])

/* The servers at the moment of a step, as proc_sets. */
struct moment {
    struct trial_draw *draw;
    const struct scenario_step_state *st;
    uint64_t all, alive, running;
    uint64_t leaders; /* by their own account */
    uint64_t leader;  /* whom a majority follows; 0: nobody */
    uint64_t electable;
};

static uint64_t below(struct trial_draw *d, uint64_t n)
{
    return rand_below(&d->rand, n);
}

static bool one_in(struct trial_draw *d, uint64_t n)
{
    return below(d, n) == 0;
}

uint64_t trial_draw_one_of(struct trial_draw *d, uint64_t set)
{
    for (uint64_t skip = set != 0 ? below(d, members_count(set)) : 0; skip > 0; skip--) {
        set &= set - 1;
    }
    return set & -set;
}

static uint64_t one_of(const struct moment *m, uint64_t set)
{
    return trial_draw_one_of(m->draw, set);
}

/* Half of the steps hit a leader. */
static uint64_t victim_of(const struct moment *m, uint64_t set)
{
    return one_of(m, (set & m->leaders) != 0 && one_in(m->draw, 2) ? set & m->leaders : set);
}

static int64_t some_ms(const struct moment *m, uint64_t most)
{
    return 1000 * (1 + (int64_t)below(m->draw, 1 + below(m->draw, most)));
}

/* -- The kinds of step. Each returns false if there is nothing that it could act on. -- */

static bool aim(struct trial_step *step, enum scenario_step_kind kind, uint64_t target)
{
    step->step = kind;
    step->target = target;
    return target != 0;
}

/* A client that retries sends its last write again, to any server. */
static bool draw_write(const struct moment *m, struct trial_step *step)
{
    struct trial_step *last = &m->draw->last_write;
    if (last->value == 0 || !one_in(m->draw, 8)) {
        last->number = TRIAL_FIRST_NUMBER + (uint32_t)below(m->draw, m->draw->keys);
        last->value = max(last->value + 1, (uint32_t)TRIAL_FIRST_VALUE);
    }

    step->number = last->number;
    step->value = last->value;
    step->deletes = one_in(m->draw, 6);
    return aim(step, SCENARIO_WRITE, victim_of(m, m->alive));
}

static bool draw_read(const struct moment *m, struct trial_step *step)
{
    step->number = max(m->draw->last_write.number, (uint32_t)TRIAL_FIRST_NUMBER);
    return aim(step, SCENARIO_READ, victim_of(m, m->alive));
}

static bool draw_time_out(const struct moment *m, struct trial_step *step)
{
    const uint64_t voters = m->st->cluster_status->members.voters;
    return aim(step, SCENARIO_TIME_OUT, one_of(m, m->running & voters & ~m->leaders));
}

static bool draw_lead(const struct moment *m, struct trial_step *step)
{
    return m->leader != 0 && aim(step, SCENARIO_LEAD, one_of(m, m->electable & ~m->leaders));
}

static bool draw_snapshot(const struct moment *m, struct trial_step *step)
{
    return aim(step, SCENARIO_SNAPSHOT, victim_of(m, scenario_reach_running(m->st)));
}

static bool draw_member(const struct moment *m, struct trial_step *step)
{
    const struct members members = m->st->cluster_status->members;
    const uint64_t spares = m->all & ~(members.voters | members.standbys);
    if (spares != 0 && !one_in(m->draw, 4)) {
        return aim(step, SCENARIO_ADD, one_of(m, spares));
    }
    if (members.standbys != 0 && one_in(m->draw, 2)) {
        return aim(step, SCENARIO_PROMOTE, one_of(m, members.standbys));
    }

    const bool spares_voter = members_count(members.voters) > MEMBERS_VOTERS_MIN;
    return aim(step, SCENARIO_REMOVE,
               one_of(m, members.standbys | (spares_voter ? members.voters : 0)));
}

static bool draw_crash(const struct moment *m, struct trial_step *step)
{
    static const enum fault_kind hows[] = {FAULT_CRASH, FAULT_CRASH, FAULT_POWER, FAULT_STOP};
    step->how = hows[below(m->draw, COUNT(hows))];
    return aim(step, SCENARIO_BREAK, victim_of(m, step->how == FAULT_STOP ? m->running : m->alive));
}

/* All servers lose their power at once, one in each step. */
static bool draw_outage(const struct moment *m, struct trial_step *step)
{
    m->draw->doomed = m->alive;
    step->how = FAULT_POWER;
    return aim(step, SCENARIO_BREAK, one_of(m, m->alive));
}

static bool draw_wipe(const struct moment *m, struct trial_step *step)
{
    step->how = FAULT_CRASH;
    step->wipe = true;
    if (!aim(step, SCENARIO_BREAK, victim_of(m, m->alive))) {
        return false;
    }

    const struct sim_fault wipe = {
        .kind = FAULT_CRASH, .target = proc_set_first(step->target), .wipe = true};
    return sim_world_obstacle(m->st->ops->world, &wipe) == NULL;
}

static bool draw_hang(const struct moment *m, struct trial_step *step)
{
    step->how = FAULT_HANG;
    return aim(step, SCENARIO_BREAK, victim_of(m, m->running));
}

static bool draw_slow_disk(const struct moment *m, struct trial_step *step)
{
    step->how = FAULT_DISK_SLOW;
    step->by_us = some_ms(m, SLOW_MS_MAX);
    return aim(step, SCENARIO_BREAK, victim_of(m, m->alive));
}

static bool draw_bad_disk(const struct moment *m, struct trial_step *step)
{
    static const enum fault_kind hows[] = {FAULT_DISK_STALL, FAULT_DISK_FULL, FAULT_DISK_ERROR};
    step->how = hows[below(m->draw, COUNT(hows))];
    step->by_us = step->how == FAULT_DISK_STALL ? some_ms(m, STALL_MS_MAX) : 0;
    return aim(step, SCENARIO_BREAK, victim_of(m, m->running));
}

static bool cut_off(const struct moment *m, struct trial_step *step, uint64_t server)
{
    step->step = SCENARIO_CUT;
    step->from = server;
    step->to = m->all & ~server;
    return server != 0;
}

/* A leader is cut off, and then takes a write. Its successor will overwrite that entry. */
static bool draw_stranding(const struct moment *m, struct trial_step *step)
{
    if (m->leader != 0 && draw_write(m, &m->draw->sequel)) {
        m->draw->sequel.target = m->leader;
    }
    return cut_off(m, step, m->leader);
}

static bool draw_partition(const struct moment *m, struct trial_step *step)
{
    step->step = SCENARIO_CUT;
    step->from = victim_of(m, m->all);
    if (members_count(m->all) > TRIAL_SERVERS_MIN) {
        step->from |= one_in(m->draw, 2) ? one_of(m, m->all) : 0;
    }
    step->to = m->all & ~step->from;
    return true;
}

static bool draw_link_cut(const struct moment *m, struct trial_step *step)
{
    step->step = SCENARIO_CUT;
    step->from = victim_of(m, m->all);
    step->to = victim_of(m, m->all & ~step->from);
    step->one_way = one_in(m->draw, 2);
    return true;
}

/* The messages of one link, or all that its sender has in flight. */
static bool aim_at_messages(const struct moment *m, enum scenario_step_kind kind,
                            struct trial_step *step)
{
    const struct sim_net *net = sim_world_net(m->st->ops->world);
    uint64_t seen = 0;
    for (struct sim_net_flight f = {0}; sim_net_flight_next(net, f.number, &f);) {
        if (one_in(m->draw, ++seen)) {
            step->from = proc_set_of(f.from);
            step->to = proc_set_of(f.to);
        }
    }

    step->step = kind;
    if (one_in(m->draw, 4)) {
        step->to = m->all & ~step->from;
    }
    step->by_us = kind != SCENARIO_DROP ? some_ms(m, DELAY_MS_MAX) : 0;
    return seen > 0 && (kind != SCENARIO_DUPLICATE || seen < FLIGHTS_MAX);
}

static bool draw_drop(const struct moment *m, struct trial_step *step)
{
    return aim_at_messages(m, SCENARIO_DROP, step);
}

static bool draw_delay(const struct moment *m, struct trial_step *step)
{
    return aim_at_messages(m, SCENARIO_DELAY, step);
}

static bool draw_duplicate(const struct moment *m, struct trial_step *step)
{
    return aim_at_messages(m, SCENARIO_DUPLICATE, step);
}

/* A trap between a leader and a follower, and then the request that walks into it. The messages of
 * a lease come by themselves. */
static bool draw_trap(const struct moment *m, struct trial_step *step)
{
    static const enum scenario_step_kind hows[] = {SCENARIO_DROP, SCENARIO_DELAY, SCENARIO_DELAY,
                                                   SCENARIO_DUPLICATE, SCENARIO_DUPLICATE};
    static const enum sim_traps_prey preys[] = {SIM_TRAPS_READS, SIM_TRAPS_READS, SIM_TRAPS_WRITES,
                                                SIM_TRAPS_WRITES, SIM_TRAPS_LEASES};
    const uint64_t leader = one_of(m, m->leaders);
    const uint64_t follower = one_of(m, m->running & ~m->leaders);
    if (leader == 0 || follower == 0) {
        return false;
    }

    const bool downwards = one_in(m->draw, 2);
    step->step = hows[below(m->draw, COUNT(hows))];
    step->of = preys[below(m->draw, COUNT(preys))];
    step->from = downwards ? leader : follower;
    step->to = downwards ? follower : leader;
    step->by_us = step->step != SCENARIO_DROP ? some_ms(m, LATE_MS_MAX) : 0;

    struct trial_step *sequel = &m->draw->sequel;
    if ((step->of == SIM_TRAPS_READS && draw_read(m, sequel)) ||
        (step->of == SIM_TRAPS_WRITES && draw_write(m, sequel))) {
        sequel->target = follower;
    }
    return true;
}

/* One fault, or all of them. */
static bool draw_heal(const struct moment *m, struct trial_step *step)
{
    step->step = SCENARIO_HEAL;
    if (m->st->faults_n > 1 && !one_in(m->draw, 3)) {
        const struct scenario_fault *f = &m->st->faults[below(m->draw, m->st->faults_n)];
        step->target = proc_id_some(f->target) ? proc_set_of(f->target) : 0;
        step->from = f->cut.from;
        step->to = f->cut.to;
    }
    return m->st->faults_n > 0;
}

static const struct kind {
    bool (*draw)(const struct moment *m, struct trial_step *step);
    uint32_t weight;
    bool is_in_every_trial;
} kinds[] = {
    {draw_write, 14, true},     {draw_read, 8, true},       {draw_time_out, 4, true},
    {draw_heal, 10, true},      {draw_lead, 20, true},      {draw_snapshot, 3, false},
    {draw_member, 4, false},    {draw_crash, 6, false},     {draw_outage, 1, false},
    {draw_wipe, 2, false},      {draw_hang, 3, false},      {draw_slow_disk, 2, false},
    {draw_partition, 6, false}, {draw_link_cut, 3, false},  {draw_drop, 4, false},
    {draw_delay, 6, false},     {draw_duplicate, 4, false}, {draw_bad_disk, 2, false},
    {draw_stranding, 3, false}, {draw_trap, 5, false},
};
static_assert(COUNT(kinds) <= TRIAL_DRAW_KINDS, "each has a weight");

/* -- A trial. -- */

void trial_draw_begin(struct trial_draw *d, uint64_t seed, struct trial_settings *ret)
{
    static const uint32_t servers[] = {3, 3, 3, 3, 4, 5};
    static const uint32_t latencies_ms[] = {1, 1, 2, 2, 5, 10};
    static const uint32_t batches[] = {1, 2, 32, 32};

    /* Neighbouring states of the generator would give the same numbers, one draw apart. */
    *d = (struct trial_draw){.rand = {rand_next(&(struct rand_state){seed})}};
    *ret = (struct trial_settings){.seed = seed};
    ret->servers = servers[below(d, COUNT(servers))];
    ret->voters = ret->servers - (one_in(d, 4) ? 1 + (uint32_t)below(d, ret->servers - 2) : 0);
    ret->pre_vote = one_in(d, 2);
    ret->fast_failover = one_in(d, 2);
    ret->reads_by_entry = one_in(d, 3);
    ret->latency_ms = latencies_ms[below(d, COUNT(latencies_ms))];
    ret->jitter_ms = one_in(d, 3) ? 2 * min(ret->latency_ms, 4u) : 0;
    ret->batch = batches[below(d, COUNT(batches))];
    if (one_in(d, 2)) {
        ret->snapshot_every = 2 + (uint32_t)below(d, 12);
        ret->snapshot_keeps = 1 + (uint32_t)below(d, 4);
    }

    ret->drift_percent = one_in(d, 4) ? DRIFT_PERCENT : 0;

    d->cue.kinds = (unsigned)below(d, TRIAL_CUE_ALL + 1);
    d->most_events = 2 * ret->servers * (1 + (uint32_t)below(d, 3));
    d->latency_us = 1000 * (int64_t)(ret->latency_ms + ret->jitter_ms / 2);
    d->patience_percent = 40 + (uint32_t)below(d, 60);
    d->keys = 1 + (uint32_t)below(d, 2);
    for (size_t k = 0; k < COUNT(kinds); k++) {
        const bool is_left_out = !kinds[k].is_in_every_trial && one_in(d, 3);
        d->weights[k] = is_left_out ? 0 : kinds[k].weight * (1 + (uint32_t)below(d, 3));
    }
}

static uint64_t count_elections(const struct scenario_step_state *st)
{
    return sim_world_recording(st->ops->world)->counts[EVENT_RAFT_SERVING];
}

/* Let up to `events` happen, but stop at a cue, or when a new leader has begun to serve. */
static void pass_events(struct trial_draw *d, struct scenario_step_state *st, uint64_t events,
                        int64_t most_us)
{
    const struct scenario_step_ops *ops = st->ops;
    const int64_t until_us = ops->now_us(ops->context) + most_us;
    const uint64_t elections = count_elections(st);

    while (events-- > 0 && count_elections(st) == elections &&
           ops->now_us(ops->context) < until_us && !ops->interrupted(ops->context)) {
        ops->pass_step(ops->context, until_us);
        if (trial_cue_read(&d->cue, sim_world_recording(ops->world)) &&
            d->cue.at_us == ops->now_us(ops->context) && one_in(d, 2)) {
            return;
        }
    }
}

/* Mostly a few events pass. Some elections get the time that they need, and seldom so much passes
 * that timers and leases run out. */
static int64_t pass_time(struct trial_draw *d, struct scenario_step_state *st)
{
    const bool elects = d->last == SCENARIO_TIME_OUT || d->last == SCENARIO_LEAD;
    int64_t pause_us = 0;
    if (d->doomed != 0 || d->sequel.target != 0) {
        pause_us = 0;
    } else if (elects && below(d, 100) < d->patience_percent) {
        pass_events(d, st, UINT64_MAX, ELECTION_LATENCIES * d->latency_us);
    } else if (d->last == SCENARIO_HEAL && below(d, 100) < d->patience_percent) {
        pause_us = CONNECT_US + d->latency_us;
    } else if (one_in(d, PAUSE_EVERY)) {
        pause_us = (int64_t)below(d, PAUSE_US_MAX);
    } else {
        pass_events(d, st, below(d, d->most_events), GAP_LATENCIES * d->latency_us);
    }

    const int64_t after_us = max(st->ops->now_us(st->ops->context) + pause_us, TRIAL_FIRST_US - 1);
    const int64_t at_us = (after_us / GRAIN_US + 1) * GRAIN_US;
    scenario_timed_reach(st, at_us);
    return at_us;
}

static struct moment moment_of(struct trial_draw *d, struct scenario_step_state *st)
{
    struct moment m = {.draw = d, .st = st, .all = design_kind(&st->cluster->topology, PROC_NODE)};
    scenario_step_survey(st);
    PROC_SET_EACH (id, m.all) {
        const enum cluster_status_state state = st->cluster_status->procs[id.v - 1].state;
        m.alive |= state != CLUSTER_STATUS_DOWN ? proc_set_of(id) : 0;
        m.running |= state == CLUSTER_STATUS_UP ? proc_set_of(id) : 0;
    }

    const struct proc_id leader = scenario_reach_true_leader(st);
    m.leader = proc_id_some(leader) ? proc_set_of(leader) : 0;
    m.leaders = scenario_reach_leaders(st);
    m.electable = scenario_reach_electable(st);
    return m;
}

static const struct kind *draw_kind(struct trial_draw *d)
{
    uint32_t sum = 0;
    for (size_t k = 0; k < COUNT(kinds); k++) {
        sum += d->weights[k];
    }

    size_t k = 0;
    for (uint64_t left = below(d, sum); left >= d->weights[k]; k++) {
        left -= d->weights[k];
    }
    return &kinds[k];
}

/* The electable servers whose logs are most up to date. */
static uint64_t best_logs(const struct moment *m)
{
    uint64_t best = 0;
    uint64_t best_rank = 0;
    PROC_SET_EACH (id, m->electable) {
        struct sim_life *life = sim_proc_life(sim_world_proc(m->st->ops->world, id));
        const struct replica *r = &sim_life_parts(life).node->member.replica;
        const uint64_t rank = replica_seam_last_term(r) << 32 | replica_last(r);
        if (rank >= best_rank) {
            best = (rank == best_rank ? best : 0) | proc_set_of(id);
            best_rank = rank;
        }
    }
    return best;
}

/* Without a leader little can happen, so most steps then help to get one. */
static bool draw_help(const struct moment *m, struct trial_step *step)
{
    if (m->st->faults_n == SCENARIO_FAULTS_MAX) {
        return draw_heal(m, step);
    }
    if (m->leader != 0 || one_in(m->draw, 4)) {
        return false;
    }
    if (m->electable == 0) {
        return draw_heal(m, step);
    }

    PROC_SET_EACH (id, m->electable) {
        const struct msg_op_node_status *n = &m->st->cluster_status->procs[id.v - 1].node;
        if (n->raft != RAFT_STATE_FOLLOWER && !one_in(m->draw, 4)) {
            return false; /* its election may yet succeed */
        }
    }

    const uint64_t hopeful = one_in(m->draw, 3) ? m->electable : best_logs(m);
    return aim(step, SCENARIO_TIME_OUT, one_of(m, hopeful & ~m->leaders));
}

/* The server of a fresh cue crashes or is cut off, or an election begins. */
static bool draw_at_cue(const struct moment *m, struct trial_step *step)
{
    struct trial_cue *cue = &m->draw->cue;
    const uint64_t server = proc_id_some(cue->server) ? proc_set_of(cue->server) & m->running : 0;
    cue->server = (struct proc_id){0};
    if (server == 0 || step->at_us - cue->at_us > CUE_US ||
        m->st->faults_n == SCENARIO_FAULTS_MAX) {
        return false;
    }

    const uint64_t candidates = m->electable & ~m->leaders;
    switch (below(m->draw, 8)) {
    case 0:
        step->how = one_in(m->draw, 2) ? FAULT_CRASH : FAULT_POWER;
        return aim(step, SCENARIO_BREAK, server);
    case 1:
        return cut_off(m, step, server);
    case 2:
        return aim(step, SCENARIO_TIME_OUT, server & candidates);
    case 3:
        return aim(step, SCENARIO_TIME_OUT, one_of(m, candidates));
    default:
        return false; /* a cluster in which every new leader falls would get nowhere */
    }
}

/* After the heal, every other trial loses one server for good. */
static bool draw_ending(const struct moment *m, uint32_t left, struct trial_step *step)
{
    if (left == 2) {
        step->step = SCENARIO_HEAL;
        return true;
    }
    return one_in(m->draw, 2) ? draw_crash(m, step) : draw_write(m, step);
}

static struct trial_step draw_step(struct trial_draw *d, struct scenario_step_state *st,
                                   uint32_t left)
{
    const struct trial_step blank = {.at_us = pass_time(d, st)};
    const struct moment m = moment_of(d, st);
    struct trial_step step = blank;

    const struct trial_step sequel = d->sequel;
    d->sequel = (struct trial_step){.target = 0};
    d->doomed &= m.alive;
    if (left <= 2 && draw_ending(&m, left, &step)) {
        return step;
    }
    if (d->doomed != 0 && st->faults_n < SCENARIO_FAULTS_MAX && draw_outage(&m, &step)) {
        return step;
    }

    d->doomed = 0;
    if (sequel.target != 0) {
        step = sequel;
        step.at_us = blank.at_us;
        return step;
    }

    step = blank;
    if (draw_at_cue(&m, &step)) {
        return step;
    }

    step = blank;
    bool is_drawn = draw_help(&m, &step);
    for (int i = 0; i < TRIES && !is_drawn; i++) {
        step = blank;
        is_drawn = draw_kind(d)->draw(&m, &step);
    }
    return is_drawn ? step : (struct trial_step){.at_us = blank.at_us, .step = SCENARIO_HEAL};
}

struct trial_step trial_draw_step(struct trial_draw *d, struct scenario_step_state *st,
                                  uint32_t left)
{
    const struct trial_step step = draw_step(d, st, left);
    d->last = step.step;
    return step;
}
