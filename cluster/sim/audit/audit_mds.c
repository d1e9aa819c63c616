/* The audit of a duplexed controller (docs/development/protocol/mds.md): from the links and the
 * messages alone, it follows in which state a side must be, and what it must have told the
 * others. */
#include "cluster/sim/audit/audit_parts.h"

#include "node/base/proc_set.h"
#include "node/base/wiped.h"

#include <string.h>

static bool is_enabled(enum mds_state state)
{
    return state == MDS_STATE_PAIRED_ENABLED || state == MDS_STATE_ISOLATED_ENABLED;
}

static bool is_paired(enum mds_state state)
{
    return state == MDS_STATE_PAIRED_ENABLED || state == MDS_STATE_PAIRED_DISABLED;
}

static bool has_majority(const struct audit_controller *k)
{
    const struct grants *g = &k->m->icm.grants;
    int lead = 0; /* of the devices that it reaches over the others */

    for (const struct grants_pair *p = g->pairs; p < g->pairs + g->pairs_n; p++) {
        const uint64_t sides = proc_set_of(p->sides[0]) | proc_set_of(p->sides[1]);
        if (g->topology->policies.pg_counts_once) {
            lead += (sides & k->linked) != 0 ? 1 : -1;
        } else {
            lead += (int)members_count(sides & k->linked) - (int)members_count(sides & ~k->linked);
        }
    }
    if (k->mds.empty) {
        return false;
    }
    return lead > 0 || (lead == 0 && k->m->side == SIDE_A);
}

static bool other_is(const struct audit_mds *s, enum mds_state state)
{
    return s->tested && s->other.state == state;
}

static bool may_be_alone(const struct audit_controller *k, struct instant now)
{
    const struct audit_mds *s = &k->mds;
    const bool yields = other_is(s, MDS_STATE_ISOLATED_ENABLED) ||
                        (s->tested && s->other.majority && k->m->side == SIDE_B);
    return has_majority(k) && !yields && now.us >= s->waits_until.us;
}

static bool must_stop(const struct audit_controller *k)
{
    return !has_majority(k) ||
           (k->m->side == SIDE_B && other_is(&k->mds, MDS_STATE_ISOLATED_ENABLED));
}

/* -- Events. -- */

static bool has_cause(const struct audit_controller *k, enum mds_state state, struct instant now)
{
    const struct audit_mds *s = &k->mds;
    if (is_paired(state)) {
        return s->private_up;
    }
    if (state == MDS_STATE_ISOLATED_ENABLED) {
        return !s->reported && may_be_alone(k, now) &&
               (is_paired(s->state) || !other_is(s, MDS_STATE_PAIRED_ENABLED));
    }

    if (s->slept) {
        return true;
    }
    if (is_paired(s->state) && mds_disk_is_stuck(k->m)) {
        return k->audit->changes > 0; /* no disk is stuck without a fault */
    }
    if (s->outdated) {
        return k->audit->changes > 0; /* only a fault makes a side ask twice */
    }
    if (s->reported) {
        return k->m->side == SIDE_B && is_enabled(s->state) && is_enabled(k->m->peer_state);
    }
    return is_paired(s->state) ? !may_be_alone(k, now) : must_stop(k);
}

static void read_link(struct audit_controller *k, const struct event *e)
{
    struct audit_mds *s = &k->mds;
    const bool up = e->kind == EVENT_LINK_UP;
    if (!proc_id_eq(e->peer, k->m->peer)) {
        s->open &= ~proc_set_of(e->peer);
        return;
    }

    if (up) {
        s->tellings = 0;
    }
    if (strcmp(e->text, msg_link_name(LINK_PRIVATE)) == 0) {
        s->private_up = s->greets = up;
        s->reported = false;
        s->sent = (struct audit_issued){0};
    } else if (!up) {
        s->tested = false;
    }
}

