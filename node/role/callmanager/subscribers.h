/* subscribers: which nodes get the events of a device, because their CTI Managers monitor it.
 *
 * A CallManager passes the subscription of its own CTI Manager on to every other one, whoever owns
 * the devices. So a device's next owner knows the subscribers before the device arrives. A peer's
 * subscription ends with its session, and is sent whole when a session begins.
 *
 * Source: docs/development/protocol/sdl.md, "Subscriptions". */
#ifndef NODE_ROLE_CALLMANAGER_SUBSCRIBERS_H
#define NODE_ROLE_CALLMANAGER_SUBSCRIBERS_H

#include "node/base/topology.h"
#include "proto/msg.h"

struct callmanager;

/* Sets of nodes (proc_set.h), which may include this one. */
struct subscribers {
    uint64_t of[DEVICES_MAX + 1];
};

uint64_t subscribers_of(const struct callmanager *cm, struct device_id device);
/* End the subscriptions of a set of nodes. */
void subscribers_forget(struct callmanager *cm, uint64_t nodes);
/* Whether the message changes a subscription. Any other replaces it. */
bool subscribers_is_change(const struct msg_sdl_subscribe *m);
/* Apply a message of `node`. An unknown device is skipped, and counted as rejected. */
void subscribers_take(struct callmanager *cm, struct proc_id node,
                      const struct msg_sdl_subscribe *m);
/* Send the whole subscription of the local CTI Manager. */
void subscribers_send_own(struct callmanager *cm, struct proc_id peer);

#endif
