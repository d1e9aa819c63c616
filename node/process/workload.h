/* workload: a client that writes forwards and settings through all nodes and reads them back. It
 * traces each request and its answer for the judge of REG-3.
 *
 * No content is written twice, so a retry has a content of its own. Once a write is acknowledged,
 * its key is read through every node, also through one that has not answered the last read: a
 * deposed leader must find a read that began after a newer write. Some keys are written often, and
 * some only at the start, so that only a snapshot holds them. The others are written and deleted in
 * turn.
 *
 * Writes come in random bursts without retries, which find more bugs, or on a schedule
 * (schedule.h), which measures what a client waits. Reads may have a schedule too. It then replaces
 * the reads after each scheduled write, whose barriers would change what it measures. A sparing
 * client reads back only one scheduled write a second, and lets those of one key queue.
 *
 * Beyond WORKLOAD_LOAD_SAMPLE a second, or in a closed loop, writes and reads are a load
 * (workload_load.h), of which only a sample is traced.
 *
 *   IDLE --begin--> WRITING --end--> READING_BACK --> DELETING --> IDLE
 *
 * WRITING also ends at the plan's deadline, because whoever ordered it may have been killed. Before
 * it ends, the open operations of the schedules get up to `live_bound`. The last two phases end
 * when they are complete, or after half of `live_bound` each. */
#ifndef NODE_PROCESS_WORKLOAD_H
#define NODE_PROCESS_WORKLOAD_H

#include "node/process/schedule.h"
#include "node/process/workload_load.h"
#include "proto/world.h"

#define WORKLOAD_RATE_MAX     100000 /* writes, or reads, a second */
#define WORKLOAD_CLIENTS_MAX  10000
#define WORKLOAD_RANKS        5                    /* keys in each of the two tables */
#define WORKLOAD_JUDGED       (2 * WORKLOAD_RANKS) /* keys; the next one is that of a load */
#define WORKLOAD_KEYS         (WORKLOAD_JUDGED + 1)
#define WORKLOAD_KEY_BIT(key) (1u << (key))
#define WORKLOAD_WRITES_MAX   2   /* pending at one node, besides those of the schedules */
#define WORKLOAD_PENDING_MAX  8   /* writes and reads together */
#define WORKLOAD_LEAD_IN_MS   500 /* before the schedule; the keys get their first contents then */

struct workload_plan {
    uint32_t rate, reads; /* writes and reads a second, up to WORKLOAD_RATE_MAX */
    uint32_t clients;     /* writers in a closed loop, in place of `rate` */
    uint64_t seed;
    bool even;               /* the writes have a schedule */
    bool local;              /* the kind of the scheduled reads */
    enum raft_role read_at;  /* they go to nodes in this state; UNAVAILABLE: to any */
    bool sparing;            /* the log is too slow for the scheduled writes and their reads */
    struct duration timeout; /* of the schedules; 0: that of the profile */
    struct duration at_most; /* how long it writes; 0: until it is ended */
};

static inline bool workload_plan_is_empty(const struct workload_plan *plan)
{
    return plan->rate == 0 && plan->reads == 0 && plan->clients == 0;
}

static inline bool workload_plan_has_write_load(const struct workload_plan *plan)
{
    return plan->clients > 0 || plan->rate > WORKLOAD_LOAD_SAMPLE;
}

static inline bool workload_plan_has_load(const struct workload_plan *plan)
{
    return workload_plan_has_write_load(plan) || plan->reads > WORKLOAD_LOAD_SAMPLE;
}

enum workload_phase { WORKLOAD_IDLE, WORKLOAD_WRITING, WORKLOAD_READING_BACK, WORKLOAD_DELETING };

struct workload_request {
    uint64_t number; /* 0: the slot is free */
    uint64_t id;     /* in its message */
    uint32_t key;
    enum workload_phase phase; /* in which it was sent */
    struct instant until;      /* from then on, another request may take the slot */
};

struct workload_node {
    bool up;
    bool silent;          /* its link has timed out */
    enum raft_role state; /* in `term`, as it last said; only with `read_at` */
    uint64_t term;
    uint32_t unread; /* the keys that are yet to be read back here, a bit each */
    struct workload_request pending[WORKLOAD_PENDING_MAX]; /* the writes come first */
};

struct workload {
    const struct topology *topology;
    const struct world *world;
    struct duration (*busy)(void); /* as in load_meter_config; the caller may set it */
    struct rand_state rand;
    enum workload_phase phase;
    struct workload_plan plan;
    struct instant next, phase_until;
    struct instant burst_at;
    struct instant survey_at;    /* when to ask for the states of the nodes again */
    struct instant spares_until; /* no scheduled write is read back before then */
    bool ending;                 /* WRITING waits only for the open operations of the schedules */
    uint64_t number;             /* of the last request */
    uint32_t written;            /* the keys with an acknowledged write, a bit each */
    uint32_t dirty;              /* the keys that may have a content */
    uint32_t filled;             /* the keys whose last request gave them a content */
    struct workload_node nodes[PROCS_MAX + 1];
    struct schedule writes, reads;
    struct workload_load write_load, read_load;
};

/* `w` must be all zero; most of it is never touched. `topology` and `world` must outlive the
 * workload. The caller connects to the nodes. */
void workload_init(struct workload *w, const struct topology *topology, const struct world *world);
/* The plan must not be empty. */
void workload_begin(struct workload *w, struct instant now, struct workload_plan plan);
/* Stop writing, if it writes. It then reads every key through every node, and deletes the keys. */
void workload_end(struct workload *w, struct instant now);
/* As workload_end. If it is idle, and gave up deleting some keys, it tries again. */
void workload_clear(struct workload *w, struct instant now);
/* LINK_OPERATOR to a process came up or went down. */
void workload_link(struct workload *w, struct proc_id peer, bool up);
/* It went down because the process was silent. A client without heartbeats would not notice that,
 * so the schedules go on choosing the node, and their requests time out. */
void workload_silence(struct workload *w, struct proc_id peer);
/* Handle a node's answer. Unexpected answers are ignored. */
void workload_answer(struct workload *w, struct instant now, struct proc_id peer,
                     const struct msg_op_done *m);
void workload_status(struct workload *w, struct proc_id peer, const struct msg_op_node_status *m);
struct instant workload_deadline(const struct workload *w);
void workload_tick(struct workload *w, struct instant now);

#endif
