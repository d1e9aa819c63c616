/* impact_files: what `rehome impact` keeps of a site, in $REHOME_HOME/impact/KEY: site.yaml,
 * impact.html, impact.json and mended.yaml. The next study of the same site replaces them. */
#ifndef CLUSTER_STUDY_IMPACT_IMPACT_FILES_H
#define CLUSTER_STUDY_IMPACT_IMPACT_FILES_H

#include "cluster/study/impact/impact.h"

/* The path of the file `name` in the site's folder. KEY is a hash of the site's description without
 * its name and its timers, so that a study is found whichever profile it had. */
void impact_files_path(const struct workdir *h, const struct topology *site, const char *name,
                       char ret[WORKDIR_PATH_MAX]);
/* Make the folder, with site.yaml in it. Prints any error. */
MUST_CHECK int impact_files_begin(const struct workdir *h, const struct topology *site);
/* Write the other files and, if asked, a copy of the page. Sets the paths in `i`, and prints any
 * error. */
MUST_CHECK int impact_files_keep(const struct workdir *h, struct impact *i,
                                 const char *copy_or_null);
/* The JSON of the site's last study, with the key `other_build`: whether a build other than this
 * one computed it. NULL: there is none. */
json_t *impact_files_last(const struct workdir *h, const struct topology *site);
/* Add the key `other_timers` to that JSON: whether the study had other timers than these. */
void impact_files_compare_timers(json_t *kept, const struct topology_timers *timers);

#endif
