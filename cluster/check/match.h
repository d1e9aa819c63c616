/* match: matches rows to legs. */
#ifndef CLUSTER_CHECK_MATCH_H
#define CLUSTER_CHECK_MATCH_H

#include "cluster/check/ledger.h"

/* Give each row to the leg that it fits best, by call and phone, else by phone and time; and make
 * an entry for each row that fits none. Errors   ERR_MEMORY */
MUST_CHECK enum err match_rows(const struct history *h, struct ledger *l);
/* Whether the call was offered at the phone's node in the registry without the phone knowing: none
 * of its legs matches the row's time, to the second. */
bool match_astray(const struct history *h, const struct history_row *row);

#endif
