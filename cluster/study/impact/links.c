#include "cluster/study/impact/links.h"

#include "node/base/directory.h"
#include "node/base/minmax.h"
#include "node/base/rand.h"

#include <string.h>

#define FAR     1000u /* the length of a way that does not exist */
#define NO_LINK UINT32_MAX

/* One network. Lengths are counted in links. */
struct map {
    const struct topology *t;
    uint32_t centres_n;
    uint16_t centres[PROCS_MAX]; /* their places */
    uint32_t between[PROCS_MAX][PROCS_MAX];
};

/* The links that are lost: one, or those that end at a data centre. */
struct breach {
    uint32_t link;
    uint16_t centre;      /* its place; 0: none */
    bool spares_branches; /* it only loses its links to other data centres */
};

static const struct breach intact = {.link = NO_LINK};

static uint64_t members_of(const struct topology *t)
{
    return design_servers(t) | design_kind(t, PROC_FLEET);
}

uint64_t links_standing(const struct topology *t, uint16_t place)
{
    uint64_t there = 0;
    PROC_SET_EACH (id, members_of(t)) {
        if (strcmp(topology_proc_of(t, id)->place, t->places[place - 1].name) == 0) {
            there |= proc_set_of(id);
        }
    }
    return there;
}

/* The other end of a link at `place`; 0 if the link does not end there. */
static uint16_t other_end(const struct topology_link *link, uint16_t place)
{
    if (link->ends[0] == place) {
        return link->ends[1];
    }
    return link->ends[1] == place ? link->ends[0] : 0;
}

static bool carries(const struct topology_link *link, enum cut_net net)
{
    return link->carries != (net == CUT_VISIBLE ? WAN_PRIVATE : WAN_VISIBLE);
}

bool links_is_centre(const struct topology *t, uint16_t place)
{
    return (links_standing(t, place) & design_servers(t)) != 0;
}

uint32_t links_at(const struct topology *t, uint16_t place)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < t->links_n; i++) {
        n += other_end(&t->links[i], place) != 0;
    }
    return n;
}

uint32_t links_to_centres(const struct topology *t, uint16_t place, enum cut_net net)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < t->links_n; i++) {
        const uint16_t end = other_end(&t->links[i], place);
        n += end != 0 && carries(&t->links[i], net) && links_is_centre(t, end);
    }
    return n;
}

const struct topology_link *links_between(const struct topology *t, uint16_t one, uint16_t other)
{
    for (uint32_t i = 0; i < t->links_n && other != 0; i++) {
        if (other_end(&t->links[i], one) == other) {
            return &t->links[i];
        }
    }
    return NULL;
}

uint64_t links_signature(const struct topology *t, uint16_t place)
{
    uint64_t sum = 0;
    for (uint32_t i = 0; i < t->links_n; i++) {
        struct rand_state mixer = {other_end(&t->links[i], place)};
        if (mixer.v != 0) {
            sum += rand_next(&mixer);
        }
    }
    return sum;
}

uint16_t links_place_of(const struct topology *t, struct proc_id id)
{
    const struct topology_proc *p = topology_proc_of(t, id);
    if (p->place[0] != '\0' || p->kind != PROC_FLEET || t->links_n == 0) {
        return directory_find_place(t, p->place);
    }

    uint16_t place = 0;
    struct device_info d;
    for (struct device_id device = {1}; topology_device_place(t, device, &d); device.v++) {
        if (!proc_id_eq(d.fleet, id)) {
            continue;
        }

        const bool next = place != 0 && d.place != place;
        if (d.place == 0 || (next && links_signature(t, d.place) != links_signature(t, place))) {
            return 0;
        }
        place = d.place;
    }
    return place;
}

/* -- Ways. -- */

/* The index of a place among the data centres; centres_n if it is none. */
static uint32_t centre_of(const struct map *m, uint16_t place)
{
    uint32_t i = 0;
    while (i < m->centres_n && m->centres[i] != place) {
        i++;
    }
    return i;
}

