/* The audit of Raft's central rule: an entry is committed only when a majority of the voters has it
 * on disk. It compares each new commit index with the simulated disks themselves. */
#include "cluster/sim/audit/audit_parts.h"

#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/replica/replica_members.h"
#include "node/replica/replica_seam.h"

static const struct sim_disk *disk_of(const struct audit *a, struct proc_id node)
{
    return sim_proc_disk(a->sim_procs[node.v]);
}

/* Of two logs, the one whose last entry has the later term is ahead; else the longer one. */
static bool reaches(struct audit_entry last, struct audit_entry e)
{
    return last.term != e.term ? last.term > e.term : last.index >= e.index;
}

void audit_commit_lose(struct audit *a, struct proc_id node)
{
    const struct sim_disk *disk = disk_of(a, node);
    if (disk == NULL) {
        return;
    }

    const uint64_t synced = sim_disk_stats(disk).synced;
    const struct audit_entry last = {synced, sim_disk_term_at(disk, synced)};
    if (reaches(last, a->lost[node.v])) {
        a->lost[node.v] = last;
    }
}

/* A follower may confirm an entry, and lose its disk before the leader has counted that. */
static bool has_stored(const struct audit *a, struct proc_id node, struct audit_entry e)
{
    const struct sim_disk *disk = disk_of(a, node);
    const uint64_t term = sim_disk_term_at(disk, e.index);
    const struct audit_entry lost = a->lost[node.v];

    if (lost.index >= e.index && lost.term >= e.term) {
        return true;
    }
    return term != 0 ? term == e.term : sim_disk_stats(disk).snapshot >= e.index;
}

/* The voters may change in the very step that commits the entry, so those before it count too. */
static void judge_entry(struct audit_node *n, struct audit_entry e, struct members members)
{
    const struct topology *t = n->audit->topology;
    const uint64_t voters = members.voters | n->raft.members.voters;
    uint64_t holders = 0;
    PROC_SET_EACH (voter, voters) {
        if (has_stored(n->audit, voter, e)) {
            holders |= proc_set_of(voter);
        }
    }

    char all[MEMBERS_NAMES_LEN], some[MEMBERS_NAMES_LEN];
    audit_rule_safety(
        n->c, members_majority(members, holders) || members_majority(n->raft.members, holders),
        "an entry is committed before a majority has it on disk: "
        "of the voters %s, entry %" PRIu64 " of term %" PRIu64 " is stored by %s "
        "when %s commits it",
        members_names(t, members.voters, all), e.index, e.term, members_names(t, holders, some),
        n->name);
}

/* A follower learns of a commit later, when the voters may be others. So it is judged only if it is
 * ahead of every leader. A snapshot, as after a recovery, and the first entry need no majority. */
void audit_commit_judge(struct audit_node *n)
{
    const struct replica *r = &n->node->member.replica;
    if (!r->running || r->failure != ERR_OK) {
        return;
    }

    const uint64_t commit = replica_committed(r);
    const uint64_t known = r->raft.state == RAFT_LEADER ? n->raft.proven : n->audit->committed;
    const struct members members = replica_members(r);
    if (commit > max(known, replica_snapshot(r)) && commit > 1) {
        judge_entry(n, (struct audit_entry){commit, replica_seam_term_at(r, commit)}, members);
    }

    if (r->raft.state == RAFT_LEADER) {
        audit_paper_leads(n, n->raft.proven);
    }

    n->raft.proven = commit;
    n->raft.members = members;
    n->audit->committed = max(n->audit->committed, commit);
}
