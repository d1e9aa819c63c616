/* The audit of what a controller side gives to its store: no epoch, key or bound of the recovery
 * could be forgotten by a crash, and nothing waits for a write that has ended. */
#include "cluster/sim/audit/audit_parts.h"

#include "node/base/minmax.h"
#include "proto/record.h"

/* -- Epochs and keys. -- */

void audit_logger_note(const struct audit_controller *k, const struct msg *msg,
                       struct audit_issued *to)
{
    const struct grants *g = &k->m->icm.grants;
    for (uint32_t i = 0; msg->kind == MSG_PG_GRANT && i < g->pairs_n; i++) {
        if (g->pairs[i].pair == msg->pg_grant.pair) {
            audit_rule_always(k->c, msg->pg_grant.epoch != 0,
                              "a grant without an epoch is passed on");
            to->epochs[i] = msg->pg_grant.epoch;
        }
    }

    if (msg->kind == MSG_ROUTE_ANSWER) {
        audit_rule_always(k->c, msg->route_answer.day != 0, "a range of ids has no day");
        to->day = msg->route_answer.day;
        to->key = msg->route_answer.key;
    }
}

static bool reaches(const struct audit_issued *issued, uint32_t day, uint32_t key)
{
    return day == 0 || issued->day > day || (issued->day == day && issued->key >= key);
}

bool audit_logger_covers(const struct audit_controller *k, const struct audit_issued *issued,
                         bool of_both)
{
    const struct grants *g = &k->m->icm.grants;
    const struct call_keys *keys = &k->m->icm.router.call_keys;
    bool covers =
        reaches(issued, keys->day, keys->durable) &&
        (keys->ticket == 0 || reaches(issued, keys->ticket_day, keys->ticket_end)) &&
        (!of_both || keys->begun_day != keys->day || reaches(issued, keys->day, keys->begun));

    for (uint32_t i = 0; i < g->pairs_n; i++) {
        const struct grants_pair *p = &g->pairs[i];
        covers = covers && issued->epochs[i] >= max(p->highest, of_both ? p->begun : 0) &&
                 (!proc_id_some(p->pending) || issued->epochs[i] >= p->pending_epoch);
    }
    return covers;
}

/* The side has read a grant or a range, from its disk or its partner. */
static void judge_known(struct audit_controller *k, const struct msg *msg, bool adopted)
{
    const struct grants *g = &k->m->icm.grants;
    const struct call_keys *keys = &k->m->icm.router.call_keys;

    for (const struct grants_pair *p = g->pairs; p < g->pairs + g->pairs_n; p++) {
        const struct msg_pg_grant *m = &msg->pg_grant;
        if (msg->kind == MSG_PG_GRANT && m->pair == p->pair) {
            const bool holds = p->highest == m->epoch &&
                               proc_id_eq(p->active, p->sides[m->side == SIDE_B ? 1 : 0]);
            audit_rule_safety(k->c,
                              p->begun >= m->epoch &&
                                  (!adopted || !m->active || p->highest > m->epoch || holds),
                              "a controller side forgets a grant that it has read");
        }
    }

    if (msg->kind == MSG_ROUTE_ANSWER) {
        const struct msg_route_answer *m = &msg->route_answer;
        const struct audit_issued begun = {.day = keys->begun_day, .key = keys->begun};
        const struct audit_issued next = {.day = keys->day, .key = keys->next};
        audit_rule_safety(
            k->c, reaches(&begun, m->day, m->key) && (!adopted || reaches(&next, m->day, m->key)),
            "a controller side forgets ids that it has read of");
    }
}

static void judge_restored(void *context, const struct msg *msg)
{
    struct audit_controller *k = context;
    judge_known(k, msg, true);
    audit_rule_safety(
        k->c, msg->kind != MSG_RECOVERY_END || k->m->recovery.given == msg->recovery_end.after,
        "RecoveryKeys do not go on after their reservation");
}

/* -- The store. -- */

static void note_stored(void *context, const struct msg *msg)
{
    struct audit_controller *k = context;
    audit_logger_note(k, msg, &k->logger.issued);
    if (msg->kind == MSG_RECOVERY_HELD) {
        k->logger.held = msg->recovery_held;
    } else if (msg->kind == MSG_RECOVERY_END) {
        k->logger.reserved = msg->recovery_end.after;
    }
}

void audit_logger_start(struct audit_controller *k)
{
    sim_db_restore(k->db, note_stored, k);
    sim_db_last(k->db, k->logger.last);
}

/* The bounds move only when a complete logger loses its partner, and then to its last rows. */
static void read_bounds(struct audit_controller *k, const struct msg_recovery_held *m)
{
    const struct audit_logger *s = &k->logger;
    const struct audit_input *in = k->audit->input;

    audit_rule_safety(k->c,
                      s->held.complete ? m->held_a == s->last[0] && m->held_b == s->last[1]
                                       : m->held_a == s->held.held_a && m->held_b == s->held.held_b,
                      "a logger stores wrong bounds");
    audit_rule_safety(k->c,
                      !m->complete || (in != NULL && in->msg->kind == MSG_RECOVERY_END &&
                                       in->msg->recovery_end.done),
                      "a logger is complete before the last page");
}

