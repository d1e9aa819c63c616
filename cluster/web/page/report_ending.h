/* report_ending: the banner with the verdict and the ending (cluster/recording/ending.h). */
#ifndef CLUSTER_PAGE_REPORT_ENDING_H
#define CLUSTER_PAGE_REPORT_ENDING_H

#include "cluster/recording/judged.h"

#include <stdio.h>

void report_ending_write(FILE *f, const struct judged *j);

#endif
