#include "cluster/web/page/report_requests.h"

#include "cluster/web/page/chart.h"
#include "cluster/web/page/lanes.h"
#include "cluster/web/page/page.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/plural.h"

#include <inttypes.h>

#define CONTEXT  2  /* requests of the key that are shown on the other side of the moment */
#define KEYS_MAX 12 /* that get a timeline */
#define IN_SIGHT ((size_t)8) /* requests of a timeline that fit on a page without scrolling */

/* Embedded by the build. */
extern const char lanes_css[];

/* The requests of one key in an excerpt. */
struct picked {
    const struct request *at[2 * CLIENT_FIGURES_AROUND + 1];
    size_t n;
};

/* -- Sentences. -- */

static void write_waits(FILE *f, const char *kind, const struct waits_sum *w)
{
    if (w->operations > 0) {
        fprintf(f,
                "<br>Wait for %" PRIu64
                " scheduled %s%s: median %.1f ms, p99 %.1f ms, worst %.1f ms.",
                w->operations, kind, plural_of(w->operations, "", "s"), (double)w->p50 / 1000,
                (double)w->p99 / 1000, (double)w->max / 1000);
    }
}

static void write_figures(FILE *f, const struct judged *j)
{
    const struct run_figures *all = &j->figures;
    fprintf(f, "<p>The run has %" PRIu64 " %s. Stale reads: %" PRIu64 ".", all->client.requests,
            plural_of(all->client.requests, "request", "requests"), all->client.stale_reads);

    if (all->written.operations + all->read.operations > 0 && all->effects.ordered_n > 0) {
        fputs(" From the first fault to the end of the last:", f);
    }
    write_waits(f, "write", &all->written);
    write_waits(f, "read", &all->read);
    fputs("</p>", f);
}

static void write_wrong(FILE *f, const struct judged *j)
{
    const struct topology *t = j->run.history.topology;
    const struct request *read = &j->figures.client.wrong;
    const struct request *missed = &j->figures.client.missed;
    const bool local = read->kind == REQUEST_LOCAL_READ;
    char value[LANES_VALUE_LEN], time[PAGE_TIME_LEN];

    fprintf(f, "<p><b>The first %s read.</b> ", local ? "stale" : "illegal");
    page_printf(f, "At %+.3f s, a %s read of %s at %s found %s.",
                (double)(read->asked_us - chart_origin(j)) / 1e6, local ? "local" : "linearizable",
                read->key, topology_name(t, read->node), lanes_value(read, value));

    if (missed->key[0] != '\0') {
        page_printf(f, " It missed the %s%s, which %s had acknowledged %s before the read began.",
                    missed->value[0] != '\0' ? "write of " : "deletion",
                    missed->value[0] != '\0' ? lanes_value(missed, value) : "",
                    topology_name(t, missed->node),
                    page_time(read->asked_us - missed->answered_us, time));
    }
    fputs(local ? " A local read may do that.</p>" : "</p>", f);
}

static void write_refused(FILE *f, const struct judged *j)
{
    const struct request *read = &j->figures.client.refused;
    const char *why = reason_meaning(read->reason); /* its advice follows a semicolon */
    char time[PAGE_TIME_LEN];
    if (read->reason == REASON_NO_QUORUM) {
        why = "it reached no leader with a majority"; /* a read needs no lease */
    }

    fputs("<p><b>The first refused read.</b> ", f);
    page_printf(f, "At %+.3f s, a %s read of %s at %s got no value, after %s: %.*s.",
                (double)(read->asked_us - chart_origin(j)) / 1e6,
                read->kind == REQUEST_LOCAL_READ ? "local" : "linearizable", read->key,
                topology_name(j->run.history.topology, read->node),
                page_time(read->answered_us - read->asked_us, time), (int)strcspn(why, ";"), why);
    fputs("</p>", f);
}

/* -- Timelines. -- */

static void pick(const struct client_figures_excerpt *x, const char *key, struct picked *ret)
{
    for (size_t i = 0; i < x->n; i++) {
        if (strcmp(x->at[i].key, key) == 0) {
            ret->at[ret->n++] = &x->at[i];
        }
    }
}

/* How many of the picked requests were called no later than this one. */
static size_t count_until(const struct picked *p, const struct request *r)
{
    size_t n = 0;
    while (n < p->n && p->at[n]->nth <= r->nth) {
        n++;
    }
    return n;
}

/* Whether the first refused read is among the picked requests from `first` to before `end`. */
static bool has_refused(const struct client_figures *c, const struct picked *p, size_t first,
                        size_t end)
{
    const size_t n = count_until(p, &c->refused);
    return c->at_refused.n > 0 && n > first && n <= end && p->at[n - 1]->nth == c->refused.nth;
}

static void draw_refused(FILE *f, const struct judged *j)
{
    const struct client_figures *c = &j->figures.client;
    if (c->at_refused.n == 0) {
        return;
    }

    struct picked p = {.n = 0};
    pick(&c->at_refused, c->refused.key, &p);
    const size_t end = count_until(&p, &c->refused);

    write_refused(f, j);
    lanes_draw(f, &(struct lanes){.judged = j, .requests = p.at, .n = end, .opens_at_end = true});
}

