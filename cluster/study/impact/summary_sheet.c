#include "cluster/study/impact/summary_sheet.h"

#include "cluster/study/impact/card.h"
#include "cluster/study/impact/loss_groups.h"
#include "cluster/study/impact/phrase.h"
#include "cluster/study/impact/short_names.h"
#include "cluster/study/impact/wiring_svg.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <ctype.h>
#include <string.h>

/* In CSS pixels. */
#define SHEET_WIDTH    688
#define SHEET_HEIGHT   1009
#define FIXED_HEIGHT   317 /* the header's other lines, counts, headings, legends and the footer */
#define PICTURE_HEIGHT 250 /* at most */
#define FINDING_INDENT 24
#define FINDING_GAP    4
#define NAMES_WIDTH    240 /* of the table's first column */
#define ROW_GAP        4
#define HEADING_HEIGHT 38 /* of the questions, with the legends' line about guesses */

#define FINDINGS_PERCENT  45 /* of the room */
#define QUESTIONS_PERCENT 50 /* of what the findings leave; the table gets the rest */
#define NAME_LINES_MAX    3
#define WRAP_PERCENT      94 /* of a line is used, because lines break between words */
#define MORE              " and 99 more"

struct font {
    int size, line;
    int percent; /* of the widths of width_of, which are those of bold letters */
};

static const struct font title_font = {22, 27, 100};
static const struct font answer_font = {12, 17, 94};
static const struct font finding_font = {10, 14, 100};
static const struct font question_font = {10, 14, 96};
static const struct font text_font = {10, 14, 90};

/* In hundredths of the font's size. Tags take no room. */
static int width_of(const char *text, bool html)
{
    int width = 0;
    for (const char *c = text; *c != '\0'; c++) {
        const unsigned char byte = (unsigned char)*c;
        if (html && byte == '<') {
            c += strcspn(c, ">");
        } else if (byte >= 0x80) {
            width += 36; /* a letter of two bytes, or an ideograph of three */
        } else if (strchr("mwMW", byte) != NULL) {
            width += 100;
        } else if (strchr(" .,:'fijlrt-", byte) != NULL) {
            width += 39;
        } else {
            width += isupper(byte) ? 75 : 66;
        }
    }
    return width;
}

/* The width of what short_names_write writes. */
static int width_of_short(const struct topology *t, const char *text)
{
    char *copy = memory_string(text);
    short_names_apply(t, copy);
    const int width = width_of(copy, false);
    free(copy);
    return width;
}

static int lines_of(int width, struct font font, int across)
{
    return 1 + width * font.size * font.percent / 100 / (across * WRAP_PERCENT);
}

struct summary_sheet summary_sheet_begin(FILE *f, const struct study *s, const char *answer)
{
    const int title = lines_of(width_of(s->site.name, false), title_font, SHEET_WIDTH);
    const int text = lines_of(width_of(answer, true), answer_font, SHEET_WIDTH);
    const int picture = min(wiring_svg_sheet_height(&s->site, SHEET_WIDTH), PICTURE_HEIGHT);
    return (struct summary_sheet){f, &s->site,
                                  SHEET_HEIGHT - FIXED_HEIGHT - title * title_font.line -
                                      text * answer_font.line - picture};
}

/* -- Questions. -- */

static int height_of_item(int width)
{
    return question_font.line * lines_of(width, question_font, SHEET_WIDTH - FINDING_INDENT);
}

/* The first `whole` questions say what depends on them; the others share the last item. */
static int height_of_questions(const struct topology *t, const struct questions *all,
                               uint32_t whole)
{
    int height = all->n > 0 ? HEADING_HEIGHT : 0;
    int rest = 0;
    for (uint32_t i = 0; i < all->n; i++) {
        const int ask = width_of_short(t, all->at[i].ask);
        if (i < whole) {
            height += height_of_item(ask + width_of_short(t, all->at[i].meanwhile));
        } else {
            rest += ask;
        }
    }
    return rest > 0 ? height + height_of_item(rest) : height;
}

