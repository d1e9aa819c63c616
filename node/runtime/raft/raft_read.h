/* raft_read: reads the Raft folder of a node that does not run, and replays its log to the end. */
#ifndef NODE_RUNTIME_RAFT_RAFT_READ_H
#define NODE_RUNTIME_RAFT_RAFT_READ_H

#include "node/runtime/raft/raft_image.h"

#define RAFT_READ_TEXT_LEN 512

struct raft_read {
    struct raft_image image; /* all entries, committed or not; the caller deinits it */
    uint64_t current_term;   /* may be later than the term of the last entry */
};

/* Read `folder`, which must be a copy unless its own node reads it: libraft renames and truncates
 * files as it loads them. The caller has compared the folder's stamp with `topology`; the image's
 * stamp stays zero.
 *
 * ret_text  after an error but ERR_UNKNOWN, a sentence that names the file or the folder
 * Errors    ERR_UNKNOWN  it holds no entry and no snapshot
 *           ERR_INVALID  its snapshot does not fit the topology
 *           those of raft_disk_check */
MUST_CHECK enum err raft_read_folder(const char *folder, const struct topology *topology,
                                     char ret_text[RAFT_READ_TEXT_LEN], struct raft_read *ret);

#endif