static void shorten(struct map *m)
{
    for (uint32_t via = 0; via < m->centres_n; via++) {
        for (uint32_t a = 0; a < m->centres_n; a++) {
            for (uint32_t b = 0; b < m->centres_n; b++) {
                m->between[a][b] = min(m->between[a][b], m->between[a][via] + m->between[via][b]);
            }
        }
    }
}

/* The ways between the data centres over the named links, except the lost ones. */
static void draw(struct map *m, const struct topology *t, enum cut_net net, struct breach lost)
{
    *m = (struct map){.t = t};
    PROC_SET_EACH (id, design_servers(t)) {
        const uint16_t place = links_place_of(t, id);
        if (place != 0 && centre_of(m, place) == m->centres_n) {
            m->centres[m->centres_n++] = place;
        }
    }

    for (uint32_t a = 0; a < m->centres_n; a++) {
        for (uint32_t b = 0; b < m->centres_n; b++) {
            m->between[a][b] = a == b ? 0 : FAR;
        }
    }

    for (uint32_t i = 0; i < t->links_n; i++) {
        const uint32_t a = centre_of(m, t->links[i].ends[0]);
        const uint32_t b = centre_of(m, t->links[i].ends[1]);
        const bool broken = i == lost.link || other_end(&t->links[i], lost.centre) != 0;
        if (!broken && carries(&t->links[i], net) && max(a, b) < m->centres_n) {
            m->between[a][b] = m->between[b][a] = 1;
        }
    }
    shorten(m);
}

/* Data centres that no chain of named links joins have a direct link without a name. */
static void add_unnamed(struct map *whole, struct map *broken, struct breach lost)
{
    for (uint32_t a = 0; a < whole->centres_n; a++) {
        for (uint32_t b = 0; b < whole->centres_n; b++) {
            if (whole->between[a][b] != FAR) {
                continue;
            }

            whole->between[a][b] = 1;
            if (whole->centres[a] != lost.centre && whole->centres[b] != lost.centre) {
                broken->between[a][b] = 1;
            }
        }
    }
}

/* The length of the way from a place to each data centre. */
static void ways_from(const struct map *m, uint16_t place, struct breach lost,
                      uint32_t ret[PROCS_MAX])
{
    const uint32_t own = centre_of(m, place);
    if (own < m->centres_n) {
        memcpy(ret, m->between[own], sizeof m->between[own]);
        return;
    }

    const bool linked = place != 0 && links_signature(m->t, place) != 0;
    for (uint32_t c = 0; c < m->centres_n; c++) {
        ret[c] = linked ? FAR : 1;
    }

    for (uint32_t i = 0; i < m->t->links_n && linked; i++) {
        const uint16_t end = other_end(&m->t->links[i], place);
        const uint32_t first = centre_of(m, end);
        const bool broken = i == lost.link || (end == lost.centre && !lost.spares_branches);
        for (uint32_t c = 0; c < m->centres_n && first < m->centres_n && !broken; c++) {
            ret[c] = min(ret[c], 1 + m->between[first][c]);
        }
    }
}

/* Where a process stands, and its ways to the data centres before and after the loss. */
struct spot {
    uint16_t place;
    uint32_t centre;
    uint32_t before[PROCS_MAX], after[PROCS_MAX];
};

static bool is_parted(const struct map *m, const struct spot *a, const struct spot *b)
{
    if (a->place == b->place) {
        return false;
    }
    if (b->centre < m->centres_n) {
        return a->after[b->centre] > a->before[b->centre];
    }
    if (a->centre < m->centres_n) {
        return b->after[a->centre] > b->before[a->centre];
    }

    uint32_t before = FAR;
    uint32_t after = FAR;
    for (uint32_t c = 0; c < m->centres_n; c++) {
        before = min(before, a->before[c] + b->before[c]);
        after = min(after, a->after[c] + b->after[c]);
    }
    return after > before;
}

static void lose_on(const struct topology *t, enum cut_net net, struct breach lost,
                    struct links_apart *apart)
{
    struct map whole, broken;
    draw(&whole, t, net, intact);
    draw(&broken, t, net, lost);
    add_unnamed(&whole, &broken, lost);

