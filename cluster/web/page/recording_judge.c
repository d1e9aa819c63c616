#include "cluster/web/page/recording_judge.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/web/page/report.h"
#include "node/base/memory.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define PATH_LEN 4096

static enum err path_in(const char *dir, const char *name, char ret_path[PATH_LEN])
{
    int n = snprintf(ret_path, PATH_LEN, "%s/%s", dir, name);
    if (n <= 0 || n >= PATH_LEN) {
        return ERR_IO;
    }
    return ERR_OK;
}

enum err recording_judge_write(const struct judged *j, const char *run_dir,
                               const char *report_or_null, json_t **ret_json)
{
    char default_report[PATH_LEN], verdict[PATH_LEN];
    const char *report = report_or_null != NULL ? report_or_null : default_report;
    TRY(path_in(run_dir, RECORDING_REPORT, default_report));
    TRY(path_in(run_dir, RECORDING_VERDICT, verdict));

    if (report[0] != '\0') {
        TRY(report_write(j, report));
    }

    json_t *o = judged_json(j, run_dir, report);
    json_object_set_new(o, "version", json_string(REHOME_VERSION));
    if (report_or_null == NULL && !json_text_save(o, verdict)) {
        json_decref(o);
        return ERR_IO;
    }

    if (ret_json != NULL) {
        *ret_json = o;
    } else {
        json_decref(o);
    }
    return ERR_OK;
}

enum err recording_judge(const char *run_dir, const struct topology *topology, judged_older *older,
                         const char *report, enum verdict *ret_verdict, json_t **ret_json)
{
    struct judged *j = memory_new(1, sizeof *j);

    enum err err = recording_open(run_dir, topology, older, j);
    if (err == ERR_OK) {
        err = recording_judge_write(j, run_dir, report, ret_json);
        if (err == ERR_OK) {
            *ret_verdict = j->verdict;
        }
        judged_free(j);
    }
    free(j);
    return err;
}

/* A file that is not there has not changed. */
static bool has_changed_since(const char *path, struct timespec since)
{
    struct stat st;
    if (stat(path, &st) != 0) {
        return false;
    }
    if (st.st_ctim.tv_sec != since.tv_sec) {
        return st.st_ctim.tv_sec > since.tv_sec;
    }
    return st.st_ctim.tv_nsec >= since.tv_nsec;
}

json_t *recording_judge_kept(const char *run_dir)
{
    static const char *const inputs[] = {RUNFILE_NAME, RUNFILE_NAME "-wal", "topology.yaml"};
    char path[PATH_LEN], input[PATH_LEN];
    struct stat st;
    if (path_in(run_dir, RECORDING_VERDICT, path) != ERR_OK || stat(path, &st) != 0 ||
        has_changed_since("/proc/self/exe", st.st_mtim)) {
        return NULL;
    }

    for (size_t i = 0; i < sizeof inputs / sizeof inputs[0]; i++) {
        if (path_in(run_dir, inputs[i], input) != ERR_OK || has_changed_since(input, st.st_mtim)) {
            return NULL;
        }
    }

    json_t *verdict = json_load_file(path, 0, NULL);
    if (strcmp(json_text_at(verdict, "version"), REHOME_VERSION) != 0) {
        json_decref(verdict);
        return NULL;
    }
    return verdict;
}
