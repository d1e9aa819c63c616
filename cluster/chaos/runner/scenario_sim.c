#include "cluster/chaos/runner/scenario_sim.h"

#include "cluster/chaos/runner/link_delay.h"
#include "cluster/chaos/runner/scenario_epilogue.h"
#include "cluster/chaos/runner/scenario_phases.h"
#include "cluster/chaos/runner/scenario_record.h"
#include "cluster/chaos/runner/scenario_spill.h"
#include "cluster/chaos/scenario/scenario_limits.h"
#include "cluster/chaos/scenario/scenario_logs.h"
#include "cluster/chaos/scenario/scenario_setup.h"
#include "cluster/chaos/verdict/judge.h"
#include "cluster/chaos/verdict/sim_run.h"
#include "cluster/judge/judgement/judged.h"
#include "cluster/judge/judgement/step_checks.h"
#include "cluster/judge/judgement/words/breaches.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/host/process/build_id.h"
#include "cluster/sim/audit/audit.h"
#include "cluster/sim/sim_disk.h"
#include "cluster/sim/sim_life.h"
#include "cluster/sim/sim_world.h"
#include "cluster/site/topology_notes.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/tick.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/process/node_op.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SURVEY_MS       500
#define STEP_MS         1  /* virtual time advances in such steps while a query waits for answers */
#define DELAY_MIN       60 /* network delay, in microseconds */
#define DELAY_MAX       300
#define BEGIN_MS        1
#define SLICE_US        1000000
#define REDIAL_US       1000
#define ONE_ANSWER_SEED 1
#define CONNECT_MS      5 /* by then, servers that start together are connected */

struct scenario_sim {
    const struct scenario_sim_options *options;
    struct cluster cluster; /* its topology only */
    struct scenario_setup setup;
    struct sim_world *world;
    struct operator_client *client;
    struct cluster_status cluster_status;
    struct operator_ask *all; /* a survey's queries, one a process; too large for the stack */
    struct scenario_step_ops ops;
    struct scenario_phases phases;
    /* The queries that are in progress. */
    struct operator_ask *asks;
    uint32_t asks_n;
    size_t events_read;
    struct scenario_spill spill;
    /* The steps may run the world up to this time; the first action follows it. A step that asks
     * for more is interrupted. Until it has returned, only its own clock goes on. */
    int64_t steps_until_us;
    int64_t overtime_us;               /* > 0: the steps are interrupted */
    const struct audit *halts_by;      /* the steps end when it finds a broken rule; may be NULL */
    bool may_run_on;                   /* an epilogue may still be played, in a second run */
    struct scenario_epilogue epilogue; /* that the checks ask for */
};

/* Whether the steps may run the world up to `us`. If not, it runs as far as they may. */
static bool may_run(struct scenario_sim *s, int64_t us)
{
    if (us <= s->steps_until_us) {
        return true;
    }

    sim_world_run(s->world, s->steps_until_us);
    s->overtime_us = max(s->overtime_us, us - s->steps_until_us);
    return false;
}

static int64_t now_us(void *context)
{
    const struct scenario_sim *s = context;
    return sim_world_now(s->world) + s->overtime_us;
}

static void pass_ms(void *context, uint32_t ms)
{
    struct scenario_sim *s = context;
    const int64_t until_us = now_us(s) + (int64_t)ms * 1000;
    if (may_run(s, until_us)) {
        sim_world_run(s->world, until_us);
    }
    scenario_spill_step(&s->spill, &s->phases.state, s->events_read);
}

/* -- Operator queries. -- */

static void on_answer(void *context, struct proc_id from, const struct msg *msg)
{
    struct scenario_sim *s = context;
    for (uint32_t i = 0; i < s->asks_n; i++) {
        struct operator_ask *a = &s->asks[i];
        if (a->err == ERR_STATE && operator_fits(a, from, msg)) {
            msg_copy(&a->answer, msg);
            a->err = ERR_OK;
            return;
        }
    }
}

static bool all_settled(const struct scenario_sim *s)
{
    for (uint32_t i = 0; i < s->asks_n; i++) {
        if (s->asks[i].err == ERR_STATE) {
            return false;
        }
    }
    return true;
}

