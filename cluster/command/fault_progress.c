#include "cluster/command/fault_progress.h"

#include "cluster/lab/breaking/admission.h"
#include "cluster/lab/breaking/break.h"
#include "cluster/lab/breaking/narrate.h"
#include "cluster/lab/host/disk/controller_wait.h"
#include "cluster/lab/host/disk/disk_loss.h"
#include "cluster/lab/host/process/proc_remote.h"
#include "cluster/lab/host/process/slowdown.h"
#include "cluster/lab/query/cluster_view_outage.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/tick.h"
#include "node/base/design.h"
#include "node/base/memory.h"
#include "node/base/proc_set.h"

#define SETTLE_MS  10000
#define POLL_MS    30
#define LEASE_MS   5000
#define PATIENT_MS 2000 /* for the answer of a process that waits for a slow disk */

/* Whether the PG pair has an active side whose CTI Manager is up. After that node loses power, the
 * side stays active until it detects the loss. */
static bool is_controlled(const struct cluster_status *s, const struct topology *t, uint32_t pair)
{
    struct proc_id side = cluster_status_active(s, t, pair);
    return proc_id_some(side) &&
           s->procs[topology_proc_of(t, side)->ctimanager_node.v - 1].state == CLUSTER_STATUS_UP;
}

/* Whether some member serves without a quorum, under the policy `islands`. */
static bool has_island(const struct view *s)
{
    const struct topology *t = &s->cluster.topology;
    PROC_SET_EACH (id, proc_set_all(t)) {
        if (cluster_status_serves(&s->cluster_status, t, id) &&
            !s->cluster_status.procs[id.v - 1].node.lease) {
            return true;
        }
    }
    return false;
}

/* Survey the cluster. It has settled if Raft has a leader, every device is at its home node or
 * busy in a call, and every PG pair that still runs has a working active side. An island needs no
 * leader, and its devices may be unable to reach their homes, so any node will do. */
static bool has_settled(struct view *s, uint32_t survey_ms)
{
    const struct topology *t = &s->cluster.topology;
    struct cluster_status_homes homes;

    status_poll_run(s->client, &s->cluster, survey_ms, &s->cluster_status);
    const bool island = has_island(s);
    if ((!island && !proc_id_some(s->cluster_status.leader)) ||
        status_poll_homes(s->client, &s->cluster, &s->cluster_status, &homes) != ERR_OK) {
        return false;
    }

    bool settled = cluster_status_on_the_way(&s->cluster_status, &homes) == 0;
    if (island) {
        settled =
            homes.registered - homes.sip_registered + homes.away_busy >= homes.total - homes.sip;
    }
    for (uint32_t i = 0; i < t->procs_n && settled; i++) {
        const struct topology_proc *p = &t->procs[i];
        const bool runs = s->cluster_status.procs[i].state != CLUSTER_STATUS_DOWN;
        settled = p->kind != PROC_PG || !runs || is_controlled(&s->cluster_status, t, p->pair);
    }
    return settled;
}

/* The quorum is lost, every lease has expired and no island serves, so no recovery can follow. */
static bool is_stranded(const struct view *s)
{
    const struct cluster_status *v = &s->cluster_status;
    bool leased = false;
    for (uint32_t i = 0; i < s->cluster.topology.procs_n; i++) {
        leased = leased || (v->procs[i].state == CLUSTER_STATUS_UP && v->procs[i].node.lease);
    }

    return v->nodes_up * 2 <= v->nodes && !leased && !has_island(s);
}

/* Whether the cluster will stay as it is. The quick surveys take a slow process for a hung one. */
static bool is_final(struct view *s, struct site_outage *ret_outage)
{
    const bool settled = has_settled(s, PATIENT_MS) || is_stranded(s);
    *ret_outage = cluster_view_outage(s);
    return settled && !ret_outage->recovers;
}

