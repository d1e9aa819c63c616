/* import_assumptions: says where an imported site is a guess, or simpler than its export. */
#ifndef CLUSTER_SITE_IMPORT_ASSUMPTIONS_H
#define CLUSTER_SITE_IMPORT_ASSUMPTIONS_H

#include "cluster/site/import_plan.h"
#include "cluster/site/site_file.h"

#define IMPORT_EXPRESS                                                                          \
    "the application users look like those of Contact Center Express. rehome models Contact "   \
    "Center Enterprise, so only its results for phones, gateways and Unified CM hold for this " \
    "site"

/* Write the comments (assumption_notes.h) before one part of the file. `plan` is a struct
 * import_plan. */
void import_assumptions_write(FILE *f, enum site_file_part part, const void *plan);

#endif
