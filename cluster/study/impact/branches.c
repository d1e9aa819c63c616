#include "cluster/study/impact/branches.h"

#include "cluster/study/impact/links.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/directory.h"
#include "node/base/members.h"
#include "node/base/minmax.h"
#include "node/base/rand.h"

#include <stdio.h>

#define WHOLE       1000000u /* shares are in millionths */
#define MENDED_ROOM 3        /* processes that a remedy may add */

struct place {
    uint16_t number; /* 1 + index into the topology's places */
    bool has_server;
    uint32_t phones, gateways;
    uint32_t
        share; /* its largest share of the phones, the gateways or the agents of a skill group */
};

static uint32_t share_of(uint32_t part, uint32_t all)
{
    return all == 0 ? 0 : (uint32_t)((uint64_t)part * WHOLE / all);
}

static int by_skill_and_place(const void *a, const void *b)
{
    return compare(*(const uint32_t *)a, *(const uint32_t *)b);
}

/* A small branch matters if it has all agents of a skill group. */
static void add_skill_shares(const struct topology *t, struct place *places)
{
    uint32_t *staff = memory_new(t->skills_n + 1, sizeof *staff);
    uint32_t *seats = memory_new(t->agents_n + 1, sizeof *seats);
    for (uint32_t i = 0; i < t->agents_n; i++) {
        const struct topology_agent *a = &t->agents[i];
        staff[a->skill]++;
        seats[i] = a->skill << 16 | t->phones[a->phone.v - 1].place;
    }
    qsort(seats, t->agents_n, sizeof *seats, by_skill_and_place);

    uint32_t together = 0;
    for (uint32_t i = 0; i < t->agents_n; i++) {
        struct place *p = &places[seats[i] & UINT16_MAX];
        together = i > 0 && seats[i] == seats[i - 1] ? together + 1 : 1;
        p->share = max(p->share, share_of(together, staff[seats[i] >> 16]));
    }
    free(staff);
    free(seats);
}

/* Places with servers first, then by share, then in the order of the file. */
static int by_weight(const void *a, const void *b)
{
    const struct place *x = a, *y = b;
    if (x->has_server != y->has_server) {
        return x->has_server ? -1 : 1;
    }
    if (x->share != y->share) {
        return compare(y->share, x->share);
    }
    return compare(x->number, y->number);
}

/* The first of `procs` that stands in this place; id 0 if none does. */
static struct proc_id standing_in(const struct topology *t, uint64_t procs, const char *place)
{
    PROC_SET_EACH (id, procs) {
        if (strcmp(topology_proc_of(t, id)->place, place) == 0) {
            return id;
        }
    }
    return (struct proc_id){0};
}

/* -- Twins. -- */

/* What a place consists of. Each item adds its hash to the place's sum, so the order in the file
 * does not matter. */
enum item { ITEM_PHONE, ITEM_AGENT, ITEM_GATEWAY, ITEM_ROUTER };

static uint64_t hash_of(enum item item, uint64_t a, uint64_t b, uint64_t c)
{
    struct rand_state mixer = {item};
    mixer.v = rand_next(&mixer) ^ a;
    mixer.v = rand_next(&mixer) ^ b;
    mixer.v = rand_next(&mixer) ^ c;
    return rand_next(&mixer);
}

static uint64_t hash_of_gateway(const struct topology_gateway *g)
{
    uint64_t hash = hash_of(ITEM_GATEWAY, g->group, g->channels, g->sip.ip);
    for (uint32_t i = 0; i < g->cvp_n; i++) {
        hash = hash_of(ITEM_GATEWAY, hash, lookup_hash(g->cvp[i]), 0);
    }
    return hash_of(ITEM_GATEWAY, hash, g->trunk, 0);
}

/* By place; 0 for one without devices. The caller frees the result. */
static uint64_t *sum_up_places(const struct topology *t)
{
    uint64_t *sums = memory_new(t->places_n + 1, sizeof *sums);
    struct device_info d;
    for (struct device_id id = {1}; topology_device_place(t, id, &d); id.v++) {
        uint64_t *sum = &sums[directory_find_place(t, topology_place(t, &d))];
        struct agent_info agent;
        if (d.kind == DEVICE_KIND_GATEWAY) {
            *sum += hash_of_gateway(&t->gateways[d.index]);
        } else if (d.kind == DEVICE_KIND_PHONE) {
            *sum += hash_of(ITEM_PHONE, d.group, t->phones[id.v - 1].protocol, d.sip);
        }
        if (topology_agent_by_device(t, id, &agent)) {
            *sum += hash_of(ITEM_AGENT, d.group, agent.skill, agent.pair);
        }
    }

    for (uint16_t v = 1; v <= t->places_n; v++) {
        const struct topology_srst_times times = topology_srst_times(t, v);
        if (sums[v] != 0) {
            sums[v] += links_signature(t, v) + hash_of(ITEM_ROUTER, t->places[v - 1].srst,
                                                       (uint64_t)times.delay.us,
                                                       (uint64_t)times.monitor.us);
        }
    }
    return sums;
}