void summary_sheet_write_questions(struct summary_sheet *sheet, const struct questions *all)
{
    if (all->n == 0) {
        return;
    }

    const int room = sheet->room * QUESTIONS_PERCENT / 100;
    uint32_t whole = all->n;
    while (whole > 0 && height_of_questions(sheet->site, all, whole) > room) {
        whole--;
    }
    sheet->room -= height_of_questions(sheet->site, all, whole);

    fputs("<section><h2>Questions</h2><ul class=questions>", sheet->f);
    for (uint32_t i = 0; i < all->n; i++) {
        fputs(i <= whole ? "<li><b>" : "<b>", sheet->f);
        short_names_write(sheet->f, sheet->site, all->at[i].ask);
        fputs("</b> ", sheet->f);
        if (i < whole) {
            short_names_write(sheet->f, sheet->site, all->at[i].meanwhile);
        }
    }
    fputs("</ul></section>\n", sheet->f);
}

/* -- Findings. -- */

static const char *change_of(const struct finding *one)
{
    return one->change.text[0] != '\0' ? one->change.text : DESIGN_FINDINGS_NO_CHANGE;
}

/* A brief finding has only the flaw and its remedy. */
static int height_of_finding(const struct topology *t, const struct finding *one, bool brief)
{
    int width = width_of_short(t, one->reason) + width_of_short(t, change_of(one));
    if (!brief) {
        width += width_of_short(t, one->harm) + width_of_short(t, one->after);
    }
    return FINDING_GAP +
           finding_font.line * lines_of(width, finding_font, SHEET_WIDTH - FINDING_INDENT);
}

/* How many findings fit into `room`. */
static uint32_t findings_within(const struct topology *t, const struct design_findings *all,
                                bool brief, int room)
{
    uint32_t n = 0;
    for (; n < all->n && height_of_finding(t, &all->at[n], brief) <= room; n++) {
        room -= height_of_finding(t, &all->at[n], brief);
    }
    return n;
}

static void write_finding(FILE *f, const struct topology *t, const struct finding *one, bool brief)
{
    fputs("<li><b>", f);
    short_names_write(f, t, one->reason);
    fputs("</b> ", f);
    short_names_write(f, t, brief ? "" : one->harm);
    fputs(" <em>", f);
    short_names_write(f, t, change_of(one));
    fputs("</em> ", f);
    short_names_write(f, t, brief ? "" : one->after);
}

void summary_sheet_write_findings(struct summary_sheet *sheet, const struct impact_site *site)
{
    const struct topology *t = sheet->site;
    const struct design_findings *all = &site->findings;
    if (all->n == 0) {
        fprintf(sheet->f, "<p>None. %s</p>", phrase_no_findings(site->study));
        sheet->room -= 2 * text_font.line;
        return;
    }

    const int free_room = sheet->room - height_of_questions(t, &site->questions, 0);
    const int room = free_room * FINDINGS_PERCENT / 100;
    const bool brief = findings_within(t, all, false, room) < all->n;
    const uint32_t shown = max(findings_within(t, all, brief, room), 1u);

    fputs("<ol>", sheet->f);
    for (uint32_t n = 0; n < shown; n++) {
        write_finding(sheet->f, t, &all->at[n], brief);
        sheet->room -= height_of_finding(t, &all->at[n], brief);
    }
    fputs("</ol>", sheet->f);

    if (shown < all->n) {
        fprintf(sheet->f, "<p class=rest>The <a href=#findings>appendix</a> has %s.</p>",
                phrase_count(all->n - shown, "more finding").text);
        sheet->room -= text_font.line;
    }
}

/* -- The table. -- */

