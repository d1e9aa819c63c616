#include "cluster/study/impact/wiring_svg.h"

#include "cluster/study/impact/phrase.h"
#include "cluster/study/impact/short_names.h"
#include "cluster/terminal/wrap.h"
#include "cluster/web/page/page.h"
#include "cluster/web/page/wiring.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <string.h>

#define BOX  34
#define DOWN 14

/* On the first sheet, a picture that is higher than this has boxes of one line. */
#define LARGE_HEIGHT 330
#define SLIM_BOX     16
#define SLIM_DOWN    5

static const struct wiring_size full_size = {66, BOX, 34, DOWN};
static const struct wiring_size slim_size = {66, SLIM_BOX, 60, SLIM_DOWN};

struct picture {
    struct topology site; /* with the names and places as they are shown; it owns no table */
    struct wiring layout; /* points into `site` */
};

/* The caller frees the picture. */
static struct picture *lay_out(const struct topology *t, struct wiring_size size)
{
    struct picture *picture = memory_new(1, sizeof *picture);
    picture->site = *t;
    PROC_SET_EACH (id, design_servers(t)) {
        const struct topology_proc *real = topology_proc_of(t, id);
        struct topology_proc *shown = &picture->site.procs[id.v - 1];
        short_names_apply(t, shown->name);

        /* A box names its place, or else its role. */
        if (real->place[0] != '\0' && guess_has(real->guessed, GUESS_PLACE)) {
            const bool fits = strlen(real->place) + 1 < NAME_LEN;
            snprintf(shown->place, NAME_LEN, "%.*s?", NAME_LEN - 2, fits ? real->place : "");
        } else if (real->place[0] == '\0' && real->publisher &&
                   guess_has(real->guessed, GUESS_ROLE)) {
            snprintf(shown->place, NAME_LEN, "publisher?");
        }
    }

    wiring_lay_out(&picture->site, design_servers(t), WIRING_USED_GROUPS, size, &picture->layout);
    return picture;
}

bool wiring_svg_is_large(const struct topology *t)
{
    struct picture *picture = lay_out(t, full_size);
    const bool large = picture->layout.height > LARGE_HEIGHT;
    free(picture);
    return large;
}

static struct wiring_size sheet_size(const struct topology *t)
{
    return wiring_svg_is_large(t) ? slim_size : full_size;
}

int wiring_svg_sheet_height(const struct topology *t, int width)
{
    struct picture *picture = lay_out(t, sheet_size(t));
    const struct wiring *layout = &picture->layout;
    const int height = layout->height * min(width, layout->width) / layout->width;
    free(picture);
    return height;
}

static void draw_frame(FILE *f, const struct wiring_box *b, int height, const char *class)
{
    fprintf(f, "<rect class=%s x=%d y=%d width=%d height=%d rx='%d'/>", class, b->x,
            b->y - height / 2, b->width, height, b->column == 0 ? height / 2 : height / 5);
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

static void mark(FILE *f, const struct wiring_box *b, const char *word)
{
    draw_frame(f, b, BOX, "lost");
    draw_badge(f, b->x + b->width / 2, b->y - BOX / 2 - 3, word);
}

static void begin(FILE *f, const struct wiring *layout, const char *label)
{
    fprintf(f, "<svg class=wiring style='--w:%dpx' viewBox='0 0 %d %d' role=img aria-label='",
            layout->width, layout->width, layout->height);
    page_text(f, label);
    fputs("'>", f);
}

static void draw_box(FILE *f, const struct wiring_box *b, int height, bool guessed)
{
    const int middle = b->x + b->width / 2;
    draw_frame(f, b, height, guessed ? "'box guessed'" : "box");
    if (height == BOX) {
        draw_text(f, middle, b->y - 1, "name", b->name);
        draw_text(f, middle, b->y + 11, "aside", b->note);
    } else {
        draw_text(f, middle, b->y + 4, "name", b->name);
    }

    if (b->head != NULL) {
        draw_text(f, middle, 14, "aside", b->head);
    }
}

static bool is_guessed(const struct topology *t, const struct wiring_wire *wire)
{
    if (strcmp(wire->kind, "cti") == 0) {
        return (wire->to->procs & guess_doubt_servers(t, GUESS_CTIMANAGER)) != 0;
    }
    return ((wire->from->procs | wire->to->procs) & guess_doubt_servers(t, GUESS_SERVER)) != 0;
}

/* The cards reuse the picture with full boxes, by its id. */
static void draw(FILE *f, const struct topology *t, struct wiring_size size, uint64_t weak)
{
    struct picture *picture = lay_out(t, size);
    const struct wiring *layout = &picture->layout;
    const int height = layout->size.height;
    begin(f, layout, "Who is wired to whom");

    fputs(height == BOX ? "<g id=wiring>" : "<g>", f);
    for (uint32_t i = 0; i < layout->wires_n; i++) {
        fprintf(f, "<path class='wire %s%s' d='%s'/>", layout->wires[i].kind,
                is_guessed(t, &layout->wires[i]) ? " guessed" : "", layout->wires[i].path);
    }
    for (const struct wiring_box *b = layout->boxes; b < layout->boxes + WIRING_BOXES_MAX; b++) {
        if (b->name != NULL) {
            draw_box(f, b, height, (b->procs & guess_doubt_servers(t, GUESS_SERVER)) != 0);
        }
    }
    fputs("</g>", f);

    PROC_SET_EACH (id, weak) {
        const struct wiring_box *b = &layout->boxes[id.v];
        if (height == BOX) {
            mark(f, b, "critical");
        } else {
            draw_frame(f, b, height, "lost");
        }
    }
    fputs("</svg>", f);
    free(picture);
}

void wiring_svg_draw(FILE *f, const struct topology *t, uint64_t weak)
{
    draw(f, t, full_size, weak);
}

void wiring_svg_draw_sheet(FILE *f, const struct topology *t, uint64_t weak)
{
    draw(f, t, sheet_size(t), weak);
}

static const char *badge_of(const struct loss *loss)
{
    if (loss_is_cut(loss)) {
        return "cut off";
    }
    if (loss->service == SERVICE_NONE) {
        return "lost";
    }
    return loss->service == SERVICE_CALLMANAGER ? "CM lost" : "CTI lost";
}

void wiring_svg_draw_loss(FILE *f, const struct topology *t, const struct loss *loss)
{
    struct picture *picture = lay_out(t, full_size);
    const struct wiring *layout = &picture->layout;
    begin(f, layout, phrase_of("The site without %s", loss->title).text);
    fputs("<use href='#wiring'/>", f);

    PROC_SET_EACH (id, loss_takes(loss, SERVICE_NONE) == 0 ? loss->unpaired : 0) {
        const struct wiring_box *b = &layout->boxes[id.v];
        if (proc_id_eq(id, proc_set_first(design_sides(t, id)))) {
            draw_badge(f, b->x + b->width / 2, b->y + (BOX + DOWN) / 2, "cut");
        }
    }
    if (loss->kind == LOSS_PLANNED) {
        mark(f, &layout->boxes[proc_set_first(loss->procs).v], "standby");
    }
    PROC_SET_EACH (id, loss_takes(loss, loss->service) & design_servers(t)) {
        mark(f, &layout->boxes[id.v], badge_of(loss));
    }
    fputs("</svg>", f);
    free(picture);
}
