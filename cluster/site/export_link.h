/* export_link: resolves the names by which the tables of an export refer to each other. */
#ifndef CLUSTER_SITE_EXPORT_LINK_H
#define CLUSTER_SITE_EXPORT_LINK_H

#include "cluster/site/site_export.h"

/* Call once, after the last table. Afterwards every device has a pool, its pool a group with a
 * member, and every CallManager a server of its own. Application users, and servers if server.csv
 * is missing, are made from the references to them. A control may stay without a device.
 * Errors   ERR_INVALID  there was a complaint, now or while the tables were read */
MUST_CHECK enum err export_link_all(struct site_export *e);

#endif
