/* The audit of a PG side: against the CallManagers, its CTI Manager, its peer and the router. */
#include "cluster/sim/audit/audit_parts.h"

/* The state of a leg, as far as CTI events tell it. */
static enum leg as_reported(const struct party *p, bool point)
{
    if (p->state == LEG_HELD) {
        return LEG_CONNECTED;
    }
    return p->state == LEG_RINGBACK || (p->state == LEG_QUEUED && !point) ? LEG_DIALING : p->state;
}

/* A party that is transferred waits again, and no event says so. */
static bool shows(enum leg state, const struct party *p, bool point)
{
    return p != NULL &&
           (as_reported(p, point) == state || (as_reported(p, point) == LEG_DIALING &&
                                               (state == LEG_CONNECTED || state == LEG_HOLDING)));
}

static void look_at_peer(struct audit *a, const struct pg *pg)
{
    const struct pg_process *other = a->procs[pg->peer.v].parts.pg;
    const struct duplex *d = &pg->duplex;
    struct audit_case c = audit_case_of(a, pg->self, 0);
    audit_rule_eventually(c, AUDIT_CLEAR, d->peer_up == (other != NULL),
                          "a side is wrong about its private link");
    if (other == NULL || !d->peer_up) {
        return;
    }

    const struct pg *peer = &other->pg;
    audit_rule_soon(c, AUDIT_CLEAR,
                    d->peer_active == duplex_acts(&peer->duplex) &&
                        d->peer_provider == peer->pim.in_service &&
                        d->peer_controller == proc_id_some(peer->controller),
                    "a side is wrong about its peer");
    audit_rule_soon(c, AUDIT_CLEAR, d->highest >= peer->duplex.epoch,
                    "a side does not know the newest epoch");
    audit_rule_soon(c, AUDIT_CLEAR,
                    pg->late.n == 0 || outbox_unstored(&peer->outbox) > 0 ||
                        pg->late.rows[pg->late.first].at.us >
                            pg->now.us - 2 * (int64_t)STANDBY_ROWS_US,
                    "the standby keeps old rows");
    if (d->state != DUPLEX_ACTIVE) {
        return;
    }

    const bool synced = pg->peer_synced && peer->sync == PG_SYNC_DONE;
    c.subject = peer->opc.seq;
    audit_rule_soon(c, AUDIT_CLEAR, synced && peer->opc.seq == pg->opc.seq,
                    "the standby does not follow");
    if (synced && peer->opc.seq == pg->opc.seq && peer->opc.epoch == pg->opc.epoch &&
        !duplex_acts(&peer->duplex) && a->rules.calm >= AUDIT_CLEAR) {
        audit_opc_compare(c, &pg->opc, &peer->opc);
    }
}

/* -- The active side. -- */

static void look_at_device(struct audit *a, const struct pg *pg, const struct ctimanager *cti,
                           struct device_id id)
{
    const struct opc_device *d = &pg->opc.devices[id.v];
    const struct proc_id owner = registry_owner(cti->registry, id);
    const struct callmanager *cm = audit_calls_manager(a, owner);
    const struct audit_case c = audit_case_of(a, pg->self, id.v);

    uint32_t legs = 0;
    for (uint32_t i = cm != NULL ? cm->devices[id.v].parties : 0; i != 0; i = cm->parties[i].next) {
        legs += proc_id_eq(cm->parties[i].server, owner);
    }

    uint32_t viewed = 0;
    for (uint32_t i = cti->view.first[id.v]; i != 0; i = cti->view.legs[i].next) {
        const struct cti_view_leg *leg = &cti->view.legs[i];
        viewed++;
        audit_rule_soon(c, AUDIT_CLEAR,
                        shows(leg->state, audit_calls_party(a, owner, leg->call, id), d->point),
                        "its CTI Manager is wrong about a leg");
    }

