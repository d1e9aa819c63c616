#include "cluster/chaos/random/chaos_hard.h"

#include "cluster/lab/breaking/cut_parts.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/text.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/rand.h"

#include <inttypes.h>
#include <string.h>

#define KIND(name) CHAOS_DRAW_KIND(FAULT_##name)
#define KILLS      (KIND(CRASH) | KIND(POWER))
#define CUTS       (KIND(PARTITION) | KIND(ONE_WAY))
#define BAD_DISKS  (KIND(DISK_FULL) | KIND(DISK_ERROR) | KIND(DISK_READ_ONLY))

#define ROUND_BEATS      120
#define ROUND_FAULTS_MAX 100 /* more than the patterns of a round have on average */
#define LATENCY_MAX_MS   INT64_C(60000)
#define PAUSES           4
#define AT_ONCE_MAX      7 /* processes of one kind */
#define SEED_USUAL_MAX   4 /* of its usual faults that a hard seed keeps */

/* Linux doubles its wait between retransmissions from 200 ms. After a silence of 25.4 s, the next
 * one comes at 51 s, so a program that leaves the recovery to TCP is then late by any bound. */
#define TCP_BACKOFF_US INT64_C(28000000)

struct hard {
    const struct topology *topology;
    struct scenario *scenario;
    struct rand_state rand;
    uint32_t kinds;
    uint32_t room;  /* the most faults that the scenario may have */
    int64_t at_us;  /* when the next fault begins */
    int64_t end_us; /* when the last fault of the pattern ends */
};

struct pattern {
    const char *name;
    void (*draw)(struct hard *h, const struct pattern *p);
    uint32_t kinds; /* it needs one of them */
    enum proc_kind of;
    uint32_t needs; /* processes of that kind */
    enum scenario_moment upon;
    bool opens; /* it comes at the start of a round, in the order of the table */
};

/* The unit of most times here: 1 s in `lab`. Phones notice a silent node after three. */
static int64_t beat_us(const struct topology *t)
{
    return t->timers.phone_keepalive.us * t->timers.phone_misses / 3;
}

static int64_t beats(struct hard *h, int64_t least, int64_t most)
{
    return rand_between(&h->rand, least * beat_us(h->topology), most * beat_us(h->topology));
}

static uint32_t count(const struct topology *t, enum proc_kind kind)
{
    return members_count(design_kind(t, kind));
}

/* The number of a random bit of a set. */
static uint32_t draw_bit(struct hard *h, uint64_t set)
{
    ASSERT(set != 0);
    for (uint64_t skip = rand_below(&h->rand, members_count(set)); skip > 0; skip--) {
        set &= set - 1;
    }
    return (uint32_t)__builtin_ctzll(set);
}

static enum fault_kind draw_kind(struct hard *h, uint32_t kinds)
{
    return (enum fault_kind)draw_bit(h, kinds & h->kinds);
}

static const char *draw_name(struct hard *h, enum proc_kind of)
{
    const struct proc_id id = {(uint16_t)draw_bit(h, design_kind(h->topology, of))};
    return topology_name(h->topology, id);
}

/* A process of that kind that others depend on. */
static const char *draw_busy(struct hard *h, enum proc_kind of)
{
    if (of == PROC_NODE) {
        return rand_below(&h->rand, 2) == 0 ? "leader" : "phones:callmanager";
    }
    return of == PROC_PG ? "pg:active" : draw_name(h, of);
}

static uint64_t first_few(const struct hard *h, enum proc_kind of)
{
    uint64_t few = 0;
    PROC_SET_EACH (id, design_kind(h->topology, of)) {
        if (members_count(few) < AT_ONCE_MAX) {
            few |= proc_set_of(id);
        }
    }
    return few;
}

/* A fault of a process, or of its links to `others`. */
static struct scenario_entry entry_of(enum fault_kind kind, const char *whom, const char *others)
{
    struct scenario_entry e = {.fault = kind};
    if (fault_has_parts(kind)) {
        snprintf(e.sides, sizeof e.sides, "%s / %s", whom, others);
    } else {
        snprintf(e.target, sizeof e.target, "%s", whom);
    }
    return e;
}

