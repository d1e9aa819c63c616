/* comparison: a page that compares two runs, aligned on their first fault. */
#ifndef CLUSTER_WEB_PAGE_COMPARISON_H
#define CLUSTER_WEB_PAGE_COMPARISON_H

#include "cluster/judge/judgement/judged.h"

#include <stdio.h>

/* Both runs must have a fault. */
void comparison_write(FILE *f, const struct judged *const runs[2], const char *const names[2]);

#endif
