#include "cluster/judge/check/invariant/own_requests.h"

#include "cluster/judge/check/history/eras.h"
#include "node/base/checksum.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/raft_only.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define BEFORE_ALL INT64_MIN

/* The operations on one number, and the event that answered each; NULL if none did. */
struct register_history {
    struct linear_op *ops;
    const struct event **answers;
    size_t n;
};

static bool is_asked(const struct event *e)
{
    return e->kind == EVENT_FORWARD_ASKED ||
           (e->kind == EVENT_FORWARD_READ_ASKED && !event_forward_read_asked_local(e));
}

static size_t key_length(const struct event *e)
{
    return strcspn(e->text, "=");
}

static bool has_same_key(const struct event *a, const struct event *b)
{
    return key_length(a) == key_length(b) && strncmp(a->text, b->text, key_length(a)) == 0;
}

/* "" if the number has none. */
static const char *value_of(const struct event *e)
{
    const char *equals = strchr(e->text, '=');
    return equals != NULL ? equals + 1 : "";
}

static uint64_t content_of(const struct event *e)
{
    const char *value = value_of(e);
    return value[0] != '\0' ? checksum_fnv1a(CHECKSUM_BEGIN, value, strlen(value)) : 0;
}

static const struct event *find_answer(const struct history *h, const struct event *asked)
{
    const enum event_kind kind =
        asked->kind == EVENT_FORWARD_ASKED ? EVENT_FORWARD_ANSWERED : EVENT_FORWARD_READ_ANSWERED;

    const struct event *e = asked;
    do {
        e = history_next(h, kind, asked->proc, (size_t)(e - h->events) + 1);
    } while (e != NULL && event_request(e) != event_request(asked));
    return e != NULL && incarnation_eq(e->incarnation, asked->incarnation) ? e : NULL;
}

static void add(struct register_history *r, struct linear_op op, const struct event *answer)
{
    r->ops = memory_more(r->ops, r->n + 1, sizeof *r->ops);
    r->answers = memory_more(r->answers, r->n + 1, sizeof(const struct event *));
    r->ops[r->n] = op;
    r->answers[r->n++] = answer;
}

static void add_request(const struct history *h, const struct event *asked,
                        struct register_history *r)
{
    const struct event *answer = find_answer(h, asked);
    const bool succeeded = answer != NULL && answer->reason == REASON_NONE;
    const bool writes = asked->kind == EVENT_FORWARD_ASKED;
    if (writes ? answer != NULL && event_reason_refuses_write(answer->reason) : !succeeded) {
        return;
    }

    const int64_t margin_us = history_clock_margin_us(h);
    add(r,
        (struct linear_op){.kind = writes ? LINEAR_WRITE : LINEAR_READ,
                           .call = asked->at.us - margin_us,
                           .answer = succeeded ? answer->at.us + margin_us : LINEAR_NEVER,
                           .counter = content_of(writes ? asked : answer)},
        succeeded ? answer : NULL);
}

/* A simulation begins without any value. Real processes may have kept some. */
static void collect(const struct history *h, const struct event *first, struct register_history *r)
{
    if (h->exact) {
        add(r, (struct linear_op){.kind = LINEAR_WRITE, .call = BEFORE_ALL, .answer = BEFORE_ALL},
            NULL);
    }

    for (const struct event *e = first; e < h->events + h->events_n; e++) {
        if (is_asked(e) && has_same_key(e, first)) {
            add_request(h, e, r);
        }
    }
}

static void blame(const struct history *h, const struct event *read, struct writes_findings *f)
{
    if (read == NULL || (f->wrong != NULL && f->wrong < read)) {
        return;
    }

    f->wrong = read;
    snprintf(f->violation, sizeof f->violation,
             "no order explains the answers about %.*s: at %+.3f s a linearizable read at %s found "
             "%s",
             (int)key_length(read), read->text, (double)(read->at.us - h->begin_us) / 1e6,
             topology_name(h->topology, read->proc),
             content_of(read) != 0 ? value_of(read) : "nothing");
}

