/* good_report: the good run, written as a cluster's files and judged, with its verdict and its
 * report. */
#ifndef TESTS_UNIT_SUPPORT_GOOD_REPORT_H
#define TESTS_UNIT_SUPPORT_GOOD_REPORT_H

#include "tests/unit/support/good_files.h"

#include <jansson.h>

extern char good_report_dir[GOOD_PATH];
extern json_t *good_report_json; /* the verdict */

/* Finish the good run, and judge it as a run of this scenario. */
enum verdict good_report_judge(const struct runfile_scenario *scenario);
/* Free the verdict and the good run, and remove the folder. */
void good_report_end(void);

/* The caller frees it. */
char *good_report_html(void);
/* An integer of the verdict, such as that of "ledger" and "lost". */
int64_t good_report_number(const char *group, const char *key);
/* The verdict of one check, such as "pass"; "" if the check is not listed. */
const char *good_report_check(const char *id);

#endif
