#include "cluster/control/runner/scenario_step.h"

#include "cluster/control/terminal/outcome.h"
#include "tests/unit/unit.h"

#define SECOND INT64_C(1000000)

/* A cluster that elects a leader at `elected_us`, and a command that is busy for `busy_us` after
 * each survey, as when it narrates a flood of events. */
struct fake {
    int64_t now_us, elected_us, busy_us;
};

static int64_t now_us(void *context)
{
    const struct fake *f = context;
    return f->now_us;
}

static void pass_ms(void *context, uint32_t ms)
{
    struct fake *f = context;
    f->now_us += duration_ms(ms).us;
}

static bool interrupted(void *context)
{
    struct fake *f = context;
    f->now_us += f->busy_us;
    return false;
}

static void survey(void *context, struct cluster_status *ret)
{
    const struct fake *f = context;
    ret->leader.v = f->now_us >= f->elected_us ? 1 : 0;
}

static int run_step(struct fake f, struct cluster *cluster, struct cluster_status *status,
                    struct scenario_step step)
{
    const struct scenario_step_ops ops = {.context = &f,
                                          .now_us = now_us,
                                          .pass_ms = pass_ms,
                                          .interrupted = interrupted,
                                          .survey = survey};
    struct scenario_step_state st = {.ops = &ops, .cluster = cluster, .cluster_status = status};
    return scenario_step_run(&st, &step);
}

static int wait_for_leader(struct fake f)
{
    static struct cluster cluster;
    static struct cluster_status status;
    assert_int_equal(topology_profile("lab", &cluster.topology.timers), ERR_OK);

    const struct scenario_step step = {.step = SCENARIO_QUORUM, .within = "5s"};
    return run_step(f, &cluster, &status, step);
}

TEST(test_scenario_step__a_late_cluster_times_out)
{
    assert_int_equal(wait_for_leader((struct fake){.elected_us = 6 * SECOND}), OUTCOME_TIMEOUT);
}

TEST(test_scenario_step__a_busy_command_looks_again_before_it_gives_up)
{
    const struct fake f = {.elected_us = SECOND, .busy_us = 6 * SECOND};
    assert_int_equal(wait_for_leader(f), OUTCOME_DONE);
}

/* The step `paired` on a site with a PG pair, and a PG whose only side sees no peer. */
static int wait_for_pairs(bool pair_sees_peer, bool lone_sees_controller)
{
    static struct cluster cluster;
    static struct cluster_status status;
    struct topology *t = &cluster.topology;
    assert_int_equal(topology_profile("lab", &t->timers), ERR_OK);

    t->procs_n = 3;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        const bool lone = i == 2;
        t->procs[i].kind = PROC_PG;
        t->procs[i].pair = lone ? 5001 : 5000;
        status.procs[i].state = CLUSTER_STATUS_UP;
        status.procs[i].pg.provider_up = true;
        status.procs[i].pg.controller_up = !lone || lone_sees_controller;
        status.procs[i].pg.peer_up = !lone && pair_sees_peer;
    }

    const struct scenario_step step = {.step = SCENARIO_PAIRED, .within = "5s"};
    return run_step((struct fake){0}, &cluster, &status, step);
}

TEST(test_scenario_step__a_pg_with_one_side_needs_the_controller_but_no_peer)
{
    assert_int_equal(wait_for_pairs(true, true), OUTCOME_DONE);
    assert_int_equal(wait_for_pairs(true, false), OUTCOME_TIMEOUT);
    assert_int_equal(wait_for_pairs(false, true), OUTCOME_TIMEOUT);
}
