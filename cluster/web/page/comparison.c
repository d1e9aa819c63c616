#include "cluster/web/page/comparison.h"

#include "cluster/judge/figures/fault_words.h"
#include "cluster/judge/judgement/words/summary.h"
#include "cluster/judge/store/run_settings.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/web/page/page.h"
#include "cluster/web/page/page_style.h"
#include "cluster/web/page/plot.h"
#include "cluster/web/page/report_replication.h"
#include "node/base/minmax.h"

#include <stdlib.h>
#include <string.h>

#define CURVE_HEIGHT    110
#define NAMED_MAX       ((size_t)5) /* settings in a note */
#define UNRECORDED      "a release before 2.1.0"
#define CLOSE_UP_MIN_US INT64_C(200000)

static const char *const strokes[2] = {"stroke:var(--n0)", "stroke:var(--n3);stroke-dasharray:5 2"};

static void write_summary(FILE *f, const struct judged *j, const char *name, int which)
{
    static const int colours[2] = {0, 3};
    static const char *const keys[2] = {"A ───", "B ╌╌╌"};
    char summary[SUMMARY_LEN];
    const char *verdict = check_verdict_text(j->verdict);

    fprintf(f, "<section><h2><span style=\"color:var(--n%d)\">%s</span> ", colours[which],
            keys[which]);
    page_text(f, name);
    fprintf(f, " <span class=\"pill %s\">%s</span></h2>", verdict, verdict);
    page_printf(f, "%s: %s", j->site, summary_of(j, summary));
    fputs("</section>", f);
}

static void add_setting(json_t *settings, const char *name, const char *a, const char *b)
{
    if (strcmp(a, b) != 0) {
        json_object_set_new(settings, name,
                            json_pack("{s:o, s:o}", "a", json_text_of(a), "b", json_text_of(b)));
    }
}

static const char *text_at(const json_t *settings, size_t i, const char *key)
{
    return json_string_value(json_object_get(json_array_get(settings, i), key));
}

static const char *first_fault(const struct judged *j, char ret[FAULT_WORDS_LEN])
{
    const struct effects *all = &j->figures.effects;
    if (all->faults_n == 0) {
        return "none";
    }

    char target[FAULT_WORDS_TARGET_LEN];
    snprintf(ret, FAULT_WORDS_LEN, "%.200s: %s",
             fault_words_target(j->run.history.topology, all->at[0].fault.parts, target),
             all->at[0].fault.detail);
    return ret;
}

static const char *processes_of(const struct judged *j)
{
    return j->run.history.exact ? "simulated" : "real";
}

static const char *delay_of(const struct judged *j, const char *key)
{
    const char *text = json_string_value(json_object_get(j->steps, key));
    return text != NULL && text[0] != '\0' ? text : "none";
}

json_t *comparison_settings(const struct judged *const runs[2])
{
    const struct judged *a = runs[0], *b = runs[1];
    char a_fault[FAULT_WORDS_LEN], b_fault[FAULT_WORDS_LEN];
    json_t *all = json_object();
    add_setting(all, "scenario", a->scenario, b->scenario);
    add_setting(all, "first fault", first_fault(a, a_fault), first_fault(b, b_fault));
    add_setting(all, "processes", processes_of(a), processes_of(b));
    add_setting(all, "link_latency", delay_of(a, "link_latency"), delay_of(b, "link_latency"));
    add_setting(all, "link_jitter", delay_of(a, "link_jitter"), delay_of(b, "link_jitter"));

    json_t *x = run_settings_of(a->run.history.topology);
    json_t *y = run_settings_of(b->run.history.topology);
    for (size_t i = 0; i < json_array_size(x); i++) {
        add_setting(all, text_at(x, i, "name"), text_at(x, i, "value"), text_at(y, i, "value"));
    }
    json_decref(x);
    json_decref(y);
    return all;
}

static json_t *builds_note(const char *a, const char *b)
{
    if (a == NULL && b == NULL) {
        return json_string("The builds are unknown: releases before 2.1.0 did not record them.");
    }

    json_t *note = json_string("");
    if (a != NULL && b != NULL && strcmp(a, b) == 0) {
        json_text_add(note, "A and B are of the same build, %s.", a);
    } else {
        json_text_add(note, "The builds differ: A is of %s, and B of %s.",
                      a != NULL ? a : UNRECORDED, b != NULL ? b : UNRECORDED);
    }
    return note;
}

