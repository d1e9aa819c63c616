/* against: compares two stored sweeps, A and B, row by row.
 *
 * Two rows of a backend belong together if they have the same labels in parts of the same title, or
 * else agree in every setting that either sweep varies. Whatever else differs between them, such as
 * a setting that was held fixed, is part of what is being compared, and is named. */
#ifndef CLUSTER_STUDY_SWEEP_AGAINST_H
#define CLUSTER_STUDY_SWEEP_AGAINST_H

#include "cluster/study/sweep/sweep_stored.h"

#define AGAINST_SIDES    2
#define AGAINST_LINE_LEN 512

struct against_pair {
    const struct sweep_stored_row *rows[AGAINST_SIDES];
    const struct sweep_stored_part *part;
    uint32_t at[EXPERIMENT_AXES_MAX]; /* the index of its value on each axis */
};

struct against {
    struct sweep_stored sweeps[AGAINST_SIDES];
    const struct sweep_stored *layout; /* the one whose parts and labels are shown */
    struct against_pair pairs[SWEEP_ROWS_MAX * SWEEP_SIDES];
    uint32_t pairs_n;
    uint32_t figures[MEASURES], figures_n; /* those that are shown */
    bool has_real;
    json_t
        *settings; /* those that differ, by name: {"a", "b"}, with null for one that is not set */
    json_t *notes; /* sentences on the builds, the settings and the trials */
};

/* `ret` is all zero, and borrows the folders. Prints any error. Always call against_deinit. */
MUST_CHECK int against_make(const char *const folders[AGAINST_SIDES], struct against *ret);
void against_deinit(struct against *c);

struct measure_change against_change(const struct against_pair *pair, uint32_t figure);
/* Whether a row of the part, or with NULL of any part, has the figure on some side. */
bool against_has(const struct against *c, const struct sweep_stored_part *part, uint32_t figure);
/* "B is higher in 2 of 5 rows, by up to 12 ms" */
const char *against_finding(const struct against *c, const struct sweep_stored_part *part,
                            uint32_t figure, char ret[AGAINST_LINE_LEN]);
/* The object of `rehome report --against --json`, a new reference. */
json_t *against_json(const struct against *c, const char *report);

#endif
