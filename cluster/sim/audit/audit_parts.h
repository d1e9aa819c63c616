/* audit_parts: the state of the audit, and its rules by topic. For this folder only. */
#ifndef CLUSTER_SIM_AUDIT_AUDIT_PARTS_H
#define CLUSTER_SIM_AUDIT_AUDIT_PARTS_H

#include "cluster/sim/audit/audit.h"
#include "cluster/sim/audit/audit_controller.h"
#include "cluster/sim/audit/audit_node.h"
#include "cluster/sim/audit/audit_rule.h"
#include "cluster/sim/audit/audit_side.h"
#include "cluster/sim/sim_life.h"
#include "node/process/fleet.h"
#include "node/process/icm.h"
#include "node/process/node.h"
#include "node/process/pg.h"

#define AUDIT_THOROUGH_EVERY 32   /* looks between two that apply the costly rules */
#define AUDIT_KEYS           4096 /* router keys that are remembered */

/* One incarnation of a process. */
struct audit_proc {
    struct sim_life_parts parts; /* none while it is down */
    struct instant now;          /* its clock at the last look, message or end of a turn */
    struct audit_side side;

    struct event last[EVENT_COUNT]; /* of each kind that it logged */
    struct audit_node node;
    struct audit_controller controller;
};

/* A call record that was written, and whose leg lived, while the cluster was whole. */
struct audit_record {
    struct proc_id side;
    int64_t at_us;
    struct msg_record_tcd row;
};

struct audit_entry {
    uint64_t index, term;
};

struct audit {
    const struct sim_shared *shared;
    const struct topology *topology;
    struct sim_proc *const *sim_procs;
    struct audit_proc *procs; /* by process id; 0 stays empty */
    struct audit_rules rules;
    const struct audit_input *input; /* that is being handled; or NULL */

    int64_t look_us;
    uint64_t changes;    /* faults and heals so far */
    bool faulty, silent; /* a fault is active; one that delays or hides something is */
    /* The nodes whose disks are full or fail now, and those that have had such a disk in this
     * life. */
    uint64_t bad_disks, had_bad_disks;
    int64_t changed_us;    /* the last fault, heal or start */
    int64_t silent_us;     /* when `silent` was last true */
    int64_t broken_us;     /* when the cluster was last less than whole */
    struct proc_id leader; /* that served at the last look */
    bool days_skipped;     /* a controller side's clock has jumped ahead by more than a day */

    int64_t leaderless_us; /* when the leader of a sound cluster crashed; 0 once a node campaigns */
    uint32_t taken[KEY_COUNT], refused[KEY_COUNT]; /* key presses in a whole cluster */
    struct msg_route_answer keys[AUDIT_KEYS];
    struct audit_record *records;
    size_t records_n;

    struct audit_voice *voice;
    struct registry *copy;
    struct icm *spare; /* for trial transfers; NULL before the first */
    struct opc *opc;   /* for trial takeovers */
    struct msg scratch, page;
    uint64_t followed[PROCS_MAX + 1];       /* by node, in any life: the term of its last leader */
    uint64_t committed;                     /* the highest commit index of any node so far */
    struct audit_entry lost[PROCS_MAX + 1]; /* by node: the last entry on the disks that it lost */
};

static inline struct audit_case audit_case_of(struct audit *a, struct proc_id proc,
                                              uint64_t subject)
{
    return (struct audit_case){.rules = &a->rules, .proc = proc, .subject = subject};
}

/* Forbid or allow the first unused row of the tables of a running process. */
void audit_fence_set(const struct audit *a, struct proc_id proc, bool up);

/* The rules of a look. */
void audit_replica_look(struct audit *a, struct node *n);
void audit_replica_compare(struct audit *a);
void audit_calls_look(struct audit *a, struct callmanager *cm);
void audit_fleet_look(struct audit *a, const struct fleet *f);
void audit_pg_look(struct audit *a, const struct pg *pg);
void audit_icm_look(struct audit *a, const struct mds *m);
void audit_store_look(struct audit *a, struct proc_id proc);
void audit_log_look(struct audit *a, struct proc_id proc);

/* The rules about what a process logs, sends and stores. */
void audit_log_traced(struct audit *a, const struct event *e);
void audit_messages_sent(struct audit *a, struct proc_id from, struct proc_id to,
                         const struct msg *msg);
void audit_icm_routed(struct audit *a, struct proc_id side, const struct msg_route_answer *m);
void audit_records_traced(struct audit *a, const struct event *e);
void audit_records_stored(struct audit *a, struct proc_id by, const struct msg *msg);
void audit_records_judge(struct audit *a);

/* During a look: the running CallManager of a node, and the node's leg at one of its own devices.
 * Each is NULL if there is none. */
struct callmanager *audit_calls_manager(const struct audit *a, struct proc_id node);
const struct party *audit_calls_party(const struct audit *a, struct proc_id node,
                                      struct call_id call, struct device_id device);

#endif
