/* sim_history: what happened in a simulated run: the events of all processes in the order of true
 * time, the legs that the fleets saw, and a digest of it all.
 *
 * Two runs with one digest had the same history. The digest is over values, field by field; it does
 * not depend on addresses, padding or this machine's clock. */
#ifndef CLUSTER_SIM_SIM_HISTORY_H
#define CLUSTER_SIM_SIM_HISTORY_H

#include "cluster/judge/check/history/history.h"
#include "node/station/station_env.h"

struct sim_history {
    bool keep;           /* store the events; else only count and digest them */
    const bool *omitted; /* by kind: events that are never stored; NULL: none */
    struct event *events;
    size_t events_n, events_cap;
    size_t events_forgotten; /* those that came before `events` */
    struct history_leg *legs;
    size_t legs_n, legs_cap;
    uint64_t counts[EVENT_COUNT];
    uint64_t total;
    uint64_t digest;
};

void sim_history_init(struct sim_history *r, bool keep);
void sim_history_deinit(struct sim_history *r);
void sim_history_event(struct sim_history *r, const struct event *event);
/* `number` is the device's phone number; the leg's times are true times. */
void sim_history_leg(struct sim_history *r, const struct leg_entry *leg, const char *number);
void sim_history_row(struct sim_history *r, const struct history_row *row);
/* Drop the oldest `n` events, and give their memory back. */
void sim_history_drop(struct sim_history *r, size_t n);
/* Drop the events before a true time, and the legs that ended before it. */
void sim_history_forget(struct sim_history *r, int64_t before_us);

#endif
