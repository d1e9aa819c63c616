#include "cluster/lab/breaking/break.h"

#include "cluster/lab/breaking/degrade.h"
#include "cluster/lab/breaking/fault_log.h"
#include "cluster/lab/breaking/injection.h"
#include "cluster/lab/breaking/reconcile.h"
#include "cluster/lab/host/disk/disk_loss.h"
#include "cluster/lab/host/machine/machines.h"
#include "cluster/lab/host/process/proc.h"
#include "cluster/lab/host/process/slowdown.h"
#include "cluster/lab/host/workdir/cluster_lock.h"
#include "cluster/lab/operator/membership.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/tick.h"
#include "node/base/proc_set.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define STOP_MS     5000
#define POLL_MS     2
#define ENDING_MS   1000 /* how long a process may outlive the command that signalled it */
#define CATCH_UP_MS 5000 /* between tries, each of which may print an error */

/* -- Steps common to injecting and undoing. -- */

struct work {
    struct operator_client *client;
    const struct cluster *cluster;
    bool locked;
    struct faults all;
};

/* Tests kill the command here, to check that the next command finishes the interrupted work. Only a
 * build with planted bugs reads REHOME_HALT=PLACE:SIGNAL. */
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

/* Log an event for every fault at step `at`, and advance those faults to step `then`. */
static int log_and_advance(struct work *w, enum event_kind kind, enum fault_step at,
                           enum fault_step then)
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
    TRY(code);

    for (uint32_t i = 0; i < w->all.n; i++) {
        if (w->all.at[i].step == at) {
            w->all.at[i].step = then;
        }
    }
    return OUTCOME_DONE;
}

static int save(struct work *w)
{
    faults_sweep(&w->all);
    return faults_save(w->cluster, &w->all);
}

/* Whether the fault affects a network, a disk or the like, so that the state of the process does
 * not show whether it is in effect. */
static bool is_environmental(const struct fault *f)
{
    return fault_leaves_running(f->kind) || faults_degrades(f->kind) ||
           fault_row(f->kind)->life == FAULT_LIFE_ALONE;
}

/* Whether the fault ends or freezes a whole process. */
static bool halts_process(const struct fault *f)
{
    return !is_environmental(f) && f->service == SERVICE_NONE;
}

/* Whether the fault is in effect. A signal ends or freezes a process only after a moment, so this
 * waits for up to `within_ms`. */
static bool takes_effect(struct work *w, const struct fault *f, uint32_t within_ms)
{
    const int64_t until_us =
        tick_now_us() + (int64_t)within_ms * 1000 * slowdown_of(&w->cluster->topology);
    bool is = injection_is_active(w->client, w->cluster, f);
    while (!is && halts_process(f) && tick_now_us() < until_us) {
        tick_sleep_ms(POLL_MS);
        is = injection_is_active(w->client, w->cluster, f);
    }
    return is;
}

/* Find out how far a killed command got with this fault, and set its step accordingly. An event
 * that is `logged` already must not be logged again: the judges would count two faults. */
static void settle_one(struct work *w, struct fault *f, bool logged)
{
    if (f->step == FAULT_BEGINS) {
        if (logged) {
            /* The signal may be pending, and an undo would then find nothing to wake or start. */
            if (halts_process(f)) {
                (void)takes_effect(w, f, ENDING_MS);
            }
            f->step = FAULT_ACTIVE;
        } else if (!takes_effect(w, f, ENDING_MS)) {
            f->step = FAULT_OVER;
        }
    } else if (logged) {
        f->step = FAULT_OVER;
    } else {
        /* Undoing a fault of the environment is safe to repeat. */
        bool over = is_environmental(f)
                        ? injection_undo(w->client, w->cluster, &w->all, f) == OUTCOME_DONE
                        : !injection_is_active(w->client, w->cluster, f);
        f->step = over ? FAULT_ENDS : FAULT_ACTIVE;
    }
}

/* Complete or withdraw every half-done fault. If that needs an operator and `w` has none, one is
 * opened in `*ret_own`, which the caller closes. */
