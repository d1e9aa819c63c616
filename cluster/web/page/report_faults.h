/* report_faults: the parts of a report that are about many faults. */
#ifndef CLUSTER_WEB_PAGE_REPORT_FAULTS_H
#define CLUSTER_WEB_PAGE_REPORT_FAULTS_H

#include "cluster/judge/judgement/judged.h"

#include <stdio.h>

/* Chart the whole run, its parts if it has many faults, and the worst fault close up. */
void report_faults_timeline(FILE *f, const struct judged *judged);
/* Write a table of all faults and their effects. */
void report_faults_table(FILE *f, const struct judged *judged);

#endif