static void ask(void *context, struct operator_ask *asks, uint32_t n, uint32_t timeout_ms)
{
    struct scenario_sim *s = context;
    int64_t until = now_us(s) + (int64_t)timeout_ms * 1000;
    s->asks = asks;
    s->asks_n = n;

    for (uint32_t i = 0; i < n; i++) {
        struct sim_proc *p = sim_world_proc(s->world, asks[i].to);
        if (p == NULL || !sim_proc_alive(p) || s->overtime_us > 0) {
            asks[i].err = ERR_UNKNOWN;
        } else {
            sim_proc_ask(p, &asks[i].question);
        }
    }

    while (!all_settled(s) && now_us(s) < until) {
        pass_ms(s, STEP_MS);
    }
    for (uint32_t i = 0; i < n; i++) {
        if (asks[i].err == ERR_STATE) {
            asks[i].err = ERR_TIMEOUT;
        }
    }
    s->asks_n = 0;
}

/* -- The operations of scenario_step_ops. -- */

static void pass_until(void *context, int64_t at_us)
{
    struct scenario_sim *s = context;

    /* A long wait goes in slices, so that Ctrl-C ends it. */
    while (sim_world_now(s->world) + SLICE_US < min(at_us, s->steps_until_us)) {
        sim_world_run(s->world, sim_world_now(s->world) + SLICE_US);
        scenario_spill_step(&s->spill, &s->phases.state, s->events_read);
        if (tick_interrupted()) {
            return;
        }
    }

    if (may_run(s, at_us)) {
        sim_world_reach(s->world, at_us);
    }
    scenario_spill_step(&s->spill, &s->phases.state, s->events_read);
}

static void pass_step(void *context, int64_t until_us)
{
    struct scenario_sim *s = context;
    if (sim_world_now(s->world) < s->steps_until_us) {
        sim_world_step(s->world, min(until_us, s->steps_until_us));
    } else {
        (void)may_run(s, until_us);
    }
}

static bool interrupted(void *context)
{
    const struct scenario_sim *s = context;
    return s->overtime_us > 0 || tick_interrupted() || audit_is_broken(s->halts_by) ||
           s->spill.code != OUTCOME_DONE;
}

static void survey(void *context, struct cluster_status *ret)
{
    struct scenario_sim *s = context;
    const struct topology *t = &s->cluster.topology;
    struct operator_ask *asks = s->all;
    uint32_t n = 0;
    memset(ret, 0, sizeof *ret);
    ret->at_us = sim_world_now(s->world);
    ret->wall_us = SIM_CLOCK_WALL_US + ret->at_us;

    for (uint16_t v = 1; v <= t->procs_n; v++) {
        struct sim_proc *p = sim_world_proc(s->world, (struct proc_id){v});
        if (p == NULL) {
            ret->procs[v - 1].state = CLUSTER_STATUS_UP; /* a recorder, which is not simulated */
            continue;
        }
        ret->procs[v - 1].state = !sim_proc_alive(p) ? CLUSTER_STATUS_DOWN : CLUSTER_STATUS_HUNG;
        if (sim_proc_alive(p) && !sim_proc_paused(p)) {
            asks[n].to.v = v;
            asks[n].question.correlation = 0;
            asks[n++].question.kind = MSG_OP_STATUS;
        }
    }

    operator_ask(s->client, asks, n, SURVEY_MS);
    for (uint32_t i = 0; i < n; i++) {
        if (asks[i].err == ERR_OK) {
            status_poll_answer(&ret->procs[asks[i].to.v - 1], &asks[i].answer);
        }
    }
    cluster_status_total(t, ret);
}

/* A survey waits for a server that is in a sync, but a timed step must be able to hit it there. So
 * this looks into the servers, which neither notice that nor take time. */
static void peek(void *context, struct cluster_status *ret)
{
    struct scenario_sim *s = context;
    const struct topology *t = &s->cluster.topology;
    ret->nodes = ret->nodes_up = 0;

    PROC_SET_EACH (id, design_nodes(t)) {
        struct sim_proc *p = sim_world_proc(s->world, id);
        struct cluster_status_proc *seen = &ret->procs[id.v - 1];
        if (sim_proc_alive(p) && !sim_proc_paused(p)) {
            seen->state = CLUSTER_STATUS_UP;
            node_op_status(sim_life_parts(sim_proc_life(p)).node, &seen->node);
        } else {
            seen->state = sim_proc_alive(p) ? CLUSTER_STATUS_HUNG : CLUSTER_STATUS_DOWN;
            seen->node = (struct msg_op_node_status){.id = 0};
        }
    }
    cluster_status_total(t, ret);
}

