#include "cluster/lab/host/disk/controller_wait.h"

#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/disk/disk_loss.h"
#include "cluster/lab/host/machine/machines.h"
#include "node/base/design.h"
#include "node/base/proc_set.h"
#include "node/base/wiped.h"

#include <stdio.h>

/* The side gives its partner up when its marker is removed. */
static void advise_giving_up(const struct cluster *c, const char *name)
{
    char path[2 * WORKDIR_PATH_MAX];
    char label[ADVICE_MAX] = "or, to give it up for good:";
    struct machines_layout l;
    if (backend_of(c)->away && machines_layout(c, &l)) {
        snprintf(label, sizeof label, "or, to give it up for good, on the host of %s:", name);
        snprintf(path, sizeof path, "%s/%s/" WIPED_ABSTAINS_FILE, l.state, name);
    } else {
        workdir_proc_path(c, name, WIPED_ABSTAINS_FILE, path, sizeof path);
    }

    char next[ADVICE_MAX] = "rm";
    if (advice_add(next, sizeof next, path)) {
        outcome_advice(label, next);
    }
}

static void explain(const struct cluster *c, const struct cluster_status *s, struct proc_id side,
                    struct proc_id partner)
{
    const char *name = topology_name(&c->topology, side);
    const char *awaited = topology_name(&c->topology, partner);
    outcome_progress("%s lost its disk, and waits for %s, which knows the epochs and call keys "
                     "that were used",
                     name, awaited);

    char next[ADVICE_MAX] = "rehome heal";
    if (s->procs[partner.v - 1].state == CLUSTER_STATUS_DOWN) {
        snprintf(next, sizeof next, "rehome start %s", awaited);
    }
    outcome_advice("next:", next);

    if (s->procs[partner.v - 1].state != CLUSTER_STATUS_UP) {
        advise_giving_up(c, name);
    }
}

void controller_wait_explain(const struct cluster *c, const struct cluster_status *s)
{
    const uint64_t sides = design_kind(&c->topology, PROC_ICM);
    PROC_SET_EACH (side, sides) {
        const struct cluster_status_proc *p = &s->procs[side.v - 1];
        const bool idle =
            p->state == CLUSTER_STATUS_UP && p->icm.state == MDS_STATE_ISOLATED_DISABLED;
        if (idle && disk_loss_find(c, proc_set_of(side)) != 0) {
            explain(c, s, side, proc_set_first(sides & ~proc_set_of(side)));
        }
    }
}
