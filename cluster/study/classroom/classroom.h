/* classroom: a simulated cluster that a person drives from the live page.
 *
 * Its whole state is a scenario: the steps that it was opened with, and the person's actions. The
 * simulation is only a cache of that. To act in the past, or after the run was judged, the scenario
 * is played again, which gives the same events. */
#ifndef CLUSTER_STUDY_CLASSROOM_CLASSROOM_H
#define CLUSTER_STUDY_CLASSROOM_CLASSROOM_H

#include "cluster/lab/host/workdir/workdir.h"
#include "cluster/web/live/simulator.h"

#define CLASSROOM_EVENTS_MAX 2000000 /* all are kept in memory, with about 160 bytes each */

struct classroom;

/* Open a scenario or a lesson, or else a healthy cluster for free play. `topology` and `seed`
 * replace the scenario's. All three are borrowed and may be NULL. Prints any error; `*ret` must be
 * closed in every case. */
MUST_CHECK int classroom_open(const struct workdir *workdir, const char *topology,
                              const char *scenario, const uint32_t *seed, struct classroom **ret);
struct simulator *classroom_simulator(struct classroom *c);
void classroom_close(struct classroom **c);

#endif
