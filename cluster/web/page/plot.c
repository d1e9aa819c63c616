#include "cluster/web/page/plot.h"

#include "cluster/web/page/page.h"

#include <stdlib.h>
#include <string.h>

int plot_x(struct plot_span s, int64_t at)
{
    if (at <= s.from || s.until <= s.from) {
        return PLOT_LEFT;
    }
    if (at >= s.until) {
        return PLOT_LEFT + PLOT_COLUMNS;
    }
    return PLOT_LEFT + (int)((at - s.from) * PLOT_COLUMNS / (s.until - s.from));
}

/* A step of 1, 2 or 5 times a power of ten that makes at most eleven ticks. */
static int64_t tick_step(int64_t range)
{
    static const int64_t factors[3] = {1, 2, 5};
    for (int64_t power = 1;; power *= 10) {
        for (int i = 0; i < 3; i++) {
            if (range / (factors[i] * power) <= 10) {
                return factors[i] * power;
            }
        }
    }
}

/* Write the label of a tick, with the precision that `step` needs. */
static void time_label(FILE *f, int64_t us, int64_t step)
{
    long long whole = (long long)(us / 1000000);
    long long part = llabs((long long)(us % 1000000));
    const char *sign = "";
    if (us != 0) {
        sign = us > 0 ? "+" : "−";
    }

    if (step >= 1000000) {
        fprintf(f, "%s%lld s", sign, llabs(whole));
    } else if (step >= 100000) {
        fprintf(f, "%s%lld.%01lld s", sign, llabs(whole), part / 100000);
    } else {
        fprintf(f, "%s%lld ms", sign, llabs((long long)us) / 1000);
    }
}

void plot_axis(FILE *f, struct plot_span s, int64_t zero, int y, int top)
{
    int64_t step = tick_step(s.until - s.from);
    int64_t first = s.from - zero;
    /* Round up to a multiple of the step. */
    first = first >= 0 ? (first + step - 1) / step * step : -(-first / step) * step;

    for (int64_t t = first; zero + t <= s.until; t += step) {
        int x = plot_x(s, zero + t);
        fprintf(f, "<line class=grid x1=%d x2=%d y1=%d y2=%d />", x, x, top, y);
        fprintf(f, "<text x=%d y=%d text-anchor=%s>", x, y + 18,
                x > PLOT_WIDTH - 4 * PLOT_LETTER ? "end" : "middle");
        time_label(f, t, step);
        fputs("</text>", f);
    }

    fprintf(f, "<line class=axis x1=%d x2=%d y1=%d y2=%d />", PLOT_LEFT, PLOT_LEFT + PLOT_COLUMNS,
            y, y);
}

void plot_label(FILE *f, int y, const char *text)
{
    fprintf(f, "<text class=ink x=%d y=%d text-anchor=end%s>", PLOT_LEFT - 8, y,
            strlen(text) * PLOT_LETTER > PLOT_LEFT - 8
                ? " textLength=64 lengthAdjust=spacingAndGlyphs"
                : "");
    page_text(f, text);
    fputs("</text>", f);
}

/* -- Curves. -- */

int64_t plot_time(struct plot_span s, int column)
{
    return s.from + (s.until - s.from) * column / PLOT_COLUMNS;
}

static void count_service(const struct run_figures *figures, enum plot_level level,
                          struct plot_span s, struct plot_curve *c)
{
    for (int x = 0; x <= PLOT_COLUMNS; x++) {
        const struct run_sample sample = run_figures_at(figures, plot_time(s, x));
        if (level == PLOT_AGENTS) {
            c->of[x] = sample.agents;
            continue;
        }

        for (int v = 1; v <= NODES_MAX; v++) {
            c->of[x] += sample.served[v];
        }
    }
}

static void add_changes(const struct sorted_keys *times, int change, struct plot_span s,
                        struct plot_curve *c)
{
    const size_t before = sorted_keys_until(times, s.from);
    c->of[0] += change * (int64_t)before;

    for (size_t i = before; i < times->n && times->at[i] <= s.until; i++) {
        c->of[plot_x(s, times->at[i]) - PLOT_LEFT] += change;
    }
}

/* First the change in each column, then the running sum. */
static void count_talks(const struct run_details *d, struct plot_span s, struct plot_curve *c)
{
    add_changes(&d->answers, 1, s, c);
    add_changes(&d->hang_ups, -1, s, c);

    for (int x = 1; x <= PLOT_COLUMNS; x++) {
        c->of[x] += c->of[x - 1];
    }
}

void plot_count(const struct history *h, const struct run_figures *figures, enum plot_level level,
                struct plot_span s, struct plot_curve *ret)
{
    *ret = (struct plot_curve){.most = 1,
                               .first = plot_x(s, h->begin_us) - PLOT_LEFT,
                               .last = plot_x(s, h->end_us) - PLOT_LEFT};

    if (level == PLOT_TALKS) {
        count_talks(&figures->details, s, ret);
    } else {
        count_service(figures, level, s, ret);
    }

    for (int x = 0; x <= PLOT_COLUMNS; x++) {
        ret->most = max(ret->most, ret->of[x]);
    }
}

void plot_draw(FILE *f, const struct plot_curve *curve, int y, int top, const char *style)
{
    fprintf(f, "<path style=\"fill:none;stroke-width:1.5;%s\" d=\"", style);
    for (int x = curve->first; x <= curve->last; x++) {
        if (x == curve->first || x == curve->last || curve->of[x] != curve->of[x - 1]) {
            const int height = (int)(curve->of[x] * (y - top) / curve->most);
            if (x == curve->first) {
                fprintf(f, "M%d %d", PLOT_LEFT + x, y - height);
            } else {
                fprintf(f, "H%dV%d", PLOT_LEFT + x, y - height);
            }
        }
    }
    fputs("\"/>", f);
}
