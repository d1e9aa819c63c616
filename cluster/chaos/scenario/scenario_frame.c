#include "cluster/chaos/scenario/scenario_frame.h"

#include "cluster/chaos/scenario/scenario_servers.h"
#include "cluster/chaos/scenario/scenario_steps.h"
#include "cluster/lab/breaking/target.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/name.h"

#include <string.h>

#define UNNAMED           "exercise"
#define EXERCISE_WITHIN_S 20
#define SLOW_LATENCY_US   10000
/* For each entry of a step `entries`: twice its round trip, and this much for the disks. */
#define ENTRY_LATENCIES 4
#define ENTRY_SYNCS_US  20000

#define COUNT(a) ((uint32_t)(sizeof(a) / sizeof(a)[0]))

/* Give `s` a copy of the array `defaults` as its `list`, unless it has one. */
#define TAKE_IF_MISSING(s, list, defaults)                                                 \
    do {                                                                                   \
        if ((s)->list##_count == 0) {                                                      \
            (s)->list = memory_append(NULL, &(s)->list##_count, defaults, COUNT(defaults), \
                                      sizeof(defaults)[0]);                                \
        }                                                                                  \
    } while (0)

/* -- The defaults. -- */

#define STEP(kind, seconds, words) \
    {.step = SCENARIO_##kind, .within = SCENARIO_TIME_S(seconds), .text = words}
#define HEALTHY     STEP(HEALTHY, 30, "the cluster is healthy")
#define TRAFFIC_OFF STEP(TRAFFIC_OFF, 5, "no new calls")
#define RECOVERY    STEP(LOOK_ON, 10, "the bound for a recovery has passed")
#define QUIET       STEP(QUIET, 60, "all calls are over and all records delivered")
#define SETTLED     STEP(SETTLED, 20, "all nodes hold the same state")

static const char all_backends[][NAME_LEN] = {"local", "netns", "sim"};
static const char sim_backend[][NAME_LEN] = {"sim"};
static const struct scenario_trigger crash[] = {
    {.name = "crash", .how = FAULT_CRASH, .text = "for steps of your own that break"}};

static const struct scenario_step given_calls[] = {HEALTHY, STEP(LOOK_ON, 3, "calls have begun")};
static const struct scenario_step when_faults[] = {STEP(FAULTS, 15, "the faults came and went")};
static const struct scenario_step then_calm[] = {TRAFFIC_OFF, RECOVERY};
static const struct scenario_step then_with_calls[] = {RECOVERY};
static const struct scenario_step finally_rest[] = {HEALTHY, QUIET, SETTLED};

/* A file that has steps in place of a list of faults may leave those faults on. */
static const struct scenario_step finally_repair[] = {STEP(HEAL, 10, "nothing is broken any more"),
                                                      TRAFFIC_OFF, HEALTHY, QUIET, SETTLED};

static const struct scenario_step seed_given[] = {STEP(LOOK_ON, 1, "the cluster has started")};
static const struct scenario_step seed_when[] = {STEP(FAULTS, 1, "the faults came and went")};
static const struct scenario_step seed_then[] = {TRAFFIC_OFF};
static const struct scenario_step seed_finally[] = {
    STEP(LOOK_ON, 1, "the bounds for a recovery have passed")};

static const struct scenario_step classroom_given[] = {HEALTHY};

static const struct scenario_step exercise_given[] = {
    {.step = SCENARIO_LEAD,
     .target = SCENARIO_SERVERS_FIRST,
     .within = SCENARIO_TIME_S(EXERCISE_WITHIN_S),
     .text = SCENARIO_SERVERS_FIRST " is elected"}};

/* It heals nothing: what the steps have left is the answer. */
static const struct scenario_step exercise_finally[] = {
    STEP(SETTLED, EXERCISE_WITHIN_S, "the servers run on")};

static const struct promise safety_properties[] = {
    {.id = "ELECTION-SAFETY",
     .judge = "election_safety",
     .text = "Election Safety: a term has at most one leader."},
    {.id = "LEADER-APPEND-ONLY",
     .judge = "leader_append_only",
     .text = "Leader Append-Only: a leader only adds to its log, and never changes an entry."},
    {.id = "LOG-MATCHING",
     .judge = "log_matching",
     .text = "Log Matching: logs with an entry of the same number and term are equal up to it."},
    {.id = "LEADER-COMPLETENESS",
     .judge = "leader_completeness",
     .text = "Leader Completeness: a new leader has every committed entry."},
    {.id = "STATE-MACHINE-SAFETY",
     .judge = "state_machine_safety",
     .text = "State Machine Safety: no two servers apply different entries with the same number."}};

const struct promise *scenario_frame_safety(size_t *ret_n)
{
    *ret_n = COUNT(safety_properties);
    return safety_properties;
}

/* -- What every file gets. -- */

static void take_text(char *text, size_t size, const char *fallback)
{
    if (text[0] == '\0') {
        snprintf(text, size, "%s", fallback);
    }
}

/* The name of the file without its ending, if a scenario may be called so. */
static void complete_name(struct scenario *s, const char *path)
{
    const char *slash = strrchr(path, '/');
    const char *base = slash != NULL ? slash + 1 : path;
    const bool unnamed = s->name[0] == '\0';
    if (unnamed) {
        snprintf(s->name, sizeof s->name, "%.*s", (int)strcspn(base, "."), base);
    }

    const bool is_special = strcmp(s->name, "all") == 0 || strcmp(s->name, "chaos") == 0;
    if (unnamed && (!name_is_scenario(s->name) || is_special)) {
        snprintf(s->name, sizeof s->name, UNNAMED);
    }
    take_text(s->title, sizeof s->title, s->name);
}

/* Messages become slow enough to be seen. */
static void slow_down(struct scenario *s)
{
    s->exact = true;
    s->raft_trace = true;
    if (!scenario_time_is_set(&s->raft_latency)) {
        s->raft_latency = scenario_time_of(SLOW_LATENCY_US);
    }
    take_text(s->seed, sizeof s->seed, "1");
}

/* The picture of a lesson or of the classroom also shows each entry in a message of its own. */
static void slow_down_for_picture(struct scenario *s)
{
    slow_down(s);
    if (s->raft_batch == 0) {
        s->raft_batch = 1;
    }
}

static void complete_head(struct scenario *s)
{
    take_text(s->target, sizeof s->target, "leader");
    TAKE_IF_MISSING(s, backends, all_backends);
    TAKE_IF_MISSING(s, triggers, crash);
}

/* -- An exercise. -- */

static bool has_promise(const struct scenario *s, const struct promise *p)
{
    for (uint32_t i = 0; i < s->promises_count; i++) {
        if (strcmp(s->promises[i].id, p->id) == 0 || strcmp(s->promises[i].judge, p->judge) == 0) {
            return true;
        }
    }
    return false;
}

static void add_safety_properties(struct scenario *s)
{
    for (uint32_t i = 0; i < COUNT(safety_properties) && s->promises_count < PROMISES_MAX; i++) {
        const struct promise *p = &safety_properties[i];
        if (!has_promise(s, p)) {
            s->promises = memory_append(s->promises, &s->promises_count, p, 1, sizeof *p);
        }
    }
}

/* The limit of `entries` grows with their number, so that it never cuts a healthy cluster short. */
static struct scenario_time default_limit(const struct scenario *s,
                                          const struct scenario_step *step)
{
    const int64_t entry_us = ENTRY_LATENCIES * scenario_latency_us(s) + ENTRY_SYNCS_US;
    const int64_t entries =
        step->step == SCENARIO_ENTRIES ? min(step->count, (uint32_t)SCENARIO_STEPS_ENTRIES_MAX) : 0;
    const int64_t seconds = EXERCISE_WITHIN_S + entries * entry_us / 1000000;
    return scenario_time_of(seconds * 1000000);
}

static void complete_steps(const struct scenario *s, struct scenario_step *steps, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        struct scenario_step *step = &steps[i];
        if (scenario_is_action(step) || scenario_is_caption(step) ||
            scenario_time_is_set(&step->at)) {
            continue;
        }

        if (!scenario_time_is_set(&step->within)) {
            step->within = default_limit(s, step);
        }
        take_text(step->text, sizeof step->text, scenario_steps_word(step));
    }
}