static void read_row(struct audit_controller *k, int64_t key)
{
    struct audit_logger *s = &k->logger;
    const struct mds *m = k->m;
    audit_rule_always(k->c, (key > 0) == proc_id_some(m->peer), "a row lacks its RecoveryKey");

    if (m->state == MDS_STATE_ISOLATED_ENABLED) {
        audit_rule_safety(k->c,
                          (key % 2 == 1) == (m->side == SIDE_B) && key > s->last[key % 2] &&
                              key <= s->reserved && !s->held.complete,
                          "a lone logger stores a row that its partner could miss");
    }
    s->last[key & 1] = max(s->last[key & 1], key);
}

void audit_logger_stored(struct audit_controller *k, const struct msg *msg)
{
    const struct audit_logger *s = &k->logger;
    if (msg->kind == MSG_RECOVERY_HELD) {
        read_bounds(k, &msg->recovery_held);
    } else if (msg->kind == MSG_ROUTE_ANSWER && msg->route_answer.day == s->issued.day) {
        audit_rule_safety(k->c, msg->route_answer.key >= s->issued.key,
                          "a range of ids overwrites a later one");
    } else if (record_is(msg->kind)) {
        read_row(k, record_recovery_key(msg));
    }

    k->router.answers += record_is(msg->kind);
    note_stored(k, msg);
}

/* -- The other logger. -- */

void audit_logger_sent(struct audit_controller *k, const struct msg *msg)
{
    struct audit_logger *s = &k->logger;
    const struct recovery *r = &k->m->recovery;
    s->page += record_is(msg->kind) && !s->body_next;
    s->body_next = msg->kind == MSG_MDS_INPUT && msg->mds_input.kind == MDS_INPUT_MESSAGE;
    if (msg->kind != MSG_RECOVERY_END) {
        return;
    }

    const int64_t held[2] = {r->question.held_a, r->question.held_b};
    const bool more = sim_db_row_after(k->db, msg->recovery_end.after, held, &k->audit->scratch);
    audit_rule_always(k->c,
                      s->asked && r->stored >= r->asked_put &&
                          (msg->recovery_end.done ? !more : s->page == RECOVERY_PAGE),
                      "a page of rows is not asked for, or ends too early");
    s->asked = false;
    s->page = 0;
}

void audit_logger_handled(struct audit_controller *k, const struct msg *msg)
{
    const enum mds_state state = k->m->state;
    if (msg->kind != MSG_PG_GRANT && msg->kind != MSG_ROUTE_ANSWER) {
        return;
    }

    judge_known(k, msg, state == MDS_STATE_ISOLATED_DISABLED);
    audit_rule_safety(k->c,
                      state != MDS_STATE_ISOLATED_DISABLED ||
                          audit_logger_covers(k, &k->logger.issued, true),
                      "what the other controller side has issued is not stored");
}

/* -- The end of a turn. -- */

static bool awaits_disk(const struct icm *icm)
{
    bool waits = icm->router.call_keys.ticket != 0 || icm->router.keyless > 0;
    for (const struct grants_pair *p = icm->grants.pairs;
         p < icm->grants.pairs + icm->grants.pairs_n; p++) {
        waits = waits || proc_id_some(p->pending);
        for (size_t i = 0; i < 2; i++) {
            waits =
                waits || (proc_id_some(p->sides[i]) && icm->acks.sides[p->sides[i].v - 1].n > 0);
        }
    }
    return waits;
}

static void judge_recovery(struct audit_controller *k, bool idle)
{
    const struct mds *m = k->m;
    const struct recovery *r = &m->recovery;
    const bool paired = m->peer_synced || m->state == MDS_STATE_PAIRED_DISABLED;

    audit_rule_always(k->c,
                      paired == (r->asking || r->complete) &&
                          r->complete == k->logger.held.complete && r->given <= k->logger.reserved,
                      "a logger's recovery does not follow the pair, or is not stored");
    audit_rule_always(k->c,
                      !r->complete || k->last[EVENT_RECOVERED].seq > k->last[EVENT_MDS_STATE].seq,
                      "a recovery is not logged");
    audit_rule_always(k->c, !idle || (!r->asked && m->tickets_n == 0 && m->stored == m->ticket),
                      "a logger waits for a write that has ended");
}

void audit_logger_turn(struct audit_controller *k)
{
    const struct mds *m = k->m;
    bool idle = sim_db_is_idle(k->db);

    if (!k->logger.started) {
        k->logger.started = true;
        sim_db_restore(k->db, judge_restored, k);
    }
    if (proc_id_some(m->peer)) {
        judge_recovery(k, idle);
        idle = m->stored_on_both == m->ticket && m->unacked.n == 0;
    }
    if (m->state == MDS_STATE_ISOLATED_DISABLED) {
        return;
    }

    audit_rule_safety(k->c, audit_logger_covers(k, &k->logger.issued, false),
                      "a grant or a range of ids is not given to the store");
    audit_rule_always(k->c, !idle || !awaits_disk(&m->icm),
                      "the router waits for a write that has ended");
}
