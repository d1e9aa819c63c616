/* event_text: formats an event as one human-readable line. */
#ifndef CLUSTER_CONTROL_QUERY_EVENT_TEXT_H
#define CLUSTER_CONTROL_QUERY_EVENT_TEXT_H

#include "node/base/event.h"
#include "node/base/topology.h"

#include <stddef.h>

/* "fault              peer=sub1 crash": without the time and the process. */
const char *event_text_line(const struct topology *t, const struct event *e, char *ret,
                            size_t size);
/* Print the event with its time and process, wrapped at spaces if it does not fit (wrap_room). */
void event_text_put(const struct topology *t, const struct event *e, int room);

#endif
