#include "cluster/control/cluster/break.h"

#include "cluster/control/cluster/degrade.h"
#include "cluster/control/cluster/fault_log.h"
#include "cluster/control/cluster/injection.h"
#include "cluster/control/place/backend.h"
#include "cluster/control/place/proc.h"
#include "cluster/control/place/script.h"
#include "cluster/control/place/slowdown.h"
#include "cluster/control/terminal/memory.h"
#include "cluster/control/terminal/tick.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define STOP_MS   5000
#define POLL_MS   2
#define ENDING_MS 1000 /* so long may a process outlive the one who told it to end */

/* -- What can be done. -- */

int break_possible(const struct cluster *c, enum service service, enum fault_kind how)
{
    char what[NAME_LEN];
    if (service != SERVICE_NONE && fault_of_service(how) == FAULT_NONE) {
        return outcome_error(OUTCOME_USAGE, "leave --service out",
                             "--how %s breaks a whole process, not a single service",
                             fault_word(how));
    }
    const enum fault_place place = fault_row(how)->place;
    if (place == FAULT_PLACE_DISKS && !c->disks) {
        return outcome_error(
            OUTCOME_CONFIG, "rehome down; then, as root: rehome up --disks",
            "%s needs a disk of its own, and this cluster was started without --disks",
            fault_word(how));
    }
    if (place == FAULT_PLACE_ROOT && !backend_of(c)->away && geteuid() != 0) {
        return outcome_error(OUTCOME_PRIVILEGES, "be root",
                             "%s needs a control group, which only root can make", fault_word(how));
    }
    snprintf(what, sizeof what, "%s%s", fault_has_parts(how) ? "" : "--how ", fault_word(how));
    int code = place == FAULT_PLACE_CUTS ? backend_cuts(c, what) : OUTCOME_DONE;
    return code == OUTCOME_DONE && how == FAULT_POWER && backend_of(c)->can_power != NULL
               ? backend_of(c)->can_power(c)
               : code;
}

const char *break_lacks(const struct topology_proc *p, enum service service, enum fault_kind how)
{
    return service == SERVICE_CALLMANAGER && !p->callmanager ? "runs no callmanager"
           : service == SERVICE_CTIMANAGER && !p->ctimanager ? "runs no ctimanager"
           : fault_needs_node(how) && p->kind != PROC_NODE   ? "is not a node, and has no Raft log"
           : fault_row(how)->meets == FAULT_MEETS_DISK && !script_has_disk(p)
               ? "keeps nothing on a disk"
               : NULL;
}

struct fault break_process(const struct cluster *c, struct proc_id target, enum service service,
                           enum fault_kind how)
{
    struct fault f = {.kind = service != SERVICE_NONE ? fault_of_service(how) : how,
                      .service = service};
    snprintf(f.target, sizeof f.target, "%s", topology_name(&c->topology, target));
    return f;
}

struct fault break_network(const struct cut *cut)
{
    return (struct fault){.kind = cut_kind(cut), .cut = *cut};
}

/* -- The steps of all of it. -- */

struct work {
    struct operator_desk *desk;
    const struct cluster *cluster;
    int lock;
    struct faults all;
};

/* A test ends the command here, to see what the next one makes of the remains. Only a build with
 * planted bugs reads REHOME_HALT=PLACE:SIGNAL. */
static void halt_at(const char *place)
{
#ifdef REHOME_PLANTS
    const char *where = getenv("REHOME_HALT");
    size_t length = strlen(place);
    if (where != NULL && strncmp(where, place, length) == 0 && where[length] == ':') {
        (void)raise((int)strtol(where + length + 1, NULL, 10));
    }
#else
    (void)place;
#endif
}

/* Tell of all faults that are at a step, and let them be at the next. */
static int tell(struct work *w, enum event_kind kind, enum fault_step at, enum fault_step then)
{
    const struct fault **which = memory_new(w->all.n + 1, sizeof *which);
    uint32_t n = 0;
    for (uint32_t i = 0; i < w->all.n; i++) {
        if (w->all.at[i].step == at) {
            which[n++] = &w->all.at[i];
        }
    }
    int code = fault_log_write(w->cluster, kind, which, n);
    free(which);
    for (uint32_t i = 0; i < w->all.n && code == OUTCOME_DONE; i++) {
        w->all.at[i].step = w->all.at[i].step == at ? then : w->all.at[i].step;
    }
    return code;
}

static int save(struct work *w)
{
    faults_sweep(&w->all);
    return faults_save(w->cluster, &w->all);
}

/* Of a network, a disk or the like; else it can be seen at a process whether it is so. */
static bool is_around(const struct fault *f)
{
    return fault_spares(f->kind) || faults_degrades(f->kind) ||
           fault_row(f->kind)->life == FAULT_LIFE_ALONE;
}