    const bool talks = cm != NULL && cm->devices[id.v].talks_elsewhere;
    audit_rule_soon(c, AUDIT_CLEAR,
                    d->in_service == (proc_id_some(owner) && !talks) || (talks && legs > 0),
                    "a PG is wrong about the service of a device");
    audit_rule_soon(c, AUDIT_CLEAR, d->legs == legs, "a PG has a wrong number of legs at a device");
    audit_rule_soon(c, AUDIT_CLEAR, viewed == legs,
                    "its CTI Manager has a wrong number of legs at a device");
}

static void look_at_agent(struct audit *a, const struct pg *pg, const struct opc_agent *agent)
{
    const struct audit_case c = audit_case_of(a, pg->self, agent->info.device.v);
    const struct opc_device *phone = &pg->opc.devices[agent->info.device.v];
    const enum agent_state s = agent->state;
    const bool wraps = s == AGENT_STATE_WORK_READY || s == AGENT_STATE_WORK_NOT_READY;
    const bool idle =
        s == AGENT_STATE_LOGGED_OFF || s == AGENT_STATE_READY || s == AGENT_STATE_NOT_READY;

    audit_rule_soon(c, AUDIT_CLEAR, idle || wraps || phone->legs > 0 || agent->deadline_us != 0,
                    "an agent is busy without a call");
    audit_rule_soon(c, AUDIT_UNHURT, wraps == (agent->wrapping != 0) || phone->legs > 0,
                    "an agent wraps up no call");

    const struct icm_process *icm = a->procs[pg->controller.v].parts.icm;
    if (icm != NULL) {
        audit_rule_soon(c, AUDIT_CLEAR, icm->mds.icm.router.agents[agent->info.nth].state == s,
                        "the router is wrong about an agent");
    }
}

static void look_at_leg(struct audit *a, const struct pg *pg, const struct ctimanager *cti,
                        const struct opc_leg *leg)
{
    const struct audit_case c = audit_case_of(a, pg->self, leg->device.v);
    const struct opc *o = &pg->opc;
    const struct opc_device *d = &o->devices[leg->device.v];
    const struct opc_agent *agent = d->agent != 0 ? &o->agents[d->agent - 1] : NULL;
    if (leg->state == LEG_ENDED) {
        return;
    }

    const struct party *p =
        audit_calls_party(a, registry_owner(cti->registry, leg->device), leg->call, leg->device);
    audit_rule_soon(c, AUDIT_CLEAR, shows(leg->state, p, leg->point), "a PG is wrong about a leg");

    /* After a consultation, the agent's state may be that of the other leg. */
    if (agent != NULL && agent_id_some(leg->agent) && agent->wrapping == 0 && d->legs == 1 &&
        leg->parent == 0 && leg->child == 0 && agent->state != AGENT_STATE_WORK_READY &&
        agent->state != AGENT_STATE_WORK_NOT_READY && agent->login_us <= leg->begin_us) {
        audit_rule_soon(c, AUDIT_CLEAR, agent->state == audit_opc_agent_state(leg->state),
                        "the state of an agent is not that of the call");
    }
}

static bool is_queued(const struct router *r, struct call_id call)
{
    for (uint32_t i = 0; i < r->calls_n; i++) {
        if (call_id_eq(router_call_at(r, i)->call, call)) {
            return true;
        }
    }
    return false;
}

/* Whether the call was sent to an agent of another pair, and may still get there. */
static bool is_sent_on(const struct pg *pg, const struct opc_call *call)
{
    const int64_t waited_us = pg->now.us + pg->clock_us - call->begin_us - call->queue_us;
    return call->queue_us != 0 && waited_us < pg->topology->timers.reserve_timeout.us;
}

