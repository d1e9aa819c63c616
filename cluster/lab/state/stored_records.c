#include "cluster/lab/state/stored_records.h"

#include "cluster/lab/host/machine/machines.h"
#include "cluster/lab/state/state_copy.h"
#include "node/base/design.h"
#include "node/base/plural.h"
#include "node/base/roster.h"
#include "node/runtime/store/store.h"
#include "node/runtime/store/store_pin.h"

#include <inttypes.h>
#include <stdio.h>

#define FILE_LEN 32
#define WHY_LEN  (2 * WORKDIR_PATH_MAX)

static uint64_t sides_of(const struct topology *t)
{
    return design_kind(t, PROC_PG) | design_kind(t, PROC_ICM);
}

static const char *database_of(const struct topology_proc *p)
{
    return p->kind == PROC_PG ? outbox_db_backend.file : logger_backend.file;
}

static const char *folder_of(const struct cluster *c, const char *name, char ret[WHY_LEN])
{
    struct machines_layout l;
    if (backend_of(c)->away && machines_layout(c, &l)) {
        snprintf(ret, WHY_LEN, "%s:%s/%s", name, l.state, name);
    } else {
        workdir_path(c, ret, WHY_LEN, "proc/%s", name);
    }
    return ret;
}

/* -- Sides that go, or become another. -- */

/* What the edit does to a side that its records cannot follow; NULL: nothing. */
static const char *fate_of(const struct stored_edit *edit, struct proc_id id)
{
    const struct topology *kept = &edit->last->topology;
    const struct topology_proc *was = topology_proc_of(kept, id);
    const struct topology_proc *is =
        topology_proc_of(edit->topology, roster_proc(kept, id, edit->topology));

    if (is == NULL) {
        return "is removed";
    }
    if (is->side != was->side) {
        return "becomes the other side";
    }
    return is->pair != was->pair ? "moves to another pair" : NULL;
}

static int count_records(const struct cluster *c, struct proc_id id, uint64_t *ret_records)
{
    const char *file = database_of(topology_proc_of(&c->topology, id));
    char log[FILE_LEN];
    char folder[WORKDIR_PATH_MAX];
    snprintf(log, sizeof log, "%s-wal", file);
    TRY(state_copy_take(c, id, (const char *const[]){file, log, NULL}, folder));

    char path[WORKDIR_PATH_MAX + FILE_LEN];
    snprintf(path, sizeof path, "%s/%s", folder, file);
    const enum err err = store_pin_count(path, ret_records);
    if (err != ERR_OK) {
        return outcome_error(outcome_of_file(err), NULL, "%s: %s", file, err_text(err));
    }
    return OUTCOME_DONE;
}

static int check_side(const struct stored_edit *edit, struct proc_id id, const char *fate)
{
    const struct topology_proc *p = topology_proc_of(&edit->last->topology, id);
    char why[WHY_LEN] = "";
    uint64_t n = 0;
    outcome_capture(why, sizeof why);
    const int code = count_records(edit->last, id, &n);
    outcome_capture(NULL, 0);
    state_copy_remove(edit->last);

    if (code == OUTCOME_EXISTS || code == OUTCOME_IO) {
        return outcome_error(OUTCOME_IO, NULL,
                             "the records of %s cannot be counted (%s). Nothing was changed",
                             p->name, why);
    }
    if (code != OUTCOME_DONE) {
        return stored_edit_refuse(edit, NULL, "%s %s, but may hold call records (%s)", p->name,
                                  fate, why);
    }
    if (n > 0 && p->kind == PROC_PG) {
        return stored_edit_refuse(edit, "rehome traffic off",
                                  "%s %s, but holds %" PRIu64
                                  " %s that no controller has confirmed",
                                  p->name, fate, n, plural_of(n, "record", "records"));
    }
    if (n > 0) {
        char folder[WHY_LEN];
        return stored_edit_refuse(edit, NULL,
                                  "%s %s, but holds %" PRIu64 " call %s. To go on without them, "
                                  "move its whole folder away (%s); the database file alone may "
                                  "lack the newest",
                                  p->name, fate, n, plural_of(n, "record", "records"),
                                  folder_of(edit->last, p->name, folder));
    }
    return OUTCOME_DONE;
}

int stored_records_check(const struct stored_edit *edit)
{
    const uint64_t sides = sides_of(&edit->last->topology);
    PROC_SET_EACH (id, sides) {
        const char *fate = fate_of(edit, id);
        if (fate != NULL) {
            TRY(check_side(edit, id, fate));
        }
    }
    return OUTCOME_DONE;
}

/* -- Pinning. -- */

/* Whether the controller would still accept the records of every agent. */
static bool keeps_agents(const struct topology *kept, const struct topology *now)
{
    struct agent_info was;
    struct agent_info is;
    for (uint32_t i = 0; topology_agent(kept, i, &was); i++) {
        if (!topology_agent_by_id(now, was.id, &is) || is.pair != was.pair) {
            return false;
        }
    }
    return true;
}

static int pin_here(const struct cluster *c, const struct topology_proc *p)
{
    char path[WORKDIR_PATH_MAX];
    workdir_proc_path(c, p->name, database_of(p), path, sizeof path);

    const enum err err = store_pin_records(path, &c->topology);
    if (err != ERR_OK) {
        return outcome_error(outcome_of_file(err), NULL, "%s: %s", path, err_text(err));
    }
    return OUTCOME_DONE;
}

/* The topology on the machine is the one that the side last ran with. */
static int pin_there(const struct cluster *c, struct proc_id id)
{
    const struct topology_proc *p = topology_proc_of(&c->topology, id);
    struct machines_layout l;
    if (!machines_layout(c, &l) || machines_is_new(c, p->name)) {
        return OUTCOME_DONE;
    }

    const struct machines_job job = machines_job(
        id,
        "db='%s/%s/%s'\n"
        "[ \"$(cat '%s/cluster' 2>/dev/null)\" != '%s' ] || [ ! -e \"$db\" ] ||"
        " '%s/%s' --pin \"$db\" '%s/" STORED_EDIT_TOPOLOGY "'",
        l.state, p->name, database_of(p), l.etc, l.owner, l.programs, proc_program(p->kind), l.etc);
    return machines_do(c, job, MACHINES_COMMAND_MS, "rewrite them", NULL);
}

static int pin_side(const struct stored_edit *edit, struct proc_id id)
{
    const struct cluster *c = edit->last;
    const struct topology_proc *p = topology_proc_of(&c->topology, id);
    char why[WHY_LEN] = "";
    outcome_capture(why, sizeof why);
    const int code = backend_of(c)->away ? pin_there(c, id) : pin_here(c, p);
    outcome_capture(NULL, 0);

    if (code != OUTCOME_DONE) {
        char next[ADVICE_MAX];
        stored_edit_as_kept(edit, next);
        return outcome_error((enum outcome)code, next,
                             "the records of %s cannot be carried over (%s); the cluster keeps "
                             "its earlier topology",
                             p->name, why);
    }
    return OUTCOME_DONE;
}

int stored_records_pin(const struct stored_edit *edit)
{
    const struct topology *kept = &edit->last->topology;
    if (roster_hash(kept) == roster_hash(edit->topology) && keeps_agents(kept, edit->topology)) {
        return OUTCOME_DONE;
    }

    const uint64_t sides = sides_of(kept);
    PROC_SET_EACH (id, sides) {
        TRY(pin_side(edit, id));
    }
    return OUTCOME_DONE;
}