static void judge_key(const struct history *h, const struct event *first, struct linear *search,
                      struct writes_findings *f)
{
    struct register_history r = {.n = 0};
    collect(h, first, &r);

    uint64_t reads = 0;
    for (size_t i = 0; i < r.n; i++) {
        reads += r.ops[i].kind == LINEAR_READ;
        f->acknowledged += r.ops[i].kind == LINEAR_WRITE && r.answers[i] != NULL;
    }
    f->reads += reads;

    size_t where = 0;
    const enum linear_verdict verdict =
        reads > 0 ? linear_check(search, r.ops, r.n, false, &where) : LINEAR_YES;
    if (verdict == LINEAR_BEYOND) {
        f->unjudged += reads;
    } else if (verdict == LINEAR_NO) {
        blame(h, r.answers[where], f);
    }

    free(r.ops);
    free(r.answers);
}

static bool writes_alike(const struct event *e, enum event_kind kind, const struct event *write)
{
    return e->kind == kind && strcmp(e->text, write->text) == 0;
}

/* A client may send a write again, and a server that restarts applies its log again. So this counts
 * the requests, and the applications in each life of a server. */
static void find_repetition(const struct event *const *all, size_t n, const struct event *write,
                            struct writes_findings *f)
{
    const struct event *last[PROCS_MAX + 1] = {NULL};
    uint64_t applied[PROCS_MAX + 1] = {0};
    uint64_t asked = 0;

    for (size_t i = 0; i < n; i++) {
        const struct event *e = all[i];
        asked += writes_alike(e, EVENT_FORWARD_ASKED, write);
        if (!writes_alike(e, EVENT_CONFIG_WRITTEN, write) || e->proc.v > PROCS_MAX) {
            continue;
        }

        const struct event *before = last[e->proc.v];
        last[e->proc.v] = e;
        if (before == NULL || !incarnation_eq(before->incarnation, e->incarnation)) {
            applied[e->proc.v] = 1;
        } else if (++applied[e->proc.v] > asked && (f->wrong == NULL || e < f->wrong)) {
            f->wrong = e;
            snprintf(f->violation, sizeof f->violation,
                     "the write %s was applied twice: as entry %lld of the log, and as entry %lld",
                     e->text, (long long)event_config_written_index(before),
                     (long long)event_config_written_index(e));
        }
    }
}

/* Only in a simulated exercise is every write of a forward logged as a request. */
static void find_repetitions(const struct history *h, struct writes_findings *f)
{
    if (!h->exact || !raft_only(h->topology)) {
        return;
    }

    const struct event **all = memory_new(h->events_n + 1, sizeof(const struct event *));
    size_t n = 0;
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (e->kind == EVENT_FORWARD_ASKED || e->kind == EVENT_CONFIG_WRITTEN) {
            all[n++] = e;
        }
    }

    for (size_t i = 0; i < n; i++) {
        if (all[i]->kind == EVENT_FORWARD_ASKED) {
            find_repetition(all, n, all[i], f);
        }
    }
    free(all);
}

void own_requests_judge(const struct history *h, struct linear *search,
                        struct writes_findings *findings)
{
    /* A write may be missing from the recording, or undone by a recovery. */
    if (h->gaps > 0 || h->part.cut_us != 0 || eras_next(h, NULL) != NULL) {
        return;
    }

    const struct event **firsts = NULL;
    size_t n = 0;
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        size_t i = 0;
        while (is_asked(e) && i < n && !has_same_key(e, firsts[i])) {
            i++;
        }

        if (is_asked(e) && i == n) {
            firsts = memory_more(firsts, n + 1, sizeof(const struct event *));
            firsts[n++] = e;
            judge_key(h, e, search, findings);
        }
    }
    free(firsts);

    find_repetitions(h, findings);
}
