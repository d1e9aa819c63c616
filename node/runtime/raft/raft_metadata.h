/* raft_metadata: the two files in which libraft keeps its term and its vote. It writes them
 * alternately, so that one is intact after any crash. The format is that of <raft/uv.h>. */
#ifndef NODE_RUNTIME_RAFT_RAFT_METADATA_H
#define NODE_RUNTIME_RAFT_RAFT_METADATA_H

#include "node/base/err.h"

#include <stddef.h>
#include <stdint.h>

#define RAFT_METADATA_LEN 32

/* Check the files in a folder as libraft would read them.
 *
 * has_log   there are entries or a snapshot, so a metadata file must exist
 * log_term  the term of the newest entry; the stored term must not be lower
 * text      of at least `cap` bytes; a sentence that names the file, if the result is not ERR_OK
 * Errors    ERR_CORRUPT, ERR_IO */
MUST_CHECK enum err raft_metadata_check(const char *folder, bool has_log, uint64_t log_term,
                                        char *text, size_t cap);

/* For a folder without a log: remove the term of a bootstrap that was cut short. libraft stores
 * term 1 before the first entry, and never bootstraps a folder that has a term (uvBootstrap). */
MUST_CHECK enum err raft_metadata_undo_bootstrap(const char *folder, char *text, size_t cap);

#endif
