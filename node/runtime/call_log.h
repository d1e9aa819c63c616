/* call_log: the fleet's calls.log: one JSON object a line for each leg that is over.
 *
 * The fields are in docs/development/protocol/call-log.md. Lines are collected and written with one
 * write() by call_log_flush, once a turn of the loop; the file holds whole lines, except for the
 * last one after a crash. A gap in `seq` marks lines lost to a full disk. */
#ifndef NODE_RUNTIME_CALL_LOG_H
#define NODE_RUNTIME_CALL_LOG_H

#include "node/station/station_env.h"

#define CALL_LOG_FILE     "calls.log"
#define CALL_LOG_LINE_MAX 1024

struct call_log;

/* Open DIR/calls.log to append the legs of this incarnation of the fleet.
 * Errors   ERR_IO  the file cannot be opened */
MUST_CHECK enum err call_log_new(const char *dir, const struct topology *topology,
                                 struct incarnation incarnation, struct call_log **ret_log);
/* Record the wall time of a monotonic instant. Call it at the start and then periodically: the
 * timestamps in the file are computed from these readings. */
void call_log_clock(struct call_log *log, struct instant now, int64_t wall_us);
/* Flush the buffered lines and close the file. */
void call_log_free(struct call_log **log);
/* Add a line. `log` is a struct call_log: the signature is that of fleet_set_log. */
void call_log_write(void *log, const struct leg_entry *entry);
/* Errors   ERR_IO  not all was written; the remaining lines are dropped and counted */
MUST_CHECK enum err call_log_flush(struct call_log *log);
uint64_t call_log_lost(const struct call_log *log);

#endif
