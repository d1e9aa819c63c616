/* sip_binding: where each SIP phone is reached, and its session with this node's CallManager.
 *
 *   none --a flow, and another node owns it--> standby
 *   none, standby --station_register--> claiming --station_registered--> served
 *   served --station_reset--> standby or none        served --the last flow ends--> none
 *
 * A phone has one flow for each registration that it keeps here (RFC 5626). A trunk has no
 * binding: every node of its group serves it, under epoch 0.
 *
 * Source: docs/development/protocol/sip-edge.md, "Registration" and "Two flows". */
#ifndef NODE_EDGE_SIP_SIP_BINDING_H
#define NODE_EDGE_SIP_SIP_BINDING_H

#include "node/edge/sip/sip_refusal.h"
#include "node/edge/sip/sip_store.h"

#define SIP_FLOWS_MAX    2
#define SIP_RECONNECT_MS 32000 /* a phone in a call stays served this long without a flow */
#define SIP_NONCES_KEPT  4     /* that one phone may use side by side */

struct sip_edge;

/* A request that waits until the phone has an owner. */
struct sip_held {
    struct sip_stored text; /* empty: none waits */
    struct instant until;
};

struct sip_flow {
    struct wire_path path;
    struct sip_stored contact; /* its URI; empty: there is no flow */
    struct instant expires;
    uint64_t request; /* a hash of the last REGISTER, to detect its retransmission */
    uint64_t call_id; /* a hash of its Call-ID */
    uint32_t cseq;
    struct sip_held answer; /* the headers of the 200 for that REGISTER */
    uint16_t echo_n;        /* how many bytes of them a 503 needs */
    uint32_t granted_s;
    bool refresh;  /* that REGISTER changed neither path, Contact nor Call-ID */
    bool lapsed;   /* it has expired, and only a call keeps it */
    bool outbound; /* it has a reg-id, so the phone may have another flow elsewhere */
};

struct sip_binding {
    uint32_t epoch; /* of its session with the CallManager; 0: not served here */
    uint64_t claim; /* the counter of an unanswered station_register; 0: none */
    struct sip_flow flows[SIP_FLOWS_MAX];
    struct instant retry_at;   /* no claim before this */
    struct instant ask_at;     /* when to ask the owner for a fall-back; 0: not planned */
    struct instant silent_at;  /* when a probe by the owner has failed; 0: none was asked for */
    struct instant take_until; /* until then, it is claimed even though it has another owner */
    struct instant
        flowless_until; /* a phone in a call may open a new flow until then; 0: it has one */
    bool refused;       /* the owner has answered that it keeps the phone */
    uint8_t newest; /* the flow that was bound last; the other may be left from before a restart */
    struct sip_held invite;
    struct wire_path invite_path;
    uint64_t invite_request; /* a hash of what its retransmissions and its CANCEL repeat */

    /* For sip_login.c: the latest nonces that the phone used, each with its highest count. */
    uint64_t nonces[SIP_NONCES_KEPT];
    uint32_t counts[SIP_NONCES_KEPT];
};

/* The epoch for STATION messages of the device; 0 if this node does not serve it. */
uint32_t sip_binding_epoch(const struct sip_edge *e, struct device_id device);
/* Where to send a new request to a phone, and its Request-URI: those of its newest flow. Returns
 * false if it has none. */
bool sip_binding_reach(const struct sip_edge *e, struct device_id phone, struct wire_path *ret_path,
                       char ret_uri[SIP_URI_MAX + 1]);

/* ---- For the edge's own modules ---- */

bool sip_binding_has_flow(const struct sip_edge *e, struct device_id phone,
                          const struct wire_path *path);
/* The seconds until the expiry that the phone was told, rounded up; not positive after it. */
int64_t sip_binding_left_s(const struct sip_edge *e, const struct sip_flow *flow);
/* Until when a request that arrives now may wait for an owner; that time may be over. */
struct instant sip_binding_hold_until(struct sip_edge *e);
/* A REGISTER now waits on the flow: decide how to get the phone. Review the binding afterwards. */
void sip_binding_registers(struct sip_edge *e, struct device_id phone, const struct sip_flow *flow);
/* The device's row in the registry changed. */
void sip_binding_changed(struct sip_edge *e, struct device_id device);
/* Do what the phone's flows and the registry now call for, and set the time of the next review. */
void sip_binding_review(struct sip_edge *e, struct device_id phone);
/* End a flow. A REGISTER that waits on it gets 503. Review the binding afterwards. */
void sip_binding_end_flow(struct sip_edge *e, struct device_id phone, struct sip_flow *flow);
/* A stream was closed: end the phone's flows on it. */
void sip_binding_closed(struct sip_edge *e, struct device_id phone, uint32_t stream);
/* Handle the CallManager's answer about a registration. */
void sip_binding_message(struct sip_edge *e, const struct msg *msg);

/* The phone has not answered a request in a call. It is released if its flow has lapsed too. */
void sip_binding_silent(struct sip_edge *e, struct device_id phone);

#endif