/* Whether the file holds the first election itself: with its first step, or by letting the first
 * server stand after some faults. */
static bool begins_with_election(const struct scenario *s)
{
    bool is_first = true;
    for (uint32_t i = 0; i < s->when_count; i++) {
        const struct scenario_step *step = &s->when[i];
        const bool elects = step->step == SCENARIO_TIME_OUT || step->step == SCENARIO_LEAD;
        const bool breaks =
            step->step == SCENARIO_CUT || (step->step == SCENARIO_BREAK && step->target[0] != '\0');
        if (scenario_is_caption(step)) {
            continue;
        }
        if (!(elects || breaks) || scenario_steps_names_role(step)) {
            return false;
        }
        if (elects && (is_first || strcmp(step->target, SCENARIO_SERVERS_FIRST) == 0)) {
            return true;
        }
        is_first = false;
    }
    return false;
}

static void complete_exercise(struct scenario *s)
{
    s->start_together = true;
    complete_head(s);
    add_safety_properties(s);

    /* A file that measures something gets Raft at its own speed. */
    const bool measures = s->faults_count > 0 || scenario_asks_workload(s);
    if (scenario_is_timed(s) || (!measures && !scenario_time_is_set(&s->link_latency))) {
        slow_down(s);
    }

    if (s->logs_count == 0 && !scenario_is_timed(s) && !begins_with_election(s)) {
        TAKE_IF_MISSING(s, given, exercise_given);
    }
    if (s->faults_count > 0) {
        TAKE_IF_MISSING(s, when, when_faults);
    }
    TAKE_IF_MISSING(s, finally, exercise_finally);

    complete_steps(s, s->given, s->given_count);
    complete_steps(s, s->when, s->when_count);
    complete_steps(s, s->then, s->then_count);
    complete_steps(s, s->finally, s->finally_count);
}

