/* store_mark: tells a side's database from any copy of it.
 *
 * Each start draws a random mark, and each commit is counted. The database has both in its table
 * Mark, and the state folder in its file `reached`. A copy from an earlier start, or from another
 * side, has another mark. One from earlier in the last start has fewer commits, and so has a
 * database that has lost its write-ahead log.
 *
 * The file is one line, "1 MARK COMMITS NEXT": the format, and three numbers in hexadecimal. NEXT
 * is the mark that a start is about to store. The file follows each commit, and is synced at most
 * twice a second, so a power cut may leave it behind the database, but never ahead. */
#ifndef NODE_RUNTIME_STORE_STORE_MARK_H
#define NODE_RUNTIME_STORE_STORE_MARK_H

#include "node/base/err.h"
#include "node/runtime/os/loop.h"

#include <sqlite3.h>
#include <stdint.h>

struct store_mark {
    int fd; /* of the file; -1: not open */
    sqlite3_stmt *count;
    uint64_t mark, commits;
    struct instant sync_at;
};

/* Check the database against the folder `dir`, before anything is written to it. A copy passes only
 * if a marker of node/base/wiped.h says that its loss is known.
 *
 * Errors  ERR_CORRUPT  it is a copy
 *         ERR_VERSION  the file has a later format
 *         ERR_IO       one of the two cannot be read
 * The log says why, and what to do. */
MUST_CHECK enum err store_mark_check(sqlite3 *db, const char *dir, const char *file);

/* Give the database the mark of this start. The caller calls
 * store_mark_deinit, also after an error. Errors are logged. */
MUST_CHECK enum err store_mark_init(struct store_mark *m, sqlite3 *db, const char *dir);
void store_mark_deinit(struct store_mark *m);

/* Count the transaction that is open. false: it must be rolled back. */
bool store_mark_count(struct store_mark *m);
/* That transaction is on disk. This may wait for the disk, as the commit has. */
void store_mark_committed(struct store_mark *m);

#endif
