#include "cluster/lab/host/machine/firewall.h"

#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/machine/knock.h"
#include "cluster/lab/host/machine/machines.h"
#include "cluster/lab/host/process/slowdown.h"
#include "node/base/proc_set.h"
#include "proto/msg.h"

#include <net/if_arp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CONNECT_MS 2000
#define CARD_LEN   18 /* a hardware address as text */

/* The network card that has answered this machine's ARP request for the address. false: none has,
 * or a router is in between. */
static bool find_card(const char *address, char ret[CARD_LEN])
{
    FILE *in = fopen("/proc/net/arp", "re");
    if (in == NULL) {
        return false;
    }

    char line[256], listed[16], flags[16];
    bool found = false;
    while (!found && fgets(line, sizeof line, in) != NULL) {
        found = sscanf(line, "%15s %*s %15s %17s", listed, flags, ret) == 3 &&
                strcmp(listed, address) == 0 && (strtoul(flags, NULL, 16) & ATF_COM) != 0;
    }
    fclose(in);
    return found;
}

/* Whether the machine of the process lists its cards, and this is none of them. */
static bool is_foreign(const struct cluster *c, struct proc_id id, const char *card)
{
    struct machines_job job = machines_job(id, "ip -o link");
    machines_run(c, &job, 1, MACHINES_ASK_MS);

    const bool foreign = job.err == ERR_OK && strstr(job.output.text, card) == NULL;
    shell_output_free(&job.output);
    return foreign;
}

int firewall_check(const struct cluster *c, struct proc_id id)
{
    const struct topology_proc *p = topology_proc_of(&c->topology, id);
    struct proc_pid pid;
    if (!backend_of(c)->away || proc_read(c, p->name, &pid) != PROC_STATE_ALIVE) {
        return OUTCOME_DONE;
    }

    int errors[PROCS_MAX + 1] = {0};
    const uint16_t port = msg_link_port(LINK_OPERATOR);
    knock(c, proc_set_of(id), port, CONNECT_MS * slowdown_of(&c->topology), errors);
    if (errors[id.v] == 0) {
        return OUTCOME_DONE;
    }

    char address[WORKDIR_BLOCK_LEN + 16], card[CARD_LEN];
    snprintf(address, sizeof address, "%s.%u", c->block, p->host);
    if (find_card(address, card) && is_foreign(c, id, card)) {
        return outcome_error(OUTCOME_TIMEOUT, "halt that machine, and repeat the command",
                             "%s runs, but another machine has its address %s too: the one with "
                             "the network card %s",
                             p->name, address, card);
    }

    return outcome_error(OUTCOME_TIMEOUT, "open the ports in docs/reference/machines.md",
                         "%s runs, but cannot be reached at %s:%u: %s. A firewall or a missing "
                         "route may be in the way",
                         p->name, address, (unsigned)port, strerror(errors[id.v]));
}
