#include "cluster/lab/host/disk/disk_plan.h"

#include "cluster/lab/host/backend/script.h"
#include "cluster/lab/host/machine/machines.h"
#include "node/base/design.h"
#include "node/base/members.h"
#include "node/base/memory.h"
#include "node/base/proc_set.h"
#include "node/runtime/os/state.h"

#include <dirent.h>
#include <limits.h>
#include <unistd.h>

#define TEXT_LEN (2 * WORKDIR_PATH_MAX)

/* -- Going back to a copy. -- */

/* The processes that have their own folders of the cluster with this id. */
static uint64_t stamped(const struct topology *t, const struct disk_look at[], uint64_t cluster_id)
{
    uint64_t procs = 0;
    PROC_SET_EACH (id, proc_set_all(t)) {
        const struct identity own = identity_of(cluster_id, topology_name(t, id));
        if (at[id.v].stamp.cluster != 0 && !identity_is_foreign(&at[id.v].stamp, &own)) {
            procs |= proc_set_of(id);
        }
    }
    return procs;
}

/* The id that most of these folders carry; 0 if none has a stamp. */
static uint64_t commonest_id(const struct topology *t, const struct disk_look at[], uint64_t procs)
{
    uint64_t best = 0;
    uint32_t most = 0;
    PROC_SET_EACH (id, procs) {
        const uint64_t its = at[id.v].stamp.cluster;
        const uint32_t n = its != 0 ? members_count(stamped(t, at, its) & procs) : 0;
        if (n > most) {
            most = n;
            best = its;
        }
    }
    return best;
}

/* Whether the folder is a whole copy of the process's folder in the cluster with this id. */
static bool is_whole_copy(const struct disk_look *look, uint64_t cluster_id)
{
    const enum disk_case which = disk_case_of(&look->facts);
    const struct identity own = identity_of(cluster_id, look->own.name);
    return (which == DISK_CASE_OLD || which == DISK_CASE_STRAY || which == DISK_CASE_FOREIGN) &&
           !identity_is_foreign(&look->stamp, &own) && !look->only_log_foreign &&
           !look->marks_differ;
}

/* The folders of a copy of the whole cluster, or none if they are not one. Every node must have
 * its folder from the same moment: one from a later moment has entries of terms that the others
 * would use again. And no side may have the folder that it last left, for then the user has not
 * gone back, and only the nodes have the wrong disks. */
static uint64_t find_copy(const struct topology *t, const struct disk_look at[],
                          uint64_t cluster_id)
{
    const char *mark = NULL;
    PROC_SET_EACH (id, design_nodes(t)) {
        if (is_whole_copy(&at[id.v], cluster_id)) {
            mark = at[id.v].mark;
        }
    }

    uint64_t copy = 0;
    PROC_SET_EACH (id, script_disks(t)) {
        const struct disk_look *look = &at[id.v];
        const bool node = topology_proc_of(t, id)->kind == PROC_NODE;
        const bool unused = look->facts.introduced && !look->facts.has_run;
        const bool left =
            disk_look_loss(look) == NULL || disk_case_of(&look->facts) == DISK_CASE_ABSTAINS;

        if (mark != NULL && is_whole_copy(look, cluster_id) && strcmp(look->mark, mark) == 0) {
            copy |= proc_set_of(id);
        } else if (!unused && (node || left)) {
            return 0;
        }
    }
    return copy;
}

/* A cluster that has lost its id takes that of its folders. */
static void look_for_id(const struct cluster *c, struct disk_plan *plan)
{
    const struct topology *t = &c->topology;
    const uint64_t of_disks = commonest_id(t, plan->at, script_disks(t));
    plan->cluster_id = of_disks != 0 ? of_disks : commonest_id(t, plan->at, proc_set_all(t));
    if (plan->cluster_id != 0) {
        disk_look_at(c, plan->cluster_id, proc_set_all(t), plan->at);
    }
}

