#include "cluster/lab/serving/page_server.h"

#include "cluster/lab/host/address/address.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/process/proc_local.h"
#include "cluster/terminal/advice.h"
#include "cluster/web/live/live.h"

#include <string.h>

#define PID_FILE "page.pid"

int page_server_begin_life(const struct cluster *c)
{
    char path[WORKDIR_PATH_MAX], folder[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, PAGE_SERVER_FILE);
    workdir_path(c, folder, sizeof folder, "proc");

    /* A machine that was off at the last `down` still holds events from before it. */
    TRY(workdir_make_folder(folder));
    TRY(backend_fetch(c, false));

    const enum err err = live_begin_life(path, &c->topology, folder, c->began_us);
    if (err != ERR_OK) {
        char next[ADVICE_MAX] = "rm";
        (void)advice_add(next, sizeof next, path);
        return outcome_error(outcome_of_file(err), next,
                             "cannot update %s, the live page's copy of the events: %s", path,
                             err_text(err));
    }
    return OUTCOME_DONE;
}

int page_server_start(const struct cluster *c)
{
    char pid_path[WORKDIR_PATH_MAX], log[WORKDIR_PATH_MAX];
    struct proc_pid pid;
    struct settings s;
    workdir_path(c, pid_path, sizeof pid_path, PID_FILE);
    workdir_path(c, log, sizeof log, "page.log");
    if (proc_local_read(c, pid_path, &pid) != PROC_STATE_DEAD) {
        return OUTCOME_DONE;
    }

    if (!address_of(c, &s)) {
        return OUTCOME_EXISTS;
    }
    const int socket = address_take(c);
    if (socket < 0) {
        return OUTCOME_EXISTS;
    }

    char words[][16] = {"open", "--daemon", "--cluster"};
    char *const argv[] = {s.command, words[0], words[1], words[2], s.cluster, NULL};
    return proc_local_spawn(c, &(struct proc_local_daemon){.name = "the live page",
                                                           .argv = argv,
                                                           .log = log,
                                                           .pid_path = pid_path,
                                                           .input = socket});
}

void page_server_stop(const struct cluster *c)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, PID_FILE);
    proc_local_stop(c, path);
}
