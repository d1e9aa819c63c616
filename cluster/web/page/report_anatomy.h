/* report_anatomy: the stages of the recovery from each fault, timed from that fault. */
#ifndef CLUSTER_WEB_PAGE_REPORT_ANATOMY_H
#define CLUSTER_WEB_PAGE_REPORT_ANATOMY_H

#include "cluster/judge/judgement/judged.h"

#include <stdio.h>

#define REPORT_ANATOMY_MAX 8 /* of more faults, those with the slowest recovery are shown */

/* Nothing if there was no fault. */
void report_anatomy_write(FILE *f, const struct judged *judged);

#endif
