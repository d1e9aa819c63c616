#include "cluster/lab/lifecycle/cluster_down.h"

#include "cluster/lab/breaking/degrade.h"
#include "cluster/lab/breaking/faults.h"
#include "cluster/lab/breaking/reconcile.h"
#include "cluster/lab/breaking/unexpected_exits.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/backend/rootless.h"
#include "cluster/lab/host/backend/script.h"
#include "cluster/lab/host/disk/disk_loss.h"
#include "cluster/lab/host/machine/deploy.h"
#include "cluster/lab/host/process/proc.h"
#include "cluster/lab/host/process/proc_remote.h"
#include "cluster/lab/host/process/slowdown.h"
#include "cluster/lab/host/workdir/cluster_lock.h"
#include "cluster/lab/serving/page_server.h"
#include "cluster/terminal/tick.h"
#include "node/base/proc_set.h"

#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

#define STOP_WAIT_MS 3000

int cluster_down_disks(const struct cluster *c, const char *verb)
{
    int code = script_disk(c, UINT64_MAX, verb);
    return backend_of(c)->away ? OUTCOME_DONE : code;
}

int cluster_down_hosts(const struct cluster *c, bool destroy)
{
    if (backend_of(c)->away) {
        err_ignore(reconcile_clear(c, deploy_find_own(c)) == OUTCOME_DONE ? ERR_OK : ERR_IO,
                   "it was printed; a machine that has lost its addresses must not keep us up");
    }
    return backend_remove_all(c, destroy);
}

void cluster_down_forget_pids(const struct cluster *c)
{
    PROC_SET_EACH (id, proc_set_all(&c->topology)) {
        char path[WORKDIR_PATH_MAX];
        workdir_proc_path(c, topology_name(&c->topology, id), "pid", path, sizeof path);
        unlink(path);
    }
}

/* Whether the process is of this kind. A process that the topology does not list is PROC_NONE. */
static bool stops_now(const struct cluster *c, const char *name, enum proc_kind kind)
{
    const struct topology_proc *p =
        topology_proc_of(&c->topology, topology_proc_named(&c->topology, name));
    return (p != NULL ? p->kind : PROC_NONE) == kind;
}

static void stop(const struct cluster *c, const char *name)
{
    if (proc_set_has(proc_remote_unreached(c), topology_proc_named(&c->topology, name))) {
        return;
    }

    if (!proc_wait_gone(c, name, STOP_WAIT_MS * slowdown_of(&c->topology))) {
        (void)proc_signal(c, name, SIGKILL, NULL);
        (void)proc_wait_gone(c, name, STOP_WAIT_MS * slowdown_of(&c->topology));
    }
}

/* Stop clients before their servers. Fails with the name of a process that is still running. */
static int stop_all(const struct cluster *c, const struct workdir_names *procs)
{
    static const enum proc_kind order[] = {PROC_FLEET, PROC_DESKTOP, PROC_ADMIN,    PROC_PG,
                                           PROC_ICM,   PROC_NODE,    PROC_RECORDER, PROC_NONE};
    for (size_t k = 0; k < sizeof order / sizeof order[0]; k++) {
        for (uint32_t i = 0; i < procs->n; i++) {
            if (stops_now(c, procs->at[i], order[k])) {
                (void)proc_signal(c, procs->at[i], SIGCONT, NULL);
                if (proc_signal(c, procs->at[i], SIGTERM, NULL)) {
                    unexpected_exits_expect(c, procs->at[i]);
                }
            }
        }
        for (uint32_t i = 0; i < procs->n; i++) {
            if (stops_now(c, procs->at[i], order[k])) {
                stop(c, procs->at[i]);
            }
        }
    }

    for (uint32_t i = 0; i < procs->n; i++) {
        struct proc_pid pid;
        TRY(proc_check_pid_file(c, procs->at[i]));

        /* No pid means that its machine does not answer; take_down reports that. */
        if (proc_read(c, procs->at[i], &pid) != PROC_STATE_DEAD && pid.pid > 0) {
            return outcome_error(OUTCOME_IO, NULL, "%s (pid %d) cannot be stopped", procs->at[i],
                                 (int)pid.pid);
        }
    }
    return OUTCOME_DONE;
}

