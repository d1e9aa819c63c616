#include "node/runtime/identity.h"

#include "node/base/checksum.h"
#include "node/runtime/os/whole_file.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FORMAT 1

struct identity identity_of(uint64_t cluster, const char *name)
{
    struct identity stamp = {.cluster = cluster};
    snprintf(stamp.name, sizeof stamp.name, "%s", name);
    return stamp;
}

static bool is_of_other_cluster(const struct identity *stamp, const struct identity *own)
{
    return own->cluster != 0 && stamp->cluster != own->cluster;
}

bool identity_is_foreign(const struct identity *stamp, const struct identity *own)
{
    return stamp->cluster != 0 &&
           (is_of_other_cluster(stamp, own) || strcmp(stamp->name, own->name) != 0);
}

const char *identity_describe(const struct identity *stamp, const struct identity *own,
                              char ret[IDENTITY_TEXT_LEN])
{
    if (is_of_other_cluster(stamp, own)) {
        snprintf(ret, IDENTITY_TEXT_LEN, "%s in another cluster (%016" PRIx64 ")", stamp->name,
                 stamp->cluster);
    } else {
        snprintf(ret, IDENTITY_TEXT_LEN, "%s", stamp->name);
    }
    return ret;
}

const char *identity_aside(const struct identity *stamp, int64_t wall_us,
                           char ret[IDENTITY_TEXT_LEN])
{
    snprintf(ret, IDENTITY_TEXT_LEN, IDENTITY_ASIDE "%s-%" PRId64, stamp->name, wall_us);
    return ret;
}

const char *identity_format(const struct identity *stamp, char ret[IDENTITY_TEXT_LEN])
{
    const size_t n = (size_t)snprintf(ret, IDENTITY_TEXT_LEN, "%d %016" PRIx64 " %s", FORMAT,
                                      stamp->cluster, stamp->name);
    snprintf(ret + n, IDENTITY_TEXT_LEN - n, " %016" PRIx64 "\n",
             checksum_fnv1a(CHECKSUM_BEGIN, ret, n));
    return ret;
}

enum err identity_parse(const char *text, struct identity *ret)
{
    *ret = (struct identity){0};
    const char *sum = strrchr(text, ' ');
    if (sum == NULL ||
        strtoull(sum, NULL, 16) != checksum_fnv1a(CHECKSUM_BEGIN, text, (size_t)(sum - text))) {
        return ERR_OK;
    }

    char *rest = NULL;
    if (strtoull(text, &rest, 10) != FORMAT) {
        return ERR_VERSION;
    }

    /* The name becomes part of a path and of a script. */
    const uint64_t cluster = strtoull(rest, &rest, 16);
    if (rest < sum && rest + strcspn(rest + 1, " /'\n") + 1 == sum) {
        ret->cluster = cluster;
        snprintf(ret->name, sizeof ret->name, "%.*s", (int)(sum - rest - 1), rest + 1);
    }
    return ERR_OK;
}

enum err identity_read(const char *dir, const char *file, struct identity *ret)
{
    char path[WHOLE_FILE_PATH_LEN];
    snprintf(path, sizeof path, "%s/%s", dir, file);
    *ret = (struct identity){0};

    char *text = NULL;
    size_t length = 0;
    enum err err = whole_file_read(path, &text, &length);
    if (err != ERR_OK) {
        return err == ERR_UNKNOWN || errno == ENOTDIR ? ERR_OK : err;
    }

    err = identity_parse(text, ret);
    free(text);
    return err;
}

enum err identity_write(const char *dir, const char *file, const struct identity *stamp)
{
    struct identity was;
    if (identity_read(dir, file, &was) == ERR_OK && was.cluster == stamp->cluster &&
        strcmp(was.name, stamp->name) == 0) {
        return ERR_OK;
    }

    char path[WHOLE_FILE_PATH_LEN], line[IDENTITY_TEXT_LEN];
    snprintf(path, sizeof path, "%s/%s", dir, file);
    identity_format(stamp, line);
    return whole_file_write(path, line, strlen(line), 0644) == ERR_OK ? ERR_OK : ERR_IO;
}
