/* report_tiles: what the faults of a run cost phones, agents, callers and call records. */
#ifndef CLUSTER_WEB_PAGE_REPORT_TILES_H
#define CLUSTER_WEB_PAGE_REPORT_TILES_H

#include "cluster/judge/judgement/judged.h"

#include <stdio.h>

/* Write a tile for each of the four that the site has, with the figures of the summary. */
void report_tiles_write(FILE *f, const struct judged *judged);
/* Whether a phone, an agent, a call or a record suffered. Stalls of the machine do not count. */
bool report_tiles_have_harm(const struct judged *judged);

#endif
