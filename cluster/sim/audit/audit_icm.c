/* The audit of a controller side: its router serves, in order, and both sides have the same. */
#include "cluster/sim/audit/audit_parts.h"

#include <string.h>

static bool is_free(const struct router_agent *agent)
{
    return agent->state == AGENT_STATE_READY && !call_id_some(agent->reserved);
}

static void look_at_router(struct audit *a, const struct mds *m)
{
    const struct router *r = &m->icm.router;
    uint32_t ready = 0;
    for (const struct router_agent *agent = r->agents; agent < r->agents + r->agents_n; agent++) {
        const struct audit_case c = audit_case_of(a, m->self, agent->info.id.v);
        const bool reserved = call_id_some(agent->reserved);
        ready += is_free(agent);
        audit_rule_always(c,
                          agent->link != NULL
                              ? *agent->link == agent && (reserved || is_free(agent))
                              : !reserved && !is_free(agent),
                          "the router's lists are wrong about an agent");

        const struct grants_pair *pair = m->icm.grants.pairs;
        while (pair->pair != agent->info.pair) {
            pair++;
        }
        audit_rule_soon(c, AUDIT_CLEAR,
                        !is_free(agent) || a->procs[pair->active.v].parts.pg != NULL,
                        "the router offers an agent whose PG is gone");
    }

    struct msg_op_icm_status status;
    icm_status(&m->icm, &status);
    audit_rule_always(audit_case_of(a, m->self, 0),
                      status.agents_ready == ready &&
                          status.epoch == m->icm.grants.pairs[0].highest,
                      "the status has a wrong epoch or number of ready agents");

    for (uint32_t i = 0; i < r->calls_n; i++) {
        const struct router_call *call = router_call_at(r, i);
        const struct audit_case c = audit_case_of(a, m->self, call->call.v);
        audit_rule_always(c, i == 0 || router_call_at(r, i - 1)->skill <= call->skill,
                          "the router's queues are mixed");
    }
}

static void look_at_pair(struct audit *a, const struct mds *m)
{
    const struct icm_process *other = a->procs[m->peer.v].parts.icm;
    struct audit_case c = audit_case_of(a, m->self, 0);
    const bool paired =
        m->state == MDS_STATE_PAIRED_ENABLED || m->state == MDS_STATE_PAIRED_DISABLED;
    audit_rule_eventually(c, AUDIT_CLEAR, paired == (other != NULL),
                          "a controller side is wrong about being paired");
    audit_rule_eventually(c, AUDIT_CLEAR, m->recovery.complete == paired,
                          "a logger is wrong about having all rows");
    audit_rule_eventually(c, AUDIT_CLEAR, m->majority.tested == (other != NULL),
                          "a controller side is wrong about its visible link");
    audit_rule_safety(c, m->recovery.given <= m->recovery.reserved,
                      "a RecoveryKey is not reserved");
    audit_rule_eventually(audit_case_of(a, m->self, m->stored), AUDIT_CLEAR, m->tickets_n == 0,
                          "a write of the router does not end");
    if (m->state == MDS_STATE_ISOLATED_ENABLED) {
        const uint32_t block = m->icm.router.call_keys.next / CALL_KEYS_ALONE;
        audit_rule_safety(c, (block % 2 == 1) == (m->side == SIDE_B),
                          "a lone controller side issues the ids of the other");
    }
    if (other == NULL || m->state != MDS_STATE_PAIRED_DISABLED) {
        return;
    }

    const struct mds *peer = &other->mds;
    audit_rule_eventually(c, AUDIT_CLEAR,
                          m->majority.other.state == peer->state &&
                              m->majority.other.majority == majority_reached(&peer->majority),
                          "a controller side is wrong about the other");

    c.subject = m->seq;
    audit_rule_soon(c, AUDIT_CLEAR,
                    peer->state == MDS_STATE_PAIRED_ENABLED && peer->seq == m->seq &&
                        peer->unacked.n == 0 && m->forwarded.n == 0,
                    "the routers are out of step");
    if (peer->state == MDS_STATE_PAIRED_ENABLED && peer->seq == m->seq) {
        audit_rule_when(c, AUDIT_CLEAR,
                        audit_transfer_is_same(&m->icm, &peer->icm) &&
                            memcmp(m->paths, peer->paths, sizeof m->paths) == 0 &&
                            mds_sum(m) == mds_sum(peer),
                        "the routers differ after the same inputs");
    }
}

static void look_at_path(struct audit *a, const struct mds *m, struct proc_id side, bool greeted)
{
    const struct audit_case c = audit_case_of(a, m->self, side.v);
    const struct pg_process *p = a->procs[side.v].parts.pg;
    const bool uses_it = p != NULL && proc_id_eq(p->pg.controller, m->self);
    const bool both = m->paths[side.v].linked == 3;

    audit_rule_eventually(c, AUDIT_CLEAR,
                          greeted == (p != NULL) && uses_it == (m->paths[side.v].active == m->side),
                          "the controller is wrong about the path that a PG side uses");
    audit_rule_eventually(c, AUDIT_CLEAR,
                          p == NULL || (p->pg.controllers[m->self.v] &&
                                        both == (m->state != MDS_STATE_ISOLATED_ENABLED)),
                          "a PG side has wrong paths to the controller");
}

static void look_at_links(struct audit *a, const struct mds *m)
{
    const struct grants *g = &m->icm.grants;
    for (const struct grants_pair *pair = g->pairs; pair < g->pairs + g->pairs_n; pair++) {
        for (size_t i = 0; i < 2; i++) {
            const struct proc_id side = pair->sides[i];
            audit_rule_eventually(audit_case_of(a, m->self, side.v), AUDIT_CLEAR,
                                  pair->linked[i] == (a->procs[side.v].parts.pg != NULL),
                                  "the controller is wrong about the link of a PG side");
            if (proc_id_some(m->peer)) {
                look_at_path(a, m, side, pair->greeted[i]);
            }
        }
    }
}

void audit_icm_look(struct audit *a, const struct mds *m)
{
    if (proc_id_some(m->peer)) {
        look_at_pair(a, m);
    }
    if (m->state != MDS_STATE_ISOLATED_DISABLED) {
        look_at_router(a, m);
        look_at_links(a, m);
    }
    if (m->state == MDS_STATE_PAIRED_ENABLED && a->rules.looks % AUDIT_THOROUGH_EVERY == 0) {
        audit_transfer_try(a, m);
    }
}

void audit_icm_routed(struct audit *a, struct proc_id side, const struct msg_route_answer *m)
{
    const struct audit_case c = audit_case_of(a, side, m->call.v);
    if (m->kind == ROUTE_NONE) {
        return;
    }

    struct msg_route_answer *earlier = &a->keys[m->key % AUDIT_KEYS];
    audit_rule_always(c, m->key != 0 && m->day != 0 && m->skill != 0,
                      "a route lacks its id or skill group");
    audit_rule_safety(
        c, earlier->key != m->key || earlier->day != m->day || call_id_eq(earlier->call, m->call),
        "two calls have one RouterCallKey");
    *earlier = *m;
}
