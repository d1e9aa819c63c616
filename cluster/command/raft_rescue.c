#include "cluster/command/raft_rescue.h"

#include "cluster/command/raft_backup.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/host/disk/disk_loss.h"
#include "cluster/lab/host/workdir/retry_note.h"
#include "cluster/lab/lifecycle/rebuild.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/question.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/text.h"
#include "node/base/checksum.h"
#include "node/base/design.h"
#include "node/base/plural.h"
#include "node/base/proc_set.h"
#include "node/base/wiped.h"

#include <inttypes.h>

/* One of the two commands. */
struct rescue {
    const struct options *o;
    const struct cluster *c;
    struct rebuild rebuild;
    struct stored_logs *logs;      /* of all nodes; NULL until they are read */
    struct backup content;         /* what the new era begins with */
    struct backup newest;          /* of the most up-to-date log; empty if there is none */
    char before[WORKDIR_PATH_MAX]; /* where `newest` is saved; may be empty */
    struct proc_id survivor;
    bool from_aside;   /* the survivor's best log is an old one that was set aside */
    bool from_stray;   /* that log is not known to be from this cluster's history */
    bool from_nothing; /* it has lost its disk, and has no old log either */
    bool agreed;
};

static const char *undo_of(const struct rescue *r, char ret[ADVICE_MAX])
{
    if (r->before[0] == '\0') {
        return NULL;
    }

    snprintf(ret, ADVICE_MAX, "rehome raft restore");
    (void)advice_add(ret, ADVICE_MAX, r->before);
    text_add(ret, ADVICE_MAX, " --yes");
    return ret;
}

static int run(const struct options *o, const struct view *s, struct rescue *r,
               int (*work)(struct rescue *))
{
    r->o = o;
    r->c = &s->cluster;
    int code = rebuild_open(r->c, &r->rebuild);
    if (code == OUTCOME_DONE) {
        code = work(r);
    }
    if (code != OUTCOME_DONE && r->rebuild.committed) {
        char undo[ADVICE_MAX];
        outcome_done(undo_of(r, undo), "The registry was still replaced.");
    }

    if (r->logs != NULL) {
        stored_logs_free(&r->logs);
    }
    rebuild_close(&r->rebuild);
    free(r);
    return code;
}

static bool is_running(const struct rescue *r)
{
    return r->rebuild.client != NULL;
}

static const char *name_of(const struct rescue *r, struct proc_id id)
{
    return topology_name(&r->c->topology, id);
}

/* If every node that answers has lost its disk, the user may go on from what one of them has. */
static uint64_t accepted_logs(const struct rescue *r)
{
    const uint64_t answering = r->rebuild.answering;
    const uint64_t chosen = proc_set_of(r->survivor) & answering;
    const struct members m = r->rebuild.status.members;
    if (chosen == 0 || (answering & (m.voters | m.standbys) & ~disk_loss_nodes(r->c)) != 0) {
        return 0;
    }
    return chosen;
}

static int read_logs(struct rescue *r)
{
    if (r->logs != NULL) {
        stored_logs_free(&r->logs);
    }

    TRY(rebuild_read_logs(&r->rebuild, design_nodes(&r->c->topology), accepted_logs(r), &r->logs));
    ASSERT(r->logs != NULL);
    if (r->logs->newest.snapshot == NULL) {
        return OUTCOME_DONE;
    }

    TRY(stored_backup_extract(r->c, &r->logs->newest, &r->newest));
    r->newest.incomplete = !stored_logs_hold_all(r->logs);
    return OUTCOME_DONE;
}

/* Where nobody can be asked, the answer is not yes. */
static int need_yes(struct rescue *r, const char *question)
{
    if (r->agreed) {
        return OUTCOME_DONE;
    }
    if (question_possible()) {
        return rebuild_confirm(&r->rebuild, question);
    }

    const char *argument = r->o->args[1];
    const bool like_option = argument[0] == '-';
    char next[ADVICE_MAX];
    snprintf(next, sizeof next, "rehome raft %s%s", r->o->args[0], like_option ? " --yes --" : "");
    (void)advice_add(next, sizeof next, argument);
    text_add(next, sizeof next, "%s", like_option ? "" : " --yes");
    return outcome_error(OUTCOME_USAGE, next,
                         "%s replaces the registry, so it needs a yes, and there is no terminal to "
                         "ask on. Nothing was changed",
                         r->o->args[0]);
}

