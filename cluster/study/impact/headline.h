/* headline: up to three sentences at the top of the page. The first rests only on facts. */
#ifndef CLUSTER_STUDY_IMPACT_HEADLINE_H
#define CLUSTER_STUDY_IMPACT_HEADLINE_H

#include "cluster/study/impact/impact.h"

/* The paragraph, and the notes on what the study leaves out, as HTML; the caller frees it. */
char *headline_of(const struct impact_site *site);
/* The servers whose loss is known to leave something down until the repair. */
uint64_t headline_critical(const struct study *s);

#endif
