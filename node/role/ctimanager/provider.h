/* provider: what one PG side opened at this CTI Manager: its monitors and its numbered events.
 *
 *   provider:  none --open--> open --link down--> kept --open with its number--> open
 *              any --close, replay buffer full, kept too long, out of service while kept--> none
 *   monitor:   none --monitor--> waiting --its turn--> [opening, if a route point without owner]
 *              --owner seen, or waited long enough--> confirmed
 *
 * Confirmations go out one by one at `point_monitors_per_s` and `phone_monitors_per_s`. A provider
 * that goes out of service loses its monitors: events were missed, so the PG side must request the
 * monitors again, and gets new snapshots. */
#ifndef NODE_ROLE_CTIMANAGER_PROVIDER_H
#define NODE_ROLE_CTIMANAGER_PROVIDER_H

#include "node/base/topology.h"
#include "proto/msg.h"

/* The replay buffer holds unacknowledged events. A node failure causes a few for every agent at
 * once. */
#define PROVIDER_REPLAY_MIN       4096
#define PROVIDER_REPLAY_PER_AGENT 4
#define PROVIDER_REPLAY_MAX       (PROVIDER_REPLAY_PER_AGENT * AGENTS_MAX)
#define PROVIDER_OPEN_WAIT_MS     2000 /* a route point is confirmed out of service after this */

struct ctimanager;

enum provider_state { PROVIDER_NONE, PROVIDER_OPEN, PROVIDER_KEPT };
enum provider_watch { PROVIDER_UNWATCHED, PROVIDER_WAITING, PROVIDER_OPENING, PROVIDER_CONFIRMED };

struct provider_monitor {
    enum provider_watch watch;
    bool in_service;
    bool snapshot; /* the monitor's first snapshot is still outstanding */
    bool held;     /* it waits only for a new snapshot, which takes no time */
    uint32_t epoch;
    struct proc_id owner;
};

struct provider {
    enum provider_state state;
    struct proc_id peer;
    uint64_t id;
    bool in_service;
    bool lapsed; /* it lost its monitors while out of service, which the PG side may have missed */
    struct instant kept_until;
    uint64_t seq, acked; /* the last event number assigned, and acknowledged */
    uint32_t reach;      /* as last reported to the PG side */
    uint32_t replay_n;   /* the size of the `replay` ring for this site */
    uint32_t confirmed, opening;
    struct instant opening_until; /* when to stop waiting for route points to open */
    uint32_t waiting_first, waiting_n;
    struct instant turn; /* when the next waiting monitor is confirmed */
    struct provider_monitor monitors[DEVICES_MAX + 1];   /* by device; 0 is not used */
    struct device_id waiting[DEVICES_MAX + 1];           /* a ring of devices_n + 1 entries */
    struct msg_device_event replay[PROVIDER_REPLAY_MAX]; /* a ring, indexed by event number */
};

void provider_init(struct provider *p, struct proc_id peer, const struct topology *topology);
/* Drop the provider without notifying the PG side. */
void provider_forget(struct ctimanager *m, struct provider *p);

/* Handle provider_open from `p->peer`: resume the provider, or open a new one. */
void provider_open(struct ctimanager *m, struct provider *p, const struct msg_provider_open *open);
void provider_monitor(struct ctimanager *m, struct provider *p, struct instant now,
                      const struct msg_monitor *monitor);
void provider_ack(struct ctimanager *m, struct provider *p, const struct msg_cti_event_ack *ack);
/* The local CallManager came up or went down. */
void provider_service(struct ctimanager *m, struct provider *p, bool up, enum reason reason);
void provider_link_down(struct ctimanager *m, struct provider *p, struct instant now);
/* Number and send a device event, if this provider monitors the device. Closes the provider if its
 * replay buffer is full. */
void provider_event(struct ctimanager *m, struct provider *p, const struct msg_device_event *event);
/* Whether the provider has a confirmed monitor on the device. */
bool provider_watches(const struct provider *p, struct device_id device);
/* Whether the provider monitors the device and still waits for its first snapshot. */
bool provider_expects(const struct provider *p, struct device_id device);
/* Compare a monitored device with the registry and report the changes. */
void provider_compare(struct ctimanager *m, struct provider *p, struct device_id device);
struct instant provider_deadline(const struct provider *p);
void provider_tick(struct ctimanager *m, struct provider *p, struct instant now);

#endif
