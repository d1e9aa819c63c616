/* store_file: opens and checks a store's database file, and rescues its rows if it is damaged.
 *
 * Only real damage is reported as damage. The damaged file is left untouched, and its readable rows
 * are written to FILE.rescued. If FILE is missing at the next start, FILE.rescued replaces it. */
#ifndef NODE_RUNTIME_STORE_STORE_FILE_H
#define NODE_RUNTIME_STORE_STORE_FILE_H

#include "node/runtime/store/store.h"
#include "node/runtime/store/store_mark.h"

#define STORE_FILE_PATH_LEN 4096
#define STORE_FILE_VERSION  1

struct store_file {
    const struct store_backend *backend;
    bool twin; /* another process keeps the same rows, and can refill this file */
    char path[STORE_FILE_PATH_LEN];
    sqlite3 *db; /* closed by store_file_close */
    struct store_mark mark;
};

/* Errors  as store_new; the log says which file, why, and what to do */
MUST_CHECK enum err store_file_open(struct store_file *file, const char *dir,
                                    const struct store_backend *backend, bool twin);
void store_file_close(struct store_file *file);

/* Report that the file cannot be used; returns `err`. */
enum err store_file_refuse(struct store_file *file, enum err err, const char *why);

#endif
