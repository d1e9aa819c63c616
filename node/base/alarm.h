/* alarm: one deadline for each of n numbered items, with immediate access to the earliest.
 *
 * A binary heap over numbers 0 .. n-1 that tracks the position of each number, so that a deadline
 * can be moved in O(log n). Equal deadlines come in the order of their numbers. */
#ifndef NODE_BASE_ALARM_H
#define NODE_BASE_ALARM_H

#include "node/base/time.h"

#include <stddef.h>
#include <stdint.h>

struct alarm {
    uint32_t n;
    uint32_t armed;     /* number of items with a deadline: the length of the heap */
    struct instant *at; /* deadline of each item; INSTANT_NEVER if it has none */
    uint32_t *heap;     /* item numbers, in heap order */
    uint32_t *place;    /* position of each item in the heap */
};

/* The memory needed for `n` items; it must be aligned for int64_t. */
size_t alarm_size(uint32_t n);
/* `memory` has alarm_size(n) bytes and outlives the alarm. Nothing is armed. */
void alarm_init(struct alarm *a, uint32_t n, void *memory);
/* Give `id` a deadline, move it, or (INSTANT_NEVER) take it away. */
void alarm_set(struct alarm *a, uint32_t id, struct instant at);
/* The earliest deadline; INSTANT_NEVER if there is none. */
struct instant alarm_next(const struct alarm *a);
/* Take and disarm the earliest deadline that is due. Returns false if none is due. */
bool alarm_due(struct alarm *a, struct instant now, uint32_t *ret_id);

#endif
