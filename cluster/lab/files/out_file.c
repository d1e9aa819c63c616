#include "cluster/lab/files/out_file.h"

#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/outcome.h"
#include "node/runtime/os/whole_file.h"

#include <errno.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

FILE *out_file_begin(struct out_file *d)
{
    d->out = memory_text(&d->text, &d->length);
    return d->out;
}

const char *out_file_behind(const char *path, char room[PATH_MAX])
{
    const bool is_descriptor =
        fnmatch("/dev/std*", path, 0) == 0 || fnmatch("/*/fd/[0-9]*", path, 0) == 0;
    return !is_descriptor && realpath(path, room) != NULL ? room : path;
}

/* /dev/stdout or a pipe is written to, and not replaced. */
static bool write_through(const struct out_file *d, const char *path)
{
    FILE *f = fopen(path, "we");
    if (f == NULL) {
        return false;
    }

    bool written = fwrite(d->text, 1, d->length, f) == d->length;
    return fclose(f) == 0 && written;
}

int out_file_end(struct out_file *d, const char *path)
{
    struct stat st;
    memory_text_end(d->out);

    char room[PATH_MAX];
    const char *file = out_file_behind(path, room);
    const bool exists = lstat(file, &st) == 0;

    bool written = false;
    if (exists && !S_ISREG(st.st_mode)) {
        written = write_through(d, path);
    } else {
        written =
            whole_file_write(file, d->text, d->length, exists ? st.st_mode & 0777 : 0644) == ERR_OK;
    }

    int code = OUTCOME_DONE;
    if (!written) {
        code = outcome_errno(OUTCOME_IO, errno, "cannot write %s", path);
    }
    free(d->text);
    return code;
}
