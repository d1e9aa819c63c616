/* match: assigns call records (rows) to the legs that the fleets logged. */
#ifndef CLUSTER_CHECK_MATCH_H
#define CLUSTER_CHECK_MATCH_H

#include "cluster/check/ledger.h"

/* Give each row to the leg that it fits best, by call and phone, else by phone and time; and make
 * an entry for each row that fits none. */
void match_rows(const struct history *h, struct ledger *l);
/* Whether the row is of an offer that never reached the phone (history_missed_ack): the phone had
 * no leg during the row's duration, which is exact to the second. */
bool match_never_rang(const struct history *h, const struct history_row *row);

#endif