static void set_dose(struct scenario_entry *e, enum fault_params_part part, int64_t amount,
                     const char *unit)
{
    char text[2 * FAULT_PARAMS_LEN];
    snprintf(text, sizeof text, "%" PRId64 "%s", amount, unit);

    const bool valid = fault_params_set(&e->params, part, text);
    ASSERT(valid);
}

static void add(struct hard *h, struct scenario_entry e, int64_t lasts_us)
{
    lasts_us = max(lasts_us, INT64_C(10000)); /* the list has hundredths of a second */
    e.at = scenario_time_hundredths(h->at_us);
    e.lasts = scenario_time_hundredths(lasts_us);
    if (h->scenario->faults_count < h->room) {
        chaos_draw_insert(h->scenario, &e);
    }
    h->end_us = max(h->end_us, h->at_us + lasts_us);
}

/* Let the next fault begin a little after the others have ended. */
static void rest(struct hard *h)
{
    h->at_us = h->end_us + beats(h, 1, 2);
}

/* -- The patterns. -- */

/* The process wakes just before or after the others have given it up. */
static void draw_pauses(struct hard *h, const struct pattern *p)
{
    const struct topology_timers *t = &h->topology->timers;
    const bool node = p->of == PROC_NODE;
    const int64_t limit_us =
        node ? t->node_down_after.us : t->private_heartbeat.us * t->private_misses;

    /* REG-1 excuses a dropped device for a while after its node has had a fault. */
    if (node && !h->scenario->exact) {
        h->at_us += t->live_bound.us * 2 / 3;
    }

    /* From twice the limit down to half of it. */
    const int64_t step_us = limit_us * 3 / 2 / PAUSES;
    for (int64_t i = 0; i < PAUSES; i++) {
        add(h, entry_of(FAULT_HANG, node ? "leader" : "pg:active", ""),
            2 * limit_us - i * step_us - rand_between(&h->rand, 0, step_us));
        rest(h);
    }
}

/* A clock that goes back could prolong a lease or a timer, which does harm only in a cut. The end
 * of the fault steps the clock forward. */
static void draw_clock_steps(struct hard *h, const struct pattern *p)
{
    PROC_SET_EACH (id, first_few(h, p->of)) {
        struct scenario_entry e = entry_of(FAULT_CLOCK, topology_name(h->topology, id), "");
        set_dose(&e, FAULT_PARAMS_SKEW, rand_between(&h->rand, -3600, -1), "s");
        add(h, e, beats(h, 2, 3));
    }

    if ((h->kinds & KIND(PARTITION)) != 0 && count(h->topology, PROC_NODE) > 1) {
        struct scenario_entry e = entry_of(FAULT_PARTITION, "phones:callmanager", CUT_PARTS_NODES);
        e.overlap = true;
        add(h, e, beats(h, 2, 3));
    }
}

/* Clients still reach the node, which has no majority. Afterwards it needs a snapshot. */
static void draw_isolation(struct hard *h, const struct pattern *)
{
    add(h, entry_of(FAULT_PARTITION, "phones:callmanager", CUT_PARTS_NODES), beats(h, 2, 4));
}

/* A node wakes, and hears its clients before it can learn what it has missed. A paused leader loses
 * its role, so each node is named in turn, and at least one of them leads. */
static void draw_blind_wakes(struct hard *h, const struct pattern *p)
{
    const int64_t limit_us = h->topology->timers.node_down_after.us;
    PROC_SET_EACH (id, first_few(h, p->of)) {
        const char *name = topology_name(h->topology, id);
        const int64_t pause_us = rand_between(&h->rand, limit_us, limit_us * 4 / 3);
        struct scenario_entry cut = entry_of(FAULT_PARTITION, name, CUT_PARTS_NODES);
        cut.overlap = true;

        if ((h->kinds & KIND(HANG)) != 0) {
            add(h, entry_of(FAULT_HANG, name, ""), pause_us);
        }
        add(h, cut, pause_us + limit_us);
        rest(h);
    }
}

