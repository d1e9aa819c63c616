#include "cluster/judge/figures/staleness.h"

#include "node/base/memory.h"

#include <stdio.h>

/* `keys_n` if the key has no write yet. */
static size_t find_key(const struct staleness *s, const char *key)
{
    size_t i = 0;
    while (i < s->keys_n && strcmp(s->keys[i].writes[0].key, key) != 0) {
        i++;
    }
    return i;
}

/* Drop every second write of the older half. A very stale read then seems a little less so. */
static void thin_out(struct staleness_key *k)
{
    size_t kept = 0;
    for (size_t i = 0; i < k->n; i++) {
        if (i % 2 == 0 || i >= k->n / 2) {
            k->writes[kept++] = k->writes[i];
        }
    }
    k->n = kept;
}

void staleness_add(struct staleness *s, const struct request *write)
{
    const size_t nth = find_key(s, write->key);
    if (nth == STALENESS_KEYS_MAX) {
        return;
    }
    if (nth == s->keys_n) {
        s->keys_n++;
    }

    /* A read that misses this one has also missed an earlier acknowledgement. */
    struct staleness_key *k = &s->keys[nth];
    if (k->n > 0 && write->index < k->writes[k->n - 1].index) {
        return;
    }

    if (k->n == STALENESS_WRITES_MAX) {
        thin_out(k);
    }
    k->writes = memory_grow(k->writes, k->n, &k->room, sizeof *k->writes);
    k->writes[k->n++] = *write;
}

bool staleness_misses(const struct request *read, uint32_t write_index)
{
    return read->kind != REQUEST_WRITE && request_outcome(read) == REQUEST_SUCCEEDED &&
           read->index < write_index;
}

/* The place of the first write that the read has not seen. */
static size_t first_unseen(const struct staleness_key *k, const struct request *read)
{
    size_t low = 0;
    size_t high = k->n;

    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (staleness_misses(read, k->writes[middle].index)) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    return low;
}

struct staleness_found staleness_judge(const struct staleness *s, struct request *read)
{
    struct staleness_found found = {NULL, NULL};
    const size_t nth = find_key(s, read->key);
    if (nth == s->keys_n) {
        return found;
    }

    const struct staleness_key *k = &s->keys[nth];
    size_t before = k->n;
    while (before > 0 && k->writes[before - 1].answered_order > read->asked_order) {
        before--;
    }
    if (before > 0) {
        found.newest = &k->writes[before - 1];
    }

    const size_t unseen = first_unseen(k, read);
    if (unseen < before) {
        found.missed = &k->writes[unseen];
        read->stale_us = read->asked_us - found.missed->answered_us;
    }
    return found;
}

void staleness_deinit(struct staleness *s)
{
    for (size_t i = 0; i < s->keys_n; i++) {
        free(s->keys[i].writes);
    }
    memset(s, 0, sizeof *s);
}

/* -- Views. -- */

void staleness_newest_take(struct staleness_newest *s, const struct event *e)
{
    const bool answers = e->kind == EVENT_FORWARD_ANSWERED || e->kind == EVENT_WRITE_ANSWERED;
    if (!answers || e->reason != REASON_NONE) {
        return;
    }

    struct staleness_write write = {.index = e->epoch};
    const int length = (int)strcspn(e->text, "=");
    snprintf(write.key, sizeof write.key, "%.*s", length, e->text);
    if (e->text[length] == '=') {
        snprintf(write.value, sizeof write.value, "%.*s", NUMBER_LEN - 1, e->text + length + 1);
    }

    /* Its key's place, or else the one with the lowest index, which a free place has. */
    struct staleness_write *place = s->of;
    for (struct staleness_write *w = s->of; w < s->of + STALENESS_NEWEST_MAX; w++) {
        if (strcmp(w->key, write.key) == 0) {
            place = w;
            break;
        }
        if (w->index < place->index) {
            place = w;
        }
    }

    if (write.index >= place->index) {
        *place = write;
    }
}

struct staleness_write staleness_newest_of(const struct staleness_newest *s, const char *key)
{
    for (const struct staleness_write *w = s->of; w < s->of + STALENESS_NEWEST_MAX; w++) {
        if (strcmp(w->key, key) == 0) {
            return *w;
        }
    }
    return (struct staleness_write){.index = 0};
}
