#include "node/runtime/os/state.h"

#include "node/runtime/os/log.h"
#include "node/runtime/os/whole_file.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

static enum err read_count(int dir, uint64_t *ret_count)
{
    int fd = openat(dir, STATE_COUNT_FILE, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        *ret_count = 0;
        return errno == ENOENT ? ERR_OK : ERR_IO;
    }

    char text[32] = "";
    ssize_t n = read(fd, text, sizeof text - 1);
    close(fd);
    if (n < 0) {
        return ERR_IO;
    }

    if (sscanf(text, "%" SCNu64, ret_count) != 1 || *ret_count == 0 ||
        *ret_count >= STATE_COUNT_MAX) {
        return ERR_CORRUPT;
    }
    return ERR_OK;
}

static enum err write_count(const char *dir, uint64_t count)
{
    char path[WHOLE_FILE_PATH_LEN], text[32];
    int len = snprintf(text, sizeof text, "%" PRIu64 "\n", count);
    int n = snprintf(path, sizeof path, "%s/" STATE_COUNT_FILE, dir);
    if (n <= 0 || (size_t)n >= sizeof path) {
        return ERR_TOO_BIG;
    }
    return whole_file_write(path, text, (size_t)len, 0644);
}

enum err state_count_start(const char *dir, struct incarnation *ret_incarnation)
{
    int fd = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd < 0) {
        log_line(LOG_ERROR, "event=state_unreadable path=%s reason=\"%s\"", dir, strerror(errno));
        return ERR_IO;
    }

    uint64_t count = 0;
    enum err err = read_count(fd, &count);
    close(fd);
    if (err == ERR_OK) {
        count++;
        err = write_count(dir, count);
    }
    if (err == ERR_OK) {
        ret_incarnation->v = count;
        return ERR_OK;
    }

    log_line(LOG_ERROR, "event=state_unusable path=%s/" STATE_COUNT_FILE " reason=\"%s\"", dir,
             err == ERR_CORRUPT ? "it cannot be read as a count of starts" : strerror(errno));
    if (err == ERR_CORRUPT) {
        /* Suggest half the Unix time: higher than any real count, but below STATE_COUNT_MAX. */
        log_next("echo %lld >'%s/" STATE_COUNT_FILE "'", (long long)time(NULL) / 2,
                 log_quote(dir).text);
    }
    return err;
}

enum err state_count_set(const char *dir, struct incarnation incarnation)
{
    enum err err = write_count(dir, incarnation.v);
    if (err != ERR_OK) {
        log_line(LOG_ERROR, "event=state_unusable path=%s/" STATE_COUNT_FILE " reason=\"%s\"", dir,
                 strerror(errno));
    }
    return err;
}

enum err state_marker_set(const char *dir, const char *what)
{
    int at = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    int fd = -1;
    if (at >= 0) {
        fd = openat(at, what, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    }

    bool good = fd >= 0 && fsync(fd) == 0 && fsync(at) == 0;
    if (!good) {
        log_line(LOG_ERROR, "event=state_unusable path=%s/%s reason=\"%s\"", dir, what,
                 strerror(errno));
    }

    if (fd >= 0) {
        close(fd);
    }
    if (at >= 0) {
        close(at);
    }
    return good ? ERR_OK : ERR_IO;
}

bool state_marker_exists(const char *dir, const char *what)
{
    char path[4096];
    int n = snprintf(path, sizeof path, "%s/%s", dir, what);
    return n > 0 && (size_t)n < sizeof path && access(path, F_OK) == 0;
}

bool state_marker_read(const char *dir, const char *what, char *ret_line, size_t size)
{
    char path[WHOLE_FILE_PATH_LEN];
    char *text = NULL;
    size_t length = 0;
    snprintf(path, sizeof path, "%s/%s", dir, what);

    ret_line[0] = '\0';
    if (whole_file_read(path, &text, &length) == ERR_OK) {
        snprintf(ret_line, size, "%.*s", (int)strcspn(text, "\n"), text);
        free(text);
    }
    return state_marker_exists(dir, what);
}

void state_marker_clear(const char *dir, const char *what)
{
    const int at = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (at < 0 || unlinkat(at, what, 0) != 0 || fsync(at) != 0) {
        log_line(LOG_WARN, "event=marker_stays path=%s/%s reason=\"%s\"", dir, what,
                 strerror(errno));
    }
    if (at >= 0) {
        close(at);
    }
}

bool state_is_gone(int fd, const char *dir)
{
    struct stat ours, there;
    const bool known = fstat(fd, &ours) == 0;
    if (known && stat(dir, &there) == 0) {
        return there.st_dev != ours.st_dev || there.st_ino != ours.st_ino;
    }
    return known && ours.st_nlink == 0;
}

static bool stays(const char *name, const char *const stay[])
{
    for (size_t i = 0; stay[i] != NULL; i++) {
        if (strcmp(name, stay[i]) == 0) {
            return true;
        }
    }
    return name[0] == '.' || strcmp(name, STATE_LOST_FOUND) == 0;
}

static enum err move_into(const char *dir, const char *into, const char *name)
{
    char from[WHOLE_FILE_PATH_LEN], to[WHOLE_FILE_PATH_LEN];
    snprintf(from, sizeof from, "%s/%s", dir, name);
    snprintf(to, sizeof to, "%s/%s/%s", dir, into, name);
    return whole_file_rename(from, to) == ERR_OK || errno == ENOENT ? ERR_OK : ERR_IO;
}

static enum err sweep(DIR *list, const char *dir, const char *into, const char *const stay[],
                      const char *last)
{
    if (mkdirat(dirfd(list), into, 0700) != 0) {
        return ERR_IO;
    }

    for (const struct dirent *e = readdir(list); e != NULL; e = readdir(list)) {
        if (!stays(e->d_name, stay) && strcmp(e->d_name, last) != 0) {
            TRY(move_into(dir, into, e->d_name));
        }
    }

    /* A rename syncs only its new folder. After a power cut, no file may be back without `last`. */
    if (fsync(dirfd(list)) != 0) {
        return ERR_IO;
    }

    TRY(move_into(dir, into, last));
    return fsync(dirfd(list)) == 0 ? ERR_OK : ERR_IO;
}

enum err state_sweep(const char *dir, const char *into, const char *const stay[], const char *last)
{
    DIR *list = opendir(dir);
    if (list == NULL) {
        return ERR_IO;
    }

    const enum err err = sweep(list, dir, into, stay, last);
    const int error = errno;
    closedir(list);
    errno = error;
    return err;
}
