#include "cluster/judge/judgement/recording.h"

#include "cluster/judge/judgement/judged.h"
#include "cluster/judge/pieces/load.h"
#include "cluster/judge/store/sip_capture.h"
#include "node/base/memory.h"

#include <stdio.h>

#define PATH_LEN 4096

static enum err path_in(const char *dir, const char *name, char ret_path[PATH_LEN])
{
    int n = snprintf(ret_path, PATH_LEN, "%s/%s", dir, name);
    if (n <= 0 || n >= PATH_LEN) {
        return ERR_IO;
    }
    return ERR_OK;
}

static enum err open_run(const char *run_dir, const struct topology *topology,
                         struct runfile **ret_runfile)
{
    char path[PATH_LEN];
    TRY(path_in(run_dir, RUNFILE_NAME, path));
    return runfile_open(path, topology, ret_runfile);
}

static enum err collect(struct runfile *r, const char *cluster_dir, const struct topology *topology,
                        const struct runfile_scenario *rehearsal)
{
    char file[PATH_LEN];
    TRY(path_in(cluster_dir, "topology.yaml", file));
    err_ignore(runfile_topology_keep(r, file), "readers fall back on the file beside the run file");

    TRY(trimmed_collect(r, topology, cluster_dir));
    TRY(runfile_records(r, cluster_dir));
    TRY(sip_capture_collect(r, topology, cluster_dir));
    return runfile_rehearsal_keep(r, rehearsal);
}

enum err recording_collect(const char *run_dir, const char *cluster_dir,
                           const struct topology *topology,
                           const struct runfile_scenario *rehearsal)
{
    struct runfile *r = NULL;
    TRY(open_run(run_dir, topology, &r));

    enum err err = collect(r, cluster_dir, topology, rehearsal);
    runfile_free(&r);
    return err;
}

enum err recording_limit(const char *run_dir, const struct topology *topology, int64_t from_us,
                         int64_t until_us)
{
    struct runfile *r = NULL;
    TRY(open_run(run_dir, topology, &r));

    enum err err = load_begin_at(r, from_us);
    if (err == ERR_OK) {
        err = load_end_at(r, until_us);
    }
    runfile_free(&r);
    return err;
}

enum err recording_programs(const char *run_dir, const struct topology *topology,
                            const json_t *programs)
{
    struct runfile *r = NULL;
    TRY(open_run(run_dir, topology, &r));

    enum err err = runfile_programs_keep(r, programs);
    runfile_free(&r);
    return err;
}

enum err recording_open(const char *run_dir, const struct topology *topology, judged_older *older,
                        struct judged *ret)
{
    struct runfile *r = NULL;
    char path[PATH_LEN];
    TRY(path_in(run_dir, RUNFILE_NAME, path));
    TRY(runfile_open_read_only(path, &r));

    enum err err = judged_make(r, topology, older, ret);
    runfile_free(&r);
    return err;
}
