#include "cluster/control/terminal/table.h"

#include "cluster/control/terminal/memory.h"
#include "cluster/control/terminal/outcome.h"
#include "cluster/control/terminal/wrap.h"
#include "node/base/err.h"

#include <libsmartcols/libsmartcols.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CELL_MAX 512
#define INDENT   2 /* of what a line had no room for */

struct table {
    struct libscols_table *scols;
    struct libscols_line *line;
    size_t at;
};

struct table *table_new(const enum column *columns)
{
    struct table *t = memory_new(1, sizeof *t);
    t->scols = scols_new_table();
    memory_need(t->scols != NULL);
    for (; *columns != COLUMN_END; columns++) {
        int flags = columns_right(*columns)    ? SCOLS_FL_RIGHT
                    : columns_breaks(*columns) ? SCOLS_FL_WRAP
                                               : 0;
        struct libscols_column *c =
            scols_table_new_column(t->scols, columns_head(*columns), 0, flags);
        memory_need(c != NULL);
        if (flags == SCOLS_FL_WRAP) {
            memory_need(scols_column_set_safechars(c, "\n") == 0);
            (void)scols_column_set_wrapfunc(c, scols_wrapnl_chunksize, scols_wrapnl_nextchunk,
                                            NULL);
        }
    }
    /* The library breaks lines where a word may be in the middle: that is done here. */
    (void)scols_table_set_termforce(t->scols, SCOLS_TERMFORCE_NEVER);
    return t;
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

/* What is known of a column. */
struct column_of_table {
    bool breaks;
    int width;   /* that it gets */
    int least;   /* its longest word */
    int most;    /* its longest text */
    double text; /* the length of all of its texts */
};

static const char *text_at(const struct table *t, size_t line, size_t column)
{
    struct libscols_line *l = scols_table_get_line(t->scols, line);
    const char *text = scols_cell_get_data(scols_line_get_cell(l, column));
    return text != NULL ? text : "";
}

static struct column_of_table measure(const struct table *t, size_t column)
{
    struct libscols_column *c = scols_table_get_column(t->scols, column);
    const char *head = scols_cell_get_data(scols_column_get_header(c));
    struct column_of_table m = {.breaks = scols_column_is_wrap(c) != 0,
                                .least = wrap_width(head),
                                .most = wrap_width(head)};
    for (size_t i = 0; i < scols_table_get_nlines(t->scols); i++) {
        const char *text = text_at(t, i, column);
        int width = wrap_width(text), word = wrap_longest_word(text);
        m.least = word > m.least ? word : m.least;
        m.most = width > m.most ? width : m.most;
        m.text += width;
    }
    m.width = m.breaks ? m.least : m.most;
    return m;
}

/* Give what is left of the room, column by column, where it saves the most lines. */
static void share(struct column_of_table *columns, size_t n, int room)
{
    for (size_t i = 0; i < n; i++) {
        room -= columns[i].width + (i > 0 ? 1 : 0);
    }
    for (; room > 0; room--) {
        struct column_of_table *best = NULL;
        double saves = 0;
        for (size_t i = 0; i < n; i++) {
            struct column_of_table *c = &columns[i];
            double gain = c->text / c->width / (c->width + 1);
            if (c->width < c->most && gain > saves) {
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

static void fold(const struct table *t, size_t column, int width)
{
    for (size_t i = 0; i < scols_table_get_nlines(t->scols); i++) {
        char *text = NULL;
        size_t size = 0;
        FILE *out = memory_text(&text, &size);
        wrap_put_within(out, text_at(t, i, column), width, 0, 0);
        memory_end(out);
        text[size - 1] = '\0'; /* the end of the last line */
        memory_need(scols_line_refer_data(scols_table_get_line(t->scols, i), column, text) == 0);
    }
}

/* Return how many columns there are: none for a pipe, whose rows are lines. */
static size_t fit(const struct table *t, struct column_of_table columns[COLUMN_COUNT])
{
    size_t n = scols_table_get_ncols(t->scols);
    int room = wrap_room(stdout);
    if (room == WRAP_ENDLESS) {
        return 0;
    }
    for (size_t i = 0; i < n; i++) {
        columns[i] = measure(t, i);
    }
    share(columns, n, room);
    for (size_t i = 0; i < n; i++) {
        if (columns[i].breaks && columns[i].width < columns[i].most) {
            fold(t, i, columns[i].width);
        }
    }
    return n;
}

/* Without the blanks that fill the last column. */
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

/* A line whose words do not fit, however narrow the columns are, goes on below with the next ones.
 */
static void put_line(const char *line, const struct column_of_table *columns, size_t n,
                     uint32_t *lines_left)
{
    int room = wrap_room(stdout), indent = 0, used = 0;
    size_t begin = 0, end = 0, length = strlen(line);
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
    struct column_of_table columns[COLUMN_COUNT];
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
