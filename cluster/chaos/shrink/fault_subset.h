/* fault_subset: a scenario with only some of its faults. Those are the entries of its list, and the
 * steps that break something. */
#ifndef CLUSTER_CHAOS_SHRINK_FAULT_SUBSET_H
#define CLUSTER_CHAOS_SHRINK_FAULT_SUBSET_H

#include "cluster/chaos/scenario/scenario.h"

/* More than the entries, the steps and the actions that a file may have. */
#define FAULT_SUBSET_MAX (SCENARIO_ENTRIES_MAX + 2 * SCENARIO_ACTIONS_MAX)

struct fault_subset {
    const struct scenario *whole; /* borrowed */
    /* 0: the faults keep their times. Otherwise the list begins at once, and no pause between two
     * of its faults is longer than this. */
    int64_t pause_us;
    uint32_t n;
    /* Ascending. The entries are numbered from 0, and the steps after them. */
    uint16_t kept[FAULT_SUBSET_MAX];
};

/* All faults, at their times. */
void fault_subset_init(struct fault_subset *s, const struct scenario *whole);
/* The same scenario with only the last `most` entries that begin by `at_us`, which counts from the
 * first entry. */
void fault_subset_init_before(struct fault_subset *s, const struct scenario *whole, int64_t at_us,
                              uint32_t most);
/* Whether `pause_us` would move one of the faults. */
bool fault_subset_has_longer_pause(const struct fault_subset *s, int64_t pause_us);
/* The scenario file of the subset, with that seed. The caller frees it. The file may be invalid,
 * for example if no step is left. */
char *fault_subset_text(const struct fault_subset *s, uint64_t seed);

#endif
