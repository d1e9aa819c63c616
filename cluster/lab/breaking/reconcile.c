#include "cluster/lab/breaking/reconcile.h"

#include "cluster/lab/breaking/degrade.h"
#include "cluster/lab/breaking/lapses.h"
#include "cluster/lab/host/backend/script.h"
#include "cluster/lab/host/machine/machines.h"
#include "cluster/lab/host/process/slowdown.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/design.h"
#include "node/base/proc_set.h"

#include <stdlib.h>
#include <string.h>

#define ENDING_MS 300 /* how long a process may take to exit after a failed write */

/* The mechanisms of a host, in the order in which they are set. A process can have one fault of
 * each, but many cuts and slow links. */
enum mechanism {
    MECHANISM_CUTS,
    MECHANISM_PLUG,
    MECHANISM_LANES,
    MECHANISM_DISK,
    MECHANISM_CLOCK,
    MECHANISM_CPU,
    MECHANISM_MEMORY,
    MECHANISMS
};

/* One run of the operation. */
struct pass {
    const struct cluster *cluster;
    struct faults wanted;
    const struct fault *changed; /* it begins or ends; NULL: none does */
    uint64_t scope[MECHANISMS];  /* the processes at which each mechanism is set */
    bool notes_lapses;
    uint64_t unreached;
    int code; /* the first error; the other mechanisms are still set */
};

/* MECHANISMS: the fault is no setting of a host. */
static enum mechanism mechanism_of(const struct fault *f)
{
    if (faults_is_cut(f)) {
        return MECHANISM_CUTS;
    }
    if (fault_row(f->kind)->target == FAULT_TARGET_DISK) {
        return MECHANISM_DISK;
    }

    switch ((int)f->kind) {
    case FAULT_UNPLUG:
        return MECHANISM_PLUG;
    case FAULT_SLOW:
        return MECHANISM_LANES;
    case FAULT_CLOCK:
        return MECHANISM_CLOCK;
    case FAULT_STARVE_CPU:
        return MECHANISM_CPU;
    case FAULT_STARVE_MEMORY:
        return MECHANISM_MEMORY;
    default:
        return MECHANISMS;
    }
}

bool reconcile_covers(const struct fault *f)
{
    return mechanism_of(f) != MECHANISMS;
}

static uint64_t affected(const struct pass *p, const struct fault *f)
{
    return faults_affected(&p->cluster->topology, f) & proc_set_all(&p->cluster->topology);
}

/* The processes that should have a fault of this mechanism. */
static uint64_t wanted_at(const struct pass *p, enum mechanism mechanism)
{
    uint64_t procs = 0;
    for (uint32_t i = 0; i < p->wanted.n; i++) {
        const struct fault *f = &p->wanted.at[i];
        if (mechanism_of(f) == mechanism) {
            procs |= affected(p, f);
        }
    }
    return procs;
}

static uint64_t running(const struct cluster *c, uint64_t procs)
{
    uint64_t found = 0;
    PROC_SET_EACH (id, procs) {
        struct proc_pid pid;
        if (proc_read(c, topology_name(&c->topology, id), &pid) != PROC_STATE_DEAD) {
            found |= proc_set_of(id);
        }
    }
    return found;
}

static void keep_error(struct pass *p, int code)
{
    if (p->code == OUTCOME_DONE) {
        p->code = code;
    }
}

/* -- The mechanisms. -- */

static struct backend_hosts hosts_of(const struct pass *p, enum mechanism mechanism, uint64_t among)
{
    return (struct backend_hosts){.at = p->scope[mechanism] & among & ~p->unreached,
                                  .changed = p->changed != NULL};
}

/* A process that is down sends and receives nothing, so a reboot alone is no lapse. */
static void note_lapse(struct pass *p, const struct fault *f, uint64_t lacked)
{
    if (!p->notes_lapses) {
        return;
    }

    const uint64_t procs = running(p->cluster, lacked & affected(p, f));
    if (procs != 0) {
        char text[LAPSES_TEXT_LEN];
        outcome_progress("%s; they are set again", lapses_text(p->cluster, f->id, procs, text));
        keep_error(p, lapses_note(p->cluster, f->id, procs));
    }
}

static void set_cuts(struct pass *p)
{
    struct backend_hosts hosts = hosts_of(p, MECHANISM_CUTS, UINT64_MAX);
    if (hosts.at == 0) {
        return;
    }

    struct cut *cuts = memory_new(p->wanted.n + 1, sizeof *cuts);
    uint32_t n = 0;
    for (uint32_t i = 0; i < p->wanted.n; i++) {
        if (mechanism_of(&p->wanted.at[i]) == MECHANISM_CUTS) {
            cuts[n++] = p->wanted.at[i].cut;
        }
    }

    keep_error(p, backend_of(p->cluster)->cut(p->cluster, cuts, n, &hosts));
    p->unreached |= hosts.unreached;
    for (uint32_t i = 0; i < n; i++) {
        note_lapse(p, faults_find(&p->wanted, cuts[i].id), hosts.lacked);
    }
    free(cuts);
}

