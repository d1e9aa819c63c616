#include "cluster/control/impact/wiring.h"

#include "cluster/control/impact/phrase.h"
#include "cluster/control/terminal/wrap.h"
#include "cluster/record/page.h"

#define COLUMNS 4 /* the groups, and then by enum proc_kind */
#define HEAD    26
#define BOX     34
#define PITCH   48
#define GAP     34
#define MARGIN  10

struct box {
    int column, nth;
    const char *name; /* NULL: it is not drawn */
    struct phrase note;
    int x, y, width; /* y is its middle */
};

struct layout {
    struct box boxes[PROCS_MAX + 1 + GROUPS_MAX]; /* by proc.v, then the groups */
    int rows[COLUMNS], widths[COLUMNS], x[COLUMNS];
    int width, height;
};

static int most(int a, int b)
{
    return a > b ? a : b;
}

static void add(struct layout *l, size_t place, int column, const char *name, struct phrase note)
{
    l->boxes[place] =
        (struct box){.column = column, .nth = l->rows[column]++, .name = name, .note = note};
    l->widths[column] = most(most(l->widths[column], 66),
                             16 + most(9 * wrap_width(name), 6 * wrap_width(note.text)));
}

static void add_server(struct layout *l, const struct topology *t, struct proc_id id)
{
    const struct topology_proc *p = topology_proc_of(t, id);
    const char *role = p->kind != PROC_NODE ? (p->side == SIDE_A ? "side A" : "side B")
                       : p->publisher       ? "publisher"
                                            : "subscriber";
    if (l->boxes[id.v].name == NULL) {
        add(l, id.v, (int)p->kind, p->name, phrase_of("%s", p->place[0] != '\0' ? p->place : role));
    }
}

static void lay_out(const struct topology *t, struct layout *l)
{
    int rows = 0;
    *l = (struct layout){.width = MARGIN};
    for (uint32_t g = 0; g < t->groups_n; g++) {
        add(l, PROCS_MAX + 1 + g, 0, t->groups[g].name, phrase_count(design_phones(t, g), "phone"));
    }
    DESIGN_EACH (id, design_servers(t)) {
        DESIGN_EACH (beside, design_sides(t, id)) {
            add_server(l, t, beside);
        }
    }
    for (int c = 0; c < COLUMNS; c++) {
        l->x[c] = l->width;
        l->width += l->rows[c] > 0 ? l->widths[c] + GAP : 0;
        rows = most(rows, l->rows[c]);
    }
    l->width += MARGIN - GAP;
    l->height = HEAD + rows * PITCH;
    for (struct box *b = l->boxes; b < l->boxes + sizeof l->boxes / sizeof *b; b++) {
        b->x = l->x[b->column];
        b->y = HEAD + (rows - l->rows[b->column] + 2 * b->nth + 1) * PITCH / 2;
        b->width = l->widths[b->column];
    }
}

static void draw_wire(FILE *f, const struct box *from, const struct box *to, const char *class)
{
    const int x = from->x + from->width;
    if (from->name != NULL && to->name != NULL) {
        fprintf(f, "<path class='wire %s' d='M%d %dC%d %d %d %d %d %d'/>", class, x, from->y,
                x + GAP / 2, from->y, to->x - GAP / 2, to->y, to->x, to->y);
    }
}

static void draw_wires(FILE *f, const struct topology *t, const struct layout *l)
{
    for (uint32_t g = 0; g < t->groups_n; g++) {
        DESIGN_EACH (id, design_members(t, g)) {
            draw_wire(f, &l->boxes[PROCS_MAX + 1 + g], &l->boxes[id.v],
                      proc_id_eq(id, design_home(t, g)) ? "home" : "backup");
        }
    }
    DESIGN_EACH (id, design_kind(t, PROC_PG)) {
        draw_wire(f, &l->boxes[topology_proc_of(t, id)->ctimanager_node.v], &l->boxes[id.v],
                  "home");
        DESIGN_EACH (controller, design_kind(t, PROC_ICM)) {
            draw_wire(f, &l->boxes[id.v], &l->boxes[controller.v], "");
        }
    }
    DESIGN_EACH (id, design_kind(t, PROC_PG) | design_kind(t, PROC_ICM)) {
        const struct box *b = &l->boxes[id.v];
        if (proc_id_some(design_next(design_sides(t, id), id))) {
            fprintf(f, "<path class=wire d='M%d %dv%dm4 0v-%d'/>", b->x + b->width / 2 - 2, b->y,
                    PITCH, PITCH);
        }
    }
}