static void name_unreached(const struct cluster *c)
{
    char text[PROC_REMOTE_TEXT_LEN];
    const uint64_t procs = proc_remote_unreached(c);
    if (procs != 0 && workdir_running(&c->workdir, c->name)) {
        outcome_progress("%s; nothing answers there, and nothing was stopped there",
                         proc_remote_unreached_text(c, procs, text));
    }
}

static uint64_t running(const struct cluster *c)
{
    uint64_t procs = 0;
    PROC_SET_EACH (id, proc_set_all(&c->topology)) {
        struct proc_pid pid;
        const bool runs = proc_read(c, topology_name(&c->topology, id), &pid) != PROC_STATE_DEAD;
        procs |= runs ? proc_set_of(id) : 0;
    }
    return procs;
}

/* Whether any process has this file in its folder. */
static bool any_has(const struct cluster *c, const char *file)
{
    bool found = false;
    struct workdir_names procs = workdir_procs(c);
    for (uint32_t i = 0; i < procs.n && !found; i++) {
        char path[WORKDIR_PATH_MAX];
        workdir_proc_path(c, procs.at[i], file, path, sizeof path);
        found = access(path, F_OK) == 0;
    }

    free(procs.at);
    return found;
}

int cluster_down_check(const struct cluster *c, bool destroy)
{
    /* Without our keys, nobody could stop what runs on the machines, or remove what they store. An
     * `up` that has started no process has left neither. */
    if (any_has(c, "pid")) {
        TRY(proc_remote_check_route(c, "stop the cluster"));
    } else if (destroy && any_has(c, ".")) {
        TRY(proc_remote_check_route(c, "destroy the cluster"));
    }

    /* Phones that went on without their servers would record an outage that we have caused. */
    return proc_remote_check_reached(c, design_kind(&c->topology, PROC_FLEET), "stop the cluster");
}

static int take_down(const struct cluster *c, bool destroy)
{
    TRY(cluster_down_check(c, destroy));

    disk_loss_restore_events(c); /* a process is found by its folder */
    struct workdir_names procs = workdir_procs(c);
    page_server_stop(c);
    /* A disk whose FUSE server has died hides the pid file of its process. */
    (void)cluster_down_disks(c, "off");
    degrade_clear(c);
    const uint64_t stopped = running(c);
    int code = stop_all(c, &procs);
    free(procs.at);

    TRY(code);
    TRY(proc_remote_check_reached(c, proc_set_all(&c->topology), "stop the last processes"));
    name_unreached(c);

    TRY(cluster_down_disks(c, "unmount"));
    if (c->up && !destroy) {
        disk_loss_note_stops(c, proc_set_all(&c->topology), stopped);
    }
    cluster_down_forget_pids(c);
    TRY(cluster_down_hosts(c, destroy));
    faults_forget(c);

    if (destroy) {
        return workdir_destroy(c);
    }
    return c->block[0] != '\0' ? workdir_save(c, false) : OUTCOME_DONE;
}

/* A command that waits for a stalled disk cannot even be killed, so it would hold the lock for
 * ever. */
int cluster_down_lock(const struct cluster *c)
{
    const int code = cluster_lock_take_to_stop(c);
    if (code != OUTCOME_TIMEOUT || !c->disks) {
        return code;
    }

    outcome_progress("ending the faults of the disks, for which that command may be waiting");
    TRY(rootless_join(c));
    TRY(cluster_down_disks(c, "off"));
    return cluster_lock_take_to_stop(c);
}

int cluster_down(const struct cluster *c, bool destroy)
{
    TRY(rootless_join(c));
    TRY(cluster_down_lock(c));

    tick_catch_interrupts(); /* ^C must not leave half a cluster running */
    const int code = take_down(c, destroy);
    cluster_lock_release();
    return code;
}
