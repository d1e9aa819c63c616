#include "cluster/study/sweep/sweep_doubts.h"

#include "cluster/chaos/scenario/scenario_checks.h"
#include "cluster/judge/check/check.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/sim/audit/audit.h"
#include "cluster/study/sweep/sweep_sum.h"
#include "cluster/terminal/text.h"
#include "node/base/minmax.h"
#include "node/process/workload_load.h"

#include <stdarg.h>

#define NAMED_ROWS_MAX 8 /* in one line */

void sweep_doubts_add(struct sweep *s, const char *format, ...)
{
    char line[SWEEP_SUM_LABEL_LEN];
    va_list args;
    va_start(args, format);
    vsnprintf(line, sizeof line, format, args);
    va_end(args);

    json_t *text = json_text_of(line);
    json_object_set_new(s->doubts, json_string_value(text), json_null());
    json_decref(text);
}

/* -- Values that made no difference. -- */

/* Adds the pairs of played trials that it has compared to `*compared`. */
static bool rows_differ(const struct sweep *s, const struct sweep_row *one,
                        const struct sweep_row *other, uint32_t *compared)
{
    const struct sweep_sample left = {.sweep = s, .row = one, .side = SWEEP_SIM};
    const struct sweep_sample right = {.sweep = s, .row = other, .side = SWEEP_SIM};

    for (uint32_t i = 0; i < s->seeds[SWEEP_SIM]; i++) {
        const struct sweep_trial *a = sweep_sum_trial(&left, i);
        const struct sweep_trial *b = sweep_sum_trial(&right, i);
        if (a == NULL || b == NULL) {
            continue;
        }

        if (a->verdict != b->verdict || memcmp(a->figures, b->figures, sizeof a->figures) != 0) {
            return true;
        }
        *compared += !a->unplayed;
    }
    return false;
}

/* A setting often acts only beside some values of the other one, which is no mistake. So the two
 * values must be alike beside all of them. */
static bool are_alike(const struct sweep *s, const struct sweep_part *part, uint32_t axis,
                      uint32_t first, uint32_t second)
{
    const uint32_t apart = (second - first) * (axis == 0 ? 1 : part->axes[0].n);
    uint32_t compared = 0;

    for (const struct sweep_row *row = part->rows; row < part->rows + part->rows_n; row++) {
        if (row->at[axis] == first && rows_differ(s, row, row + apart, &compared)) {
            return false;
        }
    }
    return compared > 0;
}

static void find_alike(struct sweep *s, const struct sweep_part *part, uint32_t axis)
{
    const struct setting *setting = &part->axes[axis];
    for (uint32_t second = 1; second < setting->n; second++) {
        uint32_t first = 0;
        while (first < second && !are_alike(s, part, axis, first, second)) {
            first++;
        }

        if (first < second) {
            sweep_doubts_add(s,
                             "%s=%s gave the same figures as %s for every seed, so that change "
                             "may have no effect in this scenario",
                             setting->name, setting->values[second], setting->values[first]);
        }
    }
}

/* -- Timers that are too short. -- */

/* An experiment may choose such timers to show their effect, so only trouble earns the warning. */
static void find_short_timers(struct sweep *s, const struct sweep_part *part)
{
    for (struct sweep_sample at = {0}; sweep_sum_next(s, part, &at);) {
        char label[SWEEP_SUM_LABEL_LEN];
        const char *words = at.row->variant.short_timers;
        if (words[0] != '\0' && at.problem != NULL && !at.problem->intended) {
            sweep_doubts_add(s, "%s: %s", sweep_sum_label(&at, label), words);
        }
    }
}

/* -- Bounds that the trials do not show. -- */

/* In the simulation, computing takes no time and a link has no bandwidth. Real processes spend
 * about a millisecond on a commit, and on two cores reach some 390,000 writes a second. These
 * limits keep well clear of both. */
#define KNOWN_WRITES_PER_S  80000
#define KNOWN_ENTRIES_PER_S 5000
#define KNOWN_COMMIT_MS     5

