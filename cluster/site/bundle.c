#include "cluster/site/bundle.h"

#include "cluster/site/gunzip.h"
#include "cluster/terminal/outcome.h"
#include "node/base/memory.h"

#include <archive.h>
#include <archive_entry.h>
#include <ctype.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#define BLOCK_BYTES ((size_t)64 * 1024)

static const char *const compressed_endings[] = {".gz", ".bz2", ".xz", NULL};
static const char *const archive_endings[] = {".tar", ".tgz", ".zip", NULL};

/* A file on disk, or a member of an archive, as libarchive reads it. */
struct stream {
    const char *path;
    unsigned depth;

    int fd;                /* of a file on disk */
    struct stream *outer;  /* or the archive whose current member this is */
    struct gunzip *gunzip; /* reads either; NULL: libarchive reads the file itself */
    int read_errno;        /* why `gunzip` could not read the file */

    struct archive *archive;
};

enum treatment { SKIP, AS_FILE, AS_ARCHIVE };

/* ---- Names ---- */

static char *join(const char *folder, const char *name)
{
    const size_t length = strlen(folder);
    const char *slash = length > 0 && folder[length - 1] == '/' ? "" : "/";

    char *path = NULL;
    memory_need(asprintf(&path, "%s%s%s", folder, slash, name) >= 0);
    return path;
}

/* A name from an archive is printed in messages, and must not move the cursor of a terminal. */
static void hide_controls(char *path)
{
    for (; *path != '\0'; path++) {
        if (iscntrl((unsigned char)*path)) {
            *path = '?';
        }
    }
}

/* The length of the ending that `name` has, or 0. */
static size_t ending_length(const char *name, const char *const *endings)
{
    const size_t length = strlen(name);
    for (; *endings != NULL; endings++) {
        const size_t n = strlen(*endings);
        if (length > n && strcasecmp(name + length - n, *endings) == 0) {
            return n;
        }
    }
    return 0;
}

/* The name that a visitor sees. The caller frees it. */
static char *plain_name(const char *path)
{
    const char *base = path;
    for (const char *c = path; *c != '\0'; c++) {
        if (*c == '/' || *c == '\\') { /* some tools on Windows write \ into a zip archive */
            base = c + 1;
        }
    }

    char *name = memory_string(base);
    name[strlen(name) - ending_length(name, compressed_endings)] = '\0';
    return name;
}

static enum treatment treatment_of(const struct bundle_visitor *visitor, const char *path)
{
    char *name = plain_name(path);
    enum treatment treatment = SKIP;

    if (name[0] == '.') {
        treatment = SKIP;
    } else if (ending_length(name, archive_endings) > 0) {
        treatment = visitor->inner_archives ? AS_ARCHIVE : SKIP;
    } else if (visitor->wanted == NULL || visitor->wanted(visitor->context, name)) {
        treatment = AS_FILE;
    }

    free(name);
    return treatment;
}

/* ---- Errors ---- */

static int refuse_path(const char *path)
{
    return outcome_error(OUTCOME_IO, NULL, "cannot read %s: %s", path, strerror(errno));
}

static int refuse_depth(const char *path)
{
    return outcome_error(OUTCOME_DATA, NULL, "%s lies more than %d folders or archives deep", path,
                         BUNDLE_DEPTH_MAX);
}

/* NULL if the stream knows no cause of a failure. */
static const char *cause_of(const struct stream *stream)
{
    if (stream->gunzip != NULL && gunzip_damage(stream->gunzip) != NULL) {
        return gunzip_damage(stream->gunzip);
    }
    return archive_error_string(stream->archive);
}

static int refuse_stream(const struct stream *stream)
{
    /* The outermost failure is the cause of the others. */
    for (const struct stream *outer = stream->outer; outer != NULL; outer = outer->outer) {
        if (cause_of(outer) != NULL || outer->read_errno != 0) {
            stream = outer;
        }
    }

    /* libarchive reports bad data with EILSEQ, EINVAL or no errno. */
    const int number =
        stream->read_errno != 0 ? stream->read_errno : archive_errno(stream->archive);
    if (number > 0 && number != EILSEQ && number != EINVAL) {
        errno = number;
        return refuse_path(stream->path);
    }

    const char *cause = cause_of(stream);
    return outcome_error(OUTCOME_DATA, NULL, "%s is damaged or cut short: %s", stream->path,
                         cause != NULL ? cause : "it cannot be unpacked");
}

