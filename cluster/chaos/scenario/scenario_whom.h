/* scenario_whom: whom a step or a fault is about, as a value: a process, a role, or two sides. The
 * words of the file are read once. A role is looked up each time that the step is played. */
#ifndef CLUSTER_CHAOS_SCENARIO_SCENARIO_WHOM_H
#define CLUSTER_CHAOS_SCENARIO_SCENARIO_WHOM_H

#include "cluster/lab/breaking/cut_parts.h"

#define SCENARIO_WHOM_LEN 200

struct scenario_whom {
    enum scenario_whom_kind {
        SCENARIO_WHOM_NOBODY,
        SCENARIO_WHOM_TARGET,
        SCENARIO_WHOM_SIDES
    } kind;
    bool is_unknown; /* the topology lacks one of the names */
    struct target target;
    struct cut_parts sides;
    char words[SCENARIO_WHOM_LEN]; /* only for messages */
};

/* At most one of the two texts may have words. */
struct scenario_whom scenario_whom_read(const char *target, const char *sides,
                                        const struct topology *t);
struct scenario_whom scenario_whom_process(struct proc_id proc, const struct topology *t);

/* Whether both name the same, however they are spelt. */
bool scenario_whom_eq(const struct scenario_whom *a, const struct scenario_whom *b);
/* Whether only a survey of the cluster can tell who it is. */
bool scenario_whom_has_role(const struct scenario_whom *whom);
/* Whether it has the role `leader` or `follower`, which nobody has before an election. */
bool scenario_whom_has_raft_role(const struct scenario_whom *whom);

/* Look up a target, or sides. These print any error, as target_find and cut_parts_find do. */
MUST_CHECK int scenario_whom_find(const struct scenario_whom *whom, const struct topology *t,
                                  const struct cluster_status *s, struct proc_id *ret);
MUST_CHECK int scenario_whom_find_sides(const struct scenario_whom *whom, const struct topology *t,
                                        const struct cluster_status *s, struct cut *ret);

#endif