/* Of a whole process: it is gone, or stands still. */
static bool is_felt(const struct fault *f)
{
    return !is_around(f) && f->service == SERVICE_NONE;
}

/* A process is gone, or stands still, a moment after it was told to. */
static bool takes_effect(struct work *w, const struct fault *f, uint32_t within_ms)
{
    const int64_t until_us =
        tick_now_us() + (int64_t)within_ms * 1000 * slowdown_of(&w->cluster->topology);
    bool is = injection_is_so(w->desk, w->cluster, f);
    while (!is && is_felt(f) && tick_now_us() < until_us) {
        tick_sleep_ms(POLL_MS);
        is = injection_is_so(w->desk, w->cluster, f);
    }
    return is;
}

/* A fault at whose maker's step it stands still: how far did it get? What is told twice would be
 * two faults to a judge. */
static void settle_one(struct work *w, struct fault *f, bool told)
{
    if (f->step == FAULT_BEGINS) {
        bool is = told || takes_effect(w, f, ENDING_MS);
        f->step = told ? FAULT_IS : is ? FAULT_BEGINS : FAULT_OVER;
    } else if (told) {
        f->step = FAULT_OVER;
    } else {
        /* Such an order can be given twice. */
        bool over = is_around(f) ? injection_undo(w->desk, w->cluster, &w->all, f) == OUTCOME_DONE
                                 : !injection_is_so(w->desk, w->cluster, f);
        f->step = over ? FAULT_ENDS : FAULT_IS;
    }
}

/* Half of a cut may have been made: the rules become those of the list. */
static int settle_cuts(struct work *w, const struct fault *f)
{
    return faults_is_cut(f) ? injection_undo(w->desk, w->cluster, &w->all, f) : OUTCOME_DONE;
}

static int settle(struct work *w)
{
    const int64_t size = fault_log_size(w->cluster);
    struct operator_desk *own = NULL;
    bool some = false;
    int code = OUTCOME_DONE;
    for (uint32_t i = 0; i < w->all.n && code == OUTCOME_DONE; i++) {
        struct fault *f = &w->all.at[i];
        if (f->step == FAULT_IS) {
            continue;
        }
        if (w->desk == NULL &&
            (f->service != SERVICE_NONE || fault_row(f->kind)->meets == FAULT_MEETS_MEMBERS)) {
            code = operator_open(w->cluster, &own);
            w->desk = own;
        }
        if (code == OUTCOME_DONE) {
            settle_one(w, f, size > f->told);
            code = settle_cuts(w, f);
        }
        some = true;
    }
    code = code == OUTCOME_DONE ? tell(w, EVENT_FAULT, FAULT_BEGINS, FAULT_IS) : code;
    code = code == OUTCOME_DONE ? tell(w, EVENT_HEAL, FAULT_ENDS, FAULT_OVER) : code;
    code = code == OUTCOME_DONE && some ? save(w) : code;
    if (own != NULL) {
        operator_close(&own);
        w->desk = NULL;
    }
    return code;
}

static void end(struct work *w)
{
    faults_free(&w->all);
    if (w->lock >= 0) {
        close(w->lock);
    }
}

/* ^C, and a reader that is gone, wait from here on until what was begun is done. */
static int begin(struct work *w, struct operator_desk *o, const struct cluster *c)
{
    *w = (struct work){.desk = o, .cluster = c, .lock = -1};
    tick_catch_interrupts();
    int code = faults_lock(c, &w->lock);
    code = code == OUTCOME_DONE ? workdir_same_life(c) : code;
    code = code == OUTCOME_DONE ? faults_read(c, &w->all) : code;
    return code == OUTCOME_DONE ? settle(w) : code;
}

void break_settle(const struct cluster *c)
{
    struct work w = {.cluster = c, .lock = -1};
    bool half = false;
    (void)faults_read(c, &w.all);
    for (uint32_t i = 0; i < w.all.n; i++) {
        half = half || w.all.at[i].step != FAULT_IS;
    }
    if (half) {
        w.lock = faults_try_lock(c); /* if somebody has it, he is at it, and was not killed */
    }
    if (w.lock >= 0) {
        faults_free(&w.all);
        tick_catch_interrupts();
        int code = faults_read(c, &w.all);
        code = code == OUTCOME_DONE ? settle(&w) : code;
        err_ignore(code == OUTCOME_DONE ? ERR_OK : ERR_IO, "it was said; the next one tries again");
    }
    end(&w);
}

/* -- To make one. -- */

