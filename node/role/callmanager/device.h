/* device: the devices that this CallManager serves, from registration to departure.
 *
 *   none --register--> pending --committed--> served --keepalives missed, link down--> orphan
 *   served --unregister, the registry shows another owner or epoch--> none
 *   orphan --released in the registry, or another owner--> none
 *
 * Pending and served may overlap: a device that registers again stays served until the new epoch is
 * committed. Route points have no session here; only the registry records which node holds them.
 *
 * Source: docs/development/protocol/station.md, "Registration". */
#ifndef NODE_ROLE_CALLMANAGER_DEVICE_H
#define NODE_ROLE_CALLMANAGER_DEVICE_H

#include "node/base/topology.h"
#include "proto/msg.h"

#define DEVICE_ASK_MS_MAX   10000 /* the longest retry delay for a throttled registration */
#define DEVICE_PROPOSED_MAX 4096  /* proposals in flight; further registrations queue */

struct callmanager;
struct registry_change;

struct device {
    uint32_t epoch;        /* the epoch of its session; 0: not served */
    uint32_t orphan;       /* the epoch of an ended session that is not yet released; or 0 */
    struct proc_id peer;   /* the fleet process that runs the device */
    struct proc_id holder; /* of a route point: the last owner seen */
    uint64_t counter;      /* of the current registration; for a route point, the last epoch seen */
    uint64_t pending;      /* the counter of a queued or proposed registration; 0: none */
    struct instant last_seen; /* the last keepalive, or when the device became an orphan */
    struct instant turn;      /* when a throttled device may register; else 0 */
    uint32_t parties;         /* index of the first leg in its list; 0: none */
    uint32_t parties_n;       /* the length of that list */
    uint32_t preserved;       /* epoch of a preserved call that the phone reported; 0: none */
    struct call_id preserved_call;
    enum device_kind kind;
    bool trunk; /* a SIP trunk of this node's group: served without a session (ADR 0030) */
    bool talks_elsewhere; /* a SIP phone whose call has no leg here (device_talk.h) */
    bool given_up; /* a trunk that fell silent, and has not heard yet that its legs are gone */
    uint32_t queue_next; /* the next device in the queue; itself if last; 0 if not queued */
};

/* STATION messages. */
void device_register(struct callmanager *cm, struct proc_id peer,
                     const struct msg_station_register *m);
void device_unregister(struct callmanager *cm, struct proc_id peer,
                       const struct msg_station_unregister *m);
void device_keepalive(struct callmanager *cm, struct proc_id peer,
                      const struct msg_station_keepalive *m);
void device_preserved(struct callmanager *cm, struct proc_id peer,
                      const struct msg_station_preserved *m);
void device_fallback(struct callmanager *cm, struct proc_id peer,
                     const struct msg_station_fallback *m);
/* Is the device served here, through this peer, under this epoch? If not, send it a reset. */
bool device_check(struct callmanager *cm, struct proc_id peer, struct device_id device,
                  uint32_t epoch);

void device_link_down(struct callmanager *cm, struct proc_id peer);
/* The result of a proposal about a device (tag as given to the proposal). */
void device_result(struct callmanager *cm, uint64_t tag, const struct msg_command_result *result);
/* End the device's session, if it has one, and make it register again. */
void device_reset(struct callmanager *cm, struct device_id device, enum reason reason);
/* The device's row in the registry changed: end the session or release the device if the row no
 * longer matches our state. */
void device_registry_changed(struct callmanager *cm, struct device_id device);
/* Look for missed keepalives. `late` is our own loop's delay, which does not count as a miss. */
void device_scan(struct callmanager *cm, struct duration late);

/* Whether the site has this device. Check it for every id that a peer sends. */
bool device_exists(const struct callmanager *cm, struct device_id device);
bool device_served(const struct callmanager *cm, struct device_id device);
/* The epoch for events about a device of this node: that of its session, or for a route point the
 * epoch under which this node holds or last held it. */
uint32_t device_epoch(const struct callmanager *cm, struct device_id device);
/* Returns why a call cannot ring or be offered at the device, or NONE if it can. THROTTLED means
 * that the phone is falling back and can be rung in a moment. */
enum reason device_may_ring(const struct callmanager *cm, struct device_id device);
/* Returns why the device may not dial, or NONE if it may. */
enum reason device_may_dial(const struct callmanager *cm, struct device_id device);
/* Send a station_call to a served device, with its epoch filled in. Does nothing for a route
 * point. */
void device_show(struct callmanager *cm, struct msg_station_call *m);
uint32_t device_count(const struct callmanager *cm, enum device_kind kind);

#endif
