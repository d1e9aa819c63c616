#define FUSE_USE_VERSION 312
#include "cluster/lab/main/disk_unnamed.h"

#include <fuse_lowlevel.h>
#include <linux/fuse.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static int folder;

/* Read a FUSE request, and rewrite TMPFILE into CREATE with the name "/FD-ID". If the file cannot
 * be opened, the request passes unchanged, and libfuse refuses it. */
static ssize_t on_request(int device, void *buffer, size_t size, void *)
{
    struct {
        struct fuse_in_header head;
        struct fuse_create_in create;
        char name[64];
    } *request = buffer;

    ssize_t n = read(device, buffer, size);
    if (n <= (ssize_t)sizeof request->head || request->head.opcode != FUSE_TMPFILE) {
        return n;
    }

    int fd = openat(folder, ".", O_TMPFILE | O_RDWR, request->create.mode);
    if (fd < 0) {
        return n;
    }

    snprintf(request->name, sizeof request->name, "/%d-%llu", fd,
             (unsigned long long)request->head.unique);
    request->head.opcode = FUSE_CREATE;
    request->head.len = sizeof *request;
    return sizeof *request;
}

static ssize_t on_answer(int device, struct iovec *parts, int n, void *)
{
    return writev(device, parts, n);
}

bool disk_unnamed_begin(struct fuse_session *session, int under)
{
    static const struct fuse_custom_io io = {.read = on_request, .writev = on_answer};
    folder = under;
    return fuse_session_custom_io(session, &io, fuse_session_fd(session)) == 0;
}

int disk_unnamed_fd(const char *path)
{
    if (path == NULL) {
        return -1;
    }

    /* Only a name made by on_request begins with a slash, which doubles it in the path. */
    const char *name = strstr(path, "//");
    return name != NULL ? (int)strtol(name + 2, NULL, 10) : -1;
}
