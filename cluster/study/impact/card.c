#include "cluster/study/impact/card.h"

#include "cluster/study/impact/description.h"
#include "cluster/study/impact/short_names.h"
#include "cluster/study/impact/wiring_svg.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/web/page/page.h"

#include <ctype.h>

#define BAR_STEP 10 /* percent; bars are rounded up to it, so that a small outage is visible */

struct card {
    FILE *f;
    const struct topology *site;
    const char *shown; /* the loss that the pictures show, if the card has several; else NULL */
};

/* The description of a loss as text, to find the losses that can share a card. */
struct wording {
    const struct study_row *row;
    char *body, *further;
    FILE *body_file, *further_file;
    bool written;
};

void card_effect(FILE *f, enum study_effect effect)
{
    fprintf(f, "<span class='pill e%d'>%s</span>", (int)effect, study_effect_text(effect));
}

void card_result(FILE *f, const struct study_row *row)
{
    if (row->doubt.effect) {
        fprintf(f, "<span class='pill open'>%s</span>", phrase_effect(row).text);
    } else {
        card_effect(f, row->effect);
    }
}

void card_link(FILE *f, const struct study *s, const struct study_row *row)
{
    fprintf(f, "<a href=#l%d>", (int)(row - s->rows));
    short_names_write(f, &s->site, row->loss.title);
    fputs("</a>", f);
}

static void write_cell(FILE *f, const char *label, struct phrase value)
{
    if (strcmp(value.text, "-") == 0) {
        fputs("<td class=nil>–", f);
    } else {
        fprintf(f, "<td data-l='%s'>%s", label, value.text);
    }
}

enum { ROUTING, PHONES, AGENTS, CALLS, RECORDS, COLUMNS };

static const char *const heads[COLUMNS] = {"No routing", "Phones out", "Agents out",
                                           "Calls dropped", "Records missing"};

static bool has_column(const struct topology *t, size_t column)
{
    const bool has_pg = design_kind(t, PROC_PG) != 0;
    if (column == ROUTING) {
        return has_pg || t->gateways_n > 0;
    }
    return has_pg || (column != AGENTS && column != RECORDS);
}

int card_columns(const struct topology *t)
{
    int n = 2; /* the loss and its effect */
    for (size_t i = 0; i < COLUMNS; i++) {
        n += has_column(t, i);
    }
    return n;
}

void card_begin_table(FILE *f, const struct topology *t)
{
    fputs("<table class=matrix><thead><tr><th>Loss of<th>Effect", f);
    for (size_t i = 0; i < COLUMNS; i++) {
        if (has_column(t, i)) {
            fprintf(f, "<th>%s", heads[i]);
        }
    }
    fputs("<tbody>", f);
}

void card_cells(FILE *f, const struct topology *t, const struct study_row *row)
{
    const struct phrase values[COLUMNS] = {
        phrase_routing(row), phrase_out(row, SITE_PHONES), phrase_out(row, SITE_AGENTS),
        phrase_calls(row, FIGURE_CALLS_DROPPED), phrase_calls(row, FIGURE_RECORDS_MISSING)};
    for (size_t i = 0; i < COLUMNS; i++) {
        if (has_column(t, i)) {
            write_cell(f, heads[i], values[i]);
        }
    }
}

/* Writes the text with a no-break space between a number and its unit. */
static void write_sentences(FILE *f, const char *text)
{
    for (const char *c = text; *c != '\0'; c++) {
        const bool unit_follows = *c == ' ' && c > text && isdigit((unsigned char)c[-1]) &&
                                  (c[1] == '%' || (c[1] == 's' && !isalpha((unsigned char)c[2])));
        if (unit_follows) {
            fputs("\u00a0", f);
        } else {
            page_text(f, (char[]){*c, '\0'});
        }
    }
}

static void write_line(void *context, const char *topic, const char *text, uint32_t timers)
{
    const struct card *c = context;
    fprintf(c->f, "<dt>%s<dd>", topic);
    write_sentences(c->f, text);

    const char *before = "<small>";
    for (enum assumptions_timer timer = 0; timer < ASSUMPTIONS_TIMERS; timer++) {
        const struct assumptions assumption = assumptions_of(c->site, timer);
        if ((timers >> timer & 1) != 0) {
            fprintf(c->f, "%s%s %s (%s)", before, assumption.name, assumption.value.text,
                    assumption.source);
            before = " · ";
        }
    }
    if (timers != 0) {
        fputs("</small>", c->f);
    }

    if (c->shown != NULL && strcmp(topic, DESCRIPTION_FURTHER) == 0) {
        fputs("<small>Computed for the loss of ", c->f);
        page_text(c->f, c->shown);
        fputs(".</small>", c->f);
    }
}

/* Draws the percentages as one SVG path. With `inverse`, a bar shows 100 minus the percentage. */
static void draw_bars(FILE *f, const uint8_t *percent, bool inverse, const char *class)
{
    int height = 0;
    bool begun = false;
    for (int i = 0; i <= LOSS_COST_POINTS; i++) {
        int next = 0; /* one step past the last point, the path returns to the baseline */
        if (i < LOSS_COST_POINTS) {
            const int share = inverse ? 100 - percent[i] : percent[i];
            next = (share + BAR_STEP - 1) / BAR_STEP;
        }

        if (next != height && !begun) {
            fprintf(f, "<path class=%s d='M0 10", class);
            begun = true;
        }
        if (next != height) {
            fprintf(f, "H%dV%d", i, 10 - next);
        }
        height = next;
    }

    if (begun) {
        fputs("'/>", f);
    }
}

