/* grants: which side of a PG pair is active, and under which epoch.
 *
 *          hello{epoch > highest}: the pair agreed over its private link
 *   none ───────────────────────────▶ pending ── stored ──▶ granted ── gave up ──▶ none
 *          hello, and the other side is not active or not linked, or is lighter and the pair apart
 *
 * A controller that has just started, or had lost all PG sides, waits for the active side for the
 * mesh timeout, so that a standby that reconnects first does not take over the grant (PG-2).
 *
 * A grant is durable before it is announced, so no restart gives one epoch to two sides. One side
 * of a duplexed controller may not know what the other granted while they were isolated, so each
 * issues its own epochs: A the even ones, B the odd ones. Only a PG side that is already acting
 * keeps its epoch. */
#ifndef NODE_ROLE_ICM_GRANTS_H
#define NODE_ROLE_ICM_GRANTS_H

#include "node/base/topology.h"
#include "proto/world.h"

#define GRANTS_PAIRS_MAX PG_SIDES_MAX /* a pair may have one side */
#define GRANTS_LEAP      500u         /* epochs; a stale side must find two leaps plausible */

/* The weight that a side has reported since its link came up. */
struct grants_weight {
    bool reported, apart;
    uint32_t devices;
};

struct grants_pair {
    uint32_t pair;
    uint32_t highest;        /* the highest epoch that was granted; durable */
    uint32_t begun;          /* an isolated side may have granted epochs up to here */
    struct proc_id active;   /* none: no grant yet, or the side gave up */
    struct proc_id sides[2]; /* A, B; none where the topology has no such side */
    bool linked[2], met[2];  /* met: connected since the controller last had no PG side */
    struct grants_weight weight[2];
    bool greeted[2];        /* the side has sent a hello over its current path */
    uint32_t hello[2];      /* number of its last hello, to recognise old answers */
    struct proc_id pending; /* the side whose grant is being stored */
    struct instant pending_since;
    uint32_t pending_epoch;
    enum reason pending_why; /* for the trace; not part of the state transfer */
    bool pending_is_new;     /* no PG side acts under that epoch yet; not transferred either */
    uint64_t ticket;
};

struct grants {
    const struct topology *topology;
    const struct world *world;
    enum side orders; /* the controller side that orders the inputs; none: not duplexed */
    struct instant patient_until; /* until when to wait for PG sides that are not `met` */
    uint32_t pairs_n;
    struct grants_pair pairs[GRANTS_PAIRS_MAX];
};

void grants_init(struct grants *g, const struct topology *topology, const struct world *world);
/* Restore a stored grant (pg_grant). Without `active`, the grant has already ended. */
void grants_restore(struct grants *g, const struct msg_pg_grant *grant);
/* Note a grant that the other controller side gave while both sides were alone. */
void grants_note_issued(struct grants *g, const struct msg_pg_grant *grant);
/* Skip the epochs that a lost disk may have held: GRANTS_LEAP beyond those of the other side, if
 * this one has `met` it and it knew any. Else skip that many for each of its `starts`. */
void grants_leap(struct grants *g, struct incarnation starts, bool met);
/* Reset the links and pending grants when a controller side starts afresh. */
void grants_begin(struct grants *g);
/* The other controller side is lost, and `side` orders the inputs from now on. */
void grants_go_on_alone(struct grants *g, enum side side);
/* Note that a PG side has a path, and whether it has sent a hello over it. Both come from the other
 * controller side's state. */
void grants_linked(struct grants *g, struct proc_id peer, bool greeted);
/* A PG side's active path is gone; it may have another one. */
void grants_path_lost(struct grants *g, struct proc_id peer);
void grants_link(struct grants *g, struct instant now, struct proc_id peer, bool up);
/* Handle a PG side's hello. ERR_INVALID: the sender is not the side that it claims to be, or its
 * epoch is implausible; nothing has changed.
 *
 * Upholds  PG-1: at most one active side per epoch
 * Source   docs/development/protocol/controller.md, "Grants" */
MUST_CHECK enum err grants_hello(struct grants *g, struct instant now, struct proc_id peer,
                                 const struct msg_pg_hello *hello);
/* A side reports its weight.
 * Errors  ERR_INVALID  the sender is not the side that it claims to be; nothing has changed */
MUST_CHECK enum err grants_weigh(struct grants *g, struct proc_id peer,
                                 const struct msg_pg_weight *weight);
/* The pair whose grant became durable with `ticket`, or NULL; call until it returns NULL. */
const struct grants_pair *grants_stored(struct grants *g, struct instant now, uint64_t ticket);
/* The pair of a process, or NULL if it is not a PG side. */
const struct grants_pair *grants_of(const struct grants *g, struct proc_id peer);
/* Whether messages from `peer` under `epoch` are valid. */
bool grants_valid(const struct grants *g, struct proc_id peer, uint32_t epoch);

#endif
