/* phones_out: the phones and gateways that lost their CallManager through any failure of a run, and
 * for how long. For a device in a call, the time starts at the hang-up. */
#ifndef CLUSTER_CHECK_PHONES_OUT_H
#define CLUSTER_CHECK_PHONES_OUT_H

#include "cluster/check/history.h"

struct phones_out {
    uint32_t lost;   /* devices that lost their CallManager at least once */
    uint32_t talked; /* of them, those that were in a call then, and talked on */
    uint32_t never;  /* of them, those that had none at the end */
    int64_t longest; /* longest single time without one, from the failure, in microseconds */
};

/* Since when the device has had no CallManager at `at`, counted from the failure that took it;
 * returns `at` if it has one. */
int64_t phones_out_since(const struct history *h, struct device_id device, int64_t at);
/* After the first fault. */
struct phones_out phones_out_find(const struct history *h);

#endif
