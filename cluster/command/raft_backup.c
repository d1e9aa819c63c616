#include "cluster/command/raft_backup.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/lifecycle/rebuild.h"
#include "cluster/lab/state/state_copy.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/table.h"
#include "node/base/design.h"
#include "node/base/proc_set.h"

#include <inttypes.h>
#include <libgen.h>
#include <sys/stat.h>
#include <unistd.h>

#define COPY_MIB     64 /* enough for the copy of one log */
#define SNAPSHOT_MIB 2
#define READINGS     3 /* a log that grows while it is copied may seem damaged */

json_t *raft_backup_json(const struct backup *content, struct registry_era at)
{
    return json_pack("{s:i, s:s, s:I, s:I, s:I, s:i, s:i}", "schema", 1, "cluster",
                     content->cluster, "index", (json_int_t)at.index, "term", (json_int_t)at.term,
                     "epoch", (json_int_t)at.epoch, "forwards", (int)content->forwards_n,
                     "settings", (int)content->settings_n);
}

static int take_newest(const struct rebuild *r, const struct stored_logs *logs, struct backup *ret)
{
    const struct cluster *c = r->cluster;
    if (logs->newest.snapshot == NULL) {
        TRY(rebuild_refuse_stalled(r, UINT64_MAX));
        TRY(stored_logs_refuse(logs, &c->topology, UINT64_MAX));
        return outcome_error(OUTCOME_DATA, "rehome raft restore FILE",
                             "no node of '%s' has a log that can be read", c->name);
    }

    TRY(stored_backup_extract(c, &logs->newest, ret));
    ret->incomplete = !stored_logs_hold_all(logs);
    return OUTCOME_DONE;
}

static void tell_unsound(const struct topology *t, const struct stored_logs *logs)
{
    PROC_SET_EACH (id, logs->newest.members.voters & ~logs->current) {
        const char *why = logs->why[id.v];
        outcome_progress("%s: %s", topology_name(t, id),
                         why[0] != '\0' ? why : "its log is gone, or is an old copy");
    }
}

static int take_from_logs(const struct rebuild *r, struct backup *ret)
{
    const struct topology *t = &r->cluster->topology;
    struct stored_logs *logs = NULL;
    TRY(rebuild_read_logs(r, design_nodes(t), 0, &logs));
    for (uint32_t i = 1; i < READINGS && !stored_logs_hold_all(logs); i++) {
        if ((r->answering & ~r->stalled & ~logs->read & ~logs->empty) == 0) {
            break;
        }
        stored_logs_free(&logs);
        TRY(rebuild_read_logs(r, design_nodes(t), 0, &logs));
    }

    const int code = take_newest(r, logs, ret);
    if (code == OUTCOME_DONE && ret->incomplete) {
        tell_unsound(t, logs);
    }
    stored_logs_free(&logs);
    return code;
}

static bool can_copy_beside(const char *path)
{
    struct stat st;
    if (lstat(path, &st) == 0) {
        return S_ISREG(st.st_mode);
    }

    char folder[WORKDIR_PATH_MAX];
    snprintf(folder, sizeof folder, "%s", path);
    return access(dirname(folder), W_OK) == 0;
}

static int back_up(const struct options *o, struct rebuild *r, struct backup *content)
{
    const struct cluster *c = r->cluster;
    const char *path = o->args[1];
    if (workdir_lacks_room(c->folder, COPY_MIB) && can_copy_beside(path)) {
        state_copy_beside(path);
    }

    /* On a full disk, a node would exit at the snapshot. */
    const bool has_room = backend_of(c)->away || !workdir_lacks_room(c->folder, SNAPSHOT_MIB);
    if (!has_room || !rebuild_extract_live(r, content)) {
        TRY(take_from_logs(r, content));
    }
    TRY(stored_backup_save(c, content, path));

    if (o->json) {
        json_t *root = raft_backup_json(content, content->reached);
        json_object_set_new(root, "file", json_text_of(path));
        json_object_set_new(root, "complete", json_boolean(!content->incomplete));
        table_json(root);
    } else if (!o->quiet) {
        char text[BACKUP_COUNTS_LEN];
        outcome_done(NULL, "%s holds the registry at entry %" PRIu64 ": %s.", path,
                     content->reached.index, backup_counts(content, text));
    }

    if (content->incomplete) {
        return outcome_error(
            OUTCOME_UNREACHABLE,
            "keep the earlier backups, and take another when the cluster has a "
            "leader again",
            "%s was written, but is marked as incomplete: it may lack acknowledged "
            "writes, because no majority of the voters has a sound log",
            path);
    }
    return OUTCOME_DONE;
}

int raft_backup(const struct options *o, const struct view *s)
{
    struct rebuild *r = memory_new(1, sizeof *r);
    struct backup *content = memory_new(1, sizeof *content);
    int code = rebuild_open(&s->cluster, r);
    if (code == OUTCOME_DONE) {
        code = back_up(o, r, content);
    }

    rebuild_close(r);
    free(content);
    free(r);
    return code;
}
