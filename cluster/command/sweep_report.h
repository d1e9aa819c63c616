/* sweep_report: `rehome report` for the folders of sweeps. */
#ifndef CLUSTER_COMMAND_SWEEP_REPORT_H
#define CLUSTER_COMMAND_SWEEP_REPORT_H

#include "cluster/terminal/options.h"
#include "node/base/err.h"

/* Whether either word names the folder of a sweep. */
bool sweep_report_is_meant(const char *word_or_null, const char *against_or_null);
/* Compare the command's argument with `against`, write the page, and print the results or any
 * error. */
MUST_CHECK int sweep_report_compare(const struct options *o, const char *against_or_null,
                                    const char *output_or_null);

#endif
