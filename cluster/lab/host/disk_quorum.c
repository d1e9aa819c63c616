/* With two voters, one lost disk is enough to get here, and must still lose nothing. So the members
 * come from a node that kept its log, because an empty one knows only the topology's. And an empty
 * node votes only for survivors, because a node that was removed while down still campaigns. */
#include "cluster/lab/host/disk_quorum.h"

#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/plural.h"
#include "node/base/proc_set.h"
#include "node/base/wiped.h"

#include <stdio.h>

#define BLANK_LOG UINT64_C(1) /* the length of a new log: its only entry names the first members */

static struct disk_loss survey(const struct cluster *c)
{
    return disk_loss_survey(c, design_nodes(&c->topology));
}

static uint64_t answering(const struct topology *t, const struct cluster_status *s)
{
    uint64_t up = 0;
    PROC_SET_EACH (id, design_nodes(t)) {
        up |= s->procs[id.v - 1].state == CLUSTER_STATUS_UP ? proc_set_of(id) : 0;
    }
    return up;
}

static uint64_t longest(const struct cluster_status *s, uint64_t nodes)
{
    const struct proc_id best = cluster_status_longest_log(s, nodes);
    return proc_id_some(best) ? s->procs[best.v - 1].node.last : 0;
}

/* Whether a node has only the log that an empty one begins with, or the carried state. */
static bool is_blank(const struct cluster_status *s, struct proc_id id)
{
    const struct msg_op_node_status *n = &s->procs[id.v - 1].node;
    return n->last <= max(n->snapshot, BLANK_LOG);
}

/* The first node that answers, and whose best log is the one that was set aside. */
static struct proc_id first_with_log_aside(const struct topology *t, const struct cluster_status *s,
                                           struct disk_loss loss)
{
    PROC_SET_EACH (id, loss.aside & answering(t, s)) {
        if (is_blank(s, id)) {
            return id;
        }
    }
    return (struct proc_id){0};
}

/* -- The decision. -- */

/* The nodes that may know more than those that have answered. One lost voter may have promoted a
 * standby behind the back of the others. Several may have made any node a voter. */
static uint64_t witnesses(const struct topology *t, struct members m, struct disk_loss loss)
{
    const uint64_t members = m.voters | m.standbys;
    const bool several = members_count(members & loss.lost) > 1;
    const uint64_t kept = (several ? design_nodes(t) : members) & ~loss.lost;

    /* Without a surviving voter, an old log is better than none. */
    return (m.voters & ~loss.lost) == 0 ? kept | loss.old | loss.aside : kept;
}

struct disk_quorum_plan disk_quorum_plan(const struct topology *t, const struct cluster_status *s,
                                         struct disk_loss loss)
{
    const struct members m = s->members;
    const uint64_t up = answering(t, s);
    const uint64_t survivors = m.voters & ~loss.lost;
    if (members_majority(m, survivors)) {
        const bool enough = members_majority(m, survivors & up);
        return (struct disk_quorum_plan){.awaited = enough ? 0 : survivors & ~up};
    }

    struct disk_quorum_plan plan = {.awaited = witnesses(t, m, loss) & ~up};
    if (plan.awaited == 0 && survivors == 0) {
        plan.standby = cluster_status_longest_log(s, m.standbys & ~loss.lost);
        plan.aside = first_with_log_aside(t, s, loss);
    }
    if (plan.awaited != 0 || proc_id_some(plan.standby) || proc_id_some(plan.aside)) {
        return plan;
    }

    /* With no more than a majority, a leader needs the vote of every survivor, and so has the
     * newest log that is left. */
    plan.trusted = survivors;
    for (uint64_t left = m.voters & loss.lost & up;
         !members_majority(m, plan.trusted | plan.trusting);) {
        const uint64_t next = proc_set_of(cluster_status_longest_log(s, left)) & left;
        if (next == 0) {
            break;
        }

        left &= ~next;
        if (longest(s, next) < longest(s, plan.trusted)) {
            plan.trusting |= next;
        } else {
            plan.released |= next;
            plan.trusted |= next;
        }
    }
    return plan;
}

/* -- Carrying it out. -- */

static void tell_cost(const struct topology *t, const struct cluster_status *s, uint64_t lost)
{
    /* A command decides after each node that it starts. */
    static uint64_t told;
    if ((lost & ~told) == 0) {
        return;
    }
    told |= lost;

    const uint64_t survivors = s->members.voters & ~lost;
    const struct proc_id best = cluster_status_longest_log(s, lost);
    if (survivors == 0 && proc_id_some(best) && !is_blank(s, best)) {
        outcome_progress(
            "every voter lost its disk, so the cluster goes on from the old log of %s; "
            "later writes are lost",
            topology_name(t, best));
        return;
    }
    if (survivors == 0) {
        outcome_progress("every voter lost its disk, so the log is gone; a backup brings the "
                         "forwards and settings back");
        outcome_advice("next:", "rehome raft restore FILE");
        return;
    }

    char names[MEMBERS_NAMES_LEN], others[MEMBERS_NAMES_LEN];
    const char *disks = plural_of(members_count(lost), "its disk", "their disks");
    members_names(t, lost, names);
    members_names(t, survivors, others);
    if (members_majority(s->members, lost)) {
        outcome_progress("%s lost %s, so writes that had not reached %s are gone", names, disks,
                         others);
    } else {
        outcome_progress("%s lost %s, but every write had reached %s", names, disks, others);
    }
}

