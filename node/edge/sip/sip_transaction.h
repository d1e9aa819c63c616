/* sip_transaction: server and client transactions (RFC 3261, section 17, and RFC 6026).
 *
 *   server:  open --final response--> [INVITE: unacknowledged --ACK-->] done --> free
 *   client:  calling --1xx--> proceeding --final response--> done --> free
 *
 * Over UDP, a transaction repeats its last message until that is answered. One that is done stays
 * to absorb the peer's retransmissions, but gives up its slot if the table is full.
 *
 * Source: docs/development/protocol/sip-edge.md, "RFC 3261 and RFC 3264". */
#ifndef NODE_EDGE_SIP_SIP_TRANSACTION_H
#define NODE_EDGE_SIP_SIP_TRANSACTION_H

#include "node/edge/sip/sip_refusal.h"

#define SIP_TRANSACTIONS_MAX 16384
#define SIP_T1_MS            500
#define SIP_T2_MS            4000
#define SIP_TIMEOUT_MS       (64 * SIP_T1_MS)
/* An INVITE may be without a final response for this long, in either direction. */
#define SIP_RINGING_MS 3600000
#define SIP_TAG_LEN    17 /* with its NUL */

struct sip_edge;

/* What a message has besides the headers that the edge writes. All of it may be empty. */
struct sip_content {
    struct sip_text headers; /* whole lines, each with its CRLF */
    const char *type;        /* of the body */
    struct sip_text body;
};

/* A request of ours. The edge adds Via, Max-Forwards and Content-Length. */
struct sip_request {
    enum sip_method method;
    struct wire_path path;
    struct sip_text uri;
    struct sip_text from, to; /* whole values, with their tags */
    struct sip_text call_id;
    uint32_t cseq;
    struct sip_content content; /* Contact and Route go here */
};

/* Begin a server transaction. Its responses add `tag` to a To that has none. If there is no room,
 * this answers 503 and returns none. The owner must give a final response sooner or later. */
struct sip_transaction_id sip_transaction_accept(struct sip_edge *e, const struct sip_input *in,
                                                 struct sip_text tag, struct sip_owner owner);
/* Respond, now or later. `content` may be NULL. Does nothing after a final response. A 2xx to an
 * INVITE is repeated until its ACK arrives. */
void sip_transaction_reply(struct sip_edge *e, struct sip_transaction_id id, uint32_t status,
                           const struct sip_content *content);
/* Give a final response that says why the request is refused. */
void sip_transaction_refuse(struct sip_edge *e, struct sip_transaction_id id,
                            struct sip_refusal refusal);
/* Accept a request of `in->device` only to refuse it. A request that has used up its nonce needs
 * this, since its retransmission would otherwise be challenged. */
void sip_transaction_turn_down(struct sip_edge *e, const struct sip_input *in,
                               struct sip_refusal refusal);

/* Send a request other than ACK and CANCEL. Returns none, and sends nothing, if there is no room.
 * Otherwise a final `response` or a `timeout` follows. */
struct sip_transaction_id sip_transaction_request(struct sip_edge *e, const struct sip_request *r,
                                                  struct sip_owner owner);
/* Send the ACK for the 2xx to an INVITE of ours, and again whenever that 2xx is repeated. */
void sip_transaction_ack(struct sip_edge *e, struct sip_transaction_id invite,
                         const struct sip_request *ack);
/* Cancel an INVITE of ours, as soon as it has a provisional response. Its final `response` (which
 * may still be a 2xx) or its `timeout` follows as usual. */
void sip_transaction_cancel(struct sip_edge *e, struct sip_transaction_id invite);

/* Send the last message again, and all later ones, over `path`. Does nothing if `id` is none. */
void sip_transaction_repeat(struct sip_edge *e, struct sip_transaction_id id,
                            const struct wire_path *path);
/* Change the owner, such as when the call gets its id. */
void sip_transaction_own(struct sip_edge *e, struct sip_transaction_id id, struct sip_owner owner);

/* ---- For sip_edge.c and sip_intake.c ---- */

/* Handle a response, or a request that belongs to a transaction: a retransmission, an ACK or a
 * CANCEL. Returns false if the message matches none. */
bool sip_transaction_match(struct sip_edge *e, const struct sip_input *in);
/* Refuse each INVITE that has no final response yet, and cancel each of ours. */
void sip_transaction_end_invites(struct sip_edge *e, struct sip_refusal refusal);
struct instant sip_transaction_deadline(const struct sip_edge *e);
void sip_transaction_tick(struct sip_edge *e);

#endif
