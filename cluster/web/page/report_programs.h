/* report_programs: the part of a report that shows what the programs of --with wrote, beside the
 * faults. */
#ifndef CLUSTER_WEB_PAGE_REPORT_PROGRAMS_H
#define CLUSTER_WEB_PAGE_REPORT_PROGRAMS_H

#include "cluster/judge/judgement/judged.h"

#include <stdio.h>

/* Write a section for each program; nothing if the run had none. */
void report_programs_write(FILE *f, const struct judged *judged);

#endif
