#include "cluster/judge/figures/effects_due.h"

#include "cluster/judge/figures/effects_blame.h"
#include "cluster/judge/figures/effects_cause.h"
#include "cluster/judge/figures/site_faults.h"
#include "node/base/minmax.h"
#include "node/base/percentile.h"
#include "node/base/proc_set.h"

/* Keep the longer of two waits for a timing, with the number of its fault. */
#define KEEP_LONGER(due, due_to, timing, us, cause) \
    keep_longer(&(due)->timing, &(due_to)->timing, us, cause)

static void keep_longer(int64_t *longest_us, int64_t *its_cause, int64_t us, uint64_t cause)
{
    if (us > *longest_us) {
        *longest_us = us;
        *its_cause = (int64_t)cause;
    }
}

/* -- A leader, and control. -- */

/* Begin or end a wait. Returns its length if it ends now, or else TIMINGS_NONE. One that ends
 * before anybody could have taken over needed no failover. */
static int64_t follow(const struct effects *all, bool lacks, int64_t patience_us, int64_t at_us,
                      struct effects_wait *wait)
{
    if (lacks && wait->since_us == 0) {
        const struct effect *f =
            effects_cause_effect(all, effects_cause_of(all, UINT64_MAX, at_us));
        if (f != NULL && !f->stall && !effects_blame_is_stale(all, f, at_us)) {
            *wait = (struct effects_wait){at_us, f->fault.number};
        }
    }
    if (lacks || wait->since_us == 0) {
        return TIMINGS_NONE;
    }

    const int64_t us = at_us - wait->since_us;
    wait->since_us = 0;
    return us > patience_us ? us : TIMINGS_NONE;
}

static void follow_leader(struct effects *all, int64_t at_us)
{
    const struct topology_timers *t = &all->state.topology->timers;
    const struct site_proc *p = &all->state.procs[all->leader.v];
    const bool leads = p->status > SITE_HUNG && p->raft.state == RAFT_STATE_LEADER;

    const int64_t us = follow(all, proc_id_some(all->leader) && !leads,
                              t->raft_election.us + t->raft_spread.us, at_us, &all->leaderless);
    KEEP_LONGER(&all->due, &all->due_to, elect, us, all->leaderless.cause);
}

static void follow_control(struct effects *all, int64_t at_us)
{
    const struct topology *t = all->state.topology;
    const int64_t patience_us = t->timers.private_heartbeat.us * t->timers.private_misses;

    all->control = all->state.control;
    PROC_SET_EACH (pg, design_kind(t, PROC_PG)) {
        const bool lacks =
            proc_id_some(all->active[pg.v]) && (design_sides(t, pg) & all->control) == 0;
        const int64_t us = follow(all, lacks, patience_us, at_us, &all->uncontrolled[pg.v]);
        KEEP_LONGER(&all->due, &all->due_to, pg_active, us, all->uncontrolled[pg.v].cause);
    }
}

/* -- Detection. -- */

/* Whether a process has a link to one of these, and no longer reaches it. */
static bool has_silent_link(const struct site_state *s, uint64_t procs)
{
    const uint64_t all = proc_set_all(s->topology) & ~design_kind(s->topology, PROC_RECORDER);
    PROC_SET_EACH (id, all) {
        PROC_SET_EACH (peer, all & procs & ~s->procs[id.v].reaches) {
            if (s->procs[id.v].life.links[peer.v] > 0) {
                return true;
            }
        }
    }
    return false;
}

/* Unlike the timing, this counts a report for each of several overlapping faults. */
void effects_due_notice(struct effects *all, uint64_t procs, int64_t at_us)
{
    for (struct effect *f = all->at + all->over; f < all->at + all->n; f++) {
        if (effects_cause_is_recent(all, f, at_us) && (site_faults_harms(&f->fault) & procs) != 0) {
            f->noticed = true;
        }
    }
}

/* By then, every kind of link has given up a silent peer. */
static int64_t longest_silence_us(const struct topology_timers *t)
{
    const int64_t phone_us = max(t->phone_keepalive.us, t->standby_keepalive.us);
    const int64_t cti_us = max(t->jtapi_heartbeat.us, t->desktop_heartbeat.us);
    const int64_t mesh_us = t->mesh_heartbeat.us * (t->mesh_misses + 1);
    return max(max(phone_us * (t->phone_misses + 1), cti_us * (t->cti_misses + 1)), mesh_us);
}

static void finish_detection(struct effects *all, int64_t end_us)
{
    const int64_t patience_us = longest_silence_us(&all->state.topology->timers);

    for (const struct effect *f = all->at; f < all->at + all->n; f++) {
        const int64_t us = min(f->fault.until_us, end_us) - f->fault.from_us;
        if (f->silenced && !f->noticed && !f->stall && us > patience_us) {
            const bool lasts = f->fault.until_us == SITE_NEVER;
            KEEP_LONGER(&all->due, &all->due_to, detect, lasts ? EFFECTS_DUE_NEVER : us,
                        f->fault.number);
        }
    }
}

