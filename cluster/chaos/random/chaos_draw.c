#include "cluster/chaos/random/chaos_draw.h"

#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/chaos/scenario/scenario_frame.h"
#include "cluster/chaos/scenario/scenario_needs.h"
#include "cluster/chaos/scenario/scenario_site.h"
#include "cluster/lab/breaking/cut_parts.h"
#include "cluster/sim/sim_topology.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/members.h"
#include "node/base/minmax.h"
#include "node/base/rand.h"

#include <inttypes.h>
#include <string.h>

#define S              INT64_C(1000000)
#define ONE_OF(d, ...) one_of(d, (const char *const[]){__VA_ARGS__, NULL})

#define LASTING_ONE_IN 4
#define LASTING_MAX    3 /* more faults at once seldom leave anything that could serve */

#define WRITES 30 /* a second, in a chaos run; so the log reaches several snapshots in a minute */

#define SERVICE_MIN_US (10 * S) /* of calls after a recovery: enough to ring, talk and hang up */

static_assert(FAULT_COUNT <= 32, "a set of fault kinds has 32 bits");

/* Room for one fault at a time, at a process of a kind. */
struct lane {
    enum proc_kind of;
    int64_t free_us;
};

/* The phases of a harsh draw, in one profile. */
struct tempo {
    const char *profile;
    int64_t warm_us, faults_us;
    int64_t settle_us;               /* after the bounds of the judges */
    int64_t shortest_us, longest_us; /* of one fault */
    uint32_t lookups, writes;        /* a second */
};

struct draw {
    const struct chaos_options *options;
    const struct topology *topology;
    const struct tempo *harsh; /* NULL: the faults keep to the lanes */
    struct rand_state rand;
    struct lane lanes[MEMBERS_VOTERS_MAX + 3];
    uint32_t lanes_n;
    uint32_t deck; /* the kinds that were not dealt yet */
};

static bool one_in(struct draw *d, uint32_t n)
{
    return rand_below(&d->rand, n) == 0;
}

static const char *one_of(struct draw *d, const char *const *words)
{
    size_t n = 1;
    while (words[n] != NULL) {
        n++;
    }
    return words[rand_below(&d->rand, n)];
}

static uint32_t count(const struct topology *t, enum proc_kind kind)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        n += t->procs[i].kind == kind;
    }
    return n;
}

/* -- Which kind. -- */

/* A real SIP trunk cannot be switched off. */
static bool has_entries(const struct topology *t)
{
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        if (proc_id_some(t->gateways[i].fleet)) {
            return true;
        }
    }
    return false;
}

static void make_lanes(struct draw *d, bool lose_quorum, uint32_t kinds)
{
    const uint32_t voters = members_count(members_first(d->topology).voters);
    const uint32_t may_fail = scenario_needs_one_of_two(d->topology) ? 1 : (voters - 1) / 2;
    while (d->lanes_n < (lose_quorum ? voters : may_fail)) {
        d->lanes[d->lanes_n++].of = PROC_NODE;
    }

    if (count(d->topology, PROC_PG) > 0) {
        d->lanes[d->lanes_n++].of = PROC_PG;
    }
    if (count(d->topology, PROC_ICM) > 0) {
        d->lanes[d->lanes_n++].of = PROC_ICM;
    }

    /* Each lane costs a random number, so this one exists only for seeds that ask for it. */
    if ((kinds & CHAOS_DRAW_KIND(FAULT_ENTRY)) != 0 && has_entries(d->topology)) {
        d->lanes[d->lanes_n++].of = PROC_FLEET;
    }
}

static bool fits(const struct draw *d, enum fault_kind kind, enum proc_kind of)
{
    if (kind == FAULT_ENTRY) {
        return of == PROC_FLEET;
    }

    /* The fleet's call log is the witness of the ledger, so a fleet must stay alive. */
    if (of == PROC_FLEET) {
        return kind == FAULT_CLOCK && d->harsh != NULL;
    }
    if (kind == FAULT_PRIVATE) {
        return of != PROC_NODE && count(d->topology, of) > 1;
    }
    return of == PROC_NODE || !fault_needs_node(kind);
}

uint32_t chaos_draw_kinds(const struct topology *t, bool lose_quorum)
{
    struct draw d = {.topology = t};
    make_lanes(&d, lose_quorum, UINT32_MAX);

    uint32_t kinds = 0;
    for (enum fault_kind k = FAULT_NONE + 1; k < FAULT_COUNT; k++) {
        for (uint32_t i = 0; i < d.lanes_n; i++) {
            if (fits(&d, k, d.lanes[i].of)) {
                kinds |= CHAOS_DRAW_KIND(k);
            }
        }
    }
    return kinds;
}

