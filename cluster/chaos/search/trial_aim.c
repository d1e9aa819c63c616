#include "cluster/chaos/search/trial_aim.h"

#include "cluster/chaos/runner/scenario_reach.h"
#include "cluster/chaos/runner/scenario_timed.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#define GRAIN_US       100
#define CONNECT_US     3000 /* after a heal */
#define MOVES_MAX      8
#define STEP_DOWN_US   100000 /* two heartbeats */
#define BUSY_LATENCIES 6
#define CUES_MAX       4
#define TRIES          32 /* to draw a move that can be done */
#define SLOW_LATENCIES 4  /* that a slow disk takes: longer than a round trip */

#define COUNT(a) (sizeof(a) / sizeof(a)[0])

/* The servers at the moment of a step, as proc_sets. */
struct moment {
    struct trial_aim *aim;
    const struct scenario_step_state *st;
    const struct trial *trial;
    uint64_t all, running, electable;
    uint64_t leaders;   /* by their own account */
    uint64_t newest;    /* the last that was elected */
    uint64_t behind;    /* they have not voted in the last election, and would stand in its term */
    uint64_t candidate; /* that got the last vote */
    uint64_t cued;      /* where the cue was seen; 0: the servers have come to rest */
};

struct trial_aim_manner {
    uint32_t steps_n;
    enum trial_watch_sight cues[CUES_MAX]; /* each step waits for one; NONE: for rest */
    bool needs_leader; /* a step that finds the servers at rest without one begins an election */
    bool sends_singly; /* so that a step can fall between two entries */
    bool compacts;
    /* One is drawn for each step. It returns false if there is nothing that it could act on. */
    bool (*moves[MOVES_MAX])(const struct moment *m, struct trial_step *step);
};

static uint64_t below(struct trial_aim *a, uint64_t n)
{
    return rand_below(&a->plain.rand, n);
}

static bool one_in(struct trial_aim *a, uint64_t n)
{
    return below(a, n) == 0;
}

static int64_t latency_us(const struct trial *t)
{
    return 1000 * (int64_t)t->settings.latency_ms;
}

static uint64_t one_of(const struct moment *m, uint64_t set)
{
    return trial_draw_one_of(&m->aim->plain, set);
}

/* Two steps in three hit one of the `preferred`. */
static uint64_t victim_of(const struct moment *m, uint64_t set, uint64_t preferred)
{
    return one_of(m, (set & preferred) != 0 && !one_in(m->aim, 3) ? set & preferred : set);
}

static bool aim(struct trial_step *step, enum scenario_step_kind kind, uint64_t target)
{
    step->step = kind;
    step->target = target;
    return target != 0;
}

/* Make `step` the first of its move. What it was until now follows at once. */
static void precede(const struct moment *m, struct trial_step *step, struct trial_step first)
{
    struct trial_aim *a = m->aim;
    ASSERT(a->due_n < COUNT(a->due));
    a->due[a->due_n++] = *step;
    *step = first;
}

/* -- The moves. -- */

/* Each write has a value of its own, so that it can be followed through the logs. */
static bool write_value(const struct moment *m, struct trial_step *step)
{
    step->number = TRIAL_FIRST_NUMBER;
    step->value = TRIAL_FIRST_VALUE;
    for (uint32_t i = 0; i < m->trial->steps_n; i++) {
        step->value = max(step->value, m->trial->steps[i].value + 1);
    }
    return aim(step, SCENARIO_WRITE, victim_of(m, m->running, m->leaders));
}

static bool read_value(const struct moment *m, struct trial_step *step)
{
    step->number = TRIAL_FIRST_NUMBER;
    step->local = one_in(m->aim, 6);
    return aim(step, SCENARIO_READ, victim_of(m, m->running, step->local ? 0 : m->leaders));
}

static bool stand(const struct moment *m, struct trial_step *step)
{
    return aim(step, SCENARIO_TIME_OUT, victim_of(m, m->running & ~m->leaders, m->behind));
}

static bool hand_over(const struct moment *m, struct trial_step *step)
{
    return m->leaders != 0 && aim(step, SCENARIO_LEAD, one_of(m, m->running & ~m->leaders));
}

static bool compact(const struct moment *m, struct trial_step *step)
{
    return aim(step, SCENARIO_SNAPSHOT, victim_of(m, m->running, m->leaders));
}

static bool heal(const struct moment *m, struct trial_step *step)
{
    step->step = SCENARIO_HEAL;
    return m->st->faults_n > 0;
}

