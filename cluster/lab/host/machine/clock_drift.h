/* clock_drift: follows the offset of another machine's monotonic clock through repeated
 * measurements.
 *
 * The offset is a line through points. A measurement sets a point some seconds ahead, and times are
 * converted only up to the last point. So converted times keep their order, and a moment gets the
 * same time in the event file and in the call log, whenever each is fetched. */
#ifndef CLUSTER_LAB_HOST_MACHINE_CLOCK_DRIFT_H
#define CLUSTER_LAB_HOST_MACHINE_CLOCK_DRIFT_H

#include "cluster/judge/check/history/margin.h"
#include "cluster/judge/reader/run_clock.h"
#include "node/base/err.h"

/* A full table drops the point that bends the line least, but none of the newest. */
#define CLOCK_DRIFT_POINTS_MAX  512
#define CLOCK_DRIFT_POINTS_KEPT 128

struct clock_drift_point {
    int64_t boot_us;  /* identifies the boot, as in struct clocks_one */
    int64_t there_us; /* on the machine's monotonic clock */
    int64_t shift_us; /* add to that clock to get ours */
};

struct clock_drift_measurement {
    struct clock_drift_point at;
    int64_t error_us; /* of the shift */
    int64_t wall_us;  /* our wall clock, which also counts the time that this machine sleeps */
    int64_t boot_id;  /* differs from boot to boot, whatever the clocks do; 0: unknown */
};

/* A zeroed struct is valid, and has no measurement yet. */
struct clock_drift {
    struct clock_drift_measurement last; /* with the shift that was adopted */
    struct clock_drift_measurement
        answered; /* the last one that the machine answered, as it was taken */
    struct run_clock_jump jump;
    struct margin margin;
    uint32_t n;
    struct clock_drift_point points[CLOCK_DRIFT_POINTS_MAX]; /* oldest first */
};

/* Take a measurement, which settles the conversion up to `ahead_us` after it. The offset moves only
 * as far as the measurement demands, so a slow round trip does no harm. */
void clock_drift_add(struct clock_drift *d, struct clock_drift_measurement m, int64_t ahead_us);
/* As clock_drift_add, after a measurement at our `now_us` has failed: the offset stays, and the
 * margin grows. There must be an earlier measurement. */
void clock_drift_hold(struct clock_drift *d, int64_t now_us, int64_t wall_us, int64_t ahead_us);
/* The time since the last measurement, by our two clocks. */
int64_t clock_drift_age_us(const struct clock_drift *d, int64_t now_us, int64_t wall_us);
/* The offset at `there_us` in a boot; `otherwise_us` if that boot has no point. */
int64_t clock_drift_shift_us(const struct clock_drift *d, int64_t boot_us, int64_t there_us,
                             int64_t otherwise_us);

/* A file that is missing or damaged gives a zeroed struct. */
void clock_drift_read(const char *path, struct clock_drift *ret);
/* Replace the file atomically. Errors as whole_file_write. */
MUST_CHECK enum err clock_drift_write(const char *path, const struct clock_drift *d);

#endif
