#include "node/base/members.h"

#include "node/base/proc_set.h"

#include <stdio.h>

uint32_t members_limit(const struct topology *t)
{
    return t->raft.voters != 0 ? t->raft.voters : MEMBERS_VOTERS_DEFAULT;
}

struct members members_first(const struct topology *t)
{
    struct members m = {0};
    for (uint16_t v = 1; v <= t->procs_n; v++) {
        if (t->procs[v - 1].kind == PROC_NODE && !t->procs[v - 1].spare) {
            const bool votes = members_count(m.voters) < members_limit(t);
            m = members_with(m, (struct proc_id){v}, votes ? MEMBERSHIP_VOTER : MEMBERSHIP_STANDBY);
        }
    }
    return m;
}

enum membership members_of(struct members m, struct proc_id node)
{
    if (proc_set_has(m.voters, node)) {
        return MEMBERSHIP_VOTER;
    }
    if (proc_set_has(m.standbys, node)) {
        return MEMBERSHIP_STANDBY;
    }
    return MEMBERSHIP_SPARE;
}

struct members members_with(struct members m, struct proc_id node, enum membership as)
{
    m.voters &= ~proc_set_of(node);
    m.standbys &= ~proc_set_of(node);

    if (as == MEMBERSHIP_VOTER) {
        m.voters |= proc_set_of(node);
    } else if (as == MEMBERSHIP_STANDBY) {
        m.standbys |= proc_set_of(node);
    }
    return m;
}

bool members_eq(struct members a, struct members b)
{
    return a.voters == b.voters && a.standbys == b.standbys;
}

uint32_t members_count(uint64_t nodes)
{
    uint32_t n = 0;
    for (; nodes != 0; nodes &= nodes - 1) {
        n++;
    }
    return n;
}

bool members_majority(struct members m, uint64_t nodes)
{
    return 2 * members_count(m.voters & nodes) > members_count(m.voters);
}

static uint64_t ctimanagers_of(const struct topology *t, uint32_t pair)
{
    uint64_t nodes = 0;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].pair == pair) {
            nodes |= proc_set_of(t->procs[i].ctimanager_node);
        }
    }
    return nodes;
}

static const char *service_problem(const struct topology *t, struct members m)
{
    const uint64_t serving = m.voters | m.standbys;

    for (uint32_t g = 0; g < t->groups_n; g++) {
        uint64_t group = 0;
        for (uint32_t i = 0; i < t->groups[g].members_n; i++) {
            group |= proc_set_of(t->groups[g].members[i]);
        }
        if ((group & serving) == 0) {
            return "a group of phones would be left without a CallManager";
        }
    }

    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].kind == PROC_PG && (ctimanagers_of(t, t->procs[i].pair) & serving) == 0) {
            return "a PG would be left without a CTI Manager";
        }
    }
    return NULL;
}

const char *members_problem(const struct topology *t, struct members m)
{
    const char *problem = service_problem(t, m);
    if (problem != NULL) {
        return problem;
    }

    uint32_t nodes = 0;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        nodes += t->procs[i].kind == PROC_NODE;
    }
    if (m.voters == 0 || (nodes > 1 && members_count(m.voters) < MEMBERS_VOTERS_MIN)) {
        return "fewer than two voters would be left";
    }
    return NULL;
}

/* Whether `node` has the last CTI Manager that can serve some PG pair. One serves only beside a
 * CallManager. */
static bool has_last_ctimanager(const struct topology *t, struct members m, struct proc_id node)
{
    uint64_t serving = 0;
    PROC_SET_EACH (member, m.voters | m.standbys) {
        const struct topology_proc *p = topology_proc_of(t, member);
        if (p != NULL && p->callmanager) {
            serving |= proc_set_of(member);
        }
    }

    for (const struct topology_proc *p = t->procs; p < t->procs + t->procs_n; p++) {
        if (p->kind == PROC_PG && (ctimanagers_of(t, p->pair) & serving) == proc_set_of(node)) {
            return true;
        }
    }
    return false;
}

const char *members_change_problem(const struct topology *t, struct members m, struct proc_id node,
                                   enum membership as)
{
    const struct members after = members_with(m, node, as);
    if (as == MEMBERSHIP_SPARE && service_problem(t, after) == NULL &&
        has_last_ctimanager(t, m, node)) {
        return "a PG would be left without a CTI Manager beside a CallManager";
    }
    if (members_count(after.voters) < members_count(m.voters)) {
        return members_problem(t, after);
    }
    return as == MEMBERSHIP_SPARE ? service_problem(t, after) : NULL;
}

struct members members_recovered(struct members m, struct proc_id survivor)
{
    const struct members all = {.standbys = m.voters | m.standbys};
    return members_with(all, survivor, MEMBERSHIP_VOTER);
}

const char *members_names(const struct topology *t, uint64_t nodes, char ret[MEMBERS_NAMES_LEN])
{
    size_t n = 0;
    snprintf(ret, MEMBERS_NAMES_LEN, "none");

    for (uint16_t v = 1; v <= t->procs_n; v++) {
        if ((nodes >> v & 1) != 0 && t->procs[v - 1].kind == PROC_NODE) {
            n += (size_t)snprintf(ret + n, MEMBERS_NAMES_LEN - n, "%s%s", n > 0 ? "," : "",
                                  t->procs[v - 1].name);
        }
    }
    return ret;
}