static struct trial_step crash_of(uint64_t server)
{
    return (struct trial_step){.step = SCENARIO_BREAK, .how = FAULT_CRASH, .target = server};
}

static bool restart(const struct moment *m, struct trial_step *step)
{
    const uint64_t server = victim_of(m, m->running, m->cued);
    if (server == 0) {
        return false;
    }

    step->step = SCENARIO_HEAL;
    precede(m, step, crash_of(server));
    return true;
}

static bool restart_all(const struct moment *m, struct trial_step *step)
{
    step->step = SCENARIO_HEAL;
    PROC_SET_EACH (id, m->running) {
        precede(m, step, crash_of(proc_set_of(id)));
    }
    return true;
}

static bool slow_followers(const struct moment *m, struct trial_step *step)
{
    uint64_t followers = m->running & ~m->leaders;
    if (m->st->faults_n > 0 || followers == 0) {
        return false;
    }

    *step = (struct trial_step){.step = SCENARIO_BREAK,
                                .how = FAULT_DISK_SLOW,
                                .target = proc_set_of(proc_set_first(followers)),
                                .by_us = SLOW_LATENCIES * latency_us(m->trial)};
    followers &= ~step->target;
    PROC_SET_EACH (id, followers) {
        struct trial_step other = *step;
        other.target = proc_set_of(id);
        precede(m, step, other);
    }
    return true;
}

/* A crash, or a cut around the server. */
static struct trial_step loss_of(const struct moment *m, uint64_t server, bool crashes)
{
    if (crashes) {
        return crash_of(server);
    }
    return (struct trial_step){.step = SCENARIO_CUT, .from = server, .to = m->all & ~server};
}

static bool lose_follower(const struct moment *m, struct trial_step *step)
{
    const uint64_t follower = one_of(m, m->running & ~m->leaders);
    *step = loss_of(m, follower, one_in(m->aim, 2));
    return follower != 0 && m->st->faults_n == 0;
}

/* A candidate is cut off, and times out again while its votes are on their way. */
static bool lose_candidate(const struct moment *m, struct trial_step *step)
{
    if (!aim(step, SCENARIO_TIME_OUT, m->candidate & m->running & ~m->leaders)) {
        return false;
    }

    precede(m, step, loss_of(m, step->target, false));
    return true;
}

/* The newest leader goes, and all others come back, so that they can elect the next one. A leader
 * that is only cut off may get one more write, which it cannot commit. */
static bool depose(const struct moment *m, struct trial_step *step)
{
    const uint64_t leader = m->newest & m->leaders & m->electable;
    if (leader == 0) {
        return false;
    }

    const struct trial_step loss = loss_of(m, leader, one_in(m->aim, 8));
    if (loss.step == SCENARIO_CUT && !one_in(m->aim, 4) && write_value(m, step)) {
        step->target = leader;
        precede(m, step, loss);
    } else {
        *step = loss;
    }

    if (m->st->faults_n > 0) {
        precede(m, step, (struct trial_step){.step = SCENARIO_HEAL});
    }
    return true;
}

/* What one server has in flight arrives late. */
static bool hold_back(const struct moment *m, struct trial_step *step)
{
    const struct sim_net *net = sim_world_net(m->st->ops->world);
    uint64_t senders = 0;
    for (struct sim_net_flight f = {0}; sim_net_flight_next(net, f.number, &f);) {
        senders |= proc_set_of(f.from);
    }

    step->step = SCENARIO_DELAY;
    step->from = victim_of(m, senders, m->cued);
    step->to = m->all & ~step->from;
    step->by_us = latency_us(m->trial) * (1 + (int64_t)below(m->aim, 4));
    return senders != 0;
}

