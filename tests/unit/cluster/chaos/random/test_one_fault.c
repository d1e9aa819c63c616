/* Properties of all standard checks, over simulated runs: a sound cluster is not accused, an outage
 * that is left in place fails LIVE-1 alone, and a harmless fault excuses nothing. Each run is
 * judged in virtual time, and again with the slack of real clocks.
 *
 * REHOME_ONE_FAULT_SEEDS=A..B plays other seeds. */
#include "tests/unit/cluster/chaos/random/damage.h"

#include "cluster/chaos/runner/scenario_sim.h"
#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/judge/check/history/outages.h"
#include "cluster/judge/check/ledger/ledger.h"
#include "cluster/judge/figures/effects.h"
#include "cluster/judge/figures/fault_words.h"
#include "cluster/judge/figures/site_service.h"
#include "cluster/judge/judgement/judged.h"
#include "cluster/sim/sim_world.h"
#include "node/base/design.h"
#include "node/base/memory.h"

#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MS INT64_C(1000)
#define S  INT64_C(1000000)

#define DEFAULT_ONE_IN 8 /* of the seeds; a run of that site costs several times as much */
#define DAMAGES        4 /* kinds of damage that a run gets */

static const char scenario_text[] =
    "name: calm\nnumber: 100\ntitle: Calls are up\nbackends: [sim]\ntopology: small\n"
    "target: sub1\ntriggers: [{name: node, how: crash, text: unused}]\n"
    "given: [{step: healthy, within: 30s, text: healthy}]\n"
    "when: [{step: traffic, count: 10, within: 15s, text: calls are up}]\n"
    "then: [{step: look_on, within: 1ms, text: they go on}]\n"
    "finally: [{step: look_on, within: 1ms, text: they go on}]\n";

struct run {
    uint64_t seed;
    struct rand_state rand;
    struct scenario *scenario;
    struct scenario_sim_options options;
    struct scenario_sim *sim;
    struct sim_world *world;
    const struct topology *t;
    struct history whole; /* not prepared */
    struct history_row *rows;
};

static void run_begin_on(struct run *r, uint64_t seed, const char *topology)
{
    *r = (struct run){.seed = seed, .rand = {seed}};
    assert_int_equal(scenario_file_parse("calm.yaml", scenario_text, stderr, &r->scenario), ERR_OK);
    r->options = (struct scenario_sim_options){.scenario = r->scenario,
                                               .trigger = r->scenario->triggers,
                                               .topology = topology,
                                               .seed = seed,
                                               .quiet = true};

    assert_int_equal(scenario_sim_open(&r->options, &r->sim), OUTCOME_DONE);
    r->world = scenario_sim_world(r->sim);
    r->t = sim_world_topology(r->world);
}

static void run_begin(struct run *r, uint64_t seed)
{
    run_begin_on(r, seed, seed % DEFAULT_ONE_IN == 0 ? "default" : "small");
}

static void run_for(struct run *r, int64_t us)
{
    sim_world_run(r->world, sim_world_now(r->world) + us);
}

/* As `rehome down`, in the midst of the traffic. */
static void run_end(struct run *r)
{
    sim_world_finish(r->world);
    sim_world_history(r->world, &r->whole, &r->rows);
}

static void run_free(struct run *r)
{
    free(r->rows);
    scenario_sim_close(&r->sim);
    scenario_file_free(&r->scenario);
}

/* -- Draws. -- */

static bool one_in(struct run *r, uint64_t n)
{
    return rand_below(&r->rand, n) == 0;
}

/* Milliseconds, the time of a failover, and more than all bounds are equally likely. */
static int64_t draw_time(struct run *r)
{
    static const int64_t limits[] = {1, 50 * MS, 1 * S, 4 * S, 11 * S, 25 * S};
    const uint64_t i = rand_below(&r->rand, sizeof limits / sizeof limits[0] - 1);
    return rand_between(&r->rand, limits[i], limits[i + 1]);
}

static struct proc_id draw_proc(struct run *r, uint64_t among)
{
    for (uint64_t n = rand_below(&r->rand, members_count(among)); n > 0; n--) {
        among &= among - 1;
    }
    return proc_set_first(among);
}

