/* node_state: brings a node's Raft folder into agreement with its topology, before libraft opens
 * it (docs/reference/running.md). */
#ifndef NODE_MAIN_NODE_STATE_H
#define NODE_MAIN_NODE_STATE_H

#include "node/main/main_common.h"
#include "node/registry/registry_era.h"

#define NODE_STATE_JOINED "joined" /* marker file: the node has stored a term and a vote */

/* Refuse an old copy of the log, and make a node without one abstain (main_folder.h).
 * Install the carried state that lies beside the topology file, unless the folder has grown from it
 * already. Then check the folder's stamp, or write one if it has none. Errors are logged.
 * Damage in the folder is left for raft_disk_check, which must follow. If the node has voted
 * before, a folder without a vote is left as it is, unless a new era begins.
 *
 * ret_starts  the node's incarnation must be above this
 * ret_era     the era that the carried state begins, if any
 * Returns an exit code: 78 if the state was stored under another roster. */
MUST_CHECK int node_state_prepare(const struct main_options *options, const char *folder,
                                  struct incarnation *ret_starts, struct registry_era *ret_era);

#endif
