/* incident: the first questions of every promise judge: what failed, which side lost control, and
 * when the failure ended. The judges are in promise_*.c; promise.h lists them.
 *
 * Failures within a moment of each other form one fault, which begins with the first and is
 * complete with the last. A later failure is a separate fault, which excuses only the calls and
 * devices that it hits. */
#ifndef CLUSTER_JUDGE_CHECK_PROMISE_INCIDENT_H
#define CLUSTER_JUDGE_CHECK_PROMISE_INCIDENT_H

#include "cluster/judge/check/history/verdict.h"

/* Reasons for which several promises excuse a case. */
#define INCIDENT_IN_FLIGHT "it may have been under way at the failure"
#define INCIDENT_LATER     "a later fault took down its own CallManager"

/* The side that controlled a PG pair at the fault, and its partner. */
struct incident_sides {
    struct proc_id before, other;
};

/* The first fault. If there was none, returns NULL and sets the result to inconclusive. */
const struct history_outage *incident_fault(const struct history *h, struct check_result *ret);
/* The first fault of these processes and kinds (disturbance.h) from then on; or NULL. */
const struct history_outage *incident_first(const struct history *h, uint64_t procs,
                                            uint32_t kinds);
/* The outage by which the first fault took down a CallManager. If it took down none, returns NULL
 * and sets the result to inconclusive. */
const struct history_outage *incident_dead_callmanager(const struct history *h,
                                                       struct check_result *ret);
/* Whether the fault took down this node's CallManager. */
bool incident_took_callmanager(const struct history *h, struct proc_id node);
/* When it did so. For any other node, the start of the fault, which must exist. */
int64_t incident_struck_us(const struct history *h, struct proc_id node);
/* The move with which the device first noticed a loss since the fault; NULL if it never did. */
const struct history_move *incident_noticed(const struct history *h, struct device_id device);
/* When the last failure of the fault was injected. There must be a fault. */
int64_t incident_injected_us(const struct history *h);
/* When a later fault takes down a CallManager; HISTORY_FOREVER if none does. */
int64_t incident_next(const struct history *h);
/* The same for the CallManager of one node. */
int64_t incident_next_of(const struct history *h, struct proc_id node);
/* The time that a message may take, and its event: `real_us`, but far less in virtual time. */
int64_t incident_delay_us(const struct history *h, int64_t real_us);
/* How long a PG side may take to log the loss of a partner that is silent since `from`. */
int64_t incident_notice_us(const struct history *h, struct proc_id side, int64_t from);
/* Whether, by the topology, the fault takes down an active PG side or its CTI Manager, so that the
 * other side must take over. If so, the sides are that pair's; otherwise those of the first pair
 * with an active side, if any. */
bool incident_switches(const struct history *h, struct incident_sides *ret_sides);
/* The pair that the rules about cuts judge: the one whose active side or its CTI Manager the fault
 * took down; else the first whose active side it cut off from its partner, its CTI Manager or the
 * controller; else from any process; else the first with an active side, if any. */
struct incident_sides incident_cut_sides(const struct history *h);
/* Whether the fault disabled both sides of a pair. The result then states that the promise does not
 * apply. */
bool incident_both_sides_down(const struct history *h, struct check_result *ret);
/* As incident_switches; if false, it also sets the result to inconclusive. */
bool incident_must_switch(const struct history *h, struct check_result *ret,
                          struct incident_sides *ret_sides);
/* When everything that failed was running again, which is a little after the heal. Returns -1 and
 * sets the result to inconclusive if something never returned or was only degraded. */
int64_t incident_returned(const struct history *h, struct check_result *ret);
bool incident_is_phone(const struct history *h, struct device_id device);

#endif
