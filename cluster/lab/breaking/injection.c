#include "cluster/lab/breaking/injection.h"

#include "cluster/lab/breaking/admission.h"
#include "cluster/lab/breaking/degrade.h"
#include "cluster/lab/breaking/reconcile.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/machine/firewall.h"
#include "cluster/lab/host/machine/machines.h"
#include "cluster/lab/host/process/proc.h"
#include "cluster/lab/host/process/proc_local.h"
#include "cluster/lab/host/process/proc_remote.h"
#include "cluster/lab/host/process/slowdown.h"
#include "cluster/lab/host/workdir/retry_note.h"
#include "cluster/lab/operator/membership.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/tick.h"
#include "node/base/design.h"
#include "node/base/proc_set.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ORDER_MS  3000
#define ANSWER_MS 5000
#define ASK_MS    200
#define POLL_MS   20

static struct proc_id target_of(const struct cluster *c, const struct fault *f)
{
    return topology_proc_named(&c->topology, f->target);
}

static enum membership membership_before(const struct fault *f)
{
    return f->standby ? MEMBERSHIP_STANDBY : MEMBERSHIP_VOTER;
}

/* Whether the last request to the target's machine failed, so that its state is only a guess. */
static bool is_unreached(const struct cluster *c, const struct fault *f)
{
    return backend_of(c)->away && machines_is_silent(c, target_of(c, f)) &&
           !machines_is_off(c, f->target);
}

/* The end of an undo that seems to have nothing to do. */
static int check_reached(const struct cluster *c, const struct fault *f)
{
    if (is_unreached(c, f)) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome status; then rehome heal",
                             "cannot undo fault %u: the machine %s cannot be reached", f->id,
                             f->target);
    }
    return OUTCOME_DONE;
}

/* -- Processes and their services. -- */

static int order_service(struct operator_client *o, struct proc_id target, enum service service,
                         enum op_verb verb)
{
    struct msg *m = memory_new(1, sizeof *m);
    m->kind = MSG_OP_COMMAND;
    m->op_command.verb = (uint32_t)verb;
    m->op_command.service = (uint32_t)service;
    int code = operator_order(o, target, m, ORDER_MS, NULL);
    free(m);
    return code;
}

/* The caller frees it. */
static struct msg *entry_order_new(const struct fault *f, bool lost)
{
    struct msg *m = memory_new(1, sizeof *m);
    m->kind = MSG_OP_COMMAND;
    m->op_command.verb = OP_VERB_ENTRY;
    m->op_command.value = lost;
    snprintf(m->op_command.text, sizeof m->op_command.text, "%s", f->entry);
    return m;
}

void injection_share_entry(struct operator_client *o, const struct cluster *c,
                           const struct fault *f, bool lost)
{
    struct msg *m = entry_order_new(f, lost);
    PROC_SET_EACH (id, design_kind(&c->topology, PROC_FLEET)) {
        struct proc_pid pid;
        if (!proc_id_eq(id, target_of(c, f)) &&
            proc_read(c, topology_name(&c->topology, id), &pid) == PROC_STATE_ALIVE) {
            (void)operator_ask_one(o, id, m, ORDER_MS);
        }
    }
    free(m);
}

static int order_entry(struct operator_client *o, const struct cluster *c, const struct fault *f,
                       bool lost)
{
    struct proc_pid pid;
    int code = OUTCOME_DONE;
    if (proc_read(c, f->target, &pid) != PROC_STATE_DEAD) {
        struct msg *m = entry_order_new(f, lost);
        code = operator_order(o, target_of(c, f), m, ORDER_MS, NULL);
        free(m);
    }

    injection_share_entry(o, c, f, lost);
    return code;
}

/* Ask one process for its status. */
static enum err ask_status(struct operator_client *o, struct proc_id target, uint32_t timeout_ms,
                           struct msg *ret)
{
    struct operator_ask *ask = memory_new(1, sizeof *ask);
    ask->to = target;
    ask->question.kind = MSG_OP_STATUS;
    operator_ask(o, ask, 1, timeout_ms);
    *ret = ask->answer;
    enum err err = ask->err;
    free(ask);
    return err;
}

static int start(const struct cluster *c, struct proc_id id)
{
    if (proc_set_has(faults_on_disks(c), id)) {
        return proc_start_unmarked(c, id, admission_of_start);
    }
    return proc_start(c, id, admission_of_start);
}

