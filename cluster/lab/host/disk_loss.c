#include "cluster/lab/host/disk_loss.h"

#include "cluster/lab/host/fetch.h"
#include "cluster/lab/host/machines.h"
#include "cluster/lab/host/owner.h"
#include "cluster/lab/host/script.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/plural.h"
#include "node/base/proc_set.h"
#include "node/base/wiped.h"
#include "node/runtime/call_log.h"
#include "node/runtime/os/state.h"
#include "node/runtime/spine.h"
#include "node/runtime/store/logger.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define RELEASED         "released" /* beside the links: disk_loss_release has freed the node */
#define UNFETCHED_STARTS 16 /* a process may have started this often in events that are lost */

/* NO_LOG: somebody has removed a node's damaged log, and the marker that would stop its start; or
 * the database of a controller side. */
enum folder { FOLDER_WHOLE, FOLDER_EMPTY, FOLDER_ABSTAINS, FOLDER_NO_LOG };

static bool is_node(const struct cluster *c, const char *name)
{
    return proc_set_has(design_kind(&c->topology, PROC_NODE),
                        topology_proc_named(&c->topology, name));
}

static bool is_controller(const struct cluster *c, const char *name)
{
    return proc_set_has(design_kind(&c->topology, PROC_ICM),
                        topology_proc_named(&c->topology, name));
}

/* Whether the process has made promises that it must not break after the loss of its disk. */
static bool must_abstain(const struct topology_proc *p)
{
    return p->kind == PROC_NODE || p->kind == PROC_ICM;
}

/* -- What outlives a folder. -- */

static const char *spare_path(const struct cluster *c, const char *name, const char *file,
                              char ret[WORKDIR_PATH_MAX])
{
    workdir_path(c, ret, WORKDIR_PATH_MAX, "%s.%s", file, name);
    return ret;
}

/* Link a file anew, because it may have been replaced. A link across a mounted disk fails, and the
 * one from before the mount then stays. */
static void link_spare(const struct cluster *c, const char *name, const char *file)
{
    char path[WORKDIR_PATH_MAX], spare[WORKDIR_PATH_MAX], fresh[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, file, path, sizeof path);
    const int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644);
    if (fd >= 0) {
        close(fd);
        owner_give(c->folder); /* it skips a file that has two links */
    }

    if (link(path, spare_path(c, name, "link", fresh)) == 0) {
        (void)rename(fresh, spare_path(c, name, file, spare));
    }
    (void)unlink(fresh);
}

static void restore_spare(const struct cluster *c, const char *name, const char *file)
{
    char folder[WORKDIR_PATH_MAX], path[WORKDIR_PATH_MAX], spare[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, "", folder, sizeof folder);
    workdir_proc_path(c, name, file, path, sizeof path);

    if (access(spare_path(c, name, file, spare), F_OK) == 0 &&
        workdir_make_folder(folder) == OUTCOME_DONE) {
        err_ignore(link(spare, path) == 0 ? ERR_OK : ERR_IO, "it may be there already");
    }
}

void disk_loss_forget(const struct cluster *c, const char *name)
{
    char path[WORKDIR_PATH_MAX];
    (void)unlink(spare_path(c, name, SPINE_FILE, path));
    (void)unlink(spare_path(c, name, CALL_LOG_FILE, path));
    (void)unlink(spare_path(c, name, RELEASED, path));
}

int disk_loss_introduce(const struct cluster *c, const char *name)
{
    char path[WORKDIR_PATH_MAX];
    if (workdir_write(spare_path(c, name, SPINE_FILE, path), "", 0) != ERR_OK) {
        return outcome_errno(OUTCOME_IO, errno, "cannot write %s", path);
    }
    return OUTCOME_DONE;
}

static bool has_spare(const struct cluster *c, const char *name)
{
    char path[WORKDIR_PATH_MAX];
    return access(spare_path(c, name, SPINE_FILE, path), F_OK) == 0;
}

