#include "cluster/site/device_rows.h"

#include "cluster/terminal/memory_text.h"
#include "node/base/number.h"
#include "node/base/topology.h"

#include <ctype.h>

#define SPREADSHEET_DIGITS 11 /* a spreadsheet shows a longer number as 4.42079E+11 */

enum { KIND, GROUP, ALL, COLUMNS };
static const struct csv_table_column columns[COLUMNS] = {
    {"kind", true}, {"group", true}, {CSV_TABLE_ALL, false}};

struct reading {
    json_t *rows, *headings;
    char fields[DEVICE_ROWS_COLUMNS_MAX][NAME_LEN];
    uint32_t fields_n;
};

/* A column whose heading is missing or repeated goes by its position. */
static void add_field(struct reading *r, const char *title)
{
    char *field = r->fields[r->fields_n];
    for (size_t i = 0; i + 1 < NAME_LEN && title[i] != '\0'; i++) {
        field[i] = (char)tolower((unsigned char)title[i]);
    }

    bool usable = field[0] != '\0';
    for (uint32_t i = 0; i < r->fields_n; i++) {
        usable = usable && strcmp(r->fields[i], field) != 0;
    }
    if (!usable) {
        snprintf(field, NAME_LEN, " %u", r->fields_n);
    }

    r->fields_n++;
    if (json_object_get(r->headings, field) == NULL) {
        json_object_set_new_nocheck(r->headings, field, json_string_nocheck(title));
    }
}

static enum err take_row(void *context, const struct csv_table_row *cells)
{
    struct reading *r = context;
    const uint32_t n = csv_table_count(cells, ALL);
    if (n > DEVICE_ROWS_COLUMNS_MAX || json_array_size(r->rows) == DEVICES_MAX) {
        return ERR_TOO_BIG;
    }
    while (r->fields_n < n) {
        add_field(r, csv_table_title(cells, ALL, r->fields_n));
    }

    json_t *row = json_object();
    for (uint32_t i = 0; i < n; i++) {
        const char *cell = csv_table_nth(cells, ALL, i);
        if (cell[0] != '\0') {
            json_object_set_new_nocheck(row, r->fields[i], json_string_nocheck(cell));
        }
    }
    json_array_append_new(r->rows, row);
    return ERR_OK;
}

json_t *device_rows_read(const char *name, const char *bytes, size_t length, json_t *headings,
                         char ret_why[CSV_TABLE_WHY_LEN])
{
    struct reading r = {.rows = json_array(), .headings = headings};
    struct csv_table_text text = {bytes, bytes + length};
    const struct csv_table_reader reader = {.name = name,
                                            .columns = columns,
                                            .columns_n = COLUMNS,
                                            .read = csv_table_from_text,
                                            .source = &text,
                                            .row = take_row,
                                            .context = &r};

    const enum err err = csv_table_read(&reader, ret_why);
    if (err == ERR_OK) {
        return r.rows;
    }

    if (err == ERR_TOO_BIG) {
        snprintf(ret_why, CSV_TABLE_WHY_LEN, "%.200s has more than %d columns or %d rows", name,
                 DEVICE_ROWS_COLUMNS_MAX, DEVICES_MAX);
    }
    json_decref(r.rows);
    return NULL;
}

const char *device_rows_cell(const json_t *row, const char *column)
{
    const char *cell = json_string_value(json_object_get(row, column));
    return cell != NULL ? cell : "";
}

/* Whether a spreadsheet would take the cell for a number, and change it. */
static bool is_fragile(const char *cell)
{
    return cell[0] == '+' ||
           (number_is_whole(cell) && (cell[0] == '0' || strlen(cell) > SPREADSHEET_DIGITS));
}

void device_rows_put(FILE *f, const char *cell)
{
    if (strpbrk(cell, ",\"\n") == NULL) {
        fprintf(f, is_fragile(cell) ? "=\"%s\"" : "%s", cell);
        return;
    }

    fputc('"', f);
    for (; *cell != '\0'; cell++) {
        if (*cell == '"') {
            fputc('"', f);
        }
        fputc(*cell, f);
    }
    fputc('"', f);
}

static void write_row(FILE *f, const json_t *row, json_t *headings)
{
    const char *gap = "";
    for (void *at = json_object_iter(headings); at != NULL;
         at = json_object_iter_next(headings, at)) {
        fputs(gap, f);
        device_rows_put(f, device_rows_cell(row, json_object_iter_key(at)));
        gap = ",";
    }
    fputc('\n', f);
}

char *device_rows_text(const json_t *rows, json_t *headings)
{
    char *text = NULL;
    size_t length = 0;
    FILE *f = memory_text(&text, &length);

    write_row(f, headings, headings);
    for (size_t i = 0; i < json_array_size(rows); i++) {
        write_row(f, json_array_get(rows, i), headings);
    }
    memory_text_end(f);
    return text;
}
