#include "cluster/site/import_gateways.h"

#include "cluster/site/site_model.h"
#include "node/base/design.h"

#include <string.h>

static bool has_member(const struct topology_group *group, struct proc_id id)
{
    for (uint32_t i = 0; i < group->members_n; i++) {
        if (proc_id_eq(group->members[i], id)) {
            return true;
        }
    }
    return false;
}

static uint32_t members_at(const struct topology *t, const struct topology_group *group,
                           const char *place)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < group->members_n; i++) {
        n += strcmp(t->procs[group->members[i].v - 1].place, place) == 0;
    }
    return n;
}

/* The last CallManager outside the group; with `elsewhere`, also outside its members' places. */
static struct proc_id outsider(const struct topology *t, const struct topology_group *group,
                               bool elsewhere)
{
    struct proc_id found = {0};
    PROC_SET_EACH (id, design_kind(t, PROC_NODE)) {
        const struct topology_proc *node = &t->procs[id.v - 1];
        if (node->callmanager && !has_member(group, id) &&
            (!elsewhere || members_at(t, group, node->place) == 0)) {
            found = id;
        }
    }
    return found;
}

/* A group has at most three members. In two places, they outlast what all nodes would of the losses
 * that `impact` computes: any two servers, or any place. */
static struct topology_group widen(const struct topology *t, struct topology_group group)
{
    const char *home = t->procs[group.members[0].v - 1].place;
    if (members_at(t, &group, home) == GROUP_MEMBERS_MAX &&
        proc_id_some(outsider(t, &group, true))) {
        group.members_n--;
    }

    while (group.members_n < GROUP_MEMBERS_MAX) {
        const bool elsewhere = proc_id_some(outsider(t, &group, true));
        const struct proc_id next = outsider(t, &group, elsewhere);
        if (!proc_id_some(next)) {
            break;
        }
        group.members[group.members_n++] = next;
    }
    return group;
}

static bool same_members(const struct topology_group *a, const struct topology_group *b)
{
    return a->members_n == b->members_n &&
           memcmp(a->members, b->members, a->members_n * sizeof a->members[0]) == 0;
}

const char *import_gateways_group(struct import_plan *p, uint32_t row)
{
    const struct site_export *e = p->answers->export;
    struct topology *t = &p->site;
    const struct topology_group *own = &t->groups[site_export_group(e, EXPORT_TRUNKS, row)];
    if (!e->tables[EXPORT_TRUNKS].rows[row].device.all_nodes) {
        return own->name;
    }

    const struct topology_group wide = widen(t, *own);
    p->tally.narrowed_trunks += proc_id_some(outsider(t, &wide, false));
    if (same_members(&wide, own)) {
        return own->name;
    }
    for (uint32_t i = site_export_count(e, EXPORT_GROUPS); i < t->groups_n; i++) {
        if (same_members(&wide, &t->groups[i])) {
            return t->groups[i].name;
        }
    }
    if (t->groups_n == GROUPS_MAX) {
        return NULL;
    }

    struct topology_group *added =
        site_model_group(t, import_names_own(&p->group_names, "All nodes"));
    added->members_n = wide.members_n;
    memcpy(added->members, wide.members, sizeof wide.members);
    return added->name;
}
