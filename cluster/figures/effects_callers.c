#include "cluster/figures/effects_callers.h"

#include "cluster/figures/effects_blame.h"
#include "cluster/figures/effects_cause.h"
#include "cluster/figures/effects_outages.h"
#include "cluster/figures/site_service.h"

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

static void add_pause(struct effects *all, struct routing_span pause, bool lasts)
{
    if (all->n == 0 || pause.from_us == pause.until_us) {
        return;
    }

    const uint32_t cause = cause_of_pause(all, pause);
    pause.from_us = max(pause.from_us, all->at[0].fault.from_us);
    if (pause.until_us <= pause.from_us) {
        return;
    }
    (void)charge(all, EFFECTS_ANY, cause, pause, lasts);

    /* A caller may have waited for a free agent before the fault. */
    struct effect *f = effects_cause_effect(all, cause);
    if (f != NULL) {
        pause.from_us = max(pause.from_us, f->fault.from_us);
        if (pause.until_us <= pause.from_us) {
            return;
        }
        f->timings.callers_out = max(f->timings.callers_out, pause.until_us - pause.from_us);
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

void effects_callers_take(struct effects *all, const struct event *e)
{
    const struct site_state *s = &all->state;
    if (all->n > 0) {
        all->reached += s->total.reached - all->routing.reached;
    }

    const bool was_closed = all->routing.closed;
    const struct routing_span ended = routing_pause_take(&all->routing, s, e);
    add_pause(all, ended, false);

    const struct effect *present = effects_cause_effect(all, effects_cause_present(all));
    const bool taken_over =
        all->routing_blame == EFFECTS_STALL && present != NULL && !present->stall;
    if (!all->routing.closed) {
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
    add_pause(all, routing_pause_open(&all->routing, &all->state, end_us), lasts);
    if (all->routing_cause != 0 && lasts) {
        all->at[all->routing_cause - 1].timings.routed = TIMINGS_NONE;
    }
}