/* The range that kinds are drawn from. It depends on the kinds asked for, not on those that exist,
 * so a new kind leaves old seeds as they are. */
static uint32_t range_of(uint64_t kinds)
{
    uint32_t end = kinds >> FAULT_REMOVE == 0 ? FAULT_REMOVE : FAULT_REPLACE + 1;
    while (kinds >> end != 0) {
        end++;
    }
    return end;
}

static enum fault_kind deal(struct draw *d)
{
    if (d->deck == 0) {
        d->deck = d->options->kinds;
    }

    enum fault_kind kind = FAULT_NONE;
    while ((d->deck & CHAOS_DRAW_KIND(kind)) == 0) {
        kind = (enum fault_kind)rand_below(&d->rand, range_of(d->options->kinds));
    }
    d->deck &= ~CHAOS_DRAW_KIND(kind);
    return kind;
}

/* -- Whom. -- */

/* A role, and one that it speaks with. */
struct aim {
    const char *role, *partner;
};

static struct aim draw_aim(struct draw *d, enum proc_kind of)
{
    static const struct aim nodes[] = {
        {"phones:callmanager", "rest"}, {"leader", "follower"}, {"leader", "rest"},
        {"follower", "leader"},         {"publisher", "rest"},  {"pg:ctimanager", "pg:active"}};
    static const struct aim sides[] = {
        {"pg:active", "pg:ctimanager"}, {"pg:active", "controller:A"}, {"pg:standby", "rest"}};
    static const struct aim controllers[] = {{"controller:A", "pg:active"},
                                             {"controller:B", "pg:active"}};

    /* The later rows of each table need more processes. */
    const bool several = count(d->topology, of) > 1;
    if (of == PROC_PG) {
        return sides[rand_below(&d->rand, several ? 3 : 2)];
    }
    if (of == PROC_ICM) {
        return controllers[rand_below(&d->rand, several ? 2 : 1)];
    }

    uint32_t rows = 1;
    if (several) {
        rows = count(d->topology, PROC_PG) > 0 ? 6 : 5;
    }
    return nodes[rand_below(&d->rand, rows)];
}

static void aim_at_role(struct draw *d, enum proc_kind of, struct scenario_entry *e)
{
    struct aim aim = draw_aim(d, of);
    if (fault_row(e->fault)->target == FAULT_TARGET_SERVICE) {
        aim.role = "phones:callmanager";
        e->service = SERVICE_CALLMANAGER;
        if (count(d->topology, PROC_PG) > 0 && one_in(d, 2)) {
            aim.role = "pg:ctimanager";
            e->service = SERVICE_CTIMANAGER;
        }
    }
    if (!fault_has_parts(e->fault)) {
        snprintf(e->target, sizeof e->target, "%s", aim.role);
        return;
    }

    aim.partner = ONE_OF(d, aim.partner, CUT_PARTS_REST);
    if (e->fault == FAULT_PRIVATE && of == PROC_PG) {
        aim = (struct aim){"pg:active", "pg:standby"};
    } else if (e->fault == FAULT_PRIVATE) {
        aim = (struct aim){"controller:A", "controller:B"};
    } else if (e->fault == FAULT_ONE_WAY && one_in(d, 2)) {
        aim = (struct aim){aim.partner, aim.role};
    }

    snprintf(e->sides, sizeof e->sides, "%s / %s", aim.role, aim.partner);
    e->reject = e->fault == FAULT_PARTITION && one_in(d, 4);
}

static const struct topology_proc *other_side(const struct topology *t,
                                              const struct topology_proc *p)
{
    for (const struct topology_proc *other = t->procs; other < t->procs + t->procs_n; other++) {
        if (other != p && other->kind == p->kind && other->pair == p->pair) {
            return other;
        }
    }
    UNREACHABLE("a private network is drawn only for a pair");
}

/* Cut a process off, alone or with about a quarter of the others. */
static void cut_off(struct draw *d, const struct topology_proc *p, struct scenario_entry *e)
{
    const struct topology *t = d->topology;
    const bool alone = one_in(d, 2);
    uint32_t rest = t->procs_n - 1;

    /* The names of a drawn site are short enough for all of them to fit. */
    char *end = stpcpy(e->sides, p->name);
    for (const struct topology_proc *other = t->procs; other < t->procs + t->procs_n; other++) {
        if (!alone && other != p && rest > 1 && one_in(d, 4)) {
            end = stpcpy(stpcpy(end, ","), other->name);
            rest--;
        }
    }
    (void)stpcpy(end, " / " CUT_PARTS_REST);
}

