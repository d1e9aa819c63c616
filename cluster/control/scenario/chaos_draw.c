#include "cluster/control/scenario/chaos_draw.h"

#include "cluster/control/scenario/scenario_entries.h"
#include "cluster/control/scenario/scenario_file.h"
#include "cluster/control/terminal/memory.h"
#include "node/base/members.h"
#include "node/base/rand.h"

#include <string.h>

#define ONE_OF(d, ...) one_of(d, (const char *const[]){__VA_ARGS__, NULL})

/* Room for one fault at a time, at a process of a kind. */
struct lane {
    enum proc_kind of;
    int64_t free_us;
};

struct draw {
    const struct topology *topology;
    struct rand_state rand;
    struct lane lanes[MEMBERS_VOTERS_MAX + 2];
    uint32_t lanes_n;
    uint32_t deck; /* the kinds that were not dealt yet */
};

static uint32_t count(const struct topology *t, enum proc_kind kind)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        n += t->procs[i].kind == kind;
    }
    return n;
}

static void make_lanes(struct draw *d, bool lose_quorum)
{
    const uint32_t voters = members_count(members_first(d->topology).voters);
    while (d->lanes_n < (lose_quorum ? voters : (voters - 1) / 2)) {
        d->lanes[d->lanes_n++].of = PROC_NODE;
    }
    if (count(d->topology, PROC_PG) > 0) {
        d->lanes[d->lanes_n++].of = PROC_PG;
    }
    if (count(d->topology, PROC_ICM) > 0) {
        d->lanes[d->lanes_n++].of = PROC_ICM;
    }
}

static bool fits(const struct draw *d, enum fault_kind kind, enum proc_kind of)
{
    return kind == FAULT_PRIVATE ? of != PROC_NODE && count(d->topology, of) > 1
                                 : of == PROC_NODE || !fault_needs_node(kind);
}

