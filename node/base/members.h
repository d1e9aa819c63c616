/* members: which nodes vote, and which only get the log. All other nodes are spares. */
#ifndef NODE_BASE_MEMBERS_H
#define NODE_BASE_MEMBERS_H

#include "node/base/topology.h"

#define MEMBERS_VOTERS_DEFAULT 5
#define MEMBERS_VOTERS_MAX     7
#define MEMBERS_VOTERS_MIN     2 /* in a cluster of several nodes; see docs/reference/raft.md */
#define MEMBERS_NAMES_LEN      (NODES_MAX * (NAME_LEN + 1))

/* Sets of nodes: bit v stands for the process v. */
struct members {
    uint64_t voters, standbys;
};

/* How many nodes of this site may vote. */
uint32_t members_limit(const struct topology *t);
/* The members at the first start: the first nodes that are not spares are voters, up to the limit,
 * and the others standbys. */
struct members members_first(const struct topology *t);
enum membership members_of(struct members m, struct proc_id node);
struct members members_with(struct members m, struct proc_id node, enum membership as);
bool members_eq(struct members a, struct members b);
uint32_t members_count(uint64_t nodes);
/* Whether `nodes` include a majority of the voters. */
bool members_majority(struct members m, uint64_t nodes);
/* The reason why the site cannot work with these members, or NULL if it can. */
const char *members_problem(const struct topology *t, struct members m);
/* The same for a change of one node. A recovery leaves a single voter, so a change is refused only
 * for what it makes worse. */
const char *members_change_problem(const struct topology *t, struct members m, struct proc_id node,
                                   enum membership as);
/* The members after a recovery: the survivor votes, and all other members stand by. */
struct members members_recovered(struct members m, struct proc_id survivor);
/* The names of a set of nodes, as "pub,sub1"; "none" for the empty set. */
const char *members_names(const struct topology *t, uint64_t nodes, char ret[MEMBERS_NAMES_LEN]);

#endif
