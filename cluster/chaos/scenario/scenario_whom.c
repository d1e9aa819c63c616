#include "cluster/chaos/scenario/scenario_whom.h"

#include "cluster/terminal/outcome.h"
#include "cluster/terminal/text.h"

#define RAFT_ROLES (1u << TARGET_ROLE_LEADER | 1u << TARGET_ROLE_FOLLOWER)

struct scenario_whom scenario_whom_read(const char *target, const char *sides,
                                        const struct topology *t)
{
    struct scenario_whom whom = {.kind = SCENARIO_WHOM_NOBODY};
    if (target[0] != '\0') {
        whom.kind = SCENARIO_WHOM_TARGET;
        whom.target = target_read(target, t);
        whom.is_unknown = whom.target.role == TARGET_ROLE_NONE && !proc_id_some(whom.target.proc);
        text_add(whom.words, sizeof whom.words, "%s", target);
    } else if (sides[0] != '\0') {
        whom.kind = SCENARIO_WHOM_SIDES;
        whom.is_unknown = !cut_parts_read(sides, t, &whom.sides);
        text_add(whom.words, sizeof whom.words, "%s", sides);
    }
    return whom;
}

struct scenario_whom scenario_whom_process(struct proc_id proc, const struct topology *t)
{
    struct scenario_whom whom = {.kind = SCENARIO_WHOM_TARGET, .target.proc = proc};
    text_add(whom.words, sizeof whom.words, "%s", topology_name(t, proc));
    return whom;
}

static bool side_eq(const struct cut_parts_side *a, const struct cut_parts_side *b)
{
    return a->procs == b->procs && a->rest == b->rest && a->backups == b->backups &&
           a->roles == b->roles && a->role_backups == b->role_backups;
}

bool scenario_whom_eq(const struct scenario_whom *a, const struct scenario_whom *b)
{
    return a->kind == b->kind && !a->is_unknown && !b->is_unknown &&
           a->target.role == b->target.role && proc_id_eq(a->target.proc, b->target.proc) &&
           a->target.backup == b->target.backup && side_eq(&a->sides.from, &b->sides.from) &&
           side_eq(&a->sides.to, &b->sides.to);
}

/* As bits 1 << role. */
static uint32_t roles_of(const struct scenario_whom *whom)
{
    const struct cut_parts *p = &whom->sides;
    const uint32_t own = whom->target.role != TARGET_ROLE_NONE ? 1u << whom->target.role : 0;
    return own | p->from.roles | p->from.role_backups | p->to.roles | p->to.role_backups;
}

bool scenario_whom_has_role(const struct scenario_whom *whom)
{
    return roles_of(whom) != 0 || whom->target.backup ||
           (whom->sides.from.backups | whom->sides.to.backups) != 0;
}

bool scenario_whom_has_raft_role(const struct scenario_whom *whom)
{
    return (roles_of(whom) & RAFT_ROLES) != 0;
}

int scenario_whom_find(const struct scenario_whom *whom, const struct topology *t,
                       const struct cluster_status *s, struct proc_id *ret)
{
    ASSERT(whom->kind == SCENARIO_WHOM_TARGET);
    if (whom->is_unknown) {
        return target_known(whom->words, t);
    }
    return target_resolve(whom->target, t, s, ret);
}

int scenario_whom_find_sides(const struct scenario_whom *whom, const struct topology *t,
                             const struct cluster_status *s, struct cut *ret)
{
    ASSERT(whom->kind == SCENARIO_WHOM_SIDES);
    if (whom->is_unknown) {
        return cut_parts_known(whom->words, t);
    }
    return cut_parts_resolve(&whom->sides, whom->words, t, s, &ret->from, &ret->to);
}
