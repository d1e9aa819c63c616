#include "cluster/lab/state/stored_raft.h"

#include "cluster/lab/host/machine/machines.h"
#include "cluster/lab/state/stored_backup.h"
#include "cluster/lab/state/stored_changes.h"
#include "cluster/lab/state/stored_logs.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/proc_set.h"
#include "node/base/raft_only.h"
#include "node/base/roster.h"
#include "node/base/workload_key.h"
#include "node/registry/registry_carry.h"

/* -- Whether the logs must be read. -- */

static bool same_groups(const struct topology *a, const struct topology *b)
{
    if (a->groups_n != b->groups_n) {
        return false;
    }

    for (uint32_t i = 0; i < a->groups_n; i++) {
        const struct topology_group *x = &a->groups[i];
        const struct topology_group *y = &b->groups[i];
        if (x->members_n != y->members_n ||
            memcmp(x->members, y->members, x->members_n * sizeof x->members[0]) != 0) {
            return false;
        }
    }
    return true;
}

/* Whether two topologies of one roster ask for the same members, and need the same ones. */
static bool same_demands(const struct topology *a, const struct topology *b)
{
    if (a->procs_n != b->procs_n) {
        return false;
    }

    for (uint32_t i = 0; i < a->procs_n; i++) {
        const struct topology_proc *x = &a->procs[i];
        const struct topology_proc *y = &b->procs[i];
        if (x->spare != y->spare || x->pair != y->pair ||
            !proc_id_eq(x->ctimanager_node, y->ctimanager_node)) {
            return false;
        }
    }
    return same_groups(a, b);
}

static int refuse_unread(const struct stored_edit *edit, const struct stored_logs *logs)
{
    const struct topology *kept = &edit->last->topology;
    TRY(stored_logs_refuse(logs, kept, logs->unreadable));

    char reasons[STORED_LOGS_REASONS_LEN];
    return stored_edit_refuse(edit, NULL,
                              "the Raft logs of a majority of its voters are needed, and too few "
                              "can be read (%s)",
                              stored_logs_reasons(logs, kept, proc_set_all(kept), reasons));
}

/* -- The members. -- */

static int refuse_voter(const struct stored_edit *edit, const char *name, const char *fate)
{
    char remove[ADVICE_MAX] = "rehome raft remove";
    (void)advice_add(remove, sizeof remove, name);
    return stored_edit_refuse(edit, remove, "%s is a Raft voter, and %s", name, fate);
}

/* The stored members that stay, under their new ids. */
static int keep_members(const struct stored_edit *edit, struct members stored, struct members *ret)
{
    const struct cluster *c = edit->last;
    *ret = (struct members){0};

    PROC_SET_EACH (id, stored.voters | stored.standbys) {
        const char *name = topology_name(&c->topology, id);
        const struct proc_id same = roster_proc(&c->topology, id, edit->topology);
        const struct topology_proc *is = topology_proc_of(edit->topology, same);
        if (is != NULL && (!is->spare || topology_proc_of(&c->topology, id)->spare)) {
            *ret = members_with(*ret, same, members_of(stored, id));
            continue;
        }

        /* A node that was added but never deployed has not voted, and its machine may not exist. */
        const bool never_ran = backend_of(c)->away && machines_is_new(c, name);
        if (proc_set_has(stored.voters, id) && !never_ran) {
            return refuse_voter(edit, name,
                                is == NULL ? "no node has that name any more"
                                           : "now has `member: false`");
        }
    }
    return OUTCOME_DONE;
}

/* Add the nodes that the edit declares members, as at a first start. A node that `raft remove`
 * made a spare stays one as long as its line is the same. */
static struct members add_members(const struct stored_edit *edit, struct members m)
{
    const struct topology *kept = &edit->last->topology;
    PROC_SET_EACH (id, proc_set_all(edit->topology)) {
        const struct topology_proc *is = topology_proc_of(edit->topology, id);
        const struct topology_proc *was =
            topology_proc_of(kept, roster_proc(edit->topology, id, kept));
        const bool declared = is->kind == PROC_NODE && !is->spare && (was == NULL || was->spare);

        if (declared && members_of(m, id) == MEMBERSHIP_SPARE) {
            const bool votes = members_count(m.voters) < members_limit(edit->topology);
            m = members_with(m, id, votes ? MEMBERSHIP_VOTER : MEMBERSHIP_STANDBY);
        }
    }
    return m;
}

static int refuse_members(const struct stored_edit *edit, struct members m, const char *problem)
{
    char names[MEMBERS_NAMES_LEN];
    return stored_edit_refuse(edit, "rehome raft members", "with the Raft members %s, %s",
                              members_names(edit->topology, m.voters | m.standbys, names), problem);
}

/* The names of the nodes in `set` of `t` that are not in `other_set` of `other`. */
static json_t *names_only_in(const struct topology *t, uint64_t set, const struct topology *other,
                             uint64_t other_set)
{
    json_t *names = json_array();
    PROC_SET_EACH (id, set) {
        if (!proc_set_has(other_set, roster_proc(t, id, other))) {
            json_array_append_new(names, json_string(topology_name(t, id)));
        }
    }
    return names;
}

