/* site_file: writes a site (site_model.h) as a topology file for people to read and edit. */
#ifndef CLUSTER_SITE_SITE_FILE_H
#define CLUSTER_SITE_SITE_FILE_H

#include "node/base/topology.h"

#include <stdio.h>

enum site_file_part {
    SITE_FILE_HEAD,
    SITE_FILE_NODES,
    SITE_FILE_CENTRE,
    SITE_FILE_DEVICES,
    SITE_FILE_BRANCHES,
    SITE_FILE_TIMERS,
    SITE_FILE_TRAFFIC
};

#define SITE_FILE_UNSET UINT32_MAX

struct site_file {
    const struct topology *site;
    const char *devices;       /* the name of its table of devices; NULL: `site` has them */
    const uint32_t *timers_ms; /* by enum timer_key, each a time or SITE_FILE_UNSET; may be NULL */
    bool measured;             /* talk and ring are means of real calls */

    /* Write the comments that stand before a part; may be NULL. */
    void (*comment)(FILE *f, enum site_file_part part, const void *context);
    const void *context;
};

void site_file_write(FILE *f, const struct site_file *file);

#endif
