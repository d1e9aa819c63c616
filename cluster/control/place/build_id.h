/* build_id: a number that tells one build of the programs from another. */
#ifndef CLUSTER_CONTROL_PLACE_BUILD_ID_H
#define CLUSTER_CONTROL_PLACE_BUILD_ID_H

#include <stdint.h>

/* A checksum of this command, and of the daemons that it would start on this machine. */
uint64_t build_id_sum(void);

#endif
