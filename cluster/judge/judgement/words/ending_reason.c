#include "cluster/judge/judgement/words/ending_reason.h"

#include "cluster/judge/check/history/outages.h"
#include "cluster/judge/figures/fault_words.h"
#include "cluster/judge/figures/site_faults.h"
#include "cluster/judge/judgement/recording.h"
#include "cluster/judge/judgement/step_checks.h"
#include "cluster/judge/judgement/time_jumps.h"
#include "cluster/judge/judgement/words/short_timers.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/judge/text/page_time.h"
#include "node/base/design.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/plural.h"
#include "node/base/proc_set.h"
#include "node/base/raft_only.h"
#include "node/base/wiped.h"

#include <string.h>

/* A name goes into a command only if a shell takes it as it is. */
#define PLAIN_CHARS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-."

#define EVERY_PROC UINT64_MAX
#define QUOTES_MAX 3
#define SCREENFUL  " --last 15"
#define UNDO_FAULTS                                                           \
    "A fault was never undone. In the next run, heal it and let the cluster " \
    "recover before the end."
#define WAIT_LONGER                                                                            \
    "The faults were undone, but the run ended too soon after that. In the next run, let the " \
    "cluster recover before the end."

struct telling {
    const struct judged *j;
    const struct history *h;
    const struct check_result *r;
    json_t *text, *anchor, *command, *log; /* strings */
    const char *advice;
};

static bool is(const struct telling *t, const char *id)
{
    return strcmp(t->r->id, id) == 0;
}

/* -- When, and to whom. -- */

static bool is_in_run(const struct telling *t, int64_t at_us)
{
    return at_us != 0 && at_us >= t->h->begin_us && at_us <= t->h->end_us;
}

static const char *error_of(const struct telling *t, struct proc_id id)
{
    return json_text_at(t->j->errors, topology_name(t->h->topology, id));
}

/* The processes that an error keeps down from this moment or earlier until the end. */
static uint64_t down_since(const struct telling *t, int64_t at_us)
{
    uint64_t down = 0;
    PROC_SET_EACH (id, proc_set_all(t->h->topology)) {
        const struct site_proc *p = &t->j->figures.effects.state.procs[id.v];
        if (error_of(t, id)[0] != '\0' && p->since_us <= at_us) {
            down |= proc_set_of(id);
        }
    }
    return down;
}

/* The last fault before a moment that was aimed at one of these processes, or NULL. */
static const struct site_fault *last_fault(const struct telling *t, uint64_t procs, int64_t at_us)
{
    const struct effects *all = &t->j->figures.effects;
    const struct site_fault *last = NULL;

    for (uint32_t i = 0; i < all->ordered_n; i++) {
        const struct site_fault *f = &all->at[i].fault;
        const uint64_t hit = fault_words_core(f->parts[0], f->parts[1]) & ~f->spared;
        if (f->from_us < at_us && (hit & procs) != 0) {
            last = f;
        }
    }
    return last;
}

/* The first fault of a list, if it came by this moment; else NULL. The table of faults and
 * played.yaml count from there, so the ending must too. */
static const struct site_fault *origin_of(const struct telling *t, int64_t at_us)
{
    const struct effects *all = &t->j->figures.effects;
    const bool has_table = t->j->chaos && all->ordered_n > 0 && t->j->run.trimmed == NULL;
    return has_table && all->at[0].fault.from_us <= at_us ? &all->at[0].fault : NULL;
}

/* " 12.30 s into the run", " 111.4 s after the first fault" */
static void add_time(struct telling *t, int64_t at_us)
{
    const struct site_fault *origin = origin_of(t, at_us);
    if (origin != NULL) {
        json_text_add(t->text, " %.1f s after the first fault",
                      (double)(at_us - origin->from_us) / 1e6);
        return;
    }

    char time[PAGE_TIME_LEN];
    const char *since = t->h->rehearsed_us != 0 ? "after the cluster's start" : "into the run";
    json_text_add(t->text, " %s %s", page_time(at_us - t->h->begin_us, time),
                  t->j->run.trimmed != NULL ? "after the last trim" : since);
}