/* The width of the first `n` names of a fold, with the words for the others. */
static int width_of_names(const struct topology *t, const struct loss_groups *fold, uint32_t n)
{
    int width = n < fold->n ? width_of(MORE, false) : 0;
    for (uint32_t i = 0; i < n; i++) {
        width += width_of_short(t, fold->rows[i]->loss.title) + width_of("; ", false);
    }
    return width;
}

/* How many names of a fold fit on so many lines. The first always does. */
static uint32_t names_within(const struct topology *t, const struct loss_groups *fold, int lines)
{
    uint32_t n = fold->n;
    while (n > 1 && lines_of(width_of_names(t, fold, n), text_font, NAMES_WIDTH) > lines) {
        n--;
    }
    return n;
}

static int height_of_fold(const struct topology *t, const struct loss_groups *fold, int lines)
{
    const int width = width_of_names(t, fold, names_within(t, fold, lines));
    return ROW_GAP + text_font.line * lines_of(width, text_font, NAMES_WIDTH);
}

static uint32_t folds_within(const struct topology *t, const struct loss_groups_list *folds,
                             int lines, int room)
{
    uint32_t n = 0;
    for (; n < folds->n && height_of_fold(t, &folds->at[n], lines) <= room; n++) {
        room -= height_of_fold(t, &folds->at[n], lines);
    }
    return n;
}

static void write_fold(FILE *f, const struct study *s, const struct loss_groups *fold, int lines)
{
    const uint32_t named = names_within(&s->site, fold, lines);
    fprintf(f, "<tr data-losses=%u><td>", fold->n);
    for (uint32_t i = 0; i < named; i++) {
        fputs(i > 0 ? "; " : "", f);
        card_link(f, s, fold->rows[i]);
    }
    if (named < fold->n) {
        fprintf(f, " and %u more", fold->n - named);
    }

    fputs("<td>", f);
    card_result(f, &fold->worst);
    card_cells(f, &s->site, &fold->worst);
}

/* The last row counts the losses of the folds from `first` on, by effect. */
static void write_rest(FILE *f, const struct topology *t, const struct loss_groups_list *folds,
                       uint32_t first)
{
    uint32_t counts[STUDY_EFFECTS] = {0};
    uint32_t open = 0;
    uint32_t all = 0;
    for (uint32_t i = first; i < folds->n; i++) {
        if (folds->at[i].worst.doubt.effect) {
            open += folds->at[i].n;
        } else {
            counts[folds->at[i].worst.effect] += folds->at[i].n;
        }
        all += folds->at[i].n;
    }

    fprintf(f, "<tr class=rest data-losses=%u><td colspan=%d>", all, card_columns(t));
    fprintf(f, "%s, and only in the <a href=#losses>appendix</a>:",
            open > 0 ? "No worse or not certain" : "No worse");
    for (int effect = STUDY_OUTAGE; effect >= 0; effect--) {
        if (counts[effect] > 0) {
            fprintf(f, " %u ", counts[effect]);
            card_effect(f, (enum study_effect)effect);
        }
    }
    if (open > 0) {
        fprintf(f, " %u <span class='pill open'>open?</span>", open);
    }
}

void summary_sheet_write_losses(struct summary_sheet *sheet, const struct study *s)
{
    const struct topology *t = sheet->site;
    struct loss_groups_list folds = loss_groups_list_new(s);
    int lines = NAME_LINES_MAX;
    while (lines > 1 && folds_within(t, &folds, lines, sheet->room) < folds.n) {
        lines--;
    }

    uint32_t shown = folds_within(t, &folds, lines, sheet->room);
    if (shown < folds.n) {
        shown = max(folds_within(t, &folds, lines, sheet->room - ROW_GAP - text_font.line), 1u);
    }

    for (uint32_t i = 0; i < shown; i++) {
        write_fold(sheet->f, s, &folds.at[i], lines);
    }
    if (shown < folds.n) {
        write_rest(sheet->f, t, &folds, shown);
    }

    sheet->room = 0;
    loss_groups_list_free(&folds);
}
