/* report_faults: the parts of a report that are about many faults. */
#ifndef CLUSTER_RECORDING_REPORT_FAULTS_H
#define CLUSTER_RECORDING_REPORT_FAULTS_H

#include "cluster/recording/judged.h"

#include <stdio.h>

/* The whole run, its stretches if it is long, and the worst moment close up. */
void report_faults_course(FILE *f, const struct judged *judged);
/* Every fault with what it did. */
void report_faults_table(FILE *f, const struct judged *judged);

#endif
