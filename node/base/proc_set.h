/* proc_set: a set of the processes of a topology, as a uint64_t with the bit 1 << proc.v for
 * each. */
#ifndef NODE_BASE_PROC_SET_H
#define NODE_BASE_PROC_SET_H

#include "node/base/topology.h"

/* The set of one process; empty for none and for a guest. */
static inline uint64_t proc_set_of(struct proc_id id)
{
    return proc_id_some(id) && id.v <= PROCS_MAX ? UINT64_C(1) << id.v : 0;
}

static inline uint64_t proc_set_all(const struct topology *t)
{
    return (UINT64_C(2) << t->procs_n) - 2;
}

static inline bool proc_set_has(uint64_t set, struct proc_id id)
{
    return (set & proc_set_of(id)) != 0;
}

/* The first member after `after`; none at the end. */
static inline struct proc_id proc_set_next(uint64_t set, struct proc_id after)
{
    for (uint16_t v = (uint16_t)(after.v + 1); v <= PROCS_MAX && set >> v != 0; v++) {
        if ((set >> v & 1) != 0) {
            return (struct proc_id){v};
        }
    }
    return (struct proc_id){0};
}

static inline struct proc_id proc_set_first(uint64_t set)
{
    return proc_set_next(set, (struct proc_id){0});
}

/* The set must have more than `nth` members; 0 is the first. */
static inline struct proc_id proc_set_nth(uint64_t set, uint64_t nth)
{
    struct proc_id id = proc_set_first(set);
    for (; nth > 0; nth--) {
        id = proc_set_next(set, id);
    }
    return id;
}

#define PROC_SET_EACH(id, set) \
    for (struct proc_id id = proc_set_first(set); proc_id_some(id); (id) = proc_set_next(set, id))

#endif