void effects_due_take(struct effects *all, int64_t at_us)
{
    if (all->n == 0) {
        return;
    }

    const struct site_state *s = &all->state;
    struct effect *f = effects_cause_effect(all, effects_cause_present(all));
    if (f != NULL && has_silent_link(s, site_faults_harms(&f->fault))) {
        f->silenced = true;
    }

    follow_leader(all, at_us);
    if (f != NULL || s->control != all->control) {
        follow_control(all, at_us);
    }
}

/* -- The end. -- */

/* An agent whose call has only just ended had no time to come back. Under another policy than
 * `login: auto`, one that was logged out need not. */
static bool is_agent_stranded(const struct effects *all, const struct effects_device *d,
                              int64_t end_us)
{
    const struct topology *t = all->state.topology;
    const struct effects_user *agent = &d->agent;
    const bool had_time =
        !agent->after_call || end_us - agent->downtime.since_us > t->timers.home_bound.us;

    return agent->counts && agent->downtime.running && agent->blame == EFFECTS_FAULT && had_time &&
           (t->policies.login == LOGIN_AUTO || !d->logged_out);
}

void effects_due_finish(struct effects *all, int64_t end_us)
{
    struct timings *due = &all->due;
    struct timings *due_to = &all->due_to;
    finish_detection(all, end_us);
    if (all->leaderless.since_us != 0) {
        KEEP_LONGER(due, due_to, elect, EFFECTS_DUE_NEVER, all->leaderless.cause);
    }

    PROC_SET_EACH (pg, design_kind(all->state.topology, PROC_PG)) {
        if (all->uncontrolled[pg.v].since_us != 0) {
            KEEP_LONGER(due, due_to, pg_active, EFFECTS_DUE_NEVER, all->uncontrolled[pg.v].cause);
        }
    }

    for (uint32_t v = 1; v <= all->state.devices_n; v++) {
        if (is_agent_stranded(all, &all->by_device[v], end_us)) {
            const struct effect *f = effects_cause_effect(all, all->by_device[v].agent.cause);
            const uint64_t cause = f != NULL ? f->fault.number : 0;
            KEEP_LONGER(due, due_to, agents_out, EFFECTS_DUE_NEVER, cause);
            KEEP_LONGER(due, due_to, agents_cost, EFFECTS_DUE_NEVER, cause);
        }
    }

    const struct effect *closer = effects_cause_effect(all, all->routing_cause);
    due_to->callers_out = due_to->callers_cost = closer != NULL ? (int64_t)closer->fault.number : 0;
}

/* The re-homing time of the device with this rank, if the lost ones count as the slowest. */
static int64_t rehomed_at(const struct effect *f, size_t rank)
{
    return rank < f->timings.moved ? f->rehomed[rank] : EFFECTS_DUE_NEVER;
}

static void add_lost(struct timings *due, struct timings *due_to, const struct effect *f)
{
    const size_t n = f->timings.moved + f->timings.lost;
    const uint64_t cause = f->fault.number;
    KEEP_LONGER(due, due_to, first_rehome, rehomed_at(f, 0), cause);
    KEEP_LONGER(due, due_to, p50, rehomed_at(f, percentile_rank(n, 50)), cause);
    KEEP_LONGER(due, due_to, p99, rehomed_at(f, percentile_rank(n, 99)), cause);
    KEEP_LONGER(due, due_to, last_rehome, EFFECTS_DUE_NEVER, cause);
    KEEP_LONGER(due, due_to, phones_out, EFFECTS_DUE_NEVER, cause);
    KEEP_LONGER(due, due_to, phones_cost, EFFECTS_DUE_NEVER, cause);
}

struct timings effects_due(const struct effects *all, struct timings *ret_due_to)
{
    struct timings due = all->due;
    struct timings due_to = all->due_to;
    for (const struct effect *f = all->at; f < all->at + all->n; f++) {
        if (f->timings.lost > 0 && !f->stall) {
            add_lost(&due, &due_to, f);
        }
    }

    if (all->by[EFFECTS_FAULT].callers.stranded > 0) {
        due.callers_out = due.callers_cost = EFFECTS_DUE_NEVER;
    }
    KEEP_LONGER(&due, &due_to, steady, due.elect, (uint64_t)due_to.elect);
    KEEP_LONGER(&due, &due_to, steady, due.pg_active, (uint64_t)due_to.pg_active);
    KEEP_LONGER(&due, &due_to, steady, due.last_rehome, (uint64_t)due_to.last_rehome);

    *ret_due_to = due_to;
    return due;
}
