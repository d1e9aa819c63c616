/* loopback: the 127.x.y addresses that a cluster has to itself.
 *
 * `up` holds one socket of the block while it starts the daemons, and a block is free only if no
 * socket of rehome listens anywhere in it. So no other `up`, even with another REHOME_HOME, can
 * take the block in between. No lock file is needed. */
#ifndef CLUSTER_LAB_HOST_ADDRESS_LOOPBACK_H
#define CLUSTER_LAB_HOST_ADDRESS_LOOPBACK_H

#include "node/base/topology.h"

#define LOOPBACK_LEN 16

#define LOOPBACK_PORT_LEN   32
#define LOOPBACK_EVERYWHERE "*:" /* followed by a port that is taken on every address */

/* Reserve `wanted` ("127.x.y"), or any free block if it is NULL; `seed` says where to look first.
 * Every port that a process of the topology may listen at has to be free.
 *
 * ret_fd    holds the block until it is closed
 * ret_taken the address and port that is taken, "127.7.3.2:2000"; "*:9000" if no block will do,
 *           because a program listens on that port at every address; "" if the whole block is taken
 * Errors    ERR_IN_USE   `wanted`, or every block that was tried, is taken
 *           ERR_INVALID  `wanted` is no such block */
MUST_CHECK enum err loopback_reserve(const struct topology *topology, const char *wanted,
                                     uint64_t seed, char ret_block[LOOPBACK_LEN], int *ret_fd,
                                     char ret_taken[LOOPBACK_PORT_LEN]);

#endif
