#include "cluster/judge/figures/effects_cause.h"

#include "cluster/judge/figures/fault_words.h"
#include "cluster/judge/figures/site_faults.h"
#include "node/base/memory.h"

struct effect *effects_cause_effect(const struct effects *all, uint32_t cause)
{
    return cause != 0 ? &all->at[cause - 1] : NULL;
}

bool effects_cause_count(const struct effects *all, struct effect *f, struct device_id id,
                         enum effects_count as)
{
    if (f->counted == NULL) {
        f->counted = memory_new(all->state.devices_n + 1, sizeof *f->counted);
    }

    const bool first = (f->counted[id.v] & as) == 0;
    f->counted[id.v] |= (uint8_t)as;
    return first;
}

bool effects_cause_is_recent(const struct effects *all, const struct effect *f, int64_t at_us)
{
    const struct topology_timers *timers = &all->state.topology->timers;
    return at_us - 2 * timers->phone_keepalive.us <= f->fault.until_us;
}

/* A fault is likelier, in this order, if it is about a lost process and does not merely have it on
 * the far side of a cut; if it is of a kind that always hurts, or was seen to; if it still
 * lasts. */
static int likelihood(const struct effect *f, uint64_t lost, int64_t at_us)
{
    int score = 0;

    if ((fault_words_core(f->fault.parts[0], f->fault.parts[1]) & lost) != 0) {
        score += 4;
    }
    if (fault_row(f->fault.kind)->notice != FAULT_NOTICE_DELAY ||
        f->timings.detect != TIMINGS_NONE) {
        score += 2;
    }
    if (at_us <= f->fault.until_us) {
        score += 1;
    }
    return score;
}

uint32_t effects_cause_of(const struct effects *all, uint64_t lost, int64_t at_us)
{
    uint32_t best = 0;
    int best_score = 0;

    for (uint32_t i = all->over; i < all->n; i++) {
        const struct effect *f = &all->at[i];

        /* No timer runs on the wall clock, so a wrong one loses nobody. */
        const bool possible = f->fault.kind != FAULT_CLOCK && f->fault.from_us <= at_us &&
                              effects_cause_is_recent(all, f, at_us) &&
                              (site_faults_harms(&f->fault) & lost) != 0;
        if (possible && likelihood(f, lost, at_us) >= best_score) {
            best = i + 1;
            best_score = likelihood(f, lost, at_us);
        }
    }
    return best;
}

uint32_t effects_cause_at_pg(const struct effects *all, struct proc_id side, int64_t at_us)
{
    const struct topology_proc *p = topology_proc_of(all->state.topology, side);
    if (p == NULL) {
        return 0;
    }
    return effects_cause_of(all, proc_set_of(side) | proc_set_of(p->ctimanager_node), at_us);
}

bool effects_cause_hits(const struct effects *all, const struct effect *f, enum site_kind kind,
                        struct device_id id)
{
    const struct proc_id side = all->active[all->state.devices[id.v].agent.pg];
    const struct topology_proc *pg = topology_proc_of(all->state.topology, side);

    uint64_t needed = proc_set_of(all->by_device[id.v].node);
    if (kind == SITE_AGENTS && pg != NULL) {
        needed |= proc_set_of(side) | proc_set_of(pg->ctimanager_node);
    }
    return fault_row(f->fault.kind)->notice != FAULT_NOTICE_DELAY && f->fault.kind != FAULT_CLOCK &&
           (fault_words_core(f->fault.parts[0], f->fault.parts[1]) & ~f->fault.spared & needed) !=
               0;
}

uint32_t effects_cause_present(const struct effects *all)
{
    const struct site_fault *f = &all->state.last_fault;
    if (f->number == 0 || f->until_us != SITE_NEVER || site_faults_harms(f) == 0) {
        return 0;
    }

    const struct effect *listed = effects_numbered(all, f->number);
    return listed != NULL ? (uint32_t)(listed - all->at) + 1 : 0;
}

static uint32_t cause_at_device(const struct effects *all, struct device_id id, int64_t at_us)
{
    const struct site_state *s = &all->state;
    const struct proc_id node = all->by_device[id.v].node;
    const struct site_life *life = &s->procs[node.v].life;

    /* A node loses its lease by a fault of any node. An island serves without one. */
    if (life->callmanager && !life->lease && !topology_has_islands(s->topology)) {
        return effects_cause_of(all, design_kind(s->topology, PROC_NODE) | s->members.voters,
                                at_us);
    }

    const struct site_device *d = &s->devices[id.v];
    const uint32_t cause = effects_cause_of(all, proc_set_of(node) | proc_set_of(d->fleet), at_us);

    /* On its way home a device also needs the node that it goes to. */
    return cause != 0 ? cause : effects_cause_of(all, proc_set_of(d->first_choice), at_us);
}

static uint32_t cause_at_agent(const struct effects *all, struct device_id id, int64_t at_us)
{
    const struct effects_device *d = &all->by_device[id.v];
    const struct site_device *phone = &all->state.devices[id.v];

    /* The PG may learn of the phone's loss when the phone has a server again. */
    if (phone->agent.state == AGENT_STATE_LOGGED_OFF && d->lost_by != 0 &&
        effects_cause_is_recent(all, &all->at[d->lost_by - 1], at_us)) {
        return d->lost_by;
    }
    return effects_cause_at_pg(all, all->active[phone->agent.pg], at_us);
}

uint32_t effects_cause_of_outage(const struct effects *all, enum site_kind kind,
                                 struct device_id id, int64_t at_us)
{
    if (effects_cause_present(all) != 0) {
        return effects_cause_present(all);
    }

    if (kind == SITE_AGENTS) {
        return cause_at_agent(all, id, at_us);
    }
    if (kind == SITE_NUMBERS) {
        return effects_cause_of(all, UINT64_MAX, at_us);
    }
    return cause_at_device(all, id, at_us);
}

/* The fault by which the PG switched, or is switching. */
static uint32_t cause_of_switch(const struct effects *all, const struct event *e)
{
    if (e->kind != EVENT_TCD_WRITTEN) {
        return 0;
    }

    const struct proc_id pg = proc_set_first(design_sides(all->state.topology, e->proc));
    const uint32_t cause = effects_cause_at_pg(all, all->active[pg.v], e->at.us);
    if (cause != 0) {
        return cause;
    }

    for (uint32_t i = all->over; i < all->n; i++) {
        const struct effect *f = &all->at[i];
        if (f->timings.pg_active != TIMINGS_NONE && effects_cause_is_recent(all, f, e->at.us)) {
            return i + 1;
        }
    }
    return 0;
}

uint32_t effects_cause_of_record(const struct effects *all, const struct event *e)
{
    const struct effects_device *d = &all->by_device[e->device.v];
    uint32_t cause = d->lost_by;
    if (cause == 0 || !effects_cause_is_recent(all, &all->at[cause - 1], e->at.us)) {
        cause = effects_cause_of(all, proc_set_of(d->node), e->at.us);
    }

    /* The phone's server explains the record only if somebody noticed a fault there. */
    if (cause != 0 && all->at[cause - 1].timings.detect != TIMINGS_NONE) {
        return cause;
    }
    const uint32_t at_pg = cause_of_switch(all, e);
    return at_pg != 0 ? at_pg : cause;
}
