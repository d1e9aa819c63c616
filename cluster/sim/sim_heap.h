/* sim_heap: all future events in time order; events with equal times run in the order pushed.
 *
 * An item is a deferred call. Items are never cancelled: the owner recognises a stale item when it
 * fires (by its own generation or time) and ignores it. */
#ifndef CLUSTER_SIM_SIM_HEAP_H
#define CLUSTER_SIM_SIM_HEAP_H

#include <stddef.h>
#include <stdint.h>

typedef void sim_call(void *self, void *data, uint64_t number);

struct sim_item {
    int64_t at_us; /* true time */
    uint64_t seq;
    sim_call *call;
    void *self, *data;
    uint64_t number;
};

struct sim_heap {
    struct sim_item *items;
    size_t n, cap;
    uint64_t seq;
    int64_t now_us;  /* the time of the item that was popped last */
    bool root_spent; /* items[0] is running, and its place is free */
};

void sim_heap_init(struct sim_heap *h);
/* What `data` points to is not freed: its owners do that. */
void sim_heap_deinit(struct sim_heap *h);
/* Schedule a call. `at_us` must not be before `now_us`. */
void sim_heap_push(struct sim_heap *h, int64_t at_us, sim_call *call, void *self, void *data,
                   uint64_t number);
/* Pop the first item and make its call. If it is later than `until_us`, advance the time to
 * `until_us` instead. false: nothing was left to do. */
bool sim_heap_run(struct sim_heap *h, int64_t until_us);

#endif
