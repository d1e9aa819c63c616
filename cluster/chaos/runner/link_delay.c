#include "cluster/chaos/runner/link_delay.h"

#include "cluster/lab/breaking/degrade.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/sim/sim_world.h"
#include "cluster/terminal/text.h"
#include "node/base/design.h"
#include "node/base/proc_set.h"

/* `link_jitter` is added to the latency, but the jitter of a slow link lies on both sides of it. */
static int64_t jitter_us_of(const struct scenario *s)
{
    return s->link_jitter.us / 2;
}

int64_t link_delay_mean_us(const struct scenario *s)
{
    return s->link_latency.us + jitter_us_of(s);
}

void link_delay_simulate(const struct scenario *s, struct sim_world *world)
{
    if (link_delay_mean_us(s) == 0) {
        return;
    }

    const uint64_t nodes = design_nodes(sim_world_topology(world));
    const struct sim_net_slow slow = {.latency_us = link_delay_mean_us(s),
                                      .jitter_us = jitter_us_of(s)};
    PROC_SET_EACH (from, nodes) {
        PROC_SET_EACH (to, nodes & ~proc_set_of(from)) {
            sim_net_slow(sim_world_net(world), SIM_WIRE_VISIBLE, from, to, &slow);
        }
    }
}

int link_delay_make(const struct scenario *s, const struct cluster *c)
{
    if (link_delay_mean_us(s) == 0) {
        return OUTCOME_DONE;
    }
    TRY(backend_cuts(c, FAULT_SLOW, "a scenario with a link_latency"));

    /* Such a fault would replace the delay of its links, and remove it at its end. */
    for (uint32_t i = 0; i < s->faults_count; i++) {
        if (s->faults[i].fault == FAULT_SLOW) {
            return outcome_error(OUTCOME_CONFIG, "leave one of them out, or use --backend sim",
                                 "real processes cannot have both a link_latency and a fault slow");
        }
    }

    struct fault_params params = {0};
    text_add(params.of[FAULT_PARAMS_LATENCY], FAULT_PARAMS_LEN, "%s",
             scenario_time_exact(link_delay_mean_us(s)).text);
    text_add(params.of[FAULT_PARAMS_JITTER], FAULT_PARAMS_LEN, "%s",
             scenario_time_exact(jitter_us_of(s)).text);
    return degrade_make_delay(c, &params);
}