static int settle_all(struct work *w, struct operator_client **ret_own)
{
    const int64_t size = fault_log_size(w->cluster);
    bool some = false;
    for (uint32_t i = 0; i < w->all.n; i++) {
        struct fault *f = &w->all.at[i];
        if (f->step == FAULT_ACTIVE) {
            continue;
        }

        if (w->client == NULL && (f->service != SERVICE_NONE || f->kind == FAULT_ENTRY ||
                                  fault_row(f->kind)->target == FAULT_TARGET_MEMBERS)) {
            TRY(operator_open(w->cluster, ret_own));
            w->client = *ret_own;
        }
        settle_one(w, f, size > f->told);
        if (reconcile_covers(f)) {
            TRY(reconcile_fault(w->cluster, &w->all, f)); /* it may be half set */
        }
        some = true;
    }

    TRY(log_and_advance(w, EVENT_FAULT, FAULT_BEGINS, FAULT_ACTIVE));
    TRY(log_and_advance(w, EVENT_HEAL, FAULT_ENDS, FAULT_OVER));
    return some ? save(w) : OUTCOME_DONE;
}

static int settle(struct work *w)
{
    TRY(fault_log_check(w->cluster));

    struct operator_client *own = NULL;
    const int code = settle_all(w, &own);
    if (own != NULL) {
        operator_close(&own);
        w->client = NULL;
    }
    TRY(code);

    err_ignore(reconcile_listed(w->cluster, &w->all) == OUTCOME_DONE ? ERR_OK : ERR_IO,
               "it was printed, and must not keep a fault from being undone");
    return OUTCOME_DONE;
}

static void end(struct work *w)
{
    faults_free(&w->all);
    if (w->locked) {
        cluster_lock_release();
    }
}

/* Lock the cluster, and read its faults. From here on, ^C and a closed output pipe do not end the
 * command before its work is complete. The caller calls end(), also after an error. */
static int begin(struct work *w, struct operator_client *o, const struct cluster *c)
{
    *w = (struct work){.client = o, .cluster = c};
    TRY(cluster_lock_take(c));
    w->locked = true;
    tick_catch_interrupts();

    TRY(faults_read(c, &w->all));
    return settle(w);
}

/* Whether a machine that is behind answers again. This needs no lock, as it may take long. */
static bool has_returned(const struct cluster *c)
{
    PROC_SET_EACH (id, machines_behind(c)) {
        struct proc_pid pid;
        const char *name = topology_name(&c->topology, id);
        (void)proc_read(c, name, &pid);
        if (!machines_is_off(c, name) && !machines_is_silent(c, id)) {
            return true;
        }
    }
    return false;
}

static void settle_if_needed(const struct cluster *c, bool verify)
{
    struct work w = {.cluster = c};
    bool needed = c->up && has_returned(c);
    bool covered = false;
    (void)faults_read(c, &w.all);
    for (uint32_t i = 0; i < w.all.n; i++) {
        needed = needed || w.all.at[i].step != FAULT_ACTIVE;
        covered = covered || reconcile_covers(&w.all.at[i]);
    }

    if (needed || (verify && covered && workdir_running(&c->workdir, c->name))) {
        /* If the lock is held, the other command is still at work and was not killed. */
        w.locked = cluster_lock_try(c);
    }

    if (w.locked) {
        faults_free(&w.all);
        tick_catch_interrupts();
        if (faults_read(c, &w.all) == OUTCOME_DONE) {
            (void)settle(&w); /* it prints any error, and the next command tries again */
        }
    }
    end(&w);
}

void break_settle(const struct cluster *c)
{
    settle_if_needed(c, false);
}

void break_catch_up(const struct cluster *c)
{
    static int64_t next_us;
    if (tick_now_us() >= next_us && has_returned(c)) {
        break_settle(c);
        next_us = tick_now_us() + CATCH_UP_MS * INT64_C(1000);
    }
}

void break_verify(const struct cluster *c)
{
    settle_if_needed(c, true);
}

int break_reconcile(struct operator_client *o, const struct cluster *c)
{
    struct work w;
    int code = begin(&w, o, c);
    if (code == OUTCOME_DONE) {
        code = reconcile_hosts(c, &w.all, proc_set_all(&c->topology));
    }
    end(&w);
    return code;
}

/* -- Injecting a fault. -- */

/* Take back a fault whose injection has failed; false: it may be in effect. A failed signal had no
 * effect, and a setting of the hosts is undone. For the rest, the real state decides. */
