#include "cluster/chaos/runner/scenario_await.h"

#include "cluster/lab/host/process/slowdown.h"

#define POLL_MS 50 /* each poll queries every process, so do not poll more often */

static int poll_until(struct scenario_step_state *st, const struct scenario_await *wait,
                      struct duration within, int64_t until_us)
{
    for (;;) {
        scenario_step_survey(st);
        const bool holds = wait->holds(st);

        /* The narration can take seconds, and an old survey is no reason to give up. */
        const int64_t seen_us = scenario_step_now_us(st);
        if (st->narrate != NULL) {
            narrate_step(st->narrate);
        }
        if (holds) {
            if (st->narrate != NULL) {
                narrate_flush(st->narrate, wait->ends_rehoming);
            }
            return OUTCOME_DONE;
        }

        if (scenario_step_is_interrupted(st)) {
            return OUTCOME_INTERRUPTED;
        }
        if (wait->meanwhile != NULL) {
            wait->meanwhile(st, within, until_us);
        }
        if (seen_us > until_us && wait->suffices != NULL && wait->suffices(st)) {
            return OUTCOME_DONE;
        }
        if (seen_us > until_us + wait->grace.us) {
            return OUTCOME_TIMEOUT;
        }

        st->ops->pass_ms(st->ops->context, POLL_MS * slowdown_of(&st->cluster->topology));
    }
}

/* The overtime comes second, so that it does not delay a step for which less suffices. */
int scenario_await(struct scenario_step_state *st, struct scenario_await wait)
{
    int code = poll_until(st, &wait, st->step->limit, st->until_us);
    while (code == OUTCOME_TIMEOUT && scenario_overtime_extend(st, wait.calls)) {
        code = poll_until(st, &wait, st->overtime, st->until_us + st->overtime.us);
    }

    if (code == OUTCOME_DONE) {
        scenario_step_result(st, "that is so");
    }
    return code;
}
