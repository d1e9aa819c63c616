#include "cluster/judge/figures/staleness.h"

#include "node/base/memory.h"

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

/* The place of the first write whose entry comes after the index. */
static size_t first_after(const struct staleness_key *k, uint32_t index)
{
    size_t low = 0;
    size_t high = k->n;

    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (k->writes[middle].index <= index) {
            low = middle + 1;
        } else {
            high = middle;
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

    const size_t unseen = first_after(k, read->index);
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
