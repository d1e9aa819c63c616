#include "cluster/judge/check/history/awake.h"

#include "node/base/minmax.h"

static bool is_hang_of(const struct history_outage *o, struct proc_id proc)
{
    return proc_id_eq(o->proc, proc) && fault_row(o->fault)->life == FAULT_LIFE_SLEEPS;
}

int64_t awake_timeout_us(const struct history *h, struct proc_id proc, int64_t from,
                         int64_t timeout_us)
{
    for (HISTORY_OUTAGES(i, h, from, history_plus(from, timeout_us))) {
        const struct history_outage *o = &h->outages[i];
        if (is_hang_of(o, proc)) {
            timeout_us += max(min(o->until, h->end_us) - max(o->from, from), INT64_C(0));
        }
    }
    return timeout_us;
}

/* The last hang of the process that began before `until`, and lasted beyond `from`; or NULL. */
static const struct history_outage *last_hang(const struct history *h, struct proc_id proc,
                                              int64_t from, int64_t until)
{
    const struct history_outage *last = NULL;
    for (HISTORY_OUTAGES(i, h, from + 1, until - 1)) {
        if (is_hang_of(&h->outages[i], proc)) {
            last = &h->outages[i];
        }
    }
    return last;
}

int64_t awake_start(const struct history *h, struct proc_id proc, int64_t at, int64_t timeout_us)
{
    int64_t start = at - timeout_us;
    for (const struct history_outage *o; (o = last_hang(h, proc, start, at)) != NULL;) {
        start -= min(o->until, at) - o->from;
        at = o->from;
    }
    return start;
}
