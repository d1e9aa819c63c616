#include "cluster/study/impact/impact.h"

#include "cluster/study/impact/description.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/wrap.h"

#include <stdarg.h>

#define TOPIC_WIDTH 19

/* Prints a wrapped paragraph after a label that is padded to `indent` columns. */
__attribute__((format(printf, 3, 4))) static void print_paragraph(int indent, const char *label,
                                                                  const char *format, ...)
{
    char *text = NULL;
    va_list args;
    va_start(args, format);
    memory_need(vasprintf(&text, format, args) >= 0);
    va_end(args);

    wrap_put(stdout, text, indent, printf("%-*s", indent, label));
    free(text);
}

static void add_row(struct table *t, const struct study_row *row, bool has_pg)
{
    table_row(t);
    table_cell(t, "%s", row->loss.id);
    table_cell(t, "%s", phrase_effect(row).text);
    table_cell(t, "%s", phrase_routing(row).text);
    table_cell(t, "%s", phrase_out(row, SITE_PHONES).text);
    if (has_pg) {
        table_cell(t, "%s", phrase_out(row, SITE_AGENTS).text);
    }
    table_cell(t, "%s", phrase_calls(row, FIGURE_CALLS_DROPPED).text);
}

uint32_t impact_text_table(const struct study *s, uint32_t lines_max)
{
    static const enum column with_pg[] = {COLUMN_LOSS,       COLUMN_EFFECT,     COLUMN_NO_ROUTING,
                                          COLUMN_PHONES_OUT, COLUMN_AGENTS_OUT, COLUMN_DROPS,
                                          COLUMN_END};
    static const enum column without_pg[] = {COLUMN_LOSS,       COLUMN_EFFECT, COLUMN_NO_ROUTING,
                                             COLUMN_PHONES_OUT, COLUMN_DROPS,  COLUMN_END};
    const bool has_pg = design_kind(&s->site, PROC_PG) != 0;

    struct table *t = table_new(has_pg ? with_pg : without_pg);
    STUDY_EACH (row, s) {
        if (study_is_listed(row) && (row->effect != STUDY_NONE || row->loss.kind == LOSS_SERVER)) {
            add_row(t, row, has_pg);
        }
    }
    return table_end_within(&t, lines_max);
}

static bool is_harmless(const struct study *, const struct study_row *row)
{
    return study_is_listed(row) && row->effect == STUDY_NONE && row->loss.kind != LOSS_SERVER;
}

static bool is_fatal_pair(const struct study *s, const struct study_row *row)
{
    bool worse = row->loss.kind == LOSS_PAIR && row->seeds > 0;
    PROC_SET_EACH (id, row->loss.procs) {
        worse = worse && study_harm(row) > study_harm(study_of(s, proc_set_of(id)));
    }
    return worse;
}

static void print_losses(const struct study *s, const char *lead,
                         bool (*matches)(const struct study *s, const struct study_row *row))
{
    char *text = NULL;
    size_t length = 0;
    FILE *f = memory_text(&text, &length);
    STUDY_EACH (row, s) {
        if (matches(s, row)) {
            fprintf(f, ", %s%s", row->loss.id, row->doubt.effect ? "?" : "");
        }
    }
    memory_text_end(f);

    if (length > 0) {
        print_paragraph(0, "", "%s:%s.", lead, text + 1);
    }
    free(text);
}

static void print_warnings(const struct impact_site *site)
{
    for (size_t n = 0; n < json_array_size(site->warnings); n++) {
        print_paragraph(0, "", IMPACT_WARNING "%s.",
                        json_string_value(json_array_get(site->warnings, n)));
    }
}

static void print_questions(const struct questions *all)
{
    if (all->n == 0) {
        return;
    }

    puts("\nQuestions (the page says how to answer them):");
    for (const struct question *q = all->at; q < all->at + all->n; q++) {
        print_paragraph(4, "  ?", "%s %s", q->ask, q->meanwhile);
    }
}

static void print_findings(const struct impact_site *site)
{
    print_paragraph(0, "", "%s: %s, timers %s", site->label, phrase_size(site->study).text,
                    site->study->site.timers.profile);
    print_warnings(site);
    if (site->findings.n == 0) {
        print_paragraph(0, "", "No findings. %s", phrase_no_findings(site->study));
    }
    for (uint32_t n = 0; n < site->findings.n; n++) {
        const struct finding *f = &site->findings.at[n];
        print_paragraph(4, phrase_of("%2u. ", n + 1).text, "%s %s\n%s %s", f->reason, f->harm,
                        f->change.text[0] != '\0' ? f->change.text : DESIGN_FINDINGS_NO_CHANGE,
                        f->after);
    }
    print_questions(&site->questions);
    putchar('\n');
}