static bool withdraw(struct work *w, struct fault *f)
{
    f->step = FAULT_OVER;
    bool over = halts_process(f) && f->kind != FAULT_POWER;
    if (reconcile_covers(f)) {
        over = reconcile_fault(w->cluster, &w->all, f) == OUTCOME_DONE;
    }

    if (!over && injection_is_active(w->client, w->cluster, f)) {
        f->step = FAULT_BEGINS;
    }
    return f->step == FAULT_OVER;
}

/* Inject `f`, which is already in the saved list. `*ret` gets a copy with the exact time. */
static int inject_listed(struct work *w, struct fault *f, struct fault *ret)
{
    halt_at("make-noted");

    /* Saving the list waits for the disk, which must not count as time after the fault. */
    f->at_us = tick_now_us();
    f->wall_us = tick_wall_us();
    int code = injection_make(w->client, w->cluster, &w->all, f);
    f->took_us = tick_now_us() - f->at_us;
    *ret = *f;
    halt_at("make-done");

    if (code != OUTCOME_DONE && withdraw(w, f)) {
        int saved = save(w);
        return saved == OUTCOME_DONE ? code : saved;
    }

    int logged = log_and_advance(w, EVENT_FAULT, FAULT_BEGINS, FAULT_ACTIVE);
    halt_at("make-told");
    if (logged == OUTCOME_DONE) {
        logged = save(w);
    }
    if (logged != OUTCOME_DONE) {
        char undo[FAULTS_TEXT_LEN];
        faults_undo(ret, undo);
        outcome_done(undo, "the fault was still injected, and is in the list of faults");
    }
    return code == OUTCOME_DONE ? logged : code;
}

/* Refuse a fault that cannot take effect: a dead process cannot die, and a hung one cannot handle
 * SIGTERM. */
