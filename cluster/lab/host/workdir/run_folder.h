/* run_folder: the folder of a new recorded run below $REHOME_HOME, and the link to the newest. */
#ifndef CLUSTER_LAB_HOST_WORKDIR_RUN_FOLDER_H
#define CLUSTER_LAB_HOST_WORKDIR_RUN_FOLDER_H

#include "cluster/lab/host/workdir/workdir.h"

/* Make runs/STAMP-WHAT-PID. Prints any error. */
MUST_CHECK int run_folder_make(const struct workdir *h, const char *what,
                               char ret_folder[WORKDIR_PATH_MAX]);
/* The same in another folder than runs. */
MUST_CHECK int run_folder_make_in(const struct workdir *h, const char *parent, const char *what,
                                  char ret_folder[WORKDIR_PATH_MAX]);
/* Point runs/latest to a run that has its verdict. */
void run_folder_point(const struct workdir *h, const char *folder);

#endif