static void add_both(void *context, const struct study_row *one, const struct study_row *other)
{
    table_row(context);
    table_cell(context, "%s", (one != NULL ? one : other)->loss.id);
    table_cell(context, "%s", phrase_brief(one).text);
    table_cell(context, "%s", phrase_brief(other).text);
}

static void print_line(void *context, const char *topic, const char *text, uint32_t timers)
{
    print_paragraph(TOPIC_WIDTH, topic, "%s", text);
    for (enum assumptions_timer timer = 0; timer < ASSUMPTIONS_TIMERS; timer++) {
        const struct assumptions assumption = assumptions_of(context, timer);
        if ((timers >> timer & 1) != 0) {
            print_paragraph(TOPIC_WIDTH + 2, "", "%s: %s (%s)", assumption.name,
                            assumption.value.text, assumption.source);
        }
    }
}

static void print_confirm(const struct confirm *c, const struct study *s)
{
    struct table *t = TABLE_OF(COLUMN_FIGURE, COLUMN_COMPUTED, COLUMN_MEASURED, COLUMN_AGREES);
    for (enum figure f = 0; f < FIGURE_COUNT; f++) {
        if (c->row->max[f] > 0 || c->measured.of[f] > 0) {
            table_row(t);
            const int suffix = loss_cost_is_time(f) ? (int)strlen("_ms") : 0;
            table_cell(t, "%.*s", (int)strlen(loss_cost_key(f)) - suffix, loss_cost_key(f));
            table_cell(t, "%s", phrase_range(c->row, f).text);
            table_cell(t, "%s", phrase_figure(f, c->measured.of[f]).text);
            table_cell(t, "%s", confirm_agrees(c, s, f) ? "yes" : "NO");
        }
    }
    table_end(&t);

    const uint32_t differ = confirm_differences(c, s);
    const struct phrase seeds = phrase_count(c->row->seeds, "seed");
    if (differ == 0) {
        print_paragraph(0, "", "Real processes and %s of the model agree.", seeds.text);
    } else {
        print_paragraph(0, "", "Real processes and %s of the model differ in %s.", seeds.text,
                        phrase_count(differ, "figure").text);
    }
}

static void print_assumed(const struct impact_site *site)
{
    if (json_array_size(site->assumed) > 0) {
        printf("\nAssumed in the file of %s:\n", site->label);
    }
    for (size_t n = 0; n < json_array_size(site->assumed); n++) {
        print_paragraph(2, "-", "%s", json_string_value(json_array_get(site->assumed, n)));
    }
}

void impact_text_print(const struct impact *i)
{
    struct study *s = i->site.study;
    if (i->only != NULL) {
        print_paragraph(0, "", "%s%s %s.", phrase_lead(i->only), i->only->loss.title,
                        phrase_harm(i->only).text);
        print_warnings(&i->site);
    } else {
        print_findings(&i->site);
    }

    if (i->confirm.row != NULL) {
        print_confirm(&i->confirm, s);
        return;
    }

    if (i->only != NULL) {
        description_write(s, i->only, print_line, &s->site);
    } else if (i->against.study != NULL) {
        struct table *t = TABLE_OF(COLUMN_LOSS, COLUMN_SITE, COLUMN_AGAINST);
        print_findings(&i->against);
        study_compare(s, i->against.study, add_both, t);
        table_end(&t);
    } else {
        (void)impact_text_table(s, UINT32_MAX);
        putchar('\n');
        print_losses(s, "No effect", is_harmless);
        print_losses(s, "Pairs of servers that must not fail together", is_fatal_pair);
        if (guess_doubt_about_results(&s->site)) {
            puts("A result with ? depends on a guess.");
        }
    }

    print_paragraph(0, "", "%s%s",
                    s->traffic_assumed ? "The file names no customer calls, so some are assumed. "
                                       : "",
                    phrase_seeds(s).text);
    STUDY_EACH (row, s) {
        if (i->only == NULL && study_is_listed(row) && row->loss.twins > 0) {
            print_paragraph(0, "", "%s", phrase_twins(row).text);
        }
    }
    if (s->places_left_out > 0 && i->only == NULL) {
        print_paragraph(0, "", "%s", phrase_left_out(s).text);
    }
    print_assumed(&i->site);
    print_assumed(&i->against);
}
