/* out_file: a file for the user, written in memory and then put in its place as a whole. */
#ifndef CLUSTER_CONTROL_HOST_OUT_FILE_H
#define CLUSTER_CONTROL_HOST_OUT_FILE_H

#include "node/base/err.h"

#include <stdio.h>

struct out_file {
    FILE *out;
    char *text;
    size_t length;
};

FILE *out_file_begin(struct out_file *d);
/* Write the text to `path` and free it. Prints any error. */
MUST_CHECK int out_file_end(struct out_file *d, const char *path);

#endif
