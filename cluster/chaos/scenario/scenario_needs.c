#include "cluster/chaos/scenario/scenario_needs.h"

#include "node/base/design.h"
#include "node/base/members.h"
#include "node/base/proc_set.h"

#include <string.h>

/* Whether some phones belong to a group of at least `n` servers. */
static bool has_members(const struct topology *t, uint32_t n)
{
    for (uint32_t i = 0; i < t->phones_n; i++) {
        if (t->groups[t->phones[i].group].members_n >= n) {
            return true;
        }
    }
    return false;
}

static bool needs_backup(const struct topology *t)
{
    return has_members(t, 2);
}

static bool needs_two_subscribers(const struct topology *t)
{
    for (uint32_t i = 0; i < t->phones_n; i++) {
        const struct topology_group *g = &t->groups[t->phones[i].group];
        uint32_t subscribers = 0;
        for (uint32_t m = 0; m < g->members_n; m++) {
            subscribers += topology_proc_of(t, g->members[m])->publisher ? 0 : 1;
        }
        if (subscribers >= 2) {
            return true;
        }
    }
    return false;
}

static bool needs_two_homes(const struct topology *t)
{
    for (uint32_t i = 1; i < t->phones_n; i++) {
        if (!proc_id_eq(t->groups[t->phones[i].group].members[0],
                        t->groups[t->phones[0].group].members[0])) {
            return true;
        }
    }
    return false;
}

static bool needs_tertiary(const struct topology *t)
{
    return has_members(t, 3);
}

static bool serves_pg(const struct topology *t, struct proc_id node)
{
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].kind == PROC_PG && proc_id_eq(t->procs[i].ctimanager_node, node)) {
            return true;
        }
    }
    return false;
}

static bool needs_apart(const struct topology *t)
{
    for (uint32_t i = 0; i < t->phones_n; i++) {
        if (!serves_pg(t, t->groups[t->phones[i].group].members[0])) {
            return true;
        }
    }
    return false;
}

static bool needs_cti_apart(const struct topology *t)
{
    for (uint32_t i = 0; i < t->procs_n; i++) {
        const struct topology_proc *p = &t->procs[i];
        if (p->kind != PROC_PG || p->side != SIDE_A) {
            continue;
        }
        for (uint32_t k = 0; k < t->phones_n; k++) {
            if (proc_id_eq(t->groups[t->phones[k].group].members[0], p->ctimanager_node)) {
                return false;
            }
        }
    }
    return true;
}

/* Whether the site has both sides of a PG pair, or of the controller. With `apart`, the sides must
 * use different CTI Managers. */
static bool has_pair(const struct topology *t, enum proc_kind kind, bool apart)
{
    for (uint32_t i = 0; i < t->procs_n; i++) {
        for (uint32_t k = 0; k < i; k++) {
            const struct topology_proc *a = &t->procs[i];
            const struct topology_proc *b = &t->procs[k];
            if (a->kind == kind && b->kind == kind && a->pair == b->pair &&
                (!apart || !proc_id_eq(a->ctimanager_node, b->ctimanager_node))) {
                return true;
            }
        }
    }
    return false;
}

static bool needs_pg_pair(const struct topology *t)
{
    return has_pair(t, PROC_PG, false);
}

static bool needs_two_ctimanagers(const struct topology *t)
{
    return has_pair(t, PROC_PG, true);
}

static bool needs_one_pg(const struct topology *t)
{
    uint32_t pair = 0;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        const struct topology_proc *p = &t->procs[i];
        if (p->kind == PROC_PG && pair != 0 && p->pair != pair) {
            return false;
        }
        if (p->kind == PROC_PG) {
            pair = p->pair;
        }
    }
    return pair != 0;
}

static bool needs_controller_pair(const struct topology *t)
{
    return has_pair(t, PROC_ICM, false);
}

static uint32_t nodes(const struct topology *t)
{
    return members_count(members_first(t).voters);
}

static bool needs_three_voters(const struct topology *t)
{
    return nodes(t) == 3;
}

static bool needs_long_log(const struct topology *t)
{
    return t->raft.snapshot_every >= 2 * TOPOLOGY_SNAPSHOT_EVERY;
}

static bool needs_short_log(const struct topology *t)
{
    return t->raft.snapshot_keeps <= TOPOLOGY_SNAPSHOT_KEEPS;
}

static bool needs_majority(const struct topology *t)
{
    return 2 * (nodes(t) - 1) > nodes(t);
}

static bool needs_goes_on(const struct topology *t)
{
    return needs_majority(t) || (nodes(t) > 1 && topology_has_islands(t));
}

static bool needs_publisher_leads(const struct topology *t)
{
    const struct proc_id publisher = topology_publisher(t);
    for (uint32_t group = 0; group < t->groups_n; group++) {
        if (topology_rank(t, group, publisher) < GROUP_MEMBERS_MAX) {
            return false;
        }
    }
    return needs_majority(t) && proc_set_has(members_first(t).voters, publisher);
}

static bool needs_two_are_many(const struct topology *t)
{
    return nodes(t) > 2 && 2 * (nodes(t) - 2) <= nodes(t);
}

static bool needs_refuses(const struct topology *t)
{
    return !topology_has_islands(t);
}

#define NEED(word, function, meaning, lack) {#word, function, meaning, lack},
static const struct scenario_need needs[] = {SCENARIO_NEED_MAP(NEED)};
#undef NEED

const struct scenario_need *scenario_needs(size_t *ret_n)
{
    *ret_n = sizeof needs / sizeof needs[0];
    return needs;
}

const char *scenario_needs_lack(const struct scenario *s, const struct topology *t)
{
    for (uint32_t i = 0; i < s->needs_count; i++) {
        for (size_t k = 0; k < sizeof needs / sizeof needs[0]; k++) {
            if (strcmp(s->needs[i], needs[k].word) == 0 && !needs[k].has(t)) {
                return needs[k].lack;
            }
        }
    }
    return NULL;
}

bool scenario_needs_witness(const struct scenario *s)
{
    for (uint32_t i = 0; i < s->needs_count; i++) {
        if (strcmp(s->needs[i], "majority") == 0 || strcmp(s->needs[i], "three_voters") == 0) {
            return true;
        }
    }

    for (uint32_t i = 0; i < s->faults_count; i++) {
        if (fault_row(s->faults[i].fault)->target == FAULT_TARGET_MEMBERS) {
            return true;
        }
    }
    return false;
}

bool scenario_needs_one_of_two(const struct topology *t)
{
    const uint32_t servers = members_count(design_kind(t, PROC_NODE));
    return servers == 2 && nodes(t) == 2 && topology_has_islands(t);
}

enum scenario_needs_links scenario_needs_links(const struct scenario *s, const struct topology *t)
{
    const int64_t trip_us = 2 * s->link_latency.us;
    const int64_t jitter_us = 2 * s->link_jitter.us;
    if (nodes(t) == 1 || trip_us <= t->timers.raft_election.us) {
        return SCENARIO_NEEDS_LINKS_FAST;
    }

    /* A leader looks at its timer only with each heartbeat, so it may last that much longer. */
    const int64_t last_us = t->timers.raft_election.us + 3 * t->timers.raft_heartbeat.us / 2;
    return trip_us - jitter_us > last_us ? SCENARIO_NEEDS_LINKS_HOPELESS
                                         : SCENARIO_NEEDS_LINKS_DOUBTFUL;
}
