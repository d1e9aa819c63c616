#include "cluster/check/judges.h"

#include <stdlib.h>
#include <string.h>

/* What a side applied of one provider. */
struct applied {
    uint16_t proc;
    int64_t provider;
    size_t event;
};

static int by_provider(const void *a, const void *b)
{
    const struct applied *x = a, *y = b;
    if (x->proc != y->proc) {
        return x->proc < y->proc ? -1 : 1;
    }
    if (x->provider != y->provider) {
        return x->provider < y->provider ? -1 : 1;
    }
    return (x->event > y->event) - (x->event < y->event);
}

/* After a gap the PG must give its provider up: the next word about it is that it is down. */
static bool passed_over(const struct history *h, size_t gap)
{
    static const enum event_kind ends[] = {EVENT_PROVIDER_DOWN, EVENT_PROVIDER_UP,
                                           EVENT_PROCESS_START};
    const struct proc_id side = h->events[gap].proc;
    const struct event *end = &h->events[h->events_n];
    for (size_t i = 0; i < sizeof ends / sizeof ends[0]; i++) {
        const struct event *e = history_next(h, ends[i], side, gap + 1);
        end = e != NULL && e < end ? e : end;
    }
    const struct event *e = history_next(h, EVENT_CTI_APPLIED, side, gap + 1);
    while (e != NULL && e < end && e->value < h->events[gap].value2) {
        e = history_next(h, EVENT_CTI_APPLIED, side, (size_t)(e - h->events) + 1);
    }
    return e != NULL && e < end;
}

/* All of it, provider after provider; NULL: out of memory. */
static struct applied *collect(const struct history *h, size_t *ret_n)
{
    size_t n = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        n += h->events[i].kind == EVENT_CTI_APPLIED ? 1 : 0;
    }
    struct applied *all = calloc(n + 1, sizeof all[0]);
    for (size_t i = 0, k = 0; all != NULL && i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->kind == EVENT_CTI_APPLIED) {
            all[k++] = (struct applied){e->proc.v, e->value2, i};
        }
    }
    if (all != NULL) {
        qsort(all, n, sizeof all[0], by_provider);
    }
    *ret_n = n;
    return all;
}

void check_cti_1(const struct history *h, struct check_result *ret)
{
    size_t all_n = 0, n = 0;
    struct applied *all = collect(h, &all_n);
    if (all == NULL) {
        check_say(ret, VERDICT_INCONCLUSIVE, "out of memory");
        return;
    }
    uint64_t applied = 0, backward = 0, gaps = 0, silent = 0, miscounted = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        bool gap = h->events[i].kind == EVENT_CTI_GAP;
        gaps += gap ? 1 : 0;
        silent += gap && passed_over(h, i) ? 1 : 0;
    }
    int64_t last = 0; /* of this provider */
    for (size_t i = 0; i < all_n; i++) {
        const struct event *e = &h->events[all[i].event];
        if (i == 0 || all[i].proc != all[i - 1].proc || all[i].provider != all[i - 1].provider) {
            last = 0;
            n++;
        }
        /* The PG counts what it applies; a record from before that says nothing. */
        miscounted += e->text[0] != '\0' && strtoll(e->text, NULL, 10) != e->value ? 1 : 0;
        backward += e->value <= last ? 1 : 0;
        applied += e->value > last ? (uint64_t)(e->value - last) : 0;
        last = e->value > last ? e->value : last;
    }
    free(all);
    if (backward + silent + miscounted > 0) {
        check_say(ret, VERDICT_FAIL,
                  "%llu times an event was applied again, %llu gaps were skipped, %llu times "
                  "the number of the last event was not the number of those applied",
                  (unsigned long long)backward, (unsigned long long)silent,
                  (unsigned long long)miscounted);
        return;
    }
    check_say(ret, check_verdict(applied, 0),
              "%llu events of %zu providers applied in order; %llu gaps, none skipped",
              (unsigned long long)applied, n, (unsigned long long)gaps);
}

void check_cti_2(const struct history *h, struct check_result *ret)
{
    uint64_t opened = 0, bad = 0;
    const struct event *first = NULL;
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        bool link = e->kind == EVENT_LINK_UP && strcmp(e->text, "jtapi") == 0;
        const struct topology_proc *p = topology_proc_of(h->topology, e->proc);
        if ((e->kind != EVENT_PROVIDER_UP && !link) || p == NULL || p->kind != PROC_PG) {
            continue;
        }
        opened += e->kind == EVENT_PROVIDER_UP ? 1 : 0;
        if (!proc_id_eq(e->peer, p->ctimanager_node)) {
            first = bad++ == 0 ? e : first;
        }
    }
    if (bad > 0) {
        check_say(ret, VERDICT_FAIL, "%s opened a provider at %s, which is not its CTI Manager",
                  topology_name(h->topology, first->proc), topology_name(h->topology, first->peer));
        return;
    }
    check_say(ret, check_verdict(opened, 0), "%llu providers opened, each at its own CTI Manager",
              (unsigned long long)opened);
}
