/* unfinished: a note that a command leaves for its next try, in case it fails or is killed.
 *
 * The command writes the note before its commit, and removes it when it has told the user
 * everything. There is one note of each `kind`. Its `key` says what was tried, so that a command
 * that does something else does not take it. */
#ifndef CLUSTER_LAB_HOST_UNFINISHED_H
#define CLUSTER_LAB_HOST_UNFINISHED_H

#include "cluster/lab/host/workdir.h"

#define UNFINISHED_FILE    "unfinished-" /* and the kind */
#define UNFINISHED_EDIT    "edit"
#define UNFINISHED_RESTORE "restore"
#define UNFINISHED_DOWN    "down"
#define UNFINISHED_RUN     "run"
#define UNFINISHED_DELAY   "delay"

/* Prints any error. */
MUST_CHECK int unfinished_write(const struct cluster *c, const char *kind, uint64_t key,
                                const char *text);
/* `ret` is empty if there is no note with this key. Prints any error. */
MUST_CHECK int unfinished_read(const struct cluster *c, const char *kind, uint64_t key, char *ret,
                               size_t size);
void unfinished_remove(const struct cluster *c, const char *kind);

#endif
