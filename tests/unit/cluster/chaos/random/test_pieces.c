/* Judging in pieces gives the same verdict as judging the whole. Simulated runs, sound and damaged,
 * are judged three times: whole, in pieces of a random size, and after trims at random moments.
 *
 * REHOME_PIECES_SEEDS=A..B plays other seeds. */
#include "tests/unit/cluster/chaos/random/cut_run.h"
#include "tests/unit/cluster/chaos/random/damage.h"
#include "tests/unit/cluster/chaos/random/drawn_run.h"

#include "cluster/chaos/random/chaos_draw.h"
#include "cluster/chaos/runner/scenario_phases.h"
#include "cluster/chaos/runner/scenario_sim.h"
#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/judge/pieces/trimmed_findings.h"
#include "cluster/sim/sim_world.h"
#include "cluster/web/page/report.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include "tests/unit/unit.h"

#include <stdio.h>
#include <unistd.h>

#define DAMAGES      6 /* to each run */
#define TRIES_MAX    100
#define PIECES_MAX   8
#define TRIMS_MAX    3
#define WAITING_IN   20 /* runs, of which one may wait for records */
#define MISCOUNTS_IN 50
#define UNJUDGED_IN  200 /* cases, of which a cut may excuse one */

struct trial {
    struct rand_state rand;
    char name[200]; /* for messages */
    unsigned runs, failing, cuts, waiting, differences;
    uint64_t judged, unjudged;   /* cases that the whole judges, and those that the parts excuse */
    const struct damage *damage; /* of the run in hand; NULL: it is sound */
};

static struct judged whole, parts;

/* -- Comparisons. -- */

static void differ(struct trial *t, const char *how, const char *what, const char *in_whole,
                   const char *in_parts)
{
    print_message("%s, %s: %s differs\n  whole: %.400s\n  parts: %.400s\n", t->name, how, what,
                  in_whole, in_parts);
    t->differences++;
}

/* A trim cannot see what comes after its look-ahead. It must then say so, and never pass. */
static bool waits_for_records(const struct check_result *r)
{
    return r->verdict == VERDICT_INCONCLUSIVE && strncmp(r->id, "TCD-", 4) == 0 &&
           strstr(r->observed, "before the trim") != NULL;
}

/* REG-3 gives up on a device with too many unanswered requests, and a part has fewer of those. */
static bool gave_up(const struct check_result *r)
{
    return r->verdict == VERDICT_INCONCLUSIVE && r->blind && strcmp(r->id, "REG-3") == 0;
}

/* Damage may leave events that no process could have logged, such as an answer without a request.
 * Other checks than its own need not stumble over those in the same way. */
static bool is_side_effect(const struct trial *t, const struct check_result *r,
                           const struct check_result *joined)
{
    return t->damage != NULL && whole.verdict == VERDICT_FAIL && parts.verdict == VERDICT_FAIL &&
           (r->verdict == VERDICT_FAIL || joined->verdict == VERDICT_FAIL) &&
           strcmp(r->id, t->damage->check) != 0;
}

static void compare_verdicts(struct trial *t, const char *how)
{
    assert_int_equal(parts.results_n, whole.results_n);
    for (size_t i = 0; i < whole.results_n; i++) {
        const struct check_result *r = &whole.results[i];
        const struct check_result *joined = &parts.results[i];
        if (joined->verdict == r->verdict || (gave_up(r) && joined->verdict == VERDICT_PASS) ||
            is_side_effect(t, r, joined)) {
            continue;
        }

        if (waits_for_records(joined)) {
            t->waiting++;
        } else {
            differ(t, how, r->id, r->observed, joined->observed);
        }
    }
}

/* A trim cannot move its borders away from a long call, so it may miscount the cases of that. */
static uint64_t miscounts_allowed(const struct check_result *r)
{
    const bool of_calls = strstr("TCD-1 TCD-4 CLI-1", r->id) != NULL;
    return parts.run.trimmed != NULL && of_calls ? r->cases.judged / MISCOUNTS_IN : 0;
}

