/* call: the calls that this node owns, because it serves the device that dialled.
 *
 *                 +--ring timeout, refused, hung up-----------------------------+
 *   (dial) --> RINGING --ANSWER--> TALKING --HANGUP of one of the last two------+--> free
 *       |         ^                |  |  ^                                      |
 *       |       ROUTE              |  |  +--CONFERENCE_COMPLETE (consultation)--+
 *       |         |                |  +--TRANSFER_BLIND--> RINGING or QUEUED    |
 *       +----> QUEUED <------------+--node of a party lost--> preserved --------+
 *                 +--HANGUP, route timeout--------------------------------------+
 *
 * What a key does depends on the state of the leg on which it is pressed: the table is in call.c.
 * A consultation call belongs to the owner of the call that it is about, so that joining the two
 * involves only one node.
 *
 * Source: docs/protocol/calls.md, docs/protocol/route-points.md. */
#ifndef NODE_ROLE_CALLMANAGER_CALL_H
#define NODE_ROLE_CALLMANAGER_CALL_H

#include "node/base/topology.h"
#include "node/role/callmanager/party.h"

#define CALLS_MAX        4096 /* a power of two: the slot is in the number of the call */
#define CALL_PARTIES_MAX 4

struct callmanager;

struct call {
    struct call_id id;            /* none: this slot is free */
    struct call_id consult_of;    /* this is a consultation about that call */
    struct call_id consult;       /* the consultation about this call */
    struct device_id presser;     /* the consulting device, in both calls */
    struct device_id routed_by;   /* the route point that sent it on */
    struct proc_id routed_server; /* its node */
    bool routing;                 /* sent on from a route point, not yet ringing (route.h) */
    struct proc_id route_origin;  /* the node whose CTI Manager awaits the result, or none */
    uint64_t route_id;            /* of its request */
    bool recovers;                /* no route was given: the call went to the recovery number */
    bool doomed;                  /* its presser was lost in the other call, and so here too */
    uint32_t lost;                /* parties whose CallManager is gone, media perhaps not */
    struct instant deadline;      /* ringing or waiting ends; NEVER: no limit */
    char again[NUMBER_LEN]; /* not empty: this phone is on its way home, ring it at `deadline` */
    struct instant again_until; /* and give up after this */
    uint32_t parties_n;
    uint32_t parties[CALL_PARTIES_MAX]; /* the waiting or calling party is first */
};

void call_forget_all(struct callmanager *cm);
/* NULL: there is no such call here. */
struct call *call_find(struct callmanager *cm, struct call_id id);
struct party *call_party(struct callmanager *cm, struct call *call, struct device_id device);

/* Dial for a device of this node (`server` = self), or for a consulting device of another node.
 *
 * consult_of  the call that it wants to consult about, or NULL
 * Returns     NONE: the leg exists and was told DIALING; if the number leads nowhere it was told
 *             ENDED too. Otherwise nothing has changed: FULL */
enum reason call_dial(struct callmanager *cm, struct device_id device, struct proc_id server,
                      uint32_t line, const char *number, const char *ani, struct call *consult_of);
/* A key pressed on a party, by its user or by CTI. Returns NONE if it is done. */
enum reason call_key(struct callmanager *cm, struct call *call, struct party *p, enum key key,
                     const char *number);
/* Remove a party whose device declined the offered call or was lost by its node. */
void call_party_gone(struct callmanager *cm, struct call *call, struct party *p,
                     enum reason reason);
/* Run ring and route timeouts. Returns the next deadline. */
struct instant call_expire(struct callmanager *cm);

/* For feature.c and route.c. */
struct call *call_new(struct callmanager *cm);
void call_free(struct callmanager *cm, struct call *call);
/* End a party and take it out of its call. `consult`: the consultation that ended it, or none. */
void call_end(struct callmanager *cm, struct call *call, struct party *p, enum reason reason,
              struct call_id consult);
void call_end_all(struct callmanager *cm, struct call *call, enum reason reason);
/* The state of an established party once `freed` (if any) stops holding: HOLDING while the party
 * itself holds, HELD if all the others do. */
enum leg call_state_of(struct callmanager *cm, const struct call *call, const struct party *p,
                       struct device_id freed);
/* Connect all parties except those that hold or are held. `moved` came from `old_call`, where
 * `joiner` consulted; `joiner` stops holding. Both may be none. */
void call_connect(struct callmanager *cm, struct call *call, struct party *moved,
                  struct call_id old_call, struct device_id joiner);
void call_settle(struct callmanager *cm, struct call *call);
/* Fail the call in which the first party is waiting. */
void call_fail(struct callmanager *cm, struct call *call, enum reason reason);
void call_arm(struct callmanager *cm, struct call *call, struct duration limit);

#endif
