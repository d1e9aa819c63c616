#include "cluster/control/impact/redesign.h"

#include "cluster/control/scenario/topology_text.h"
#include "cluster/control/terminal/memory.h"
#include "cluster/control/terminal/text.h"
#include "node/base/members.h"
#include "node/base/name.h"

#define PG_SIDES_MAX 16
#define SAY(r, ...)                                                               \
    (text_add((r)->text, sizeof(r)->text, "%s", (r)->text[0] != '\0' ? " " : ""), \
     text_add((r)->text, sizeof(r)->text, __VA_ARGS__))

/* What speaks against a node, the weightiest first; below these, the phones that it may have to
 * carry. */
#define COST_TOGETHER  (16 * DEVICES_MAX)
#define COST_CHANGE    (4 * DEVICES_MAX)
#define COST_PUBLISHER (2 * DEVICES_MAX)
#define COST_FAR       DEVICES_MAX

static struct topology_proc *touch(struct redesign *r, struct proc_id id)
{
    r->procs |= design_bit(id);
    return &r->site->procs[id.v - 1];
}

/* Another place than that of `from`: one that has servers, else a new one. */
static void place_apart(const struct topology *t, struct proc_id from, char ret[NAME_LEN])
{
    const char *own = topology_proc_of(t, from)->place;
    const char *other = own[0] == '\0'                            ? ""
                        : name_is_same_host(own, "a second site") ? "a third site"
                                                                  : "a second site";
    DESIGN_EACH (id, own[0] != '\0' ? design_servers(t) & ~design_place(t, from) : 0) {
        if (topology_proc_of(t, id)->place[0] != '\0') {
            other = topology_proc_of(t, id)->place;
            break;
        }
    }
    memmove(ret, other, strlen(other) + 1);
}

/* A twin of a server, with a name and a host of its own, in another place. None: its list is full.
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
    if (of_kind == (twin.kind == PROC_NODE ? NODES_MAX : PG_SIDES_MAX)) {
        return (struct proc_id){0};
    }
    twin.publisher = false;
    place_apart(t, of, twin.place);
    const struct proc_id id = {(uint16_t)++t->procs_n};
    *touch(r, id) = twin;
    SAY(r, "Add %s, %s%s%s.", twin.kind == PROC_NODE ? "a subscriber" : "a second side", twin.name,
        twin.place[0] != '\0' ? ", in " : "", twin.place);
    return id;
}

/* The nodes with a CallManager; a second one is added if `node` is alone. */
static uint64_t two_callmanagers(struct redesign *r, struct proc_id node)
{
    uint64_t set = 0;
    DESIGN_EACH (id, design_kind(r->site, PROC_NODE)) {
        set |= topology_proc_of(r->site, id)->callmanager ? design_bit(id) : 0;
    }
    return members_count(set) > 1 ? set : set | design_bit(add_twin(r, node, "backup-sub"));
}

static uint32_t cost_of(const struct topology *t, struct proc_id node)
{
    uint32_t cost = topology_proc_of(t, node)->publisher ? COST_PUBLISHER : 0;
    for (uint32_t g = 0; g < t->groups_n; g++) {
        cost += design_has(design_members(t, g), node) ? design_phones(t, g) : 0;
    }
    return cost;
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
    const uint64_t others = two_callmanagers(r, home) & ~design_bit(home),
                   members = design_members(t, group);
    struct proc_id best = {0};
    uint32_t least = UINT32_MAX;
    DESIGN_EACH (id, others) {
        const uint32_t cost = cost_of(t, id) +
                              (design_has(design_place(t, home), id) ? COST_TOGETHER : 0) +
                              (design_has(members, id) ? 0 : COST_CHANGE);
        best = cost < least ? id : best;
        least = cost < least ? cost : least;
    }
    if (proc_id_some(best) && !design_has(members, best)) {
        g->members_n += g->members_n < GROUP_MEMBERS_MAX;
        g->members[0] = proc_id_eq(g->members[g->members_n - 1], home) ? home : g->members[0];
        g->members[g->members_n - 1] = best;
        r->groups |= 1u << group;
        SAY(r, "Make %s a backup in group '%s'.", topology_name(t, best), g->name);
    }
    if (design_has(design_place(t, home), best)) {
        redesign_move(r, best);
    }
}

static uint32_t cost_of_wire(const struct topology *t, struct proc_id side, struct proc_id node)
{
    const struct topology_proc *p = topology_proc_of(t, side);
    return proc_id_eq(p->ctimanager_node, node)
               ? 0
               : COST_CHANGE + cost_of(t, node) + (p->side == SIDE_A) +
                     (design_has(design_place(t, side), node) ? 0 : COST_FAR);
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
    const struct proc_id a = design_first(sides), b = design_next(sides, a);
    const uint64_t nodes = two_callmanagers(r, design_home(t, 0));
    struct proc_id best[2] = {{0}, {0}};
    uint32_t least = UINT32_MAX;
    DESIGN_EACH (of_a, nodes) {
        DESIGN_EACH (of_b, nodes & ~design_bit(of_a)) {
            const bool together = proc_id_some(design_together(t, design_bit(a) | design_bit(of_a),
                                                               design_bit(b) | design_bit(of_b)));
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
        redesign_wiring(r, design_bit(side) | design_bit(twin));
    }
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
                                        [PROC_ICM] = "controllers:\n"};
    const struct topology *t = r->site;
    char *text = NULL;
    size_t length = 0;
    FILE *f = memory_text(&text, &length);
    for (enum proc_kind kind = PROC_NODE; kind <= PROC_ICM; kind++) {
        const uint64_t set = r->procs & design_kind(t, kind);
        fputs(set != 0 ? lists[kind] : "", f);
        DESIGN_EACH (id, set) {
            topology_text_proc(f, t, topology_proc_of(t, id));
        }
    }
    fputs(r->groups != 0 ? "groups:\n" : "", f);
    for (uint32_t g = 0; g < t->groups_n; g++) {
        if ((r->groups >> g & 1) != 0) {
            topology_text_group(f, t, &t->groups[g]);
        }
    }
    fputs(r->login ? "policies:\n  login: auto\n" : "", f);
    memory_end(f);
    return text;
}