/* ", 412 ms after sub1 was killed"; nothing for NULL. */
static void add_since(struct telling *t, const struct site_fault *f, int64_t at_us)
{
    char time[PAGE_TIME_LEN], clause[FAULT_WORDS_LEN];
    if (f != NULL) {
        json_text_add(t->text, ", %s after %s", page_time(at_us - f->from_us, time),
                      fault_words_clause(t->h->topology, f, clause));
    }
}

/* The time of a violation, with the last fault of the processes concerned. A later fault elsewhere
 * may be the cause too, except of a process's exit. */
static void add_moment(struct telling *t, uint64_t concerned, int64_t at_us)
{
    const struct site_fault *own = last_fault(t, concerned, at_us);
    const struct site_fault *any = last_fault(t, EVERY_PROC, at_us);
    const bool exited = is(t, "PROC-1") || (concerned & down_since(t, at_us)) != 0;

    add_time(t, at_us);
    add_since(t, own, at_us);
    if (any != own && !exited) {
        add_since(t, any, at_us);
    }
}

static void add_word(struct telling *t, const char *before, const char *name)
{
    if (name[0] != '-' && name[strspn(name, PLAIN_CHARS)] == '\0') {
        json_text_add(t->command, "%s%s", before, name);
    }
}

static void add_at(struct telling *t, int64_t at_us)
{
    const long long ms = (at_us - t->h->begin_us) / 1000 + 1;
    if (is_in_run(t, t->h->begin_us + ms * 1000)) {
        json_text_add(t->command, " --at %lld.%03llds", ms / 1000, ms % 1000);
    }
}

/* A screenful about the call, device or process concerned, or else about the whole cluster. */
static void show_example(struct telling *t, const struct check_example *e)
{
    const struct topology_proc *proc = topology_proc_of(t->h->topology, e->proc);
    const bool of_registration = strncmp(t->r->id, "REG-", strlen("REG-")) == 0;
    struct device_info device;

    if (call_id_some(e->call) && !of_registration) {
        json_text_add(t->command, "rehome tcd --call %016llx", (unsigned long long)e->call.v);
        return;
    }

    if (e->key[0] != '\0') {
        json_text_add(t->command, "rehome events" SCREENFUL);
        add_word(t, " --key ", e->key);
    } else if (e->kind != EVENT_NONE) {
        json_text_add(t->command, "rehome events" SCREENFUL " --kind %s", event_word(e->kind));
    } else if (topology_device(t->h->topology, e->device, &device)) {
        json_text_add(t->command, "rehome events" SCREENFUL);
        add_word(t, " --device ", device.name);
    } else if (proc != NULL) {
        json_text_add(t->command, "rehome events" SCREENFUL);
        add_word(t, " --node ", proc->name);
    } else {
        json_text_add(t->command, "rehome status");
    }
    add_at(t, max(e->at_us, e->evidence_us));
}

static void add_example(struct telling *t)
{
    const struct check_example *e = &t->r->example;
    const struct topology_proc *proc = topology_proc_of(t->h->topology, e->proc);
    const bool has_device = device_id_some(e->device);
    const bool has_time = is_in_run(t, e->at_us);
    char device[CHECK_DEVICE_LEN];
    if (!has_device && !has_time) {
        return;
    }

    json_text_add(t->text, " The first case was");
    if (has_device) {
        json_text_add(t->text, " %s", check_device_text(t->h, e->device, device));
    }
    if (proc != NULL) {
        json_text_add(t->text, " at %s", proc->name);
    }
    if (has_time) {
        json_text_add(t->text, "%s", has_device || proc != NULL ? "," : "");
        add_moment(t, proc != NULL ? proc_set_of(e->proc) : 0, e->at_us);
    }
    json_text_add(t->text, ".");
    show_example(t, e);
}

/* -- Processes that an error keeps down. -- */

