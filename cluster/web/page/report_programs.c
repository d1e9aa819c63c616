#include "cluster/web/page/report_programs.h"

#include "cluster/judge/figures/fault_words.h"
#include "cluster/web/page/page.h"
#include "cluster/web/page/plot.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/plural.h"

#include <stdlib.h>

#define JUDGE_LINES_MAX 200

#define ROWS_MAX       2000 /* lines of one program; of more, the first after each mark are shown */
#define AFTER_MARK_MIN 3
#define LANE_HEIGHT    18

/* A fault, or its end. */
struct mark {
    int64_t at_us;
    const struct site_fault *fault;
    bool heal;
};

struct axis {
    const struct judged *judged;
    int64_t zero_us;
    struct mark *marks; /* in the order of their times */
    size_t marks_n;
};

static int by_time(const void *a, const void *b)
{
    return compare(((const struct mark *)a)->at_us, ((const struct mark *)b)->at_us);
}

static struct axis axis_of(const struct judged *j)
{
    const struct effects *all = &j->figures.effects;
    const int64_t fault_at = j->timings.fault_at;
    struct axis a = {.judged = j,
                     .zero_us = fault_at != TIMINGS_NONE ? fault_at : j->figures.begin_us,
                     .marks = memory_new(2 * (size_t)all->faults_n + 1, sizeof(struct mark))};

    for (uint32_t i = 0; i < all->faults_n; i++) {
        const struct site_fault *fault = &all->at[i].fault;
        a.marks[a.marks_n++] = (struct mark){fault->from_us, fault, false};
        if (fault->until_us != SITE_NEVER && fault->until_us > fault->from_us) {
            a.marks[a.marks_n++] = (struct mark){fault->until_us, fault, true};
        }
    }

    qsort(a.marks, a.marks_n, sizeof *a.marks, by_time);
    return a;
}

static void put_mark(FILE *f, const struct axis *a, const struct mark *m)
{
    char words[FAULT_WORDS_LEN];
    page_printf(f, "%s%s", m->heal ? "healed: " : "",
                fault_words_clause(a->judged->run.history.topology, m->fault, words));
}

/* -- The chart. -- */

static void draw_faults(FILE *f, const struct axis *a, struct plot_span s)
{
    plot_label(f, LANE_HEIGHT - 5, "faults");
    for (const struct mark *m = a->marks; m < a->marks + a->marks_n; m++) {
        if (m->heal) {
            continue;
        }

        const int x = plot_x(s, m->at_us);
        fprintf(f, "<rect x=%d y=0 width=%d height=%d rx=2 fill=\"var(--fail)\" opacity=.6><title>",
                x, max(plot_x(s, m->fault->until_us) - x, 2), LANE_HEIGHT - 3);
        put_mark(f, a, m);
        fputs("</title></rect>", f);
    }
}

/* One stroke for each column in which the program wrote, with the first line there as its title. */
static void draw_lines(FILE *f, const struct program *p, struct plot_span s)
{
    int drawn_x = 0;
    plot_label(f, 2 * LANE_HEIGHT - 5, "output");

    for (size_t i = 0; i < json_array_size(p->lines); i++) {
        const struct program_line line = run_programs_line(p, i);
        const int x = plot_x(s, line.at_us);
        if (x <= drawn_x) {
            continue;
        }

        drawn_x = x;
        fprintf(f, "<rect x=%d y=%d width=2 height=%d fill=\"var(--bar)\"><title>", x, LANE_HEIGHT,
                LANE_HEIGHT - 3);
        page_text(f, line.text);
        fputs("</title></rect>", f);
    }
}

static void draw(FILE *f, const struct axis *a, const struct program *p)
{
    const struct history *h = &a->judged->run.history;
    const struct plot_span s = {a->judged->figures.begin_us, h->end_us};

    fprintf(f,
            "<div class=scroll><svg viewBox=\"0 0 %d %d\" role=img "
            "aria-label=\"faults and lines of output, over time\">",
            PLOT_WIDTH, 2 * LANE_HEIGHT + 28);
    plot_axis(f, s, a->zero_us, 2 * LANE_HEIGHT, 0);
    draw_faults(f, a, s);
    draw_lines(f, p, s);
    fputs("</svg></div>", f);
}

/* -- The table. -- */