/* The target, perhaps with its PG side, against the rest, the nodes, or any of the others. */
static void draw_sides(struct run *r, struct sim_fault *f)
{
    uint64_t one = proc_set_of(f->target);
    uint64_t wired = 0;
    PROC_SET_EACH (side, design_kind(r->t, PROC_PG)) {
        if (proc_id_eq(topology_proc_of(r->t, side)->ctimanager_node, f->target)) {
            wired |= proc_set_of(side);
            one |= one_in(r, 4) ? proc_set_of(side) : 0;
        }
    }

    const uint64_t rest = (design_servers(r->t) | design_kind(r->t, PROC_FLEET)) & ~one;
    const uint64_t nodes = rest & design_kind(r->t, PROC_NODE);
    const uint64_t any = proc_set_of(draw_proc(r, rest));
    const uint64_t choices[] = {rest, nodes, any, any | (rest & rand_below(&r->rand, rest))};
    uint64_t other = choices[rand_below(&r->rand, sizeof choices / sizeof choices[0])];
    const bool swapped = one_in(r, 2);

    /* A leader that keeps its majority strands the nodes beyond the cut. If it lost its PG side as
     * well, no side would have a CTI Manager; without the fleet, the phones might have no node. */
    if ((other & nodes) != 0 && (other & nodes) != nodes) {
        other &= ~(wired | design_kind(r->t, PROC_FLEET));
    }

    f->group = swapped ? other : one;
    f->others = swapped ? one : other;
    f->target = proc_set_first(f->group);
}

static struct fault_amounts draw_amounts(struct run *r, enum fault_kind kind)
{
    struct fault_amounts a = {0};
    if (kind == FAULT_SLOW || kind == FAULT_DISK_SLOW) {
        a.amount = rand_between(&r->rand, 1 * MS, one_in(r, 2) ? 10 * MS : 400 * MS);
        a.loss_ppm = kind == FAULT_SLOW && one_in(r, 3) ? 30000 : 0;
    } else if (kind == FAULT_CLOCK) {
        a.amount = rand_between(&r->rand, -3600 * S, 3600 * S);
    } else if (kind == FAULT_STARVE_CPU) {
        a.amount = rand_between(&r->rand, 1 * MS, 20 * MS);
    }
    return a;
}

/* A fault of any kind that the site survives. It has only one controller, and one fleet. */
static struct sim_fault draw_fault(struct run *r)
{
    const uint64_t nodes = design_kind(r->t, PROC_NODE);
    const uint64_t sides = design_kind(r->t, PROC_PG);
    struct sim_fault f = {.kind = (enum fault_kind)rand_between(&r->rand, 1, FAULT_COUNT - 1),
                          .until_us = INT64_MAX / 2};

    /* Cuts differ most from each other. */
    if (one_in(r, 3)) {
        f.kind = one_in(r, 3) ? FAULT_ONE_WAY : FAULT_PARTITION;
    }
    f.target = draw_proc(r, fault_needs_node(f.kind) ? nodes : nodes | sides);
    f.amounts = draw_amounts(r, f.kind);

    if (fault_row(f.kind)->target == FAULT_TARGET_SERVICE) {
        f.service = one_in(r, 2) ? SERVICE_CALLMANAGER : SERVICE_CTIMANAGER;
    } else if (f.kind == FAULT_ENTRY) {
        f.target = proc_set_first(design_kind(r->t, PROC_FLEET));
        snprintf(f.entry, sizeof f.entry, "gw1");
    } else if (f.kind == FAULT_PRIVATE) {
        f.target = draw_proc(r, sides);
        f.one_way = one_in(r, 3);
    } else if (fault_has_parts(f.kind)) {
        draw_sides(r, &f);
        f.reject = f.kind == FAULT_PARTITION && one_in(r, 4);
    }
    return f;
}

/* Make the fault, perhaps heal it, and let some time pass. */
static void play_fault(struct run *r, struct sim_fault *f)
{
    const bool heals = one_in(r, 2);
    const int64_t lasts_us = !heals && one_in(r, 2) ? 20 * S : draw_time(r);
    if (heals) {
        f->until_us = sim_world_now(r->world) + lasts_us;
    }

    assert_true(sim_world_inject(r->world, f));
    run_for(r, lasts_us);
    if (heals) {
        sim_world_heal(r->world, f);
        run_for(r, draw_time(r));
    }
}