static void aim_at_process(struct draw *d, const struct topology_proc *p, struct scenario_entry *e)
{
    if (e->fault == FAULT_PRIVATE) {
        snprintf(e->sides, sizeof e->sides, "%s / %s", p->name, other_side(d->topology, p)->name);
    } else if (fault_row(e->fault)->target == FAULT_TARGET_PARTS) {
        cut_off(d, p, e);
    } else {
        snprintf(e->target, sizeof e->target, "%s", p->name);
    }

    if (fault_row(e->fault)->target == FAULT_TARGET_SERVICE) {
        e->service = one_in(d, 2) ? SERVICE_CALLMANAGER : SERVICE_CTIMANAGER;
    }
}

/* A gateway, or one of its CVP servers. */
static void aim_at_entry(struct draw *d, struct scenario_entry *e)
{
    const struct topology *t = d->topology;
    const struct topology_gateway *g = NULL;
    ASSERT(has_entries(t));
    do {
        g = &t->gateways[rand_below(&d->rand, t->gateways_n)];
    } while (!proc_id_some(g->fleet));

    const uint64_t nth = rand_below(&d->rand, g->cvp_n + 1);
    snprintf(e->target, sizeof e->target, "%s", nth < g->cvp_n ? g->cvp[nth] : g->name);
}

/* -- How strong. -- */

/* "" is no parameters, and so that part is left out. */
static void draw_usual_params(struct draw *d, struct scenario_entry *e)
{
    static const char *const doses[FAULT_PARAMS_PARTS][7] = {
        [FAULT_PARAMS_LATENCY] = {"10ms", "20ms", "50ms", "80ms"},
        [FAULT_PARAMS_JITTER] = {"", "5ms", "10ms"},
        [FAULT_PARAMS_LOSS] = {"", "1%", "3%"},
        [FAULT_PARAMS_RATE] = {"", "", "10mbit", "1mbit"},
        [FAULT_PARAMS_SKEW] = {"+3s", "-3s", "+2m", "-2m", "+1h", "-1h"},
        [FAULT_PARAMS_CPU] = {"1%", "2%", "5%"},
        [FAULT_PARAMS_MEMORY] = {"0", "64k", "1m"}};

    for (enum fault_params_part p = 0; p < FAULT_PARAMS_PARTS; p++) {
        if ((fault_params_parts(e->fault) >> p & 1) != 0) {
            (void)fault_params_set(&e->params, p, one_of(d, doses[p]));
        }
    }
}

static void set_params(struct scenario_entry *e, enum fault_params_part part, int64_t thousandths,
                       const char *unit)
{
    char text[2 * FAULT_PARAMS_LEN];
    snprintf(text, sizeof text, "%s%" PRId64 ".%03" PRId64 "%s", thousandths < 0 ? "-" : "",
             imaxabs(thousandths) / 1000, imaxabs(thousandths) % 1000, unit);

    const bool valid = fault_params_set(&e->params, part, text);
    ASSERT(valid);
}

static void draw_any_params(struct draw *d, struct scenario_entry *e)
{
    if (e->fault == FAULT_SLOW) {
        const int64_t latency_us = rand_between(&d->rand, 1000, 80000);
        set_params(e, FAULT_PARAMS_LATENCY, latency_us, "ms");
        set_params(e, FAULT_PARAMS_JITTER, latency_us / 2, "ms");
        set_params(e, FAULT_PARAMS_LOSS, rand_between(&d->rand, 0, 3000), "%");
    } else if (e->fault == FAULT_DISK_SLOW) {
        set_params(e, FAULT_PARAMS_LATENCY, rand_between(&d->rand, 1000, 60000), "ms");
    } else if (e->fault == FAULT_STARVE_CPU) {
        set_params(e, FAULT_PARAMS_CPU, rand_between(&d->rand, 1000, 20000), "%");
    } else if (e->fault == FAULT_CLOCK) {
        set_params(e, FAULT_PARAMS_SKEW, rand_between(&d->rand, -3600 * S, 3600 * S), "ms");
    } else {
        draw_usual_params(d, e);
    }
}

/* -- When. -- */

