/* How much do the judges catch? Simulated runs that pass are damaged in one place (damage.h) and
 * judged again. Half of the runs are judged with the slack of real clocks, half of the damage is
 * done during a fault, and some runs are trimmed before or after it.
 *
 * REHOME_DAMAGE_SEEDS=A..B plays other seeds.
 * REHOME_DAMAGE_ONLY="TCD-1, media pauses" chooses kinds by their check or their name. */
#include "tests/unit/cluster/chaos/random/cut_run.h"
#include "tests/unit/cluster/chaos/random/damage.h"
#include "tests/unit/cluster/chaos/random/drawn_run.h"

#include "cluster/chaos/random/chaos_draw.h"
#include "cluster/chaos/runner/scenario_phases.h"
#include "cluster/chaos/runner/scenario_sim.h"
#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/sim/sim_world.h"

#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define KINDS_MAX   96
#define TRIM_ONE_IN 12  /* of the damage to runs that are long enough */
#define MISSES_IN   100 /* one may be missed in this many */
#define RARE_TIMES  3   /* how much more often a check is tried that only some sites have */
#define UNEXPLAINED "NO REASON IS KNOWN"

struct tally {
    uint64_t tried, in_fault, trimmed;
    struct cases misses; /* by reason */
};

struct measurement {
    struct tally kinds[KINDS_MAX];
    struct rand_state rand;
    char run[64];     /* the run in hand, for messages */
    const char *only; /* the one check that this run is for; or NULL */
};

/* -- Judging. -- */

static struct check_result result_of(const struct check_result *results, size_t n, const char *id)
{
    for (size_t i = 0; i < n; i++) {
        if (strcmp(results[i].id, id) == 0) {
            return results[i];
        }
    }
    return (struct check_result){.verdict = VERDICT_DOES_NOT_APPLY};
}

static const struct check *check_of(const char *id)
{
    size_t n = 0;
    const struct check *checks = check_invariants(&n);
    size_t i = 0;
    while (i < n && strcmp(checks[i].id, id) != 0) {
        i++;
    }

    ASSERT(i < n);
    return &checks[i];
}

/* Only one check is run, which is several times faster than a whole verdict. */
static struct check_result judge_whole(const struct history *whole, const char *id)
{
    struct check_result result = {.verdict = VERDICT_DOES_NOT_APPLY};
    struct history h = *whole;
    struct ledger ledger = {0};

    if (strcmp(id, "TCD-1") == 0 || strcmp(id, "TCD-4") == 0) {
        ledger_make(&h, &ledger);
        h.ledger = &ledger;
    }
    check_of(id)->judge(&h, &result);

    ledger_free(&ledger);
    return result;
}

static struct check_result judge_trimmed(const struct history *h, int64_t cut_us, const char *id)
{
    static struct judged rest;
    cut_run_waiting(h, cut_us, &rest);

    const struct check_result result = result_of(rest.results, rest.results_n, id);
    judged_free(&rest);
    return result;
}

/* -- One try. -- */

static uint64_t excused_for(const struct cases *cases, const char *why)
{
    for (uint32_t i = 0; i < cases->reasons_n; i++) {
        if (strcmp(cases->excused[i].why, why) == 0) {
            return cases->excused[i].n;
        }
    }
    return 0;
}

/* The excuse that the check gives more often than in the sound run; or NULL. */
static const char *new_excuse(const struct check_result *sound, const struct check_result *damaged)
{
    for (uint32_t i = 0; i < damaged->cases.reasons_n; i++) {
        const struct cases_excused *one = &damaged->cases.excused[i];
        if (one->n > excused_for(&sound->cases, one->why)) {
            return one->why;
        }
    }
    return NULL;
}

static const char *why_missed(const struct damage *kind, const struct history *sound,
                              const struct event *site, const char *excuse)
{
    if (excuse == NULL && kind->blind_spot != NULL) {
        excuse = kind->blind_spot(sound, site);
    }
    return excuse != NULL ? excuse : UNEXPLAINED;
}

/* A random moment for a trim; 0: the run is not trimmed this time. */
static int64_t draw_cut(struct measurement *m, const struct history *h)
{
    const int64_t last_us = cut_run_last_us(h);
    if (last_us <= h->begin_us + 1 || rand_below(&m->rand, TRIM_ONE_IN) != 0) {
        return 0;
    }
    return rand_between(&m->rand, h->begin_us + 1, last_us);
}

/* Whether the ending of the run can say when or to whom it happened. TCD-1 has its cases in the
 * ledger, and a sentence that ends in "(3 in all)" has described the first. */
