/* raft_cluster: up to three real members in one process: libraft on disk and TCP, LINK_MEMBER in
 * memory, real time. For the tests of replica, member and raft_disk. */
#ifndef TESTS_UNIT_SUPPORT_RAFT_CLUSTER_H
#define TESTS_UNIT_SUPPORT_RAFT_CLUSTER_H

#include "node/replica/member.h"
#include "node/runtime/raft/raft_disk.h"
#include "tests/unit/support/cluster_fixture.h"

#include <uv.h>

#define CLUSTER_RESULTS_MAX 32768

struct cluster;

struct cluster_node {
    struct cluster *cluster;
    struct proc_id id;
    char folder[128];
    bool running;
    uint64_t incarnation;
    struct raft_disk *disk;
    struct member *member;
    struct registry *registry;
    struct world world;
    uint32_t results_n, changes, reads_n;
    struct msg_command_result results[CLUSTER_RESULTS_MAX]; /* by tag */
    uint8_t told[CLUSTER_RESULTS_MAX];                      /* how many results arrived, by tag */
    bool early; /* a result arrived before the local registry had applied it */
    enum reason read_reason;
    uint64_t read_index;
    uint32_t events[EVENT_COUNT];
    uint32_t refused[ERR_COUNT]; /* connections that raft_tcp refused, by reason */
    uint32_t lost;               /* calls of peer_lost */
    char failure[RAFT_DISK_TEXT_LEN];
};

struct cluster_mail {
    struct cluster_mail *next;
    struct proc_id from, to;
    struct msg msg;
};

struct cluster {
    uv_loop_t loop;
    uv_timer_t pulse;
    struct topology topology;
    uint32_t n;
    struct cluster_node nodes[FIXTURE_NODES];
    bool cut[FIXTURE_NODES][FIXTURE_NODES]; /* LINK_MEMBER only */
    struct cluster_mail *mail, **mail_end;
    char folder[96];
};

/* Create a cluster of the first n nodes, each with an empty folder. No node runs yet. */
struct cluster *cluster_new(uint32_t n, uint32_t phones);
void cluster_free(struct cluster *c);
/* Start a node; numbers run from 0. A restart is a new incarnation that uses the old folder. */
void cluster_start(struct cluster *c, uint32_t node);
/* Stop a node: its connections close, and its memory is freed. */
void cluster_kill(struct cluster *c, uint32_t node);
void cluster_start_all(struct cluster *c);

/* "127.x.y.z:port" of a node's libraft. */
void cluster_address(uint32_t node, char ret_address[RAFT_ADDRESS_LEN]);

struct instant cluster_now(void);
/* Run the cluster until `done` holds, for at most `ms`. Returns whether it held. `done` may be
 * NULL. */
bool cluster_until(struct cluster *c, bool (*done)(struct cluster *c), int64_t ms);
/* The node that serves as leader; n if there is none. */
uint32_t cluster_leader(const struct cluster *c);
bool cluster_has_leader(struct cluster *c);
/* Whether all running nodes have the same applied index and the same registry hash. */
bool cluster_agrees(struct cluster *c);
/* Whether the leader's registry shows the CallManager of every running node as up. */
bool cluster_services_up(struct cluster *c);

/* Cut or heal LINK_MEMBER between two nodes. */
void cluster_cut(struct cluster *c, uint32_t a, uint32_t b, bool cut);
/* The current incarnation of a node's CallManager. */
struct incarnation cluster_callmanager(const struct cluster *c, uint32_t node);
void cluster_register(struct cluster *c, uint32_t node, uint32_t device, uint64_t counter,
                      uint64_t tag);

#endif
