/* comparison: a page that compares two runs, aligned on their first fault. */
#ifndef CLUSTER_WEB_PAGE_COMPARISON_H
#define CLUSTER_WEB_PAGE_COMPARISON_H

#include "cluster/judge/judgement/judged.h"

#include <stdio.h>

/* The settings in which two runs differ, by name: {"a": text, "b": text}. A new reference. */
json_t *comparison_settings(const struct judged *const runs[2]);
/* Sentences that say whether the builds and such settings differ, as a new array. A build that was
 * not recorded is NULL. */
json_t *comparison_notes(const char *const builds[2], json_t *settings);
/* Both runs must have a fault. */
void comparison_write(FILE *f, const struct judged *const runs[2], const char *const names[2]);

#endif