/* The lane that is free first. Among free ones chance decides, with a bias to nodes. */
static struct lane *choose_lane(struct draw *d, enum fault_kind kind, int64_t at_us)
{
    static const int64_t bias[] = {
        [PROC_NODE] = 500, [PROC_PG] = 350, [PROC_ICM] = 250, [PROC_FLEET] = 250};
    struct lane *best = NULL;
    int64_t best_us = INT64_MAX;

    for (struct lane *l = d->lanes; l < d->lanes + d->lanes_n; l++) {
        const int64_t us = max(l->free_us, at_us) - rand_between(&d->rand, 0, bias[l->of]);
        if (fits(d, kind, l->of) && us < best_us) {
            best = l;
            best_us = us;
        }
    }

    ASSERT(best != NULL);
    return best;
}

/* Put the nth fault near its share of the duration. false: no lane is free in time. */
static bool place_in_lane(struct draw *d, uint32_t nth, struct scenario_entry *e)
{
    const struct topology_timers *timers = &d->topology->timers;
    const int64_t notice_us = timers->phone_keepalive.us * timers->phone_misses;
    const int64_t share_us = d->options->duration_us / d->options->faults;

    int64_t at_us = nth * share_us;
    if (nth > 0) {
        at_us += rand_between(&d->rand, -share_us, share_us / 2);
    }
    const int64_t lasts_us = rand_between(&d->rand, notice_us / 6, 2 * notice_us);
    struct lane *lane = choose_lane(d, e->fault, at_us);
    at_us = max(at_us, lane->free_us);
    if (at_us > d->options->duration_us) {
        return false;
    }

    lane->free_us = at_us + lasts_us + notice_us / 3;
    e->at = scenario_time_hundredths(at_us);
    e->lasts = scenario_time_hundredths(lasts_us);
    if (e->fault == FAULT_ENTRY) {
        aim_at_entry(d, e);
    } else {
        aim_at_role(d, lane->of, e);
    }
    draw_usual_params(d, e);
    return true;
}

/* Put a fault at any time and any process. It ends with the duration at the latest. */
static void place_anywhere(struct draw *d, struct scenario_entry *e)
{
    const int64_t end_us = d->options->duration_us;
    const int64_t at_us = rand_between(&d->rand, 0, end_us - d->harsh->shortest_us);
    const int64_t lasts_us = rand_between(&d->rand, d->harsh->shortest_us, d->harsh->longest_us);
    e->at = scenario_time_exact(at_us);
    e->lasts = scenario_time_exact(min(lasts_us, end_us - at_us));

    if (e->fault == FAULT_ENTRY) {
        aim_at_entry(d, e);
        return;
    }

    const struct topology_proc *p = NULL;
    do {
        p = &d->topology->procs[rand_below(&d->rand, d->topology->procs_n)];
    } while (!fits(d, e->fault, p->kind));

    if (p->kind != PROC_FLEET && one_in(d, 2)) {
        aim_at_role(d, p->kind, e);
    } else {
        aim_at_process(d, p, e);
    }
    draw_any_params(d, e);
}

/* -- The list. -- */

void chaos_draw_insert(struct scenario *s, const struct scenario_entry *e)
{
    uint32_t i = s->faults_count++;
    for (; i > 0 && s->faults[i - 1].at.us > e->at.us; i--) {
        s->faults[i] = s->faults[i - 1];
    }
    s->faults[i] = *e;

    if (fault_row(e->fault)->place == FAULT_PLACE_CUTS && !scenario_needs_netns(s)) {
        scenario_file_drop_local(s);
    }
}

static void draw_faults(struct draw *d, struct scenario *s)
{
    s->lose_quorum = d->options->lose_quorum;
    s->faults = memory_new(d->options->faults + 1, sizeof s->faults[0]);

    for (uint32_t i = 0; i < d->options->faults; i++) {
        struct scenario_entry e = {.fault = deal(d)};
        if (d->harsh != NULL) {
            place_anywhere(d, &e);
        } else if (!place_in_lane(d, i, &e)) {
            continue;
        }
        chaos_draw_insert(s, &e);
    }
}

int64_t chaos_draw_calm_us(const struct topology_timers *timers)
{
    return timers->live_bound.us + max(SERVICE_MIN_US, timers->live_bound.us / 5);
}

