/* week: the parts of tests/system/soak/week that look into the simulated processes. */
#ifndef TESTS_SYSTEM_SOAK_WEEK_H
#define TESTS_SYSTEM_SOAK_WEEK_H

#include "cluster/sim/sim_life.h"
#include "cluster/sim/sim_world.h"

#define WEEK_HOURS_MAX 2400

/* Measure the heap and the tables at the end of an hour, when no call is up. Returns the bytes of
 * the heap. */
int64_t week_gauges_read(struct sim_world *w, uint32_t hour);
/* The name of a table that should have been empty then, and was not; or NULL. */
const char *week_gauges_not_empty(uint32_t hour);
/* Print each gauge by quarters of the run. false: one of them grows in the second half. */
bool week_gauges_judge(uint32_t hours);

/* Move the counters of all processes to just below a limit. No call may be up. */
void week_limits_approach(struct sim_world *w);
/* Note the counters that have passed their limit since. No process may have ended meanwhile. */
void week_limits_note(struct sim_world *w);
/* Print how often each limit was passed. false: one never was. */
bool week_limits_judge(void);

/* All NULL for a process that is not simulated, or not alive. */
static inline struct sim_life_parts week_parts(struct sim_world *w, uint32_t proc)
{
    struct sim_proc *p = sim_world_proc(w, (struct proc_id){(uint16_t)proc});
    if (p == NULL || !sim_proc_alive(p)) {
        return (struct sim_life_parts){0};
    }
    return sim_life_parts(sim_proc_life(p));
}

#endif
