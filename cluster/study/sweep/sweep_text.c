#include "cluster/study/sweep/sweep_text.h"

#include "cluster/study/sweep/sweep_sum.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/wrap.h"

#include <ctype.h>

#define PROBLEMS_MAX 3 /* the page has one for every row */
#define HEADING_MAX \
    12 /* a longer heading of a setting takes two lines, to keep within 80 columns */

/* The columns that a table has only if they say something. */
struct extras {
    bool unplayed, put_off, formula;
};

static struct table *table_of(const struct sweep *s, const struct sweep_part *part,
                              struct extras has)
{
    const struct {
        enum column column;
        bool shown;
    } all[] = {{COLUMN_BACKEND, s->ask.backend != NULL},
               {COLUMN_TRIALS, true},
               {COLUMN_FAILED, true},
               {COLUMN_UNPLAYED, has.unplayed},
               {COLUMN_PUT_OFF, has.put_off},
               {COLUMN_NEVER, true},
               {COLUMN_MEAN, true},
               {COLUMN_CI95, true},
               {COLUMN_MEDIAN, true},
               {COLUMN_P99, true},
               {COLUMN_WORST, true},
               {COLUMN_FORMULA, has.formula},
               {COLUMN_END, true}};

    enum column columns[COLUMN_COUNT] = {COLUMN_SETTING, COLUMN_SETTING};
    size_t n = part->axes_n;
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        if (all[i].shown) {
            columns[n++] = all[i].column;
        }
    }

    return table_new(columns);
}

static void write_heading(const struct sweep_part *part, uint32_t axis, char ret[SETTING_NAME_LEN])
{
    const bool labelled = axis == 0 && part->written.labels.at_count > 0;
    snprintf(ret, SETTING_NAME_LEN, "%s",
             labelled ? columns_head(COLUMN_SETTING) : setting_short(part->axes[axis].name));
    for (char *c = ret; *c != '\0'; c++) {
        *c = (char)toupper((unsigned char)*c);
    }
}

/* How much of a heading goes on the upper line: all before its last word, if it is long. */
static int upper_length(const char *heading)
{
    int n = (int)strlen(heading);
    if (n <= HEADING_MAX) {
        return 0;
    }

    while (n > 0 && heading[n - 1] != '_' && heading[n - 1] != '.') {
        n--;
    }
    return n;
}

/* Name the columns of the settings, and print the upper line of their headings if there is one. */
static void head_settings(struct table *table, const struct sweep_part *part)
{
    int gap = 0; /* from the end of what is printed to this column */
    bool printed = false;

    for (uint32_t i = 0; i < part->axes_n; i++) {
        char heading[SETTING_NAME_LEN], lower[SETTING_NAME_LEN];
        write_heading(part, i, heading);
        const int upper = upper_length(heading);
        snprintf(lower, sizeof lower, "%-*s", upper, heading + upper);
        table_rename(table, i, lower);

        if (upper > 0) {
            printf("%*s%.*s", gap, "", upper, heading);
            gap = -upper;
            printed = true;
        }
        gap += table_width(table, i) + 1;
    }

    if (printed) {
        putchar('\n');
    }
}

static void add_row(struct table *table, const struct sweep_sample *at, uint32_t figure,
                    struct extras has)
{
    char text[MEASURE_TEXT_LEN];
    table_row(table);
    for (uint32_t i = 0; i < at->part->axes_n; i++) {
        table_cell(table, "%s", sweep_sum_value(at->part, i, at->row->at[i]));
    }
    if (at->sweep->ask.backend != NULL) {
        table_cell(table, "%s", sweep_backend(at->sweep, at->side));
    }

    table_cell(table, "%u", at->trials);
    table_cell(table, "%u", at->verdicts[VERDICT_FAIL]);
    if (has.unplayed) {
        table_cell(table, "%u", at->unplayed);
    }
    if (has.put_off) {
        table_cell(table, "%u", at->put_off);
    }

    const struct measure_sum sum = sweep_sum_figure(at, figure);
    table_cell(table, "%u", sweep_sum_never(at, &sum));
    table_cell(table, "%s", measure_text(sum.of[MEASURE_MEAN], text));
    table_cell(table, "%s%s", sum.margin != MEASURE_NONE ? "+-" : "",
               measure_text(sum.margin, text));
    for (enum measure_stat stat = MEASURE_P50; stat < MEASURE_SHOWN; stat++) {
        table_cell(table, "%s",
                   measure_text(measure_supported(&sum, measure_column(figure, stat)), text));
    }
    if (has.formula) {
        table_cell(table, "%s",
                   measure_text(formula_shown(&at->row->variant.predicted[figure]), text));
    }
}

