/* zap: the authentication handler for every CURVE server socket of this process (ZeroMQ RFC 27).
 *
 * A client with a known key is admitted, and its messages carry the name of the key's owner as
 * User-Id; any other client is refused. libzmq accepts every key when there is no handler, so the
 * handler is created first. */
#ifndef NODE_RUNTIME_ZMQ_ZAP_H
#define NODE_RUNTIME_ZMQ_ZAP_H

#include "node/runtime/os/loop.h"
#include "node/runtime/zmq/curve_keys.h"

#define ZAP_DOMAIN "rehome"

struct zap;

/* A process can have only one handler. `keys` is borrowed, and may be replaced in place. */
MUST_CHECK enum err zap_new(struct loop *loop, const struct curve_keys *keys, struct zap **ret_zap);
void zap_free(struct zap **zap);
uint64_t zap_refused(const struct zap *zap);

#endif
