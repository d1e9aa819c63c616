/* report_ending: the banner with the verdict and the ending
 * (cluster/judge/judgement/words/ending.h). */
#ifndef CLUSTER_WEB_PAGE_REPORT_ENDING_H
#define CLUSTER_WEB_PAGE_REPORT_ENDING_H

#include "cluster/judge/judgement/judged.h"

#include <stdio.h>

/* Returns whether it has left the cost of the faults to the tiles. */
bool report_ending_write(FILE *f, const struct judged *j);

#endif
