#include "cluster/lab/host/workdir/retry_note.h"

#include "cluster/terminal/memory_text.h"
#include "node/runtime/os/whole_file.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#define FILE_NAME RETRY_NOTE_FILE "%s"

int retry_note_write(const struct cluster *c, const char *kind, uint64_t key, const char *text)
{
    char path[WORKDIR_PATH_MAX];
    char *note = NULL;
    workdir_path(c, path, sizeof path, FILE_NAME, kind);
    memory_need(asprintf(&note, "%016" PRIx64 "\n%s", key, text) >= 0);

    int code = OUTCOME_DONE;
    if (workdir_write(path, note, strlen(note)) != ERR_OK) {
        code = outcome_errno(OUTCOME_IO, errno, "cannot write %s", path);
    }
    free(note);
    return code;
}

int retry_note_read(const struct cluster *c, const char *kind, uint64_t key, char *ret, size_t size)
{
    char path[WORKDIR_PATH_MAX];
    char *note = NULL;
    size_t length = 0;
    ret[0] = '\0';
    workdir_path(c, path, sizeof path, FILE_NAME, kind);

    const enum err err = whole_file_read(path, &note, &length);
    if (err == ERR_UNKNOWN || (err != ERR_OK && errno == ENOTDIR)) {
        return OUTCOME_DONE;
    }
    if (err != ERR_OK) {
        return outcome_error(OUTCOME_IO, WORKDIR_MAKE_READABLE, "cannot read %s: %s", path,
                             strerror(errno));
    }

    char *text = NULL;
    if (strtoull(note, &text, 16) == key && text[0] == '\n') {
        snprintf(ret, size, "%s", text + 1);
    }
    free(note);
    return OUTCOME_DONE;
}

void retry_note_remove(const struct cluster *c, const char *kind)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, FILE_NAME, kind);
    (void)unlink(path);
}