/* So does one whose folders were put back from another, such as itself before `down --destroy`. */
static void look_for_copy(const struct cluster *c, struct disk_plan *plan)
{
    const struct topology *t = &c->topology;
    const uint64_t of_nodes = commonest_id(t, plan->at, design_nodes(t));
    const uint64_t of_copy = of_nodes != 0 ? of_nodes : plan->cluster_id;
    plan->restored = find_copy(t, plan->at, of_copy);
    if (plan->restored == 0) {
        return;
    }

    /* A fleet or a recorder holds nothing that the copy could contradict. */
    PROC_SET_EACH (id, proc_set_all(t) & ~script_disks(t)) {
        const struct disk_look *look = &plan->at[id.v];
        const bool ours = look->facts.stamped && !look->facts.foreign;
        if (is_whole_copy(look, of_copy) || (ours && of_copy != plan->cluster_id)) {
            plan->restored |= proc_set_of(id);
        }
    }

    plan->adopts = of_copy != plan->cluster_id;
    if (plan->adopts) {
        plan->cluster_id = of_copy;
        disk_look_at(c, of_copy, proc_set_all(t), plan->at);
    }
    PROC_SET_EACH (id, plan->restored) {
        plan->at[id.v].facts.restored_with_all = true;
    }
}

struct disk_plan *disk_plan_new(const struct cluster *c, bool stopped)
{
    struct disk_plan *plan = memory_new(1, sizeof *plan);
    plan->cluster_id = disk_look_cluster_id(c);
    disk_look_at(c, plan->cluster_id, proc_set_all(&c->topology), plan->at);
    if (plan->cluster_id == 0) {
        look_for_id(c, plan);
    }
    if (stopped) {
        look_for_copy(c, plan);
    }

    PROC_SET_EACH (id, proc_set_all(&c->topology)) {
        plan->lost |= disk_look_loss(&plan->at[id.v]) != NULL ? proc_set_of(id) : 0;
    }
    return plan;
}

/* -- Folders that must not be set aside. -- */

/* The process of this cluster whose folder or log lies at `id`, if it is not known to have one in
 * its own place as well. */
static struct proc_id owner_without(const struct topology *t, const struct disk_plan *plan,
                                    struct proc_id id)
{
    const struct disk_look *look = &plan->at[id.v];
    const bool ours = plan->cluster_id == 0 || look->stamp.cluster == plan->cluster_id;
    const struct proc_id owner = topology_proc_named(t, look->stamp.name);
    if (disk_case_of(&look->facts) != DISK_CASE_FOREIGN || !ours ||
        !proc_set_has(script_disks(t), owner)) {
        return (struct proc_id){0};
    }

    const struct disk_look *there = &plan->at[owner.v];
    if (there->answered && !proc_set_has(plan->lost, owner) && !there->log_gone) {
        return (struct proc_id){0};
    }
    return owner;
}

static const char *folder_of(const struct cluster *c, struct proc_id id, const char *part,
                             char ret[TEXT_LEN])
{
    const char *name = topology_name(&c->topology, id);
    struct machines_layout l;
    if (backend_of(c)->away && machines_layout(c, &l)) {
        snprintf(ret, TEXT_LEN, "%s:%s/%s%s", name, l.state, name, part);
    } else {
        workdir_path(c, ret, TEXT_LEN, "proc/%s%s", name, part);
    }
    return ret;
}

static void tell_place(const struct cluster *c, const struct disk_plan *plan, struct proc_id id,
                       struct proc_id owner)
{
    char from[TEXT_LEN], to[TEXT_LEN];
    const bool log = plan->at[id.v].only_log_foreign;
    const char *part = log ? "/" DISK_LOOK_LOG : "";
    outcome_progress("  the %s of %s is that of %s: %s belongs at %s", log ? "log" : "folder",
                     topology_name(&c->topology, id), topology_name(&c->topology, owner),
                     folder_of(c, id, part, from), folder_of(c, owner, part, to));
}

