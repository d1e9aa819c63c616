#include "node/runtime/raft/raft_check.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/registry/registry_snapshot.h"
#include "node/runtime/raft/raft_metadata.h"
#include "node/runtime/raft/raft_stamp.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define DISK_FORMAT        1
#define NAME_MAX_LEN       64
#define BATCH_ENTRIES_MAX  65536
#define META_HEAD          32
#define CONFIGURATION_MAX  1048576
#define FILE_MAX           (1u << 30)
#define BATCH_PREAMBLE     16 /* two checksums and the number of entries */
#define BATCH_ENTRY_HEADER 16

static const uint8_t mark_magic[8] = {'R', 'H', 'M', 'A', 'R', 'K', '0', '1'};

struct segment {
    char name[NAME_MAX_LEN];
    bool open;
    unsigned long long first, end; /* of a closed segment: its first and last index */
    unsigned long long counter;    /* of an open segment: the number in its name */
};

struct snapshot {
    char name[NAME_MAX_LEN];
    unsigned long long term, index, time;
};

struct check {
    const char *folder;
    char *text;
    struct segment *segments;
    size_t segments_n;
    struct snapshot newest; /* its name is empty if there is no snapshot */
    uint64_t last;          /* the index of the last entry read so far */
    const char *last_name;  /* the segment that holds that entry */
    uint64_t term;          /* the highest term of an entry or of the snapshot */
};

struct content {
    uint8_t *bytes;
    size_t len;
};

static enum err report(const struct check *c, enum err err, const char *name, const char *what)
{
    snprintf(c->text, RAFT_CHECK_TEXT_LEN, "%s/%s: %s", c->folder, name, what);
    return err;
}

/* -- Bytes. -- */

uint32_t raft_check_crc32(const uint8_t *bytes, size_t len, uint32_t crc)
{
    static uint32_t table[256];
    if (table[1] == 0) {
        for (uint32_t i = 0; i < 256; i++) {
            uint32_t v = i << 24;
            for (unsigned bit = 0; bit < 8; bit++) {
                bool carry = (v & 0x80000000u) != 0;
                v <<= 1;
                if (carry) {
                    v ^= 0x04c11db7u;
                }
            }
            table[i] = v;
        }
    }

    for (size_t i = 0; i < len; i++) {
        crc = crc << 8 ^ table[(crc >> 24 ^ bytes[i]) & 255];
    }
    return crc;
}

static uint32_t get32(const uint8_t *at)
{
    return (uint32_t)at[0] | (uint32_t)at[1] << 8 | (uint32_t)at[2] << 16 | (uint32_t)at[3] << 24;
}

static uint64_t get64(const uint8_t *at)
{
    return get32(at) | (uint64_t)get32(at + 4) << 32;
}

static void put64(uint8_t *at, uint64_t v)
{
    for (unsigned i = 0; i < 8; i++) {
        at[i] = (uint8_t)(v >> (8 * i));
    }
}

static bool only_zeros(const uint8_t *bytes, size_t len)
{
    return len == 0 || (bytes[0] == 0 && memcmp(bytes, bytes + 1, len - 1) == 0);
}

/* ERR_TRUNCATED: the file has fewer than `len` bytes. */
static enum err read_all(int fd, size_t len, uint8_t *bytes)
{
    for (size_t at = 0; at < len;) {
        ssize_t n = read(fd, bytes + at, len - at);
        if (n < 0 && errno == EINTR) {
            continue;
        }
        if (n <= 0) {
            return n == 0 ? ERR_TRUNCATED : ERR_IO;
        }
        at += (size_t)n;
    }
    return ERR_OK;
}

/* Report errno as ERR_IO: a failed system call does not mean that the file is damaged. */
static enum err report_errno(const struct check *c, const char *name, const char *what)
{
    char text[160];
    snprintf(text, sizeof text, "%s: %s", what, strerror(errno));
    return report(c, ERR_IO, name, text);
}

