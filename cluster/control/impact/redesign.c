#include "cluster/control/impact/redesign.h"

#include "cluster/control/impact/loss.h"
#include "cluster/control/scenario/topology_text.h"
#include "cluster/control/terminal/memory.h"
#include "cluster/control/terminal/text.h"
#include "node/base/members.h"
#include "node/base/name.h"

#define LIST_MAX      16 /* PG sides, or fleets, in a file */
#define EXCHANGES_MAX 3  /* for one node: more would be a new design, not advice */
#define SAY(r, ...)                                                               \
    (text_add((r)->text, sizeof(r)->text, "%s", (r)->text[0] != '\0' ? " " : ""), \
     text_add((r)->text, sizeof(r)->text, __VA_ARGS__))

/* What speaks against a node, the weightiest first; below these, the phones that it may have to
 * carry. */
#define COST_TOGETHER  (16 * DEVICES_MAX)
#define COST_CHANGE    (4 * DEVICES_MAX)
#define COST_TOO_SMALL (3 * DEVICES_MAX)
#define COST_PUBLISHER (2 * DEVICES_MAX)
#define COST_FAR       DEVICES_MAX

static struct topology_proc *touch(struct redesign *r, struct proc_id id)
{
    r->procs |= proc_set_of(id);
    return &r->site->procs[id.v - 1];
}

/* Another place than that of `from`: one that has servers, else a new one. */
static void place_apart(const struct topology *t, struct proc_id from, char ret[NAME_LEN])
{
    const char *own = topology_proc_of(t, from)->place;
    const char *other = own[0] == '\0'                            ? ""
                        : name_is_same_host(own, "a second site") ? "a third site"
                                                                  : "a second site";
    PROC_SET_EACH (id, own[0] != '\0' ? design_servers(t) & ~design_place(t, from) : 0) {
        if (topology_proc_of(t, id)->place[0] != '\0') {
            other = topology_proc_of(t, id)->place;
            break;
        }
    }
    memmove(ret, other, strlen(other) + 1);
}

/* A twin of a process, with a name and a host of its own, in another place. None: its list is full.
 */
static struct proc_id add_twin(struct redesign *r, struct proc_id of, const char *name)
{
    struct topology *t = r->site;
    struct topology_proc twin = *topology_proc_of(t, of);
    uint32_t of_kind = 0;
    snprintf(twin.name, sizeof twin.name, "%s", name);
    for (uint32_t i = 0, tries = 1; i < t->procs_n;) {
        const bool named = name_is_same_host(t->procs[i].name, twin.name);
        const bool hosted = t->procs[i].host == twin.host;
        if (named) {
            snprintf(twin.name, sizeof twin.name, "%.20s-%u", name, ++tries);
        }
        twin.host = hosted ? twin.host % 254 + 1 : twin.host;
        i = named || hosted ? 0 : i + 1;
    }
    for (uint32_t i = 0; i < t->procs_n; i++) {
        of_kind += t->procs[i].kind == twin.kind;
    }
    if (of_kind == (twin.kind == PROC_NODE ? NODES_MAX : LIST_MAX)) {
        return (struct proc_id){0};
    }
    twin.publisher = false;
    place_apart(t, of, twin.place);
    const struct proc_id id = {(uint16_t)++t->procs_n};
    *touch(r, id) = twin;
    if (twin.kind != PROC_FLEET) {
        SAY(r, "Add %s, %s%s%s.", twin.kind == PROC_NODE ? "a subscriber" : "a second side",
            twin.name, twin.place[0] != '\0' ? ", in " : "", twin.place);
    }
    return id;
}

/* The nodes with a CallManager; a second one is added if `node` is alone. */
static uint64_t two_callmanagers(struct redesign *r, struct proc_id node)
{
    uint64_t set = 0;
    PROC_SET_EACH (id, design_kind(r->site, PROC_NODE)) {
        set |= topology_proc_of(r->site, id)->callmanager ? proc_set_of(id) : 0;
    }
    return members_count(set) > 1 ? set : set | proc_set_of(add_twin(r, node, "backup-sub"));
}

