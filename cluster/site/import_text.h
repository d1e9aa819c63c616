/* import_text: writes the plan of an imported site as a topology file and its file of devices. */
#ifndef CLUSTER_SITE_IMPORT_TEXT_H
#define CLUSTER_SITE_IMPORT_TEXT_H

#include "cluster/site/import_plan.h"

/* The caller frees the text. `devices_name` is the name of the other file, without its folder. */
char *import_text_topology(const struct import_plan *p, const char *devices_name);
char *import_text_devices(const struct import_plan *p);

#endif