/* Set one wanted fault other than a cut. */
static void set_on(struct pass *p, const struct fault *f)
{
    const enum mechanism mechanism = mechanism_of(f);
    const bool of_network = mechanism == MECHANISM_PLUG || mechanism == MECHANISM_LANES;
    struct backend_hosts hosts = hosts_of(p, mechanism, affected(p, f));

    /* The other faults need the process, and are set again when it starts. */
    if (!of_network && f->step != FAULT_BEGINS) {
        hosts.at = running(p->cluster, hosts.at);
    }
    if (hosts.at == 0) {
        return;
    }

    if (mechanism == MECHANISM_PLUG) {
        keep_error(p, backend_of(p->cluster)->plug(p->cluster, false, &hosts));
    } else {
        struct script on = degrade_script(p->cluster, f, "on");
        keep_error(p, script_set(p->cluster, &on, &hosts));
    }

    p->unreached |= hosts.unreached;
    if (of_network && f->id != DEGRADE_DELAY_ID) {
        note_lapse(p, f, hosts.lacked);
    }
}

static void put_lanes(FILE *out, const struct cluster *c, struct proc_id id, const void *context)
{
    const struct pass *p = context;
    fprintf(out, "HOST=%u KEEP='", topology_proc_of(&c->topology, id)->host);
    for (uint32_t i = 0; i < p->wanted.n; i++) {
        const struct fault *f = &p->wanted.at[i];
        if (mechanism_of(f) == MECHANISM_LANES && proc_set_has(affected(p, f), id)) {
            fprintf(out, " %u", f->id);
        }
    }
    fputs("'\n", out);
}

/* Remove a fault of the disk, the clock or a limit from processes that should have none. */
static int set_process_off(const struct pass *p, enum mechanism mechanism,
                           struct backend_hosts *hosts)
{
    static const enum fault_kind kinds[MECHANISMS] = {[MECHANISM_DISK] = FAULT_DISK_SLOW,
                                                      [MECHANISM_CLOCK] = FAULT_CLOCK,
                                                      [MECHANISM_CPU] = FAULT_STARVE_CPU,
                                                      [MECHANISM_MEMORY] = FAULT_STARVE_MEMORY};
    const struct cluster *c = p->cluster;
    const struct fault any = {.kind = kinds[mechanism]};

    struct script off = degrade_script(c, p->changed != NULL ? p->changed : &any, "off");
    off.at = hosts->at;
    const int code = script_set(c, &off, hosts);

    /* The disk script prints how many writes it refused. After one, the process may be exiting. */
    if (p->changed != NULL && strtoll(off.said, NULL, 10) > 0) {
        (void)proc_wait_gone(c, p->changed->target, ENDING_MS * slowdown_of(&c->topology));
    }
    return code;
}

/* Remove what the hosts have of this mechanism, and should not have. */
static void set_off(struct pass *p, enum mechanism mechanism)
{
    const uint64_t among = mechanism == MECHANISM_LANES ? UINT64_MAX : ~wanted_at(p, mechanism);
    struct backend_hosts hosts = hosts_of(p, mechanism, among);
    if (hosts.at == 0) {
        return;
    }

    if (mechanism == MECHANISM_PLUG) {
        keep_error(p, backend_of(p->cluster)->plug(p->cluster, true, &hosts));
    } else if (mechanism == MECHANISM_LANES) {
        struct script off = {
            .name = "slow", .verb = "off", .at = hosts.at, .variables = put_lanes, .context = p};
        keep_error(p, script_set(p->cluster, &off, &hosts));
    } else {
        keep_error(p, set_process_off(p, mechanism, &hosts));
    }
    p->unreached |= hosts.unreached;
}

/* -- The operation. -- */

static bool is_wanted(const struct fault *f)
{
    return reconcile_covers(f) && (f->step == FAULT_ACTIVE || f->step == FAULT_BEGINS);
}

static struct pass begin(const struct cluster *c, const struct faults *all)
{
    struct pass p = {.cluster = c};
    for (uint32_t i = 0; i < all->n; i++) {
        if (is_wanted(&all->at[i])) {
            (void)faults_add(&p.wanted, &all->at[i]);
        }
    }
    return p;
}

