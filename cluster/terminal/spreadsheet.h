/* spreadsheet: rows as CSV (RFC 4180, with LF line ends) that is safe to open in a spreadsheet.
 *
 * Callers and clients choose some of the texts. A spreadsheet would run one that begins like a
 * formula, so such a text gets an apostrophe in front. */
#ifndef CLUSTER_TERMINAL_SPREADSHEET_H
#define CLUSTER_TERMINAL_SPREADSHEET_H

#include <jansson.h>
#include <stdio.h>

/* Write the heading: `columns` is a list of names. */
void spreadsheet_head(FILE *out, const json_t *columns);
/* Write these keys of an object. A key that is missing or null gives an empty cell. */
void spreadsheet_row(FILE *out, const json_t *columns, const json_t *row);
/* The text of a cell that was written so, without the apostrophe in front. */
const char *spreadsheet_plain(const char *cell);

#endif
