/* The names in /run/netns have the cluster's name and a hash of its folder, so the folder finds
 * them after an interrupted `up`, and so do `ip netns` and `ss -N`. */
#include "cluster/lab/host/backend/backend.h"

#include "cluster/lab/fault/network.h"
#include "cluster/lab/host/address/address.h"
#include "cluster/lab/host/backend/privileges.h"
#include "cluster/lab/host/backend/rootless.h"
#include "cluster/lab/host/backend/script.h"
#include "cluster/lab/host/process/proc_local.h"
#include "node/base/proc_set.h"

#include <stdio.h>
#include <string.h>

#define DYING_MS 1000

static struct network network(const struct cluster *c)
{
    struct network n = {.topology = NULL};
    network_of(c->name, c->folder, &c->topology, &n);
    return n;
}

/* Report an error of ip or nft with the first line of its output, and return the exit code. */
static int report(enum err err, const char *what, struct subprocess_output *output)
{
    enum outcome code = OUTCOME_IO;
    const char *next = NULL;
    switch ((int)err) {
    case ERR_OK:
        return OUTCOME_DONE;
    case ERR_UNKNOWN:
        code = OUTCOME_UNREACHABLE;
        next = "apt-get install iproute2 nftables";
        break;
    case ERR_PERMISSION:
        code = OUTCOME_PRIVILEGES;
        next = "be root";
        break;
    case ERR_TIMEOUT:
        code = OUTCOME_TIMEOUT;
        break;
    default:
        break;
    }

    output->text[strcspn(output->text, "\n")] = '\0';
    return outcome_error(code, next, "cannot %s: %s", what,
                         output->text[0] != '\0' ? output->text : err_text(err));
}

/* Also check that ip and nft work, so that a lack shows before half the network is created. */
static int permitted(const char *instead)
{
    static const char *const ip[] = {"ip", "-V", NULL};
    static const char *const nft[] = {"nft", "--version", NULL};
    struct subprocess_output output;
    TRY(privileges_check(PRIVILEGES_CUTS, instead));

    enum err err = subprocess_run(ip, NULL, "", &output);
    if (err == ERR_OK) {
        err = subprocess_run(nft, NULL, "", &output);
    }
    if (err != ERR_OK) {
        return report(err, "make networks", &output);
    }

    if (!network_can_cut()) {
        return outcome_error(
            OUTCOME_PRIVILEGES, instead,
            "nft cannot load the rules that cut networks; that takes CAP_NET_ADMIN, and a kernel "
            "with the nftables families inet and netdev");
    }
    return OUTCOME_DONE;
}

/* The cluster has its own namespaces, so no address needs to be reserved. */
static int reserve(struct cluster *c, const struct backend_place *place, int *ret_hold)
{
    if (place->block != NULL) {
        return outcome_error(OUTCOME_USAGE, "leave --block out",
                             "on netns a cluster has all addresses to itself");
    }

    snprintf(c->block, sizeof c->block, "%s", cut_net_block(CUT_VISIBLE));
    snprintf(c->private_block, sizeof c->private_block, "%s", cut_net_block(CUT_PRIVATE));
    *ret_hold = -1;
    return OUTCOME_DONE;
}

/* There is nothing more to destroy: this backend keeps no data outside the cluster's folder. */
static int remove_network(const struct cluster *c, bool)
{
    struct network n = network(c);
    struct subprocess_output output;
    rootless_end(c);
    return report(network_remove(&n, &output), "remove the network namespaces", &output);
}

static int make(const struct cluster *c)
{
    struct network n = network(c);
    struct subprocess_output output;
    TRY(remove_network(c, false));
    TRY(rootless_begin(c));
    return report(network_make(&n, &output), "make the network namespaces", &output);
}

/* Enter the switch's namespace. If it no longer exists, that is no error: no process runs then. */
static int visit(const struct cluster *c)
{
    struct network n = network(c);
    struct subprocess_output output = {0};
    address_hold();
    enum err err = network_enter(&n, NETWORK_SWITCH);
    if (err == ERR_UNKNOWN) {
        return OUTCOME_DONE;
    }
    return report(err, "enter the network of the cluster", &output);
}

static enum err enter(const struct cluster *c, struct proc_id id)
{
    struct network n = network(c);
    return network_enter(&n, topology_name(&c->topology, id));
}

static bool plugged(const struct cluster *c, struct proc_id id)
{
    struct network n = network(c);
    return network_plugged(&n, id);
}

static int plug(const struct cluster *c, bool in, struct backend_hosts *hosts)
{
    struct network n = network(c);
    struct subprocess_output output;
    PROC_SET_EACH (id, hosts->at) {
        if (hosts->changed || plugged(c, id) != in) {
            TRY(report(network_plug(&n, id, in, &output),
                       in ? "put the plugs in" : "pull the plugs out", &output));
            hosts->lacked |= proc_set_of(id);
        }
    }
    return OUTCOME_DONE;
}

/* Power off kills everything in the namespace and discards unsynced writes. The network links stay
 * up, so power on needs no action. */
static int power(const struct cluster *c, struct proc_id id, bool on)
{
    struct network n = network(c);
    if (on) {
        return OUTCOME_DONE;
    }

    const char *name = topology_name(&c->topology, id);
    if (network_kill(&n, id) == 0) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome status", "%s does not run", name);
    }

    /* Discard the writes only after the last one. A process that outlasts the wait is blocked in
     * its disk and writes no more. */
    (void)proc_wait_gone(c, name, DYING_MS);
    return script_disk(c, proc_set_of(id), "power");
}

/* The switch has the rules of all processes, so they are set together. */
static int cut(const struct cluster *c, const struct cut *cuts, uint32_t cuts_n,
               struct backend_hosts *hosts)
{
    struct network n = network(c);
    struct subprocess_output output;
    for (uint32_t i = 0; i < cuts_n && !hosts->changed; i++) {
        if (network_counted(&n, &cuts[i]) < 0) {
            hosts->lacked |= cuts[i].from | cuts[i].to;
        }
    }

    if (!hosts->changed && hosts->lacked == 0) {
        return OUTCOME_DONE;
    }
    return report(network_cut(&n, cuts, cuts_n, &output), "cut the network", &output);
}

static int64_t counted(const struct cluster *c, const struct cut *one)
{
    struct network n = network(c);
    return network_counted(&n, one);
}

const struct backend backend_netns = {.word = "netns",
                                      .permitted = permitted,
                                      .reserve = reserve,
                                      .make = make,
                                      .remove = remove_network,
                                      .visit = visit,
                                      .procs = &proc_local,
                                      .enter = enter,
                                      .plug = plug,
                                      .plugged = plugged,
                                      .power = power,
                                      .power_words = "SIGKILL to all in its namespace at once",
                                      .cut = cut,
                                      .counted = counted};
