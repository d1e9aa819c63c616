#include "cluster/judge/check/history/eras.h"

#include "node/base/event_values.h"
#include "node/base/minmax.h"

bool eras_take(int64_t *term, const struct event *e)
{
    if (e->kind == EVENT_RAFT_STATE) {
        *term = max(*term, event_raft_state_term(e));
    }
    if (e->kind != EVENT_RAFT_ERA || event_raft_era_term(e) <= *term) {
        return false;
    }

    *term = event_raft_era_term(e);
    return true;
}

const struct event *eras_next(const struct history *h, const struct event *last)
{
    if (h->index.lacks_eras) {
        return NULL;
    }

    int64_t term = last != NULL ? event_raft_era_term(last) : 0;
    for (size_t i = last != NULL ? (size_t)(last - h->events) + 1 : 0; i < h->events_n; i++) {
        if (eras_take(&term, &h->events[i])) {
            return &h->events[i];
        }
    }
    return NULL;
}

static int64_t term_before(const struct history *h, struct proc_id node, size_t place)
{
    const struct event *era = history_last(h, EVENT_RAFT_ERA, node, place);
    return era != NULL ? event_raft_era_term(era) : 0;
}

int64_t eras_term_at(const struct history *h, const struct event *e)
{
    return term_before(h, e->proc, (size_t)(e - h->events));
}

int64_t eras_left_us(const struct history *h, struct proc_id node, const struct event *e)
{
    const size_t place = (size_t)(e - h->events);
    const int64_t term = term_before(h, node, place);

    const struct event *next = history_next(h, EVENT_RAFT_ERA, node, place);
    while (next != NULL && event_raft_era_term(next) == term) {
        next = history_next(h, EVENT_RAFT_ERA, node, (size_t)(next - h->events) + 1);
    }
    return next != NULL ? next->at.us : h->end_us;
}
