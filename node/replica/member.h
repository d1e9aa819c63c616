/* member: a node's part in the cluster. It submits the commands of the local roles to the registry
 * through whichever node leads, and renews the lease. On the leader it also answers the other nodes
 * and detects dead ones.
 *
 * Sans-I/O over `struct world` on LINK_MEMBER; the replica below it is driven by its raft_io.
 *
 *   roles --member_propose--> queue ------- batches -------> leader (self, or `propose`)
 *   roles <----result-------- once the leader answered AND the local registry holds it
 *
 * Callbacks (hooks) come from member_poll only: never from inside member_propose or any other call
 * of a role. Changes are reported before the results that belong to them; so a CallManager that
 * gets the result of a REGISTER finds it in the registry. */
#ifndef NODE_REPLICA_MEMBER_H
#define NODE_REPLICA_MEMBER_H

#include "node/replica/member_standing.h"
#include "node/replica/replica.h"

#define MEMBER_QUEUE_MAX    10240 /* commands of the local roles not yet answered */
#define MEMBER_READS_MAX    2048  /* pending linearizable reads of this node */
#define MEMBER_REQUESTS_MAX 1024  /* for a read index, that wait at the leader for a round */
#define MEMBER_RENEWALS     32    /* lease renewals in flight */
/* Changes between two polls; more are reported as one REGISTRY_CHANGE_ALL. */
#define MEMBER_CHANGES_MAX (2 * DEVICES_MAX + 1024)

struct member_hooks {
    void *context;
    /* The result of a command. With reason NONE it was applied, and `epoch` is the device's epoch.
     * A refusal by the registry is final. NO_QUORUM: the command was never sent and has no effect.
     * ROLLED_BACK: it was sent but timed out, so its effect is unknown; read the registry, or
     * propose again. FULL with index 0: a write has waited too long behind others, unsent. */
    void (*result)(void *context, struct instant now, uint64_t tag,
                   const struct msg_command_result *result, uint64_t index);
    /* The registry changed, on this node, in the order of the log. */
    void (*changed)(void *context, struct instant now, const struct registry_change *change);
    /* The result of member_read: the local registry may be read now, linearizably, at `index`; or
     * NO_QUORUM. */
    void (*read)(void *context, struct instant now, uint64_t tag, enum reason reason,
                 uint64_t index);
};

struct member_config {
    struct proc_id self;
    struct incarnation incarnation; /* of this process */
    const struct topology *topology;
    const struct world *world;
    struct registry *registry; /* initialised by the member, with its own watch */
    struct raft_io *io;
    uint32_t peers_n;
    struct replica_peer peers[NODES_MAX]; /* as in struct replica_config */
    struct registry_era era;              /* likewise */
    struct member_hooks hooks;
};

/* A command in the queue. */
struct member_item {
    struct msg_command command;
    uint64_t tag;
    struct instant since;
    struct msg_command_result result;
    uint64_t index; /* of its log entry, once answered */
    bool internal;  /* proposed by the member itself, not by a role */
};

/* The state of another node. Only the leader uses the fields after `up`. */
struct member_peer {
    bool up;                  /* the LINK_MEMBER session is up */
    struct instant proven;    /* it is known to have followed us at this time, by our clock */
    struct instant counted;   /* last sign of life, moved forward by our own stalls */
    bool down_proposed;       /* NODE_DOWN is in flight: grant it no lease */
    struct msg_propose waits; /* a batch waiting for room in an entry; commands_n 0: none */
    struct incarnation queued_incarnation;
    uint64_t queued_seq;   /* its last batch that was given to the replica */
    uint64_t read_newest;  /* the last request for a read index in this session */
    uint64_t read_seq;     /* its read that waits to be confirmed; 0: none */
    uint64_t read_covered; /* the read covered by the running confirmation; 0: none */
    uint64_t round;        /* the last of our rounds that it has answered */
    /* Its last request for a read index, until this new leader serves; seq 0: none. */
    struct msg_read_index held;
};

struct member_service_state {
    struct incarnation incarnation; /* 0: member_service() was never called for it */
    bool up;
    bool asked; /* a SERVICE_UP or SERVICE_DOWN is in flight */
    struct instant retry_at;
};

struct member_read_item {
    uint64_t tag;
    struct instant since;
    uint64_t seq;   /* of the first READ_INDEX request that covers it; 0: none sent yet */
    uint64_t index; /* the read waits until this index is applied; 0: not known yet */
};

/* A node's request for a read index, at the leader. */
struct member_request {
    struct proc_id node; /* none: its link has closed since */
    uint64_t seq;
    uint64_t index; /* the commit index when it came */
    uint64_t round; /* the first that begins after it */
};

/* See member_confirm.h. */
struct member_rounds {
    uint64_t last; /* the number of the last round that began */
    bool due;      /* another must begin */
    uint32_t first, n;
    struct member_request waiting[MEMBER_REQUESTS_MAX]; /* a ring */
};

/* About 10 MiB. Allocate it as zeroed pages: only the parts in use are ever touched. */
struct member {
    struct member_config config;
    struct replica replica;
    struct duration give_up;  /* how long a read may take, and usually a command */
    struct duration patience; /* how long a command may take at present */
    uint64_t abandoned_seq;   /* of the last batch that was given up */
    bool slow;                /* a command took effect after it was given up */

