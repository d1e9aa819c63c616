#include "cluster/study/sweep/measure.h"

#include "node/base/percentile.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ROUNDING 1e-9 /* keeps a whole number from being computed as just below it */

#define TIMING(key, title)         key, title, "ms", "timings", key, MEASURE_ONE, false
#define TELEPHONE(key, title)      key, title, "ms", "timings", key, MEASURE_ONE, true
#define LATENCY(key, title)        key "_ms", title, "ms", "replication", key "_us", 1, false
#define AMOUNT(key, title, unit)   key, title, unit, "replication", key, MEASURE_ONE, false
#define COUNT(section, key, title) key, title, "", section, key, MEASURE_ONE, false

/* A new one goes last, because this is the order of the columns in trials.csv. */
static const struct measure measures[] = {
    {TIMING("detect_ms", "Time until the fault is noticed")},
    {TIMING("elect_ms", "Time until a leader is elected")},
    {TELEPHONE("first_rehome_ms", "Time until the first phone has re-homed")},
    {TELEPHONE("rehome_p50_ms", "Time until half the phones have re-homed")},
    {TELEPHONE("rehome_p99_ms", "Time until 99 % of phones have re-homed")},
    {TELEPHONE("last_rehome_ms", "Time until the last phone has re-homed")},
    {TELEPHONE("pg_active_ms", "Time until the other PG side is active")},
    {TIMING("steady_ms", "Time until phones, leader and PG are in place")},
    {TELEPHONE("phones_out_ms", "Longest outage of a phone")},
    {TELEPHONE("agents_out_ms", "Longest outage of an agent")},
    {TELEPHONE("callers_out_ms", "Longest pause of routing")},
    {TELEPHONE("phones_cost_ms", "Longest outage of a phone by a fault")},
    {TELEPHONE("agents_cost_ms", "Longest outage of an agent by a fault")},
    {TELEPHONE("callers_cost_ms", "Longest pause of routing by a fault")},
    {TELEPHONE("client_back_ms", "Time until a CTI client is back")},
    {LATENCY("commit_p50", "Commit latency (a trial's median)")},
    {LATENCY("commit_p99", "Commit latency (a trial's p99)")},
    {LATENCY("commit_max", "Commit latency (a trial's worst)")},
    {AMOUNT("lag_max", "Greatest lag of a follower", "entries")},
    {COUNT("replication", "elections", "Leaders elected since the first fault")},
    {COUNT("replication", "terms", "Terms begun since the first fault")},
    {COUNT("exercised", "snapshots_installed", "Snapshots installed")},
    {LATENCY("write_p50", "A writer's wait (a trial's median)")},
    {LATENCY("write_p99", "A writer's wait (a trial's p99)")},
    {LATENCY("write_max", "A writer's wait (a trial's worst)")},
    {LATENCY("read_p50", "A reader's wait (a trial's median)")},
    {LATENCY("read_p99", "A reader's wait (a trial's p99)")},
    {LATENCY("read_max", "A reader's wait (a trial's worst)")},
    {AMOUNT("stale_reads_percent", "Stale reads", "%")},
    {LATENCY("stale_max", "Staleness of a read (a trial's worst)")},
    {AMOUNT("writes_per_s", "Writes acknowledged", "writes/s")},
    {AMOUNT("commands_per_entry", "Commands in an entry (a trial's mean)", "commands")},
    {AMOUNT("lag_p50", "Lag of the slowest follower (a trial's median)", "entries")},
    {AMOUNT("catch_up_ms", "Time until a node has caught up", "ms")},
};
static_assert(sizeof measures / sizeof measures[0] == MEASURES, "each figure has a row");

const struct measure *measure_at(uint32_t figure)
{
    ASSERT(figure < MEASURES);
    return &measures[figure];
}