static void add_error(struct telling *t, struct proc_id id)
{
    const char *name = topology_name(t->h->topology, id);
    json_text_add(t->text, " %s is down, and its last error was \"%s\".", name, error_of(t, id));
    if (json_string_length(t->log) == 0) {
        json_text_add(t->log, RECORDING_LOGS "/%s.log", name);
    }

    /* A fault that came after its end is not the cause. */
    const int64_t down_us = t->j->figures.effects.state.procs[id.v].since_us;
    const struct site_fault *f = last_fault(t, proc_set_of(id), down_us + 1);
    if (f != NULL && is_in_run(t, f->from_us)) {
        char clause[FAULT_WORDS_LEN];
        json_text_add(t->text, " Its last fault came");
        add_time(t, f->from_us);
        json_text_add(t->text, ": %s.", fault_words_clause(t->h->topology, f, clause));
    }
}

static void add_errors(struct telling *t)
{
    uint32_t n = 0;
    const uint64_t down = down_since(t, INT64_MAX);
    PROC_SET_EACH (id, down) {
        if (n++ < QUOTES_MAX) {
            add_error(t, id);
        }
    }
}

/* -- Failures. -- */

/* Returns false if the result is not that of a judge of the user. */
static bool tell_judge(struct telling *t)
{
    struct check_result result;
    struct program p;
    char took[PAGE_TIME_LEN];
    size_t i = 0;
    while (run_programs_check(t->j->programs, i, &result) && !is(t, result.id)) {
        i++;
    }
    if (!run_programs_at(t->j->programs, "judges", i, &p)) {
        return false;
    }

    json_text_add(t->text, "Your check `%s` ", p.command);
    if (p.stopped) {
        json_text_add(t->text, "did not end, and was stopped after %s",
                      page_time(p.ended_us - p.began_us, took));
    } else if (run_programs_is_unstarted(p.exit)) {
        json_text_add(t->text, "could not be started (exit %d)", p.exit);
        t->advice = "Correct the command of --judge, and repeat the run.";
    } else {
        json_text_add(t->text, "failed the run (exit %d)", p.exit);
    }

    const char *last = run_programs_last_line(&p);
    json_text_add(t->text, "%s%s", last[0] != '\0' ? ": " : ".", last);
    json_text_add(t->anchor, "judge-%zu", i + 1);
    json_text_add(t->log, "judge-%zu.log", i + 1);
    return true;
}

static bool only_users_failed(const struct judged *j)
{
    for (const struct check_result *r = j->results; r < j->results + j->results_n; r++) {
        if (r->verdict == VERDICT_FAIL &&
            strncmp(r->id, RUN_PROGRAMS_CHECK, strlen(RUN_PROGRAMS_CHECK)) != 0) {
            return false;
        }
    }
    return true;
}

static void add_records(struct telling *t, enum ledger_class class, const char *what)
{
    const uint64_t n = t->j->ledger.by_class[class];
    if (n > 0) {
        json_text_add(t->text, "%s%llu call %s %s", json_string_length(t->text) > 0 ? ", and " : "",
                      (unsigned long long)n, plural_of(n, "record is", "records are"), what);
    }
}

static void tell_records(struct telling *t)
{
    const struct ledger_list_entry *e = &t->j->wrong.at[0];
    add_records(t, LEDGER_LOST, "lost");
    add_records(t, LEDGER_DUPLICATE, "duplicated");
    add_records(t, LEDGER_UNEXPLAINED, "wrong");

    json_text_add(t->text, ": %sthat of a call", t->j->wrong.all_n > 1 ? "for example " : "");
    if (e->number[0] != '\0') {
        json_text_add(t->text, " at number %s", e->number);
    }
    if (e->has_leg && !e->leg.open && is_in_run(t, e->leg.end_us)) {
        json_text_add(t->text, ", which ended");
        const struct topology *site = t->h->topology;
        add_moment(t, design_kind(site, PROC_PG) | design_kind(site, PROC_ICM), e->leg.end_us);
    }
    json_text_add(t->text, ".");

    json_text_add(t->anchor, "ledger");
    show_example(t, &(struct check_example){.call = e->call});
}

static bool is_invariant(const struct telling *t)
{
    size_t n = 0;
    const struct check *all = check_invariants(&n);
    for (size_t i = 0; i < n; i++) {
        if (is(t, all[i].id)) {
            return true;
        }
    }
    return is(t, "STATE-SIM") || is(t, "SIP-SIM");
}

