#include "cluster/chaos/runner/scenario_advice.h"

#include "cluster/chaos/scenario/scenario_needs.h"
#include "cluster/chaos/scenario/scenario_steps.h"

#define ENDLESS_TRANSFERS_PERCENT 80 /* a call then meets five agents on average */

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
            s->link_latency.text);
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

/* Whether the servers have no leader because their requests for votes keep crossing. */
static bool splits_votes(const struct scenario_step_state *st)
{
    const int64_t latency_us = st->scenario->link_latency.us + st->scenario->raft_latency.us;
    return st->faults_n == 0 && !proc_id_some(st->cluster_status->leader) &&
           latency_us > st->cluster->topology.timers.raft_spread.us;
}

/* NULL if nothing that is particular to this kind of step explains its timeout. */
static const char *advise_on_kind(const struct scenario_step_state *st,
                                  enum scenario_step_kind kind)
{
    switch ((int)kind) {
    case SCENARIO_READ:
        return "If that answer is allowed here, change the step's `value`, or leave it out.";
    case SCENARIO_WRITE:
        return "If the node may refuse it here, give the step a `value`: a refusal then fails "
               "nothing.";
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
        if (!st->traffic_off) {
            return "New calls keep this step waiting, so put a step `traffic_off` before it.";
        }
        if (st->cluster->topology.traffic.transfer_percent < ENDLESS_TRANSFERS_PERCENT) {
            return NULL;
        }
        return "Agents pass calls on again and again, so lower the site's `transfer_percent`.";
    case SCENARIO_NO_QUORUM:
    case SCENARIO_REFUSED:
    case SCENARIO_PG_NONE:
    case SCENARIO_PG_MOVED:
        return "If the site rightly bears these faults, break more before this step, or leave it "
               "out.";
    default:
        return NULL;
    }
}

static const char *advise_on_timeout(const struct scenario_step_state *st,
                                     const struct scenario_step *step)
{
    const char *particular = advise_on_kind(st, step->step);
    if (particular != NULL) {
        return particular;
    }
    if (st->faults_n > 0) {
        return "If the site cannot do that while the faults last, put a step `heal` before this "
               "one, or leave it out.";
    }
    if (splits_votes(st)) {
        return "Messages take longer than the timeouts differ, which splits the votes, so raise "
               "`raft.election_spread`, or lower the latency.";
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
