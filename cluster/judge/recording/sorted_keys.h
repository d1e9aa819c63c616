/* numbers: a growing list of keys, ids or times, which can be searched once it is sorted. */
#ifndef CLUSTER_JUDGE_RECORDING_NUMBERS_H
#define CLUSTER_JUDGE_RECORDING_NUMBERS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* All zero: empty. The owner frees `at`. */
struct numbers {
    int64_t *at;
    size_t n, capacity;
};

void numbers_add(struct numbers *list, int64_t number);
void numbers_sort(struct numbers *list);
/* How many of the numbers are at most `number`. */
size_t numbers_until(const struct numbers *sorted, int64_t number);
bool numbers_have(const struct numbers *sorted, int64_t number);

#endif