/* Call before the commit, so that a command that is killed has named the file. */
static void tell_saved(const struct rescue *r)
{
    if (r->before[0] != '\0' && !r->o->quiet) {
        outcome_progress("The newest registry that could be read is saved in %s", r->before);
    }
}

static void add_before(const struct rescue *r, json_t *root)
{
    json_object_set_new(root, "before", json_text_of(r->before[0] != '\0' ? r->before : NULL));
}

/* -- restore. -- */

/* The members stay. A single voter takes a new era only while it has a log (raft_era.h). */
static struct members members_to_keep(const struct rescue *r)
{
    const struct members stored = r->logs->newest.members;
    if (members_count(stored.voters) >= MEMBERS_VOTERS_MIN ||
        (stored.voters & r->logs->read) != 0) {
        return stored;
    }
    return members_first(&r->c->topology);
}

static void tell_restored(const struct rescue *r, uint32_t dropped)
{
    if (dropped > 0) {
        outcome_progress("%u %s left out: the topology no longer has %s", dropped,
                         plural_of(dropped, "forward was", "forwards were"),
                         plural_of(dropped, "its number", "their numbers"));
    }

    if (r->o->json) {
        json_t *root = raft_backup_json(&r->content, r->rebuild.era);
        json_object_set_new(root, "taken", json_string(r->content.taken));
        json_object_set_new(root, "left_out", json_integer(dropped));
        json_object_set_new(root, "complete", json_boolean(!r->content.incomplete));
        add_before(r, root);
        table_json(root);
    } else if (!r->o->quiet) {
        char text[BACKUP_COUNTS_LEN];
        char undo[ADVICE_MAX];
        outcome_done(undo_of(r, undo),
                     "The registry is that of %s: %s. Every device must register again.",
                     r->content.taken, backup_counts(&r->content, text));
        if (!is_running(r)) {
            outcome_advice("next:", "rehome up");
        }
    }
}

/* Refuse to replace entries that may exist, but cannot be saved. The machines of a minority may be
 * lost for good, and must not keep the others from a restore. */
static int refuse_unsaved(const struct rescue *r)
{
    const struct topology *t = &r->c->topology;
    if (stored_logs_complete(r->logs, t)) {
        return OUTCOME_DONE;
    }

    const bool enough_reached = members_majority(members_to_keep(r), ~r->logs->unreached);
    return stored_logs_refuse(r->logs, t, enough_reached ? r->logs->unreadable : UINT64_MAX);
}

/* Save the registry that is replaced, unless an earlier try has saved and replaced it already. */
static int save_before(struct rescue *r)
{
    const uint64_t key =
        checksum_bytes(r->content.reached.index, r->content.taken, strlen(r->content.taken));
    if (r->logs->newest.snapshot == NULL) {
        return OUTCOME_DONE;
    }

    TRY(retry_note_read(r->c, RETRY_NOTE_RESTORE, key, r->before, sizeof r->before));
    if (r->before[0] != '\0' && backup_differences(&r->newest, &r->content) == 0) {
        return OUTCOME_DONE;
    }

    if (r->newest.incomplete) {
        outcome_progress(
            "the logs of a majority cannot be read, so the undo may lack the last changes");
    }
    TRY(stored_backup_save_before(r->c, &r->newest, r->before));
    return retry_note_write(r->c, RETRY_NOTE_RESTORE, key, r->before);
}

/* The nodes that are left must be able to elect a leader of the new era. */
static int refuse_stalled_majority(const struct rescue *r)
{
    const struct members members = r->rebuild.status.members;
    if (members_majority(members, ~r->rebuild.stalled)) {
        return OUTCOME_DONE;
    }
    return rebuild_refuse_stalled(&r->rebuild, UINT64_MAX);
}

static int ask_to_restore(struct rescue *r)
{
    const char *path = r->o->args[1];
    if (r->content.incomplete) {
        outcome_progress("%s is marked as incomplete: it may lack writes that were acknowledged "
                         "before it was taken.",
                         path);
    }
    if (!r->agreed) {
        char text[BACKUP_COUNTS_LEN];
        outcome_progress("%s holds the registry of %s: %s. They replace all forwards and settings "
                         "of '%s', and every device must register again.",
                         path, r->content.taken, backup_counts(&r->content, text), r->c->name);
    }
    return need_yes(r, "Restore? (yes or no)");
}

