#include "node/base/wall.h"

#include <string.h>

static int64_t distance(int64_t a, int64_t b)
{
    return a > b ? a - b : b - a;
}

bool wall_note(struct wall *w, int64_t at_us, int64_t wall_us)
{
    int64_t offset_us = wall_us - at_us;
    if (w->n > 0 && distance(w->steps[w->n - 1].offset_us, offset_us) < WALL_STEP_US) {
        return false;
    }

    if (w->n == WALL_STEPS_MAX) {
        memmove(&w->steps[0], &w->steps[1], (WALL_STEPS_MAX - 1) * sizeof w->steps[0]);
        w->n--;
    }

    w->steps[w->n++] = (struct wall_step){at_us, offset_us};
    return w->n > 1;
}

static int64_t oldest_offset(const struct wall *w)
{
    return w->n > 0 ? w->steps[0].offset_us : 0;
}

int64_t wall_offset(const struct wall *w, int64_t at_us)
{
    int64_t offset_us = oldest_offset(w);
    for (uint32_t i = 1; i < w->n && w->steps[i].from_us <= at_us; i++) {
        offset_us = w->steps[i].offset_us;
    }
    return offset_us;
}

int64_t wall_to_monotonic(const struct wall *w, int64_t wall_us)
{
    for (uint32_t i = w->n; i > 1; i--) {
        const struct wall_step *step = &w->steps[i - 1];
        if (wall_us - step->offset_us >= step->from_us) {
            return wall_us - step->offset_us;
        }
        if (wall_us - step[-1].offset_us >= step->from_us) {
            return step->from_us; /* this step skipped the wall time */
        }
    }

    return wall_us - oldest_offset(w);
}
