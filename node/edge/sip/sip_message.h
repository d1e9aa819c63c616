/* sip_message: finds one SIP message in bytes from outside, and parses it (RFC 3261, section 7).
 *
 * It allocates nothing: every text points into the caller's bytes. Its time is linear in their
 * number.
 *
 * Source: docs/development/protocol/sip-edge.md, "Bad input". */
#ifndef NODE_EDGE_SIP_SIP_MESSAGE_H
#define NODE_EDGE_SIP_SIP_MESSAGE_H

#include "node/edge/sip/sip_credentials.h"
#include "node/edge/sip/sip_uri.h"

#define SIP_MESSAGE_MAX 8192 /* bytes, with the body */
#define SIP_HEADERS_MAX 256
#define SIP_HOPS_MAX    70 /* values of Via, of Route, of Record-Route, and of Contact */

#define SIP_MESSAGE_TOO_LONG "the message has more than 8192 bytes"

enum sip_method {
    SIP_METHOD_OTHER,
    SIP_METHOD_REGISTER,
    SIP_METHOD_OPTIONS,
    SIP_METHOD_INVITE,
    SIP_METHOD_ACK,
    SIP_METHOD_CANCEL,
    SIP_METHOD_BYE,
    SIP_METHOD_REFER,
    SIP_METHOD_NOTIFY,
    SIP_METHOD_UPDATE,
    SIP_METHOD_INFO,
    SIP_METHOD_COUNT
};

struct sip_list {
    uint32_t n;
    struct sip_text values[SIP_HOPS_MAX]; /* in the order of the message */
};

struct sip_header {
    struct sip_text name; /* the long form, also of a compact header */
    struct sip_text value;
};

struct sip_message {
    struct sip_text bytes;       /* all of it */
    uint32_t status;             /* of a response; 0 for a request */
    struct sip_text phrase;      /* of a response */
    enum sip_method method;      /* for a response, that of its CSeq */
    struct sip_text method_name; /* from CSeq */
    struct sip_address target;   /* the Request-URI */

    struct sip_text via_host; /* of the first Via; empty if that is malformed */
    struct sip_text branch;   /* of the first Via */
    uint16_t via_port;        /* of the first Via; 0: not given */
    bool rport;               /* the first Via asks for the response at its source port */

    struct sip_address from, to, refer_to;
    struct sip_address contact; /* the first; of "Contact: *", only `value` is set */
    struct sip_text call_id;
    uint32_t cseq;
    bool has_expires;
    uint32_t expires;
    struct sip_text content_type; /* without its parameters */
    struct sip_text body;

    /* Unless the message is GOOD: its first flaw, and the status that refuses it. */
    const char *flaw;
    uint32_t flaw_status;

    /* The tables come last, so that only the rows in use are written. */
    uint32_t headers_n;
    struct sip_header headers[SIP_HEADERS_MAX];
    struct sip_list vias, routes, record_routes, contacts;
};

enum sip_parsed {
    SIP_PARSED_GOOD,
    SIP_PARSED_BAD,     /* a malformed request, which has enough headers for a 400 */
    SIP_PARSED_GARBAGE, /* cannot be answered */
};

enum sip_framed { SIP_FRAMED_WHOLE, SIP_FRAMED_PART, SIP_FRAMED_BROKEN };

/* Find the length of the message with which a stream's bytes begin. BROKEN means that it is too
 * long or has no valid Content-Length, so the next message cannot be found either; the length then
 * exceeds SIP_MESSAGE_MAX only in the first case. */
enum sip_framed sip_message_frame(struct sip_text bytes, size_t *ret_length);
/* Parse a datagram, or one whole message of a stream. A folded value keeps its line ends. */
enum sip_parsed sip_message_parse(struct sip_text bytes, struct sip_message *ret);

/* The value of the first header with this long name; empty if there is none. */
struct sip_text sip_message_header(const struct sip_message *m, const char *name);
/* Parse an address, such as a value of Record-Route. Returns false if it is malformed. */
bool sip_message_address(struct sip_text value, struct sip_address *ret);
/* Find the digest for SIP_REALM among the Authorization headers of a request, or among the
 * challenges of a response. Returns false if there is none. */
bool sip_message_credentials(const struct sip_message *m, struct sip_credentials *ret);

/* "INVITE"; "?" for SIP_METHOD_OTHER. */
const char *sip_message_method(enum sip_method method);
/* "Busy Here" for 486. A status that is not in the table gets the phrase of its class. */
const char *sip_message_phrase(uint32_t status);

#endif
