/* oldest_peer: the oldest release that may run in one cluster with this one.
 *
 * No code serves the processes of a release before it, so they are refused: by a node in
 * node/runtime/raft/raft_greeting.h, and by the command in cluster/lab/host/process/old_peer.h.
 * The files that they have stored still open (docs/releases.md). */
#ifndef NODE_BASE_OLDEST_PEER_H
#define NODE_BASE_OLDEST_PEER_H

#define OLDEST_PEER "1.5.0"
/* The versions before it, as a pattern of the shell. */
#define OLDEST_PEER_BEFORE "0.*|1.[0-4].*"
#define OLDEST_PEER_ADVICE "stop the cluster, upgrade all its hosts, and start it again"

#endif
