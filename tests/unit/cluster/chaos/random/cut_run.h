/* cut_run: judges a history as its run file would be judged, in pieces or after trims. */
#ifndef TESTS_UNIT_CLUSTER_CHAOS_RANDOM_CUT_RUN_H
#define TESTS_UNIT_CLUSTER_CHAOS_RANDOM_CUT_RUN_H

#include "cluster/judge/judgement/judged.h"

/* A run file in memory with the whole of a prepared history. */
struct runfile *cut_run_file(const struct history *h);
/* The latest moment at which the history can be trimmed. */
int64_t cut_run_last_us(const struct history *h);
/* Trim at each of these rising moments, with the least look-ahead, and judge what is left. Returns
 * the most events that a trim carried. */
size_t cut_run_trimmed(const struct history *h, const int64_t *cuts_us, size_t cuts_n,
                       struct judged *ret);
/* The same for one trim, which waits for the end of the run if it cannot judge the records yet. */
void cut_run_waiting(const struct history *h, int64_t cut_us, struct judged *ret);

#endif
