#include "cluster/study/impact/loss_links.h"

#include "cluster/study/impact/branches.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/directory.h"

#include <string.h>

static const char *place_name(const struct topology *t, uint16_t place)
{
    return t->places[place - 1].name;
}

/* The servers and fleets of all data centres but one. */
static uint64_t other_centres(const struct topology *t, uint16_t place)
{
    uint64_t all = 0;
    PROC_SET_EACH (id, design_servers(t)) {
        all |= design_place(t, id);
    }
    return all & ~links_standing(t, place);
}

void loss_links_apart(const struct loss *loss, const struct topology *t, struct links_apart *apart)
{
    if (loss->link != 0) {
        links_lose(t, loss->link - 1, apart);
        return;
    }
    links_separate(t, loss->net, links_standing(t, loss->place), other_centres(t, loss->place),
                   apart);
    links_lose_centre(t, loss->net, loss->place, true, apart);
}

void loss_links_beyond(const struct loss *loss, const struct topology *t, struct links_apart *apart)
{
    if (loss->kind != LOSS_PLACE && loss->kind != LOSS_WAN) {
        return;
    }

    const char *place = topology_proc_of(t, proc_set_first(loss->procs))->place;
    for (enum cut_net net = 0; net < CUT_NETS; net++) {
        links_lose_centre(t, net, directory_find_place(t, place), false, apart);
    }
}

/* -- Names. -- */

void loss_links_name_wan(struct loss *loss, const struct topology *t, const char *name)
{
    const uint16_t place = directory_find_place(t, name);
    const uint32_t named = links_at(t, place);

    /* A data centre may have links without a name as well, so its title gives no number. */
    const bool centre = named > 0 && links_is_centre(t, place);
    loss->several = named > 1 || (centre && links_to_centres(t, place, CUT_VISIBLE) == 0);

    const char *links = "the link";
    if (loss->several) {
        links = named == 2 && !centre ? "both links" : "all links";
    }
    snprintf(loss->id, sizeof loss->id, "wan:%s", name);
    snprintf(loss->title, sizeof loss->title, "%s to %s", links, name);
}

static void name_link(struct loss *l, const struct topology *t, const struct topology_link *link)
{
    snprintf(l->id, sizeof l->id, "link:%s", link->name);
    snprintf(l->title, sizeof l->title, "the link %s between %s and %s", link->name,
             place_name(t, link->ends[0]), place_name(t, link->ends[1]));
}

static void name_network(struct loss *l, const struct topology *t)
{
    const bool visible = l->net == CUT_VISIBLE;
    const uint64_t others = other_centres(t, l->place);
    const struct proc_id first = proc_set_first(others);
    const bool one = design_place(t, first) == others;

    l->several = links_to_centres(t, l->place, l->net) > 1;
    const char *network = l->several ? "all visible links" : "the visible network";

    snprintf(l->id, sizeof l->id, "%s:%s", visible ? "visible" : "private",
             place_name(t, l->place));
    snprintf(l->title, sizeof l->title, "%s between %s and %s",
             visible ? network : "all private links", place_name(t, l->place),
             one ? topology_proc_of(t, first)->place : "the other data centres");
}

static void name_twins(struct loss *l)
{
    const size_t length = strlen(l->title);
    if (l->twins > 0) {
        snprintf(l->title + length, sizeof l->title - length, " (one of %u equal branches)",
                 l->twins + 1);
    }
}

/* -- The list. -- */

static uint64_t affected(const struct links_apart *apart, enum cut_net net)
{
    uint64_t set = 0;
    for (int v = 1; v <= PROCS_MAX; v++) {
        set |= apart->from[net][v];
    }
    return set;
}

/* Returns the listed loss that cuts the same as `l`; NULL if there is none. */
static struct loss *same_cable(const struct loss_list *all, const struct topology *t,
                               const struct loss *l)
{
    struct links_apart mine, other;
    loss_apart(l, t, &mine);

    for (struct loss *o = all->at; o < all->at + all->n; o++) {
        /* Two named links are two cables, even if their loss has the same effect. */
        const bool named = o->link != 0 && l->link != 0;
        if (o->alias || named || o->parted != l->parted || o->unpaired != l->unpaired ||
            o->kind == LOSS_NETWORK || !loss_is_cut(o)) {
            continue;
        }

        loss_apart(o, t, &other);
        if (memcmp(&mine, &other, sizeof mine) == 0) {
            return o;
        }
    }
    return NULL;
}

static void find_affected(struct loss *l, const struct topology *t)
{
    struct links_apart apart = {0};
    loss_links_beyond(l, t, &apart);
    l->beyond = affected(&apart, CUT_VISIBLE) | affected(&apart, CUT_PRIVATE);

    loss_apart(l, t, &apart);
    l->parted = affected(&apart, CUT_VISIBLE);
    l->unpaired = affected(&apart, CUT_PRIVATE);
}

