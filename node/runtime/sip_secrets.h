/* sip_secrets: the passwords of a cluster's SIP phones.
 *
 * They are kept with the keys, in DIR/sip.secrets (0600), one `USER SECRET` to a line. The
 * effective topology, which is copied to runs and reports, has none. */
#ifndef NODE_RUNTIME_SIP_SECRETS_H
#define NODE_RUNTIME_SIP_SECRETS_H

#include "node/base/err.h"
#include "node/base/topology.h"

#define SIP_SECRETS_FILE "sip.secrets"

struct sip_secrets;

/* Write the file, if the topology has SIP devices. A phone gets the secret of its topology file,
 * else the one that it had, else a random one. Errors are logged with the file's name.
 * Errors  ERR_IO */
MUST_CHECK enum err sip_secrets_make(const char *dir, const struct topology *topology);

/* Read the file. `topology` is borrowed. Errors are logged with the file's name.
 * Errors  ERR_IO          it is missing or unreadable
 *         ERR_PERMISSION  it is open to others than its owner
 *         ERR_CORRUPT     it lacks a SIP phone of the topology */
MUST_CHECK enum err sip_secrets_load(const char *dir, const struct topology *topology,
                                     struct sip_secrets **ret);
/* The secret of a phone; empty for any other device. `secrets` is a struct sip_secrets. */
void sip_secrets_of(void *secrets, struct device_id phone, char ret[SIP_SECRET_LEN]);
/* The secrets that are stored, which may be none. It reports no error. */
struct sip_secrets *sip_secrets_peek(const char *dir, const struct topology *topology);
void sip_secrets_free(struct sip_secrets **secrets);

/* Fill `ret` with random bytes, for the key of a registrar's nonces. */
void sip_secrets_new_key(uint8_t *ret, size_t size);

#endif
