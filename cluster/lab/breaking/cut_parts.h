/* cut_parts: the processes in each part of a partition: "a,b / c,d". */
#ifndef CLUSTER_LAB_BREAKING_CUT_PARTS_H
#define CLUSTER_LAB_BREAKING_CUT_PARTS_H

#include "cluster/lab/fault/cut.h"
#include "cluster/lab/operator/status_poll.h"

/* Every process that is not in the other part. */
#define CUT_PARTS_REST "rest"
/* Every node that is not in the other part. */
#define CUT_PARTS_NODES "other:nodes"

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
