/* One client makes all requests, so the order of its events is exact. The time of an operation is
 * therefore the index of its event, and needs no margin for clocks. */
#include "cluster/judge/check/invariant/writes.h"

#include "cluster/judge/check/history/eras.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/workload_key.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define BEFORE_ALL    (-1) /* the call of an operation that is not recorded */
#define CONTENT_LEN   128
#define ANSWERS_SHOWN 2 /* of the writes, and as many of the reads */

/* Either event may be NULL. */
struct request {
    const struct event *asked, *answered;
};

struct key_history {
    const struct history *h;
    const struct event **events; /* sorted by request */
    size_t events_n;
    struct linear_op *ops;
    size_t ops_n;
};

static bool is_answer(const struct event *e)
{
    return e->kind == EVENT_WRITE_ANSWERED || e->kind == EVENT_READ_ANSWERED;
}

static bool is_request(const struct event *e)
{
    return e->kind == EVENT_WRITE_ASKED || e->kind == EVENT_READ_ASKED || is_answer(e);
}

static bool is_applied(const struct event *e)
{
    /* Older nodes log no index, and deletions are not distinct. */
    return e->kind == EVENT_CONFIG_WRITTEN && workload_key_is(e->text) &&
           event_config_written_index(e) != 0 && e->text[strlen(e->text) - 1] != '=';
}

static int by_text(const void *a, const void *b)
{
    const struct event *x = *(const struct event *const *)a;
    const struct event *y = *(const struct event *const *)b;
    int order = strcmp(x->text, y->text);
    if (order == 0 && is_request(x)) {
        order = compare(event_request(x), event_request(y));
    }
    return order != 0 ? order : compare(x - y, 0);
}

/* The caller frees the list. */
static const struct event **collect(const struct history *h, bool (*wanted)(const struct event *),
                                    size_t *ret_n)
{
    size_t n = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        n += wanted(&h->events[i]);
    }

    const struct event **all = memory_new(n + 1, sizeof all[0]);
    for (size_t i = 0, k = 0; k < n; i++) {
        if (wanted(&h->events[i])) {
            all[k++] = &h->events[i];
        }
    }

    qsort(all, n, sizeof all[0], by_text);
    *ret_n = n;
    return all;
}

/* -- Requests as operations. -- */

/* The request whose first event is the key's `*i`th. Moves `*i` on to the next request. */
static struct request take_request(const struct key_history *k, size_t *i)
{
    struct request r = {NULL, NULL};
    const int64_t number = event_request(k->events[*i]);
    for (; *i < k->events_n && event_request(k->events[*i]) == number; ++*i) {
        if (is_answer(k->events[*i])) {
            r.answered = k->events[*i];
        } else {
            r.asked = k->events[*i];
        }
    }
    return r;
}

static bool succeeded(struct request r, enum event_kind answer)
{
    return r.answered != NULL && r.answered->kind == answer && r.answered->reason == REASON_NONE;
}

static bool was_refused(struct request r)
{
    return r.answered != NULL && event_reason_refuses_write(r.answered->reason);
}

/* Whether a deletion of the key may be missing from the recording, and take effect at any time. */
static bool may_lack_deletions(const struct key_history *k)
{
    const bool incomplete = k->h->gaps > 0 || k->h->part.cut_us != 0;
    return incomplete && workload_key_comes_and_goes(k->events[0]->text);
}

static void add_request(struct key_history *k, struct request r)
{
    const struct event *first = k->h->events;
    struct linear_op op = {.kind = LINEAR_WRITE, .call = BEFORE_ALL, .answer = LINEAR_NEVER};

    /* A write that began before a cut may have been a deletion. settle_content adds any other. */
    if (r.asked == NULL) {
        if (succeeded(r, EVENT_WRITE_ANSWERED)) {
            k->ops[k->ops_n++] = op;
        }
        return;
    }

    op.call = r.asked - first;
    if (r.asked->kind == EVENT_WRITE_ASKED && !was_refused(r)) {
        op.counter = (uint64_t)event_write_asked_content(r.asked);
    } else if (succeeded(r, EVENT_READ_ANSWERED)) {
        op.counter = (uint64_t)event_read_answered_content(r.answered);

        /* A read that finds nothing then stands for such a deletion. */
        op.kind = op.counter == 0 && may_lack_deletions(k) ? LINEAR_WRITE : LINEAR_READ;
    } else {
        return;
    }

    if (r.answered != NULL && r.answered->reason == REASON_NONE) {
        op.answer = max(op.call, r.answered - first);
    }
    k->ops[k->ops_n++] = op;
}

/* The write of a content comes first, and then its reads in the order of their answers. */
static int by_content(const void *a, const void *b)
{
    const struct linear_op *x = a;
    const struct linear_op *y = b;
    if (x->counter != y->counter) {
        return compare(x->counter, y->counter);
    }
    if (x->kind != y->kind) {
        return x->kind == LINEAR_WRITE ? -1 : 1;
    }
    return compare(x->answer, y->answer);
}