static void draw_folded(FILE *f, const struct lanes *l, const char *title)
{
    if (l->n == 0) {
        return;
    }

    fputs("<details><summary>", f);
    page_printf(f, "%s: %zu %s", title, l->n, plural_of(l->n, "request", "requests"));
    fputs("</summary>", f);
    lanes_draw(f, l);
    fputs("</details>", f);
}

static bool is_first_of_key(const struct client_figures_excerpt *x, size_t nth)
{
    for (size_t i = 0; i < nth; i++) {
        if (strcmp(x->at[i].key, x->at[nth].key) == 0) {
            return false;
        }
    }
    return true;
}

static void draw_other_keys(FILE *f, const struct judged *j, const struct client_figures_excerpt *x,
                            const char *shown)
{
    uint32_t drawn = 1;
    for (size_t i = 0; i < x->n && drawn < KEYS_MAX; i++) {
        if (!is_first_of_key(x, i) || strcmp(x->at[i].key, shown) == 0) {
            continue;
        }

        struct picked p = {.n = 0};
        pick(x, x->at[i].key, &p);
        fputs(drawn++ == 1 ? "<details class=keys><summary>the other keys</summary>" : "", f);
        draw_folded(f, &(struct lanes){.judged = j, .requests = p.at, .n = p.n}, x->at[i].key);
    }
    fputs(drawn > 1 ? "</details>" : "", f);
}

/* Returns whether the timeline also shows the first refused read. */
static bool draw_wrong(FILE *f, const struct judged *j)
{
    const struct client_figures *c = &j->figures.client;
    struct picked p = {.n = 0};
    if (c->missed.key[0] != '\0' && c->missed.nth < c->at_wrong.at[0].nth) {
        p.at[p.n++] = &c->missed;
    }
    pick(&c->at_wrong, c->wrong.key, &p);

    /* Leave room for the missed write before the stale read, and for a refusal after it. */
    size_t end = count_until(&p, &c->wrong);
    const bool refuses = has_refused(c, &p, end - min(end, IN_SIGHT), end + IN_SIGHT / 2);
    if (refuses) {
        end = max(end, count_until(&p, &c->refused));
    }

    write_wrong(f, j);
    if (refuses) {
        write_refused(f, j);
    }
    lanes_draw(f, &(struct lanes){.judged = j, .requests = p.at, .n = end, .opens_at_end = true});
    draw_folded(f, &(struct lanes){.judged = j, .requests = p.at + end, .n = p.n - end}, "later");
    draw_other_keys(f, j, &c->at_wrong, c->wrong.key);
    return refuses;
}

/* A user's own key goes before those of the workload. */
static const char *busiest_key(const struct client_figures_excerpt *x)
{
    const char *key = x->at[0].key;
    size_t most = 0;
    for (size_t i = 0; i < x->n; i++) {
        struct picked p = {.n = 0};
        if (is_first_of_key(x, i)) {
            pick(x, x->at[i].key, &p);
        }

        const size_t weight = p.n > 0 && x->at[i].by_hand ? x->n + p.n : p.n;
        if (weight > most) {
            key = x->at[i].key;
            most = weight;
        }
    }
    return key;
}

/* Returns whether the timeline shows the first refused read near its beginning. */
static bool draw_from(FILE *f, const struct judged *j, const struct client_figures_excerpt *x,
                      int64_t from_us, const char *moment)
{
    const char *key = busiest_key(x);
    struct picked p = {.n = 0};
    pick(x, key, &p);

    size_t first = 0;
    while (first + CONTEXT < p.n && p.at[first + CONTEXT]->asked_us < from_us) {
        first++;
    }

    fputs("<p>", f);
    page_printf(f, "The key %s, %s.", key, moment);
    fputs("</p>", f);
    lanes_draw(f, &(struct lanes){.judged = j, .requests = p.at + first, .n = p.n - first});
    draw_folded(f, &(struct lanes){.judged = j, .requests = p.at, .n = first, .opens_at_end = true},
                "earlier");
    return has_refused(&j->figures.client, &p, first, first + IN_SIGHT);
}

/* For a run without a stale or illegal read. Returns as draw_wrong does. */
static bool draw_sound(FILE *f, const struct judged *j)
{
    const struct client_figures *c = &j->figures.client;
    const bool faulty = c->at_fault.n > 0;
    const struct client_figures_excerpt *x = faulty ? &c->at_fault : &c->at_start;

    const bool refuses = draw_from(f, j, x, faulty ? chart_origin(j) : INT64_MIN,
                                   faulty ? "at the first fault" : "from the start");
    if (refuses) {
        write_refused(f, j);
    }

    draw_other_keys(f, j, x, busiest_key(x));
    return refuses;
}

void report_requests_write(FILE *f, const struct judged *j)
{
    const struct client_figures *c = &j->figures.client;
    if (c->requests == 0) {
        return;
    }

    fprintf(f, "<style>%s</style>", lanes_css);
    page_fragment(f, "requests");
    write_figures(f, j);

    bool shows_refused = false;
    if (c->at_wrong.n > 0) {
        shows_refused = draw_wrong(f, j);
    } else {
        shows_refused = draw_sound(f, j);
    }
    if (!shows_refused) {
        draw_refused(f, j);
    }

    if (c->at_wrong.n > 0 && c->at_fault.n > 0) {
        fputs("<details><summary>the first fault</summary>", f);
        (void)draw_from(f, j, &c->at_fault, chart_origin(j), "at the first fault");
        fputs("</details>", f);
    }
    page_fragment(f, "requests-legend");
}