static void look_at_calls(struct audit *a, const struct pg *pg, const struct ctimanager *cti)
{
    const struct opc *o = &pg->opc;
    const struct icm_process *icm = a->procs[pg->controller.v].parts.icm;
    const struct router *router = icm != NULL ? &icm->mds.icm.router : NULL;

    for (uint32_t i = 1, left = o->calls_n; i <= o->calls_max && left > 0; i++) {
        const struct opc_call *call = &o->calls[i];
        const struct audit_case c = audit_case_of(a, pg->self, call->id.v);
        if (!call_id_some(call->id)) {
            continue;
        }

        left--;
        audit_rule_soon(c, AUDIT_CLEAR,
                        router == NULL || !call->waiting || is_queued(router, call->id),
                        "a caller waits, and the router does not know");
        for (uint32_t k = call->legs; k != 0; k = o->legs[k].next) {
            look_at_leg(a, pg, cti, &o->legs[k]);
            audit_rule_eventually(c, AUDIT_CLEAR,
                                  !o->legs[k].point || call->waiting || call->agent != 0 ||
                                      is_sent_on(pg, call),
                                  "no route is asked for a caller");
        }
    }

    for (uint32_t i = 0; router != NULL && i < router->calls_n; i++) {
        const struct router_call *queued = router_call_at(router, i);
        const struct opc_call *call = audit_opc_call(o, queued->call);
        audit_rule_soon(audit_case_of(a, pg->controller, queued->call.v), AUDIT_CLEAR,
                        queued->pair != o->pair || call->waiting,
                        "the router queues a caller who has left");
    }
}

static void look_at_lists(struct audit *a, const struct pg *pg)
{
    const struct audit_case c = audit_case_of(a, pg->self, 0);
    const struct opc *o = &pg->opc;
    struct msg_op_agents *agents = &a->page.op_agents;
    pg_list_agents(pg, 0, agents);
    audit_rule_always(c, agents->rows_n == (agents->last ? o->agents_n : MAX_op_agent),
                      "a side lists its agents wrongly");

    const struct agent_id first = agents->rows[0].agent;
    pg_list_agents(pg, first.v, agents);
    audit_rule_always(c, agents->rows_n == 0 || !agent_id_eq(agents->rows[0].agent, first),
                      "a side lists an agent on two pages");

    uint32_t legs = 0;
    for (uint32_t i = 0; i < pg->pim.monitors_n; i++) {
        legs += o->devices[pg->pim.monitors[i].v].legs;
    }

    struct msg_op_calls *calls = &a->page.op_calls;
    pg_list_calls(pg, 0, calls);
    audit_rule_always(
        c,
        calls->rows_n == (calls->last ? legs : MAX_op_call) &&
            (legs == 0 || (calls->rows[0].from[0] != '\0' && calls->rows[0].to[0] != '\0')),
        "a side lists its legs wrongly");

    pg_list_calls(pg, legs, calls);
    audit_rule_always(c, calls->rows_n == 0, "a side lists a leg on two pages");
}

/* -- Either side. -- */

static void look_at_provider(struct audit *a, const struct pg *pg, const struct ctimanager *cti)
{
    const struct pim *pim = &pg->pim;
    const struct provider *p = cti->providers;
    while (p + 1 < cti->providers + cti->providers_n && !proc_id_eq(p->peer, pg->self)) {
        p++;
    }

    const struct topology *t = a->topology;
    uint32_t reach = 0;
    for (uint32_t i = 0; i < pim->monitors_n; i++) {
        const bool is_route_point = pim->monitors[i].v > t->phones_n + t->gateways_n;
        reach += is_route_point || proc_id_some(registry_owner(cti->registry, pim->monitors[i]));
    }

    const struct audit_case c = audit_case_of(a, pg->self, 0);
    audit_rule_soon(c, AUDIT_CLEAR,
                    p->state == PROVIDER_OPEN && p->id == pim->feed.provider && p->in_service,
                    "a side has a provider that its CTI Manager has not");
    audit_rule_soon(audit_case_of(a, pg->self, pim->confirmed), AUDIT_CLEAR,
                    p->confirmed == pim->confirmed, "a side is wrong about its monitors");
    audit_rule_soon(audit_case_of(a, pg->self, p->acked), AUDIT_CLEAR, p->acked == p->seq,
                    "CTI events are not acknowledged");
    audit_rule_eventually(audit_case_of(a, pg->self, reach), AUDIT_CLEAR,
                          pg->duplex.weight == reach, "a side has a wrong weight");

    audit_rule_eventually(audit_case_of(a, pg->self, cti->ahead_n), AUDIT_CLEAR, cti->ahead_n == 0,
                          "its CTI Manager holds events back");
    audit_rule_eventually(audit_case_of(a, pg->self, pim->requests_made), AUDIT_UNHURT,
                          pim->requests[pim->requests_made % PIM_REQUESTS_MAX].id == 0,
                          "a CTI request stays open");
}