/* Whether a controller side lost its disk after it had served alone. */
static bool lost_lone_logger(const struct history *h)
{
    uint64_t alone = 0;
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (e->kind == EVENT_MDS_STATE && event_mds_state_state(e) == MDS_STATE_ISOLATED_ENABLED) {
            alone |= proc_set_of(e->proc);
        } else if (wiped_is_loss(e) && proc_set_has(alone, e->proc)) {
            return true;
        }
    }
    return false;
}

/* Whether the check misses call records, and a lost disk may have had their only copies: that of a
 * PG side, those of all controller sides, or that of one which was alone. */
static bool lost_with_a_disk(const struct telling *t)
{
    const uint64_t wiped = outages_wiped(t->h);
    const bool a_logger =
        (design_kind(t->h->topology, PROC_ICM) & ~wiped) == 0 || lost_lone_logger(t->h);
    const bool an_outbox = (design_kind(t->h->topology, PROC_PG) & wiped) != 0;
    if (is(t, "TCD-1")) {
        return t->j->ledger.by_class[LEDGER_LOST] > 0 && (a_logger || an_outbox);
    }
    return is(t, "TCD-2") && a_logger;
}

/* Whether the check depends on the replicated log, which a majority may have lost. */
static bool lost_with_most_disks(const struct telling *t)
{
    const bool of_the_log = strncmp(t->r->id, "RAFT-", 5) == 0 ||
                            strncmp(t->r->id, "REG-", 4) == 0 || strncmp(t->r->id, "LIVE-", 5) == 0;
    return of_the_log && members_majority(members_first(t->h->topology), outages_wiped(t->h));
}

/* Whether a fault that is still in place at the end may explain what was wrong at `at_us`. A change
 * of the members does not: its list of faults has tried to undo it, and the node did not return. */
static bool has_unhealed_fault(const struct telling *t, int64_t at_us)
{
    const struct site_state *s = &t->j->figures.effects.state;
    for (const struct site_fault *f = s->faults; f < s->faults + s->faults_n; f++) {
        if (site_faults_harms(f) != 0 && f->from_us <= at_us &&
            fault_row(f->kind)->target != FAULT_TARGET_MEMBERS) {
            return true;
        }
    }
    return false;
}

static void tell_violation(struct telling *t)
{
    if (is(t, "TCD-1") && t->j->wrong.n > 0) {
        tell_records(t);
    } else {
        json_text_add(t->text, "The rule \"%s\" was broken: %s.", t->r->title, t->r->observed);
        add_example(t);
    }

    if (is(t, "PROC-1")) {
        t->advice = "Unless you changed the code, or something else on this machine ended the "
                    "process, keep the run and report a bug in rehome.";
    } else if (lost_with_a_disk(t)) {
        t->advice = "A disk with call records was lost. A record survives that only on the disk "
                    "of another controller side.";
    } else if ((is(t, "LIVE-1") || is(t, "HOME-1")) &&
               has_unhealed_fault(t, check_failed_us(t->r))) {
        t->advice = UNDO_FAULTS;
    } else if (lost_with_most_disks(t)) {
        t->advice = "Most voters lost their disks. If they were empty at the same time, Raft "
                    "promises nothing. Otherwise, unless you changed the code, keep the run and "
                    "report a bug in rehome.";
    } else if (json_object_get(t->j->steps, "lesson") == NULL &&
               json_object_get(t->j->steps, "raft_bug") == NULL &&
               json_object_get(t->j->steps, "unready") == NULL) {
        t->advice = raft_only(t->h->topology)
                        ? "Unless you changed the code, keep the run and report a bug in rehome."
                        : "Unless you changed the code, or the evidence shows a flaw of your site, "
                          "keep the run and report a bug in rehome.";
    }
}

/* A promise is about what follows the faults. */
static void add_fault(struct telling *t)
{
    const struct effects *all = &t->j->figures.effects;
    char clause[FAULT_WORDS_LEN];
    if (all->ordered_n == 1) {
        json_text_add(t->text, " in the run in which %s",
                      fault_words_clause(t->h->topology, &all->at[0].fault, clause));
    }
}

