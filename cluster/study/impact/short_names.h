/* short_names: a server's full host name as its first part, where room is scarce. A name is
 * shortened only if commands take the result for that server. */
#ifndef CLUSTER_STUDY_IMPACT_SHORT_NAMES_H
#define CLUSTER_STUDY_IMPACT_SHORT_NAMES_H

#include "node/base/topology.h"

#include <stdio.h>

/* Shortens every such name in `text`, in place. */
void short_names_apply(const struct topology *t, char *text);
/* As page_text, with the names shortened. */
void short_names_write(FILE *f, const struct topology *t, const char *text);

#endif
