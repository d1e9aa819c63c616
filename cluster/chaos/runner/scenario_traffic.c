#include "cluster/chaos/runner/scenario_traffic.h"

#include "cluster/chaos/runner/scenario_await.h"
#include "cluster/lab/operator/call_traffic.h"

#include <stdio.h>
#include <stdlib.h>

struct legs {
    uint32_t up, on_hold, in_setup;
};

static struct legs count_legs(struct scenario_step_state *st)
{
    const struct topology *t = &st->cluster->topology;
    struct legs legs = {0};
    for (uint32_t i = 0; i < t->procs_n; i++) {
        struct msg_op_call *rows = NULL;
        uint32_t n = 0;
        if (t->procs[i].kind != PROC_FLEET ||
            status_poll_calls(st->client, (struct proc_id){(uint16_t)(i + 1)}, &rows, &n) !=
                ERR_OK) {
            continue;
        }

        for (uint32_t k = 0; k < n; k++) {
            enum leg state = (enum leg)rows[k].state;
            bool hold = state == LEG_HOLDING || state == LEG_HELD;
            legs.on_hold += hold;
            legs.up += hold || state == LEG_CONNECTED;
            legs.in_setup += state == LEG_DIALING || state == LEG_RINGING ||
                             state == LEG_RINGBACK || state == LEG_QUEUED;
        }
        free(rows);
    }
    return legs;
}

static bool is_up(struct scenario_step_state *st, bool time_is_up)
{
    const struct scenario_step *step = st->step;
    struct legs legs = count_legs(st);
    st->saw_leg = st->saw_leg || legs.up + legs.in_setup > 0;
    if (time_is_up && legs.up > 0) {
        snprintf(st->detail, sizeof st->detail,
                 "%u legs are up, %u on hold, %u in setup, which is normal for this site", legs.up,
                 legs.on_hold, legs.in_setup);
        return true;
    }

    bool holds = st->cluster->topology.traffic.hold_percent == 0 || legs.on_hold > 0;
    if (legs.up >= step->count && holds && legs.in_setup > 0) {
        return true;
    }

    snprintf(st->why, sizeof st->why, "%u of %u legs are up, %u on hold, %u in setup", legs.up,
             step->count, legs.on_hold, legs.in_setup);
    return false;
}

static bool is_mixed(struct scenario_step_state *st)
{
    return is_up(st, st->overtime.us > 0);
}

static bool has_one_leg(struct scenario_step_state *st)
{
    return is_up(st, true);
}

int scenario_traffic_await(struct scenario_step_state *st)
{
    const int code = scenario_await(
        st, (struct scenario_await){
                .holds = is_mixed, .suffices = has_one_leg, .calls = SCENARIO_OVERTIME_ANY_CALL});

    if (code != OUTCOME_TIMEOUT || !st->saw_leg || !st->is_preparing || st->ops->world == NULL) {
        return code;
    }

    snprintf(st->detail, sizeof st->detail, "calls are made, but hardly any is answered");
    st->mark = SCENARIO_STEP_WARN;
    return OUTCOME_DONE;
}

void scenario_traffic_await_setup(struct scenario_step_state *st)
{
    const bool waits = st->faults_n == 0 && st->cluster->topology.traffic.agent_calls_mps > 0;
    while (waits && scenario_step_now_us(st) < st->until_us && count_legs(st).in_setup == 0) {
        st->ops->pass_ms(st->ops->context, 1);
    }
}

int scenario_traffic_stop(struct scenario_step_state *st)
{
    st->traffic_off = true;
    return call_traffic_set(st->client, st->cluster, false);
}
