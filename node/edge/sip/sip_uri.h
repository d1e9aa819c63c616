/* sip_uri: reads and compares URIs (RFC 3261, section 19.1; RFC 3966 for tel). */
#ifndef NODE_EDGE_SIP_SIP_URI_H
#define NODE_EDGE_SIP_SIP_URI_H

#include "node/base/id.h"
#include "node/edge/sip/sip_text.h"

#define SIP_URI_MAX 2048 /* bytes; a push token (RFC 8599) takes several hundred */
/* A comparison takes the square of their number, so URIs with more are compared byte by byte. */
#define SIP_URI_PARAMS_MAX 32

enum sip_scheme { SIP_SCHEME_OTHER, SIP_SCHEME_SIP, SIP_SCHEME_SIPS, SIP_SCHEME_TEL };

/* `"Pia" <sip:7101@10.0.0.1:5062;transport=tcp?a=b>;tag=1`. All is empty if the header is absent.
 * The parts keep their escapes. */
struct sip_address {
    struct sip_text value; /* all of it */
    struct sip_text uri;   /* sip:7101@10.0.0.1:5062;transport=tcp?a=b */
    enum sip_scheme scheme;
    uint16_t port;               /* 0: not given */
    struct sip_text user;        /* 7101; also the number of a tel URI */
    struct sip_text password;    /* follows the user, after a colon */
    struct sip_text host;        /* 10.0.0.1 */
    struct sip_text uri_params;  /* transport=tcp */
    struct sip_text uri_headers; /* a=b */
    struct sip_text params;      /* ;tag=1 */
    struct sip_text tag;         /* 1 */
};

/* Parse a bare URI. Returns false if it is malformed, or longer than SIP_URI_MAX. */
bool sip_uri_read(struct sip_text uri, struct sip_address *ret);
/* Parse "host" or "host:port". Returns false if it is malformed. */
bool sip_uri_host(struct sip_text text, struct sip_text *ret_host, uint16_t *ret_port);
/* Whether two URIs are equivalent by section 19.1.4. */
bool sip_uri_same(struct sip_text a, struct sip_text b);
/* Copy a part of a URI as a string, without its escapes. Returns false, and leaves an empty string,
 * if it does not fit or has a control character. */
bool sip_uri_unescape(struct sip_text part, char *ret, size_t size);
/* The directory number that the address names, without separators as in +1-555-0123. Returns false,
 * and leaves `ret` empty, if it names none. */
bool sip_uri_number(const struct sip_address *a, char ret[NUMBER_LEN]);

#endif