static enum err read_file(const struct check *c, const char *name, struct content *ret)
{
    char path[4096];
    struct stat st;
    snprintf(path, sizeof path, "%s/%s", c->folder, name);
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0 || fstat(fd, &st) != 0) {
        enum err err = report_errno(c, name, "cannot be opened");
        if (fd >= 0) {
            close(fd);
        }
        return err;
    }
    if (st.st_size > FILE_MAX) {
        close(fd);
        return report(c, ERR_CORRUPT, name, "is larger than any file that rehome writes");
    }

    ret->len = (size_t)st.st_size;
    ret->bytes = malloc(ret->len + 1); /* a damaged file may have any size */
    if (ret->bytes == NULL) {
        close(fd);
        return report(c, ERR_MEMORY, name, "is too large for the memory that is left");
    }

    enum err err = read_all(fd, ret->len, ret->bytes);
    if (err != ERR_OK) {
        err_ignore(report_errno(c, name, "cannot be read"), "read_all's error is returned instead");
        free(ret->bytes);
        ret->bytes = NULL;
    }
    close(fd);
    return err;
}

/* -- Segments. -- */

struct batch {
    size_t end;
    uint64_t entries, term; /* the term of its last entry */
};

/* Whether a complete batch with valid checksums begins at offset `at`. */
static bool batch_at(const struct content *f, size_t at, struct batch *ret)
{
    if (f->len < BATCH_PREAMBLE || at > f->len - BATCH_PREAMBLE) {
        return false;
    }

    const uint8_t *b = f->bytes + at;
    uint64_t n = get64(b + 8);
    if (n == 0 || n > BATCH_ENTRIES_MAX) {
        return false;
    }

    size_t header = 8 + (size_t)n * BATCH_ENTRY_HEADER;
    size_t left = f->len - at - 8;
    if (header > left || raft_check_crc32(b + 8, header, 0) != get32(b)) {
        return false;
    }

    size_t data = 0;
    for (uint64_t i = 0; i < n; i++) {
        data += get32(b + 16 + i * BATCH_ENTRY_HEADER + 12);
    }
    if (data > left - header || raft_check_crc32(b + 8 + header, data, 0) != get32(b + 4)) {
        return false;
    }

    *ret = (struct batch){.end = at + 8 + header + data,
                          .entries = n,
                          .term = get64(b + 16 + (n - 1) * BATCH_ENTRY_HEADER)};
    return true;
}

/* Count the entries of the segment's leading valid batches. *ret_at is the offset after them. */
static uint64_t read_batches(struct check *c, const struct content *f, size_t *ret_at)
{
    uint64_t entries = 0;
    struct batch batch = {.end = 8};
    size_t at = 8;

    while (batch_at(f, at, &batch)) {
        entries += batch.entries;
        c->term = max(c->term, batch.term);
        at = batch.end;
    }
    *ret_at = at;
    return entries;
}

static enum err check_closed(struct check *c, const struct segment *s)
{
    struct content f = {0};
    TRY(read_file(c, s->name, &f));

    enum err err = ERR_OK;
    size_t at = 0;
    uint64_t expected = s->end - s->first + 1;
    if (f.len < 8 || get64(f.bytes) != DISK_FORMAT) {
        err = report(c, ERR_CORRUPT, s->name, "is not a segment: its format number is wrong");
    } else if (read_batches(c, &f, &at) != expected || at != f.len) {
        char what[128];
        snprintf(what, sizeof what, "is damaged or truncated at byte %zu of %zu", at, f.len);
        err = report(c, ERR_CORRUPT, s->name, what);
    }

    c->last = s->end;
    c->last_name = s->name;
    free(f.bytes);
    return err;
}

/* Whether a valid batch follows the damaged one at `from`. If so, the damage is disk corruption: a
 * torn write can only be the last one. */
static bool has_batch_after(const struct content *f, size_t from)
{
    struct batch batch;
    for (size_t at = from + 8; at + BATCH_PREAMBLE <= f->len; at += 8) {
        if (get64(f->bytes + at + 8) != 0 && batch_at(f, at, &batch)) {
            return true;
        }
    }
    return false;
}

