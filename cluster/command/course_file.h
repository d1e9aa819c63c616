/* course_file: `rehome report --lessons`: plays every branch of every lesson, and writes them as
 * one replay file. */
#ifndef CLUSTER_COMMAND_COURSE_FILE_H
#define CLUSTER_COMMAND_COURSE_FILE_H

#include "node/base/err.h"

/* Writes nothing unless each lesson ends as it intends. Prints any error. */
MUST_CHECK int course_file_write(const char *path);

#endif
