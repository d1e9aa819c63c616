#include "cluster/site/site_model.h"

#include "node/base/design.h"
#include "node/base/directory.h"
#include "node/base/members.h"
#include "node/base/minmax.h"

#include <stdio.h>

/* In thousandths of a call per second. Calls are short, so that a minute shows many: an agent has
 * one every 12 s. The caps keep a large site quick. */
#define CALLS_PER_AGENT_M 80
#define CALLS_PER_PHONE_M 12
#define AGENT_CALLS_MAX_M 20000u
#define PHONE_CALLS_MAX_M 5000u

#define CHANNELS_PER_AGENT 2 /* one for the caller who talks, and one for the next */
#define CHANNELS_LEAST     30u

struct topology_proc *site_model_add(struct topology *t, enum proc_kind kind, const char *name)
{
    static const uint32_t first_hosts[] = {
        [PROC_NODE] = 1, [PROC_PG] = 31, [PROC_ICM] = 51, [PROC_FLEET] = 61, [PROC_RECORDER] = 71};
    ASSERT(kind <= PROC_RECORDER && t->procs_n < PROCS_MAX);

    const uint32_t nth = members_count(design_kind(t, kind));
    struct topology_proc *p = &t->procs[t->procs_n++];
    *p = (struct topology_proc){
        .kind = kind, .host = first_hosts[kind] + nth, .publisher = kind == PROC_NODE && nth == 0};
    snprintf(p->name, sizeof p->name, "%s", name);

    if (kind == PROC_PG || kind == PROC_ICM) {
        p->side = nth % 2 == 0 ? SIDE_A : SIDE_B;
    }
    if (kind == PROC_PG) {
        p->pair = SITE_MODEL_FIRST_PAIR + nth / 2;
    }
    return p;
}

struct topology_group *site_model_group(struct topology *t, const char *name)
{
    ASSERT(t->groups_n < GROUPS_MAX);
    struct topology_group *group = &t->groups[t->groups_n++];
    snprintf(group->name, sizeof group->name, "%s", name);
    return group;
}

void site_model_skill(struct topology *t, const char *name)
{
    struct topology_skill skill = {.number = SITE_MODEL_FIRST_SKILL + t->skills_n};
    snprintf(skill.name, sizeof skill.name, "%s", name);
    directory_add_skill(t, skill);
}

void site_model_finish(struct topology *t)
{
    const uint64_t sides = design_kind(t, PROC_PG);
    uint64_t serving = 0;
    for (const struct topology_group *g = t->groups; g < t->groups + t->groups_n; g++) {
        for (uint32_t i = 0; i < g->members_n; i++) {
            serving |= proc_set_of(g->members[i]);
        }
    }
    PROC_SET_EACH (id, sides) {
        serving |= proc_set_of(topology_proc_of(t, id)->ctimanager_node);
    }

    PROC_SET_EACH (id, serving) {
        t->procs[id.v - 1].callmanager = true;
        t->procs[id.v - 1].ctimanager = sides != 0;
    }

    /* Two servers have no quorum once either is lost, and Unified CM needs none. */
    if (members_count(design_kind(t, PROC_NODE)) == 2) {
        t->policies.partition = PARTITION_ISLANDS;
    }
}

struct topology_traffic site_model_traffic(uint32_t phones, uint32_t agents)
{
    return (struct topology_traffic){
        .seed = 7,
        .agent_calls_mps = min(agents * CALLS_PER_AGENT_M, AGENT_CALLS_MAX_M),
        .phone_calls_mps = min(phones * CALLS_PER_PHONE_M, PHONE_CALLS_MAX_M),
        .talk_mean = duration_ms(5000),
        .wrapup_mean = duration_ms(3000),
        .ring_mean = duration_ms(1000),
        .patience = duration_ms(20000),
        .hold_percent = 20,
        .transfer_percent = 5,
        .conference_percent = 2};
}

uint32_t site_model_channels(uint32_t agents, uint32_t gateways)
{
    const uint32_t share = (CHANNELS_PER_AGENT * agents + gateways - 1) / gateways;
    return min(max(share, CHANNELS_LEAST), (uint32_t)CHANNELS_MAX);
}
