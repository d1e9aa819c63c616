#include "cluster/study/impact/loss.h"

#include "cluster/study/impact/loss_entries.h"
#include "cluster/study/impact/loss_links.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/ingress.h"
#include "node/base/members.h"

#include <string.h>

#define ROW(name, word, heading) [LOSS_##name] = {#word, heading},
static const char *const kinds[][2] = {LOSS_MAP(ROW)};

const char *loss_word(enum loss_kind kind)
{
    return kinds[kind][0];
}

const char *loss_heading(enum loss_kind kind)
{
    return kinds[kind][1];
}

const char *loss_how_word(enum loss_how how)
{
    static const char *const words[] = {"power", "crash", "hang"};
    return words[how];
}

bool loss_is_cut(const struct loss *loss)
{
    return loss->kind == LOSS_NETWORK || loss->kind == LOSS_PRIVATE || loss->kind == LOSS_WAN ||
           loss->kind == LOSS_LINK;
}

bool loss_is_all_phones(const struct topology *t, int64_t n)
{
    int64_t simulated = 0;
    for (uint32_t i = 0; i < t->phones_n && simulated <= n; i++) {
        simulated += proc_id_some(t->phones[i].fleet);
    }
    return n > 0 && n == simulated;
}

bool loss_group_is_in(const struct topology *t, uint32_t group, uint64_t fleets)
{
    for (uint32_t i = 0; i < t->phones_n; i++) {
        if (t->phones[i].group == group && proc_set_has(fleets, t->phones[i].fleet)) {
            return true;
        }
    }
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        if (t->gateways[i].group == group && proc_set_has(fleets, t->gateways[i].fleet)) {
            return true;
        }
    }
    return false;
}

uint64_t loss_takes(const struct loss *loss, enum service service)
{
    const bool spared =
        loss->service != SERVICE_NONE && service != loss->service && service != SERVICE_CTIMANAGER;
    if (loss->kind == LOSS_PRIVATE || loss->kind == LOSS_PLANNED || spared) {
        return 0;
    }
    return loss->procs;
}

bool loss_closes(const struct loss *loss, const struct topology_gateway *g)
{
    if (loss_entries_is(loss)) {
        return !ingress_is_open(g, ingress_bit(g, loss->entry));
    }
    return loss->kind == LOSS_PLACE && proc_set_has(loss->procs, g->fleet);
}

struct loss_channels loss_channels_of(const struct loss *loss, const struct topology *t)
{
    struct loss_channels c = {0};
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        if (!loss_closes(loss, &t->gateways[i])) {
            c.gateways++;
            c.left += t->gateways[i].channels;
        }
    }

    const int64_t needed = (int64_t)ingress_channels_needed(t);
    if (design_routes(t) && c.gateways > 0 && c.gateways < t->gateways_n && needed > c.left) {
        c.lacking = needed - c.left;
    }
    return c;
}

bool loss_pauses(const struct loss *loss, const struct topology *t, struct proc_id id)
{
    return loss->kind == LOSS_PLACE && proc_set_has(loss->procs & design_kind(t, PROC_FLEET), id);
}

void loss_parts(const struct loss *loss, const struct topology *t, uint64_t *ret_from,
                uint64_t *ret_to)
{
    const uint64_t all = (UINT64_C(2) << t->procs_n) - 2;
    if (loss->kind == LOSS_PRIVATE) {
        *ret_from = proc_set_of(proc_set_first(loss->procs));
        *ret_to = loss->procs & ~*ret_from;
    } else {
        *ret_from = loss->procs;
        *ret_to = all & ~loss->procs;
    }
}

void loss_apart(const struct loss *loss, const struct topology *t, struct links_apart *ret)
{
    *ret = (struct links_apart){0};
    if (loss->kind == LOSS_LINK) {
        loss_links_apart(loss, t, ret);
        return;
    }

    uint64_t from = 0;
    uint64_t to = 0;
    loss_parts(loss, t, &from, &to);
    if (loss->kind == LOSS_NETWORK || loss->kind == LOSS_WAN) {
        links_separate(t, CUT_VISIBLE, from, to, ret);
    }
    if (loss->kind == LOSS_PRIVATE || loss->kind == LOSS_WAN) {
        links_separate(t, CUT_PRIVATE, from, to, ret);
    }
    loss_links_beyond(loss, t, ret);
}