static const struct trial_aim_manner manners[] = {
    /* Candidates contend, and their messages are late. */
    {.steps_n = 6,
     .cues = {TRIAL_WATCH_VOTED, TRIAL_WATCH_VOTED, TRIAL_WATCH_VOTED, TRIAL_WATCH_ELECTED},
     .moves = {stand, stand, stand, stand, hold_back, lose_candidate}},
    /* Voters restart. */
    {.steps_n = 8,
     .cues = {TRIAL_WATCH_VOTED, TRIAL_WATCH_VOTED, TRIAL_WATCH_ELECTED, TRIAL_WATCH_ELECTED},
     .moves = {stand, stand, stand, restart, restart, lose_follower, lose_follower, lose_follower}},
    /* Leaders fall, each with its work half done. */
    {.steps_n = 22,
     .cues = {TRIAL_WATCH_ELECTED, TRIAL_WATCH_ELECTED, TRIAL_WATCH_ON_MAJORITY,
              TRIAL_WATCH_COMMITTED},
     .needs_leader = true,
     .sends_singly = true,
     .moves = {depose}},
    /* Servers crash while their disks are behind. */
    {.steps_n = 16,
     .cues = {TRIAL_WATCH_RECEIVED, TRIAL_WATCH_ANSWERED, TRIAL_WATCH_ANSWERED},
     .needs_leader = true,
     .moves = {write_value, write_value, slow_followers, slow_followers, restart_all, restart_all,
               lose_follower}},
    /* Clients go on while the leader changes. */
    {.steps_n = 16,
     .cues = {TRIAL_WATCH_ELECTED, TRIAL_WATCH_RECEIVED, TRIAL_WATCH_ANSWERED},
     .needs_leader = true,
     .moves = {write_value, write_value, read_value, read_value, read_value, depose, hand_over}},
    /* Logs are compacted while a follower is away. */
    {.steps_n = 16,
     .cues = {TRIAL_WATCH_APPENDED, TRIAL_WATCH_ANSWERED, TRIAL_WATCH_SNAPSHOT_INSTALLED},
     .needs_leader = true,
     .compacts = true,
     .moves = {write_value, write_value, compact, lose_follower, heal, depose, restart}},
    /* Anything, as in a plain trial: the words of a goal may ask for it. */
    {.steps_n = 32},
};

static bool is_plain(const struct trial_aim *a)
{
    return a->manner->moves[0] == NULL;
}

/* -- A trial. -- */

uint32_t trial_aim_begin(struct trial_aim *a, uint64_t seed, struct trial_settings *ret)
{
    *a = (struct trial_aim){.manner = &manners[seed % COUNT(manners)]};
    trial_draw_begin(&a->plain, seed, ret);
    if (is_plain(a)) {
        return a->manner->steps_n;
    }

    *ret = trial_plain_settings;
    ret->seed = seed;
    if (one_in(a, 12)) {
        ret->servers = ret->voters = TRIAL_SERVERS_MAX;
    }
    if (one_in(a, 2)) {
        ret->latency_ms = 5;
    }
    if (a->manner->sends_singly) {
        ret->batch = 1;
    }
    if (a->manner->compacts) {
        ret->snapshot_every = 2 + (uint32_t)below(a, 4);
        ret->snapshot_keeps = 1;
    }
    return a->manner->steps_n;
}

uint64_t trial_aim_sibling(uint64_t seed, uint64_t chance)
{
    return (chance >> 8) * COUNT(manners) + seed % COUNT(manners);
}

static uint32_t count_sights(const struct trial_watch *watch)
{
    uint32_t n = 0;
    for (size_t k = 0; k < TRIAL_WATCH_SIGHTS; k++) {
        n += watch->seen[k].n;
    }
    return n;
}

static bool has_flights(struct sim_world *world)
{
    struct sim_net_flight flight;
    return sim_net_flight_next(sim_world_net(world), 0, &flight);
}

/* Returns the server at which the cue was seen. 0: the servers have come to rest. A leader may need
 * several round trips to find where a log matches, and nothing is seen meanwhile. */
static uint64_t await_cue(const struct scenario_step_ops *ops, struct trial_watch *watch,
                          enum trial_watch_sight cue, const struct trial *t)
{
    const uint32_t before = watch->seen[cue].n;
    int64_t seen_us = ops->now_us(ops->context);

    while (watch->seen[cue].n == before) {
        const int64_t latencies = has_flights(ops->world) ? BUSY_LATENCIES : 1;
        const int64_t until_us = seen_us + latencies * latency_us(t) + CONNECT_US;
        if (ops->now_us(ops->context) >= until_us || ops->interrupted(ops->context)) {
            return 0;
        }

        const uint32_t sights = count_sights(watch);
        ops->pass_step(ops->context, until_us);
        trial_watch_look(watch, ops->world);
        if (count_sights(watch) != sights) {
            seen_us = ops->now_us(ops->context);
        }
    }
    return proc_set_of(watch->seen[cue].server);
}

