#include "cluster/chaos/runner/fault_aim.h"

#include "cluster/chaos/scenario/scenario_entries.h"
#include "cluster/chaos/scenario/scenario_needs.h"
#include "cluster/judge/figures/fault_words.h"
#include "cluster/lab/breaking/cut_parts.h"
#include "cluster/terminal/memory_text.h"

#include <string.h>

#define ADVICE_QUORUM "Add `lose_quorum: true` to the scenario file to allow it."
#define ADVICE_TIME \
    "Give it a later `at` in the scenario file, or the earlier fault a shorter `for`."
#define ADVICE_OVERLAP                                                                            \
    "If a cut is meant to overlap it, add `exact: true` to the scenario file. Otherwise give it " \
    "a later `at`."
#define ADVICE_MOMENT \
    "Let another fault bring the moment about, and add `lose_quorum: true` if both hit nodes."
#define ADVICE_TARGET "Give it another target or another `at` in the scenario file."
#define ADVICE_WIPE   "Leave `wipe` out in the scenario file, or give the fault another target."

struct hindrance {
    const char *why; /* NULL: there is none */
    const char *advice;
};

/* -- Whether a fault may come now. -- */

static uint64_t core_of(const struct scenario_fault *f)
{
    if (proc_id_some(f->target)) {
        return UINT64_C(1) << f->target.v;
    }
    return fault_words_core(f->cut.from, f->cut.to);
}

/* The voters that cannot be counted on while the fault lasts. A voter with a slow disk still
 * answers. But chance may draw a disk that is too slow for that, and promises to keep the
 * quorum. */
static uint64_t silenced_by(const struct scenario_step_state *st, const struct scenario_fault *f,
                            uint64_t voters)
{
    const bool still_answers = f->service != SERVICE_NONE || f->how == FAULT_CLOCK ||
                               (f->how == FAULT_DISK_SLOW && !st->setup.is_random);
    if (proc_id_some(f->target)) {
        return still_answers ? 0 : core_of(f) & voters;
    }
    if (f->cut.net == CUT_PRIVATE || (f->cut.to & voters) == 0) {
        return 0;
    }
    return fault_words_core(f->cut.from & voters, f->cut.to & voters);
}

/* A node that is back counts when it has a lease again. */
static bool keeps_quorum(const struct scenario_step_state *st, const struct scenario_fault *f)
{
    const struct topology *t = &st->cluster->topology;
    const uint64_t voters = st->cluster_status->members.voters;
    uint64_t well = 0;
    for (uint16_t v = 1; v <= t->procs_n; v++) {
        well |= (uint64_t)st->cluster_status->procs[v - 1].node.lease << v;
    }
    for (uint32_t i = 0; i < st->faults_n; i++) {
        well &= ~silenced_by(st, &st->faults[i], voters);
    }

    const uint64_t lost = silenced_by(st, f, voters);
    if (lost == 0) {
        return true;
    }
    if (scenario_needs_one_of_two(t)) {
        return (well & ~lost) != 0;
    }
    return members_majority(st->cluster_status->members, well & ~lost);
}

/* Two faults of one process cannot be undone separately. A cut can, but the effects would mix, so
 * it is kept apart from the other fault if a wait can do that. A person who writes a crash into the
 * first seconds of a long cut means both at once. */
static bool collides(const struct scenario_step_state *st, const struct scenario_fault *f,
                     int64_t deadline_us)
{
    for (uint32_t i = 0; i < st->faults_n; i++) {
        const struct scenario_fault *other = &st->faults[i];
        if (f->how == FAULT_ENTRY && other->how == FAULT_ENTRY &&
            strcmp(f->whom.words, other->whom.words) != 0) {
            continue;
        }

        const bool cut = !proc_id_some(f->target) || !proc_id_some(other->target);
        const bool outlasts = other->until_us == 0 || other->until_us > deadline_us;
        const bool may_overlap = st->scenario->exact || (outlasts && !st->setup.is_random);
        if ((core_of(other) & core_of(f)) != 0 && !(cut && may_overlap)) {
            return true;
        }
    }
    return false;
}

/* Whether the fault is a cut, or meets one. */
static bool has_cut(const struct scenario_step_state *st, const struct scenario_fault *f)
{
    bool any = !proc_id_some(f->target);
    for (const struct scenario_fault *other = st->faults; other < st->faults + st->faults_n;
         other++) {
        any = any || (!proc_id_some(other->target) && (core_of(other) & core_of(f)) != 0);
    }
    return any && !st->scenario->exact;
}