/* List the cable under the name that the file gives it, instead of `was`. */
static void take_over(struct loss_list *all, struct loss *was, struct loss *link)
{
    if (was->kind == LOSS_WAN) {
        link->procs = was->procs;
        link->island = was->island;
        link->phones = was->phones;
        link->gateways = was->gateways;
        link->agents = was->agents;
    }

    for (struct loss *o = all->at; o < all->at + all->n; o++) {
        if (o == was || (o->alias && strcmp(o->same_as, was->id) == 0)) {
            o->alias = true;
            memcpy(o->same_as, link->id, sizeof o->same_as);
        }
    }
}

static void add(struct loss_list *all, const struct topology *t, struct loss l)
{
    l.kind = LOSS_LINK;
    l.silent = true;
    find_affected(&l, t);
    if (l.link == 0 && (l.parted | l.unpaired) == 0) {
        return;
    }

    if (l.link != 0) {
        name_link(&l, t, &t->links[l.link - 1]);
    } else {
        name_network(&l, t);
    }

    struct loss *same = same_cable(all, t, &l);
    if (same != NULL && l.link != 0) {
        take_over(all, same, &l);
    } else if (same != NULL) {
        l.alias = true;
        memcpy(l.same_as, same->id, sizeof l.same_as);
    }
    all->at = memory_append(all->at, &all->n, &l, 1, sizeof l);
}

static void add_all(struct loss_list *all, const struct topology *t)
{
    /* A branch without a fleet of its own is not simulated. */
    for (uint32_t i = 0; i < t->links_n; i++) {
        const uint16_t *ends = t->links[i].ends;
        if (links_standing(t, ends[0]) != 0 && links_standing(t, ends[1]) != 0) {
            add(all, t, (struct loss){.link = i + 1});
        }
    }

    for (enum cut_net net = 0; net < CUT_NETS; net++) {
        for (uint16_t place = 1; place <= t->places_n; place++) {
            if (links_is_centre(t, place)) {
                add(all, t, (struct loss){.net = net, .place = place});
            }
        }
    }
}

/* -- Twins. -- */

/* The branch that a loss cuts off wholly or in part; 0 if there is none. */
static uint16_t branch_of(const struct loss *l, const struct topology *t)
{
    uint16_t place = 0;
    if (l->kind == LOSS_WAN) {
        place = directory_find_place(t, topology_proc_of(t, proc_set_first(l->procs))->place);
    } else if (l->link != 0) {
        const uint16_t *ends = t->links[l->link - 1].ends;
        place = links_is_centre(t, ends[0]) ? ends[1] : ends[0];
    }
    return place != 0 && !links_is_centre(t, place) ? place : 0;
}

void loss_links_add(struct loss_list *all, const struct topology *t)
{
    struct loss_list pairs = {0};
    for (struct loss *l = all->at; l < all->at + all->n; l++) {
        find_affected(l, t);
        if (l->kind == LOSS_PAIR) {
            pairs.at = memory_append(pairs.at, &pairs.n, l, 1, sizeof *l);
        }
    }

    all->n -= pairs.n;
    add_all(all, t);

    uint16_t *models = branches_models(t);
    for (struct loss *l = all->at; l < all->at + all->n; l++) {
        const uint16_t branch = branch_of(l, t);
        for (uint16_t place = 1; place <= t->places_n && branch != 0; place++) {
            l->twins += place != branch && models[place] == branch;
        }
        name_twins(l);
    }
    free(models);

    for (uint32_t i = 0; i < pairs.n; i++) {
        all->at = memory_append(all->at, &all->n, &pairs.at[i], 1, sizeof pairs.at[i]);
    }
    free(pairs.at);
}

/* Give `l` the name of the equal loss at `twin`, if that name is `id`. */
static bool rename_at(struct loss *l, const struct topology *t, uint16_t twin, const char *id)
{
    if (l->kind == LOSS_WAN) {
        if (strncmp(id, "wan:", 4) != 0 || strcmp(id + 4, place_name(t, twin)) != 0) {
            return false;
        }
        loss_links_name_wan(l, t, place_name(t, twin));
        return true;
    }

    const uint16_t *own = t->links[l->link - 1].ends;
    const uint16_t centre = links_is_centre(t, own[0]) ? own[0] : own[1];
    for (uint32_t i = 0; i < t->links_n && strncmp(id, "link:", 5) == 0; i++) {
        const struct topology_link *link = &t->links[i];
        const bool equal = (link->ends[0] == twin && link->ends[1] == centre) ||
                           (link->ends[1] == twin && link->ends[0] == centre);
        if (equal && strcmp(id + 5, link->name) == 0) {
            name_link(l, t, link);
            return true;
        }
    }
    return false;
}

bool loss_links_rename(struct loss *loss, const struct topology *t, const char *id)
{
    if (loss->twins == 0) {
        return false;
    }

    const uint16_t branch = branch_of(loss, t);
    uint16_t *models = branches_models(t);
    bool renamed = false;
    for (uint16_t place = 1; place <= t->places_n && !renamed; place++) {
        renamed = models[place] == branch && rename_at(loss, t, place, id);
    }
    free(models);

    if (renamed) {
        name_twins(loss);
    }
    return renamed;
}
