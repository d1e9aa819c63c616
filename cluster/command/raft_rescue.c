#include "cluster/command/raft_rescue.h"

#include "cluster/judge/recording/json_text.h"
#include "cluster/lab/host/backend.h"
#include "cluster/lab/host/disk_loss.h"
#include "cluster/lab/host/retry_note.h"
#include "cluster/lab/host/state_copy.h"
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
#include "node/runtime/os/whole_file.h"

#include <errno.h>
#include <inttypes.h>
#include <libgen.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#define COUNTS_LEN   64
#define COPY_MIB     64 /* enough for the copy of one log */
#define SNAPSHOT_MIB 2

/* One of the three commands. */
struct rescue {
    const struct options *o;
    const struct cluster *c;
    struct rebuild rebuild;
    struct stored_logs *logs;      /* of all nodes; NULL until they are read */
    struct backup content;         /* what is saved, or what the new era begins with */
    struct backup newest;          /* of the most up-to-date log; empty if there is none */
    char before[WORKDIR_PATH_MAX]; /* the backup that undoes a restore; may be empty */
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

static const char *counts(const struct backup *b, char ret[COUNTS_LEN])
{
    snprintf(ret, COUNTS_LEN, "%u %s and %u %s", b->forwards_n,
             plural_of(b->forwards_n, "forward", "forwards"), b->settings_n,
             plural_of(b->settings_n, "setting", "settings"));
    return ret;
}

static json_t *content_json(const struct rescue *r, struct registry_era at)
{
    return json_pack("{s:i, s:s, s:I, s:I, s:I, s:i, s:i}", "schema", 1, "cluster", r->c->name,
                     "index", (json_int_t)at.index, "term", (json_int_t)at.term, "epoch",
                     (json_int_t)at.epoch, "forwards", (int)r->content.forwards_n, "settings",
                     (int)r->content.settings_n);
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

    TRY(stored_logs_read_some(r->c, design_nodes(&r->c->topology), accepted_logs(r), &r->logs));
    if (r->logs->newest.snapshot == NULL) {
        return OUTCOME_DONE;
    }
    return stored_backup_extract(r->c, &r->logs->newest, &r->newest);
}

/* -- backup. -- */

/* `*ret_complete`: the content has every entry that was committed before the command began. */
static int take(struct rescue *r, bool *ret_complete)
{
    const struct cluster_status *s = &r->rebuild.status;
    const bool has_leader = proc_id_some(s->leader) && s->procs[s->leader.v - 1].node.lease &&
                            !stored_logs_warn_of_old_era(r->c, s);

    /* On a full disk the leader could not store a snapshot. */
    if (has_leader && (backend_of(r->c)->away || !workdir_lacks_room(r->c->folder, SNAPSHOT_MIB))) {
        *ret_complete = true;
        return rebuild_extract_live(&r->rebuild, s->leader, &r->content);
    }

    TRY(read_logs(r));
    if (r->logs->newest.snapshot == NULL) {
        TRY(stored_logs_refuse(r->logs, &r->c->topology, UINT64_MAX));
        return outcome_error(OUTCOME_DATA, "rehome raft restore FILE",
                             "no node of '%s' has a log that can be read", r->c->name);
    }
    *ret_complete = members_majority(r->logs->newest.members, r->logs->read);
    r->content = r->newest;
    return OUTCOME_DONE;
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

static int backup(struct rescue *r)
{
    const char *path = r->o->args[1];
    bool complete = false;
    if (workdir_lacks_room(r->c->folder, COPY_MIB) && can_copy_beside(path)) {
        state_copy_beside(path);
    }

    TRY(take(r, &complete));
    TRY(stored_backup_save(&r->content, path));
    if (!complete) {
        outcome_progress(
            "the logs of a majority cannot be read, so the last changes may be missing");
    }

    if (r->o->json) {
        json_t *root = content_json(r, r->content.reached);
        json_object_set_new(root, "file", json_text_of(path));
        json_object_set_new(root, "complete", json_boolean(complete));
        table_json(root);
    } else if (!r->o->quiet) {
        char text[COUNTS_LEN];
        outcome_done(NULL, "%s holds the registry at entry %" PRIu64 ": %s.", path,
                     r->content.reached.index, counts(&r->content, text));
    }
    return OUTCOME_DONE;
}

int raft_rescue_backup(const struct options *o, const struct view *s)
{
    return run(o, s, memory_new(1, sizeof(struct rescue)), backup);
}

/* -- restore. -- */

static int load(const char *path, struct backup *ret)
{
    struct stat st;
    if (stat(path, &st) == 0 && (!S_ISREG(st.st_mode) || st.st_size > BACKUP_BYTES_MAX)) {
        return outcome_error(OUTCOME_DATA, NULL, "%s is not a backup of rehome: it is %s", path,
                             S_ISREG(st.st_mode) ? "too large" : "not a plain file");
    }

    char *text = NULL;
    size_t length = 0;
    if (whole_file_read(path, &text, &length) != ERR_OK) {
        return outcome_error(OUTCOME_IO, NULL, "cannot read %s: %s", path, strerror(errno));
    }

    char why[BACKUP_WHY_LEN];
    const bool good = backup_parse(text, length, why, ret);
    free(text);
    if (!good) {
        return outcome_error(OUTCOME_DATA, "restore another backup", "%s %s. Nothing was changed",
                             path, why);
    }
    return OUTCOME_DONE;
}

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
        json_t *root = content_json(r, r->rebuild.era);
        json_object_set_new(root, "taken", json_string(r->content.taken));
        json_object_set_new(root, "left_out", json_integer(dropped));
        json_object_set_new(root, "before", json_text_of(r->before[0] != '\0' ? r->before : NULL));
        table_json(root);
    } else if (!r->o->quiet) {
        char text[COUNTS_LEN];
        char undo[ADVICE_MAX];
        outcome_done(undo_of(r, undo),
                     "The registry is that of %s: %s. Every device must register again.",
                     r->content.taken, counts(&r->content, text));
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

    if (!stored_logs_complete(r->logs, &r->c->topology)) {
        outcome_progress(
            "the logs of a majority cannot be read, so the undo may lack the last changes");
    }
    TRY(stored_backup_save_before(r->c, &r->newest, r->before));
    return retry_note_write(r->c, RETRY_NOTE_RESTORE, key, r->before);
}

static int restore(struct rescue *r)
{
    const char *path = r->o->args[1];
    TRY(load(path, &r->content));
    if (strcmp(r->content.cluster, r->c->name) != 0) {
        return outcome_error(
            OUTCOME_DATA, "restore a backup of this cluster, or choose the other with --cluster",
            "%s is a backup of another cluster, '%s', and this is '%s'. Nothing was changed", path,
            r->content.cluster, r->c->name);
    }

    TRY(disk_plan_check_now(r->c, design_nodes(&r->c->topology)));

    const uint64_t answered = r->rebuild.answering;
    TRY(rebuild_stop(&r->rebuild));
    TRY(read_logs(r));

    const uint32_t dropped = rebuild_fit(r->c, &r->content);
    TRY(refuse_unsaved(r));
    TRY(save_before(r));

    const struct members members = members_to_keep(r);
    TRY(rebuild_write(&r->rebuild, r->logs, members, &r->content));
    TRY(rebuild_start(&r->rebuild, members, answered | members.voters | members.standbys,
                      !r->o->no_wait));

    tell_restored(r, dropped);
    fflush(stdout);
    retry_note_remove(r->c, RETRY_NOTE_RESTORE);
    return OUTCOME_DONE;
}

int raft_rescue_restore(const struct options *o, const struct view *s)
{
    return run(o, s, memory_new(1, sizeof(struct rescue)), restore);
}

/* -- recover. -- */

static int refuse_majority(const struct rescue *r)
{
    const struct members members = r->rebuild.status.members;
    char names[MEMBERS_NAMES_LEN];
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
    TRY(read_logs(r));
    TRY(stored_logs_read_some(r->c, proc_set_of(r->survivor), accepted_logs(r), &own));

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
    char text[COUNTS_LEN];
    outcome_progress("%s has the registry up to entry %" PRIu64 " of term %" PRIu64 ": %s.", name,
                     r->content.reached.index, r->content.reached.term, counts(&r->content, text));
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

static const char *take_answer(void *context, const char *answer)
{
    struct rescue *r = context;
    r->agreed = strcasecmp(answer, "yes") == 0 || strcasecmp(answer, "y") == 0;
    if (r->agreed || answer[0] == '\0' || strcasecmp(answer, "no") == 0 ||
        strcasecmp(answer, "n") == 0) {
        return NULL;
    }
    return "answer yes or no";
}

static int ask(struct rescue *r)
{
    const bool asks = !r->agreed && question_possible();
    if (asks || !r->o->quiet) {
        tell_loss(r);
    }
    if (!asks) {
        return OUTCOME_DONE;
    }

    TRY(question_ask(&(struct question){.text = "This cannot be undone. Recover? (yes or no)",
                                        .usual = "no",
                                        .take = take_answer,
                                        .context = r}));
    if (!r->agreed) {
        return outcome_error(OUTCOME_NO, NULL, "nothing was changed");
    }
    return OUTCOME_DONE;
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

    json_t *root = content_json(r, r->rebuild.era);
    json_object_set_new(root, "node", json_string(name_of(r, r->survivor)));
    json_object_set_new(root, "kept_to_index", json_integer((json_int_t)r->content.reached.index));
    json_object_set_new(root, "standbys", standbys);
    if (r->o->json) {
        table_json(root);
        return;
    }

    json_decref(root);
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
    TRY(ask(r));

    /* The question may have waited for long. */
    rebuild_survey(&r->rebuild);
    TRY(refuse_majority(r));
    const uint64_t answered = r->rebuild.answering;
    TRY(rebuild_stop(&r->rebuild));
    TRY(read_survivor(r));

    const struct members members = members_recovered(r->logs->newest.members, r->survivor);
    TRY(rebuild_write(&r->rebuild, r->logs, members, &r->content));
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
