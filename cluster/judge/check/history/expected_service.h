/* expected_service: what the healthy part of a cluster could serve at one moment. Only a process or
 * a link without a fault is healthy. The obstacles are the outages by design
 * (docs/reference/outages.md).
 *
 * Each uint64_t is a proc_set. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_EXPECTED_SERVICE_H
#define CLUSTER_JUDGE_CHECK_HISTORY_EXPECTED_SERVICE_H

#include "cluster/judge/check/history/history.h"

enum expected_service_obstacle {
    EXPECTED_SERVICE_CLEAR,
    EXPECTED_SERVICE_NO_NODE,
    EXPECTED_SERVICE_NO_SIDE,
    EXPECTED_SERVICE_NO_CONTROLLER,
    EXPECTED_SERVICE_NO_MANAGER,
    EXPECTED_SERVICE_NO_DESKTOP_SERVER,
    EXPECTED_SERVICE_NO_MAJORITY,
    EXPECTED_SERVICE_LEADER_STAYS,
    EXPECTED_SERVICE_NO_ROUTER,
    EXPECTED_SERVICE_NODES_APART,
    EXPECTED_SERVICE_SIDE_STAYS,
    EXPECTED_SERVICE_ROUTER_WAITS,
    EXPECTED_SERVICE_MANAGER_LAGS
};

struct expected_service {
    const struct history *h;
    int64_t at;
    uint64_t healthy;
    uint64_t links[PROCS_MAX + 1]; /* by healthy process: the healthy ones that it reaches well */
    uint64_t cut[PROCS_MAX + 1];   /* by process: those that it cannot talk with at all */
    uint64_t unpaired;             /* sides whose private network has a fault */
    uint64_t callmanagers;         /* healthy nodes that run one */
    uint64_t quorate;              /* members that reach a majority whose nodes reach each other */
    uint64_t leased;               /* members that Raft owes a lease */
    uint64_t routers;              /* controller sides that may serve */
    uint64_t waiting;              /* those that could, but for the loss of their disks */
};

void expected_service_init(struct expected_service *p, const struct history *h, int64_t at);
const char *expected_service_text(enum expected_service_obstacle obstacle);
/* The obstacle alone, for a sentence that says "by design" itself. */
const char *expected_service_clause(enum expected_service_obstacle obstacle);
/* The inverse of expected_service_text, the key of a check's excused cases; else
 * EXPECTED_SERVICE_CLEAR. */
enum expected_service_obstacle expected_service_named(const char *text);

/* What keeps a fleet's phone or gateway from a CallManager, a gateway's caller from the router, and
 * an agent's desktop from an active PG side. */
enum expected_service_obstacle expected_service_of_device(const struct expected_service *p,
                                                          const struct device_info *device);
enum expected_service_obstacle expected_service_of_caller(const struct expected_service *p,
                                                          const struct device_info *gateway,
                                                          const struct topology_dialled *number);
enum expected_service_obstacle expected_service_of_desktop(const struct expected_service *p,
                                                           struct proc_id fleet, uint32_t pair);
/* What keeps a PG pair from routing any call, wherever it comes from. */
enum expected_service_obstacle expected_service_of_pair(const struct expected_service *p,
                                                        uint32_t pair);
/* What keeps callers from an agent. A call may need any node that serves. */
enum expected_service_obstacle expected_service_of_agent(const struct expected_service *p,
                                                         const struct topology_agent *agent);

/* Whether all nodes promise service during a fault. LIVE-1 and HOME-1 also judge the stored runs of
 * nodes that did not, by the rules that are left. */
bool expected_service_is_promised(const struct history *h, int64_t at);

/* What a running process last logged: that it holds a lease; that its CallManager takes new calls,
 * which under `islands` needs no lease; that it is the active PG side. */
bool expected_service_holds_lease(const struct history *h, struct proc_id node, int64_t at);
bool expected_service_takes_calls(const struct history *h, struct proc_id node, int64_t at);
bool expected_service_is_active(const struct history *h, struct proc_id side, int64_t at);

/* Whether the node was working through a backlog of the log at some time in from..until. Such a
 * node takes no phones, and gets no vote. */
bool expected_service_catches_up(const struct history *h, struct proc_id node, int64_t from,
                                 int64_t until);

#endif
