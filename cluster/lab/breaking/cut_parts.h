/* cut_parts: the processes in each part of a partition: "a,b / c,d". */
#ifndef CLUSTER_LAB_BREAKING_CUT_PARTS_H
#define CLUSTER_LAB_BREAKING_CUT_PARTS_H

#include "cluster/lab/breaking/target.h"
#include "cluster/lab/fault/cut.h"
#include "cluster/lab/operator/status_poll.h"

/* Every process that is not in the other part. */
#define CUT_PARTS_REST "rest"
/* Every node that is not in the other part. */
#define CUT_PARTS_NODES "other:nodes"

/* One part, as far as it is known without a running cluster. Every field is a set. */
struct cut_parts_side {
    uint64_t procs;
    uint64_t rest;         /* those of these processes that are not in the other part */
    uint64_t backups;      /* the backups of these processes */
    uint32_t roles;        /* 1 << enum target_role */
    uint32_t role_backups; /* the backups of these roles */
};

struct cut_parts {
    struct cut_parts_side from, to;
};

/* Returns false, and prints nothing, unless the text has two parts of known words. */
bool cut_parts_read(const char *text, const struct topology *t, struct cut_parts *ret);
/* The processes that the parts are now. `text` is only for the errors of cut_parts_find. */
MUST_CHECK int cut_parts_resolve(const struct cut_parts *parts, const char *text,
                                 const struct topology *t, const struct cluster_status *s,
                                 uint64_t *ret_from, uint64_t *ret_to);
/* Whether one of the parts has just this word. */
bool cut_parts_has_word(const char *text, const char *word);
/* Read processes and roles as target_find knows them; one of the parts may be CUT_PARTS_REST. Parts
 * are sets, 1 << proc.v. Prints any error: OUTCOME_USAGE, or OUTCOME_UNREACHABLE if one of the
 * roles is not filled at the moment. */
MUST_CHECK int cut_parts_find(const char *text, const struct topology *t,
                              const struct cluster_status *s, uint64_t *ret_from, uint64_t *ret_to);
/* An error in the parts. */
struct cut_parts_wrong {
    char why[256];
    const char *near; /* the process or role closest to the unknown word; NULL: none */
};

/* Whether there are two parts, all their words are known, and no word is in both. Needs no running
 * cluster. */
bool cut_parts_check(const char *text, const struct topology *t, struct cut_parts_wrong *ret);
/* As cut_parts_check, but prints the error and returns OUTCOME_USAGE. */
MUST_CHECK int cut_parts_known(const char *text, const struct topology *t);
/* Refuse a cut of a scenario that would part nothing. Prints the error. */
MUST_CHECK int cut_parts_separate(const struct cut *cut, const char *words,
                                  const struct topology *t);

#endif