static bool can_leave(const struct scenario_step_state *st, struct proc_id node)
{
    const struct topology *t = &st->cluster->topology;
    return !cluster_status_spare(st->cluster_status, t, node) &&
           members_change_problem(t, st->cluster_status->members, node, MEMBERSHIP_SPARE) == NULL;
}

static struct hindrance hindrance_of(const struct scenario_step_state *st,
                                     const struct scenario_entry *e, const struct scenario_fault *f,
                                     int64_t deadline_us)
{
    const struct scenario *s = st->scenario;
    if (!e->overlap && collides(st, f, deadline_us)) {
        return (struct hindrance){"has another fault",
                                  has_cut(st, f) ? ADVICE_OVERLAP : ADVICE_TIME};
    }
    if (fault_row(f->how)->target == FAULT_TARGET_MEMBERS && !s->exact &&
        !can_leave(st, f->target)) {
        return (struct hindrance){"is not a member that the site can do without", ADVICE_TARGET};
    }
    if (st->faults_n == SCENARIO_FAULTS_MAX) {
        return (struct hindrance){"would be one fault too many at a time", ADVICE_TIME};
    }
    if (!s->lose_quorum && !keeps_quorum(st, f)) {
        return (struct hindrance){"is needed for the quorum", ADVICE_QUORUM};
    }
    return (struct hindrance){NULL, NULL};
}

static int find_sides(const struct scenario_step_state *st, const struct scenario_entry *e,
                      struct cut *cut)
{
    const struct topology *t = &st->cluster->topology;
    if (scenario_whom_find_sides(&e->whom, t, st->cluster_status, cut) != OUTCOME_DONE) {
        return OUTCOME_NO;
    }

    const struct cut private = {.from = cut->from, .to = cut->to, .net = CUT_PRIVATE};
    if (e->fault != FAULT_PRIVATE ||
        cut_parts_separate(&private, e->whom.words, t) == OUTCOME_DONE) {
        return OUTCOME_DONE;
    }

    /* Roles such as pg:active may match sides of different pairs now, and of one pair later. */
    return scenario_whom_has_role(&e->whom) ? OUTCOME_NO : OUTCOME_CONFIG;
}

/* Find the target of an entry. OUTCOME_NO: it has none now; OUTCOME_CONFIG: it does not fit. */
static int find_target(const struct scenario_step_state *st, const struct scenario_entry *e,
                       struct scenario_fault *f)
{
    const struct topology *t = &st->cluster->topology;
    if (e->whom.kind == SCENARIO_WHOM_SIDES) {
        return find_sides(st, e, &f->cut);
    }
    if (e->fault == FAULT_ENTRY) {
        if (e->whom.is_unknown) {
            return outcome_error(OUTCOME_CONFIG, NULL,
                                 "entry at %s: %s is no gateway or CVP server", e->at.text,
                                 e->whom.words);
        }
        f->target = e->whom.target.proc;
        return OUTCOME_DONE;
    }
    if (scenario_whom_find(&f->whom, t, st->cluster_status, &f->target) != OUTCOME_DONE) {
        return OUTCOME_NO;
    }

    const char *lack = break_lacks(topology_proc_of(t, f->target), e->service, e->fault);
    if (lack != NULL) {
        return outcome_error(OUTCOME_CONFIG, NULL, "%s at %s: %s %s", fault_word(e->fault),
                             e->at.text, f->whom.words, lack);
    }
    return OUTCOME_DONE;
}

static struct scenario_fault fault_of(const struct scenario_entry *e)
{
    return (struct scenario_fault){.whom = e->whom,
                                   .how = e->fault,
                                   .service = e->service,
                                   .wipe = e->wipe,
                                   .params = e->params,
                                   .cut = {.net = e->fault == FAULT_PRIVATE ? CUT_PRIVATE : e->net,
                                           .one_way = e->fault == FAULT_ONE_WAY,
                                           .reject = e->reject}};
}