uint32_t loss_cuts(const struct loss *loss, const struct topology *t,
                   struct cut ret[LINKS_CUTS_MAX])
{
    struct links_apart apart;
    loss_apart(loss, t, &apart);
    return links_cuts(&apart, ret);
}

static void name(struct loss *l, const struct topology *t)
{
    const struct proc_id first = proc_set_first(l->procs);
    const struct topology_proc *p = topology_proc_of(t, first);
    const char *other = topology_name(t, proc_set_next(l->procs, first));

    switch (l->kind) {
    case LOSS_SERVER:
        snprintf(l->id, sizeof l->id, "%s", p->name);
        snprintf(l->title, sizeof l->title, "%s", p->name);
        return;
    case LOSS_SERVICE:
        snprintf(l->id, sizeof l->id, "%s:%s", p->name, service_text(l->service));
        snprintf(l->title, sizeof l->title, "the %s of %s",
                 l->service == SERVICE_CALLMANAGER ? "CallManager" : "CTI Manager", p->name);
        return;
    case LOSS_GATEWAY:
    case LOSS_CVP:
        loss_entries_name(l);
        return;
    case LOSS_NETWORK:
        snprintf(l->id, sizeof l->id, "%s:network", p->name);
        snprintf(l->title, sizeof l->title, "the network of %s", p->name);
        return;
    case LOSS_PRIVATE:
        snprintf(l->id, sizeof l->id, "%s:private", p->name);
        snprintf(l->title, sizeof l->title, "the private network of %s and %s", p->name, other);
        return;
    case LOSS_PLACE:
        snprintf(l->id, sizeof l->id, "place:%s", p->place);
        snprintf(l->title, sizeof l->title, "%s in %s",
                 l->phones + l->gateways > 0 ? "everything" : "all servers", p->place);
        return;
    case LOSS_WAN:
        loss_links_name_wan(l, t, p->place);
        return;
    case LOSS_PLANNED:
        snprintf(l->id, sizeof l->id, "%s:planned", p->name);
        snprintf(l->title, sizeof l->title, "%s in a planned switch", p->name);
        return;
    case LOSS_LINK:
        UNREACHABLE("loss_links names these");
    case LOSS_PAIR:
        snprintf(l->id, sizeof l->id, "%s+%s", p->name, other);
        snprintf(l->title, sizeof l->title, "%s and %s", p->name, other);
        return;
    }
    UNREACHABLE("every kind of loss is listed");
}

static void add(struct loss_list *all, enum loss_kind kind, uint64_t procs, enum service service)
{
    const struct loss loss = {.kind = kind, .procs = procs, .service = service};
    all->at = memory_append(all->at, &all->n, &loss, 1, sizeof loss);
}

static void add_networks(struct loss_list *all, const struct topology *t)
{
    PROC_SET_EACH (id, design_servers(t)) {
        add(all, LOSS_NETWORK, proc_set_of(id), SERVICE_NONE);
    }

    PROC_SET_EACH (id, design_kind(t, PROC_PG) | design_kind(t, PROC_ICM)) {
        const uint64_t sides = design_sides(t, id);
        if (members_count(sides) == 2 && proc_id_eq(proc_set_first(sides), id)) {
            add(all, LOSS_PRIVATE, sides, SERVICE_NONE);
        }
    }
}

/* Adds one loss for each place, with its servers and fleets. LOSS_PLACE needs a server in the
 * place, and LOSS_WAN a server outside it. */
static void add_places(struct loss_list *all, const struct topology *t, enum loss_kind kind)
{
    const uint64_t servers = design_servers(t);
    const uint64_t placed = servers | design_kind(t, PROC_FLEET);
    PROC_SET_EACH (id, placed) {
        const uint64_t there = design_place(t, id) & placed;
        const uint64_t needed = kind == LOSS_PLACE ? there : ~there;
        if (proc_id_eq(proc_set_first(there), id) && (servers & needed) != 0) {
            add(all, kind, there, SERVICE_NONE);
        }
    }
}

/* Side A of each PG is the active one after the warm-up. */
static void add_planned(struct loss_list *all, const struct topology *t)
{
    PROC_SET_EACH (id, design_kind(t, PROC_PG)) {
        if (topology_proc_of(t, id)->side == SIDE_A && members_count(design_sides(t, id)) == 2) {
            add(all, LOSS_PLANNED, proc_set_of(id), SERVICE_NONE);
        }
    }
}

