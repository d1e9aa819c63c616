/* mds: one side of the central controller: the message delivery that keeps two routers in lockstep.
 *
 *   ISOLATED_DISABLED --device majority, and the other side does not serve--> ISOLATED_ENABLED
 *   ISOLATED_* --private link, the other side is not enabled (A goes first)--> PAIRED_ENABLED
 *   ISOLATED_* --private link, the other side is enabled: state transfer-----> PAIRED_DISABLED
 *   PAIRED_* --private link lost, device majority--> ISOLATED_ENABLED, else ISOLATED_DISABLED
 *   ISOLATED_ENABLED --device majority lost, or B learns that A serves--> ISOLATED_DISABLED
 *   any --it slept--> ISOLATED_DISABLED (and a PAIRED_DISABLED side becomes PAIRED_ENABLED)
 *   PAIRED_* --its disk is stuck--> ISOLATED_DISABLED (the same), until a write completes;
 *                                   the enabled side leaves only if the other's disk works
 *
 * The enabled side numbers all inputs: messages from PG sides, changes of their links, ticks and
 * completed writes. It sends each input to the other side, and applies it once that side has
 * acknowledged it, so either router can repeat what the other has done. A disabled side forwards
 * its inputs to the enabled one. Both routers process every input, but only one answers a PG side:
 * the one on the PG's active path, which carried its last hello.
 *
 * A controller with one side skips all this: its router gets each input at once.
 *
 * A side that has lost its disk does not serve before its partner has told it what was issued. It
 * then leaps over the epochs and keys that only the lost disk may have known.
 *
 * Source: docs/development/adr/0015-duplexed-controller.md; docs/development/protocol/mds.md */
#ifndef NODE_ROLE_ICM_MDS_H
#define NODE_ROLE_ICM_MDS_H

#include "node/role/icm/icm.h"
#include "node/role/icm/majority.h"
#include "node/role/icm/recovery.h"

#define MDS_INPUTS_MAX  4096 /* inputs not yet acknowledged, or forwarded and not yet back */
#define MDS_TICKETS_MAX 4096

/* The messages that a PG side may send. X(NAME, name) */
#define MDS_BODY_MAP(X)             \
    X(PG_HELLO, pg_hello)           \
    X(PG_WEIGHT, pg_weight)         \
    X(ROUTE_REQUEST, route_request) \
    X(ROUTE_CANCEL, route_cancel)   \
    X(AGENT_UPDATE, agent_update)   \
    X(RECORD_TCD, record_tcd)       \
    X(RECORD_LOGOUT, record_logout) \
    X(RECORD_STATE, record_state)

struct mds_item {
    struct msg_mds_input head;
    enum msg_kind kind; /* of the PG's message, if the input is a MESSAGE */
    uint64_t correlation;
    union {
#define MDS_BODY(NAME, name) struct msg_##name name;
        MDS_BODY_MAP(MDS_BODY)
#undef MDS_BODY
    };
};

struct mds_queue {
    uint32_t first, n;
    struct mds_item items[MDS_INPUTS_MAX];
};

/* The paths of one PG side, replicated on both controller sides. `linked` has a bit for each
 * controller side that it is connected to; `active` is the one that it uses. */
struct mds_path {
    uint32_t linked;
    enum side active;
};

/* A store request of the router, with its ticket in the router's and the driver's numbering. */
struct mds_ticket {
    uint64_t driver, router;
};

struct mds {
    const struct topology *topology;
    const struct world *world;
    struct world inner; /* the router's world */
    struct proc_id self;
    enum side side;
    struct proc_id peer; /* the other side; none: the controller is simplex */
    int64_t wall_offset_us;
    struct instant now;
    enum mds_state state;
    struct icm icm;
    struct majority majority;
    struct recovery recovery;
    bool linked[PROCS_MAX + 1]; /* by process id: the PG side is connected to this side */

    /* After the loss of its disk. */
    struct incarnation lost_at; /* this start; 0: the disk was kept, or the leap is on it */
    const char *lost_why;       /* borrowed */
    uint64_t leap_ticket;       /* 0: it has not leapt yet */

    /* The pair. */
    bool peer_up, peer_reported;
    enum mds_state peer_state; /* as last reported; ISOLATED_DISABLED before any report */
    bool peer_synced;          /* the peer has our state, so we send it every input */
    uint64_t peer_stored;
    struct instant peer_disk_moved; /* when that last rose */
    bool state_asked, taking;       /* the peer's state was requested; is arriving */
    struct instant beat_at;

    /* The order of inputs. */
    uint64_t ordered; /* inputs that have a number */
    uint64_t seq;     /* inputs that are applied */
    int64_t at_us;    /* the time of the last applied input */
    int64_t clock_us; /* the routers' clock minus the driver's */
    struct mds_path paths[PROCS_MAX + 1];
    bool tick_ordered; /* a tick is numbered but not yet applied, so no other is needed */
    bool head_waits;   /* `head` has arrived, and its PG message comes next */
    struct msg_mds_input head;
    bool gap; /* an input from the peer was out of order: fetch its state again */

    /* The router's writes. */
    uint64_t ticket, stored,
        stored_on_both; /* the last ticket issued; on this disk; known on both */
    uint32_t tickets_first, tickets_n;
    struct instant disk_moved; /* when a write last completed, or began on an idle disk */

    /* Large, and mostly empty: unused memory is never touched. */
    struct mds_queue unacked;   /* numbered here, and not yet acknowledged by the peer */
    struct mds_queue forwarded; /* sent to the peer for numbering, and not yet back */
    struct mds_ticket tickets[MDS_TICKETS_MAX];
};

/* `topology` and `world` outlive it. wall_offset_us: wall clock minus the driver's clock. */
void mds_init(struct mds *m, const struct topology *topology, struct proc_id self,
              const struct world *world, int64_t wall_offset_us);
/* The wall clock stepped. */
void mds_wall(struct mds *m, int64_t wall_offset_us);
/* Restore one message stored before this start. */
void mds_restore(struct mds *m, const struct msg *msg);
/* Before mds_start: what was stored is gone, or is an old copy. `starts` must be above that of any
 * earlier start. */
void mds_lose_disk(struct mds *m, struct incarnation starts, const char *why);
void mds_start(struct mds *m, struct instant now);
/* Stop waiting for the partner of a side that has lost its disk, on an operator's word. */
void mds_release(struct mds *m, struct instant now);
/* A message on CONTROLLER, from a PG side or from the other side over the visible network; or on
 * PRIVATE, from the other side. */
void mds_message(struct mds *m, struct instant now, enum link link, struct proc_id peer,
                 const struct msg *msg);
void mds_link_up(struct mds *m, struct instant now, enum link link, struct proc_id peer);
void mds_link_down(struct mds *m, struct instant now, enum link link, struct proc_id peer);
void mds_stored(struct mds *m, struct instant now, uint64_t ticket);
struct instant mds_deadline(const struct mds *m);
void mds_tick(struct mds *m, struct instant now);

/* The longest safe pause: the peer's timeout for this side, less one heartbeat. */
int64_t mds_sleep_max_us(const struct mds *m);
/* Whether the side has lost its disk, and waits for its partner. */
bool mds_awaits_partner(const struct mds *m);
/* Whether the next start would need mds_lose_disk again. */
bool mds_lacks_disk(const struct mds *m);
/* Whether writes have been waiting for long, and none has completed. */
bool mds_disk_is_stuck(const struct mds *m);
/* A checksum of the router's state; it is equal on two sides that applied the same inputs. */
uint64_t mds_sum(const struct mds *m);

#endif
