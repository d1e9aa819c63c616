/* faults, heal: list the active faults, and undo them. */
#include "cluster/command/command.h"
#include "cluster/command/fault_progress.h"
#include "cluster/command/power_notice.h"
#include "cluster/lab/breaking/admission.h"
#include "cluster/lab/breaking/break.h"
#include "cluster/lab/breaking/lapses.h"
#include "cluster/lab/breaking/leftovers.h"
#include "cluster/lab/breaking/unexpected_exits.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/terminal/advice.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/tick.h"
#include "node/base/plural.h"
#include "node/base/proc_set.h"

#include <stdlib.h>

/* How many packets a network cut has dropped or rejected; -1 for other faults, or if the backend
 * does not count. */
static long long packets_of(const struct cluster *c, const struct fault *f)
{
    const struct backend *b = backend_of(c);
    return faults_is_cut(f) && b->counted != NULL ? (long long)b->counted(c, &f->cut) : -1;
}

static json_t *list_json(const struct cluster *c, const struct faults *f)
{
    json_t *list = faults_json(&c->topology, f);
    for (uint32_t i = 0; i < f->n; i++) {
        long long packets = packets_of(c, &f->at[i]);
        if (packets >= 0) {
            json_object_set_new(json_array_get(list, i), "packets", json_integer(packets));
        }
        if (lapses_of(c, f->at[i].id) != 0) {
            json_object_set_new(json_array_get(list, i), "lapsed", json_true());
        }
    }
    return list;
}

static void list_rows(const struct cluster *c, const struct faults *f)
{
    static const enum column columns[] = {COLUMN_FAULT, COLUMN_TARGET,  COLUMN_SERVICE, COLUMN_HOW,
                                          COLUMN_FOR,   COLUMN_PACKETS, COLUMN_UNDO,    COLUMN_END};
    struct table *table = table_new(columns);
    for (uint32_t i = 0; i < f->n; i++) {
        const struct fault *one = &f->at[i];
        char text[FAULTS_TEXT_LEN];
        long long packets = packets_of(c, one);

        table_row(table);
        table_cell(table, "%u", one->id);
        cut_text(&one->cut, &c->topology, text, sizeof text);
        table_cell(table, "%s", faults_has_parts(one) ? text : faults_name(one));
        table_cell(table, "%s", one->service != SERVICE_NONE ? faults_service(one) : "-");
        faults_how(one, text);
        table_cell(table, "%s", text);
        table_cell(table, "%lld s", (long long)(tick_now_us() - one->at_us) / 1000000);
        table_number(table, packets >= 0, (uint64_t)packets);

        char typed[ADVICE_MAX];
        power_notice_undo(c, one, text);
        table_cell(table, "%s", advice_typed(text, typed));
    }

    table_end_or(&table, "nothing is broken on purpose");
}

static void list_lapses(const struct cluster *c, const struct faults *f)
{
    for (uint32_t i = 0; i < f->n; i++) {
        const uint64_t procs = lapses_of(c, f->at[i].id);
        if (procs != 0) {
            char text[LAPSES_TEXT_LEN];
            printf("%s\n", lapses_text(c, f->at[i].id, procs, text));
        }
    }
}

const struct options_spec command_faults_spec = {
    .examples = "rehome faults", .lacks = OPTIONS_NO_WAIT, .doc = "Lists the active faults."};

int command_faults(const struct options *o, struct view *s)
{
    struct faults f;
    break_verify(&s->cluster);
    outcome_need(faults_read(&s->cluster, &f));

    if (o->json) {
        table_json(json_pack("{s:i, s:o}", "schema", 1, "faults", list_json(&s->cluster, &f)));
    } else {
        list_rows(&s->cluster, &f);
        list_lapses(&s->cluster, &f);
    }
    faults_free(&f);
    return OUTCOME_DONE;
}

/* Keep only the fault whose id is `word`; exit if there is none. */
static void choose(struct faults *f, const char *word)
{
    uint32_t id = options_number("fault", word, 1, INT32_MAX);
    uint32_t n = 0;
    for (uint32_t i = 0; i < f->n; i++) {
        if (f->at[i].id == id) {
            f->at[n++] = f->at[i];
        }
    }
    f->n = n;

    if (n == 0) {
        exit(outcome_error(OUTCOME_USAGE, "rehome faults", "there is no fault %u", id));
    }
}

static bool is_listed(const struct cluster *c, uint32_t id)
{
    struct faults now;
    (void)faults_read(c, &now);

    const bool listed = faults_find(&now, id) != NULL;
    faults_free(&now);
    return listed;
}