/* -- Judging. -- */

struct verdicts {
    struct check_result of[CHECK_RESULTS_MAX];
    size_t n;
    enum verdict all;
};

static void judge(const struct history *unprepared, bool exact, struct verdicts *ret)
{
    struct history h = *unprepared;
    h.exact = exact;
    history_prepare(&h);
    ret->n = check_run(&h, NULL, 0, ret->of, &ret->all);
    history_free(&h);
}

static void print_faults(const struct run *r)
{
    const struct history *h = &r->whole;
    struct effects all;
    effects_init(&all, r->t, 0);
    for (size_t i = 0; i < h->events_n; i++) {
        effects_take(&all, &h->events[i]);
    }

    print_message("seed %llu on %s, ended at %.3f s\n", (unsigned long long)r->seed, r->t->name,
                  (double)sim_world_now(r->world) / 1e6);
    for (const struct effect *e = all.at; e < all.at + all.n; e++) {
        char words[FAULT_WORDS_LEN], target[FAULT_WORDS_TARGET_LEN];
        const int64_t until_us = min(e->fault.until_us, sim_world_now(r->world));
        print_message("  %.3f to %.3f s: %s: %s\n", (double)e->fault.from_us / 1e6,
                      (double)until_us / 1e6, fault_words_target(r->t, e->fault.parts, target),
                      fault_words_how(&e->fault, words));
    }
    effects_deinit(&all);
}

/* Print the checks that fail, and return whether there is one. */
static bool is_accused(const struct run *r)
{
    static struct verdicts v;
    for (int exact = 1; exact >= 0; exact--) {
        judge(&r->whole, exact, &v);
        if (v.all != VERDICT_FAIL) {
            continue;
        }

        print_faults(r);
        for (const struct check_result *c = v.of; c < v.of + v.n; c++) {
            if (c->verdict == VERDICT_FAIL) {
                print_message("  %s fails%s: %s\n", c->id, exact ? "" : " with slack", c->observed);
            }
        }
        return true;
    }
    return false;
}

/* Play each seed, and demand that `violates` holds for none. */
static void try_seeds(unsigned long long last, void (*begin)(struct run *r, uint64_t seed),
                      bool (*violates)(struct run *r))
{
    unsigned long long first = 1;
    const char *seeds = getenv("REHOME_ONE_FAULT_SEEDS");
    assert_true(seeds == NULL || sscanf(seeds, "%llu..%llu", &first, &last) == 2);

    unsigned violations = 0;
    for (uint64_t seed = first; seed <= last; seed++) {
        static struct run r;
        begin(&r, seed);
        violations += violates(&r);
        run_free(&r);
    }

    print_message("%llu seeds, %u violations\n", last - first + 1, violations);
    assert_int_equal(violations, 0);
}

/* -- A sound cluster is not accused. -- */

static bool accuses_after_one_fault(struct run *r)
{
    struct sim_fault f = draw_fault(r);
    run_for(r, rand_between(&r->rand, 0, 3 * S));
    play_fault(r, &f);
    run_end(r);
    return is_accused(r);
}

TEST(test_one_fault__a_sound_cluster_is_not_accused)
{
    try_seeds(48, run_begin, accuses_after_one_fault);
}

TEST(test_one_fault__a_leg_in_wrap_up_behind_a_slow_link_is_not_called_unseen)
{
    static struct run r;
    struct ledger ledger;
    run_begin(&r, 1);
    const struct sim_fault slow = {
        .kind = FAULT_SLOW, .target = topology_proc_named(r.t, "pga"), .amounts.amount = 20 * MS};
    assert_true(sim_world_inject(r.world, &slow));
    run_for(&r, 20 * S);
    run_end(&r);

    history_prepare(&r.whole);
    ledger_make(&r.whole, &ledger);
    assert_true(ledger.by_class[LEDGER_OK] > 10);
    assert_int_equal(ledger.by_class[LEDGER_UNSEEN], 0);

    ledger_free(&ledger);
    history_free(&r.whole);
    run_free(&r);
}

