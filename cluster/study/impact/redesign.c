#include "cluster/study/impact/redesign.h"

#include "cluster/site/topology_text.h"
#include "cluster/study/impact/loss.h"
#include "cluster/study/impact/phrase.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/text.h"
#include "node/base/directory.h"
#include "node/base/guess.h"
#include "node/base/ingress.h"
#include "node/base/members.h"
#include "node/base/minmax.h"
#include "node/base/name.h"
#include "node/base/plural.h"

#define EXCHANGES_MAX 3  /* for one node; more would amount to a new design */
#define STEM_MAX      50 /* bytes of a name before its number */
#define DESCRIBE(r, ...)                                                          \
    (text_add((r)->text, sizeof(r)->text, "%s", (r)->text[0] != '\0' ? " " : ""), \
     text_add((r)->text, sizeof(r)->text, __VA_ARGS__))

/* Penalties for choosing a node, the largest first. Ties are broken by the number of phones that
 * the node may have to carry. */
#define COST_TOGETHER  (16 * DEVICES_MAX)
#define COST_CHANGE    (4 * DEVICES_MAX)
#define COST_TOO_SMALL (3 * DEVICES_MAX)
#define COST_PUBLISHER (2 * DEVICES_MAX)
#define COST_FAR       DEVICES_MAX

static struct topology_proc *touch(struct redesign *r, struct proc_id id)
{
    ASSERT(id.v >= 1 && id.v <= PROCS_MAX);
    r->procs |= proc_set_of(id);
    return &r->site->procs[id.v - 1];
}

/* Chooses a place other than that of `from`: one that has servers, or else a new one. If `from` has
 * no place, the result is empty. */
static void place_apart(const struct topology *t, struct proc_id from, char ret[NAME_LEN])
{
    const char *own = topology_proc_of(t, from)->place;
    if (own[0] == '\0') {
        ret[0] = '\0';
        return;
    }

    const char *other = name_is_same_host(own, "a second site") ? "a third site" : "a second site";
    PROC_SET_EACH (id, design_servers(t) & ~design_place(t, from)) {
        if (topology_proc_of(t, id)->place[0] != '\0') {
            other = topology_proc_of(t, id)->place;
            break;
        }
    }
    memmove(ret, other, strlen(other) + 1);
}

/* Adds a copy of a process in another place, with a name and a host of its own. Returns id 0 if the
 * file cannot hold another process of that kind. */
static struct proc_id add_twin(struct redesign *r, struct proc_id of, const char *name)
{
    static const uint32_t most[] = {[PROC_NODE] = NODES_MAX,
                                    [PROC_PG] = PG_SIDES_MAX,
                                    [PROC_ICM] = 2,
                                    [PROC_FLEET] = FLEETS_MAX};
    struct topology *t = r->site;
    struct topology_proc twin = *topology_proc_of(t, of);
    uint32_t of_kind = 0;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        of_kind += t->procs[i].kind == twin.kind;
    }
    if (of_kind == most[twin.kind] || t->procs_n == PROCS_MAX) {
        return (struct proc_id){0};
    }

    design_make_unique(t, &twin, name);
    twin.publisher = false;
    twin.guessed = 0;
    place_apart(t, of, twin.place);
    const struct proc_id id = {(uint16_t)++t->procs_n};
    *touch(r, id) = twin;

    if (twin.kind != PROC_FLEET) {
        DESCRIBE(r, "Add %s, %s%s%s.", twin.kind == PROC_NODE ? "a subscriber" : "a second side",
                 twin.name, twin.place[0] != '\0' ? ", in " : "", twin.place);
    }
    return id;
}

/* The nodes with a CallManager. If there are fewer than two, a copy of `node` is added. */
static uint64_t two_callmanagers(struct redesign *r, struct proc_id node)
{
    uint64_t set = 0;
    PROC_SET_EACH (id, design_kind(r->site, PROC_NODE)) {
        if (topology_proc_of(r->site, id)->callmanager) {
            set |= proc_set_of(id);
        }
    }

    if (members_count(set) < 2) {
        set |= proc_set_of(add_twin(r, node, "backup-sub"));
    }
    return set;
}

static uint32_t cost_of(const struct topology *t, struct proc_id node)
{
    uint32_t cost = 0;
    if (topology_proc_of(t, node)->publisher) {
        cost += COST_PUBLISHER;
    }
    for (uint32_t g = 0; g < t->groups_n; g++) {
        if (proc_set_has(design_members(t, g), node)) {
            cost += design_phones(t, g);
        }
    }
    return cost;
}

