/* check_sent_parts: what the files of check_sent share. */
#ifndef CLUSTER_JUDGE_CHECK_INVARIANT_CHECK_SENT_PARTS_H
#define CLUSTER_JUDGE_CHECK_INVARIANT_CHECK_SENT_PARTS_H

#include "cluster/judge/check/invariant/check_sent.h"

/* Cisco's message types, and bits of its masks and services. */
enum {
    DELIVERED = 9,
    CONNECTION_CLEARED = 14,
    DIVERTED = 19,
    BEGIN_CALL = 23,
    END_CALL = 24,
    DATA_UPDATE = 25,
    AGENT_EVENT = 30
};
enum { CLEARED_MASK = 0x40, BEGIN_MASK = 0x2000, END_MASK = 0x4000, ALL_STATES_MASK = 0x3ff };
enum { ALL_EVENTS = 0x10, PERIPHERAL_MONITOR = 0x20 };

/* Count a violation. `e` names the side and the client. */
void check_sent_blame(const struct history *h, struct check_sent *tally, const struct event *e,
                      struct device_id device, int64_t at_us, const char *what, const char *state);

/* Whether the session that began with `served` may hear of one call in two ways, as by a monitor.
 * The trace does not show which way an event took. */
bool check_sent_may_hear_twice(const struct event *served);

/* check_sent_order: judge an event of a side by the other events of its call.
 * These rules need only the side's own log, so no fault excuses a case. */
void check_sent_order_judge(const struct history *h, struct check_sent *tally,
                            const struct event *e);

/* check_sent_variables: judge the variables in an EVENT_CLIENT_SENT by those that were set. */
void check_sent_variables_judge(const struct history *h, struct check_sent *tally,
                                const struct event *e);

#endif
