/* raft_stamp: the file in a node's Raft folder that says how to read the ids stored there.
 *
 * It is one line: "1 ROSTER GENERATION", the format, the roster's hash in hexadecimal, and a
 * number. The releases before it wrote none. */
#ifndef NODE_RUNTIME_RAFT_RAFT_STAMP_H
#define NODE_RUNTIME_RAFT_RAFT_STAMP_H

#include "node/base/err.h"

#include <stdint.h>

#define RAFT_STAMP_FILE "stamp"

struct raft_stamp {
    uint64_t roster;     /* roster_hash */
    uint64_t generation; /* of the image that the log grew from; 0: it grew from nothing */
};

/* Errors   ERR_UNKNOWN  there is no stamp
 *          ERR_VERSION  it is of another format
 *          ERR_CORRUPT  it is no stamp
 *          ERR_IO       see errno
 * `*ret` is unchanged after each. */
MUST_CHECK enum err raft_stamp_read(const char *folder, struct raft_stamp *ret);
/* The same for the text of the file, with the errors ERR_VERSION and ERR_CORRUPT. */
MUST_CHECK enum err raft_stamp_parse(const char *text, struct raft_stamp *ret);
/* Write it atomically and durably. Errors as whole_file_write. */
MUST_CHECK enum err raft_stamp_write(const char *folder, struct raft_stamp stamp);

#endif
