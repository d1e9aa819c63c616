/* scenario_await: polls the cluster until the condition of the current step holds. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_AWAIT_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_AWAIT_H

#include "cluster/chaos/runner/scenario_overtime.h"

/* Only `holds` is required. The functions are called after a fresh survey. */
struct scenario_await {
    bool (*holds)(struct scenario_step_state *st);    /* if not, it sets `why` */
    bool (*suffices)(struct scenario_step_state *st); /* what will do once the time is up */
    void (*meanwhile)(struct scenario_step_state *st, struct duration within, int64_t until_us);
    struct duration grace; /* for which `suffices` is still tried after that */
    enum scenario_overtime_calls calls;
    bool ends_rehoming; /* the narration sums up how the phones have moved */
};

/* Outcomes as scenario_step_run. */
MUST_CHECK int scenario_await(struct scenario_step_state *st, struct scenario_await wait);

#endif
