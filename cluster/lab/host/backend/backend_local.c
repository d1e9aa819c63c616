#include "cluster/lab/host/backend/backend.h"

#include "cluster/lab/host/address/loopback.h"
#include "cluster/lab/host/process/proc_local.h"
#include "cluster/terminal/text.h"

#include <stdio.h>
#include <string.h>

static int permitted(const char *)
{
    return OUTCOME_DONE;
}

static int do_nothing(const struct cluster *)
{
    return OUTCOME_DONE;
}

static int remove_nothing(const struct cluster *, bool)
{
    return OUTCOME_DONE;
}

static enum err enter_nothing(const struct cluster *, struct proc_id)
{
    return ERR_OK;
}

/* Port numbers identify the links and cannot be changed, so the only way around a taken port is a
 * network of the cluster's own. */
static int port_is_taken(const struct cluster *c, const char *port)
{
    char next[ADVICE_MAX] = "";
    text_add(next, sizeof next,
             "ss -ltunp 'sport = :%s'  # shows its owner; or: %s --backend netns", port, c->again);
    return outcome_error(OUTCOME_EXISTS, next,
                         "port %s is taken at every address, by a program that is not rehome",
                         port);
}

/* `taken` is the address and port in use, or "" if the whole block is. */
static int block_is_taken(const char *wanted, const char *taken)
{
    const char *next = "leave --block out, or stop the cluster that uses it";
    if (taken[0] != '\0') {
        return outcome_error(OUTCOME_EXISTS, next, "%s is in use", taken);
    }
    return outcome_error(OUTCOME_EXISTS, next, "the block %s is in use",
                         wanted != NULL ? wanted : "127.x.y, wherever one looks,");
}

/* Reserve the block of --block. Without that option, prefer the cluster's previous block, and take
 * any free one if that is in use. */
static int reserve(struct cluster *c, const struct backend_place *place, int *ret_hold)
{
    const char *wanted = place->block;
    char block[LOOPBACK_LEN];
    char taken[LOOPBACK_PORT_LEN];

    uint64_t seed = c->topology.hash;
    for (const char *p = c->folder; *p != '\0'; p++) {
        seed = seed * 31 + (unsigned char)*p;
    }

    const char *first = wanted;
    if (first == NULL && c->block[0] != '\0') {
        first = c->block;
    }
    enum err err = loopback_reserve(&c->topology, first, seed, block, ret_hold, taken);
    if (err != ERR_OK && wanted == NULL && first != NULL) {
        err = loopback_reserve(&c->topology, NULL, seed, block, ret_hold, taken);
    }

    if (err == ERR_INVALID) {
        return outcome_error(OUTCOME_USAGE, "for example --block 127.7.3",
                             "'%s' is not a block of addresses", wanted);
    }
    if (err != ERR_OK && strncmp(taken, LOOPBACK_EVERYWHERE, strlen(LOOPBACK_EVERYWHERE)) == 0) {
        return port_is_taken(c, taken + strlen(LOOPBACK_EVERYWHERE));
    }
    if (err != ERR_OK) {
        return block_is_taken(wanted, taken);
    }

    snprintf(c->block, sizeof c->block, "%s", block);
    snprintf(c->private_block, sizeof c->private_block, "%s", block);
    return OUTCOME_DONE;
}

const struct backend backend_local = {.word = "local",
                                      .permitted = permitted,
                                      .reserve = reserve,
                                      .make = do_nothing,
                                      .remove = remove_nothing,
                                      .visit = do_nothing,
                                      .procs = &proc_local,
                                      .enter = enter_nothing};
