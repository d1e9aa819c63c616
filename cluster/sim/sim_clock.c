#include "cluster/sim/sim_clock.h"

#include "node/base/minmax.h"

#define QUARTZ_PPM_MAX 2000

/* How far the clock is ahead: a triangle wave with slope drift_ppm, so time never goes back. */
static int64_t gained(const struct sim_clock *c, int64_t true_us)
{
    if (c->drift_ppm == 0) {
        return 0;
    }

    int64_t phase = true_us % SIM_CLOCK_PERIOD_US;
    int64_t ramp = min(phase, SIM_CLOCK_PERIOD_US - phase);
    return ramp * c->drift_ppm / 1000000;
}

struct instant sim_clock_now(const struct sim_clock *c, int64_t true_us)
{
    return (struct instant){true_us + c->offset_us + gained(c, true_us)};
}

int64_t sim_clock_true(const struct sim_clock *c, struct instant at)
{
    if (at.us == INT64_MAX) {
        return INT64_MAX;
    }

    int64_t guess = at.us - c->offset_us;
    if (c->drift_ppm == 0 || guess <= 0) {
        return max(guess, 0);
    }

    /* Invert the drift by fixed-point iteration; each round multiplies the error by the drift
     * rate. */
    const int rounds = c->drift_ppm > QUARTZ_PPM_MAX ? 8 : 3;
    for (int i = 0; i < rounds; i++) {
        guess = at.us - c->offset_us - gained(c, max(guess, 0));
    }

    /* Start just below the estimate, and step up to the exact microsecond. */
    guess = max(guess - 2, 0);
    while (sim_clock_now(c, guess).us < at.us) {
        guess++;
    }
    return guess;
}

int64_t sim_clock_wall(const struct sim_clock *c, int64_t true_us)
{
    return SIM_CLOCK_WALL_US + true_us + c->skew_us;
}