static void tell_failure(struct telling *t)
{
    if (tell_judge(t)) {
        if (t->advice[0] == '\0' && only_users_failed(t->j)) {
            t->advice =
                "No check of the cluster failed, so look at your program and your check first.";
        }
        return;
    }
    if (is_invariant(t)) {
        tell_violation(t);
        return;
    }

    if (is(t, CHECK_AT_MOST)) {
        json_text_add(t->text, "Your bound was missed");
    } else {
        json_text_add(t->text, "The check \"%s\" failed", t->r->title);
        add_fault(t);
    }
    json_text_add(t->text, ": %s.", t->r->observed);
}

/* -- Runs that did not go as planned. -- */

/* The results of the missed steps have the order of the list that the run has stored. */
static const json_t *missed_step(const struct telling *t)
{
    size_t nth = 0;
    for (const struct check_result *r = t->j->results; r < t->r; r++) {
        nth += strcmp(r->id, CHECK_STEP) == 0;
    }
    return json_array_get(json_object_get(t->j->steps, "missed"), nth);
}

static void tell_step(struct telling *t)
{
    t->advice = json_text_at(missed_step(t), "advice");

    const int64_t at_us = t->r->example.at_us;
    json_text_add(t->text, "The step \"%s\" was given up", t->r->title);
    if (is_in_run(t, at_us)) {
        const uint64_t down = down_since(t, at_us);
        add_time(t, at_us);
        add_since(t, last_fault(t, down != 0 ? down : EVERY_PROC, at_us), at_us);
        show_example(t, &t->r->example);
    }
    json_text_add(t->text, ": %s.", t->r->observed);
}

static void tell_unhealed_outage(struct telling *t)
{
    json_text_add(t->text, "The run was ended during %s outage: %s.",
                  t->j->outage.total ? "a total" : "an", t->j->outage.clause);
    json_text_add(t->command, "rehome status");
    t->advice = has_unhealed_fault(t, HISTORY_FOREVER) ? UNDO_FAULTS : WAIT_LONGER;
}

static void tell_doubt(struct telling *t)
{
    if (is(t, CHECK_SKIPPED)) {
        json_text_add(t->text, "The scenario was not played as written: %s.", t->r->observed);
        t->advice = json_text_at(json_object_get(t->j->steps, "skipped"), "advice");
        return;
    }
    if (is(t, STEP_CHECKS_LAPSE)) {
        json_text_add(t->text, "The run cannot be judged, because %s.", t->r->observed);
        t->advice = "Keep other programs, such as a firewall's reload, from removing the rules of "
                    "rehome on the hosts, and repeat the run.";
        return;
    }
    if (is(t, TIME_JUMPS_CHECK) && t->r->blind) {
        json_text_add(t->text,
                      "%s. That is no bug of rehome, but the machines' events no longer fit "
                      "together, so this run cannot be judged.",
                      t->r->observed);
        t->advice = "A new run, which begins with the next `rehome up`, is judged as usual.";
        return;
    }
    if (is(t, CHECK_RECORD)) {
        json_text_add(t->text, "A violation may have gone unseen, because %s.", t->r->observed);
        t->advice = "Check the free disk space, and repeat the run.";
        return;
    }

    json_text_add(t->text, "The run could not test \"%s\": %s.", t->r->title, t->r->observed);

    /* The rest is about phones and calls, which an exercise lacks. */
    if (t->r->blind || raft_only(t->h->topology)) {
        return;
    }

    if (t->j->figures.effects.n == 0) {
        t->advice = "A pass needs a fault under traffic: break something in the next run.";
    } else if (is(t, "LIVE-1") || is(t, "HOME-1")) {
        t->advice = has_unhealed_fault(t, HISTORY_FOREVER)
                        ? "In the next run, undo the faults and wait until all phones are at home."
                        : "In the next run, wait until all phones are at home.";
    } else if (is(t, "TCD-1")) {
        t->advice = "In the next run, let calls reach an agent, and wait until they are over.";
    } else if (is(t, "REG-1")) {
        t->advice = "In the next run, let a phone register while the nodes have a quorum, as the "
                    "step `register` does.";
    }
}

/* -- Timers that are too short. -- */

/* Since when a step or a check had waited in vain at `at_us`. HISTORY_FOREVER if it may be a rule
 * of safety, which no timer can break. */