static enum fault_kind kind_of(const struct scenario_fault *f)
{
    if (!proc_id_some(f->target) && f->how != FAULT_SLOW) {
        return cut_kind(&f->cut);
    }
    return f->service != SERVICE_NONE ? fault_of_service(f->how) : f->how;
}

static struct sim_fault fault_of(const struct scenario_fault *f)
{
    struct sim_fault fault = {.kind = kind_of(f),
                              .until_us = max(f->until_us, f->stalls_until_us),
                              .target =
                                  proc_id_some(f->target) ? f->target : proc_set_first(f->cut.from),
                              .service = f->service,
                              .group = f->cut.from,
                              .others = f->cut.to,
                              .reject = f->cut.reject,
                              .wipe = f->wipe,
                              .one_way = f->cut.one_way,
                              .private = f->cut.net == CUT_PRIVATE,
                              .amounts = fault_params_amounts(&f->params)};

    if (f->how == FAULT_ENTRY) {
        snprintf(fault.entry, sizeof fault.entry, "%.*s", (int)sizeof fault.entry - 1,
                 f->whom.words);
    }
    return fault;
}

static int make(void *context, struct scenario_fault *f, int64_t *ret_t0_us)
{
    struct scenario_sim *s = context;
    struct sim_fault fault = fault_of(f);
    *ret_t0_us = sim_world_now(s->world);
    if (s->overtime_us > 0) {
        return OUTCOME_INTERRUPTED;
    }
    if (sim_world_inject(s->world, &fault)) {
        *ret_t0_us = sim_world_now(s->world);
        return OUTCOME_DONE;
    }
    return outcome_error(OUTCOME_NO, NULL, "%s %s", f->whom.words,
                         sim_world_obstacle(s->world, &fault));
}

static int undo(void *context, const struct scenario_fault *f)
{
    struct scenario_sim *s = context;
    struct sim_fault fault = fault_of(f);
    if (s->overtime_us > 0) {
        return OUTCOME_INTERRUPTED;
    }

    sim_world_heal(s->world, &fault);

    /* The next step of an exercise counts on the healed links, which TCP may leave unused for
     * longer than an election timeout. */
    const struct scenario_pace *pace = &s->phases.state.pace;
    if (pace->timers_held || (pace->is_on && s->options->scenario->exact)) {
        sim_net_mend(sim_world_net(s->world), REDIAL_US);
    }
    return OUTCOME_DONE;
}

static int change_member(void *context, struct proc_id node, bool joins)
{
    struct scenario_sim *s = context;
    sim_world_change_member(s->world, node, joins);
    return OUTCOME_DONE;
}

static void read_events(void *context, tail_event *each, void *each_context)
{
    struct scenario_sim *s = context;
    const struct sim_history *r = sim_world_recording(s->world);
    s->events_read = max(s->events_read, r->events_forgotten);
    for (; s->events_read < r->events_forgotten + r->events_n; s->events_read++) {
        each(each_context, &r->events[s->events_read - r->events_forgotten], "");
    }
}

/* -- The run. -- */

/* A timed exercise must fail in the same way whichever command plays it. */
static enum audit_scope scope_of(const struct scenario_sim *s)
{
    return s->setup.is_timed ? AUDIT_RAFT : s->options->audit;
}

/* A check that looks into the simulation cannot be repeated on the recorded run. So its failure is
 * stored with the steps, from which step_checks_add takes it. */
static void add_simulated(const struct check_result *r, json_t *steps, struct sim_outcome *ret)
{
    if (r->verdict == VERDICT_FAIL) {
        json_array_append_new(json_object_get(steps, "simulated"),
                              json_pack("{s:s, s:o, s:o, s:I, s:i, s:b}", "id", r->id, "title",
                                        json_text_of(r->title), "observed",
                                        json_text_of(r->observed), "at_us",
                                        (json_int_t)r->example.at_us, "process", r->example.proc.v,
                                        "of_raft", r->of_raft));
    } else if (ret->results_n < CHECK_RESULTS_MAX) {
        ret->results[ret->results_n] = *r;
        ret->results[ret->results_n++].must = false;
    }
}

