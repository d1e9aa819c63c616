/* disturbance: was one of these processes disturbed in this span, and by what?
 *
 * A check asks here, and then judges its case or excuses it (excuse.h). It does not read the list
 * of outages itself; tests/lint/outages.txt has the exceptions, with their reasons.
 *
 * `procs` is a proc_set, and `kinds` is a set of the bits below. An outage lasts from its start up
 * to, but not including, its end; a span includes both of its ends. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_DISTURBANCE_H
#define CLUSTER_JUDGE_CHECK_HISTORY_DISTURBANCE_H

#include "cluster/judge/check/history/excuse.h"
#include "cluster/judge/check/history/history.h"

#include "node/base/design.h"
#include "node/base/proc_set.h"

#define DISTURBANCE_ALL_PROCS UINT64_MAX

enum {
    /* Each outage is of one kind. */
    DISTURBANCE_EXITED = 1 << 0, /* the process was killed or stopped */
    DISTURBANCE_POWER = 1 << 1,
    DISTURBANCE_NO_CALLMANAGER = 1 << 2, /* only that service has ended */
    DISTURBANCE_NO_CTIMANAGER = 1 << 3,
    DISTURBANCE_HANG = 1 << 4,
    DISTURBANCE_STALL = 1 << 5, /* a hang that nobody ordered */
    DISTURBANCE_UNPLUGGED = 1 << 6,
    DISTURBANCE_CUT = 1 << 7,
    DISTURBANCE_SLOW_LINK = 1 << 8,
    DISTURBANCE_DISK = 1 << 9,
    DISTURBANCE_CPU = 1 << 10,
    DISTURBANCE_MEMORY = 1 << 11,
    DISTURBANCE_CLOCK = 1 << 12,
    DISTURBANCE_REMOVED = 1 << 13, /* from the Raft members */
    DISTURBANCE_GATEWAY = 1 << 14, /* a gateway or CVP server of this fleet has no power */
    DISTURBANCE_ANY = (1 << 15) - 1,

    /* Common sets of kinds. */
    DISTURBANCE_DEAD = DISTURBANCE_EXITED | DISTURBANCE_POWER,
    DISTURBANCE_CALLMANAGER_DEAD = DISTURBANCE_DEAD | DISTURBANCE_NO_CALLMANAGER,
    DISTURBANCE_ENDED = DISTURBANCE_CALLMANAGER_DEAD | DISTURBANCE_NO_CTIMANAGER,
    DISTURBANCE_ASLEEP = DISTURBANCE_HANG | DISTURBANCE_STALL,
    DISTURBANCE_SILENT = DISTURBANCE_ASLEEP | DISTURBANCE_UNPLUGGED, /* it keeps its memory */
    DISTURBANCE_DOWN = DISTURBANCE_ENDED | DISTURBANCE_SILENT,
    DISTURBANCE_DEGRADED = DISTURBANCE_ANY & ~DISTURBANCE_DOWN,
    DISTURBANCE_DELAYS = DISTURBANCE_ANY & ~DISTURBANCE_ENDED,  /* its messages may come late */
    DISTURBANCE_HINDERS = DISTURBANCE_ANY & ~DISTURBANCE_CLOCK, /* no timer uses the wall clock */

    /* Added to the kinds, these narrow the question. */
    DISTURBANCE_IF_FAULT = 1 << 16,    /* an ordered fault, or one that the loader inferred */
    DISTURBANCE_IF_NO_FAULT = 1 << 17, /* such as the stop of a fleet at the end of a run */
    DISTURBANCE_IF_LASTING = 1 << 18,  /* it never ends */
    DISTURBANCE_IF_VISIBLE = 1 << 19   /* not of the private network */
};

/* The first such outage that lasts at some time in from..until; or NULL. */
const struct history_outage *disturbance_first(const struct history *h, uint64_t procs,
                                               uint32_t kinds, int64_t from, int64_t until);
/* The same for one that begins in from..until. */
const struct history_outage *disturbance_next(const struct history *h, uint64_t procs,
                                              uint32_t kinds, int64_t from, int64_t until);
/* The same for one that hinders `proc` in its dealings with `peer` (connectivity.h). */
const struct history_outage *disturbance_towards(const struct history *h, struct proc_id proc,
                                                 struct proc_id peer, uint32_t kinds, int64_t from,
                                                 int64_t until);
/* The reason that disturbance_first gives; EXCUSE_NONE, which is 0, if there is no such outage. */
enum excuse disturbance_in(const struct history *h, uint64_t procs, uint32_t kinds, int64_t from,
                           int64_t until);
/* When the last of the outages in from..until ends; `from` if there is none. */
int64_t disturbance_over_us(const struct history *h, uint64_t procs, uint32_t kinds, int64_t from,
                            int64_t until);
/* The same for their faults: a service that was told to start again is no longer held down. */
int64_t disturbance_undone_us(const struct history *h, uint64_t procs, uint32_t kinds, int64_t from,
                              int64_t until);

/* The first moment after `at` at which any outage begins or ends; or HISTORY_FOREVER. */
int64_t disturbance_next_change_us(const struct history *h, int64_t at);

/* EXCUSE_MEDIA_DROPPED if a fleet dropped datagrams of the calls that were up in from..until. */
enum excuse disturbance_of_media(const struct history *h, int64_t from, int64_t until);
/* The same for one call, since the first of its parties joined it. */
enum excuse disturbance_of_call_media(const struct history *h, struct call_id call, int64_t until);

#endif
