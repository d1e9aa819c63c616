/* sip_refusal: says why a message was refused: to its sender in a Warning, and to the user in the
 * event sip_refused and in the capture.
 *
 * Source: docs/reference/protocol/sip.md, "Refusals". */
#ifndef NODE_EDGE_SIP_SIP_REFUSAL_H
#define NODE_EDGE_SIP_SIP_REFUSAL_H

#include "node/edge/sip/sip_hooks.h"
#include "node/edge/sip/sip_writer.h"

struct sip_edge;

/* A zeroed one refuses nothing. */
struct sip_refusal {
    uint32_t status;
    const char *why;      /* our own words, without quotes; an event has room for 44 characters */
    uint32_t code;        /* of the Warning; 0: 399 */
    const char *headers;  /* whole lines, or NULL */
    const char *detail;   /* replaces `why` in the event, if a stranger must not learn it */
    struct sip_text user; /* empty: that of From, or else of the device */
};

#define SIP_REFUSAL(number, text) ((struct sip_refusal){.status = (number), .why = (text)})
#define SIP_REFUSAL_NO_LEASE      SIP_REFUSAL(503, "this node is starting, or has no quorum")
#define SIP_REFUSAL_NO_ROOM       SIP_REFUSAL(503, "a table of this node is full")

/* Refuse a request without a transaction. With one, use sip_transaction_refuse. */
void sip_refusal_reply(struct sip_edge *e, const struct sip_input *in, struct sip_refusal refusal);
/* The same for a response that sip_edge_begin_reply has begun. */
void sip_refusal_end_reply(struct sip_edge *e, const struct sip_input *in,
                           struct sip_refusal refusal);
/* Report bytes or a stream that are dropped without a response. */
void sip_refusal_drop(struct sip_edge *e, const struct wire_path *path, const char *why);

/* The two steps of a refusal: write its Warning and its headers; and trace it, which returns false
 * if it was only counted because of the limits of sip_guard.h. */
void sip_refusal_write(struct sip_writer *w, struct sip_refusal refusal);
bool sip_refusal_trace(struct sip_edge *e, const struct wire_path *path, struct sip_owner owner,
                       struct sip_refusal refusal);

/* Trace the edge's counts of rejected messages, if that is due. */
void sip_refusal_sum_up(struct sip_edge *e);

#endif