static enum err check_open(struct check *c, const struct segment *s, bool *torn)
{
    struct content f = {0};
    TRY(read_file(c, s->name, &f));

    enum err err = ERR_OK;
    size_t at = 8;
    uint64_t entries = 0;
    bool blank = only_zeros(f.bytes, f.len);
    if (blank) {
        goto done; /* preallocated and never written */
    }
    if (f.len < 8 || get64(f.bytes) != DISK_FORMAT) {
        err = report(c, ERR_CORRUPT, s->name, "is not a segment: its format number is wrong");
        goto done;
    }

    entries = read_batches(c, &f, &at);
    if (*torn) {
        err = report(c, ERR_CORRUPT, s->name, "follows a segment that is damaged");
        goto done;
    }

    if (!only_zeros(f.bytes + at, f.len - at)) {
        char what[160];
        *torn = true;
        if (has_batch_after(&f, at)) {
            snprintf(what, sizeof what, "is damaged at byte %zu and has valid data after that", at);
            err = report(c, ERR_CORRUPT, s->name, what);
            goto done;
        }
        snprintf(what, sizeof what, "ends with a torn write at byte %zu; it will be cut there", at);
        err_ignore(report(c, ERR_OK, s->name, what), "a warning");
    }

    c->last += entries;
    c->last_name = s->name;

done:
    free(f.bytes);
    return err;
}

/* -- Snapshots. -- */

static enum err check_meta(const struct check *c, const char *name)
{
    struct content f = {0};
    TRY(read_file(c, name, &f));

    enum err err = ERR_OK;
    uint64_t len = f.len >= META_HEAD ? get64(f.bytes + 24) : 0;
    if (f.len < META_HEAD || get64(f.bytes) != DISK_FORMAT || len == 0 || len > CONFIGURATION_MAX ||
        len > f.len - META_HEAD ||
        raft_check_crc32(f.bytes + META_HEAD, (size_t)len, raft_check_crc32(f.bytes + 16, 16, 0)) !=
            (uint32_t)get64(f.bytes + 8)) {
        err = report(c, ERR_CORRUPT, name, "is damaged");
    }
    free(f.bytes);
    return err;
}

static enum err check_snapshot(struct check *c)
{
    if (c->newest.name[0] == '\0') {
        return ERR_OK;
    }

    char meta[NAME_MAX_LEN + 8];
    snprintf(meta, sizeof meta, "%s.meta", c->newest.name);
    TRY(check_meta(c, meta));

    struct content f = {0};
    TRY(read_file(c, c->newest.name, &f));
    enum err err = registry_snapshot_check(f.bytes, f.len);
    free(f.bytes);
    if (err != ERR_OK) {
        char what[128];
        snprintf(what, sizeof what, "is not a valid snapshot: %s", err_text(err));
        if (err != ERR_VERSION) {
            err = ERR_CORRUPT;
        }
        return report(c, err, c->newest.name, what);
    }

    c->last = c->newest.index;
    c->term = c->newest.term;
    return ERR_OK;
}

/* -- The folder. -- */

/* Parse a decimal number at *at and advance past it. Returns false if there is none. */
static bool take_number(const char **at, unsigned long long *ret)
{
    char *end = NULL;
    if (**at < '0' || **at > '9') {
        return false;
    }
    errno = 0;
    *ret = strtoull(*at, &end, 10);
    *at = end;
    return errno == 0;
}

static bool take_text(const char **at, const char *text)
{
    if (strncmp(*at, text, strlen(text)) != 0) {
        return false;
    }
    *at += strlen(text);
    return true;
}

static bool is_newer(const struct snapshot *a, const struct snapshot *b)
{
    if (a->term != b->term) {
        return a->term > b->term;
    }
    if (a->index != b->index) {
        return a->index > b->index;
    }
    return a->time > b->time;
}