static void want_delay(struct pass *p)
{
    struct fault delay;
    if (degrade_find_delay(p->cluster, &delay)) {
        (void)faults_add(&p->wanted, &delay);
    }
}

static void add_whole(struct pass *p, uint64_t procs)
{
    for (enum mechanism mechanism = 0; mechanism < MECHANISMS; mechanism++) {
        if (mechanism != MECHANISM_DISK || p->cluster->disks) {
            p->scope[mechanism] |= procs;
        }
    }
}

/* Each machine is named once, because one command may make many passes. */
static void name_unreached(const struct pass *p)
{
    static uint64_t named;
    const struct topology *t = &p->cluster->topology;
    uint64_t procs = 0;
    PROC_SET_EACH (id, p->unreached & ~named) {
        if (!machines_is_off(p->cluster, topology_name(t, id))) {
            procs |= proc_set_of(id);
        }
    }

    if (procs != 0) {
        char names[DESIGN_NAMES_LEN];
        outcome_progress("not reached: %s; the faults are updated there when it answers again",
                         design_names(t, procs, " and ", names));
    }
    named |= procs;
}

/* Frees what `p` owns. */
static int run(struct pass *p)
{
    if (backend_of(p->cluster)->cut == NULL) {
        p->scope[MECHANISM_CUTS] = p->scope[MECHANISM_PLUG] = p->scope[MECHANISM_LANES] = 0;
    }

    set_cuts(p);
    for (enum mechanism mechanism = MECHANISM_PLUG; mechanism < MECHANISMS; mechanism++) {
        set_off(p, mechanism);
        for (uint32_t i = 0; i < p->wanted.n; i++) {
            if (mechanism_of(&p->wanted.at[i]) == mechanism) {
                set_on(p, &p->wanted.at[i]);
            }
        }
    }

    faults_free(&p->wanted);
    return p->code;
}

/* -- Where it is applied. -- */

int reconcile_fault(const struct cluster *c, const struct faults *all, const struct fault *f)
{
    struct pass p = begin(c, all);
    if (f->id != DEGRADE_DELAY_ID || is_wanted(f)) {
        want_delay(&p);
    }
    p.changed = f;
    p.scope[mechanism_of(f)] = affected(&p, f);

    const int code = run(&p);
    machines_set_behind(c, p.unreached, true);
    if (p.unreached != 0 && f->step == FAULT_BEGINS && !faults_has_parts(f)) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome status",
                             "the machine %s cannot be reached", f->target);
    }

    name_unreached(&p);
    return code;
}

/* These hosts were set as a whole. A process that ran meanwhile did not have the logged faults. */
static int note_caught_up(const struct pass *p, uint64_t behind, uint64_t ran)
{
    machines_set_behind(p->cluster, behind & ~p->unreached, false);
    if ((ran & ~p->unreached) == 0) {
        return OUTCOME_DONE;
    }
    return lapses_note(p->cluster, LAPSES_LATE, ran & ~p->unreached);
}

/* Only another machine can have missed a change, so on this one only the listed faults are set. */
int reconcile_hosts(const struct cluster *c, const struct faults *all, uint64_t procs)
{
    struct pass p = begin(c, all);
    for (enum mechanism mechanism = 0; mechanism < MECHANISMS; mechanism++) {
        p.scope[mechanism] = procs & wanted_at(&p, mechanism);
    }
    if (backend_of(c)->away) {
        add_whole(&p, procs);
    }
    want_delay(&p);

    const int code = run(&p);
    name_unreached(&p);
    TRY(code);
    return note_caught_up(&p, procs & machines_behind(c), 0);
}

int reconcile_listed(const struct cluster *c, const struct faults *all)
{
    const uint64_t behind = machines_behind(c);
    const uint64_t ran = running(c, behind);
    struct pass p = begin(c, all);
    p.notes_lapses = true;

    /* Nothing but a reboot takes a fault from a disk, and setting it again would reset the count of
     * refused writes. */
    for (enum mechanism mechanism = 0; mechanism < MECHANISMS; mechanism++) {
        p.scope[mechanism] = mechanism != MECHANISM_DISK ? wanted_at(&p, mechanism) : 0;
    }
    add_whole(&p, behind);
    want_delay(&p);

    const int code = run(&p);
    name_unreached(&p);
    TRY(code);
    return note_caught_up(&p, behind, ran);
}

int reconcile_clear(const struct cluster *c, uint64_t procs)
{
    if (!backend_of(c)->away) {
        return OUTCOME_DONE;
    }

    struct pass p = {.cluster = c};
    add_whole(&p, procs);
    TRY(run(&p));
    return note_caught_up(&p, procs, 0);
}
