/* bench_machine: the facts that a figure depends on: processor, memory, kernel, load, and the time
 * of a synced write. */
#ifndef CLUSTER_STUDY_BENCH_BENCH_MACHINE_H
#define CLUSTER_STUDY_BENCH_BENCH_MACHINE_H

#include <jansson.h>

/* Describe this machine. The disk that is measured is the one that holds `folder`. */
json_t *bench_machine_json(const char *folder);

#endif