static int64_t waited_since(const struct telling *t, int64_t at_us)
{
    const struct topology_timers *timers = &t->h->topology->timers;
    if (is(t, CHECK_STEP)) {
        return json_integer_value(json_object_get(missed_step(t), "from_us"));
    }
    if (is(t, "HOME-1")) {
        return at_us - timers->home_bound.us;
    }
    if (strncmp(t->r->id, "LIVE-", strlen("LIVE-")) == 0 || is(t, "ISL-2")) {
        return at_us - timers->live_bound.us;
    }
    return HISTORY_FOREVER;
}

/* Whether writes of a load waited for as long as the leader waits for a silent node. */
static bool was_overloaded(const struct telling *t, int64_t from_us, int64_t until_us)
{
    const struct throughput_sample load =
        throughput_slice(&t->j->figures.client.write_rate, from_us, until_us);
    return throughput_mean_us(&load) >= t->h->topology->timers.node_down_after.us;
}

/* The reason's own advice, unless timers or a load explain a missed deadline; a new reference. */
static json_t *advice_json(const struct telling *t)
{
    char timers[SHORT_TIMERS_LEN] = "";
    const bool has_time = is_in_run(t, t->r->example.at_us);

    /* A skipped fault or an impossible step may have lacked a leader, or may have another cause. */
    if (is(t, CHECK_SKIPPED) || (is(t, CHECK_STEP) && !has_time)) {
        const int64_t from_us = t->h->end_us - t->h->topology->timers.live_bound.us;
        json_t *both = json_text_of(short_timers_advice(t->j, from_us, t->h->end_us, timers));
        const bool has_both = timers[0] != '\0' && t->advice[0] != '\0';
        json_text_add(both, "%s%s", has_both ? " If that does not help: " : "", t->advice);
        return both;
    }

    /* A check that gives no time has judged the end of the run. */
    const int64_t at_us = has_time ? t->r->example.at_us : t->h->end_us;
    const int64_t from_us = waited_since(t, at_us);
    if (t->r->verdict == VERDICT_FAIL && from_us < at_us) {
        if (was_overloaded(t, from_us, at_us)) {
            return json_string("The load was more than the cluster could commit. A node that is "
                               "behind then gets entries no faster than new ones come, and never "
                               "catches up. Lower `writes` or `clients`, or end the load sooner.");
        }
        (void)short_timers_advice(t->j, from_us, at_us, timers);
    }
    return json_text_of(timers[0] != '\0' ? timers : t->advice);
}

json_t *ending_reason_json(const struct judged *j, size_t nth, bool quotes)
{
    const struct check_result *r = &j->results[nth];
    struct telling t = {.j = j,
                        .h = &j->run.history,
                        .r = r,
                        .text = json_string(""),
                        .anchor = json_string(""),
                        .command = json_string(""),
                        .log = json_string(""),
                        .advice = ""};

    const bool stood_still = r->verdict == VERDICT_INCONCLUSIVE && r->stood_still;
    if (stood_still) {
        json_text_add(
            t.text, "This machine was overloaded or paused, so a missed deadline proves nothing. ");
    }

    if (is(&t, CHECK_STEP)) {
        tell_step(&t);
    } else if (unhealed_outage_explains(&j->outage, r)) {
        tell_unhealed_outage(&t);
    } else if (r->verdict == VERDICT_FAIL) {
        tell_failure(&t);
    } else {
        tell_doubt(&t);
    }

    if (quotes) {
        add_errors(&t);
    }
    if (stood_still) {
        json_string_set(t.command, "rehome events --kind loop_late" SCREENFUL);
        t.advice = "Repeat the run when the machine is less busy, or with --profile slow.";
    }
    if (json_string_length(t.anchor) == 0) {
        json_text_add(t.anchor, "check-%zu", nth + 1);
    }

    return json_pack("{s:o, s:i, s:o, s:o, s:o, s:o, s:o}", "check", json_text_of(r->id), "index",
                     (int)nth, "text", t.text, "anchor", t.anchor, "command", t.command, "log",
                     t.log, "advice", advice_json(&t));
}
