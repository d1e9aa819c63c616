/* table: a plain table on stdout, with columns as wide as they must be. On a terminal that is too
 * narrow the columns of sentences are wrapped at spaces, and what still does not fit continues
 * below; for a pipe a row is one line. */
#ifndef CLUSTER_TERMINAL_TABLE_H
#define CLUSTER_TERMINAL_TABLE_H

#include "cluster/terminal/columns.h"

#include <jansson.h>
#include <stdint.h>

struct table;

/* COLUMN_END ends the list. */
struct table *table_new(const enum column *columns);
#define TABLE_OF(...) table_new((const enum column[]){__VA_ARGS__, COLUMN_END})
/* Replace the heading of a column, counted from 0. */
void table_rename(struct table *t, size_t column, const char *head);
/* Begin a row; then one cell after the other. */
void table_row(struct table *t);
void table_cell(struct table *t, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* A cell with a number, or "-" if it is unknown. */
void table_number(struct table *t, bool known, uint64_t v);
/* The width of the longest cell or the heading of a column. */
int table_width(const struct table *t, size_t column);
/* Print and free. */
void table_end(struct table **t);
/* As table_end, for a table that will be redrawn: prints only its first lines and returns their
 * number. */
uint32_t table_end_within(struct table **t, uint32_t lines_max);
/* As table_end, with a message on stderr if there are no rows. */
void table_end_or(struct table **t, const char *none);

/* Print an object on stdout in one piece, and release it. */
void table_json(json_t *root);

#endif
