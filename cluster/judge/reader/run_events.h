/* run_events: the events of a run file, one at a time, on one clock and in the order of time. */
#ifndef CLUSTER_JUDGE_READER_RUN_EVENTS_H
#define CLUSTER_JUDGE_READER_RUN_EVENTS_H

#include "cluster/judge/reader/event_choice.h"
#include "cluster/judge/reader/run_survey.h"

#include <sqlite3.h>

struct run_events;

/* Put events in the order in which the judges read them. */
void run_events_sort(struct event *events, size_t n);

/* All arguments are borrowed. There are no events until some are chosen. */
struct run_events *run_events_new(sqlite3 *db, const struct topology *topology,
                                  const struct run_survey *survey);
/* NULL is fine. */
void run_events_free(struct run_events **events);

/* Begin again, and let the file skip what is not chosen or not in from_us..until_us. A few other
 * events may still come.
 * Errors   ERR_IO, ERR_CORRUPT */
MUST_CHECK enum err run_events_choose(struct run_events *events, const struct event_choice *choice,
                                      int64_t from_us, int64_t until_us);
/* The same for some kinds of events, which end with EVENT_NONE, and the edges of the survey. */
MUST_CHECK enum err run_events_choose_edges(struct run_events *events,
                                            const enum event_kind *kinds);
/* End the query. Two readers of one run file must not have one at the same time. */
void run_events_stop(struct run_events *events);

/* The next event, valid until it is taken; NULL at the end, or after an error. Events of earlier
 * boots have the time LIFE_CLOCKS_BEFORE, and may come anywhere. */
const struct event *run_events_peek(struct run_events *events);
void run_events_take(struct run_events *events);
/* The error that ended the events early, or ERR_OK. */
MUST_CHECK enum err run_events_error(const struct run_events *events);

/* Have copies of `more` among the events from the next choice on. They replace the file's events
 * for which `replaces` is true, if that is given. */
void run_events_add(struct run_events *events, const struct event *more, size_t more_n,
                    bool (*replaces_or_null)(const struct event *e));

#endif
