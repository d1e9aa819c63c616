/* pg: one side of a Peripheral Gateway pair: dispatch between its parts.
 *
 *   JTAPI ── pim, feed ──┐                         ┌── CONTROLLER: routes, agents, hello
 *   DESKTOP ─ desktop ───┼── inputs ──> opc ── outputs ── JTAPI: requests
 *   CONTROLLER ──────────┘      │                  ├── DESKTOP: states, results
 *                               └── PRIVATE        └── outbox: rows, logouts, states
 *
 * The acting side (MONITORING or ACTIVE) numbers the inputs and sends each to its peer, whose OPC
 * applies it too. Only the acting side's outputs take effect, with two exceptions: both sides may
 * write the rows caused by PROVIDER_LOST, and the standby writes the acting side's last rows when
 * that side is lost (standby_rows). Both sides give a row the same key, and the first one wins.
 *
 * Source: docs/development/protocol/jtapi.md, docs/development/protocol/private.md,
 * docs/reference/protocol/call-records.md. */
#ifndef NODE_ROLE_PG_PG_H
#define NODE_ROLE_PG_PG_H

#include "node/role/pg/deserted.h"
#include "node/role/pg/desktop.h"
#include "node/role/pg/duplex.h"
#include "node/role/pg/opc.h"
#include "node/role/pg/outbox.h"
#include "node/role/pg/pim.h"
#include "node/role/pg/standby_rows.h"

#define PG_ACK_INPUTS  32   /* the standby acknowledges after this many inputs */
#define PG_CANCELS_MAX 256  /* withdrawn requests that are sent again on a new path */
#define PG_HELD_MAX    4096 /* inputs that can be held while the side is unsure */

/* Progress of the state transfer from the acting side to the standby. */
enum pg_sync { PG_SYNC_NONE, PG_SYNC_ASKED, PG_SYNC_TAKING, PG_SYNC_DONE };

/* What an edge hears from the acting side. Its functions must not call back into the PG, but
 * `device` may set a variable, and `result` may press a key. */
struct pg_observer {
    void *context; /* NULL: there is none */
    /* The side begins to act; snapshots of all calls follow. */
    void (*begin)(void *context);
    /* An event of a monitored device, before the OPC applies it. */
    void (*device)(void *context, const struct msg_device_event *event);
    /* The state of an agent, or the service of its phone, changed. */
    void (*agent)(void *context, const struct opc_agent *agent);
    void (*active)(void *context, bool active);
    void (*result)(void *context, uint64_t ticket, enum reason reason);
};

/* About 50 MiB, most of it never touched; the caller provides the storage. */
struct pg {
    const struct topology *topology;
    struct proc_id self;
    const struct world *world;
    int64_t wall_offset_us;          /* wall clock minus the driver's clock */
    struct proc_id peer;             /* the other side; none: simplex */
    bool duplexed;                   /* the controller has two sides; pg_path opens a path */
    bool controllers[PROCS_MAX + 1]; /* by process id: the path to it is open */
    struct proc_id controller;       /* the controller side in use */
    struct instant now;
    int64_t clock_us; /* OPC's time minus the driver's clock */
    bool peer_synced; /* the peer has our state, so we send it every input */
    bool peer_asked;  /* the peer waits for our state */
    bool offers;      /* it is active, and waits for its peer to prepare a planned switch */
    bool prepared;    /* it took its monitors as the standby, and gets their snapshots now */
    uint64_t peer_acked;
    enum pg_sync sync;
    uint32_t inputs_since_ack;
    struct instant status_at;
    struct instant stored_at;    /* the last status at which all its records were durable */
    struct instant asleep_since; /* when an unsure side last ran; NEVER: it is not unsure */
    bool cutting;                /* a PROVIDER_LOST input is being applied */
    uint64_t inputs, rejected;
    struct pg_observer observer;                     /* set it after pg_init */
    enum reason result;                              /* of the last request of an agent */
    uint64_t cancels_made;                           /* in this activation */
    struct msg_route_cancel cancels[PG_CANCELS_MAX]; /* a ring of the last ones */
    struct deserted deserted;
    struct duplex duplex;
    struct desktop desktop;
    struct pim pim;
    struct opc opc;
    struct outbox outbox;
    struct standby_rows late; /* recent rows of the acting peer */
    uint32_t held_n;
    struct msg_private_input held[PG_HELD_MAX]; /* inputs received while the side is unsure */
    uint64_t queued[OPC_LEGS_MAX + 1]; /* by slot of a call: its last request that was queued */
    const struct opc_call *sorted[OPC_LEGS_MAX]; /* scratch for pg_out_resend_all */
};

/* `topology` and `world` must outlive it.
 * Errors  ERR_INVALID  not a PG side of the topology */
MUST_CHECK enum err pg_init(struct pg *pg, const struct topology *topology, struct proc_id self,
                            const struct world *world);
/* The PG holds no resources that need releasing. */
void pg_deinit(struct pg *pg);

/* Restore a record stored before this start. */
void pg_restore(struct pg *pg, const struct msg *msg);
/* wall_offset_us  wall clock minus the driver's clock, for the times of records */
void pg_start(struct pg *pg, struct instant now, struct incarnation incarnation,
              int64_t wall_offset_us);
/* The wall clock stepped. */
void pg_wall(struct pg *pg, int64_t wall_offset_us);
/* Orderly shutdown: give up, so that the peer takes over at once. */
void pg_stop(struct pg *pg, struct instant now);
/* Begin a planned switch; see handover_offer. */
enum reason pg_hand_over(struct pg *pg, struct instant now);
/* Messages on JTAPI, PRIVATE, CONTROLLER, DESKTOP. */
void pg_message(struct pg *pg, struct instant now, enum link link, struct proc_id peer,
                const struct msg *msg);
void pg_link_up(struct pg *pg, struct instant now, enum link link, struct proc_id peer);
void pg_link_down(struct pg *pg, struct instant now, enum link link, struct proc_id peer,
                  enum reason reason);
void pg_stored(struct pg *pg, struct instant now, uint64_t ticket);
struct instant pg_deadline(const struct pg *pg);
void pg_tick(struct pg *pg, struct instant now);

/* The requests of a CTI client, for an agent of this pair. Each returns why it is refused; only an
 * active side that is sure of it takes any. The result of a key goes to the observer, with
 * `ticket`, which is not 0. */
enum reason pg_client_request(struct pg *pg, struct instant now, struct agent_id agent,
                              enum agent_request request, uint32_t code);
enum reason pg_client_press(struct pg *pg, struct instant now, const struct msg_desktop_control *m,
                            uint64_t ticket);
enum reason pg_client_wrapup(struct pg *pg, struct instant now, const struct msg_desktop_wrapup *m);
enum reason pg_client_variable(struct pg *pg, struct instant now, struct call_id call,
                               const struct call_variable *v);

void pg_status(const struct pg *pg, struct msg_op_pg_status *ret_status);
/* One page of the agents whose id is above `after`. The caller fills in the request id. */
void pg_list_agents(const struct pg *pg, uint32_t after, struct msg_op_agents *ret_rows);
/* A page of live legs; `after` is how many the requester already has. */
void pg_list_calls(const struct pg *pg, uint32_t after, struct msg_op_calls *ret_rows);

#endif