/* The incarnation in the last events of a file; 0: it has none. */
static uint64_t incarnation_in(const char *path)
{
    static const char key[] = "\"incarnation\":";
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return 0;
    }

    char text[4 * SPINE_LINE_MAX + 1] = "";
    const off_t most = (off_t)sizeof text - 1;
    const off_t size = lseek(fd, 0, SEEK_END);
    const ssize_t n = pread(fd, text, (size_t)most, max(size - most, 0));
    close(fd);

    /* A trim leaves zeros in place of lines, so the text is no string. */
    uint64_t last = 0;
    for (ssize_t i = 0; i < n; i++) {
        if (strncmp(text + i, key, strlen(key)) == 0) {
            const uint64_t one = strtoull(text + i + strlen(key), NULL, 10);
            last = max(last, one);
        }
    }
    return last;
}

static uint64_t incarnation_in_folder(const struct cluster *c, const char *name)
{
    char path[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, SPINE_FILE, path, sizeof path);
    return incarnation_in(path);
}

/* Releases before 1.2 made no links. If one of them has started some process, it has started all,
 * and the others tell roughly how often. */
static uint64_t guess_incarnation(const struct cluster *c)
{
    uint64_t most = 0;
    for (uint32_t i = 0; i < c->topology.procs_n; i++) {
        const char *name = c->topology.procs[i].name;
        if (!has_spare(c, name)) {
            const uint64_t starts = incarnation_in_folder(c, name);
            most = max(most, starts);
        }
    }
    return most != 0 ? most + UNFETCHED_STARTS : 0;
}

/* The highest incarnation that a process is known to have had; 0: it has never run. */
static uint64_t last_incarnation(const struct cluster *c, const char *name)
{
    char path[WORKDIR_PATH_MAX];
    if (backend_of(c)->away) {
        /* Releases before 1.2 fetched no events at `up`. */
        const uint64_t fetched = incarnation_in_folder(c, name);
        return fetched == 0 && c->up && !has_spare(c, name) ? 1 : fetched;
    }

    if (has_spare(c, name)) {
        return incarnation_in(spare_path(c, name, SPINE_FILE, path));
    }
    return guess_incarnation(c);
}

/* -- Folders on this machine. -- */

static bool lacks(const struct cluster *c, const char *name, const char *file)
{
    char path[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, file, path, sizeof path);
    return access(path, F_OK) != 0 && errno == ENOENT;
}

static enum folder look_here(const struct cluster *c, const char *name)
{
    if (lacks(c, name, STATE_COUNT_FILE) && lacks(c, name, "log")) {
        return FOLDER_EMPTY;
    }

    char folder[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, "", folder, sizeof folder);
    if (state_marker_exists(folder, WIPED_ABSTAINS_FILE)) {
        return FOLDER_ABSTAINS;
    }

    if (is_controller(c, name) && lacks(c, name, LOGGER_FILE)) {
        return FOLDER_NO_LOG;
    }

    const bool no_log = is_node(c, name) && lacks(c, name, "raft") && lacks(c, name, "joined");
    return no_log ? FOLDER_NO_LOG : FOLDER_WHOLE;
}

void disk_loss_restore_events(const struct cluster *c)
{
    for (uint32_t i = 0; i < c->topology.procs_n && !backend_of(c)->away; i++) {
        const char *name = c->topology.procs[i].name;
        if (look_here(c, name) == FOLDER_EMPTY) {
            restore_spare(c, name, SPINE_FILE);
            restore_spare(c, name, CALL_LOG_FILE);
        }
    }
}

/* The count comes last: until then the folder is empty, and the next command repeats this. */
static int mark_here(const struct cluster *c, struct proc_id id, uint64_t starts)
{
    const struct topology_proc *p = topology_proc_of(&c->topology, id);
    char folder[WORKDIR_PATH_MAX];
    workdir_proc_path(c, p->name, "", folder, sizeof folder);

    TRY(script_disk(c, proc_set_of(id), "unmount"));
    disk_loss_restore_events(c);

    if ((must_abstain(p) && state_marker_set(folder, WIPED_ABSTAINS_FILE) != ERR_OK) ||
        state_marker_set(folder, WIPED_FILE) != ERR_OK ||
        state_count_set(folder, (struct incarnation){starts}) != ERR_OK) {
        return outcome_errno(OUTCOME_IO, errno, "cannot write in %s", folder);
    }
    return OUTCOME_DONE;
}

