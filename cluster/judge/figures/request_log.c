#include "cluster/judge/figures/request_log.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"

static struct request *append(struct request_log *l, const struct request *asked)
{
    if (!l->whole && l->n == 2 * REQUEST_LOG_RECENT) {
        l->n = REQUEST_LOG_RECENT;
        memmove(l->at, l->at + REQUEST_LOG_RECENT, l->n * sizeof *l->at);
    }

    l->at = memory_grow(l->at, l->n, &l->room, sizeof *l->at);
    struct request *r = &l->at[l->n++];
    *r = *asked;
    r->nth = l->asked++;
    r->asked_order = l->events++;
    return r;
}

struct request *request_log_take(struct request_log *l, const struct event *e)
{
    struct request asked;
    if (request_ask(e, &asked)) {
        return append(l, &asked);
    }
    if (!request_is_answer(e)) {
        return NULL;
    }

    for (size_t back = 1; back <= min(l->n, REQUEST_LOG_RECENT); back++) {
        struct request *r = &l->at[l->n - back];
        if (request_answer(r, e)) {
            r->answered_order = l->events++;
            return r;
        }
    }
    return NULL;
}

void request_log_deinit(struct request_log *l)
{
    free(l->at);
    *l = (struct request_log){.n = 0};
}