int bundle_refuse(const struct bundle_member *member, enum err err, const char *why)
{
    if (err == ERR_IO) {
        return refuse_stream(member->source);
    }
    return outcome_error(OUTCOME_DATA, NULL, "%s", why);
}

/* ---- Streams ---- */

static long read_stream(void *source, char *bytes, size_t room)
{
    const struct stream *stream = source;
    if (archive_format(stream->archive) == ARCHIVE_FORMAT_EMPTY) {
        return 0;
    }

    const la_ssize_t got = archive_read_data(stream->archive, bytes, room);
    return got < 0 ? -1 : got;
}

static long read_packed(void *source, char *bytes, size_t room)
{
    struct stream *stream = source;
    if (stream->outer != NULL) {
        return read_stream(stream->outer, bytes, room);
    }

    const ssize_t got = read(stream->fd, bytes, room);
    if (got < 0) {
        stream->read_errno = errno;
    }
    return got;
}

static la_ssize_t read_unpacked(struct archive *, void *gunzip, const void **ret_bytes)
{
    return gunzip_next(gunzip, ret_bytes);
}

/* libarchive seeks in such a file, to skip members and to find the directory of a zip. */
static bool is_plain_file(const struct stream *stream)
{
    unsigned char first[2] = {0};
    return stream->outer == NULL && pread(stream->fd, first, sizeof first, 0) >= 0 &&
           !gunzip_begins(first);
}

/* Whatever is not an archive has the format "raw": one member, with the decompressed bytes. */
static bool stream_open(struct stream *stream, enum treatment treatment)
{
    struct archive *archive = archive_read_new();
    memory_need(archive != NULL);
    stream->archive = archive;

    archive_read_support_filter_gzip(archive);
    archive_read_support_filter_bzip2(archive);
    archive_read_support_filter_xz(archive);
    archive_read_support_format_empty(archive);
    archive_read_support_format_raw(archive);
    if (treatment == AS_ARCHIVE) {
        archive_read_support_format_tar(archive);
        archive_read_support_format_zip(archive);
    }

    if (is_plain_file(stream)) {
        return archive_read_open_fd(archive, stream->fd, BLOCK_BYTES) == ARCHIVE_OK;
    }
    stream->gunzip = gunzip_new(read_packed, stream);
    return archive_read_open(archive, stream->gunzip, NULL, read_unpacked, NULL) == ARCHIVE_OK;
}

/* `*ret_entry` is NULL after the last. */
static int stream_next(struct stream *stream, struct archive_entry **ret_entry)
{
    const int result = archive_read_next_header(stream->archive, ret_entry);
    if (result == ARCHIVE_EOF) {
        *ret_entry = NULL;
    } else if (result != ARCHIVE_OK && result != ARCHIVE_WARN) {
        return refuse_stream(stream);
    }

    /* A warning is about a name that the locale cannot show, or about attributes. */
    archive_clear_error(stream->archive);
    return OUTCOME_DONE;
}

/* ---- The walk. It recurses, to BUNDLE_DEPTH_MAX. ---- */

static int walk_stream(const struct bundle_visitor *visitor, struct stream *stream,
                       enum treatment treatment);

static int visit_file(const struct bundle_visitor *visitor, struct stream *stream)
{
    char *name = plain_name(stream->path);
    const struct bundle_member member = {
        .name = name,
        .path = stream->path,
        .alone = stream->depth == 0,
        .read = read_stream,
        .source = stream,
    };

    const int code = visitor->member(visitor->context, &member);
    free(name);
    return code;
}

static int visit_entry(const struct bundle_visitor *visitor, struct stream *outer,
                       struct archive_entry *entry)
{
    const char *name = archive_entry_pathname(entry);
    if (name == NULL || archive_entry_filetype(entry) != AE_IFREG ||
        archive_entry_hardlink(entry) != NULL) {
        return OUTCOME_DONE;
    }
    if (outer->depth == 0 && strcmp(name, "[Content_Types].xml") == 0) {
        return outcome_error(OUTCOME_DATA, NULL,
                             "%s is an Excel workbook (.xlsx), not CSV; save the table as CSV",
                             outer->path);
    }

