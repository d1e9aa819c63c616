#include "cluster/study/sweep/sweep_sum.h"

#include "cluster/terminal/text.h"
#include "node/base/memory.h"
#include "node/base/percentile.h"
#include "node/base/plural.h"

#define FRESH_READS_MIN 20

/* -- One sample. -- */

const struct sweep_trial *sweep_sum_trial(const struct sweep_sample *sample, uint32_t nth)
{
    ASSERT(sample->row != NULL);
    const struct sweep *s = sample->sweep;
    const struct sweep_trial *of_seed = s->trials[sample->side] + (size_t)nth * s->rows_n;
    const struct sweep_trial *t = of_seed + (sample->row - s->rows);
    return t->done ? t : NULL;
}

uint64_t sweep_sum_seed(const struct sweep_sample *sample, const struct sweep_trial *t)
{
    const struct sweep *s = sample->sweep;
    return s->ask.first_seed + (uint64_t)(t - s->trials[sample->side]) / s->rows_n;
}

static int severity(const struct sweep_trial *t)
{
    if (t == NULL || t->verdict == VERDICT_PASS) {
        return 0;
    }
    if (t->verdict != VERDICT_FAIL) {
        return 1;
    }
    return t->intended ? 2 : 3;
}

static void count(struct sweep_sample *sample, const struct sweep_trial *t)
{
    sample->trials++;
    sample->verdicts[t->verdict]++;
    sample->intended += t->verdict == VERDICT_FAIL && t->intended;
    sample->unplayed += t->unplayed;
    sample->generator_bound += t->generator_bound;

    if (t->put_off[0] != '\0' && sample->put_off++ == 0) {
        sample->first_put_off = t;
    }
    if (severity(t) > severity(sample->problem)) {
        sample->problem = t;
    }
}

struct sweep_sample sweep_sum_sample(const struct sweep *s, const struct sweep_part *part,
                                     uint32_t row, enum sweep_side side)
{
    struct sweep_sample sample = {.sweep = s, .part = part, .row = &part->rows[row], .side = side};
    for (uint32_t i = 0; i < s->seeds[side]; i++) {
        const struct sweep_trial *t = sweep_sum_trial(&sample, i);
        if (t != NULL) {
            count(&sample, t);
        }
    }
    return sample;
}

bool sweep_sum_next(const struct sweep *s, const struct sweep_part *part, struct sweep_sample *at)
{
    uint32_t i = 0;
    if (at->row != NULL) {
        i = (uint32_t)(at->row - part->rows) * SWEEP_SIDES + at->side + 1;
    }

    for (; i < part->rows_n * SWEEP_SIDES; i++) {
        *at = sweep_sum_sample(s, part, i / SWEEP_SIDES, i % SWEEP_SIDES);
        if (at->trials > 0) {
            return true;
        }
    }
    return false;
}

int64_t *sweep_sum_values(const struct sweep_sample *sample, uint32_t figure, uint32_t *ret_n)
{
    int64_t *values = memory_new(sample->trials + 1, sizeof *values);
    *ret_n = 0;
    for (uint32_t i = 0; i < sample->sweep->seeds[sample->side]; i++) {
        const struct sweep_trial *t = sweep_sum_trial(sample, i);
        if (t != NULL && !t->unplayed && t->figures[figure] != MEASURE_NONE) {
            values[(*ret_n)++] = t->figures[figure];
        }
    }

    percentile_sort(values, *ret_n);
    return values;
}

struct measure_sum sweep_sum_figure(const struct sweep_sample *sample, uint32_t figure)
{
    uint32_t n = 0;
    int64_t *values = sweep_sum_values(sample, figure, &n);
    const struct measure_sum sum = measure_sum(values, n);
    free(values);
    return sum;
}

double sweep_sum_fresh_percent(const struct sweep_sample *sample, size_t age)
{
    uint64_t reads = 0;
    uint64_t fresh = 0;
    for (uint32_t i = 0; i < sample->sweep->seeds[sample->side]; i++) {
        const struct sweep_trial *t = sweep_sum_trial(sample, i);
        if (t != NULL && !t->unplayed) {
            reads += t->ages[age].reads;
            fresh += t->ages[age].fresh;
        }
    }
    return reads >= FRESH_READS_MIN ? 100.0 * (double)fresh / (double)reads : -1;
}

uint32_t sweep_sum_never(const struct sweep_sample *sample, const struct measure_sum *sum)
{
    return sample->trials - sample->unplayed - sum->n;
}

const struct sweep_trial *sweep_sum_slowest(const struct sweep_sample *sample)
{
    const uint32_t figure = sample->sweep->figures[0];
    const struct sweep_trial *slowest = NULL;
    int64_t most = MEASURE_NONE;

    for (uint32_t i = 0; i < sample->sweep->seeds[sample->side]; i++) {
        const struct sweep_trial *t = sweep_sum_trial(sample, i);
        if (t != NULL && !t->unplayed && measure_is_worse(figure, t->figures[figure], most)) {
            most = t->figures[figure];
            slowest = t;
        }
    }
    return slowest;
}