uint16_t *branches_models(const struct topology *t)
{
    uint16_t *models = memory_new(t->places_n + 1, sizeof *models);
    uint64_t *sums = sum_up_places(t);
    for (uint16_t v = 1; v <= t->places_n; v++) {
        const uint64_t there = links_standing(t, v);
        models[v] = there != 0 || sums[v] == 0 ? v : 0;
        if ((there & design_servers(t)) != 0) {
            sums[v] = 0; /* a data centre is no branch's twin */
        }
    }

    /* A twin with a fleet is simulated anyway. Without one, the first twin stands for the rest. */
    for (uint16_t v = 1; v <= t->places_n; v++) {
        for (uint16_t twin = 1; twin <= t->places_n && models[v] == 0; twin++) {
            if (models[twin] == twin && sums[twin] == sums[v]) {
                models[v] = twin;
            }
        }
        if (models[v] == 0) {
            models[v] = v;
        }
    }
    free(sums);
    return models;
}

/* -- Fleets. -- */

/* All places, the weightiest first, from index 1. The caller frees them. */
static struct place *weigh_places(const struct topology *t)
{
    struct place *places = memory_new(t->places_n + 1, sizeof *places);
    for (uint32_t i = 0; i < t->phones_n; i++) {
        places[t->phones[i].place].phones++;
    }
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        places[t->gateways[i].place].gateways++;
    }

    for (uint16_t v = 1; v <= t->places_n; v++) {
        struct place *p = &places[v];
        p->number = v;
        p->has_server = proc_id_some(standing_in(t, design_servers(t), t->places[v - 1].name));
        p->share = max(share_of(p->phones, t->phones_n), share_of(p->gateways, t->gateways_n));
    }
    add_skill_shares(t, places);

    qsort(places + 1, t->places_n, sizeof *places, by_weight);
    return places;
}

/* How many more fleets the topology can hold. */
static uint32_t room_of(const struct topology *t)
{
    return min(PROCS_MAX - t->procs_n, FLEETS_MAX - members_count(design_kind(t, PROC_FLEET)));
}

/* Returns id 0 unless the new fleet leaves room for `reserve` more. "" is no place. */
static struct proc_id add_fleet(struct topology *t, const char *place, uint32_t reserve)
{
    if (room_of(t) <= reserve) {
        return (struct proc_id){0};
    }

    struct topology_proc fleet = {.kind = PROC_FLEET, .host = 1};
    snprintf(fleet.place, sizeof fleet.place, "%s", place);
    design_make_unique(t, &fleet, "devices");
    t->procs[t->procs_n++] = fleet;
    return (struct proc_id){(uint16_t)t->procs_n};
}

static struct proc_id fleet_in(struct topology *t, const char *place, uint32_t reserve)
{
    const struct proc_id known = standing_in(t, design_kind(t, PROC_FLEET), place);
    return proc_id_some(known) ? known : add_fleet(t, place, reserve);
}

/* The fleets without a place, and by proc.v the signature of the links that each uses. */
struct shared {
    uint64_t fleets;
    uint64_t links[PROCS_MAX + 1];
};

static struct shared find_shared(const struct topology *t)
{
    struct shared shared = {0};
    PROC_SET_EACH (id, design_kind(t, PROC_FLEET)) {
        if (topology_proc_of(t, id)->place[0] == '\0') {
            shared.fleets |= proc_set_of(id);
            shared.links[id.v] = links_signature(t, links_place_of(t, id));
        }
    }
    return shared;
}

/* A cut between data centres affects a branch according to its links, so only branches with equal
 * links share a fleet, as long as there is room. */
static struct proc_id shared_fleet(struct topology *t, struct shared *shared, uint16_t place)
{
    const uint64_t links = links_signature(t, place);
    PROC_SET_EACH (id, shared->fleets) {
        if (shared->links[id.v] == links) {
            return id;
        }
    }

    const struct proc_id added = add_fleet(t, "", shared->fleets != 0 ? MENDED_ROOM : 0);
    if (!proc_id_some(added)) {
        return proc_set_first(shared->fleets);
    }
    shared->fleets |= proc_set_of(added);
    shared->links[added.v] = links;
    return added;
}

/* A device without a new fleet stays where it is, and a SIP device stays outside all fleets. */
static void move(const struct proc_id *fleets, uint16_t place, struct proc_id *fleet)
{
    if (proc_id_some(fleets[place]) && proc_id_some(*fleet)) {
        *fleet = fleets[place];
    }
}

uint32_t branches_separate(struct topology *t)
{
    struct place *places = weigh_places(t);
    struct proc_id *fleets = memory_new(t->places_n + 1, sizeof *fleets); /* by place */
    uint16_t *models = branches_models(t);
    struct shared shared = find_shared(t);
    uint32_t branches = 0;

    for (const struct place *p = places + 1; p <= places + t->places_n; p++) {
        if (p->phones + p->gateways == 0 || models[p->number] != p->number) {
            continue;
        }

        /* A place that has a fleet already is always simulated, and uses no room. */
        uint32_t reserve = 1;
        if (!p->has_server) {
            reserve = ++branches <= BRANCHES_MAX ? 1 + MENDED_ROOM : PROCS_MAX;
        }
        fleets[p->number] = fleet_in(t, t->places[p->number - 1].name, reserve);
    }

    uint32_t left_out = 0;
    for (const struct place *p = places + 1; p <= places + t->places_n; p++) {
        if (p->phones + p->gateways > 0 && !proc_id_some(fleets[p->number])) {
            fleets[p->number] = shared_fleet(t, &shared, p->number);
            left_out += (links_standing(t, models[p->number]) & design_kind(t, PROC_FLEET)) == 0;
        }
    }

    for (uint32_t i = 0; i < t->phones_n; i++) {
        move(fleets, t->phones[i].place, &t->phones[i].fleet);
    }
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        move(fleets, t->gateways[i].place, &t->gateways[i].fleet);
    }

    free(places);
    free(fleets);
    free(models);
    return left_out;
}
