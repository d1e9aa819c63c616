#include "node/runtime/os/whole_file.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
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

enum err whole_file_rename(const char *from, const char *to)
{
    return rename(from, to) == 0 && sync_folder(to) ? ERR_OK : ERR_IO;
}

static enum err read_all(FILE *in, char **ret_text, size_t *ret_length)
{
    struct stat st;
    if (fstat(fileno(in), &st) != 0) {
        return ERR_IO;
    }

    char *text = malloc((size_t)st.st_size + 1); /* a damaged file may have any size */
    if (text == NULL) {
        return ERR_IO;
    }

    const size_t length = fread(text, 1, (size_t)st.st_size, in);
    if (ferror(in)) {
        free(text);
        return ERR_IO;
    }

    text[length] = '\0';
    *ret_text = text;
    *ret_length = length;
    return ERR_OK;
}

enum err whole_file_read(const char *path, char **ret_text, size_t *ret_length)
{
    FILE *in = fopen(path, "re");
    if (in == NULL) {
        return errno == ENOENT ? ERR_UNKNOWN : ERR_IO;
    }

    const enum err err = read_all(in, ret_text, ret_length);
    const int why = errno;
    fclose(in);
    errno = why;
    return err;
}