int injection_wake(const struct cluster *c, struct proc_id target)
{
    struct proc_pid pid;
    const char *name = topology_name(&c->topology, target);
    enum proc_state state = proc_read(c, name, &pid);
    if (state == PROC_STATE_DEAD) {
        retry_note_remove(c, RETRY_NOTE_DOWN); /* what happens from now on must be judged, too */
        return start(c, target);
    }
    if (state == PROC_STATE_STOPPED && !proc_signal(c, name, SIGCONT, NULL)) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome status", "%s does not run", name);
    }
    return OUTCOME_DONE;
}

int injection_wait_answer(struct operator_client *o, const struct cluster *c, struct proc_id target,
                          bool may_exit)
{
    int64_t until = tick_now_us() + (int64_t)ANSWER_MS * 1000 * slowdown_of(&c->topology);
    const struct topology_proc *p = topology_proc_of(&c->topology, target);
    struct proc_pid pid;
    struct msg *answer = memory_new(1, sizeof *answer);

    /* A recorder has no OPERATOR link, and cannot be asked. */
    int code = p->kind == PROC_RECORDER ? OUTCOME_DONE : OUTCOME_TIMEOUT;
    while (code == OUTCOME_TIMEOUT && tick_now_us() < until && !tick_interrupted()) {
        if (ask_status(o, target, ASK_MS, answer) == ERR_OK) {
            code = OUTCOME_DONE;
        } else if (proc_read(c, p->name, &pid) == PROC_STATE_DEAD) {
            char then[NAME_LEN + sizeof "rehome start "];
            snprintf(then, sizeof then, "rehome start %s", p->name);
            code = may_exit ? OUTCOME_DONE : proc_report_exit(c, p->name, then);
        } else {
            tick_sleep_ms(POLL_MS);
        }
    }
    free(answer);

    if (code == OUTCOME_TIMEOUT && tick_interrupted()) {
        return outcome_error(OUTCOME_INTERRUPTED, "rehome status", "interrupted before %s answered",
                             p->name);
    }
    if (code == OUTCOME_TIMEOUT) {
        TRY(firewall_check(c, target));
        return outcome_error(OUTCOME_TIMEOUT, "look at its log", "%s does not answer", p->name);
    }
    return code;
}

int injection_start_services(struct operator_client *o, const struct cluster *c,
                             struct proc_id target, enum service service)
{
    const struct topology_proc *p = topology_proc_of(&c->topology, target);
    struct msg *m = memory_new(1, sizeof *m);
    if (p->kind == PROC_NODE) {
        err_ignore(ask_status(o, target, ORDER_MS, m), "without an answer the order fails, too");
    }

    const struct members known = {m->op_node_status.voters, m->op_node_status.standbys};
    const bool serves = known.voters == 0 || members_of(known, target) != MEMBERSHIP_SPARE;
    bool callmanager = serves && p->callmanager && !m->op_node_status.callmanager;
    bool ctimanager = serves && p->ctimanager && !m->op_node_status.ctimanager;
    free(m);

    if (p->kind == PROC_NODE && callmanager && service != SERVICE_CTIMANAGER) {
        TRY(order_service(o, target, SERVICE_CALLMANAGER, OP_VERB_SERVICE_START));
    }
    if (p->kind == PROC_NODE && ctimanager && service != SERVICE_CALLMANAGER) {
        TRY(order_service(o, target, SERVICE_CTIMANAGER, OP_VERB_SERVICE_START));
    }
    return OUTCOME_DONE;
}

static bool lacks_service(struct operator_client *o, const struct cluster *c, const struct fault *f,
                          bool if_unknown)
{
    bool lacks = if_unknown;
    struct msg *m = memory_new(1, sizeof *m);
    if (ask_status(o, target_of(c, f), ORDER_MS, m) == ERR_OK) {
        lacks = f->service == SERVICE_CALLMANAGER ? !m->op_node_status.callmanager
                                                  : !m->op_node_status.ctimanager;
    }
    free(m);
    return lacks;
}

/* -- Injecting and undoing. -- */

static int send_signal(const struct cluster *c, struct fault *f, int number)
{
    const int64_t ordered_us = f->at_us;
    const bool sent = proc_signal(c, f->target, number, &f->at_us);
    f->wall_us += f->at_us - ordered_us;
    if (sent) {
        return OUTCOME_DONE;
    }

    TRY(proc_remote_check_reached(c, proc_set_of(target_of(c, f)), "send the signal"));
    return outcome_error(OUTCOME_UNREACHABLE, "rehome status", "%s does not run", f->target);
}

/* The state in which this kind of fault leaves a process. */
static enum proc_state state_after(enum fault_kind kind)
{
    return fault_row(kind)->life == FAULT_LIFE_SLEEPS ? PROC_STATE_STOPPED : PROC_STATE_DEAD;
}

