#include "cluster/chaos/runner/scenario_restart.h"

#include "cluster/chaos/scenario/scenario_compile.h"
#include "cluster/chaos/scenario/scenario_steps.h"

#include <stdio.h>

static bool phones_go_home(const struct scenario_step_state *st)
{
    return st->cluster_status->fallback != FALLBACK_MANUAL;
}

static bool agents_take_calls(const struct scenario_step_state *st)
{
    const struct topology *t = &st->cluster->topology;
    return !st->traffic_off && t->policies.login != LOGIN_MANUAL &&
           st->rested < topology_agents_total(t);
}

static const struct {
    enum scenario_step_kind kind;
    const char *text;
    bool (*can_come)(const struct scenario_step_state *st); /* NULL: always */
} parts[SCENARIO_RESTART_PARTS] = {
    {SCENARIO_BREAK, "one goes", NULL},
    {SCENARIO_HEAL, "it is back", NULL},
    {SCENARIO_QUORUM, "all nodes have a lease", NULL},
    {SCENARIO_PHONES_HOME, "all phones are at home", phones_go_home},
    {SCENARIO_PAIRED, "both PG sides are whole", NULL},
    {SCENARIO_PG_BACK, "one of them is active", NULL},
    {SCENARIO_ROUTED, "calls are routed", agents_take_calls},
};

uint32_t scenario_restart_parts(const struct scenario_step_state *st,
                                const struct scenario_step *restart, struct proc_id proc,
                                struct scenario_step ret[SCENARIO_RESTART_PARTS])
{
    const struct topology *t = &st->cluster->topology;
    const enum proc_kind kind = topology_proc_of(t, proc)->kind;
    if (kind != PROC_NODE && kind != PROC_PG && kind != PROC_ICM) {
        return 0;
    }

    uint32_t n = 0;
    for (size_t i = 0; i < SCENARIO_RESTART_PARTS; i++) {
        struct scenario_step *part = &ret[n];
        *part = (struct scenario_step){.step = parts[i].kind,
                                       .within = restart->within,
                                       .has_own_limit = restart->has_own_limit};
        snprintf(part->text, sizeof part->text, "%s", parts[i].text);
        if (i == 0) {
            part->whom = scenario_whom_process(proc, t);
            snprintf(part->target, sizeof part->target, "%s", topology_name(t, proc));
        }

        scenario_compile_step(st->scenario, t, part);
        n += scenario_steps_lack(part, t) == NULL &&
             (parts[i].can_come == NULL || parts[i].can_come(st));
    }
    return n;
}
