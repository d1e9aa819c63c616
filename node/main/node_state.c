#include "node/main/node_state.h"

#include "node/base/design.h"
#include "node/base/proc_set.h"
#include "node/base/roster.h"
#include "node/base/wiped.h"
#include "node/main/main_folder.h"
#include "node/runtime/os/log.h"
#include "node/runtime/os/state.h"
#include "node/runtime/os/whole_file.h"
#include "node/runtime/raft/raft_disk.h"
#include "node/runtime/raft/raft_era.h"
#include "node/runtime/raft/raft_install.h"
#include "node/runtime/raft/raft_reached.h"
#include "node/runtime/raft/raft_read.h"
#include "node/runtime/raft/raft_start.h"

#include <errno.h>
#include <inttypes.h>
#include <libgen.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sysexits.h>

static int report(const char *path, const char *what, enum err err)
{
    const char *why = strerror(errno);
    if (err == ERR_CORRUPT) {
        why = "it is damaged";
    } else if (err == ERR_VERSION) {
        why = "it has a format that this release does not know";
    }

    log_line(LOG_ERROR, "event=raft_unusable reason=\"%s %s: %s\"", path, what, why);
    return main_exit_code(err);
}

/* The image stays empty if there is no carried state for this roster. */
static int read_carried(const struct main_options *options, uint64_t roster, struct raft_image *ret)
{
    char topology[WHOLE_FILE_PATH_LEN];
    char path[WHOLE_FILE_PATH_LEN];
    snprintf(topology, sizeof topology, "%s", options->topology_file);
    snprintf(path, sizeof path, "%s/" RAFT_IMAGE_CARRIED, dirname(topology));

    const enum err err = raft_image_read(path, ret);
    if (err != ERR_OK && err != ERR_UNKNOWN) {
        const int code = report(path, "cannot be read", err);
        if (err == ERR_CORRUPT) {
            log_next("mv '%s' '%s.damaged'", log_quote(path).text, log_quote(path).text);
        }
        return code;
    }

    if (ret->stamp.roster != roster) {
        raft_image_deinit(ret);
    }
    return EX_OK;
}

/* The carried state may end before the log that it replaces, and is no old copy for that. */
static void forget_reached(const struct main_options *options)
{
    if (state_marker_exists(options->state_dir, WIPED_REACHED_FILE)) {
        state_marker_clear(options->state_dir, WIPED_REACHED_FILE);
    }
}

static int install(const struct main_options *options, const char *folder,
                   const struct raft_image *carried)
{
    forget_reached(options);
    const enum err err = raft_install_image(folder, carried, &options->topology);
    if (err != ERR_OK) {
        return report(folder, "cannot take the carried state", err);
    }

    log_line(LOG_INFO, "event=raft_carried term=%" PRIu64 " index=%" PRIu64, carried->term,
             carried->index);
    return EX_OK;
}

static int adopt(const char *folder, uint64_t roster)
{
    if (mkdir(folder, 0700) != 0 && errno != EEXIST) {
        return report(folder, "cannot be made", ERR_IO);
    }

    enum err err = raft_start_inherit(folder);
    if (err == ERR_OK) {
        err = raft_stamp_write(folder, (struct raft_stamp){.roster = roster});
    }
    if (err != ERR_OK) {
        return report(folder, "cannot be stamped", err);
    }
    return EX_OK;
}

static int follow_roster(const struct main_options *options, const char *folder, uint64_t roster,
                         const struct raft_image *carried)
{
    /* A folder without a vote holds no state, whatever its stamp says. */
    struct raft_stamp stamp = {.roster = 0};
    const enum err err = raft_disk_has_vote(folder) ? raft_stamp_read(folder, &stamp) : ERR_UNKNOWN;
    if (err != ERR_OK && err != ERR_UNKNOWN) {
        return EX_OK; /* raft_disk_check reports it */
    }

    if (carried->epoch == 0 && stamp.generation < carried->stamp.generation) {
        return install(options, folder, carried);
    }
    if (err == ERR_UNKNOWN) {
        return adopt(folder, roster);
    }
    if (stamp.roster == roster) {
        return EX_OK;
    }

    log_line(LOG_ERROR,
             "event=raft_other_roster reason=\"%s was stored with other nodes or devices than %s "
             "describes: a name, "
             "a number, a fleet, their order or the publisher differs\" remedy=\"put the earlier "
             "file back; "
             "only `rehome up` carries state over, from the file that it keeps to another\"",
             folder, options->topology_file);
    return EX_CONFIG;
}