/* Long enough for the registry to drop them. */
static void draw_lost_devices(struct hard *h, const struct pattern *p)
{
    const char *fleet = draw_name(h, p->of);
    add(h, entry_of(FAULT_PARTITION, fleet, CUT_PARTS_NODES), beats(h, 11, 12));
}

static void draw_one_link(struct hard *h, const struct pattern *p)
{
    const char *ends[] = {"leader", "follower"};
    if (p->of == PROC_PG) {
        ends[0] = "pg:active";
        ends[1] = rand_below(&h->rand, 2) == 0 ? "pg:ctimanager" : "controller:A";
    }

    const uint64_t from = rand_below(&h->rand, 2);
    const enum fault_kind kind = draw_kind(h, p->kinds);
    add(h, entry_of(kind, ends[from], ends[1 - from]), beats(h, 2, 5));
}

static void draw_lossy_links(struct hard *h, const struct pattern *p)
{
    struct scenario_entry e = entry_of(FAULT_SLOW, draw_busy(h, p->of), CUT_PARTS_REST);
    set_dose(&e, FAULT_PARAMS_LATENCY, rand_between(&h->rand, 1, 40), "ms");
    set_dose(&e, FAULT_PARAMS_LOSS, rand_between(&h->rand, 10, 40), "%");
    add(h, e, beats(h, 3, 6));
}

/* Requests time out and are repeated while the first copy is still on its way. */
static void draw_slow_links(struct hard *h, const struct pattern *)
{
    const int64_t lease_ms = duration_to_ms(h->topology->timers.lease_grant);
    const int64_t ms = rand_between(&h->rand, lease_ms / 2 + 1, 2 * lease_ms);
    struct scenario_entry e = entry_of(FAULT_SLOW, "leader", CUT_PARTS_NODES);
    set_dose(&e, FAULT_PARAMS_LATENCY, min(ms, LATENCY_MAX_MS), "ms");
    add(h, e, beats(h, 2, 4));
}

static void draw_bad_disk(struct hard *h, const struct pattern *p)
{
    const enum fault_kind kind = draw_kind(h, p->kinds);
    struct scenario_entry e = entry_of(kind, draw_busy(h, p->of), "");
    if (kind == FAULT_DISK_SLOW) {
        set_dose(&e, FAULT_PARAMS_LATENCY, rand_between(&h->rand, 200, 1500), "ms");
    }
    add(h, e, beats(h, 3, 6));
}

/* No copy survives in memory, so only what is on a disk counts. */
static void draw_blackout(struct hard *h, const struct pattern *p)
{
    const enum fault_kind kind = (h->kinds & KIND(POWER)) != 0 ? FAULT_POWER : FAULT_CRASH;
    PROC_SET_EACH (id, first_few(h, p->of)) {
        add(h, entry_of(kind, topology_name(h->topology, id), ""), beats(h, 1, 3));
    }
}

/* One fault brings the moment about, and a short one hits the process that has it. */
static void draw_aimed(struct hard *h, const struct pattern *p)
{
    const enum fault_kind cause = draw_kind(h, p->kinds);
    if (p->upon == SCENARIO_MOMENT_INSTALL) {
        add(h, entry_of(cause, "publisher", ""), beats(h, 3, 4));
        h->at_us = h->end_us;
    } else if (p->upon != SCENARIO_MOMENT_SNAPSHOT) {
        add(h, entry_of(cause, p->of == PROC_PG ? "pg:active" : "leader", ""), beats(h, 1, 3));
    }

    const struct scenario_entry e = {.fault = draw_kind(h, p->kinds), .upon = p->upon};
    add(h, e, beats(h, 0, 1));
    h->end_us += beat_us(h->topology); /* for the wait */
}

