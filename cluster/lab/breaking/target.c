#include "cluster/lab/breaking/target.h"

#include "node/base/design.h"
#include "node/base/name.h"
#include "node/base/proc_set.h"
#include "node/base/rand.h"

#include <stdio.h>
#include <string.h>

#define ROLE(name, word, meaning) [TARGET_ROLE_##name] = word,
static const char *const roles[] = {TARGET_ROLE_MAP(ROLE)};
#undef ROLE

static bool asks_backup(const char *word)
{
    return strncmp(word, TARGET_BACKUP, strlen(TARGET_BACKUP)) == 0;
}

const char *target_in_full(const char *word, const struct topology *t)
{
    const size_t n = strlen(word);
    if (proc_id_some(topology_proc_named(t, word)) || name_is_reserved(word) ||
        !name_is_host(word) || strchr(word, '.') != NULL) {
        return word;
    }

    const char *full = word;
    uint32_t found = 0;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (strncmp(t->procs[i].name, word, n) == 0 && t->procs[i].name[n] == '.') {
            full = t->procs[i].name;
            found++;
        }
    }
    return found == 1 ? full : word;
}

static enum target_role role_named(const char *word)
{
    for (enum target_role role = TARGET_ROLE_NONE + 1; role < TARGET_ROLES; role++) {
        if (strcmp(word, roles[role]) == 0) {
            return role;
        }
    }
    return TARGET_ROLE_NONE;
}

bool target_is_role(const char *word)
{
    return role_named(word) != TARGET_ROLE_NONE || asks_backup(word);
}

struct target target_read(const char *word, const struct topology *t)
{
    const bool backup = asks_backup(word);
    const char *name = backup ? word + strlen(TARGET_BACKUP) : word;
    const struct proc_id proc = topology_proc_named(t, target_in_full(name, t));
    if (proc_id_some(proc)) {
        return (struct target){.proc = proc, .backup = backup};
    }

    const enum target_role role = role_named(name);
    return (struct target){.role = role, .backup = backup && role != TARGET_ROLE_NONE};
}

int target_process(const char *word, const struct topology *t, struct proc_id *ret)
{
    word = target_in_full(word, t);
    struct nearest near = nearest_to(word);
    for (uint32_t i = 0; i < t->procs_n; i++) {
        nearest_offer(&near, t->procs[i].name);
    }
    *ret = topology_proc_named(t, word);
    return near.distance == 0 ? OUTCOME_DONE : outcome_no_such("process", &near);
}

struct nearest target_nearest(const char *word, const struct topology *t)
{
    const char *name = asks_backup(word) ? word + strlen(TARGET_BACKUP) : word;
    struct nearest near = nearest_to(target_in_full(name, t));
    for (uint32_t i = 0; i < t->procs_n; i++) {
        nearest_offer(&near, t->procs[i].name);
    }
    for (enum target_role role = TARGET_ROLE_NONE + 1; role < TARGET_ROLES; role++) {
        nearest_offer(&near, roles[role]);
    }

    /* These words are near that role in meaning, but not in spelling. */
    if (near.distance != 0 && (strcmp(name, "random") == 0 || strcmp(name, "any") == 0)) {
        near.best = roles[TARGET_ROLE_SUBSCRIBER];
    }
    return near;
}

int target_known(const char *word, const struct topology *t)
{
    struct nearest near = target_nearest(word, t);
    if (near.distance == 0) {
        return OUTCOME_DONE;
    }
    return outcome_error(OUTCOME_USAGE, "rehome status",
                         "there is no process or role '%s'; the nearest name is '%s'", word,
                         near.best);
}

static bool is_member(const struct cluster_status *s, uint32_t i)
{
    return members_of(s->members, (struct proc_id){(uint16_t)(i + 1)}) != MEMBERSHIP_SPARE;
}

/* Whether a PG side (with `active`: an active one) is wired to the node's CTI Manager. */
static bool serves_pg(const struct topology *t, const struct cluster_status *s, uint32_t node,
                      bool active)
{
    for (uint32_t i = 0; i < t->procs_n; i++) {
        const struct topology_proc *p = &t->procs[i];
        if (p->kind == PROC_PG && (!active || s->procs[i].pg.active) &&
            p->ctimanager_node.v == node + 1) {
            return true;
        }
    }
    return false;
}

/* Whether the node serves the most phones; of equals, the first wins. With `apart`, only nodes that
 * serve no PG side are compared. */
