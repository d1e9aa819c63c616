/* certificate: a CURVE key pair, and its files in czmq's format.
 *
 * czmq makes the keys, and formats and parses the text. It does not open the files: zcert_save does
 * not notice a full disk, and it and zcert_load cut a path at 255 characters. */
#ifndef NODE_RUNTIME_ZMQ_CERTIFICATE_H
#define NODE_RUNTIME_ZMQ_CERTIFICATE_H

#include "node/base/err.h"

#define CERTIFICATE_KEY_LEN 41 /* Z85 with its NUL */

struct certificate {
    char public_key[CERTIFICATE_KEY_LEN];
    char secret_key[CERTIFICATE_KEY_LEN];
};

/* Errors  ERR_IO  libzmq makes no keys */
MUST_CHECK enum err certificate_make(struct certificate *ret_certificate);

/* A key that the file lacks is empty in the result. So are both, if the file is no certificate.
 *
 * Errors  ERR_UNKNOWN  the file is missing, or empty (a full disk leaves it so)
 *         ERR_IO       see errno */
MUST_CHECK enum err certificate_read(const char *path, struct certificate *ret_certificate);

/* Write the file whole or not at all: the public key for all to read, or both keys for the owner
 * alone. `name` is the key's owner.
 *
 * Errors  as whole_file_write */
MUST_CHECK enum err certificate_write_public(const char *path, const char *name,
                                             const struct certificate *certificate);
MUST_CHECK enum err certificate_write_secret(const char *path, const char *name,
                                             const struct certificate *certificate);

#endif
