#include "cluster/judge/check/history/raft_safety.h"

#include "cluster/judge/check/history/eras.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/plural.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct entry {
    int64_t index, term;
    int64_t commit_term; /* of the node that committed it first */
    const struct event *event;
};

/* By index. An entry that was not traced has the term of the next one that was. */
struct log {
    struct entry *at;
    size_t n, room;
    int64_t base; /* the entries up to here are in a snapshot, or before the recording */
};

struct node {
    struct log log;
    bool known, leads;
    int64_t term, committed;
    uint64_t lacked; /* committed entries that it lacked at the last recovery */
};

struct cluster_logs {
    struct node nodes[NODES_MAX + 1];
    struct log committed;    /* in the present era */
    const struct event *era; /* a recovery whose survivor has not led yet */
    bool recovered, untraced;
    uint64_t given_up;
    struct raft_safety found;
};

/* -- One log. -- */

static size_t count_up_to(const struct log *log, int64_t index)
{
    size_t low = 0, high = log->n;
    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (log->at[middle].index <= index) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

/* The traced entry that gives the term at `index`; NULL if the log does not hold that index. */
static const struct entry *find(const struct log *log, int64_t index)
{
    if (index <= log->base) {
        return NULL;
    }

    const size_t place = count_up_to(log, index - 1);
    return place < log->n ? &log->at[place] : NULL;
}

static int64_t last_of(const struct log *log)
{
    return log->n > 0 ? log->at[log->n - 1].index : log->base;
}

static void append(struct log *log, struct entry entry)
{
    if (log->n == log->room) {
        log->room = 2 * log->room + 16;
        log->at = memory_more(log->at, log->room, sizeof *log->at);
    }
    log->at[log->n++] = entry;
}

static bool lacks(const struct log *log, const struct entry *entry)
{
    const struct entry *own = find(log, entry->index);
    return entry->index > log->base && (own == NULL || own->term != entry->term);
}

/* Remove the entries from `index` on. Untraced ones before it keep their term. */
static void truncate_from(struct log *log, int64_t index)
{
    const size_t old_n = log->n;
    log->n = count_up_to(log, index - 1);
    if (log->n < old_n && last_of(log) < index - 1) {
        log->at[log->n++].index = index - 1;
    }
}

/* -- The properties. -- */

static void note(struct raft_safety_property *p, const struct event *e,
                 const struct entry *against_or_null)
{
    p->tested++;
    if (against_or_null != NULL && p->broken_by == NULL) {
        p->broken_by = e;
        p->entry = against_or_null->event;
    }
}

static bool contents_differ(const struct event *a, const struct event *b)
{
    return event_raft_entry_index(a) == event_raft_entry_index(b) && a->text[0] != '\0' &&
           b->text[0] != '\0' && strcmp(a->text, b->text) != 0;
}

/* If equal entries always follow equal terms, the logs are equal up to them, by induction. */
static void test_matching(struct cluster_logs *c, const struct node *node,
                          const struct entry *entry)
{
    const struct entry *before = find(&node->log, entry->index - 1);
    for (const struct node *other = c->nodes; other <= c->nodes + NODES_MAX; other++) {
        const struct entry *twin = find(&other->log, entry->index);
        if (other == node || twin == NULL || twin->term != entry->term) {
            continue;
        }

        const struct entry *before_twin = find(&other->log, entry->index - 1);
        const bool differ =
            contents_differ(entry->event, twin->event) ||
            (before != NULL && before_twin != NULL && before->term != before_twin->term);
        note(&c->found.matching, entry->event, differ ? twin : NULL);
    }
}

static void test_completeness(struct cluster_logs *c, const struct node *leader,
                              const struct event *e)
{
    for (size_t i = count_up_to(&c->committed, leader->log.base); i < c->committed.n; i++) {
        const struct entry *entry = &c->committed.at[i];
        if (entry->commit_term < leader->term) {
            note(&c->found.completeness, e, lacks(&leader->log, entry) ? entry : NULL);
        }
    }
}

/* -- Events. -- */

static void take_entry(struct cluster_logs *c, struct node *node, const struct event *e)
{
    const struct entry entry = {event_raft_entry_index(e), event_raft_entry_term(e), 0, e};
    struct log *log = &node->log;
    if (entry.term == 0) {
        log->n = 0;
        log->base = entry.index;
        node->known = true;
    }
    if (!node->known || entry.index <= log->base) {
        return;
    }

    if (node->leads) {
        note(&c->found.append_only, e, find(log, entry.index));
    }
    c->untraced = c->untraced || entry.index - 1 > last_of(log);
    truncate_from(log, entry.index);
    append(log, entry);
    test_matching(c, node, &entry);
}

static void take_commit(struct cluster_logs *c, struct node *node, int64_t committed)
{
    const size_t end = count_up_to(&node->log, committed);
    for (size_t i = count_up_to(&node->log, node->committed); i < end; i++) {
        struct entry entry = node->log.at[i];
        entry.commit_term = node->term;
        if (entry.index > last_of(&c->committed)) {
            append(&c->committed, entry);
        } else {
            c->found.repeated_commits++;
        }
    }
    node->committed = committed;
}

static void take_state(struct cluster_logs *c, struct node *node, const struct event *e)
{
    node->leads = event_raft_state_state(e) == RAFT_STATE_LEADER;
    node->term = event_raft_state_term(e);
    if (!node->leads || !node->known) {
        return;
    }

    /* The survivor is the only voter of its era, and so the first leader. */
    if (c->era != NULL && node->term >= event_raft_era_term(c->era)) {
        c->given_up += node->lacked;
        c->era = NULL;
    }
    test_completeness(c, node, e);
}

static void take_recovery(struct cluster_logs *c, const struct event *era)
{
    for (struct node *node = c->nodes; node <= c->nodes + NODES_MAX; node++) {
        node->lacked = 0;
        for (size_t i = 0; i < c->committed.n; i++) {
            node->lacked += lacks(&node->log, &c->committed.at[i]);
        }
    }

    c->untraced = c->untraced || c->era != NULL || c->committed.n == 0;
    c->committed.n = 0;
    c->committed.base = event_raft_era_index(era);
    c->era = era;
    c->recovered = true;
}

static void take(struct cluster_logs *c, const struct event *e)
{
    struct node *node = &c->nodes[e->proc.v];
    if (e->kind == EVENT_PROCESS_START) {
        node->leads = false;
    } else if (e->kind == EVENT_RAFT_STATE) {
        take_state(c, node, e);
    } else if (e->kind == EVENT_RAFT_ENTRY) {
        take_entry(c, node, e);
    } else if (e->kind == EVENT_RAFT_LOG) {
        take_commit(c, node, event_raft_log_committed(e));
    }
}

/* On real processes an era may begin from a backup, whose entries the run does not show. */
static void describe_loss(const struct history *h, struct cluster_logs *c)
{
    char *text = c->found.loss;
    if (!h->exact || c->untraced || c->era != NULL) {
        snprintf(text, RAFT_SAFETY_LOSS_LEN,
                 "a recovery or a restore may have given up committed entries");
        return;
    }

    snprintf(text, RAFT_SAFETY_LOSS_LEN, "%llu committed %s given up by the recovery",
             (unsigned long long)c->given_up, plural_of(c->given_up, "entry was", "entries were"));
}

struct raft_safety raft_safety_of(const struct history *h)
{
    struct cluster_logs c = {.untraced = h->part.cut_us != 0};
    const struct event *era = eras_next(h, NULL);

    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e == era) {
            take_recovery(&c, e);
            era = eras_next(h, e);
        } else if (e->proc.v <= NODES_MAX && h->gaps == 0) {
            take(&c, e);
        }
    }
    if (c.recovered) {
        describe_loss(h, &c);
    }

    for (size_t v = 0; v <= NODES_MAX; v++) {
        free(c.nodes[v].log.at);
    }
    free(c.committed.at);
    return c.found;
}
