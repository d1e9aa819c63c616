/* sorted_keys: a growing list of keys, ids or times, which can be searched once it is sorted. */
#ifndef CLUSTER_JUDGE_READER_SORTED_KEYS_H
#define CLUSTER_JUDGE_READER_SORTED_KEYS_H

#include <stddef.h>
#include <stdint.h>

/* All zero: empty. The owner frees `at`. */
struct sorted_keys {
    int64_t *at;
    size_t n, capacity;
};

void sorted_keys_add(struct sorted_keys *list, int64_t number);
void sorted_keys_sort(struct sorted_keys *list);
void sorted_keys_drop_repeats(struct sorted_keys *sorted);
/* How many of the numbers are at most `number`. */
size_t sorted_keys_until(const struct sorted_keys *sorted, int64_t number);
bool sorted_keys_have(const struct sorted_keys *sorted, int64_t number);

#endif
