/* device_trunk: the trunks of this node's groups, which it serves without a registration (ADR
 * 0030). The edge watches a real SIP trunk. A trunk in a fleet is watched here, by its keepalives.
 *
 * Source: docs/development/protocol/station.md, "Trunks". */
#ifndef NODE_ROLE_CALLMANAGER_DEVICE_TRUNK_H
#define NODE_ROLE_CALLMANAGER_DEVICE_TRUNK_H

#include "proto/world.h"

struct callmanager;

/* The service starts. */
void device_trunk_open(struct callmanager *cm);
/* See a STATION message before the other devices' handlers. Returns true if nothing is left to
 * do. */
bool device_trunk_message(struct callmanager *cm, struct proc_id peer, const struct msg *msg);
void device_trunk_link_down(struct callmanager *cm, struct proc_id peer);
/* Remove the legs of silent trunks. `late` is how long this process itself did not run. */
void device_trunk_scan(struct callmanager *cm, struct duration late);

#endif
