/* sip_digest: the arithmetic of digest authentication with MD5 (RFC 2617), and signed nonces. */
#ifndef NODE_EDGE_SIP_SIP_DIGEST_H
#define NODE_EDGE_SIP_SIP_DIGEST_H

#include "node/edge/sip/sip_message.h"

#define SIP_DIGEST_LEN 33 /* hexadecimal, with its NUL */
#define SIP_NONCE_LEN  49
#define SIP_KEY_BYTES  32

/* The `response` that belongs to the other fields of `c`. With an empty `qop` it has the form of
 * RFC 2069. */
void sip_digest_response(const struct sip_credentials *c, const char *secret,
                         struct sip_text method, char ret[SIP_DIGEST_LEN]);
/* Whether c->response is that one. The time taken does not depend on where they differ. */
bool sip_digest_matches(const struct sip_credentials *c, const char *secret,
                        struct sip_text method);

/* A nonce that holds `serial`, signed with `key` for a client at `ip`. */
void sip_digest_nonce(const uint8_t key[SIP_KEY_BYTES], uint64_t serial, uint32_t ip,
                      char ret[SIP_NONCE_LEN]);
/* Read the serial of a nonce. Returns false unless it was signed with this key for this address. */
bool sip_digest_serial(const uint8_t key[SIP_KEY_BYTES], struct sip_text nonce, uint32_t ip,
                       uint64_t *ret_serial);
/* A number that follows from the key and `serial`, and reveals neither. */
uint64_t sip_digest_token(const uint8_t key[SIP_KEY_BYTES], uint64_t serial);

#endif
