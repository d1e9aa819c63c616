#include "node/config/csv_heading.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/config/csv_lines.h"

#include <csv.h>
#include <ctype.h>
#include <string.h>
#include <strings.h>

#define NUMBER_DIGITS_MAX 9 /* so that the number of a column fits 32 bits */

struct search {
    const struct csv_table_reader *reader;
    struct csv_heading *heading;
    size_t places_n;
    size_t places_room;
    size_t titles_room;
    bool wants_all;
};

static bool is_blank(char c)
{
    return c == ' ' || c == '\t' || c == '\n';
}

static void drop_blanks(const char **cell, size_t *length)
{
    while (*length > 0 && is_blank((*cell)[*length - 1])) {
        (*length)--;
    }
    while (*length > 0 && is_blank(**cell)) {
        (*cell)++;
        (*length)--;
    }
}

void csv_heading_trim(const char **cell, size_t *length)
{
    drop_blanks(cell, length);

    if (*length >= 3 && memcmp(*cell, "=\"", 2) == 0 && (*cell)[*length - 1] == '"') {
        *cell += 2;
        *length -= 3;
        drop_blanks(cell, length);
    }
}

static bool read_number(const char *digits, size_t length, uint32_t *ret)
{
    if (length == 0 || length > NUMBER_DIGITS_MAX) {
        return false;
    }

    for (size_t i = 0; i < length; i++) {
        if (!isdigit((unsigned char)digits[i])) {
            return false;
        }
        *ret = *ret * 10 + (uint32_t)(digits[i] - '0');
    }
    return true;
}

static bool matches(const char *wanted, const char *cell, size_t length, uint32_t *ret_number)
{
    /* A month of call records has 170,000 headings, and most cells differ at once. */
    if (!is_blank(wanted[0]) &&
        tolower((unsigned char)wanted[0]) != tolower((unsigned char)*cell)) {
        return false;
    }

    size_t wanted_n = strlen(wanted);
    drop_blanks(&wanted, &wanted_n);
    *ret_number = 0;

    const bool family = wanted_n >= 2 && memcmp(wanted + wanted_n - 2, " #", 2) == 0;
    if (!family) {
        return length == wanted_n && strncasecmp(cell, wanted, length) == 0;
    }

    const size_t stem = wanted_n - 1;
    return length > stem && strncasecmp(cell, wanted, stem) == 0 &&
           read_number(cell + stem, length - stem, ret_number);
}

static void add_place(struct search *search, struct csv_heading_place place)
{
    struct csv_heading *heading = search->heading;
    heading->places =
        memory_grow(heading->places, search->places_n, &search->places_room, sizeof place);
    heading->places[search->places_n++] = place;
}

static void add_title(struct search *search, uint32_t position, const char *cell, size_t length)
{
    struct csv_heading *heading = search->heading;
    char *title = memory_new(length * CSV_LINES_UTF8_FACTOR + 1, 1);
    if (length > 0) {
        (void)csv_lines_to_utf8(cell, length, title);
    }

    heading->titles =
        memory_grow(heading->titles, position, &search->titles_room, sizeof *heading->titles);
    heading->titles[position] = title;
    add_place(search,
              (struct csv_heading_place){search->reader->columns_n - 1, position + 1, position});
}

static void on_cell(void *bytes, size_t length, void *context)
{
    struct search *search = context;
    struct csv_heading *heading = search->heading;
    const uint32_t position = heading->cells_n++;

    const char *cell = bytes;
    csv_heading_trim(&cell, &length);
    if (search->wants_all) {
        add_title(search, position, cell, length);
    }
    if (length == 0) {
        return;
    }
    heading->named_n = heading->cells_n;

    const uint32_t named_n = search->reader->columns_n - (search->wants_all ? 1 : 0);
    for (uint32_t column = 0; column < named_n; column++) {
        struct csv_heading_place place = {.column = column, .position = position};
        if (matches(search->reader->columns[column].heading, cell, length, &place.number)) {
            add_place(search, place);
        }
    }
}

static int by_column(const void *left, const void *right)
{
    const struct csv_heading_place *a = left;
    const struct csv_heading_place *b = right;

    if (a->column != b->column) {
        return compare(a->column, b->column);
    }
    if (a->number != b->number) {
        return compare(a->number, b->number);
    }
    return compare(a->position, b->position);
}

/* Sort the places, and keep the first of each heading that occurs twice. */
static void index_places(const struct search *search)
{
    struct csv_heading *heading = search->heading;
    struct csv_heading_place *places = heading->places;
    if (search->places_n > 0) {
        qsort(places, search->places_n, sizeof *places, by_column);
    }

    size_t from = 0;
    uint32_t kept = 0;
    for (uint32_t column = 0; column < search->reader->columns_n; column++) {
        const uint32_t first = kept;
        for (; from < search->places_n && places[from].column == column; from++) {
            if (kept == first || places[kept - 1].number != places[from].number) {
                places[kept++] = places[from];
            }
        }

        heading->first[column + 1] = kept;
        heading->found_n += kept > first;
        heading->missing_n += kept == first && search->reader->columns[column].required;
    }
}

static struct csv_heading split(const struct csv_table_reader *reader, const char *line,
                                size_t length, char separator)
{
    struct csv_heading heading = {
        .separator = separator,
        .first = memory_new(reader->columns_n + 1, sizeof *heading.first),
    };
    struct search search = {.reader = reader, .heading = &heading};
    search.wants_all = strcmp(reader->columns[reader->columns_n - 1].heading, CSV_TABLE_ALL) == 0;

    struct csv_parser parser;
    memory_need(csv_init(&parser, 0) == 0);
    csv_set_delim(&parser, (unsigned char)separator);
    csv_set_blk_size(&parser, length + 1);
    memory_need(csv_parse(&parser, line, length, on_cell, NULL, &search) == length);
    csv_free(&parser);

    index_places(&search);
    return heading;
}

static bool is_better(const struct csv_heading *a, const struct csv_heading *b)
{
    if (a->missing_n != b->missing_n) {
        return a->missing_n < b->missing_n;
    }
    return a->found_n > b->found_n;
}

void csv_heading_init(const struct csv_table_reader *reader, const char *line, size_t length,
                      char preferred, struct csv_heading *ret)
{
    struct csv_heading best = split(reader, line, length, preferred);

    for (const char *separator = ",;\t"; *separator != '\0'; separator++) {
        if (*separator == preferred || memchr(line, *separator, length) == NULL) {
            continue;
        }

        struct csv_heading other = split(reader, line, length, *separator);
        if (is_better(&other, &best)) {
            const struct csv_heading worse = best;
            best = other;
            other = worse;
        }
        csv_heading_deinit(&other);
    }
    *ret = best;
}

void csv_heading_deinit(struct csv_heading *heading)
{
    for (uint32_t i = 0; heading->titles != NULL && i < heading->cells_n; i++) {
        free(heading->titles[i]);
    }
    free(heading->titles);
    free(heading->places);
    free(heading->first);
    *heading = (struct csv_heading){0};
}

uint32_t csv_heading_count(const struct csv_heading *heading, uint32_t column)
{
    return heading->first[column + 1] - heading->first[column];
}
