/* database: maps SQLite result codes to our errors, and checks that a file is intact.
 *
 * Only SQLITE_CORRUPT, SQLITE_NOTADB and a failed page check mean that the file is damaged. All
 * other errors are transient or come from the machine, and leave the file as it was. */
#ifndef NODE_DATABASE_DATABASE_H
#define NODE_DATABASE_DATABASE_H

#include "node/base/err.h"

#include <sqlite3.h>
#include <stddef.h>

/* Map an SQLite result code to an error:
 *
 * ERR_OK       OK, ROW, DONE
 * ERR_CORRUPT  the file is damaged, or is not a database
 * ERR_TIMEOUT  another connection held a lock for longer than our busy timeout
 * ERR_FULL     the disk is full
 * ERR_MEMORY   out of memory
 * ERR_IO       anything else: the file cannot be opened, read or written */
MUST_CHECK enum err database_err(int code);

/* Check all pages. `ret_why` describes the damage (ERR_CORRUPT), or why the check could not run
 * (errors as database_err). */
MUST_CHECK enum err database_check(sqlite3 *db, char *ret_why, size_t size);

#endif