/* Try to undo every fault, even after an error. Returns the first error. `*ret_again`: each fault
 * that failed is still listed, and a later one was undone, which may have been in its way. */
static int heal_once(struct view *s, const struct faults *f, bool *ret_again)
{
    int code = OUTCOME_DONE;
    bool progress = false;
    bool all_listed = true;
    for (enum faults_rank now = 0; now < FAULTS_RANKS; now++) {
        for (uint32_t i = 0; i < f->n; i++) {
            if (faults_rank(&f->at[i]) != now) {
                continue;
            }

            const int undone = break_undo(s->client, &s->cluster, f->at[i].id);
            if (undone != OUTCOME_DONE) {
                all_listed = all_listed && is_listed(&s->cluster, f->at[i].id);
            } else if (code != OUTCOME_DONE) {
                progress = true;
            }
            if (code == OUTCOME_DONE) {
                code = undone;
            }
        }
    }

    *ret_again = progress && all_listed && !tick_interrupted();
    return code;
}

/* The processes that the undoing of these faults may start. */
static uint64_t targets_of(const struct view *s, const struct faults *f)
{
    uint64_t procs = 0;
    for (uint32_t i = 0; i < f->n; i++) {
        procs |= proc_set_of(topology_proc_named(&s->cluster.topology, f->at[i].target));
    }
    return procs;
}

static int heal_all(struct view *s, const struct faults *f)
{
    bool again = false;
    const int code = heal_once(s, f, &again);
    if (!again) {
        return code;
    }

    outcome_progress("other faults were undone since; trying once more");
    return heal_once(s, f, &again);
}

/* Wait until each node that these faults affected holds a lease again. */
static void wait_for_leases(struct view *s, const struct faults *f)
{
    const struct topology *t = &s->cluster.topology;
    uint64_t affected = 0;
    for (uint32_t i = 0; i < f->n; i++) {
        affected |= faults_affected(t, &f->at[i]);
    }

    PROC_SET_EACH (id, affected & proc_set_all(t)) {
        fault_progress_lease(s, id);
    }
}

/* List the processes that ended without an injected fault, each with the command that restarts it.
 * `heal` leaves those alone. */
static void list_ended_processes(const struct cluster *c)
{
    struct faults left;
    (void)faults_read(c, &left);
    json_t *gone = unexpected_exits_json(c, &left);

    for (size_t i = 0; i < json_array_size(gone); i++) {
        char text[FAULTS_TEXT_LEN], undo[FAULTS_TEXT_LEN];
        unexpected_exits_text(json_array_get(gone, i), text, undo);
        outcome_done(undo, "%s.", text);
    }

    json_decref(gone);
    faults_free(&left);
}

static bool all;

static void check_options(const struct options *o)
{
    if (all && o->args_n > 0) {
        exit(outcome_error(OUTCOME_USAGE, "rehome heal --help", "all, or the one with a number"));
    }
}

const struct options_spec command_heal_spec = {
    .examples = "rehome heal\nrehome heal 2",
    .args_doc = "[FAULT]",
    .doc = "Undoes all faults, or the one with this number (rehome faults).",
    .rows = {{"all", 0, NULL, "all of them (the default)", &all, NULL}},
    .args_max = 1,
    .check = check_options};

int command_heal(const struct options *o, struct view *s)
{
    struct faults f;
    outcome_need(faults_read(&s->cluster, &f));
    if (o->args_n > 0) {
        choose(&f, o->args[0]);
    }

    outcome_need(admission_of_some(&s->cluster, &s->cluster_status, targets_of(s, &f)));

    outcome_hold_advice();
    int code = heal_all(s, &f);
    if (code == OUTCOME_DONE && o->args_n == 0) {
        code = break_reconcile(s->client, &s->cluster);
    }
    if (code == OUTCOME_DONE) {
        code = fault_progress_lost_disks(s);
    }
    if (code == OUTCOME_DONE && !o->no_wait) {
        wait_for_leases(s, &f);
    }

    int rest = OUTCOME_DONE;
    if (o->args_n == 0) {
        rest = leftovers_undo(s->client, &s->cluster);
    }
    if (code != OUTCOME_DONE || rest != OUTCOME_DONE) {
        fault_progress_undone(&s->cluster, &f);
    }
    outcome_need(code);
    outcome_need(rest);

    if (o->json) {
        table_json(json_pack("{s:i, s:i}", "schema", 1, "healed", (int)f.n));
    } else if (!o->quiet) {
        outcome_progress("%u %s undone", f.n, plural_of(f.n, "fault", "faults"));
        list_ended_processes(&s->cluster);
    }

    faults_free(&f);
    return OUTCOME_DONE;
}
