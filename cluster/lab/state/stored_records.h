/* stored_records: keeps the records of PG and controller sides right across an edit of the
 * topology. Functions print their errors. */
#ifndef CLUSTER_LAB_STATE_STORED_RECORDS_H
#define CLUSTER_LAB_STATE_STORED_RECORDS_H

#include "cluster/lab/state/stored_edit.h"

/* Refuse to remove a side that holds records, or to give it another side or pair. Changes
 * nothing. */
MUST_CHECK int stored_records_check(const struct stored_edit *edit);
/* If the edit changes what the ids in a record mean, pin the stored ones (store_pin.h). */
MUST_CHECK int stored_records_pin(const struct stored_edit *edit);

#endif
