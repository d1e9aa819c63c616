#include "cluster/judge/check/history/margin.h"

#include "node/base/err.h"
#include "node/base/minmax.h"

#include <string.h>

#define DRIFT_PARTS 5000

int64_t margin_drift_us(int64_t us)
{
    return us / DRIFT_PARTS;
}

static int64_t start_of(const struct margin *m, uint32_t i)
{
    return i > 0 ? m->steps[i - 1].until_us : m->from_us;
}

/* What the judges lose if steps i and i + 1 become one: the rise of the lower step, weighted by its
 * length relative to its age. Old steps count less, because trims have judged them already. */
static int64_t cost_of_merge(const struct margin *m, uint32_t i)
{
    const struct margin_step *s = m->steps;
    const uint32_t lower = s[i].error_us < s[i + 1].error_us ? i : i + 1;
    const int64_t rise_us = max(s[i].error_us, s[i + 1].error_us) - s[lower].error_us;
    const int64_t length_us = s[lower].until_us - start_of(m, lower);
    const int64_t age_us = s[m->n - 1].until_us - start_of(m, lower);

    return rise_us / max(age_us / max(length_us, INT64_C(1)), INT64_C(1));
}

static void merge_cheapest(struct margin *m)
{
    uint32_t best = 0;
    for (uint32_t i = 1; i + 1 < m->n; i++) {
        if (cost_of_merge(m, i) < cost_of_merge(m, best)) {
            best = i;
        }
    }

    struct margin_step *s = &m->steps[best];
    s[1].error_us = max(s[0].error_us, s[1].error_us);
    m->n--;
    memmove(s, s + 1, (m->n - best) * sizeof *s);
}

void margin_raise(struct margin *m, int64_t from_us, int64_t until_us, int64_t error_us)
{
    struct margin_step step = {until_us, error_us};
    if (m->n == 0) {
        m->from_us = from_us;
    }

    /* The new step takes over what earlier steps say about its time. */
    while (m->n > 0 && m->steps[m->n - 1].until_us > from_us) {
        struct margin_step *last = &m->steps[m->n - 1];
        step.until_us = max(step.until_us, last->until_us);
        step.error_us = max(step.error_us, last->error_us);
        last->until_us = from_us;
        if (start_of(m, m->n - 1) >= from_us) {
            m->n--;
        }
    }

    if (m->n == MARGIN_STEPS_MAX) {
        merge_cheapest(m);
    }
    m->steps[m->n++] = step;
}

int64_t margin_at(const struct margin *m, int64_t at)
{
    ASSERT(m->n > 0);

    const struct margin_step *s = m->steps;
    while (s < &m->steps[m->n - 1] && s->until_us < at) {
        s++;
    }
    return s->error_us + margin_drift_us(max(at - s->until_us, INT64_C(0)));
}
