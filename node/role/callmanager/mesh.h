/* mesh: the SDL messages between CallManagers about calls that span two nodes.
 *
 * Offers and legs go from the owner of a call to the server of a device, keys the other way. When a
 * session goes down, or the registry marks a service or node down, every call shared with that node
 * is preserved or dropped.
 *
 * Source: docs/development/protocol/sdl.md, "Calls and failures". */
#ifndef NODE_ROLE_CALLMANAGER_MESH_H
#define NODE_ROLE_CALLMANAGER_MESH_H

#include "node/base/topology.h"
#include "node/role/callmanager/party.h"
#include "proto/msg.h"

struct mesh_peer {
    bool up; /* the SDL session with this node is up */
};

#define MESH_ANY_INCARNATION 0x10000u

void mesh_start(struct callmanager *cm);
void mesh_stop(struct callmanager *cm);
void mesh_link_up(struct callmanager *cm, struct proc_id peer);
void mesh_link_down(struct callmanager *cm, struct proc_id peer);
bool mesh_is_up(const struct callmanager *cm, struct proc_id node);
/* Handle a message from another CallManager (SDL) or from the local CTI Manager (LOCAL). */
void mesh_message(struct callmanager *cm, enum link link, struct proc_id peer,
                  const struct msg *msg);
/* Preserve or drop the calls shared with a lost CallManager. `incarnation` is the low 16 bits of
 * its incarnation, or MESH_ANY_INCARNATION. */
void mesh_node_lost(struct callmanager *cm, struct proc_id node, uint32_t incarnation);
/* The node's CallManager has a new incarnation: preserve or drop our legs in the calls of its older
 * ones. */
void mesh_node_restarted(struct callmanager *cm, struct proc_id node, uint32_t incarnation);
/* Tell the other node of a leg that this one has given up. */
void mesh_gone(struct callmanager *cm, struct proc_id to, struct call_id call,
               struct device_id device, enum reason reason);
/* Offer a call to the server of a party. */
void mesh_offer(struct callmanager *cm, const struct party *p);
/* Report at the route point, which `server` holds, that a call routed from there has failed. */
void mesh_failed(struct callmanager *cm, struct proc_id server, struct call_id call,
                 struct device_id route_point, enum reason reason);

#endif