static void read_pause(struct audit_controller *k, struct instant now)
{
    struct audit_mds *s = &k->mds;
    if (s->state != MDS_STATE_ISOLATED_DISABLED &&
        now.us - k->m->now.us >= mds_sleep_max_us(k->m)) {
        s->slept = is_enabled(s->state);
        s->waits_until = instant_add(now, audit_controller_mesh_timeout(k));
    }
}

static void read_state(struct audit_controller *k, const struct event *e, struct instant now)
{
    struct audit_mds *s = &k->mds;
    const enum mds_state state = (enum mds_state)e->value;
    audit_rule_always(audit_case_of(k->audit, e->proc, state),
                      state != s->state && has_cause(k, state, now),
                      "a controller side changes its state without a cause");

    s->slept = s->slept && state != MDS_STATE_ISOLATED_DISABLED;
    s->outdated = false;
    s->state = state;
    if (is_paired(state)) {
        s->waits_until = now;
    }
}

void audit_mds_traced(struct audit_controller *k, const struct event *e)
{
    struct audit_mds *s = &k->mds;
    const struct instant now = audit_controller_now(k);

    if (e->kind == EVENT_PROCESS_START) {
        s->state = MDS_STATE_ISOLATED_DISABLED;
        s->waits_until = instant_add(now, audit_controller_mesh_timeout(k));
        s->empty = sim_proc_abstains(k->audit->sim_procs[e->proc.v]);
    } else if (wiped_is_wait(e)) {
        audit_rule_always(k->c, s->empty && proc_id_eq(e->peer, k->m->peer),
                          "a controller side waits for its partner without a cause");
    } else if (e->kind == EVENT_LINK_UP || e->kind == EVENT_LINK_DOWN) {
        read_link(k, e);
        s->input = now;
    } else if (e->kind == EVENT_LOOP_LATE) {
        read_pause(k, now);
    } else if (e->kind == EVENT_CLOCK_STEPPED) {
        s->stepped = is_enabled(k->m->state) && k->m->peer_synced;
    } else if (e->kind == EVENT_TCD_STORED) {
        s->input = now;
    } else if (e->kind == EVENT_MDS_STATE) {
        read_state(k, e, now);
    }
}

/* -- Messages. -- */

static void read_input(struct audit_controller *k, const struct msg_mds_input *in)
{
    const struct mds *m = k->m;
    audit_rule_safety(k->c,
                      in->seq != 0 ? is_enabled(m->state) : m->state == MDS_STATE_PAIRED_DISABLED,
                      "an input is ordered or forwarded by the wrong side");
    if (in->kind == MDS_INPUT_STORED) {
        audit_rule_safety(k->c,
                          in->ticket <= m->stored && in->ticket <= m->peer_stored &&
                              in->ticket > k->mds.stored,
                          "a write counts as stored too early, or twice");
        k->mds.stored = in->ticket;
    } else if (in->kind == MDS_INPUT_TICK) {
        const bool due = k->mds.stepped || in->at_us >= m->icm.router.first_due.us;
        k->mds.stepped = false;
        audit_rule_always(
            k->c, due && m->tick_ordered && (int64_t)in->ticket + m->clock_us == m->wall_offset_us,
            "a tick is not due, or lacks the wall clock");
    } else {
        audit_rule_always(k->c, in->ticket == 0, "an input has a ticket that means nothing");
    }
}

