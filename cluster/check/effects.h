/* effects: the effects of each fault, computed event by event, during a run or after it.
 *
 * Faults overlap, and events do not name their cause. An effect is attributed to the likeliest
 * fault that hit the lost process and was active then or just before. */
#ifndef CLUSTER_CHECK_EFFECTS_H
#define CLUSTER_CHECK_EFFECTS_H

#include "cluster/check/timings.h"

#define EFFECTS_WHOM_LEN (PROCS_MAX * NAME_LEN + 8)

struct effect {
    enum fault_kind kind;
    char what[EVENT_TEXT_LEN]; /* "crash callmanager", "slow 80ms" */
    uint64_t parts[2];         /* 1 << proc.v; the target alone is the first */
    int64_t until;             /* HISTORY_FOREVER: it is not undone */
    struct timings timings;    /* excluding the timings of calls */
    uint32_t agents_out, records_cut;
    int64_t *rehomed; /* when each moved device re-homed */
};

struct effects_device {
    int64_t home_at;     /* its last return home; no fault is charged for that */
    struct proc_id node; /* that served it last */
    uint32_t by;         /* the last fault that took its CallManager, from 1; 0: none */
    bool waits;          /* it was idle then, and has no new one yet */
};

struct effects {
    struct effect *at; /* in the order of their start */
    uint32_t n;
    /* The remaining fields are private. */
    const struct topology *topology;
    uint32_t over; /* this many leading faults can have no further effect */
    struct proc_id leader, active[PROCS_MAX + 1];
    struct effects_device *devices;
};

/* ERR_MEMORY is the only error in this module; the struct can be freed even on failure. */
MUST_CHECK enum err effects_init(struct effects *all, const struct topology *topology);
void effects_deinit(struct effects *all);
/* The next event. */
MUST_CHECK enum err effects_take(struct effects *all, const struct event *e);
/* Process a whole history, counting the faults since its rehearsal began. */
MUST_CHECK enum err effects_find(const struct history *h, struct effects *ret);

/* Whether the fault can have no further effect at that time. */
bool effects_is_over(const struct effects *all, const struct effect *one, int64_t now);
/* The worst value of each timing over all faults, and their devices together. */
void effects_worst(const struct effects *all, struct timings *timings);
/* The part of a cut that the fault is about: the smaller one, else the first. */
uint64_t effects_core(uint64_t first, uint64_t second);
/* "sub1", "pga / pgb", "sub1 / rest" */
const char *effects_whom(const struct topology *t, const uint64_t parts[2],
                         char ret[EFFECTS_WHOM_LEN]);

#endif
