#include "cluster/web/page/wiring.h"

#include "node/base/members.h"
#include "node/base/minmax.h"
#include "node/base/plural.h"

#include <stdio.h>
#include <string.h>

/* The phone groups, one for each enum proc_kind up to PROC_ICM, and one for the other servers. */
#define COLUMNS 5
#define HEAD    26
#define MARGIN  10

struct column {
    int rows, width, x;
};

static void add(struct column *columns, struct wiring_box *b)
{
    static const char *const heads[COLUMNS] = {"Phones", "Unified CM", "PG", "Controller",
                                               "Desktops"};
    struct column *c = &columns[b->column];
    b->nth = c->rows++;
    b->head = b->nth == 0 ? heads[b->column] : NULL;

    const int text_width = max(9 * (int)strlen(b->name), 6 * (int)strlen(b->note));
    c->width = max(c->width, 16 + text_width);
}

/* The box of a group. */
static uint32_t box_of(const struct topology *t, uint32_t group)
{
    static_assert(WIRING_GROUPS_MAX <= NODES_MAX, "either kind of box has room");
    if (t->groups_n <= WIRING_GROUPS_MAX) {
        return PROCS_MAX + 1 + group;
    }

    /* A remedy of `impact` adds its nodes after all other processes, so count them. */
    const uint64_t earlier = design_kind(t, PROC_NODE) & (proc_set_of(design_home(t, group)) - 1);
    return PROCS_MAX + 1 + members_count(earlier);
}

struct devices {
    uint32_t phones, gateways, numbers;
};

static struct devices devices_of(const struct topology *t, uint32_t group)
{
    struct devices n = {.phones = design_phones(t, group)};
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        n.gateways += t->gateways[i].group == group;
    }
    for (uint32_t i = 0; i < t->dialled_n; i++) {
        n.numbers += t->dialled[i].group == group;
    }
    return n;
}

/* A note has room for one kind of device. */
static void note_devices(struct wiring_box *b, struct devices all)
{
    uint32_t n = all.phones;
    const char *noun = "phone";
    if (n == 0 && all.gateways > 0) {
        n = all.gateways;
        noun = "gateway";
    } else if (n == 0 && all.numbers > 0) {
        n = all.numbers;
        noun = "number";
    }
    snprintf(b->note, sizeof b->note, "%u %s%s", n, noun, plural_of(n, "", "s"));
}

static void add_groups(struct wiring *w, struct column *columns, const struct topology *t,
                       enum wiring_groups groups)
{
    struct devices devices[WIRING_BOXES_MAX] = {0};
    for (uint32_t g = 0; g < t->groups_n; g++) {
        const struct devices n = devices_of(t, g);
        if (groups == WIRING_USED_GROUPS && n.phones + n.gateways + n.numbers == 0) {
            continue;
        }

        struct wiring_box *b = &w->boxes[box_of(t, g)];
        group_set_add(&b->groups, g);
        snprintf(b->several, sizeof b->several, "%u groups", group_set_count(&b->groups));
        b->name = b->name == NULL ? t->groups[g].name : b->several;

        struct devices *sum = &devices[box_of(t, g)];
        sum->phones += n.phones;
        sum->gateways += n.gateways;
        sum->numbers += n.numbers;
    }

    uint64_t fleets[GROUPS_MAX] = {0};
    for (uint32_t i = 0; i < t->phones_n; i++) {
        fleets[t->phones[i].group] |= proc_set_of(t->phones[i].fleet);
    }
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        fleets[t->gateways[i].group] |= proc_set_of(t->gateways[i].fleet);
    }
    for (uint32_t g = 0; g < t->groups_n; g++) {
        w->boxes[box_of(t, g)].procs |= fleets[g];
    }

    for (uint32_t i = PROCS_MAX + 1; i < WIRING_BOXES_MAX; i++) {
        struct wiring_box *b = &w->boxes[i];
        if (b->name != NULL) {
            note_devices(b, devices[i]);
            add(columns, b);
        }
    }
}

static void add_server(struct wiring *w, struct column *columns, const struct topology *t,
                       struct proc_id id)
{
    const struct topology_proc *p = topology_proc_of(t, id);
    const char *role = p->side == SIDE_A ? "side A" : "side B";
    if (p->kind == PROC_NODE) {
        role = p->publisher ? "publisher" : "subscriber";
    } else if (p->kind > PROC_ICM) {
        role = p->kind == PROC_DESKTOP ? "Finesse" : "AW";
    }
    const int column = min((int)p->kind, COLUMNS - 1);

    struct wiring_box *b = &w->boxes[id.v];
    if (b->name == NULL) {
        *b = (struct wiring_box){.name = p->name, .column = column, .procs = proc_set_of(id)};
        snprintf(b->note, sizeof b->note, "%s", p->place[0] != '\0' ? p->place : role);
        add(columns, b);
    }
}

