#include "cluster/chaos/runner/scenario_advice.h"

#include "cluster/chaos/scenario/scenario_needs.h"
#include "cluster/chaos/scenario/scenario_steps.h"

static void warn_of_lack(const struct topology *t, const struct scenario_step *steps, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        const char *lack = scenario_steps_lack(&steps[i], t);
        if (lack != NULL) {
            outcome_progress("warning: the step `%s` has nothing to wait for, because %s",
                             scenario_steps_word(&steps[i]), lack);
        }
    }
}

void scenario_advice_foresee(const struct scenario_step_state *st)
{
    const struct scenario *s = st->scenario;
    const struct topology *t = &st->cluster->topology;
    if (scenario_needs_links(s, t) != SCENARIO_NEEDS_LINKS_FAST) {
        outcome_progress(
            "warning: with link_latency %s a round trip outlasts the election timeout, "
            "so no leader may last; " SCENARIO_NEEDS_LINKS_ADVICE,
            s->link_latency);
    }

    warn_of_lack(t, s->given, s->given_count);
    warn_of_lack(t, s->when, s->when_count);
    warn_of_lack(t, s->then, s->then_count);
    warn_of_lack(t, s->finally, s->finally_count);
}

static const char *advise_on_timeout(const struct scenario_step_state *st,
                                     const struct scenario_step *step)
{
    const enum scenario_requires need = scenario_steps_need(st->scenario, step);
    const bool needs_calls = need == SCENARIO_REQUIRES_CALLS || need == SCENARIO_REQUIRES_CALLERS;
    const bool awaits_loss = step->step == SCENARIO_NO_QUORUM || step->step == SCENARIO_REFUSED ||
                             step->step == SCENARIO_PG_NONE || step->step == SCENARIO_PG_MOVED;

    if (step->step == SCENARIO_READ) {
        return "If that answer is allowed here, change the step's `value`, or leave it out.";
    }
    if (needs_calls && st->traffic_off) {
        return "No call begins after `traffic_off`, so put this step before that one.";
    }
    if (step->step == SCENARIO_QUIET && !st->traffic_off) {
        return "New calls keep this step waiting, so put a step `traffic_off` before it.";
    }
    if (awaits_loss) {
        return "If the site rightly bears these faults, break more before this step, or leave it "
               "out.";
    }
    if (needs_calls && st->cluster->topology.traffic.fickle_percent > 0) {
        return "If fickle callers and agents leave too few calls, lower `fickle_percent`, or raise "
               "the step's `within`.";
    }
    if (st->faults_n > 0) {
        return "If the site cannot do that while the faults last, put a step `heal` before this "
               "one, or leave it out.";
    }
    return "If the site may take longer than that, raise the step's `within`.";
}

const char *scenario_advice_for(const struct scenario_step_state *st,
                                const struct scenario_step *step, bool timed_out)
{
    const struct topology *t = &st->cluster->topology;
    if (scenario_needs_links(st->scenario, t) != SCENARIO_NEEDS_LINKS_FAST) {
        return "A round trip outlasts the election timeout, so " SCENARIO_NEEDS_LINKS_ADVICE ".";
    }
    if (st->setup.is_random || (step->step == SCENARIO_FAULTS && timed_out)) {
        return "";
    }
    if (scenario_steps_lack(step, t) != NULL) {
        return "Leave the step out, or give the site what it lacks.";
    }
    if (step->step == SCENARIO_FAULTS) {
        return st->skipped_advice != NULL ? st->skipped_advice : "";
    }
    return timed_out ? advise_on_timeout(st, step)
                     : "Change that step, or the steps before it, so that it can be done.";
}
