/* registry_era: a new beginning of the registry, after a recovery or a restore.
 *
 * Entries may have been lost that nodes, phones and judges have seen. So an era begins far above
 * the highest index, term and epoch that can still be read. No number is then used twice, and
 * whoever compares two of them prefers the new era
 * (docs/development/adr/0039-a-recovery-begins-an-era.md). */
#ifndef NODE_REGISTRY_REGISTRY_ERA_H
#define NODE_REGISTRY_REGISTRY_ERA_H

#include "node/registry/registry.h"

/* An era begins at a multiple of each step, and more than one step above what is known. */
#define REGISTRY_ERA_INDEX_STEP 1000000
#define REGISTRY_ERA_TERM_STEP  1000
#define REGISTRY_ERA_EPOCH_STEP 100000
#define REGISTRY_ERA_EPOCH_MAX  2000000000 /* no era follows a higher epoch */

/* Where an era begins, or how far one has come. All zero: the log grew from nothing. */
struct registry_era {
    uint64_t index, term;
    uint32_t epoch;
};

/* The higher of each number. */
struct registry_era registry_era_max(struct registry_era a, struct registry_era b);
/* The era that follows one that has come so far. */
struct registry_era registry_era_after(struct registry_era reached);
/* The highest epoch of any device. */
uint32_t registry_era_epoch(const struct registry *r);

/* Make an empty registry the first state of the era: no device has an owner, and each has the era's
 * epoch. Upholds REG-1 and REG-2. */
void registry_era_begin(struct registry *r, struct registry_era era);
/* Give that state a forward or a setting. false: the registry refuses it, as it does the forward of
 * a number that its topology lacks. */
bool registry_era_forward(struct registry *r, const struct registry_forward *forward);
bool registry_era_setting(struct registry *r, const struct registry_setting *setting);

#endif
