#include "cluster/recording/report_faults.h"

#include "cluster/figures/fault_words.h"
#include "cluster/recording/bands.h"
#include "cluster/recording/page.h"

#define STRETCH  30               /* faults that one drawing shows well */
#define CLOSE_US INT64_C(1000000) /* the least that a close-up shows */

static int64_t badness(const struct effect *e)
{
    return e->timings.steady == TIMINGS_NONE ? INT64_MAX : e->timings.steady;
}

/* From which the cluster took longest to recover. */
static const struct effect *worst_of(const struct effects *all)
{
    const struct effect *worst = &all->at[0];
    for (uint32_t i = 1; i < all->ordered_n; i++) {
        worst = badness(&all->at[i]) > badness(worst) ? &all->at[i] : worst;
    }
    return worst;
}

static void close_up(FILE *f, const struct judged *j)
{
    const struct history *h = &j->run.history;
    const struct effect *e = worst_of(&j->figures.effects);
    const struct timings *t = &e->timings;
    char whom[FAULT_WORDS_TARGET_LEN], time[PAGE_TIME_LEN];
    const int64_t took = t->steady == TIMINGS_NONE ? h->topology->timers.live_bound.us
                         : t->steady < CLOSE_US    ? CLOSE_US
                                                   : t->steady;
    const int64_t until = t->fault_at + took * 3 / 2;
    fputs("<section><h2>The worst moment, close up</h2><p class=lead>", f);
    page_say(f, "Fault %td, %s: %s. Phones, leader and PG were %s%s.",
             e - j->figures.effects.at + 1, fault_words_target(h->topology, e->fault.parts, whom),
             e->fault.detail,
             t->steady == TIMINGS_NONE ? "never all in place again" : "in place again after ",
             t->steady == TIMINGS_NONE ? "" : page_time(t->steady, time));
    fputs("</p>", f);
    bands_draw(f, j,
               (struct plot_span){t->fault_at - took / 4, until < h->end_us ? until : h->end_us});
    fputs("</section>", f);
}

void report_faults_course(FILE *f, const struct judged *j)
{
    const struct history *h = &j->run.history;
    const struct effects *all = &j->figures.effects;
    fputs("<section class=long><h2>What was broken, and what followed</h2><p class=lead>Each band "
          "is a fault, and leads to its row "
          "in the table. Below them: the phones in service at each node, the parties in calls, the "
          "agents "
          "in service, and the leader. "
          "A stroke is an election, or a PG side taking control.</p>",
          f);
    bands_legend(f);
    chart_legend(f, j);
    bands_draw(f, j,
               (struct plot_span){h->rehearsed_us > h->begin_us ? h->rehearsed_us : h->begin_us,
                                  h->end_us});
    for (uint32_t first = 0; all->ordered_n > STRETCH && first < all->ordered_n; first += STRETCH) {
        const uint32_t end = first + STRETCH < all->ordered_n ? first + STRETCH : all->ordered_n;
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

static void number(FILE *f, bool some, int64_t n)
{
    fputs("<td class=n>", f);
    if (some) {
        fprintf(f, "%lld", (long long)n);
    }
}

static void row(FILE *f, const struct judged *j, const struct effect *e, bool worst)
{
    const struct timings *t = &e->timings;
    const int64_t times[] = {t->detect, t->elect, t->p50, t->p99, t->last_rehome, t->pg_active};
    char whom[FAULT_WORDS_TARGET_LEN];
    fprintf(f, "<tr id=fault-%td%s><td class=n>%td<td class=n>%.1f<td>",
            e - j->figures.effects.at + 1, worst ? " class=worst" : "",
            e - j->figures.effects.at + 1, (double)(t->fault_at - j->timings.fault_at) / 1e6);
    page_text(f, e->fault.detail);
    fputs("<td>", f);
    page_text(f, fault_words_target(j->run.history.topology, e->fault.parts, whom));
    number(f, e->fault.until_us != HISTORY_FOREVER, (e->fault.until_us - t->fault_at) / 1000);
    for (size_t i = 0; i < sizeof times / sizeof times[0]; i++) {
        number(f, times[i] != TIMINGS_NONE, times[i] / 1000);
    }
    number(f, t->phones_out > 0, t->phones_out / 1000);
    number(f, t->agents_out > 0, t->agents_out / 1000);
    number(f, t->callers_out > 0, t->callers_out / 1000);
    number(f, t->moved > 0, (int64_t)t->moved);
    number(f, e->logged_out > 0, e->logged_out);
    number(f, e->records_cut > 0, e->records_cut);
    fputs("</tr>", f);
}

void report_faults_table(FILE *f, const struct judged *j)
{
    const struct effect *worst = worst_of(&j->figures.effects);
    fputs("<section class=long><h2>Every fault</h2><p class=lead>Times are milliseconds after the "
          "fault, except the lengths of outages; a cell is empty where nothing happened. When "
          "faults overlap, an effect is "
          "attributed to the likeliest fault that hit the lost process.</p><div class=\"scroll "
          "tall\"><table class=faults><thead><tr><th class=n>#<th class=n>at, "
          "s<th>fault<th>target<th class=n>lasted<th class=n>noticed<th class=n>elected<th "
          "class=n>re-homed<br>half<th class=n>99 %<th class=n>all<th class=n>PG<br>switched"
          "<th class=n>longest outage<br>of a phone<th class=n>of an<br>agent<th "
          "class=n>for<br>callers"
          "<th class=n>phones<br>moved<th class=n>agents<br>logged out<th "
          "class=n>records<br>cut</tr></thead><tbody>",
          f);
    for (uint32_t i = 0; i < j->figures.effects.ordered_n; i++) {
        row(f, j, &j->figures.effects.at[i], &j->figures.effects.at[i] == worst);
    }
    fputs("</tbody></table></div></section>", f);
}
