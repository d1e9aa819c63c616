/* event_text: formats an event as one human-readable line, or by name for JSON and CSV. */
#ifndef CLUSTER_LAB_QUERY_EVENT_TEXT_H
#define CLUSTER_LAB_QUERY_EVENT_TEXT_H

#include "node/base/event.h"
#include "node/base/topology.h"

#include <jansson.h>
#include <stddef.h>

/* "fault              peer=sub1 crash": without the time and the process. */
const char *event_text_line(const struct topology *t, const struct event *e, char *ret,
                            size_t size);
/* Print the event with its time and process, wrapped at spaces if it does not fit (wrap_room). */
void event_text_put(const struct topology *t, const struct event *e, int room);

/* A new object with the keys of the event's stored `line`, and its values under their names. One
 * that was not recorded is null, also if only the line says so. */
json_t *event_text_json(const struct topology *t, const struct event *e, const char *line);
/* Write that object compactly, in a fraction of the time that making it would take. */
void event_text_put_json(FILE *out, const struct topology *t, const struct event *e,
                         const char *line);
/* A new list of the keys that such an object can have; for EVENT_NONE, those of all kinds. */
json_t *event_text_keys(enum event_kind kind);

#endif
