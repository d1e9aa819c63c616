#include "cluster/lab/state/stored_commit.h"

#include "cluster/lab/host/disk/disk_loss.h"
#include "cluster/lab/host/disk/disk_witness.h"
#include "cluster/lab/host/machine/deploy.h"
#include "cluster/lab/host/machine/machines.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/tick.h"
#include "node/base/proc_set.h"
#include "node/base/roster.h"
#include "node/config/topology_file.h"
#include "node/runtime/os/whole_file.h"

#include <errno.h>
#include <inttypes.h>
#include <unistd.h>

#define CHANGING "changing"
#define REMOVED  "removed" /* outside proc, whose folders are taken for those of processes */

static int failed(const char *verb, const char *path)
{
    return outcome_errno(OUTCOME_IO, errno, "cannot %s %s", verb, path);
}

static bool exists(const char *path)
{
    return access(path, F_OK) == 0 || errno != ENOENT;
}

/* The processes of `from` that `to` lacks. */
static uint64_t only_in(const struct topology *from, const struct topology *to)
{
    uint64_t procs = 0;
    PROC_SET_EACH (id, proc_set_all(from)) {
        if (!proc_id_some(roster_proc(from, id, to))) {
            procs |= proc_set_of(id);
        }
    }
    return procs;
}

static int set_aside_here(const struct cluster *c, const char *name)
{
    char folder[WORKDIR_PATH_MAX];
    char aside[WORKDIR_PATH_MAX];
    workdir_path(c, folder, sizeof folder, "proc/%s", name);
    if (!exists(folder)) {
        return OUTCOME_DONE;
    }

    workdir_path(c, aside, sizeof aside, REMOVED);
    TRY(workdir_make_folder(aside));
    workdir_path(c, aside, sizeof aside, REMOVED "/%s-%" PRId64, name, tick_wall_us());
    if (whole_file_rename(folder, aside) != ERR_OK) {
        return failed("move", folder);
    }

    outcome_progress("%s of %s is set aside as %s",
                     backend_of(c)->away ? "what was fetched" : "the folder", name, aside);
    return OUTCOME_DONE;
}

/* The state on a machine that another cluster has taken is not ours. */
static int set_aside_there(const struct cluster *c, struct proc_id id)
{
    struct machines_layout l;
    const char *name = topology_name(&c->topology, id);
    if (!machines_layout(c, &l) || machines_is_new(c, name)) {
        return OUTCOME_DONE;
    }

    struct shell_output aside;
    const struct machines_job job =
        machines_job(id,
                     "d='%s/%s'; to=\"$d.removed-$(date +%%s)\"\n"
                     "! grep -qsxF -e '%s' '%s/cluster' || [ ! -e \"$d\" ] ||"
                     " { mv -T \"$d\" \"$to\" && sync '%s' && printf %%s \"$to\"; }",
                     l.state, name, l.owner, l.etc, l.state);
    TRY(machines_do(c, job, MACHINES_START_MS, "set its folder aside", &aside));

    if (aside.n > 0) {
        outcome_progress("the folder of %s is set aside on its machine, as %s", name, aside.text);
    }
    shell_output_free(&aside);
    return OUTCOME_DONE;
}

/* A side's folder is never deleted: it may hold call records that no count has shown, such as those
 * in the write-ahead log of a database that was moved away. */
static bool keeps_records(const struct cluster *c, struct proc_id id)
{
    const enum proc_kind kind = topology_proc_of(&c->topology, id)->kind;
    return kind == PROC_PG || kind == PROC_ICM;
}

/* Whatever stays behind is moved aside at the deployment, should the name be used again. */
static void retire_there(const struct cluster *before, uint64_t procs)
{
    uint64_t removable = 0;
    PROC_SET_EACH (id, procs) {
        if (!keeps_records(before, id) || set_aside_there(before, id) == OUTCOME_DONE) {
            removable |= proc_set_of(id);
        }
    }

    err_ignore(deploy_remove(before, removable, true) == OUTCOME_DONE ? ERR_OK : ERR_IO,
               "it was printed, and the machine is no longer the cluster's");
}

