/* bundle: walks the files of a folder or an archive as streams. Nothing is unpacked to disk.
 *
 * A bundle is a folder with its subfolders, a tar or zip archive, or one file. Archives and files
 * may be compressed with gzip, bzip2 or xz. Hidden files, such as macOS's `._name`, are skipped. */
#ifndef CLUSTER_SITE_BUNDLE_H
#define CLUSTER_SITE_BUNDLE_H

#include "node/config/csv_table.h"

#include <stddef.h>

#define BUNDLE_DEPTH_MAX 16 /* of folders and archives within each other */

/* Valid until the visitor's `member` returns. */
struct bundle_member {
    const char *name; /* without folders, and without .gz, .bz2 or .xz */
    const char *path; /* for messages: "export.tar/phone.csv" */
    bool alone;       /* the bundle is this one file, so `wanted` was not asked */

    /* As in struct csv_table_reader. The bytes are decompressed. */
    long (*read)(void *source, char *bytes, size_t room);
    void *source;
};

struct bundle_visitor {
    /* Whether to open the file of that name. NULL: open all. */
    bool (*wanted)(void *context, const char *name);
    /* Returns an exit code; any but OUTCOME_DONE ends the walk. It need not read to the end. */
    int (*member)(void *context, const struct bundle_member *member);
    void *context;

    bool inner_archives; /* also walk each .tar, .tgz and .zip that lies in the bundle */
};

/* Visit the members: those of a folder by name, those of an archive as they are stored. Returns an
 * exit code, and has printed the error: OUTCOME_IO if a file cannot be read, OUTCOME_DATA if an
 * archive is damaged or is a workbook, or the code of `member`. */
int bundle_walk(const char *path, const struct bundle_visitor *visitor);

/* Print why csv_table_read failed on a member with `err` and `why`, and return the exit code. For
 * ERR_IO it names the cause, such as an archive that is cut short. */
int bundle_refuse(const struct bundle_member *member, enum err err, const char *why);

#endif