static void place(struct wiring *w, struct column *columns)
{
    const int pitch = w->size.height + w->size.down;
    int rows = 0;
    w->width = MARGIN;
    for (struct column *c = columns; c < columns + COLUMNS; c++) {
        c->x = w->width;
        c->width = max(c->width, w->size.width);
        if (c->rows > 0) {
            w->width += c->width + w->size.across;
        }
        rows = max(rows, c->rows);
    }

    /* If the nodes are the last column, the gap after it stays for their arcs. */
    const struct column *nodes = &columns[PROC_NODE];
    const bool has_arcs = nodes->rows > 2 && nodes->x + nodes->width + w->size.across == w->width;
    w->width += has_arcs ? MARGIN : MARGIN - w->size.across;
    w->height = HEAD + rows * pitch;

    for (struct wiring_box *b = w->boxes; b < w->boxes + WIRING_BOXES_MAX; b++) {
        b->x = columns[b->column].x;
        b->y = HEAD + (rows - columns[b->column].rows + 2 * b->nth + 1) * pitch / 2;
        b->width = columns[b->column].width;
    }
}

static void wire(struct wiring *w, uint32_t from, uint32_t to, const char *kind)
{
    const struct wiring_box *a = &w->boxes[from];
    const struct wiring_box *b = &w->boxes[to];
    if (a->name == NULL || b->name == NULL) {
        return;
    }

    struct wiring_wire *one = &w->wires[w->wires_n++];
    const int bend = w->size.across / 2;
    const int half = w->size.height / 2;
    const int right = a->x + a->width;
    *one = (struct wiring_wire){.from = a, .to = b, .kind = kind};

    if (a->column != b->column) {
        snprintf(one->path, sizeof one->path, "M%d %dC%d %d %d %d %d %d", right, a->y, right + bend,
                 a->y, b->x - bend, b->y, b->x, b->y);
    } else if (b->nth == a->nth + 1) {
        snprintf(one->path, sizeof one->path, "M%d %dV%d", a->x + a->width / 2, a->y + half,
                 b->y - half);
    } else {
        /* A longer arc bulges more. The arcs keep clear of the phones' wires if they have the right
         * side to themselves, and else they end beside those wires. */
        const int rows = b->nth - a->nth;
        const int depth = w->size.across * (rows - 1) / rows;
        const bool is_last = right + w->size.across + MARGIN == w->width;
        const int edge = is_last ? right : a->x;
        const int bulge = is_last ? edge + depth : edge - depth;
        const int top = a->y + half / 2;
        const int bottom = b->y - half / 2;
        one->kind = "far";
        snprintf(one->path, sizeof one->path, "M%d %dC%d %d %d %d %d %d", edge, top, bulge, top,
                 bulge, bottom, edge, bottom);
    }
}

static void wire_two(struct wiring *w, const struct topology *t, struct proc_id from,
                     struct proc_id to)
{
    const struct topology_proc *a = topology_proc_of(t, from);
    const struct topology_proc *b = topology_proc_of(t, to);
    if (a->kind == b->kind && a->kind <= PROC_ICM && a->pair == b->pair && from.v < to.v) {
        wire(w, from.v, to.v, a->kind == PROC_NODE ? "mesh" : "private");
    } else if (proc_id_eq(b->ctimanager_node, from)) {
        wire(w, from.v, to.v, "cti");
    } else if (a->kind == PROC_PG && b->kind == PROC_ICM) {
        wire(w, from.v, to.v, "controller");
    }
}

static void wire_groups(struct wiring *w, const struct topology *t)
{
    uint64_t wired[WIRING_BOXES_MAX] = {0};
    for (uint32_t g = 0; g < t->groups_n; g++) {
        const uint32_t box = box_of(t, g);
        if (!group_set_has(&w->boxes[box].groups, g)) {
            continue;
        }

        for (uint32_t i = 0; i < t->groups[g].members_n; i++) {
            const struct proc_id node = t->groups[g].members[i];
            if (!proc_set_has(wired[box], node)) {
                wire(w, box, node.v, proc_id_eq(node, design_home(t, g)) ? "home" : "backup");
            }
            wired[box] |= proc_set_of(node);
        }
    }
}

void wiring_lay_out(const struct topology *t, uint64_t servers, enum wiring_groups groups,
                    struct wiring_size size, struct wiring *w)
{
    struct column columns[COLUMNS] = {0};
    *w = (struct wiring){.size = size};

    add_groups(w, columns, t, groups);
    PROC_SET_EACH (id, servers) {
        /* Both sides of a PG are added together, so that their boxes are adjacent. */
        const bool is_pg = topology_proc_of(t, id)->kind == PROC_PG;
        const uint64_t together = is_pg ? design_sides(t, id) : proc_set_of(id);
        PROC_SET_EACH (member, together) {
            add_server(w, columns, t, member);
        }
    }
    place(w, columns);

    wire_groups(w, t);
    PROC_SET_EACH (from, servers) {
        PROC_SET_EACH (to, servers) {
            wire_two(w, t, from, to);
        }
    }
}
