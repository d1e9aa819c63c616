/* measure: the figures that a sweep takes from the verdict of each trial, and their statistics.
 *
 * Every value is in thousandths of its figure's unit, so a time is in microseconds. */
#ifndef CLUSTER_STUDY_SWEEP_MEASURE_H
#define CLUSTER_STUDY_SWEEP_MEASURE_H

#include "cluster/judge/figures/waits.h"
#include "node/base/nearest.h"

#include <jansson.h>
#include <stdint.h>

#define MEASURES         34
#define MEASURE_NONE     (-1)
#define MEASURE_ONE      1000
#define MEASURE_MOST     INT64_C(10000000000000) /* in a file; the sum of all trials must fit */
#define MEASURE_TEXT_LEN 32
#define MEASURE_USUAL    11

struct measure {
    const char *key;
    const char *title;
    const char *unit;            /* "": a plain count */
    const char *section, *field; /* of the verdict */
    int64_t scale;               /* from that field to thousandths */
    bool of_telephone;           /* it is about phones, agents or calls, which an exercise lacks */
};

/* The tables show those before MEASURE_SHOWN. */
enum measure_stat {
    MEASURE_MEAN,
    MEASURE_P50,
    MEASURE_P99,
    MEASURE_MAX,
    MEASURE_SHOWN,
    MEASURE_P999 = MEASURE_SHOWN,
    MEASURE_MIN,
    MEASURE_STATS
};

struct measure_sum {
    uint32_t n;
    int64_t of[MEASURE_STATS]; /* all MEASURE_NONE if n is 0 */
    int64_t margin;  /* half the width of the mean's 95 % interval; MEASURE_NONE if n is below 2 */
    double variance; /* of the mean */
};

/* From one mean to another. */
struct measure_change {
    bool known; /* both have the figure */
    int64_t difference;
    int64_t margin; /* as that of a sum */
};

const struct measure *measure_at(uint32_t figure);
/* MEASURES if no figure has the word of `near` as its key. All keys are offered to `near`. */
uint32_t measure_find(struct nearest *near);
/* The figure of a key that exists. */
uint32_t measure_of(const char *key);
/* The nth of the figures that are shown if nobody has chosen any. */
uint32_t measure_usual(uint32_t nth);
void measure_read(const json_t *verdict, int64_t ret[MEASURES]);
/* How fresh the reads were, by the time since a write. */
void measure_read_ages(const json_t *verdict, struct waits_age ret[WAITS_AGES]);

struct measure_sum measure_sum(const int64_t *sorted, uint32_t n);
/* The mean of `b` less that of `a`, with Welch's interval, which lets their spreads differ. */
struct measure_change measure_change(const struct measure_sum *a, const struct measure_sum *b);
/* Whether the interval excludes 0. */
bool measure_is_clear(const struct measure_change *change);
/* For tables and charts: MEASURE_NONE for a percentile that the trials are too few for. */
int64_t measure_supported(const struct measure_sum *sum, enum measure_stat stat);
/* The statistic behind a column of a figure's table: the worst of a rate is its lowest value. */
enum measure_stat measure_column(uint32_t figure, enum measure_stat column);
/* Whether a trial's value is worse than the worst so far. Either may be MEASURE_NONE. */
bool measure_is_worse(uint32_t figure, int64_t value, int64_t worst);
/* "median" */
const char *measure_stat_word(enum measure_stat stat);
/* For people: three digits, or all before the point; "-" for MEASURE_NONE. */
const char *measure_text(int64_t value, char ret[MEASURE_TEXT_LEN]);
/* The same for a difference, with its sign. */
const char *measure_change_text(const struct measure_change *change, char ret[MEASURE_TEXT_LEN]);

/* For programs, in the figure's unit: an amount of either sign, a value or null, and an interval
 * as [low, high]. */
json_t *measure_amount_json(int64_t amount);
json_t *measure_json(int64_t value);
json_t *measure_interval_json(int64_t middle, int64_t margin);

#endif
