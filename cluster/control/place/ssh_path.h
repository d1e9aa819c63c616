/* ssh_path: escapes paths for an ssh configuration, in which some characters are special
 * (ssh_config(5): patterns, tokens, quotes). */
#ifndef CLUSTER_CONTROL_PLACE_SSH_PATH_H
#define CLUSTER_CONTROL_PLACE_SSH_PATH_H

#include <stdbool.h>
#include <stdio.h>

/* As the argument of Include, in quotes. */
void ssh_path_include(FILE *out, const char *path);
/* As the beginning of a ControlPath, without quotes around it. false: there is no way to write it,
 * and nothing was written. */
bool ssh_path_control(FILE *out, const char *path);

#endif
