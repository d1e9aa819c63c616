/* site_faults: the part of the reducer that turns fault events into the list of active faults. */
#ifndef CLUSTER_JUDGE_FIGURES_SITE_FAULTS_H
#define CLUSTER_JUDGE_FIGURES_SITE_FAULTS_H

#include "cluster/judge/figures/site_state.h"

/* A fault or a heal. */
void site_faults_take(struct site_state *s, const struct event *e);
/* A death that nobody ordered has no heal: it ends when the process starts again. */
void site_faults_restarted(struct site_state *s, struct proc_id id, int64_t at_us);

/* Whether an active fault with that effect has hit the present life of the process. */
bool site_faults_has(const struct site_state *s, struct proc_id id, enum fault_life life);
/* The processes whose trouble the fault can explain; none if it is harmless. */
uint64_t site_faults_harms(const struct site_fault *f);
/* The processes that the fault cuts off from `id` on the visible network, in either direction. */
uint64_t site_faults_cuts(const struct site_state *s, const struct site_fault *f,
                          struct proc_id id);

#endif
