#include "node/config/csv_table.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/config/csv_heading.h"
#include "node/config/csv_lines.h"

#include <csv.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#define DIGITS        "0123456789"
#define MISSING_SHOWN 4

/* libcsv grows its buffer in steps of this size. */
#define PARSER_STEP_BYTES ((size_t)64 * 1024)

struct cell {
    bool wanted;
    uint32_t offset; /* in the text of the row */
};

struct csv_table_row {
    struct csv_heading heading;
    uint32_t columns_n;
    struct cell *cells; /* one for each cell of the heading */

    uint64_t line;
    uint32_t cells_n;
    uint32_t filled_n; /* up to the last cell that is not empty */

    char *text; /* the wanted cells, each with a NUL */
    size_t text_n;
    size_t text_room;
};

struct reading {
    const struct csv_table_reader *reader;
    char *why;

    struct csv_lines *lines;
    uint64_t line_number;
    const char *line;
    size_t length; /* 0 after the last line */

    struct csv_parser parser;
    struct csv_table_row row;
    bool row_ended;
    bool cell_too_long;
};

/* ---- Messages. None quotes the text, which may hold passwords and people's names. ---- */

__attribute__((format(printf, 2, 3))) static void say(const struct reading *r, const char *format,
                                                      ...)
{
    const size_t n = strlen(r->why);
    va_list args;
    va_start(args, format);
    vsnprintf(r->why + n, CSV_TABLE_WHY_LEN - n, format, args);
    va_end(args);
}

/* A long path loses its beginning, so that the cause still fits. */
static void say_name(const struct reading *r)
{
    const size_t longest = CSV_TABLE_WHY_LEN / 2;
    const char *name = r->reader->name;
    const size_t length = strlen(name);

    if (length > longest) {
        say(r, "...%s", name + length - longest);
    } else {
        say(r, "%s", name);
    }
}

static enum err refuse_line(const struct reading *r, uint64_t line, const char *cause)
{
    say_name(r);
    say(r, ":%" PRIu64 ": %s", line, cause);
    return ERR_INVALID;
}

/* `nearest` is the line that had most of the wanted columns. */
static enum err refuse_heading(const struct reading *r, const struct csv_heading *nearest,
                               uint64_t line)
{
    say_name(r);
    if (nearest->found_n > 0) {
        say(r, ":%" PRIu64 ": the heading lacks the column", line);
    } else {
        say(r, ": no line is a heading with the column");
    }
    say(r, "%s", nearest->missing_n > 1 ? "s" : "");

    uint32_t shown = 0;
    for (uint32_t i = 0; i < r->reader->columns_n && shown < MISSING_SHOWN; i++) {
        const struct csv_table_column *column = &r->reader->columns[i];
        const bool counts = column->required || nearest->missing_n == 0;
        if (counts && csv_heading_count(nearest, i) == 0) {
            say(r, "%s `%s`", shown++ > 0 ? "," : "", column->heading);
        }
    }

    if (nearest->missing_n > shown) {
        say(r, " and %" PRIu32 " more", nearest->missing_n - shown);
    }
    return ERR_INVALID;
}

/* ---- Lines ---- */

static enum err next_line(struct reading *r)
{
    r->line_number++;
    const enum err err = csv_lines_next(r->lines, &r->line, &r->length);
    if (err == ERR_OK) {
        return ERR_OK;
    }
    if (err == ERR_TOO_BIG) {
        return refuse_line(r, r->line_number, "the row is longer than 16 MiB");
    }

    say_name(r);
    if (err == ERR_INVALID) {
        say(r, " is %s", csv_lines_kind(r->lines));
    } else {
        say(r, " cannot be read");
    }
    return err;
}

/* Excel obeys a first line `sep=;`. */
static bool names_separator(const struct reading *r, char *ret_separator)
{
    const size_t at = r->line[0] == '"' ? 1 : 0;
    if (r->line_number > 1 || r->length < at + 6 || strncasecmp(r->line + at, "sep=", 4) != 0) {
        return false;
    }

    const char separator = r->line[at + 4];
    if (strchr(",;\t|", separator) == NULL) {
        return false;
    }

    *ret_separator = separator;
    return true;
}

/* ---- The heading ---- */

/* Leaves the heading in the row, or nothing if the text has no cell. */
static enum err find_heading(struct reading *r)
{
    struct csv_heading *nearest = &r->row.heading;
    uint64_t nearest_line = 0;
    char separator = ',';

