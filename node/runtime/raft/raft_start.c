#include "node/runtime/raft/raft_start.h"

#include "node/runtime/os/whole_file.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define OUTER "../" RAFT_START_FILE

/* `ret` is empty if there is no such file. */
static enum err read_mark(const char *folder, const char *file, char ret[RAFT_START_LEN])
{
    char path[WHOLE_FILE_PATH_LEN];
    char *text = NULL;
    size_t length = 0;
    snprintf(path, sizeof path, "%s/%s", folder, file);

    const enum err err = whole_file_read(path, &text, &length);
    snprintf(ret, RAFT_START_LEN, "%s", err == ERR_OK ? text : "");
    free(text);
    return err == ERR_UNKNOWN ? ERR_OK : err;
}

bool raft_start_differs(const char *folder)
{
    char outer[RAFT_START_LEN], inner[RAFT_START_LEN];
    return read_mark(folder, OUTER, outer) == ERR_OK &&
           read_mark(folder, RAFT_START_FILE, inner) == ERR_OK && outer[0] != '\0' &&
           strcmp(outer, inner) != 0;
}

enum err raft_start_inherit(const char *folder)
{
    char mark[RAFT_START_LEN], path[WHOLE_FILE_PATH_LEN];
    TRY(read_mark(folder, OUTER, mark));
    if (mark[0] == '\0') {
        return ERR_OK;
    }

    snprintf(path, sizeof path, "%s/" RAFT_START_FILE, folder);
    return whole_file_write(path, mark, strlen(mark), 0644);
}