#define AIMED(moment) .upon = SCENARIO_MOMENT_##moment

/* A round opens with the patterns whose harm the checks see only in a calm cluster, and with one
 * that makes even a short run load and install a snapshot. */
static const struct pattern patterns[] = {
    {"clock steps", draw_clock_steps, KIND(CLOCK), PROC_NODE, 1, .opens = true},
    {"faults upon an install", draw_aimed, KILLS, PROC_NODE, 3, AIMED(INSTALL), .opens = true},
    {"pauses of the leader", draw_pauses, KIND(HANG), PROC_NODE, 1, .opens = true},
    {"lost devices", draw_lost_devices, KIND(PARTITION), PROC_FLEET, 1, .opens = true},
    {"blind wakes", draw_blind_wakes, KIND(PARTITION), PROC_NODE, 2, .opens = true},
    {"isolated nodes", draw_isolation, KIND(PARTITION), PROC_NODE, .needs = 2},
    {"cuts of one link", draw_one_link, CUTS, PROC_NODE, .needs = 2},
    {"lossy links", draw_lossy_links, KIND(SLOW), PROC_NODE, .needs = 1},
    {"very slow links", draw_slow_links, KIND(SLOW), PROC_NODE, .needs = 2},
    {"very slow disks", draw_bad_disk, KIND(DISK_SLOW), PROC_NODE, .needs = 1},
    {"blackouts", draw_blackout, KILLS, PROC_NODE, .needs = 1},
    {"blackouts", draw_blackout, KILLS, PROC_NODE, .needs = 1}, /* the order of starts matters */
    {"faults upon a vote", draw_aimed, KILLS, PROC_NODE, 3, AIMED(VOTE)},
    {"faults upon an election", draw_aimed, KILLS | KIND(HANG), PROC_NODE, 3, AIMED(ELECTION)},
    {"faults upon a snapshot", draw_aimed, KILLS, PROC_NODE, 1, AIMED(SNAPSHOT)},

    {"pauses of a PG side", draw_pauses, KIND(HANG), PROC_PG, 1, .opens = true},
    {"failing disks", draw_bad_disk, BAD_DISKS, PROC_ICM, 1, .opens = true},
    {"blackouts", draw_blackout, KILLS, PROC_ICM, 1, .opens = true},
    {"cuts of one link", draw_one_link, CUTS, PROC_PG, .needs = 1},
    {"lossy links", draw_lossy_links, KIND(SLOW), PROC_PG, .needs = 1},
    {"very slow disks", draw_bad_disk, KIND(DISK_SLOW), PROC_PG, .needs = 1},
    {"very slow disks", draw_bad_disk, KIND(DISK_SLOW), PROC_ICM, .needs = 1},
    {"failing disks", draw_bad_disk, BAD_DISKS, PROC_PG, .needs = 1},
    {"blackouts", draw_blackout, KILLS, PROC_PG, .needs = 1},
    {"faults upon a PG switch", draw_aimed, KILLS | KIND(HANG), PROC_PG, 2, AIMED(PG_SWITCH)},
};
#define PATTERNS (sizeof patterns / sizeof patterns[0])

static bool is_possible(const struct pattern *p, const struct topology *t, uint32_t kinds)
{
    return (p->kinds & kinds) != 0 && count(t, p->of) >= p->needs;
}

/* -- A round. -- */

enum deck { DECK_NODES, DECK_SIDES };

static uint64_t full_deck(const struct hard *h, enum deck deck)
{
    uint64_t cards = 0;
    for (size_t i = 0; i < PATTERNS; i++) {
        const bool side = patterns[i].of == PROC_PG || patterns[i].of == PROC_ICM;
        if (side == (deck == DECK_SIDES) && is_possible(&patterns[i], h->topology, h->kinds)) {
            cards |= UINT64_C(1) << i;
        }
    }
    return cards;
}

