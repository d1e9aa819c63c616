/* processors: how many processors this process may use. A batch job or a container often has far
 * fewer than its machine. */
#ifndef CLUSTER_TERMINAL_PROCESSORS_H
#define CLUSTER_TERMINAL_PROCESSORS_H

#include <stdint.h>

/* By its affinity and by the quotas of its control groups; at least 1. */
uint32_t processors_allowed(void);
/* The least quota of the groups in `list`, a file like /proc/self/cgroup, and of their ancestors
 * below `mount`. It is rounded up to whole processors; UINT32_MAX: there is none. */
uint32_t processors_quota(const char *list, const char *mount);

#endif