struct sweep_sample sweep_sum_published(const struct sweep *s, const struct sweep_part *part,
                                        const struct experiment_published *p)
{
    for (uint32_t i = 0; i < part->axes[0].n; i++) {
        if (strcmp(part->axes[0].values[i], p->at) == 0) {
            return sweep_sum_sample(s, part, i, SWEEP_SIM);
        }
    }
    UNREACHABLE("the value was checked with the file");
}

bool sweep_sum_is_zero(const struct sweep *s, const struct sweep_part *part, uint32_t figure,
                       uint32_t first_row, uint32_t n)
{
    uint32_t zeros = 0;
    for (uint32_t i = 0; i < n * SWEEP_SIDES; i++) {
        const struct sweep_sample at =
            sweep_sum_sample(s, part, first_row + i / SWEEP_SIDES, i % SWEEP_SIDES);
        const struct measure_sum sum = sweep_sum_figure(&at, figure);
        if (sweep_sum_never(&at, &sum) > 0 || (sum.n > 0 && sum.of[MEASURE_MAX] != 0)) {
            return false;
        }
        zeros += sum.n;
    }
    return zeros > 0;
}

bool sweep_sum_omits_table(const struct sweep *s, const struct sweep_part *part, uint32_t figure)
{
    return figure != s->figures[0] && sweep_sum_is_zero(s, part, figure, 0, part->rows_n);
}

bool sweep_sum_has_formula(const struct sweep_part *part, uint32_t figure)
{
    for (uint32_t i = 0; i < part->rows_n; i++) {
        if (formula_shown(&part->rows[i].variant.predicted[figure]) != MEASURE_NONE) {
            return true;
        }
    }
    return false;
}

/* -- All samples. -- */

uint32_t sweep_sum_planned(const struct sweep *s)
{
    return s->rows_n * (s->seeds[SWEEP_SIM] + s->seeds[SWEEP_REAL]);
}

static struct sweep_sample count_rows(const struct sweep *s, const struct sweep_row *rows,
                                      uint32_t n)
{
    struct sweep_sample all = {.sweep = s};
    for (enum sweep_side side = 0; side < SWEEP_SIDES; side++) {
        for (uint32_t i = 0; i < s->rows_n * s->seeds[side]; i++) {
            const struct sweep_row *row = &s->rows[i % s->rows_n];
            if (s->trials[side][i].done && row >= rows && row < rows + n) {
                count(&all, &s->trials[side][i]);
            }
        }
    }
    return all;
}

struct sweep_sample sweep_sum_part(const struct sweep *s, const struct sweep_part *part)
{
    return count_rows(s, part->rows, part->rows_n);
}

struct sweep_sample sweep_sum_all(const struct sweep *s)
{
    return count_rows(s, s->rows, s->rows_n);
}

enum verdict sweep_sum_verdict(const struct sweep *s)
{
    const struct sweep_sample all = sweep_sum_all(s);
    if (all.verdicts[VERDICT_FAIL] > all.intended) {
        return VERDICT_FAIL;
    }

    for (const struct sweep_part *part = s->parts; part < s->parts + s->parts_n; part++) {
        for (struct sweep_sample at = {0}; sweep_sum_next(s, part, &at);) {
            const bool unintended = at.problem != NULL && !at.problem->intended;
            if (unintended && at.verdicts[VERDICT_INCONCLUSIVE] == at.trials) {
                return VERDICT_INCONCLUSIVE;
            }
        }
    }
    return all.trials == sweep_sum_planned(s) ? VERDICT_PASS : VERDICT_INCONCLUSIVE;
}

static bool occurs(const struct sweep *s, uint32_t figure)
{
    for (uint32_t i = 0; i < s->rows_n * s->seeds[SWEEP_SIM]; i++) {
        const struct sweep_trial *t = &s->trials[SWEEP_SIM][i];
        if (t->done && t->figures[figure] != MEASURE_NONE) {
            return true;
        }
    }
    return false;
}

void sweep_sum_choose_figures(struct sweep *s)
{
    if (s->figures_n > 0) {
        return;
    }

    /* That no trial elected anybody may be why they did not pass, so it is shown. */
    const bool troubled = sweep_sum_all(s).problem != NULL;
    for (uint32_t i = 0; i < MEASURE_USUAL; i++) {
        const uint32_t figure = measure_usual(i);
        if (occurs(s, figure) || (i == 0 && troubled)) {
            s->figures[s->figures_n++] = figure;
        }
    }
    s->figures_n = max(s->figures_n, 1u); /* the table has the counts of trials in any case */
}

/* -- Words. -- */

const char *sweep_sum_value(const struct sweep_part *part, uint32_t axis, uint32_t nth)
{
    if (axis == 0 && part->written.labels.at_count > 0) {
        return part->written.labels.at[nth];
    }
    return part->shown[axis].values[nth];
}

