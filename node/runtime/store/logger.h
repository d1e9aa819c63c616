/* logger: the central controller's database: Termination_Call_Detail, Agent_Logout and
 * Agent_State_Trace, with the column names of the ICM schema and a few columns of our own at the
 * end.
 *
 * The first row of a key wins: (PeripheralID, ICRCallKey, Leg, Segment) for a call record; a second
 * delivery changes nothing. RecoveryKey is assigned here, in the order of arrival, and is never
 * reused. A record that a duplexed controller has ordered already has a RecoveryKey, and is also
 * stored verbatim for the other side's logger. Of two ordered records, the one with the smaller key
 * wins, whichever arrives first. The row, the sender's cursor and the key counter change in one
 * transaction. Times in the standard columns are whole seconds and keep the rule Duration =
 * LocalQTime + RingTime + TalkTime + WorkTime + HoldTime + DelayTime; the milliseconds are in our
 * own columns.
 *
 * SQLite does not detect silent disk corruption, so each row has a checksum over its other
 * columns (logger_checksum). */
#ifndef NODE_RUNTIME_STORE_LOGGER_H
#define NODE_RUNTIME_STORE_LOGGER_H

#include "node/runtime/store/store.h"

#define LOGGER_FILE "icm.db"

/* FNV-1a, 64 bits, over the first `columns` columns of a row: NULL as nothing, numbers in decimal
 * (REAL as a whole number), text as it is, each followed by the byte 0x1f. RowChecksum, the last
 * column of each table, is this over all columns before it. */
int64_t logger_checksum(sqlite3_stmt *row, int columns);

#endif
