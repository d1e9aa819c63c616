/* broker: relays subscriptions, events, snapshots and requests between CTI Managers and devices.
 *
 *   CTI Manager --LOCAL--> its own CallManager --SDL--> the one that owns the device or the call
 *               <--LOCAL--                     <--SDL--
 *
 * An event goes to its device's subscribers (subscribers.h). Events are lost while a mesh session
 * is down, so a new session is reported to the local CTI Manager (sdl_session), which then requests
 * snapshots.
 *
 * Source: docs/development/protocol/sdl.md, "Device events". */
#ifndef NODE_ROLE_CALLMANAGER_BROKER_H
#define NODE_ROLE_CALLMANAGER_BROKER_H

#include "node/base/topology.h"
#include "proto/msg.h"

struct callmanager;

/* The session with this node came up, or went down. */
void broker_link_up(struct callmanager *cm, struct proc_id peer);
void broker_link_down(struct callmanager *cm, struct proc_id peer);
/* Handle subscriptions, snapshots, requests, and other nodes' messages for the local CTI Manager.
 * Returns false for any other message. */
bool broker_message(struct callmanager *cm, enum link link, struct proc_id peer,
                    const struct msg *msg);
/* Send an event to the CTI Managers that monitor its device. */
void broker_publish(struct callmanager *cm, const struct msg_device_event *event);
/* Send the result of a request to the CTI Manager of `origin`. */
void broker_answer(struct callmanager *cm, uint64_t id, struct proc_id origin, enum reason reason);

#endif
