/* report_requests: the report's section on the writes and reads of forwards and settings. */
#ifndef CLUSTER_WEB_PAGE_REPORT_REQUESTS_H
#define CLUSTER_WEB_PAGE_REPORT_REQUESTS_H

#include "cluster/judge/judgement/judged.h"

#include <stdio.h>

/* Writes nothing for a run without any. */
void report_requests_write(FILE *f, const struct judged *j);

#endif
