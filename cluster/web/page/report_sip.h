/* report_sip: the report's table of SIP phones and trunks. */
#ifndef CLUSTER_WEB_PAGE_REPORT_SIP_H
#define CLUSTER_WEB_PAGE_REPORT_SIP_H

#include "cluster/judge/judgement/judged.h"

#include <stdio.h>

/* Writes nothing for a site without SIP devices. */
void report_sip_write(FILE *f, const struct judged *judged);

#endif
