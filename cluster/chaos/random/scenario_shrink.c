#include "cluster/chaos/random/scenario_shrink.h"

#include "cluster/chaos/scenario/scenario_entries.h"
#include "cluster/chaos/shrink/halving.h"
#include "cluster/chaos/shrink/sim_tries.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/tick.h"

#include <inttypes.h>
#include <string.h>

/* Of the scenario's whole traffic, in the order in which they are tried. */
static const uint32_t percents[] = {0, 5, 10, 25, 50};

struct shrink {
    struct sim_seed ask;
    uint64_t seed;
    uint32_t drawn;             /* faults at the start */
    struct sim_seed_case least; /* that fails so far, but with the whole traffic */
    uint32_t traffic;           /* percent of it that `least` needs */
    uint32_t *numbers;          /* of its faults in the original list, from 0 */
    struct halving halving;     /* of those faults */
    struct sim_tries tries;     /* the first chooses the failure that all others must have */
};

/* -- Playing tries. Each runs in a child process, so it changes a copy. -- */

static void leave_out(struct shrink *s, struct halving_cut cut)
{
    struct scenario *least = &s->least.scenario;
    uint32_t n = least->faults_count;
    halving_remove(cut, s->numbers, sizeof s->numbers[0], &n);
    halving_remove(cut, least->faults, sizeof least->faults[0], &least->faults_count);
}

static void play_least(void *context, uint32_t, struct sim_outcome *ret)
{
    struct shrink *s = context;
    sim_seed_thin(&s->least.scenario, s->traffic);
    sim_seed_play(&s->ask, &s->least.scenario, s->seed, ret);
}

static void play_cut(void *context, uint32_t nth, struct sim_outcome *ret)
{
    struct shrink *s = context;
    leave_out(s, halving_cut(&s->halving, nth));
    play_least(s, nth, ret);
}

static void play_thinner(void *context, uint32_t nth, struct sim_outcome *ret)
{
    struct shrink *s = context;
    s->traffic = percents[nth];
    play_least(s, nth, ret);
}

/* -- Shrinking. -- */

static int shrink_faults(struct shrink *s)
{
    const struct scenario *least = &s->least.scenario;
    s->tries.play = play_cut;

    for (s->halving = halving_of(least->faults_count); halving_offers(&s->halving) > 0;) {
        const uint32_t n = halving_offers(&s->halving);
        uint32_t nth = n;
        TRY(sim_tries_find(&s->tries, n, &nth));
        if (nth == n) {
            halving_refuse(&s->halving, n);
            continue;
        }

        leave_out(s, halving_accept(&s->halving, nth));
        if (!s->ask.quiet) {
            outcome_progress("%u of %u faults are enough", least->faults_count, s->drawn);
        }
    }
    return OUTCOME_DONE;
}

/* With less traffic, fewer faults may do. */
static int shrink_traffic(struct shrink *s)
{
    uint32_t n = 0;
    while (n < sizeof percents / sizeof percents[0] && percents[n] < s->traffic) {
        n++;
    }

    uint32_t nth = n;
    s->tries.play = play_thinner;
    TRY(sim_tries_find(&s->tries, n, &nth));
    if (nth == n) {
        return OUTCOME_DONE;
    }

    s->traffic = percents[nth];
    if (!s->ask.quiet) {
        outcome_progress("%u %% of the traffic is enough", s->traffic);
    }
    return shrink_faults(s);
}

/* -- The result. -- */

/* A seed has no scenario file, so the shrunk case is given as the options --only and --traffic. */
static void select_least(const struct shrink *s, struct sim_seed *ret_again)
{
    ret_again->only = 0;
    for (uint32_t i = 0; i < s->least.scenario.faults_count; i++) {
        ret_again->only |= 1u << s->numbers[i];
    }
    ret_again->traffic = s->traffic;
}

static int save_least(const struct shrink *s, char *ret_path, size_t size)
{
    struct scenario least = s->least.scenario;
    sim_seed_thin(&least, s->traffic);
    snprintf(least.seed, sizeof least.seed, "%" PRIu64, s->seed);

    size_t stem = strlen(least.file);
    const char *dot = strrchr(least.file, '.');
    if (dot != NULL && strchr(dot, '/') == NULL) {
        stem = (size_t)(dot - least.file);
    }
    snprintf(ret_path, size, "%.*s.least.yaml", (int)stem, least.file);
    return scenario_save(&least, ret_path);
}

/* The time of the run at which the list begins. It is known only in an exact scenario. */
static int64_t list_begins_us(const struct scenario *scenario)
{
    int64_t us = 0;
    for (uint32_t i = 0; scenario->exact && i < scenario->given_count; i++) {
        if (scenario->given[i].step == SCENARIO_LOOK_ON) {
            us += scenario->given[i].within.us;
        }
    }
    return us;
}

static json_t *faults_json(const struct scenario *least)
{
    json_t *list = json_array();
    for (uint32_t i = 0; i < least->faults_count; i++) {
        const struct scenario_entry *e = &least->faults[i];
        const int64_t at_us = list_begins_us(least) + e->at.us;
        const int64_t until_us = at_us + e->lasts.us;
        const char *service = e->service != SERVICE_NONE ? service_text(e->service) : "";

        json_array_append_new(
            list, json_pack("{s:s, s:o, s:s, s:f, s:f}", "kind", fault_word(e->fault), "target",
                            json_text_of(scenario_entries_whom(e)), "service", service, "at_s",
                            (double)at_us / 1e6, "until_s", (double)until_us / 1e6));
    }
    return list;
}