/* Whether the node lacks the capacity for the phones of a group besides its own. */
static bool is_too_small(const struct topology *t, struct proc_id node, uint32_t group)
{
    uint32_t phones = design_phones(t, group);
    for (uint32_t g = 0; g < t->groups_n; g++) {
        if (proc_id_eq(design_home(t, g), node)) {
            phones += design_phones(t, g);
        }
    }

    const uint32_t capacity = topology_proc_of(t, node)->capacity;
    return capacity > 0 && phones > capacity;
}

void redesign_move(struct redesign *r, struct proc_id server)
{
    struct topology_proc *p = touch(r, server);
    place_apart(r->site, server, p->place);
    p->guessed &= ~guess_bit(GUESS_PLACE);
    DESCRIBE(r, "Move %s to %s.", p->name, p->place);
}

static bool has_link(const struct topology *t, const char *name)
{
    for (uint32_t i = 0; i < t->links_n; i++) {
        if (name_is_same_host(t->links[i].name, name)) {
            return true;
        }
    }
    return false;
}

/* Adds a link like this one with a number after its name, if the file can hold another. */
static void add_link(struct redesign *r, struct topology_link like)
{
    struct topology *t = r->site;
    if (t->links_n == WAN_LINKS_MAX) {
        return;
    }

    int stem = (int)strnlen(like.name, STEM_MAX);
    while (((unsigned char)like.name[stem] & 0xc0) == 0x80) {
        stem--; /* not in the middle of a character */
    }

    struct topology_link link = like;
    uint32_t n = 2;
    do {
        snprintf(link.name, sizeof link.name, "%.*s-%u", min(stem, STEM_MAX), like.name, n++);
    } while (has_link(t, link.name));

    directory_add_link(t, link);
    r->links_n++;
    r->first_link = t->links_n - r->links_n;
}

/* A branch that reaches the backup only through the place of `home` would lose both at once. */
static void link_branches(struct redesign *r, uint32_t group, struct proc_id home,
                          struct proc_id backup)
{
    struct topology *t = r->site;
    const char *name = topology_proc_of(t, backup)->place;
    if (t->links_n == 0 || name[0] == '\0' || t->places_n == PLACES_MAX) {
        return;
    }

    bool uses_group[PLACES_MAX + 1] = {0};
    struct device_info device;
    for (struct device_id id = {1}; topology_device_place(t, id, &device); id.v++) {
        if (device.group == group) {
            uses_group[directory_find_place(t, topology_place(t, &device))] = true;
        }
    }

    const uint16_t hub = links_place_of(t, home);
    const uint16_t second = directory_place(t, name);
    for (uint16_t place = 1; place <= t->places_n; place++) {
        const struct topology_link *spoke = links_between(t, place, hub);
        if (uses_group[place] && spoke != NULL && !links_is_centre(t, place) &&
            links_between(t, place, second) == NULL) {
            struct topology_link link = {.ends = {place, second}, .carries = spoke->carries};
            memcpy(link.name, t->places[place - 1].name, sizeof link.name);
            add_link(r, link);
        }
    }

    if (r->links_n > 0) {
        DESCRIBE(r, "Give %u %s a link to the place of %s.", r->links_n,
                 plural_of(r->links_n, "branch", "branches"), topology_name(t, backup));
    }
}

static uint32_t cost_of_backup(const struct topology *t, uint32_t group, struct proc_id home,
                               struct proc_id node)
{
    uint32_t cost = cost_of(t, node);
    if (is_too_small(t, node, group)) {
        cost += COST_TOO_SMALL;
    }
    if (proc_set_has(design_place(t, home), node)) {
        cost += COST_TOGETHER;
    }
    if (!proc_set_has(design_members(t, group), node)) {
        cost += COST_CHANGE;
    }
    return cost;
}

