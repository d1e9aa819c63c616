#include "node/runtime/os/whole_file.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <stdbool.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

static bool write_all(int fd, const char *text, size_t length)
{
    for (size_t done = 0; done < length;) {
        ssize_t n = write(fd, text + done, length - done);
        if (n < 0 && errno == EINTR) {
            continue;
        }
        if (n <= 0) {
            if (n == 0) {
                errno = ENOSPC;
            }
            return false;
        }
        done += (size_t)n;
    }
    return fsync(fd) == 0;
}

/* Sync the folder that contains `path`, so that a rename in it is durable. */
static bool sync_folder(const char *path)
{
    char copy[WHOLE_FILE_PATH_LEN];
    snprintf(copy, sizeof copy, "%s", path);
    int fd = open(dirname(copy), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    bool good = fd >= 0 && fsync(fd) == 0;
    if (fd >= 0) {
        close(fd);
    }
    return good;
}

enum err whole_file_write(const char *path, const char *text, size_t length, mode_t mode)
{
    char other[WHOLE_FILE_PATH_LEN];
    int n = snprintf(other, sizeof other, "%s.new", path);
    if (n < 0 || (size_t)n >= sizeof other) {
        errno = ENAMETOOLONG;
        return ERR_TOO_BIG;
    }

    int fd = open(other, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, mode);
    if (fd < 0) {
        return ERR_IO;
    }

    /* An interrupted write may have left this file with another mode, so set the mode again. */
    bool good = fchmod(fd, mode) == 0 && write_all(fd, text, length);
    int why = errno;
    good = close(fd) == 0 && good;
    if (good && rename(other, path) == 0) {
        return sync_folder(path) ? ERR_OK : ERR_IO;
    }

    if (good) {
        why = errno; /* of the rename */
    }
    unlink(other);
    errno = why;
    return ERR_IO;
}
