/* carried_events: the few events that are kept from before a cut, because they give the state
 * there: the last of each kind about each process and device, the faults that matter, and the legs
 * and sessions that are still open (ADR 0038).
 *
 * Their number depends on the size of the site, and not on the length of the run. */
#ifndef CLUSTER_JUDGE_PIECES_CARRIED_EVENTS_H
#define CLUSTER_JUDGE_PIECES_CARRIED_EVENTS_H

#include "node/base/event.h"

#include <stddef.h>

/* Move the events to carry to the front, in their order, and return their number. `events` are
 * those carried so far and all others before the cut, each process's in the order of its file.
 *
 * Each incarnation's events are renumbered to end at the last number before the cut, so that a gap
 * in the numbers still means a lost event. */
size_t carried_events_choose(struct event *events, size_t n);

#endif