static int check_misplaced(const struct cluster *c, const struct disk_plan *plan, uint64_t procs)
{
    const struct topology *t = &c->topology;
    uint64_t misplaced = 0, owners = 0;
    PROC_SET_EACH (id, proc_set_all(t)) {
        const struct proc_id owner = owner_without(t, plan, id);
        misplaced |= proc_id_some(owner) ? proc_set_of(id) : 0;
        owners |= proc_set_of(owner);
    }
    if ((procs & (misplaced | owners)) == 0) {
        return OUTCOME_DONE;
    }

    const int code = outcome_error(OUTCOME_DATA, NULL,
                                   "a folder in the wrong place may hold the only copy of some "
                                   "writes or records. No folder was changed");
    PROC_SET_EACH (id, misplaced) {
        tell_place(c, plan, id, owner_without(t, plan, id));
    }
    outcome_advice("  next: ",
                   "put each where it belongs (a swap needs a third name), and repeat the command");
    return code;
}

/* `down` and `check` make a missing folder anew for its events. `mv away/pga proc/pga` then puts
 * the folder inside that one. */
static int check_nested(const struct cluster *c, const struct disk_plan *plan, struct proc_id id)
{
    char folder[TEXT_LEN];
    const bool empty = disk_case_of(&plan->at[id.v].facts) == DISK_CASE_EMPTY;
    DIR *dir = empty && !backend_of(c)->away ? opendir(folder_of(c, id, "", folder)) : NULL;
    if (dir == NULL) {
        return OUTCOME_DONE;
    }

    int code = OUTCOME_DONE;
    for (const struct dirent *e = NULL; code == OUTCOME_DONE && (e = readdir(dir)) != NULL;) {
        char count[NAME_MAX + sizeof "/" STATE_COUNT_FILE];
        snprintf(count, sizeof count, "%s/" STATE_COUNT_FILE, e->d_name);
        if (e->d_name[0] != '.' && faccessat(dirfd(dir), count, F_OK, 0) == 0) {
            code = outcome_error(
                OUTCOME_DATA, "put the inner folder in place of the outer, and repeat the command",
                "the folder of %s is empty, but a process's folder lies inside it, "
                "at %s/%s. No folder was changed",
                topology_name(&c->topology, id), folder, e->d_name);
        }
    }
    closedir(dir);
    return code;
}

/* The records in such a folder may be the only ones, but their keys may also have been given to
 * other calls since. Only the user can know. */
static int check_stray_sides(const struct cluster *c, const struct disk_plan *plan, uint64_t procs)
{
    const struct topology *t = &c->topology;
    PROC_SET_EACH (id, procs & script_disks(t) & ~design_nodes(t)) {
        char folder[TEXT_LEN];
        if (disk_case_of(&plan->at[id.v].facts) == DISK_CASE_STRAY) {
            return outcome_error(
                OUTCOME_DATA,
                "put its own folder back, or move this one away to start it with an empty one",
                "the folder of %s (%s) is of another cluster, or from a time that this one has "
                "abandoned by going back to a copy. Its call records may clash with the cluster's. "
                "No folder was changed",
                topology_name(t, id), folder_of(c, id, "", folder));
        }
    }
    return OUTCOME_DONE;
}

int disk_plan_check(const struct cluster *c, const struct disk_plan *plan, uint64_t procs)
{
    json_t *marks = NULL;
    TRY(start_mark_load(c, &marks));
    json_decref(marks);

    TRY(check_misplaced(c, plan, procs));
    PROC_SET_EACH (id, procs) {
        TRY(check_nested(c, plan, id));
    }
    return check_stray_sides(c, plan, procs);
}

int disk_plan_check_now(const struct cluster *c, uint64_t procs)
{
    struct disk_plan *plan = disk_plan_new(c, !workdir_running(&c->workdir, c->name));
    const int code = disk_plan_check(c, plan, procs);
    free(plan);
    return code;
}
