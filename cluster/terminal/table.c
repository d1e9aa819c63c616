#include "cluster/terminal/table.h"

#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/outcome.h"
#include "cluster/terminal/wrap.h"
#include "node/base/err.h"
#include "node/base/minmax.h"

#include <libsmartcols/libsmartcols.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CELL_MAX 2048
#define INDENT   2 /* of the continuation lines of a row */

struct table {
    struct libscols_table *scols;
    struct libscols_line *line;
    size_t at;
};

static int flags_of(enum column column)
{
    if (columns_right(column)) {
        return SCOLS_FL_RIGHT;
    }
    return columns_breaks(column) ? SCOLS_FL_WRAP : 0;
}

struct table *table_new(const enum column *columns)
{
    struct table *t = memory_new(1, sizeof *t);
    t->scols = scols_new_table();
    memory_need(t->scols != NULL);

    for (; *columns != COLUMN_END; columns++) {
        int flags = flags_of(*columns);
        struct libscols_column *c =
            scols_table_new_column(t->scols, columns_head(*columns), 0, flags);
        memory_need(c != NULL);
        if (flags == SCOLS_FL_WRAP) {
            memory_need(scols_column_set_safechars(c, "\n") == 0);
            (void)scols_column_set_wrapfunc(c, scols_wrapnl_chunksize, scols_wrapnl_nextchunk,
                                            NULL);
        }
    }

    /* libsmartcols would break lines in the middle of a word, so this module wraps them itself. */
    (void)scols_table_set_termforce(t->scols, SCOLS_TERMFORCE_NEVER);
    return t;
}

void table_rename(struct table *t, size_t column, const char *head)
{
    struct libscols_cell *cell = scols_column_get_header(scols_table_get_column(t->scols, column));
    memory_need(scols_cell_set_data(cell, head) == 0);
}

void table_row(struct table *t)
{
    t->line = scols_table_new_line(t->scols, NULL);
    t->at = 0;
    memory_need(t->line != NULL);
}

void table_cell(struct table *t, const char *format, ...)
{
    char text[CELL_MAX];
    va_list args;
    ASSERT(t->line != NULL);
    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);

    memory_need(scols_line_set_data(t->line, t->at++, text) == 0);
}

void table_number(struct table *t, bool known, uint64_t v)
{
    if (known) {
        table_cell(t, "%llu", (unsigned long long)v);
    } else {
        table_cell(t, "-");
    }
}

/* -- Columns of sentences, on a terminal that is too narrow for them. -- */

struct column_layout {
    bool breaks;   /* its text may be wrapped */
    int width;     /* the width assigned to it */
    int min_width; /* the width of its longest word */
    int max_width; /* the width of its longest cell */
    double text;   /* the total width of all its cells */
};

static const char *text_at(const struct table *t, size_t line, size_t column)
{
    struct libscols_line *l = scols_table_get_line(t->scols, line);
    const char *text = scols_cell_get_data(scols_line_get_cell(l, column));
    return text != NULL ? text : "";
}

static struct column_layout measure(const struct table *t, size_t column)
{
    struct libscols_column *c = scols_table_get_column(t->scols, column);
    const char *head = scols_cell_get_data(scols_column_get_header(c));
    struct column_layout m = {.breaks = scols_column_is_wrap(c) != 0,
                              .min_width = wrap_width(head),
                              .max_width = wrap_width(head)};

    for (size_t i = 0; i < scols_table_get_nlines(t->scols); i++) {
        const char *text = text_at(t, i, column);
        int width = wrap_width(text);
        m.min_width = max(m.min_width, wrap_longest_word(text));
        m.max_width = max(m.max_width, width);
        m.text += width;
    }

    m.width = m.breaks ? m.min_width : m.max_width;
    return m;
}

int table_width(const struct table *t, size_t column)
{
    return measure(t, column).max_width;
}

/* Hand out the spare width one character at a time, each to the column where it saves the most
 * lines. */
