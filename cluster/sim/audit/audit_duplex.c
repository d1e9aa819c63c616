/* The audit of a PG side's role: when it asks for the grant, acts, doubts and gives up.
 *
 * Source: docs/development/protocol/private.md. */
#include "cluster/sim/audit/audit_parts.h"
#include "node/base/timeouts.h"

#define DRIFT_PERCENT 2 /* more than a simulated clock differs from true time */

struct step {
    struct audit_case c;
    struct audit_proc *proc;
    struct audit_side *side;
    const struct pg *pg;
    const struct duplex *is, *was;
    const struct topology_timers *timers;
    int64_t now_us;
    bool slept;
};

static bool is_sooner(const struct step *s, int64_t since_us, int64_t wait_us)
{
    return since_us != 0 && 100 * (s->now_us - since_us) < (100 - DRIFT_PERCENT) * wait_us;
}

/* Time in which the process did not run does not count. */
static bool is_later(const struct step *s, int64_t since_us, int64_t wait_us)
{
    wait_us += s->timers->private_heartbeat.us;
    return since_us > s->proc->last[EVENT_LOOP_LATE].at.us &&
           100 * (s->now_us - since_us) > (100 + DRIFT_PERCENT) * wait_us;
}

static void note_since(const struct step *s, int64_t *since_us, bool holds)
{
    if (!holds) {
        *since_us = 0;
    } else if (*since_us == 0) {
        *since_us = s->now_us;
    }
}

static void check_state(const struct step *s)
{
    const struct pg *pg = s->pg;
    const struct duplex *d = s->is;
    const bool all = pg->pim.confirmed == pg->pim.monitors_n;

    audit_rule_always(s->c, d->paired == proc_id_some(pg->peer), "a side is wrong about its pair");
    audit_rule_always(
        s->c, !proc_id_some(d->controller) || s->side->claims == (d->state != DUPLEX_STANDBY),
        "the controller is not told whether a side wants to act");
    audit_rule_always(s->c, d->state == DUPLEX_STANDBY || d->provider_up,
                      "a side without a provider wants to act");
    audit_rule_always(s->c, d->state != DUPLEX_ASKING || (d->answered && !d->peer_active),
                      "a side asks although it cannot be granted");
    audit_rule_always(s->c, d->unsure || all == (d->state == DUPLEX_ACTIVE),
                      "a side's role does not fit its monitors");
    audit_rule_always(s->c, d->peer_up || (!d->peer_active && !pg->peer_synced),
                      "a side counts on a peer that it cannot reach");
    audit_rule_safety(s->c, d->agreed == 0 || d->agreed == d->highest + 1,
                      "a side would ask under an old epoch");
    audit_rule_always(s->c, s->side->did.traced[EVENT_PG_HANDING_OVER] == 0,
                      "a side plans a switch that nobody ordered");

    if (pg->pim.monitoring) {
        audit_rule_always(s->c,
                          pg->opc.epoch == d->epoch && pg->sync == PG_SYNC_NONE && !d->peer_lost,
                          "an acting side has not left its part as the standby");
    }
    if (s->was->peer_active && !d->peer_up && !duplex_acts(s->was)) {
        audit_rule_always(s->c,
                          d->peer_lost && (s->slept || s->side->was.sync != PG_SYNC_DONE ||
                                           pg->sync == PG_SYNC_DONE),
                          "a standby forgets the calls of its lost peer");
    }
}

static void check_sleep(const struct step *s)
{
    const struct pg *pg = s->pg;
    const struct duplex *d = s->is;
    const struct audit_side_was *was = &s->side->was;

    audit_rule_always(s->c,
                      d->unsure == (pg->asleep_since.us != INSTANT_NEVER.us) &&
                          (d->unsure || pg->held_n == 0),
                      "a side holds inputs although it is sure");
    audit_rule_safety(s->c, !d->unsure || pg->opc.seq == was->seq, "an unsure side applies inputs");
    audit_rule_always(s->c, !d->unsure || !proc_id_some(d->controller) || d->hellos >= d->sure_by,
                      "an unsure side does not ask the controller");

    if (duplex_acts(s->was) && duplex_acts(d) && !s->was->unsure) {
        audit_rule_always(s->c, d->unsure == s->slept, "a side is wrong about having slept");
        audit_rule_always(s->c, !s->slept || s->proc->last[EVENT_LOOP_LATE].at.us > 0,
                          "a side takes idleness for sleep");
    } else if (s->was->unsure && !d->unsure && duplex_acts(d)) {
        audit_rule_always(s->c, pg->opc.seq >= was->seq + was->held_n, "a held input is lost");
    } else if (s->slept && s->was->peer_up && !duplex_acts(s->was)) {
        audit_rule_safety(s->c, pg->sync != PG_SYNC_DONE, "a standby that slept trusts its copy");
    }
}

