/* audit_rule: when a rule of the audit must hold, and how long it may be broken.
 *
 * A rule is a format for printf that says what is wrong if it is broken. After a colon it names the
 * values that were compared: "a lease is too long: %u ms against %u". They are computed only if
 * the rule is broken. A rule without values is told with the source text of its condition.
 *
 * The words before the colon identify the rule. Around Raft, the values are a sentence that names
 * the server: "S2 holds one of 900 ms". tests/lint/source.py requires that. */
#ifndef CLUSTER_SIM_AUDIT_AUDIT_RULE_H
#define CLUSTER_SIM_AUDIT_AUDIT_RULE_H

#include "cluster/judge/check/history/verdict.h"
#include "cluster/sim/audit/audit_scope.h"

#include <inttypes.h>

#define AUDIT_RULE_SLOTS 1024 /* open cases of each kind; one whose slot is taken is not judged */
#define AUDIT_RULE_SOON  2    /* looks */
#define AUDIT_RULE_LATE  12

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
    bool of_raft; /* the rule is about replication, and not about the roles above it */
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
    bool has_open; /* a slot of these may be taken */

    /* The first broken rule. */
    char broken[CHECK_OBSERVED_LEN]; /* "": none */
    struct check_example example;    /* its finding is the rule without the values */
    bool of_raft;
};

/* The name of the process that the case is about. */
const char *audit_rule_name(struct audit_case c);

/* Begin a look, and judge the debts. */
void audit_rule_look(struct audit_rules *r, enum audit_calm calm);
/* Something failed or came back: forgive all that is open. */
void audit_rule_disturb(struct audit_rules *r);

/* `ok` must hold with any site, timers, load and faults. The other kinds of rule below are judged
 * only under AUDIT_ALL. */
#define audit_rule_safety(c, ok, ...) \
    AUDIT_RULE_IF(audit_rule_fails(c, AUDIT_SAFETY, AUDIT_ROUGH, ok), c, #ok, __VA_ARGS__)

/* `ok` must hold, whatever the faults. */
#define audit_rule_always(c, ok, ...) \
    AUDIT_RULE_IF(audit_rule_fails(c, AUDIT_RAFT, AUDIT_ROUGH, ok), c, #ok, __VA_ARGS__)

/* `ok` must hold from that level of calm on. */
#define audit_rule_when(c, from, ok, ...) \
    AUDIT_RULE_IF(audit_rule_fails(c, AUDIT_ALL, from, ok), c, #ok, __VA_ARGS__)

/* The same, for use in a look, but messages may be on their way: it may be false for two looks. */
#define audit_rule_soon(c, from, ok, ...)                                                        \
    AUDIT_RULE_IF(audit_rule_lasts(c, from, ok, AUDIT_RULE_OF(__VA_ARGS__, 0), AUDIT_RULE_SOON), \
                  c, #ok, __VA_ARGS__)

/* The same, but a timer or a retry may be needed: it may be false for two seconds or more. */
#define audit_rule_eventually(c, from, ok, ...)                                                  \
    AUDIT_RULE_IF(audit_rule_lasts(c, from, ok, AUDIT_RULE_OF(__VA_ARGS__, 0), AUDIT_RULE_LATE), \
                  c, #ok, __VA_ARGS__)

/* In a whole cluster, a debt must be paid within that longer time. Both calls need the same
 * pointer as `rule`. */
void audit_rule_owe(struct audit_case c, const char *rule);
void audit_rule_pay(struct audit_case c, const char *rule);

/* -- For the macros above. -- */

#define AUDIT_RULE_OF(rule, ...) rule
#define AUDIT_RULE_IF(broken, ...)         \
    do {                                   \
        if (broken) {                      \
            audit_rule_break(__VA_ARGS__); \
        }                                  \
    } while (0)

/* Inline, because a seed applies millions of rules. */
static inline bool audit_rule_fails(struct audit_case c, enum audit_scope scope,
                                    enum audit_calm from, bool ok)
{
    if (c.rules->scope < scope || c.rules->calm < from) {
        return false;
    }

    c.rules->judged++;
    return !ok;
}

/* Whether the rule has been broken for that many looks. */
bool audit_rule_lasts(struct audit_case c, enum audit_calm from, bool ok, const char *rule,
                      uint64_t looks);
/* Keep the rule if it is the first that is broken. */
__attribute__((format(printf, 3, 4))) void audit_rule_break(struct audit_case c,
                                                            const char *condition, const char *rule,
                                                            ...);

#endif
