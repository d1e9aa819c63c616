#include "cluster/chaos/scenario/scenario_compile.h"

#include "cluster/chaos/scenario/all_nodes.h"
#include "cluster/chaos/scenario/scenario_steps.h"
#include "node/base/ingress.h"
#include "node/base/memory.h"
#include "node/base/raft_timers.h"
#include "node/base/rand.h"

#include <stdio.h>
#include <string.h>

/* The file gives a limit for the profile lab. In another profile it grows in proportion to the
 * time that phones take to go home. */
static struct duration scale_limit(int64_t us, const struct topology *t)
{
    struct topology_timers lab = {0};
    const enum err err = topology_profile("lab", &lab);
    ASSERT(err == ERR_OK);

    if (t->timers.fallback_watch.us > lab.fallback_watch.us) {
        us = us / 1000 * (t->timers.fallback_watch.us / 1000) / (lab.fallback_watch.us / 1000) *
             1000;
    }
    return (struct duration){us > 0 ? us + raft_timers_slack(&t->timers).us : 0};
}

/* How long a `look_on` lasts depends on the traffic, so it is the same in all profiles. The
 * simulator draws from the seed itself, so its numbers are not these. */
static struct duration draw_span(const struct scenario_step *step, const struct topology *t)
{
    struct rand_state rand = {t->traffic.seed ^ (uint64_t)step->by.us << 32};
    return (struct duration){step->within.us + rand_between(&rand, 0, step->by.us)};
}

static struct scenario_whom whom_of(const struct scenario *s, const struct scenario_step *step,
                                    const struct topology *t)
{
    if (strcmp(step->target, SCENARIO_ITS_BACKUP) == 0) {
        char word[2 * NAME_LEN];
        snprintf(word, sizeof word, TARGET_BACKUP "%s", s->target);
        return scenario_whom_read(word, "", t);
    }

    const bool takes_default = step->step == SCENARIO_BREAK && step->target[0] == '\0';
    return scenario_whom_read(takes_default ? s->target : step->target, step->sides, t);
}

void scenario_compile_step(const struct scenario *s, const struct topology *t,
                           struct scenario_step *step)
{
    if (step->whom.kind == SCENARIO_WHOM_NOBODY) {
        step->whom = whom_of(s, step, t);
    }

    step->need = scenario_steps_need(s, step);
    step->effect = scenario_steps_effect(s, step);
    step->is_local = scenario_steps_is_local_read(s, step);
    step->limit =
        step->step == SCENARIO_LOOK_ON ? draw_span(step, t) : scale_limit(step->within.us, t);

    const bool of_policy =
        step->under[0] == '\0' || strcmp(step->under, partition_text(t->policies.partition)) == 0;
    const uint32_t chosen = s->branch != 0 ? s->branch : 1;
    step->is_skipped = !of_policy || (step->branch != 0 && step->branch != chosen);
}

static struct scenario_step *compile_steps(const struct scenario *s, const struct topology *t,
                                           const struct scenario_step *written, uint32_t n)
{
    struct scenario_step *steps = memory_new(n + 1, sizeof *steps);
    for (uint32_t i = 0; i < n; i++) {
        steps[i] = written[i];
        scenario_compile_step(s, t, &steps[i]);
    }
    return steps;
}

/* The target of a fault `entry` is a gateway or a CVP server, which a fleet plays. */
static void compile_fault(struct scenario_entry *e, const struct topology *t)
{
    e->whom = scenario_whom_read(e->target, e->sides, t);
    if (e->fault == FAULT_ENTRY) {
        const struct topology_gateway *gateway = ingress_find(t, e->target);
        e->whom.is_unknown = gateway == NULL;
        e->whom.target = (struct target){.proc.v = gateway != NULL ? gateway->fleet.v : 0};
    }
}

struct scenario *scenario_compile(const struct scenario *written, const struct topology *t)
{
    struct scenario *s = memory_new(1, sizeof *s);
    *s = *written;
    s->given = compile_steps(written, t, written->given, written->given_count);
    s->when = compile_steps(written, t, written->when, written->when_count);
    s->then = compile_steps(written, t, written->then, written->then_count);
    s->finally = compile_steps(written, t, written->finally, written->finally_count);

    all_nodes_expand(written, t, s);
    for (uint32_t i = 0; i < s->faults_count; i++) {
        compile_fault(&s->faults[i], t);
    }
    return s;
}

void scenario_compile_free(struct scenario **compiled)
{
    struct scenario *s = *compiled;
    if (s == NULL) {
        return;
    }

    free(s->given);
    free(s->when);
    free(s->then);
    free(s->finally);
    free(s->faults);
    free(s);
    *compiled = NULL;
}
