#include "cluster/chaos/runner/scenario_epilogue.h"

#include "cluster/chaos/scenario/scenario_compile.h"
#include "cluster/lab/operator/call_traffic.h"

#include <string.h>

static const struct scenario_step register_phone = {.step = SCENARIO_REGISTER};
static const struct scenario_step routed = {.step = SCENARIO_ROUTED, .within = SCENARIO_TIME_S(30)};
static const struct scenario_step traffic_off = {.step = SCENARIO_TRAFFIC_OFF};
static const struct scenario_step quiet = {.step = SCENARIO_QUIET, .within = SCENARIO_TIME_S(120)};

static bool is(const struct check_result *r, const char *id)
{
    return strcmp(r->id, id) == 0;
}

struct scenario_epilogue scenario_epilogue_plan(const struct scenario_phases *p,
                                                const struct check_result *results, size_t n)
{
    const struct scenario_step_state *st = &p->state;
    struct scenario_epilogue epilogue = {.is_due = false};
    if (p->unjudged || st->faults_n > 0 || st->scenario->actions_count > 0 || st->setup.is_random) {
        return epilogue;
    }

    for (const struct check_result *r = results; r < results + n; r++) {
        if (r->decides && !r->blind) {
            epilogue.has_calls = epilogue.has_calls || is(r, "TCD-1");
            epilogue.registers = epilogue.registers || is(r, "REG-1");
            epilogue.is_due = epilogue.is_due || is(r, "TCD-1") || is(r, "REG-1") ||
                              is(r, "LIVE-1") || is(r, "HOME-1");
        }
    }
    return epilogue;
}

/* A step of the epilogue that does not succeed is no failure. */
static bool try_step(struct scenario_phases *p, const struct scenario_step *written)
{
    struct scenario_step step = *written;
    scenario_compile_step(p->state.scenario, &p->state.cluster->topology, &step);

    char ignored[CLUSTER_STATUS_WHY_LEN];
    outcome_capture(ignored, sizeof ignored);
    const int code = scenario_step_run(&p->state, &step);
    p->state.step = NULL;
    outcome_capture(NULL, 0);
    return code == OUTCOME_DONE;
}

int scenario_epilogue_play(struct scenario_phases *p, struct scenario_epilogue epilogue)
{
    struct scenario_step_state *st = &p->state;
    const struct scenario_step_ops *ops = st->ops;

    if (epilogue.registers) {
        (void)try_step(p, &register_phone);
    }
    if (epilogue.has_calls && call_traffic_set(st->client, st->cluster, true) == OUTCOME_DONE) {
        st->traffic_off = false;
        p->delivered_us = 0;
        (void)try_step(p, &routed);
    }

    (void)try_step(p, &traffic_off);
    if (try_step(p, &quiet) && st->is_delivered) {
        p->delivered_us = ops->now_us(ops->context);
    }

    ops->pass_until(ops->context,
                    ops->now_us(ops->context) + st->cluster->topology.timers.live_bound.us);
    if (!p->quiet) {
        outcome_progress("%6.1f s  ok    the run went on until its checks had something to judge",
                         (double)(ops->now_us(ops->context) - p->began_us) / 1e6);
    }
    return ops->interrupted(ops->context) ? OUTCOME_INTERRUPTED : OUTCOME_DONE;
}
