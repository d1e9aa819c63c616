/* cluster_status: a cluster at one moment: the state of its processes, and where the devices are.
 *
 *   running cluster --asked by run_outline.h------+
 *                                            +--> cluster status --> tables, JSON, live view
 *   recorded run -----replayed by replay.h---+
 *
 * Every view of a cluster shows a cluster status, and need not know where it came from. Data that
 * is not recorded (memory, the outbox of a PG) is zero in a cluster status that is `recorded`, and
 * shown as unknown. */
#ifndef CLUSTER_JUDGE_STATUS_CLUSTER_STATUS_H
#define CLUSTER_JUDGE_STATUS_CLUSTER_STATUS_H

#include "node/base/members.h"
#include "node/base/topology.h"
#include "proto/msg.h"

#define CLUSTER_STATUS_WHY_LEN 320

enum cluster_status_state {
    CLUSTER_STATUS_DOWN,
    CLUSTER_STATUS_UP,
    CLUSTER_STATUS_HUNG,
    CLUSTER_STATUS_STARTING
};

struct cluster_status_proc {
    enum cluster_status_state state;
    int64_t pid; /* 0: none */
    /* If the process is up, its kind in the topology selects which of these is filled. */
    struct msg_op_node_status node;
    struct msg_op_pg_status pg;
    struct msg_op_icm_status icm;
    struct msg_op_fleet_status fleet;
};

struct cluster_status {
    bool recorded;
    bool no_indexes; /* the run did not record the logs, so Raft's indexes are only lower bounds */
    int64_t at_us, wall_us; /* the moment, on the clock of the cluster and on the wall */
    struct cluster_status_proc procs[PROCS_MAX]; /* procs[v - 1] is the one of proc_id v */
    /* Filled in by cluster_status_total. */
    struct proc_id leader; /* none: no leader is known */
    uint64_t term;
    uint64_t commit; /* the leader's */
    struct members members;
    enum fallback fallback;   /* the setting, or without one the topology's policy */
    uint32_t nodes, nodes_up; /* voters only */
    /* Sums over fleets. */
    uint32_t phones, gateways, phones_registered, gateways_registered;
    uint32_t phones_srst; /* not registered, but served by their branch router */
    uint32_t calls, preserved, media_flowing;
    uint32_t agents, agents_logged_in, agents_ready;
    uint32_t driven_logged_in; /* the part of `agents_logged_in` that no fleet has */
    bool any_answered;
};

/* Where the devices are, by the registry of one node. */
struct cluster_status_homes {
    uint32_t total;               /* phones and gateways */
    uint32_t registered;          /* with any node */
    uint32_t sip, sip_registered; /* the SIP phones and trunks among these two */
    uint32_t sip_trunks;          /* among `sip`; they never register */
    /* A SIP device comes and goes as its user likes, so it is neither at home nor away. */
    uint32_t at_home;       /* with the first living member of their group */
    uint32_t gateways_away; /* not at home */
    uint32_t at_backup;     /* idle, and with another node that serves */
    uint32_t in_call;       /* owner lost, call preserved */
    uint32_t unregistered;
    uint32_t away_busy;        /* not at home, and in a call: they may stay where they are */
    uint32_t phones_away_busy; /* the phones among them */
    uint32_t sip_calls, sip_preserved; /* calls of SIP devices only, which no fleet counts */
    uint32_t by_node[PROCS_MAX];
    uint64_t index;
};

const char *cluster_status_state_word(enum cluster_status_state state);
/* The kind of a process, as JSON names it. */
const char *cluster_status_kind_word(enum proc_kind kind);
/* Fill the sums of a cluster status whose processes are filled. */
void cluster_status_total(const struct topology *t, struct cluster_status *s);
/* Then add the agents whom clients drive, from the lists of the active PG sides. */
void cluster_status_add_driven(const struct topology *t, const struct msg_op_agent *rows,
                               uint32_t n, struct cluster_status *s);
/* Count a node as down if the cluster has lost it, although it answers the operator. */
void cluster_status_mark_down(const struct topology *t, struct cluster_status *s,
                              struct proc_id node);

/* The node whose view of the devices counts: the leader, else any node that is up, else none. */
struct proc_id cluster_status_node(const struct cluster_status *s, const struct topology *t);
/* Of these nodes, the one with the longest log; none if none has answered. */
struct proc_id cluster_status_longest_log(const struct cluster_status *s, uint64_t nodes);
/* The PG side of a pair that is active; none if there is none. */
struct proc_id cluster_status_active(const struct cluster_status *s, const struct topology *t,
                                     uint32_t pair);
/* A node whose CallManager serves: up, with the service, and with a lease if it needs one. */
bool cluster_status_serves(const struct cluster_status *s, const struct topology *t,
                           struct proc_id node);
/* A node that is not a member. */
bool cluster_status_spare(const struct cluster_status *s, const struct topology *t,
                          struct proc_id id);
/* How many log entries the node is behind the leader. */
uint64_t cluster_status_lag(const struct cluster_status *s, struct proc_id node);

/* Under the policy `islands` a node knows only its own island. Whether `node` may serve devices
 * that `rows`, the view of cluster_status_node, shows without a node or at another one. */
bool cluster_status_may_add(const struct cluster_status *s, const struct topology *t,
                            struct proc_id node, const struct msg_op_device *rows, uint32_t n);
/* Take the rows of the devices that `node` serves from its view, `theirs`. */
void cluster_status_add_island(struct msg_op_device *rows, const struct msg_op_device *theirs,
                               uint32_t n, struct proc_id node);
/* Mark the devices' locations as unknown. */
void cluster_status_no_homes(const struct topology *t, struct cluster_status_homes *ret);
/* Count the devices by location. `rows` are all devices as one node has them at `index`; `busy[v]`:
 * device v has a leg (NULL: not known, then away_busy is 0). */
void cluster_status_count_homes(const struct cluster_status *s, const struct topology *t,
                                const struct msg_op_device *rows, uint32_t n, uint64_t index,
                                const bool *busy, struct cluster_status_homes *ret);
/* Fill `sip_calls` and `sip_preserved` from all legs that are up. Reorders the legs. */
void cluster_status_count_sip_calls(const struct topology *t, struct msg_op_call *legs, uint32_t n,
                                    struct cluster_status_homes *homes);
/* How many devices of fleets are not at home. */
uint32_t cluster_status_away(const struct cluster_status_homes *homes);
/* How many of those have yet to move. One in a call need not, and under `fallback: manual` neither
 * need one that has a server. */
uint32_t cluster_status_on_the_way(const struct cluster_status *s,
                                   const struct cluster_status_homes *homes);
/* Whether the cluster is healthy: everything up, one leader, leases, no device on the way, one
 * active side a pair with all monitors, agents logged in. It needs no SIP device, and no agent
 * at one. `ret_why`: the first unmet condition. */
bool cluster_status_healthy(const struct cluster_status *s, const struct topology *t,
                            const struct cluster_status_homes *homes,
                            char ret_why[CLUSTER_STATUS_WHY_LEN]);

#endif
