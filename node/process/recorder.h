/* recorder: the recorder as a process of the cluster. It answers operators, and runs the lookup
 * probe on request. The recording itself is done by node/main/recorder.c, from files. */
#ifndef NODE_PROCESS_RECORDER_H
#define NODE_PROCESS_RECORDER_H

#include "node/process/probe.h"

struct recorder {
    const struct world *world;
    struct probe probe;
    bool ended; /* SHUTDOWN was requested; the driver checks after each event */
};

/* `topology` and `world` must outlive the recorder. */
void recorder_init(struct recorder *r, const struct topology *topology, const struct world *world);
/* Entry points for a driver; `r` must outlive them. */
struct process recorder_entries(struct recorder *r);

#endif
