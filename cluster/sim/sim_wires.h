/* sim_wires: proto/wire.h on the simulated network: streams and datagrams between hosts.
 *
 * A host is a process or a simulated SIP phone. It stands at a process, and has that process's
 * paths on the visible network, with their cuts, delays and losses.
 *
 *   fault            a stream                                a datagram
 *   crash            is reset                                is lost
 *   power            is silent; reset once the host is back  is lost
 *   hang             opens, and its bytes wait               waits
 *   cut              waits for a retransmission              is lost
 *   cut that rejects is reset when it next sends             is lost
 *
 * The bytes of a stream are cut at random points, and a few datagrams arrive twice. */
#ifndef CLUSTER_SIM_SIM_WIRES_H
#define CLUSTER_SIM_SIM_WIRES_H

#include "cluster/sim/sim_net.h"
#include "proto/wire.h"

struct sim_wires;
struct sim_wires_host;

enum sim_wires_news { SIM_WIRES_OPENED, SIM_WIRES_BYTES, SIM_WIRES_CLOSED };

struct sim_wires_event {
    enum sim_wires_news kind;
    struct wire_path path;
    const void *bytes;
    size_t length;
};

typedef void sim_wires_deliver(void *context, const struct sim_wires_event *event);

/* `heap` and `net` are borrowed. */
struct sim_wires *sim_wires_new(struct sim_heap *heap, struct sim_net *net, uint64_t seed);
/* Frees the hosts, too. Call it before the heap is released. */
void sim_wires_free(struct sim_wires **wires);
/* Free the streams that are closed at both ends, with nothing under way. */
void sim_wires_forget(struct sim_wires *w);

/* The address of a process, and of a SIP phone. */
uint32_t sim_wires_proc_ip(struct proc_id proc);
uint32_t sim_wires_device_ip(struct device_id device);

/* Add a host with one of those addresses. It is without power until sim_wires_start. */
struct sim_wires_host *sim_wires_host(struct sim_wires *w, uint32_t ip, struct proc_id stands_at,
                                      sim_wires_deliver *deliver, void *context);
void sim_wires_start(struct sim_wires_host *h);
/* Close its ports and streams. */
void sim_wires_end(struct sim_wires_host *h, enum sim_end how);
/* What arrives during a pause is delivered after it. */
void sim_wires_pause(struct sim_wires_host *h, bool on);

/* Their context is a host. */
struct wire_effects sim_wires_effects(void);
/* Call the entry that an event is for. */
void sim_wires_enter(const struct sim_wires_event *event, const struct wire_entries *entries,
                     void *self, struct instant now);

#endif
