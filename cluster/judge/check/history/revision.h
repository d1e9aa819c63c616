/* revision: how much the nodes of a run promised and logged.
 *
 * A node logs its EVENT_SERVICE_REVISION when a service starts. A stored run may be of an earlier
 * one, and a rolling upgrade has two. The table in check.c says which revision each check needs. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_REVISION_H
#define CLUSTER_JUDGE_CHECK_HISTORY_REVISION_H

#include "cluster/judge/check/history/history.h"

/* Each is named after the first release that had it. */
enum revision { REVISION_ANY, REVISION_1_1, REVISION_1_2, REVISION_1_3 };

/* The name of that release, such as "1.2.0". */
const char *revision_release(enum revision revision);
/* Whether all nodes had at least this revision at `at`; false before the first has started. */
bool revision_holds(const struct history *h, enum revision revision, int64_t at);
/* When the last node of an earlier revision was upgraded; 0 if none ran, and HISTORY_FOREVER if the
 * revision does not hold at the end. */
int64_t revision_reached_us(const struct history *h, enum revision revision);
/* Whether a node logged an earlier revision at its first start. */
bool revision_was_lacking(const struct history *h, enum revision revision);

#endif