/* Deal one pattern after the other. Returns when the last one is over. */
static int64_t deal(struct hard *h, enum deck deck, int64_t from_us, int64_t until_us)
{
    const uint64_t full = full_deck(h, deck);
    uint64_t left = full;

    /* A seed of `rehome sim` has room for few patterns, and its audit needs no calm. */
    bool opening = !h->scenario->exact;
    h->at_us = from_us;
    h->end_us = from_us;

    while (full != 0 && h->at_us <= until_us) {
        if (left == 0) {
            left = full;
        }

        const uint32_t top = (uint32_t)__builtin_ctzll(left);
        opening = opening && patterns[top].opens;
        const uint32_t card = opening ? top : draw_bit(h, left);
        left &= ~(UINT64_C(1) << card);
        patterns[card].draw(h, &patterns[card]);

        /* Without a break, no caller would reach an agent, and no record would be at stake. */
        if (deck == DECK_SIDES) {
            h->end_us += beats(h, 2, 4);
        }
        rest(h);
    }
    return h->end_us;
}

/* Only LIVE-1 asks that a node rejoins, and only after the last fault. So the last long fault is a
 * silent cut of a node, which no reset helps to recover from. */
static void draw_long_fault(struct hard *h, bool last)
{
    const struct topology *t = h->topology;
    uint32_t kinds = h->kinds & (CUTS | KILLS | KIND(HANG) | KIND(UNPLUG) | KIND(DISK_STALL));
    if (last && (kinds & KIND(PARTITION)) != 0) {
        kinds = KIND(PARTITION);
    }
    if (kinds == 0) {
        return;
    }

    uint64_t targets = design_kind(t, PROC_NODE);
    if (!last) {
        targets |= design_kind(t, PROC_PG) | design_kind(t, PROC_ICM);
    }

    const char *whom = draw_busy(h, t->procs[draw_bit(h, targets) - 1].kind);
    const enum fault_kind kind = draw_kind(h, kinds);
    add(h, entry_of(kind, whom, CUT_PARTS_REST),
        max(TCP_BACKOFF_US, t->timers.live_bound.us) + beats(h, 1, 3));
}

/* Remove the usual faults outside their part of each round. */
static void thin_usual(struct scenario *s, int64_t round_us)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < s->faults_count; i++) {
        const int64_t us = s->faults[i].at.us % round_us;
        if (us >= round_us / 2 && us < round_us * 3 / 4) {
            s->faults[kept++] = s->faults[i];
        }
    }
    s->faults_count = kept;
}

/* -- The single faults. -- */

struct single {
    const char *name;
    enum proc_kind of;
    enum fault_kind best; /* if the run may use that kind */
};

static const struct single singles[] = {
    {"a single fault of a node", PROC_NODE, FAULT_CRASH},
    {"a single fault of a PG side", PROC_PG, FAULT_HANG},
    {"a single fault of a controller", PROC_ICM, FAULT_CRASH},
};
#define SINGLES (sizeof singles / sizeof singles[0])

/* The kinds that can take the process out of service; 0: there is no such kind or process. */
static uint32_t kinds_of_single(const struct single *one, const struct topology *t, uint32_t kinds)
{
    if (count(t, one->of) == 0) {
        return 0;
    }
    if ((kinds & CHAOS_DRAW_KIND(one->best)) != 0) {
        return CHAOS_DRAW_KIND(one->best);
    }

    uint32_t others = KILLS | KIND(STOP) | KIND(HANG) | KIND(UNPLUG) | KIND(PARTITION);
    if (one->of == PROC_NODE) {
        others |= KIND(SERVICE_CRASH) | KIND(SERVICE_STOP);
    }
    return kinds & others;
}

