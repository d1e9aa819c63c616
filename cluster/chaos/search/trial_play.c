#include "cluster/chaos/search/trial_play.h"

#include "cluster/chaos/runner/scenario_phases.h"
#include "cluster/chaos/runner/scenario_sim.h"
#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/chaos/search/trial_draw.h"
#include "cluster/sim/audit/audit.h"

#include <signal.h>
#include <string.h>
#include <sys/time.h>
#include <unistd.h>

#define LIMIT_S 5 /* of processor time; a sound trial needs a thousandth of that */

struct player {
    struct trial *trial;
    struct trial_draw draw;
    uint32_t played, steps_n;
    struct scenario_step step; /* the current one */
};

static struct scenario_step *next_step(void *context, struct scenario_step_state *st)
{
    struct player *p = context;
    struct trial *t = p->trial;
    if (p->played >= p->steps_n) {
        return NULL;
    }

    if (p->played == t->steps_n) {
        t->steps[t->steps_n] = trial_draw_step(&p->draw, st, p->steps_n - p->played);
        t->steps_n++;
    }
    trial_step_expand(&t->steps[p->played++], &p->step);
    return &p->step;
}

static void on_limit(int)
{
    static const char words[] = "a server is caught in a loop\n";
    _exit(write(STDERR_FILENO, words, sizeof words - 1) > 0 ? 1 : 2);
}

static void set_limit(time_t seconds)
{
    (void)signal(SIGVTALRM, on_limit);
    (void)setitimer(ITIMER_VIRTUAL, &(struct itimerval){.it_value.tv_sec = seconds}, NULL);
}

static void take_outcome(const struct sim_outcome *o, struct trial_result *ret)
{
    *ret = (struct trial_result){.counts = {.digest = o->digest,
                                            .events = o->events,
                                            .elections = o->counts[EVENT_RAFT_SERVING],
                                            .snapshots = o->counts[EVENT_RAFT_SNAPSHOT],
                                            .truncations = o->counts[EVENT_RAFT_TRUNCATED],
                                            .changes = o->counts[EVENT_RAFT_MEMBERS],
                                            .virtual_us = o->virtual_us}};
    memcpy(ret->counts.fired, o->fired, sizeof o->fired);

    const struct check_result *first = check_first_failure(o->results, o->results_n);
    if (first != NULL) {
        memcpy(ret->failure.check, first->id, sizeof first->id);
        memcpy(ret->failure.observed, first->observed, sizeof first->observed);
    }
}

static void play(struct player *p, struct trial_result *ret)
{
    static struct sim_outcome outcome;
    struct scenario *frame = trial_frame(&p->trial->settings);
    frame->raft_trace = false; /* nobody looks at the messages */

    const struct scenario_sim_options options = {.scenario = frame,
                                                 .trigger = &frame->triggers[0],
                                                 .seed = p->trial->settings.seed,
                                                 .source = &(struct scenario_source){p, next_step},
                                                 .quiet = true};
    set_limit(LIMIT_S);
    const int code = scenario_sim_run(&options, &outcome, NULL);
    set_limit(0);
    ASSERT(code == OUTCOME_DONE);

    p->trial->steps_n = p->played;
    take_outcome(&outcome, ret);
    scenario_file_free(&frame);
}

void trial_play_seed(uint64_t seed, struct trial *ret_trial, struct trial_result *ret)
{
    struct player p = {.trial = ret_trial, .steps_n = TRIAL_STEPS_MAX};
    ret_trial->steps_n = 0;
    trial_draw_begin(&p.draw, seed, &ret_trial->settings);
    play(&p, ret);
}

void trial_play(struct trial *t, uint64_t seed, uint32_t steps_n, struct trial_result *ret)
{
    struct player p = {.trial = t, .steps_n = steps_n};
    struct trial_settings unused;
    trial_draw_begin(&p.draw, seed, &unused);
    play(&p, ret);
}

struct trial_failure trial_play_crash(const char *message)
{
    struct trial_failure f = {.check = TRIAL_PLAY_CRASH};
    snprintf(f.observed, sizeof f.observed, "%s", message);
    return f;
}

/* The audit says "S2 at 31 ms: RULE: VALUES". Returns the length of the rule. */
static size_t find_rule(const struct trial_failure *f, const char **ret_rule)
{
    const char *colon = strchr(f->observed, ':');
    *ret_rule = colon != NULL ? colon + 1 : f->observed;
    return strcspn(*ret_rule, ":");
}

bool trial_play_fails_alike(const struct trial_failure *a, const struct trial_failure *b)
{
    if (a->check[0] == '\0' || strcmp(a->check, b->check) != 0) {
        return false;
    }
    if (strcmp(a->check, TRIAL_PLAY_CRASH) == 0) {
        return strcmp(a->observed, b->observed) == 0;
    }
    if (strcmp(a->check, AUDIT_CHECK) != 0) {
        return true;
    }

    const char *rule_a = NULL;
    const char *rule_b = NULL;
    const size_t length = find_rule(a, &rule_a);
    return find_rule(b, &rule_b) == length && memcmp(rule_a, rule_b, length) == 0;
}
