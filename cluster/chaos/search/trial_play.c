#include "cluster/chaos/search/trial_play.h"

#include "cluster/chaos/runner/scenario_phases.h"
#include "cluster/chaos/runner/scenario_sim.h"
#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/chaos/search/trial_aim.h"
#include "cluster/sim/audit/audit.h"

#include <signal.h>
#include <string.h>
#include <sys/time.h>
#include <unistd.h>

#define LIMIT_S 5 /* of processor time; a sound trial needs a thousandth of that */
#define HARM_US 400000

struct player {
    struct trial *trial;
    struct trial_draw draw;
    const struct trial_quest *quest; /* NULL: none, and then the next two are not used */
    struct trial_aim aim;
    struct trial_watch *watch;
    uint32_t played, steps_n;
    struct scenario_step step; /* the current one */
};

static bool has_met_quest(const struct player *p, const struct sim_world *world)
{
    if (p->quest == NULL) {
        return false;
    }

    trial_watch_look(p->watch, world);
    return trial_quest_seen(p->quest, p->watch) != NULL &&
           trial_quest_is_met(p->quest, p->watch, world);
}

static struct trial_step draw_step(struct player *p, struct scenario_step_state *st)
{
    if (p->quest != NULL) {
        return trial_aim_step(&p->aim, st, p->watch, p->trial);
    }
    return trial_draw_step(&p->draw, st, p->steps_n - p->played);
}

static struct scenario_step *next_step(void *context, struct scenario_step_state *st)
{
    struct player *p = context;
    struct trial *t = p->trial;
    if (p->played >= p->steps_n || has_met_quest(p, st->ops->world)) {
        return NULL;
    }

    if (p->played == t->steps_n) {
        t->steps[t->steps_n] = draw_step(p, st);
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

static struct trial_failure failure_of(const struct check_result *r)
{
    struct trial_failure failure;
    memcpy(failure.check, r->id, sizeof r->id);
    memcpy(failure.observed, r->observed, sizeof r->observed);
    return failure;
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
        ret->failure = failure_of(first);
    }
}

static struct trial_find find_of(const struct player *p, const struct sim_world *world)
{
    trial_watch_look(p->watch, world);
    const struct trial_watch_seen *seen = trial_quest_seen(p->quest, p->watch);
    const bool is_met = trial_quest_is_met(p->quest, p->watch, world);
    if (seen == NULL) {
        return (struct trial_find){is_met, {0}, sim_world_now(world), p->watch->timers};
    }
    return (struct trial_find){is_met, seen->first_server, seen->first_us, seen->timers};
}

/* Harm counts only if a check confirms it, because the file must fail wherever it is played. Other
 * checks may fail earlier, but they only restate the bug. */
static void confirm_harm(enum sim_bug bug, const struct sim_outcome *o, struct trial_result *ret)
{
    for (const struct check_result *r = o->results; r < o->results + o->results_n; r++) {
        if (r->verdict == VERDICT_FAIL && strcmp(r->id, trial_quest_harm(bug)->check) == 0) {
            ret->failure = failure_of(r);
            return;
        }
    }
    *ret = (struct trial_result){.find.is_met = false};
}

/* To judge a short trial takes about as long as to play it, so most are not judged. */
static int seek(const struct player *p, const struct scenario_sim_options *options,
                struct sim_outcome *outcome, struct trial_result *ret)
{
    struct scenario_sim *sim = NULL;
    int code = scenario_sim_open(options, &sim);
    ASSERT(code == OUTCOME_DONE);

    struct sim_world *world = scenario_sim_world(sim);
    *ret = (struct trial_result){.find = find_of(p, world)};
    if (audit_is_broken(sim_world_audit(world))) {
        code = scenario_sim_judge(sim, outcome, NULL);
        take_outcome(outcome, ret);
    } else if (ret->find.is_met && p->quest->bug != SIM_BUG_NONE) {
        code = scenario_sim_judge(sim, outcome, NULL);
        confirm_harm(p->quest->bug, outcome, ret);
    }

    scenario_sim_close(&sim);
    return code;
}

static void play(struct player *p, struct trial_result *ret)
{
    static struct sim_outcome outcome;
    struct scenario *frame = trial_frame(&p->trial->settings);
    if (p->quest == NULL || p->quest->evidence == NULL) {
        frame->raft_trace = false; /* nobody looks at the messages */
    }

    /* With a bug the servers may never settle. A file waits for seconds, but harm comes early. */
    if (p->quest != NULL && p->quest->bug != SIM_BUG_NONE && p->quest->evidence == NULL) {
        frame->finally[0].within = scenario_time_of(HARM_US);
    }

    const struct scenario_sim_options options = {.scenario = frame,
                                                 .trigger = &frame->triggers[0],
                                                 .seed = p->trial->settings.seed,
                                                 .source = &(struct scenario_source){p, next_step},
                                                 .quiet = true};
    set_limit(LIMIT_S);
    const int code = p->quest != NULL ? seek(p, &options, &outcome, ret)
                                      : scenario_sim_run(&options, &outcome, NULL);
    set_limit(0);
    ASSERT(code == OUTCOME_DONE);

    p->trial->steps_n = p->played;
    if (p->quest == NULL) {
        take_outcome(&outcome, ret);
    }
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

void trial_play_quest(const struct trial_quest *q, struct trial *t, uint64_t seed, uint32_t steps_n,
                      struct trial_result *ret)
{
    static struct trial_watch watch;
    struct player p = {.trial = t, .quest = q, .watch = &watch, .steps_n = steps_n};
    struct trial_settings unused;

    memset(&watch, 0, sizeof watch);
    (void)trial_aim_begin(&p.aim, seed, &unused);
    play(&p, ret);
}

void trial_play_quest_seed(const struct trial_quest *q, uint64_t seed, struct trial *ret_trial,
                           struct trial_result *ret)
{
    struct trial_aim aim;
    const uint32_t steps_n = trial_aim_begin(&aim, seed, &ret_trial->settings);
    ret_trial->settings.bug = q->bug;
    ret_trial->steps_n = 0;
    trial_play_quest(q, ret_trial, seed, steps_n, ret);
}

struct trial_failure trial_play_crash(const char *message)
{
    struct trial_failure f = {.check = SAME_FAILURE_CRASH};
    snprintf(f.observed, sizeof f.observed, "%s", message);
    return f;
}

bool trial_play_fails_alike(const struct trial_failure *a, const struct trial_failure *b)
{
    return a->check[0] != '\0' && strcmp(a->check, b->check) == 0 &&
           same_failure_rule(a->check, a->observed, b->observed);
}
