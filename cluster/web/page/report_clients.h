/* report_clients: the part of a report that shows what each CTI client went through. */
#ifndef CLUSTER_WEB_PAGE_REPORT_CLIENTS_H
#define CLUSTER_WEB_PAGE_REPORT_CLIENTS_H

#include "cluster/judge/judgement/judged.h"

#include <stdio.h>

/* Nothing if no client came. */
void report_clients_write(FILE *f, const struct judged *judged);

#endif
