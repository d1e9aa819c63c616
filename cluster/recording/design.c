#include "cluster/recording/design.h"

#include <stdio.h>
#include <string.h>

struct proc_id design_next(uint64_t set, struct proc_id after)
{
    for (uint16_t v = (uint16_t)(after.v + 1); set >> v != 0; v++) {
        if ((set >> v & 1) != 0) {
            return (struct proc_id){v};
        }
    }
    return (struct proc_id){0};
}

struct proc_id design_first(uint64_t set)
{
    return design_next(set, (struct proc_id){0});
}

uint64_t design_kind(const struct topology *t, enum proc_kind kind)
{
    uint64_t set = 0;
    for (struct proc_id id = {1}; id.v <= t->procs_n; id.v++) {
        const struct topology_proc *p = topology_proc_of(t, id);
        set |= p->kind == kind && !p->spare && !p->witness ? design_bit(id) : 0;
    }
    return set;
}

uint64_t design_servers(const struct topology *t)
{
    return design_kind(t, PROC_NODE) | design_kind(t, PROC_PG) | design_kind(t, PROC_ICM);
}

uint64_t design_sides(const struct topology *t, struct proc_id side)
{
    const struct topology_proc *own = topology_proc_of(t, side);
    uint64_t set = 0;
    DESIGN_EACH (id, design_kind(t, own->kind)) {
        set |= topology_proc_of(t, id)->pair == own->pair ? design_bit(id) : 0;
    }
    return set;
}

uint64_t design_place(const struct topology *t, struct proc_id id)
{
    const char *place = topology_proc_of(t, id)->place;
    uint64_t set = 0;
    for (struct proc_id other = {1}; other.v <= t->procs_n && place[0] != '\0'; other.v++) {
        set |= strcmp(topology_proc_of(t, other)->place, place) == 0 ? design_bit(other) : 0;
    }
    return set;
}

struct proc_id design_together(const struct topology *t, uint64_t some, uint64_t others)
{
    DESIGN_EACH (id, some) {
        if ((design_place(t, id) & others) != 0) {
            return id;
        }
    }
    return (struct proc_id){0};
}

struct proc_id design_home(const struct topology *t, uint32_t group)
{
    const struct proc_id *member = t->groups[group].members;
    while (topology_proc_of(t, *member)->spare) {
        member++; /* a file with a group of spares is refused */
    }
    return *member;
}

uint64_t design_members(const struct topology *t, uint32_t group)
{
    uint64_t set = 0;
    for (uint32_t i = 0; i < t->groups[group].members_n; i++) {
        set |= design_bit(t->groups[group].members[i]);
    }
    return set & design_kind(t, PROC_NODE);
}

uint64_t design_used(const struct topology *t)
{
    uint64_t set = 0;
    for (uint32_t i = 0; i < t->groups_n; i++) {
        set |= design_members(t, i);
    }
    for (uint32_t i = 0; i < t->procs_n; i++) {
        set |= design_bit(t->procs[i].ctimanager_node);
    }
    return set;
}

uint32_t design_phones(const struct topology *t, uint32_t group)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < t->phones_n; i++) {
        n += t->phones[i].group == group ? t->phones[i].count : 0;
    }
    return n;
}

bool design_routes(const struct topology *t)
{
    return t->gateways_n > 0 && t->dialled_n > 0 && topology_agents_total(t) > 0;
}

const char *design_names(const struct topology *t, uint64_t set, const char *last_word,
                         char ret[DESIGN_NAMES_LEN])
{
    ret[0] = '\0';
    DESIGN_EACH (id, set) {
        const bool last = !proc_id_some(design_next(set, id));
        const size_t n = strlen(ret);
        snprintf(ret + n, DESIGN_NAMES_LEN - n, "%s%s",
                 ret[0] == '\0' ? ""
                 : last         ? last_word
                                : ", ",
                 topology_name(t, id));
    }
    return ret;
}
