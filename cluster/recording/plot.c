#include "cluster/recording/plot.h"

#include "cluster/recording/page.h"

#include <stdlib.h>
#include <string.h>

int plot_x(struct plot_span s, int64_t at)
{
    if (at <= s.from || s.until <= s.from) {
        return PLOT_LEFT;
    }
    return at >= s.until ? PLOT_LEFT + PLOT_COLUMNS
                         : PLOT_LEFT + (int)((at - s.from) * PLOT_COLUMNS / (s.until - s.from));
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

/* The label of a moment: seconds after the fault, or after the beginning. */
static void time_label(FILE *f, int64_t us, int64_t step)
{
    long long whole = (long long)(us / 1000000), part = llabs((long long)(us % 1000000));
    const char *sign = us > 0 ? "+" : us < 0 ? "−" : "";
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

/* -- Curves: first what changes in each column, then the sums. -- */

static void change(struct plot_curve *c, struct plot_span s, int64_t at, int by)
{
    c->of[plot_x(s, at) - PLOT_LEFT] += at <= s.until ? by : 0;
}

static void count_phones(const struct history *h, struct plot_span s, struct plot_curve *c)
{
    for (uint32_t d = 1; d <= h->devices_n; d++) {
        bool served = false;
        for (uint32_t i = 0; i < h->moves_of[d].n; i++) {
            const struct history_move *move = &h->moves[h->moves_of[d].first + i];
            change(c, s, move->at, proc_id_some(move->node) - served);
            served = proc_id_some(move->node);
        }
    }
}

static void count_agents(const struct history *h, struct plot_span s, struct plot_curve *c)
{
    struct agent_info info;
    for (uint32_t i = 0; topology_agent(h->topology, i, &info); i++) {
        struct key_index_row row = key_index_of(&h->index.by_value, info.id.v);
        bool was = false;
        for (uint32_t k = 0; k < row.n; k++) {
            const struct event *e = &h->events[row.at[k]];
            if (e->value == info.id.v &&
                (e->kind == EVENT_AGENT_STATE || e->kind == EVENT_AGENT_LOGOUT)) {
                bool is = e->kind == EVENT_AGENT_STATE && e->value2 != AGENT_STATE_LOGGED_OFF;
                change(c, s, e->at.us, is - was);
                was = is;
            }
        }
    }
}

static void count_talks(const struct history *h, struct plot_span s, struct plot_curve *c)
{
    for (size_t i = 0; i < h->legs_n; i++) {
        const struct history_leg *leg = &h->legs[i];
        if (leg->answer_us != 0) {
            change(c, s, leg->answer_us, 1);
            change(c, s, leg->open ? HISTORY_FOREVER : leg->end_us, -1);
        }
    }
}

void plot_count(const struct history *h, enum plot_level level, struct plot_span s,
                struct plot_curve *ret)
{
    *ret = (struct plot_curve){.most = 1,
                               .first = plot_x(s, h->begin_us) - PLOT_LEFT,
                               .last = plot_x(s, h->end_us) - PLOT_LEFT};
    (level == PLOT_PHONES   ? count_phones
     : level == PLOT_AGENTS ? count_agents
                            : count_talks)(h, s, ret);
    for (int x = 0; x <= PLOT_COLUMNS; x++) {
        ret->of[x] += x > 0 ? ret->of[x - 1] : 0;
        ret->most = ret->of[x] > ret->most ? ret->of[x] : ret->most;
    }
}

void plot_draw(FILE *f, const struct plot_curve *curve, int y, int top, const char *style)
{
    fprintf(f, "<path style=\"fill:none;stroke-width:1.5;%s\" d=\"", style);
    for (int x = curve->first; x <= curve->last; x++) {
        if (x == curve->first || x == curve->last || curve->of[x] != curve->of[x - 1]) {
            fprintf(f, x == curve->first ? "M%d %d" : "H%dV%d", PLOT_LEFT + x,
                    y - (int)(curve->of[x] * (y - top) / curve->most));
        }
    }
    fputs("\"/>", f);
}
