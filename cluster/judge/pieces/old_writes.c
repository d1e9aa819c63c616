#include "cluster/judge/pieces/old_writes.h"

#include "node/base/event_values.h"
#include "node/base/memory.h"

static void take_success(struct old_writes *w, const struct event *answer)
{
    const int64_t request = event_request(answer);
    for (; w->done_n < w->n; w->done_n++) {
        struct event *done = &w->at[w->done_n];
        const int64_t operation = event_operation_done_operation(done);
        if (operation > request) {
            return;
        }

        *done = (struct event){.kind = EVENT_OPERATION_DONE,
                               .proc = answer->proc,
                               .incarnation = answer->incarnation,
                               .seq = answer->seq,
                               .at = answer->at,
                               .wall_us = answer->wall_us,
                               .value = operation,
                               .value2 = request};
    }
}

void old_writes_take(struct old_writes *w, const struct event *e)
{
    const bool has_timeout = e->epoch != 0; /* a client that retries logs it */
    if (e->kind == EVENT_WRITE_DUE && !has_timeout) {
        w->at = memory_grow(w->at, w->n, &w->capacity, sizeof *w->at);
        w->at[w->n++] =
            (struct event){.kind = EVENT_OPERATION_DONE, .value = event_write_due_request(e)};
    } else if (e->kind == EVENT_WRITE_ANSWERED && e->reason == REASON_NONE) {
        take_success(w, e);
    }
}
