/* site_devices: the part of the reducer that follows each device and agent: its server, its calls
 * and its state. */
#ifndef CLUSTER_JUDGE_FIGURES_SITE_DEVICES_H
#define CLUSTER_JUDGE_FIGURES_SITE_DEVICES_H

#include "cluster/judge/figures/site_state.h"

/* Nothing is registered, and nothing is in service. */
void site_devices_init(struct site_state *s);
/* Any event of a process. */
void site_devices_take(struct site_state *s, const struct event *e);
/* A fleet or a CallManager has ended, and with it all that it knew of its devices. */
void site_devices_lose(struct site_state *s, struct proc_id id);
/* The desktops of these fleets lose that PG side. Any other process is ignored. */
void site_devices_close_desktops(struct site_state *s, struct proc_id side, uint64_t fleets);

#endif
