#include "cluster/lab/breaking/degrade.h"

#include "cluster/lab/host/backend.h"
#include "cluster/lab/host/proc.h"
#include "cluster/lab/host/retry_note.h"
#include "cluster/lab/host/script.h"
#include "cluster/lab/host/slowdown.h"
#include "node/base/design.h"

#include <stdlib.h>
#include <string.h>

#define ENDING_MS 300 /* how long a process may take to exit after a failed write */

bool degrade_clashes(const struct fault *a, const struct fault *b)
{
    const struct cut *x = &a->cut;
    const struct cut *y = &b->cut;
    if (!faults_degrades(a->kind) ||
        strcmp(faults_command(a->kind), faults_command(b->kind)) != 0) {
        return false;
    }

    if (!faults_has_parts(a)) {
        return strcmp(a->target, b->target) == 0;
    }
    return x->net == y->net && (((x->from & y->from) != 0 && (x->to & y->to) != 0) ||
                                ((x->from & y->to) != 0 && (x->to & y->from) != 0));
}

static void put_link(FILE *out, const struct cluster *c, const struct cut *cut, struct proc_id id)
{
    const char *block = cut->net == CUT_PRIVATE ? c->private_block : c->block;
    const uint64_t others = (cut->from >> id.v & 1) != 0 ? cut->to : cut->from;
    fprintf(out, "FROM=%s.%u TO='", block, topology_proc_of(&c->topology, id)->host);
    for (uint16_t v = 1; v <= c->topology.procs_n; v++) {
        if ((others >> v & 1) != 0 && v != id.v) {
            fprintf(out, " %s.%u", block, c->topology.procs[v - 1].host);
        }
    }
    fputs("'\n", out);
}

static void put_variables(FILE *out, const struct cluster *c, struct proc_id id,
                          const void *context)
{
    const struct fault *f = context;
    struct proc_pid pid;
    bool down = proc_read(c, topology_name(&c->topology, id), &pid) == PROC_STATE_DEAD;
    fprintf(out, "FAULT=%u KIND=%s PID=%d\n", f->id, fault_word(f->kind), down ? 0 : (int)pid.pid);
#define PUT(name, ...) \
    fprintf(out, #name "=%lld\n", (long long)fault_params_value(&f->params, FAULT_PARAMS_##name));
    FAULT_PARAMS_MAP(PUT)
#undef PUT
    if (faults_has_parts(f)) {
        put_link(out, c, &f->cut, id);
    }
}

static struct script script_of(const struct cluster *c, const struct fault *f, const char *verb)
{
    return (struct script){.name =
                               f->kind == FAULT_ROT ? fault_word(f->kind) : faults_command(f->kind),
                           .verb = verb,
                           .as_owner = fault_row(f->kind)->place == FAULT_PLACE_ANY,
                           .at = faults_affected(&c->topology, f),
                           .variables = put_variables,
                           .context = f};
}

int degrade_make(const struct cluster *c, const struct fault *f)
{
    struct script on = script_of(c, f, "on");
    return script_run(c, &on);
}

int degrade_undo(const struct cluster *c, const struct fault *f)
{
    struct script off = script_of(c, f, "off");
    int code = script_run(c, &off);

    /* The disk script prints how many writes it refused. After one, the process may be exiting. */
    if (strtoll(off.said, NULL, 10) > 0) {
        (void)proc_wait_gone(c, f->target, ENDING_MS * slowdown_of(&c->topology));
    }
    return code;
}

int degrade_again(const struct cluster *c, const struct faults *all, struct proc_id id)
{
    for (uint32_t i = 0; i < all->n; i++) {
        const struct fault *f = &all->at[i];
        struct script on = script_of(c, f, "on");
        on.at &= UINT64_C(1) << id.v;
        if (f->step == FAULT_ACTIVE && faults_degrades(f->kind) && fault_leaves_running(f->kind) &&
            on.at != 0) {
            TRY(script_run(c, &on));
        }
    }
    return OUTCOME_DONE;
}

int degrade_booted(const struct cluster *c, const struct faults *all, struct proc_id id)
{
    struct fault clock = {.kind = FAULT_CLOCK};
    snprintf(clock.target, sizeof clock.target, "%s", topology_name(&c->topology, id));

    for (uint32_t i = 0; i < all->n; i++) {
        if (all->at[i].step == FAULT_ACTIVE && degrade_clashes(&clock, &all->at[i])) {
            return OUTCOME_DONE;
        }
    }
    return backend_of(c)->away ? degrade_undo(c, &clock) : OUTCOME_DONE;
}

/* No listed fault has the number 0. */
static struct fault delay_of(const struct cluster *c)
{
    const uint64_t nodes = design_kind(&c->topology, PROC_NODE);
    return (struct fault){.kind = FAULT_SLOW, .cut = {.from = nodes, .to = nodes}};
}

int degrade_make_delay(const struct cluster *c, const struct fault_params *params)
{
    struct fault f = delay_of(c);
    f.params = *params;

    TRY(retry_note_write(c, RETRY_NOTE_DELAY, 0, "made"));
    return degrade_make(c, &f);
}

int degrade_undo_delay(const struct cluster *c)
{
    char note[NAME_LEN];
    TRY(retry_note_read(c, RETRY_NOTE_DELAY, 0, note, sizeof note));

    /* The note may outlast a restart on another backend. */
    if (note[0] != '\0' && backend_of(c)->cut != NULL) {
        const struct fault f = delay_of(c);
        TRY(degrade_undo(c, &f));
    }
    retry_note_remove(c, RETRY_NOTE_DELAY);
    return OUTCOME_DONE;
}

void degrade_clear(const struct cluster *c)
{
    err_ignore(degrade_undo_delay(c) == OUTCOME_DONE ? ERR_OK : ERR_IO, "it was printed");

    struct faults all;
    (void)faults_read(c, &all);
    for (uint32_t i = 0; i < all.n; i++) {
        if (faults_degrades(all.at[i].kind)) {
            err_ignore(degrade_undo(c, &all.at[i]) == OUTCOME_DONE ? ERR_OK : ERR_IO,
                       "it was printed, and the other faults are still undone");
        }
    }
    faults_free(&all);
}
