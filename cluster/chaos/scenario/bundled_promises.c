#include "cluster/chaos/scenario/bundled_promises.h"

#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/lab/files/bundled_files.h"

#include <stdio.h>
#include <string.h>

#define KEPT_MAX (2 * (size_t)SCENARIO_MAX)

/* The delivered scenarios and lessons: loaded on first use, and kept until the program ends. */
static struct scenario *scenarios[KEPT_MAX];
static size_t scenarios_n;

static void read_folder(const char *kind)
{
    struct bundled_files files;
    bundled_files_list_own(kind, &files);
    for (uint32_t i = 0; i < files.n && scenarios_n < KEPT_MAX; i++) {
        char path[BUNDLED_FILES_PATH_MAX + NAME_LEN + 8];
        snprintf(path, sizeof path, "%s/%s.yaml", files.folder, files.names[i]);
        /* Skip an invalid file silently; the command that plays it reports the errors. */
        if (scenario_file_load(path, NULL, &scenarios[scenarios_n]) == ERR_OK) {
            scenarios_n++;
        }
    }
}

static void read_all(void)
{
    static bool done;
    if (!done) {
        done = true;
        read_folder("scenarios");
        read_folder("lessons");
    }
}

const struct promise *bundled_promises_nth(size_t nth, const char **ret_scenario)
{
    read_all();
    for (size_t i = 0; i < scenarios_n; i++) {
        if (nth < scenarios[i]->promises_count) {
            *ret_scenario = scenarios[i]->name;
            return &scenarios[i]->promises[nth];
        }
        nth -= scenarios[i]->promises_count;
    }
    return NULL;
}

size_t bundled_promises_of(const char *scenario, struct promise ret[PROMISES_MAX])
{
    read_all();
    for (size_t i = 0; i < scenarios_n; i++) {
        /* Such a run is older than the lessons, so a lesson's name was the user's own. */
        const struct scenario *s = scenarios[i];
        if (s->lesson == 0 && s->promises_count > 0 && strcmp(s->name, scenario) == 0) {
            memcpy(ret, s->promises, s->promises_count * sizeof ret[0]);
            return s->promises_count;
        }
    }
    return 0;
}
