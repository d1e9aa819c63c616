#include "cluster/lab/breaking/degrade.h"

#include "cluster/lab/breaking/reconcile.h"
#include "cluster/lab/host/workdir/cluster_lock.h"
#include "cluster/lab/host/workdir/retry_note.h"
#include "node/base/design.h"

#include <string.h>
#include <unistd.h>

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

struct script degrade_script(const struct cluster *c, const struct fault *f, const char *verb)
{
    return (struct script){.name =
                               f->kind == FAULT_ROT ? fault_word(f->kind) : faults_command(f->kind),
                           .verb = verb,
                           .as_owner = fault_row(f->kind)->place == FAULT_PLACE_ANY,
                           .at = faults_affected(&c->topology, f),
                           .variables = put_variables,
                           .context = f};
}

int degrade_rot(const struct cluster *c, const struct fault *f, bool on)
{
    struct script rot = degrade_script(c, f, on ? "on" : "off");
    return script_run(c, &rot);
}

/* -- The standing delay. -- */

/* The note is "LATENCY JITTER". */
bool degrade_find_delay(const struct cluster *c, struct fault *ret)
{
    char note[NAME_LEN];
    if (retry_note_read(c, RETRY_NOTE_DELAY, 0, note, sizeof note) != OUTCOME_DONE ||
        note[0] == '\0') {
        return false;
    }

    const uint64_t nodes = design_kind(&c->topology, PROC_NODE);
    *ret = (struct fault){
        .id = DEGRADE_DELAY_ID, .kind = FAULT_SLOW, .cut = {.from = nodes, .to = nodes}};

    char *jitter = strchr(note, ' ');
    if (jitter != NULL) {
        *jitter++ = '\0';
        (void)fault_params_set(&ret->params, FAULT_PARAMS_LATENCY, note);
        (void)fault_params_set(&ret->params, FAULT_PARAMS_JITTER, jitter);
    }
    return true;
}

/* Begin or end the noted delay, if there is one. The caller holds the cluster's lock. */
static int set_delay(const struct cluster *c, const struct faults *all, enum fault_step step)
{
    struct fault delay;
    if (!degrade_find_delay(c, &delay)) {
        return OUTCOME_DONE;
    }

    delay.step = step;
    TRY(reconcile_fault(c, all, &delay));
    if (step == FAULT_ENDS) {
        retry_note_remove(c, RETRY_NOTE_DELAY);
    }
    return OUTCOME_DONE;
}

static int lock_and_set_delay(const struct cluster *c, enum fault_step step)
{
    TRY(cluster_lock_take(c));

    struct faults all;
    int code = faults_read(c, &all);
    if (code == OUTCOME_DONE) {
        code = set_delay(c, &all, step);
    }

    faults_free(&all);
    cluster_lock_release();
    return code;
}

int degrade_make_delay(const struct cluster *c, const struct fault_params *params)
{
    char note[NAME_LEN];
    snprintf(note, sizeof note, "%s %s", params->of[FAULT_PARAMS_LATENCY],
             params->of[FAULT_PARAMS_JITTER]);

    TRY(retry_note_write(c, RETRY_NOTE_DELAY, 0, note));
    return lock_and_set_delay(c, FAULT_BEGINS);
}

int degrade_undo_delay(const struct cluster *c)
{
    char note[NAME_LEN];
    TRY(retry_note_read(c, RETRY_NOTE_DELAY, 0, note, sizeof note));
    return note[0] != '\0' ? lock_and_set_delay(c, FAULT_ENDS) : OUTCOME_DONE;
}

/* -- The end of a cluster. -- */

void degrade_clear(const struct cluster *c)
{
    static const struct faults none;
    err_ignore(set_delay(c, &none, FAULT_ENDS) == OUTCOME_DONE ? ERR_OK : ERR_IO, "it was printed");
    retry_note_remove(c, RETRY_NOTE_DELAY); /* the next `up` must not bring it back */

    struct faults all;
    (void)faults_read(c, &all);
    for (uint32_t i = 0; i < all.n; i++) {
        struct fault *f = &all.at[i];
        if (faults_degrades(f->kind)) {
            f->step = FAULT_ENDS;
            const int code =
                f->kind == FAULT_ROT ? degrade_rot(c, f, false) : reconcile_fault(c, &none, f);
            err_ignore(code == OUTCOME_DONE ? ERR_OK : ERR_IO,
                       "it was printed, and the other faults are still undone");
        }
    }
    faults_free(&all);
}
