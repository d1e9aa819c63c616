/* unsynced: the contents of files before their unsynced writes, so that a power cut can take these
 * writes back.
 *
 * Only the content and the length of files are lost. Creating, renaming or removing a file takes
 * effect at once, as on a disk that is mounted with `dirsync`. */
#ifndef CLUSTER_LAB_FAULT_UNSYNCED_H
#define CLUSTER_LAB_FAULT_UNSYNCED_H

#include "node/base/err.h"

#include <stddef.h>
#include <sys/types.h>

#define UNSYNCED_BYTES_MAX (64u << 20) /* per file; beyond this a kernel would write back too */

struct unsynced_file;

/* Initialize to zero. */
struct unsynced {
    struct unsynced_file *files;
};

/* Call before writing `length` bytes at offset `at`, to save what they overwrite. `fd` must be open
 * for reading and writing.
 * Errors  ERR_IO; errno says why */
MUST_CHECK enum err unsynced_note(struct unsynced *u, int fd, off_t at, size_t length);
/* Mark the file's current content as synced. */
void unsynced_keep(struct unsynced *u, int fd);
/* Take back all unsynced writes.
 * Errors  ERR_IO  some could not be taken back */
MUST_CHECK enum err unsynced_lose(struct unsynced *u);

#endif
