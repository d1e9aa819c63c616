/* wall: maps a monotonic clock to the wall clock, which steps when it is set and after the machine
 * has slept. */
#ifndef NODE_BASE_WALL_H
#define NODE_BASE_WALL_H

#include <stdint.h>

#define WALL_STEPS_MAX 256            /* steps kept; earlier times use the oldest one */
#define WALL_STEP_US   INT64_C(50000) /* smaller differences are jitter between the two readings */

struct wall_step {
    int64_t from_us;   /* on the monotonic clock */
    int64_t offset_us; /* the wall clock minus the monotonic one, since then */
};

/* A zeroed struct is valid, and has no readings yet. */
struct wall {
    uint32_t n;
    struct wall_step steps[WALL_STEPS_MAX];
};

/* Record a reading of both clocks, later than all earlier readings. Returns true on a step. */
bool wall_note(struct wall *w, int64_t at_us, int64_t wall_us);
/* The wall clock minus the monotonic clock at `at_us`; 0 if there is no reading yet. */
int64_t wall_offset(const struct wall *w, int64_t at_us);
/* Convert a wall time to monotonic time. A time that occurred twice (the clock was set back) maps
 * to its second occurrence, and a skipped time maps to the step that skipped it. */
int64_t wall_to_monotonic(const struct wall *w, int64_t wall_us);

#endif
