/* run_outline: what must be known of a whole run before any piece of it can be loaded: its clocks,
 * its faults, and the times of its legs and call records. That takes a few bytes for each event. */
#ifndef CLUSTER_JUDGE_PIECES_RUN_OUTLINE_H
#define CLUSTER_JUDGE_PIECES_RUN_OUTLINE_H

#include "cluster/judge/pieces/load.h"
#include "cluster/judge/reader/run_events.h"
#include "cluster/judge/reader/run_tables.h"

/* When a leg was up, by the call log or by its record. */
struct run_outline_span {
    int64_t id; /* in its table */
    int64_t begin_us, end_us;
};

struct run_outline_row {
    struct run_outline_span span; /* it ends at the row's time */
    int64_t call_key, recovery_key;
};

struct run_outline {
    sqlite3 *db;
    int64_t from_us, until_us; /* the limits of the run; INT64_MAX: it ends with its events */
    struct run_survey survey;
    struct run_events *events; /* those that no piece has loaded yet, with the inferred faults */
    struct history blank;      /* what the histories of all pieces have in common */
    /* The whole run without legs and rows, and with only the events that give its span, its
     * outages, its standstills, and who led or was active. */
    struct load outline;
    struct run_outline_span *legs;
    struct run_outline_row *rows;
    size_t legs_n, rows_n;
    struct sorted_keys marks;       /* private: the time of every so many events */
    struct run_outline_call *calls; /* private: the calls of all legs, sorted; NULL: not read yet */
    size_t calls_n, calls_room;
};

/* The run file and the topology are borrowed. Until run_outline_free, what another process adds to
 * the file is not seen. Errors: ERR_IO, ERR_CORRUPT, ERR_VERSION. */
MUST_CHECK enum err run_outline_new(struct runfile *runfile, const struct topology *topology,
                                    struct run_outline **ret);
/* A sketch is an outline for looking at a run instead of judging it. It reads only the events that
 * give the run's span, clocks, outages and claims, and the first and last of each life. It lacks
 * legs, rows and marks, so it cannot plan or load a piece. */
MUST_CHECK enum err run_outline_sketch(struct runfile *runfile, const struct topology *topology,
                                       struct run_outline **ret);
/* NULL is fine. */
void run_outline_free(struct run_outline **s);
/* Give a piece the clocks and the trim of the run, so that it can outlive the outline. */
void run_outline_hand_over(struct run_outline *s, struct load *piece);

/* Whether a load of the whole run has this event, unless it is later than `until_us`. */
bool run_outline_has(const struct run_outline *s, const struct event *e);
/* Give `take` the chosen events of from_us..until_us, as a load of the whole run has them.
 * Errors   ERR_IO, ERR_CORRUPT */
typedef void run_outline_take(void *context, const struct event *e);
MUST_CHECK enum err run_outline_each(struct run_outline *s, const struct event_choice *choice,
                                     int64_t from_us, int64_t until_us, run_outline_take *take,
                                     void *context);

/* Read which legs belong to which call, unless that was done. Errors as run_outline_each. */
MUST_CHECK enum err run_outline_read_calls(struct run_outline *s);
/* After that: add the ids of the legs that are in a call, or have left it. */
void run_outline_legs_of(const struct run_outline *s, struct call_id call, struct sorted_keys *ids);

/* A little more than the number of events in from_us..until_us. */
size_t run_outline_events_most(const struct run_outline *s, int64_t from_us, int64_t until_us);
/* The moment about `events` events after `at_us`, or before it if that is negative; at most the
 * end, and at least the start of the run. */
int64_t run_outline_step(const struct run_outline *s, int64_t at_us, int64_t events);

#endif