static void draw_single(struct hard *h, enum proc_kind of, enum fault_kind kind)
{
    /* The others have time to notice even a silent process. */
    if (of != PROC_NODE) {
        add(h, entry_of(kind, draw_busy(h, of), CUT_PARTS_REST), beats(h, 4, 5));
        return;
    }

    struct scenario_entry e = entry_of(kind, "phones:callmanager", CUT_PARTS_REST);
    if (fault_row(kind)->target == FAULT_TARGET_SERVICE) {
        e.service = SERVICE_CALLMANAGER;
    }

    /* HOME-1 would accept a late phone that finds its node back within the bound. */
    add(h, e, h->topology->timers.home_bound.us + beats(h, 2, 3));
}

/* The leader hands over and leaves, and its successor fails meanwhile. Then a node is removed while
 * it is out of service, and comes back without knowing that. A node can rejoin only with a quorum,
 * so the other fault is long over by then, even if it was put off. */
static void draw_changes(struct hard *h)
{
    const uint32_t kinds = h->kinds & (KILLS | KIND(HANG));
    add(h, entry_of(FAULT_REMOVE, "leader", ""), beats(h, 9, 10));
    h->at_us += beats(h, 1, 2);
    add(h, entry_of(draw_kind(h, kinds), "leader", ""), beats(h, 0, 1));
    rest(h);

    const struct proc_id voter = {(uint16_t)draw_bit(h, members_first(h->topology).voters)};
    struct scenario_entry removal = entry_of(FAULT_REMOVE, topology_name(h->topology, voter), "");
    removal.overlap = true;
    add(h, entry_of(draw_kind(h, kinds), removal.target, ""), beats(h, 3, 4));
    h->at_us += beats(h, 1, 2);
    add(h, removal, beats(h, 5, 6));
    rest(h);
}

/* Put the single faults ahead of the others. They are drawn last, so that a seed keeps those. */
static void open_with_singles(struct hard *h, bool changes_members)
{
    struct scenario *s = h->scenario;
    struct scenario_entry *others = s->faults;
    const uint32_t others_n = s->faults_count;
    s->faults = memory_new(SCENARIO_ENTRIES_MAX, sizeof s->faults[0]);
    s->faults_count = 0;

    h->room -= others_n;
    h->at_us = h->topology->timers.live_bound.us;
    h->end_us = 0;
    for (const struct single *one = singles; one < singles + SINGLES; one++) {
        const uint32_t kinds = kinds_of_single(one, h->topology, h->kinds);
        if (kinds != 0) {
            draw_single(h, one->of, draw_kind(h, kinds));
            h->at_us = h->end_us + chaos_draw_calm_us(&h->topology->timers);
        }
    }

    if (changes_members) {
        draw_changes(h);
        add(h, entry_of(FAULT_REPLACE, draw_busy(h, PROC_NODE), ""), beats(h, 2, 3));
        h->at_us = h->end_us + chaos_draw_calm_us(&h->topology->timers);
    }

    const int64_t delay_us = s->faults_count > 0 ? h->at_us : 0;
    for (struct scenario_entry *e = others; e < others + others_n; e++) {
        e->at = scenario_time_hundredths(e->at.us + delay_us);
        chaos_draw_insert(s, e);
    }
    free(others);
}

/* -- A run. -- */

/* The two others of three voters keep the log while the third is empty. */
static bool may_change_members(const struct chaos_options *o)
{
    return o->any_kind && members_count(members_first(o->topology).voters) >= 3;
}

static struct hard begin(const struct topology *t, uint64_t seed, uint32_t kinds,
                         struct scenario *s)
{
    s->faults = memory_more(s->faults, SCENARIO_ENTRIES_MAX, sizeof s->faults[0]);
    return (struct hard){.topology = t,
                         .scenario = s,
                         .rand = {seed * 0x9fb21c651e98df25 + 3},
                         .kinds = kinds,
                         .room = SCENARIO_ENTRIES_MAX};
}

static int64_t rounds_of(const struct chaos_options *o)
{
    return max(o->duration_us / (ROUND_BEATS * beat_us(o->topology)), INT64_C(1));
}

bool chaos_hard_fits(const struct chaos_options *options)
{
    return rounds_of(options) * ROUND_FAULTS_MAX + options->faults / 2 <= SCENARIO_ENTRIES_MAX;
}

