/* curve_keys: the CURVE keys of a cluster, one pair per process and one for operators, in czmq's
 * certificate files.
 *
 * DIR/NAME.cert holds the public key, DIR/NAME.cert_secret both (0600, in a folder of 0700). A peer
 * without a certificate in the folder is refused. */
#ifndef NODE_RUNTIME_ZMQ_CURVE_KEYS_H
#define NODE_RUNTIME_ZMQ_CURVE_KEYS_H

#include "node/base/err.h"
#include "node/base/topology.h"
#include "node/runtime/zmq/certificate.h"

#include <stdint.h>

#define CURVE_KEYS_TEXT_LEN CERTIFICATE_KEY_LEN
#define CURVE_KEYS_MAX      (PROCS_MAX + 1)
#define CURVE_KEYS_OPERATOR "operator"

struct curve_keys_known {
    char name[NAME_LEN];
    char text[CURVE_KEYS_TEXT_LEN];
    uint8_t bytes[32];
};

struct curve_keys {
    char own_public[CURVE_KEYS_TEXT_LEN];
    char own_secret[CURVE_KEYS_TEXT_LEN];
    uint8_t own_secret_bytes[32];
    uint32_t known_n;
    struct curve_keys_known known[CURVE_KEYS_MAX];
};

/* Create the missing keys for all processes of the topology and for operators. An empty file counts
 * as missing, and a lost public key is derived from its secret key. The secrets of SIP phones are
 * made with them (sip_secrets.h).
 *
 * Errors  ERR_CORRUPT  a file holds an invalid key, and stays; the log names it
 *         ERR_IO, ERR_TOO_BIG */
MUST_CHECK enum err curve_keys_make(const char *dir, const struct topology *topology);

/* Load the secret key of `name` and all public keys. Errors are logged with the file name.
 *
 * Errors  ERR_IO       a file is missing or unreadable
 *         ERR_CORRUPT  a file is not a certificate
 *         ERR_PERMISSION  the secret is open to others than its owner */
MUST_CHECK enum err curve_keys_load(const char *dir, const char *name,
                                    const struct topology *topology, struct curve_keys *ret_keys);

/* Find a public key by its owner's name, or by its bytes. NULL if it is unknown. */
const struct curve_keys_known *curve_keys_of(const struct curve_keys *keys, const char *name);
const struct curve_keys_known *curve_keys_owner(const struct curve_keys *keys,
                                                const uint8_t bytes[32]);

#endif
