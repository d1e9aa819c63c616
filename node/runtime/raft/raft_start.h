/* raft_start: ties a node's Raft folder to the state folder around it.
 *
 * The command writes the same random mark into both (cluster/lab/host/disk/start_mark.h). A log
 * with another mark was put back from a copy. It may lack entries that the node has
 * acknowledged. */
#ifndef NODE_RUNTIME_RAFT_RAFT_START_H
#define NODE_RUNTIME_RAFT_RAFT_START_H

#include "node/base/err.h"

#define RAFT_START_FILE "start-mark"
#define RAFT_START_LEN  32

/* Whether the state folder has a mark, and the Raft folder inside it has another or none. */
bool raft_start_differs(const char *folder);
/* Give a new Raft folder the mark of the state folder, if that has one.
 * Errors   ERR_IO  see errno */
MUST_CHECK enum err raft_start_inherit(const char *folder);

#endif
