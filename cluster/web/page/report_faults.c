#include "cluster/web/page/report_faults.h"

#include "cluster/judge/figures/fault_words.h"
#include "cluster/web/page/bands.h"
#include "cluster/web/page/page.h"
#include "node/base/minmax.h"

#define FAULTS_PER_CHART 30
#define CLOSE_UP_MIN_US  INT64_C(1000000)

static int64_t recovery_time(const struct effect *e)
{
    return e->timings.steady == TIMINGS_NONE ? INT64_MAX : e->timings.steady;
}

/* The fault from which the cluster took longest to recover. */
static const struct effect *worst_of(const struct effects *all)
{
    const struct effect *worst = &all->at[0];
    for (uint32_t i = 1; i < all->ordered_n; i++) {
        if (recovery_time(&all->at[i]) > recovery_time(worst)) {
            worst = &all->at[i];
        }
    }
    return worst;
}

static void close_up(FILE *f, const struct judged *j)
{
    const struct history *h = &j->run.history;
    const struct effect *e = worst_of(&j->figures.effects);
    const struct timings *t = &e->timings;
    char target[FAULT_WORDS_TARGET_LEN], how[FAULT_WORDS_LEN], time[PAGE_TIME_LEN];
    const bool recovered = t->steady != TIMINGS_NONE;
    const int64_t took =
        recovered ? max(t->steady, CLOSE_UP_MIN_US) : h->topology->timers.live_bound.us;
    const int64_t until = min(t->fault_at + took * 3 / 2, h->end_us);

    fputs("<section><h2>The worst moment, close up</h2><p class=lead>", f);
    page_printf(f, "Fault %td, %s: %s. ", e - j->figures.effects.at + 1,
                fault_words_target(h->topology, e->fault.parts, target),
                fault_words_how(&e->fault, how));
    if (recovered) {
        page_printf(f, "Phones, leader and PG were in place again after %s.",
                    page_time(t->steady, time));
    } else {
        page_text(f, "Phones, leader and PG were never all in place again.");
    }
    fputs("</p>", f);

    bands_draw(f, j, (struct plot_span){t->fault_at - took / 4, until});
    fputs("</section>", f);
}

void report_faults_timeline(FILE *f, const struct judged *j)
{
    const struct history *h = &j->run.history;
    const struct effects *all = &j->figures.effects;

    page_fragment(f, "faults-timeline");
    bands_draw(f, j, (struct plot_span){j->figures.begin_us, h->end_us});

    for (uint32_t first = 0; all->ordered_n > FAULTS_PER_CHART && first < all->ordered_n;
         first += FAULTS_PER_CHART) {
        const uint32_t end = min(first + FAULTS_PER_CHART, all->ordered_n);
        fprintf(f, "<details class=stretch><summary>faults %u to %u</summary>", first + 1, end);
        bands_draw(
            f, j,
            (struct plot_span){all->at[first].timings.fault_at,
                               end < all->ordered_n ? all->at[end].timings.fault_at : h->end_us});
        fputs("</details>", f);
    }
    fputs("</section>", f);

    close_up(f, j);
}

static void number(FILE *f, bool shown, int64_t n)
{
    fputs("<td class=n>", f);
    if (shown) {
        fprintf(f, "%lld", (long long)n);
    }
}

static void row(FILE *f, const struct judged *j, const struct effect *e, bool worst)
{
    const struct timings *t = &e->timings;
    const int64_t times[] = {t->detect, t->elect, t->p50, t->last_rehome, t->pg_active};
    char target[FAULT_WORDS_TARGET_LEN], how[FAULT_WORDS_LEN];

    fprintf(f, "<tr id=fault-%td%s><td class=n>%td<td class=n>%.1f<td>",
            e - j->figures.effects.at + 1, worst ? " class=worst" : "",
            e - j->figures.effects.at + 1, (double)(t->fault_at - j->timings.fault_at) / 1e6);
    page_text(f, fault_words_how(&e->fault, how));
    fputs("<td>", f);
    page_text(f, fault_words_target(j->run.history.topology, e->fault.parts, target));

    number(f, e->fault.until_us != HISTORY_FOREVER, (e->fault.until_us - t->fault_at) / 1000);
    for (size_t i = 0; i < sizeof times / sizeof times[0]; i++) {
        number(f, times[i] != TIMINGS_NONE, times[i] / 1000);
    }
    number(f, t->phones_cost > 0, t->phones_cost / 1000);
    number(f, t->agents_cost > 0, t->agents_cost / 1000);
    number(f, t->callers_cost > 0, t->callers_cost / 1000);
    number(f, t->moved > 0, (int64_t)t->moved);
    number(f, e->logged_out > 0, e->logged_out);
    number(f, e->records_cut > 0, e->records_cut);
    fputs("</tr>", f);
}

void report_faults_table(FILE *f, const struct judged *j)
{
    const struct effect *worst = worst_of(&j->figures.effects);

    page_fragment(f, "faults-table");
    for (uint32_t i = 0; i < j->figures.effects.ordered_n; i++) {
        row(f, j, &j->figures.effects.at[i], &j->figures.effects.at[i] == worst);
    }
    fputs("</tbody></table></div></section>", f);
}