TEST(test_one_fault__home_1_catches_a_gateway_that_stays_behind_a_cut_for_too_long)
{
    static struct run r;
    static struct verdicts v;
    run_begin(&r, 1);
    const struct sim_fault cut = {.kind = FAULT_PARTITION,
                                  .target = topology_proc_named(r.t, "sub1")};
    const int64_t cut_us = sim_world_now(r.world);
    assert_true(sim_world_inject(r.world, &cut));
    run_for(&r, 8 * S);
    sim_world_heal(r.world, &cut);
    run_for(&r, 1 * S);
    run_end(&r);
    assert_false(is_accused(&r));

    struct event *events = memory_new(r.whole.events_n, sizeof events[0]);
    struct history late = r.whole;
    late.events = events;
    late.events_n = 0;
    for (const struct event *e = r.whole.events; e < r.whole.events + r.whole.events_n; e++) {
        if (e->kind != EVENT_REGISTERED || e->at.us < cut_us ||
            !device_id_eq(e->device, topology_gateway(r.t, 0))) {
            events[late.events_n++] = *e;
        }
    }

    judge(&late, true, &v);
    size_t i = 0;
    while (strcmp(v.of[i].id, "HOME-1") != 0) {
        i++;
    }
    assert_int_equal(v.of[i].verdict, VERDICT_FAIL);

    free(events);
    run_free(&r);
}

/* -- An outage that is left in place fails LIVE-1 alone. -- */

static void run_begin_anywhere(struct run *r, uint64_t seed)
{
    static const char *const sites[] = {"small", "cvp", "tests/data/topologies/desktops.yaml",
                                        "tests/system/chaos/islands.yaml"};
    run_begin_on(r, seed, sites[seed % (sizeof sites / sizeof sites[0])]);
}

/* A fault that takes a server away. People often take the servers of one kind together. */
static struct sim_fault draw_loss(struct run *r, uint64_t among)
{
    static const enum fault_kind kinds[] = {FAULT_CRASH,  FAULT_STOP,      FAULT_POWER,  FAULT_HANG,
                                            FAULT_UNPLUG, FAULT_PARTITION, FAULT_ONE_WAY};
    struct sim_fault f = {.kind = kinds[rand_below(&r->rand, sizeof kinds / sizeof kinds[0])],
                          .target = draw_proc(r, among),
                          .until_us = INT64_MAX / 2};
    if (fault_has_parts(f.kind)) {
        draw_sides(r, &f);
    }
    return f;
}

static void lose_servers(struct run *r)
{
    uint64_t left = design_servers(r->t);
    uint64_t among = left;

    for (int64_t n = rand_between(&r->rand, 1, 3); n > 0; n--) {
        const struct sim_fault f = draw_loss(r, among);
        if (one_in(r, 3)) {
            const struct sim_fault other = draw_fault(r);
            (void)sim_world_inject(r->world, &other); /* its target may be down already */
        }

        const struct proc_id lost =
            draw_proc(r, among & (f.group | f.others | proc_set_of(f.target)));
        (void)sim_world_inject(r->world, &f);
        run_for(r, rand_between(&r->rand, 1, 2 * S));

        left &= ~(proc_set_of(lost) | proc_set_of(f.target));
        among = left & design_kind(r->t, topology_proc_of(r->t, lost)->kind);
        if (among == 0 || one_in(r, 3)) {
            among = left;
        }
    }
}

/* Whether the figures say that no caller, or no agent, is served at the end. */
static bool ends_closed(const struct run *r)
{
    struct history h = r->whole;
    struct run_figures *f = memory_new(1, sizeof *f);
    history_prepare(&h);
    run_figures_init(f, &h);
    run_figures_take(f, &h);
    run_figures_finish(f);

    const struct site_state *s = &f->effects.state;
    const bool closed = site_service_is_closed(s) || s->out[SITE_AGENTS] == s->count[SITE_AGENTS];

    run_figures_free(f);
    free(f);
    history_free(&h);
    return closed;
}

static bool is_misjudged(const struct check_result *c, bool closed, bool lasted)
{
    if (strcmp(c->id, "LIVE-1") != 0) {
        return c->verdict == VERDICT_FAIL;
    }
    if (!lasted) {
        return c->verdict == VERDICT_FAIL;
    }
    return closed && c->verdict != VERDICT_FAIL;
}

static unsigned closed_runs;

