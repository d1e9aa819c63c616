/* sim_pages: zeroed memory for a simulated process or world. Its struct is large and mostly
 * untouched; calloc would clear a reused block, and so make all of it resident. */
#ifndef CLUSTER_SIM_SIM_PAGES_H
#define CLUSTER_SIM_SIM_PAGES_H

#include <stddef.h>

void *sim_pages_new(size_t size);
/* NULL is fine. */
void sim_pages_free(void *memory, size_t size);
/* From now on, keep freed blocks for the next use of the same size, and let malloc keep its heap.
 * A program that plays many short runs otherwise spends half of its time on page faults. */
void sim_pages_recycle(void);

#endif
