/* bundled_files: the files that come with the program: topologies, scenarios and lessons. */
#ifndef CLUSTER_LAB_FILES_BUNDLED_FILES_H
#define CLUSTER_LAB_FILES_BUNDLED_FILES_H

#include "node/base/id.h"

#include <stddef.h>
#include <stdint.h>

#define BUNDLED_FILES_MAX      64
#define BUNDLED_FILES_PATH_MAX 1024

struct nearest;

struct bundled_files {
    char folder[BUNDLED_FILES_PATH_MAX];
    uint32_t n;
    char names[BUNDLED_FILES_MAX][NAME_LEN]; /* without ".yaml"; sorted */
};

/* The files of a kind (such as "scenarios"). They are in $REHOME_SHARE; if that has no folder
 * for them, in the source tree that the program was built in, or where it was installed. */
void bundled_files_list(const char *kind, struct bundled_files *ret);
/* As bundled_files_list, but uses $REHOME_SHARE only if the program has no such files of its
 * own. */
void bundled_files_list_own(const char *kind, struct bundled_files *ret);
/* List the files into `ret` and offer each name to `near`, whose best match points into `ret`. */
void bundled_files_offer(const char *kind, struct bundled_files *ret, struct nearest *near);
/* The path of a delivered file; false if it does not exist. */
bool bundled_files_path(const char *kind, const char *name, char *ret_path, size_t size);
/* The path of the user's own file, or else of a delivered one. */
bool bundled_files_find(const char *kind, const char *name, char *ret_path, size_t size);
/* As bundled_files_path, for a program. */
bool bundled_files_program(const char *kind, const char *name, char *ret_path, size_t size);

#endif
