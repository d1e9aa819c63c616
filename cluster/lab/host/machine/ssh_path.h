/* ssh_path: escapes paths for an ssh configuration, in which some characters are special
 * (ssh_config(5): patterns, tokens, quotes). */
#ifndef CLUSTER_LAB_HOST_MACHINE_SSH_PATH_H
#define CLUSTER_LAB_HOST_MACHINE_SSH_PATH_H

#include <stdio.h>

/* Write the path as the argument of Include, in quotes. */
void ssh_path_include(FILE *out, const char *path);

#endif