/* `f` is in the list, and about to be made; what it became is for `ret`. */
static int make_noted(struct work *w, struct fault *f, struct fault *ret)
{
    halt_at("make-noted");
    int code = injection_make(w->desk, w->cluster, &w->all, f);
    *ret = *f;
    halt_at("make-done");
    /* A signal was sent or not; whoever gives an order that fails does not know. */
    bool signal = is_felt(f) && f->kind != FAULT_POWER;
    bool withdrawn = code != OUTCOME_DONE && faults_degrades(f->kind) && fault_spares(f->kind) &&
                     degrade_undo(w->cluster, f) == OUTCOME_DONE;
    if (code != OUTCOME_DONE && (signal || withdrawn || !injection_is_so(w->desk, w->cluster, f))) {
        f->step = FAULT_OVER;
        (void)settle_cuts(w, f);
        int saved = save(w);
        return saved == OUTCOME_DONE ? code : saved;
    }
    int told = tell(w, EVENT_FAULT, FAULT_BEGINS, FAULT_IS);
    halt_at("make-told");
    told = told == OUTCOME_DONE ? save(w) : told;
    if (told != OUTCOME_DONE) {
        outcome_progress("the fault was still injected, and is in the list of faults");
    }
    return code == OUTCOME_DONE ? told : code;
}

/* Refuse a fault that cannot take effect: a dead process cannot die, and a hung one cannot handle
 * SIGTERM. */
static int admit(struct work *w, const struct fault *f)
{
    char next[2 * NAME_LEN + 32];
    struct proc_pid pid;
    const char *is = injection_already(w->desk, w->cluster, f);
    if (is != NULL) {
        snprintf(next, sizeof next, "rehome start %s", f->target);
        return outcome_error(OUTCOME_EXISTS, next, "%s is %s already", f->target, is);
    }
    for (uint32_t i = 0; i < w->all.n; i++) {
        const struct fault *other = &w->all.at[i];
        char text[FAULTS_TEXT_LEN];
        /* Whoever waits for a disk does not die, nor stop, until it answers. */
        bool held =
            other->kind == FAULT_DISK_STALL && is_felt(f) && strcmp(other->target, f->target) == 0;
        if (held || degrade_clashes(f, other)) {
            faults_text(&w->cluster->topology, other, text);
            snprintf(next, sizeof next, "rehome heal %u", other->id);
            return outcome_error(OUTCOME_EXISTS, next, "fault %u is in the way: %s (%s)", other->id,
                                 text, fault_word(other->kind));
        }
    }
    if (f->kind == FAULT_STOP && proc_read(w->cluster, f->target, &pid) == PROC_STATE_STOPPED) {
        snprintf(next, sizeof next, "rehome kill %s --how crash", f->target);
        return outcome_error(OUTCOME_TIMEOUT, next, "%s is hung, and cannot handle SIGTERM",
                             f->target);
    }
    return OUTCOME_DONE;
}

static int make_one(struct work *w, struct fault *fault)
{
    int code = tick_interrupted() ? outcome_error(OUTCOME_INTERRUPTED, NULL,
                                                  "interrupted before anything was broken")
                                  : admit(w, fault);
    code = code == OUTCOME_DONE ? fault_log_room(w->cluster) : code;
    if (code != OUTCOME_DONE) {
        return code;
    }
    fault->id = ++w->all.last_id;
    fault->cut.id = fault->id;
    fault->step = FAULT_BEGINS;
    fault->told = fault_log_size(w->cluster);
    fault->at_us = tick_now_us();
    fault->wall_us = tick_wall_us();
    struct fault *f = faults_add(&w->all, fault);
    code = faults_save(w->cluster, &w->all);
    if (code == OUTCOME_DONE) {
        code = make_noted(w, f, fault);
        fault->step = FAULT_IS;
    }
    return code;
}

int break_make(struct operator_desk *o, const struct cluster *c, struct fault *fault)
{
    struct work w;
    int code = begin(&w, o, c);
    code = code == OUTCOME_DONE ? make_one(&w, fault) : code;
    /* Under the lock: until it is gone, the next one would kill it again. */
    if (code == OUTCOME_DONE && is_felt(fault) && !takes_effect(&w, fault, STOP_MS)) {
        char next[2 * NAME_LEN + 32];
        snprintf(next, sizeof next, "rehome kill %s --how crash", fault->target);
        code = outcome_error(OUTCOME_TIMEOUT, next, "%s did not exit", fault->target);
    }
    end(&w);
    return code;
}

/* -- To undo some. -- */

/* One fault after the other; a network that could not be mended is broken as before. */
static int undo_each(struct work *w)
{
    int code = OUTCOME_DONE;
    for (uint32_t i = 0; i < w->all.n; i++) {
        struct fault *f = &w->all.at[i];
        if (f->step != FAULT_ENDS) {
            continue;
        }
        code = code == OUTCOME_DONE ? injection_undo(w->desk, w->cluster, &w->all, f) : code;
        f->step = code != OUTCOME_DONE && is_around(f) ? FAULT_IS : f->step;
    }
    return code;
}

