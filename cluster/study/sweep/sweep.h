/* sweep: the plan and the results of `rehome sweep`.
 *
 * A sweep has parts. A part varies up to two settings, and has a row for each combination of their
 * values. A row is played once for each seed, and that is a trial. */
#ifndef CLUSTER_STUDY_SWEEP_SWEEP_H
#define CLUSTER_STUDY_SWEEP_SWEEP_H

#include "cluster/lab/host/backend/backend.h"
#include "cluster/study/sweep/setting.h"
#include "cluster/study/sweep/variant.h"

#define SWEEP_ROWS_MAX   256
#define SWEEP_TRIALS_MAX 100000
#define SWEEP_REAL_MAX   1000
#define SWEEP_WHY_LEN    200
#define SWEEP_LATE_LEN   320
#define SWEEP_RUN_LEN    72
#define SWEEP_FOLDER_LEN 900
#define SWEEP_PAGE       "sweep.html"
#define SWEEP_CSV        "trials.csv"
#define SWEEP_JSON       "sweep.json"
#define SWEEP_SUMMARY    "summary.csv"
#define SWEEP_KEPT       "trials.json"
#define SWEEP_VARIANTS   "variants"

/* Where trials are played. */
enum sweep_side { SWEEP_SIM, SWEEP_REAL, SWEEP_SIDES };

struct sweep_trial {
    _Atomic bool done; /* set last, because an interrupt may end its worker at any moment */
    bool intended;     /* only checks that the experiment breaks on purpose kept it from passing */
    bool unplayed;     /* its fault was never made, or one of its list was skipped */
    bool generator_bound; /* the generator of the load was its limit */
    enum verdict verdict;
    char put_off[SWEEP_LATE_LEN]; /* if a fault came later than written */
    char why[SWEEP_WHY_LEN];      /* unless it passed */
    char run[SWEEP_RUN_LEN];      /* on real processes: the id of the recorded run */
    int64_t figures[MEASURES];
    struct waits_age ages[WAITS_AGES];
};

struct sweep_row {
    struct variant variant;
    struct experiment_list fails;     /* those of its part */
    uint32_t at[EXPERIMENT_AXES_MAX]; /* the index of its value on each axis */
};

struct sweep_part {
    struct experiment_part written; /* borrowed; without what the command line has made untrue */
    struct setting axes[EXPERIMENT_AXES_MAX];
    struct setting shown[EXPERIMENT_AXES_MAX]; /* the same, with labels in place of the values */
    uint32_t axes_n;
    struct sweep_row *rows; /* the first axis changes fastest */
    uint32_t rows_n;
};

/* All borrowed. */
struct sweep_ask {
    const char *word;
    const struct setting *settings;
    uint32_t settings_n;
    const char *figures;           /* with commas; NULL: the experiment's */
    uint64_t first_seed, seeds;    /* no seeds: the experiment's number */
    const struct backend *backend; /* NULL: the simulation alone */
    struct backend_place place;
    uint32_t real_seeds, jobs;
    const char *report;      /* NULL: a new folder below $REHOME_HOME */
    const char *const *from; /* folders whose trials are taken; ends with NULL */
    bool quiet;
};

struct sweep {
    struct sweep_ask ask;
    struct workdir workdir;
    char folder[SWEEP_FOLDER_LEN];

    struct scenario_all files;
    const struct scenario *scenario;
    struct experiment *experiment;
    bool supplied;  /* the experiment comes with rehome */
    json_t *meant;  /* the warnings that it earns on purpose, as keys */
    json_t *doubts; /* lines about what may not have been played as the user meant, as keys */

    struct sweep_part parts[EXPERIMENT_PARTS_MAX];
    struct sweep_row rows[SWEEP_ROWS_MAX];
    uint32_t parts_n, rows_n;
    uint32_t figures[MEASURES], figures_n; /* those that are shown */
    uint32_t compared; /* the figure of the formula and the published values; MEASURES: none */

    /* By seed, and then by row, so that an interrupted sweep has some trials of every row. */
    struct sweep_trial *trials[SWEEP_SIDES];
    uint32_t seeds[SWEEP_SIDES];
};

/* Check all that was asked. `s` is zero but for `ask`. Writes no file, and prints any error. Call
 * sweep_deinit in every case. */
MUST_CHECK int sweep_plan(struct sweep *s);
void sweep_deinit(struct sweep *s);
/* The word of --backend. */
const char *sweep_backend(const struct sweep *s, enum sweep_side side);
/* The distinct warnings of some rows, as the keys of a new object. */
json_t *sweep_warnings(const struct sweep_row *rows, uint32_t n);

#endif
