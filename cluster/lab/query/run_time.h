/* run_time: parses a moment of a recorded run.
 *
 *   12.5s  +12.5s  begin+2s      after the start of the run
 *   fault  fault+0.3s  fault-1s  around its first fault
 *   end  end-5s                  around its end
 *   2026-11-23T20:15:00.5Z       a wall-clock time; without a zone it is UTC */
#ifndef CLUSTER_LAB_QUERY_RUN_TIME_H
#define CLUSTER_LAB_QUERY_RUN_TIME_H

#include "node/base/err.h"

#include <stdint.h>

enum run_time_origin { RUN_TIME_BEGIN, RUN_TIME_FAULT, RUN_TIME_END, RUN_TIME_WALL };

struct run_time {
    enum run_time_origin origin;
    int64_t us; /* after the origin; for RUN_TIME_WALL, since 1970 */
};

/* Errors   ERR_UNKNOWN  unknown origin; *ret_likely is the nearest one, or NULL
 *          ERR_INVALID  not a moment; *ret_likely is NULL */
MUST_CHECK enum err run_time_parse(const char *text, struct run_time *ret_moment,
                                   const char **ret_likely);

#endif
