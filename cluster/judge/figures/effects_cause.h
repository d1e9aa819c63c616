/* effects_cause: which of several overlapping faults an effect is charged to.
 *
 * No process knows why it lost a peer. The cause is taken to be the likeliest fault that hit one of
 * the processes concerned, and was active then or just before. Each function returns an index into
 * `all->at`, from 1, or 0 if no fault fits. */
#ifndef CLUSTER_JUDGE_FIGURES_EFFECTS_CAUSE_H
#define CLUSTER_JUDGE_FIGURES_EFFECTS_CAUSE_H

#include "cluster/judge/figures/effects.h"

enum effects_count { EFFECTS_MOVED = 1, EFFECTS_KEPT = 2, EFFECTS_LOGGED_OUT = 4 };

/* NULL for the cause 0. */
struct effect *effects_cause_effect(const struct effects *all, uint32_t cause);
/* A fault may hit a device several times, also in turn with other faults, and counts it once in
 * each figure. Returns true the first time. */
bool effects_cause_count(const struct effects *all, struct effect *f, struct device_id id,
                         enum effects_count as);
/* Whether the fault can still have an effect: a silent peer is given up only a while later. */
bool effects_cause_is_recent(const struct effects *all, const struct effect *f, int64_t at_us);

/* Whether the fault is at a process that the device, or its agent, depends on. */
bool effects_cause_hits(const struct effects *all, const struct effect *f, enum site_kind kind,
                        struct device_id id);

/* The fault that the present event begins or extends. An outage that begins then needs no guess. */
uint32_t effects_cause_present(const struct effects *all);
/* Of the loss of one of these processes. */
uint32_t effects_cause_of(const struct effects *all, uint64_t lost, int64_t at_us);
/* Of a PG pair's loss of control. */
uint32_t effects_cause_at_pg(const struct effects *all, struct proc_id side, int64_t at_us);
/* Of the present outage of a device, or of the agent at a phone that works. */
uint32_t effects_cause_of_outage(const struct effects *all, enum site_kind kind,
                                 struct device_id id, int64_t at_us);
/* Of a call record that was cut short. */
uint32_t effects_cause_of_record(const struct effects *all, const struct event *e);

#endif