static bool only_peer_reaches(const struct duplex *d)
{
    return d->weight == 0 && d->peer_weight > 0 && d->peer_provider && d->peer_controller;
}

static void check_asking(const struct step *s)
{
    const struct duplex *d = s->is;
    struct audit_side *side = s->side;
    const int64_t retry_us = DUPLEX_ASK_BEATS * s->timers->private_heartbeat.us;
    const int64_t calm_us = DUPLEX_CALM_BEATS * s->timers->jtapi_heartbeat.us;
    const int64_t start_us = duration_ms(DUPLEX_START_WAIT_MS).us;
    const int64_t age_us = s->now_us - s->proc->last[EVENT_PROCESS_START].at.us;
    const int64_t lost_us = s->proc->last[EVENT_PROVIDER_DOWN].at.us;

    if (side->did.traced[EVENT_LINK_DOWN] > 0) {
        side->refused_us = 0;
    }
    if (d->state == DUPLEX_ASKING && s->was->state == DUPLEX_STANDBY) {
        audit_rule_always(s->c, !is_sooner(s, side->recovered_us, s->timers->pg_hold_down.us),
                          "a side asks for the grant during its hold-down");
        audit_rule_always(s->c, !is_sooner(s, side->refused_us, retry_us),
                          "a side asks for the grant too soon after a refusal");
        audit_rule_always(s->c, d->side == SIDE_A || d->highest > 0 || 2 * age_us > start_us,
                          "side B does not let side A go first");
    }

    const bool held_down = !instant_reached(s->proc->now, d->hold_until);
    const bool vacant = d->state == DUPLEX_STANDBY && !d->peer_active;
    const bool ready = d->provider_up && d->answered;
    const bool defers = held_down || only_peer_reaches(d) || age_us <= start_us;
    note_since(s, &side->idle_us, vacant && ready && !defers);
    audit_rule_always(s->c, !is_later(s, side->idle_us, retry_us << DUPLEX_ASK_DOUBLINGS),
                      "a side that could act does not ask");

    if (held_down && d->hold_until.us != s->was->hold_until.us) {
        audit_rule_always(s->c, side->recovered_us == s->now_us || !d->peer_up,
                          "a side is held down without a cause");
    }
    audit_rule_always(s->c, d->losses > 0 || !is_sooner(s, lost_us, calm_us),
                      "a side forgets a recent loss of its provider");
    audit_rule_always(s->c,
                      d->losses == 0 || d->state != DUPLEX_ACTIVE ||
                          !is_later(s, s->proc->last[EVENT_PG_ACTIVE].at.us, calm_us),
                      "a side never forgets a loss of its provider");
}

/* Without the private link, a side knows only the last weight of its peer. */
static bool is_peer_better(const struct duplex *d)
{
    if (!d->peer_up) {
        return d->weight < d->peer_weight;
    }
    return d->peer_controller && d->peer_provider;
}

/* Whether a side may give up for lack of a controller. */
static bool may_yield(const struct step *s, bool outdone, int64_t mesh_us)
{
    const bool outdone_lately = is_sooner(s, s->side->outdone_us, mesh_us);

    /* A side that wakes can yield on its peer's last status, and lose the link in the same step. */
    const bool lost_peer = s->was->peer_up && !s->is->peer_up;
    if (lost_peer && s->side->outdone_us != 0 && !outdone_lately) {
        return true;
    }

    /* Its own link to the controller gets the mesh timeout to return. */
    if (!outdone || is_sooner(s, s->side->no_controller_us, mesh_us)) {
        return false;
    }

    /* A peer that it hears must have been better off for as long. */
    return !s->is->peer_up || !outdone_lately;
}