/* All that a process that was started anew has no more, and whatever else is not so any more. */
static void see_what_is_over(struct work *w, const char *target, bool fresh)
{
    for (uint32_t i = 0; i < w->all.n; i++) {
        struct fault *f = &w->all.at[i];
        if (!is_around(f) && strcmp(f->target, target) == 0) {
            bool over = fresh || !injection_is_so(w->desk, w->cluster, f);
            f->step = over ? FAULT_ENDS : FAULT_IS;
        }
    }
}

/* A node that answers has no rotten log: somebody has put it aside. */
static int end_rot(struct work *w, const char *target)
{
    for (uint32_t i = 0; i < w->all.n; i++) {
        struct fault *f = &w->all.at[i];
        if (f->kind == FAULT_ROT && f->step == FAULT_IS && strcmp(f->target, target) == 0) {
            f->step = FAULT_ENDS;
            return degrade_undo(w->cluster, f);
        }
    }
    return OUTCOME_DONE;
}

/* Somebody else's fault keeps it from answering. */
static bool is_silenced(const struct work *w, const char *target)
{
    for (uint32_t i = 0; i < w->all.n; i++) {
        const struct fault *f = &w->all.at[i];
        if (f->step == FAULT_IS && strcmp(f->target, target) == 0 &&
            (fault_survived(f->kind) || f->kind == FAULT_DISK_STALL)) {
            return true;
        }
    }
    return false;
}

/* Those that are at FAULT_ENDS are undone, all of them faults of one process, or one cut. With
 * `wake`, whatever else the process lacks is brought back. */
static int undo(struct work *w, struct proc_id target, bool wake, enum service service)
{
    const char *name = topology_name(&w->cluster->topology, target);
    struct proc_pid before, after;
    int code = OUTCOME_DONE;
    bool some = false, degraded = false;
    for (uint32_t i = 0; i < w->all.n; i++) {
        const struct fault *f = &w->all.at[i];
        some = some || f->step == FAULT_ENDS;
        degraded = degraded || (f->step == FAULT_ENDS && faults_degrades(f->kind));
    }
    code = some ? faults_save(w->cluster, &w->all) : code;
    if (code != OUTCOME_DONE) {
        return code;
    }
    halt_at("undo-noted");
    if (proc_id_some(target)) {
        (void)proc_read(w->cluster, name, &before);
    }
    code = undo_each(w);
    code = code == OUTCOME_DONE && wake ? injection_wake(w->cluster, target) : code;
    halt_at("undo-done");
    bool fresh = proc_id_some(target) && proc_read(w->cluster, name, &after) == PROC_STATE_ALIVE &&
                 (after.pid != before.pid || after.started != before.started);
    code = code == OUTCOME_DONE && fresh ? degrade_again(w->cluster, &w->all, target) : code;
    /* The end of a fault of its disk or clock brings back nobody whom something else keeps down. */
    bool stays_down = degraded && proc_id_some(target) && !fresh &&
                      proc_read(w->cluster, name, &after) == PROC_STATE_DEAD;
    if (code == OUTCOME_DONE && proc_id_some(target) && !stays_down && !is_silenced(w, name)) {
        code = injection_wait_answer(w->desk, w->cluster, target);
        code = code == OUTCOME_DONE ? end_rot(w, name) : code;
        if (code == OUTCOME_DONE && wake && !fresh) {
            code = injection_start_services(w->desk, w->cluster, target, service);
        }
    }
    see_what_is_over(w, name, fresh);
    int told = tell(w, EVENT_HEAL, FAULT_ENDS, FAULT_OVER);
    halt_at("undo-told");
    told = told == OUTCOME_DONE ? save(w) : told;
    return code == OUTCOME_DONE ? told : code;
}

int break_undo(struct operator_desk *o, const struct cluster *c, uint32_t id)
{
    struct work w;
    int code = begin(&w, o, c);
    struct fault *f = code == OUTCOME_DONE ? faults_find(&w.all, id) : NULL;
    if (f != NULL) {
        f->step = FAULT_ENDS;
        f->told = fault_log_size(c);
        code = undo(&w, topology_proc_named(&c->topology, f->target), false, SERVICE_NONE);
    }
    end(&w);
    return code;
}

int break_start(struct operator_desk *o, const struct cluster *c, struct proc_id target,
                enum service service)
{
    struct work w;
    int code = begin(&w, o, c);
    const char *name = topology_name(&c->topology, target);
    for (uint32_t i = 0; i < w.all.n && code == OUTCOME_DONE; i++) {
        struct fault *f = &w.all.at[i];
        bool meant = service == SERVICE_NONE || f->service == service;
        if (!faults_degrades(f->kind) && strcmp(f->target, name) == 0 && meant) {
            f->step = FAULT_ENDS;
            f->told = fault_log_size(c);
        }
    }
    code = code == OUTCOME_DONE ? undo(&w, target, true, service) : code;
    end(&w);
    return code;
}
