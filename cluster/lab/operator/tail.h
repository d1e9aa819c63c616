/* tail: the event files of all processes of a cluster, read as they grow. If a file is replaced,
 * the tail goes on in the new one. */
#ifndef CLUSTER_LAB_OPERATOR_TAIL_H
#define CLUSTER_LAB_OPERATOR_TAIL_H

#include "cluster/judge/reader/event_choice.h"
#include "cluster/lab/host/workdir/workdir.h"
#include "node/base/event.h"

struct tail;

/* `from_us`: only events of this monotonic moment and later are handed out; 0: all. */
struct tail *tail_new(const struct cluster *c, int64_t from_us);
/* Hand out only these events from now on. The choice is borrowed. */
void tail_choose(struct tail *t, const struct event_choice *choice);
void tail_free(struct tail **t);
/* Read the new events of all files, and pass them to `each`, sorted by time within this call.
 * `line` is the event's text in its file. */
typedef void tail_event(void *context, const struct event *e, const char *line);
void tail_read(struct tail *t, tail_event *each, void *context);

#endif
