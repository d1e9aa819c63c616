/* description: the effects of one loss in plain sentences, topic by topic. */
#ifndef CLUSTER_STUDY_IMPACT_DESCRIPTION_H
#define CLUSTER_STUDY_IMPACT_DESCRIPTION_H

#include "cluster/study/impact/assumptions.h"

#define DESCRIPTION_FURTHER "A further loss" /* the topic that only the loss of a server has */

/* Receives one topic. `timers` has a bit for each assumptions_timer that its times depend on. */
typedef void description_line(void *context, const char *topic, const char *text, uint32_t timers);
/* Calls `each` for every topic that has text. */
void description_write(const struct study *s, const struct study_row *row, description_line *each,
                       void *context);

#endif