const char *sweep_sum_label(const struct sweep_sample *sample, char ret[SWEEP_SUM_LABEL_LEN])
{
    const struct sweep_part *part = sample->part;
    snprintf(ret, SWEEP_SUM_LABEL_LEN, "%s",
             part->axes_n == 0 ? sample->sweep->scenario->name : "");

    for (uint32_t i = 0; i < part->axes_n; i++) {
        if (i > 0 || part->written.labels.at_count == 0) {
            text_add(ret, SWEEP_SUM_LABEL_LEN, "%s%s ", i > 0 ? ", " : "",
                     setting_short(part->axes[i].name));
        }
        text_add(ret, SWEEP_SUM_LABEL_LEN, "%s", sweep_sum_value(part, i, sample->row->at[i]));
    }

    if (sample->side == SWEEP_REAL) {
        text_add(ret, SWEEP_SUM_LABEL_LEN, ", on %s", sweep_backend(sample->sweep, SWEEP_REAL));
    }
    return ret;
}

const char *sweep_sum_tally(const struct sweep *s, char ret[SWEEP_SUM_LABEL_LEN])
{
    const struct sweep_sample all = sweep_sum_all(s);
    const uint32_t planned = sweep_sum_planned(s);
    ret[0] = '\0';
    if (all.trials < planned) {
        text_add(ret, SWEEP_SUM_LABEL_LEN, "Stopped after %u of ", all.trials);
    }
    text_add(ret, SWEEP_SUM_LABEL_LEN, "%u %s: %u passed", planned,
             plural_of(planned, "trial", "trials"), all.verdicts[VERDICT_PASS]);

    if (all.verdicts[VERDICT_FAIL] > all.intended) {
        text_add(ret, SWEEP_SUM_LABEL_LEN, ", %u failed",
                 all.verdicts[VERDICT_FAIL] - all.intended);
    }
    if (all.intended > 0) {
        text_add(ret, SWEEP_SUM_LABEL_LEN, ", %u failed as the experiment intends", all.intended);
    }
    if (all.verdicts[VERDICT_INCONCLUSIVE] > 0) {
        text_add(ret, SWEEP_SUM_LABEL_LEN, ", %u inconclusive", all.verdicts[VERDICT_INCONCLUSIVE]);
    }
    if (all.unplayed > 0) {
        text_add(ret, SWEEP_SUM_LABEL_LEN, "; in %u a fault was not made", all.unplayed);
    }
    if (all.put_off > 0) {
        text_add(ret, SWEEP_SUM_LABEL_LEN, "; in %u a fault was put off", all.put_off);
    }
    return ret;
}

const char *sweep_sum_range(const struct sweep *s, const struct sweep_part *part, uint32_t figure,
                            char ret[SWEEP_SUM_LABEL_LEN])
{
    const struct sweep_sample first = sweep_sum_sample(s, part, 0, SWEEP_SIM);
    struct sweep_sample ends[2] = {first, first};
    int64_t means[2] = {INT64_MAX, MEASURE_NONE};
    for (uint32_t row = 0; row < part->rows_n; row++) {
        const struct sweep_sample at = sweep_sum_sample(s, part, row, SWEEP_SIM);
        const int64_t mean = sweep_sum_figure(&at, figure).of[MEASURE_MEAN];
        if (mean != MEASURE_NONE && mean < means[0]) {
            means[0] = mean;
            ends[0] = at;
        }
        if (mean > means[1]) {
            means[1] = mean;
            ends[1] = at;
        }
    }

    ret[0] = '\0';
    if (means[1] == MEASURE_NONE) {
        return "no trial has this figure";
    }

    char text[MEASURE_TEXT_LEN], label[SWEEP_SUM_LABEL_LEN];
    const char *unit = measure_at(figure)->unit;
    const bool differ = means[0] != means[1];
    text_add(ret, SWEEP_SUM_LABEL_LEN, "on average ");
    if (differ) {
        text_add(ret, SWEEP_SUM_LABEL_LEN, "from %s (%s) to ", measure_text(means[0], text),
                 sweep_sum_label(&ends[0], label));
    }

    text_add(ret, SWEEP_SUM_LABEL_LEN, "%s%s%s", measure_text(means[1], text),
             unit[0] != '\0' ? " " : "", unit);
    if (differ) {
        text_add(ret, SWEEP_SUM_LABEL_LEN, " (%s)", sweep_sum_label(&ends[1], label));
    }
    return ret;
}

const char *sweep_sum_command(const struct sweep_sample *sample, const struct sweep_trial *t,
                              char ret[ADVICE_MAX])
{
    const unsigned long long seed = sweep_sum_seed(sample, t);
    const char *last = sample->row->variant.scenario->file;

    if (sample->side == SWEEP_SIM) {
        snprintf(ret, ADVICE_MAX, "rehome open --sim --seed %llu --scenario", seed);
    } else if (t->run[0] != '\0') {
        snprintf(ret, ADVICE_MAX, "rehome open");
        last = t->run;
    } else {
        snprintf(ret, ADVICE_MAX, "rehome scenario run --backend %s --seed %llu",
                 sweep_backend(sample->sweep, SWEEP_REAL), seed);
    }

    (void)advice_add(ret, ADVICE_MAX, last);
    return ret;
}
