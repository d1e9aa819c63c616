#include "cluster/chaos/verdict/sim_run.h"

#include "cluster/judge/pieces/pieces.h"
#include "cluster/judge/store/save.h"
#include "cluster/lab/host/workdir/workdir.h"
#include "cluster/sim/sim_clock.h"
#include "cluster/site/topology_text.h"
#include "cluster/terminal/outcome.h"

#include <errno.h>
#include <stdio.h>
#include <unistd.h>

#define TOPOLOGY "topology.yaml"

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

static const char *path_in(const char *folder, const char *name, char ret[WORKDIR_PATH_MAX])
{
    snprintf(ret, WORKDIR_PATH_MAX, "%.*s/%.15s", WORKDIR_PATH_MAX - 17, folder, name);
    return ret;
}

static enum err open_file(const char *folder, const struct topology *t, struct runfile **ret)
{
    char path[WORKDIR_PATH_MAX];
    return runfile_open(path_in(folder, RUNFILE_NAME, path), t, ret);
}

static int outcome_after(enum err err, const char *folder)
{
    if (err != ERR_OK) {
        return outcome_error(OUTCOME_IO, NULL, "cannot write %s/" RUNFILE_NAME ": %s", folder,
                             err_text(err));
    }
    return OUTCOME_DONE;
}

int sim_run_begin(const char *folder, const struct topology *t)
{
    char path[WORKDIR_PATH_MAX];
    TRY(workdir_make_folder(folder));

    if (unlink(path_in(folder, RUNFILE_NAME, path)) != 0 && errno != ENOENT) {
        return outcome_errno(OUTCOME_IO, errno, "cannot replace %s", path);
    }
    return write_topology(path_in(folder, TOPOLOGY, path), t);
}

int sim_run_add(const char *folder, const struct topology *t, const struct event *events, size_t n)
{
    struct runfile *file = NULL;
    enum err err = open_file(folder, t, &file);
    if (err == ERR_OK) {
        err = save_events(file, INT64_MAX, events, n, SIM_CLOCK_WALL_US);
        runfile_free(&file);
    }
    return outcome_after(err, folder);
}

int sim_run_end(const char *folder, const struct history *h,
                const struct runfile_scenario *rehearsal)
{
    char path[WORKDIR_PATH_MAX];
    const struct save_run what = {.topology_file = path_in(folder, TOPOLOGY, path),
                                  .rehearsal = *rehearsal,
                                  .wall_us = SIM_CLOCK_WALL_US};
    return outcome_after(save_history(folder, h, &what), folder);
}

int sim_run_describe(const char *folder, const struct topology *t,
                     const struct runfile_scenario *rehearsal)
{
    struct runfile *file = NULL;
    enum err err = open_file(folder, t, &file);
    if (err == ERR_OK) {
        err = runfile_rehearsal_keep(file, rehearsal);
        runfile_free(&file);
    }
    return outcome_after(err, folder);
}

static enum err look_at_end(struct runfile *file, const struct topology *t, sim_run_look *look,
                            void *context)
{
    struct pieces *p = NULL;
    TRY(pieces_new(file, t, PIECE_PLAN_USUAL, HISTORY_FOREVER, &p));

    enum err err = ERR_OK;
    while (err == ERR_OK && pieces_remain(p)) {
        err = pieces_count(p, INT64_MAX);
    }
    if (err == ERR_OK) {
        look(context, &p->piece.history);
    }
    pieces_free(&p);
    return err;
}

int sim_run_look_at_end(const char *folder, const struct topology *t, sim_run_look *look,
                        void *context)
{
    struct runfile *file = NULL;
    enum err err = open_file(folder, t, &file);
    if (err == ERR_OK) {
        err = look_at_end(file, t, look, context);
        runfile_free(&file);
    }
    if (err != ERR_OK) {
        return outcome_error(OUTCOME_IO, NULL, "%s: it cannot be judged: %s", folder,
                             err_text(err));
    }
    return OUTCOME_DONE;
}
