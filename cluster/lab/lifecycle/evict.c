#include "cluster/lab/lifecycle/evict.h"

#include "cluster/lab/breaking/break.h"
#include "cluster/lab/breaking/degrade.h"
#include "cluster/lab/host/deploy.h"
#include "node/base/proc_set.h"

#include <signal.h>

/* The other cluster's list of faults is lost, so undo each that could outlast its process. */
static int undo_faults(const struct cluster *c, uint64_t procs)
{
    struct fault slow = {.kind = FAULT_SLOW,
                         .cut = {.from = procs, .to = proc_set_all(&c->topology)}};
    slow.cut.net = CUT_VISIBLE;
    TRY(degrade_undo(c, &slow));
    slow.cut.net = CUT_PRIVATE;
    TRY(degrade_undo(c, &slow));

    PROC_SET_EACH (id, procs) {
        const struct fault cpu = break_process(c, id, SERVICE_NONE, FAULT_STARVE_CPU);
        const struct fault memory = break_process(c, id, SERVICE_NONE, FAULT_STARVE_MEMORY);
        TRY(degrade_undo(c, &cpu));
        TRY(degrade_undo(c, &memory));
    }
    return OUTCOME_DONE;
}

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
    TRY(undo_faults(c, procs));
    TRY(deploy_take_over(c, procs));

    struct machines_layout l;
    (void)machines_layout(c, &l);
    outcome_progress("the other cluster is stopped; its state is in %s/*.removed-* on the machines",
                     l.state);
    return OUTCOME_DONE;
}