uint32_t measure_find(struct nearest *near)
{
    uint32_t found = MEASURES;
    for (uint32_t i = 0; i < MEASURES; i++) {
        nearest_offer(near, measures[i].key);
        if (strcmp(near->word, measures[i].key) == 0) {
            found = i;
        }
    }
    return found;
}

uint32_t measure_of(const char *key)
{
    for (uint32_t i = 0; i < MEASURES; i++) {
        if (strcmp(key, measures[i].key) == 0) {
            return i;
        }
    }
    UNREACHABLE("the code names only figures that exist");
}

uint32_t measure_usual(uint32_t nth)
{
    static const char *const usual[] = {"elect_ms",      "last_rehome_ms", "pg_active_ms",
                                        "commit_p50_ms", "write_p50_ms",   "write_max_ms",
                                        "read_p50_ms",   "read_max_ms",    "stale_reads_percent",
                                        "writes_per_s",  "catch_up_ms"};
    static_assert(sizeof usual / sizeof usual[0] == MEASURE_USUAL, "each has a key");

    ASSERT(nth < MEASURE_USUAL);
    return measure_of(usual[nth]);
}

void measure_read(const json_t *verdict, int64_t ret[MEASURES])
{
    for (uint32_t i = 0; i < MEASURES; i++) {
        const struct measure *m = &measures[i];
        const json_t *value = json_object_get(json_object_get(verdict, m->section), m->field);
        ret[i] = json_is_number(value) ? llround(json_number_value(value) * (double)m->scale)
                                       : MEASURE_NONE;
    }
}

void measure_read_ages(const json_t *verdict, struct waits_age ret[WAITS_AGES])
{
    const json_t *ages = json_object_get(json_object_get(verdict, "replication"), "reads_by_age");
    for (size_t i = 0; i < WAITS_AGES; i++) {
        const json_t *age = json_array_get(ages, i);
        ret[i].reads = (uint32_t)json_integer_value(json_object_get(age, "reads"));
        ret[i].fresh = (uint32_t)json_integer_value(json_object_get(age, "fresh"));
    }
}

/* The 97.5th percentile of Student's t distribution. Beyond the table, the first terms of its
 * expansion around the normal distribution are exact to 0.001. */
static double student_t(uint32_t degrees)
{
    static const double table[] = {12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306,
                                   2.262,  2.228, 2.201, 2.179, 2.160, 2.145, 2.131};
    if (degrees <= sizeof table / sizeof table[0]) {
        return table[degrees - 1];
    }
    return 1.95996 + 2.37227 / degrees + 2.82250 / degrees / degrees;
}

static double variance_of(const int64_t *values, uint32_t n, double mean)
{
    double squares = 0;
    for (uint32_t i = 0; i < n; i++) {
        squares += pow((double)values[i] - mean, 2);
    }
    return squares / (n - 1) / n;
}

struct measure_sum measure_sum(const int64_t *sorted, uint32_t n)
{
    struct measure_sum sum = {.n = n, .margin = MEASURE_NONE};
    if (n == 0) {
        for (enum measure_stat stat = 0; stat < MEASURE_STATS; stat++) {
            sum.of[stat] = MEASURE_NONE;
        }
        return sum;
    }

    int64_t total = 0;
    for (uint32_t i = 0; i < n; i++) {
        total += sorted[i];
    }

    sum.of[MEASURE_MEAN] = (total + n / 2) / n;
    sum.of[MEASURE_MIN] = sorted[0];
    sum.of[MEASURE_P50] = (sorted[(n - 1) / 2] + sorted[n / 2] + 1) / 2;
    sum.of[MEASURE_P99] = percentile_of(sorted, n, 99);
    sum.of[MEASURE_P999] = sorted[n - 1 - n / 1000]; /* by nearest rank too */
    sum.of[MEASURE_MAX] = sorted[n - 1];

    if (n > 1) {
        sum.variance = variance_of(sorted, n, (double)total / n);
        sum.margin = llround(student_t(n - 1) * sqrt(sum.variance));
    }
    return sum;
}

