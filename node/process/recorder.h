/* recorder: the recorder as a process of the cluster. It answers operators, and runs the lookup
 * probe and the workload on request. cluster/lab/main/recorder.c does the recording itself, from
 * files. */
#ifndef NODE_PROCESS_RECORDER_H
#define NODE_PROCESS_RECORDER_H

#include "node/process/probe.h"
#include "node/process/workload.h"

struct recorder {
    const struct world *world;
    struct probe probe;
    struct workload workload; /* uses the links of the probe */
    bool ended;               /* SHUTDOWN was requested; the driver checks after each event */
};

/* `r` must be all zero; much of it is never touched. `topology` and `world` must outlive it. */
void recorder_init(struct recorder *r, const struct topology *topology, const struct world *world);
/* Entry points for a driver; `r` must outlive them. */
struct process recorder_entries(struct recorder *r);

#endif