/* Unless all that was replaced is saved, a later backup of the user's may hold the only copy. */
static void note_restored(const struct rescue *r)
{
    if (!stored_logs_hold_all(r->logs)) {
        stored_backup_note_given_up(r->c, r->content.reached.index, r->rebuild.era.index);
    }
    stored_backup_note_restored(r->c, &r->content);
}

static int restore(struct rescue *r)
{
    const char *path = r->o->args[1];
    TRY(stored_backup_load(path, &r->content));
    if (strcmp(r->content.cluster, r->c->name) != 0) {
        return outcome_error(
            OUTCOME_DATA, "restore a backup of this cluster, or choose the other with --cluster",
            "%s is a backup of another cluster, '%s', and this is '%s'. Nothing was changed", path,
            r->content.cluster, r->c->name);
    }

    TRY(refuse_stalled_majority(r));
    TRY(disk_plan_check_now(r->c, design_nodes(&r->c->topology)));
    TRY(ask_to_restore(r));

    /* The question may have waited for long. */
    rebuild_survey(&r->rebuild);
    TRY(refuse_stalled_majority(r));
    const uint64_t answered = r->rebuild.answering;
    TRY(rebuild_stop(&r->rebuild));
    TRY(read_logs(r));

    const uint32_t dropped = rebuild_fit(r->c, &r->content);
    TRY(refuse_unsaved(r));
    TRY(save_before(r));
    tell_saved(r);

    const struct members members = members_to_keep(r);
    TRY(rebuild_write(&r->rebuild, r->logs, members, &r->content));
    note_restored(r);
    TRY(rebuild_start(&r->rebuild, members, answered | members.voters | members.standbys,
                      !r->o->no_wait));

    tell_restored(r, dropped);
    fflush(stdout);
    retry_note_remove(r->c, RETRY_NOTE_RESTORE);
    return OUTCOME_DONE;
}

int raft_rescue_restore(const struct options *o, const struct view *s, bool agreed)
{
    struct rescue *r = memory_new(1, sizeof *r);
    r->agreed = agreed;
    return run(o, s, r, restore);
}

/* -- recover. -- */

static int refuse_majority(const struct rescue *r)
{
    const struct members members = r->rebuild.status.members;
    char names[MEMBERS_NAMES_LEN];

    /* Those nodes cannot be stopped, and would go on as a second cluster. */
    if (members_majority(members, r->rebuild.stalled)) {
        return rebuild_refuse_stalled(&r->rebuild, UINT64_MAX);
    }
    if (!is_running(r) ||
        !members_majority(members, r->rebuild.answering & ~disk_loss_nodes(r->c))) {
        return OUTCOME_DONE;
    }

    return outcome_error(
        OUTCOME_NO, "rehome raft      rehome heal",
        "a majority of the voters still answers (%s), so there is nothing to recover",
        members_names(&r->c->topology, members.voters & r->rebuild.answering, names));
}

static int refuse_survivor(const struct rescue *r, const char *why)
{
    const char *name = name_of(r, r->survivor);
    const struct proc_id best = stored_logs_best(r->logs);
    if (!proc_id_some(best)) {
        return outcome_error(OUTCOME_DATA, "rehome raft restore FILE", "%s is no survivor: %s",
                             name, why);
    }

    char next[ADVICE_MAX];
    snprintf(next, sizeof next, "rehome raft recover %s", name_of(r, best));
    return outcome_error(OUTCOME_DATA, next, "%s is no survivor: %s. %s has %s", name, why,
                         name_of(r, best),
                         proc_set_has(r->logs->old, best) ? "the log of an old copy" : "its log");
}

/* A survivor that has lost its disk and has no old log is the last resort. */
static int refuse_needless_loss(const struct rescue *r)
{
    TRY(stored_logs_refuse(r->logs, &r->c->topology, r->logs->unreadable));
    if (backup_differences(&r->content, &r->newest) > 0) {
        return refuse_survivor(r, "it has lost its log");
    }
    return OUTCOME_DONE;
}

