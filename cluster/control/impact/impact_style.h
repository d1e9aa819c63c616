/* impact_style: the look of the impact page, on top of that of a run's report. */
#ifndef CLUSTER_CONTROL_IMPACT_IMPACT_STYLE_H
#define CLUSTER_CONTROL_IMPACT_IMPACT_STYLE_H

#include <stdio.h>

void impact_style_write(FILE *f);

#endif