static void draw_lane(FILE *f, const struct loss_cost *run, const char *label, enum site_kind kind)
{
    fprintf(f, "<b>%s</b>", label);
    for (int part = 0; part < 2; part++) {
        const struct loss_cost_timeline *timeline = part == 0 ? &run->lost : &run->back;
        fprintf(f, "<svg viewBox='0 0 %d 10' preserveAspectRatio=none>", LOSS_COST_POINTS);
        if (kind == SITE_PHONES) {
            draw_bars(f, timeline->away, false, "away");
        }
        draw_bars(f, timeline->works[kind], true, "out");
        fputs("</svg>", f);
    }
}

static void draw_timeline(FILE *f, const struct topology *t, const struct loss_cost *run)
{
    fputs("<div class=timeline role=img aria-label=Timeline>", f);
    if (design_routes(t)) {
        draw_lane(f, run, "Routing", SITE_NUMBERS);
    }
    draw_lane(f, run, "Phones", SITE_PHONES);
    if (t->agents_n > 0) {
        draw_lane(f, run, "Agents", SITE_AGENTS);
    }

    fprintf(f, "<b></b><p>loss<i>%s</i><i>%s</i><p>repair<i>+%s</i></div>",
            phrase_time(run->lost.length_us / 2000).text,
            phrase_time(run->lost.length_us / 1000).text,
            phrase_time(run->back.length_us / 1000).text);
}

static void note_line(void *context, const char *topic, const char *text, uint32_t timers)
{
    const struct wording *w = context;
    FILE *f = strcmp(topic, DESCRIPTION_FURTHER) == 0 ? w->further_file : w->body_file;
    fprintf(f, "%s: %s %u\n", topic, text, timers);
}

static void note_wording(const struct study *s, const struct study_row *row, struct wording *ret)
{
    size_t lengths[2] = {0};
    ret->row = row;
    ret->body_file = memory_text(&ret->body, &lengths[0]);
    ret->further_file = memory_text(&ret->further, &lengths[1]);

    fprintf(ret->body_file, "%s\n", phrase_harm(row).text);
    description_write(s, row, note_line, ret);

    memory_text_end(ret->body_file);
    memory_text_end(ret->further_file);
}

static bool shares_card(const struct wording *first, const struct wording *other)
{
    if (other->written || other->row->effect != first->row->effect) {
        return false;
    }
    return strcmp(first->body, other->body) == 0 &&
           (other->further[0] == '\0' || strcmp(first->further, other->further) == 0);
}

/* Writes the titles of the losses from `first` on that share its card, and returns their number. */
static uint32_t write_names(FILE *f, const struct study *s, struct wording *first,
                            const struct wording *end)
{
    uint32_t all = 0;
    for (const struct wording *w = first; w < end; w++) {
        all += shares_card(first, w);
    }

    uint32_t named = 0;
    for (struct wording *w = first; w < end; w++) {
        if (!shares_card(first, w)) {
            continue;
        }
        if (named++ > 0) {
            fputs(named == all ? " or " : ", ", f);
        }
        fprintf(f, "<b id=l%d>", (int)(w->row - s->rows));
        page_text(f, w->row->loss.title);
        fputs("</b>", f);
        w->written = true;
    }
    return all;
}

static void write_figure(const struct card *c, const struct study_row *row)
{
    fputs("<figure>", c->f);
    draw_timeline(c->f, c->site, row->typical);
    wiring_svg_draw_loss(c->f, c->site, &row->loss);

    if (c->shown != NULL) {
        fputs("<figcaption>The loss of ", c->f);
        page_text(c->f, c->shown);
        fputs("</figcaption>", c->f);
    }
    fputs("</figure>", c->f);
}

static void write_card(FILE *f, const struct study *s, struct wording *first,
                       const struct wording *end)
{
    const struct study_row *row = first->row;
    struct card card = {f, &s->site, NULL};
    fprintf(f, "<article class=e%d><h3>", (int)row->effect);
    card_result(f, row);

    fprintf(f, "<span>%s", phrase_lead(row));
    if (write_names(f, s, first, end) > 1) {
        card.shown = row->loss.title;
    }
    fprintf(f, " %s.</span></h3><dl>", phrase_harm(row).text);

    description_write(s, row, write_line, &card);
    fputs("</dl>", f);
    if (row->effect != STUDY_NONE) {
        write_figure(&card, row);
    }
    fputs("</article>\n", f);
}

void card_write_all(FILE *f, const struct study *s)
{
    struct wording *all = memory_new(s->rows_n, sizeof *all);
    struct wording *end = all;
    for (int effect = STUDY_OUTAGE; effect >= 0; effect--) {
        STUDY_EACH (row, s) {
            if (study_is_listed(row) && (int)row->effect == effect) {
                note_wording(s, row, end++);
            }
        }
    }

    for (struct wording *w = all; w < end; w++) {
        if (!w->written) {
            write_card(f, s, w, end);
        }
    }

    for (struct wording *w = all; w < end; w++) {
        free(w->body);
        free(w->further);
    }
    free(all);
}
