#include "cluster/chaos/shrink/hand_faults.h"

#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/chaos/scenario/scenario_frame.h"
#include "cluster/judge/figures/fault_words.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <string.h>

#define STEPS_MAX 64 /* lasting faults; a phase of a file may have more steps */

/* What another tool did to a process is the fault under test only if none was ordered. */
static uint32_t count_of(const struct effects *all)
{
    return min(all->ordered_n > 0 ? all->ordered_n : all->faults_n, (uint32_t)SCENARIO_ENTRIES_MAX);
}

static struct scenario_time rounded(int64_t us)
{
    return scenario_time_hundredths(max(us, INT64_C(10000)));
}

static struct scenario_entry entry_of(const struct judged *j, const struct site_fault *f)
{
    const struct topology *t = j->run.history.topology;
    const int64_t first_us = j->figures.effects.at[0].fault.from_us;
    char whom[FAULT_WORDS_TARGET_LEN];
    struct scenario_entry e = {.at = scenario_time_hundredths(max(f->from_us - first_us, 0)),
                               .lasts = rounded(min(f->until_us, j->figures.end_us) - f->from_us),
                               .fault = f->kind,
                               .params = fault_params_of(f->kind, &f->amounts)};

    fault_words_target(t, f->parts, whom);
    if (f->parts[1] != 0) {
        snprintf(e.sides, sizeof e.sides, "%.*s", (int)sizeof e.sides - 1, whom);
    } else {
        snprintf(e.target, sizeof e.target, "%.*s", (int)sizeof e.target - 1,
                 f->kind == FAULT_ENTRY ? f->entry : whom);
    }

    if (fault_row(f->kind)->target == FAULT_TARGET_SERVICE) {
        e.service = fault_service(f->detail);
    }
    if (f->kind == FAULT_SLOW && f->net == FAULT_NET_PRIVATE) {
        e.net = CUT_PRIVATE;
    }
    return e;
}

/* A person's faults wait neither for each other nor for the quorum. */
static struct scenario *new_scenario(const struct judged *j)
{
    struct scenario *s = scenario_frame_chaos();
    snprintf(s->name, sizeof s->name, "by-hand");
    snprintf(s->title, sizeof s->title, "The faults of a recorded run");
    s->exact = s->lose_quorum = true;
    s->when[0].within = rounded(0);

    const struct effects *all = &j->figures.effects;
    for (uint32_t i = 0; i < count_of(all); i++) {
        if (fault_row(all->at[i].fault.kind)->place == FAULT_PLACE_CUTS) {
            scenario_file_drop_local(s);
            break;
        }
    }
    return s;
}

static void add_entry(struct scenario *s, const struct scenario_entry *e)
{
    s->faults = memory_append(s->faults, &s->faults_count, e, 1, sizeof *e);
}

struct scenario *hand_faults_list(const struct judged *j)
{
    const struct effects *all = &j->figures.effects;
    struct scenario *s = new_scenario(j);
    for (uint32_t i = 0; i < count_of(all); i++) {
        const struct scenario_entry e = entry_of(j, &all->at[i].fault);
        add_entry(s, &e);
    }

    /* The frame stops the calls at the last heal, which a person does not. */
    const struct scenario_step calm = {
        .step = SCENARIO_LOOK_ON,
        .within = rounded(2 * j->run.history.topology->timers.live_bound.us),
        .text = "calls went on after the last heal"};
    s->when = memory_append(s->when, &s->when_count, &calm, 1, sizeof calm);
    return s;
}

/* Returns false if no step makes that fault on real processes. */
static bool step_of(const struct site_fault *f, const struct scenario_entry *e,
                    struct scenario_step *ret)
{
    const enum fault_target target = fault_row(f->kind)->target;
    *ret = (struct scenario_step){.step = SCENARIO_BREAK, .how = f->kind, .service = e->service};
    memcpy(ret->target, e->target, sizeof ret->target);

    if (target == FAULT_TARGET_SERVICE) {
        ret->how = f->kind == FAULT_SERVICE_STOP ? FAULT_STOP : FAULT_CRASH;
    } else if (target == FAULT_TARGET_PARTS) {
        *ret = (struct scenario_step){.step = SCENARIO_CUT,
                                      .net = f->kind == FAULT_PRIVATE ? CUT_PRIVATE : CUT_VISIBLE,
                                      .one_way = f->one_way};
        memcpy(ret->sides, e->sides, sizeof ret->sides);
    }
    return target == FAULT_TARGET_PARTS || target == FAULT_TARGET_SERVICE ||
           (target == FAULT_TARGET_PROCESS && f->kind != FAULT_ROT);
}

struct scenario *hand_faults_unhealed(const struct judged *j)
{
    const struct effects *all = &j->figures.effects;
    struct scenario *s = new_scenario(j);
    int64_t last_us = 0;

    for (uint32_t i = 0; i < count_of(all); i++) {
        const struct site_fault *f = &all->at[i].fault;
        const struct scenario_entry e = entry_of(j, f);
        struct scenario_step step;
        if (f->until_us == SITE_NEVER && s->when_count < STEPS_MAX && step_of(f, &e, &step)) {
            s->when = memory_append(s->when, &s->when_count, &step, 1, sizeof step);
            last_us = f->from_us;
        } else {
            add_entry(s, &e);
        }
    }
    if (last_us == 0) {
        scenario_file_free(&s);
        return NULL;
    }

    const int64_t longest_us = 3 * j->run.history.topology->timers.live_bound.us;
    s->then[0] =
        (struct scenario_step){.step = SCENARIO_LOOK_ON,
                               .within = rounded(min(j->figures.end_us - last_us, longest_us)),
                               .text = "the faults have lasted"};
    s->finally[0] = (struct scenario_step){
        .step = SCENARIO_LOOK_ON, .within = rounded(0), .text = "nothing is healed"};
    s->then_count = s->finally_count = 1;
    return s;
}