/* -- Folders on other machines. -- */

/* The script prints an `enum folder`. */
static struct machines_job look_job(const struct cluster *c, struct proc_id id)
{
    struct machines_layout l;
    const char *name = topology_name(&c->topology, id);
    (void)machines_layout(c, &l);
    return machines_job(id,
                        "d='%s/%s'\n"
                        "if [ -e \"$d/" STATE_COUNT_FILE "\" ] || [ -e \"$d/" SPINE_FILE "\" ]\n"
                        "then if [ -e \"$d/" WIPED_ABSTAINS_FILE "\" ]; then echo %d\n"
                        "  elif %s && [ ! -e \"$d/raft\" ] && [ ! -e \"$d/joined\" ] ||\n"
                        "    { %s && [ ! -e \"$d/" LOGGER_FILE "\" ]; }\n"
                        "  then echo %d; fi\n"
                        /* A disk whose server has died hides its files, and cannot be listed. */
                        "elif ls \"$d\" >/dev/null 2>&1 || ! grep -qF \" $d \" /proc/mounts\n"
                        "then echo %d; fi",
                        l.state, name, FOLDER_ABSTAINS, is_node(c, name) ? "true" : "false",
                        is_controller(c, name) ? "true" : "false", FOLDER_NO_LOG, FOLDER_EMPTY);
}

/* Frees the output. */
static enum folder take_answer(struct shell_output *output)
{
    const long answer = output->code == 0 && output->n > 0 ? strtol(output->text, NULL, 10) : 0;
    shell_output_free(output);
    return (enum folder)answer;
}

static int mark_there(const struct cluster *c, struct proc_id id, uint64_t starts)
{
    const struct topology_proc *p = topology_proc_of(&c->topology, id);
    struct machines_layout l;
    (void)machines_layout(c, &l);
    TRY(fetch_rewind(c, id));

    const struct machines_job job = machines_job(
        id,
        "(d='%s/%s'; mkdir -p \"$d\" && cd \"$d\" && touch " WIPED_FILE " %s &&\n"
        "echo %" PRIu64 " >count && %s && sync count . && mv count " STATE_COUNT_FILE " &&\n"
        "sync . ..)",
        l.state, p->name, must_abstain(p) ? WIPED_ABSTAINS_FILE : "", starts + UNFETCHED_STARTS,
        l.units ? "chown -R rehome:rehome ." : "true");
    return machines_do(c, job, MACHINES_START_MS, "prepare the empty folder", NULL);
}

/* -- Starting. -- */

static int make_abstain(const struct cluster *c, struct proc_id id)
{
    const char *name = topology_name(&c->topology, id);
    struct machines_layout l;
    if (backend_of(c)->away && machines_layout(c, &l)) {
        const struct machines_job job =
            machines_job(id,
                         "(d='%s/%s'; mkdir -p \"$d\" && cd \"$d\" && touch " WIPED_ABSTAINS_FILE
                         " &&\n%s && sync .)",
                         l.state, name, l.units ? "chown rehome:rehome ." : "true");
        return machines_do(c, job, MACHINES_ASK_MS, "mark the empty log", NULL);
    }

    char folder[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, "", folder, sizeof folder);
    if (state_marker_set(folder, WIPED_ABSTAINS_FILE) != ERR_OK) {
        return outcome_errno(OUTCOME_IO, errno, "cannot write in %s", folder);
    }
    return OUTCOME_DONE;
}

