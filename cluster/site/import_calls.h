/* import_calls: what the call records say about an imported site. */
#ifndef CLUSTER_SITE_IMPORT_CALLS_H
#define CLUSTER_SITE_IMPORT_CALLS_H

#include "cluster/site/import_answers.h"

/* Set `a->traffic` from the busy hour. The records also answer IMPORT_CALLERS, unless the user has
 * or they show no caller. Returns an exit code, and has printed the error. */
int import_calls_read(struct import_answers *a, const char *path);

#endif
