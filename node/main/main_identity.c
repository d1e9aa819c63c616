#include "node/main/main_identity.h"

#include "node/base/checksum.h"
#include "node/base/wiped.h"
#include "node/runtime/os/log.h"
#include "node/runtime/os/state.h"
#include "node/runtime/os/whole_file.h"
#include "node/runtime/spine.h"
#include "node/runtime/zmq/curve_keys.h"

#include <errno.h>
#include <libgen.h>
#include <sysexits.h>

static int report(const char *dir, const char *file, enum err err)
{
    log_line(LOG_ERROR, "event=state_unusable path=%s/%s reason=\"%s\"", dir, file,
             err == ERR_VERSION ? "it has a format that this release does not know"
                                : strerror(errno));
    return main_exit_code(err);
}

static int read_stamp(const char *dir, const char *file, struct identity *ret)
{
    const enum err err = identity_read(dir, file, ret);
    return err == ERR_OK ? EX_OK : report(dir, file, err);
}

static int write_stamp(const struct main_options *o)
{
    const enum err err = identity_write(o->state_dir, IDENTITY_FILE, &o->identity);
    return err == ERR_OK ? EX_OK : report(o->state_dir, IDENTITY_FILE, err);
}

/* That folder may hold the only copy of a write or a record. Only the command can tell, because it
 * looks at all folders. */
static int refuse_neighbour(const struct main_options *o, const struct identity *neighbour)
{
    log_line(LOG_ERROR, "event=state_unusable path=%s reason=\"it holds the state of %s\"",
             o->state_dir, neighbour->name);
    log_next("move that state back to %s; or, if that has it too, empty this folder and create the "
             "file " WIPED_ABSTAINS_FILE " in it",
             neighbour->name);
    return EX_DATAERR;
}

/* The marker comes first and the stamp last, so after a crash the process repeats this, or at least
 * abstains. Without the command, the stranger's count of starts is the best that there is. */
static int set_aside(const struct main_options *o, const struct identity *stranger, bool own_events)
{
    const char *const stay[] = {
        WIPED_ABSTAINS_FILE, STATE_COUNT_FILE, "log", "pid", own_events ? SPINE_FILE : NULL, NULL};
    const char *dir = o->state_dir;
    char aside[IDENTITY_TEXT_LEN], whose[IDENTITY_TEXT_LEN];
    identity_aside(stranger, loop_wall_us(), aside);
    log_line(LOG_WARN,
             "event=folder_foreign of=\"%s\" action=\"moves its files to %s/%s, and starts as "
             "after a lost disk\"",
             identity_describe(stranger, &o->identity, whose), dir, aside);

    const enum proc_kind kind = topology_proc_of(&o->topology, o->self)->kind;
    char path[WHOLE_FILE_PATH_LEN];
    snprintf(path, sizeof path, "%s/" WIPED_ABSTAINS_FILE, dir);
    if (wiped_may_abstain(kind) &&
        whole_file_write(path, WIPED_WHY_FOREIGN, strlen(WIPED_WHY_FOREIGN), 0644) != ERR_OK) {
        return report(dir, WIPED_ABSTAINS_FILE, ERR_IO);
    }
    if (state_sweep(dir, aside, stay, IDENTITY_FILE) != ERR_OK) {
        return report(dir, aside, ERR_IO);
    }

    if (state_marker_set(dir, WIPED_FILE) != ERR_OK) {
        return EX_IOERR;
    }
    return write_stamp(o);
}

int main_identity_check(struct main_options *o)
{
    char topology[WHOLE_FILE_PATH_LEN];
    struct identity of_host, of_folder, of_log;
    snprintf(topology, sizeof topology, "%s", o->topology_file);
    TRY(read_stamp(dirname(topology), IDENTITY_CLUSTER_FILE, &of_host));
    TRY(read_stamp(o->state_dir, IDENTITY_FILE, &of_folder));
    TRY(read_stamp(o->state_dir, IDENTITY_OF_LOG, &of_log));

    o->host_knows_cluster = of_host.cluster != 0;
    o->identity = identity_of(o->host_knows_cluster ? of_host.cluster : of_folder.cluster, o->name);
    if (o->identity.cluster == 0) {
        o->identity.cluster = of_log.cluster;
    }

    const bool folder_is_own = !identity_is_foreign(&of_folder, &o->identity);
    const struct identity *stamp = folder_is_own ? &of_log : &of_folder;
    if (!identity_is_foreign(stamp, &o->identity)) {
        return EX_OK;
    }
    if (stamp->cluster == o->identity.cluster) {
        return refuse_neighbour(o, stamp);
    }
    return set_aside(o, stamp, folder_is_own);
}

int main_identity_stamp(struct main_options *o, const struct curve_keys *keys)
{
    if (o->identity.cluster == 0) {
        const struct curve_keys_known *key = curve_keys_of(keys, CURVE_KEYS_OPERATOR);
        ASSERT(key != NULL); /* curve_keys_load has read it */
        o->identity.cluster = checksum_fnv1a(CHECKSUM_BEGIN, key->bytes, sizeof key->bytes) | 1;
    }
    return write_stamp(o);
}

int main_identity_join(struct main_options *o, uint64_t cluster)
{
    const struct identity stranger = o->identity;
    o->identity.cluster = cluster;
    return set_aside(o, &stranger, false);
}
