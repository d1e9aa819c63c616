#include "node/runtime/raft/raft_era.h"

#include "node/base/proc_set.h"
#include "node/runtime/os/state.h"
#include "node/runtime/os/whole_file.h"
#include "node/runtime/raft/raft_disk.h"
#include "node/runtime/raft/raft_install.h"

#include <dirent.h>
#include <fnmatch.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MARKER_LEN 32

static const char *marker_of(const struct raft_image *image, char ret[MARKER_LEN])
{
    snprintf(ret, MARKER_LEN, RAFT_ERA_MARKER "%" PRIu64, image->index);
    return ret;
}

/* A node that was out of reach may have got the era's state from the leader instead. */
static bool has_snapshot_since(const char *folder, const struct raft_image *image)
{
    DIR *dir = opendir(folder);
    if (dir == NULL) {
        return false;
    }

    bool has = false;
    for (const struct dirent *e = readdir(dir); e != NULL && !has; e = readdir(dir)) {
        if (fnmatch("snapshot-[0-9]*-[0-9]*-[0-9]*.meta", e->d_name, 0) == 0) {
            char *rest = NULL;
            const uint64_t term = strtoull(e->d_name + strlen("snapshot-"), &rest, 10);
            has = term >= image->term && strtoull(rest + 1, NULL, 10) >= image->index;
        }
    }
    closedir(dir);
    return has;
}

static bool is_survivor(const struct raft_era_node *node, const struct raft_image *image)
{
    return image->members.voters == proc_set_of(node->self) &&
           members_problem(node->topology, image->members) != NULL;
}

bool raft_era_is_due(const struct raft_era_node *node, const struct raft_image *image)
{
    if (image->epoch == 0 || has_snapshot_since(node->folder, image)) {
        return false;
    }

    char marker[MARKER_LEN];
    const bool entered = state_marker_exists(node->state_dir, marker_of(image, marker));
    if (raft_disk_has_vote(node->folder)) {
        return !entered;
    }

    /* The survivor had a log at the recovery. If it has lost it since, others may vote by now, and
     * with the image it would lead without them. */
    return !is_survivor(node, image) && !(entered && node->joined);
}

enum err raft_era_enter(const struct raft_era_node *node, const struct raft_image *image)
{
    if (raft_era_is_due(node, image)) {
        if (!is_survivor(node, image)) {
            char aside[WHOLE_FILE_PATH_LEN];
            snprintf(aside, sizeof aside, "%s" RAFT_INSTALL_ASIDE, node->folder);
            TRY(raft_install_set_aside(node->folder, aside));
        }
        TRY(raft_install_image(node->folder, image, node->topology));
    }

    char marker[MARKER_LEN];
    if (state_marker_exists(node->state_dir, marker_of(image, marker))) {
        return ERR_OK;
    }
    return state_marker_set(node->state_dir, marker);
}