    struct spot spots[PROCS_MAX + 1] = {0};
    PROC_SET_EACH (id, members_of(t)) {
        struct spot *s = &spots[id.v];
        s->place = links_place_of(t, id);
        s->centre = centre_of(&whole, s->place);
        ways_from(&whole, s->place, intact, s->before);
        ways_from(&broken, s->place, lost, s->after);
    }

    PROC_SET_EACH (a, members_of(t)) {
        PROC_SET_EACH (b, members_of(t)) {
            if (a.v < b.v && is_parted(&whole, &spots[a.v], &spots[b.v])) {
                links_separate(t, net, proc_set_of(a), proc_set_of(b), apart);
            }
        }
    }
}

/* Real desktops reach a PG side through the desktop server beside either side. Where the file has
 * none, they connect directly, so their way counts as intact while it would be through the other
 * side's place. */
static void spare_desktops(const struct topology *t, uint64_t from[PROCS_MAX + 1])
{
    PROC_SET_EACH (side, design_kind(t, PROC_PG)) {
        const struct proc_id other = proc_set_first(design_sides(t, side) & ~proc_set_of(side));
        const uint64_t servers = design_desktop_servers(t, topology_proc_of(t, side)->pair);
        if (servers != 0 || !proc_id_some(other) || proc_set_has(from[side.v], other)) {
            continue;
        }

        PROC_SET_EACH (fleet, from[side.v] & ~from[other.v] & design_kind(t, PROC_FLEET)) {
            from[side.v] &= ~proc_set_of(fleet);
            from[fleet.v] &= ~proc_set_of(side);
        }
    }
}

void links_lose(const struct topology *t, uint32_t link, struct links_apart *apart)
{
    for (enum cut_net net = 0; net < CUT_NETS; net++) {
        if (carries(&t->links[link], net)) {
            lose_on(t, net, (struct breach){.link = link}, apart);
        }
    }
    spare_desktops(t, apart->from[CUT_VISIBLE]);
}

void links_lose_centre(const struct topology *t, enum cut_net net, uint16_t place,
                       bool spares_branches, struct links_apart *apart)
{
    const uint64_t there = t->links_n > 0 ? links_standing(t, place) : 0;
    if ((there & design_servers(t)) == 0) {
        return;
    }

    struct links_apart all = {0};
    lose_on(t, net, (struct breach){NO_LINK, place, spares_branches}, &all);

    const uint64_t left_out = spares_branches ? 0 : there;
    PROC_SET_EACH (id, members_of(t) & ~left_out) {
        apart->from[net][id.v] |= all.from[net][id.v] & ~left_out;
    }
}

/* -- Cuts. -- */

/* The processes that `id` talks to on a network. */
static uint64_t peers_of(const struct topology *t, enum cut_net net, struct proc_id id)
{
    if (net == CUT_VISIBLE) {
        return members_of(t);
    }

    const enum proc_kind kind = topology_proc_of(t, id)->kind;
    return kind == PROC_PG || kind == PROC_ICM ? design_sides(t, id) : 0;
}

void links_separate(const struct topology *t, enum cut_net net, uint64_t some, uint64_t others,
                    struct links_apart *apart)
{
    PROC_SET_EACH (id, (some | others) & members_of(t)) {
        const uint64_t across = proc_set_has(some, id) ? others : some;
        apart->from[net][id.v] |= across & peers_of(t, net, id);
    }
}

/* One cut serves all processes that have lost the same others. */
uint32_t links_cuts(const struct links_apart *apart, struct cut ret[LINKS_CUTS_MAX])
{
    uint32_t n = 0;
    for (enum cut_net net = 0; net < CUT_NETS; net++) {
        const uint64_t *from = apart->from[net];
        uint64_t done = 0;

        for (struct proc_id id = {1}; id.v <= PROCS_MAX; id.v++) {
            struct cut cut = {.net = net, .to = from[id.v] & ~done};
            if (cut.to == 0 || proc_set_has(done, id)) {
                continue;
            }

            for (struct proc_id same = id; same.v <= PROCS_MAX; same.v++) {
                if (from[same.v] == from[id.v]) {
                    cut.from |= proc_set_of(same);
                }
            }
            done |= cut.from;
            ASSERT(n < LINKS_CUTS_MAX);
            ret[n++] = cut;
        }
    }
    return n;
}
