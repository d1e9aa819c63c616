/* build_id: a checksum that identifies a build of the programs. */
#ifndef CLUSTER_LAB_HOST_PROCESS_BUILD_ID_H
#define CLUSTER_LAB_HOST_PROCESS_BUILD_ID_H

#include <stdint.h>

/* A checksum of this command, and of the daemons that it would start on this machine. */
uint64_t build_id_sum(void);
/* The same as 16 hexadecimal digits, which JSON has as `build`. It is computed only once. */
const char *build_id_text(void);

#endif