static int mark_if_lost(const struct cluster *c, struct proc_id id)
{
    const char *name = topology_name(&c->topology, id);
    const bool away = backend_of(c)->away;
    const uint64_t starts = last_incarnation(c, name);
    if (starts == 0) {
        /* A controller side that an edit has added knows as little as one that lost its disk. */
        return is_controller(c, name) && has_spare(c, name) ? make_abstain(c, id) : OUTCOME_DONE;
    }

    struct shell_output output = {.code = -1};
    if (away) {
        TRY(machines_do(c, look_job(c, id), MACHINES_ASK_MS, "look at the folder", &output));
    }

    const enum folder folder = away ? take_answer(&output) : look_here(c, name);
    if (folder == FOLDER_NO_LOG) {
        return make_abstain(c, id);
    }
    if (folder != FOLDER_EMPTY) {
        return OUTCOME_DONE;
    }

    outcome_progress("%s has lost its disk, and starts with an empty one", name);
    return away ? mark_there(c, id, starts) : mark_here(c, id, starts);
}

static int let_vote(const struct cluster *c, struct proc_id id)
{
    const char *name = topology_name(&c->topology, id);
    struct machines_layout l;
    if (backend_of(c)->away && machines_layout(c, &l)) {
        return machines_do(c,
                           machines_job(id, "rm -f '%s/%s/" WIPED_ABSTAINS_FILE "'", l.state, name),
                           MACHINES_ASK_MS, "let the node vote", NULL);
    }

    char path[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, WIPED_ABSTAINS_FILE, path, sizeof path);
    if (access(path, F_OK) == 0 && unlink(path) != 0) {
        return outcome_errno(OUTCOME_IO, errno, "cannot remove %s", path);
    }
    return OUTCOME_DONE;
}

int disk_loss_prepare(const struct cluster *c, struct proc_id id)
{
    const struct topology_proc *p = topology_proc_of(&c->topology, id);
    TRY(mark_if_lost(c, id));

    char released[WORKDIR_PATH_MAX];
    if (access(spare_path(c, p->name, RELEASED, released), F_OK) == 0) {
        TRY(let_vote(c, id));
        (void)unlink(released);
    }

    if (backend_of(c)->away) {
        return OUTCOME_DONE;
    }
    link_spare(c, p->name, SPINE_FILE);
    if (p->kind == PROC_FLEET) {
        link_spare(c, p->name, CALL_LOG_FILE);
    }
    return OUTCOME_DONE;
}

/* -- What is lost. -- */

uint64_t disk_loss_find(const struct cluster *c, uint64_t procs)
{
    struct machines_job jobs[PROCS_MAX];
    uint32_t n = 0;
    uint64_t lost = 0;
    PROC_SET_EACH (id, procs) {
        const char *name = topology_name(&c->topology, id);
        if (last_incarnation(c, name) == 0) {
            continue;
        }

        if (!backend_of(c)->away) {
            lost |= look_here(c, name) != FOLDER_WHOLE ? proc_set_of(id) : 0;
        } else if (!machines_is_silent(c, id)) {
            jobs[n++] = look_job(c, id);
        }
    }

    machines_run(c, jobs, n, MACHINES_ASK_MS);
    for (uint32_t i = 0; i < n; i++) {
        lost |= take_answer(&jobs[i].output) != FOLDER_WHOLE ? proc_set_of(jobs[i].to) : 0;
    }
    return lost;
}

uint64_t disk_loss_nodes(const struct cluster *c)
{
    return disk_loss_find(c, design_kind(&c->topology, PROC_NODE));
}

int disk_loss_release(const struct cluster *c)
{
    const uint64_t lost = disk_loss_nodes(c);
    PROC_SET_EACH (id, lost) {
        char path[WORKDIR_PATH_MAX];
        spare_path(c, topology_name(&c->topology, id), RELEASED, path);
        if (workdir_write(path, "", 0) != ERR_OK) {
            return outcome_errno(OUTCOME_IO, errno, "cannot write %s", path);
        }
    }
    return OUTCOME_DONE;
}

/* Of these nodes, the one with the longest log; none if the set is empty. */
static struct proc_id longest_log(const struct cluster_status *s, uint64_t nodes)
{
    struct proc_id best = {0};
    PROC_SET_EACH (id, nodes) {
        if (!proc_id_some(best) || s->procs[id.v - 1].node.last > s->procs[best.v - 1].node.last) {
            best = id;
        }
    }
    return best;
}