/* The frame itself must not change, because it completes the files that users have written. */
static void keep_traffic(const struct topology *t, struct scenario *s)
{
    struct scenario_step calm = {.step = SCENARIO_LOOK_ON,
                                 .text = "calls went on after the last heal"};
    calm.within = scenario_time_hundredths(chaos_draw_calm_us(&t->timers));

    s->then = memory_more(s->then, s->then_count + 1, sizeof s->then[0]);
    memmove(&s->then[1], &s->then[0], s->then_count++ * sizeof s->then[0]);
    s->then[0] = calm;
}

struct scenario *chaos_draw(const struct chaos_options *options, uint64_t seed)
{
    struct scenario *s = scenario_frame_chaos();
    snprintf(s->topology, sizeof s->topology, "%s", options->site);
    keep_traffic(options->topology, s);
    s->writes = WRITES;

    struct draw d = {.options = options, .topology = options->topology, .rand = {seed}};
    make_lanes(&d, options->lose_quorum, options->kinds);
    draw_faults(&d, s);
    return s;
}

/* -- A seed that draws its site, too. -- */

static const struct tempo *draw_tempo(struct draw *d, const char *profile)
{
    static const struct tempo lab = {"lab", 10 * S, 30 * S, 4 * S, S / 5, 8 * S, 4, 5};
    static const struct tempo srnd = {"srnd", 120 * S, 400 * S, 60 * S, S, 90 * S, 1, 1};

    /* Drawn in any case, so that naming the drawn profile changes nothing. */
    bool is_srnd = one_in(d, 8);
    if (profile != NULL) {
        is_srnd = strcmp(profile, srnd.profile) == 0;
    }
    return is_srnd ? &srnd : &lab;
}

static void draw_site(struct draw *d, struct scenario_site *ret)
{
    struct sim_topology_size size;
    sim_topology_draw(&d->rand, d->harsh->profile, &size);
    *ret = (struct scenario_site){.nodes = size.nodes,
                                  .pg_pairs = size.pairs,
                                  .controllers = one_in(d, 4) ? 2 : 1,
                                  .fleets = size.fleets,
                                  .groups = size.groups,
                                  .phones = size.phones,
                                  .agents = size.agents,
                                  .gateways = size.gateways};
    memcpy(ret->profile, size.profile, sizeof ret->profile);
    scenario_site_rate(size.agent_calls_mps, ret->agent_calls_per_second);
    scenario_site_rate(size.phone_calls_mps, ret->phone_calls_per_second);

    /* The log of such a short run never reaches the usual interval. */
    if (!one_in(d, 3)) {
        ret->snapshot_every = (uint32_t)rand_between(&d->rand, 8, 100);
    }
}

/* About a quarter of the kinds: a seed with all of them would repeat none often enough. Changes of
 * members are always kept, because they are meant to overlap with the other faults. */
static uint32_t draw_some_kinds(struct draw *d, uint32_t kinds)
{
    uint32_t some = 0;
    while (kinds != 0 && some == 0) {
        const uint64_t half = rand_next(&d->rand);
        some = kinds & (uint32_t)(half & rand_next(&d->rand));
    }
    return some | (kinds & (CHAOS_DRAW_KIND(FAULT_REMOVE) | CHAOS_DRAW_KIND(FAULT_REPLACE)));
}

static struct topology_timers timers_of(const char *profile)
{
    struct topology_timers timers;
    const enum err err = topology_profile(profile, &timers);
    ASSERT(err == ERR_OK);
    return timers;
}

static void set_phases(const struct tempo *tempo, struct scenario *s)
{
    const struct topology_timers timers = timers_of(tempo->profile);
    const int64_t home_us = timers.fallback_watch.us + 2 * timers.home_bound.us;
    const int64_t calm_us = max(home_us, timers.live_bound.us) + tempo->settle_us;

    s->given[0].within = scenario_time_hundredths(tempo->warm_us);
    s->when[0].within = scenario_time_hundredths(tempo->faults_us);
    s->finally[0].within = scenario_time_hundredths(calm_us);
    s->lookups = tempo->lookups;
    s->writes = tempo->writes;
}

struct scenario *chaos_draw_with_site(uint64_t seed, const char *profile, uint32_t kinds)
{
    struct topology *t = memory_new(1, sizeof *t);
    struct chaos_options options = {.topology = t, .lose_quorum = true};
    /* The world of the run begins with the plain seed, and must get other numbers. */
    struct draw d = {.options = &options, .topology = t, .rand = {seed * 0xd1342543de82ef95 + 1}};
    d.harsh = draw_tempo(&d, profile);

