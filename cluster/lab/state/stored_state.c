#include "cluster/lab/state/stored_state.h"

#include "cluster/judge/store/budget.h"
#include "cluster/lab/host/machine/machines.h"
#include "cluster/lab/host/workdir/retry_note.h"
#include "cluster/lab/state/stored_changes.h"
#include "cluster/lab/state/stored_commit.h"
#include "cluster/lab/state/stored_raft.h"
#include "cluster/lab/state/stored_records.h"
#include "cluster/lab/state/stored_undo.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/tick.h"
#include "node/base/proc_set.h"
#include "node/config/topology_file.h"
#include "node/runtime/os/whole_file.h"

#include <errno.h>

int stored_state_check_readable(const struct cluster *c)
{
    static const char *const names[] = {"cluster.json", STORED_EDIT_TOPOLOGY, BUDGET_FILE,
                                        "ssh/machines.json", (RETRY_NOTE_FILE RETRY_NOTE_EDIT)};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        char path[WORKDIR_PATH_MAX];
        workdir_path(c, path, sizeof path, "%s", names[i]);
        TRY(workdir_check_file(path));
    }
    return OUTCOME_DONE;
}

int stored_state_load(const struct cluster *c, struct cluster **ret_last)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, STORED_EDIT_TOPOLOGY);

    char unsaid[1];
    struct cluster *last = memory_new(1, sizeof *last);
    outcome_capture(unsaid, sizeof unsaid);
    int code = workdir_load(&c->workdir, c->name, last);
    outcome_capture(NULL, 0);

    /* Only cluster.json is missing or damaged. Look for the state where it is about to be used. */
    if (code == OUTCOME_DATA) {
        memcpy(last->backend, c->backend, sizeof last->backend);
        if (topology_file_load(path, NULL, &last->topology) == ERR_OK) {
            code = OUTCOME_DONE;
        }
    }

    /* The new file would pass for the one under which the state was stored. */
    if (code == OUTCOME_CONFIG && workdir_started_otherwise(last, &c->topology)) {
        stored_state_free(&last);
        return outcome_error(OUTCOME_CONFIG,
                             "put that file back; a recorded run of the last start has a copy",
                             "%s is missing or damaged, so the kept cluster '%s' cannot follow "
                             "another topology. Its state is unchanged",
                             path, c->name);
    }

    if (code != OUTCOME_DONE) {
        stored_commit_discard(c);
        stored_state_free(&last);
    }
    *ret_last = last;
    return OUTCOME_DONE;
}

void stored_state_free(struct cluster **last)
{
    topology_deinit(&(*last)->topology);
    free(*last);
    *last = NULL;
}

/* The command keeps a shell for each position, and the positions are about to mean other
 * machines. */
static void close_shells(const struct cluster *last)
{
    if (!backend_of(last)->away) {
        return;
    }

    PROC_SET_EACH (id, proc_set_all(&last->topology)) {
        machines_forget(last, id);
    }
}

/* The caller deinits `carried`, also after an error. */
static int check_and_commit(const struct stored_edit *edit, const char *kept_text, json_t *changes,
                            struct raft_image *carried, struct backup *before)
{
    TRY(stored_raft_carry(edit, changes, carried, before));
    TRY(stored_records_check(edit));
    if (tick_interrupted()) {
        return outcome_error(OUTCOME_INTERRUPTED, NULL, "interrupted");
    }

    TRY(stored_records_pin(edit));
    TRY(stored_undo_prepare(edit, kept_text, changes, before));
    return stored_commit_make(edit, kept_text, carried->snapshot != NULL ? carried : NULL);
}

static void report(const struct stored_edit *edit, json_t *changes)
{
    stored_changes_secrets(edit, changes);
    if (!edit->quiet) {
        stored_changes_print(edit->last->name, changes);
    }
    if (edit->changes != NULL) {
        json_array_extend(edit->changes, changes);
    }
}

static int follow(const struct stored_edit *edit, const char *kept_text)
{
    json_t *changes = stored_changes_find(edit, kept_text);
    struct raft_image carried = {.snapshot = NULL};
    struct backup *before = memory_new(1, sizeof *before);
    const int code = check_and_commit(edit, kept_text, changes, &carried, before);
    free(before);
    raft_image_deinit(&carried);
    close_shells(edit->last);

    if (code == OUTCOME_DONE) {
        report(edit, changes);
    }
    json_decref(changes);
    return code;
}

int stored_state_follow(const struct stored_edit *edit)
{
    TRY(stored_commit_resume(edit->last));
    if (edit->topology->hash == edit->last->topology.hash) {
        json_t *changes = json_array();
        report(edit, changes);
        json_decref(changes);
        return OUTCOME_DONE;
    }

    char path[WORKDIR_PATH_MAX];
    char *kept_text = NULL;
    size_t length = 0;
    workdir_path(edit->last, path, sizeof path, STORED_EDIT_TOPOLOGY);
    if (whole_file_read(path, &kept_text, &length) != ERR_OK) {
        return outcome_error(OUTCOME_IO, NULL, "cannot read %s: %s", path, strerror(errno));
    }

    const int code = follow(edit, kept_text);
    free(kept_text);
    return code;
}
