/* load_meter: logs what became of every operation of a load, in events whose number does not grow
 * with the rate.
 *
 * Time is cut into stretches of EVENT_LOAD_STRETCH_US. Each ends with one load_answered, and with a
 * load_waited for each group of operations whose waits are within a sixteenth of each other. */
#ifndef NODE_PROCESS_LOAD_METER_H
#define NODE_PROCESS_LOAD_METER_H

#include "proto/world.h"

#define LOAD_METER_GROUPS  544  /* for waits of up to 2^37 us, which is 38 hours */
#define LOAD_METER_ENTRIES 4096 /* the answers about one entry come within so many entries */

struct load_meter_group {
    uint64_t n;
    int64_t sum_us, longest_us;
};

struct load_meter_config {
    const struct world *world;
    bool reads;
    struct instant first;
    /* The processor time that the generator has used; NULL in the simulation, where it has none. */
    struct duration (*busy)(void);
};

/* All fields are private. All zero is a meter that has ended. */
struct load_meter {
    struct load_meter_config config;
    bool runs;     /* it logs its stretches */
    bool measures; /* operations fall due, so the stretch counts for the rate */
    struct instant since;
    struct duration busy_before, late;
    uint64_t succeeded;
    uint32_t entries;
    uint64_t counted[LOAD_METER_ENTRIES]; /* an index, at index % LOAD_METER_ENTRIES */
    struct load_meter_group waits[LOAD_METER_GROUPS], given_up[LOAD_METER_GROUPS];
};

void load_meter_begin(struct load_meter *m, const struct load_meter_config *config);
/* `index` is that of a write's entry. */
void load_meter_succeed(struct load_meter *m, struct duration waited, uint64_t index);
void load_meter_give_up(struct load_meter *m, struct duration waited, uint64_t n);
/* `late` is the result of generator_tick. */
void load_meter_tick(struct load_meter *m, struct instant now, struct duration late);
struct instant load_meter_deadline(const struct load_meter *m);
/* No further operation falls due. The waits of the open ones are still logged. */
void load_meter_stop(struct load_meter *m, struct instant now);
void load_meter_end(struct load_meter *m, struct instant now);

#endif
