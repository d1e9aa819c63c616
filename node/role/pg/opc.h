/* opc: Open Peripheral Controller: a PG's calls, legs, agents and keys, as a deterministic machine.
 *
 * Both sides of a pair apply the same inputs (struct msg_private_input) in the same order and hold
 * the same state; only the side that orders the inputs acts on the outputs. Times are `at_us` of
 * the inputs, on the clock of the side that ordered them; there is no other source of time.
 *
 *   agent:  LOGGED_OFF --login--> NOT_READY <--> READY --routed--> RESERVED --answered--> TALKING
 *           TALKING <--> HELD;  TALKING, HELD --last leg ends--> WORK_READY | WORK_NOT_READY
 *           WORK_* --wrap-up done--> READY | NOT_READY;  any --phone out of service--> LOGGED_OFF
 *   leg:    QUEUED (route point) | RINGING | DIALING --> CONNECTED <--> HOLDING --> ENDED (wrap-up)
 *
 * Keys: an ICRCallKey is (epoch << 20) + a count, so that no two activations of a pair, and no side
 * that lost its memory, ever give the same key twice (TCD-1). Epoch and count have 20 bits each,
 * and the count carries into the bits above both (docs/development/protocol/records.md, "Ids").
 *
 * Source: docs/development/protocol/private.md, docs/development/protocol/desktop.md,
 * docs/reference/protocol/call-records.md. */
#ifndef NODE_ROLE_PG_OPC_H
#define NODE_ROLE_PG_OPC_H

#include "node/base/rona.h"
#include "node/base/topology.h"
#include "proto/msg.h"

#define OPC_CALLS_MORE      2048 /* for callers at route points, on top of three legs per agent */
#define OPC_LEGS_MAX        (3 * AGENTS_MAX + OPC_CALLS_MORE)
#define OPC_BUCKETS         4096               /* of calls; a power of two */
#define OPC_ROUTE_TRIES_MAX 16                 /* limits how often one call is rerouted */
#define OPC_DATA_MAX        8192               /* calls with variables */
#define OPC_DATA_KEEP_US    INT64_C(600000000) /* how long variables outlive their call */
#define OPC_KEY_BITS        20
#define OPC_KEY_MASK        ((UINT64_C(1) << OPC_KEY_BITS) - 1)
#define OPC_REASON_MISSED   50010u /* Not Ready: routed calls in a row did not arrive */
#define OPC_MISSED_MAX      2      /* the limit for OPC_REASON_MISSED */

enum opc_output_kind {
    OPC_ROUTE_REQUEST, /* call, request, number (dialled), ani */
    OPC_ROUTE_CANCEL,  /* call, request, reason */
    OPC_CTI,           /* device, call, request, key, number */
    OPC_AGENT,         /* agent, device, reason_code: the agent's state changed */
    OPC_AGENT_AFTER,   /* agent: the state to return to after the call changed */
    OPC_SERVICE,       /* agent: its phone came into service or went out of it */
    OPC_RESULT,        /* agent, asked, reason: the result of an agent's request */
    OPC_LOGOUT,        /* agent, reason_code, for_us (time logged in) */
    OPC_CALL,          /* agent, event: for the desktop */
    OPC_TRACKED,       /* call, device, record: a leg began */
    OPC_PASSED,        /* call, device, record: a route point owes no row for the call */
    OPC_TCD,           /* tcd */
    OPC_FULL           /* call: a table was full, the event is lost */
};

struct opc_output {
    enum opc_output_kind kind;
    struct call_id call;
    struct device_id device;
    uint32_t agent; /* index in `agents` */
    uint64_t request;
    enum key key;
    enum agent_request asked;
    enum reason reason;
    uint32_t reason_code;
    int64_t for_us;
    uint64_t icr_call_key; /* of the call that caused the agent's state; 0: none */
    int64_t record;        /* the key of a row (tcd_key) */
    const char *number, *ani;
    const struct msg_device_event *event;
    const struct msg_record_tcd *tcd;
};

/* Called while an input is applied; must not call back into the OPC. */
struct opc_sink {
    void *context;
    void (*output)(void *context, const struct opc_output *output);
};

struct opc_agent {
    struct agent_info info;
    enum agent_state state;
    enum agent_state before; /* READY or NOT_READY: the state to return to after the call */
    uint32_t reason_code;
    uint32_t code_after; /* the reason code to return to, with `before` */
    uint32_t epoch;      /* the phone's device epoch at login */
    int64_t since_us, login_us;
    struct call_id reserved; /* the call that the agent is reserved for */
    int64_t deadline_us;     /* when the reservation expires; 0: no timer runs */
    uint32_t wrapping;       /* index of the leg in wrap-up, or 0 */
    uint32_t missed;         /* reservations in a row that expired */
};

/* A device of the pair: an agent's phone or a route point. */
struct opc_device {
    uint32_t agent; /* index in `agents` + 1, or 0 */
    bool point;     /* a route point of the pair */
    bool in_service;
    bool snapshot; /* monitored, but not all its calls are reported yet */
    uint32_t epoch;
    uint32_t legs;   /* number of live legs */
    uint32_t newest; /* the slot of the last leg that was added, which may have ended since */
};

