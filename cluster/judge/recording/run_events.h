/* run_events: the events of a run file, one at a time, on one clock and in the order of time. */
#ifndef CLUSTER_JUDGE_RECORDING_RUN_EVENTS_H
#define CLUSTER_JUDGE_RECORDING_RUN_EVENTS_H

#include "cluster/judge/recording/life_clocks.h"

#include <sqlite3.h>

struct run_events;

/* Find the lives of all processes, and count the places since `from_us` at which the numbers of
 * their events have a gap. Free the lives with life_clocks_free, also after an error.
 * Errors   ERR_IO, ERR_CORRUPT */
MUST_CHECK enum err run_events_lives(sqlite3 *db, const struct topology *topology,
                                     struct life_clocks_clock clock, int64_t from_us,
                                     struct life_clocks *ret_lives, uint32_t *ret_gaps);

/* Put events in the order in which the judges read them. */
void run_events_sort(struct event *events, size_t n);

/* All arguments are borrowed. Errors as above. */
MUST_CHECK enum err run_events_new(sqlite3 *db, const struct topology *topology,
                                   const struct life_clocks *lives, struct run_events **ret);
/* NULL is fine. */
void run_events_free(struct run_events **events);

/* The next event, valid until it is taken; NULL at the end, or after an error. Events of earlier
 * boots have the time LIFE_CLOCKS_BEFORE, and may come anywhere. */
const struct event *run_events_peek(struct run_events *events);
void run_events_take(struct run_events *events);
/* The error that ended the events early, or ERR_OK. */
MUST_CHECK enum err run_events_error(const struct run_events *events);

/* Begin again, with copies of `more` among the events from now on. They replace the file's events
 * for which `replaces` is true, if that is given. */
void run_events_rewind(struct run_events *events, const struct event *more, size_t more_n,
                       bool (*replaces_or_null)(const struct event *e));

#endif