static void distribute_width(struct column_layout *columns, size_t n, int room)
{
    for (size_t i = 0; i < n; i++) {
        room -= columns[i].width;
        if (i > 0) {
            room--; /* the blank between two columns */
        }
    }

    for (; room > 0; room--) {
        struct column_layout *best = NULL;
        double saves = 0;
        for (size_t i = 0; i < n; i++) {
            struct column_layout *c = &columns[i];
            double gain = c->text / c->width / (c->width + 1);
            if (c->width < c->max_width && gain > saves) {
                best = c;
                saves = gain;
            }
        }

        if (best == NULL) {
            return;
        }
        best->width++;
    }
}

static void wrap_column(const struct table *t, size_t column, int width)
{
    for (size_t i = 0; i < scols_table_get_nlines(t->scols); i++) {
        char *text = NULL;
        size_t size = 0;
        FILE *out = memory_text(&text, &size);
        wrap_put_within(out, text_at(t, i, column), width, 0, 0);
        memory_text_end(out);
        text[size - 1] = '\0'; /* drop the final newline */
        memory_need(scols_line_refer_data(scols_table_get_line(t->scols, i), column, text) == 0);
    }
}

/* Wrap the columns to the terminal's width and return their number. For a pipe, wrap nothing and
 * return 0. */
static size_t fit(const struct table *t, struct column_layout columns[COLUMN_COUNT])
{
    size_t n = scols_table_get_ncols(t->scols);
    int room = wrap_room(stdout);
    if (room == WRAP_ENDLESS) {
        return 0;
    }

    for (size_t i = 0; i < n; i++) {
        columns[i] = measure(t, i);
    }
    distribute_width(columns, n, room);

    for (size_t i = 0; i < n; i++) {
        if (columns[i].breaks && columns[i].width < columns[i].max_width) {
            wrap_column(t, i, columns[i].width);
        }
    }
    return n;
}

/* Print one line without its trailing blanks, unless *lines_left is used up. */
static void put_part(int indent, const char *text, size_t length, uint32_t *lines_left)
{
    if (*lines_left == 0) {
        return;
    }

    --*lines_left;
    while (length > 0 && text[length - 1] == ' ') {
        length--;
    }
    printf("%*s%.*s\n", indent, "", (int)length, text);
}

/* Print a line of the table. Columns that do not fit even at their narrowest continue on an
 * indented line below. */
static void put_line(const char *line, const struct column_layout *columns, size_t n,
                     uint32_t *lines_left)
{
    int room = wrap_room(stdout);
    int indent = 0;
    int used = 0;
    size_t begin = 0;
    size_t end = 0;
    size_t length = strlen(line);

    for (size_t i = 0; i < n && end < length; i++) {
        if (used > 0 && indent + used + columns[i].width > room) {
            put_part(indent, line + begin, end - begin, lines_left);
            begin = end;
            indent = INDENT;
            used = 0;
        }
        used += columns[i].width + 1;
        end += wrap_bytes(line + end, columns[i].width + 1);
    }

    put_part(indent, line + begin, length - begin, lines_left);
}

uint32_t table_end_within(struct table **t, uint32_t lines_max)
{
    uint32_t lines_left = lines_max;
    char *text = NULL;
    struct column_layout columns[COLUMN_COUNT];
    size_t n = fit(*t, columns);

    if (scols_table_get_nlines((*t)->scols) > 0) {
        memory_need(scols_print_table_to_string((*t)->scols, &text) == 0);
    }
    for (char *rest = text; rest != NULL && *rest != '\0';) {
        put_line(strsep(&rest, "\n"), columns, n, &lines_left);
    }

    free(text);
    scols_unref_table((*t)->scols);
    free(*t);
    *t = NULL;
    return lines_max - lines_left;
}

void table_end(struct table **t)
{
    (void)table_end_within(t, UINT32_MAX);
}

void table_end_or(struct table **t, const char *none)
{
    if (scols_table_get_nlines((*t)->scols) == 0) {
        outcome_progress("%s", none);
    }
    table_end(t);
}

void table_json(json_t *root)
{
    char *text = json_dumps(root, JSON_COMPACT | JSON_REAL_PRECISION(6));
    memory_need(text != NULL);
    puts(text);
    free(text);
    json_decref(root);
}
