/* report_replication: the charts of commit latency and of each follower's lag. */
#ifndef CLUSTER_WEB_PAGE_REPORT_REPLICATION_H
#define CLUSTER_WEB_PAGE_REPORT_REPLICATION_H

#include "cluster/judge/judgement/judged.h"

#include <stdio.h>

/* Write the section. Of a run that recorded neither, it says so. */
void report_replication_write(FILE *f, const struct judged *judged, const char *title);

#endif
