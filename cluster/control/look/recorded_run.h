/* recorded_run: a recorded run, opened to be looked at. The run file is all that it needs, and
 * nothing is changed in it. */
#ifndef CLUSTER_CONTROL_LOOK_RECORDED_RUN_H
#define CLUSTER_CONTROL_LOOK_RECORDED_RUN_H

#include "cluster/control/place/workdir.h"
#include "cluster/recording/load.h"
#include "cluster/recording/replay.h"
#include "cluster/recording/run_figures.h"

struct recorded_run {
    char path[WORKDIR_PATH_MAX]; /* of the run file */
    char name[WORKDIR_PATH_MAX]; /* of its folder */
    struct topology topology;
    struct runfile *file;
    struct load load;
    struct replay *replay;
    int64_t begin_us, end_us, last_us;  /* last: of the recording; end: as run_figures_end has it */
    const struct history_outage *fault; /* the first one; NULL: none */
};

/* Resolve `word`: a run's name, `latest` (also NULL), its folder, or a run file; a path without
 * links. OUTCOME_USAGE, with the nearest name. */
MUST_CHECK int recorded_run_find(const char *word_or_null, char *ret_path, size_t size);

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
/* Discard everything after a moment. The history then holds only the facts known by then, and there
 * is no replay. */
void recorded_run_cut(struct recorded_run *past, int64_t at_us);

#endif
