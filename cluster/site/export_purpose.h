/* export_purpose: tells a trunk to a service of the site, such as voice mail, from one that
 * may bring callers. Unified CM has no field for that. */
#ifndef CLUSTER_SITE_EXPORT_PURPOSE_H
#define CLUSTER_SITE_EXPORT_PURPOSE_H

#include "cluster/site/site_export.h"

/* Whether the name of a trunk, or else its description, speaks of such a service. */
bool export_purpose_sounds_internal(const char *name, const char *description);

/* Mark the trunks of conference bridges, and those to which only the numbers of voice mail and of
 * recorders are routed. */
void export_purpose_link(struct site_export *e);

#endif
