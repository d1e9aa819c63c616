#include "cluster/lab/lifecycle/admission.h"

#include "cluster/lab/host/disk_loss.h"
#include "cluster/lab/lifecycle/cluster_run.h"
#include "cluster/lab/state/stored_logs.h"
#include "node/base/design.h"
#include "node/base/plural.h"
#include "node/base/proc_set.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

/* The nodes that have their own log, or may have it. One that a recovery or a restore has released
 * needs none: it starts with the carried state. */
static uint64_t with_logs(const struct cluster *c, const struct disk_plan *plan)
{
    uint64_t nodes = design_nodes(&c->topology) & ~plan->lost;
    PROC_SET_EACH (id, design_nodes(&c->topology)) {
        if (plan->at[id.v].log_gone) {
            nodes &= ~proc_set_of(id);
        }
    }
    return nodes | disk_loss_released(c);
}

static uint64_t in_state(const struct cluster_status *s, uint64_t procs,
                         enum cluster_status_state state)
{
    uint64_t found = 0;
    PROC_SET_EACH (id, procs) {
        found |= s->procs[id.v - 1].state == state ? proc_set_of(id) : 0;
    }
    return found;
}

/* The node that answers, has its log, and knows the members best. An empty node knows only those of
 * the topology. */
static struct proc_id best_answering(const struct cluster_status *s, uint64_t kept)
{
    return cluster_status_longest_log(s, in_state(s, kept, CLUSTER_STATUS_UP));
}

/* `survivor`: the node to recover from; none if no log is left. */
static int refuse(const struct cluster *c, const struct disk_plan *plan, struct members members,
                  struct proc_id survivor, const char *effect)
{
    const struct topology *t = &c->topology;
    char voters[MEMBERS_NAMES_LEN];
    const int code = outcome_error(OUTCOME_UNREACHABLE, NULL,
                                   "no majority of the voters (%s) has its log, so %s",
                                   members_names(t, members.voters, voters), effect);
    PROC_SET_EACH (id, members.voters & ~with_logs(c, plan)) {
        const char *loss = disk_look_loss(&plan->at[id.v]);
        outcome_progress("  %s: %s", topology_name(t, id), loss != NULL ? loss : "its log is gone");
    }

    outcome_advice("  next: ", "put the folders back, and repeat the command");
    if (proc_id_some(survivor)) {
        char label[2 * NAME_LEN + 64], recover[2 * NAME_LEN];
        const char *name = topology_name(t, survivor);
        snprintf(label, sizeof label, "  or, to give up the writes that %s lacks:", name);
        snprintf(recover, sizeof recover, "rehome raft recover %s", name);
        outcome_advice(label, recover);
    }
    outcome_advice("  or, to go back to a backup:", "rehome raft restore FILE");
    outcome_advice("  or, to give up everything:", "rehome down --destroy");
    return code;
}

/* Take the members from the newest log that can be read. */
static int check_stored_majority(const struct cluster *c, const struct disk_plan *plan)
{
    struct stored_logs *logs = NULL;
    TRY(stored_logs_read(c, &logs));
    const struct members members =
        logs->newest.snapshot != NULL ? logs->newest.members : members_first(&c->topology);
    const struct proc_id survivor = stored_logs_best(logs);
    stored_logs_free(&logs);

    if (members_majority(members, with_logs(c, plan))) {
        return OUTCOME_DONE;
    }
    return refuse(c, plan, members, survivor,
                  "a start could lose acknowledged writes. No folder was changed");
}

static bool has_lost_node(const struct cluster *c, const struct disk_plan *plan)
{
    return (plan->lost & design_nodes(&c->topology) & ~disk_loss_released(c)) != 0;
}

int admission_of_all(const struct cluster *c, const struct disk_plan *plan)
{
    TRY(disk_plan_check(c, plan, proc_set_all(&c->topology)));
    return has_lost_node(c, plan) ? check_stored_majority(c, plan) : OUTCOME_DONE;
}

static int admit_some(const struct cluster *c, const struct cluster_status *s,
                      const struct disk_plan *plan, uint64_t procs)
{
    TRY(disk_plan_check(c, plan, procs));
    if ((procs & design_nodes(&c->topology)) == 0 || !has_lost_node(c, plan)) {
        return OUTCOME_DONE;
    }

    /* Copying the logs takes long on other machines. If the node that answers has missed a change
     * of the members, nothing is lost by that: the empty nodes still abstain. */
    const uint64_t kept = with_logs(c, plan);
    if (proc_id_some(best_answering(s, kept)) && members_majority(s->members, kept)) {
        return OUTCOME_DONE;
    }

    int lock = -1;
    TRY(cluster_run_lock(&c->workdir, &lock));
    const int code = check_stored_majority(c, plan);
    close(lock);
    return code;
}

int admission_of_some(const struct cluster *c, const struct cluster_status *s, uint64_t procs)
{
    const uint64_t down = in_state(s, procs & proc_set_all(&c->topology), CLUSTER_STATUS_DOWN);
    if (down == 0) {
        return OUTCOME_DONE;
    }

    struct disk_plan *plan = disk_plan_new(c, false);
    const int code = admit_some(c, s, plan, down);
    free(plan);
    return code;
}

static int explain(const struct cluster *c, const struct cluster_status *s,
                   const struct disk_plan *plan, uint64_t abstaining)
{
    const struct topology *t = &c->topology;
    const uint64_t kept = with_logs(c, plan);
    const uint64_t up = in_state(s, kept, CLUSTER_STATUS_UP);
    if (members_majority(s->members, up)) {
        return OUTCOME_DONE; /* they are electing a leader */
    }

    /* If the known voters are too few, a node that is down may know of others. */
    const bool enough = members_majority(s->members, kept);
    const uint64_t awaited = (enough ? s->members.voters & kept : kept) & ~up;
    const struct proc_id best = best_answering(s, kept);
    if (awaited == 0) {
        return refuse(c, plan, s->members, best, "none can lead");
    }

    char empty[MEMBERS_NAMES_LEN], absent[MEMBERS_NAMES_LEN], next[ADVICE_MAX];
    outcome_progress("the cluster waits for %s, which may have the only copy of some writes; %s "
                     "lost %s, and will not vote before that",
                     members_names(t, awaited, absent), members_names(t, abstaining, empty),
                     plural_of(members_count(abstaining), "its disk", "their disks"));
    snprintf(next, sizeof next, "rehome start %s", topology_name(t, proc_set_first(awaited)));
    outcome_advice("next:", next);

    if (proc_id_some(best)) {
        snprintf(next, sizeof next, "rehome raft recover %s", topology_name(t, best));
        outcome_advice("or, to give those writes up:", next);
    }
    return OUTCOME_DONE;
}

int admission_explain(const struct cluster *c, const struct cluster_status *s)
{
    uint64_t abstaining = 0;
    PROC_SET_EACH (id, in_state(s, s->members.voters, CLUSTER_STATUS_UP)) {
        abstaining |= s->procs[id.v - 1].node.abstains ? proc_set_of(id) : 0;
    }
    if (proc_id_some(s->leader) || abstaining == 0) {
        return OUTCOME_DONE;
    }

    struct disk_plan *plan = disk_plan_new(c, false);
    const int code = explain(c, s, plan, abstaining);
    free(plan);
    return code;
}