uint32_t chaos_draw_kinds(const struct topology *t, bool lose_quorum)
{
    struct draw d = {.topology = t};
    uint32_t kinds = 0;
    make_lanes(&d, lose_quorum);
    for (enum fault_kind k = FAULT_NONE + 1; k < FAULT_COUNT; k++) {
        for (uint32_t i = 0; i < d.lanes_n; i++) {
            kinds |= fits(&d, k, d.lanes[i].of) ? CHAOS_DRAW_KIND(k) : 0;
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

static enum fault_kind deal(struct draw *d, uint32_t kinds)
{
    enum fault_kind kind = FAULT_NONE;
    d->deck = d->deck != 0 ? d->deck : kinds;
    while ((d->deck & CHAOS_DRAW_KIND(kind)) == 0) {
        kind = (enum fault_kind)rand_below(&d->rand, range_of(kinds));
    }
    d->deck &= ~CHAOS_DRAW_KIND(kind);
    return kind;
}

/* The one that is free first; of several that are, any, and rather a node than a controller. */
static struct lane *choose_lane(struct draw *d, enum fault_kind kind, int64_t at_us)
{
    struct lane *best = NULL;
    int64_t best_us = INT64_MAX;
    for (struct lane *l = d->lanes; l < d->lanes + d->lanes_n; l++) {
        int64_t luck = rand_between(&d->rand, 0,
                                    l->of == PROC_NODE ? 500
                                    : l->of == PROC_PG ? 350
                                                       : 250);
        int64_t us = (l->free_us > at_us ? l->free_us : at_us) - luck;
        if (fits(d, kind, l->of) && us < best_us) {
            best = l;
            best_us = us;
        }
    }
    ASSERT(best != NULL);
    return best;
}

static const char *one_of(struct draw *d, const char *const *words)
{
    size_t n = 1;
    while (words[n] != NULL) {
        n++;
    }
    return words[rand_below(&d->rand, n)];
}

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
    const bool several = count(d->topology, of) > 1, pg = count(d->topology, PROC_PG) > 0;
    return of == PROC_NODE ? nodes[rand_below(&d->rand, !several ? 1
                                                        : pg     ? 6
                                                                 : 5)]
           : of == PROC_PG ? sides[rand_below(&d->rand, several ? 3 : 2)]
                           : controllers[rand_below(&d->rand, several ? 2 : 1)];
}

static void draw_whom(struct draw *d, enum proc_kind of, struct scenario_entry *e)
{
    struct aim aim = draw_aim(d, of);
    if (fault_row(e->fault)->meets == FAULT_MEETS_SERVICE) {
        bool cti = count(d->topology, PROC_PG) > 0 && rand_below(&d->rand, 2) == 0;
        e->service = cti ? SERVICE_CTIMANAGER : SERVICE_CALLMANAGER;
        aim.role = cti ? "pg:ctimanager" : "phones:callmanager";
    }
    if (!fault_has_parts(e->fault)) {
        snprintf(e->target, sizeof e->target, "%s", aim.role);
        return;
    }
    aim.partner = ONE_OF(d, aim.partner, "rest");
    if (e->fault == FAULT_PRIVATE) {
        aim = of == PROC_PG ? (struct aim){"pg:active", "pg:standby"}
                            : (struct aim){"controller:A", "controller:B"};
    }
    const bool deaf = e->fault == FAULT_ONE_WAY && rand_below(&d->rand, 2) == 0;
    snprintf(e->sides, sizeof e->sides, "%s / %s", deaf ? aim.partner : aim.role,
             deaf ? aim.role : aim.partner);
    e->reject = e->fault == FAULT_PARTITION && rand_below(&d->rand, 4) == 0;
}

/* "" is no dose, and so that part is left out. */
static void draw_dose(struct draw *d, struct scenario_entry *e)
{
    static const char *const doses[DOSE_PARTS][7] = {
        [DOSE_LATENCY] = {"10ms", "20ms", "50ms", "80ms"},
        [DOSE_JITTER] = {"", "5ms", "10ms"},
        [DOSE_LOSS] = {"", "1%", "3%"},
        [DOSE_RATE] = {"", "", "10mbit", "1mbit"},
        [DOSE_SKEW] = {"+3s", "-3s", "+2m", "-2m", "+1h", "-1h"},
        [DOSE_CPU] = {"1%", "2%", "5%"},
        [DOSE_MEMORY] = {"0", "64k", "1m"}};
    for (enum dose_part p = 0; p < DOSE_PARTS; p++) {
        if ((dose_parts(e->fault) >> p & 1) != 0) {
            (void)dose_set(&e->dose, p, one_of(d, doses[p]));
        }
    }
}

/* In the order of time; of two at one moment the one that was drawn first. */
static void insert(struct scenario *s, const struct scenario_entry *e)
{
    uint32_t i = s->faults_count++;
    for (; i > 0 && scenario_entries_us(s->faults[i - 1].at) > scenario_entries_us(e->at); i--) {
        s->faults[i] = s->faults[i - 1];
    }
    s->faults[i] = *e;
}

static void draw_faults(struct draw *d, const struct chaos_wish *wish, struct scenario *s)
{
    const struct topology_timers *timers = &d->topology->timers;
    const int64_t notice_us = timers->phone_keepalive.us * timers->phone_misses;
    const int64_t share_us = wish->duration_us / wish->faults;
    for (uint32_t i = 0; i < wish->faults; i++) {
        struct scenario_entry e = {.fault = deal(d, wish->kinds)};
        int64_t at_us =
            i * share_us + (i > 0 ? rand_between(&d->rand, -share_us, share_us / 2) : 0);
        const int64_t lasts_us = rand_between(&d->rand, notice_us / 6, 2 * notice_us);
        struct lane *lane = choose_lane(d, e.fault, at_us);
        at_us = lane->free_us > at_us ? lane->free_us : at_us;
        if (at_us <= wish->duration_us) {
            lane->free_us = at_us + lasts_us + notice_us / 3;
            scenario_entries_time(at_us, e.at);
            scenario_entries_time(lasts_us, e.lasts);
            draw_whom(d, lane->of, &e);
            draw_dose(d, &e);
            insert(s, &e);
        }
    }
}

struct scenario *chaos_draw(const struct chaos_wish *wish, uint64_t seed)
{
    struct draw d = {.topology = wish->topology, .rand = {seed}};
    struct scenario *s = scenario_file_frame();
    snprintf(s->topology, sizeof s->topology, "%s", wish->site);
    scenario_entries_time(wish->topology->timers.live_bound.us, s->then[1].within);
    s->lose_quorum = wish->lose_quorum;
    s->faults = memory_new(wish->faults, sizeof s->faults[0]);
    make_lanes(&d, wish->lose_quorum);
    draw_faults(&d, wish, s);
    bool cuts = false;
    for (uint32_t i = 0; i < s->faults_count; i++) {
        cuts = cuts || fault_row(s->faults[i].fault)->place == FAULT_PLACE_CUTS;
    }
    if (cuts) {
        scenario_file_drop_local(s);
    }
    return s;
}