/* If `name` is the .meta file of a snapshot newer than c->newest, record that snapshot. */
static void note_snapshot(struct check *c, const char *name)
{
    struct snapshot s = {0};
    const char *at = name;
    if (!take_text(&at, "snapshot-") || !take_number(&at, &s.term) || !take_text(&at, "-") ||
        !take_number(&at, &s.index) || !take_text(&at, "-") || !take_number(&at, &s.time) ||
        !take_text(&at, ".meta") || *at != '\0') {
        return;
    }

    snprintf(s.name, sizeof s.name, "snapshot-%llu-%llu-%llu", s.term, s.index, s.time);
    char path[4096];
    struct stat st;
    snprintf(path, sizeof path, "%s/%s", c->folder, s.name);
    if (stat(path, &st) != 0) {
        return; /* its data file was never finished: libraft skips it too */
    }

    if (c->newest.name[0] == '\0' || is_newer(&s, &c->newest)) {
        c->newest = s;
    }
}

static bool parse_segment_name(const char *name, struct segment *ret)
{
    const char *at = name;
    memset(ret, 0, sizeof *ret);
    size_t len = strlen(name);
    if (len >= sizeof ret->name) {
        return false;
    }
    memcpy(ret->name, name, len + 1);

    ret->open = take_text(&at, "open-");
    if (ret->open) {
        return take_number(&at, &ret->counter) && *at == '\0';
    }
    return take_number(&at, &ret->first) && take_text(&at, "-") && take_number(&at, &ret->end) &&
           *at == '\0' && ret->first >= 1 && ret->end >= ret->first;
}

static int by_age(const void *a, const void *b)
{
    const struct segment *x = a, *y = b;
    if (x->open != y->open) {
        return x->open ? 1 : -1;
    }

    unsigned long long i = x->open ? x->counter : x->first;
    unsigned long long j = x->open ? y->counter : y->first;
    if (i != j) {
        return compare(i, j);
    }
    return 0;
}

static enum err list_folder(struct check *c)
{
    DIR *dir = opendir(c->folder);
    if (dir == NULL) {
        return report_errno(c, "", "cannot be listed");
    }

    enum err err = ERR_OK;
    for (const struct dirent *e = readdir(dir); e != NULL && err == ERR_OK; e = readdir(dir)) {
        struct segment s;
        note_snapshot(c, e->d_name);
        if (!parse_segment_name(e->d_name, &s)) {
            continue;
        }
        if (c->segments_n == RAFT_CHECK_FILES_MAX) {
            err = report(c, ERR_FULL, "", "has too many segments");
            break;
        }
        c->segments[c->segments_n++] = s;
    }

    closedir(dir);
    qsort(c->segments, c->segments_n, sizeof c->segments[0], by_age);
    return err;
}

/* The position where the last gapless run of closed segments begins. Older ones are ignored. */
static size_t first_contiguous(const struct check *c, size_t closed)
{
    size_t i = closed > 0 ? closed - 1 : 0;
    while (i > 0 && c->segments[i - 1].end + 1 == c->segments[i].first) {
        i--;
    }
    return i;
}

static enum err check_segments(struct check *c)
{
    size_t closed = 0;
    while (closed < c->segments_n && !c->segments[closed].open) {
        closed++;
    }

    uint64_t base = c->last; /* the snapshot's index */
    size_t begin = first_contiguous(c, closed);
    if (closed > 0 && c->segments[begin].first > base + 1) {
        return report(c, ERR_CORRUPT, c->segments[begin].name, "has a gap before it");
    }

    for (size_t i = begin; i < closed; i++) {
        TRY(check_closed(c, &c->segments[i]));
    }

    bool torn = false;
    for (size_t i = closed; i < c->segments_n; i++) {
        TRY(check_open(c, &c->segments[i], &torn));
    }

    c->last = max(c->last, base);
    return ERR_OK;
}

