#include "cluster/page/wiring.h"

#include "node/base/minmax.h"
#include "node/base/plural.h"

#include <stdio.h>
#include <string.h>

#define COLUMNS 4 /* the phone groups, then one for each enum proc_kind up to PROC_ICM */
#define HEAD    26
#define MARGIN  10

struct column {
    int rows, width, x;
};

static void add(struct column *columns, struct wiring_box *b)
{
    static const char *const heads[COLUMNS] = {"Phones", "Unified CM", "PG", "Controller"};
    struct column *c = &columns[b->column];
    b->nth = c->rows++;
    b->head = b->nth == 0 ? heads[b->column] : NULL;

    const int text_width = max(9 * (int)strlen(b->name), 6 * (int)strlen(b->note));
    c->width = max(c->width, 16 + text_width);
}

static void add_group(struct wiring *w, struct column *columns, const struct topology *t,
                      uint32_t g)
{
    struct wiring_box *b = &w->boxes[PROCS_MAX + 1 + g];
    b->name = t->groups[g].name;
    snprintf(b->note, sizeof b->note, "%u %s", design_phones(t, g),
             plural_of(design_phones(t, g), "phone", "phones"));

    for (uint32_t i = 0; i < t->phones_n; i++) {
        if (t->phones[i].group == g) {
            b->procs |= proc_set_of(t->phones[i].fleet);
        }
    }
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        if (t->gateways[i].group == g) {
            b->procs |= proc_set_of(t->gateways[i].fleet);
        }
    }

    add(columns, b);
}

static void add_server(struct wiring *w, struct column *columns, const struct topology *t,
                       struct proc_id id)
{
    const struct topology_proc *p = topology_proc_of(t, id);
    const char *role = p->side == SIDE_A ? "side A" : "side B";
    if (p->kind == PROC_NODE) {
        role = p->publisher ? "publisher" : "subscriber";
    }

    struct wiring_box *b = &w->boxes[id.v];
    if (b->name == NULL) {
        *b = (struct wiring_box){.name = p->name, .column = (int)p->kind, .procs = proc_set_of(id)};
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
    w->width += MARGIN - w->size.across;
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
        one->kind = "far";
        snprintf(one->path, sizeof one->path, "M%d %dC%d %d %d %d %d %d", a->x, a->y, a->x - bend,
                 a->y, b->x - bend, b->y, b->x, b->y);
    }
}

static void wire_two(struct wiring *w, const struct topology *t, struct proc_id from,
                     struct proc_id to)
{
    const struct topology_proc *a = topology_proc_of(t, from);
    const struct topology_proc *b = topology_proc_of(t, to);
    if (a->kind == b->kind && a->pair == b->pair && from.v < to.v) {
        wire(w, from.v, to.v, a->kind == PROC_NODE ? "mesh" : "private");
    } else if (proc_id_eq(b->ctimanager_node, from)) {
        wire(w, from.v, to.v, "cti");
    } else if (a->kind == PROC_PG && b->kind == PROC_ICM) {
        wire(w, from.v, to.v, "controller");
    }
}

void wiring_lay_out(const struct topology *t, uint64_t servers, struct wiring_size size,
                    struct wiring *w)
{
    struct column columns[COLUMNS] = {0};
    *w = (struct wiring){.size = size};

    for (uint32_t g = 0; g < t->groups_n; g++) {
        add_group(w, columns, t, g);
    }
    PROC_SET_EACH (id, servers) {
        /* Both sides of a PG are added together, so that their boxes are adjacent. */
        const bool is_pg = topology_proc_of(t, id)->kind == PROC_PG;
        const uint64_t together = is_pg ? design_sides(t, id) : proc_set_of(id);
        PROC_SET_EACH (member, together) {
            add_server(w, columns, t, member);
        }
    }
    place(w, columns);

    for (uint32_t g = 0; g < t->groups_n; g++) {
        for (uint32_t i = 0; i < t->groups[g].members_n; i++) {
            const struct proc_id node = t->groups[g].members[i];
            wire(w, PROCS_MAX + 1 + g, node.v,
                 proc_id_eq(node, design_home(t, g)) ? "home" : "backup");
        }
    }
    PROC_SET_EACH (from, servers) {
        PROC_SET_EACH (to, servers) {
            wire_two(w, t, from, to);
        }
    }
}
