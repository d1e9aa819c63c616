/* pim: a PG side's connection to its CTI Manager: provider, monitors, requests.
 *
 *   DOWN --link up: provider_open--> OPENING --provider_opened--> OPEN
 *   OPEN --link down--> RESUMING --link up: provider_open(provider, applied)--> OPENING
 *
 * The provider is lost, and a new one is opened, if it is not resumed in time, goes out of service,
 * or has a gap in its events. A side uses only the CTI Manager that the topology gives it
 * (CTI-2). */
#ifndef NODE_ROLE_PG_PIM_H
#define NODE_ROLE_PG_PIM_H

#include "node/base/topology.h"
#include "node/role/pg/feed.h"
#include "proto/world.h"

#define PIM_MONITORS_MAX   (AGENTS_MAX + DIALLED_MAX)
#define PIM_REQUESTS_MAX   4096 /* a side that takes over asks for every waiting caller at once */
#define PIM_RESUME_BEATS   2    /* private heartbeats within which a broken link must be resumed */
#define PIM_MONITORS_TRACE 256

enum pim_state { PIM_DOWN, PIM_OPENING, PIM_OPEN, PIM_RESUMING };
enum pim_change { PIM_NOTHING, PIM_UP, PIM_LOST };

/* A pending request: a route (call, request), or a key pressed from a desktop (agent, key).
 * For a key of a CTI client, `request` is its ticket. */
struct pim_request {
    uint64_t id; /* 0: free */
    bool route;
    struct call_id call;
    uint64_t request;
    uint32_t agent;
    enum key key;
};

struct pim {
    const struct topology *topology;
    const struct world *world;
    struct proc_id manager;
    enum pim_state state;
    bool linked;
    uint32_t opens; /* provider_open messages not yet answered */
    bool in_service;
    uint32_t reach; /* devices that the CTI Manager can reach */
    bool monitoring;
    struct feed feed;
    struct instant resume_until;
    enum reason lost; /* the reason for the last PIM_LOST */
    uint32_t monitors_n, confirmed;
    uint32_t devices_n;
    uint64_t requests_made;
    struct pim_request requests[PIM_REQUESTS_MAX];
    uint64_t events, gaps, rejected;
    /* These come last: pim_init clears only the rows of the topology's devices. */
    uint8_t is_confirmed[DEVICES_MAX + 1];       /* by device; 1: wanted, 2: confirmed */
    struct device_id monitors[PIM_MONITORS_MAX]; /* dialled numbers, then phones */
};

void pim_init(struct pim *p, const struct topology *topology, struct proc_id self,
              const struct world *world);

void pim_link_up(struct pim *p);
void pim_link_down(struct pim *p, struct instant now);
enum pim_change pim_opened(struct pim *p, struct instant now, const struct msg_provider_opened *m);
enum pim_change pim_service(struct pim *p, const struct msg_provider_state *m);
/* The number of devices that the CTI Manager reaches has changed. */
void pim_reach(struct pim *p, const struct msg_provider_reach *m);
/* The number of devices that this side reaches; 0 without a provider in service. */
uint32_t pim_weight(const struct pim *p);
/* Note a monitor's confirmation; false if it was not expected. */
bool pim_confirmed(struct pim *p, const struct msg_monitor_confirmed *m);
/* *ret_apply: the event is next in order. PIM_LOST: there was a gap. */
enum pim_change pim_event(struct pim *p, struct instant now, const struct msg_cti_event *m,
                          bool *ret_apply);
/* Find the request that a result answers; false if it is unknown. */
bool pim_result(struct pim *p, const struct msg_cti_result *m, struct pim_request *ret_request);
bool pim_awaits_route(const struct pim *p);

/* Ask for all monitors of the pair. */
void pim_monitor_all(struct pim *p);
/* Count the monitors as unconfirmed, before asking for them again to get new snapshots. */
void pim_unconfirm(struct pim *p);
bool pim_is_confirmed(const struct pim *p, struct device_id device);
bool pim_all_confirmed(const struct pim *p);
/* Close the provider and open another one, without monitors. */
void pim_close(struct pim *p);
/* Errors  ERR_STATE  there is no provider
 *         ERR_FULL   too many requests are pending */
MUST_CHECK enum err pim_ask(struct pim *p, const struct pim_request *request,
                            struct device_id device, const char *number);

struct instant pim_deadline(const struct pim *p);
enum pim_change pim_tick(struct pim *p, struct instant now);

#endif