void chaos_hard_add(const struct chaos_options *options, uint64_t seed, struct scenario *s)
{
    struct hard h = begin(options->topology, seed, options->kinds, s);
    const int64_t rounds = rounds_of(options);
    const int64_t round_us = options->duration_us / rounds;

    /* So few entries that a node needs a snapshot after two or three seconds away. */
    s->snapshot_every = (uint32_t)rand_between(&h.rand, 24, 40);

    s->fickle_percent = CHAOS_HARD_FICKLE_PERCENT;

    /* A fault that waited longer would spoil the next pattern. */
    s->when[0].within = (struct scenario_time)SCENARIO_TIME_S(5);

    /* With kinds that no pattern uses, the usual faults are all that there is. */
    if ((full_deck(&h, DECK_NODES) | full_deck(&h, DECK_SIDES)) != 0) {
        thin_usual(s, round_us);
    }

    int64_t from_us = 0;
    for (int64_t round = 0; round < rounds; round++) {
        const int64_t until_us = round * round_us + round_us * 3 / 4;
        (void)deal(&h, DECK_SIDES, from_us, until_us);
        const int64_t free_us = deal(&h, DECK_NODES, from_us, until_us);

        /* Postponed faults must be over: a restart would end the connections that a cut holds. */
        h.at_us = max(free_us, until_us) + beats(&h, 8, 9);
        draw_long_fault(&h, round + 1 == rounds);
        rest(&h);
        from_us = h.at_us + h.topology->timers.live_bound.us;
    }

    open_with_singles(&h, may_change_members(options));
}

void chaos_hard_add_to_seed(uint64_t seed, uint32_t kinds, struct scenario *s)
{
    struct topology *t = memory_new(1, sizeof *t);
    scenario_topology(&s->site, NULL, t);
    struct hard h = begin(t, seed, kinds, s);
    s->site.snapshot_every = (uint32_t)rand_between(&h.rand, 8, 16);
    s->faults_count = min(s->faults_count, (uint32_t)SEED_USUAL_MAX);

    /* The sides leave room for the nodes, and those for the long fault. */
    const int64_t until_us = s->when[0].within.us;
    h.room = CHAOS_DRAW_SEED_FAULTS_MAX / 2;
    const int64_t sides_us = deal(&h, DECK_SIDES, 0, until_us * 3 / 4);
    h.room = CHAOS_DRAW_SEED_FAULTS_MAX - 1;
    (void)deal(&h, DECK_NODES, 0, until_us * 3 / 4);

    h.room = CHAOS_DRAW_SEED_FAULTS_MAX;
    if (rand_below(&h.rand, 2) == 0) {
        draw_long_fault(&h, false);
    }
    const int64_t end_us = max(sides_us, h.end_us);
    s->when[0].within = scenario_time_hundredths(max(until_us, end_us));

    topology_deinit(t);
    free(t);
}

static void list_once(char list[CHAOS_HARD_NAMES_LEN], const char *name)
{
    if (strstr(list, name) == NULL) {
        text_add(list, CHAOS_HARD_NAMES_LEN, "%s%s", list[0] != '\0' ? ", " : "", name);
    }
}

void chaos_hard_left_out(const struct chaos_options *options, char ret[CHAOS_HARD_NAMES_LEN])
{
    ret[0] = '\0';
    for (const struct single *one = singles; one < singles + SINGLES; one++) {
        if (kinds_of_single(one, options->topology, options->kinds) == 0) {
            list_once(ret, one->name);
        }
    }

    for (const struct pattern *p = patterns; p < patterns + PATTERNS; p++) {
        bool drawn = false;
        for (const struct pattern *same = patterns; same < patterns + PATTERNS; same++) {
            drawn = drawn || (strcmp(same->name, p->name) == 0 &&
                              is_possible(same, options->topology, options->kinds));
        }

        if (!drawn) {
            list_once(ret, p->name);
        }
    }
}