    for (;;) {
        TRY(next_line(r));
        if (r->length == 0) {
            return nearest_line == 0 ? ERR_OK : refuse_heading(r, nearest, nearest_line);
        }
        if (names_separator(r, &separator) || r->line[strspn(r->line, " \t,;\"")] == '\n') {
            continue;
        }

        struct csv_heading heading;
        csv_heading_init(r->reader, r->line, r->length, separator, &heading);
        const bool complete = heading.missing_n == 0 && heading.found_n > 0;
        if (complete || nearest_line == 0 || heading.found_n > nearest->found_n) {
            csv_heading_deinit(nearest);
            *nearest = heading;
            nearest_line = r->line_number;
        } else {
            csv_heading_deinit(&heading);
        }

        if (complete) {
            return ERR_OK;
        }
    }
}

static void mark_wanted(struct csv_table_row *row)
{
    const struct csv_heading *heading = &row->heading;

    row->cells = memory_new(heading->cells_n, sizeof *row->cells);
    for (uint32_t i = 0; i < heading->first[row->columns_n]; i++) {
        row->cells[heading->places[i].position].wanted = true;
    }
}

/* ---- Rows ---- */

static void keep_cell(struct reading *r, struct cell *cell, const char *text, size_t length)
{
    struct csv_table_row *row = &r->row;
    csv_heading_trim(&text, &length);
    if (length > CSV_TABLE_CELL_MAX) {
        r->cell_too_long = true;
        return;
    }

    const size_t needed = row->text_n + length * CSV_LINES_UTF8_FACTOR + 1;
    if (needed > row->text_room) {
        row->text_room = 2 * needed;
        row->text = memory_more(row->text, row->text_room, 1);
    }

    cell->offset = (uint32_t)row->text_n;
    row->text_n += csv_lines_to_utf8(text, length, row->text + row->text_n);
    row->text[row->text_n++] = '\0';
}

static inline void add_cell(struct reading *r, const char *text, size_t length)
{
    struct csv_table_row *row = &r->row;
    const uint32_t position = row->cells_n++;

    if (length > 0) {
        row->filled_n = row->cells_n;
    }
    if (position < row->heading.cells_n && row->cells[position].wanted) {
        keep_cell(r, &row->cells[position], text, length);
    }
}

static void begin_row(struct reading *r)
{
    r->row.line = r->line_number;
    r->row.cells_n = 0;
    r->row.filled_n = 0;
    r->row.text_n = 0;
    r->cell_too_long = false;
}

/* The first `c` from `at` on, or the end of the line. Cells are too short for memchr to pay. */
static const char *find(const char *at, char c)
{
    while (*at != c && *at != '\n') {
        at++;
    }
    return at;
}

/* Split a row whose cells are bare or simply quoted, as nearly all that programs write are. That is
 * several times faster than libcsv, which copies each byte. Returns false for any other row.
 * tests/fuzz/fuzz_csv_table.c checks that the two agree. */
static bool split_plain_row(struct reading *r)
{
    const char separator = r->row.heading.separator;
    const char *at = r->line;
    begin_row(r);

    for (;; at++) {
        const char *cell = at;
        if (*cell == '"') {
            at = find(cell + 1, '"');
            if (*at != '"' || (at[1] != separator && at[1] != '\n')) {
                return false;
            }
            add_cell(r, cell + 1, (size_t)(at - cell) - 1);
            at++;
        } else if (*cell != separator && (*cell == ' ' || *cell == '\t')) {
            return false;
        } else {
            at = find(cell, separator);
            add_cell(r, cell, (size_t)(at - cell));
        }

        if (*at == '\n') {
            return true;
        }
    }
}

static void on_cell(void *text, size_t length, void *context)
{
    add_cell(context, text, length);
}

static void on_row_end(int, void *context)
{
    struct reading *r = context;
    r->row_ended = true;
}

static size_t count_quotes(const char *text, size_t length)
{
    size_t quotes = 0;
    for (size_t i = 0; i < length; i++) {
        quotes += text[i] == '"';
    }
    return quotes;
}

/* Parse the row that begins on the current line. A quoted cell may go on over more lines. */
static enum err parse_row(struct reading *r)
{
    size_t bytes = 0;
    size_t quotes = 0;
    begin_row(r);

