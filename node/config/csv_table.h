/* csv_table: reads a table from CSV text as people save it, one row at a time.
 *
 * The text may be UTF-8, UTF-16 or Windows-1252, with any line ends. Its cells may be separated by
 * commas, semicolons or tabs. Lines before the heading, such as a title, are skipped. The caller
 * names the columns that it needs, and never sees the others. */
#ifndef NODE_CONFIG_CSV_TABLE_H
#define NODE_CONFIG_CSV_TABLE_H

#include "node/base/err.h"

#include <stddef.h>
#include <stdint.h>

#define CSV_TABLE_WHY_LEN  320
#define CSV_TABLE_ROW_MAX  ((size_t)16 * 1024 * 1024) /* bytes; the number of cells has no limit */
#define CSV_TABLE_CELL_MAX ((size_t)64 * 1024)        /* bytes, in a column that the caller names */

#define CSV_TABLE_ALL "*" /* as the last heading: the family of all columns, from left to right */

struct csv_table_column {
    /* Compared without regard to case or outer blanks. A heading that ends in " #" stands for a
     * family of numbered columns: "DEVICE NAME #" matches DEVICE NAME 1, DEVICE NAME 2, and so on.
     * If a table has a heading twice, the first counts. */
    const char *heading;
    bool required; /* the heading row is the first that has all required columns */
};

struct csv_table_row;

struct csv_table_reader {
    const char *name; /* of the file, for messages */
    const struct csv_table_column *columns;
    uint32_t columns_n;

    /* Fill `bytes`. Returns the count, 0 at the end, or -1 after an error. */
    long (*read)(void *source, char *bytes, size_t room);
    void *source;

    /* Called for each row that is not blank. Any result but ERR_OK ends the reading. */
    enum err (*row)(void *context, const struct csv_table_row *row);
    void *context;
};

/* Read a whole table. A text without any cell is an empty table.
 * Errors   ERR_IO, ERR_INVALID  `ret_why` has a sentence that begins with the file's name
 *          any error of `row`   `ret_why` is empty */
MUST_CHECK enum err csv_table_read(const struct csv_table_reader *reader,
                                   char ret_why[CSV_TABLE_WHY_LEN]);

/* A `read` function whose source is a FILE. */
long csv_table_from_file(void *file, char *bytes, size_t room);
/* One whose source is in memory. */
struct csv_table_text {
    const char *at, *end;
};
long csv_table_from_text(void *text, char *bytes, size_t room);

/* The cell of `columns[column]`, as UTF-8 without outer blanks; empty if the row or the table lacks
 * it. For a family, the cell with the lowest number. Valid until `row` returns. */
const char *csv_table_cell(const struct csv_table_row *row, uint32_t column);
/* The cells of a family, in the order of their numbers. The count is that of the heading, so it
 * includes empty cells. For any other column it is 1, or 0 if the table lacks the column. */
uint32_t csv_table_count(const struct csv_table_row *row, uint32_t column);
const char *csv_table_nth(const struct csv_table_row *row, uint32_t column, uint32_t nth);
/* The heading of such a cell, in the family CSV_TABLE_ALL. */
const char *csv_table_title(const struct csv_table_row *row, uint32_t column, uint32_t nth);
/* The line on which the row begins, from 1. */
uint64_t csv_table_line(const struct csv_table_row *row);
/* Whether the row has more cells than the heading. */
bool csv_table_overlong(const struct csv_table_row *row);

/* Whether a spreadsheet has turned a long number into a form like 4.42079E+11, losing digits. */
bool csv_table_rounded(const char *cell);

#endif