static uint32_t cost_of(const struct topology *t, struct proc_id node)
{
    uint32_t cost = topology_proc_of(t, node)->publisher ? COST_PUBLISHER : 0;
    for (uint32_t g = 0; g < t->groups_n; g++) {
        cost += proc_set_has(design_members(t, g), node) ? design_phones(t, g) : 0;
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
    SAY(r, "Move %s to %s.", p->name, p->place);
}

void redesign_backup(struct redesign *r, uint32_t group)
{
    struct topology *t = r->site;
    struct topology_group *g = &t->groups[group];
    const struct proc_id home = design_home(t, group);
    const uint64_t others = two_callmanagers(r, home) & ~proc_set_of(home),
                   members = design_members(t, group);
    struct proc_id best = {0};
    uint32_t least = UINT32_MAX;
    PROC_SET_EACH (id, others) {
        const uint32_t cost = cost_of(t, id) + (is_too_small(t, id, group) ? COST_TOO_SMALL : 0) +
                              (proc_set_has(design_place(t, home), id) ? COST_TOGETHER : 0) +
                              (proc_set_has(members, id) ? 0 : COST_CHANGE);
        best = cost < least ? id : best;
        least = cost < least ? cost : least;
    }
    if (proc_id_some(best) && !proc_set_has(members, best)) {
        g->members_n += g->members_n < GROUP_MEMBERS_MAX;
        g->members[0] = proc_id_eq(g->members[g->members_n - 1], home) ? home : g->members[0];
        g->members[g->members_n - 1] = best;
        r->groups |= 1u << group;
        SAY(r, "Make %s a backup in group '%s'.", topology_name(t, best), g->name);
    }
    if (proc_set_has(design_place(t, home), best)) {
        redesign_move(r, best);
    }
}

static uint32_t cost_of_wire(const struct topology *t, struct proc_id side, struct proc_id node)
{
    const struct topology_proc *p = topology_proc_of(t, side);
    return proc_id_eq(p->ctimanager_node, node)
               ? 0
               : COST_CHANGE + cost_of(t, node) + (p->side == SIDE_A) +
                     (proc_set_has(design_place(t, side), node) ? 0 : COST_FAR);
}

static void wire(struct redesign *r, struct proc_id side, struct proc_id node)
{
    if (!topology_proc_of(r->site, node)->ctimanager) {
        touch(r, node)->ctimanager = true;
        SAY(r, "Run a CTI Manager on %s.", topology_name(r->site, node));
    }
    if (!proc_id_eq(topology_proc_of(r->site, side)->ctimanager_node, node)) {
        touch(r, side)->ctimanager_node = node;
        SAY(r, "Wire %s to %s.", topology_name(r->site, side), topology_name(r->site, node));
    }
}

void redesign_wiring(struct redesign *r, uint64_t sides)
{
    const struct topology *t = r->site;
    const struct proc_id a = proc_set_first(sides), b = proc_set_next(sides, a);
    const uint64_t nodes = two_callmanagers(r, design_home(t, 0));
    struct proc_id best[2] = {{0}, {0}};
    uint32_t least = UINT32_MAX;
    PROC_SET_EACH (of_a, nodes) {
        PROC_SET_EACH (of_b, nodes & ~proc_set_of(of_a)) {
            const bool together = proc_id_some(design_together(
                t, proc_set_of(a) | proc_set_of(of_a), proc_set_of(b) | proc_set_of(of_b)));
            const uint32_t cost = cost_of_wire(t, a, of_a) + cost_of_wire(t, b, of_b) +
                                  (together ? COST_TOGETHER : 0);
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

/* A fleet in another place than that of `from`, a new one if need be. None: the list is full. */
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
        SAY(r, "Move the gateway %s and its trunks to %s.", g->name, place);
    } else {
        t->gateways[t->gateways_n++] = *g;
        g++;
        snprintf(g->name, sizeof g->name, "%.20s-2", t->gateways[0].name);
        SAY(r, "Add a gateway, %s, with trunks in %s.", g->name, place);
    }
    g->fleet = fleet;
    r->gateway = g;
}

/* -- Loads, as far as the file tells them. -- */

/* The first member of a group that the loss leaves; none: it takes all. */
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

/* The phones above the node's capacity, summed over the single losses. */
static uint64_t excess(const struct topology *t, struct loss_list losses, struct proc_id node)
{
    const uint32_t capacity = topology_proc_of(t, node)->capacity;
    uint64_t sum = 0;
    for (const struct loss *l = losses.at; l < losses.at + losses.n && capacity > 0; l++) {
        uint32_t load = 0;
        for (const struct topology_phones *p = t->phones; p < t->phones + t->phones_n; p++) {
            if (!proc_set_has(l->procs, p->fleet) && proc_id_eq(survivor(t, p->group, l), node)) {
                load += p->count;
            }
        }
        if (l->kind != LOSS_PAIR && load > capacity) {
            sum += load - capacity;
        }
    }
    return sum;
}

/* Whether a single loss leaves a group no member with `after`, but one with `before`. Devices
 * behind a cut link need a member on their own side. */
static bool weakens(const struct topology *t, struct loss_list losses, uint32_t group,
                    uint64_t before, uint64_t after)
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

/* `other` takes the place of `node` in a group. If it was a member, they change places. */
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

/* Whether it lowers the excess of its node, and harms nothing else. `t` is left as it was. */
static bool exchange_helps(struct topology *t, struct loss_list losses, struct exchange x)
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

/* The cheapest one that helps; its `other` is none if none does. */
static struct exchange exchange_find(struct topology *t, struct loss_list losses,
                                     struct proc_id node)
{
    struct exchange best = {0};
    uint32_t least = UINT32_MAX;
    for (uint32_t group = 0; group < t->groups_n; group++) {
        if (!proc_set_has(design_members(t, group), node)) {
            continue;
        }

        /* A new first member moves phones at once; a new backup moves none. */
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

static void exchange_say(struct redesign *r, struct exchange x)
{
    const struct topology *t = r->site;
    const char *group = t->groups[x.group].name;
    const char *node = topology_name(t, x.node), *other = topology_name(t, x.other);
    if (proc_set_has(design_members(t, x.group), x.other)) {
        SAY(r, "In group '%s', swap %s and %s.", group, node, other);
    } else {
        SAY(r, "In group '%s', replace %s with %s.", group, node, other);
    }
    r->groups |= 1u << x.group;
}

void redesign_relieve(struct redesign *r, struct proc_id node)
{
    struct topology *draft = memory_new(1, sizeof *draft);
    *draft = *r->site;
    struct redesign change = {.site = draft};
    const struct loss_list losses = loss_list(draft, false);

    for (int n = 0; n < EXCHANGES_MAX && excess(draft, losses, node) > 0; n++) {
        const struct exchange x = exchange_find(draft, losses, node);
        if (!proc_id_some(x.other)) {
            break;
        }
        exchange_say(&change, x);
        exchange_make(draft, x);
    }

    if (excess(draft, losses, node) == 0) {
        *r->site = *draft;
        change.site = r->site;
        *r = change;
    }
    free(losses.at);
    free(draft);
}

void redesign_login(struct redesign *r)
{
    r->site->policies.login = LOGIN_AUTO;
    r->login = true;
    SAY(r, "Let desktops log in again by themselves.");
}

void redesign_capacity(struct redesign *r, struct proc_id node, uint32_t phones)
{
    touch(r, node)->capacity = phones;
    SAY(r, "Give %s a larger server.", topology_name(r->site, node));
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
        fputs(set != 0 ? lists[kind] : "", f);
        PROC_SET_EACH (id, set) {
            topology_text_proc(f, t, topology_proc_of(t, id));
        }
    }
    fputs(r->groups != 0 ? "groups:\n" : "", f);
    for (uint32_t g = 0; g < t->groups_n; g++) {
        if ((r->groups >> g & 1) != 0) {
            topology_text_group(f, t, &t->groups[g]);
        }
    }
    if (r->gateway != NULL) {
        const struct topology_gateway *g = r->gateway;
        fprintf(f, "gateways:\n  - {name: %s, channels: %u, group: %s, fleet: %s}\n", g->name,
                g->channels, topology_text_quote(t->groups[g->group].name).text,
                topology_name(t, g->fleet));
    }
    fputs(r->login ? "policies:\n  login: auto\n" : "", f);
    memory_end(f);
    return text;
}
