/* device_rows: a table of devices as JSON, with any columns that its user has added.
 *
 * A row is an object of its cells that are not empty, by their heading in lower case. */
#ifndef CLUSTER_SITE_DEVICE_ROWS_H
#define CLUSTER_SITE_DEVICE_ROWS_H

#include "node/config/csv_table.h"

#include <jansson.h>
#include <stdio.h>

#define DEVICE_ROWS_COLUMNS_MAX 256

/* A new array of the rows; NULL after an error, which `ret_why` then names. The object `headings`
 * gets each heading that it lacks, by its form in lower case. */
json_t *device_rows_read(const char *name, const char *bytes, size_t length, json_t *headings,
                         char ret_why[CSV_TABLE_WHY_LEN]);
/* The table in UTF-8, with commas. The caller frees it. */
char *device_rows_text(const json_t *rows, json_t *headings);

/* Empty if the row is NULL, or lacks the cell. */
const char *device_rows_cell(const json_t *row, const char *column);
/* Write a cell so that a spreadsheet does not change it. */
void device_rows_put(FILE *f, const char *cell);

#endif
