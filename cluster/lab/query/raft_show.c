#include "cluster/lab/query/raft_show.h"

#include <stdio.h>

const char *raft_show_word(const struct cluster_status_proc *p)
{
    return p->state == CLUSTER_STATUS_UP ? raft_role_text((enum raft_role)p->node.raft)
                                         : "unavailable";
}

const char *raft_show_cell(const struct cluster_status_proc *p)
{
    return p->state == CLUSTER_STATUS_UP && p->node.abstains ? "abstains" : raft_show_word(p);
}

static struct proc_id id_of(const struct cluster_status *s, const struct cluster_status_proc *p)
{
    return (struct proc_id){(uint16_t)(p - s->procs + 1)};
}

enum membership raft_show_membership(const struct cluster_status *s,
                                     const struct cluster_status_proc *p)
{
    return members_of(s->members, id_of(s, p));
}

/* A status has a row for the node itself, and that of a leader also one for each follower. */
static const struct msg_op_follower *row_of(const struct msg_op_node_status *n, struct proc_id id)
{
    for (uint32_t i = 0; i < n->followers_n; i++) {
        if (proc_id_eq(n->followers[i].node, id)) {
            return &n->followers[i];
        }
    }
    return NULL;
}

const struct msg_op_follower *raft_show_progress(const struct cluster_status *s,
                                                 const struct cluster_status_proc *p)
{
    if (!proc_id_some(s->leader) || proc_id_eq(s->leader, id_of(s, p))) {
        return NULL;
    }
    return row_of(&s->procs[s->leader.v - 1].node, id_of(s, p));
}

int64_t raft_show_stored(const struct cluster_status *s, const struct cluster_status_proc *p)
{
    const struct msg_op_follower *own = row_of(&p->node, id_of(s, p));
    return own != NULL && p->state == CLUSTER_STATUS_UP ? (int64_t)own->match : -1;
}

uint64_t raft_show_trails(const struct cluster_status *s, const struct cluster_status_proc *p)
{
    return cluster_status_lag(s, id_of(s, p));
}

const char *raft_show_hash(const struct cluster_status *s, const struct cluster_status_proc *p,
                           char hash[RAFT_SHOW_HASH_LEN])
{
    if (s->recorded && p->node.hash == 0) {
        return NULL;
    }
    snprintf(hash, RAFT_SHOW_HASH_LEN, "%016llx", (unsigned long long)p->node.hash);
    return hash;
}

json_t *raft_show_json(const struct cluster_status *s, const struct cluster_status_proc *p)
{
    char hash[RAFT_SHOW_HASH_LEN];
    const struct msg_op_follower *f = raft_show_progress(s, p);
    const int64_t stored = raft_show_stored(s, p);
    return json_pack("{s:s, s:I, s:I, s:I, s:I, s:I, s:s?, s:b, s:s, s:s?, s:o?, s:o?, s:o*}",
                     "state", raft_show_word(p), "term", (json_int_t)p->node.term, "commit",
                     (json_int_t)p->node.commit, "applied", (json_int_t)p->node.applied, "trails",
                     (json_int_t)raft_show_trails(s, p), "snapshot", (json_int_t)p->node.snapshot,
                     "hash", raft_show_hash(s, p, hash), "lease", p->node.lease, "member",
                     membership_text(raft_show_membership(s, p)), "served",
                     f != NULL ? progress_text((enum progress)f->progress) : NULL, "match",
                     f != NULL ? json_integer((json_int_t)f->match) : NULL, "stored",
                     stored >= 0 ? json_integer(stored) : NULL, "abstains",
                     p->node.abstains ? json_true() : NULL);
}
