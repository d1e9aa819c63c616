/* narrate: describes a failure as it unfolds, from the processes' events: detection, elections,
 * takeovers and moves. */
#ifndef CLUSTER_LAB_BREAKING_NARRATE_H
#define CLUSTER_LAB_BREAKING_NARRATE_H

#include "cluster/lab/host/workdir/workdir.h"

struct narrate;

/* Print events from `t0_us` on to stderr (quiet: only count them). */
struct narrate *narrate_new(const struct cluster *c, int64_t t0_us, bool quiet);
void narrate_free(struct narrate **u);
/* Read new events and print those whose order is final. The number and speed of idle devices' moves
 * are summarised once: when all have arrived, at a heal, or on request. */
void narrate_step(struct narrate *u);
/* Print all known events without waiting for earlier ones. `sum`: also summarise the moves, unless
 * some are still unreported (events from other machines arrive later). */
void narrate_flush(struct narrate *u, bool sum);
/* Read new events, then print everything. */
void narrate_end(struct narrate *u);
/* Whether a SIP phone is out of service, and may yet be back in a moment. */
bool narrate_awaits_sip(const struct narrate *u);

#endif