static bool misjudges_an_outage(struct run *r)
{
    static struct verdicts v;
    const bool lasted = !one_in(r, 4);
    lose_servers(r);
    run_for(r, lasted ? rand_between(&r->rand, 20 * S, 30 * S) : draw_time(r) % (4 * S));
    run_end(r);

    const bool closed = ends_closed(r);
    bool wrong = false;
    closed_runs += closed;

    for (int exact = 1; exact >= 0 && !wrong; exact--) {
        judge(&r->whole, exact, &v);
        for (const struct check_result *c = v.of; c < v.of + v.n; c++) {
            if (is_misjudged(c, closed, lasted)) {
                print_message("%s is %s%s: %s\n", c->id, check_verdict_text(c->verdict),
                              exact ? "" : " with slack", c->observed);
                wrong = true;
            }
        }
    }

    if (wrong) {
        print_faults(r);
    }
    return wrong;
}

TEST(test_one_fault__an_outage_that_is_left_in_place_fails_live_1_alone)
{
    try_seeds(30, run_begin_anywhere, misjudges_an_outage);
    assert_true(closed_runs > 0);
}

TEST(test_one_fault__a_lost_gateway_is_an_outage_only_if_it_was_the_last)
{
    static struct run r;
    static struct verdicts v;

    for (int all = 0; all < 2; all++) {
        run_begin(&r, 1);
        for (uint32_t i = 0; i < (all ? r.t->gateways_n : 1); i++) {
            struct sim_fault f = {.kind = FAULT_ENTRY,
                                  .target = proc_set_first(design_kind(r.t, PROC_FLEET))};
            snprintf(f.entry, sizeof f.entry, "gw%u", i + 1);
            assert_true(sim_world_inject(r.world, &f));
        }
        run_for(&r, 20 * S);
        run_end(&r);

        judge(&r.whole, true, &v);
        for (const struct check_result *c = v.of; c < v.of + v.n; c++) {
            assert_int_equal(c->verdict == VERDICT_FAIL, all && strcmp(c->id, "LIVE-1") == 0);
        }
        run_free(&r);
    }
}

TEST(test_one_fault__a_node_that_stops_itself_does_not_end_the_figures)
{
    static struct run r;
    run_begin(&r, 1);
    const struct sim_fault full = {.kind = FAULT_DISK_FULL, .target = topology_publisher(r.t)};
    const struct sim_fault crash = {.kind = FAULT_CRASH,
                                    .target = topology_proc_named(r.t, "sub1")};
    assert_true(sim_world_inject(r.world, &full));
    assert_true(sim_world_inject(r.world, &crash));
    run_for(&r, 5 * S);
    assert_false(sim_proc_alive(sim_world_proc(r.world, full.target)));
    run_end(&r);

    history_prepare(&r.whole);
    assert_true(outages_run_end_us(&r.whole) >= sim_world_now(r.world) - 1);
    history_free(&r.whole);
    run_free(&r);
}

/* -- A harmless fault excuses nothing. -- */

/* The test knows its own fault by the id, and does not ask what the checks take for harmless. */
static bool is_of_first_fault(const struct event *e)
{
    return event_is_fault(e) && event_fault_id(e) == 1;
}

/* Whether one of the checks whose ids begin like one in `only` says anything else of the run than
 * if the first fault had not been recorded. */
static bool notices_first_fault(const struct run *r, const struct history *h, bool exact,
                                const char *only_or_null)
{
    static struct verdicts with, without;
    struct event *events = memory_new(h->events_n, sizeof events[0]);
    struct history stripped = *h;
    stripped.events = events;
    stripped.events_n = 0;
    stripped.asked_us = max(h->asked_us, h->events[h->events_n - 1].at.us);
    for (size_t i = 0; i < h->events_n; i++) {
        if (!is_of_first_fault(&h->events[i])) {
            events[stripped.events_n++] = h->events[i];
        }
    }

    judge(h, exact, &with);
    judge(&stripped, exact, &without);
    free(events);

    bool notices = false;
    for (size_t i = 0; i < with.n; i++) {
        const struct check_result *a = &with.of[i], *b = &without.of[i];
        char a_cases[CASES_TEXT_LEN], b_cases[CASES_TEXT_LEN];
        const bool same =
            a->verdict == b->verdict && strcmp(a->observed, b->observed) == 0 &&
            strcmp(cases_text(&a->cases, a_cases), cases_text(&b->cases, b_cases)) == 0;

        /* LIVE-1 needs a fault, and any will do. */
        if (same || strcmp(b->observed, "there was no fault") == 0 ||
            (only_or_null != NULL && strstr(only_or_null, a->id) == NULL)) {
            continue;
        }

        notices = true;
        print_faults(r);
        print_message("  %s with the first: %s [%s]\n  without: %s [%s]\n", a->id, a->observed,
                      cases_text(&a->cases, a_cases), b->observed, cases_text(&b->cases, b_cases));
    }
    return notices;
}

