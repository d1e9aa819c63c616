#include "cluster/lab/state/stored_undo.h"

#include "cluster/lab/host/workdir/retry_note.h"
#include "cluster/lab/state/stored_backup.h"
#include "cluster/lab/state/stored_changes.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/text.h"
#include "node/config/topology_file.h"

#include <errno.h>
#include <inttypes.h>

static void add_step(const struct stored_edit *edit, char undo[ADVICE_MAX], const char *command,
                     const char *argument_or_null)
{
    text_add(undo, ADVICE_MAX, "%s%s --cluster", undo[0] != '\0' ? " && " : "", command);
    (void)advice_add(undo, ADVICE_MAX, edit->last->name);
    if (argument_or_null != NULL) {
        (void)advice_add(undo, ADVICE_MAX, argument_or_null);
    }
}

/* `down` also succeeds if the cluster is down, as it is after an `up` that failed. */
static void add_restart(const struct stored_edit *edit, char undo[ADVICE_MAX], const char *topology)
{
    add_step(edit, undo, "rehome down", NULL);
    add_step(edit, undo, edit->up, "--topology");
    (void)advice_add(undo, ADVICE_MAX, topology);
}

/* The old topology would be refused while a node that it lacks has a vote. */
static void add_removals(const struct stored_edit *edit, char undo[ADVICE_MAX],
                         const json_t *voters)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(edit->last, path, sizeof path, STORED_EDIT_TOPOLOGY);
    add_restart(edit, undo, path);

    for (size_t i = 0; i < json_array_size(voters); i++) {
        add_step(edit, undo, "rehome raft remove", json_string_value(json_array_get(voters, i)));
    }
}

int stored_undo_prepare(const struct stored_edit *edit, const char *kept_text,
                        const json_t *changes, const struct backup *registry)
{
    const struct cluster *c = edit->last;
    char undo[ADVICE_MAX] = "";
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, "before-%016" PRIx64 ".yaml", c->topology.hash);
    if (workdir_write(path, kept_text, strlen(kept_text)) != ERR_OK) {
        return outcome_errno(OUTCOME_IO, errno, "cannot write %s", path);
    }

    const json_t *voters = stored_changes_names(changes, "voters", "added");
    if (voters != NULL) {
        add_removals(edit, undo, voters);
    }
    add_restart(edit, undo, path);

    if (stored_changes_names(changes, "forwards", "removed") != NULL) {
        TRY(stored_backup_save_before(c, registry, path));
        add_step(edit, undo, "rehome raft restore", path);
        text_add(undo, sizeof undo, " --yes");
    }
    return retry_note_write(c, RETRY_NOTE_EDIT, edit->topology->hash, undo);
}

bool stored_undo_find(const struct cluster *c, char ret[ADVICE_MAX])
{
    if (retry_note_read(c, RETRY_NOTE_EDIT, c->topology.hash, ret, ADVICE_MAX) != OUTCOME_DONE ||
        ret[0] == '\0') {
        return false;
    }

    /* Only the file tells whether the commit was reached. */
    char path[WORKDIR_PATH_MAX];
    struct topology *stored = memory_new(1, sizeof *stored);
    workdir_path(c, path, sizeof path, STORED_EDIT_TOPOLOGY);
    const bool made =
        topology_file_load(path, NULL, stored) == ERR_OK && stored->hash == c->topology.hash;

    topology_deinit(stored);
    free(stored);
    return made;
}

void stored_undo_forget(const struct cluster *c)
{
    retry_note_remove(c, RETRY_NOTE_EDIT);
}