/* Whether the recording may lack the write of a content, which is the number of its request. */
static bool may_be_unrecorded(const struct key_history *k, uint64_t content)
{
    size_t i = 0;
    while (i + 1 < k->events_n && is_answer(k->events[i])) {
        i++;
    }

    const bool older = content < (uint64_t)event_request(k->events[i]);
    return k->h->gaps > 0 || (k->h->part.cut_us != 0 && older);
}

/* Contents are distinct, so a write has taken effect when a read returns it. It need not do so
 * before such a read begins, unless it is answered earlier. A write without an answer and without a
 * read can be left out. The search thus has few open operations. */
static void settle_write(struct key_history *k, struct linear_op write,
                         const struct linear_op *reads, size_t reads_n)
{
    if (reads_n > 0) {
        int64_t needed = min(write.answer, reads[0].answer);
        write.answer = max(write.call, needed);
        for (size_t i = 0; i < reads_n; i++) {
            needed = min(needed, reads[i].call);
        }
        write.call = max(write.call, needed);
    }

    if (write.answer != LINEAR_NEVER) {
        k->ops[k->ops_n++] = write;
    }
}

/* `ops` are all operations with one content. */
static void settle_content(struct key_history *k, const struct linear_op *ops, size_t n)
{
    const uint64_t content = ops[0].counter;
    size_t first_read = 0;
    if (content != 0 && ops[0].kind == LINEAR_WRITE) {
        settle_write(k, ops[0], &ops[1], n - 1);
        first_read = 1;
    } else if (content != 0 && may_be_unrecorded(k, content)) {
        k->ops[k->ops_n++] = (struct linear_op){
            .kind = LINEAR_WRITE, .call = BEFORE_ALL, .answer = ops[0].answer, .counter = content};
    }

    for (size_t i = first_read; i < n; i++) {
        k->ops[k->ops_n++] = ops[i];
    }
}

static void settle_contents(struct key_history *k)
{
    struct linear_op *all = k->ops;
    const size_t n = k->ops_n;
    qsort(all, n, sizeof all[0], by_content);
    k->ops = memory_new(2 * n + 1, sizeof k->ops[0]);
    k->ops_n = 0;

    size_t end = 0;
    for (size_t first = 0; first < n; first = end) {
        while (end < n && all[end].counter == all[first].counter) {
            end++;
        }
        settle_content(k, &all[first], end - first);
    }
    free(all);
}

static void forget_at(struct key_history *k, const struct event *e)
{
    const int64_t error_us = 2 * history_clock_margin_us(k->h);
    k->ops = memory_more(k->ops, k->ops_n + 1, sizeof k->ops[0]);
    k->ops[k->ops_n++] =
        (struct linear_op){.kind = LINEAR_ERA,
                           .call = (int64_t)history_from(k->h, e->at.us - error_us),
                           .answer = (int64_t)history_from(k->h, e->at.us + error_us)};
}

/* A recovery or a restore may undo writes. A client that died may have lost the events of some. */
static void add_eras(struct key_history *k)
{
    const struct history *h = k->h;
    for (const struct event *e = eras_next(h, NULL); e != NULL; e = eras_next(h, e)) {
        forget_at(k, e);
    }

    const struct proc_id client = k->events[0]->proc;
    for (const struct event *e = history_next(h, EVENT_PROCESS_START, client, 0); e != NULL;
         e = history_next(h, EVENT_PROCESS_START, client, (size_t)(e - h->events) + 1)) {
        forget_at(k, e);
    }
}

/* -- Violations. -- */

static double seconds(const struct history *h, const struct event *e)
{
    return (double)(e->at.us - h->begin_us) / 1e6;
}

static void describe_content(const struct key_history *k, uint64_t content, char ret[CONTENT_LEN])
{
    snprintf(ret, CONTENT_LEN, "%s", content == 0 ? "nothing" : "a content that nobody wrote");
    for (size_t i = 0; i < k->events_n && content != 0;) {
        const struct request r = take_request(k, &i);
        if (r.asked != NULL && r.asked->kind == EVENT_WRITE_ASKED &&
            (uint64_t)event_write_asked_content(r.asked) == content) {
            snprintf(ret, CONTENT_LEN, "the %swrite of %+.3f s", was_refused(r) ? "refused " : "",
                     seconds(k->h, r.asked));
        }
    }
}

/* The content of the write that `answered` confirms; 0 for a deletion. */
static uint64_t written_by(const struct key_history *k, const struct event *answered)
{
    for (size_t i = 0; i < k->events_n; i++) {
        const struct event *e = k->events[i];
        if (e->kind == EVENT_WRITE_ASKED && event_request(e) == event_request(answered)) {
            return (uint64_t)event_write_asked_content(e);
        }
    }
    return (uint64_t)event_request(answered);
}

