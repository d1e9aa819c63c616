/* fleet: one fleet process. It simulates phones and their users, gateways and their callers, agents
 * and their desktops, and it generates the calls.
 *
 * The fleet is one sans-I/O machine over tables in one block of memory that the caller provides.
 * Phones have no timers of their own: keepalives are sent in STATION_SLOTS bursts per interval, and
 * all other deadlines are kept in one heap. */
#ifndef NODE_PROCESS_FLEET_H
#define NODE_PROCESS_FLEET_H

#include "node/base/alarm.h"
#include "node/process/leg_log.h"
#include "node/process/own_clients.h"
#include "node/process/traffic.h"
#include "node/role/agent/agent.h"
#include "node/role/gateway/gateway.h"
#include "node/role/phone/srst_router.h"

#define FLEET_WAITS_MAX 64 /* operator commands that may be pending at once */
#define FLEET_STAYS_MAX 64 /* of the calls that stay, the fleet remembers this many of the newest */

/* An operator's command that is waiting for its effect. */
struct fleet_wait {
    bool used;
    struct proc_id peer;
    uint64_t id;
    struct device_id device;
    enum key key;
    struct agent_id agent;
    enum agent_request request;
    bool closed;  /* the request waits for an open desktop */
    bool asked;   /* it has gone to a PG side at least once */
    bool no_wait; /* answer as soon as the request is sent */
    struct instant until;
};

struct fleet {
    const struct topology *topology;
    const struct world *world;
    struct proc_id self;
    struct station_env env;
    struct agent_env agent_env;
    struct srst_router router;
    struct phone *phones;
    struct gateway *gateways;
    struct agent *agents;
    struct gateway_channel *channels;
    uint16_t *agent_of; /* by phone of the site: 1 + index of its agent; 0: none */
    uint64_t *calls;    /* scratch for counting calls: two words per possible leg */
    uint32_t phones_n, gateways_n, agents_n, channels_n;
    uint16_t slot[DEVICES_MAX + 1]; /* by device: 1 + index (phones, then gateways); 0: not ours */
    struct alarm alarm;             /* deadlines: phones, then gateways, then agents */
    struct instant keepalive_at;    /* when the next burst of keepalives is due */
    uint32_t keepalive_slot, keepalive_round;
    uint32_t forgive; /* how many more bursts do not count missed keepalives */
    struct traffic traffic;
    uint32_t next_gateway, next_number;
    uint8_t lost[GATEWAYS_MAX]; /* by gateway of the site: its lost entries (ingress.h) */
    struct leg_log log;
    struct own_clients *clients; /* NULL: this fleet runs no CTI clients */
    uint64_t calls_done;
    uint32_t waits_n; /* high-water mark */
    struct fleet_wait waits[FLEET_WAITS_MAX];
    struct call_id stays[FLEET_STAYS_MAX]; /* calls that only an operator ends: a ring */
    uint64_t stays_n;                      /* how many it has seen */
    struct msg msg;                        /* the answer that is being built */
    struct instant now;                    /* the time of the current event */
    bool stopping; /* an operator asked it to stop; the driver checks after each event */
};

/* The bytes that fleet_init needs for the devices of `self`. */
size_t fleet_size(const struct topology *topology, struct proc_id self);
/* Make a fleet in `memory` (fleet_size bytes, aligned for any type, owned by the caller and
 * outliving the fleet). `topology` and `world` must outlive the fleet too. */
struct fleet *fleet_init(void *memory, const struct topology *topology, struct proc_id self,
                         struct incarnation incarnation, const struct world *world);
/* Set the sink for finished legs (docs/development/protocol/call-log.md). Call before the start. */
void fleet_set_log(struct fleet *f, void *context,
                   void (*write)(void *context, const struct leg_entry *entry));
/* The entry points for a driver. */
struct process fleet_entries(struct fleet *f);
/* Prepare for a clean stop: log the legs that are held back or still open. */
void fleet_stop(struct fleet *f, struct instant now);

/* For fleet_op and fleet_order. They return NULL if the device is not in this fleet. */
struct phone *fleet_phone(struct fleet *f, struct device_id device);
struct agent *fleet_agent_at(struct fleet *f, struct device_id device);
/* Call after acting on a device or its agent directly: dispatches the notices, and updates their
 * deadlines. */
void fleet_touch(struct fleet *f, struct device_id device);

#endif