static int take_survivor(struct rescue *r, const struct stored_logs *own)
{
    const struct topology *t = &r->c->topology;
    TRY(stored_logs_refuse(own, t, UINT64_MAX));
    if ((r->logs->read | r->logs->old) == 0) {
        TRY(stored_logs_refuse(r->logs, t, UINT64_MAX));
    }

    if ((own->read | own->old) == 0) {
        const char *why = own->why[r->survivor.v];
        return refuse_survivor(r, why[0] != '\0' ? why : "it has no log");
    }
    if (members_of(r->logs->newest.members, r->survivor) == MEMBERSHIP_SPARE) {
        return outcome_error(OUTCOME_NO, "recover from a member", "%s is a spare, and gets no log",
                             name_of(r, r->survivor));
    }

    TRY(stored_backup_extract(r->c, &own->newest, &r->content));
    r->from_aside = own->aside != 0;
    r->from_stray = own->stray != 0;
    r->from_nothing = (own->abstaining & ~own->old) != 0;
    return r->from_nothing ? refuse_needless_loss(r) : OUTCOME_DONE;
}

/* Read all logs, and take the content from the survivor's. */
static int read_survivor(struct rescue *r)
{
    struct stored_logs *own = NULL;
    TRY(rebuild_refuse_stalled(&r->rebuild, proc_set_of(r->survivor)));
    TRY(read_logs(r));
    TRY(rebuild_read_logs(&r->rebuild, proc_set_of(r->survivor), accepted_logs(r), &own));

    const int code = take_survivor(r, own);
    stored_logs_free(&own);
    return code;
}

static uint64_t other_members(const struct rescue *r)
{
    return members_recovered(r->logs->newest.members, r->survivor).standbys;
}

static void tell_other(const struct rescue *r, struct proc_id id)
{
    const char *state = proc_set_has(r->rebuild.answering, id) ? "answers" : "does not answer";
    if (proc_set_has(r->logs->read | r->logs->old, id)) {
        outcome_progress("  %s %s; its %s can be read, and ends at entry %" PRIu64, name_of(r, id),
                         state, proc_set_has(r->logs->old, id) ? "old log" : "log",
                         r->logs->ends[id.v]);
    } else if (proc_set_has(r->logs->stray, id)) {
        outcome_progress("  %s %s; its log may not be from this cluster's history", name_of(r, id),
                         state);
    } else {
        outcome_progress("  %s %s; %s", name_of(r, id), state,
                         proc_set_has(r->logs->empty, id) ? "it has no log" : r->logs->why[id.v]);
    }
}

static void tell_loss(const struct rescue *r)
{
    const char *name = name_of(r, r->survivor);
    const uint32_t differences = backup_differences(&r->content, &r->newest);
    char text[BACKUP_COUNTS_LEN];
    outcome_progress("%s has the registry up to entry %" PRIu64 " of term %" PRIu64 ": %s.", name,
                     r->content.reached.index, r->content.reached.term,
                     backup_counts(&r->content, text));
    if (r->from_aside) {
        outcome_progress("  That is the log of its old copy, from " WIPED_OLD_LOG ".");
    } else if (r->from_nothing) {
        outcome_progress("  It has lost its log, so all other forwards and settings are given up.");
    }
    if (r->from_stray) {
        outcome_progress("  It may be of another cluster, or from a time that this one abandoned.");
    }
    PROC_SET_EACH (id, other_members(r)) {
        tell_other(r, id);
    }

    outcome_progress(
        "What may be lost: every forward and setting that was written without reaching %s.", name);
    if (differences > 0) {
        outcome_progress(
            "  %u %s in the newest log that can be read, which ends at entry %" PRIu64 ".",
            differences, plural_of(differences, "of them is different", "of them are different"),
            r->newest.reached.index);
    }
    if (members_majority(r->logs->newest.members, r->logs->read)) {
        outcome_progress(
            "  A majority still has its logs: starting those nodes instead loses nothing.");
    }
    outcome_progress("%s becomes the only voter, and every device must register again. Call "
                     "records are not affected.",
                     name);
}

static int ask_to_recover(struct rescue *r)
{
    if (!r->agreed || !r->o->quiet) {
        tell_loss(r);
    }
    return need_yes(r, "Recover? (yes or no)");
}

