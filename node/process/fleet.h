/* fleet: one fleet process: its phones with their people, its gateways with their callers, its
 * agents with their desktops, and the calls that begin.
 *
 * The fleet is one sans-I/O machine over tables in one block of memory that the caller gives. No
 * phone wakes the process by itself: keepalives go out in STATION_SLOTS bursts an interval, and all
 * other deadlines are kept in one heap. */
#ifndef NODE_PROCESS_FLEET_H
#define NODE_PROCESS_FLEET_H

#include "node/base/alarm.h"
#include "node/process/leg_log.h"
#include "node/process/traffic.h"
#include "node/role/agent/agent.h"
#include "node/role/gateway/gateway.h"
#include "node/role/phone/phone.h"

#define FLEET_WAITS_MAX 64 /* operators who wait for an effect */

/* An operator's pending order. */
struct fleet_wait {
    bool used;
    struct proc_id peer;
    uint64_t id;
    struct device_id device;
    enum key key;
    struct agent_id agent;
    enum agent_request request;
    bool closed;  /* the request waits for an open desktop */
    bool no_wait; /* answer as soon as the request is sent */
    struct instant until;
};

struct fleet {
    const struct topology *topology;
    const struct world *world;
    struct proc_id self;
    struct station_env env;
    struct agent_hall hall;
    struct phone *phones;
    struct gateway *gateways;
    struct agent *agents;
    struct gateway_channel *channels;
    uint16_t *agent_of; /* by phone: 1 + index of its agent; 0: none */
    uint64_t *calls;    /* scratch for counting calls: one for each leg that can be */
    uint32_t phones_n, gateways_n, agents_n, channels_n;
    uint16_t slot[DEVICES_MAX + 1]; /* by device: 1 + index (phones, then gateways); 0: not ours */
    struct alarm alarm;             /* phones, gateways, agents */
    struct instant keepalive_at;    /* the next slot */
    uint32_t keepalive_slot, keepalive_round;
    uint32_t forgive; /* slots in which nothing is counted as a miss */
    struct traffic traffic;
    uint32_t next_gateway, next_number;
    struct leg_log log;
    uint64_t calls_done;
    uint32_t waits_n; /* high-water mark */
    struct fleet_wait waits[FLEET_WAITS_MAX];
    struct msg msg;     /* the one answer under construction */
    struct instant now; /* of the present event */
    bool stopping;      /* an operator asked it to stop; the driver checks after each event */
};

/* The bytes that fleet_init needs for the devices of `self`. */
size_t fleet_size(const struct topology *topology, struct proc_id self);
/* Make a fleet in `memory` (fleet_size bytes, aligned for any type, owned by the caller and
 * outliving the fleet). `topology` and `world` are borrowed for good. */
struct fleet *fleet_init(void *memory, const struct topology *topology, struct proc_id self,
                         struct incarnation incarnation, const struct world *world);
/* Set the sink for finished legs (docs/protocol/call-log.md). Call before the start. */
void fleet_set_log(struct fleet *f, void *context,
                   void (*write)(void *context, const struct leg_entry *entry));
/* The entry points for a driver. */
struct process fleet_entries(struct fleet *f);
/* Prepare for a clean stop: log the legs that are held back or still open. */
void fleet_stop(struct fleet *f, struct instant now);

/* For fleet_op and fleet_order. NULL: not of this fleet. */
struct phone *fleet_phone(struct fleet *f, struct device_id device);
struct agent *fleet_agent_at(struct fleet *f, struct device_id device);
/* Process the effects of an action on this phone or agent that was made outside an event. */
void fleet_touch(struct fleet *f, struct device_id device);

#endif
