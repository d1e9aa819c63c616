#include "cluster/lab/state/stored_copy.h"

#include "cluster/lab/host/disk/disk_loss.h"
#include "cluster/lab/state/stored_logs.h"
#include "node/base/proc_set.h"
#include "node/base/roster.h"
#include "node/runtime/os/whole_file.h"

#include <errno.h>
#include <unistd.h>

#define ABANDONED RAFT_IMAGE_CARRIED ".abandoned"

/* Whether the logs that the carried state would replace can do without any. Those of different
 * generations cannot: a node that had missed a recovery would take part with its old members. */
static bool stand_alone(const struct stored_logs *logs, const struct topology *t)
{
    const struct raft_stamp first = logs->stamps[proc_set_first(logs->outdated).v];
    PROC_SET_EACH (id, logs->outdated) {
        const struct raft_stamp stamp = logs->stamps[id.v];
        if (stamp.roster != roster_hash(t) || stamp.generation != first.generation) {
            return false;
        }
    }
    return true;
}

static int go_back(const struct cluster *c, const struct stored_logs *logs, const char *carried)
{
    /* If a log has grown from the carried state, that is as old as the copy. */
    if (logs->outdated == 0 || (logs->read & ~logs->outdated) != 0) {
        return OUTCOME_DONE;
    }

    if (!stand_alone(logs, &c->topology)) {
        return outcome_error(
            OUTCOME_CONFIG,
            "put back the cluster's whole folder from the same copy, or the newest folders",
            "the folders of '%s' are a copy from before its last edit or recovery. Their logs need "
            "the topology.yaml of that time in %s, and the file `" RAFT_IMAGE_CARRIED
            "` of that time, or none. Nothing was changed",
            c->name, c->folder);
    }

    char aside[WORKDIR_PATH_MAX];
    workdir_path(c, aside, sizeof aside, ABANDONED);
    if (whole_file_rename(carried, aside) != ERR_OK) {
        return outcome_errno(OUTCOME_IO, errno, "cannot move %s", carried);
    }
    outcome_progress("the folders are from before the last edit, recovery or restore, whose state "
                     "moves to %s",
                     aside);
    return OUTCOME_DONE;
}

int stored_copy_go_back(const struct cluster *last)
{
    /* A recovery or a restore that has released the nodes was made after they were put back. */
    char carried[WORKDIR_PATH_MAX];
    workdir_path(last, carried, sizeof carried, RAFT_IMAGE_CARRIED);
    if (access(carried, F_OK) != 0 || disk_loss_released(last) != 0) {
        return OUTCOME_DONE;
    }

    struct stored_logs *logs = NULL;
    TRY(stored_logs_read(last, &logs));

    const int code = go_back(last, logs, carried);
    stored_logs_free(&logs);
    return code;
}
