#include "cluster/chaos/scenario/scenario_time.h"

#include "node/base/err.h"
#include "node/base/number.h"

#include <inttypes.h>
#include <stdio.h>

int64_t scenario_time_read(const char *text)
{
    struct duration d = {0};
    return text[0] == '\0' || number_read_duration(text, &d) ? d.us : SCENARIO_TIME_INVALID;
}

struct scenario_time scenario_time_of(int64_t us)
{
    struct scenario_time time = {.us = us};
    if (us > 0 && us % 1000000 == 0) {
        snprintf(time.text, sizeof time.text, "%" PRId64 "s", us / 1000000);
    } else {
        snprintf(time.text, sizeof time.text, "%.15gms", (double)us / 1000);
    }
    return time;
}

struct scenario_time scenario_time_hundredths(int64_t us)
{
    const int64_t hundredths = us / 10000;
    struct scenario_time time = {.us = hundredths * 10000};
    snprintf(time.text, sizeof time.text, "%" PRId64 ".%02" PRId64 "s", hundredths / 100,
             hundredths % 100);
    return time;
}

struct scenario_time scenario_time_exact(int64_t us)
{
    struct scenario_time time = {.us = us};
    ASSERT(us >= 0);
    snprintf(time.text, sizeof time.text, "%" PRId64 ".%03" PRId64 "ms", us / 1000, us % 1000);
    return time;
}
