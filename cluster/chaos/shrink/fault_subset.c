#include "cluster/chaos/shrink/fault_subset.h"

#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/chaos/shrink/halving.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <inttypes.h>
#include <stdlib.h>

#define SHORTEST_STEP_US INT64_C(1000)

/* -- Choosing. -- */

static bool is_fault(const struct scenario_step *step)
{
    return step->step == SCENARIO_BREAK || step->step == SCENARIO_CUT ||
           step->step == SCENARIO_FLAP || step->step == SCENARIO_RESTART ||
           scenario_is_tampering(step);
}

static uint32_t count_faults(const struct scenario_step *steps, uint32_t n)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < n; i++) {
        count += is_fault(&steps[i]);
    }
    return count;
}

void fault_subset_init(struct fault_subset *s, const struct scenario *whole)
{
    *s = (struct fault_subset){.whole = whole};
    s->n = whole->faults_count + count_faults(whole->when, whole->when_count) +
           count_faults(whole->then, whole->then_count) +
           count_faults(whole->actions, whole->actions_count);
    ASSERT(s->n <= FAULT_SUBSET_MAX);

    for (uint32_t i = 0; i < s->n; i++) {
        s->kept[i] = (uint16_t)i;
    }
}

void fault_subset_init_before(struct fault_subset *s, const struct scenario *whole, int64_t at_us,
                              uint32_t most)
{
    uint32_t end = 0;
    while (end < whole->faults_count &&
           whole->faults[end].at.us - whole->faults[0].at.us <= at_us) {
        end++;
    }

    *s = (struct fault_subset){.whole = whole, .n = min(end, most)};
    for (uint32_t i = 0; i < s->n; i++) {
        s->kept[i] = (uint16_t)(end - s->n + i);
    }
}

/* -- The scenario. -- */

static bool is_kept(const struct fault_subset *s, uint32_t number)
{
    for (uint32_t i = 0; i < s->n; i++) {
        if (s->kept[i] == number) {
            return true;
        }
    }
    return false;
}

/* A copy without the faults that are left out. `*number` is that of the next fault. */
static struct scenario_step *copy_steps(const struct fault_subset *s,
                                        const struct scenario_step *steps, uint32_t *n,
                                        uint32_t *number)
{
    struct scenario_step *copy = memory_new(*n + 1, sizeof *copy);
    const struct scenario_step *end = *n > 0 ? steps + *n : steps;
    *n = 0;
    for (const struct scenario_step *step = steps; step != end; step++) {
        if (!is_fault(step) || is_kept(s, (*number)++)) {
            copy[(*n)++] = *step;
        }
    }
    return copy;
}

/* A shallow copy with lists of its own, which free_part frees. */
static struct scenario copy_part(const struct fault_subset *s)
{
    const struct scenario *whole = s->whole;
    struct scenario part = *whole;
    part.faults = memory_new(s->n + 1, sizeof part.faults[0]);
    part.faults_count = 0;
    for (uint32_t i = 0; i < s->n && s->kept[i] < whole->faults_count; i++) {
        part.faults[part.faults_count++] = whole->faults[s->kept[i]];
    }

    uint32_t number = whole->faults_count;
    part.when = copy_steps(s, whole->when, &part.when_count, &number);
    part.then = copy_steps(s, whole->then, &part.then_count, &number);
    part.actions = copy_steps(s, whole->actions, &part.actions_count, &number);
    return part;
}

static void free_part(struct scenario *part)
{
    free(part->faults);
    free(part->when);
    free(part->then);
    free(part->actions);
}

/* Returns by how much the last fault has moved. Faults that overlap move together. */
static int64_t shorten_pauses(struct scenario *part, int64_t pause_us)
{
    int64_t saved_us = 0;
    int64_t latest_us = 0; /* at which the next fault may begin */
    for (struct scenario_entry *e = part->faults; e < part->faults + part->faults_count; e++) {
        saved_us = max(saved_us, e->at.us - latest_us);
        const int64_t at_us = e->at.us - saved_us;
        latest_us = max(latest_us, at_us + e->lasts.us + pause_us);
        e->at = at_us % 10000 == 0 ? scenario_time_hundredths(at_us) : scenario_time_of(at_us);
    }
    return saved_us;
}

/* A wait just before the list is a pause like the others. The step of an exact list lasts for its
 * `within`, so that has to shrink with the pauses. */
static void shorten_steps(struct scenario *part, int64_t saved_us)
{
    uint32_t nth = 0;
    while (nth < part->when_count && part->when[nth].step != SCENARIO_FAULTS) {
        nth++;
    }
    if (nth == part->when_count) {
        return;
    }

    struct scenario_step *list = &part->when[nth];
    if (part->exact) {
        list->within = scenario_time_of(max(list->within.us - saved_us, SHORTEST_STEP_US));
    }
    if (nth > 0 && list[-1].step == SCENARIO_LOOK_ON) {
        halving_remove((struct halving_cut){nth - 1, 1}, part->when, sizeof *list,
                       &part->when_count);
    }
}

bool fault_subset_has_longer_pause(const struct fault_subset *s, int64_t pause_us)
{
    struct scenario part = copy_part(s);
    const bool moves = s->pause_us == 0 && shorten_pauses(&part, pause_us) > 0;
    free_part(&part);
    return moves;
}

char *fault_subset_text(const struct fault_subset *s, uint64_t seed)
{
    struct scenario part = copy_part(s);
    snprintf(part.seed, sizeof part.seed, "%" PRIu64, seed);
    if (s->pause_us != 0) {
        shorten_steps(&part, shorten_pauses(&part, s->pause_us));
    }

    char *text = scenario_file_text(&part);
    free_part(&part);
    return text;
}
