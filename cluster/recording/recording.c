#include "cluster/recording/recording.h"

#include "cluster/recording/judged.h"
#include "cluster/recording/load.h"
#include "cluster/recording/report.h"

#include <stdio.h>
#include <stdlib.h>

#define PATH_LEN 4096

static enum err path_in(const char *dir, const char *name, char ret_path[PATH_LEN])
{
    int n = snprintf(ret_path, PATH_LEN, "%s/%s", dir, name);
    return n > 0 && n < PATH_LEN ? ERR_OK : ERR_IO;
}

static enum err open_run(const char *run_dir, const struct topology *topology,
                         struct runfile **ret_runfile)
{
    char path[PATH_LEN];
    enum err err = path_in(run_dir, RUNFILE_NAME, path);
    return err == ERR_OK ? runfile_open(path, topology, ret_runfile) : err;
}

enum err recording_collect(const char *run_dir, const char *cluster_dir,
                           const struct topology *topology,
                           const struct runfile_rehearsal *rehearsal)
{
    struct runfile *r = NULL;
    char file[PATH_LEN];
    enum err err = open_run(run_dir, topology, &r);
    if (err == ERR_OK) {
        err = path_in(cluster_dir, "topology.yaml", file);
    }
    if (err == ERR_OK) {
        err_ignore(runfile_topology_keep(r, file), "then the one beside the run file is taken");
        err = runfile_follow(r, cluster_dir, NULL);
    }
    if (err == ERR_OK) {
        err = runfile_records(r, cluster_dir);
    }
    if (err == ERR_OK) {
        err = runfile_rehearsal_keep(r, rehearsal);
    }
    runfile_free(&r);
    return err;
}

enum err recording_limit(const char *run_dir, const struct topology *topology, int64_t from_us,
                         int64_t until_us)
{
    struct runfile *r = NULL;
    enum err err = open_run(run_dir, topology, &r);
    if (err == ERR_OK) {
        err = load_begin_at(r, from_us);
    }
    if (err == ERR_OK) {
        err = load_end_at(r, until_us);
    }
    runfile_free(&r);
    return err;
}

static enum err write_out(const struct judged *j, const char *run_dir, const char *elsewhere,
                          json_t **ret_json)
{
    char beside[PATH_LEN], verdict[PATH_LEN];
    const char *report = elsewhere != NULL ? elsewhere : beside;
    enum err err = path_in(run_dir, RECORDING_REPORT, beside);
    if (err == ERR_OK) {
        err = path_in(run_dir, RECORDING_VERDICT, verdict);
    }
    if (err == ERR_OK && report[0] != '\0') {
        err = report_write(j, report);
    }
    if (err != ERR_OK) {
        return err;
    }
    json_t *o = judged_json(j, run_dir, report);
    if (elsewhere == NULL && json_dump_file(o, verdict, JSON_INDENT(1)) != 0) {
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

enum err recording_open(const char *run_dir, const struct topology *topology, judged_older *older,
                        struct judged *ret)
{
    struct runfile *r = NULL;
    char path[PATH_LEN];
    enum err err = path_in(run_dir, RUNFILE_NAME, path);
    err = err == ERR_OK ? runfile_look(path, &r) : err;
    err = err == ERR_OK ? judged_make(r, topology, older, ret) : err;
    runfile_free(&r);
    return err;
}

enum err recording_judge(const char *run_dir, const struct topology *topology, judged_older *older,
                         const char *report, enum verdict *ret_verdict, json_t **ret_json)
{
    struct judged *j = calloc(1, sizeof *j);
    enum err err = j == NULL ? ERR_MEMORY : recording_open(run_dir, topology, older, j);
    if (err == ERR_OK) {
        err = write_out(j, run_dir, report, ret_json);
        if (err == ERR_OK) {
            *ret_verdict = j->verdict;
        }
        judged_free(j);
    }
    free(j);
    return err;
}
