/* address: the address and listening socket of a cluster's live page. The command creates the
 * socket, because the recorder may run in a network namespace that no browser reaches.
 *
 * REHOME_PUBLISHED=HOST:PORT in the environment says that a container engine forwards that address
 * to port 7346 here. The page then listens on all interfaces, and its URL has that address. */
#ifndef CLUSTER_LAB_HOST_ADDRESS_ADDRESS_H
#define CLUSTER_LAB_HOST_ADDRESS_ADDRESS_H

#include "cluster/lab/host/workdir/workdir.h"
#include "cluster/web/live/settings.h"

#define ADDRESS_URL_LEN 512

/* The values of the options. */
struct address_options {
    const char *listen; /* NULL: the loopback, on any port */
    bool read_only;
    const char *power_hints; /* a file; NULL: none */
};

/* clang-format off */
#define ADDRESS_ROWS(wish) \
    {"listen", 0, "[ADDRESS:]PORT", "of the live page (default: 127.0.0.1:7346, or a free port)", \
     NULL, &(wish).listen}, \
    {"read-only", 0, NULL, "the live page can break nothing", &(wish).read_only, NULL}
/* clang-format on */

/* Create the socket. Call before the command enters another network namespace. */
void address_hold(void);
/* Check the form of the options, without any effect. Prints any error. */
MUST_CHECK int address_check(const struct address_options *wish);
/* Create the page's settings with a new token, and start listening. The cluster's name may be
 * empty. Prints any error, as does the next function. */
MUST_CHECK int address_make(const struct cluster *c, const struct address_options *wish,
                            struct settings *ret);
/* Do all of address_prepare that may be refused: check the options against the cluster, and start
 * listening. Writes no file. */
MUST_CHECK int address_reserve(const struct cluster *c, const struct address_options *wish_or_null);
/* As address_make, for a cluster that is about to start; with NULL it will have no page. */
MUST_CHECK int address_prepare(const struct cluster *c, const struct address_options *wish_or_null);
/* Hand the listening socket to the caller, which closes it. For a server that restarts, it listens
 * at the stored address again. -1: there is no page. */
int address_take(const struct cluster *c);

/* Read the stored settings of the cluster's page. false: this cluster has no page. */
bool address_of(const struct cluster *c, struct settings *ret);
/* The page's URL, including the token. */
const char *address_url(const struct settings *s, char ret[ADDRESS_URL_LEN]);
/* Warn on stderr if other machines can reach the page. */
void address_warn(const struct settings *s);

#endif