static bool names_a_case(const char *id, const struct check_result *r)
{
    return r->example.at_us != 0 || r->example.device.v != 0 || strcmp(id, "TCD-1") == 0 ||
           strstr(r->observed, " in all)") != NULL;
}

/* These checks have a finding for each kind of violation. */
static bool says_what_was_due(const char *id, const struct check_result *r)
{
    return strstr("HOME-1 HOME-2 AGT-3 RAFT-2 CALL-4 TCD-4", id) == NULL ||
           (strstr(r->observed, " should ") != NULL && strstr(r->observed, ", but ") != NULL);
}

static void try_damage(struct measurement *m, const struct history *sound, size_t nth,
                       const struct check_result *before, bool in_fault)
{
    const struct damage *kind = damage_kind(nth);
    struct tally *tally = &m->kinds[nth];
    struct damaged d;
    const struct event *site = damage_make(kind, sound, in_fault, &m->rand, &d);
    if (site == NULL) {
        damaged_free(&d);
        return;
    }

    const int64_t cut_us = draw_cut(m, &d.history);
    struct check_result after = judge_whole(&d.history, kind->check);
    const char *why = NULL;
    if (after.verdict != VERDICT_FAIL) {
        why = why_missed(kind, sound, site, new_excuse(before, &after));
    } else if (cut_us != 0 &&
               judge_trimmed(&d.history, cut_us, kind->check).verdict != VERDICT_FAIL) {
        why = "a trim took a part of the evidence";
    }

    if (after.verdict == VERDICT_FAIL && !names_a_case(kind->check, &after)) {
        fail_msg("%s fails without an example: %s", kind->check, after.observed);
    }
    if (after.verdict == VERDICT_FAIL && !says_what_was_due(kind->check, &after)) {
        fail_msg("%s fails without a finding: %s", kind->check, after.observed);
    }

    tally->tried++;
    tally->in_fault += in_fault;
    tally->trimmed += cut_us != 0;
    if (why != NULL) {
        cases_excuse(&tally->misses, 1, why);
        print_message("missed: %s: %s; %s, %s of %s, device %u, at %.6f s, cut at %.6f s: %s\n",
                      kind->check, kind->name, m->run, event_word(site->kind),
                      topology_name(sound->topology, site->proc), site->device.v,
                      (double)site->at.us / 1e6, (double)cut_us / 1e6, why);
    }
    damaged_free(&d);
}

/* -- The runs. -- */

static bool is_chosen(const struct damage *kind)
{
    const char *only = getenv("REHOME_DAMAGE_ONLY");
    return only == NULL || strstr(only, kind->check) != NULL || strstr(only, kind->name) != NULL;
}

static void damage_history(struct measurement *m, const struct history *h)
{
    static struct check_result sound[CHECK_RESULTS_MAX];
    enum verdict verdict = VERDICT_INCONCLUSIVE;
    const size_t n = check_run(h, NULL, 0, sound, &verdict);
    for (size_t i = 0; i < n; i++) {
        if (sound[i].verdict == VERDICT_FAIL) {
            fail_msg("%s is not sound: %s: %s", m->run, sound[i].id, sound[i].observed);
        }
    }

    for (size_t nth = 0; damage_kind(nth) != NULL; nth++) {
        const struct check_result before = result_of(sound, n, damage_kind(nth)->check);
        assert_true(nth < KINDS_MAX);
        if (before.verdict == VERDICT_DOES_NOT_APPLY || !is_chosen(damage_kind(nth)) ||
            (m->only != NULL && strcmp(m->only, before.id) != 0)) {
            continue;
        }

        const unsigned times = check_is_in_every_run(check_of(before.id)) ? 1 : RARE_TIMES;
        for (unsigned i = 0; i < 2 * times; i++) {
            try_damage(m, h, nth, &before, i % 2 == 0);
        }
    }
}

/* Frees `s`. */
static void damage_scenario(struct measurement *m, struct scenario *s, uint64_t seed, bool exact)
{
    const struct scenario_sim_options options = {
        .scenario = s, .trigger = s->triggers, .seed = seed, .quiet = true};
    struct scenario_sim *sim = NULL;
    struct history h;
    struct history_row *rows = NULL;
    assert_int_equal(scenario_sim_open(&options, &sim), OUTCOME_DONE);

    sim_world_finish(scenario_sim_world(sim));
    sim_world_history(scenario_sim_world(sim), &h, &rows);
    h.delivered_us = scenario_sim_phases(sim)->delivered_us;
    h.exact = exact;
    history_prepare(&h);
    damage_history(m, &h);

    history_free(&h);
    free(rows);
    scenario_sim_close(&sim);
    scenario_file_free(&s);
}

