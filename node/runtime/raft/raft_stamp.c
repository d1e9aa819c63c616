#include "node/runtime/raft/raft_stamp.h"

#include "node/runtime/os/whole_file.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FORMAT   1
#define LINE_LEN 64

static size_t format_line(struct raft_stamp stamp, char ret[LINE_LEN])
{
    return (size_t)snprintf(ret, LINE_LEN, "%d %016" PRIx64 " %" PRIu64 "\n", FORMAT, stamp.roster,
                            stamp.generation);
}

enum err raft_stamp_parse(const char *text, struct raft_stamp *ret)
{
    char *rest = NULL;
    if (strtoull(text, &rest, 10) > FORMAT) {
        return ERR_VERSION;
    }

    struct raft_stamp stamp = {.roster = strtoull(rest, &rest, 16)};
    stamp.generation = strtoull(rest, NULL, 10);

    char again[LINE_LEN];
    (void)format_line(stamp, again);
    if (strcmp(again, text) != 0) {
        return ERR_CORRUPT;
    }

    *ret = stamp;
    return ERR_OK;
}

enum err raft_stamp_read(const char *folder, struct raft_stamp *ret)
{
    char path[WHOLE_FILE_PATH_LEN];
    snprintf(path, sizeof path, "%s/" RAFT_STAMP_FILE, folder);

    char *text = NULL;
    size_t length = 0;
    TRY(whole_file_read(path, &text, &length));

    const enum err err = raft_stamp_parse(text, ret);
    free(text);
    return err;
}

enum err raft_stamp_write(const char *folder, struct raft_stamp stamp)
{
    char path[WHOLE_FILE_PATH_LEN];
    snprintf(path, sizeof path, "%s/" RAFT_STAMP_FILE, folder);

    char line[LINE_LEN];
    const size_t length = format_line(stamp, line);
    return whole_file_write(path, line, length, 0600);
}
