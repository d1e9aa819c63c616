/* scenario_time: a time in a scenario. The runner uses its number; its spelling is only printed. */
#ifndef CLUSTER_CHAOS_SCENARIO_SCENARIO_TIME_H
#define CLUSTER_CHAOS_SCENARIO_SCENARIO_TIME_H

#include "node/base/topology.h"

#include <stdint.h>

#define SCENARIO_TIME_INVALID (-1)

/* All zero: not specified. */
struct scenario_time {
    int64_t us;
    char text[NAME_LEN];
};

/* A constant of whole seconds. */
#define SCENARIO_TIME_S(n)      {(n) * INT64_C(1000000), SCENARIO_TIME_DIGITS(n) "s"}
#define SCENARIO_TIME_DIGITS(n) #n

static inline bool scenario_time_is_set(const struct scenario_time *time)
{
    return time->text[0] != '\0';
}

/* What a text means: 0 if it is empty, and SCENARIO_TIME_INVALID if it is no time. */
int64_t scenario_time_read(const char *text);
/* Spelt as briefly as it can be: "2s", "1500ms", "7.25ms". */
struct scenario_time scenario_time_of(int64_t us);
/* Rounded down to hundredths of a second, and spelt so: "1.50s". */
struct scenario_time scenario_time_hundredths(int64_t us);
/* Spelt with all its microseconds: "1500.000ms". */
struct scenario_time scenario_time_exact(int64_t us);

#endif
