/* The events of a running cluster may span days. So the reducer's state is filled from the answers
 * of the processes, and its definitions of service are applied to that. */
#include "cluster/lab/query/cluster_view_outage.h"

#include "cluster/judge/figures/site_faults.h"
#include "cluster/judge/figures/site_service.h"
#include "cluster/lab/query/recorded_run.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/ingress.h"

#include <stdlib.h>

/* Returns the processes that have answered. */
static uint64_t fill_procs(struct site_state *s, const struct cluster_status *status)
{
    uint64_t up = 0;
    s->members = status->members;

    PROC_SET_EACH (id, proc_set_all(s->topology)) {
        const struct cluster_status_proc *answer = &status->procs[id.v - 1];
        struct site_proc *p = &s->procs[id.v];
        if (answer->state != CLUSTER_STATUS_UP) {
            p->status = answer->state == CLUSTER_STATUS_DOWN ? SITE_DOWN : SITE_HUNG;
            continue;
        }

        up |= proc_set_of(id);
        p->status = SITE_UP;
        p->raft.state = (enum raft_role)answer->node.raft;
        p->life = (struct site_life){.runs = true,
                                     .callmanager = answer->node.callmanager,
                                     .ctimanager = answer->node.ctimanager,
                                     .lease = answer->node.lease,
                                     .provider = answer->pg.provider_up,
                                     .active = answer->pg.active,
                                     .mds = (enum mds_state)answer->icm.state};
    }
    return up;
}

static void apply_fault(struct site_state *s, const struct fault *f)
{
    struct site_fault fault = {.kind = f->kind, .parts = {f->cut.from, f->cut.to}};
    if (!faults_has_parts(f)) {
        fault.parts[0] = faults_affected(s->topology, f);
    }
    if (f->kind == FAULT_NONE || f->cut.net == CUT_PRIVATE) {
        return;
    }

    PROC_SET_EACH (id, proc_set_all(s->topology)) {
        s->procs[id.v].reaches &= ~site_faults_cuts(s, &fault, id);
    }
}

static void close_entries(struct site_state *s, const struct faults *faults)
{
    const struct topology *t = s->topology;
    for (uint32_t g = 0; g < t->gateways_n; g++) {
        uint32_t lost = 0;
        for (uint32_t i = 0; i < faults->n; i++) {
            const struct fault *f = &faults->at[i];
            lost |= f->kind == FAULT_ENTRY ? ingress_bit(&t->gateways[g], f->entry) : 0;
        }
        s->devices[topology_gateway(t, g).v].closed = !ingress_is_open(&t->gateways[g], lost);
    }
}

static void fill_reach(struct site_state *s, const struct view *v, uint64_t up)
{
    PROC_SET_EACH (id, up) {
        s->procs[id.v].reaches = up;
    }
    PROC_SET_EACH (side, design_kind(s->topology, PROC_PG)) {
        if (!v->cluster_status.procs[side.v - 1].pg.controller_up) {
            s->procs[side.v].reaches &= ~design_kind(s->topology, PROC_ICM);
        }
    }

    struct faults faults;
    cluster_view_faults(v, &faults);
    for (uint32_t i = 0; i < faults.n; i++) {
        apply_fault(s, &faults.at[i]);
    }
    close_entries(s, &faults);
    faults_free(&faults);
}

/* An id that the topology lacks gets the unused first row. */
static struct site_device *device_at(struct site_state *s, struct device_id id)
{
    return &s->devices[id.v <= s->devices_n ? id.v : 0];
}

/* A fleet knows where its devices are. A node knows its own route points and SIP devices. */
static void fill_devices(struct site_state *s, struct view *v, struct proc_id who)
{
    struct msg_op_device *rows = NULL;
    uint32_t n = 0;
    err_ignore(status_poll_places(v->client, who, &rows, &n),
               "a process that does not reply serves nobody");

    /* A fleet reports only how many of its phones are at a branch router. */
    uint32_t srst = v->cluster_status.procs[who.v - 1].fleet.phones_srst;
    for (uint32_t i = 0; i < n; i++) {
        struct site_device *d = device_at(s, rows[i].device);
        const bool served = rows[i].state == DEVICE_STATE_REGISTERED && rows[i].node.v <= PROCS_MAX;
        const bool here = served && proc_id_eq(rows[i].node, who);

        if (here && d->kind == SITE_NUMBERS) {
            d->holders |= proc_set_of(who);
        } else if (here && d->sip && (s->procs[who.v].life.lease || !proc_id_some(d->node))) {
            d->node = who;
        } else if (served && proc_id_eq(d->fleet, who)) {
            d->node = rows[i].node;
        } else if (srst > 0 && d->kind == SITE_PHONES && rows[i].state != DEVICE_STATE_IN_CALL) {
            d->srst = true;
            srst--;
        }
    }
    free(rows);
}

