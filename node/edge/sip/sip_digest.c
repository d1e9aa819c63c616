#include "node/edge/sip/sip_digest.h"

#include "node/edge/sip/sip_libre.h"
#include "node/edge/sip/sip_writer.h"

#define SERIAL_DIGITS 16

static void to_hex(const uint8_t *bytes, size_t n, char *ret)
{
    for (size_t i = 0; i < n; i++) {
        ret[2 * i] = "0123456789abcdef"[bytes[i] >> 4];
        ret[2 * i + 1] = "0123456789abcdef"[bytes[i] & 0xf];
    }
    ret[2 * n] = '\0';
}

/* The MD5 of the parts, with colons between them. */
static void hash_parts(const struct sip_text *parts, size_t n, char ret[SIP_DIGEST_LEN])
{
    struct sip_writer w;
    sip_writer_reset(&w);
    for (size_t i = 0; i < n; i++) {
        sip_writer_add(&w, i > 0 ? ":" : "");
        sip_writer_text(&w, parts[i]);
    }

    uint8_t sum[MD5_SIZE];
    md5((const uint8_t *)w.bytes, w.n, sum);
    to_hex(sum, sizeof sum, ret);
}

static bool same_in_constant_time(struct sip_text given, const char *expected)
{
    if (given.n != strlen(expected)) {
        return false;
    }

    int difference = 0;
    for (size_t i = 0; i < given.n; i++) {
        difference |= given.at[i] ^ expected[i];
    }
    return difference == 0;
}

void sip_digest_response(const struct sip_credentials *c, const char *secret,
                         struct sip_text method, char ret[SIP_DIGEST_LEN])
{
    char who[SIP_DIGEST_LEN];
    char what[SIP_DIGEST_LEN];
    hash_parts((struct sip_text[]){c->user, c->realm, sip_text_of(secret)}, 3, who);
    hash_parts((struct sip_text[]){method, c->uri}, 2, what);

    const struct sip_text a1 = sip_text_of(who);
    const struct sip_text a2 = sip_text_of(what);
    if (c->qop.n == 0) {
        hash_parts((struct sip_text[]){a1, c->nonce, a2}, 3, ret);
    } else {
        hash_parts((struct sip_text[]){a1, c->nonce, c->nc, c->cnonce, c->qop, a2}, 6, ret);
    }
}

bool sip_digest_matches(const struct sip_credentials *c, const char *secret, struct sip_text method)
{
    char expected[SIP_DIGEST_LEN];
    sip_digest_response(c, secret, method, expected);
    return same_in_constant_time(c->response, expected);
}

/* The input has a fixed length, so a hash with the key in front cannot be extended. */
static void sign(const uint8_t key[SIP_KEY_BYTES], uint64_t serial, uint64_t purpose,
                 uint8_t ret[MD5_SIZE])
{
    uint8_t input[SIP_KEY_BYTES + sizeof serial + sizeof purpose];
    memcpy(input, key, SIP_KEY_BYTES);
    memcpy(input + SIP_KEY_BYTES, &serial, sizeof serial);
    memcpy(input + SIP_KEY_BYTES + sizeof serial, &purpose, sizeof purpose);
    md5(input, sizeof input, ret);
}

void sip_digest_nonce(const uint8_t key[SIP_KEY_BYTES], uint64_t serial, uint32_t ip,
                      char ret[SIP_NONCE_LEN])
{
    uint8_t bytes[sizeof serial + MD5_SIZE];
    static_assert(2 * sizeof bytes + 1 == SIP_NONCE_LEN, "a nonce is these bytes in hexadecimal");

    for (size_t i = 0; i < sizeof serial; i++) {
        bytes[i] = (uint8_t)(serial >> 8 * (sizeof serial - 1 - i));
    }
    sign(key, serial, ip, bytes + sizeof serial);
    to_hex(bytes, sizeof bytes, ret);
}

bool sip_digest_serial(const uint8_t key[SIP_KEY_BYTES], struct sip_text nonce, uint32_t ip,
                       uint64_t *ret_serial)
{
    if (nonce.n != SIP_NONCE_LEN - 1 ||
        !sip_text_hex((struct sip_text){nonce.at, SERIAL_DIGITS}, ret_serial)) {
        return false;
    }

    char expected[SIP_NONCE_LEN];
    sip_digest_nonce(key, *ret_serial, ip, expected);
    return same_in_constant_time(nonce, expected);
}

uint64_t sip_digest_token(const uint8_t key[SIP_KEY_BYTES], uint64_t serial)
{
    uint8_t sum[MD5_SIZE];
    uint64_t token = 0;

    sign(key, serial, UINT64_MAX, sum); /* no address has this value */
    memcpy(&token, sum, sizeof token);
    return token;
}
