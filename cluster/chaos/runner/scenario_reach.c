#include "cluster/chaos/runner/scenario_reach.h"

#include "node/base/proc_set.h"

uint64_t scenario_reach_running(const struct scenario_step_state *st)
{
    const struct members members = st->cluster_status->members;
    uint64_t nodes = 0;
    PROC_SET_EACH (id, members.voters | members.standbys) {
        if (st->cluster_status->procs[id.v - 1].state == CLUSTER_STATUS_UP) {
            nodes |= proc_set_of(id);
        }
    }
    return nodes;
}

uint64_t scenario_reach_listeners(const struct scenario_step_state *st, struct proc_id node)
{
    uint64_t nodes = scenario_reach_running(st);
    if (!proc_set_has(nodes, node)) {
        return 0;
    }

    for (const struct scenario_fault *f = st->faults; f < st->faults + st->faults_n; f++) {
        if (f->how == FAULT_SLOW || f->cut.net == CUT_PRIVATE) {
            continue;
        }

        if (proc_set_has(f->cut.from, node)) {
            nodes &= ~f->cut.to;
        } else if (proc_set_has(f->cut.to, node) && !f->cut.one_way) {
            nodes &= ~f->cut.from;
        }
    }
    return nodes;
}

uint64_t scenario_reach(const struct scenario_step_state *st, struct proc_id node)
{
    uint64_t nodes = 0;
    PROC_SET_EACH (id, scenario_reach_listeners(st, node)) {
        if (proc_set_has(scenario_reach_listeners(st, id), node)) {
            nodes |= proc_set_of(id);
        }
    }
    return nodes;
}

uint64_t scenario_reach_electable(const struct scenario_step_state *st)
{
    uint64_t nodes = 0;
    PROC_SET_EACH (id, scenario_reach_running(st) & st->cluster_status->members.voters) {
        if (members_majority(st->cluster_status->members, scenario_reach(st, id))) {
            nodes |= proc_set_of(id);
        }
    }
    return nodes;
}

uint64_t scenario_reach_leaders(const struct scenario_step_state *st)
{
    uint64_t nodes = 0;
    PROC_SET_EACH (id, scenario_reach_running(st)) {
        if (scenario_step_status(st, id)->raft == RAFT_STATE_LEADER) {
            nodes |= proc_set_of(id);
        }
    }
    return nodes;
}

struct proc_id scenario_reach_true_leader(const struct scenario_step_state *st)
{
    PROC_SET_EACH (leader, scenario_reach_leaders(st)) {
        uint64_t followers = 0;
        PROC_SET_EACH (id, scenario_reach(st, leader)) {
            if (scenario_step_status(st, id)->term == scenario_step_status(st, leader)->term) {
                followers |= proc_set_of(id);
            }
        }
        if (members_majority(st->cluster_status->members, followers)) {
            return leader;
        }
    }
    return (struct proc_id){0};
}
