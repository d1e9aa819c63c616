/* The site is a set of facts about vertices, such as "500 phones are in this group and this fleet".
 * Colour refinement gives each vertex a hash of its surroundings. Where vertices still share a
 * colour, one of them is singled out and the refinement goes on. Once all colours differ, the sum
 * of the facts' hashes describes the site and the loss completely, without names: equal sums mean
 * equal losses, and equal colours say which vertex takes which part. */
#include "cluster/study/impact/symmetry.h"

#include "cluster/terminal/memory_text.h"
#include "node/base/checksum.h"
#include "node/base/minmax.h"

#include <stdlib.h>
#include <string.h>

/* Vertex 0 is none, and a process is its own id. A PG pair or a place has the id of its first
 * process, plus its base. */
#define PAIRS    (PROCS_MAX + 1)
#define PLACES   (2 * (PROCS_MAX + 1))
#define GROUPS   (3 * (PROCS_MAX + 1))
#define VERTICES (GROUPS + GROUPS_MAX)

#define FACT_VERTICES 4

enum fact_kind { FACT_PROC, FACT_GROUP, FACT_PHONE, FACT_GATEWAY, FACT_DIALLED };

struct fact {
    uint64_t hash; /* of its kind and its values, and of how often it holds */
    uint16_t about[FACT_VERTICES];
};

struct graph {
    struct fact *facts;
    uint32_t facts_n;
    uint16_t vertices[VERTICES], vertices_n; /* those that a fact is about */
};

struct colouring {
    uint64_t of[VERTICES];
    uint64_t sum; /* of the facts */
};