/* Each case belongs to exactly one part, which may have to excuse it. */
static void compare_cases(struct trial *t, const char *how)
{
    for (size_t i = 0; i < whole.results_n; i++) {
        const struct cases *both[] = {&whole.results[i].cases, &parts.results[i].cases};
        uint64_t n[2];
        char texts[2][64];
        for (size_t k = 0; k < 2; k++) {
            n[k] = both[k]->judged + cases_excused(both[k]);
            snprintf(texts[k], sizeof texts[k], "%llu cases", (unsigned long long)n[k]);
        }
        if (max(n[0], n[1]) - min(n[0], n[1]) > miscounts_allowed(&whole.results[i])) {
            differ(t, how, whole.results[i].id, texts[0], texts[1]);
        }

        t->judged += both[0]->judged;
        t->unjudged += both[0]->judged - min(both[0]->judged, both[1]->judged);
    }
}

/* Frees both. */
static void compare_texts(struct trial *t, const char *what, char *in_whole, char *in_parts)
{
    size_t same = 0;
    while (in_whole[same] != '\0' && in_whole[same] == in_parts[same]) {
        same++;
    }
    if (in_whole[same] != in_parts[same]) {
        same -= min(same, (size_t)60);
        differ(t, "in pieces", what, in_whole + same, in_parts + same);
    }

    free(in_whole);
    free(in_parts);
}

static char *json_of(const struct judged *j)
{
    json_t *o = judged_json(j, "", "");
    char *text = json_dumps(o, 0);
    json_decref(o);
    return text;
}

static char *report_of(struct judged *j, bool chaos)
{
    char path[] = "/tmp/test_pieces.XXXXXX";
    char *text = NULL;
    size_t room = 0;
    close(mkstemp(path));
    j->chaos = chaos;
    assert_int_equal(report_write(j, path), ERR_OK);

    FILE *f = fopen(path, "re");
    assert_non_null(f);
    assert_true(getdelim(&text, &room, '\0', f) > 0);
    fclose(f);
    unlink(path);
    return text;
}

/* All but the sentences of the checks. */
static void compare_figures(struct trial *t)
{
    memcpy(parts.results, whole.results, sizeof parts.results);
    compare_texts(t, "the JSON", json_of(&whole), json_of(&parts));
    compare_texts(t, "the report", report_of(&whole, false), report_of(&parts, false));
    compare_texts(t, "the report of chaos", report_of(&whole, true), report_of(&parts, true));
}

/* -- One run. -- */

/* A moment so near `at_us` that the evidence of what happened then may lie on both sides. */
static int64_t draw_near(struct trial *t, const struct history *h, int64_t at_us)
{
    const int64_t far_us = trimmed_findings_margin_us(h->topology) >> rand_below(&t->rand, 8);
    return at_us - far_us + rand_between(&t->rand, 0, 2 * far_us);
}

/* One piece ends near `at_us`. */
static int64_t draw_size(struct trial *t, const struct history *h, int64_t at_us)
{
    const int64_t least = (int64_t)h->events_n / PIECES_MAX;
    const int64_t before = max((int64_t)history_from(h, draw_near(t, h, at_us)), least);
    return before / rand_between(&t->rand, 1 + (before > 4 * least), before / least);
}

/* One trim cuts near `at_us`, or hands over to the next part there. */
static struct sorted_keys draw_trims(struct trial *t, const struct history *h, int64_t at_us)
{
    const int64_t margin_us = trimmed_findings_margin_us(h->topology);
    const int64_t near_us = draw_near(t, h, at_us) - rand_between(&t->rand, 0, 1) * margin_us;
    struct sorted_keys cuts = {0};

    if (near_us > h->begin_us && near_us < cut_run_last_us(h)) {
        sorted_keys_add(&cuts, near_us);
    }
    while (cuts.n < TRIMS_MAX && h->begin_us < cut_run_last_us(h)) {
        sorted_keys_add(&cuts, rand_between(&t->rand, h->begin_us + 1, cut_run_last_us(h)));
    }
    sorted_keys_sort(&cuts);
    return cuts;
}

