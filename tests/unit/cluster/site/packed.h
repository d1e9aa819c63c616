/* packed: writes files and archives into a test's folder, and removes it with its subfolders. */
#ifndef TESTS_UNIT_CLUSTER_SITE_PACKED_H
#define TESTS_UNIT_CLUSTER_SITE_PACKED_H

#include "tests/unit/support/folder.h"

#include <archive.h>
#include <archive_entry.h>
#include <ftw.h>
#include <string.h>
#include <sys/stat.h>

struct packed_file {
    const char *name; /* NULL ends a list */
    const char *bytes;
    size_t size; /* 0: `bytes` is a string */
};

static inline void packed_plain(const char *path, const char *text)
{
    FILE *f = fopen(path, "we");
    assert_non_null(f);
    fputs(text, f);
    assert_int_equal(fclose(f), 0);
}

/* `format` is "pax", "zip" or "raw" (a single file); `filter` is "gzip", "xz" or NULL. */
static inline void packed_archive(const char *path, const char *format, const char *filter,
                                  const struct packed_file *files)
{
    struct archive *archive = archive_write_new();
    assert_int_equal(archive_write_set_format_by_name(archive, format), ARCHIVE_OK);
    if (filter != NULL) {
        assert_int_equal(archive_write_add_filter_by_name(archive, filter), ARCHIVE_OK);
    }
    assert_int_equal(archive_write_open_filename(archive, path), ARCHIVE_OK);

    for (; files->name != NULL; files++) {
        const size_t size = files->size > 0 ? files->size : strlen(files->bytes);
        struct archive_entry *entry = archive_entry_new();
        archive_entry_set_pathname(entry, files->name);
        archive_entry_set_mode(entry, AE_IFREG | 0644);
        archive_entry_set_size(entry, (la_int64_t)size);

        assert_int_equal(archive_write_header(archive, entry), ARCHIVE_OK);
        assert_int_equal(archive_write_data(archive, files->bytes, size), size);
        archive_entry_free(entry);
    }
    assert_int_equal(archive_write_free(archive), ARCHIVE_OK);
}

static inline int packed_remove_one(const char *path, const struct stat *, int, struct FTW *)
{
    return remove(path);
}

static inline int packed_remove(const struct folder *folder)
{
    return nftw(folder->path, packed_remove_one, 8, FTW_DEPTH | FTW_PHYS);
}

#endif
