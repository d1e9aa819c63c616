/* ged188_tables: the rows that the CTI Server keeps, and its limits. */
#ifndef NODE_EDGE_GED188_GED188_TABLES_H
#define NODE_EDGE_GED188_GED188_TABLES_H

#include "node/base/topology.h"
#include "node/edge/ged188/ged188.h"
#include "proto/world.h"

#define GED188_WATCHERS_MAX     32  /* sessions with ALL_EVENTS or PERIPHERAL_MONITOR */
#define GED188_MONITORS_MAX     256 /* of one session */
#define GED188_READERS_MAX      512 /* streams that are in the middle of a message */
#define GED188_ORDERS_MAX       512 /* requests for call control that await their answer */
#define GED188_CALLS_MAX        (3 * AGENTS_MAX + 2048)
#define GED188_BUCKETS          4096 /* of calls */
#define GED188_PARTIES_MAX      4    /* monitored devices in a call */
#define GED188_AGENT_CALLS_MAX  4    /* calls at a phone */
#define GED188_SNAPSHOT_MAX     16   /* calls in the snapshot of a device: Cisco's limit */
#define GED188_CLIENT_ID_LEN    64
#define GED188_TRANSFER_WAIT_MS 2000 /* for a transferred call to reach a monitored device */
#define GED188_OPEN_WAIT_S      10   /* from the connection to OPEN_REQ */
#define GED188_ORDER_WAIT_MS    5000
#define GED188_SECOND_US        INT64_C(1000000)
#define GED188_SWEEP_MS         1000 /* the precision of all timeouts */

/* An address may give this many wrong passwords at once, and then one in each pause. */
#define GED188_GUESSES_FREE   5
#define GED188_GUESS_PAUSE_MS 2000
#define GED188_GUESSERS       251 /* addresses share these allowances, by their remainder */

struct ged188_session {
    struct wire_path path; /* stream 0: the slot is free */
    bool open;
    uint16_t reader; /* 1 + index into readers; 0: between two messages */
    uint32_t agent;  /* of a desktop: 1 + index into agents */
    uint32_t version, services, call_mask, agent_mask;
    uint32_t idle_s; /* GED188_NONE32: no limit */
    struct instant heard;
    uint64_t sent;
};

/* Of a device, or of a call. */
struct ged188_monitor {
    uint32_t id, call_mask, agent_mask;
    struct device_id device;
    struct call_id call;
};

/* A session that may hear of any device. Desktops are found through their agents instead, so that
 * an event costs the same with thousands of them. */
struct ged188_watcher {
    struct ged188_session *session;
    uint32_t monitors_n;
    struct ged188_monitor monitors[GED188_MONITORS_MAX];
};

/* The router's decision to send a call to an agent. */
struct ged188_route {
    struct call_id call;         /* none: there is no decision */
    uint32_t day, key, sequence; /* the RouterCallKey */
    uint32_t skill;
    char from[NUMBER_LEN], to[NUMBER_LEN];
};

struct ged188_agent {
    enum ged188_agent_state state;
    uint32_t code;
    bool in_service;
    struct instant since;
    struct ged188_session *desktop;    /* or NULL */
    char client[GED188_CLIENT_ID_LEN]; /* the desktop's ClientID */
    struct ged188_route announced;     /* the call that the agent is reserved for */
    bool arrived;                      /* that call has reached the phone */
    uint32_t calls_n;
    uint32_t calls[GED188_AGENT_CALLS_MAX]; /* indexes into calls */
    struct call_id wrapping;                /* the call in wrap-up, or none */
    uint64_t dialling;                      /* the ticket of an order that will begin a call */
};

struct ged188_party {
    struct device_id device;
    enum ged188_connection_state state;
};

struct ged188_call {
    struct call_id id; /* none: the slot is free */
    uint32_t next;     /* in its bucket, or among the free slots */
    enum ged188_call_type type;
    bool conference, transferred;
    bool found; /* in a snapshot, which does not say whether it is a conference */
    struct ged188_route route;
    struct device_id point; /* the route point that diverted it, until it is answered */
    bool point_silent;      /* that route point has not reported the diversion yet */
    struct call_id joins;   /* in a single-step conference: the held call that this one will join */
    struct device_id controller; /* and the phone that holds it */
    struct device_id first;      /* where it was first seen */
    struct instant linger_until; /* without parties: it is on its way to another device */
    uint32_t parties_n;
    struct ged188_party parties[GED188_PARTIES_MAX];
    char from[NUMBER_LEN], to[NUMBER_LEN];
};

/* A request for call control that the CTI Manager has not answered yet. */
struct ged188_order {
    uint64_t ticket; /* 0: the slot is free */
    uint32_t stream, invoke_id, type;
    struct device_id device;
    struct call_id call; /* the one that its confirmation names */
    struct call_id held; /* of RECONNECT_CALL: to retrieve once the first key has worked */
    bool dials;          /* it begins a call */
    struct instant until;
    struct call_data data; /* for the call that it begins */
};

#endif