void audit_mds_sent(struct audit_controller *k, struct proc_id to, const struct msg *msg)
{
    struct audit_mds *s = &k->mds;
    audit_rule_always(k->c, !s->slept, "a controller side acts after a long pause");

    if (msg->kind == MSG_PG_PATH) {
        audit_rule_always(k->c, grants_of(&k->m->icm.grants, to) != NULL,
                          "a path is opened for a stranger");
        if (msg->pg_path.open && proc_set_has(s->open, to)) {
            audit_rule_always(k->c, k->m->paths[to.v].active == k->m->side && k->audit->changes > 0,
                              "a path is opened again without a cause");
        }
        s->open = msg->pg_path.open ? s->open | proc_set_of(to) : s->open & ~proc_set_of(to);
    } else if (msg->kind == MSG_MDS_STATUS) {
        const bool same =
            s->told.state == msg->mds_status.state && s->told.majority == msg->mds_status.majority;
        s->tellings = same ? s->tellings + 1 : 1;
        s->told = msg->mds_status;
        s->greeted = s->greeted || (s->greets && audit_logger_covers(k, &s->sent, true));
    } else if (msg->kind == MSG_MDS_INPUT) {
        read_input(k, &msg->mds_input);
    } else if (msg->kind == MSG_MDS_ACK) {
        audit_rule_always(k->c, k->m->state == MDS_STATE_PAIRED_DISABLED,
                          "the wrong side acknowledges");
        s->acked = msg->mds_ack;
    } else if (msg->kind == MSG_MDS_END) {
        s->stored = 0;
    } else if (msg->kind == MSG_MDS_STATE_REQUEST) {
        audit_rule_always(k->c, k->m->state == MDS_STATE_ISOLATED_DISABLED,
                          "a serving side asks for the state");
    } else if (proc_id_eq(to, k->m->peer)) {
        audit_logger_note(k, msg, &s->sent);
    }
}

void audit_mds_received(struct audit_controller *k, const struct audit_input *in)
{
    struct audit_mds *s = &k->mds;
    if (in->msg->kind == MSG_MDS_STATUS && in->link == LINK_PRIVATE) {
        s->reported = true;
        s->empty = false;
    } else if (in->msg->kind == MSG_MDS_STATUS) {
        s->tested = true;
        s->other = in->msg->mds_status;
    } else if (in->msg->kind == MSG_MDS_END && k->m->state_asked) {
        s->acked = (struct msg_mds_ack){.seq = in->msg->mds_end.seq};
    } else if (in->msg->kind == MSG_MDS_END) {
        s->outdated = s->state == MDS_STATE_PAIRED_DISABLED;
    } else if (in->msg->kind == MSG_RECOVERY_ASK) {
        k->logger.asked = true;
    }
}

void audit_mds_handled(struct audit_controller *k, const struct audit_input *in)
{
    const struct mds *m = k->m;
    k->mds.input = k->audit->procs[in->at.v].now;
    if (in->link != LINK_PRIVATE || in->msg->kind != MSG_MDS_STATUS) {
        return;
    }

    /* One side orders: the one that does so already, or else A. */
    const enum mds_state other = (enum mds_state)in->msg->mds_status.state;
    bool right = m->state == MDS_STATE_PAIRED_ENABLED && (!is_enabled(other) || m->side == SIDE_A);
    if (m->state == MDS_STATE_PAIRED_DISABLED) {
        right = is_enabled(other);
    } else if (m->state == MDS_STATE_ISOLATED_DISABLED) {
        right = (m->state_asked == is_enabled(other) || mds_disk_is_stuck(m)) &&
                (m->side == SIDE_B || other != MDS_STATE_ISOLATED_DISABLED);
    }
    audit_rule_always(k->c, right, "two controller sides that hear each other form no pair");
}

/* -- The end of a turn. -- */

static void judge_state(struct audit_controller *k, struct instant now)
{
    const struct audit_mds *s = &k->mds;
    const struct mds *m = k->m;
    const bool waits = m->state == MDS_STATE_ISOLATED_DISABLED;

    audit_rule_always(k->c,
                      m->state == s->state && !s->slept && (s->private_up || !is_paired(m->state)),
                      "a controller side misses a pause or the loss of its partner");
    audit_rule_always(k->c,
                      m->now.us >= s->input.us && m->majority.not_before.us == s->waits_until.us &&
                          mds_deadline(m).us <= now.us + m->topology->timers.private_heartbeat.us,
                      "a controller side has a wrong time or timer");

    audit_rule_safety(k->c, !s->empty || (waits && wiped_is_wait(&k->last[EVENT_MDS_STATE])),
                      "a controller side without its disk does not wait for its partner");

    if (!s->reported && waits) {
        audit_rule_always(k->c, !may_be_alone(k, m->now) || other_is(s, MDS_STATE_PAIRED_ENABLED),
                          "a controller side could serve alone, and does not");
    } else if (!s->reported && !is_paired(m->state)) {
        audit_rule_safety(k->c, !must_stop(k), "a controller side serves alone, and must not");
    }
}

