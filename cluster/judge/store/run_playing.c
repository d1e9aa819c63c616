#include "cluster/judge/store/run_playing.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <unistd.h>

static const char *path_in(const char *folder, char ret[PATH_MAX])
{
    snprintf(ret, PATH_MAX, "%s/playing.json", folder);
    return ret;
}

/* The lock comes last, so that a reader never finds half a file. */
int run_playing_begin(const char *folder, json_t *about)
{
    char path[PATH_MAX];
    const int mark = open(path_in(folder, path), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644);
    const bool is_marked = mark >= 0 && json_dumpfd(about, mark, JSON_COMPACT) == 0 &&
                           fcntl(mark, F_OFD_SETLK, &(struct flock){.l_type = F_WRLCK}) == 0;
    json_decref(about);

    if (!is_marked) {
        run_playing_end(folder, mark);
        return -1;
    }
    return mark;
}

void run_playing_end(const char *folder, int mark)
{
    char path[PATH_MAX];
    if (mark >= 0) {
        (void)unlink(path_in(folder, path));
        close(mark);
    }
}

json_t *run_playing_read(const char *folder)
{
    char path[PATH_MAX];
    const int mark = open(path_in(folder, path), O_RDONLY | O_CLOEXEC);
    if (mark < 0) {
        return NULL;
    }

    json_t *about = NULL;
    struct flock lock = {.l_type = F_RDLCK};
    if (fcntl(mark, F_OFD_GETLK, &lock) == 0 && lock.l_type != F_UNLCK) {
        about = json_loadfd(mark, 0, NULL);
    }
    close(mark);
    return about;
}
