/* sip_credentials: reads Authorization or WWW-Authenticate (RFC 3261, section 22.4). */
#ifndef NODE_EDGE_SIP_SIP_CREDENTIALS_H
#define NODE_EDGE_SIP_SIP_CREDENTIALS_H

#include "node/edge/sip/sip_text.h"

/* The same at every node, since a phone takes its credentials from one node to the next. */
#define SIP_REALM "rehome"

/* The fields are without their quotes. */
struct sip_credentials {
    struct sip_text user, realm, nonce, uri, response, qop, nc, cnonce, algorithm;
    bool stale; /* of a challenge */
};

/* Returns false if the scheme is not Digest, or if realm or nonce is missing. */
bool sip_credentials_read(struct sip_text value, struct sip_credentials *ret);

#endif
