/* node: a Unified CM node as a process: a member of the cluster, and its two services, each of
 * which can fail alone.
 *
 *                 +--LOCAL--+
 *   CallManager --+         +-- CTI Manager      either: up, or down (crashed, stopped)
 *        \                      /
 *         member + registry (always)
 *
 * A service that crashes loses its links and its memory without warning; the process then reports
 * this to the registry (SERVICE_DOWN), and to the other service if that is the CTI Manager. A
 * service that starts has a new incarnation: that of the process times NODE_STARTS_MAX, plus a
 * count. */
#ifndef NODE_PROCESS_NODE_H
#define NODE_PROCESS_NODE_H

#include "node/edge/sip/sip_call_hooks.h"
#include "node/process/list_copies.h"
#include "node/replica/member.h"
#include "node/role/callmanager/callmanager.h"
#include "node/role/ctimanager/ctimanager.h"
#include "node/role/island/island.h"
#include "proto/world.h"

#define NODE_STARTS_MAX     1000 /* starts of one service in one incarnation of the process */
#define NODE_OPERATIONS_MAX 64   /* pending operator requests, besides writes and reads */
#define NODE_WRITES_MAX     4096 /* pending writes of operators; the member's queue holds more */
/* The registry's hash is traced after this long without a commit. */
#define NODE_QUIET_MS       200
#define NODE_START_LIMIT_MS 2000 /* the wait for the registry; less than the command waits for us */
#define NODE_TRANSFER_TERMS 4    /* election timeouts before a leadership transfer fails */

struct node_config {
    const struct topology *topology;
    struct proc_id self;
    struct incarnation incarnation;
    const struct world *world;
    struct raft_io *io;
    uint32_t peers_n; /* all nodes, with the addresses that the raft_io understands */
    struct replica_peer peers[NODES_MAX];
    struct registry_era era; /* that the last recovery or restore began */
    bool empty;              /* it has no log and no vote from an earlier start */
    /* The top 8 bits of the count in its call ids. They tell two lives with one incarnation apart:
     * a node that lost its folder may serve before it learns of that, as an island does. */
    uint8_t call_series;
    int64_t wall_offset_us; /* the wall clock minus the monotonic clock, for a planted bug */
    /* How much memory the process uses, in KiB; may be NULL. */
    uint64_t (*memory_kib)(void);

    /* Only for a CallManager of a topology with SIP devices. */
    void *secrets;
    void (*sip_secret)(void *secrets, struct device_id phone, char ret[SIP_SECRET_LEN]);
    uint8_t sip_key[32]; /* for nonces; random for each start of the process */
};

struct node_service {
    bool up;
    uint32_t starts;
    struct incarnation incarnation;
};

/* An operator's pending request. */
struct node_operation {
    bool used;
    struct proc_id peer;
    uint64_t id;
    uint64_t ticket;           /* of the proposal or read */
    uint32_t after, most;      /* OP_LIST: which rows were requested */
    enum command table;        /* of a read or write of a text: FORWARD or CONFIG; else none */
    bool lists;                /* it reads the page of that table after the key in `text` */
    enum service service;      /* SERVICE_START: the service awaited; else none */
    struct proc_id transferee; /* OP_TRANSFER: the node that is to lead; else none */
    struct instant until;      /* the deadline of SERVICE_START or OP_TRANSFER */
    char text[EVENT_TEXT_LEN]; /* of a write: key=value; of a read: the key */
    char was[EVENT_TEXT_LEN];  /* the value that it replaces */
};

struct node {
    struct node_config config;
    struct registry registry;
    struct member member;
    struct island island; /* untouched unless the policy `partition` is `islands` */
    struct callmanager callmanager;
    struct ctimanager ctimanager;
    struct sip_edge sip; /* part of the CallManager service */
    struct sip_call_hooks sip_calls;
    struct node_service services[SERVICE_COUNT];
    bool spare;            /* the node was a spare at the last poll: no service runs */
    bool serving_reported; /* the CallManager's state, as last reported to the CTI Manager */
    bool again;            /* a command was proposed since the last poll, so poll again */
    struct instant now;
    uint64_t tickets;
    uint32_t operations_n; /* high-water mark */
    struct node_operation operations[NODE_OPERATIONS_MAX];
    struct node_operation writes[NODE_WRITES_MAX]; /* by the tag of their proposal */
    uint32_t writes_n;                             /* high-water mark */
    uint32_t free_writes[NODE_WRITES_MAX],
        free_writes_n; /* the tags below it that are not in use */
    uint32_t reads_first, reads_n;
    struct node_operation reads[MEMBER_READS_MAX]; /* a ring, in the order of the member's reads */
    bool transferring;                             /* an operation waits for a new leader */
    struct list_copies copies;
    struct instant changed[DEVICES_MAX + 1]; /* when this node saw a device change */
    uint64_t hashed;                         /* the applied index whose hash was last traced */
    uint64_t seen;                           /* the applied index at the last poll */
    struct instant quiet_at;
    struct msg out;
    bool ended;       /* SHUTDOWN was requested, or `failure`; the driver checks after each event */
    enum err failure; /* the member could not start, or its disk failed */
    /* Non-zero if this node lost its state, and the registry has this incarnation of an earlier
     * life. The other nodes ignore it until it restarts with a later one. */
    struct incarnation outlived;
};

/* Initialize a stopped node in the caller's zeroed storage (about 30 MiB, much of it never
 * touched). Returns the errors of member_init and ctimanager_init; nothing needs to be released
 * after one. */
MUST_CHECK enum err node_init(struct node *n, const struct node_config *config);
/* Call once node_closed is true, or if the node was never started. */
void node_deinit(struct node *n);
/* Entry points for a driver; `n` must outlive them. */
struct process node_entries(struct node *n);
/* Run pending work. Call after every event of the loop, including libraft's own. */
void node_poll(struct node *n, struct instant now);
/* libraft's connection with a peer closed. */
void node_peer_lost(struct node *n, struct instant now, struct proc_id peer);
/* Stop gracefully: stop the services, and begin to close the Raft member. */
void node_stop(struct node *n, struct instant now);
bool node_closed(const struct node *n);

/* What the services read in place of the registry: the replica, or the view of the island. */
const struct registry *node_view(const struct node *n);

/* For node_op.c. These return whether anything changed. */
bool node_service_start(struct node *n, enum service service);
bool node_service_end(struct node *n, enum service service, bool graceful);
/* Propose a command for an operator. Its result is passed to node_op_result. */
MUST_CHECK enum err node_propose(struct node *n, const struct msg_command *command, uint64_t tag);

/* The number from which a CallManager counts its calls. A CTI client sees 24 bits of the count, and
 * may still show a preserved call of an earlier life. So 16 starts of the service, in each of 16
 * starts of the process, have a block of 65,536 each. */
static inline uint64_t node_calls_before(struct incarnation callmanager)
{
    const uint64_t process = callmanager.v / NODE_STARTS_MAX - 1;
    const uint64_t service = callmanager.v % NODE_STARTS_MAX - 1;
    return (process % 16 * 16 + service % 16) << 16;
}

#endif
