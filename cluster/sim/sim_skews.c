#include "cluster/sim/sim_skews.h"

#include "node/base/err.h"
#include "node/base/memory.h"

#include <stdlib.h>

void sim_skews_step(struct sim_skews *s, struct sim_skews_step step)
{
    s->steps = memory_more(s->steps, s->steps_n + 1, sizeof s->steps[0]);
    s->steps[s->steps_n++] = step;
}

/* The skew when the clock last showed `wall_us`. A standby stores a record only when it takes over,
 * so the clock may have jumped since. */
static int64_t skew_at(const struct sim_skews *s, struct instant now, int64_t wall_us)
{
    ASSERT(s->steps_n > 0);

    struct instant until = now;
    for (size_t i = s->steps_n; i > 0; i--) {
        const struct sim_skews_step *step = &s->steps[i - 1];
        const int64_t at_us = wall_us - step->offset_us;
        if (at_us >= step->from.us && at_us <= until.us) {
            return step->skew_us;
        }
        until = step->from;
    }

    return s->steps[s->steps_n - 1].skew_us; /* a wrong date, which the judges must see */
}

void sim_skews_record(struct sim_skews *s, struct instant now, uint64_t outbox, int64_t wall_us)
{
    const int64_t skew_us = skew_at(s, now, wall_us);
    if (skew_us != sim_skews_of(s, outbox)) {
        s->spans = memory_more(s->spans, s->spans_n + 1, sizeof s->spans[0]);
        s->spans[s->spans_n++] = (struct sim_skews_span){outbox, skew_us};
    }
}

int64_t sim_skews_of(const struct sim_skews *s, uint64_t outbox)
{
    for (size_t i = s->spans_n; i > 0; i--) {
        if (s->spans[i - 1].outbox <= outbox) {
            return s->spans[i - 1].skew_us;
        }
    }
    return 0;
}

void sim_skews_deinit(struct sim_skews *s)
{
    free(s->steps);
    free(s->spans);
    *s = (struct sim_skews){0};
}