static void damage_seed(struct measurement *m, uint64_t seed)
{
    static const char *const flavours[] = {"plain", "cti", "sip", "islands"};
    const bool is_long = seed % 2 == 0;
    const bool exact = seed / 2 % 2 == 0;
    m->rand.v = seed;

    for (enum flavour f = PLAIN; f <= ISLANDS; f++) {
        const uint64_t own = 4 * seed + f;
        struct scenario *s = is_long ? drawn_run_long(own, f, CHAOS_DRAW_SEED_KINDS)
                                     : drawn_run(own, f, CHAOS_DRAW_SEED_KINDS);
        snprintf(m->run, sizeof m->run, "%s seed %llu%s%s", flavours[f], (unsigned long long)own,
                 is_long ? " made long" : "", exact ? "" : " with slack");
        s->lookups = 1;
        damage_scenario(m, s, own, exact);
    }

    struct scenario *s = NULL;
    assert_int_equal(
        scenario_file_load("tests/unit/cluster/chaos/random/damage_cuts.yaml", stderr, &s), ERR_OK);
    s->partition[0] = s->partition[seed % 2];
    snprintf(m->run, sizeof m->run, "damage_cuts.yaml seed %llu%s", (unsigned long long)seed,
             exact ? "" : " with slack");
    damage_scenario(m, s, seed, exact);
}

/* In few drawn runs does an agent talk at a SIP phone just as its node dies. */
static void damage_sip_agents(struct measurement *m, uint64_t seed)
{
    struct scenario *s = NULL;
    assert_int_equal(
        scenario_file_load("tests/unit/cluster/chaos/random/damage_agents.yaml", stderr, &s),
        ERR_OK);
    snprintf(m->run, sizeof m->run, "damage_agents.yaml seed %llu", (unsigned long long)seed);

    m->only = "AGT-2";
    damage_scenario(m, s, seed, seed % 2 == 0);
    m->only = NULL;
}

/* Print the kind's row, and return whether it meets the target. In a short run, that allows one
 * miss. */
static bool report(const struct damage *kind, const struct tally *t)
{
    const uint64_t missed = cases_excused(&t->misses);
    print_message("%-7s %-52s %5llu of %5llu caught; %llu in a fault, %llu trimmed\n", kind->check,
                  kind->name, (unsigned long long)(t->tried - missed), (unsigned long long)t->tried,
                  (unsigned long long)t->in_fault, (unsigned long long)t->trimmed);
    for (uint32_t i = 0; i < t->misses.reasons_n; i++) {
        print_message("%13llu missed: %s\n", (unsigned long long)t->misses.excused[i].n,
                      t->misses.excused[i].why);
    }

    const bool enough = missed * MISSES_IN <= t->tried || (missed == 1 && t->tried > 1);
    return t->tried > 0 && enough;
}

TEST(test_damage__the_judges_catch_99_of_100_of_each_kind)
{
    static struct measurement m;
    unsigned long long first = 1, last = 3;
    const char *seeds = getenv("REHOME_DAMAGE_SEEDS");
    assert_true(seeds == NULL || sscanf(seeds, "%llu..%llu", &first, &last) == 2);

    for (uint64_t seed = first; seed <= last; seed++) {
        damage_seed(&m, seed);
        damage_sip_agents(&m, seed);
    }

    unsigned long long tried = 0, missed = 0;
    unsigned short_of_target = 0;
    for (size_t nth = 0; damage_kind(nth) != NULL; nth++) {
        short_of_target += is_chosen(damage_kind(nth)) && !report(damage_kind(nth), &m.kinds[nth]);
        tried += m.kinds[nth].tried;
        missed += cases_excused(&m.kinds[nth].misses);
    }
    print_message("%llu of %llu caught\n", tried - missed, tried);
    assert_int_equal(short_of_target, 0);
}

TEST(test_damage__every_invariant_has_a_kind)
{
    size_t n = 0;
    const struct check *checks = check_invariants(&n);

    for (size_t i = 0; i < n; i++) {
        size_t nth = 0;
        while (damage_kind(nth) != NULL && strcmp(damage_kind(nth)->check, checks[i].id) != 0) {
            nth++;
        }
        if (damage_kind(nth) == NULL) {
            fail_msg("nothing damages %s", checks[i].id);
        }
    }
}
