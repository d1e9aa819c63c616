#include "cluster/judge/check/history/forwards.h"

#include "cluster/judge/check/history/eras.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>
#include <string.h>

#define HOPS_MAX 3 /* a longer chain is not judged */

/* Compare the names in two texts of the form "name=value". */
static int by_name(const char *a, const char *b)
{
    const size_t a_len = strcspn(a, "=");
    const size_t b_len = strcspn(b, "=");
    return a_len != b_len ? compare(a_len, b_len) : memcmp(a, b, a_len);
}

static int by_name_and_time(const void *a, const void *b)
{
    const struct event *x = *(const struct event *const *)a;
    const struct event *y = *(const struct event *const *)b;
    const int order = by_name(x->text, y->text);
    return order != 0 ? order : compare(x - y, 0);
}

void forwards_find(const struct history *h, struct forwards *ret_forwards)
{
    struct forwards *f = ret_forwards;
    size_t most = 1;
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        most += e->kind == EVENT_CONFIG_WRITTEN || e->kind == EVENT_RAFT_ERA;
    }
    *f = (struct forwards){.h = h,
                           .writes = memory_new(most, sizeof *f->writes),
                           .eras = memory_new(most, sizeof *f->eras)};

    /* Every node logs each write, and again when it replays its log. */
    int64_t applied = 0;
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (e->kind == EVENT_CONFIG_WRITTEN && event_config_written_index(e) >= applied &&
            !history_is_trimmed(h, e->at.us)) {
            f->writes[f->n++] = e;
        }

        if (e->kind == EVENT_CONFIG_WRITTEN) {
            applied = max(applied, event_config_written_index(e));
        } else if (e->kind == EVENT_RAFT_SNAPSHOT || e->kind == EVENT_RAFT_ERA) {
            applied = max(applied, event_applied_index(e) + 1);
        }
    }
    qsort(f->writes, f->n, sizeof *f->writes, by_name_and_time);

    for (const struct event *e = eras_next(h, NULL); e != NULL; e = eras_next(h, e)) {
        f->eras[f->eras_n++] = e;
    }
}

void forwards_free(struct forwards *forwards)
{
    free(forwards->writes);
    free(forwards->eras);
    *forwards = (struct forwards){.n = 0};
}

/* The last write for the number up to `at`, unless an era has begun since; or NULL. */
static const struct event *last_write(const struct forwards *f, const char *number, int64_t at)
{
    size_t low = 0;
    size_t high = f->n;
    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        const int order = by_name(f->writes[middle]->text, number);
        if (order < 0 || (order == 0 && f->writes[middle]->at.us <= at)) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    if (low == 0 || by_name(f->writes[low - 1]->text, number) != 0) {
        return NULL;
    }

    const struct event *write = f->writes[low - 1];
    for (size_t i = 0; i < f->eras_n; i++) {
        if (f->eras[i] > write && f->eras[i]->at.us <= at) {
            return NULL;
        }
    }
    return write;
}

/* The number to which a write forwards; NULL if there is no write, or it ends a forward. */
static const char *target_of(const struct event *write)
{
    const char *value = write != NULL ? strchr(write->text, '=') : NULL;
    return value != NULL && value[1] != '\0' ? value + 1 : NULL;
}

bool forwards_may_apply(const struct forwards *forwards, const char *number, int64_t at)
{
    return target_of(last_write(forwards, number, at - TOLERANCE_KEY_US)) != NULL ||
           target_of(last_write(forwards, number, at + TOLERANCE_KEY_US)) != NULL;
}

struct forwards_target forwards_follow(const struct forwards *forwards, const char *number,
                                       int64_t at)
{
    for (uint32_t hops = 0; hops <= HOPS_MAX; hops++) {
        const struct event *write = last_write(forwards, number, at + TOLERANCE_KEY_US);
        if (write != NULL && write->at.us > at - TOLERANCE_KEY_US) {
            break;
        }

        const char *target = target_of(write);
        if (target == NULL) {
            return (struct forwards_target){topology_number(forwards->h->topology, number), hops};
        }
        number = target;
    }
    return (struct forwards_target){.hops = 0};
}