/* Start the target, and return whether it exits because its log is damaged. On another machine only
 * the exit is known; systemd reports it as a failed start. */
static bool refuses(const struct cluster *c, const struct fault *f, uint32_t within_ms)
{
    struct proc_pid pid;
    long log_from = 0;
    int ended = OUTCOME_DATA;
    if (start(c, target_of(c, f)) != OUTCOME_DONE) {
        return backend_of(c)->away;
    }

    bool gone = proc_wait_gone(c, f->target, within_ms);
    (void)proc_read(c, f->target, &pid);
    (void)proc_local_ended(&pid, &log_from, &ended);
    return gone && ended == OUTCOME_DATA;
}

/* Kill the node, change a byte of its log, and start it again. It must refuse to run. */
static int rot(const struct cluster *c, struct fault *f)
{
    struct proc_pid pid;
    const uint32_t patience_ms = ANSWER_MS * slowdown_of(&c->topology);
    if (proc_read(c, f->target, &pid) != PROC_STATE_DEAD) {
        TRY(send_signal(c, f, SIGKILL));
    }
    if (!proc_wait_gone(c, f->target, patience_ms)) {
        return outcome_error(OUTCOME_IO, "rehome status", "%s did not exit", f->target);
    }

    TRY(degrade_rot(c, f, true));
    if (!refuses(c, f, patience_ms)) {
        return outcome_error(OUTCOME_TIMEOUT, "rehome heal",
                             "%s did not refuse its damaged log: it is running, or exited for "
                             "another reason",
                             f->target);
    }
    return OUTCOME_DONE;
}

int injection_make(struct operator_client *o, const struct cluster *c, const struct faults *all,
                   struct fault *f)
{
    switch (f->kind) {
    case FAULT_CRASH:
        return send_signal(c, f, SIGKILL);
    case FAULT_STOP:
        return send_signal(c, f, SIGTERM);
    case FAULT_HANG:
        return send_signal(c, f, SIGSTOP);
    case FAULT_POWER:
        return backend_of(c)->power(c, target_of(c, f), false);
    case FAULT_SERVICE_CRASH:
        return order_service(o, target_of(c, f), f->service, OP_VERB_SERVICE_CRASH);
    case FAULT_SERVICE_STOP:
        return order_service(o, target_of(c, f), f->service, OP_VERB_SERVICE_STOP);
    case FAULT_UNPLUG:
    case FAULT_PARTITION:
    case FAULT_ONE_WAY:
    case FAULT_PRIVATE:
    case FAULT_SLOW:
    case FAULT_DISK_SLOW:
    case FAULT_DISK_STALL:
    case FAULT_DISK_FULL:
    case FAULT_DISK_ERROR:
    case FAULT_DISK_READ_ONLY:
    case FAULT_CLOCK:
    case FAULT_STARVE_CPU:
    case FAULT_STARVE_MEMORY:
        return reconcile_fault(c, all, f);
    case FAULT_ROT:
        return rot(c, f);
    case FAULT_REMOVE:
        return membership_leave(o, c, target_of(c, f), false);
    case FAULT_REPLACE:
        TRY(membership_leave(o, c, target_of(c, f), true));
        return reconcile_hosts(c, all, proc_set_of(target_of(c, f))); /* it was restarted */
    case FAULT_ENTRY:
        return order_entry(o, c, f, true);
    case FAULT_NONE:
    case FAULT_COUNT:
        break;
    }
    UNREACHABLE("every kind of fault is listed");
}

/* Restart a process that died of the fault `f`, unless another active fault keeps it down. */
static int revive(const struct cluster *c, const struct faults *all, const struct fault *f)
{
    struct proc_pid pid;
    bool stays = f->kind == FAULT_CLOCK || proc_read(c, f->target, &pid) != PROC_STATE_DEAD;
    for (uint32_t i = 0; i < all->n; i++) {
        const struct fault *other = &all->at[i];
        const struct fault_row *row = fault_row(other->kind);
        bool ends = (row->target == FAULT_TARGET_PROCESS && row->life == FAULT_LIFE_ENDS) ||
                    faults_blocks_disk(other->kind);
        stays =
            stays || (other->step == FAULT_ACTIVE && ends && strcmp(other->target, f->target) == 0);
    }
    return stays ? OUTCOME_DONE : start(c, target_of(c, f));
}

