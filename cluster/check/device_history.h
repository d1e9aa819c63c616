/* device_history: device by device, where it lived, who owned it by the registry, and when it had
 * calls. */
#ifndef CLUSTER_CHECK_DEVICE_HISTORY_H
#define CLUSTER_CHECK_DEVICE_HISTORY_H

#include "cluster/check/history.h"

/* Fill moves, owned, leg_index and busy, with their spans.
 * Errors   ERR_MEMORY; what is there is the caller's to free. */
MUST_CHECK enum err device_history_find(struct history *h);

#endif