static json_t *settings_note(json_t *settings)
{
    const size_t n = json_object_size(settings);
    if (n == 0) {
        return json_string("Their settings are the same.");
    }

    json_t *note = json_string("The settings differ: ");
    void *at = json_object_iter(settings);
    for (size_t i = 0; i < min(n, NAMED_MAX); i++, at = json_object_iter_next(settings, at)) {
        json_text_add(note, "%s%s", i > 0 ? ", " : "", json_object_iter_key(at));
    }
    if (n > NAMED_MAX) {
        json_text_add(note, ", and %zu more", n - NAMED_MAX);
    }
    json_text_add(note, ".");
    return note;
}

json_t *comparison_notes(const char *const builds[2], json_t *settings)
{
    return json_pack("[o, o]", builds_note(builds[0], builds[1]), settings_note(settings));
}

static void settings(FILE *f, const struct judged *const runs[2])
{
    json_t *all = comparison_settings(runs);
    json_t *builds = builds_note(judged_build(runs[0]), judged_build(runs[1]));
    fputs("<section><h2>Builds and settings</h2><p>", f);
    page_text(f, json_string_value(builds));
    fputs("</p>", f);
    json_decref(builds);

    if (json_object_size(all) == 0) {
        fputs("<p>The sites have the same timers, policies, traffic and size.</p>", f);
    } else {
        const char *name = NULL;
        json_t *values = NULL;
        page_fragment(f, "against-settings");
        json_object_foreach(all, name, values)
        {
            fprintf(f, "<tr><td>%s<td>", name);
            page_text(f, json_text_at(values, "a"));
            fputs("<td>", f);
            page_text(f, json_text_at(values, "b"));
            fputs("</tr>", f);
        }
        fputs("</tbody></table></div>", f);
    }
    fputs("</section>", f);
    json_decref(all);
}

static const char *sign_of(int64_t difference)
{
    if (difference == 0) {
        return "";
    }
    return difference > 0 ? "+" : "−";
}

static void time_row(FILE *f, const char *what, int64_t a, int64_t b)
{
    char a_text[PAGE_TIME_LEN], b_text[PAGE_TIME_LEN], difference_text[PAGE_TIME_LEN];
    const char *sign = "";
    int64_t amount = TIMINGS_NONE;
    if (a != TIMINGS_NONE && b != TIMINGS_NONE) {
        /* Truncate to milliseconds first, so that the difference matches the two values shown. */
        const int64_t difference = (a / 1000 - b / 1000) * 1000;
        sign = sign_of(difference);
        amount = llabs(difference);
    }

    fprintf(f, "<tr><td>%s<td class=n>%s<td class=n>%s<td class=n>%s%s</tr>", what,
            page_time(a, a_text), page_time(b, b_text), sign, page_time(amount, difference_text));
}

static void count_row(FILE *f, const char *what, uint64_t a, uint64_t b)
{
    const int64_t difference = (int64_t)a - (int64_t)b;
    fprintf(f, "<tr><td>%s<td class=n>%llu<td class=n>%llu<td class=n>%s%lld</tr>", what,
            (unsigned long long)a, (unsigned long long)b, sign_of(difference), llabs(difference));
}

static void tradeoffs(FILE *f, const struct judged *a, const struct judged *b)
{
    if (!tradeoff_some(&a->figures.tradeoff) && !tradeoff_some(&b->figures.tradeoff)) {
        return;
    }

    fprintf(f, "<tr><td>the policy <code>partition</code><td class=n>%s<td class=n>%s<td></tr>",
            partition_text(a->run.history.topology->policies.partition),
            partition_text(b->run.history.topology->policies.partition));
    for (enum tradeoff_figure i = 0; i < TRADEOFF_FIGURES; i++) {
        count_row(f, tradeoff_text(i), a->figures.tradeoff.count[i], b->figures.tradeoff.count[i]);
    }
}

static bool has_worst_times(const struct judged *j)
{
    return j->chaos && j->figures.effects.ordered_n > 1;
}