static void print_table(const struct sweep *s, const struct sweep_part *part, uint32_t figure)
{
    const struct sweep_sample all = sweep_sum_part(s, part);
    const struct extras has = {all.unplayed > 0, all.put_off > 0,
                               sweep_sum_has_formula(part, figure)};

    struct table *table = table_of(s, part, has);
    for (struct sweep_sample at = {0}; sweep_sum_next(s, part, &at);) {
        add_row(table, &at, figure, has);
    }
    head_settings(table, part);
    table_end(&table);
}

static void print_published(const struct sweep *s, const struct sweep_part *part)
{
    for (uint32_t i = 0; i < part->written.published_count; i++) {
        const struct experiment_published *p = &part->written.published[i];
        const struct sweep_sample ours = sweep_sum_published(s, part, p);
        printf("  published for %s: %s %s%s\n", sweep_sum_value(part, 0, ours.row->at[0]),
               measure_stat_word(p->stat), p->or_more ? "over " : "", p->value);
    }
}

static void print_part(const struct sweep *s, const struct sweep_part *part)
{
    for (uint32_t i = 0; i < s->figures_n; i++) {
        const struct measure *m = measure_at(s->figures[i]);
        putchar('\n');
        if (i == 0 && part->written.title[0] != '\0') {
            puts(part->written.title);
        }

        if (sweep_sum_omits_table(s, part, s->figures[i])) {
            printf("%s: %s is 0 in every trial\n", m->title, m->key);
            continue;
        }

        printf("%s: %s\n", m->title, m->key);
        print_table(s, part, s->figures[i]);
        if (s->figures[i] == s->compared) {
            print_published(s, part);
        }
    }
}

static void print_trial(const char *what, const struct sweep_sample *sample,
                        const struct sweep_trial *t, const char *detail)
{
    char label[SWEEP_SUM_LABEL_LEN], line[ADVICE_MAX], typed[ADVICE_MAX];
    snprintf(line, sizeof line, "%s: %s, seed %llu: %s", what, sweep_sum_label(sample, label),
             (unsigned long long)sweep_sum_seed(sample, t), detail);
    wrap_line(stdout, line);

    printf("  %s\n", advice_typed(sweep_sum_command(sample, t, line), typed));
}

static void print_slowest(const struct sweep *s, enum sweep_side side)
{
    struct sweep_sample sample = {0};
    int64_t most = MEASURE_NONE;
    for (const struct sweep_part *part = s->parts; part < s->parts + s->parts_n; part++) {
        for (struct sweep_sample at = {0}; sweep_sum_next(s, part, &at);) {
            const struct sweep_trial *t = sweep_sum_slowest(&at);
            if (at.side == side && t != NULL &&
                measure_is_worse(s->figures[0], t->figures[s->figures[0]], most)) {
                most = t->figures[s->figures[0]];
                sample = at;
            }
        }
    }
    if (most == MEASURE_NONE) {
        return;
    }

    char text[MEASURE_TEXT_LEN], detail[SWEEP_WHY_LEN];
    snprintf(detail, sizeof detail, "%s is %s", measure_at(s->figures[0])->key,
             measure_text(most, text));
    print_trial("slowest", &sample, sweep_sum_slowest(&sample), detail);
}

/* Returns how many it has printed. */
static uint32_t print_problems(const struct sweep *s, bool intended, uint32_t limit)
{
    uint32_t n = 0;
    for (const struct sweep_part *part = s->parts; part < s->parts + s->parts_n; part++) {
        for (struct sweep_sample at = {0}; n < limit && sweep_sum_next(s, part, &at);) {
            if (at.problem != NULL && at.problem->intended == intended) {
                print_trial(check_verdict_text(at.problem->verdict), &at, at.problem,
                            at.problem->why);
                n++;
            }
        }
    }
    return n;
}

static void print_put_off(const struct sweep *s)
{
    for (const struct sweep_part *part = s->parts; part < s->parts + s->parts_n; part++) {
        for (struct sweep_sample at = {0}; sweep_sum_next(s, part, &at);) {
            if (at.first_put_off != NULL) {
                print_trial("not as written", &at, at.first_put_off, at.first_put_off->put_off);
                return;
            }
        }
    }
}

void sweep_text_print(const struct sweep *s)
{
    char tally[SWEEP_SUM_LABEL_LEN];
    wrap_line(stdout, s->scenario->title);
    for (uint32_t i = 0; i < s->parts_n; i++) {
        print_part(s, &s->parts[i]);
    }

    putchar('\n');
    wrap_line(stdout, sweep_sum_tally(s, tally));
    print_put_off(s);
    if (print_problems(s, false, PROBLEMS_MAX) == 0) {
        (void)print_problems(s, true, 1);
    }
    print_slowest(s, SWEEP_SIM);
    print_slowest(s, SWEEP_REAL);

    printf("trials %s/" SWEEP_CSV "\nreport %s/" SWEEP_PAGE "\n", s->folder, s->folder);
}