static int64_t pass_time(struct scenario_step_state *st, int64_t pause_us)
{
    const int64_t after_us = max(st->ops->now_us(st->ops->context) + pause_us, TRIAL_FIRST_US - 1);
    const int64_t at_us = (after_us / GRAIN_US + 1) * GRAIN_US;
    scenario_timed_reach(st, at_us);
    return at_us;
}

static bool begin_election(const struct moment *m, struct trial_step *step)
{
    const uint64_t candidates = m->electable & ~m->leaders;
    if (candidates == 0) {
        return heal(m, step);
    }

    return aim(step, SCENARIO_TIME_OUT, one_of(m, candidates));
}

static struct trial_step draw_move(const struct moment *m)
{
    const struct trial_aim_manner *manner = m->aim->manner;
    const struct trial_step idle = {.step = SCENARIO_HEAL};
    struct trial_step step = idle;
    if (m->st->faults_n + TRIAL_SERVERS_MAX > SCENARIO_FAULTS_MAX) {
        return idle;
    }

    const bool lacks_leader =
        manner->needs_leader && m->cued == 0 && !proc_id_some(scenario_reach_true_leader(m->st));
    if (lacks_leader && !one_in(m->aim, 12) && begin_election(m, &step)) {
        return step;
    }

    for (int i = 0; i < TRIES; i++) {
        const size_t k = below(m->aim, MOVES_MAX);
        step = idle;
        if (manner->moves[k] != NULL && manner->moves[k](m, &step)) {
            return step;
        }
    }
    return idle;
}

/* A replaced leader that is back refuses its vote until its next heartbeat has told it the term. */
static void await_step_down(struct scenario_step_state *st, const struct trial *t)
{
    for (int64_t waited_us = 0; waited_us < STEP_DOWN_US; waited_us += latency_us(t)) {
        scenario_step_survey(st);
        if (proc_id_some(scenario_reach_true_leader(st)) ||
            (scenario_reach_leaders(st) & scenario_reach_electable(st)) == 0) {
            return;
        }
        (void)pass_time(st, latency_us(t));
    }
}

/* Some steps wait for no cue, and so come while the messages of the last one are in flight. */
static int64_t pass_to_step(struct moment *m, struct scenario_step_state *st,
                            struct trial_watch *watch)
{
    struct trial_aim *a = m->aim;
    if (m->trial->steps_n == 0 || (!a->manner->needs_leader && one_in(a, 2))) {
        return pass_time(st, (int64_t)below(a, (uint64_t)latency_us(m->trial)));
    }

    m->cued = await_cue(st->ops, watch, a->manner->cues[below(a, CUES_MAX)], m->trial);
    if (m->cued == 0 && !one_in(a, 8)) {
        await_step_down(st, m->trial);
    }
    return pass_time(st, 0);
}

static void survey(struct moment *m, struct scenario_step_state *st, struct trial_watch *watch)
{
    scenario_step_survey(st);
    m->all = design_kind(&st->cluster->topology, PROC_NODE);
    m->running = scenario_reach_running(st);
    m->electable = scenario_reach_electable(st);
    m->leaders = scenario_reach_leaders(st);

    trial_watch_look(watch, st->ops->world);
    if (watch->seen[TRIAL_WATCH_ELECTED].n > 0) {
        m->newest = proc_set_of(watch->seen[TRIAL_WATCH_ELECTED].server);
    }
    if (watch->seen[TRIAL_WATCH_VOTED].n == 0) {
        return;
    }

    const struct trial_watch_server *voter =
        &watch->servers[watch->seen[TRIAL_WATCH_VOTED].server.v];
    m->candidate = proc_set_of(voter->vote);
    PROC_SET_EACH (id, m->all) {
        if (watch->servers[id.v].vote_term < voter->vote_term) {
            m->behind |= proc_set_of(id);
        }
    }
}

struct trial_step trial_aim_step(struct trial_aim *a, struct scenario_step_state *st,
                                 struct trial_watch *watch, const struct trial *t)
{
    if (is_plain(a)) {
        return trial_draw_step(&a->plain, st, TRIAL_STEPS_MAX);
    }
    if (a->due_n > 0) {
        struct trial_step step = a->due[--a->due_n];
        step.at_us = pass_time(st, 0);
        return step;
    }

    struct moment m = {.aim = a, .st = st, .trial = t};
    const int64_t at_us = pass_to_step(&m, st, watch);

    survey(&m, st, watch);

    struct trial_step step = draw_move(&m);
    step.at_us = at_us;
    return step;
}