/* The run keeps the audit's result also if it did not fail, to say how far it was audited. */
static void add_audit(const struct scenario_sim *s, json_t *steps, struct sim_outcome *ret)
{
    struct check_result r = {.id = AUDIT_CHECK, .title = "The simulated processes are audited"};
    const char *why = s->setup.unaudited;
    if (why != NULL) {
        check_report(&r, VERDICT_DOES_NOT_APPLY, "not audited, because %s", why);
    } else {
        audit_judge(sim_world_audit(s->world), &r);
    }

    if (r.verdict == VERDICT_FAIL) {
        add_simulated(&r, steps, ret);
        return;
    }
    json_object_set_new(steps, "audit",
                        json_pack("{s:s, s:s, s:s, s:I}", "id", r.id, "title", r.title, "observed",
                                  r.observed, "judged", (json_int_t)r.cases.judged));
}

struct judging {
    struct scenario_sim *sim;
    json_t *steps; /* for the run file */
    struct sim_outcome *outcome;
    json_t *verdict; /* of the run file; NULL: that is not judged yet */
};

/* Only simulated SIP phones need `h`: the whole run, or its last piece. */
static void add_all_simulated(void *judging, const struct history *h)
{
    const struct judging *j = judging;
    const struct scenario_sim *s = j->sim;
    struct check_result phones = {.id = ""};
    json_object_set_new(j->steps, "simulated", json_array());

    if (!s->phases.unready && sim_phones_judge(sim_world_phones(s->world), h, &phones)) {
        add_simulated(&phones, j->steps, j->outcome);
    }
    if (scope_of(s) != AUDIT_NONE) {
        add_audit(s, j->steps, j->outcome);
    }
}

/* `rehome sim` names a result by its id and its observation, and all steps have one id. */
static void name_steps(struct sim_outcome *ret)
{
    for (struct check_result *r = ret->results; r < ret->results + ret->results_n; r++) {
        if (strcmp(r->id, CHECK_STEP) == 0) {
            const struct check_result step = *r;
            snprintf(r->observed, sizeof r->observed, "%.120s: %.120s", step.title, step.observed);
        }
    }
}

/* Complete the steps for the run file, and describe the run. */
static struct runfile_scenario describe(const struct scenario_sim *s, json_t *steps)
{
    const struct scenario_sim_options *o = s->options;
    scenario_record_request(&s->phases, "sim", o->topology == NULL && o->profile == NULL, steps);
    return (struct runfile_scenario){.scenario = o->scenario->name,
                                     .title = o->scenario->title,
                                     .promises = o->scenario->promises,
                                     .promises_n = o->scenario->promises_count,
                                     .build = build_id_text(),
                                     .seed = o->seed,
                                     .steps = steps,
                                     .delivered_us = s->phases.delivered_us};
}

static int keep(struct judging *j, const struct history *h, json_t **ret_verdict)
{
    const struct scenario_sim *s = j->sim;
    const struct scenario_sim_options *o = s->options;
    if (j->verdict == NULL) {
        const struct runfile_scenario rehearsal = describe(s, j->steps);
        TRY(sim_run_begin(o->folder, h->topology));
        TRY(sim_run_end(o->folder, h, &rehearsal));
        TRY(judge_again(o->folder, NULL, &j->verdict));
    }
    TRY(scenario_record_keep(&s->phases, j->steps, o->folder));

    json_object_set_new(j->verdict, "trigger", json_string(o->trigger->name));
    json_object_set_new(j->verdict, "backend", json_string("sim"));
    json_object_set_new(j->verdict, "duration_ms", json_integer(sim_world_now(s->world) / 1000));
    if (ret_verdict != NULL) {
        *ret_verdict = json_incref(j->verdict);
    }
    return OUTCOME_DONE;
}

static void count(const struct sim_world *w, const struct history *h, struct sim_outcome *ret)
{
    const struct sim_history *r = sim_world_recording(w);
    ret->digest = r->digest;
    ret->events = r->total;
    ret->legs = h->legs_n;
    ret->sip_talks = sim_phones_counted(sim_world_phones(w)).talked;
    ret->rows = h->rows_n;
    ret->virtual_us = sim_world_now(w);

    memcpy(ret->counts, r->counts, sizeof ret->counts);
    for (enum fault_kind k = FAULT_NONE + 1; k < FAULT_COUNT; k++) {
        ret->fired[k] = sim_world_fired(w, k);
    }
}

