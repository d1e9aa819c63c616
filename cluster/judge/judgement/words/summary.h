/* summary: what a run showed, in sentences for somebody who was not there. */
#ifndef CLUSTER_JUDGE_JUDGEMENT_WORDS_SUMMARY_H
#define CLUSTER_JUDGE_JUDGEMENT_WORDS_SUMMARY_H

#include "cluster/judge/judgement/judged.h"

#define SUMMARY_LEN 2400

const char *summary_of(const struct judged *judged, char ret[SUMMARY_LEN]);
/* The same without the costs, for a page that shows them as tiles. */
const char *summary_brief(const struct judged *judged, char ret[SUMMARY_LEN]);
/* Whether a dialled number was out while callers of the others got through, which the pauses of
 * routing do not show. */
bool summary_names_numbers(const struct effects *all);

/* What can be said of the call records: the first of the first three fields that is set. */
struct summary_records {
    uint64_t wrong;     /* lost, duplicated or unexplained */
    const char *failed; /* the id of a check of the records that failed, or NULL */
    bool sound;
};

struct summary_records summary_records_of(const struct judged *judged);

#define SUMMARY_READS_LEN 128
/* "43 of 400 stale, 2 refused"; "" unless the run's schedule, steps or user have read. */
const char *summary_reads(const struct client_figures *c, char ret[SUMMARY_READS_LEN]);

#endif