/* Welch's degrees of freedom are seldom whole. Rounding them down errs towards a wider interval. */
static int64_t welch_margin(const struct measure_sum *a, const struct measure_sum *b)
{
    const double variance = a->variance + b->variance;
    if (variance <= 0) {
        return 0;
    }

    const double degrees =
        pow(variance, 2) / (pow(a->variance, 2) / (a->n - 1) + pow(b->variance, 2) / (b->n - 1));
    return llround(student_t((uint32_t)(degrees + ROUNDING)) * sqrt(variance));
}

struct measure_change measure_change(const struct measure_sum *a, const struct measure_sum *b)
{
    struct measure_change change = {.known = a->n > 0 && b->n > 0, .margin = MEASURE_NONE};
    if (change.known) {
        change.difference = b->of[MEASURE_MEAN] - a->of[MEASURE_MEAN];
    }
    if (a->n > 1 && b->n > 1) {
        change.margin = welch_margin(a, b);
    }
    return change;
}

bool measure_is_clear(const struct measure_change *change)
{
    return change->margin != MEASURE_NONE && llabs(change->difference) > change->margin;
}

int64_t measure_supported(const struct measure_sum *sum, enum measure_stat stat)
{
    /* With fewer trials none lies beyond the percentile, which then only repeats the worst. */
    static const uint32_t least[MEASURE_STATS] = {
        [MEASURE_P50] = 2, [MEASURE_P99] = 100, [MEASURE_P999] = 1000};
    return sum->n >= least[stat] ? sum->of[stat] : MEASURE_NONE;
}

static bool is_rate(uint32_t figure)
{
    return figure == measure_of("writes_per_s");
}

enum measure_stat measure_column(uint32_t figure, enum measure_stat column)
{
    return column == MEASURE_MAX && is_rate(figure) ? MEASURE_MIN : column;
}

bool measure_is_worse(uint32_t figure, int64_t value, int64_t worst)
{
    if (value == MEASURE_NONE || worst == MEASURE_NONE) {
        return value != MEASURE_NONE;
    }
    return is_rate(figure) ? value < worst : value > worst;
}

const char *measure_stat_word(enum measure_stat stat)
{
    static const char *const words[MEASURE_STATS] = {
        [MEASURE_MEAN] = "mean", [MEASURE_P50] = "median", [MEASURE_P99] = "p99",
        [MEASURE_MAX] = "worst", [MEASURE_P999] = "p99.9", [MEASURE_MIN] = "best"};
    return words[stat];
}

const char *measure_text(int64_t value, char ret[MEASURE_TEXT_LEN])
{
    if (value == MEASURE_NONE) {
        return "-";
    }

    const double units = (double)value / MEASURE_ONE;
    snprintf(ret, MEASURE_TEXT_LEN, units < 100 ? "%.3g" : "%.0f", units);
    return ret;
}

const char *measure_change_text(const struct measure_change *change, char ret[MEASURE_TEXT_LEN])
{
    char amount[MEASURE_TEXT_LEN];
    if (!change->known) {
        return "-";
    }
    if (change->difference == 0) {
        return "0";
    }

    snprintf(ret, MEASURE_TEXT_LEN, "%c%.24s", change->difference > 0 ? '+' : '-',
             measure_text(llabs(change->difference), amount));
    return ret;
}

json_t *measure_amount_json(int64_t amount)
{
    if (amount % MEASURE_ONE == 0) {
        return json_integer(amount / MEASURE_ONE);
    }
    return json_real((double)amount / MEASURE_ONE);
}

json_t *measure_json(int64_t value)
{
    return value == MEASURE_NONE ? json_null() : measure_amount_json(value);
}

json_t *measure_interval_json(int64_t middle, int64_t margin)
{
    return json_pack("[f, f]", (double)(middle - margin) / MEASURE_ONE,
                     (double)(middle + margin) / MEASURE_ONE);
}