    struct scenario *s = scenario_frame_seed();
    snprintf(s->name, sizeof s->name, "seed-%" PRIu64, seed);
    snprintf(s->seed, sizeof s->seed, "%" PRIu64, seed);
    set_phases(d.harsh, s);
    draw_site(&d, &s->site);
    /* No random number decides this, so that a seed keeps its site and its faults. */
    s->site.reads = seed % 2 == 0 ? TOPOLOGY_READS_INDEX : TOPOLOGY_READS_ENTRY;
    scenario_topology(&s->site, NULL, t);

    options.duration_us = d.harsh->faults_us;
    options.kinds = draw_some_kinds(&d, kinds);
    if (options.kinds != 0) {
        options.faults = (uint32_t)rand_between(&d.rand, 1, CHAOS_DRAW_SEED_FAULTS_MAX);
    }
    draw_faults(&d, s);

    topology_deinit(t);
    free(t);
    return s;
}

void chaos_draw_lasting(uint64_t seed, struct scenario *s)
{
    struct rand_state rand = {seed * 0x2545f4914f6cdd1d + 2};
    if (s->faults_count == 0 || rand_below(&rand, LASTING_ONE_IN) != 0) {
        return;
    }

    /* One bound is for the recovery, and one for the callers who test it. */
    const struct topology_timers timers = timers_of(s->site.profile);
    const int64_t end_us = s->when[0].within.us + 2 * timers.live_bound.us;
    s->when[0].within = scenario_time_hundredths(end_us);

    const uint32_t n = (uint32_t)rand_between(&rand, 1, LASTING_MAX);
    for (uint32_t i = s->faults_count - min(n, s->faults_count); i < s->faults_count; i++) {
        struct scenario_entry *e = &s->faults[i];
        e->lasts = scenario_time_exact(end_us - e->at.us);
    }
}

/* Let a change of the members begin while another fault lasts, and end within the phase. */
static void add_change(struct rand_state *rand, struct scenario *s, enum fault_kind kind,
                       const char *target, int64_t longest_us)
{
    if (s->faults_count == CHAOS_DRAW_SEED_FAULTS_MAX) {
        return;
    }

    const struct scenario_entry *other = &s->faults[rand_below(rand, s->faults_count)];
    const int64_t end_us = s->when[0].within.us;
    const int64_t at_us = other->at.us + rand_between(rand, 0, min(other->lasts.us, longest_us));
    const int64_t lasts_us = min(rand_between(rand, longest_us / 8, longest_us), end_us - at_us);

    struct scenario_entry e = {.fault = kind};
    snprintf(e.target, sizeof e.target, "%s", target);
    e.at = scenario_time_exact(at_us);
    e.lasts = scenario_time_exact(lasts_us);
    if (lasts_us > 0) {
        chaos_draw_insert(s, &e);
    }
}

void chaos_draw_members(uint64_t seed, struct scenario *s)
{
    struct rand_state rand = {seed * 0xd6e8feb86659fd93 + 4};
    const struct topology_timers timers = timers_of(s->site.profile);
    const int64_t notice_us = timers.phone_keepalive.us * timers.phone_misses;
    s->faults =
        memory_more(s->faults, max(s->faults_count, (uint32_t)CHAOS_DRAW_SEED_FAULTS_MAX) + 1,
                    sizeof s->faults[0]);

    /* A leader hands over before it is removed. */
    add_change(&rand, s, FAULT_REMOVE, "leader", notice_us / 3);

    const enum fault_kind kind = rand_below(&rand, 2) == 0 ? FAULT_REMOVE : FAULT_REPLACE;
    add_change(&rand, s, kind, "follower", 2 * notice_us);
}

void chaos_draw_calm_end(struct scenario *s)
{
    const struct topology_timers timers = timers_of(s->site.profile);
    const int64_t healed_us = s->when[0].within.us;
    s->when[0].within = scenario_time_hundredths(healed_us + chaos_draw_calm_us(&timers));
}

void chaos_draw_sip(uint64_t seed, struct scenario *s)
{
    struct rand_state rand = {~seed};
    s->site.sip_phones = (uint32_t)rand_between(&rand, s->site.phones / 5, s->site.phones / 2);

    /* SIP phones come back at their own pace. */
    s->finally[0].within = scenario_time_hundredths(s->finally[0].within.us + 15 * S);
}

void chaos_draw_cti(uint64_t seed, struct scenario *s)
{
    s->site.cti_clients = 1 + (uint32_t)(seed % 3);
}
