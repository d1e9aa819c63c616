/* progress: the display while a study is computed. A terminal shows the table so far and a bar,
 * drawn again in place; a log gets a line for each round. */
#ifndef CLUSTER_STUDY_IMPACT_PROGRESS_H
#define CLUSTER_STUDY_IMPACT_PROGRESS_H

#include "cluster/study/impact/study.h"

struct progress_view {
    const struct study *study; /* NULL: no table */
    bool quiet;
    int64_t began_us;
    uint32_t lines; /* of the table that is on the screen */
};

/* The progress callback for study_work. */
void progress_show(void *progress, const char *what, uint32_t done, uint32_t of);
/* The `played` of a study_work: prints a line for the loss on stderr, unless a table is drawn. */
void progress_played(void *progress, const struct study_row *row);

#endif
