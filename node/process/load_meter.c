#include "node/process/load_meter.h"

#include "node/base/minmax.h"

#include <stdio.h>

#define GROUPS_IN_OCTAVE 16
#define LATE_US          5000 /* a timer of a healthy machine is less late than this */
#define BOUND_PERCENT    85   /* of a stretch: the generator was busy or late for so long */

void load_meter_begin(struct load_meter *m, const struct load_meter_config *config)
{
    *m = (struct load_meter){
        .config = *config, .runs = true, .measures = true, .since = config->first};
    if (config->busy != NULL) {
        m->busy_before = config->busy();
    }
}

/* -- Counting. -- */

static size_t group_of(int64_t us)
{
    size_t octave = 0;
    for (; us >= INT64_C(2) * GROUPS_IN_OCTAVE; us /= 2) {
        octave++;
    }
    return min(octave * GROUPS_IN_OCTAVE + (size_t)us, (size_t)LOAD_METER_GROUPS - 1);
}

static void add_wait(struct load_meter_group *groups, struct duration waited, uint64_t n)
{
    const int64_t us = max(waited.us, 0);
    struct load_meter_group *g = &groups[group_of(us)];
    g->n += n;
    g->sum_us += us * (int64_t)n;
    g->longest_us = max(g->longest_us, us);
}

void load_meter_succeed(struct load_meter *m, struct duration waited, uint64_t index)
{
    add_wait(m->waits, waited, 1);
    m->succeeded++;

    uint64_t *counted = &m->counted[index % LOAD_METER_ENTRIES];
    if (!m->config.reads && *counted != index) {
        *counted = index;
        m->entries++;
    }
}

void load_meter_give_up(struct load_meter *m, struct duration waited, uint64_t n)
{
    add_wait(m->given_up, waited, n);
}

/* -- Logging. -- */

static void trace(const struct load_meter *m, struct event e)
{
    snprintf(e.text, sizeof e.text, "%s", m->config.reads ? EVENT_LOAD_READS : EVENT_LOAD_WRITES);
    world_trace(m->config.world, &e);
}

static void trace_groups(const struct load_meter *m, struct load_meter_group *groups,
                         enum reason reason)
{
    for (struct load_meter_group *g = groups; g < groups + LOAD_METER_GROUPS; g++) {
        if (g->n == 0) {
            continue;
        }

        const int64_t mean_us = g->sum_us / (int64_t)g->n;
        trace(m, (struct event){.kind = EVENT_LOAD_WAITED,
                                .reason = reason,
                                .value = (int64_t)g->n,
                                .value2 = mean_us,
                                .epoch = (uint32_t)min(g->longest_us - mean_us, UINT32_MAX)});
        *g = (struct load_meter_group){0};
    }
}

/* Whether the generator, and not the cluster, has limited the rate of the stretch. */
static bool take_bound(struct load_meter *m, struct duration length)
{
    if (m->config.busy == NULL) {
        return false;
    }

    const struct duration busy = m->config.busy();
    const int64_t held_us = max(busy.us - m->busy_before.us, m->late.us);
    m->busy_before = busy;
    return held_us * 100 >= length.us * BOUND_PERCENT;
}

static void end_stretch(struct load_meter *m, struct instant now)
{
    const struct duration length = instant_since(now, m->since);
    if (m->measures && length.us > 0) {
        trace(m, (struct event){.kind = EVENT_LOAD_ANSWERED,
                                .reason = take_bound(m, length) ? REASON_FULL : REASON_NONE,
                                .value = (int64_t)m->succeeded,
                                .value2 = length.us,
                                .epoch = m->entries});
    }
    trace_groups(m, m->waits, REASON_NONE);
    trace_groups(m, m->given_up, REASON_TIMEOUT);

    m->since = now;
    m->late.us = 0;
    m->succeeded = 0;
    m->entries = 0;
}

void load_meter_tick(struct load_meter *m, struct instant now, struct duration late)
{
    if (late.us > LATE_US) {
        m->late.us += late.us;
    }
    if (instant_reached(now, load_meter_deadline(m))) {
        end_stretch(m, now);
    }
}

struct instant load_meter_deadline(const struct load_meter *m)
{
    return m->runs ? (struct instant){m->since.us + EVENT_LOAD_STRETCH_US} : INSTANT_NEVER;
}

void load_meter_stop(struct load_meter *m, struct instant now)
{
    if (m->runs) {
        end_stretch(m, now);
    }
    m->measures = false;
}

void load_meter_end(struct load_meter *m, struct instant now)
{
    load_meter_stop(m, now);
    m->runs = false;
}
