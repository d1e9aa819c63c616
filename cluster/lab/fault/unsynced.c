#include "cluster/lab/fault/unsynced.h"

#include "node/base/memory.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

/* The bytes that one write replaced. */
struct undo_record {
    struct undo_record *older;
    off_t at;
    size_t length;
    char bytes[];
};

struct unsynced_file {
    struct unsynced_file *next;
    ino_t inode;
    int fd;      /* a duplicate: the writer may close its own descriptor */
    off_t size;  /* the file's length at the last sync */
    size_t held; /* bytes of memory in its undo records */
    struct undo_record *newest;
};

/* The link that points to the file's entry, or the NULL link at the end of the list. */
static struct unsynced_file **find(struct unsynced *u, ino_t inode)
{
    struct unsynced_file **at = &u->files;
    while (*at != NULL && (*at)->inode != inode) {
        at = &(*at)->next;
    }
    return at;
}

static void forget(struct unsynced_file **at)
{
    struct unsynced_file *f = *at;
    for (struct undo_record *b = f->newest, *older = NULL; b != NULL; b = older) {
        older = b->older;
        free(b);
    }

    *at = f->next;
    close(f->fd);
    free(f);
}

static enum err track_file(struct unsynced_file **end, int fd, const struct stat *st)
{
    *end = memory_bytes(sizeof **end);
    **end = (struct unsynced_file){.inode = st->st_ino, .fd = dup(fd), .size = st->st_size};
    if ((*end)->fd < 0) {
        free(*end);
        *end = NULL;
        return ERR_IO;
    }
    return ERR_OK;
}

enum err unsynced_note(struct unsynced *u, int fd, off_t at, size_t length)
{
    struct stat st;
    if (fstat(fd, &st) != 0) {
        return ERR_IO;
    }

    struct unsynced_file **file = find(u, st.st_ino);
    if (*file != NULL && (*file)->held > UNSYNCED_BYTES_MAX) {
        forget(file);
        file = find(u, st.st_ino);
    }
    if (*file == NULL) {
        TRY(track_file(file, fd, &st));
    }
    if (at >= (*file)->size) {
        return ERR_OK; /* an append is undone by truncating to the synced length */
    }

    struct undo_record *b = memory_bytes(sizeof *b + length);
    ssize_t n = pread(fd, b->bytes, length, at);
    if (n < 0) {
        free(b);
        return ERR_IO;
    }

    b->older = (*file)->newest;
    b->at = at;
    b->length = (size_t)n;
    (*file)->newest = b;
    (*file)->held += sizeof *b + length;
    return ERR_OK;
}

void unsynced_keep(struct unsynced *u, int fd)
{
    struct stat st;
    if (fstat(fd, &st) != 0) {
        return;
    }

    struct unsynced_file **file = find(u, st.st_ino);
    if (*file != NULL) {
        forget(file);
    }
}

enum err unsynced_lose(struct unsynced *u)
{
    bool good = true;
    for (; u->files != NULL; forget(&u->files)) {
        const struct unsynced_file *f = u->files;
        for (const struct undo_record *b = f->newest; b != NULL; b = b->older) {
            if (pwrite(f->fd, b->bytes, b->length, b->at) != (ssize_t)b->length) {
                good = false;
            }
        }
        if (ftruncate(f->fd, f->size) != 0) {
            good = false;
        }
    }
    return good ? ERR_OK : ERR_IO;
}