/* Print who has no service, or what else the cluster still lacks. */
static void print_end(struct view *s, bool final, const struct site_outage *outage)
{
    if (final && has_island(s)) {
        outcome_progress("each node without a quorum goes on as an island: it serves the phones "
                         "that reach it, and its new registrations are provisional");
    }

    if (outage->text[0] != '\0') {
        outcome_progress("%s", outage->text);
        outcome_advice("next:", outage->recovers ? "rehome status" : "rehome heal");
    } else if (final && has_island(s)) {
        outcome_advice("next:", "rehome heal");
    } else if (!final || is_stranded(s)) {
        struct cluster_status_homes homes;
        char why[CLUSTER_STATUS_WHY_LEN];
        cluster_view_homes(s, &homes);
        if (!cluster_status_healthy(&s->cluster_status, &s->cluster.topology, &homes, why)) {
            outcome_progress("nobody lacks service, but %s", why);
            outcome_advice("next:", "rehome status");
        }
    }
}

static void watch(struct view *s, int64_t t0_us, uint32_t steady_ms, int64_t over, bool quiet)
{
    int64_t until = tick_now_us() + (int64_t)SETTLE_MS * 1000 * slowdown_of(&s->cluster.topology);
    int64_t settled_since = 0;
    bool final = false;
    struct site_outage outage;
    struct narrate *u = narrate_new(&s->cluster, t0_us, quiet);

    tick_catch_interrupts();
    while (tick_now_us() < until && tick_now_us() < over && !tick_interrupted()) {
        const bool settled = has_settled(s, POLL_MS * 5) || is_stranded(s);
        narrate_step(u);

        if (!settled) {
            settled_since = 0;
        } else if (settled_since == 0) {
            settled_since = tick_now_us();
        }
        if (settled && tick_now_us() - settled_since > (int64_t)steady_ms * 1000 &&
            !narrate_awaits_sip(u)) {
            final = quiet || is_final(s, &outage);
        }
        if (final) {
            break;
        }

        tick_sleep_ms(POLL_MS * slowdown_of(&s->cluster.topology));
    }

    narrate_end(u);
    narrate_free(&u);

    /* A fault whose time is over must be undone at once. */
    if (quiet || (!final && (tick_interrupted() || tick_now_us() >= over))) {
        return;
    }
    if (!final) {
        final = is_final(s, &outage);
    }
    print_end(s, final, &outage);
}

void fault_progress_watch(struct view *s, int64_t t0_us, uint32_t steady_ms, uint32_t for_ms,
                          bool quiet)
{
    const int64_t over_us = for_ms > 0 ? t0_us + (int64_t)for_ms * 1000 : INT64_MAX;

    machines_hurry(over_us);
    watch(s, t0_us, steady_ms, over_us, quiet);
    machines_hurry(0);
}

/* How long the phones may take to detect a network cut by missed keepalives, plus a margin. */
static uint32_t notice_ms(const struct topology *t)
{
    int64_t us = topology_silence(t).us;
    return (uint32_t)(us / 1000) + FAULT_PROGRESS_STEADY_MS;
}

void fault_progress_lease(struct view *s, struct proc_id id)
{
    int64_t until = tick_now_us() + (int64_t)LEASE_MS * 1000 * slowdown_of(&s->cluster.topology);
    const struct topology_proc *p = topology_proc_of(&s->cluster.topology, id);

    tick_catch_interrupts();
    while (p->kind == PROC_NODE && tick_now_us() < until && !tick_interrupted()) {
        status_poll_run(s->client, &s->cluster, POLL_MS * 5, &s->cluster_status);
        if (s->cluster_status.procs[id.v - 1].node.lease ||
            cluster_status_spare(&s->cluster_status, &s->cluster.topology, id) ||
            s->cluster_status.nodes_up * 2 <= s->cluster_status.nodes) {
            return;
        }
        tick_sleep_ms(POLL_MS * slowdown_of(&s->cluster.topology));
    }
}