/* The commands that bring back the other members. Those that answered come first, because the rest
 * may be lost for good. */
static void advise(const struct rescue *r, uint64_t answered, char ret[ADVICE_MAX])
{
    const uint64_t in_turn[] = {other_members(r) & answered, other_members(r) & ~answered};
    uint32_t voters = 1;
    snprintf(ret, ADVICE_MAX, "%s", is_running(r) ? "" : "rehome up");

    for (size_t i = 0; i < sizeof in_turn / sizeof in_turn[0]; i++) {
        PROC_SET_EACH (id, in_turn[i]) {
            if (is_running(r) && !proc_set_has(answered, id)) {
                text_add(ret, ADVICE_MAX, "%srehome start %s", ret[0] != '\0' ? "; " : "",
                         name_of(r, id));
            }
            if (voters < members_limit(&r->c->topology)) {
                text_add(ret, ADVICE_MAX, "%srehome raft promote %s", ret[0] != '\0' ? "; " : "",
                         name_of(r, id));
                voters++;
            }
        }
    }
}

static void tell_recovered(const struct rescue *r, uint64_t answered)
{
    char next[ADVICE_MAX];
    advise(r, answered, next);

    json_t *standbys = json_array();
    PROC_SET_EACH (id, other_members(r)) {
        json_array_append_new(standbys, json_string(name_of(r, id)));
    }

    json_t *root = raft_backup_json(&r->content, r->rebuild.era);
    json_object_set_new(root, "node", json_string(name_of(r, r->survivor)));
    json_object_set_new(root, "kept_to_index", json_integer((json_int_t)r->content.reached.index));
    json_object_set_new(root, "standbys", standbys);
    add_before(r, root);
    if (r->o->json) {
        table_json(root);
        return;
    }

    json_decref(root);
    if (!r->o->quiet && backup_differences(&r->content, &r->newest) > 0) {
        char restore_newest[ADVICE_MAX];
        outcome_advice("to take the newest registry after all:", undo_of(r, restore_newest));
    }
    if (!r->o->quiet) {
        outcome_done(NULL,
                     "%s is the only voter, from entry %" PRIu64
                     " on: it must not fail until another votes.",
                     name_of(r, r->survivor), r->rebuild.era.index);
    }
    if (!r->o->quiet && next[0] != '\0') {
        outcome_advice("next:", next);
    }
}

static int recover(struct rescue *r)
{
    TRY(refuse_majority(r));
    TRY(disk_plan_check_now(r->c, design_nodes(&r->c->topology)));
    TRY(read_survivor(r));
    if (!is_running(r) && members_majority(r->logs->newest.members, r->logs->read)) {
        return outcome_error(OUTCOME_NO, "rehome up",
                             "the cluster is down, but a majority of the voters has its log, so "
                             "there is nothing to recover");
    }
    if (!is_running(r) &&
        members_majority(r->logs->newest.members, r->logs->read | r->logs->unreadable)) {
        return stored_logs_refuse(r->logs, &r->c->topology, r->logs->unreadable);
    }
    TRY(ask_to_recover(r));

    /* The question may have waited for long. */
    rebuild_survey(&r->rebuild);
    TRY(refuse_majority(r));
    const uint64_t answered = r->rebuild.answering;
    TRY(rebuild_stop(&r->rebuild));
    TRY(read_survivor(r));
    TRY(stored_backup_save_before(r->c, &r->newest, r->before));
    tell_saved(r);

    const struct members members = members_recovered(r->logs->newest.members, r->survivor);
    TRY(rebuild_write(&r->rebuild, r->logs, members, &r->content));
    stored_backup_note_given_up(r->c, r->content.reached.index, r->rebuild.era.index);
    TRY(rebuild_start(&r->rebuild, members, answered | members.voters, !r->o->no_wait));
    tell_recovered(r, answered);
    return OUTCOME_DONE;
}

int raft_rescue_recover(const struct options *o, const struct view *s, bool agreed)
{
    struct proc_id survivor = {0};
    TRY(cluster_view_node(s, o->args[1], &survivor));

    struct rescue *r = memory_new(1, sizeof *r);
    r->survivor = survivor;
    r->agreed = agreed;
    return run(o, s, r, recover);
}