static double mean_of(const struct sweep_sample *at, const char *key)
{
    return (double)sweep_sum_figure(at, measure_of(key)).of[MEASURE_MEAN] / MEASURE_ONE;
}

/* NULL if a link or a disk is the bound of the row's load, or if it has no load. */
static const char *why_unknowable(const struct sweep_sample *at)
{
    const struct scenario *s = at->row->variant.scenario;
    if (at->side != SWEEP_SIM ||
        (s->clients == 0 && max(s->writes, s->reads) <= WORKLOAD_LOAD_SAMPLE)) {
        return NULL;
    }

    const double writes = mean_of(at, "writes_per_s");
    const double commands = mean_of(at, "commands_per_entry");
    if (max(writes, (double)s->reads) > KNOWN_WRITES_PER_S ||
        (commands > 0 && writes / commands > KNOWN_ENTRIES_PER_S)) {
        return "at such a rate they would be a bound";
    }

    const double commit_ms = mean_of(at, "commit_p50_ms");
    if (commit_ms >= 0 && commit_ms < KNOWN_COMMIT_MS) {
        return "no link or disk is slow enough to be the bound here";
    }
    return NULL;
}

/* The rows of a part share one line, so that they do not bury the other warnings. */
static void find_unknowable(struct sweep *s, const struct sweep_part *part)
{
    char rows[SWEEP_SUM_LABEL_LEN / 2] = "", label[SWEEP_SUM_LABEL_LEN];
    const char *why = NULL;
    uint32_t n = 0;
    for (struct sweep_sample at = {0}; sweep_sum_next(s, part, &at);) {
        const char *own = why_unknowable(&at);
        if (own != NULL && n++ < NAMED_ROWS_MAX) {
            why = own;
            text_add(rows, sizeof rows, "%s%s", n > 1 ? "; " : "", sweep_sum_label(&at, label));
        }
    }

    if (n > NAMED_ROWS_MAX) {
        text_add(rows, sizeof rows, "; and %u more", n - NAMED_ROWS_MAX);
    }
    if (n > 0) {
        sweep_doubts_add(s,
                         "%s: this is outside what the simulation can know. It has no processor "
                         "time and no bandwidth, and %s. Add a link_latency, or real trials with "
                         "--backend",
                         rows, why);
    }
}

static void find_generator_bound(struct sweep *s, const struct sweep_part *part)
{
    for (struct sweep_sample at = {0}; sweep_sum_next(s, part, &at);) {
        char label[SWEEP_SUM_LABEL_LEN];
        if (at.generator_bound > 0) {
            sweep_doubts_add(s,
                             "%s: the generator of the load was itself the limit in %u of %u "
                             "trials, so the cluster may do more",
                             sweep_sum_label(&at, label), at.generator_bound, at.trials);
        }
    }
}

/* -- Expected failures. -- */

static bool is_check(const struct sweep *s, const char *id)
{
    static const char *const own[] = {CHECK_RECORD, CHECK_STEP, CHECK_SKIPPED, CHECK_CLAIM,
                                      AUDIT_CHECK};
    for (size_t i = 0; i < sizeof own / sizeof own[0]; i++) {
        if (strcmp(id, own[i]) == 0) {
            return true;
        }
    }
    return scenario_checks_judges(s->scenario, id);
}

void sweep_doubts_find(struct sweep *s)
{
    for (const struct sweep_part *part = s->parts; part < s->parts + s->parts_n; part++) {
        for (uint32_t axis = 0; axis < part->axes_n; axis++) {
            find_alike(s, part, axis);
        }

        find_short_timers(s, part);
        find_unknowable(s, part);
        find_generator_bound(s, part);

        const struct experiment_list *fails = &part->written.fails;
        for (uint32_t i = 0; i < fails->at_count; i++) {
            if (!is_check(s, fails->at[i])) {
                sweep_doubts_add(s, "`fails` names '%s', which is no check of this scenario",
                                 fails->at[i]);
            }
        }
    }
}
