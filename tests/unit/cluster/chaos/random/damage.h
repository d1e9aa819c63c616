/* damage: changes a sound run in one place, as a bug would, so that one invariant is violated.
 *
 * Each kind of damage begins at an event, its site. It refuses a site at which the invariant's
 * premise does not hold, because the change would then be no violation. */
#ifndef TESTS_UNIT_CLUSTER_CHAOS_RANDOM_DAMAGE_H
#define TESTS_UNIT_CLUSTER_CHAOS_RANDOM_DAMAGE_H

#include "cluster/judge/check/history/history.h"
#include "node/base/rand.h"

/* A copy of a run. Until damaged_finish, its events, legs and rows keep their indices. */
struct damaged {
    const struct history *sound; /* prepared */
    struct history history;      /* prepared by damaged_finish */
    struct event *events;
    struct history_leg *legs;
    struct history_row *rows;
    size_t events_n, events_room, rows_n;
    int64_t until_us;  /* later events are dropped */
    bool infer_faults; /* as the loader of a real run does */
    struct rand_state *rand;
};

struct damage {
    const char *check, *name;
    enum event_kind site; /* EVENT_NONE: any moment */
    /* Returns false, and has changed nothing, if the site does not fit. */
    bool (*apply)(struct damaged *d, const struct event *site);
    /* Why the check cannot see the damage at this site, although it counts no excuse. Returns NULL
     * if it can; may be NULL. */
    const char *(*blind_spot)(const struct history *sound, const struct event *site);
};

/* The nth kind of damage; NULL after the last. */
const struct damage *damage_kind(size_t nth);

/* Damage a copy of the run at a random site, during a fault if `in_fault`. Returns the site, or
 * NULL if none fits. Free `ret` with damaged_free in both cases. */
const struct event *damage_make(const struct damage *kind, const struct history *sound,
                                bool in_fault, struct rand_state *rand, struct damaged *ret);
void damaged_free(struct damaged *d);

/* -- For the kinds. Each list ends with a row of zeros. -- */

extern const struct damage damage_registry[], damage_homes[], damage_records[], damage_control[],
    damage_agents[], damage_outcomes[];

/* The copy of an event of the sound run. */
struct event *damaged_event(struct damaged *d, const struct event *sound);
void damaged_drop(struct damaged *d, const struct event *sound);
/* Add an event that `proc` logs at `at`; the caller fills in the rest, before it adds another. */
struct event *damaged_add(struct damaged *d, enum event_kind kind, struct proc_id proc, int64_t at);
void damaged_drop_row(struct damaged *d, size_t row);
struct history_row *damaged_add_row(struct damaged *d, const struct history_row *like);

/* A random process of this kind other than `but`; none if there is none. */
struct proc_id damaged_any(struct damaged *d, enum proc_kind kind, struct proc_id but);
/* A random phone of a fleet that has a CallManager at `at`; none if the draw finds none. */
struct device_id damaged_any_phone(struct damaged *d, int64_t at);
/* The next event of this kind about the device, after `e`; and the last one before it. */
const struct event *damage_next(const struct history *h, const struct event *e,
                                struct device_id device, enum event_kind kind);
const struct event *damage_last(const struct history *h, const struct event *e,
                                struct device_id device, enum event_kind kind);

#endif
