/* audit_rule: when a rule of the audit must hold, and how long it may be broken.
 *
 * A rule is a string constant that says what is wrong if it is broken. */
#ifndef CLUSTER_SIM_AUDIT_AUDIT_RULE_H
#define CLUSTER_SIM_AUDIT_AUDIT_RULE_H

#include "cluster/judge/check/history/verdict.h"
#include "cluster/sim/audit/audit_scope.h"

#define AUDIT_RULE_SLOTS 1024 /* open cases of each kind; one whose slot is taken is not judged */

/* How much the faults allow to demand. Each level includes those before it. */
enum audit_calm {
    AUDIT_ROUGH,
    AUDIT_CLEAR,  /* processes may be down, but there is a leader, and nothing is slow or silent */
    AUDIT_WHOLE,  /* and no fault is active */
    AUDIT_HEALED, /* and every recovery has had its time */
    AUDIT_UNHURT  /* and there never was a fault */
};

/* What a rule is applied to: a process, and a number that tells its device, call or request. */
struct audit_case {
    struct audit_rules *rules;
    struct proc_id proc;
    uint64_t subject;
};

struct audit_open {
    const char *rule; /* NULL: the slot is free */
    struct audit_case about;
    uint64_t first, last; /* the looks at which it was open */
};

/* The owner sets the first three fields, and zeroes the rest. */
struct audit_rules {
    const struct topology *topology;
    const int64_t *now_us;
    enum audit_scope scope;
    enum audit_calm calm;
    uint64_t looks, judged;
    struct audit_open doubts[AUDIT_RULE_SLOTS], debts[AUDIT_RULE_SLOTS];
    char broken[CHECK_OBSERVED_LEN]; /* about the first broken rule; "": none */
};

/* Begin a look, and judge the debts. */
void audit_rule_look(struct audit_rules *r, enum audit_calm calm);
/* Something failed or came back: forgive all that is open. */
void audit_rule_disturb(struct audit_rules *r);

/* Keep the rule if it is the first that is broken. For the functions below, which are inline
 * because a seed applies millions of rules. */
void audit_rule_break(struct audit_case c, const char *rule);

/* `ok` must hold with any site, timers, load and faults. The other kinds of rule below are judged
 * only under AUDIT_ALL. */
static inline void audit_rule_safety(struct audit_case c, bool ok, const char *rule)
{
    c.rules->judged++;
    if (!ok) {
        audit_rule_break(c, rule);
    }
}

/* `ok` must hold, whatever the faults. */
static inline void audit_rule_always(struct audit_case c, bool ok, const char *rule)
{
    if (c.rules->scope == AUDIT_ALL) {
        audit_rule_safety(c, ok, rule);
    }
}

/* `ok` must hold from that level of calm on. */
static inline void audit_rule_when(struct audit_case c, enum audit_calm from, bool ok,
                                   const char *rule)
{
    if (c.rules->calm >= from) {
        audit_rule_always(c, ok, rule);
    }
}

/* The same, for use in a look, but messages may be on their way: it may be false for two looks. */
void audit_rule_soon(struct audit_case c, enum audit_calm from, bool ok, const char *rule);
/* The same, but a timer or a retry may be needed: it may be false for two seconds or more. */
void audit_rule_eventually(struct audit_case c, enum audit_calm from, bool ok, const char *rule);

/* In a whole cluster, a debt must be paid within that longer time. Both calls need the same
 * pointer as `rule`. */
void audit_rule_owe(struct audit_case c, const char *rule);
void audit_rule_pay(struct audit_case c, const char *rule);

#endif
