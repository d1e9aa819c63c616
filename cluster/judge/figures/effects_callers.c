#include "cluster/judge/figures/effects_callers.h"

#include "cluster/judge/figures/effects_blame.h"
#include "cluster/judge/figures/effects_cause.h"
#include "cluster/judge/figures/effects_outages.h"
#include "cluster/judge/figures/site_service.h"

/* Of a pause in which some number stayed in service. EFFECTS_ANY: it was an ordinary queue. */
static enum effects_blame blame_of_wait(const struct effects *all, struct routing_span pause,
                                        uint32_t cause)
{
    const bool crippled = all->crippled_us > pause.from_us;
    if (pause.all_queued && !crippled) {
        return EFFECTS_ANY;
    }

    const int64_t stalled_us = stalls_within(&all->stalls, pause.from_us, pause.until_us).total_us;
    if (stalled_us > 0 && pause.until_us - pause.from_us - stalled_us <= pause.usual_us) {
        return EFFECTS_STALL;
    }

    /* A dead process delays nobody once the others have taken over. */
    const struct effect *f = effects_cause_effect(all, cause);
    if (f != NULL && !crippled && effects_blame_is_settled(all, f, pause.from_us)) {
        cause = 0;
    }
    return effects_blame_at_start(all, cause, pause.from_us);
}

static uint32_t cause_of_pause(const struct effects *all, struct routing_span pause)
{
    /* If the numbers stayed in service, a fault that was recent at either end may explain it. */
    uint32_t cause = all->routing_cause;
    if (cause == 0) {
        cause = effects_cause_of(all, UINT64_MAX, pause.from_us + ROUTING_PAUSE_SETUP_US);
    }
    if (cause == 0) {
        cause = effects_cause_of(all, UINT64_MAX, pause.until_us);
    }
    return cause;
}

static int64_t charge(struct effects *all, enum effects_blame blame, uint32_t cause,
                      struct routing_span pause, bool lasts)
{
    struct effects_outages *pauses = &all->by[blame].callers;
    const int64_t us = effects_blame_length_us(all, blame, cause, pause.from_us, pause.until_us);

    pauses->hit++;
    pauses->stranded = lasts;
    effects_outages_add(pauses, us, effects_cause_effect(all, cause));
    return us;
}

/* A caller may have waited for a free agent before the fault. Returns whether any time is left. */
static bool cut_to_fault(struct routing_span *pause, struct effect *f)
{
    pause->from_us = max(pause->from_us, f->fault.from_us);
    if (pause->until_us <= pause->from_us) {
        return false;
    }

    f->timings.callers_out = max(f->timings.callers_out, pause->until_us - pause->from_us);
    return true;
}

/* Charge the part of the pause that follows the last wait for busy agents. */
static void add_cost(struct effects *all, struct routing_span pause, bool lasts)
{
    if (all->busy_until_us > pause.from_us) {
        pause.from_us = all->busy_until_us;
        if (!all->routing_closed && pause.until_us - pause.from_us <= pause.usual_us) {
            return;
        }
    }

    const uint32_t cause = cause_of_pause(all, pause);
    struct effect *f = effects_cause_effect(all, cause);
    pause.from_us = max(pause.from_us, all->at[0].fault.from_us);
    if (pause.until_us <= pause.from_us || (f != NULL && !cut_to_fault(&pause, f))) {
        return;
    }

    enum effects_blame blame = all->routing_blame;
    if (blame == EFFECTS_UNEXPLAINED) {
        blame = blame_of_wait(all, pause, cause);
    }
    blame = effects_blame_at_end(all, blame, cause, pause.from_us, pause.until_us);
    if (blame == EFFECTS_ANY) {
        return;
    }

    effects_blame_note_stall(all, blame, pause.from_us, pause.until_us);
    const int64_t cost_us = charge(all, blame, cause, pause, lasts);
    if (f != NULL && blame == EFFECTS_FAULT && cost_us >= f->timings.callers_cost) {
        f->timings.callers_cost = cost_us;
        f->timings.routed = lasts ? TIMINGS_NONE : pause.until_us - f->fault.from_us;
    }
}