/* -- A file with a topology or a site. -- */

static bool has_fault(const struct scenario_step *steps, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        const enum scenario_step_kind kind = steps[i].step;
        if (kind == SCENARIO_BREAK || kind == SCENARIO_CUT || kind == SCENARIO_FLAP ||
            kind == SCENARIO_FAULTS || kind == SCENARIO_RESTART) {
            return true;
        }
    }
    return false;
}

static bool is_meant_to_break(const struct scenario *s)
{
    return s->triggers_count > 0 || has_fault(s->given, s->given_count) ||
           has_fault(s->when, s->when_count) || has_fault(s->then, s->then_count) ||
           has_fault(s->finally, s->finally_count);
}

/* Whether the first step is impossible before an election. */
static bool begins_with_role(const struct scenario *s)
{
    for (uint32_t i = 0; i < s->when_count; i++) {
        const struct scenario_step *step = &s->when[i];
        if (step->step == SCENARIO_BREAK && step->target[0] == '\0') {
            return target_is_role(s->target);
        }
        if (!scenario_is_caption(step)) {
            return step->step == SCENARIO_LEAD || scenario_steps_names_role(step);
        }
    }
    return false;
}

/* Whether a step waits for a call before the file itself stops the traffic. */
static bool needs_traffic(const struct scenario *s, const struct scenario_step *steps, uint32_t n)
{
    for (uint32_t i = 0; i < n && steps[i].step != SCENARIO_TRAFFIC_OFF; i++) {
        const enum scenario_requires need = scenario_steps_need(s, &steps[i]);
        if (need == SCENARIO_REQUIRES_CALLS || need == SCENARIO_REQUIRES_CALLERS) {
            return true;
        }
    }
    return false;
}

/* While the cluster became healthy, a leader would make the given logs equal. But exact faults
 * cannot wait, and would be skipped for lack of a quorum. */
static bool begins_at_once(const struct scenario *s)
{
    const bool cannot_wait = s->exact && s->faults_count > 0;
    return s->given_count == 0 && s->logs_count > 0 && !begins_with_role(s) && !cannot_wait;
}

/* A lesson or a file with actions ends where it says. */
static void complete_classroom(struct scenario *s)
{
    TAKE_IF_MISSING(s, backends, sim_backend);
    complete_head(s);

    if (begins_at_once(s)) {
        s->start_together = true;
    } else {
        TAKE_IF_MISSING(s, given, classroom_given);
    }
}

static void complete_scenario(struct scenario *s)
{
    const bool has_steps = s->when_count > 0 && s->faults_count == 0 && !s->is_experiment;
    s->breaks_nothing = has_steps && !is_meant_to_break(s);
    complete_head(s);

    if (begins_at_once(s)) {
        s->start_together = true;
    } else {
        TAKE_IF_MISSING(s, given, given_calls);
    }
    TAKE_IF_MISSING(s, when, when_faults);

    if (needs_traffic(s, s->finally, s->finally_count)) {
        TAKE_IF_MISSING(s, then, then_with_calls);
    } else {
        TAKE_IF_MISSING(s, then, then_calm);
    }
    if (has_steps) {
        TAKE_IF_MISSING(s, finally, finally_repair);
    } else {
        TAKE_IF_MISSING(s, finally, finally_rest);
    }
}

void scenario_frame_complete(struct scenario *s, const char *path)
{
    complete_name(s, path);
    if (s->lesson > 0) {
        slow_down_for_picture(s);
    }

    if (scenario_is_exercise(s)) {
        complete_exercise(s);
    } else if (s->lesson > 0 || s->actions_count > 0) {
        complete_classroom(s);
    } else {
        complete_scenario(s);
    }
}

/* -- Scenarios without a file. -- */

static struct scenario *new_scenario(const char *name, const char *title, const char *topology)
{
    struct scenario *s = memory_new(1, sizeof *s);
    take_text(s->name, sizeof s->name, name);
    take_text(s->title, sizeof s->title, title);
    take_text(s->topology, sizeof s->topology, topology);
    return s;
}

struct scenario *scenario_frame_chaos(void)
{
    struct scenario *s = new_scenario("chaos", "Random faults under traffic", "default");
    complete_scenario(s);
    s->drawn = true;
    return s;
}

struct scenario *scenario_frame_seed(void)
{
    struct scenario *s = new_scenario("seed", "Random faults on a random site", "");
    s->drawn = true;
    s->exact = true;
    complete_head(s);

    TAKE_IF_MISSING(s, given, seed_given);
    TAKE_IF_MISSING(s, when, seed_when);
    TAKE_IF_MISSING(s, then, seed_then);
    TAKE_IF_MISSING(s, finally, seed_finally);
    return s;
}

struct scenario *scenario_frame_classroom(void)
{
    struct scenario *s = new_scenario("classroom", "A cluster in the classroom", "playground");
    add_safety_properties(s);
    slow_down_for_picture(s);
    complete_classroom(s);
    return s;
}