/* The carrier sees that a gateway has no power, and tries the next. One that is only cut off still
 * takes calls, and fails them. */
static void count_rerouted(struct loss *l, const struct topology *t)
{
    if (l->kind == LOSS_PLACE && l->gateways < t->gateways_n) {
        l->rerouted = l->gateways;
    }
}

static void count_devices(struct loss *l, const struct topology *t)
{
    if ((l->procs & design_kind(t, PROC_FLEET)) == 0) {
        return;
    }

    struct device_info device;
    for (struct device_id id = {1}; topology_device_place(t, id, &device); id.v++) {
        if (proc_set_has(l->procs, device.fleet)) {
            l->phones += device.kind == DEVICE_KIND_PHONE;
            l->gateways += device.kind == DEVICE_KIND_GATEWAY;
        }
    }

    count_rerouted(l, t);

    struct agent_info agent;
    for (uint32_t i = 0; topology_agent(t, i, &agent); i++) {
        l->agents +=
            topology_device_place(t, agent.device, &device) && proc_set_has(l->procs, device.fleet);
    }
}

static bool makes_island(const struct loss *l, const struct topology *t)
{
    for (uint32_t group = 0; group < t->groups_n && l->kind == LOSS_WAN; group++) {
        if ((design_members(t, group) & l->procs) != 0 && loss_group_is_in(t, group, l->procs)) {
            return true;
        }
    }
    return false;
}

/* Two link losses that split the site in the same way are the same link: mark one as an alias. */
static void join_ends(struct loss *one, struct loss *other, const struct topology *t)
{
    const uint64_t placed = design_servers(t) | design_kind(t, PROC_FLEET);
    if (one->kind != LOSS_WAN || other->kind != LOSS_WAN || (one->procs | other->procs) != placed) {
        return;
    }

    snprintf(one->title, sizeof one->title, "%s between %s and %s",
             one->several ? "all links" : "the link",
             topology_proc_of(t, proc_set_first(one->procs))->place,
             topology_proc_of(t, proc_set_first(other->procs))->place);
    memcpy(other->title, one->title, sizeof other->title);

    other->alias = true;
    memcpy(other->same_as, one->id, sizeof other->same_as);
}

struct loss_list loss_list(const struct topology *t, enum loss_how how)
{
    struct loss_list all = {0};
    const uint64_t servers = design_servers(t);
    PROC_SET_EACH (id, servers) {
        add(&all, LOSS_SERVER, proc_set_of(id), SERVICE_NONE);
    }

    PROC_SET_EACH (id, servers) {
        if (topology_proc_of(t, id)->callmanager) {
            add(&all, LOSS_SERVICE, proc_set_of(id), SERVICE_CALLMANAGER);
        }
        if (topology_proc_of(t, id)->ctimanager) {
            add(&all, LOSS_SERVICE, proc_set_of(id), SERVICE_CTIMANAGER);
        }
    }

    loss_entries_add(&all, t);
    add_networks(&all, t);
    add_places(&all, t, LOSS_PLACE);
    add_places(&all, t, LOSS_WAN);
    add_planned(&all, t);

    PROC_SET_EACH (id, servers) {
        PROC_SET_EACH (later, servers & ~(2 * proc_set_of(id) - 1)) {
            add(&all, LOSS_PAIR, proc_set_of(id) | proc_set_of(later), SERVICE_NONE);
        }
    }

    for (uint32_t i = 0; i < all.n; i++) {
        const enum loss_kind kind = all.at[i].kind;
        const bool of_servers = kind == LOSS_SERVER || kind == LOSS_PLACE || kind == LOSS_PAIR;
        all.at[i].silent = loss_is_cut(&all.at[i]) || (of_servers && how != LOSS_BY_CRASH);
        all.at[i].hangs = of_servers && how == LOSS_BY_HANG;
        all.at[i].island = makes_island(&all.at[i], t);
        all.at[i].silent = all.at[i].silent || loss_entries_is(&all.at[i]);
        count_devices(&all.at[i], t);
        name(&all.at[i], t);
    }

    for (uint32_t i = 1; i < all.n; i++) {
        join_ends(&all.at[i - 1], &all.at[i], t);
    }
    loss_links_add(&all, t);
    return all;
}