static void print_json(const struct shrink *s, const char *path, const char *line)
{
    const struct scenario *least = &s->least.scenario;
    json_t *result = json_pack("{s:i, s:I, s:s, s:o, s:i, s:i, s:i, s:I, s:o, s:o}", "schema", 1,
                               "seed", (json_int_t)s->seed, "check", s->tries.failure.id,
                               "observed", json_text_of(s->tries.failure.observed), "drawn",
                               (int)s->drawn, "left", (int)least->faults_count, "traffic_percent",
                               (int)s->traffic, "played", (json_int_t)s->tries.played, "faults",
                               faults_json(least), "rerun", json_text_of(line));
    if (path[0] != '\0') {
        json_object_set_new(result, "file", json_text_of(path));
    }
    table_json(result);
}

static void print_text(const struct shrink *s, const char *line)
{
    const struct scenario *least = &s->least.scenario;
    printf("seed %" PRIu64 ": %s: %s\n", s->seed, s->tries.failure.id, s->tries.failure.observed);
    printf("%u of %u faults, %u %% of the traffic, after %" PRIu64 " runs:\n", least->faults_count,
           s->drawn, s->traffic, s->tries.played);

    for (uint32_t i = 0; i < least->faults_count; i++) {
        const struct scenario_entry *e = &least->faults[i];
        const int64_t at_us = list_begins_us(least) + e->at.us;
        printf("  at %.12gs for %s: %s of %s", (double)at_us / 1e6, e->lasts.text,
               fault_word(e->fault), scenario_entries_whom(e));
        if (e->upon != SCENARIO_MOMENT_NONE) {
            printf(" (upon the next %s)", scenario_entries_moment(e));
        }
        if (e->service != SERVICE_NONE) {
            printf(" (%s)", service_text(e->service));
        }
        putchar('\n');
    }

    char typed[ADVICE_MAX];
    printf("again:  %s\n", advice_typed(line, typed));
}

static int print_least(const struct shrink *s, bool json)
{
    char path[SCENARIO_PATH_LEN + 16] = "";
    struct sim_seed again = s->ask;
    if (s->least.drawn != NULL) {
        select_least(s, &again);
    } else {
        TRY(save_least(s, path, sizeof path));
        again.scenario_word = path;
        again.only = SIM_SEED_ALL;
        again.faults_max = SIM_SEED_ALL;
    }

    char line[SIM_SEED_LINE_LEN];
    sim_seed_line(&again, s->seed, line);
    if (json) {
        print_json(s, path, line);
    } else {
        print_text(s, line);
    }
    return OUTCOME_NO;
}

int scenario_shrink_passes(uint64_t seed, bool json)
{
    outcome_progress("it does not fail with seed %" PRIu64, seed);
    if (json) {
        table_json(json_pack("{s:i, s:I, s:n}", "schema", 1, "seed", (json_int_t)seed, "check"));
    }
    return OUTCOME_DONE;
}

/* -- The whole. -- */

static void number_faults(struct shrink *s)
{
    s->numbers = memory_new(s->drawn + 1, sizeof s->numbers[0]);

    uint32_t number = 0;
    for (uint32_t i = 0; i < s->drawn; i++) {
        while (s->ask.only != SIM_SEED_ALL && (s->ask.only >> number & 1) == 0) {
            number++;
        }
        s->numbers[i] = number++;
    }
}

static int shrink(struct shrink *s, bool json)
{
    const struct scenario *least = &s->least.scenario;
    if (s->drawn == 0 && !scenario_has_site(least)) {
        return outcome_error(OUTCOME_USAGE, "rehome chaos --print >chaos.yaml",
                             "%s has no list of faults that could be shrunk", least->name);
    }

    uint32_t nth = 0;
    tick_catch_interrupts();
    TRY(sim_tries_find(&s->tries, 1, &nth));
    if (nth != 0) {
        return scenario_shrink_passes(s->seed, json);
    }

    TRY(shrink_faults(s));
    if (scenario_has_site(least)) {
        TRY(shrink_traffic(s));
    }
    return print_least(s, json);
}

int scenario_shrink(const struct sim_seed *ask, uint64_t seed, uint32_t jobs, bool json)
{
    struct shrink *s = memory_new(1, sizeof *s);
    *s = (struct shrink){.ask = *ask, .seed = seed, .traffic = 100};
    s->tries = (struct sim_tries){.context = s, .play = play_least, .jobs = jobs};
    s->ask.report = NULL;
    s->ask.alone = false;
    s->ask.traffic = 100;

    sim_seed_case_init(&s->ask, seed, &s->least);
    s->drawn = s->least.scenario.faults_count;
    if (scenario_has_site(&s->least.scenario)) {
        s->traffic = ask->traffic;
    }
    number_faults(s);

    const int code = shrink(s, json);
    sim_seed_case_deinit(&s->least);
    free(s->numbers);
    free(s);
    return code;
}