static void judge_paths(struct audit_controller *k)
{
    const struct mds *m = k->m;
    const struct grants *g = &m->icm.grants;
    const uint32_t own = m->side == SIDE_A ? 1 : 2;
    const bool alone = is_enabled(m->state) && !m->peer_synced;

    for (const struct grants_pair *p = g->pairs; p < g->pairs + g->pairs_n; p++) {
        for (size_t i = 0; i < 2; i++) {
            const struct mds_path *path = &m->paths[p->sides[i].v];
            const uint32_t used = path->active == SIDE_A ? 1 : 2;

            audit_rule_always(k->c,
                              ((path->linked & own) != 0) == proc_set_has(k->linked, p->sides[i]),
                              "the router's paths are not the side's links");
            audit_rule_always(k->c, !alone || (path->linked & ~own) == 0,
                              "a side that is alone keeps a path of its partner");
            audit_rule_always(k->c,
                              p->linked[i] == (path->linked != 0) &&
                                  p->greeted[i] == (path->active != SIDE_NONE),
                              "the grants are wrong about a path");
            audit_rule_always(k->c, path->active == SIDE_NONE || (path->linked & used) != 0,
                              "the active path has no link");
        }
    }
}

static void judge_order(struct audit_controller *k)
{
    const struct mds *m = k->m;
    const bool follows = m->state == MDS_STATE_PAIRED_DISABLED;

    audit_rule_safety(k->c, m->ordered == m->seq + m->unacked.n, "an ordered input is lost");
    audit_rule_always(k->c, follows || m->forwarded.n == 0,
                      "a side that does not follow keeps forwarded inputs");
    audit_rule_always(k->c,
                      m->peer_synced ? m->state == MDS_STATE_PAIRED_ENABLED : m->unacked.n == 0,
                      "an input waits for a partner that is gone");
    audit_rule_always(k->c, !m->tick_ordered || m->unacked.n > 0,
                      "a side waits for a tick that it has applied");
    if (m->state == MDS_STATE_ISOLATED_DISABLED) {
        return;
    }

    audit_rule_always(k->c,
                      (m->icm.grants.orders == m->side) != follows &&
                          m->icm.router.call_keys.side == m->icm.grants.orders,
                      "the router is wrong about the side that orders");
    if (follows) {
        audit_rule_always(k->c, k->mds.acked.seq == m->seq && k->mds.acked.stored == m->stored,
                          "an input or a write is not acknowledged");
    } else if (m->tickets_n == 0) {
        audit_rule_always(k->c,
                          m->stored_on_both >= m->stored ||
                              (m->peer_synced && m->stored_on_both >= m->peer_stored),
                          "a stored write is not reported to the routers");
    }
    if (m->unacked.n + m->forwarded.n == 0) {
        judge_paths(k);
    }
}

void audit_mds_turn(struct audit_controller *k, struct instant now)
{
    struct audit_mds *s = &k->mds;
    const struct mds *m = k->m;
    const uint64_t sides = k->linked & ~proc_set_of(m->peer);

    judge_state(k, now);
    judge_order(k);
    audit_rule_always(k->c, !s->stepped, "the other router is not told that the wall clock jumped");
    audit_rule_always(k->c, s->open == (m->state != MDS_STATE_ISOLATED_DISABLED ? sides : 0),
                      "a PG side is not told whether its path is open");
    if (s->private_up || sides != k->linked) {
        audit_rule_always(k->c,
                          s->tellings >= 2 && s->told.state == m->state &&
                              s->told.majority == has_majority(k),
                          "the other controller side is not told the true status on both networks");
    }

    audit_rule_always(k->c, !s->greets || s->greeted,
                      "the other controller side is not told what was issued");
    s->greets = s->greeted = false;
}
