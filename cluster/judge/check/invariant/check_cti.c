#include "cluster/judge/check/invariant/judges.h"

#include "cluster/judge/check/history/counted.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>
#include <string.h>

/* A CTI_APPLIED event, keyed by PG side and provider. */
struct applied {
    uint16_t proc;
    int64_t provider;
    size_t event;
};

static int by_provider(const void *a, const void *b)
{
    const struct applied *x = a;
    const struct applied *y = b;
    if (x->proc != y->proc) {
        return compare(x->proc, y->proc);
    }
    if (x->provider != y->provider) {
        return compare(x->provider, y->provider);
    }
    return compare(x->event, y->event);
}

/* Whether the PG applied events beyond the gap at index `gap`. It must instead drop the
 * provider. */
static bool skipped_gap(const struct history *h, size_t gap)
{
    static const enum event_kind ends[] = {EVENT_PROVIDER_DOWN, EVENT_PROVIDER_UP,
                                           EVENT_PROCESS_START};
    const struct proc_id side = h->events[gap].proc;
    const struct event *end = &h->events[h->events_n];

    for (size_t i = 0; i < sizeof ends / sizeof ends[0]; i++) {
        const struct event *e = history_next(h, ends[i], side, gap + 1);
        if (e != NULL && e < end) {
            end = e;
        }
    }

    const struct event *e = history_next(h, EVENT_CTI_APPLIED, side, gap + 1);
    while (e != NULL && e < end &&
           event_cti_applied_up_to(e) < event_cti_gap_got(&h->events[gap])) {
        e = history_next(h, EVENT_CTI_APPLIED, side, (size_t)(e - h->events) + 1);
    }
    return e != NULL && e < end;
}

/* All CTI_APPLIED events, sorted by side and provider. */
static struct applied *collect(const struct history *h, size_t *ret_n)
{
    size_t n = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        n += h->events[i].kind == EVENT_CTI_APPLIED;
    }

    struct applied *all = memory_new(n + 1, sizeof all[0]);
    for (size_t i = 0, k = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->kind == EVENT_CTI_APPLIED) {
            all[k++] = (struct applied){e->proc.v, event_cti_applied_provider(e), i};
        }
    }

    qsort(all, n, sizeof all[0], by_provider);
    *ret_n = n;
    return all;
}

void check_cti_1(const struct history *h, struct check_result *ret)
{
    size_t all_n = 0;
    size_t n = 0;
    struct applied *all = collect(h, &all_n);

    uint64_t applied = 0;
    uint64_t backward = 0;
    uint64_t gaps = 0;
    uint64_t skipped = 0;
    uint64_t miscounted = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        bool gap = h->events[i].kind == EVENT_CTI_GAP;
        gaps += gap;
        skipped += check_note_if(&ret->example, gap && skipped_gap(h, i), &h->events[i]);
    }

    int64_t last = 0; /* the last sequence number applied of this provider */
    for (size_t i = 0; i < all_n; i++) {
        const struct event *e = &h->events[all[i].event];
        if (i == 0 || all[i].proc != all[i - 1].proc || all[i].provider != all[i - 1].provider) {
            last = 0;
            n++;
        }

        /* The text is the PG's own count of applied events; older recordings lack it. */
        const bool differs =
            e->text[0] != '\0' && strtoll(e->text, NULL, 10) != event_cti_applied_up_to(e);
        if (differs) {
            miscounted++;
            check_expect(&ret->example, check_example_of(e),
                         "the applied events should number %lld, but were %s",
                         (long long)event_cti_applied_up_to(e), e->text);
        }

        if (event_cti_applied_up_to(e) > last) {
            applied +=
                history_covers(h, e->at.us) ? (uint64_t)(event_cti_applied_up_to(e) - last) : 0;
            last = event_cti_applied_up_to(e);
        } else {
            check_expect(&ret->example, check_example_of(e),
                         "the next event should be after number %lld, but was number %lld",
                         (long long)last, (long long)event_cti_applied_up_to(e));
            backward++;
        }
    }
    free(all);

    if (backward + skipped + miscounted > 0) {
        ret->cases.judged = applied;
        check_fail(ret,
                   "%llu %s an event was applied again; %llu %s skipped; "
                   "%llu %s the number of the last event was not the number of those applied",
                   COUNTED(backward, "time", "times"), COUNTED(skipped, "gap was", "gaps were"),
                   COUNTED(miscounted, "time", "times"));
        return;
    }

    check_report(ret, check_verdict(ret, applied, 0),
                 "%llu %s of %llu %s applied in order; %llu %s, none skipped",
                 COUNTED(applied, "event", "events"), COUNTED(n, "provider", "providers"),
                 COUNTED(gaps, "gap", "gaps"));
}

void check_cti_2(const struct history *h, struct check_result *ret)
{
    uint64_t opened = 0;
    uint64_t bad = 0;
    const struct event *first = NULL;
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        bool link = e->kind == EVENT_LINK_UP && strcmp(e->text, "jtapi") == 0;
        const struct topology_proc *p = topology_proc_of(h->topology, e->proc);
        if ((e->kind != EVENT_PROVIDER_UP && !link) || p == NULL || p->kind != PROC_PG) {
            continue;
        }

        opened += e->kind == EVENT_PROVIDER_UP && history_covers(h, e->at.us);
        if (!proc_id_eq(e->peer, p->ctimanager_node)) {
            if (bad == 0) {
                first = e;
            }
            bad++;
        }
    }

    if (bad > 0) {
        ret->example = check_example_of(first);
        ret->cases.judged = opened;
        check_report(ret, VERDICT_FAIL, "%s opened a provider at %s, which is not its CTI Manager",
                     topology_name(h->topology, first->proc),
                     topology_name(h->topology, first->peer));
        return;
    }

    check_report(ret, check_verdict(ret, opened, 0), "%llu %s opened, each at its own CTI Manager",
                 COUNTED(opened, "provider", "providers"));
}