void redesign_backup(struct redesign *r, uint32_t group, bool apart)
{
    struct topology *t = r->site;
    struct topology_group *g = &t->groups[group];
    const struct proc_id home = design_home(t, group);
    const uint64_t others = two_callmanagers(r, home) & ~proc_set_of(home);
    const uint64_t members = design_members(t, group);

    struct proc_id best = {0};
    uint32_t least = UINT32_MAX;
    PROC_SET_EACH (id, others) {
        const uint32_t cost = cost_of_backup(t, group, home, id);
        if (cost < least) {
            best = id;
            least = cost;
        }
    }

    if (proc_id_some(best) && !proc_set_has(members, best)) {
        /* In a full group the backup replaces the last member, but the home node must stay. */
        if (g->members_n < GROUP_MEMBERS_MAX) {
            g->members_n++;
        }
        if (proc_id_eq(g->members[g->members_n - 1], home)) {
            g->members[0] = home;
        }
        g->members[g->members_n - 1] = best;
        group_set_add(&r->groups, group);
        DESCRIBE(r, "Make %s a backup in group '%s'.", topology_name(t, best), g->name);
    }

    if (apart && proc_set_has(design_place(t, home), best)) {
        redesign_move(r, best);
    }
    if (apart && proc_id_some(best)) {
        link_branches(r, group, home, best);
    }
}

static uint32_t cost_of_wire(const struct topology *t, struct proc_id side, struct proc_id node)
{
    const struct topology_proc *p = topology_proc_of(t, side);
    if (proc_id_eq(p->ctimanager_node, node)) {
        return 0;
    }

    uint32_t cost = COST_CHANGE + cost_of(t, node);
    if (p->side == SIDE_A) {
        cost++; /* on a tie, rewire side B */
    }
    if (!proc_set_has(design_place(t, side), node)) {
        cost += COST_FAR;
    }
    return cost;
}

static void wire(struct redesign *r, struct proc_id side, struct proc_id node)
{
    if (!topology_proc_of(r->site, node)->ctimanager) {
        touch(r, node)->ctimanager = true;
        DESCRIBE(r, "Run a CTI Manager on %s.", topology_name(r->site, node));
    }
    if (!proc_id_eq(topology_proc_of(r->site, side)->ctimanager_node, node)) {
        touch(r, side)->ctimanager_node = node;
        touch(r, side)->guessed &= ~guess_bit(GUESS_CTIMANAGER);
        DESCRIBE(r, "Wire %s to %s.", topology_name(r->site, side), topology_name(r->site, node));
    }
}

void redesign_wiring(struct redesign *r, uint64_t sides)
{
    const struct topology *t = r->site;
    const struct proc_id a = proc_set_first(sides);
    const struct proc_id b = proc_set_next(sides, a);
    const uint64_t nodes = two_callmanagers(r, design_home(t, 0));

    struct proc_id best[2] = {{0}, {0}};
    uint32_t least = UINT32_MAX;
    PROC_SET_EACH (of_a, nodes) {
        PROC_SET_EACH (of_b, nodes & ~proc_set_of(of_a)) {
            const bool together = proc_id_some(design_together(
                t, proc_set_of(a) | proc_set_of(of_a), proc_set_of(b) | proc_set_of(of_b)));
            uint32_t cost = cost_of_wire(t, a, of_a) + cost_of_wire(t, b, of_b);
            if (together) {
                cost += COST_TOGETHER;
            }

            if (cost < least) {
                least = cost;
                best[0] = of_a;
                best[1] = of_b;
            }
        }
    }

    if (proc_id_some(best[0])) {
        wire(r, a, best[0]);
        wire(r, b, best[1]);
    }
}

void redesign_partner(struct redesign *r, struct proc_id side)
{
    const struct topology_proc *p = topology_proc_of(r->site, side);
    const bool is_a = p->side == SIDE_A;

    /* The partner of "pga" is "pgb", and that of "pg" is "pg-B". */
    char name[NAME_LEN];
    snprintf(name, sizeof name, "%.29s", p->name);
    char *last = &name[strlen(name) - 1];
    if (strchr(is_a ? "aA" : "bB", *last) != NULL) {
        *last = (char)(*last + (is_a ? 1 : -1));
    } else {
        text_add(name, sizeof name, "-%c", is_a ? 'B' : 'A');
    }

    const struct proc_id twin = add_twin(r, side, name);
    if (proc_id_some(twin)) {
        touch(r, twin)->side = is_a ? SIDE_B : SIDE_A;
    }
    if (proc_id_some(twin) && p->kind == PROC_PG) {
        redesign_wiring(r, proc_set_of(side) | proc_set_of(twin));
    }
}

/* A fleet in a place other than that of `from`, added if necessary. Returns id 0 if the file cannot
 * hold another fleet. */
static struct proc_id fleet_apart(struct redesign *r, struct proc_id from)
{
    char place[NAME_LEN];
    place_apart(r->site, from, place);
    PROC_SET_EACH (id, design_kind(r->site, PROC_FLEET)) {
        if (strcmp(topology_proc_of(r->site, id)->place, place) == 0) {
            return id;
        }
    }
    return add_twin(r, from, "trunks");
}