    for (;;) {
        bytes += r->length;
        if (bytes > CSV_TABLE_ROW_MAX) {
            return refuse_line(r, r->row.line, "the row is longer than 16 MiB; is a quote open?");
        }

        r->row_ended = false;
        memory_need(csv_parse(&r->parser, r->line, r->length, on_cell, on_row_end, r) == r->length);
        if (r->row_ended && r->line_number == r->row.line) {
            return ERR_OK;
        }

        /* libcsv takes `"Main" desk` for an open quote, and would swallow the following rows.
         * In a sound row, a cell is open exactly while the count of quotes is odd. */
        quotes += count_quotes(r->line, r->length);
        if (r->row_ended != (quotes % 2 == 0)) {
            return refuse_line(r, r->row.line, "a quoted cell does not end with its closing quote");
        }
        if (r->row_ended) {
            return ERR_OK;
        }

        TRY(next_line(r));
        if (r->length == 0) {
            return refuse_line(r, r->row.line, "a quote is never closed; is the file cut short?");
        }
    }
}

static enum err read_rows(struct reading *r)
{
    struct csv_table_row *row = &r->row;

    for (;;) {
        TRY(next_line(r));
        if (r->length == 0) {
            return ERR_OK;
        }

        if (!split_plain_row(r)) {
            TRY(parse_row(r));
        }
        if (r->cell_too_long) {
            return refuse_line(r, row->line, "a cell is longer than 64 KiB");
        }

        if (row->filled_n > 0) {
            TRY(r->reader->row(r->reader->context, row));
        }
    }
}

static enum err read_table(struct reading *r)
{
    TRY(find_heading(r));
    if (r->row.heading.found_n == 0) {
        return ERR_OK;
    }

    mark_wanted(&r->row);
    csv_set_delim(&r->parser, (unsigned char)r->row.heading.separator);
    return read_rows(r);
}

enum err csv_table_read(const struct csv_table_reader *reader, char ret_why[CSV_TABLE_WHY_LEN])
{
    struct reading r = {
        .reader = reader,
        .why = ret_why,
        .lines = csv_lines_new(reader->read, reader->source, CSV_TABLE_ROW_MAX),
        .row.columns_n = reader->columns_n,
    };
    ret_why[0] = '\0';

    /* With CSV_REPALL_NL an empty line ends a row, too, so only an open quote does not. */
    memory_need(csv_init(&r.parser, CSV_REPALL_NL) == 0);
    csv_set_blk_size(&r.parser, PARSER_STEP_BYTES);

    const enum err err = read_table(&r);

    csv_free(&r.parser);
    csv_lines_free(r.lines);
    csv_heading_deinit(&r.row.heading);
    free(r.row.cells);
    free(r.row.text);
    return err;
}

long csv_table_from_file(void *file, char *bytes, size_t room)
{
    const size_t got = fread(bytes, 1, room, file);
    return ferror(file) ? -1 : (long)got;
}

long csv_table_from_text(void *text, char *bytes, size_t room)
{
    struct csv_table_text *s = text;
    const size_t n = min(room, (size_t)(s->end - s->at));
    memcpy(bytes, s->at, n);
    s->at += n;
    return (long)n;
}

/* ---- What a caller asks of a row ---- */

uint32_t csv_table_count(const struct csv_table_row *row, uint32_t column)
{
    ASSERT(column < row->columns_n);
    return csv_heading_count(&row->heading, column);
}

const char *csv_table_nth(const struct csv_table_row *row, uint32_t column, uint32_t nth)
{
    if (nth >= csv_table_count(row, column)) {
        return "";
    }

    const uint32_t position = row->heading.places[row->heading.first[column] + nth].position;
    return position < row->cells_n ? row->text + row->cells[position].offset : "";
}

const char *csv_table_title(const struct csv_table_row *row, uint32_t column, uint32_t nth)
{
    ASSERT(nth < csv_table_count(row, column) && row->heading.titles != NULL);
    return row->heading.titles[nth];
}

const char *csv_table_cell(const struct csv_table_row *row, uint32_t column)
{
    return csv_table_nth(row, column, 0);
}

uint64_t csv_table_line(const struct csv_table_row *row)
{
    return row->line;
}

bool csv_table_overlong(const struct csv_table_row *row)
{
    return row->cells_n > row->heading.cells_n || row->filled_n > row->heading.named_n;
}

bool csv_table_rounded(const char *cell)
{
    if (*cell == '+' || *cell == '-') {
        cell++;
    }
    if (strspn(cell, DIGITS) != 1) {
        return false;
    }

    cell++;
    if (*cell == '.' || *cell == ',') {
        cell += 1 + strspn(cell + 1, DIGITS);
    }
    if (strncasecmp(cell, "E+", 2) != 0) {
        return false;
    }

    const size_t exponent = strspn(cell + 2, DIGITS);
    return exponent > 0 && cell[2 + exponent] == '\0';
}
