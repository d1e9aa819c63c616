#include "cluster/judge/export/jepsen_forwards.h"

#include "cluster/judge/export/jepsen.h"
#include "cluster/judge/figures/request_log.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/workload_key.h"

const enum event_kind jepsen_forwards_kinds[] = {EVENT_WRITE_ASKED,
                                                 EVENT_WRITE_ANSWERED,
                                                 EVENT_READ_ASKED,
                                                 EVENT_READ_ANSWERED,
                                                 EVENT_LOCAL_READ_ASKED,
                                                 EVENT_LOCAL_READ_ANSWERED,
                                                 EVENT_FORWARD_ASKED,
                                                 EVENT_FORWARD_ANSWERED,
                                                 EVENT_FORWARD_READ_ASKED,
                                                 EVENT_FORWARD_READ_ANSWERED,
                                                 EVENT_NONE};

/* A refused write and a failed read say nothing. Porcupine's parser would take a `:fail` for an
 * operation that never ends. */
static bool says_something(const struct request *r)
{
    return request_outcome(r) == REQUEST_SUCCEEDED ||
           (r->kind == REQUEST_WRITE && request_outcome(r) == REQUEST_UNKNOWN);
}

static bool is_wanted(const struct request *r, struct jepsen_forwards_keys keys)
{
    return r->by_hand || workload_key_is_forward(r->key) ? keys.forwards : keys.settings;
}

/* The workload has one clock, and the order of its events is exact. The requests by hand have the
 * clocks of their nodes. */
static struct jepsen_operation operation_of(const struct history *h, const struct request *r)
{
    const int64_t error_us = r->by_hand ? history_clock_error_us(h, r->node, r->asked_us) : 0;
    struct jepsen_operation o = {.key = r->key,
                                 .value = r->value,
                                 .reads = r->kind != REQUEST_WRITE,
                                 .call = {r->asked_us - error_us, r->asked_order},
                                 .answer = {JEPSEN_NEVER, 0}};
    if (request_outcome(r) == REQUEST_SUCCEEDED) {
        o.answer = (struct jepsen_moment){r->answered_us + error_us, r->answered_order};
    }
    return o;
}

static int64_t order_us(const struct jepsen_operation *o)
{
    return o->reads ? o->answer.us : o->call.us;
}

/* By key and value; and then the write that began first, or the read that ended first. */
static int by_content(const void *a, const void *b)
{
    const struct jepsen_operation *x = a;
    const struct jepsen_operation *y = b;
    int order = strcmp(x->key, y->key);
    if (order == 0) {
        order = strcmp(x->value, y->value);
    }
    if (order == 0) {
        order = compare(order_us(x), order_us(y));
    }
    return order != 0 ? order : compare(x->reads, y->reads);
}

/* A user's forward may be older than the run. The workload's are not, unless events are missing. */
static bool may_be_unrecorded(const struct history *h, const char *key)
{
    return !workload_key_is(key) || h->gaps > 0 || h->part.cut_us != 0;
}

/* For a value that is read before any write of it, add a write at an unknown time. `all` has room
 * for as many more. Returns the new number. */
static size_t add_earlier_writes(const struct history *h, struct jepsen_operation *all, size_t n)
{
    size_t total = n;
    qsort(all, n, sizeof *all, by_content);

    for (size_t i = 0; i < n; i++) {
        const struct jepsen_operation *o = &all[i];
        const bool is_first =
            i == 0 || strcmp(o[-1].key, o->key) != 0 || strcmp(o[-1].value, o->value) != 0;

        if (is_first && o->reads && o->value[0] != '\0' && may_be_unrecorded(h, o->key)) {
            all[total++] = (struct jepsen_operation){.key = o->key,
                                                     .value = o->value,
                                                     .call = {INT64_MIN, 0},
                                                     .answer = {JEPSEN_NEVER, 0}};
        }
    }
    return total;
}

struct jepsen_forwards_counts jepsen_forwards_write(FILE *f, const struct history *h,
                                                    struct jepsen_forwards_keys keys)
{
    struct request_log log = {.whole = true};
    for (size_t i = 0; i < h->events_n; i++) {
        (void)request_log_take(&log, &h->events[i]);
    }

    struct jepsen_forwards_counts counts = {0};
    struct jepsen_operation *all = memory_new(2 * log.n + 1, sizeof *all);
    for (size_t i = 0; i < log.n; i++) {
        if (!says_something(&log.at[i])) {
            continue;
        }

        if (is_wanted(&log.at[i], keys)) {
            all[counts.operations++] = operation_of(h, &log.at[i]);
            counts.local_reads += log.at[i].kind == REQUEST_LOCAL_READ;
        } else {
            counts.left_out++;
        }
    }
    jepsen_write_operations(f, all, add_earlier_writes(h, all, counts.operations));

    free(all);
    request_log_deinit(&log);
    return counts;
}
