/* export_tables: reads the members of an export. It names every column that rehome looks at; the
 * others, which hold passwords and people's names, never leave the CSV reader.
 *
 * No real gateway.csv with rows was at hand, and it is not confirmed that appuser.csv lists device
 * profiles under DEVICE NAME. */
#ifndef CLUSTER_SITE_EXPORT_TABLES_H
#define CLUSTER_SITE_EXPORT_TABLES_H

#include "cluster/site/bundle.h"
#include "cluster/site/site_export.h"

/* Whether an import reads the member with this file name. */
bool export_tables_wanted(const char *name);

/* Read a member that is wanted. A wrong row gets a complaint, and the reading goes on. Returns an
 * exit code, and has printed the error if the table could not be read to its end. */
int export_tables_read(struct site_export *e, const struct bundle_member *member);

#endif
