#include "cluster/chaos/verdict/sim_run.h"

#include "cluster/judge/store/runfile.h"
#include "cluster/judge/store/save.h"
#include "cluster/lab/host/process/build_id.h"
#include "cluster/lab/host/workdir/workdir.h"
#include "cluster/sim/sim_clock.h"
#include "cluster/site/topology_text.h"
#include "cluster/terminal/outcome.h"
#include "cluster/web/page/recording_judge.h"
#include "node/config/topology_file.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static int write_topology(const char *path, const struct topology *t)
{
    FILE *f = fopen(path, "we");
    if (f != NULL) {
        topology_text_write(f, t);
    }
    if (f == NULL || fclose(f) != 0) {
        return outcome_errno(OUTCOME_IO, errno, "cannot write %s", path);
    }
    return OUTCOME_DONE;
}

/* Judge with the topology reloaded from its file, exactly as a real run is judged. */
static int judge(const char *folder, const char *topology_file)
{
    static struct topology t;
    enum verdict verdict = VERDICT_INCONCLUSIVE;
    enum err err = topology_file_load(topology_file, stderr, &t);
    if (err == ERR_OK) {
        err = recording_judge(folder, &t, NULL, NULL, &verdict, NULL);
    }
    if (err != ERR_OK) {
        return outcome_error(OUTCOME_IO, NULL, "%s: it cannot be judged: %s", folder,
                             err_text(err));
    }
    return OUTCOME_DONE;
}

int sim_run_keep(const char *folder, const struct history *h,
                 const struct runfile_scenario *rehearsal)
{
    char path[WORKDIR_PATH_MAX];
    char run[WORKDIR_PATH_MAX];
    TRY(workdir_make_folder(folder));

    snprintf(run, sizeof run, "%.*s/" RUNFILE_NAME, WORKDIR_PATH_MAX - 16, folder);
    if (unlink(run) != 0 && errno != ENOENT) {
        return outcome_errno(OUTCOME_IO, errno, "cannot replace %s", run);
    }

    snprintf(path, sizeof path, "%.*s/topology.yaml", WORKDIR_PATH_MAX - 16, folder);
    TRY(write_topology(path, h->topology));

    struct save_run what = {
        .topology_file = path, .rehearsal = *rehearsal, .wall_us = SIM_CLOCK_WALL_US};
    what.rehearsal.build = build_id_text();
    enum err err = save_history(folder, h, &what);
    if (err != ERR_OK) {
        return outcome_error(OUTCOME_IO, NULL, "cannot write %s: %s", run, err_text(err));
    }
    return judge(folder, path);
}
