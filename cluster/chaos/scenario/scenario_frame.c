#include "cluster/chaos/scenario/scenario_frame.h"

#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/chaos/scenario/scenario_servers.h"
#include "cluster/chaos/scenario/scenario_steps.h"
#include "cluster/lab/breaking/target.h"
#include "node/base/memory.h"
#include "node/base/name.h"

#include <string.h>

#define UNNAMED         "exercise"
#define EXERCISE_WITHIN "20s"

#define CRASH_TRIGGER \
    "triggers: [{name: crash, how: crash, text: for steps of your own that break}]"

/* A file that has steps in place of a list of faults may leave those faults on. */
static const char repair_frame[] =
    "{finally: [{step: heal, within: 10s, text: nothing is broken any more},\n"
    "           {step: traffic_off, within: 5s, text: no new calls},\n"
    "           {step: healthy, within: 30s, text: the cluster is healthy},\n"
    "           {step: quiet, within: 60s, text: all calls are over and all records delivered},\n"
    "           {step: settled, within: 20s, text: all nodes hold the same state}]}\n";

/* It heals nothing: what the steps have left is the answer. */
static const char exercise_frame[] =
    "{backends: [local, netns, sim], target: leader, " CRASH_TRIGGER ",\n"
    " given: [{step: lead, target: " SCENARIO_SERVERS_FIRST ", within: 20s,\n"
    "          text: " SCENARIO_SERVERS_FIRST " is elected}],\n"
    " when: [{step: faults, within: 15s, text: the faults came and went}],\n"
    " finally: [{step: settled, within: 20s, text: the servers run on}],\n"
    " promises: [\n"
    "  {id: ELECTION-SAFETY, judge: election_safety,\n"
    "   text: 'Election Safety: a term has at most one leader.'},\n"
    "  {id: LEADER-APPEND-ONLY, judge: leader_append_only,\n"
    "   text: 'Leader Append-Only: a leader only adds to its log, and never changes an entry.'},\n"
    "  {id: LOG-MATCHING, judge: log_matching,\n"
    "   text: 'Log Matching: logs with an entry of the same number and term are equal up to "
    "it.'},\n"
    "  {id: LEADER-COMPLETENESS, judge: leader_completeness,\n"
    "   text: 'Leader Completeness: a new leader has every committed entry.'},\n"
    "  {id: STATE-MACHINE-SAFETY, judge: state_machine_safety,\n"
    "   text: 'State Machine Safety: no two servers apply different entries with the same "
    "number.'}]}\n";

#define TAKE_IF_MISSING(s, frame, list)                \
    do {                                               \
        if ((s)->list##_count == 0) {                  \
            (s)->list = (frame)->list;                 \
            (s)->list##_count = (frame)->list##_count; \
            (frame)->list = NULL;                      \
            (frame)->list##_count = 0;                 \
        }                                              \
    } while (0)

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
    if (s->title[0] == '\0') {
        snprintf(s->title, sizeof s->title, "%s", s->name);
    }
}

/* Slow Raft down as the classroom does, except where the file says otherwise. */
static void slow_down(struct scenario *s)
{
    struct scenario *classroom = scenario_file_classroom_frame();
    s->exact = true;
    s->raft_trace = true;

    if (s->raft_batch == 0) {
        s->raft_batch = classroom->raft_batch;
    }
    if (s->raft_latency[0] == '\0') {
        memcpy(s->raft_latency, classroom->raft_latency, sizeof s->raft_latency);
    }
    if (s->seed[0] == '\0') {
        memcpy(s->seed, classroom->seed, sizeof s->seed);
    }
    scenario_file_free(&classroom);
}

static void take_head(struct scenario *s, struct scenario *frame)
{
    if (s->target[0] == '\0') {
        memcpy(s->target, frame->target, sizeof s->target);
    }
    TAKE_IF_MISSING(s, frame, backends);
    TAKE_IF_MISSING(s, frame, triggers);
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

static void add_promises(struct scenario *s, const struct scenario *frame)
{
    for (uint32_t i = 0; i < frame->promises_count && s->promises_count < PROMISES_MAX; i++) {
        const struct promise *p = &frame->promises[i];
        if (!has_promise(s, p)) {
            s->promises = memory_append(s->promises, &s->promises_count, p, 1, sizeof *p);
        }
    }
}

static void complete_steps(struct scenario_step *steps, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        struct scenario_step *step = &steps[i];
        if (scenario_is_action(step) || scenario_is_caption(step)) {
            continue;
        }

        if (step->within[0] == '\0') {
            snprintf(step->within, sizeof step->within, EXERCISE_WITHIN);
        }
        if (step->text[0] == '\0') {
            snprintf(step->text, sizeof step->text, "%s", scenario_steps_word(step));
        }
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
    struct scenario *frame = scenario_file_parts(exercise_frame);
    s->start_together = true;
    take_head(s, frame);
    add_promises(s, frame);

    /* A file that measures something gets Raft at its own speed. */
    const bool measures = s->faults_count > 0 || s->writes + s->reads > 0;
    if (!measures && s->link_latency[0] == '\0') {
        slow_down(s);
    }

    if (s->logs_count == 0 && !begins_with_election(s)) {
        TAKE_IF_MISSING(s, frame, given);
    }
    if (s->faults_count > 0) {
        TAKE_IF_MISSING(s, frame, when);
    }
    TAKE_IF_MISSING(s, frame, finally);
    scenario_file_free(&frame);

    complete_steps(s->given, s->given_count);
    complete_steps(s->when, s->when_count);
    complete_steps(s->then, s->then_count);
    complete_steps(s->finally, s->finally_count);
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

static void leave_traffic_on(struct scenario_step *steps, uint32_t *n)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < *n; i++) {
        if (steps[i].step != SCENARIO_TRAFFIC_OFF) {
            steps[kept++] = steps[i];
        }
    }
    *n = kept;
}

static void complete_scenario(struct scenario *s)
{
    const bool classroom = s->lesson > 0 || s->actions_count > 0;
    struct scenario *frame = classroom ? scenario_file_classroom_frame() : scenario_file_frame();
    const bool has_steps =
        !classroom && s->when_count > 0 && s->faults_count == 0 && !s->is_experiment;
    s->breaks_nothing = has_steps && !is_meant_to_break(s);
    take_head(s, frame);

    /* While the cluster became healthy, a leader would make the given logs equal. But exact faults
     * cannot wait, and would be skipped for lack of a quorum. */
    const bool cannot_wait = s->exact && s->faults_count > 0;
    if (s->logs_count == 0 || begins_with_role(s) || cannot_wait) {
        TAKE_IF_MISSING(s, frame, given);
    } else if (s->given_count == 0) {
        s->start_together = true;
    }

    if (needs_traffic(s, s->finally, s->finally_count)) {
        leave_traffic_on(frame->then, &frame->then_count);
    }
    if (has_steps) {
        struct scenario *repair = scenario_file_parts(repair_frame);
        TAKE_IF_MISSING(s, repair, finally);
        scenario_file_free(&repair);
    }

    TAKE_IF_MISSING(s, frame, when);
    TAKE_IF_MISSING(s, frame, then);
    TAKE_IF_MISSING(s, frame, finally);
    scenario_file_free(&frame);
}

void scenario_frame_complete(struct scenario *s, const char *path)
{
    complete_name(s, path);
    if (s->lesson > 0) {
        slow_down(s);
    }

    if (scenario_is_exercise(s)) {
        complete_exercise(s);
    } else {
        complete_scenario(s);
    }
}
