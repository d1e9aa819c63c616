/* delivered: the files that come with the program: topologies, scenarios and lessons. */
#ifndef CLUSTER_LAB_HOST_DELIVERED_H
#define CLUSTER_LAB_HOST_DELIVERED_H

#include "node/base/id.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define DELIVERED_MAX      64
#define DELIVERED_PATH_MAX 1024

struct nearest;

struct delivered {
    char folder[DELIVERED_PATH_MAX];
    uint32_t n;
    char names[DELIVERED_MAX][NAME_LEN]; /* without ".yaml"; sorted */
};

/* The files of a kind (such as "scenarios"). They are in $REHOME_SHARE; if that has no folder
 * for them, in the source tree that the program was built in, or where it was installed. */
void delivered_list(const char *kind, struct delivered *ret);
/* As delivered_list, but uses $REHOME_SHARE only if the program has no such files of its own. */
void delivered_list_own(const char *kind, struct delivered *ret);
/* List the files into `ret` and offer each name to `near`, whose best match points into `ret`. */
void delivered_offer(const char *kind, struct delivered *ret, struct nearest *near);
/* The path of a delivered file; false if it does not exist. */
bool delivered_path(const char *kind, const char *name, char *ret_path, size_t size);
/* The path of the user's own file, or else of a delivered one. */
bool delivered_find(const char *kind, const char *name, char *ret_path, size_t size);
/* As delivered_path, for a program. */
bool delivered_program(const char *kind, const char *name, char *ret_path, size_t size);

#endif
