/* The audit of the controller's state transfer. A run has few, and seldom one with a reservation, a
 * queue or a pending write. So a living router is also copied aside, whole and damaged. */
#include "cluster/sim/audit/audit_parts.h"

#include "node/base/memory.h"
#include "node/role/icm/icm_state.h"

static bool is_same_pair(const struct grants_pair *x, const struct grants_pair *y)
{
    bool same = x->highest == y->highest && x->begun == y->begun &&
                proc_id_eq(x->active, y->active) && proc_id_eq(x->pending, y->pending);
    for (size_t i = 0; i < 2; i++) {
        same = same && x->met[i] == y->met[i] && x->hello[i] == y->hello[i] &&
               x->weight[i].devices == y->weight[i].devices;
    }
    return same;
}

static bool is_same_agent(const struct router_agent *x, const struct router_agent *y)
{
    return x->state == y->state && call_id_eq(x->reserved, y->reserved) &&
           (x->link == NULL) == (y->link == NULL) &&
           (x->state == AGENT_STATE_UNKNOWN || x->since.us == y->since.us) &&
           (!call_id_some(x->reserved) || (x->request == y->request && x->key == y->key));
}

bool audit_transfer_is_same(const struct icm *x, const struct icm *y)
{
    const struct router *rx = &x->router;
    const struct router *ry = &y->router;
    bool same = rx->calls_n == ry->calls_n && rx->routed == ry->routed &&
                rx->first_due.us == ry->first_due.us && rx->call_keys.next == ry->call_keys.next &&
                rx->call_keys.durable == ry->call_keys.durable &&
                rx->call_keys.wall_offset_us == ry->call_keys.wall_offset_us;

    for (uint32_t i = 0; i < x->grants.pairs_n && same; i++) {
        same = is_same_pair(&x->grants.pairs[i], &y->grants.pairs[i]);
    }
    for (uint32_t i = 0; i < rx->agents_n && same; i++) {
        same = is_same_agent(&rx->agents[i], &ry->agents[i]);
    }
    for (uint32_t i = 0; i < rx->calls_n && same; i++) {
        same = call_id_eq(router_call_at(rx, i)->call, router_call_at(ry, i)->call) &&
               router_call_at(rx, i)->key == router_call_at(ry, i)->key;
    }
    return same;
}

struct transfer {
    struct icm *to;
    struct msg *scratch;
    bool right;
};

static void expect(struct transfer *t, const struct msg *msg, bool valid)
{
    t->right = (icm_state_import(t->to, msg) == ERR_OK) == valid && t->right;
}

static void import(void *context, const struct msg *msg)
{
    struct transfer *t = context;
    struct msg *bad = t->scratch;
    bad->kind = msg->kind;

    if (msg->kind == MSG_MDS_PAIR && proc_id_some(msg->mds_pair.active)) {
        bad->mds_pair = msg->mds_pair;
        bad->mds_pair.pending = msg->mds_pair.active;
        bad->mds_pair.pending_epoch = msg->mds_pair.highest;
        expect(t, bad, false);
    } else if (msg->kind == MSG_MDS_CALL) {
        bad->mds_call = msg->mds_call;
        bad->mds_call.skill = t->to->topology->skills_n;
        expect(t, bad, false);
    }
    expect(t, msg, true);
}

void audit_transfer_try(struct audit *a, const struct mds *m)
{
    if (a->spare == NULL) {
        a->spare = memory_bytes(sizeof *a->spare);
        icm_init(a->spare, a->topology, NULL);
    }

    struct transfer t = {a->spare, &a->scratch, true};
    struct msg_mds_end end = {0};
    icm_state_clear(t.to);
    icm_state_export(&m->icm, &t, import, &end);
    t.right = t.right && icm_state_import_end(t.to, &end) == ERR_OK &&
              audit_transfer_is_same(&m->icm, t.to);

    /* The checksum must notice each kind of row. */
    uint32_t *const fields[] = {&t.to->grants.pairs[0].hello[0], &t.to->router.slots[0].seq};
    for (size_t i = 0; i < (t.to->router.calls_n > 0 ? 2u : 1u); i++) {
        ++*fields[i];
        t.right = t.right && icm_state_import_end(t.to, &end) != ERR_OK;
        --*fields[i];
    }
    audit_rule_safety(audit_case_of(a, m->self, 0), t.right,
                      "a state transfer gives a wrong copy, or accepts damage");
}
