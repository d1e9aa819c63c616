/* match: assigns call records (`rows` in the code) to the legs that the fleets logged. */
#ifndef CLUSTER_JUDGE_CHECK_LEDGER_MATCH_H
#define CLUSTER_JUDGE_CHECK_LEDGER_MATCH_H

#include "cluster/judge/check/ledger/ledger.h"

/* Assign each call record to the leg that it fits best: by call and phone, or else by phone and
 * time. Add a ledger entry for each record that fits no leg. Do the same for the records that were
 * lost on their way, and mark the entries of those that are waiting. */
void match_rows(const struct history *h, const struct event *const *lost, size_t lost_n,
                const struct event *const *waiting, size_t waiting_n, struct ledger *l);
/* Whether the call record describes an offer that never reached the phone. Either the phone missed
 * its acknowledgement (history_missed_ack) and had no leg within the record's duration, which is
 * exact to one second. Or it was cut off, and missed the repeated offer of a call. */
bool match_never_rang(const struct history *h, const struct history_row *row);

#endif
