/* sweep_stored: a sweep as its folder has it, whichever release wrote that.
 *
 * The trials come from trials.csv, and all that they played from the folder `variants`. Only
 * sweep.json, which came with 2.1.0, names the build, the parts and the shown figures. */
#ifndef CLUSTER_STUDY_SWEEP_SWEEP_STORED_H
#define CLUSTER_STUDY_SWEEP_SWEEP_STORED_H

#include "cluster/study/sweep/sweep.h"

/* The values of one figure, sorted. */
struct sweep_stored_values {
    int64_t *at;
    size_t n, room;
};

/* The trials of one variant on one backend. */
struct sweep_stored_row {
    uint32_t variant; /* from 1 */
    char backend[NAME_LEN];
    json_t *columns;  /* its value of each setting that any row has */
    json_t *settings; /* its own; without sweep.json, the same */
    json_t *played;   /* each field of its two files, by its path; NULL: they are gone */
    uint32_t trials, failed, unplayed;
    struct sweep_stored_values values[MEASURES];
    struct measure_sum sums[MEASURES];
};

/* Its variants are numbered from `first` on, and the first axis changes fastest. */
struct sweep_stored_part {
    char title[EXPERIMENT_WORD_LEN];
    struct setting axes[EXPERIMENT_AXES_MAX]; /* with the labels as their values */
    bool named;                               /* the first one's labels are names */
    uint32_t axes_n, first, variants_n;
};

struct sweep_stored {
    const char *folder; /* borrowed */
    json_t *json;       /* NULL: it has no sweep.json */
    uint64_t first_seed, last_seed;
    struct sweep_stored_row rows[SWEEP_ROWS_MAX * SWEEP_SIDES];
    struct sweep_stored_part parts[EXPERIMENT_PARTS_MAX];
    uint32_t rows_n, parts_n;
};

/* Whether the path is the folder of a sweep, which may be unfinished or damaged. */
bool sweep_stored_is(const char *path);
/* `ret` is all zero. Prints any error. Call sweep_stored_deinit in every case. */
MUST_CHECK int sweep_stored_read(const char *folder, struct sweep_stored *ret);
void sweep_stored_deinit(struct sweep_stored *s);
/* Add the settings that differ between its rows to the keys of `names`. */
void sweep_stored_varied(const struct sweep_stored *s, json_t *names);

#endif
