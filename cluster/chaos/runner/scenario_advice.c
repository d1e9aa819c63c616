#include "cluster/chaos/runner/scenario_advice.h"

#include "cluster/chaos/scenario/scenario_needs.h"
#include "cluster/chaos/scenario/scenario_steps.h"
#include "cluster/judge/judgement/words/short_timers.h"
#include "node/base/raft_only.h"

#define ENDLESS_TRANSFERS_PERCENT 80 /* a call then meets five agents on average */

#define CHANGE_THE_STEP "Change that step, or the steps before it, so that it can be done."
#define SUPPLIED        "The file lacks this step; `rehome scenario show` lists what rehome adds. "

static void warn_of_lack(const struct topology *t, const struct scenario_step *steps, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        const char *lack = scenario_steps_lack(&steps[i], t);
        if (lack != NULL && steps[i].is_written) {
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
        char remedy[SHORT_TIMERS_REMEDY_LEN];
        outcome_progress(
            "warning: with link_latency %s a round trip outlasts the election timeout, "
            "so no leader may last; lower `link_latency`, or raise %s",
            s->link_latency.text,
            short_timers_remedy(t, scenario_latency_us(s), scenario_has_site(s), remedy));
    }

    warn_of_lack(t, s->given, s->given_count);
    warn_of_lack(t, s->when, s->when_count);
    warn_of_lack(t, s->then, s->then_count);
    warn_of_lack(t, s->finally, s->finally_count);
}

/* For a step that waits for a call. NULL if nothing in the file or the site explains the wait. */
static const char *advise_on_calls(const struct scenario_step_state *st)
{
    const struct topology *t = &st->cluster->topology;
    if (st->traffic_off) {
        return "No call begins after `traffic_off`, so put this step before that one.";
    }
    if (st->rested > 0 && st->rested >= topology_agents_total(t)) {
        return "A step `rest` has left no agent ready, so lower its `count`, or leave this step "
               "out.";
    }
    if (t->policies.login != LOGIN_AUTO &&
        st->cluster_status->agents_logged_in < topology_agents_total(t)) {
        return "Agents who lost their phones stay logged out, so give the site `login: auto`, or "
               "leave this step out.";
    }
    if (t->traffic.fickle_percent > 0) {
        return "If fickle callers and agents leave too few calls, lower `fickle_percent`, or raise "
               "the step's `within`.";
    }
    return NULL;
}

/* For a step that waits for the last calls. NULL if they do not go on for long. */
static const char *advise_on_transfers(const struct scenario_step_state *st)
{
    if (st->cluster->topology.traffic.transfer_percent < ENDLESS_TRANSFERS_PERCENT) {
        return NULL;
    }
    return "Agents pass calls on again and again, so lower the site's `transfer_percent`.";
}

/* NULL if nothing that is particular to this kind of step explains its timeout. */
static const char *advise_on_kind(const struct scenario_step_state *st,
                                  const struct scenario_step *step)
{
    const bool has_value = step->value[0] != '\0';
    switch ((int)step->step) {
    case SCENARIO_READ:
        return has_value
                   ? "If that answer is allowed here, change the step's `value`, or leave it out."
                   : NULL;
    case SCENARIO_WRITE:
        return has_value ? NULL
                         : "If the node may refuse it here, give the step a `value`: a refusal "
                           "then fails nothing.";
    case SCENARIO_TRAFFIC:
    case SCENARIO_ROUTED:
        return advise_on_calls(st);
    case SCENARIO_HOME:
    case SCENARIO_PHONES_HOME:
        if (st->cluster_status->fallback != FALLBACK_MANUAL) {
            return NULL;
        }
        return "With `fallback: manual` no device goes home by itself, so write `healthy` in place "
               "of this step, or change that policy.";
    case SCENARIO_QUIET:
        return st->traffic_off
                   ? advise_on_transfers(st)
                   : "New calls keep this step waiting, so put a step `traffic_off` before it.";
    case SCENARIO_NO_QUORUM:
    case SCENARIO_REFUSED:
    case SCENARIO_PG_NONE:
    case SCENARIO_PG_MOVED:
        return "If the cluster rightly bears these faults, break more before this step, or leave "
               "it "
               "out.";
    default:
        return NULL;
    }
}

static const char *advise_on_timeout(const struct scenario_step_state *st,
                                     const struct scenario_step *step)
{
    const char *particular = advise_on_kind(st, step);
    if (particular != NULL) {
        return particular;
    }
    if (st->faults_n > 0) {
        return "If the cluster cannot do that while the faults last, put a step `heal` before this "
               "one, or leave it out.";
    }

    /* A step with a time cannot have a `within`. */
    if (scenario_time_is_set(&step->at)) {
        return CHANGE_THE_STEP;
    }
    return step->has_own_limit
               ? "If the cluster may take longer than that, raise the step's `within`."
               : "If the cluster may take longer than that, give the step a longer limit, as "
                 "`within`.";
}

/* For a step that rehome has added, and that the user can therefore neither change nor delete. */
static const char *advise_on_supplied(const struct scenario_step_state *st,
                                      const struct scenario_step *step, bool timed_out)
{
    /* Only the parts of a `restart` take their limit from the file. */
    if (step->has_own_limit) {
        return timed_out ? "If a server may take longer than that, raise the `within` of the step "
                           "`restart`."
                         : "Change the steps before `restart`, so that it can be done.";
    }
    if (!timed_out) {
        return SUPPLIED "Change the file so that it can be done, or write that phase yourself.";
    }

    if (step->step == SCENARIO_QUIET && !st->traffic_off) {
        return "New calls keep the run from ending, so end the steps of `then` with `traffic_off`.";
    }
    if (step->step == SCENARIO_QUIET && advise_on_transfers(st) != NULL) {
        return advise_on_transfers(st);
    }
    if (st->faults_n > 0) {
        return SUPPLIED "If the cluster cannot do that while the faults last, end your own steps "
                        "with `heal`.";
    }
    return SUPPLIED "If the cluster may take longer than that, write that phase yourself, with a "
                    "longer limit.";
}

const char *scenario_advice_for(const struct scenario_step_state *st,
                                const struct scenario_step *step, bool timed_out)
{
    const struct topology *t = &st->cluster->topology;
    if (st->is_preparing && st->unhealed[0] != '\0') {
        return "Heal first, with `rehome heal`, and then start the run again.";
    }
    if (st->setup.is_random || (step->step == SCENARIO_FAULTS && timed_out)) {
        return "";
    }
    if (step->step == SCENARIO_FAULTS) {
        return st->skipped_advice != NULL ? st->skipped_advice : "";
    }
    if (!step->is_written) {
        return advise_on_supplied(st, step, timed_out);
    }

    if (scenario_steps_lack(step, t) != NULL) {
        return raft_only(t) ? "Leave the step out: an exercise has only Raft's servers."
                            : "Leave the step out, or give the site what it lacks.";
    }
    return timed_out ? advise_on_timeout(st, step) : CHANGE_THE_STEP;
}
