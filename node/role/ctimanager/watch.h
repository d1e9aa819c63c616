/* watch: passes device events to providers: each event once, in order, none invented.
 *
 *   sdl_event --older epoch--> dropped
 *             --newer epoch--> held back until the registry shows the owner
 *             --------------> cti_view --> providers
 *   sdl_session, a monitor, a new owner, a lost event --> a snapshot --> the difference
 *
 * Source: docs/development/protocol/sdl.md, "Device events"; docs/development/protocol/jtapi.md,
 * "Events". */
#ifndef NODE_ROLE_CTIMANAGER_WATCH_H
#define NODE_ROLE_CTIMANAGER_WATCH_H

#include "node/base/topology.h"
#include "proto/msg.h"

struct ctimanager;

/* The local CallManager has begun to serve: subscribe anew, to no device yet. */
void watch_subscribe(struct ctimanager *m);
/* Monitors were requested or have ended: tell the CallManagers which devices that adds or drops. */
void watch_monitors_changed(struct ctimanager *m);
/* A provider is about to watch this device. The first watcher starts with an empty view. */
void watch_begin(struct ctimanager *m, struct device_id device);
/* Ask for a snapshot of the device's calls. */
void watch_ask(struct ctimanager *m, struct device_id device);
/* Repeat the unanswered requests. An owner whose replica lags does not answer, or does so under an
 * old epoch. */
void watch_tick(struct ctimanager *m);
/* Handle an event from a device's owner. Under an older epoch it is dropped (REG-2); under a newer
 * one it waits for the registry, so that IN_SERVICE comes first. */
void watch_event(struct ctimanager *m, const struct msg_device_event *event);
/* The registry changed for this device (none: for all): release its held-back events. Call this
 * after the providers have been sent the change. */
void watch_registry_changed(struct ctimanager *m, struct device_id device);
/* The session with this node is up again: request snapshots, as its events may have been missed. */
void watch_node_reconnected(struct ctimanager *m, struct proc_id node);

#endif
