#include "cluster/terminal/spreadsheet.h"

#include <ctype.h>
#include <string.h>

#define FORMULA_STARTS "=+-@"
#define SEPARATORS     ",;" /* a spreadsheet in a German or French locale splits at semicolons */

static bool is_blank(char c)
{
    return c == ' ' || iscntrl((unsigned char)c);
}

/* Importers skip blanks and quotes before they look for a formula. */
static bool is_formula(const char *text)
{
    while (*text != '\0' && (is_blank(*text) || *text == '"')) {
        text++;
    }
    return *text != '\0' && strchr(FORMULA_STARTS, *text) != NULL;
}

/* Control characters become blanks, so a row is one line, and cannot steer a terminal. */
static void put_text(FILE *out, const char *text)
{
    const bool quoted = strpbrk(text, SEPARATORS "\"") != NULL;
    if (quoted) {
        fputc('"', out);
    }

    for (const char *c = text; *c != '\0'; c++) {
        const bool may_begin_cell = c == text || c[-1] == ';';
        if (may_begin_cell && is_formula(c)) {
            fputc('\'', out);
        }
        if (*c == '"') {
            fputc('"', out);
        }
        fputc(is_blank(*c) ? ' ' : *c, out);
    }

    if (quoted) {
        fputc('"', out);
    }
}

static void put_cell(FILE *out, size_t column, const json_t *value)
{
    if (column > 0) {
        fputc(',', out);
    }

    if (json_is_string(value)) {
        put_text(out, json_string_value(value));
    } else if (json_is_integer(value)) {
        fprintf(out, "%lld", (long long)json_integer_value(value));
    } else if (json_is_real(value)) {
        fprintf(out, "%.17g", json_real_value(value));
    } else if (json_is_boolean(value)) {
        fputs(json_is_true(value) ? "true" : "false", out);
    }
}

void spreadsheet_head(FILE *out, const json_t *columns)
{
    for (size_t i = 0; i < json_array_size(columns); i++) {
        put_cell(out, i, json_array_get(columns, i));
    }
    fputc('\n', out);
}

void spreadsheet_row(FILE *out, const json_t *columns, const json_t *row)
{
    for (size_t i = 0; i < json_array_size(columns); i++) {
        put_cell(out, i, json_object_get(row, json_string_value(json_array_get(columns, i))));
    }
    fputc('\n', out);
}

const char *spreadsheet_plain(const char *cell)
{
    return cell[0] == '\'' && is_formula(cell + 1) ? cell + 1 : cell;
}
