/* target: the process that `kill` and `start` act on, given by name or by current role. */
#ifndef CLUSTER_LAB_BREAKING_TARGET_H
#define CLUSTER_LAB_BREAKING_TARGET_H

#include "cluster/lab/operator/status_poll.h"
#include "node/base/nearest.h"

/* X(NAME, word, meaning) */
#define TARGET_ROLE_MAP(X)                                                                        \
    X(LEADER, "leader", "the node that leads the registry")                                       \
    X(FOLLOWER, "follower", "a node that follows the leader")                                     \
    X(PUBLISHER, "publisher", "the node that writes configuration")                               \
    X(ACTIVE, "pg:active", "the active PG side")                                                  \
    X(STANDBY, "pg:standby", "the PG side that stands by")                                        \
    X(CTIMANAGER, "pg:ctimanager", "the node whose CTI Manager serves the active PG side")        \
    X(CALLMANAGER, "phones:callmanager", "the node that serves the most phones")                  \
    X(APART, "phones:apart", "the node with the most phones whose CTI Manager serves no PG side") \
    X(CONTROLLER_A, "controller:A", "side A of the central controller")                           \
    X(CONTROLLER_B, "controller:B", "side B of the central controller")                           \
    X(SUBSCRIBER, "any:subscriber", "any subscriber, chosen afresh each time")

/* A prefix for any of these roles, or for a name: the node to which most of that node's phones
 * would move. */
#define TARGET_BACKUP "backup:"

#define TARGET_ENUM(name, ...) TARGET_ROLE_##name,
enum target_role { TARGET_ROLE_NONE, TARGET_ROLE_MAP(TARGET_ENUM) TARGET_ROLES };
#undef TARGET_ENUM

/* A role or a process. All zero: a word that is neither. */
struct target {
    enum target_role role;
    struct proc_id proc;
    bool backup; /* it means the backup of that one */
};

/* The full host name that `word` is the first part of, if just one process has such a name; else
 * `word` itself. The functions below take a name in either form. */
const char *target_in_full(const char *word, const struct topology *t);
/* Whether the word is a role, and not a name. */
bool target_is_role(const char *word);
/* What a word means on this topology. That needs no running cluster. */
struct target target_read(const char *word, const struct topology *t);
/* The process that a known target is now. OUTCOME_UNREACHABLE, printed, if there is none. */
MUST_CHECK int target_resolve(struct target target, const struct topology *t,
                              const struct cluster_status *s, struct proc_id *ret);
/* A process by name or role.
 * OUTCOME_USAGE with the nearest name; OUTCOME_UNREACHABLE if no process has that role now. */
MUST_CHECK int target_find(const char *word, const struct topology *t,
                           const struct cluster_status *s, struct proc_id *ret);
/* A process by its name alone; otherwise prints an error with the nearest name. */
MUST_CHECK int target_process(const char *word, const struct topology *t, struct proc_id *ret);
/* The process or role that a word is (distance 0), or is nearest to. */
struct nearest target_nearest(const char *word, const struct topology *t);
/* Whether a word is a process or a role at all; otherwise prints an error with the nearest name. */
MUST_CHECK int target_known(const char *word, const struct topology *t);

#endif
