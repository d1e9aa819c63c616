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
 * The action of a key depends on the state of the leg on which it is pressed; call.c has the table.
 * A consultation call has the same owner as the call that it put on hold, so that joining the two
 * involves only one node.
 *
 * Source: docs/development/protocol/calls.md, docs/development/protocol/route-points.md. */
#ifndef NODE_ROLE_CALLMANAGER_CALL_H
#define NODE_ROLE_CALLMANAGER_CALL_H

#include "node/base/topology.h"
#include "node/role/callmanager/party.h"

#define CALLS_MAX              4096 /* a power of two: the low bits of a call id are its slot */
#define CALL_PARTIES_MAX       4
#define CALL_INCARNATION_SHIFT 40

struct callmanager;

struct call {
    struct call_id id;          /* none: this slot is free */
    struct call_id consult_of;  /* in a consultation: the call that is on hold for it */
    struct call_id consult;     /* in a held call: its consultation */
    struct device_id initiator; /* the consulting device; set in both calls */
    bool initiator_lost;        /* the initiator's other leg was lost: do not preserve this call */

    struct device_id routed_by;   /* the route point that routed the call, or none */
    struct proc_id routed_server; /* the node of that route point */
    bool routing;                 /* a ROUTE is pending: the target does not ring yet (route.h) */
    struct proc_id route_origin;  /* the node whose CTI Manager awaits the result, or none */
    uint64_t route_id;            /* the id of that CTI Manager's request */
    bool caller_left;             /* its hang-up waits for that result (route_defers_hang_up) */
    bool recovers;                /* the recovery number has been tried; it is tried only once */

    uint32_t lost;              /* parties whose CallManager is gone; their media may still flow */
    struct instant deadline;    /* the ring, route or retry timeout; NEVER: no limit */
    char again[NUMBER_LEN];     /* not empty: retry the offer to this number at `deadline` */
    struct instant again_until; /* when to stop retrying */

    uint32_t parties_n;
    uint32_t parties[CALL_PARTIES_MAX]; /* the waiting or calling party is first */
};

void call_forget_all(struct callmanager *cm);
/* Returns NULL if this node owns no such call. */
struct call *call_find(struct callmanager *cm, struct call_id id);
struct party *call_party_at(struct callmanager *cm, const struct call *call, uint32_t nth);
struct party *call_party(struct callmanager *cm, struct call *call, struct device_id device);

/* Dial for a device of this node (`server` = self), or for a consulting device of another node.
 *
 * media       where a SIP device takes media and with which codecs, if it has said so
 * consult_of  the held call, if this one is a consultation; else NULL
 * Returns     NONE: the leg exists and its device was sent DIALING, and then ENDED if the number
 *             cannot be reached. FULL: nothing has changed */
enum reason call_dial(struct callmanager *cm, struct device_id device, struct proc_id server,
                      uint32_t line, const char *number, const char *ani, struct party_audio media,
                      struct call *consult_of);
/* Handle a key pressed on a leg, by its user or by CTI. Returns NONE, or why the key is refused. */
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
/* Take a party out of its call, and tell nobody. */
void call_remove(struct callmanager *cm, struct call *call, struct party *p);
/* End a party and take it out of its call. `consult`: the consultation that ended it, or none. */
void call_end(struct callmanager *cm, struct call *call, struct party *p, enum reason reason,
              struct call_id consult);
void call_end_all(struct callmanager *cm, struct call *call, enum reason reason);
/* The caller has hung up before the answer: end all legs, and free the call. */
void call_abandon(struct callmanager *cm, struct call *call);
/* The state of an established party once the device `freed` (if any) stops holding: HOLDING while
 * the party itself holds, HELD if all the others do, otherwise CONNECTED. */
enum leg call_state_of(struct callmanager *cm, const struct call *call, const struct party *p,
                       struct device_id freed);
/* Send every party its established state and media peers. After a transfer or conference, `moved`
 * is the party that came from the consultation `old_call`. In a conference, `joiner` is the
 * initiator, which stops holding. Otherwise they are NULL or none. */
void call_connect(struct callmanager *cm, struct call *call, struct party *moved,
                  struct call_id old_call, struct device_id joiner);
/* After a party has left: reconnect the remaining parties, or end the call if fewer than two
 * remain. A preserved call stays as it is until its last party leaves. */
void call_settle(struct callmanager *cm, struct call *call);
/* End a call that could not be set up, and report the failure to its route point, if any. */
void call_fail(struct callmanager *cm, struct call *call, enum reason reason);
/* Set the call's deadline to `limit` from now. */
void call_arm(struct callmanager *cm, struct call *call, struct duration limit);

#endif
