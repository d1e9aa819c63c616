/* The audit of the stores: what a process would find if it crashed now. Few runs crash a process
 * at the moment when a missing write would show. */
#include "cluster/sim/audit/audit_parts.h"

#include "node/base/minmax.h"
#include "proto/record.h"

struct stored {
    uint32_t pair;   /* that is asked about */
    uint32_t epoch;  /* its highest */
    uint64_t keys;   /* the end of the router's keys, after their day */
    uint64_t oldest; /* outbox number; 0: no record */
    int64_t recovery_key;
    bool complete;
};

static uint64_t key_of(uint32_t day, uint32_t key)
{
    return (uint64_t)day << 32 | key;
}

static void take(void *context, const struct msg *msg)
{
    struct stored *s = context;
    if (msg->kind == MSG_PG_GRANT && msg->pg_grant.pair == s->pair) {
        s->epoch = max(s->epoch, msg->pg_grant.epoch);
    } else if (msg->kind == MSG_ROUTE_ANSWER) {
        s->keys = max(s->keys, key_of(msg->route_answer.day, msg->route_answer.key));
    } else if (msg->kind == MSG_RECOVERY_END) {
        s->recovery_key = msg->recovery_end.after;
    } else if (msg->kind == MSG_RECOVERY_HELD) {
        s->complete = msg->recovery_held.complete;
    } else if (record_is(msg->kind) && s->oldest == 0) {
        s->oldest = record_outbox(msg);
    }
}

static void look_at_controller(struct audit *a, const struct mds *m, struct sim_db *db)
{
    const struct grants *g = &m->icm.grants;
    const struct call_keys *keys = &m->icm.router.call_keys;

    for (const struct grants_pair *pair = g->pairs; pair < g->pairs + g->pairs_n; pair++) {
        const struct audit_case c = audit_case_of(a, m->self, pair->pair);
        struct stored s = {.pair = pair->pair};
        sim_db_restore(db, take, &s);
        audit_rule_soon(c, AUDIT_CLEAR,
                        s.recovery_key >= m->recovery.given && s.complete == m->recovery.complete,
                        "the state of the recovery is not on disk");
        audit_rule_soon(c, AUDIT_CLEAR, s.epoch >= pair->highest, "a grant is not on disk");
        audit_rule_soon(c, AUDIT_CLEAR, s.keys >= key_of(keys->day, keys->durable),
                        "the router's ids are not on disk");
    }
}

void audit_store_look(struct audit *a, struct proc_id proc)
{
    const struct sim_life_parts *p = &a->procs[proc.v].parts;
    if (a->rules.calm < AUDIT_CLEAR) {
        return;
    }

    if (p->icm != NULL && p->icm->mds.state != MDS_STATE_ISOLATED_DISABLED) {
        look_at_controller(a, &p->icm->mds, sim_proc_store(a->sim_procs[proc.v]));
    } else if (p->pg != NULL && outbox_waiting(&p->pg->pg.outbox) == 0) {
        struct stored s = {0};
        sim_db_restore(sim_proc_store(a->sim_procs[proc.v]), take, &s);
        audit_rule_soon(audit_case_of(a, proc, s.oldest), AUDIT_CLEAR, s.oldest == 0,
                        "a delivered record stays on the side's disk");
    }
}