    /* Queue: [head, answered) wait for the local registry, [answered, sent) are the batches in
     * flight, [sent, tail) wait to be sent. Positions grow, and reset when the queue is empty; the
     * slot is position % MEMBER_QUEUE_MAX. */
    struct member_item queue[MEMBER_QUEUE_MAX];
    uint64_t head, answered, sent, tail;
    uint64_t seq;           /* of the oldest batch in flight, or else of the last one sent */
    uint32_t oldest_n;      /* commands in that batch; later batches in flight are full */
    uint64_t left;          /* commands before this position were sent at least once */
    struct proc_id sent_to; /* none: must be sent (again) */
    struct instant retry_at;
    struct msg batch;                /* the batch that is being sent */
    uint32_t batch_max, batches_max; /* commands in a full batch, and batches in flight */

    /* Backlog: clients' writes that wait for a place in the queue, with positions like its own. */
    uint32_t writes_n; /* in the queue */
    uint64_t backlog_head, backlog_tail;
    struct member_item backlog[MEMBER_QUEUE_MAX];

    /* Changes, a ring. */
    struct registry_change changes[MEMBER_CHANGES_MAX];
    uint32_t changes_first, changes_n;
    bool changes_lost;

    /* Lease. */
    bool leased;
    struct instant lease_until, renew_at;
    uint64_t renew_seq, lease_term;
    struct instant stamp; /* the leader's timestamp in lease_term, echoed in renewals */
    struct instant renewed[MEMBER_RENEWALS]; /* when renewal seq % MEMBER_RENEWALS was sent */
    struct member_standing standing;

    /* Leader. */
    uint64_t led_term; /* 0: it did not lead at the last poll */
    bool serving, confirm_busy;
    struct instant served_since;
    struct member_peer peers[PROCS_MAX];
    struct member_rounds rounds;

    /* Services of this node. */
    struct member_service_state services[SERVICE_COUNT];
    bool withdrawn;

    /* Reads, a ring. */
    uint32_t reads_first, reads_n;
    struct member_read_item reads[MEMBER_READS_MAX];
    uint64_t read_seq;
    uint64_t read_term; /* in which the last request was sent */
    bool read_asked;    /* a READ_INDEX request is in flight */
    struct instant read_retry_at;

    uint64_t dropped; /* count of invalid or unexpected messages */
    struct msg out;
};

/* Initialise a stopped member with its registry and replica. Errors: see replica_init. */
MUST_CHECK enum err member_init(struct member *m, const struct member_config *config);
/* Start the replica, listen, and connect to the peers. Errors: see replica_start. */
MUST_CHECK enum err member_start(struct member *m, struct instant now);
/* Stop, as replica_close. */
void member_close(struct member *m);
bool member_closed(const struct member *m);

/* From the driver, LINK_MEMBER only. */
void member_message(struct member *m, struct instant now, struct proc_id peer,
                    const struct msg *msg);
void member_link_up(struct member *m, struct instant now, struct proc_id peer);
void member_link_down(struct member *m, struct instant now, struct proc_id peer);
/* libraft's connection to a peer closed (on real sockets, raft_disk_config.peer_lost reports it).
 * If the peer is the leader, an election begins at once. member_link_down alone begins none:
 * libraft may still reach the leader. */
void member_peer_lost(struct member *m, struct instant now, struct proc_id peer);
struct instant member_deadline(const struct member *m);
void member_tick(struct member *m, struct instant now);
/* After every event of the loop, libraft's own included: delivers hooks, sends pending messages. */
void member_poll(struct member *m, struct instant now);

/* Submit a command to the registry; the `result` hook is called exactly once, with this tag.
 * Under overload, other commands overtake the writes of clients (FORWARD and CONFIG).
 * Errors   ERR_FULL     MEMBER_QUEUE_MAX commands or writes wait; nothing has changed
 *          ERR_INVALID  a text in it is not clean (codec_text_is_clean) */
MUST_CHECK enum err member_propose(struct member *m, struct instant now,
                                   const struct msg_command *command, uint64_t tag);
/* A service of this node is up with this incarnation, or down (crashed, stopped). The member keeps
 * the registry up to date: it proposes SERVICE_UP and SERVICE_DOWN, again after a NODE_DOWN that
 * was premature. The service itself watches REGISTRY_CHANGE_SERVICE. */
void member_service(struct member *m, struct instant now, enum service service,
                    struct incarnation incarnation, bool up);
/* Have the registry show this node as down while it is stranded. A leader declares only silent
 * nodes dead, so a node whose link is too slow for a lease must free its route points itself. */
void member_withdraw(struct member *m, bool withdrawn);
/* Request a linearizable read; the `read` hook is called exactly once for each, in the order
 * of the requests. ERR_FULL: MEMBER_READS_MAX reads are pending. */
MUST_CHECK enum err member_read(struct member *m, struct instant now, uint64_t tag);

/* For an operator; as replica_transfer and replica_read_log. */
MUST_CHECK enum err member_transfer(struct member *m, struct proc_id to);
void member_read_log(struct member *m, uint64_t after, uint32_t skip, struct msg_op_log *ret_page);

/* May this node accept new work? */
bool member_has_lease(const struct member *m, struct instant now);
/* Whether this node was never added to the cluster, or was removed. */
bool member_is_spare(const struct member *m);
/* Whether that is this node, or one with which LINK_MEMBER is up. */
bool member_reaches(const struct member *m, struct proc_id node);
const struct replica *member_replica(const struct member *m);

#endif
