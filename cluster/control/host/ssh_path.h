/* ssh_path: escapes paths for an ssh configuration, in which some characters are special
 * (ssh_config(5): patterns, tokens, quotes). */
#ifndef CLUSTER_CONTROL_HOST_SSH_PATH_H
#define CLUSTER_CONTROL_HOST_SSH_PATH_H

#include <stdbool.h>
#include <stdio.h>

/* Write the path as the argument of Include, in quotes. */
void ssh_path_include(FILE *out, const char *path);
/* Write the path as the beginning of a ControlPath, without quotes. false: the path cannot be
 * expressed there, and nothing was written. */
bool ssh_path_control(FILE *out, const char *path);

#endif
