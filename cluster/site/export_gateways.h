/* export_gateways: reads gateway.csv, which holds several tables, each after a line with `Entity:`.
 *
 * A gateway has a row of its own, and one for each of its ports. No real file was at hand, so
 * several spellings of a heading are taken, and what cannot be read is noted, not refused. */
#ifndef CLUSTER_SITE_EXPORT_GATEWAYS_H
#define CLUSTER_SITE_EXPORT_GATEWAYS_H

#include "cluster/site/bundle.h"
#include "cluster/site/site_export.h"

/* Returns an exit code, and has printed the error. */
int export_gateways_read(struct site_export *e, const struct bundle_member *member);

/* Append each gateway that has a group to the trunks. The pools must be linked. */
void export_gateways_link(struct site_export *e);

/* The gateway of an MGCP port such as S0/SU0/DS1-0@vg1; any other name as it is. */
const char *export_gateways_of_port(const char *name);

#endif
