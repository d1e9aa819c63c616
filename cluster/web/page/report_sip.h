/* report_sip: the report's table of SIP phones and trunks. */
#ifndef CLUSTER_PAGE_REPORT_SIP_H
#define CLUSTER_PAGE_REPORT_SIP_H

#include "cluster/recording/judged.h"

#include <stdio.h>

/* Writes nothing for a site without SIP devices. */
void report_sip_write(FILE *f, const struct judged *judged);

#endif