/* The finalizer of SplitMix64: sums of such hashes do not collide by their structure. */
static uint64_t mix(uint64_t hash, uint64_t value)
{
    uint64_t x = hash * UINT64_C(0x9e3779b97f4a7c15) + value + 1;
    x = (x ^ x >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
    x = (x ^ x >> 27) * UINT64_C(0x94d049bb133111eb);
    return x ^ x >> 31;
}

#define HASH(...) \
    hash_of((const uint64_t[]){__VA_ARGS__}, sizeof((uint64_t[]){__VA_ARGS__}) / sizeof(uint64_t))

static uint64_t hash_of(const uint64_t *values, size_t n)
{
    uint64_t hash = 0;
    for (size_t i = 0; i < n; i++) {
        hash = mix(hash, values[i]);
    }
    return hash;
}

/* -- The facts of a site. Whatever can change the course of a loss must be among them. -- */

static uint16_t pair_vertex(const struct topology *t, uint32_t pair)
{
    for (uint16_t v = 1; v <= t->procs_n && pair != 0; v++) {
        if (t->procs[v - 1].pair == pair) {
            return PAIRS + v;
        }
    }
    return 0;
}

static uint16_t group_vertex(uint32_t group)
{
    return (uint16_t)(GROUPS + group);
}

/* A place without a process changes nothing when a server is lost, except by its SRST router. */
static uint16_t place_vertex(const struct topology *t, const char *place)
{
    for (uint16_t v = 1; v <= t->procs_n && place[0] != '\0'; v++) {
        if (strcmp(t->procs[v - 1].place, place) == 0) {
            return PLACES + v;
        }
    }
    return 0;
}

static void add(struct graph *g, struct fact fact)
{
    g->facts[g->facts_n++] = fact;
}

static void add_proc(struct graph *g, const struct topology *t, struct proc_id id)
{
    const struct topology_proc *p = topology_proc_of(t, id);
    const uint16_t place = place_vertex(t, p->place);

    /* The first fleet also runs the desktops of SIP phones, and rehome's own CTI clients. */
    const bool has_more = proc_id_eq(id, proc_set_first(design_kind(t, PROC_FLEET))) &&
                          (t->sip_n > 0 || topology_has_own_clients(t));
    add(g, (struct fact){HASH(FACT_PROC, p->kind, p->side, p->capacity, p->publisher, p->spare,
                              p->callmanager, p->ctimanager, has_more),
                         {id.v, place, pair_vertex(t, p->pair), p->ctimanager_node.v}});
}

static void add_group(struct graph *g, const struct topology *t, uint32_t group)
{
    static_assert(1 + GROUP_MEMBERS_MAX <= FACT_VERTICES, "a fact holds a group and its members");
    struct fact fact = {HASH(FACT_GROUP), {group_vertex(group)}};
    for (uint32_t i = 0; i < t->groups[group].members_n; i++) {
        fact.about[1 + i] = t->groups[group].members[i].v;
    }
    add(g, fact);
}

static void add_phone(struct graph *g, const struct topology *t, struct device_id id)
{
    const struct topology_phone *p = &t->phones[id.v - 1];
    struct fact fact = {HASH(FACT_PHONE, p->sip_user != 0, p->protocol),
                        {group_vertex(p->group), p->fleet.v}};
    if (p->place != 0) {
        fact.about[3] = place_vertex(t, t->places[p->place - 1].name);
    }

    const uint16_t router = topology_srst_place(t, id);
    if (router != 0) {
        const struct topology_srst_times times = topology_srst_times(t, router);
        fact.hash = HASH(fact.hash, (uint64_t)times.delay.us, (uint64_t)times.monitor.us);
    }

    if (p->agent != 0) {
        const struct topology_agent *a = &t->agents[p->agent - 1];
        fact.hash = HASH(fact.hash, a->skill, topology_driven(t, a->id));
        fact.about[2] = pair_vertex(t, a->pair);
    }
    add(g, fact);
}

static void add_gateway(struct graph *g, const struct topology_gateway *w)
{
    uint64_t hash = HASH(FACT_GATEWAY, w->channels, w->trunk, w->sip.ip != 0);
    for (uint32_t i = 0; i < w->cvp_n; i++) {
        hash = checksum_bytes(hash, w->cvp[i], strlen(w->cvp[i]));
    }
    add(g, (struct fact){hash, {group_vertex(w->group), w->fleet.v}});
}

static int by_content(const void *a, const void *b)
{
    const struct fact *x = a, *y = b;
    if (x->hash != y->hash) {
        return compare(x->hash, y->hash);
    }
    return memcmp(x->about, y->about, sizeof x->about);
}

/* Thousands of phones are the same fact, which then needs to be hashed only once in a round. */
static void join_repeats(struct graph *g)
{
    qsort(g->facts, g->facts_n, sizeof *g->facts, by_content);

    uint32_t kept = 0;
    for (uint32_t i = 0, end = 0; i < g->facts_n; i = end) {
        while (end < g->facts_n && by_content(&g->facts[i], &g->facts[end]) == 0) {
            end++;
        }
        g->facts[kept] = g->facts[i];
        g->facts[kept++].hash = mix(g->facts[i].hash, end - i);
    }
    g->facts_n = kept;
}

static void list_vertices(struct graph *g)
{
    bool used[VERTICES] = {0};
    for (const struct fact *f = g->facts; f < g->facts + g->facts_n; f++) {
        for (int i = 0; i < FACT_VERTICES; i++) {
            used[f->about[i]] = true;
        }
    }

    for (uint16_t v = 1; v < VERTICES; v++) {
        if (used[v]) {
            g->vertices[g->vertices_n++] = v;
        }
    }
}

static void graph_init(struct graph *g, const struct topology *t)
{
    const uint32_t most = t->procs_n + t->groups_n + topology_devices(t);
    *g = (struct graph){.facts = memory_new(most, sizeof *g->facts)};

    for (struct proc_id id = {1}; id.v <= t->procs_n; id.v++) {
        add_proc(g, t, id);
    }
    for (uint32_t i = 0; i < t->groups_n; i++) {
        add_group(g, t, i);
    }
    for (struct device_id id = {1}; id.v <= t->phones_n; id.v++) {
        add_phone(g, t, id);
    }
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        add_gateway(g, &t->gateways[i]);
    }
    for (const struct topology_dialled *d = t->dialled; d < t->dialled + t->dialled_n; d++) {
        add(g, (struct fact){HASH(FACT_DIALLED, d->skill),
                             {group_vertex(d->group), pair_vertex(t, d->pair)}});
    }

    join_repeats(g);
    list_vertices(g);
}

/* -- Colours. -- */

/* One round: each vertex takes in its facts, with the colours of the other vertices in them. */
static void recolour(const struct graph *g, struct colouring *c)
{
    uint64_t around[VERTICES] = {0};
    c->sum = 0;
    for (const struct fact *f = g->facts; f < g->facts + g->facts_n; f++) {
        uint64_t hash = f->hash;
        for (int i = 0; i < FACT_VERTICES; i++) {
            hash = mix(hash, c->of[f->about[i]]);
        }

        c->sum += hash;
        for (unsigned i = 0; i < FACT_VERTICES; i++) {
            around[f->about[i]] += mix(hash, i);
        }
    }

    for (uint16_t i = 0; i < g->vertices_n; i++) {
        const uint16_t v = g->vertices[i];
        c->of[v] = mix(c->of[v], around[v]);
    }
}

static int by_value(const void *a, const void *b)
{
    return compare(*(const uint64_t *)a, *(const uint64_t *)b);
}

