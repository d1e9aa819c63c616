#include "cluster/lab/host/firewall.h"

#include "cluster/lab/host/backend.h"
#include "cluster/lab/host/knock.h"
#include "cluster/lab/host/slowdown.h"
#include "node/base/proc_set.h"
#include "proto/msg.h"

#include <string.h>

#define CONNECT_MS 2000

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

    return outcome_error(OUTCOME_TIMEOUT, "open the ports in docs/reference/machines.md",
                         "%s runs, but cannot be reached at %s.%u:%u: %s. A firewall or a missing "
                         "route may be in the way",
                         p->name, c->block, p->host, (unsigned)port, strerror(errors[id.v]));
}
