/* run_tables: the rows of a run file's tables as plain structs. */
#ifndef CLUSTER_JUDGE_READER_RUN_TABLES_H
#define CLUSTER_JUDGE_READER_RUN_TABLES_H

#include "cluster/judge/reader/life_clocks.h"
#include "cluster/judge/reader/sorted_keys.h"

#include <sqlite3.h>

typedef void run_tables_take_leg(void *context, int64_t id, struct history_leg *leg);
typedef void run_tables_take_call(void *context, int64_t id, struct call_id call);
typedef void run_tables_take_row(void *context, int64_t id, struct history_row *row);

/* Errors   ERR_CORRUPT  a table or a column is missing, so this is no run file
 *          ERR_IO */
MUST_CHECK enum err run_tables_prepare(sqlite3 *db, const char *sql, sqlite3_stmt **ret);
/* The text of a column; "" for NULL. */
const char *run_tables_text(sqlite3_stmt *s, int column);
/* The event in a row that begins with EVENT_COLUMN_NAMES, on the clock of its process. */
void run_tables_event(const struct topology *topology, sqlite3_stmt *s, struct event *ret_event);

/* Give `take` the legs with these ids, or else all in the order of the call logs. Their times are
 * on the run's clock. Errors as run_tables_prepare. */
MUST_CHECK enum err run_tables_legs(sqlite3 *db, const struct topology *topology,
                                    const struct life_clocks *lives,
                                    const struct sorted_keys *ids_or_null,
                                    run_tables_take_leg *take, void *context);
/* Give `take` the id of each leg with its call, and again with the call that it was moved from. */
MUST_CHECK enum err run_tables_leg_calls(sqlite3 *db, run_tables_take_call *take, void *context);

/* Whether any logger's call records were copied. */
bool run_tables_has_rows(sqlite3 *db);
/* Give `take` the call records with these ids, or else those that an SQL clause chooses. Their
 * times are on their writer's wall clock (row_times.h). Errors as run_tables_prepare. */
MUST_CHECK enum err run_tables_rows(sqlite3 *db, const struct topology *topology,
                                    const char *clause, const struct sorted_keys *ids_or_null,
                                    run_tables_take_row *take, void *context);

#endif
