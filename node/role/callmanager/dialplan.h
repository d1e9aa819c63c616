/* dialplan: resolves a dialled number to a device and the node that serves it. */
#ifndef NODE_ROLE_CALLMANAGER_DIALPLAN_H
#define NODE_ROLE_CALLMANAGER_DIALPLAN_H

#include "node/base/topology.h"

#define DIALPLAN_HOPS_MAX 4 /* forwards and recovery numbers in a row */

struct callmanager;

struct dialplan_target {
    struct device_id device;
    enum device_kind kind;
    struct proc_id owner;
    char number[NUMBER_LEN]; /* after forwarding */
};

/* Follow the registry's forwards, look the number up in the topology, and find the device's owner.
 * A route point without an owner leads to its recovery number (configuration recovery.<number>).
 *
 * ret_target  set only if the result is NONE or UNREGISTERED
 * Returns     NONE, UNKNOWN_NUMBER, UNREGISTERED, BUSY (a forwarding loop) */
enum reason dialplan_resolve(const struct callmanager *cm, const char *number,
                             struct dialplan_target *ret_target);
/* As dialplan_resolve, but the forward of `number` itself is ignored. A recovery number counts as
 * dialled, so its forward is followed. */
enum reason dialplan_locate(const struct callmanager *cm, const char *number,
                            struct dialplan_target *ret_target);
/* The number that takes a route point's calls when nothing routes them, or NULL. */
const char *dialplan_recovery(const struct callmanager *cm, const char *number);

#endif
