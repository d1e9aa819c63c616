/* out_file: a file for the user, written in memory and then put in its place as a whole. */
#ifndef CLUSTER_LAB_FILES_OUT_FILE_H
#define CLUSTER_LAB_FILES_OUT_FILE_H

#include "node/base/err.h"

#include <limits.h>
#include <stdio.h>

struct out_file {
    FILE *out;
    char *text;
    size_t length;
};

/* The file to which a link leads, so that it can be replaced as a whole; otherwise `path`. Links
 * such as /dev/stdout stand for open descriptors, and are not followed. */
const char *out_file_behind(const char *path, char room[PATH_MAX]);

FILE *out_file_begin(struct out_file *d);
/* Write the text to `path` and free it. Prints any error. */
MUST_CHECK int out_file_end(struct out_file *d, const char *path);

#endif
