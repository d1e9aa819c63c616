/* duplex: which side of the pair is active.
 *
 *   STANDBY --no side is active, and this side could be: pg_hello--> ASKING
 *   ASKING --granted--> MONITORING --all monitors confirmed--> ACTIVE
 *   ASKING --refused, controller lost, provider lost--> STANDBY
 *   MONITORING, ACTIVE --provider lost, another side has a newer epoch,
 *                        no controller while the peer has one, or neither peer nor
 *                        controller and the peer was heavier--> STANDBY (give up)
 *
 * A side acts only after the controller's grant. So a side that is cut off from its peer, but not
 * from the controller, writes no rows for calls that the peer still serves. An active side never
 * gives up because its peer came back (PG-2). After losing its provider, a side waits until the
 * provider has been in service for a while, twice as long after each loss (hold-down).
 *
 * A side's weight is the number of the pair's devices that it reaches. While the sides are apart
 * (no private link), the controller lets the heavier side take over. A side that has no controller
 * either gives up if it is the lighter one, since it is the one that is cut off. While they are
 * linked, a side hands over only if it reaches no device at all, and its peer does.
 *
 * A side that "slept" (was stopped or starved) for long enough that its peer may have timed out may
 * have been replaced. It is then "unsure" and does nothing until the controller confirms its epoch.
 *
 * Source: docs/development/protocol/private.md. */
#ifndef NODE_ROLE_PG_DUPLEX_H
#define NODE_ROLE_PG_DUPLEX_H

#include "node/base/topology.h"
#include "proto/world.h"

#define DUPLEX_START_WAIT_MS 3000 /* side B lets side A go first */
#define DUPLEX_CALM_BEATS    60   /* JTAPI heartbeats as active side that reset `losses` */
#define DUPLEX_ASK_BEATS     2    /* private heartbeats until a refused side asks again */
#define DUPLEX_ASK_QUICK     8    /* refusals before the retry delay starts to double */
#define DUPLEX_ASK_DOUBLINGS 4

enum duplex_state { DUPLEX_STANDBY, DUPLEX_ASKING, DUPLEX_MONITORING, DUPLEX_ACTIVE };
enum duplex_order { DUPLEX_NOTHING, DUPLEX_BEGIN, DUPLEX_ACTIVATE, DUPLEX_GIVE_UP };

struct duplex {
    const struct topology *topology;
    const struct world *world;
    enum side side;
    uint32_t pair;
    enum duplex_state state;
    uint32_t epoch;   /* granted to this side */
    uint32_t highest; /* the highest epoch seen so far */
    uint32_t agreed;  /* the epoch that the peer proposed when it gave up; 0: none */
    enum reason why;  /* the reason for DUPLEX_GIVE_UP */
    bool fenced;      /* another side has a newer epoch */
    bool hands_over;  /* the peer is prepared for a planned switch (handover.h) */
    bool deserted;    /* the desktops reach only the peer (deserted.h) */
    bool planned;     /* the peer gave up for a planned switch, and this side has not begun yet */
    bool unsure;      /* it slept, and the controller has not yet confirmed its epoch */
    uint32_t hellos;  /* the number of the last hello sent */
    uint32_t sure_by; /* a grant that answers this hello, or a later one, ends `unsure` */

    struct proc_id controller; /* the controller side in use; none: no path */
    bool answered;             /* the controller has answered a hello on this path */
    struct instant controller_lost;

    bool provider_up;
    bool closed;     /* this side closed the provider itself, so no hold-down follows */
    uint32_t losses; /* recent losses of the provider */
    struct instant hold_until;

    uint32_t weight, peer_weight;    /* this side's, and the one that the peer last reported */
    uint32_t reported_weight;        /* the weight last sent to the controller */
    struct instant outweighed_since; /* since when only the peer reaches devices; or NEVER */
    bool paired, reported_apart;
    struct instant apart_since; /* NEVER: the peer is linked */

    bool peer_up, peer_active, peer_provider, peer_controller;
    struct instant peer_reaches_since; /* since when the peer has both provider and controller */
    bool peer_lost;                    /* the peer was active when the link broke; it may be dead */
    uint32_t peer_epoch;
    struct instant peer_active_since;

    struct instant start_until, ask_at, active_since;
    uint32_t asked; /* refusals in a row */
};

void duplex_init(struct duplex *d, const struct topology *topology, struct proc_id self,
                 const struct world *world);
void duplex_start(struct duplex *d, struct instant now);

/* The longest pause after which this side can be sure that its peer has not taken over. */
struct duration duplex_sleep_max(const struct duplex *d);
/* The side slept for longer than duplex_sleep_max. An acting side becomes unsure, and an asking
 * side asks again. */
void duplex_slept(struct duplex *d);

/* How long a side without devices or desktops waits before it gives way to a peer with them. */
struct duration duplex_outweighed_wait(const struct duplex *d);

/* Inputs. Call duplex_step() afterwards for the next action. */
void duplex_controller(struct duplex *d, struct instant now, struct proc_id controller);
void duplex_grant(struct duplex *d, struct instant now, const struct msg_pg_grant *grant);
void duplex_provider(struct duplex *d, struct instant now, bool up, enum reason reason);
/* This side closed its provider, and waits for another one. */
void duplex_provider_closed(struct duplex *d);
void duplex_weight(struct duplex *d, uint32_t devices);
void duplex_peer_link(struct duplex *d, struct instant now, bool up);
void duplex_peer_status(struct duplex *d, struct instant now,
                        const struct msg_private_status *status);
void duplex_peer_gave_up(struct duplex *d, const struct msg_private_give_up *m);

/* Returns the next action; call until DUPLEX_NOTHING. `open`: the provider accepts requests.
 *   BEGIN     granted: cut the calls of a lost peer (d->peer_lost), then request all monitors
 *   ACTIVATE  all monitors are confirmed: this side is active
 *   GIVE_UP   this side has left MONITORING or ACTIVE, because of d->why */
enum duplex_order duplex_step(struct duplex *d, struct instant now, bool open, bool all_confirmed);
struct instant duplex_deadline(const struct duplex *d);

/* Whether this side orders the inputs of the OPC: it is MONITORING or ACTIVE. */
bool duplex_acts(const struct duplex *d);
/* The epoch that this side reports: its own while it acts, else the highest that it has seen. */
uint32_t duplex_epoch(const struct duplex *d);

#endif
