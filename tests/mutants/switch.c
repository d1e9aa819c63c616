/* The linker puts this around each play of `rehome sim`. MUTANT is the number of the site to
 * mutate, or 0. The file MUTANT_RESULT gets the verdict, the CPU time and the counts. */
#include "tests/mutants/switch.h"

#include "cluster/control/chaos/sim_seed.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <time.h>

#define MEMORY_MAX (UINT64_C(6) << 30) /* of addresses; an endless loop may log without end */

typedef void play(const struct sim_seed *s, const struct scenario *scenario, uint64_t seed,
                  struct sim_outcome *ret);
play __real_sim_seed_play, __wrap_sim_seed_play;

typedef int run(const struct scenario_sim_options *options, struct sim_outcome *ret,
                json_t **ret_verdict);
run __real_scenario_sim_run, __wrap_scenario_sim_run;

unsigned long long switch_counts[SWITCH_SITES][2];
long long switch_selected;

static const char *setting(const char *name)
{
    const char *value = getenv(name);
    ASSERT(value != NULL);
    return value;
}

static void limit(int resource, rlim_t most)
{
    struct rlimit now;
    int failed = getrlimit(resource, &now);
    if (failed == 0 && most < now.rlim_cur) {
        now.rlim_cur = most;
        failed = setrlimit(resource, &now);
    }
    ASSERT(failed == 0);
}

/* The command audits no topology file of a user. Those of the plays are known to suit the audit. */
int __wrap_scenario_sim_run(const struct scenario_sim_options *options, struct sim_outcome *ret,
                            json_t **ret_verdict)
{
    struct scenario_sim_options own = *options;
    own.audited = own.audited || own.topology != NULL;
    return __real_scenario_sim_run(&own, ret, ret_verdict);
}

void __wrap_sim_seed_play(const struct sim_seed *s, const struct scenario *scenario, uint64_t seed,
                          struct sim_outcome *ret)
{
    limit(RLIMIT_CORE, 0);
#ifndef __SANITIZE_ADDRESS__
    limit(RLIMIT_AS, MEMORY_MAX);
#endif
    limit(RLIMIT_CPU, strtoul(setting("MUTANT_CPU_S"), NULL, 10));
    switch_selected = strtoll(setting("MUTANT"), NULL, 10);

    __real_sim_seed_play(s, scenario, seed, ret);

    FILE *f = fopen(setting("MUTANT_RESULT"), "we");
    ASSERT(f != NULL);
    fprintf(f, "%s\n%f\n", check_verdict_text(ret->verdict), (double)clock() / CLOCKS_PER_SEC);
    for (int i = 0; i < SWITCH_SITES && switch_selected == 0; i++) {
        if (switch_counts[i][0] > 0) {
            fprintf(f, "%d %llu %llu\n", i, switch_counts[i][0], switch_counts[i][1]);
        }
    }

    const int failed = fclose(f);
    ASSERT(failed == 0);
}