static void begin_row(FILE *f, const struct axis *a, int64_t at_us)
{
    const long long ms = llabs(at_us - a->zero_us) / 1000;
    fprintf(f, "<tr><td class=n>%s%lld.%03lld s<td>", at_us < a->zero_us ? "−" : "+", ms / 1000,
            ms % 1000);
}

static void mark_row(FILE *f, const struct axis *a, const struct mark *m)
{
    begin_row(f, a, m->at_us);
    fprintf(f, "<span class=\"pill %s\">", m->heal ? "neutral" : "fail");
    put_mark(f, a, m);
    fputs("</span></tr>", f);
}

static void omitted_row(FILE *f, uint64_t *omitted)
{
    if (*omitted > 0) {
        fprintf(f, "<tr><td><td><span class=obs>%llu more %s</span></tr>",
                (unsigned long long)*omitted, plural_of(*omitted, "line", "lines"));
    }
    *omitted = 0;
}

static void table(FILE *f, const struct axis *a, const struct program *p)
{
    const size_t n = json_array_size(p->lines);
    const size_t share =
        n <= ROWS_MAX ? n : max(ROWS_MAX / (a->marks_n + 1), (size_t)AFTER_MARK_MIN);
    const struct mark *next = a->marks;
    uint64_t omitted = 0;
    size_t since_mark = 0;

    page_fragment(f, "program-table");
    for (size_t i = 0; i < n; i++) {
        const struct program_line line = run_programs_line(p, i);
        for (; next < a->marks + a->marks_n && next->at_us <= line.at_us; next++) {
            omitted_row(f, &omitted);
            mark_row(f, a, next);
            since_mark = 0;
        }

        if (i + 1 < n && since_mark++ >= share) {
            omitted++;
            continue;
        }
        if (i + 1 == n && p->lines_n > n) {
            omitted += p->lines_n - n;
        }

        omitted_row(f, &omitted);
        begin_row(f, a, line.at_us);
        fputs("<code>", f);
        page_text(f, line.text);
        fputs("</code></tr>", f);
    }

    for (; next < a->marks + a->marks_n; next++) {
        mark_row(f, a, next);
    }
    fputs("</tbody></table></div>", f);
}

static void section(FILE *f, const struct axis *a, const struct program *p, size_t number)
{
    char ran[PAGE_TIME_LEN];
    fprintf(f, "<section class=\"long program\"><h2>What your program %zu wrote</h2>", number);
    fputs("<p class=lead><code>", f);
    page_text(f, p->command);

    fprintf(f, "</code> wrote %llu %s, and ", (unsigned long long)p->lines_n,
            plural_of(p->lines_n, "line", "lines"));
    if (p->stopped) {
        fputs("was stopped at the end of the run.", f);
    } else {
        page_printf(f, "exited with %d after %s.", p->exit,
                    page_time(p->ended_us - p->began_us, ran));
    }
    fprintf(f, " Its output is in with-%zu.log.</p>", number);

    draw(f, a, p);
    table(f, a, p);
    fputs("</section>", f);
}

/* A judge runs after the faults, so its lines have no place on their axis. */
static void judge_section(FILE *f, const struct program *p, size_t number)
{
    const size_t n = json_array_size(p->lines);
    fprintf(f, "<section class=\"long program\" id=judge-%zu><h2>What your check %zu wrote</h2>",
            number, number);
    fputs("<p class=lead><code>", f);
    page_text(f, p->command);
    fprintf(f, "</code> wrote %llu %s%s. Its output is in judge-%zu.log.</p>",
            (unsigned long long)p->lines_n, plural_of(p->lines_n, "line", "lines"),
            n > JUDGE_LINES_MAX ? ", of which only some are here" : "", number);

    fputs("<div class=\"scroll tall\"><code>", f);
    for (size_t i = n > JUDGE_LINES_MAX ? n - JUDGE_LINES_MAX : 0; i < n; i++) {
        page_text(f, run_programs_line(p, i).text);
        fputs("<br>", f);
    }
    fputs("</code></div></section>", f);
}

void report_programs_write(FILE *f, const struct judged *j)
{
    struct axis a = axis_of(j);
    struct program p;
    for (size_t i = 0; run_programs_at(j->programs, "judges", i, &p); i++) {
        judge_section(f, &p, i + 1);
    }
    for (size_t i = 0; run_programs_at(j->programs, "with", i, &p); i++) {
        section(f, &a, &p, i + 1);
    }
    free(a.marks);
}
