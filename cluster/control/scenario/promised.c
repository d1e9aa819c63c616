#include "cluster/control/scenario/promised.h"

#include "cluster/control/place/delivered.h"
#include "cluster/control/scenario/scenario_file.h"

#include <stdio.h>
#include <string.h>

/* The delivered scenarios: loaded on first use, and kept until the program ends. */
static struct scenario *scenarios[SCENARIO_MAX];
static size_t scenarios_n;

static void read_all(void)
{
    static bool done;
    struct delivered files;
    if (done) {
        return;
    }
    done = true;

    delivered_list_own("scenarios", &files);
    for (uint32_t i = 0; i < files.n && scenarios_n < SCENARIO_MAX; i++) {
        char path[DELIVERED_PATH_MAX + NAME_LEN + 8];
        snprintf(path, sizeof path, "%s/%s.yaml", files.folder, files.names[i]);
        /* Skip an invalid file silently; the command that plays it reports the errors. */
        if (scenario_file_load(path, NULL, &scenarios[scenarios_n]) == ERR_OK) {
            scenarios_n++;
        }
    }
}

const struct promise *promised_nth(size_t nth, const char **ret_scenario)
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

size_t promised_by(const char *scenario, struct promise ret[PROMISES_MAX])
{
    const char *whose = NULL;
    const struct promise *p = NULL;
    size_t n = 0;
    for (size_t i = 0; (p = promised_nth(i, &whose)) != NULL; i++) {
        if (strcmp(whose, scenario) == 0) {
            ASSERT(n < PROMISES_MAX);
            ret[n++] = *p;
        }
    }
    return n;
}
