#include "cluster/chaos/random/sim_verdict.h"

#include "cluster/chaos/runner/policies.h"
#include "cluster/judge/judgement/recording.h"
#include "node/base/plural.h"

#include <inttypes.h>
#include <limits.h>
#include <string.h>

static void add_doubt(struct sim_verdict *v, uint64_t seed, const struct check_result *r)
{
    const bool unplayed = strcmp(r->id, CHECK_SKIPPED) == 0 || strcmp(r->id, CHECK_STEP) == 0;
    const bool precedes = unplayed == v->unplayed ? seed < v->doubted_seed : unplayed;

    if (precedes || v->doubt.id[0] == '\0') {
        v->unplayed = unplayed;
        v->doubted_seed = seed;
        v->doubt = *r;
    }
}

void sim_verdict_add(struct sim_verdict *v, uint64_t seed, const struct sim_outcome *outcome)
{
    v->seeds[outcome->verdict]++;
    for (size_t i = 0; i < outcome->results_n; i++) {
        if (outcome->verdict == VERDICT_INCONCLUSIVE && outcome->results[i].decides) {
            add_doubt(v, seed, &outcome->results[i]);
        }
    }
}

enum verdict sim_verdict_of(const struct sim_verdict *v)
{
    return check_verdict_of(v->unplayed ? 0 : v->seeds[VERDICT_PASS], v->seeds[VERDICT_FAIL]);
}

/* The seed was played in a child process, which left the verdict in the run's folder. */
static json_t *load_verdict(const char *folder, const char *policy)
{
    char path[PATH_MAX];
    snprintf(path, sizeof path, "%s/%s/" RECORDING_VERDICT, folder, policy);
    return json_load_file(path, 0, NULL);
}

void sim_verdict_add_answer(const struct sim_seed *ask, json_t *result)
{
    json_t *verdict = load_verdict(ask->report, "");
    json_t *answer = json_object_get(verdict, "raft");
    if (answer != NULL) {
        json_object_set(result, "raft", answer);
    }
    json_decref(verdict);
}

static bool print_ending(const char *folder, const char *policy, struct judge_print_form form)
{
    json_t *verdict = load_verdict(folder, policy);
    if (verdict == NULL) {
        return false;
    }

    putchar('\n');
    if (policy[0] != '\0') {
        printf("partition: %s\n", policy);
    }
    judge_print(verdict, form);
    json_decref(verdict);
    return true;
}

static bool print_endings(const struct sim_seed *ask, struct judge_print_form form)
{
    const struct scenario *s = ask->scenario;
    if (!policies_are_compared(s)) {
        return print_ending(ask->report, "", form);
    }

    for (uint32_t i = 0; i < s->partition_count; i++) {
        if (!print_ending(ask->report, partition_text(s->partition[i]), form)) {
            return false;
        }
    }
    return true;
}

void sim_verdict_print(const struct sim_verdict *v, const struct sim_seed *ask, bool kept,
                       struct judge_print_form form)
{
    if (kept && print_endings(ask, form)) {
        return;
    }

    const uint64_t doubted = v->seeds[VERDICT_INCONCLUSIVE];
    const uint64_t n = v->seeds[VERDICT_PASS] + v->seeds[VERDICT_FAIL] + doubted;
    printf("%s: %s, %" PRIu64 " of %" PRIu64 " %s passed\n", ask->scenario->name,
           check_verdict_text(sim_verdict_of(v)), v->seeds[VERDICT_PASS], n,
           plural_of(n, "seed", "seeds"));

    if (doubted > 0) {
        char line[SIM_SEED_LINE_LEN], typed[ADVICE_MAX];
        sim_seed_line(ask, v->doubted_seed, line);
        printf("%" PRIu64 " %s inconclusive; seed %" PRIu64 ": %s: %s\n  again:  %s\n", doubted,
               plural_of(doubted, "was", "were"), v->doubted_seed, v->doubt.id, v->doubt.observed,
               advice_typed(line, typed));
    }
}
