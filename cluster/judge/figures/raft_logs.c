#include "cluster/judge/figures/raft_logs.h"

#include "node/base/minmax.h"

#include <string.h>

#define NEAR 4 /* entries around a difference whose content is kept */

/* -- One log. -- */

int64_t raft_logs_last(const struct raft_logs_terms *log)
{
    return log->runs_n > 0 ? log->runs[log->runs_n - 1].last : log->first - 1;
}

static const struct raft_logs_run *run_at(const struct raft_logs_terms *log, int64_t index)
{
    for (uint32_t i = 0; i < log->runs_n && index >= log->first; i++) {
        if (index <= log->runs[i].last) {
            return &log->runs[i];
        }
    }
    return NULL;
}

int64_t raft_logs_term(const struct raft_logs_terms *log, int64_t index)
{
    const struct raft_logs_run *run = run_at(log, index);
    return run != NULL ? run->term : 0;
}

/* Remove the entries from `index` on. */
static void truncate_from(struct raft_logs_terms *log, int64_t index)
{
    if (index <= log->first) {
        *log = (struct raft_logs_terms){.first = index};
        return;
    }

    const struct raft_logs_run *run = run_at(log, index - 1);
    if (run != NULL) {
        log->runs_n = (uint32_t)(run - log->runs) + 1;
        log->runs[log->runs_n - 1].last = index - 1;
    }
}

/* Remove the entries before `index`. */
static void forget_before(struct raft_logs_terms *log, int64_t index)
{
    uint32_t gone = 0;
    while (gone < log->runs_n && log->runs[gone].last < index) {
        gone++;
    }

    log->runs_n -= gone;
    memmove(log->runs, log->runs + gone, log->runs_n * sizeof log->runs[0]);
    log->first = max(log->first, index);
}

void raft_logs_append(struct raft_logs_terms *log, int64_t index, int64_t term)
{
    truncate_from(log, index);
    if (log->runs_n > 0 && log->runs[log->runs_n - 1].term == term) {
        log->runs[log->runs_n - 1].last = index;
        return;
    }

    if (log->runs_n == RAFT_LOGS_TERMS) {
        forget_before(log, log->runs[0].last + 1);
    }
    log->runs[log->runs_n++] = (struct raft_logs_run){index, term};
}

/* -- All logs. -- */

int64_t raft_logs_conflict(const struct raft_logs_terms *a, const struct raft_logs_terms *b)
{
    for (int64_t index = max(a->first, b->first);;) {
        const struct raft_logs_run *x = run_at(a, index);
        const struct raft_logs_run *y = run_at(b, index);
        if (x == NULL || y == NULL) {
            return INT64_MAX;
        }
        if (x->term != y->term) {
            return index;
        }
        index = min(x->last, y->last) + 1;
    }
}

static bool takes_part(const struct raft_logs *l, const struct site_state *site, uint16_t v)
{
    return l->nodes[v].known && members_of(site->members, (struct proc_id){v}) != MEMBERSHIP_SPARE;
}

struct raft_logs_difference raft_logs_compare(const struct raft_logs *l,
                                              const struct site_state *site)
{
    int64_t conflict = INT64_MAX, shortest = INT64_MAX, longest = 0;
    for (uint16_t a = 1; a <= NODES_MAX; a++) {
        if (!takes_part(l, site, a)) {
            continue;
        }

        shortest = min(shortest, raft_logs_last(&l->nodes[a].log));
        longest = max(longest, raft_logs_last(&l->nodes[a].log));
        for (uint16_t b = 1; b < a; b++) {
            if (takes_part(l, site, b)) {
                conflict = min(conflict, raft_logs_conflict(&l->nodes[a].log, &l->nodes[b].log));
            }
        }
    }

    const int64_t any = min(conflict, shortest < longest ? shortest + 1 : INT64_MAX);
    return (struct raft_logs_difference){any != INT64_MAX ? any : 0,
                                         conflict != INT64_MAX ? conflict : 0};
}

static bool is_near(int64_t index, int64_t difference)
{
    return difference != 0 && index >= difference - NEAR && index <= difference + NEAR;
}

/* Forget the oldest content that is not beside a difference between the logs. */
static void evict(struct raft_logs *l, const struct site_state *site)
{
    const struct raft_logs_difference difference = raft_logs_compare(l, site);
    struct raft_logs_content *oldest = &l->contents[l->contents_n - 1];
    int64_t oldest_index = INT64_MAX;

    for (struct raft_logs_content *c = l->contents; c < l->contents + l->contents_n; c++) {
        if (c->index < oldest_index && !is_near(c->index, difference.any) &&
            !is_near(c->index, difference.conflict)) {
            oldest = c;
            oldest_index = c->index;
        }
    }
    *oldest = l->contents[--l->contents_n];
}

static void note_content(struct raft_logs *l, const struct site_state *site, const struct event *e)
{
    const int64_t index = event_raft_entry_index(e), term = event_raft_entry_term(e);
    struct raft_logs_content *c = l->contents;
    while (c < l->contents + l->contents_n && (c->index != index || c->term != term)) {
        c++;
    }

    if (c == l->contents + l->contents_n) {
        *c = (struct raft_logs_content){.index = index, .term = term};
        l->contents_n++;
    }
    if (c->text[0] == '\0' && e->epoch < LOG_ENTRY_COUNT) {
        c->kind = (enum log_entry)e->epoch;
        memcpy(c->text, e->text, sizeof c->text);
    }

    if (l->contents_n > RAFT_LOGS_CONTENTS) {
        evict(l, site);
    }
}

static void take_entry(struct raft_logs *l, const struct site_state *site, const struct event *e)
{
    struct raft_logs_node *node = &l->nodes[e->proc.v];
    const int64_t index = event_raft_entry_index(e);
    if (index < 0 || index == INT64_MAX) {
        return; /* the file is damaged */
    }

    if (event_raft_entry_term(e) == 0) {
        node->log = (struct raft_logs_terms){.first = index + 1};
        node->compacted = index;
    } else {
        if (!node->known) {
            node->log.first = index; /* the recording begins in the middle of the log */
        }
        raft_logs_append(&node->log, index, event_raft_entry_term(e));
        note_content(l, site, e);
    }
    node->known = true;
}

void raft_logs_take(struct raft_logs *l, const struct site_state *site, const struct event *e)
{
    if (e->proc.v > NODES_MAX) {
        return;
    }

    struct raft_logs_node *node = &l->nodes[e->proc.v];
    if (e->kind == EVENT_RAFT_ENTRY) {
        take_entry(l, site, e);
    } else if (e->kind == EVENT_RAFT_LOG) {
        node->compacted = e->epoch;
    } else if (e->kind == EVENT_RAFT_TRUNCATED && event_raft_truncated_index(e) > 0) {
        node->dropped = node->log;
        node->dropped_us = e->at.us;
        forget_before(&node->dropped, event_raft_truncated_index(e));
        truncate_from(&node->log, event_raft_truncated_index(e));
    }
}
