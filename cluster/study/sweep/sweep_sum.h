/* sweep_sum: what the trials of a sweep add up to. Table, JSON and page only print it. */
#ifndef CLUSTER_STUDY_SWEEP_SWEEP_SUM_H
#define CLUSTER_STUDY_SWEEP_SWEEP_SUM_H

#include "cluster/study/sweep/sweep.h"
#include "cluster/terminal/advice.h"

#define SWEEP_SUM_LABEL_LEN 1024

/* The trials of one row on one side. */
struct sweep_sample {
    const struct sweep *sweep;
    const struct sweep_part *part;
    const struct sweep_row *row;
    enum sweep_side side;

    uint32_t trials; /* that are done */
    uint32_t verdicts[VERDICTS];
    uint32_t intended; /* of the failed ones */
    uint32_t unplayed, put_off, generator_bound;

    /* The first of the trials with the worst verdict, and of those put off; NULL: there is none. */
    const struct sweep_trial *problem, *first_put_off;
};

struct sweep_sample sweep_sum_sample(const struct sweep *s, const struct sweep_part *part,
                                     uint32_t row, enum sweep_side side);
/* Go through the samples of a part that have trials. `*at` is all zero at first. */
bool sweep_sum_next(const struct sweep *s, const struct sweep_part *part, struct sweep_sample *at);
/* The trial of the nth seed, from 0; NULL if it is not done. */
const struct sweep_trial *sweep_sum_trial(const struct sweep_sample *sample, uint32_t nth);
uint64_t sweep_sum_seed(const struct sweep_sample *sample, const struct sweep_trial *t);

/* The sorted values of the played trials that have the figure. The caller frees them. */
int64_t *sweep_sum_values(const struct sweep_sample *sample, uint32_t figure, uint32_t *ret_n);
struct measure_sum sweep_sum_figure(const struct sweep_sample *sample, uint32_t figure);
/* Of the reads of all its trials at the nth of waits_sum.ages, the share that were not stale; -1 if
 * they are too few. */
double sweep_sum_fresh_percent(const struct sweep_sample *sample, size_t age);
/* How many trials were played, and lack the figure. */
uint32_t sweep_sum_never(const struct sweep_sample *sample, const struct measure_sum *sum);
/* The played trial with the worst value of the first shown figure; NULL if none has it. */
const struct sweep_trial *sweep_sum_slowest(const struct sweep_sample *sample);
/* The simulated sample that a published value is about. */
struct sweep_sample sweep_sum_published(const struct sweep *s, const struct sweep_part *part,
                                        const struct experiment_published *p);
/* Whether the figure is 0 in every played trial of `n` rows, so that a chart would show nothing. */
bool sweep_sum_is_zero(const struct sweep *s, const struct sweep_part *part, uint32_t figure,
                       uint32_t first_row, uint32_t n);
/* Whether a sentence stands for the part's table of a shown figure, which is all 0. The first
 * table always stays, because it counts the trials. */
bool sweep_sum_omits_table(const struct sweep *s, const struct sweep_part *part, uint32_t figure);
/* Whether the formula predicts that figure for some row of the part. */
bool sweep_sum_has_formula(const struct sweep_part *part, uint32_t figure);

/* Only the counts of a part's samples together, or of all. */
struct sweep_sample sweep_sum_part(const struct sweep *s, const struct sweep_part *part);
struct sweep_sample sweep_sum_all(const struct sweep *s);
uint32_t sweep_sum_planned(const struct sweep *s);
/* Fail if a trial failed, and inconclusive if a whole sample is, unless that is intended. */
enum verdict sweep_sum_verdict(const struct sweep *s);
/* If nobody has chosen figures, show the main ones that the trials have. */
void sweep_sum_choose_figures(struct sweep *s);

/* The label of a value of an axis. */
const char *sweep_sum_value(const struct sweep_part *part, uint32_t axis, uint32_t nth);
/* "voters 3, link_latency 10ms" */
const char *sweep_sum_label(const struct sweep_sample *sample, char ret[SWEEP_SUM_LABEL_LEN]);
/* "1200 trials: 1150 passed, 50 failed" */
const char *sweep_sum_tally(const struct sweep *s, char ret[SWEEP_SUM_LABEL_LEN]);
/* The lowest and the highest simulated mean of a part: "on average from 181 (voters 7) to
 * 228 ms (voters 3)". */
const char *sweep_sum_range(const struct sweep *s, const struct sweep_part *part, uint32_t figure,
                            char ret[SWEEP_SUM_LABEL_LEN]);
/* The command that shows a trial in the browser. */
const char *sweep_sum_command(const struct sweep_sample *sample, const struct sweep_trial *t,
                              char ret[ADVICE_MAX]);

#endif
