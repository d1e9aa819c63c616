/* margin: how far the converted times of another machine may be off, over the course of a run. It
 * is a step function of fixed size, however long the run is. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_MARGIN_H
#define CLUSTER_JUDGE_CHECK_HISTORY_MARGIN_H

#include <stdint.h>

#define MARGIN_STEPS_MAX 12

struct margin_step {
    int64_t until_us; /* it begins where the step before it ends */
    int64_t error_us;
};

struct margin {
    int64_t from_us; /* the start of the first step */
    uint32_t n;      /* 0: the clock was measured only once, or never */
    struct margin_step steps[MARGIN_STEPS_MAX];
};

/* How far two quartz clocks can drift apart in `us`: 200 ppm. */
int64_t margin_drift_us(int64_t us);
/* Make the margin at least `error_us` from `from_us` on, and extend it to `until_us`. No earlier
 * margin shrinks, but in a full table one grows to that of its neighbour. */
void margin_raise(struct margin *m, int64_t from_us, int64_t until_us, int64_t error_us);
/* The margin at `at`, which grows with the drift after the last step. There must be a step. */
int64_t margin_at(const struct margin *m, int64_t at);

#endif
