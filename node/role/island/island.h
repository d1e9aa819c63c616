/* island: what a node knows about ownership under the policy `partition: islands`. It stands
 * between the node's services and Raft, so that they need no quorum.
 *
 *   services --island_propose--> island --REGISTER, while there is a quorum--> Raft
 *   services <--view, results--- claims <--SDL--> the other CallManagers
 *                                claims --restore, once there is a quorum----> Raft
 *
 * A claim says that a node serves a device. The view holds the claims of this node and of the nodes
 * that it has an SDL session with; the services read it in place of the registry. A claim that Raft
 * has not committed is provisional, and has the newest epoch that the node knows: only the registry
 * raises epochs.
 *
 * Modules: claim (claims and the view), restore (brings the registry in line with our claims).
 *
 * Source: docs/development/protocol/islands.md. */
#ifndef NODE_ROLE_ISLAND_ISLAND_H
#define NODE_ROLE_ISLAND_ISLAND_H

#include "node/registry/registry.h"
#include "node/role/island/claim.h"
#include "proto/world.h"

#define ISLAND_QUEUE_MAX 8192 /* commands of the services without a result */
#define ISLAND_TAG_BITS  57   /* the width of a tag that is given to Raft */

/* No hook is called from inside island_propose. */
struct island_hooks {
    void *context;
    /* Propose a command to Raft. island_result is called once with this tag. */
    enum err (*propose)(void *context, const struct msg_command *command, uint64_t tag);
    bool (*lease)(void *context, struct instant now);
    /* The result of island_propose, after the view has changed. */
    void (*result)(void *context, uint64_t tag, const struct msg_command_result *result);
    /* The view changed. Between two registrations a device is always without an owner. */
    void (*changed)(void *context, const struct registry_change *change);
};

struct island_request {
    struct msg_command command;
    uint64_t tag;
    bool waits; /* for the result of Raft */
    struct instant waits_until;
};

struct island_device {
    struct claim claims[GROUP_MEMBERS_MAX]; /* by the rank of the node in the device's group */
    uint16_t group;
    uint16_t in_flight;  /* commands about the device that Raft has not answered */
    bool in_call;        /* it has reported a preserved call, which the registry does not show */
    uint32_t dirty_next; /* the next device in restore.c's queue; itself if last; 0: not queued */
};

/* The caller provides zeroed storage. */
struct island {
    const struct topology *topology;
    struct proc_id self;
    const struct world *world;
    const struct registry *replica;
    struct island_hooks hooks;
    struct instant now;
    uint64_t rejected; /* invalid messages */

    struct incarnation incarnation; /* of the CallManager; none while it is down */
    bool serving;
    struct instant alone_at; /* from then on the CallManager may start to serve without a quorum */

    /* The requests [head, taken) have been begun, and [taken, tail) are new. The slot is the
     * position % ISLAND_QUEUE_MAX. */
    uint64_t head, taken, tail;

    /* For claim.c. */
    uint64_t sessions; /* the nodes with an SDL session, as a set of processes */
    uint64_t claims_made;
    uint64_t met_at[PROCS_MAX + 1]; /* by node: claims_made when its session began */
    struct msg news;                /* changes of our claims that have not been sent yet */

    /* For restore.c. */
    uint32_t dirty_first, dirty_last;
    uint32_t in_flight;

    struct island_request queue[ISLAND_QUEUE_MAX];
    struct registry view;
    struct island_device devices[DEVICES_MAX + 1];
};

/* The topology, the world and the node's replica of the registry must outlive the island. */
void island_init(struct island *is, const struct topology *topology, struct proc_id self,
                 const struct world *world, const struct registry *replica,
                 const struct island_hooks *hooks);
/* The node's CallManager starts. It serves once the registry shows it, or without a quorum. */
void island_start(struct island *is, struct instant now, struct incarnation incarnation);
/* The CallManager has ended: forget all claims and requests. No hook is called. */
void island_reset(struct island *is);

/* Submit a command about a device, as to Raft. The `result` hook is called once with this tag,
 * unless the CallManager ends first.
 * Errors   ERR_FULL: ISLAND_QUEUE_MAX commands wait; nothing has changed */
MUST_CHECK enum err island_propose(struct island *is, const struct msg_command *command,
                                   uint64_t tag);

/* From the node: its SDL sessions, and the messages for which island_takes is true. */
bool island_takes(enum msg_kind kind);
void island_message(struct island *is, struct instant now, struct proc_id peer,
                    const struct msg *msg);
void island_link_up(struct island *is, struct instant now, struct proc_id peer);
/* `alive`: the peer's process is known to run, so only its CallManager is lost. */
void island_link_down(struct island *is, struct instant now, struct proc_id peer, bool alive);

/* From Raft: the result of a proposal, and a change of the replica. */
void island_result(struct island *is, struct instant now, uint64_t tag,
                   const struct msg_command_result *result);
void island_replica_changed(struct island *is, struct instant now,
                            const struct registry_change *change);

/* Do the pending work. Call it after every event, and at the deadline. */
void island_poll(struct island *is, struct instant now);
struct instant island_deadline(const struct island *is);

/* Whether the view shows an owner of the device that the replica does not show. */
bool island_is_provisional(const struct island *is, struct device_id device);

#endif