/* The standby to recover from, if no voter has kept its disk. Empty voters would ignore its log. */
static struct proc_id last_copy(const struct cluster_status *s, uint64_t lost)
{
    if ((s->members.voters & ~lost) != 0) {
        return (struct proc_id){0};
    }
    return longest_log(s, s->members.standbys & ~lost);
}

static void tell_cost(const struct topology *t, uint64_t voters, uint64_t lost)
{
    char names[MEMBERS_NAMES_LEN], others[MEMBERS_NAMES_LEN];
    if ((voters & ~lost) == 0) {
        outcome_progress("every voter lost its disk, so the log is gone; a backup brings the "
                         "forwards and settings back");
        outcome_advice("next:", "rehome raft restore FILE");
        return;
    }

    outcome_progress("%s lost %s, so writes that had not reached %s are gone",
                     members_names(t, lost, names),
                     plural_of(members_count(lost), "its disk", "their disks"),
                     members_names(t, voters & ~lost, others));
}

int disk_loss_regain_quorum(const struct cluster *c, const struct cluster_status *s)
{
    const uint64_t lost = disk_loss_nodes(c);
    uint64_t voting = s->members.voters & ~lost;
    if (members_majority(s->members, voting) || proc_id_some(last_copy(s, lost))) {
        return OUTCOME_DONE;
    }

    tell_cost(&c->topology, s->members.voters, lost);
    PROC_SET_EACH (id, s->members.voters & lost) {
        const bool up = s->procs[id.v - 1].state == CLUSTER_STATUS_UP;
        if (up && !members_majority(s->members, voting)) {
            TRY(let_vote(c, id));
            voting |= proc_set_of(id);
        }
    }
    return OUTCOME_DONE;
}

void disk_loss_explain_wait(const struct cluster *c, const struct cluster_status *s)
{
    uint64_t up = 0;
    PROC_SET_EACH (id, s->members.voters) {
        up |= s->procs[id.v - 1].state == CLUSTER_STATUS_UP ? proc_set_of(id) : 0;
    }
    if (proc_id_some(s->leader) || up == s->members.voters || !members_majority(s->members, up)) {
        return;
    }

    const uint64_t lost = disk_loss_nodes(c);
    const uint64_t awaited = s->members.voters & ~up & ~lost;
    if (awaited == 0 || members_majority(s->members, up & ~lost)) {
        return;
    }

    const struct topology *t = &c->topology;
    char empty[MEMBERS_NAMES_LEN], absent[MEMBERS_NAMES_LEN], next[ADVICE_MAX];
    outcome_progress("the cluster waits for %s, which may have the only copy of some writes; %s "
                     "lost %s, and will not vote before that",
                     members_names(t, awaited, absent), members_names(t, up & lost, empty),
                     plural_of(members_count(up & lost), "its disk", "their disks"));

    snprintf(next, sizeof next, "rehome start %s", topology_name(t, proc_set_first(awaited)));
    outcome_advice("next:", next);
    snprintf(next, sizeof next, "rehome raft recover %s", topology_name(t, longest_log(s, up)));
    outcome_advice("or, to give those writes up:", next);
}

int disk_loss_check_quorum(const struct cluster *c, const struct cluster_status *s)
{
    const bool led = proc_id_some(s->leader) && s->nodes_up * 2 > s->nodes;
    if (led || s->members.standbys == 0) {
        return OUTCOME_DONE;
    }

    const struct proc_id standby = last_copy(s, disk_loss_nodes(c));
    if (!proc_id_some(standby)) {
        return OUTCOME_DONE;
    }

    const char *name = topology_name(&c->topology, standby);
    char next[ADVICE_MAX];
    snprintf(next, sizeof next, "rehome raft recover %s", name);
    return outcome_error(OUTCOME_UNREACHABLE, next,
                         "every voter lost its disk, so none can lead. The standby %s still has "
                         "the log",
                         name);
}