static int retire(const struct cluster *before, uint64_t procs)
{
    if (machines_known(before)) {
        retire_there(before, procs);
    }

    PROC_SET_EACH (id, procs) {
        char path[WORKDIR_PATH_MAX];
        const char *name = topology_name(&before->topology, id);
        if (keeps_records(before, id)) {
            TRY(set_aside_here(before, name));
        } else {
            workdir_proc_path(before, name, "", path, sizeof path);
            workdir_remove(path);
        }
        disk_loss_forget(before, name);

        workdir_path(before, path, sizeof path, "keys/%s.cert", name);
        (void)unlink(path);
        workdir_path(before, path, sizeof path, "keys/%s.cert_secret", name);
        (void)unlink(path);
    }
    return OUTCOME_DONE;
}

/* A folder that already has the name of a new process is not its own, and may hold call records. */
static int begin_afresh(const struct cluster *c, const char *name)
{
    TRY(set_aside_here(c, name));
    TRY(disk_witness_introduce(c, name));
    TRY(start_mark_forget(c, name));

    if (!machines_known(c)) {
        return OUTCOME_DONE;
    }
    return machines_set_new(c, name, true);
}

/* Steps 3 and 4. */
static int finish(const struct cluster *before, const struct topology *now)
{
    TRY(retire(before, only_in(&before->topology, now)));
    const uint64_t added = only_in(now, &before->topology);
    PROC_SET_EACH (id, added) {
        TRY(begin_afresh(before, topology_name(now, id)));
    }

    char from[WORKDIR_PATH_MAX];
    char to[WORKDIR_PATH_MAX];
    workdir_path(before, from, sizeof from, CHANGING "/" RAFT_IMAGE_CARRIED);
    workdir_path(before, to, sizeof to, RAFT_IMAGE_CARRIED);
    if (exists(from) && whole_file_rename(from, to) != ERR_OK) {
        return failed("move", from);
    }

    /* By a durable rename: after a power cut, step 3 must not run again on processes that ran. */
    workdir_path(before, from, sizeof from, CHANGING "/" STORED_EDIT_TOPOLOGY);
    workdir_path(before, to, sizeof to, CHANGING "/done");
    if (whole_file_rename(from, to) != ERR_OK) {
        return failed("move", from);
    }

    stored_commit_discard(before);
    return OUTCOME_DONE;
}

static int write_text(const struct cluster *c, const char *name, const char *text)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, "%s", name);
    if (workdir_write(path, text, strlen(text)) != ERR_OK) {
        return failed("write", path);
    }
    return OUTCOME_DONE;
}

int stored_commit_make(const struct stored_edit *edit, const char *kept_text,
                       const struct raft_image *carried_or_null)
{
    const struct cluster *c = edit->last;
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, CHANGING);
    if (exists(path)) {
        /* Its carried state would pass for that of this edit. */
        return outcome_error(OUTCOME_IO, NULL, "cannot remove %s", path);
    }
    TRY(workdir_make_folder(path));

    workdir_path(c, path, sizeof path, CHANGING "/" RAFT_IMAGE_CARRIED);
    if (carried_or_null != NULL && raft_image_write(path, carried_or_null) != ERR_OK) {
        return failed("write", path);
    }
    TRY(write_text(c, CHANGING "/" STORED_EDIT_TOPOLOGY, kept_text));

    TRY(write_text(c, STORED_EDIT_TOPOLOGY, edit->text));
    return finish(c, edit->topology);
}

int stored_commit_resume(const struct cluster *last)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(last, path, sizeof path, CHANGING "/" STORED_EDIT_TOPOLOGY);
    if (!exists(path)) {
        stored_commit_discard(last);
        return OUTCOME_DONE;
    }

    struct cluster *before = memory_new(1, sizeof *before);
    *before = *last;
    before->topology = (struct topology){.hash = 0}; /* the tables are still those of `last` */
    if (topology_file_load(path, stderr, &before->topology) != ERR_OK) {
        free(before);
        return OUTCOME_DATA;
    }

    int code = OUTCOME_DONE;
    if (before->topology.hash == last->topology.hash) {
        stored_commit_discard(last);
    } else {
        code = finish(before, &last->topology);
    }

    topology_deinit(&before->topology);
    free(before);
    return code;
}

void stored_commit_discard(const struct cluster *c)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, CHANGING);
    workdir_remove(path);
}
