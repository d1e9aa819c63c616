#include "cluster/lab/breaking/admission.h"

#include "cluster/lab/breaking/faults.h"
#include "cluster/lab/host/disk/disk_loss.h"
#include "cluster/lab/host/process/slowdown.h"
#include "cluster/lab/host/workdir/cluster_lock.h"
#include "cluster/lab/operator/status_poll.h"
#include "cluster/lab/state/stored_logs.h"
#include "node/base/design.h"
#include "node/base/memory.h"
#include "node/base/plural.h"
#include "node/base/proc_set.h"

#include <stdio.h>
#include <stdlib.h>

#define SURVEY_MS 1000

/* The nodes that are known to lack their own log. One that a recovery or a restore has released
 * needs none: it starts with the carried state. */
static uint64_t without_logs(const struct cluster *c, const struct disk_plan *plan)
{
    uint64_t nodes = design_nodes(&c->topology) & plan->lost;
    PROC_SET_EACH (id, design_nodes(&c->topology)) {
        nodes |= plan->at[id.v].log_gone ? proc_set_of(id) : 0;
    }
    return nodes & ~disk_loss_released(c);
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

static void tell_losses(const struct cluster *c, const struct disk_plan *plan, uint64_t nodes)
{
    uint64_t copies = 0;
    PROC_SET_EACH (id, nodes) {
        const struct disk_look *look = &plan->at[id.v];
        const char *loss = disk_look_loss(look);
        if (loss == NULL) {
            loss = look->log_gone ? "its log is gone" : "its log is damaged";
        }
        outcome_progress("  %s: %s", topology_name(&c->topology, id), loss);
        copies |= look->log_in_place && disk_case_is_copy(look->facts.mark) ? proc_set_of(id) : 0;
    }

    if (copies == nodes && (design_nodes(&c->topology) & ~plan->lost) == 0) {
        outcome_progress("  `up` goes back to a copy only if all nodes have their folders from the "
                         "same `down`, and no side has the folder that it last left.");
    }
}

/* `survivor`: the node to recover from; none if no log is left. */
static int refuse(const struct cluster *c, const struct disk_plan *plan, struct members members,
                  uint64_t kept, struct proc_id survivor, const char *effect)
{
    const struct topology *t = &c->topology;
    char voters[MEMBERS_NAMES_LEN];
    const int code = outcome_error(OUTCOME_UNREACHABLE, NULL,
                                   "no majority of the voters (%s) has its log, so %s",
                                   members_names(t, members.voters, voters), effect);
    tell_losses(c, plan, members.voters & ~kept);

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

/* Take the members from the newest log that can be read. A damaged or missing log counts only among
 * the `doubted`: the copy of a running node's log may fail to load, and a start may mend a log. */
static int check_stored_majority(const struct cluster *c, const struct disk_plan *plan,
                                 uint64_t doubted)
{
    struct stored_logs *logs = NULL;
    TRY(stored_logs_read(c, &logs));
    const struct members members =
        logs->newest.snapshot != NULL ? logs->newest.members : members_first(&c->topology);
    const struct proc_id survivor = stored_logs_best(logs);
    const uint64_t failed = ~(logs->read | logs->empty | logs->unreadable | logs->unreached);
    stored_logs_free(&logs);

    const uint64_t kept = ~(plan->lost | (failed & doubted)) | disk_loss_released(c);
    if (members_majority(members, kept)) {
        return OUTCOME_DONE;
    }
    return refuse(c, plan, members, kept, survivor,
                  "a start could lose acknowledged writes. No folder was changed");
}

int admission_of_all(const struct cluster *c, const struct disk_plan *plan)
{
    TRY(disk_plan_check(c, plan, proc_set_all(&c->topology)));
    if (without_logs(c, plan) == 0) {
        return OUTCOME_DONE;
    }
    return check_stored_majority(c, plan, UINT64_MAX);
}

/* The nodes whose logs were damaged on purpose. The undo of that fault makes them whole again. */
static uint64_t with_rot(const struct cluster *c)
{
    struct faults all;
    (void)faults_read(c, &all);

    uint64_t nodes = 0;
    for (uint32_t i = 0; i < all.n; i++) {
        if (all.at[i].kind == FAULT_ROT) {
            nodes |= faults_affected(&c->topology, &all.at[i]);
        }
    }
    faults_free(&all);
    return nodes;
}

static int admit_some(const struct cluster *c, const struct cluster_status *s,
                      const struct disk_plan *plan, uint64_t procs)
{
    const uint64_t nodes = design_nodes(&c->topology);
    const uint64_t without = without_logs(c, plan);
    TRY(disk_plan_check(c, plan, procs));
    if ((procs & nodes) == 0 || without == 0) {
        return OUTCOME_DONE;
    }

    /* Copying the logs takes long on other machines, and a node that answers has a sound one. */
    const uint64_t up = in_state(s, nodes, CLUSTER_STATUS_UP);
    if (members_majority(s->members, up & ~without)) {
        return OUTCOME_DONE;
    }

    /* The start of a node that has its log takes nothing away. */
    const uint64_t down = in_state(s, nodes, CLUSTER_STATUS_DOWN) & ~with_rot(c);
    TRY(cluster_lock_take(c));
    const int code = check_stored_majority(c, plan, (procs & without) != 0 ? down : 0);
    cluster_lock_release();
    return code;
}

static int admit_now(const struct cluster *c, const struct cluster_status *s, uint64_t procs)
{
    struct disk_plan *plan = disk_plan_new(c, false);
    const int code = admit_some(c, s, plan, procs);
    free(plan);
    return code;
}

int admission_of_some(const struct cluster *c, const struct cluster_status *s, uint64_t procs)
{
    const uint64_t down = in_state(s, procs & proc_set_all(&c->topology), CLUSTER_STATUS_DOWN);
    return down != 0 ? admit_now(c, s, down) : OUTCOME_DONE;
}

int admission_of_start(const struct cluster *c, uint64_t procs)
{
    struct operator_client *o = NULL;
    TRY(operator_open(c, &o));

    struct cluster_status *s = memory_new(1, sizeof *s);
    status_poll_run(o, c, SURVEY_MS * slowdown_of(&c->topology), s);
    operator_close(&o);

    const int code = admit_now(c, s, procs);
    free(s);
    return code;
}

static int explain(const struct cluster *c, const struct cluster_status *s,
                   const struct disk_plan *plan, uint64_t abstaining)
{
    const struct topology *t = &c->topology;
    const uint64_t kept = design_nodes(t) & ~without_logs(c, plan);
    const uint64_t up = in_state(s, kept, CLUSTER_STATUS_UP);
    if (members_majority(s->members, up)) {
        return OUTCOME_DONE; /* they are electing a leader */
    }

    /* If the known voters are too few, a node that is down may know of others. */
    const bool enough = members_majority(s->members, kept);
    const uint64_t awaited = (enough ? s->members.voters & kept : kept) & ~up;
    const struct proc_id best = cluster_status_longest_log(s, up);
    if (awaited == 0) {
        return refuse(c, plan, s->members, kept, best, "none can lead");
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