static void figures(FILE *f, const struct judged *a, const struct judged *b)
{
    const struct timings *x = &a->timings;
    const struct timings *y = &b->timings;
    page_fragment(f, "against-table");

    tradeoffs(f, a, b);
    time_row(f, "the failure is noticed", x->detect, y->detect);
    time_row(f, "the registry has a new leader", x->elect, y->elect);
    time_row(f, "half of the idle phones have another server", x->p50, y->p50);
    time_row(f, "99 of 100 have", x->p99, y->p99);
    time_row(f, "all have", x->last_rehome, y->last_rehome);
    time_row(f, "the other PG side has control", x->pg_active, y->pg_active);
    time_row(f, "phones, leader and PG are in place", x->steady, y->steady);
    time_row(f, "the longest that a fault kept a phone or gateway out", x->phones_cost,
             y->phones_cost);
    time_row(f, "the longest that a fault kept an agent out", x->agents_cost, y->agents_cost);
    time_row(f, "the longest that a fault kept all callers from the agents", x->callers_cost,
             y->callers_cost);

    count_row(f, "phones and gateways moved", x->moved, y->moved);
    count_row(f, "parties were cut off while a call was set up or changed",
              a->figures.dropped_in_setup, b->figures.dropped_in_setup);
    count_row(f, "call records were cut short", a->ledger.by_class[LEDGER_TRUNCATED],
              b->ledger.by_class[LEDGER_TRUNCATED]);

    fputs("</tbody></table></div>", f);
    if (has_worst_times(a) || has_worst_times(b)) {
        fputs("<p class=lead>For a run with a list of faults, each time is the worst over its "
              "faults.</p>",
              f);
    }
    fputs("</section>", f);
}

static void overlay(FILE *f, const struct judged *const runs[2], const char *title,
                    int64_t after_us)
{
    static const char *const names[PLOT_LEVELS] = {"phones", "agents", "in calls"};
    const struct plot_span s = {-after_us / 16, after_us};

    fprintf(f, "<section><h2>%s</h2>", title);
    page_fragment(f, "against-lead");
    fprintf(
        f,
        "<div class=scroll><svg viewBox=\"0 0 %d %d\" role=img aria-label=\"both runs over time\">",
        PLOT_WIDTH, PLOT_LEVELS * CURVE_HEIGHT + 26);
    plot_axis(f, s, 0, PLOT_LEVELS * CURVE_HEIGHT, 0);
    fprintf(f, "<line class=mark x1=%d x2=%d y1=0 y2=%d />", plot_x(s, 0), plot_x(s, 0),
            PLOT_LEVELS * CURVE_HEIGHT);

    for (int level = 0; level < PLOT_LEVELS; level++) {
        struct plot_curve c[2];
        const int top = level * CURVE_HEIGHT + 14;
        const int y = top + CURVE_HEIGHT - 22;

        for (int i = 0; i < 2; i++) {
            const int64_t at = runs[i]->timings.fault_at;
            plot_count(&runs[i]->run.history, &runs[i]->figures, (enum plot_level)level,
                       (struct plot_span){at + s.from, at + s.until}, &c[i]);
        }

        /* Draw both curves on the same scale. */
        c[0].most = c[1].most = max(c[0].most, c[1].most);
        plot_draw(f, &c[0], y, top, strokes[0]);
        plot_draw(f, &c[1], y, top, strokes[1]);

        plot_label(f, (top + y) / 2 + 4, names[level]);
        fprintf(
            f,
            "<text x=%d y=%d text-anchor=end>%lld</text><text x=%d y=%d text-anchor=end>0</text>",
            PLOT_LEFT - 8, top + 4, (long long)c[0].most, PLOT_LEFT - 8, y + 4);
    }

    fputs("</svg></div></section>", f);
}

void comparison_write(FILE *f, const struct judged *const runs[2], const char *const names[2])
{
    page_fragment(f, "head");
    page_printf(f, "%s against %s", names[0], names[1]);
    fputs("</title>", f);
    page_style_write(f);
    fputs("</head><body><main><h1>Two runs, aligned on the fault</h1>", f);

    int64_t steady = CLOSE_UP_MIN_US;
    int64_t whole = CLOSE_UP_MIN_US;
    for (int i = 0; i < 2; i++) {
        const int64_t length = runs[i]->run.history.end_us - runs[i]->timings.fault_at;
        write_summary(f, runs[i], names[i], i);
        steady = max(steady, runs[i]->timings.steady);
        whole = max(whole, length);
    }

    settings(f, runs);
    overlay(f, runs, "The failover", 2 * steady);
    figures(f, runs[0], runs[1]);
    overlay(f, runs, "To the end", whole);
    report_replication_write(f, runs[0], "Replication in A");
    report_replication_write(f, runs[1], "Replication in B");
    fputs("</main></body></html>\n", f);
}