int fault_aim_now(const struct scenario_step_state *st, const struct scenario_entry *e,
                  struct proc_id subject, int64_t deadline_us, struct scenario_fault *ret,
                  const char **ret_advice)
{
    *ret = fault_of(e);
    *ret_advice = e->wipe ? ADVICE_WIPE : ADVICE_TARGET;
    if (e->upon != SCENARIO_MOMENT_NONE && !proc_id_some(subject)) {
        *ret_advice = ADVICE_MOMENT;
        return outcome_error(OUTCOME_NO, NULL, "no %s came at which it could be made",
                             scenario_entries_moment(e));
    }
    if (e->whom.kind == SCENARIO_WHOM_NOBODY) {
        ret->whom = scenario_whom_process(subject, &st->cluster->topology);
    }

    /* A query gives each process a turn, which can shift its timers: an exact scenario sends
     * none that it does not need. Nor does a fault whose moment would pass meanwhile. */
    const struct scenario *s = st->scenario;
    const bool on_time = s->exact || e->overlap || e->upon != SCENARIO_MOMENT_NONE;
    if (!on_time || !s->lose_quorum || e->fault == FAULT_ENTRY ||
        scenario_whom_has_role(&ret->whom)) {
        st->ops->survey(st->ops->context, st->cluster_status);
    }
    TRY(find_target(st, e, ret));

    const struct hindrance hindrance = hindrance_of(st, e, ret, deadline_us);
    if (hindrance.why != NULL) {
        *ret_advice = hindrance.advice;
        return outcome_error(OUTCOME_NO, NULL, "%s %s", ret->whom.words, hindrance.why);
    }
    return OUTCOME_DONE;
}

/* -- Before the start. -- */

static int64_t patience_us(const struct scenario_step_state *st)
{
    const struct scenario *s = st->scenario;
    for (uint32_t i = 0; i < s->when_count && !s->exact; i++) {
        if (s->when[i].step == SCENARIO_FAULTS) {
            return s->when[i].limit.us;
        }
    }
    return 0;
}

static void end_faults(struct scenario_step_state *st, int64_t at_us)
{
    uint32_t left = 0;
    for (uint32_t i = 0; i < st->faults_n; i++) {
        if (st->faults[i].until_us > at_us) {
            st->faults[left++] = st->faults[i];
        }
    }
    st->faults_n = left;
}

/* Play an entry on paper. Returns what still hinders it when it has waited as long as it may. */
static struct hindrance foresee(struct scenario_step_state *paper, const struct scenario_entry *e)
{
    const int64_t at_us = e->at.us;
    const int64_t deadline_us = at_us + patience_us(paper);
    struct scenario_fault f = fault_of(e);
    if (scenario_whom_has_role(&e->whom) || e->upon != SCENARIO_MOMENT_NONE ||
        find_target(paper, e, &f) != OUTCOME_DONE) {
        return (struct hindrance){NULL, NULL};
    }

    end_faults(paper, at_us);
    if (hindrance_of(paper, e, &f, deadline_us).why == NULL) {
        f.until_us = at_us + e->lasts.us;
        paper->faults[paper->faults_n++] = f;
        return (struct hindrance){NULL, NULL};
    }

    struct scenario_step_state later = *paper;
    end_faults(&later, deadline_us);
    return hindrance_of(&later, e, &f, deadline_us);
}

void fault_aim_foresee(const struct scenario_step_state *st)
{
    const struct scenario *s = st->scenario;
    const struct topology *t = &st->cluster->topology;
    struct scenario_step_state paper = {.scenario = s, .cluster = st->cluster};
    char ignored[CLUSTER_STATUS_WHY_LEN]; /* the step reports a fault that does not fit */

    paper.cluster_status = memory_new(1, sizeof *paper.cluster_status);
    paper.cluster_status->members = members_first(t);
    for (uint32_t i = 0; i < t->procs_n; i++) {
        paper.cluster_status->procs[i].node.lease = true;
    }

    outcome_capture(ignored, sizeof ignored);
    for (uint32_t i = 0; i < s->faults_count; i++) {
        const struct scenario_entry *e = &s->faults[i];
        const struct hindrance hindrance = foresee(&paper, e);
        if (hindrance.why != NULL) {
            outcome_progress(
                "warning: the fault '%s' at %s will probably be skipped, because %s %s. "
                "The run then cannot pass. %s",
                fault_word(e->fault), e->at.text, scenario_entries_whom(e), hindrance.why,
                hindrance.advice);
            break;
        }
    }
    outcome_capture(NULL, 0);
    free(paper.cluster_status);
}