static bool has_failed(const struct sim_outcome *outcome)
{
    for (size_t i = 0; i < outcome->results_n; i++) {
        if (outcome->results[i].verdict == VERDICT_FAIL) {
            return true;
        }
    }
    return false;
}

static void conclude(struct judging *j, const struct history *h)
{
    struct sim_outcome *ret = j->outcome;
    add_all_simulated(j, h);
    ret->verdict = step_checks_add(h, j->steps, ret->results, &ret->results_n);
}

static void plan_epilogue(struct scenario_sim *s, const struct sim_outcome *outcome)
{
    if (s->may_run_on && outcome->verdict == VERDICT_INCONCLUSIVE) {
        s->epilogue = scenario_epilogue_plan(&s->phases, outcome->results, outcome->results_n);
    }
}

static void judge_whole(struct judging *j, struct history *h)
{
    const struct scenario_sim_options *o = j->sim->options;
    struct sim_outcome *ret = j->outcome;
    history_prepare(h);

    ret->results_n = check_run(h, o->scenario->promises, o->scenario->promises_count, ret->results,
                               &ret->verdict);
    if (o->figures != NULL) {
        judged_figures(h, j->steps, o->figures);
    }
    if (o->scenario->partition != NULL) {
        ret->tradeoffs[h->topology->policies.partition] =
            tradeoff_of(h->topology, h->events, h->events_n, h->rehearsed_us);
    }

    const size_t judges_n = ret->results_n;
    conclude(j, h);
    if (o->scenario->raft_trace && has_failed(ret)) {
        json_object_set_new(j->steps, "breaches", breaches_json(h, ret->results, ret->results_n));
    }
    if (history_fault(h) != NULL) {
        plan_epilogue(j->sim, ret);
    }

    /* The bounds have no say in the epilogue, in which an event that is still due may come. */
    if (!j->sim->epilogue.is_due && json_object_get(j->steps, "at_most") != NULL) {
        ret->results_n = judges_n;
        judged_bounds(h, j->steps, ret->results, &ret->results_n);
        conclude(j, h);
    }
}

/* The run file has all events but those of `rest`. */
static int judge_in_pieces(struct judging *j, const struct history *rest)
{
    const struct scenario_sim *s = j->sim;
    const struct topology *t = rest->topology;
    const char *folder = s->spill.folder;
    const struct runfile_scenario rehearsal = describe(s, j->steps);
    TRY(scenario_spill_outcome(&s->spill));
    TRY(sim_run_end(folder, rest, &rehearsal));
    sim_world_drop_events(s->world, rest->events_n);

    if (sim_phones_are_simulated(sim_world_phones(s->world))) {
        TRY(sim_run_look_at_end(folder, t, add_all_simulated, j));
    } else {
        add_all_simulated(j, NULL);
    }
    TRY(sim_run_describe(folder, t, &rehearsal));
    TRY(scenario_spill_judge(&s->spill, s->options->scenario, j->outcome, &j->verdict));
    plan_epilogue(j->sim, j->outcome);
    return OUTCOME_DONE;
}

int scenario_sim_judge(struct scenario_sim *s, struct sim_outcome *ret, json_t **ret_verdict)
{
    struct history h;
    struct history_row *rows = NULL;
    memset(ret, 0, sizeof *ret);
    sim_world_finish(s->world);
    sim_world_history(s->world, &h, &rows);
    h.delivered_us = s->phases.delivered_us;
    count(s->world, &h, ret);

    json_t *steps = scenario_record_json(&s->phases, s->options->at_most);
    struct judging judging = {.sim = s, .steps = steps, .outcome = ret};
    int code = OUTCOME_DONE;
    if (s->spill.has_begun) {
        code = judge_in_pieces(&judging, &h);
    } else {
        judge_whole(&judging, &h);
    }
    name_steps(ret);

    if (code == OUTCOME_DONE && !s->epilogue.is_due && s->options->folder != NULL &&
        (!s->options->failed_only || has_failed(ret))) {
        code = keep(&judging, &h, ret_verdict);
    }

    json_decref(judging.verdict);
    json_decref(steps);
    history_free(&h);
    free(rows);
    return code;
}