static int admit(struct work *w, const struct fault *f)
{
    char next[2 * NAME_LEN + 32];
    struct proc_pid pid;
    const char *is = injection_already(w->client, w->cluster, f);
    if (is != NULL) {
        snprintf(next, sizeof next, "rehome start %s", f->target);
        return outcome_error(OUTCOME_EXISTS, next, "%s is %s already", f->target, is);
    }

    for (uint32_t i = 0; i < w->all.n; i++) {
        const struct fault *other = &w->all.at[i];
        char text[FAULTS_TEXT_LEN];
        /* A process that is blocked on a stalled disk can be neither killed nor stopped. */
        bool held = other->kind == FAULT_DISK_STALL && halts_process(f) &&
                    strcmp(other->target, f->target) == 0;
        const bool twice = f->kind == FAULT_ENTRY && strcmp(other->entry, f->entry) == 0;
        if (held || twice || degrade_clashes(f, other)) {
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

/* Note the membership that undoing a removal must restore. A spare cannot be removed. */
static int note_membership(struct work *w, struct fault *f)
{
    const struct proc_id node = topology_proc_named(&w->cluster->topology, f->target);
    const enum membership is = membership_of(w->client, w->cluster, node);
    if (is == MEMBERSHIP_SPARE) {
        return outcome_error(OUTCOME_EXISTS, "rehome raft members", "%s is a spare already",
                             f->target);
    }

    f->standby = is == MEMBERSHIP_STANDBY;
    return OUTCOME_DONE;
}

static int make_one(struct work *w, struct fault *fault)
{
    if (faults_rank(fault) == FAULTS_RANK_MEMBERS) {
        TRY(note_membership(w, fault));
    }
    TRY(fault_log_room(w->cluster));

    fault->id = ++w->all.last_id;
    fault->cut.id = fault->id;
    fault->step = FAULT_BEGINS;
    fault->told = fault_log_size(w->cluster);
    fault->at_us = tick_now_us();
    fault->wall_us = tick_wall_us();

    struct fault *f = faults_add(&w->all, fault);
    TRY(faults_save(w->cluster, &w->all));

    const int code = inject_listed(w, f, fault);
    fault->step = FAULT_ACTIVE;
    return code;
}

/* Wait under the lock: the next command would kill a process again that is still exiting. */
static int await_halt(struct work *w, const struct fault *f)
{
    if (halts_process(f) && !takes_effect(w, f, STOP_MS)) {
        char next[2 * NAME_LEN + 32];
        snprintf(next, sizeof next, "rehome kill %s --how crash", f->target);
        return outcome_error(OUTCOME_TIMEOUT, next, "%s did not exit", f->target);
    }
    return OUTCOME_DONE;
}

static int make_all(struct work *w, struct fault *faults, uint32_t n, uint32_t *ret_made)
{
    if (tick_interrupted()) {
        return outcome_error(OUTCOME_INTERRUPTED, NULL, "interrupted before anything was broken");
    }
    for (uint32_t i = 0; i < n; i++) {
        TRY(proc_check_pid_file(w->cluster, faults[i].target));
        TRY(admit(w, &faults[i]));
    }

    for (uint32_t i = 0; i < n; i++) {
        TRY(make_one(w, &faults[i]));
        (*ret_made)++;
    }
    for (uint32_t i = 0; i < n; i++) {
        TRY(await_halt(w, &faults[i]));
    }
    return OUTCOME_DONE;
}

int break_make_all(struct operator_client *o, const struct cluster *c, struct fault *faults,
                   uint32_t n, uint32_t *ret_made)
{
    struct work w;
    *ret_made = 0;
    int code = begin(&w, o, c);
    if (code == OUTCOME_DONE) {
        code = make_all(&w, faults, n, ret_made);
    }

    end(&w);
    return code;
}

int break_make(struct operator_client *o, const struct cluster *c, struct fault *fault)
{
    uint32_t made = 0;
    return break_make_all(o, c, fault, 1, &made);
}

/* -- Undoing faults. -- */

/* Undo the faults of one rank that are at FAULT_ENDS, unless `code` is an error already. A fault of
 * the environment that was not undone stays in the list as active. */
static int undo_rank(struct work *w, enum faults_rank rank, int code)
{
    for (uint32_t i = 0; i < w->all.n; i++) {
        struct fault *f = &w->all.at[i];
        if (f->step != FAULT_ENDS || faults_rank(f) != rank) {
            continue;
        }

        if (code == OUTCOME_DONE) {
            code = injection_undo(w->client, w->cluster, &w->all, f);
        }
        if (code != OUTCOME_DONE && is_environmental(f)) {
            f->step = FAULT_ACTIVE;
        }
    }
    return code;
}

static bool has_ending(const struct work *w, enum faults_rank rank)
{
    for (uint32_t i = 0; i < w->all.n; i++) {
        if (w->all.at[i].step == FAULT_ENDS && faults_rank(&w->all.at[i]) == rank) {
            return true;
        }
    }
    return false;
}

/* What an undo did to its process. */
struct undone {
    bool succeeded;
    bool restarted;
    bool rejoined; /* it is a member again */
};

/* Mark as ended the faults of the process and its services that are no longer in effect. A restart
 * ends all of them, and a node that rejoins starts all its services. */
static void mark_ended(struct work *w, const char *target, struct undone undone)
{
    for (uint32_t i = 0; i < w->all.n; i++) {
        struct fault *f = &w->all.at[i];
        if (is_environmental(f) || strcmp(f->target, target) != 0) {
            continue;
        }

        const bool over = undone.restarted || (undone.succeeded && f->step == FAULT_ENDS) ||
                          (undone.rejoined && f->service != SERVICE_NONE) ||
                          !injection_is_active(w->client, w->cluster, f);
        f->step = over ? FAULT_ENDS : FAULT_ACTIVE;
    }
}

/* End the `rot` of a node that answers again: its damaged log must have been moved away. */
static int end_rot(struct work *w, const char *target)
{
    for (uint32_t i = 0; i < w->all.n; i++) {
        struct fault *f = &w->all.at[i];
        if (f->kind == FAULT_ROT && f->step == FAULT_ACTIVE && strcmp(f->target, target) == 0) {
            f->step = FAULT_ENDS;
            return degrade_rot(w->cluster, f, false);
        }
    }
    return OUTCOME_DONE;
}

/* A fleet that has restarted has all its entries again, so their faults end. */
static void end_entries(struct work *w, const char *fleet)
{
    for (uint32_t i = 0; i < w->all.n; i++) {
        struct fault *f = &w->all.at[i];
        if (f->kind == FAULT_ENTRY && f->step == FAULT_ACTIVE && strcmp(f->target, fleet) == 0) {
            f->step = FAULT_ENDS;
            injection_share_entry(w->client, w->cluster, f, false);
        }
    }
}

/* It has also forgotten the lost entries of other fleets, on which its share of callers depends. */
static void repeat_entries(struct work *w)
{
    for (uint32_t i = 0; i < w->all.n; i++) {
        const struct fault *f = &w->all.at[i];
        if (f->kind == FAULT_ENTRY && f->step == FAULT_ACTIVE) {
            injection_share_entry(w->client, w->cluster, f, true);
        }
    }
}

/* Whether another active fault keeps the process from answering. */
static bool is_silenced(const struct work *w, const char *target)
{
    for (uint32_t i = 0; i < w->all.n; i++) {
        const struct fault *f = &w->all.at[i];
        if (f->step == FAULT_ACTIVE && strcmp(f->target, target) == 0 &&
            (fault_survived(f->kind) || f->kind == FAULT_DISK_STALL)) {
            return true;
        }
    }
    return false;
}

/* Whether another active fault of its disk may keep the process from starting. */
static bool has_blocked_disk(const struct work *w, const char *target)
{
    for (uint32_t i = 0; i < w->all.n; i++) {
        const struct fault *f = &w->all.at[i];
        if (f->step == FAULT_ACTIVE && strcmp(f->target, target) == 0 &&
            faults_blocks_disk(f->kind)) {
            return true;
        }
    }
    return false;
}

/* Whether undoing the faults at FAULT_ENDS must start the process. */
static bool ends_a_kill(const struct work *w)
{
    for (uint32_t i = 0; i < w->all.n; i++) {
        const struct fault *f = &w->all.at[i];
        if (f->step == FAULT_ENDS && halts_process(f) && !fault_survived(f->kind)) {
            return true;
        }
    }
    return false;
}

/* Wait until the process answers, if it should. With `wake` it must run; otherwise another fault
 * may keep it down, and undoing that fault will start it. */
static int await_return(struct work *w, struct proc_id target, bool wake)
{
    const char *name = topology_name(&w->cluster->topology, target);
    struct proc_pid pid;
    const bool dead = proc_read(w->cluster, name, &pid) == PROC_STATE_DEAD;
    if (is_silenced(w, name) || (dead && !wake && !ends_a_kill(w))) {
        return OUTCOME_DONE;
    }

    TRY(injection_wait_answer(w->client, w->cluster, target, !wake && has_blocked_disk(w, name)));
    if (proc_read(w->cluster, name, &pid) == PROC_STATE_DEAD) {
        return OUTCOME_DONE;
    }
    return end_rot(w, name);
}

/* Undo the faults of `target` that are at FAULT_ENDS. With `wake`, also start or continue the
 * process and start its missing `service`. */
static int restore_process(struct work *w, struct proc_id target, bool wake, enum service service,
                           struct undone *ret)
{
    const char *name = topology_name(&w->cluster->topology, target);
    struct proc_pid before, after;
    (void)proc_read(w->cluster, name, &before);

    int code = undo_rank(w, FAULTS_RANK_ENVIRONMENT, OUTCOME_DONE);
    code = undo_rank(w, FAULTS_RANK_PROCESS, code);
    if (code == OUTCOME_DONE && wake) {
        code = injection_wake(w->cluster, target);
    }
    code = undo_rank(w, FAULTS_RANK_MEMBERS, code);
    halt_at("undo-done");

    ret->rejoined = has_ending(w, FAULTS_RANK_MEMBERS);
    ret->restarted = proc_read(w->cluster, name, &after) == PROC_STATE_ALIVE &&
                     (after.pid != before.pid || after.started != before.started);
    TRY(code);
    if (ret->restarted) {
        end_entries(w, name);
        TRY(reconcile_hosts(w->cluster, &w->all, proc_set_of(target)));
    }
    TRY(await_return(w, target, wake));
    if (ret->restarted) {
        disk_loss_note_starts(w->cluster, proc_set_of(target));
    }

    const enum proc_kind kind = topology_proc_of(&w->cluster->topology, target)->kind;
    if (ret->restarted && kind == PROC_FLEET) {
        repeat_entries(w);
    }

    if (ret->restarted || ret->rejoined) {
        return OUTCOME_DONE; /* it starts its services by itself */
    }
    if (wake && !is_silenced(w, name)) {
        return injection_start_services(w->client, w->cluster, target, service);
    }
    return undo_rank(w, FAULTS_RANK_SERVICE, OUTCOME_DONE);
}

/* Undo the faults at FAULT_ENDS: either faults of the process `target`, or one fault between two
 * parts. For `wake` and `service`, see restore_process. */
static int undo(struct work *w, struct proc_id target, bool wake, enum service service)
{
    if (proc_id_some(target)) {
        TRY(proc_check_pid_file(w->cluster, topology_name(&w->cluster->topology, target)));
    }

    bool some = false;
    for (uint32_t i = 0; i < w->all.n; i++) {
        some = some || w->all.at[i].step == FAULT_ENDS;
    }
    if (some) {
        TRY(faults_save(w->cluster, &w->all));
    }
    halt_at("undo-noted");

    int code = OUTCOME_DONE;
    if (proc_id_some(target)) {
        struct undone undone = {0};
        code = restore_process(w, target, wake, service, &undone);
        undone.succeeded = code == OUTCOME_DONE;
        mark_ended(w, topology_name(&w->cluster->topology, target), undone);
    } else {
        code = undo_rank(w, FAULTS_RANK_ENVIRONMENT, code);
        halt_at("undo-done");
    }

    int logged = log_and_advance(w, EVENT_HEAL, FAULT_ENDS, FAULT_OVER);
    halt_at("undo-told");
    if (logged == OUTCOME_DONE) {
        logged = save(w);
    }
    if (code == OUTCOME_DONE && logged != OUTCOME_DONE) {
        outcome_progress("the fault was still undone; the next command records that");
    }
    return code == OUTCOME_DONE ? logged : code;
}

int break_undo(struct operator_client *o, const struct cluster *c, uint32_t id)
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

int break_start(struct operator_client *o, const struct cluster *c, struct proc_id target,
                enum service service)
{
    struct work w;
    int code = begin(&w, o, c);

    const char *name = topology_name(&c->topology, target);
    for (uint32_t i = 0; i < w.all.n && code == OUTCOME_DONE; i++) {
        struct fault *f = &w.all.at[i];
        bool meant = service == SERVICE_NONE || f->service == service || halts_process(f);
        if (!faults_degrades(f->kind) && strcmp(f->target, name) == 0 && meant) {
            f->step = FAULT_ENDS;
            f->told = fault_log_size(c);
        }
    }

    if (code == OUTCOME_DONE) {
        code = undo(&w, target, true, service);
    }
    end(&w);
    return code;
}

/* The node is a member again, and so has started its services. */
static int end_by_joining(struct work *w, const char *name)
{
    const int64_t size = fault_log_size(w->cluster);
    bool some = false;
    for (uint32_t i = 0; i < w->all.n; i++) {
        struct fault *f = &w->all.at[i];
        if (strcmp(f->target, name) == 0 && faults_rank(f) >= FAULTS_RANK_MEMBERS) {
            f->step = FAULT_ENDS;
            f->told = size;
            some = true;
        }
    }
    if (!some) {
        return OUTCOME_DONE;
    }

    TRY(faults_save(w->cluster, &w->all));
    TRY(log_and_advance(w, EVENT_HEAL, FAULT_ENDS, FAULT_OVER));
    return save(w);
}

int break_joined(struct operator_client *o, const struct cluster *c, struct proc_id node)
{
    struct work w;
    int code = begin(&w, o, c);
    if (code == OUTCOME_DONE) {
        code = end_by_joining(&w, topology_name(&c->topology, node));
    }
    end(&w);
    return code;
}

void break_note_stops(const struct cluster *c, const struct fault *faults, uint32_t n)
{
    uint64_t stopped = 0;
    for (uint32_t i = 0; i < n; i++) {
        if (faults[i].kind == FAULT_CRASH || faults[i].kind == FAULT_STOP) {
            stopped |= faults_affected(&c->topology, &faults[i]);
        }
    }

    /* Another command may be starting the process again, which marks its folder too. */
    if (stopped != 0 && cluster_lock_take(c) == OUTCOME_DONE) {
        disk_loss_note_stops(c, stopped & ~faults_on_disks(c), stopped);
        cluster_lock_release();
    }
}
