#include "cluster/judge/check/history/revision.h"

#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

static_assert(REVISION_1_3 == EVENT_SERVICE_REVISION, "each revision has a name");

const char *revision_release(enum revision revision)
{
    static const char *const releases[] = {[REVISION_ANY] = "0.1.0",
                                           [REVISION_1_1] = "1.1.0",
                                           [REVISION_1_2] = "1.2.0",
                                           [REVISION_1_3] = "1.3.0"};
    return releases[revision];
}

static bool is_before(const struct event *start, enum revision revision)
{
    return event_service_start_revision(start) < (int64_t)revision;
}

bool revision_holds(const struct history *h, enum revision revision, int64_t at)
{
    const size_t end = history_from(h, at + 1);
    bool known = false;
    PROC_SET_EACH (proc, proc_set_all(h->topology)) {
        const struct event *start = history_last(h, EVENT_SERVICE_START, proc, end);
        if (start != NULL && is_before(start, revision)) {
            return false;
        }
        known = known || start != NULL;
    }
    return known;
}

static int64_t node_reached_us(const struct history *h, struct proc_id node, enum revision revision)
{
    int64_t next_start_us = HISTORY_FOREVER;
    for (const struct event *start = history_last(h, EVENT_SERVICE_START, node, h->events_n);
         start != NULL;
         start = history_last(h, EVENT_SERVICE_START, node, (size_t)(start - h->events))) {
        if (is_before(start, revision)) {
            return next_start_us;
        }
        next_start_us = start->at.us;
    }
    return 0;
}

int64_t revision_reached_us(const struct history *h, enum revision revision)
{
    if (revision == REVISION_ANY) {
        return 0;
    }
    if (!revision_holds(h, revision, h->end_us)) {
        return HISTORY_FOREVER;
    }

    int64_t reached_us = 0;
    PROC_SET_EACH (proc, proc_set_all(h->topology)) {
        reached_us = max(reached_us, node_reached_us(h, proc, revision));
    }
    return reached_us;
}

bool revision_was_lacking(const struct history *h, enum revision revision)
{
    PROC_SET_EACH (proc, proc_set_all(h->topology)) {
        const struct event *first = history_next(h, EVENT_SERVICE_START, proc, 0);
        if (first != NULL && is_before(first, revision)) {
            return true;
        }
    }
    return false;
}
