#include "cluster/chaos/runner/scenario_tamper.h"

#include "cluster/chaos/runner/scenario_pace.h"
#include "cluster/sim/sim_world.h"
#include "cluster/terminal/text.h"
#include "node/base/plural.h"
#include "node/base/proc_set.h"

/* `fate` ends the step's result. The sides stay empty for a step that names one message. */
static int tamper(struct scenario_step_state *st, enum sim_world_tamper how, const char *fate,
                  struct cut *ret_sides)
{
    const struct scenario_step *step = st->step;
    const struct sim_net *net = sim_world_net(st->ops->world);
    *ret_sides = (struct cut){.from = 0};
    st->ops->survey(st->ops->context, st->cluster_status);
    if (step->whom.kind == SCENARIO_WHOM_SIDES) {
        TRY(scenario_whom_find_sides(&step->whom, &st->cluster->topology, st->cluster_status,
                                     ret_sides));
    }

    /* Copies get higher numbers than this, and must not be copied again. */
    struct sim_net_flight message = {0};
    while (sim_net_flight_next(net, message.number, &message)) {
    }
    const uint32_t newest = message.number;

    uint32_t n = 0;
    message.number = 0;
    while (sim_net_flight_next(net, message.number, &message) && message.number <= newest) {
        if (message.number == step->message || (proc_set_has(ret_sides->from, message.from) &&
                                                proc_set_has(ret_sides->to, message.to))) {
            sim_world_tamper(st->ops->world, how, &message, step->by.us);
            n++;
        }
    }

    if (n > 0) {
        scenario_step_result(st, "%u %s %s", n, plural_of(n, "message is", "messages are"), fate);
        return OUTCOME_DONE;
    }
    if (step->message != 0) {
        return outcome_error(OUTCOME_NO, NULL, "message %u is not in flight", step->message);
    }
    return outcome_error(OUTCOME_NO, NULL, "no message is in flight for '%s'", step->whom.words);
}

/* A step with `of` sets a trap. */
static int set_trap(struct scenario_step_state *st, bool lets_pass)
{
    struct cut sides = {.from = 0};
    st->ops->survey(st->ops->context, st->cluster_status);
    TRY(scenario_whom_find_sides(&st->step->whom, &st->cluster->topology, st->cluster_status,
                                 &sides));

    const struct sim_traps_one trap = {.prey = st->step->of,
                                       .from = sides.from,
                                       .to = sides.to,
                                       .lets_pass = lets_pass,
                                       .late_us = st->step->by.us};
    st->trap = 1 + sim_traps_set(sim_world_traps(st->ops->world), &trap);
    scenario_pace_delayed(st, st->step->by.us);
    return OUTCOME_DONE;
}

const char *scenario_tamper_result(const struct scenario_step_state *st, uint32_t trap,
                                   char ret[CLUSTER_STATUS_WHY_LEN])
{
    const struct topology *t = &st->cluster->topology;
    const struct sim_traps_one *one = &sim_world_traps(st->ops->world)->all[trap - 1];
    if (!one->has_caught) {
        return "no such message came";
    }

    const char *fate = "dropped";
    if (one->late_us > 0) {
        fate = one->lets_pass ? "duplicated" : "delayed";
    }
    ret[0] = '\0';
    text_add(ret, CLUSTER_STATUS_WHY_LEN, "the next %s from %s to %s is %s", msg_name(one->kind),
             topology_name(t, one->sender), topology_name(t, one->receiver), fate);
    return ret;
}

int scenario_tamper_drop(struct scenario_step_state *st)
{
    if (st->step->of != SIM_TRAPS_NOTHING) {
        return set_trap(st, false);
    }

    struct cut sides;
    TRY(tamper(st, SIM_WORLD_DROP, "dropped", &sides));
    scenario_pace_dropped(st, sides.from, sides.to);
    return OUTCOME_DONE;
}

int scenario_tamper_delay(struct scenario_step_state *st)
{
    if (st->step->of != SIM_TRAPS_NOTHING) {
        return set_trap(st, false);
    }

    struct cut sides;
    TRY(tamper(st, SIM_WORLD_DELAY, "delayed", &sides));
    scenario_pace_delayed(st, st->step->by.us);
    return OUTCOME_DONE;
}

int scenario_tamper_duplicate(struct scenario_step_state *st)
{
    if (st->step->of != SIM_TRAPS_NOTHING) {
        return set_trap(st, true);
    }

    struct cut sides;
    TRY(tamper(st, SIM_WORLD_DUPLICATE, "duplicated", &sides));
    scenario_pace_delayed(st, st->step->by.us);
    return OUTCOME_DONE;
}
