/* import_files: puts the files of an import in place, all or none. */
#ifndef CLUSTER_SITE_IMPORT_FILES_H
#define CLUSTER_SITE_IMPORT_FILES_H

#include "node/base/topology.h"

#include <limits.h>

#define IMPORT_FILES_ANOTHER "name another file with -o"

enum import_file_kind {
    IMPORT_FILE_DEVICES,
    IMPORT_FILE_TOPOLOGY,
    IMPORT_FILE_RECORD,
    IMPORT_FILES
};

struct import_file {
    char path[PATH_MAX];
    char *old; /* its bytes, if `again` */
    size_t old_length;
};

struct import_files {
    struct import_file at[IMPORT_FILES];
    int folder_length; /* all paths have their file's name from here on */
    bool again;        /* they are the files of an earlier import */
};

/* These two return an exit code, and have printed the error. */

/* Derive the paths: site.yaml gets site-devices.csv and .site.yaml.import (import_record.h) beside
 * it. OUTCOME_EXISTS if they cannot be created, or if one of the first two is there already, unless
 * all three are and `may_update`. */
int import_files_choose(const char *topology_path, bool may_update, struct import_files *ret);
/* Write the texts, if they load into `*ret` (topology_file.h). NULL leaves the file of an earlier
 * import as it is; in a first import, it stands for no record. */
int import_files_write(const struct import_files *files, char *const texts[IMPORT_FILES],
                       struct topology *ret);

void import_files_deinit(struct import_files *files);

#endif
