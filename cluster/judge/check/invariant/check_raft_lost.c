/* The part of RAFT-3 that names a lost entry. It needs the events raft_entry, which the first two
 * releases and the seeds of the simulation do not record.
 *
 * Unlike raft_safety.h, it rebuilds no whole log. So it also works in a later piece of a long run,
 * which lacks the event that begins a node's log. */
#include "cluster/judge/check/invariant/judges.h"

#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>

/* A traced entry. Those that a node holds and has not yet committed form a stack. */
struct entry {
    const struct event *event;
    struct entry *below;
    const struct event *commit; /* the raft_log that covered it first; NULL: none did */
};

static int64_t index_of(const struct entry *entry)
{
    return event_raft_entry_index(entry->event);
}

static struct entry *pop_from(struct entry *top, int64_t index)
{
    while (top != NULL && index_of(top) >= index) {
        top = top->below;
    }
    return top;
}

/* Mark the entries that a raft_log covers, and take them off the stack. */
static void commit(struct entry **top, const struct event *log)
{
    struct entry **link = top;
    while (*link != NULL && index_of(*link) > event_raft_log_committed(log)) {
        link = &(*link)->below;
    }

    for (struct entry *entry = *link; entry != NULL; entry = entry->below) {
        entry->commit = log;
    }
    *link = NULL;
}

static size_t collect(const struct history *h, struct entry *all)
{
    struct entry *tops[PROCS_MAX + 1] = {NULL};
    size_t n = 0;

    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (e->proc.v > PROCS_MAX) {
            continue;
        }

        struct entry **top = &tops[e->proc.v];
        if (e->kind == EVENT_RAFT_ENTRY && event_raft_entry_term(e) != 0) {
            all[n] = (struct entry){e, pop_from(*top, event_raft_entry_index(e)), NULL};
            *top = &all[n++];
        } else if (e->kind == EVENT_RAFT_ENTRY || e->kind == EVENT_PROCESS_START) {
            *top = NULL;
        } else if (e->kind == EVENT_RAFT_LOG) {
            commit(top, e);
        }
    }
    return n;
}

/* Committed entries come first, by index and then by the time of their commit. */
static int by_commit(const void *a, const void *b)
{
    const struct entry *x = a;
    const struct entry *y = b;
    if (x->commit == NULL || y->commit == NULL) {
        return compare(x->commit == NULL, y->commit == NULL);
    }
    if (index_of(x) != index_of(y)) {
        return compare(index_of(x), index_of(y));
    }
    return compare(x->commit->at.us, y->commit->at.us);
}

/* The entry is lost when the other one is committed, which may be long after that was appended. */
static void report(const struct history *h, const struct event *lost, const struct entry *in_place,
                   struct check_result *ret)
{
    const struct event *other = in_place->event;
    const bool has_words = lost->text[0] != '\0';
    ret->example = check_example_of(in_place->commit);
    check_report(ret, VERDICT_FAIL,
                 "entry %lld of term %lld%s%s%s is lost: %s committed it, and %s committed an "
                 "entry of term %lld in its place",
                 (long long)event_raft_entry_index(lost), (long long)event_raft_entry_term(lost),
                 has_words ? " (" : "", lost->text, has_words ? ")" : "",
                 topology_name(h->topology, lost->proc), topology_name(h->topology, other->proc),
                 (long long)event_raft_entry_term(other));
}

bool check_raft_lost_entry(const struct history *h, struct check_result *ret)
{
    /* A missing event may have been the one that replaced an entry. */
    if (h->gaps > 0) {
        return false;
    }

    size_t most = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        most += h->events[i].kind == EVENT_RAFT_ENTRY;
    }

    struct entry *all = memory_new(most + 1, sizeof *all);
    const size_t n = collect(h, all);
    qsort(all, n, sizeof *all, by_commit);

    bool lost = false;
    for (size_t i = 1; i < n && all[i].commit != NULL && !lost; i++) {
        const struct event *before = all[i - 1].event;
        lost = index_of(&all[i]) == index_of(&all[i - 1]) &&
               event_raft_entry_term(all[i].event) != event_raft_entry_term(before);
        if (lost) {
            report(h, before, &all[i], ret);
        }
    }

    free(all);
    return lost;
}