static void add_pause(struct effects *all, struct routing_span pause, bool lasts)
{
    if (all->n == 0 || pause.from_us == pause.until_us) {
        return;
    }
    add_cost(all, pause, lasts);

    const uint32_t cause = cause_of_pause(all, pause);
    pause.from_us = max(pause.from_us, all->at[0].fault.from_us);
    if (pause.until_us <= pause.from_us) {
        return;
    }
    (void)charge(all, EFFECTS_ANY, cause, pause, lasts);

    struct effect *f = effects_cause_effect(all, cause);
    if (f != NULL) {
        (void)cut_to_fault(&pause, f);
    }
}

static void note_busy(struct effects *all, int64_t now_us)
{
    if (all->crippled > 0 || !routing_pause_queues(&all->routing, &all->state, now_us)) {
        all->busy_from_us = 0;
    } else if (all->busy_from_us == 0) {
        all->busy_from_us = now_us;
    }
}

/* The state of the last event has lasted until now. Once callers have waited for a while only
 * because the agents are busy, the cost is over, although the pause goes on. */
static void follow_queue(struct effects *all, int64_t now_us)
{
    const int64_t until_us = all->routing.asked_us != 0 ? all->routing.asked_us : now_us;
    if (all->busy_from_us == 0 || until_us - all->busy_from_us <= ROUTING_PAUSE_SETUP_US) {
        return;
    }

    if (all->n > 0 && all->busy_until_us < all->busy_from_us) {
        add_cost(all, routing_pause_until(&all->routing, &all->state, all->busy_from_us), false);
    }

    all->busy_until_us = until_us;
    all->routing_closed = false;
    all->routing_cause = 0;
    all->routing_blame = EFFECTS_UNEXPLAINED;
}

void effects_callers_take(struct effects *all, const struct event *e)
{
    const struct site_state *s = &all->state;
    if (all->n > 0) {
        all->reached += s->total.reached - all->routing.reached;
    }

    follow_queue(all, e->at.us);
    note_busy(all, e->at.us); /* the router may have ignored a caller until this event */
    const struct routing_span ended = routing_pause_take(&all->routing, s, e);
    add_pause(all, ended, false);
    note_busy(all, e->at.us);

    const bool was_closed = all->routing_closed;
    all->routing_closed = all->routing.closed && (was_closed || !all->routing.reopened);

    const struct effect *present = effects_cause_effect(all, effects_cause_present(all));
    const bool taken_over =
        all->routing_blame == EFFECTS_STALL && present != NULL && !present->stall;
    if (!all->routing_closed) {
        all->routing_cause = 0;
        all->routing_blame = EFFECTS_UNEXPLAINED;
    } else if (!was_closed || ended.from_us < ended.until_us || taken_over) {
        all->routing_cause = effects_cause_of_outage(all, SITE_NUMBERS, e->device, e->at.us);
        all->routing_blame = effects_blame_at_start(all, all->routing_cause, e->at.us);
    }
}

void effects_callers_resume(struct effects *all)
{
    if (all->routing.closed) {
        all->routing_cause = effects_cause_of(all, UINT64_MAX, all->from_us);
        all->routing_blame = effects_blame_at_start(all, all->routing_cause, all->from_us);
    }
}

void effects_callers_finish(struct effects *all, int64_t end_us)
{
    const bool lasts = site_service_is_closed(&all->state);
    follow_queue(all, end_us);
    add_pause(all, routing_pause_open(&all->routing, &all->state, end_us), lasts);
    if (all->routing_cause != 0 && lasts) {
        all->at[all->routing_cause - 1].timings.routed = TIMINGS_NONE;
    }
}