/* Append the answers about the key that came before `wrong`, the newest first. Any of them may be
 * the false one: a node may have confirmed a write that it never committed, or answered an earlier
 * read too soon. So the history convicts no node. */
static void add_answers(const struct key_history *k, const struct event *wrong,
                        char text[CHECK_OBSERVED_LEN])
{
    int reads = 0, writes = 0;
    for (const struct event *e = wrong; e > k->h->events && reads + writes < 2 * ANSWERS_SHOWN;) {
        e--;
        const bool is_read = e->kind == EVENT_READ_ANSWERED;
        int *shown = is_read ? &reads : &writes;
        if (!is_answer(e) || e->reason != REASON_NONE || *shown == ANSWERS_SHOWN ||
            strcmp(e->text, wrong->text) != 0) {
            continue;
        }
        ++*shown;

        const size_t used = strlen(text);
        const char *node = topology_name(k->h->topology, e->peer);
        char content[CONTENT_LEN];
        describe_content(k, is_read ? (uint64_t)event_read_answered_content(e) : written_by(k, e),
                         content);
        snprintf(text + used, CHECK_OBSERVED_LEN - used, "%s at %+.3f s %s %s %s",
                 reads + writes == 1 ? "; before that," : ",", seconds(k->h, e), node,
                 is_read ? "found" : "confirmed",
                 !is_read && written_by(k, e) == 0 ? "a deletion" : content);
    }
}

static void blame_read(const struct key_history *k, const struct linear_op *read,
                       struct writes_findings *f)
{
    const struct event *e = &k->h->events[read->answer];
    if (f->wrong != NULL && f->wrong < e) {
        return;
    }

    const struct linear_op *last = NULL;
    for (const struct linear_op *op = k->ops; op < k->ops + k->ops_n; op++) {
        const bool earlier = op->kind != LINEAR_ERA && op->answer < read->call;
        if (earlier && (last == NULL || op->call > last->call)) {
            last = op;
        }
    }

    char found[CONTENT_LEN];
    char known[CONTENT_LEN] = "another content";
    describe_content(k, read->counter, found);
    if (last != NULL && last->counter != read->counter) {
        describe_content(k, last->counter, known);
    }

    f->wrong = e;
    snprintf(f->violation, sizeof f->violation,
             "no order explains the answers about the %s %s: at %+.3f s a read through %s found "
             "%s, after it had held %s",
             workload_key_is_forward(e->text) ? "forward" : "setting", e->text, seconds(k->h, e),
             topology_name(k->h->topology, e->peer), found, known);
    add_answers(k, e, f->violation);
}

static void judge_key(struct key_history *k, struct linear *search, struct writes_findings *f)
{
    uint64_t reads = 0;
    k->ops = memory_new(k->events_n, sizeof k->ops[0]);
    for (size_t i = 0; i < k->events_n;) {
        const struct request r = take_request(k, &i);
        add_request(k, r);
        if (r.asked != NULL && r.answered != NULL && history_covers(k->h, r.answered->at.us)) {
            reads += succeeded(r, EVENT_READ_ANSWERED);
            f->acknowledged += succeeded(r, EVENT_WRITE_ANSWERED);
        }
    }
    settle_contents(k);
    add_eras(k);

    size_t where = 0;
    const enum linear_verdict verdict = linear_check(search, k->ops, k->ops_n, false, &where);
    f->reads += reads;
    if (verdict == LINEAR_BEYOND) {
        f->unjudged += reads;
    } else if (verdict == LINEAR_NO) {
        blame_read(k, &k->ops[where], f);
    }
    free(k->ops);
}

/* A read shows a repetition only if another write came between. The replicas log every one. */
static void find_repetition(const struct history *h, struct writes_findings *f)
{
    size_t n = 0;
    const struct event **all = collect(h, is_applied, &n);

    for (size_t i = 1; i < n; i++) {
        const int64_t before = event_config_written_index(all[i - 1]);
        const int64_t index = event_config_written_index(all[i]);
        const bool repeats = before != index && strcmp(all[i - 1]->text, all[i]->text) == 0;
        if (repeats && (f->wrong == NULL || all[i] < f->wrong)) {
            f->wrong = all[i];
            snprintf(f->violation, sizeof f->violation,
                     "the write %s was applied twice: as entry %lld of the log, and as entry %lld",
                     all[i]->text, (long long)before, (long long)index);
        }
    }
    free(all);
}

void writes_judge(const struct history *h, struct linear *search, struct writes_findings *ret)
{
    size_t n = 0;
    const struct event **all = collect(h, is_request, &n);
    *ret = (struct writes_findings){0};

    size_t end = 0;
    for (size_t first = 0; first < n; first = end) {
        while (end < n && strcmp(all[end]->text, all[first]->text) == 0) {
            end++;
        }
        judge_key(&(struct key_history){.h = h, .events = &all[first], .events_n = end - first},
                  search, ret);
    }
    free(all);

    find_repetition(h, ret);
}
