/* row_times: dates the call records of a run, which have a PG's wall-clock time, on the clock of
 * its events. */
#ifndef CLUSTER_JUDGE_PIECES_ROW_TIMES_H
#define CLUSTER_JUDGE_PIECES_ROW_TIMES_H

#include "cluster/judge/pieces/run_outline.h"

struct row_times;

/* The outline is borrowed. It must have its clocks before a row is dated. */
struct row_times *row_times_new(const struct run_outline *whole);
void row_times_free(struct row_times **times);
/* Take every event of the run file, and then sort once. */
void row_times_take(struct row_times *times, const struct event *e);
void row_times_sort(struct row_times *times);

/* The time of a row on the run's clock. A row that belongs to an earlier boot, or to another piece
 * of a trimmed run, gets LIFE_CLOCKS_BEFORE. */
int64_t row_times_moment(const struct row_times *times, const struct history_row *row);
/* Whether an event says that this row was written, or that it or another of its call was stored. */
bool row_times_is_named(const struct row_times *times, const struct history_row *row);

#endif