static int follow_carried(const struct main_options *options, const char *folder, bool joined,
                          uint64_t roster, const struct raft_image *carried)
{
    const struct raft_era_node node = {.topology = &options->topology,
                                       .self = options->self,
                                       .state_dir = options->state_dir,
                                       .folder = folder,
                                       .joined = joined};
    if (raft_era_is_due(&node, carried)) {
        log_line(LOG_INFO, "event=raft_era term=%" PRIu64 " index=%" PRIu64, carried->term,
                 carried->index);
    }

    const enum err err = carried->epoch != 0 ? raft_era_enter(&node, carried) : ERR_OK;
    if (err != ERR_OK) {
        return report(folder, "cannot take the carried state", err);
    }

    /* The log is lost, and may have been newer than the carried state. The caller reports that. */
    if (joined && !raft_disk_has_vote(folder)) {
        return EX_OK;
    }
    return follow_roster(options, folder, roster, carried);
}

/* Whether the log makes the node the only voter of several nodes, as just after a recovery. */
static bool votes_alone(const struct main_options *options, const char *folder)
{
    char text[RAFT_READ_TEXT_LEN];
    struct raft_read log;
    const uint64_t self = proc_set_of(options->self);
    if (members_first(&options->topology).voters == self || !raft_disk_has_vote(folder) ||
        raft_read_folder(folder, &options->topology, text, &log) != ERR_OK) {
        return false; /* raft_disk_check reports any damage */
    }

    const bool alone = log.image.members.voters == self;
    raft_image_deinit(&log.image);
    return alone;
}

/* libraft lets a single voter lead at once, even one that abstains. With an old copy from just
 * after a recovery, sub2 would lead a cluster of its own beside the one that has grown since. */
static int shed_lone_log(const struct main_options *options, const char *folder)
{
    if (main_abstains(options) == NULL || !votes_alone(options, folder)) {
        return EX_OK;
    }

    char aside[WHOLE_FILE_PATH_LEN];
    snprintf(aside, sizeof aside, "%s/" WIPED_OLD_LOG, options->state_dir);
    log_line(LOG_WARN,
             "event=raft_old_log reason=\"it would make the node the only voter\" action=\"moves "
             "it to %s\"",
             aside);

    if (state_marker_exists(options->state_dir, NODE_STATE_JOINED)) {
        state_marker_clear(options->state_dir, NODE_STATE_JOINED);
    }
    const enum err err = raft_install_set_aside(folder, aside);
    if (err != ERR_OK) {
        return report(folder, "cannot be set aside", err);
    }
    return adopt(folder, roster_hash(&options->topology));
}

/* The command sets such a log aside before it starts the node, but systemd does not. */
static int refuse_copy(const struct main_options *options, const char *folder)
{
    const bool behind = main_abstains(options) == NULL && raft_reached_is_ahead(options->state_dir);
    if (!raft_disk_has_vote(folder) || !(behind || raft_start_differs(folder))) {
        return EX_OK;
    }

    log_line(LOG_ERROR,
             "event=raft_unusable reason=\"%s is not the log that the node last left, and an old "
             "copy could undo acknowledged entries\"",
             folder);
    log_next("put its own log back; or, to get the log from the others: mv '%s' '%s.old-%lld'; "
             "rm -f '%s/" NODE_STATE_JOINED "'",
             log_quote(folder).text, log_quote(folder).text, (long long)(loop_wall_us() / 1000000),
             log_quote(options->state_dir).text);
    return EX_DATAERR;
}

/* A node without a log may have voted and acknowledged entries, unless this is its first start. */
static int notice_loss(const struct main_options *options, const char *folder, bool joined)
{
    if (joined || raft_disk_has_vote(folder) || !main_folder_is_lost(options)) {
        return EX_OK;
    }
    if (design_nodes(&options->topology) != proc_set_of(options->self)) {
        return main_folder_abstain(options);
    }

    log_line(LOG_ERROR,
             "event=raft_unusable reason=\"%s holds no log, and no other node has one\" "
             "remedy=\"put the folder back; or begin with an empty registry, as below\"",
             folder);
    log_next("touch '%s/" WIPED_FIRST_FILE "'", log_quote(options->state_dir).text);
    return EX_DATAERR;
}

int node_state_prepare(const struct main_options *options, const char *folder,
                       struct incarnation *ret_starts, struct registry_era *ret_era)
{
    const enum err err = raft_install_resume(folder);
    if (err != ERR_OK) {
        return report(folder, "cannot take the carried state", err);
    }

    const bool joined = state_marker_exists(options->state_dir, NODE_STATE_JOINED);
    TRY(refuse_copy(options, folder));
    TRY(notice_loss(options, folder, joined));

    const uint64_t roster = roster_hash(&options->topology);
    struct raft_image carried = {.snapshot = NULL};
    TRY(read_carried(options, roster, &carried));

    const int code = follow_carried(options, folder, joined, roster, &carried);
    *ret_era = raft_image_era(&carried);
    ret_starts->v = carried.starts;
    raft_image_deinit(&carried);

    TRY(code);
    return shed_lone_log(options, folder);
}
