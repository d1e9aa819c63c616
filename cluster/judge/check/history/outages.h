/* outages: when a process, or a service of it, was down or degraded, from the events alone. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_OUTAGES_H
#define CLUSTER_JUDGE_CHECK_HISTORY_OUTAGES_H

#include "cluster/judge/check/history/history.h"

/* Fill h->outages. */
void outages_find(struct history *h);

/* Whether the process may have lost events of from..until, because it died before they were on
 * disk. */
bool outages_unlogged(const struct history *h, struct proc_id proc, int64_t from, int64_t until);
/* Whether the device is a gateway that had no power at some time in from..until. */
bool outages_gateway_off(const struct history *h, const struct device_info *info, int64_t from,
                         int64_t until);
/* Whether the process was asked to stop, not by a fault, and never started again. */
bool outages_is_shutdown(const struct history *h, const struct event *stop);
/* The last moment at which the run was still whole: before its processes were shut down for good;
 * the end of the recording if none was. */
int64_t outages_run_end_us(const struct history *h);
/* The processes that started again after they had lost their disks. */
uint64_t outages_wiped(const struct history *h);

#endif