static void compare_run(struct trial *t, const struct history *h, int64_t at_us)
{
    struct runfile *r = cut_run_file(h);
    assert_int_equal(judged_make_by(r, h->topology, NULL, PIECE_PLAN_WHOLE, &whole), ERR_OK);
    assert_int_equal(judged_make_by(r, h->topology, NULL, draw_size(t, h, at_us), &parts), ERR_OK);
    assert_int_equal(whole.pieces_n, 1);
    runfile_free(&r);

    t->runs++;
    t->failing += whole.verdict == VERDICT_FAIL;
    t->cuts += (unsigned)parts.pieces_n - 1;
    compare_verdicts(t, "in pieces");
    if (t->damage == NULL) {
        compare_cases(t, "in pieces");
        compare_figures(t);
    }
    judged_free(&parts);

    const struct sorted_keys cuts = draw_trims(t, h, at_us);
    (void)cut_run_trimmed(h, cuts.at, cuts.n, &parts);
    compare_verdicts(t, "trimmed");
    if (t->damage == NULL) {
        compare_cases(t, "trimmed");
    }

    free(cuts.at);
    judged_free(&parts);
    judged_free(&whole);
}

static void compare_damaged(struct trial *t, const struct history *sound, uint64_t seed)
{
    size_t kinds = 1;
    while (damage_kind(kinds) != NULL) {
        kinds++;
    }

    for (unsigned done = 0, tries = 0; done < DAMAGES && tries < TRIES_MAX; tries++) {
        const struct damage *kind = damage_kind(rand_below(&t->rand, kinds));
        struct damaged d;
        const struct event *site = damage_make(kind, sound, done % 2 == 0, &t->rand, &d);
        if (site != NULL) {
            snprintf(t->name, sizeof t->name, "seed %llu, %s at %.3f s", (unsigned long long)seed,
                     kind->name, (double)site->at.us / 1e6);
            t->damage = kind;
            compare_run(t, &d.history, site->at.us);
            done++;
        }
        damaged_free(&d);
    }
}

/* Half of the seeds are judged with the slack of real clocks. Frees `s`. */
static void compare_scenario(struct trial *t, struct scenario *s, uint64_t seed)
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
    h.exact = seed % 2 == 0;
    history_prepare(&h);

    t->damage = NULL;
    t->rand.v = seed * h.events_n;
    snprintf(t->name, sizeof t->name, "seed %llu", (unsigned long long)seed);
    compare_run(t, &h, rand_between(&t->rand, h.begin_us, h.end_us));
    compare_damaged(t, &h, seed);

    history_free(&h);
    free(rows);
    scenario_sim_close(&sim);
    scenario_file_free(&s);
}

/* Play the scenario file, or else drawn runs of this flavour. */
static void compare_seeds(const char *file_or_null, enum flavour flavour, uint64_t usual_seed)
{
    struct trial t = {.runs = 0};
    unsigned long long first = usual_seed, last = first;
    const char *seeds = getenv("REHOME_PIECES_SEEDS");
    assert_true(seeds == NULL || sscanf(seeds, "%llu..%llu", &first, &last) == 2);

    for (uint64_t seed = first; seed <= last; seed++) {
        struct scenario *s = NULL;
        if (file_or_null != NULL) {
            assert_int_equal(scenario_file_load(file_or_null, stderr, &s), ERR_OK);
        } else {
            s = drawn_run_long(4 * seed + flavour, flavour, CHAOS_DRAW_SEED_KINDS);
        }
        compare_scenario(&t, s, seed);
    }

    print_message("%u runs, of which %u fail; %u cuts between pieces\n", t.runs, t.failing, t.cuts);
    print_message("%u verdicts waited for records; %llu of %llu cases were excused by a cut\n",
                  t.waiting, (unsigned long long)t.unjudged, (unsigned long long)t.judged);
    assert_true(t.waiting * WAITING_IN <= t.runs + WAITING_IN &&
                t.unjudged * UNJUDGED_IN <= t.judged);
    assert_int_equal(t.differences, 0);
    assert_true(2 * t.failing > t.runs && t.cuts > t.runs);
}

TEST(test_pieces__they_get_the_verdict_of_the_whole)
{
    compare_seeds(NULL, PLAIN, 14);
}

TEST(test_pieces__also_with_cti_clients)
{
    compare_seeds(NULL, CTI, 2);
}

TEST(test_pieces__also_with_sip_phones)
{
    compare_seeds(NULL, SIP, 3);
}

TEST(test_pieces__also_with_islands)
{
    compare_seeds(NULL, ISLANDS, 4);
}

TEST(test_pieces__also_with_a_recovery)
{
    compare_seeds("tests/command/recover/long.yaml", PLAIN, 1);
}
