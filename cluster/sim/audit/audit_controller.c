#include "cluster/sim/audit/audit_controller.h"

#include "cluster/sim/audit/audit_parts.h"
#include "node/base/proc_set.h"
#include "node/base/timeouts.h"

#include <string.h>

/* NULL if the process is no running controller side. */
static struct audit_controller *controller_of(struct audit *a, struct proc_id proc)
{
    struct audit_proc *p = &a->procs[proc.v];
    return p->parts.icm != NULL ? &p->controller : NULL;
}

static bool is_duplexed(const struct audit_controller *k)
{
    return proc_id_some(k->m->peer);
}

struct instant audit_controller_now(const struct audit_controller *k)
{
    return sim_proc_clock_at(k->audit->sim_procs[k->c.proc.v], k->audit->shared->heap.now_us);
}

struct duration audit_controller_mesh_timeout(const struct audit_controller *k)
{
    const struct topology_timers *t = &k->audit->topology->timers;
    return (struct duration){timeouts_mesh_us(t)};
}

static void start(struct audit *a, struct audit_controller *k, struct proc_id self)
{
    k->audit = a;
    k->c = audit_case_of(a, self, 0);
    k->m = &a->procs[self.v].parts.icm->mds;
    k->db = sim_proc_store(a->sim_procs[self.v]);
    k->last = a->procs[self.v].last;
    audit_logger_start(k);

    uint32_t sides = 0;
    for (uint32_t i = 0; i < a->topology->procs_n; i++) {
        sides += a->topology->procs[i].kind == PROC_ICM;
    }
    audit_rule_always(k->c, is_duplexed(k) == (sides > 1),
                      "a controller side does not know its partner");
}

void audit_controller_traced(struct audit *a, const struct event *e)
{
    struct audit_controller *k = controller_of(a, e->proc);
    if (k == NULL) {
        return;
    }
    if (e->kind == EVENT_PROCESS_START) {
        start(a, k, e->proc);
    }

    k->seq = e->seq;
    audit_router_traced(k, e);
    if (is_duplexed(k)) {
        audit_mds_traced(k, e);
    }

    if (e->kind == EVENT_LINK_UP && strcmp(e->text, msg_link_name(LINK_CONTROLLER)) == 0) {
        k->linked |= proc_set_of(e->peer);
    } else if (e->kind == EVENT_LINK_DOWN && strcmp(e->text, msg_link_name(LINK_CONTROLLER)) == 0) {
        k->linked &= ~proc_set_of(e->peer);
    }
}

void audit_controller_sent(struct audit *a, struct proc_id from, struct proc_id to,
                           const struct msg *msg)
{
    struct audit_controller *k = controller_of(a, from);
    if (k == NULL || to.v > PROCS_MAX) {
        return;
    }

    if (is_duplexed(k)) {
        audit_mds_sent(k, to, msg);
    }
    if (proc_id_eq(to, k->m->peer)) {
        audit_logger_sent(k, msg);
    } else {
        audit_router_sent(k, to, msg);
    }
}

void audit_controller_stored(struct audit *a, struct proc_id by, const struct msg *msg)
{
    struct audit_controller *k = controller_of(a, by);
    if (k != NULL) {
        audit_logger_stored(k, msg);
    }
}

void audit_controller_received(struct audit *a, const struct audit_input *in)
{
    struct audit_controller *k = controller_of(a, in->at);
    if (k == NULL || in->link == LINK_OPERATOR) {
        return;
    }

    if (proc_id_eq(in->from, k->m->peer)) {
        audit_mds_received(k, in);
    } else {
        audit_router_received(k, in);
    }
}

void audit_controller_handled(struct audit *a, const struct audit_input *in)
{
    struct audit_controller *k = controller_of(a, in->at);
    if (k == NULL || in->link == LINK_OPERATOR) {
        return;
    }

    if (proc_id_eq(in->from, k->m->peer)) {
        audit_logger_handled(k, in->msg);
    } else {
        audit_router_handled(k, in);
    }
    if (is_duplexed(k)) {
        audit_mds_handled(k, in);
    }
}

void audit_controller_turn(struct audit *a, struct proc_id proc, struct instant now)
{
    struct audit_controller *k = controller_of(a, proc);
    if (k == NULL) {
        return;
    }

    audit_logger_turn(k);
    audit_router_turn(k, now);
    if (is_duplexed(k)) {
        audit_mds_turn(k, now);
    }
}