/* The number of colours. `ret_shared` gets the lowest one that two vertices share, if any do. */
static uint32_t count_colours(const struct graph *g, const struct colouring *c,
                              uint64_t *ret_shared)
{
    ASSERT(g->vertices_n > 0);

    uint64_t sorted[VERTICES];
    sorted[0] = c->of[g->vertices[0]];
    for (uint16_t i = 1; i < g->vertices_n; i++) {
        sorted[i] = c->of[g->vertices[i]];
    }
    qsort(sorted, g->vertices_n, sizeof sorted[0], by_value);

    uint32_t n = g->vertices_n;
    for (uint32_t i = g->vertices_n; i > 1; i--) {
        if (sorted[i - 1] == sorted[i - 2]) {
            *ret_shared = sorted[i - 1];
            n--;
        }
    }
    return n;
}

/* The first vertex of a colour, which must exist. */
static uint16_t vertex_of(const struct graph *g, const struct colouring *c, uint64_t colour)
{
    uint16_t i = 0;
    while (c->of[g->vertices[i]] != colour) {
        i++;
        ASSERT(i < g->vertices_n);
    }
    return g->vertices[i];
}

static void colour_loss(const struct graph *g, const struct loss *loss, struct colouring *ret)
{
    *ret = (struct colouring){0};
    for (uint16_t i = 0; i < g->vertices_n; i++) {
        ret->of[g->vertices[i]] = 1;
    }
    PROC_SET_EACH (id, loss->procs) {
        ret->of[id.v] = HASH(loss->kind, loss->service);
    }

    for (uint32_t before = 0; before < g->vertices_n;) {
        uint64_t shared = 0;
        recolour(g, ret);
        const uint32_t colours = count_colours(g, ret, &shared);
        if (colours == before) {
            ret->of[vertex_of(g, ret, shared)] = mix(shared, colours);
        }
        before = colours;
    }

    recolour(g, ret); /* for the sum over colours that all differ */
}

/* Whether the processes and the service say all about the loss. Equal gateways and branches are
 * joined when the losses are listed. */
static bool is_of_servers(const struct loss *loss)
{
    return loss->kind == LOSS_SERVER || loss->kind == LOSS_SERVICE || loss->kind == LOSS_NETWORK ||
           loss->kind == LOSS_PRIVATE || loss->kind == LOSS_PLANNED || loss->kind == LOSS_PAIR;
}

static void match(const struct graph *g, const struct topology *t, const struct colouring *from,
                  const struct colouring *to, struct symmetry *ret)
{
    for (uint16_t v = 1; v <= t->procs_n; v++) {
        ret->procs[v].v = vertex_of(g, to, from->of[v]);
    }
    for (uint32_t group = 0; group < t->groups_n; group++) {
        ret->groups[group] = (uint16_t)(vertex_of(g, to, from->of[group_vertex(group)]) - GROUPS);
    }
}

struct symmetry *symmetry_find(const struct topology *t, const struct loss_list *losses)
{
    struct symmetry *all = memory_new(losses->n, sizeof *all);
    struct colouring *colourings = memory_new(losses->n, sizeof *colourings);
    struct graph g;
    graph_init(&g, t);

    for (uint32_t i = 0; i < losses->n; i++) {
        all[i].original = i;
        if (!is_of_servers(&losses->at[i])) {
            continue;
        }

        colour_loss(&g, &losses->at[i], &colourings[i]);
        for (uint32_t k = 0; k < i && all[i].original == i; k++) {
            if (losses->at[k].kind == losses->at[i].kind &&
                colourings[k].sum == colourings[i].sum) {
                all[i].original = k;
                match(&g, t, &colourings[k], &colourings[i], &all[i]);
            }
        }
    }

    free(g.facts);
    free(colourings);
    return all;
}

/* -- Figures. -- */

static uint64_t rename_procs(const struct symmetry *s, uint64_t procs)
{
    uint64_t renamed = 0;
    PROC_SET_EACH (id, procs) {
        renamed |= proc_set_of(s->procs[id.v]);
    }
    return renamed;
}

void symmetry_apply(const struct symmetry *s, const struct topology *t,
                    const struct loss_cost *original, struct loss_cost *ret)
{
    *ret = *original;
    ret->took_over = rename_procs(s, original->took_over);
    ret->stays_active = rename_procs(s, original->stays_active);
    ret->disabled = rename_procs(s, original->disabled);

    for (uint16_t v = 1; v <= t->procs_n; v++) {
        const uint16_t to = s->procs[v].v;
        ret->arrived[to] = original->arrived[v];
        ret->carried[to] = original->carried[v];

        ret->groups[to] = (struct group_set){0};
        for (uint32_t group = 0; group < t->groups_n; group++) {
            if (group_set_has(&original->groups[v], group)) {
                group_set_add(&ret->groups[to], s->groups[group]);
            }
        }
    }
}