static const struct damage *draw_damage(struct run *r)
{
    size_t n = 1;
    while (damage_kind(n) != NULL) {
        n++;
    }
    return damage_kind(rand_below(&r->rand, n));
}

/* The same for the sound run, and for some copies with the traces of a bug. */
static bool is_excuse(struct run *r, const char *only_or_null)
{
    const bool exact = one_in(r, 2);
    bool excuses = notices_first_fault(r, &r->whole, exact, only_or_null);

    struct history sound = r->whole;
    sound.exact = exact;
    history_prepare(&sound);
    for (int i = 0; i < DAMAGES; i++) {
        struct damaged d;
        if (damage_make(draw_damage(r), &sound, false, &r->rand, &d) != NULL) {
            excuses = notices_first_fault(r, &d.history, exact, only_or_null) || excuses;
        }
        damaged_free(&d);
    }

    history_free(&sound);
    return excuses;
}

/* Keep `first` up to the end, or nearly. Mostly another fault comes meanwhile. */
static void play_beside(struct run *r, const struct sim_fault *first, struct sim_fault *second)
{
    assert_true(sim_world_inject(r->world, first));
    run_for(r, rand_between(&r->rand, 0, 5 * S));

    if (one_in(r, 4)) {
        run_for(r, draw_time(r));
    } else {
        play_fault(r, second);
    }
    if (one_in(r, 2)) {
        sim_world_heal(r->world, first);
        run_for(r, rand_between(&r->rand, 0, 1 * S));
    }
    run_end(r);
}

static bool a_short_delay_matters(struct run *r)
{
    struct sim_fault delay = {.kind = one_in(r, 3) ? FAULT_DISK_SLOW : FAULT_SLOW,
                              .target = draw_proc(r, design_servers(r->t)),
                              .private = one_in(r, 4),
                              .amounts.amount = one_in(r, 2) ? 1 * MS : 2 * MS};
    if (delay.kind == FAULT_SLOW) {
        draw_sides(r, &delay);
    }

    /* A disk has one state, so the end of one of its faults would end the other. */
    struct sim_fault other = draw_fault(r);
    while (delay.kind == FAULT_DISK_SLOW && fault_row(other.kind)->target == FAULT_TARGET_DISK) {
        other = draw_fault(r);
    }

    play_beside(r, &delay, &other);
    return is_accused(r) || is_excuse(r, NULL);
}

TEST(test_one_fault__a_delay_of_a_millisecond_or_two_changes_no_result)
{
    try_seeds(16, run_begin, a_short_delay_matters);
}

static bool the_private_network_matters_to_nodes(struct run *r)
{
    const struct proc_id side = draw_proc(r, design_kind(r->t, PROC_PG));
    const uint64_t near =
        proc_set_of(side) | proc_set_of(draw_proc(r, design_kind(r->t, PROC_NODE)));
    const struct sim_fault private = {.kind = one_in(r, 2) ? FAULT_PRIVATE : FAULT_SLOW,
                                      .target = side,
                                      .group = near,
                                      .others = proc_set_all(r->t) & ~near,
                                      .private = true,
                                      .amounts.amount = 200 * MS};
    struct sim_fault other = draw_fault(r);

    play_beside(r, &private, &other);
    return is_excuse(
        r, "REG-1 REG-2 REG-3 REG-4 REG-5 HOME-1 HOME-2 CALL-1 CALL-2 RAFT-1 RAFT-2 RAFT-3");
}

TEST(test_one_fault__the_private_network_changes_no_result_about_nodes_and_phones)
{
    try_seeds(8, run_begin, the_private_network_matters_to_nodes);
}