static void draw_frame(FILE *f, const struct box *b, const char *class)
{
    fprintf(f, "<rect class=%s x=%d y=%d width=%d height=%d rx='%d'/>", class, b->x, b->y - BOX / 2,
            b->width, BOX, b->column == 0 ? BOX / 2 : 6);
}

static void draw_text(FILE *f, int x, int y, const char *class, const char *text)
{
    fprintf(f, "<text class=%s x=%d y=%d>", class, x, y);
    page_text(f, text);
    fputs("</text>", f);
}

static void draw_badge(FILE *f, int x, int y, const char *word)
{
    const int width = 10 + 6 * wrap_width(word);
    fprintf(f, "<rect class=badge x=%d y=%d width=%d height=13 rx='6'/>", x - width / 2, y - 7,
            width);
    draw_text(f, x, y + 3, "badged", word);
}

static void mark(FILE *f, const struct box *b, const char *word)
{
    draw_frame(f, b, "lost");
    draw_badge(f, b->x + b->width / 2, b->y - BOX / 2 - 3, word);
}

static void begin(FILE *f, const struct layout *l, const char *label)
{
    fprintf(f, "<svg class=wiring style='--w:%dpx' viewBox='0 0 %d %d' role=img aria-label='",
            l->width, l->width, l->height);
    page_text(f, label);
    fputs("'>", f);
}

void wiring_draw(FILE *f, const struct topology *t, uint64_t weak)
{
    static const char *const heads[COLUMNS] = {"Phones", "Unified CM", "PG", "Controller"};
    struct layout l;
    lay_out(t, &l);
    begin(f, &l, "Who is wired to whom");
    fputs("<g id=wiring>", f);
    draw_wires(f, t, &l);
    for (const struct box *b = l.boxes; b < l.boxes + sizeof l.boxes / sizeof *b; b++) {
        if (b->name != NULL) {
            draw_frame(f, b, "box");
            draw_text(f, b->x + b->width / 2, b->y - 1, "name", b->name);
            draw_text(f, b->x + b->width / 2, b->y + 11, "aside", b->note.text);
        }
        if (b->name != NULL && b->nth == 0) {
            draw_text(f, b->x + b->width / 2, 14, "aside", heads[b->column]);
        }
    }
    fputs("</g>", f);
    DESIGN_EACH (id, weak) {
        mark(f, &l.boxes[id.v], "critical");
    }
    fputs("</svg>", f);
}

void wiring_draw_loss(FILE *f, const struct topology *t, const struct loss *loss)
{
    struct layout l;
    lay_out(t, &l);
    begin(f, &l, phrase_of("The site without %s", loss->title).text);
    fputs("<use href='#wiring'/>", f);
    if (loss->kind == LOSS_PRIVATE) {
        const struct box *b = &l.boxes[design_first(loss->procs).v];
        draw_badge(f, b->x + b->width / 2, b->y + PITCH / 2, "cut");
    }
    DESIGN_EACH (id, loss_takes(loss, loss->service) & design_servers(t)) {
        mark(f, &l.boxes[id.v],
             loss_is_cut(loss)                      ? "cut off"
             : loss->service == SERVICE_NONE        ? "lost"
             : loss->service == SERVICE_CALLMANAGER ? "CM lost"
                                                    : "CTI lost");
    }
    fputs("</svg>", f);
}
