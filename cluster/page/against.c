#include "cluster/page/against.h"

#include "cluster/page/page.h"
#include "cluster/page/page_style.h"
#include "cluster/page/plot.h"
#include "cluster/recording/summary.h"
#include "node/base/minmax.h"

#include <stdlib.h>

#define CURVE_HEIGHT    110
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

    fputs("</tbody></table></div></section>", f);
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

void against_write(FILE *f, const struct judged *const runs[2], const char *const names[2])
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

    overlay(f, runs, "The failover", 2 * steady);
    figures(f, runs[0], runs[1]);
    overlay(f, runs, "To the end", whole);
    fputs("</main></body></html>\n", f);
}