/* Fail if the target is down or hung, before half of an undo is done. */
static int check_running(const struct cluster *c, const struct fault *f, const char *in_order_to)
{
    struct proc_pid pid;
    const enum proc_state state = proc_read(c, f->target, &pid);
    if (state == PROC_STATE_ALIVE) {
        return OUTCOME_DONE;
    }

    char next[NAME_LEN + sizeof "rehome start "];
    snprintf(next, sizeof next, "rehome start %s", f->target);
    return outcome_error(OUTCOME_UNREACHABLE, next, "%s is %s, and cannot %s", f->target,
                         state == PROC_STATE_DEAD ? "down" : "hung", in_order_to);
}

static int undo_degrading(struct operator_client *o, const struct cluster *c,
                          const struct faults *all, const struct fault *f)
{
    const int code = f->kind == FAULT_ROT ? degrade_rot(c, f, false) : reconcile_fault(c, all, f);

    /* A process that gave up on a stalled disk can exit only now. Wait until it answers or has
     * exited. */
    struct proc_pid pid;
    if (o != NULL && proc_read(c, f->target, &pid) == PROC_STATE_ALIVE) {
        static const struct msg question = {.kind = MSG_OP_STATUS};
        (void)operator_ask_one(o, target_of(c, f), &question, ORDER_MS);
    }

    TRY(code);
    return is_unreached(c, f) ? OUTCOME_DONE : revive(c, all, f);
}

int injection_undo(struct operator_client *o, const struct cluster *c, const struct faults *all,
                   const struct fault *f)
{
    const struct backend *b = backend_of(c);
    struct proc_pid pid;

    if (faults_has_parts(f) || f->kind == FAULT_UNPLUG) {
        return reconcile_fault(c, all, f);
    }
    if (f->kind == FAULT_ENTRY) {
        TRY(order_entry(o, c, f, false));
        return check_reached(c, f);
    }

    if (fault_row(f->kind)->target == FAULT_TARGET_MEMBERS) {
        TRY(revive(c, all, f));
        TRY(check_running(c, f, "become a member"));
        return membership_return(o, c, target_of(c, f), membership_before(f));
    }

    if (faults_degrades(f->kind)) {
        return undo_degrading(o, c, all, f);
    }

    enum proc_state state = proc_read(c, f->target, &pid);
    if (f->service != SERVICE_NONE) {
        if (state == PROC_STATE_DEAD) {
            return check_reached(c, f); /* the service starts with its process */
        }
        TRY(check_running(c, f, "start a service"));
        return injection_start_services(o, c, target_of(c, f), f->service);
    }
    if (f->kind == FAULT_POWER) {
        TRY(b->power(c, target_of(c, f), true));
        TRY(reconcile_hosts(c, all, proc_set_of(target_of(c, f))));
        return injection_wake(c, target_of(c, f));
    }
    if (f->kind != FAULT_NONE && state == state_after(f->kind)) {
        return injection_wake(c, target_of(c, f));
    }
    return check_reached(c, f);
}

bool injection_is_active(struct operator_client *o, const struct cluster *c, const struct fault *f)
{
    const struct backend *b = backend_of(c);
    struct proc_pid pid;

    if (faults_is_cut(f)) {
        return b->counted != NULL && b->counted(c, &f->cut) >= 0;
    }
    if (fault_row(f->kind)->target == FAULT_TARGET_MEMBERS) {
        return membership_of(o, c, target_of(c, f)) < membership_before(f);
    }
    if (faults_degrades(f->kind) || f->kind == FAULT_ENTRY) {
        return true; /* it may be partly in effect, and undoing it is always safe */
    }
    if (f->kind == FAULT_UNPLUG) {
        return b->plugged != NULL && (!b->plugged(c, target_of(c, f)) || is_unreached(c, f));
    }

    enum proc_state state = proc_read(c, f->target, &pid);
    if (f->service != SERVICE_NONE) {
        return state != PROC_STATE_ALIVE || lacks_service(o, c, f, true);
    }
    return f->kind != FAULT_NONE && (state == state_after(f->kind) || is_unreached(c, f));
}

const char *injection_already(struct operator_client *o, const struct cluster *c,
                              const struct fault *f)
{
    struct proc_pid pid;
    if (faults_has_parts(f) || f->kind == FAULT_ROT) {
        return NULL;
    }

    enum proc_state state = proc_read(c, f->target, &pid);
    if (state == PROC_STATE_DEAD) {
        return "down";
    }
    if (f->service != SERVICE_NONE) {
        if (state != PROC_STATE_ALIVE || !lacks_service(o, c, f, false)) {
            return NULL;
        }
        return f->service == SERVICE_CALLMANAGER ? "without CallManager" : "without CTI Manager";
    }
    return fault_survived(f->kind) && injection_is_active(o, c, f) ? fault_row(f->kind)->done
                                                                   : NULL;
}
