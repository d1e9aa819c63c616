/* csv_heading: finds the heading of a table, its separator, and where the wanted columns are. */
#ifndef NODE_CONFIG_CSV_HEADING_H
#define NODE_CONFIG_CSV_HEADING_H

#include "node/config/csv_table.h"

struct csv_heading_place {
    uint32_t column;   /* among the wanted columns */
    uint32_t number;   /* within its family, or 0 */
    uint32_t position; /* among the cells of a row, from 0 */
};

struct csv_heading {
    char separator;
    uint32_t cells_n;
    uint32_t named_n; /* up to the last cell that has a name: a spreadsheet pads the heading */

    /* Sorted by column and number. Those of column c are places[first[c]] up to first[c + 1]. */
    struct csv_heading_place *places;
    uint32_t *first;
    char **titles; /* of all cells, if the reader wants CSV_TABLE_ALL; else NULL */

    uint32_t found_n;   /* wanted columns that the line has */
    uint32_t missing_n; /* required columns that it lacks */
};

/* Read `line` as a heading, with the separator that finds the most columns; `preferred` wins a tie.
 * Release the result with csv_heading_deinit. */
void csv_heading_init(const struct csv_table_reader *reader, const char *line, size_t length,
                      char preferred, struct csv_heading *ret);
void csv_heading_deinit(struct csv_heading *heading);

/* How many cells of a row belong to the column. */
uint32_t csv_heading_count(const struct csv_heading *heading, uint32_t column);

/* Drop the outer blanks of a cell, and the ="..." that makes a spreadsheet keep leading zeros. */
void csv_heading_trim(const char **cell, size_t *length);

#endif