int fault_progress_lost_disks(struct view *s)
{
    const struct topology *t = &s->cluster.topology;
    if (disk_loss_find(&s->cluster, design_nodes(t) | design_kind(t, PROC_ICM)) == 0) {
        return OUTCOME_DONE;
    }

    status_poll_run(s->client, &s->cluster, PATIENT_MS, &s->cluster_status);
    TRY(admission_explain(&s->cluster, &s->cluster_status));
    controller_wait_explain(&s->cluster, &s->cluster_status);
    return OUTCOME_DONE;
}

void fault_progress_undone(const struct cluster *c, const struct faults *before)
{
    struct faults now;
    const bool known = faults_read(c, &now) == OUTCOME_DONE;

    for (uint32_t i = 0; i < before->n && known; i++) {
        const struct fault *f = &before->at[i];
        if (faults_find(&now, f->id) == NULL) {
            char text[FAULTS_TEXT_LEN];
            faults_text(&c->topology, f, text);
            outcome_progress("fault %u was still undone: %s", f->id, text);
        }
    }
    faults_free(&now);
}

bool fault_progress_until(int64_t until_us)
{
    tick_catch_interrupts();
    while (tick_now_us() < until_us && !tick_interrupted()) {
        tick_sleep_ms(POLL_MS);
    }

    const bool whole = !tick_interrupted();
    tick_forget_interrupt();
    return whole;
}

/* Find the machines that have fallen silent, so that the undoing does not wait for them. */
static void call_roll(const struct cluster *c)
{
    struct proc_pid pid;
    machines_hurry(tick_now_us());
    proc_remote_changed();
    PROC_SET_EACH (id, proc_set_all(&c->topology)) {
        (void)proc_read(c, topology_name(&c->topology, id), &pid);
    }
    machines_hurry(0);
}

/* Wait for these machines. One that has failed is asked anew, because that may be long ago. */
static void await_machines(const struct cluster *c, uint64_t procs)
{
    PROC_SET_EACH (id, procs & proc_remote_unreached(c)) {
        machines_forget(c, id);
        proc_remote_changed();
    }
    machines_await_late(c, procs);
}

int fault_progress_undo(const struct view *s, const struct fault *faults, uint32_t n)
{
    const struct cluster *c = &s->cluster;
    if (backend_of(c)->away) {
        call_roll(c);
    }

    int code = OUTCOME_DONE;
    for (uint32_t i = n; i-- > 0;) {
        if (!faults_has_parts(&faults[i])) {
            await_machines(c, faults_affected(&c->topology, &faults[i]));
        }

        const int one = break_undo(s->client, c, faults[i].id);
        if (code == OUTCOME_DONE) {
            code = one;
        }
    }

    /* A late machine may only have been busy. */
    await_machines(c, machines_behind(c));
    break_catch_up(c);
    return code;
}

int fault_progress_follow(struct view *s, const struct options *o, const struct fault *f,
                          uint32_t for_ms)
{
    const struct topology *t = &s->cluster.topology;
    if (!o->no_wait) {
        fault_progress_watch(s, f->at_us, notice_ms(t), for_ms, o->quiet);
    }

    if (for_ms > 0) {
        (void)fault_progress_until(f->at_us + (int64_t)for_ms * 1000);
        outcome_need(fault_progress_undo(s, f, 1));
    }

    if (for_ms > 0 && !o->no_wait) {
        const uint64_t affected = faults_affected(t, f) & proc_set_all(t);
        PROC_SET_EACH (id, affected) {
            fault_progress_lease(s, id);
        }
    }

    if (o->json) {
        char undo[FAULTS_TEXT_LEN], aimed[ADVICE_MAX];
        json_t *made = faults_one_json(t, f);
        faults_undo(f, undo);
        json_object_set_new(made, "schema", json_integer(1));
        json_object_set_new(made, "undo", json_string(advice_aimed(undo, aimed)));
        table_json(made);
    }

    return OUTCOME_DONE;
}