    const enum treatment treatment = treatment_of(visitor, name);
    if (treatment == SKIP) {
        return OUTCOME_DONE;
    }
    if (archive_entry_is_encrypted(entry)) {
        return outcome_error(OUTCOME_DATA, NULL, "%s has a password; unpack it first", outer->path);
    }

    char *path = join(outer->path, strncmp(name, "./", 2) == 0 ? name + 2 : name);
    hide_controls(path);
    struct stream stream = {.path = path, .depth = outer->depth + 1, .outer = outer};

    const int code = walk_stream(visitor, &stream, treatment);
    free(path);
    return code;
}

static int visit_entries(const struct bundle_visitor *visitor, struct stream *stream)
{
    struct archive_entry *entry = NULL;
    TRY(stream_next(stream, &entry));

    const int format = archive_format(stream->archive);
    if (format == ARCHIVE_FORMAT_RAW || format == ARCHIVE_FORMAT_EMPTY) {
        return visit_file(visitor, stream);
    }

    while (entry != NULL) {
        TRY(visit_entry(visitor, stream, entry));
        TRY(stream_next(stream, &entry));
    }
    return OUTCOME_DONE;
}

static int walk_stream(const struct bundle_visitor *visitor, struct stream *stream,
                       enum treatment treatment)
{
    if (stream->depth > BUNDLE_DEPTH_MAX) {
        return refuse_depth(stream->path);
    }

    int code = OUTCOME_DONE;
    if (stream_open(stream, treatment)) {
        code = visit_entries(visitor, stream);
    } else {
        code = refuse_stream(stream);
    }
    if (code == OUTCOME_DONE && stream->gunzip != NULL && !gunzip_finish(stream->gunzip)) {
        code = refuse_stream(stream);
    }

    archive_read_free(stream->archive);
    gunzip_free(stream->gunzip);
    return code;
}

static int walk_file(const struct bundle_visitor *visitor, const char *path, unsigned depth,
                     enum treatment treatment)
{
    struct stream stream = {.path = path, .depth = depth, .fd = open(path, O_RDONLY | O_CLOEXEC)};
    if (stream.fd < 0) {
        return refuse_path(path);
    }

    const int code = walk_stream(visitor, &stream, treatment);
    close(stream.fd);
    return code;
}

static int walk_folder(const struct bundle_visitor *visitor, const char *path, unsigned depth);

static int walk_child(const struct bundle_visitor *visitor, const char *path, unsigned depth)
{
    const enum treatment treatment = treatment_of(visitor, path);

    struct stat status;
    if (stat(path, &status) != 0) {
        return treatment == SKIP ? OUTCOME_DONE : refuse_path(path);
    }

    if (S_ISDIR(status.st_mode)) {
        return walk_folder(visitor, path, depth);
    }
    if (S_ISREG(status.st_mode) && treatment != SKIP) {
        return walk_file(visitor, path, depth, treatment);
    }
    return OUTCOME_DONE;
}

static int is_shown(const struct dirent *entry)
{
    return entry->d_name[0] != '.';
}

/* Unlike alphasort, this order does not depend on the locale. */
static int by_name(const struct dirent **a, const struct dirent **b)
{
    return strcmp((*a)->d_name, (*b)->d_name);
}

static int walk_folder(const struct bundle_visitor *visitor, const char *path, unsigned depth)
{
    if (depth > BUNDLE_DEPTH_MAX) {
        return refuse_depth(path);
    }

    struct dirent **entries = NULL;
    const int n = scandir(path, &entries, is_shown, by_name);
    if (n < 0) {
        return refuse_path(path);
    }

    int code = OUTCOME_DONE;
    for (int i = 0; i < n; i++) {
        if (code == OUTCOME_DONE) {
            char *child = join(path, entries[i]->d_name);
            code = walk_child(visitor, child, depth + 1);
            free(child);
        }
        free(entries[i]);
    }

    free(entries);
    return code;
}

int bundle_walk(const char *path, const struct bundle_visitor *visitor)
{
    struct stat status;
    if (stat(path, &status) != 0) {
        return refuse_path(path);
    }

    if (S_ISDIR(status.st_mode)) {
        return walk_folder(visitor, path, 0);
    }
    return walk_file(visitor, path, 0, AS_ARCHIVE);
}
