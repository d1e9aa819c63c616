/* rescue: copies the readable rows of a damaged database into a new one.
 *
 * Each table is read from both ends up to the damage, so rows between two damaged pages of one
 * table are lost. A row whose Checksum is not that of its Item is left out. */
#ifndef NODE_RUNTIME_STORE_RESCUE_H
#define NODE_RUNTIME_STORE_RESCUE_H

#include <sqlite3.h>
#include <stdint.h>

/* Copy the rows of every table that exists in `fresh`. Returns false if `fresh` cannot be
 * written. */
bool rescue_rows(sqlite3 *damaged, sqlite3 *fresh, uint64_t *ret_rows);

#endif
