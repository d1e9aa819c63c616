#include "cluster/lab/state/stored_commit.h"

#include "cluster/lab/host/deploy.h"
#include "cluster/lab/host/disk_loss.h"
#include "cluster/lab/host/disk_witness.h"
#include "cluster/lab/host/machines.h"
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

/* Whatever stays behind is moved aside by begin_afresh, should the name be used again. */
static void retire(const struct cluster *before, uint64_t procs)
{
    if (machines_known(before)) {
        err_ignore(deploy_remove(before, procs, true) == OUTCOME_DONE ? ERR_OK : ERR_IO,
                   "it was printed, and the machine is no longer the cluster's");
    }

    PROC_SET_EACH (id, procs) {
        char path[WORKDIR_PATH_MAX];
        const char *name = topology_name(&before->topology, id);
        workdir_proc_path(before, name, "", path, sizeof path);
        workdir_remove(path);
        disk_loss_forget(before, name);

        workdir_path(before, path, sizeof path, "keys/%s.cert", name);
        (void)unlink(path);
        workdir_path(before, path, sizeof path, "keys/%s.cert_secret", name);
        (void)unlink(path);
    }
}

/* Earlier releases left the folder of a removed process in place, with any call records. */
static int begin_afresh(const struct cluster *c, const char *name)
{
    char left[WORKDIR_PATH_MAX];
    char aside[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, "", left, sizeof left);
    workdir_path(c, aside, sizeof aside, "proc/.%s.removed-%" PRId64, name, tick_wall_us());
    if (exists(left) && whole_file_rename(left, aside) != ERR_OK) {
        return failed("move", left);
    }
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
    retire(before, only_in(&before->topology, now));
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
