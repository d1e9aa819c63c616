/* life_clocks: converts the events of a run to one clock. A life is one incarnation of a process.
 *
 * The monotonic clock restarts with each boot of a machine, so each boot's clock has a number. A
 * process logs that number when it starts, and an operator with each event. The run's own clock is
 * the one that timed its start and end; events of an earlier boot predate the run. Recordings
 * without clock numbers are aligned by their wall clocks. */
#ifndef CLUSTER_JUDGE_READER_LIFE_CLOCKS_H
#define CLUSTER_JUDGE_READER_LIFE_CLOCKS_H

#include "cluster/judge/check/history/history.h"

#define LIFE_CLOCKS_BEFORE \
    (INT64_MIN / 4) /* the time given to events that predate the run's clock */

/* The clock that timed the start and the end of a run. */
struct life_clocks_clock {
    int64_t number;    /* 0: not recorded */
    int64_t offset_us; /* wall clock minus monotonic clock; 0: not recorded */
};

struct life {
    struct proc_id proc;
    struct incarnation incarnation;
    int64_t clock;     /* 0: not reported */
    int64_t offset_us; /* the wall clock minus the monotonic one, at its first event */
    int64_t shift_us;  /* add to its times to get the run's clock */
    bool before;       /* this life ran in an earlier boot than the run */
};

struct life_clocks {
    struct life_clocks_clock clock;
    size_t n;
    struct life *at; /* by process and incarnation */
};

/* Bring events that are sorted by process, incarnation and number to one clock.
 * Free with life_clocks_free. */
void life_clocks_find(struct life_clocks *lives, const struct topology *topology,
                      struct life_clocks_clock clock, struct event *events, size_t n);
void life_clocks_free(struct life_clocks *lives);
/* NULL if that life logged no event. */
const struct life *life_clocks_of(const struct life_clocks *lives, struct proc_id proc,
                                  struct incarnation incarnation);
/* Convert a time in a life to the run's clock. For an unknown life (NULL), the given offset between
 * its clocks is used. */
int64_t life_clocks_moment(const struct life_clocks *lives, const struct life *life,
                           int64_t offset_us, int64_t at_us);

#endif
