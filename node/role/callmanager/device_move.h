/* device_move: the owner's side of a fall-back: which devices may move, and how many at a time.
 *
 * Source: docs/development/protocol/station.md, "Fall-back". */
#ifndef NODE_ROLE_CALLMANAGER_DEVICE_MOVE_H
#define NODE_ROLE_CALLMANAGER_DEVICE_MOVE_H

#include "node/base/topology.h"
#include "proto/msg.h"

#define DEVICE_MOVES_MAX     256  /* concurrent fall-backs, whatever the policy allows */
#define DEVICE_MOVE_SLACK_MS 1000 /* for the device's pause after a call, and network delay */

struct callmanager;

/* A device that has permission to fall back to an earlier member of its CallManager group. */
struct device_move {
    struct device_id device; /* none: free */
    struct instant until;    /* when the permission expires; NEVER while a gateway drains */
};

/* Another CallManager, as the target of fall-backs. */
struct device_move_target {
    struct incarnation down; /* the one that the registry shows as down; none while it is up */
    struct instant watched;  /* no device falls back to it before this */
};

/* Let no device fall back to `node` for one fall-back watch. */
void device_move_defer(struct callmanager *cm, struct instant now, struct proc_id node);
/* The registry shows another CallManager as up or down. If it returns without a restart, its links
 * to the devices may never have failed, so the owner keeps the fall-back watch for them. Otherwise
 * a flapping link between two nodes would send them back and forth. */
void device_move_watch(struct callmanager *cm, struct proc_id node, bool up,
                       struct incarnation incarnation);
/* How long a fall-back may take. The device is not rung here during that time, because the ringing
 * call would be dropped when the device registers with its new owner. */
struct duration device_move_timeout(const struct topology *t);
/* Decide on a served device's request to fall back. Returns NONE if it may move, or the reason. */
enum reason device_move_permit(struct callmanager *cm, const struct msg_station_fallback *m);
/* Whether the device has an unexpired permission to fall back and has not yet moved. */
bool device_move_pending(const struct callmanager *cm, struct device_id device);
/* The device's session has ended: free its slot, if it has one. */
void device_move_end(struct callmanager *cm, struct device_id device);
/* Expire fall-backs that took too long. A gateway's timeout starts once it has drained. */
void device_move_expire(struct callmanager *cm);

/* A SIP phone cannot ask for its own fall-back, so the edge of the target node does. Its
 * CallManager passes the question to the owner over SDL, and the answer back to the edge. */
void device_move_ask(struct callmanager *cm, const struct msg_station_fallback *m);
void device_move_asked(struct callmanager *cm, struct proc_id peer,
                       const struct msg_station_fallback *m);
void device_move_answered(struct callmanager *cm, const struct msg_station_fallback_answer *m);

#endif