static int play_steps(struct scenario_sim *s)
{
    s->ops = (struct scenario_step_ops){.context = s,
                                        .now_us = now_us,
                                        .pass_ms = pass_ms,
                                        .pass_until = pass_until,
                                        .interrupted = interrupted,
                                        .survey = s->setup.is_timed ? peek : survey,
                                        .make = make,
                                        .undo = undo,
                                        .read_events = read_events,
                                        .change_member = change_member,
                                        .world = s->world,
                                        .pass_step = pass_step};
    s->phases.state = (struct scenario_step_state){.ops = &s->ops,
                                                   .cluster = &s->cluster,
                                                   .client = s->client,
                                                   .cluster_status = &s->cluster_status,
                                                   .quiet = s->options->quiet};
    s->phases.quiet = s->options->quiet;
    s->phases.source = s->options->source;

    /* What follows a broken rule tells nothing new, and may crash libraft. */
    s->halts_by = s->setup.is_timed ? sim_world_audit(s->world) : NULL;

    const struct scenario *scenario = s->options->scenario;
    s->steps_until_us = INT64_MAX;
    if (scenario->actions_count > 0) {
        s->steps_until_us = scenario->actions[0].at.us - 1;
    }

    /* The times of an exact scenario count from zero. */
    sim_world_reach(s->world, s->options->begin_us);
    sim_world_start(s->world);
    if (!scenario->exact) {
        pass_ms(s, BEGIN_MS);
    }
    if (scenario->given_count == 0 || s->setup.is_paced) {
        pass_ms(s, CONNECT_MS);
    }

    int code = scenario_phases_run(&s->phases, scenario, s->options->trigger);
    if (code == OUTCOME_INTERRUPTED && !tick_interrupted()) {
        code = OUTCOME_DONE;
    }
    s->steps_until_us = INT64_MAX;
    s->overtime_us = 0;
    s->halts_by = NULL;
    return code;
}

/* An action that cannot be done ends the run, which is judged all the same. */
static int play_actions(struct scenario_sim *s)
{
    const struct scenario *scenario = s->options->scenario;
    int code = OUTCOME_DONE;
    for (uint32_t i = 0; i < scenario->actions_count && code == OUTCOME_DONE; i++) {
        code = scenario_phases_act(&s->phases, &scenario->actions[i]);
    }
    return code == OUTCOME_INTERRUPTED ? code : OUTCOME_DONE;
}

static struct sim_raft_options raft_options(const struct scenario_sim *sim)
{
    const struct scenario *s = sim->options->scenario;
    return (struct sim_raft_options){.trace_logs = sim->setup.traces_logs,
                                     .thins_logs = sim->setup.thins_logs,
                                     .trace_messages = s->raft_trace,
                                     .latency = {s->raft_latency.us},
                                     .bug = s->raft_bug,
                                     .timers_held = &sim->phases.state.pace.timers_held,
                                     .timer_seed =
                                         sim->setup.has_one_answer ? sim->options->seed : 0};
}

/* A member without a log of its own is in the highest term too, or that term could be won again. */
static void preset_logs(struct scenario_sim *s)
{
    static const uint32_t first_entry = 1;
    const struct scenario *scenario = s->options->scenario;
    const struct topology *t = &s->cluster.topology;
    const struct members members = members_first(t);
    const uint32_t term = scenario_logs_term(scenario);
    if (scenario->logs_count == 0) {
        return;
    }

    PROC_SET_EACH (node, members.voters | members.standbys) {
        sim_disk_preset(sim_proc_disk(sim_world_proc(s->world, node)), &first_entry, 1, term);
    }

    for (uint32_t i = 0; i < scenario->logs_count; i++) {
        const struct scenario_log *log = &scenario->logs[i];
        const struct proc_id node = topology_proc_named(t, log->node);
        if (proc_set_has(design_kind(t, PROC_NODE), node)) {
            sim_disk_preset(sim_proc_disk(sim_world_proc(s->world, node)), log->terms,
                            log->terms_count, term);
        }
    }
}

static int load(struct scenario_sim *s)
{
    const struct scenario_sim_options *o = s->options;
    TRY(scenario_setup_load(o->scenario, o->topology, o->profile, o->seed, &s->cluster.topology));
    s->setup = scenario_setup_of(o->scenario, &s->cluster.topology);
    return OUTCOME_DONE;
}

