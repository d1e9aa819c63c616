/* retry_note: a note that a command leaves for its next try, in case it fails or is killed.
 *
 * The command writes the note before its commit, and removes it when it has told the user
 * everything. There is one note of each `kind`. Its `key` says what was tried, so that a command
 * that does something else does not take it. */
#ifndef CLUSTER_LAB_HOST_WORKDIR_RETRY_NOTE_H
#define CLUSTER_LAB_HOST_WORKDIR_RETRY_NOTE_H

#include "cluster/lab/host/workdir/workdir.h"

#define RETRY_NOTE_FILE    "unfinished-" /* and the kind */
#define RETRY_NOTE_EDIT    "edit"
#define RETRY_NOTE_RESTORE "restore"
#define RETRY_NOTE_DOWN    "down"
#define RETRY_NOTE_RUN     "run"
#define RETRY_NOTE_DELAY   "delay"

/* Prints any error. */
MUST_CHECK int retry_note_write(const struct cluster *c, const char *kind, uint64_t key,
                                const char *text);
/* `ret` is empty if there is no note with this key. Prints any error. */
MUST_CHECK int retry_note_read(const struct cluster *c, const char *kind, uint64_t key, char *ret,
                               size_t size);
void retry_note_remove(const struct cluster *c, const char *kind);

#endif
