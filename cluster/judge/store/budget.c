#include "cluster/judge/store/budget.h"

#include "cluster/judge/store/trimmed.h"
#include "cluster/judge/text/json_text.h"
#include "node/base/memory.h"

#include <dirent.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <strings.h>
#include <sys/stat.h>

#define SCHEMA      1
#define BLOCK_BYTES 512 /* the unit of st_blocks */

bool budget_read(const char *cluster_dir, struct budget *ret)
{
    char path[PATH_MAX + sizeof BUDGET_FILE];
    json_t *command = NULL, *workdir = NULL, *cluster = NULL, *earlier = NULL;
    json_int_t schema = 0, bytes = 0;
    snprintf(path, sizeof path, "%s/" BUDGET_FILE, cluster_dir);

    json_t *o = json_load_file(path, 0, NULL);
    const bool good = json_unpack(o, "{s:I, s:I, s:o, s:o, s:o, s:o}", "schema", &schema, "bytes",
                                  &bytes, "command", &command, "workdir", &workdir, "cluster",
                                  &cluster, "earlier", &earlier) == 0 &&
                      schema == SCHEMA && bytes >= BUDGET_MIN && bytes <= BUDGET_MAX &&
                      json_is_string(command) && json_is_string(workdir) && json_is_string(cluster);
    if (good) {
        ret->bytes = bytes;
        ret->earlier = json_incref(earlier);
        json_text_bytes(command, ret->command, sizeof ret->command);
        json_text_bytes(workdir, ret->workdir, sizeof ret->workdir);
        json_text_bytes(cluster, ret->cluster, sizeof ret->cluster);
    }

    json_decref(o);
    return good;
}

char *budget_text(const struct budget *b)
{
    json_t *o =
        json_pack("{s:i, s:I, s:o, s:o, s:o, s:O}", "schema", SCHEMA, "bytes", (json_int_t)b->bytes,
                  "command", json_text_of(b->command), "workdir", json_text_of(b->workdir),
                  "cluster", json_text_of(b->cluster), "earlier", b->earlier);
    char *text = json_dumps(o, JSON_INDENT(1));
    memory_need(text != NULL);
    json_decref(o);
    return text;
}

static int64_t bytes_of(DIR *dir, const char *folder, const char *const *names)
{
    int64_t bytes = 0;
    for (; *names != NULL; names++) {
        char path[PATH_MAX];
        struct stat st;
        snprintf(path, sizeof path, "%s/%s", folder, *names);
        if (fstatat(dirfd(dir), path, &st, 0) == 0) {
            bytes += (int64_t)st.st_blocks * BLOCK_BYTES;
        }
    }
    return bytes;
}

struct budget_use budget_measure(const char *cluster_dir, const struct topology *t)
{
    static const char *const lines[] = {"events.jsonl", "calls.log", NULL};
    static const char *const of_process[] = {"log",        "sip.jsonl",         "sip.older.jsonl",
                                             RUNFILE_NAME, RUNFILE_NAME "-wal", NULL};
    static const char *const of_cluster[] = {"proc/" TRIMMED_FILE, "page.db", "page.db-wal",
                                             "page.log", NULL};
    char path[PATH_MAX + sizeof "/proc"];
    struct budget_use use = {0};

    snprintf(path, sizeof path, "%s/proc", cluster_dir);
    DIR *dir = opendir(path);
    if (dir == NULL) {
        return use;
    }

    for (uint32_t i = 0; i < t->procs_n; i++) {
        use.lines += bytes_of(dir, t->procs[i].name, lines);
        use.total += bytes_of(dir, t->procs[i].name, of_process);
    }
    use.lines += bytes_of(dir, "operator", lines);
    use.total += use.lines + bytes_of(dir, "..", of_cluster);

    closedir(dir);
    return use;
}

int64_t budget_share(const struct budget *b, int percent)
{
    return b->bytes / 100 * percent;
}

bool budget_parse(const char *text, int64_t *ret_bytes)
{
    char *unit = NULL;
    const long long n = strtoll(text, &unit, 10);
    if (text[0] < '0' || text[0] > '9' || n > BUDGET_MAX / BUDGET_MB) {
        return false;
    }

    if (strcasecmp(unit, "MB") == 0 || strcasecmp(unit, "M") == 0) {
        *ret_bytes = n * BUDGET_MB;
    } else if (strcasecmp(unit, "GB") == 0 || strcasecmp(unit, "G") == 0) {
        *ret_bytes = n * 1000 * BUDGET_MB;
    } else {
        return false;
    }
    return *ret_bytes >= BUDGET_MIN && *ret_bytes <= BUDGET_MAX;
}

const char *budget_size(int64_t bytes, char ret[BUDGET_TEXT_LEN])
{
    if (bytes < BUDGET_MB) {
        snprintf(ret, BUDGET_TEXT_LEN, "%" PRId64 " kB", bytes / 1000);
    } else if (bytes < 1000 * BUDGET_MB) {
        snprintf(ret, BUDGET_TEXT_LEN, "%" PRId64 " MB", bytes / BUDGET_MB);
    } else {
        const int64_t tenths = bytes / (100 * BUDGET_MB);
        snprintf(ret, BUDGET_TEXT_LEN, "%" PRId64 ".%" PRId64 " GB", tenths / 10, tenths % 10);
    }
    return ret;
}
