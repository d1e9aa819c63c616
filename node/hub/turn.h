/* turn: the order in which a process handles its inputs. The real driver and the simulation both
 * run this code, so a seed tests the same order that real processes use.
 *
 * A message from the hub, or input from a wire, goes to the roles at once. A turn then ends with
 * these steps:
 *
 *   1. local messages, deadlines and libraft, until none is due
 *   2. a fleet's media reports, then step 1 again
 *   3. one commit for all that the turn stored
 *   4. the hub's timers and sends
 *   5. events about refused messages */
#ifndef NODE_HUB_TURN_H
#define NODE_HUB_TURN_H

#include "node/hub/hub.h"
#include "node/hub/mailbox.h"
#include "proto/world.h"

/* Where a peer may be refused: on a link, or at the listeners outside the hub. */
enum { TURN_AT_RAFT = LINK_COUNT, TURN_AT_TAP, TURN_AT_WIRE, TURN_LISTENERS };

/* The parts of a turn that differ between the real driver and the simulation. They are called with
 * the context of `world`; all but `now` may be NULL. */
struct turn_hooks {
    struct instant (*now)(void *context);
    bool (*raft)(void *context); /* runs libraft's due work; false if there was none */
    void (*media)(void *context);
    void (*commit)(void *context);
    /* Hands a message to the roles in place of the turn, so that the simulation can watch. */
    void (*deliver)(void *context, enum link link, struct proc_id peer, const struct msg *msg);
};

struct turn_rejected {
    uint64_t waiting; /* refusals that are not yet traced */
    struct proc_id peer;
    struct instant traced;
};

/* The owner fills the first five fields, zeroes the rest, and frees `hub` and `local`. */
struct turn {
    struct proc_id self;
    const struct world *world;
    struct turn_hooks ground;
    struct hub *hub;
    const struct process *process;

    struct instant now;    /* the time of the current event */
    struct proc_id sender; /* of the current message; none: the process itself */
    uint64_t stored;       /* the last ticket reported to the roles as durable */
    struct mailbox local;
    struct msg message;
    struct turn_rejected rejected[TURN_LISTENERS][ERR_COUNT];
    uint64_t untraced; /* the sum of all `waiting` */
};

struct hub_events turn_hub_events(struct turn *t);
/* Implements `send` of struct world. */
void turn_send(struct turn *t, enum link link, struct proc_id peer, const struct msg *msg);
/* The process on whose behalf a role is storing `msg`. */
struct proc_id turn_author(const struct turn *t, const struct msg *msg);
/* Notify the roles that everything up to this ticket is durable. */
void turn_stored(struct turn *t, uint64_t ticket);
/* Counts a refusal. Each listener and reason gets at most one event a second. */
void turn_reject(struct turn *t, unsigned listener, struct proc_id peer, enum err why);

void turn_end(struct turn *t);
/* When the roles or the hub need the next turn. */
struct instant turn_deadline(const struct turn *t);

#endif
