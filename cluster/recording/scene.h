/* scene: a cluster at one moment: the state of its processes, and where the devices are.
 *
 *   running cluster --asked by survey.h------+
 *                                            +--> scene --> tables, JSON, live view
 *   recorded run -----replayed by replay.h---+
 *
 * Every view of a cluster shows a scene, and need not know where it came from. Data that is not
 * recorded (memory, the outbox of a PG) is zero in a scene that is `recorded`, and shown as
 * unknown. */
#ifndef CLUSTER_RECORDING_SCENE_H
#define CLUSTER_RECORDING_SCENE_H

#include "node/base/members.h"
#include "node/base/topology.h"
#include "proto/msg.h"

#define SCENE_WHY_LEN 160

enum scene_state { SCENE_DOWN, SCENE_UP, SCENE_HUNG, SCENE_STARTING };

struct scene_proc {
    enum scene_state state;
    int64_t pid; /* 0: none */
    /* If the process is up, its kind in the topology selects which of these is filled. */
    struct msg_op_node_status node;
    struct msg_op_pg_status pg;
    struct msg_op_icm_status icm;
    struct msg_op_fleet_status fleet;
};

struct scene {
    bool recorded;
    int64_t at_us, wall_us; /* the moment, on the clock of the cluster and on the wall */
    struct scene_proc procs[PROCS_MAX]; /* procs[v - 1] is the one of proc_id v */
    /* Filled in by scene_sum_up. */
    struct proc_id leader; /* none: no leader is known */
    uint64_t term;
    uint64_t commit; /* the leader's */
    struct members members;
    uint32_t nodes, nodes_up; /* voters only */
    /* Sums over fleets. */
    uint32_t phones, gateways, phones_registered, gateways_registered;
    uint32_t calls, preserved, media_flowing;
    uint32_t agents, agents_logged_in, agents_ready;
    bool any_answered;
};

/* Where the devices are, by the registry of one node. */
struct scene_homes {
    uint32_t total;         /* phones and gateways */
    uint32_t registered;    /* with any node */
    uint32_t at_home;       /* with the first living member of their group */
    uint32_t gateways_away; /* not at home */
    uint32_t in_call;       /* owner lost, call preserved */
    uint32_t unregistered;
    uint32_t away_busy;        /* not at home, and in a call: they may stay where they are */
    uint32_t phones_away_busy; /* the phones among them */
    uint32_t by_node[PROCS_MAX];
    uint64_t index;
};

const char *scene_state_word(enum scene_state state);
/* Fill the sums of a scene whose processes are filled. */
void scene_sum_up(const struct topology *t, struct scene *s);
/* Count a node as down if the cluster has lost it, although it answers the operator. */
void scene_lose(const struct topology *t, struct scene *s, struct proc_id node);

/* The node whose view of the devices counts: the leader, else any node that is up, else none. */
struct proc_id scene_node(const struct scene *s, const struct topology *t);
/* The PG side of a pair that is active; none if there is none. */
struct proc_id scene_active(const struct scene *s, const struct topology *t, uint32_t pair);
/* A node whose CallManager serves: up, with the service and a lease. */
bool scene_serves(const struct scene *s, const struct topology *t, struct proc_id node);
/* A node that is not a member. */
bool scene_spare(const struct scene *s, const struct topology *t, struct proc_id id);
/* How many log entries the node is behind the leader. */
uint64_t scene_trails(const struct scene *s, struct proc_id node);

/* Mark the devices' locations as unknown. */
void scene_no_homes(const struct topology *t, struct scene_homes *ret);
/* Count the devices by location. `rows` are all devices as one node has them at `index`; `busy[v]`:
 * device v has a leg (NULL: not known, then away_busy is 0). */
void scene_count_homes(const struct scene *s, const struct topology *t,
                       const struct msg_op_device *rows, uint32_t n, uint64_t index,
                       const bool *busy, struct scene_homes *ret);
/* Whether the cluster is healthy: everything up, one leader, leases, devices at home or busy, one
 * active side a pair with all monitors, agents logged in. `ret_why`: the first unmet condition. */
bool scene_healthy(const struct scene *s, const struct topology *t, const struct scene_homes *homes,
                   char ret_why[SCENE_WHY_LEN]);

#endif