static bool serves_most(const struct topology *t, const struct cluster_status *s, uint32_t node,
                        bool apart)
{
    uint32_t phones = s->procs[node].node.phones;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        const struct cluster_status_proc *p = &s->procs[i];
        if (t->procs[i].kind == PROC_NODE && p->state == CLUSTER_STATUS_UP && i != node &&
            !(apart && serves_pg(t, s, i, false)) &&
            (p->node.phones > phones || (i < node && p->node.phones == phones))) {
            return false;
        }
    }
    return phones > 0;
}

static bool plays(enum target_role role, const struct topology *t, const struct cluster_status *s,
                  uint32_t i)
{
    const struct topology_proc *p = &t->procs[i];
    bool up = s->procs[i].state == CLUSTER_STATUS_UP;
    switch (role) {
    case TARGET_ROLE_LEADER:
        return s->leader.v == i + 1;
    case TARGET_ROLE_FOLLOWER:
        return up && is_member(s, i) && s->procs[i].node.raft == RAFT_STATE_FOLLOWER;
    case TARGET_ROLE_PUBLISHER:
        return p->kind == PROC_NODE && p->publisher;
    case TARGET_ROLE_ACTIVE:
        return up && p->kind == PROC_PG && s->procs[i].pg.active;
    case TARGET_ROLE_STANDBY:
        return up && p->kind == PROC_PG && !s->procs[i].pg.active;
    case TARGET_ROLE_SUBSCRIBER:
        return up && is_member(s, i) && !p->publisher;
    case TARGET_ROLE_CTIMANAGER:
        return up && p->kind == PROC_NODE && s->procs[i].node.ctimanager &&
               serves_pg(t, s, i, true);
    case TARGET_ROLE_CALLMANAGER:
        return up && p->kind == PROC_NODE && serves_most(t, s, i, false);
    case TARGET_ROLE_APART:
        return up && p->kind == PROC_NODE && !serves_pg(t, s, i, false) &&
               serves_most(t, s, i, true);
    case TARGET_ROLE_CONTROLLER_A:
        return p->kind == PROC_ICM && p->side == SIDE_A;
    case TARGET_ROLE_CONTROLLER_B:
        return p->kind == PROC_ICM && p->side == SIDE_B;
    case TARGET_ROLE_NONE:
    case TARGET_ROLES:
        break;
    }
    UNREACHABLE("all roles are above");
}

/* The backup of the largest group of phones whose home is `node`: its next member that is up. */
static struct proc_id backup_of(const struct topology *t, const struct cluster_status *s,
                                struct proc_id node)
{
    uint32_t most = 0;
    struct proc_id backup = {0};
    for (uint32_t i = 0; i < t->groups_n; i++) {
        const struct topology_group *g = &t->groups[i];
        for (uint32_t m = 1; proc_id_eq(g->members[0], node) && m < g->members_n; m++) {
            if (s->procs[g->members[m].v - 1].state == CLUSTER_STATUS_UP) {
                if (design_phones(t, i) > most) {
                    backup = g->members[m];
                    most = design_phones(t, i);
                }
                break;
            }
        }
    }
    return backup;
}

static int find_role(enum target_role role, const struct topology *t,
                     const struct cluster_status *s, struct proc_id *ret)
{
    uint32_t n = 0;
    struct proc_id fit[PROCS_MAX];
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (plays(role, t, s, i)) {
            fit[n++].v = (uint16_t)(i + 1);
        }
    }

    if (n == 0) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome status", "no process is %s at the moment",
                             roles[role]);
    }

    /* For "any:", draw by the cluster's time and seed, which a simulation repeats. */
    struct rand_state rand = {(uint64_t)s->at_us + t->traffic.seed};
    *ret = fit[role == TARGET_ROLE_SUBSCRIBER ? rand_below(&rand, n) : 0];
    return OUTCOME_DONE;
}

int target_resolve(struct target target, const struct topology *t, const struct cluster_status *s,
                   struct proc_id *ret)
{
    *ret = target.proc;
    if (target.role != TARGET_ROLE_NONE) {
        TRY(find_role(target.role, t, s, ret));
    }
    if (!target.backup) {
        return OUTCOME_DONE;
    }

    const struct proc_id home = *ret;
    *ret = backup_of(t, s, home);
    return proc_id_some(*ret) ? OUTCOME_DONE
                              : outcome_error(OUTCOME_UNREACHABLE, "rehome status",
                                              "no phone that is at home on %s has a backup there",
                                              topology_name(t, home));
}

int target_find(const char *word, const struct topology *t, const struct cluster_status *s,
                struct proc_id *ret)
{
    TRY(target_known(word, t));
    return target_resolve(target_read(word, t), t, s, ret);
}