int disk_quorum_regain(const struct cluster *c, const struct cluster_status *s)
{
    const struct disk_loss loss = survey(c);
    const struct disk_quorum_plan plan = disk_quorum_plan(&c->topology, s, loss);
    if ((plan.released | plan.trusting) == 0) {
        return OUTCOME_DONE;
    }
    tell_cost(&c->topology, s, loss.lost & s->members.voters);

    /* An earlier decision may have chosen other nodes. */
    const uint64_t others = answering(&c->topology, s) & ~plan.released & ~plan.trusting;
    PROC_SET_EACH (id, loss.lost & others) {
        TRY(disk_loss_let_trust(c, id, 0));
    }

    PROC_SET_EACH (id, plan.released | plan.trusting) {
        /* Releases up to 1.3 neither report that they abstain, nor know of trust. */
        if (proc_set_has(plan.trusting, id) && s->procs[id.v - 1].node.abstains) {
            TRY(disk_loss_let_trust(c, id, plan.trusted));
        } else {
            TRY(disk_loss_let_vote(c, id));
        }
    }
    return OUTCOME_DONE;
}

/* -- Telling the operator. -- */

static void advise_recovery(const struct topology *t, const struct cluster_status *s,
                            struct disk_loss loss)
{
    const uint64_t logs = answering(t, s) & (s->members.voters | s->members.standbys);
    const uint64_t kept = logs & ~loss.lost;
    const struct proc_id aside = first_with_log_aside(t, s, loss);

    struct proc_id best = cluster_status_longest_log(s, kept != 0 ? kept : logs);
    const char *cost = "or, to give those writes up:";
    if (kept == 0 && proc_id_some(aside)) {
        best = aside;
    } else if (longest(s, logs) <= BLANK_LOG) {
        cost = "or, if no other disk is left, to give all forwards and settings up:";
    }

    if (proc_id_some(best)) {
        char next[ADVICE_MAX];
        snprintf(next, sizeof next, "rehome raft recover %s", topology_name(t, best));
        outcome_advice(cost, next);
    }
}

void disk_quorum_explain_wait(const struct cluster *c, const struct cluster_status *s)
{
    const struct topology *t = &c->topology;
    const uint64_t up = answering(t, s) & s->members.voters;
    if (proc_id_some(s->leader) || !members_majority(s->members, up)) {
        return;
    }

    const struct disk_loss loss = survey(c);
    const uint64_t awaited = disk_quorum_plan(t, s, loss).awaited;
    const uint64_t lost = up & loss.lost;
    if (awaited == 0) {
        return;
    }

    char empty[MEMBERS_NAMES_LEN], absent[MEMBERS_NAMES_LEN], next[ADVICE_MAX];
    outcome_progress("the cluster waits for %s, which may have the only copy of some writes; %s "
                     "lost %s, and will not vote before that",
                     members_names(t, awaited, absent), members_names(t, lost, empty),
                     plural_of(members_count(lost), "its disk", "their disks"));

    snprintf(next, sizeof next, "rehome start %s", topology_name(t, proc_set_first(awaited)));
    outcome_advice("next:", next);

    advise_recovery(t, s, loss);
}

int disk_quorum_check(const struct cluster *c, const struct cluster_status *s)
{
    const bool led = proc_id_some(s->leader) && s->nodes_up * 2 > s->nodes;
    if (led) {
        return OUTCOME_DONE;
    }

    const struct disk_quorum_plan plan = disk_quorum_plan(&c->topology, s, survey(c));
    const bool standby = proc_id_some(plan.standby);
    if (!standby && !proc_id_some(plan.aside)) {
        return OUTCOME_DONE;
    }

    const char *name = topology_name(&c->topology, standby ? plan.standby : plan.aside);
    char next[ADVICE_MAX];
    snprintf(next, sizeof next, "rehome raft recover %s", name);
    if (standby) {
        return outcome_error(OUTCOME_UNREACHABLE, next,
                             "every voter lost its disk, so none can lead. The standby %s still "
                             "has the log",
                             name);
    }
    return outcome_error(OUTCOME_UNREACHABLE, next,
                         "every voter lost its disk, so none can lead. %s still has the log of an "
                         "old copy, in " WIPED_OLD_LOG,
                         name);
}
