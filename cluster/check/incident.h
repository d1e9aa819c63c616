/* incident: what the judges of promises ask first: what failed, whom it took the control,
 * and when it came back. They are in promise_*.c; promise.h lists them.
 *
 * What is broken within a moment is one fault, of several: it begins with the first of them, and is
 * made with the last. What comes later is another one, which the sentences about calls and phones
 * that are not touched leave out. */
#ifndef CLUSTER_CHECK_INCIDENT_H
#define CLUSTER_CHECK_INCIDENT_H

#include "cluster/check/check.h"

/* Who had the control of a PG pair at the fault, and the other side. */
struct incident_sides {
    struct proc_id before, other;
};

/* The first fault; NULL: there was none, and that is said. */
const struct history_outage *incident_fault(const struct history *h, struct check_result *ret);
/* The same if it took a CallManager away; else NULL, and that is said. */
const struct history_outage *incident_dead_callmanager(const struct history *h,
                                                       struct check_result *ret);
/* Whether the fault took this node its CallManager. */
bool incident_took(const struct history *h, struct proc_id node);
/* When the last part of the fault was made; there is a fault. */
int64_t incident_made(const struct history *h);
/* When another CallManager is taken than by the fault; FOREVER: none is. */
int64_t incident_next(const struct history *h);
/* Whether the fault takes an active PG side its CTI Manager, or its life, by the topology: then the
 * other side must take over, and the sides are those of that pair. Else, if there is one, those of
 * the first pair with an active side. */
bool incident_switches(const struct history *h, struct incident_sides *ret_sides);
/* Whether the fault took both sides of a pair what they need: that is said, and does not apply. */
bool incident_stuck(const struct history *h, struct check_result *ret);
/* incident_switches; false is said. */
bool incident_must_switch(const struct history *h, struct check_result *ret,
                          struct incident_sides *ret_sides);
/* When all that failed was back; -1: never, and that is said. */
int64_t incident_returned(const struct history *h, struct check_result *ret);
/* Whether a device is a phone. */
bool incident_is_phone(const struct history *h, struct device_id device);

#endif
