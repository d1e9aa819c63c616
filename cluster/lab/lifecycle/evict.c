#include "cluster/lab/lifecycle/evict.h"

#include "cluster/lab/breaking/reconcile.h"
#include "cluster/lab/host/machine/deploy.h"
#include "node/base/proc_set.h"

#include <signal.h>

int evict_others(const struct cluster *c)
{
    uint64_t procs = 0;
    TRY(deploy_find_foreign(c, &procs));
    if (procs == 0) {
        return OUTCOME_DONE;
    }

    PROC_SET_EACH (id, procs) {
        (void)proc_signal(c, topology_name(&c->topology, id), SIGKILL, NULL);
    }
    TRY(reconcile_clear(c, procs));
    TRY(deploy_take_over(c, procs));

    struct machines_layout l;
    (void)machines_layout(c, &l);
    outcome_progress("the other cluster is stopped; its state is in %s/*.removed-* on the machines",
                     l.state);
    return OUTCOME_DONE;
}