static void look_at_controller(struct audit *a, const struct pg *pg)
{
    const struct icm_process *icm = a->procs[pg->controller.v].parts.icm;
    struct audit_case c = audit_case_of(a, pg->self, 0);
    audit_rule_eventually(c, AUDIT_HEALED, icm != NULL, "a side has no controller");
    audit_rule_soon(c, AUDIT_CLEAR, icm != NULL || !proc_id_some(pg->controller),
                    "a side uses a dead controller");
    if (icm == NULL) {
        return;
    }

    const struct duplex *d = &pg->duplex;
    const struct grants_pair *pair = grants_of(&icm->mds.icm.grants, pg->self);
    const struct grants_weight *weight = &pair->weight[d->side == SIDE_B ? 1 : 0];
    audit_rule_soon(c, AUDIT_CLEAR,
                    !duplex_acts(d) || (proc_id_eq(pair->active, pg->self) &&
                                        pair->highest == d->epoch && !d->unsure),
                    "a side acts without the grant");
    audit_rule_eventually(c, AUDIT_CLEAR, duplex_acts(d) || !proc_id_eq(pair->active, pg->self),
                          "a standby keeps the grant");
    audit_rule_eventually(c, AUDIT_CLEAR,
                          !proc_id_some(pg->peer) ||
                              (weight->devices == d->weight && weight->apart != d->peer_up),
                          "the controller is wrong about the weight of a side");

    const struct outbox *box = &pg->outbox;
    if (box->first < box->head) {
        c.subject = box->entries[box->first % OUTBOX_MAX].number;
        audit_rule_soon(c, AUDIT_CLEAR, false, "a record stays in the outbox");
    }
}

void audit_pg_look(struct audit *a, const struct pg *pg)
{
    audit_opc_look(a, pg);
    look_at_peer(a, pg);
    look_at_controller(a, pg);

    const struct node *n = a->procs[pg->pim.manager.v].parts.node;
    const bool served = n != NULL && n->ctimanager.running && callmanager_serving(&n->callmanager);
    audit_rule_eventually(audit_case_of(a, pg->self, 0), AUDIT_CLEAR, pg->pim.in_service == served,
                          "a side is wrong about its CTI Manager");
    if (!served || !pg->pim.in_service) {
        return;
    }

    look_at_provider(a, pg, &n->ctimanager);

    /* An unsure side holds its inputs. look_at_controller limits how long it may do so. */
    if (pg->duplex.state != DUPLEX_ACTIVE || pg->duplex.unsure) {
        return;
    }

    for (uint32_t i = 0; i < pg->pim.monitors_n; i++) {
        look_at_device(a, pg, &n->ctimanager, pg->pim.monitors[i]);
    }
    for (uint32_t i = 0; i < pg->opc.agents_n; i++) {
        look_at_agent(a, pg, &pg->opc.agents[i]);
    }
    look_at_calls(a, pg, &n->ctimanager);
    if (a->rules.looks % AUDIT_THOROUGH_EVERY == 0) {
        look_at_lists(a, pg);
    }
}
