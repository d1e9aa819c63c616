#include "cluster/study/impact/baseline.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"

static int by_call(const void *a, const void *b)
{
    const struct baseline_caller *x = a, *y = b;
    return compare(x->call.v, y->call.v);
}

static struct baseline_caller *find(const struct baseline *b, struct call_id call)
{
    if (b->n == 0) {
        return NULL;
    }

    const struct baseline_caller wanted = {.call = call};
    return bsearch(&wanted, b->callers, b->n, sizeof wanted, by_call);
}

static bool is_new_caller(const struct site_state *site, const struct event *e)
{
    return e->kind == EVENT_CALL_BEGIN && event_call_begin_how(e) == CALL_DIALLED &&
           site->devices[e->device.v].kind == SITE_GATEWAYS;
}

struct baseline baseline_begin(const struct site_state *site, const struct event *events, size_t n)
{
    struct baseline all = {0};
    size_t room = 0;
    for (size_t i = 0; i < n; i++) {
        if (is_new_caller(site, &events[i])) {
            all.callers = memory_grow(all.callers, all.n, &room, sizeof *all.callers);
            all.callers[all.n++] =
                (struct baseline_caller){.call = events[i].call, .gateway = events[i].device};
        }
    }
    if (all.n == 0) {
        return all;
    }

    qsort(all.callers, all.n, sizeof *all.callers, by_call);
    all.waiting = all.n;
    for (size_t i = 0; i < n; i++) {
        baseline_take(&all, &events[i]);
    }

    size_t kept = 0;
    for (size_t i = 0; i < all.n; i++) {
        if (all.callers[i].fate == BASELINE_WAITS) {
            all.callers[kept++] = all.callers[i];
        }
    }
    all.n = kept;
    return all;
}

void baseline_take(struct baseline *b, const struct event *e)
{
    /* A leg logs its first state when it is answered. */
    if (e->kind != EVENT_CALL_STATE && e->kind != EVENT_CALL_END) {
        return;
    }

    struct baseline_caller *c = find(b, e->call);
    if (c != NULL && c->fate == BASELINE_WAITS && device_id_eq(c->gateway, e->device)) {
        c->fate = e->kind == EVENT_CALL_END ? BASELINE_LEAVES : BASELINE_ANSWERED;
        b->waiting--;
    }
}

bool baseline_loses(const struct baseline *b, struct call_id call)
{
    const struct baseline_caller *c = find(b, call);
    return c != NULL && c->fate == BASELINE_LEAVES;
}
