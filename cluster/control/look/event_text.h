/* event_text: an event as a line for people. */
#ifndef CLUSTER_CONTROL_LOOK_EVENT_TEXT_H
#define CLUSTER_CONTROL_LOOK_EVENT_TEXT_H

#include "node/base/event.h"
#include "node/base/topology.h"

#include <stddef.h>

/* "fault              peer=sub1 crash": without the time and the process. */
const char *event_text_line(const struct topology *t, const struct event *e, char *ret,
                            size_t size);
/* Print it with its time and its process; where there is no room for it (wrap_room), broken at
 * blanks. */
void event_text_put(const struct topology *t, const struct event *e, int room);

#endif