static void note_members(const struct stored_edit *edit, const char *what, uint64_t was,
                         uint64_t is, json_t *changes)
{
    const struct topology *kept = &edit->last->topology;
    stored_changes_add(changes, what, "added", names_only_in(edit->topology, is, kept, was));
    stored_changes_add(changes, what, "removed", names_only_in(kept, was, edit->topology, is));
}

/* -- The registry. -- */

static void note_forwards(const struct registry *was, const struct registry *is, json_t *changes)
{
    json_t *numbers = json_array();
    struct device_info info;
    for (struct device_id id = {1}; topology_device(was->topology, id, &info); id.v++) {
        if (registry_forward(was, info.number) != NULL &&
            registry_forward(is, info.number) == NULL) {
            json_array_append_new(numbers, json_string(info.number));
        }
    }

    /* These belong to no device. */
    for (uint32_t i = 0; i < was->forwards_n && raft_only(was->topology); i++) {
        const char *number = was->forwards[i].number;
        if (registry_forward(is, number) == NULL && !workload_key_is_forward(number)) {
            json_array_append_new(numbers, json_string(number));
        }
    }
    stored_changes_add(changes, "forwards", "removed", numbers);

    /* Such a forward stays, because a forward may lead to any number. */
    json_t *orphans = json_array();
    for (const struct registry_forward *f = is->forwards; f < is->forwards + is->forwards_n; f++) {
        if (device_id_some(topology_number(was->topology, f->to)) &&
            !device_id_some(topology_number(is->topology, f->to))) {
            json_array_append_new(orphans, json_sprintf("%s to %s", f->number, f->to));
        }
    }
    stored_changes_add(changes, "forward_targets", "removed", orphans);
}

static int carry_registry(const struct stored_edit *edit, const struct raft_image *stored,
                          json_t *changes, struct raft_image *carried)
{
    struct registry *was = memory_new(1, sizeof *was);
    struct registry *is = memory_new(1, sizeof *is);
    registry_init(was, &edit->last->topology, (struct registry_watch){.changed = NULL});
    registry_init(is, edit->topology, (struct registry_watch){.changed = NULL});

    const enum err err = raft_image_restore(stored, was);
    if (err == ERR_OK) {
        registry_carry_over(was, carried->index, is);
        raft_image_take(carried, is);
        note_forwards(was, is, changes);
    }

    free(was);
    free(is);
    if (err != ERR_OK) {
        return outcome_error(OUTCOME_DATA, NULL, "the carried state in %s cannot be decoded: %s",
                             edit->last->folder, err_text(err));
    }
    return OUTCOME_DONE;
}

static int carry(const struct stored_edit *edit, const struct stored_logs *logs, bool same_start,
                 json_t *changes, struct raft_image *ret)
{
    const struct raft_image *stored = &logs->newest;
    if (!stored_logs_complete(logs, &edit->last->topology)) {
        return refuse_unread(edit, logs);
    }
    if (stored->snapshot == NULL) {
        return OUTCOME_DONE; /* no node has ever run: this is a first start */
    }

    struct members members;
    TRY(keep_members(edit, stored->members, &members));
    members = add_members(edit, members);
    const char *problem = members_problem(edit->topology, members);
    if (problem != NULL) {
        return refuse_members(edit, members, problem);
    }
    if (same_start && members_eq(members, stored->members)) {
        return OUTCOME_DONE;
    }

    note_members(edit, "voters", stored->members.voters, members.voters, changes);
    note_members(edit, "standbys", stored->members.standbys, members.standbys, changes);

    /* The change is one more entry, in a term of its own. */
    *ret = (struct raft_image){
        .stamp = {.roster = roster_hash(edit->topology), .generation = logs->generation + 1},
        .term = logs->term + 1,
        .index = stored->index + 1,
        .starts = stored->starts,
        .members = members};
    return carry_registry(edit, stored, changes, ret);
}

int stored_raft_carry(const struct stored_edit *edit, json_t *changes,
                      struct raft_image *ret_carried, struct backup *ret_before)
{
    const struct topology *kept = &edit->last->topology;

    /* A node that has lost its log begins with the topology's first members, unless there is a
     * carried state. With another limit, those would differ from the ones in the other logs. */
    const bool same_start = roster_hash(kept) == roster_hash(edit->topology) &&
                            members_limit(kept) == members_limit(edit->topology);
    if (same_start && same_demands(kept, edit->topology)) {
        return OUTCOME_DONE;
    }

    struct stored_logs *logs = NULL;
    TRY(stored_logs_read(edit->last, &logs));

    int code = carry(edit, logs, same_start, changes, ret_carried);
    if (code == OUTCOME_DONE && ret_carried->snapshot != NULL) {
        code = stored_backup_extract(edit->last, &logs->newest, ret_before);
        ret_before->incomplete = !stored_logs_hold_all(logs);
    }
    stored_logs_free(&logs);
    return code;
}
