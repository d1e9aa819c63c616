/* event_choice: the events that a reader wants, so that a file can skip the others. */
#ifndef CLUSTER_JUDGE_READER_EVENT_CHOICE_H
#define CLUSTER_JUDGE_READER_EVENT_CHOICE_H

#include "node/base/event.h"
#include "node/base/topology.h"

#include <stddef.h>

/* An event is chosen if it meets the first three conditions, or belongs to one of the calls.
 * All zero: every event. The lists are borrowed. */
struct event_choice {
    const enum event_kind *kinds; /* ends with EVENT_NONE; NULL: any */
    struct proc_id proc;          /* none: any */
    struct device_id device;      /* none: any */
    const struct call_id *calls;
    size_t calls_n;
};

bool event_choice_has(const struct event_choice *choice, const struct event *e);
/* Whether the line of an event file names what is chosen. If not, its event is not chosen. */
bool event_choice_may_have(const struct event_choice *choice, const struct topology *topology,
                           const char *line);
bool event_choice_is_all(const struct event_choice *choice);

#endif