static void check_giving_up(const struct step *s)
{
    const struct duplex *d = s->is;
    struct audit_side *side = s->side;
    const int64_t mesh_us = timeouts_mesh_us(s->timers);
    const bool alone = !proc_id_some(d->controller);
    const bool outdone = alone && is_peer_better(d);

    if (duplex_acts(s->was) && !duplex_acts(d)) {
        audit_rule_always(s->c, s->pg->opc.calls_n == 0 && side->desktops == 0,
                          "a side that gave up keeps calls or desktops");
        audit_rule_always(s->c, !d->peer_up || side->did.sent[MSG_PRIVATE_GIVE_UP] == 1,
                          "a side does not tell its peer that it gave up");
        audit_rule_always(s->c,
                          d->why != REASON_NOT_ACTIVE || !s->was->reported_apart || d->peer_up ||
                              !instant_reached(s->proc->now, d->hold_until),
                          "a side that was outweighed is not held down");
        audit_rule_always(s->c, d->why != REASON_NO_CONTROLLER || may_yield(s, outdone, mesh_us),
                          "a side yields although its peer is no better off");
    }

    note_since(s, &side->no_controller_us, alone);
    note_since(s, &side->outdone_us, outdone && d->peer_up == s->was->peer_up);
    audit_rule_always(s->c, !duplex_acts(d) || !is_later(s, side->outdone_us, mesh_us),
                      "a side without a controller does not yield");
}

static void check_grant(const struct step *s, const struct msg_pg_grant *m)
{
    const struct duplex *d = s->is;
    const bool asked = s->was->state == DUPLEX_ASKING && !s->slept;
    const bool keeps = duplex_acts(s->was) && m->epoch <= s->was->epoch;
    const bool granted = m->active && (asked || keeps);

    /* A side can lose its devices while it waits for the grant, and then hands over at once. */
    const bool hands_over = granted && d->why == REASON_OUTWEIGHED && only_peer_reaches(d);
    audit_rule_always(s->c, d->highest >= m->epoch && (duplex_acts(d) == granted || hands_over),
                      "a side does not obey the controller");

    if (asked && !m->active) {
        s->side->refused_us = s->now_us;
    }
    if (s->was->unsure && duplex_acts(d)) {
        audit_rule_always(s->c, d->unsure == (m->hello < d->sure_by),
                          "a side takes the wrong answer for its confirmation");
    }
    if (!s->was->answered && d->state == DUPLEX_ACTIVE) {
        audit_rule_always(s->c, s->side->did.sent[MSG_AGENT_UPDATE] >= s->pg->opc.agents_n,
                          "a new controller is not told of the agents");
    }
}

static void check_status(const struct step *s, const struct msg_private_status *m)
{
    const struct duplex *d = s->is;
    const struct audit_side_was *was = &s->side->was;
    audit_rule_safety(s->c, !m->active || !duplex_acts(d) || m->epoch <= d->epoch,
                      "a side acts although it knows of a newer epoch");
    audit_rule_always(s->c, m->active || d->peer_lost || s->pg->sync == PG_SYNC_NONE,
                      "a side keeps the copy of a peer that gave up");

    /* A standby that slept no longer trusts its copy. */
    const bool kept_copy = s->was->peer_lost && was->sync == PG_SYNC_DONE && !s->slept;
    if (kept_copy && !duplex_acts(d) && m->epoch >= s->was->peer_epoch) {
        const bool same = m->active && m->epoch == s->was->peer_epoch;
        const uint32_t written = s->side->did.traced[EVENT_TCD_WRITTEN];
        audit_rule_always(s->c, !d->peer_lost && (same ? written == 0 : written >= was->legs_n),
                          "a standby is wrong about the calls of a peer that returns");
    }
}

void audit_duplex_step(struct audit *a, const struct pg *pg, const struct audit_input *in)
{
    struct audit_proc *p = &a->procs[pg->self.v];
    const enum msg_kind kind = in != NULL ? in->msg->kind : MSG_NONE;
    const struct step s = {.c = audit_case_of(a, pg->self, kind),
                           .proc = p,
                           .side = &p->side,
                           .pg = pg,
                           .is = &pg->duplex,
                           .was = &p->side.was.duplex,
                           .timers = &a->topology->timers,
                           .now_us = a->shared->heap.now_us,
                           .slept =
                               pg->now.us - p->side.was.now.us >= duplex_sleep_max(&pg->duplex).us};

    check_state(&s);
    check_sleep(&s);
    check_asking(&s);
    check_giving_up(&s);

    if (kind == MSG_PG_GRANT) {
        check_grant(&s, &in->msg->pg_grant);
    } else if (kind == MSG_PRIVATE_STATUS) {
        check_status(&s, &in->msg->private_status);
    } else if (kind == MSG_PRIVATE_GIVE_UP) {
        const uint32_t epoch = in->msg->private_give_up.epoch;
        audit_rule_always(s.c,
                          !s.is->peer_active && (s.is->agreed == epoch || s.is->highest >= epoch),
                          "a side overlooks that its peer gave up");
    }
}
