#include "cluster/web/page/report_anatomy.h"

#include "cluster/judge/figures/fault_words.h"
#include "cluster/web/page/chart.h"
#include "cluster/web/page/page.h"
#include "node/base/minmax.h"
#include "node/base/plural.h"

#include <inttypes.h>

#define SCALE_MIN_US    INT64_C(100000)
#define CLOSE_UP_MIN_US INT64_C(200000)

struct stage {
    const char *what;
    int64_t from, until; /* after the fault; `until` is TIMINGS_NONE if it did not happen */
    bool overdue;        /* it was still awaited at the end of the run */
};

/* Write one row of the grid: the stage, its bar, and the time at which it ended. */
static void write_stage(FILE *f, const struct stage *s, int64_t scale_us)
{
    if (s->overdue) {
        fprintf(f, "<dt>%s<dd class=\"track overdue\"><dd class=never>not yet", s->what);
    } else if (s->until != TIMINGS_NONE) {
        const int64_t from = s->from != TIMINGS_NONE && s->from < s->until ? s->from : 0;
        const double percent = (double)scale_us / 100;
        char time[PAGE_TIME_LEN];
        fprintf(f,
                "<dt>%s<dd class=track><i style=\"left:%.1f%%;width:%.1f%%\"></i><dd class=done>%s",
                s->what, (double)from / percent, (double)(s->until - from) / percent,
                page_time(s->until, time));
    }
}

static void write_stages(FILE *f, const struct timings *t)
{
    const struct stage stages[] = {
        {"the failure is noticed", 0, t->detect, false},
        {"the registry has a new leader", t->detect, t->elect, false},
        {"the first phone has a server again", t->detect, t->first_rehome, false},
        {"the last idle phone has a server", t->first_rehome, t->last_rehome, t->moved < t->idle},
        {"a PG side controls all phones", t->detect, t->pg_active, false},
        {"phones, leader and PG in place", 0, t->steady > 0 ? t->steady : TIMINGS_NONE,
         t->steady == TIMINGS_NONE},
        {"callers reach agents again", t->pg_active, t->routed,
         t->callers_cost > 0 && t->routed == TIMINGS_NONE},
    };
    const size_t n = sizeof stages / sizeof stages[0];

    int64_t scale_us = SCALE_MIN_US;
    for (size_t i = 0; i < n; i++) {
        scale_us = max(scale_us, stages[i].until);
    }

    fputs("<dl class=anatomy>", f);
    for (size_t i = 0; i < n; i++) {
        write_stage(f, &stages[i], scale_us);
    }
    fputs("</dl>", f);
}

static void write_heading(FILE *f, const struct judged *j, const struct effect *e)
{
    const struct effects *all = &j->figures.effects;
    const int64_t after_us = e->fault.from_us - j->timings.fault_at;
    char clause[FAULT_WORDS_LEN], time[PAGE_TIME_LEN];

    fputs("<h3>", f);
    if (all->faults_n > 1) {
        fprintf(f, "<b>%td</b> ", e - all->at + 1);
    }
    page_text(f, fault_words_clause(all->state.topology, &e->fault, clause));

    fputs(" <small>", f);
    if (after_us != 0) {
        fprintf(f, "at %s%s · ", after_us > 0 ? "+" : "−", page_time(imaxabs(after_us), time));
    }
    if (e->fault.until_us == SITE_NEVER) {
        fputs("until the end", f);
    } else {
        fprintf(f, "for %s", page_time(e->fault.until_us - e->fault.from_us, time));
    }

    if (e->timings.moved > 0) {
        fprintf(f, " · %" PRIu64 " idle %s registered again", e->timings.moved,
                plural_of(e->timings.moved, "device", "devices"));
    } else if (e->timings.steady == 0) {
        fputs(" · no failover of its own", f);
    }
    fputs("</small></h3>", f);
}

static void write_close_up(FILE *f, const struct judged *j, const struct timings *t)
{
    const int64_t shown = max(t->steady, CLOSE_UP_MIN_US);
    const struct plot_span span = {t->fault_at - shown / 8,
                                   min(t->fault_at + shown * 5 / 4, j->run.history.end_us)};

    fprintf(f, "<details%s><summary>The phones, close up</summary>",
            j->figures.effects.faults_n == 1 ? " open" : "");
    chart_phones(f, j, span, t->fault_at);
    fputs("</details>", f);
}

/* The longest time for which anything waited for the recovery. */
static int64_t harm_us(const struct timings *t)
{
    if (t->steady == TIMINGS_NONE) {
        return INT64_MAX;
    }

    const int64_t users_us = max(t->agents_cost, t->callers_cost);
    return max(t->steady, users_us);
}

static bool is_shown(const struct effects *all, const struct effect *e)
{
    uint32_t worse = 0;
    for (uint32_t i = 0; i < all->faults_n && worse < REPORT_ANATOMY_MAX; i++) {
        const int order = compare(harm_us(&all->at[i].timings), harm_us(&e->timings));
        worse += order > 0 || (order == 0 && &all->at[i] < e);
    }
    return worse < REPORT_ANATOMY_MAX;
}

void report_anatomy_write(FILE *f, const struct judged *j)
{
    const struct effects *all = &j->figures.effects;
    if (all->faults_n == 0) {
        return;
    }

    page_fragment(f, all->faults_n == 1 ? "anatomy" : "anatomies");
    if (all->faults_n > REPORT_ANATOMY_MAX) {
        fprintf(f, " These are the %d of %u faults with the slowest recovery.", REPORT_ANATOMY_MAX,
                all->faults_n);
    }
    fputs("</p>", f);

    for (const struct effect *e = all->at; e < all->at + all->faults_n; e++) {
        if (!is_shown(all, e)) {
            continue;
        }

        fprintf(f, "<article class=recovery id=anatomy-%td>", e - all->at + 1);
        write_heading(f, j, e);
        write_stages(f, &e->timings);
        if (!j->chaos && e->timings.phones_out > 0 && e->timings.steady > 0) {
            write_close_up(f, j, &e->timings);
        }
        fputs("</article>", f);
    }
    fputs("</section>", f);
}