/* A name that begins with `like`, and that nothing in the site has. */
static void name_entry(const struct topology *t, const char *like, char ret[NAME_LEN])
{
    char name[NAME_LEN];
    uint32_t n = 2;
    do {
        snprintf(name, sizeof name, "%.50s-%u", like, n++);
    } while (ingress_find(t, name) != NULL || device_id_some(directory_named(t, name)) ||
             proc_id_some(topology_proc_named(t, name)));
    memcpy(ret, name, sizeof name);
}

/* A CVP server stands where its gateways do, so a gateway in another place needs new ones. */
static void renew_cvp(struct redesign *r, struct topology_gateway *g)
{
    for (uint32_t i = 0; i < g->cvp_n; i++) {
        name_entry(r->site, g->cvp[i], g->cvp[i]);
    }
    if (g->cvp_n > 0) {
        DESCRIBE(r, "Give it CVP servers of its own there.");
    }
}

static struct topology_gateway *add_gateway(struct topology *t)
{
    struct topology_gateway second = t->gateways[0];
    name_entry(t, second.name, second.name);
    directory_add_gateway(t, second);
    return &t->gateways[t->gateways_n - 1];
}

void redesign_second_gateway(struct redesign *r)
{
    r->gateway = add_gateway(r->site);
    DESCRIBE(r, "Add a gateway, %s, that the carrier can use instead.", r->gateway->name);
}

void redesign_second_cvp(struct redesign *r)
{
    struct topology_gateway *g = &r->site->gateways[0];
    ASSERT(g->cvp_n == 1);
    name_entry(r->site, g->cvp[0], g->cvp[1]);
    g->cvp_n++;

    r->gateway = g;
    DESCRIBE(r, "Add a CVP server, %s, behind %s.", g->cvp[1], g->name);
}

void redesign_second_link(struct redesign *r, uint32_t link)
{
    add_link(r, r->site->links[link]);
    if (r->links_n > 0) {
        DESCRIBE(r, "Add a link, %s, that shares no cable or device with it.",
                 r->site->links[r->first_link].name);
    }
}

/* The loss that lacks the most channels; any loss if none does. */
static struct loss tightest_loss(const struct topology *t)
{
    const struct loss_list all = loss_list(t, LOSS_BY_POWER);
    struct loss tightest = all.at[0];
    for (uint32_t i = 1; i < all.n; i++) {
        if (loss_channels_of(&all.at[i], t).lacking > loss_channels_of(&tightest, t).lacking) {
            tightest = all.at[i];
        }
    }
    free(all.at);
    return tightest;
}

void redesign_channels(struct redesign *r)
{
    struct topology *t = r->site;
    while (r->enlarged_n < REDESIGN_ENLARGED_MAX) {
        const struct loss loss = tightest_loss(t);
        const int64_t lacking = loss_channels_of(&loss, t).lacking;

        struct topology_gateway *largest = NULL;
        for (struct topology_gateway *g = t->gateways; g < t->gateways + t->gateways_n; g++) {
            const bool fits = !loss_closes(&loss, g) && g->channels + lacking <= CHANNELS_MAX;
            if (fits && (largest == NULL || g->channels > largest->channels)) {
                largest = g;
            }
        }
        if (lacking == 0 || largest == NULL) {
            return;
        }

        largest->channels += (uint32_t)lacking;
        r->enlarged[r->enlarged_n++] = (uint32_t)(largest - t->gateways);
        DESCRIBE(r, "Give %s at least %s.", largest->name,
                 phrase_count(largest->channels, "channel").text);
    }
}

void redesign_gateway(struct redesign *r)
{
    struct topology *t = r->site;
    struct topology_gateway *g = &t->gateways[t->gateways_n - 1];
    const struct proc_id fleet = fleet_apart(r, g->fleet);
    if (!proc_id_some(fleet)) {
        return;
    }

    const char *place = topology_proc_of(t, fleet)->place;
    if (t->gateways_n > 1) {
        DESCRIBE(r, "Move the gateway %s and its trunks to %s.", g->name, place);
    } else {
        g = add_gateway(t);
        DESCRIBE(r, "Add a gateway, %s, with trunks in %s.", g->name, place);
    }
    renew_cvp(r, g);
    g->fleet = fleet;
    g->place = 0;
    r->gateway = g;
}

/* -- Loads of nodes, computed from the file without a simulation. -- */