int scenario_sim_warn(const struct scenario_sim_options *options)
{
    struct scenario_sim *s = memory_new(1, sizeof *s);
    s->options = options;

    int code = load(s);
    if (code == OUTCOME_DONE) {
        code = scenario_setup_admit(options->scenario, &s->cluster.topology);
    }
    if (code == OUTCOME_DONE && !options->quiet) {
        topology_notes_settings(&s->cluster.topology, stderr);
        scenario_limits_note(options->scenario, options->trigger, stderr);
    }
    scenario_sim_close(&s);
    return code;
}

static int play(const struct scenario_sim_options *options, struct scenario_spill spill,
                struct scenario_sim **ret)
{
    struct scenario_sim *s = memory_new(1, sizeof *s);
    s->spill = spill;
    s->options = options;
    *ret = s;
    TRY(load(s));

    s->world = sim_world_new(&(struct sim_world_config){
        .topology = &s->cluster.topology,
        .seed = s->setup.has_one_answer ? ONE_ANSWER_SEED : options->seed,
        .keep = true,
        .start_together = options->scenario->start_together,
        .audit = s->setup.unaudited != NULL ? AUDIT_NONE : scope_of(s),
        .sip_vices = options->topology == NULL && scenario_has_site(options->scenario),
        .drift_ppm = options->scenario->drift_percent * 10000,
        .lookups = s->setup.lookups,
        .delay_min = {DELAY_MIN},
        .delay_max = {DELAY_MAX},
        .raft = raft_options(s),
        .context = s,
        .answer = on_answer});
    preset_logs(s);
    link_delay_simulate(options->scenario, s->world);
    s->client = operator_open_over(&s->cluster.topology, ask, s);
    s->all = memory_bytes(s->cluster.topology.procs_n * sizeof *s->all);

    TRY(play_steps(s));
    return play_actions(s);
}

int scenario_sim_open(const struct scenario_sim_options *options, struct scenario_sim **ret)
{
    return play(options, (struct scenario_spill){.folder = NULL}, ret);
}

struct sim_world *scenario_sim_world(struct scenario_sim *s)
{
    return s->world;
}

struct scenario_phases *scenario_sim_phases(struct scenario_sim *s)
{
    return &s->phases;
}

void scenario_sim_close(struct scenario_sim **sim)
{
    struct scenario_sim *s = *sim;
    if (s == NULL) {
        return;
    }

    operator_close(&s->client);
    scenario_phases_free(&s->phases);
    sim_world_free(&s->world);
    free(s->all);
    topology_deinit(&s->cluster.topology);
    free(s);
    *sim = NULL;
}

/* Judging a run ends it. But it is deterministic, so it can be played once more, and go on. */
static int run_on(const struct scenario_sim_options *options, struct scenario_epilogue epilogue,
                  struct sim_outcome *ret_outcome, json_t **ret_verdict)
{
    struct scenario_sim_options again = *options;
    struct scenario_sim *s = NULL;
    again.quiet = true;

    int code = play(&again, scenario_spill_for(options), &s);
    if (code == OUTCOME_DONE) {
        s->phases.quiet = options->quiet;
        code = scenario_epilogue_play(&s->phases, epilogue);
    }
    if (code == OUTCOME_DONE) {
        code = scenario_sim_judge(s, ret_outcome, ret_verdict);
    }

    scenario_sim_close(&s);
    return code;
}

int scenario_sim_run(const struct scenario_sim_options *options, struct sim_outcome *ret_outcome,
                     json_t **ret_verdict)
{
    struct scenario_sim *s = NULL;
    memset(ret_outcome, 0, sizeof *ret_outcome);

    int code = play(options, scenario_spill_for(options), &s);
    if (code == OUTCOME_DONE) {
        s->may_run_on = options->figures == NULL; /* an experiment measures the run as written */
        code = scenario_sim_judge(s, ret_outcome, ret_verdict);
    }

    const struct scenario_epilogue epilogue = s->epilogue;
    scenario_sim_close(&s);
    return epilogue.is_due ? run_on(options, epilogue, ret_outcome, ret_verdict) : code;
}

uint64_t scenario_sim_digest(uint64_t first, const uint64_t *digests, uint64_t n)
{
    uint64_t digest = first;
    for (uint64_t i = 0; i < n; i++) {
        digest = (digest ^ digests[i]) * UINT64_C(0x9e3779b97f4a7c15);
        digest ^= digest >> 29;
    }
    return digest;
}