static void fill_talks(struct site_state *s, struct view *v)
{
    uint32_t n = 0;
    struct msg_op_call *legs = cluster_view_calls(v, &n);
    for (uint32_t i = 0; i < n; i++) {
        const enum leg state = (enum leg)legs[i].state;
        if (state == LEG_CONNECTED || state == LEG_HOLDING || state == LEG_HELD) {
            device_at(s, legs[i].device)->talks = true;
        }
    }
    free(legs);
}

/* `who` is a fleet, or an active PG side. */
static void fill_agents(struct site_state *s, struct view *v, struct proc_id who)
{
    const struct topology *t = s->topology;
    struct msg_op_agent *rows = NULL;
    uint32_t n = 0;
    err_ignore(status_poll_agents(v->client, who, &rows, &n),
               "its agents then count as logged out");

    for (uint32_t i = 0; i < n; i++) {
        struct site_agent *a = &device_at(s, rows[i].device)->agent;
        a->state = (enum agent_state)rows[i].state;

        /* A fleet does not say where a desktop is open; only the active side would keep it open. */
        if (proc_id_eq(a->fleet, who) && rows[i].in_service) {
            const uint32_t pair = topology_proc_of(t, (struct proc_id){a->pg})->pair;
            const struct proc_id side = cluster_status_active(&v->cluster_status, t, pair);
            const struct proc_id server =
                proc_set_first(design_desktop_servers(t, pair) & s->procs[who.v].reaches &
                               s->procs[side.v].reaches);
            a->desktop = side;
            if (proc_id_some(server)) {
                a->desktop = server;
                s->procs[server.v].life.side = side;
            }
        }

        if (proc_id_eq(a->fleet, who) || !proc_id_some(a->fleet)) {
            a->off_duty =
                a->state == AGENT_STATE_LOGGED_OFF && rows[i].reason_code != LOGOUT_PHONE_LOST;
        }
        a->since_us = v->cluster_status.at_us - rows[i].for_us;
    }
    free(rows);
}

static void fill(struct site_state *s, struct view *v)
{
    const uint64_t up = fill_procs(s, &v->cluster_status);
    fill_reach(s, v, up);
    fill_talks(s, v);

    PROC_SET_EACH (fleet, up & design_kind(s->topology, PROC_FLEET)) {
        fill_devices(s, v, fleet);
        fill_agents(s, v, fleet);
    }

    /* The PG sides come after the fleets, because a desktop that is cut off shows an old state. */
    PROC_SET_EACH (id, up) {
        const struct cluster_status_proc *p = &v->cluster_status.procs[id.v - 1];
        if (p->pg.active) {
            fill_agents(s, v, id);
        } else if (p->node.callmanager && (p->node.route_points > 0 || s->topology->sip_n > 0)) {
            fill_devices(s, v, id);
        }
    }

    s->logs_desktops = true;
    site_service_review_all(s, v->cluster_status.at_us);
    site_service_review_numbers(s, v->cluster_status.at_us);
}

struct site_outage cluster_view_outage(struct view *v)
{
    if (v->past != NULL) {
        return site_outage_of(replay_site(v->past->replay));
    }

    struct site_state *s = memory_new(1, sizeof *s);
    site_state_init(s, &v->cluster.topology);
    fill(s, v);

    struct site_outage outage = site_outage_of(s);
    site_state_deinit(s);
    free(s);

    char aimed[ADVICE_MAX]; /* a cause may name its remedy */
    snprintf(outage.text, sizeof outage.text, "%.*s", SITE_OUTAGE_LEN - 1,
             advice_aimed(outage.text, aimed));
    return outage;
}