/* The phones, counted once, because the search adds them up for many designs. */
struct census {
    uint64_t fleets;
    uint32_t phones[GROUPS_MAX][PROCS_MAX + 1]; /* by group and fleet */
};

/* The losses that a design is tried against. */
struct trials {
    const struct loss *at;
    uint32_t n;
    const struct census *census;
};

/* The first member of the group that survives the loss; id 0 if none does. */
static struct proc_id survivor(const struct topology *t, uint32_t group, const struct loss *loss)
{
    const uint64_t left = design_members(t, group) & ~loss_takes(loss, SERVICE_CALLMANAGER);
    for (uint32_t i = 0; i < t->groups[group].members_n; i++) {
        if (proc_set_has(left, t->groups[group].members[i])) {
            return t->groups[group].members[i];
        }
    }
    return (struct proc_id){0};
}

/* The phones of a group that the loss does not take. */
static uint32_t phones_left(const struct census *census, uint32_t group, const struct loss *loss)
{
    uint32_t n = 0;
    PROC_SET_EACH (fleet, census->fleets & ~loss->procs) {
        n += census->phones[group][fleet.v];
    }
    return n;
}

/* The phones above the node's capacity, summed over the single losses. */
static uint64_t excess(const struct topology *t, struct trials losses, struct proc_id node)
{
    const uint32_t capacity = topology_proc_of(t, node)->capacity;
    uint64_t sum = 0;
    for (const struct loss *l = losses.at; l < losses.at + losses.n && capacity > 0; l++) {
        uint32_t load = 0;
        for (uint32_t group = 0; group < t->groups_n && l->kind != LOSS_PAIR; group++) {
            if (proc_id_eq(survivor(t, group, l), node)) {
                load += phones_left(losses.census, group, l);
            }
        }
        if (load > capacity) {
            sum += load - capacity;
        }
    }
    return sum;
}

/* Whether some single loss leaves the group without a CallManager when its members are `after`, but
 * not when they are `before`. Devices behind a cut link need a member on their own side. */
static bool weakens(const struct topology *t, struct trials losses, uint32_t group, uint64_t before,
                    uint64_t after)
{
    for (const struct loss *l = losses.at; l < losses.at + losses.n; l++) {
        const uint64_t taken = loss_takes(l, SERVICE_CALLMANAGER);
        if (l->kind != LOSS_PAIR && (before & ~taken) != 0 && (after & ~taken) == 0) {
            return true;
        }
        const bool local = l->kind == LOSS_WAN && loss_group_is_in(t, group, l->procs);
        if (local && (before & taken) != 0 && (after & taken) == 0) {
            return true;
        }
    }
    return false;
}

/* `other` replaces `node` in a group. If `other` is already a member, the two are swapped. */
struct exchange {
    uint32_t group;
    struct proc_id node, other;
};

static void exchange_make(struct topology *t, struct exchange x)
{
    struct topology_group *g = &t->groups[x.group];
    for (uint32_t i = 0; i < g->members_n; i++) {
        if (proc_id_eq(g->members[i], x.node)) {
            g->members[i] = x.other;
        } else if (proc_id_eq(g->members[i], x.other)) {
            g->members[i] = x.node;
        }
    }
}

/* Whether the exchange lowers the overload of `x.node`, without raising that of another node or
 * weakening the group. `t` is restored before the return. */
static bool exchange_helps(struct topology *t, struct trials losses, struct exchange x)
{
    const uint64_t members = design_members(t, x.group);
    uint64_t before[PROCS_MAX + 1] = {0};
    PROC_SET_EACH (id, design_kind(t, PROC_NODE)) {
        before[id.v] = excess(t, losses, id);
    }

    exchange_make(t, x);
    bool helps = excess(t, losses, x.node) < before[x.node.v] &&
                 !weakens(t, losses, x.group, members, design_members(t, x.group));
    PROC_SET_EACH (id, design_kind(t, PROC_NODE)) {
        helps = helps && excess(t, losses, id) <= before[id.v];
    }
    exchange_make(t, x);
    return helps;
}

/* The cheapest exchange that helps; its `other` is id 0 if there is none. */
static struct exchange exchange_find(struct topology *t, struct trials losses, struct proc_id node)
{
    struct exchange best = {0};
    uint32_t least = UINT32_MAX;
    for (uint32_t group = 0; group < t->groups_n; group++) {
        if (!proc_set_has(design_members(t, group), node)) {
            continue;
        }

        /* Replacing the first member moves phones at once; replacing a backup moves none. */
        const uint32_t moves = proc_id_eq(design_home(t, group), node) ? COST_FAR : 0;
        PROC_SET_EACH (other, design_kind(t, PROC_NODE) & ~proc_set_of(node)) {
            const struct exchange x = {group, node, other};
            const uint32_t cost = moves + cost_of(t, other);
            if (topology_proc_of(t, other)->callmanager && cost < least &&
                exchange_helps(t, losses, x)) {
                best = x;
                least = cost;
            }
        }
    }
    return best;
}

