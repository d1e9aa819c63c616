#include "cluster/judge/figures/effects_blame.h"

#include "cluster/judge/figures/effects_cause.h"

/* Whether a stall that can make a peer time out lasts at that moment, or has just ended. */
static bool follows_stall(const struct effects *all, int64_t at_us)
{
    const struct topology_timers *timers = &all->state.topology->timers;
    const struct stalls *stalls = &all->stalls;

    for (size_t i = stalls_after(stalls, at_us - timers->phone_keepalive.us);
         i < stalls->n && stalls->at[i].from_us <= at_us; i++) {
        const int64_t length_us = stalls->at[i].until_us - stalls->at[i].from_us;
        if (length_us >= timers->raft_election.us / 2 &&
            at_us <= stalls->at[i].until_us + length_us) {
            return true;
        }
    }
    return false;
}

bool effects_blame_is_settled(const struct effects *all, const struct effect *f, int64_t at_us)
{
    const int64_t from_us = f->fault.from_us;
    const int64_t ran_us = at_us - from_us - stalls_within(&all->stalls, from_us, at_us).total_us;

    /* A machine without power closes no connection, so each peer waits for its own timeout. */
    const struct topology *t = all->state.topology;
    const struct duration bound =
        f->fault.kind == FAULT_POWER ? t->timers.live_bound : topology_silence(t);
    const bool in_repair = at_us >= f->fault.until_us;
    return fault_row(f->fault.kind)->life == FAULT_LIFE_ENDS && ran_us > bound.us && !in_repair;
}

bool effects_blame_is_stale(const struct effects *all, const struct effect *f, int64_t at_us)
{
    return effects_blame_is_settled(all, f, at_us) && follows_stall(all, at_us);
}

enum effects_blame effects_blame_at_start(const struct effects *all, uint32_t cause, int64_t at_us)
{
    const struct effect *f = effects_cause_effect(all, cause);
    if (f != NULL && f->stall) {
        return EFFECTS_STALL;
    }

    /* A service takes a moment to obey the order to crash, or to stop. */
    const int64_t prompt_us = all->state.topology->timers.raft_election.us;
    if (f != NULL &&
        effects_blame_length_us(all, EFFECTS_FAULT, cause, f->fault.from_us, at_us) <= prompt_us) {
        return EFFECTS_FAULT;
    }

    if (follows_stall(all, at_us)) {
        return EFFECTS_STALL;
    }
    return f != NULL ? EFFECTS_FAULT : EFFECTS_UNEXPLAINED;
}

enum effects_blame effects_blame_at_end(const struct effects *all, enum effects_blame at_start,
                                        uint32_t cause, int64_t from_us, int64_t until_us)
{
    const struct effect *f = effects_cause_effect(all, cause);
    if (at_start != EFFECTS_STALL || (f != NULL && f->stall)) {
        return at_start;
    }

    const enum effects_blame other = f != NULL ? EFFECTS_FAULT : EFFECTS_UNEXPLAINED;
    const int64_t rest_us = effects_blame_length_us(all, other, cause, from_us, until_us);
    return rest_us > topology_silence(all->state.topology).us ? other : EFFECTS_STALL;
}

int64_t effects_blame_length_us(const struct effects *all, enum effects_blame blame, uint32_t cause,
                                int64_t from_us, int64_t until_us)
{
    if (blame == EFFECTS_STALL || blame == EFFECTS_ANY) {
        return until_us - from_us;
    }

    if (blame == EFFECTS_FAULT) {
        from_us = max(from_us, all->at[cause - 1].fault.from_us);
    }
    return max(until_us - from_us - stalls_within(&all->stalls, from_us, until_us).total_us, 0);
}

void effects_blame_note_stall(struct effects *all, enum effects_blame blame, int64_t from_us,
                              int64_t until_us)
{
    if (blame == EFFECTS_STALL || stalls_within(&all->stalls, from_us, until_us).n > 0) {
        all->stalled = true;
    }
}
