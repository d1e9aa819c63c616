/* account: one loss in plain sentences, topic by topic. */
#ifndef CLUSTER_CONTROL_IMPACT_ACCOUNT_H
#define CLUSTER_CONTROL_IMPACT_ACCOUNT_H

#include "cluster/control/impact/assumptions.h"

#define ACCOUNT_FURTHER "A further loss" /* the topic that only the loss of a server has */

/* `timers`: a bit for each assumptions_timer that its times come from. */
typedef void account_line(void *context, const char *topic, const char *text, uint32_t timers);
/* A topic with nothing to say is left out. An island has only its caveat. */
void account_tell(const struct study *s, const struct study_row *row, account_line *each,
                  void *context);
/* Like account_tell, but an island's caveat is followed by what the model does. */
void account_tell_model(const struct study *s, const struct study_row *row, account_line *each,
                        void *context);

#endif