static enum err check_mark(const struct check *c)
{
    uint64_t mark = 0;
    enum err err = raft_check_mark_read(c->folder, RAFT_CHECK_MARK, &mark);
    if (err == ERR_UNKNOWN) {
        return ERR_OK;
    }
    if (err == ERR_CORRUPT) {
        return report(c, err, RAFT_CHECK_MARK, "is damaged");
    }
    if (err != ERR_OK) {
        return report_errno(c, RAFT_CHECK_MARK, "cannot be read");
    }
    if (c->last >= mark) {
        return ERR_OK;
    }

    char what[160];
    const char *name = c->last_name != NULL ? c->last_name : RAFT_CHECK_MARK;
    snprintf(what, sizeof what,
             "the log ends at %" PRIu64 ", but it reached %" PRIu64 " before: entries are lost",
             c->last, mark);
    return report(c, ERR_CORRUPT, name, what);
}

static enum err check_stamp(const struct check *c)
{
    struct raft_stamp stamp;
    const enum err err = raft_stamp_read(c->folder, &stamp);
    switch ((int)err) {
    case ERR_OK:
    case ERR_UNKNOWN:
        return ERR_OK;
    case ERR_CORRUPT:
        return report(c, err, RAFT_STAMP_FILE, "is damaged");
    case ERR_VERSION:
        return report(c, err, RAFT_STAMP_FILE, "has a format that this release does not know");
    default:
        return report_errno(c, RAFT_STAMP_FILE, "cannot be read");
    }
}

static enum err check_files(struct check *c)
{
    TRY(list_folder(c));
    TRY(check_snapshot(c));
    TRY(check_segments(c));
    TRY(raft_metadata_check(c->folder, c->last > 0, c->term, c->text, RAFT_CHECK_TEXT_LEN));
    TRY(check_mark(c));
    return check_stamp(c);
}

static enum err check_all(const char *folder, char ret_text[RAFT_CHECK_TEXT_LEN],
                          uint64_t *ret_last)
{
    struct check c = {.folder = folder, .text = ret_text};
    ret_text[0] = '\0';
    c.segments = memory_new(RAFT_CHECK_FILES_MAX, sizeof c.segments[0]);

    const enum err err = check_files(&c);
    free(c.segments);
    *ret_last = c.last;
    return err;
}

enum err raft_check_folder(const char *folder, char ret_text[RAFT_CHECK_TEXT_LEN])
{
    uint64_t last = 0;
    TRY(check_all(folder, ret_text, &last));
    return last == 0 ? raft_metadata_undo_bootstrap(folder, ret_text, RAFT_CHECK_TEXT_LEN) : ERR_OK;
}

enum err raft_check_last(const char *folder, uint64_t *ret_index)
{
    char unsaid[RAFT_CHECK_TEXT_LEN];
    return check_all(folder, unsaid, ret_index);
}

/* -- The mark. -- */

void raft_check_mark_encode(uint64_t index, uint8_t ret_bytes[RAFT_CHECK_MARK_LEN])
{
    memcpy(ret_bytes, mark_magic, sizeof mark_magic);
    put64(ret_bytes + 8, index);
    put64(ret_bytes + 16, ~index);
}

enum err raft_check_mark_read(const char *folder, const char *file, uint64_t *ret_index)
{
    char path[4096];
    uint8_t bytes[RAFT_CHECK_MARK_LEN];
    snprintf(path, sizeof path, "%s/%s", folder, file);
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return errno == ENOENT ? ERR_UNKNOWN : ERR_IO;
    }

    struct stat st;
    enum err err;
    if (fstat(fd, &st) != 0) {
        err = ERR_IO;
    } else if (st.st_size == 0) {
        err = ERR_UNKNOWN; /* created but never written, as on a full disk */
    } else {
        err = read_all(fd, sizeof bytes, bytes);
    }
    close(fd);
    if (err == ERR_IO || err == ERR_UNKNOWN) {
        return err;
    }

    if (err != ERR_OK || memcmp(bytes, mark_magic, sizeof mark_magic) != 0 ||
        get64(bytes + 8) != ~get64(bytes + 16)) {
        return ERR_CORRUPT;
    }
    *ret_index = get64(bytes + 8);
    return ERR_OK;
}
