/* peers: which process may dial which on each link (docs/development/protocol.md, "Links"). Keys
 * identify a peer; this module decides which links it may use. */
#ifndef PROTO_PEERS_H
#define PROTO_PEERS_H

#include "node/base/topology.h"
#include "proto/msg.h"

/* Returns false unless both are processes of the topology. Operators are not checked here. */
bool peers_may_dial(const struct topology *t, enum link link, struct proc_id dialler,
                    struct proc_id listener);

#endif
