/* sip_login: digest authentication of phones, with nonces that expire and cannot be replayed.
 *
 * A nonce is a signed serial number, so a challenge needs no memory. Only a successful login is
 * recorded, in the phone's binding.
 *
 * Source: docs/reference/protocol/sip.md, "Registration". */
#ifndef NODE_EDGE_SIP_SIP_LOGIN_H
#define NODE_EDGE_SIP_SIP_LOGIN_H

#include "node/edge/sip/sip_hooks.h"

#define SIP_NONCE_LIFE_S 300

struct sip_edge;

/* What a request says about its sender. None of it is checked yet. */
struct sip_login {
    bool given; /* it has credentials for our realm */
    struct sip_credentials credentials;
    struct device_id phone; /* the one with that user name, or none */
};

void sip_login_read(const struct sip_edge *e, const struct sip_message *m, struct sip_login *ret);
/* Whether the login is right and fresh, and this node is in the phone's group. If not, the request
 * has been answered with 401 or 403. `source` is the peer that it came from. */
bool sip_login_check(struct sip_edge *e, const struct sip_input *in, struct endpoint source,
                     const struct sip_login *login);

#endif
