/* recorded_run: opens a recorded run read-only. It needs only the run file, and reads of it
 * only what is asked for. */
#ifndef CLUSTER_LAB_QUERY_RECORDED_RUN_H
#define CLUSTER_LAB_QUERY_RECORDED_RUN_H

#include "cluster/judge/judgement/run_figures.h"
#include "cluster/judge/pieces/run_outline.h"
#include "cluster/judge/status/replay.h"
#include "cluster/lab/host/workdir/workdir.h"

struct recorded_run {
    char path[WORKDIR_PATH_MAX]; /* of the run file */
    char name[WORKDIR_PATH_MAX]; /* of its folder */
    struct topology topology;
    struct runfile *file;
    struct run_outline *sketch;
    const struct load *outline;        /* of the sketch: the outages and the wall clock */
    struct replay *replay;             /* at the start of the run, until it is moved */
    int64_t begin_us, end_us, last_us; /* end: see outages_run_end_us; last: end of the recording */
    const struct history_outage *fault; /* the first one; NULL: none */
};

/* Resolve a run's name, `latest` (also NULL), a folder or a run file to a path without symbolic
 * links. If there is no such run: OUTCOME_USAGE, and the nearest name is printed. */
MUST_CHECK int recorded_run_find(const char *word_or_null, char *ret_path, size_t size);
/* The same, but always the folder. */
MUST_CHECK int recorded_run_folder(const char *word_or_null, char *ret_folder, size_t size);

/* Open a run. Errors are printed:
 *   OUTCOME_USAGE   there is no such run
 *   OUTCOME_DATA    it is not a run file, or is damaged or empty
 *   OUTCOME_IO      it cannot be read
 *   OUTCOME_CONFIG  its topology is wrong */
MUST_CHECK int recorded_run_open(const char *run, struct recorded_run **ret_past);
void recorded_run_close(struct recorded_run **past);
/* Parse a moment of the run; NULL: the end. OUTCOME_USAGE if it is invalid or outside the run. */
MUST_CHECK int recorded_run_moment(const struct recorded_run *past, const char *at_or_null,
                                   int64_t *ret_at_us);

/* The folder of the newest run that `down`, `check` or `report` saved of this cluster. Prints any
 * error (OUTCOME_USAGE). */
MUST_CHECK int recorded_run_newest_of(const char *cluster, char *ret_folder, size_t size);

/* The following functions print their errors: OUTCOME_DATA, OUTCOME_IO. */

/* The exit code for the result of reading the run file. */
MUST_CHECK int recorded_run_outcome(const struct recorded_run *past, enum err err);
/* Give `take` the chosen events of from_us..until_us. */
MUST_CHECK int recorded_run_events(const struct recorded_run *past,
                                   const struct event_choice *choice, int64_t from_us,
                                   int64_t until_us, run_outline_take *take, void *context);
/* The chosen events and all legs (load_chosen). */
MUST_CHECK int recorded_run_choose(const struct recorded_run *past,
                                   const struct event_choice *choice, struct load *ret_load);
/* Replay the run until one moment, with only a batch of its events in memory. Call it once. */
MUST_CHECK int recorded_run_replay(struct recorded_run *past, int64_t at_us,
                                   struct cluster_status *ret_status);
/* The ledger at a moment (judged_ledger). */
MUST_CHECK int recorded_run_ledger(const struct recorded_run *past, int64_t at_us,
                                   json_t **ret_ledger);

#endif
