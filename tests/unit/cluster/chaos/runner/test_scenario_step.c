#include "cluster/chaos/runner/scenario_step.h"

#include "cluster/chaos/scenario/scenario_compile.h"
#include "cluster/sim/sim_topology.h"
#include "cluster/terminal/outcome.h"
#include "tests/unit/unit.h"

#include <stdlib.h>

#define SECOND INT64_C(1000000)

/* A cluster that elects a leader at `elected_us`, and a command that is busy for `busy_us` after
 * each survey, as when it narrates a flood of events. */
struct fake {
    int64_t now_us, elected_us, busy_us;
    int64_t making_us, made_us; /* how long a cut takes to make, and when the last was made */
    uint32_t healed;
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
    scenario_compile_step(&(struct scenario){.name = ""}, &cluster->topology, &step);
    return scenario_step_run(&st, &step);
}

static int wait_for_leader(struct fake f)
{
    static struct cluster cluster;
    static struct cluster_status status;
    assert_int_equal(topology_profile("lab", &cluster.topology.timers), ERR_OK);

    const struct scenario_step step = {.step = SCENARIO_QUORUM, .within = SCENARIO_TIME_S(5)};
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

    const struct scenario_step step = {.step = SCENARIO_PAIRED, .within = SCENARIO_TIME_S(5)};
    return run_step((struct fake){0}, &cluster, &status, step);
}

TEST(test_scenario_step__a_pg_with_one_side_needs_the_controller_but_no_peer)
{
    assert_int_equal(wait_for_pairs(true, true), OUTCOME_DONE);
    assert_int_equal(wait_for_pairs(true, false), OUTCOME_TIMEOUT);
    assert_int_equal(wait_for_pairs(false, true), OUTCOME_TIMEOUT);
}

static int make_slowly(void *context, struct scenario_fault *, int64_t *ret_t0_us)
{
    struct fake *f = context;
    *ret_t0_us = f->now_us;
    f->now_us += f->making_us;
    f->made_us = f->now_us;
    return OUTCOME_DONE;
}

static int undo_after_a_second(void *context, const struct scenario_fault *)
{
    struct fake *f = context;
    assert_int_equal(f->now_us - f->made_us, SECOND);
    f->healed++;
    return OUTCOME_DONE;
}

TEST(test_scenario_step__a_slow_machine_shortens_no_cut_of_a_flap)
{
    static const struct scenario scenario;
    static struct cluster cluster;
    static struct cluster_status status;
    struct sim_topology_size size;
    sim_topology_default(40, "lab", &size);
    assert_int_equal(sim_topology_make(&size, &cluster.topology), ERR_OK);

    cluster.topology.traffic.agent_calls_mps = 0; /* or the first cut would wait for a call */

    for (int64_t making_us = 0; making_us <= 3 * SECOND; making_us += SECOND / 2) {
        struct fake f = {.making_us = making_us};
        const struct scenario_step_ops ops = {.context = &f,
                                              .now_us = now_us,
                                              .pass_ms = pass_ms,
                                              .interrupted = interrupted,
                                              .survey = survey,
                                              .make = make_slowly,
                                              .undo = undo_after_a_second};
        struct scenario_step_state st = {
            .ops = &ops, .cluster = &cluster, .cluster_status = &status, .scenario = &scenario};
        struct scenario_step step = {
            .step = SCENARIO_FLAP, .within = SCENARIO_TIME_S(6), .sides = "pga / sub1", .count = 3};
        scenario_compile_step(&scenario, &cluster.topology, &step);

        assert_int_equal(scenario_step_run(&st, &step), OUTCOME_DONE);
        assert_int_equal(f.healed, 3);
        assert_int_equal(f.now_us, 6 * SECOND + 3 * making_us);
    }
}

/* The first heal takes ten seconds, and fails. */
static int undo_in_vain(void *context, const struct scenario_fault *)
{
    struct fake *f = context;
    if (f->healed++ > 0) {
        return OUTCOME_DONE;
    }

    f->now_us += 10 * SECOND;
    return outcome_error(OUTCOME_TIMEOUT, NULL, "it did not return");
}

TEST(test_scenario_step__of_a_long_list_of_faults_only_the_order_that_timed_out_is_the_wait)
{
    static struct scenario_entry faults[] = {{.at = SCENARIO_TIME_S(20),
                                              .lasts = SCENARIO_TIME_S(5),
                                              .fault = FAULT_PARTITION,
                                              .sides = "pga / sub1"},
                                             {.at = SCENARIO_TIME_S(200),
                                              .lasts = SCENARIO_TIME_S(5),
                                              .fault = FAULT_PARTITION,
                                              .sides = "pga / sub1"}};
    static const struct scenario scenario = {
        .faults = faults, .faults_count = 2, .lose_quorum = true};
    static struct cluster cluster;
    static struct cluster_status status;
    struct sim_topology_size size;
    sim_topology_default(40, "lab", &size);
    assert_int_equal(sim_topology_make(&size, &cluster.topology), ERR_OK);

    struct scenario *compiled = scenario_compile(&scenario, &cluster.topology);
    struct fake f = {.now_us = 0};
    const struct scenario_step_ops ops = {.context = &f,
                                          .now_us = now_us,
                                          .pass_ms = pass_ms,
                                          .interrupted = interrupted,
                                          .survey = survey,
                                          .make = make_slowly,
                                          .undo = undo_in_vain};
    struct scenario_step_state st = {.ops = &ops,
                                     .cluster = &cluster,
                                     .cluster_status = &status,
                                     .scenario = compiled,
                                     .quiet = true};
    struct scenario_step step = {.step = SCENARIO_FAULTS, .within = SCENARIO_TIME_S(5)};
    scenario_compile_step(compiled, &cluster.topology, &step);

    assert_int_equal(scenario_step_run(&st, &step), OUTCOME_TIMEOUT);
    scenario_step_wait_end(&st);
    free(st.played);
    scenario_compile_free(&compiled);

    assert_true(f.now_us > 200 * SECOND);
    assert_int_equal(st.wait.from_us, 25 * SECOND);
    assert_int_equal(st.wait.until_us, 35 * SECOND);
}
