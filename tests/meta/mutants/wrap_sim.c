/* The linker puts this around each play of `rehome sim`. */
#include "cluster/chaos/random/sim_seed.h"
#include "tests/meta/mutants/switch.h"

typedef void play(const struct sim_seed *s, const struct scenario *scenario, uint64_t seed,
                  struct sim_outcome *ret);
play __real_sim_seed_play, __wrap_sim_seed_play;

typedef int run(const struct scenario_sim_options *options, struct sim_outcome *ret,
                json_t **ret_verdict);
run __real_scenario_sim_run, __wrap_scenario_sim_run;

/* A user's topology gets only the safety rules. Those of the plays are known to suit all rules. */
int __wrap_scenario_sim_run(const struct scenario_sim_options *options, struct sim_outcome *ret,
                            json_t **ret_verdict)
{
    struct scenario_sim_options own = *options;
    if (own.topology != NULL) {
        own.audit = AUDIT_ALL;
    }
    return __real_scenario_sim_run(&own, ret, ret_verdict);
}

void __wrap_sim_seed_play(const struct sim_seed *s, const struct scenario *scenario, uint64_t seed,
                          struct sim_outcome *ret)
{
    switch_begin();
    __real_sim_seed_play(s, scenario, seed, ret);
    switch_end(check_verdict_text(ret->verdict));
}
