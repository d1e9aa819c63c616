/* sim_phones: a simulated phone (sim_ua) for every SIP phone of the topology, each on a host of its
 * own.
 *
 * A phone has the network paths of a process in its place, or else of the first fleet. It outlives
 * that process, and writes no events: the judges see it as they would a real one. Nobody answers
 * for a SIP trunk. */
#ifndef CLUSTER_SIM_SIM_PHONES_H
#define CLUSTER_SIM_SIM_PHONES_H

#include "cluster/judge/check/history/verdict.h"
#include "cluster/sim/sim_proc.h"
#include "cluster/sim/sim_ua.h"

#define SIM_PHONES_CHECK "SIP-SIM"

struct sim_phones;

/* `shared` is borrowed. With `vices`, some phones misbehave. */
struct sim_phones *sim_phones_new(struct sim_shared *shared, uint64_t seed, bool vices);
void sim_phones_free(struct sim_phones **phones);

/* Switch them on. */
void sim_phones_start(struct sim_phones *p);
/* Set the call rates of the site, in thousandths of a call a second. */
void sim_phones_traffic(struct sim_phones *p, uint32_t agents_mps, uint32_t phones_mps);
/* Whether the site has such phones, and they were switched on. */
bool sim_phones_are_simulated(const struct sim_phones *p);
struct sim_ua_counts sim_phones_counted(const struct sim_phones *p);

/* The judges of a run may not blame the cluster for a SIP phone, since they cannot tell whether it
 * behaves. The simulation can: it demands that each phone without a vice was spoken to correctly
 * and, some time after the last fault, is served and at home. Returns false, and leaves `ret`
 * unchanged, if the site has no SIP phone. */
bool sim_phones_judge(const struct sim_phones *p, const struct history *h,
                      struct check_result *ret);

#endif
