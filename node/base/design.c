#include "node/base/design.h"

#include "node/base/name.h"

#include <stdio.h>
#include <string.h>

uint64_t design_kind(const struct topology *t, enum proc_kind kind)
{
    uint64_t set = 0;
    for (struct proc_id id = {1}; id.v <= t->procs_n; id.v++) {
        const struct topology_proc *p = &t->procs[id.v - 1];
        if (p->kind == kind && !p->spare) {
            set |= proc_set_of(id);
        }
    }
    return set;
}

uint64_t design_nodes(const struct topology *t)
{
    uint64_t set = 0;
    PROC_SET_EACH (id, proc_set_all(t)) {
        set |= t->procs[id.v - 1].kind == PROC_NODE ? proc_set_of(id) : 0;
    }
    return set;
}

uint64_t design_servers(const struct topology *t)
{
    return design_kind(t, PROC_NODE) | design_kind(t, PROC_PG) | design_kind(t, PROC_ICM) |
           design_kind(t, PROC_DESKTOP) | design_kind(t, PROC_ADMIN);
}

static uint64_t sides_of(const struct topology *t, enum proc_kind kind, uint32_t pair)
{
    uint64_t set = 0;
    const uint64_t all = design_kind(t, kind);
    PROC_SET_EACH (id, all) {
        if (topology_proc_of(t, id)->pair == pair) {
            set |= proc_set_of(id);
        }
    }
    return set;
}

uint64_t design_pair(const struct topology *t, uint32_t pair)
{
    return sides_of(t, PROC_PG, pair);
}

uint64_t design_desktop_servers(const struct topology *t, uint32_t pair)
{
    return sides_of(t, PROC_DESKTOP, pair);
}

uint64_t design_sides(const struct topology *t, struct proc_id side)
{
    const struct topology_proc *own = topology_proc_of(t, side);
    return sides_of(t, own->kind, own->pair);
}

uint64_t design_place(const struct topology *t, struct proc_id id)
{
    const char *place = topology_proc_of(t, id)->place;
    if (place[0] == '\0') {
        return 0;
    }

    uint64_t set = 0;
    PROC_SET_EACH (other, proc_set_all(t)) {
        if (strcmp(topology_proc_of(t, other)->place, place) == 0) {
            set |= proc_set_of(other);
        }
    }
    return set;
}

struct proc_id design_together(const struct topology *t, uint64_t some, uint64_t others)
{
    PROC_SET_EACH (id, some) {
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
        set |= proc_set_of(t->groups[group].members[i]);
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
        set |= proc_set_of(t->procs[i].ctimanager_node);
    }
    return set;
}

uint32_t design_phones(const struct topology *t, uint32_t group)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < t->phones_n; i++) {
        n += t->phones[i].group == group;
    }
    return n;
}

bool design_routes(const struct topology *t)
{
    return t->gateways_n > 0 && t->dialled_n > 0 && topology_agents_total(t) > 0;
}

void design_make_unique(const struct topology *t, struct topology_proc *twin, const char *name)
{
    snprintf(twin->name, sizeof twin->name, "%s", name);

    uint32_t tries = 1;
    for (uint32_t i = 0; i < t->procs_n;) {
        const bool same_name = name_is_same_host(t->procs[i].name, twin->name);
        const bool same_host = t->procs[i].host == twin->host;
        if (same_name) {
            snprintf(twin->name, sizeof twin->name, "%.50s-%u", name, ++tries);
        }
        if (same_host) {
            twin->host = twin->host % 254 + 1;
        }
        i = same_name || same_host ? 0 : i + 1; /* after a change, check all processes again */
    }
}

const char *design_names(const struct topology *t, uint64_t set, const char *last_word,
                         char ret[DESIGN_NAMES_LEN])
{
    ret[0] = '\0';
    PROC_SET_EACH (id, set) {
        const bool last = !proc_id_some(proc_set_next(set, id));
        const char *separator = last ? last_word : ", ";
        const size_t n = strlen(ret);
        snprintf(ret + n, DESIGN_NAMES_LEN - n, "%s%s", n > 0 ? separator : "",
                 topology_name(t, id));
    }
    return ret;
}

/* Seconds and milliseconds are multiplied apart, so that the product fits 64 bits. */
uint64_t design_busy_with(const struct topology *t, int64_t held_us)
{
    const uint64_t mps = t->traffic.agent_calls_mps;
    const uint64_t held_ms = (uint64_t)held_us / 1000;
    const uint64_t thousandths = mps * (held_ms / 1000) + mps * (held_ms % 1000) / 1000;
    return (thousandths + 999) / 1000;
}
