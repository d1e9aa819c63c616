#include "cluster/judge/figures/effects_due.h"

#include "cluster/judge/figures/effects_blame.h"
#include "cluster/judge/figures/effects_cause.h"
#include "cluster/judge/figures/site_faults.h"
#include "node/base/minmax.h"
#include "node/base/percentile.h"
#include "node/base/proc_set.h"

/* -- A leader, and control. -- */

static bool is_by_fault(const struct effects *all, int64_t at_us)
{
    const struct effect *f = effects_cause_effect(all, effects_cause_of(all, UINT64_MAX, at_us));
    return f != NULL && !f->stall && !effects_blame_is_stale(all, f, at_us);
}

/* Begin or end a wait. One that ends before anybody could have taken over needed no failover. */
static void follow(const struct effects *all, bool lacks, int64_t patience_us, int64_t at_us,
                   int64_t *since_us, int64_t *longest_us)
{
    if (lacks && *since_us == 0 && is_by_fault(all, at_us)) {
        *since_us = at_us;
    } else if (!lacks && *since_us != 0) {
        if (at_us - *since_us > patience_us) {
            *longest_us = max(*longest_us, at_us - *since_us);
        }
        *since_us = 0;
    }
}

static void follow_leader(struct effects *all, int64_t at_us)
{
    const struct topology_timers *t = &all->state.topology->timers;
    const struct site_proc *p = &all->state.procs[all->leader.v];
    const bool leads = p->status > SITE_HUNG && p->raft.state == RAFT_STATE_LEADER;

    follow(all, proc_id_some(all->leader) && !leads, t->raft_election.us + t->raft_spread.us, at_us,
           &all->leaderless_us, &all->due.elect);
}

static void follow_control(struct effects *all, int64_t at_us)
{
    const struct topology *t = all->state.topology;
    const int64_t patience_us = t->timers.private_heartbeat.us * t->timers.private_misses;

    all->control = all->state.control;
    PROC_SET_EACH (pg, design_kind(t, PROC_PG)) {
        const bool lacks =
            proc_id_some(all->active[pg.v]) && (design_sides(t, pg) & all->control) == 0;
        follow(all, lacks, patience_us, at_us, &all->uncontrolled_us[pg.v], &all->due.pg_active);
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
            all->due.detect = max(all->due.detect, lasts ? EFFECTS_DUE_NEVER : us);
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
    finish_detection(all, end_us);
    if (all->leaderless_us != 0) {
        all->due.elect = EFFECTS_DUE_NEVER;
    }

    PROC_SET_EACH (pg, design_kind(all->state.topology, PROC_PG)) {
        if (all->uncontrolled_us[pg.v] != 0) {
            all->due.pg_active = EFFECTS_DUE_NEVER;
        }
    }

    for (uint32_t v = 1; v <= all->state.devices_n; v++) {
        if (is_agent_stranded(all, &all->by_device[v], end_us)) {
            all->due.agents_out = all->due.agents_cost = EFFECTS_DUE_NEVER;
        }
    }
}

/* The re-homing time of the device with this rank, if the lost ones count as the slowest. */
static int64_t rehomed_at(const struct effect *f, size_t rank)
{
    return rank < f->timings.moved ? f->rehomed[rank] : EFFECTS_DUE_NEVER;
}

static void add_lost(struct timings *due, const struct effect *f)
{
    const size_t n = f->timings.moved + f->timings.lost;
    due->first_rehome = max(due->first_rehome, rehomed_at(f, 0));
    due->p50 = max(due->p50, rehomed_at(f, percentile_rank(n, 50)));
    due->p99 = max(due->p99, rehomed_at(f, percentile_rank(n, 99)));
    due->last_rehome = due->phones_out = due->phones_cost = EFFECTS_DUE_NEVER;
}

struct timings effects_due(const struct effects *all)
{
    struct timings due = all->due;
    for (const struct effect *f = all->at; f < all->at + all->n; f++) {
        if (f->timings.lost > 0 && !f->stall) {
            add_lost(&due, f);
        }
    }

    if (all->by[EFFECTS_FAULT].callers.stranded > 0) {
        due.callers_out = due.callers_cost = EFFECTS_DUE_NEVER;
    }
    due.steady = max(max(due.elect, due.pg_active), due.last_rehome);
    return due;
}