static void exchange_describe(struct redesign *r, struct exchange x)
{
    const struct topology *t = r->site;
    const char *group = t->groups[x.group].name;
    const char *node = topology_name(t, x.node);
    const char *other = topology_name(t, x.other);
    if (proc_set_has(design_members(t, x.group), x.other)) {
        DESCRIBE(r, "In group '%s', swap %s and %s.", group, node, other);
    } else {
        DESCRIBE(r, "In group '%s', replace %s with %s.", group, node, other);
    }
    group_set_add(&r->groups, x.group);
}

void redesign_relieve(struct redesign *r, struct proc_id node)
{
    struct topology *draft = memory_new(1, sizeof *draft);
    *draft = *r->site;
    struct redesign change = {.site = draft};

    struct census *census = memory_new(1, sizeof *census);
    census->fleets = design_kind(draft, PROC_FLEET);
    for (uint32_t i = 0; i < draft->phones_n; i++) {
        census->phones[draft->phones[i].group][draft->phones[i].fleet.v]++;
    }
    const struct loss_list all = loss_list(draft, false);
    const struct trials losses = {all.at, all.n, census};

    for (int n = 0; n < EXCHANGES_MAX && excess(draft, losses, node) > 0; n++) {
        const struct exchange x = exchange_find(draft, losses, node);
        if (!proc_id_some(x.other)) {
            break;
        }
        exchange_describe(&change, x);
        exchange_make(draft, x);
    }

    if (excess(draft, losses, node) == 0) {
        *r->site = *draft;
        change.site = r->site;
        *r = change;
    }
    free(all.at);
    free(census);
    free(draft);
}

void redesign_login(struct redesign *r)
{
    r->site->policies.login = LOGIN_AUTO;
    r->login = true;
    DESCRIBE(r, "Let desktops log in again by themselves.");
}

void redesign_capacity(struct redesign *r, struct proc_id node, uint32_t phones)
{
    touch(r, node)->capacity = phones;
    DESCRIBE(r, "Give %s a larger server.", topology_name(r->site, node));
}

static void write_gateways(FILE *f, const struct redesign *r)
{
    if (r->gateway != NULL || r->enlarged_n > 0) {
        fputs("gateways:\n", f);
    }
    if (r->gateway != NULL) {
        topology_text_gateway(f, r->site, r->gateway);
    }
    for (uint32_t i = 0; i < r->enlarged_n; i++) {
        topology_text_gateway(f, r->site, &r->site->gateways[r->enlarged[i]]);
    }
}

static void write_links(FILE *f, const struct redesign *r)
{
    if (r->links_n > 0) {
        fputs("links:\n", f);
    }
    for (uint32_t i = 0; i < r->links_n; i++) {
        topology_text_link(f, r->site, &r->site->links[r->first_link + i]);
    }
}

char *redesign_lines(const struct redesign *r)
{
    static const char *const lists[] = {[PROC_NODE] = "nodes:\n",
                                        [PROC_PG] = "peripheral_gateways:\n",
                                        [PROC_ICM] = "controllers:\n",
                                        [PROC_FLEET] = "fleets:\n"};
    const struct topology *t = r->site;
    char *text = NULL;
    size_t length = 0;
    FILE *f = memory_text(&text, &length);

    for (enum proc_kind kind = PROC_NODE; kind <= PROC_FLEET; kind++) {
        const uint64_t set = r->procs & design_kind(t, kind);
        if (set != 0) {
            fputs(lists[kind], f);
        }
        PROC_SET_EACH (id, set) {
            topology_text_proc(f, t, topology_proc_of(t, id));
        }
    }

    if (group_set_count(&r->groups) > 0) {
        fputs("groups:\n", f);
    }
    for (uint32_t g = 0; g < t->groups_n; g++) {
        if (group_set_has(&r->groups, g)) {
            topology_text_group(f, t, &t->groups[g]);
        }
    }

    write_gateways(f, r);
    write_links(f, r);
    if (r->login) {
        fputs("policies:\n  login: auto\n", f);
    }

    memory_text_end(f);
    return text;
}
