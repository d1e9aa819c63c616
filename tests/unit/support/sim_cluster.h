/* sim_cluster: up to five real replicas over sim_raft in a tiny world: one clock, connections with
 * delay, disks that survive. For the tests of sim_raft.
 *
 * It checks while it runs: each replica must apply the same batches, in the same order and with the
 * same registry hash, as the first replica that reached that index. So the loss of any applied or
 * acknowledged batch is detected. */
#ifndef TESTS_UNIT_SUPPORT_SIM_CLUSTER_H
#define TESTS_UNIT_SUPPORT_SIM_CLUSTER_H

#include "cluster/sim/sim_raft.h"
#include "node/replica/replica.h"

#define SIM_CLUSTER_MAX 5

struct sim_cluster;

struct sim_node {
    struct sim_cluster *cluster;
    struct proc_id id;
    struct sim_disk *disk;
    struct sim_raft *raft; /* NULL: it does not run */
    void *memory;          /* reused across restarts; poisoned while it is down */
    struct replica *replica;
    struct registry *registry;
    struct world world;
    uint64_t life;               /* incarnation */
    size_t at;                   /* how many of the cluster's `applied` it has applied */
    uint64_t restored;           /* snapshots restored, from a peer or from disk */
    uint64_t taken;              /* snapshots taken */
    uint64_t confirmed, refused; /* answers to replica_confirm */
    uint32_t traced[EVENT_COUNT];
    struct event last[EVENT_COUNT];
    enum err failure; /* the error that stopped it, if any */
};

/* One batch, as the first replica applied it. */
struct sim_applied {
    uint64_t index;
    uint64_t sum;  /* a hash of the batch */
    uint64_t hash; /* the registry's hash after it */
};

struct sim_mail {
    struct sim_mail *next;
    struct instant at;
    uint16_t from, to; /* indexes of nodes, from 0 */
    uint64_t from_life, to_life;
    size_t len;
    uint8_t bytes[];
};

struct sim_cluster {
    uint32_t n;
    struct rand_state rand;
    struct instant now;
    struct topology topology;
    struct sim_node nodes[SIM_CLUSTER_MAX];
    struct sim_mail *mail; /* in order of delivery */
    /* the latest delivery; keeps FIFO order */
    struct instant last[SIM_CLUSTER_MAX][SIM_CLUSTER_MAX];
    bool down[SIM_CLUSTER_MAX][SIM_CLUSTER_MAX]; /* connection closed, both ways */
    bool mute[SIM_CLUSTER_MAX][SIM_CLUSTER_MAX]; /* messages [from][to] are dropped */
    struct duration delay_min, delay_max;
    struct duration start_takes; /* how long a node takes to load its disk */
    struct registry *model;      /* a reference registry, fed with `applied` */
    struct msg_proposed answer;
    struct msg request;
    struct sim_applied *applied;
    size_t applied_n, applied_room;
    uint64_t submitted, acknowledged; /* batches; acknowledged: applied by the submitter */
    uint64_t events, digest;
};

/* Create a cluster whose nodes are not started yet. */
struct sim_cluster *sim_cluster_new(uint32_t n, uint64_t seed);
void sim_cluster_free(struct sim_cluster *c);
/* Returns the result of replica_start; after an error the node is not running. */
enum err sim_cluster_start(struct sim_cluster *c, uint32_t i);
void sim_cluster_start_all(struct sim_cluster *c);
/* Kill a node. `machine`: its disk loses unsynced writes too. `noticed`: its peers see the
 * connections close, instead of only silence. */
void sim_cluster_kill(struct sim_cluster *c, uint32_t i, bool machine, bool noticed);

/* Create and start a cluster, and run it until it has a leader. */
struct sim_cluster *sim_cluster_serving(uint32_t n, uint64_t seed);
/* Let the cluster settle, then transfer the leadership to node `i`. */
void sim_cluster_lead(struct sim_cluster *c, uint32_t i);
/* Fail the test unless sim_cluster_agrees holds within 20 s. */
void sim_cluster_settles(struct sim_cluster *c);
void sim_cluster_faults(struct sim_cluster *c, uint32_t i, struct sim_disk_faults faults);
struct sim_disk_stats sim_cluster_disk(const struct sim_cluster *c, uint32_t i);

/* Process the next event. If there is none up to `end`, set the clock to `end` and return false. */
bool sim_cluster_step(struct sim_cluster *c, struct instant end);
void sim_cluster_run(struct sim_cluster *c, int64_t ms);
bool sim_cluster_until(struct sim_cluster *c, bool (*done)(struct sim_cluster *c), int64_t ms);

/* The index of the serving leader with the highest term; `c->n` if there is none. */
uint32_t sim_cluster_leader(const struct sim_cluster *c);
bool sim_cluster_has_leader(struct sim_cluster *c);
/* Whether all nodes run, have the leader's log, and have applied all of it. */
bool sim_cluster_agrees(struct sim_cluster *c);
/* Submit a batch to the leader; false if there is no leader or its queue is full. */
bool sim_cluster_submit(struct sim_cluster *c);
/* Write batches one by one, waiting until each is applied. Fail the test if a batch is not applied
 * in five attempts of two seconds. */
void sim_cluster_write(struct sim_cluster *c, uint32_t batches);

/* Close or open the connections between two nodes. */
void sim_cluster_cut(struct sim_cluster *c, uint32_t a, uint32_t b, bool cut);
/* Silently drop the messages that `from` sends to `to`. */
void sim_cluster_mute(struct sim_cluster *c, uint32_t from, uint32_t to, bool mute);

#endif