struct opc_leg {
    struct call_id call; /* none: this slot is free */
    struct device_id device;
    struct agent_id agent; /* the agent logged in at the device */
    uint32_t next;         /* the call's next leg, or the next free slot */
    enum leg state;
    bool inbound;
    bool point; /* at a route point, not at a phone */
    uint64_t icr_call_key, parent, child;
    uint32_t leg, segment;
    uint32_t day, key, key_seq, skill;
    uint32_t call_type;
    uint32_t disposition; /* 0: undecided; a transfer or conference sets it before the end */
    int64_t begin_us, ring_us, answer_us, held_at_us, hold_us, end_us, queue_us, delay_us;
    char from[NUMBER_LEN], to[NUMBER_LEN];
    char text[40]; /* wrap-up data */
};

struct opc_call {
    struct call_id id; /* none: this slot is free */
    uint32_t next;     /* the next call in the hash bucket, or the next free slot */
    uint32_t legs;     /* first leg, live or in wrap-up */
    uint32_t live;
    uint64_t icr_call_key, parent;
    uint32_t legs_made, segment;
    uint32_t day, key, key_seq, skill;
    struct device_id point; /* the route point that it came through */
    uint64_t request;       /* id of the last route request */
    bool waiting;           /* that request is pending at the controller */
    bool moved;             /* was transferred */
    bool abandoned;         /* the caller left the route point after the call was routed */
    uint32_t tries;
    uint32_t agent;    /* the agent that it is routed to: index in `agents` + 1 */
    int64_t begin_us;  /* when it was offered at the route point */
    int64_t queue_us;  /* how long it waited at the route point */
    int64_t linger_us; /* on its way to an agent: when to give up; else 0 */
    char from[NUMBER_LEN], to[NUMBER_LEN];
};

/* The call that a row of variables belongs to (opc_data.h). */
struct opc_data_key {
    struct call_id call;
    int64_t gone_us; /* when the call was first missed; or 0 */
};

/* About 30 MiB, of which a site touches what it uses; the caller provides the storage. */
struct opc {
    const struct topology *topology;
    uint32_t pair;
    struct opc_sink sink;
    int64_t at_us;  /* of the last input */
    uint64_t seq;   /* of the last input */
    uint32_t epoch; /* of the last activation */
    uint64_t last_icr_call_key;
    uint64_t requests;
    int64_t deadline_us; /* the earliest expiry of a reservation or lingering call; or 0 */
    uint32_t agents_n, devices_n, legs_max, calls_max;
    uint32_t legs_n, calls_n, legs_free, calls_free, data_n;
    uint32_t buckets[OPC_BUCKETS];
    struct opc_agent agents[AGENTS_MAX];
    struct opc_device devices[DEVICES_MAX + 1]; /* by device */
    struct opc_leg legs[OPC_LEGS_MAX + 1];      /* 0 is not used */
    struct opc_call calls[OPC_LEGS_MAX + 1];    /* 0 is not used */
    struct opc_data_key data_keys[OPC_DATA_MAX];
    struct call_data data[OPC_DATA_MAX];
};

void opc_init(struct opc *o, const struct topology *topology, uint32_t pair,
              const struct opc_sink *sink);
/* Reset the OPC to its state after opc_init. */
void opc_clear(struct opc *o);
/* Forget all calls without writing rows, because the other side has handled them meanwhile. Agents
 * keep their states, the variables of calls stay, and the key counters are not reset. */
void opc_forget_calls(struct opc *o);

/* Apply one input. `in->seq` is o->seq + 1; `in->at_us` never goes back.
 *
 *   DEVICE_EVENT   event
 *   MONITORED      event.device, event.epoch, in_service
 *   AGENT_REQUEST  agent, request, reason_code, event.device (LOGIN: the phone)
 *   WRAPUP         agent, event.call, text
 *   ROUTED         id (request), event.call, reason_code (enum route), agent, event.to (label),
 *                  skill, day, key, key_seq
 *   ROUTE_FAILED   id (request), event.call, reason
 *   PROVIDER_LOST  reason
 *   ACTIVATED      id (epoch): keys and requests are of that epoch from now on
 *   TICK           -
 *   VARIABLE       event.call, text (its name), value */
void opc_input(struct opc *o, const struct msg_private_input *in);
/* When a TICK is due; 0: none is. */
int64_t opc_deadline(const struct opc *o);

/* A digest of the state; it is equal on two sides with the same state. */
uint64_t opc_state_digest(const struct opc *o);
/* How many rows of abandoned calls wait to see whether an agent's phone still rings. */
uint32_t opc_rows_held(const struct opc *o);

/* State transfer: export everything as PRIVATE_AGENT, _DATA and _LEG, and import it. */
void opc_state_export(const struct opc *o, void *context,
                      void (*give)(void *context, const struct msg *msg));
/* Errors  ERR_INVALID  the message is invalid or, after the last one, the state is incoherent
 *         ERR_FULL
 * After an error, clear the state and request it again. */
MUST_CHECK enum err opc_state_import_agent(struct opc *o, const struct msg_private_agent *m);
MUST_CHECK enum err opc_state_import_leg(struct opc *o, const struct msg_private_leg *m);

/* The index in `agents` + 1 of an agent of this pair; 0 for any other agent. */
uint32_t opc_place(const struct opc *o, struct agent_id agent);

#endif
