/* cdr_calls: collects call detail records in any order, joins them into calls, and sums the calls
 * by the hour.
 *
 * The records of one call may lie in the files of several nodes, so all are kept until the end, in
 * 24 bytes each.
 *
 * Unanswered calls do not count, because Unified CM records them all only if a service parameter is
 * set. The busy hour is a clock hour, which users can compare with their own reports, although it
 * may split a peak in two. It is the single busiest one, and no mean of days, because a failure
 * costs most then. */
#ifndef CLUSTER_SITE_CDR_CALLS_H
#define CLUSTER_SITE_CDR_CALLS_H

#include "cluster/site/cdr.h"

#include <stdint.h>

/* Times are in Unix seconds, and begin_s <= answer_s <= end_s if the call was answered. */
struct cdr_calls_record {
    uint32_t manager; /* the CallManager that numbered the call, mixed with its cluster's name */
    uint32_t call;
    uint32_t begin_s;
    uint32_t answer_s; /* 0 if nobody answered */
    uint32_t end_s;
    unsigned mark : 30;     /* a hash that tells apart two records with the same times */
    unsigned to_agent : 1;  /* an agent answered */
    unsigned recording : 1; /* it is a stream to a recorder */
};

struct cdr_calls;

struct cdr_calls *cdr_calls_new(void);
void cdr_calls_free(struct cdr_calls *calls);

void cdr_calls_add(struct cdr_calls *calls, const struct cdr_calls_record *record);

/* Fill in all of the result but `files`, `other_files` and `skipped`. */
void cdr_calls_sum(const struct cdr_calls *calls, struct cdr_result *ret);

#endif
