#include "cluster/web/page/bands.h"

#include "cluster/judge/figures/fault_words.h"
#include "cluster/web/page/page.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <string.h>

#define LANE_HEIGHT  17
#define CURVE_HEIGHT 46

static const struct {
    const char *name, *colour;
} families[] = {[FAULT_TARGET_PROCESS] = {"process fault", "#b3261e"},
                [FAULT_TARGET_SERVICE] = {"service fault", "#b8326f"},
                [FAULT_TARGET_PARTS] = {"cut network", "#6a3fb5"},
                [FAULT_TARGET_NETWORK] = {"slow network", "#1d6a96"},
                [FAULT_TARGET_DISK] = {"disk fault", "#9a5b00"},
                [FAULT_TARGET_CLOCK] = {"clock fault", "#56616e"},
                [FAULT_TARGET_MACHINE] = {"processor or memory fault", "#4d7317"},
                [FAULT_TARGET_MEMBERS] = {"change of members", "#5c5470"},
                [FAULT_TARGET_ENTRY] = {"gateway or CVP fault", "#00695c"}};

/* Draw a bar in the lane at `y`, with its label if the label fits. Returns false if it is outside
 * the span. */
static bool bar(FILE *f, struct plot_span s, struct plot_span time, int y, const char *colour,
                const char *label)
{
    const int x = plot_x(s, time.from);
    const int width = plot_x(s, time.until) - x;
    if (time.until < s.from || time.from > s.until) {
        return false;
    }

    fprintf(f, "<rect x=%d y=%d width=%d height=%d rx=2 fill=\"%s\"/>", x, y, max(width, 2),
            LANE_HEIGHT - 2, colour);
    if ((int)strlen(label) * (PLOT_LETTER - 1) + 4 < width) {
        fprintf(f, "<text class=on x=%d y=%d>", x + 3, y + LANE_HEIGHT - 6);
        page_text(f, label);
        fputs("</text>", f);
    }
    return true;
}

static bool targets(const struct effect *e, uint16_t v)
{
    return proc_set_has(fault_words_core(e->fault.parts[0], e->fault.parts[1]),
                        (struct proc_id){v});
}

static bool has_lane(const struct judged *j, uint16_t v)
{
    for (uint32_t i = 0; i < j->figures.effects.ordered_n; i++) {
        if (targets(&j->figures.effects.at[i], v)) {
            return true;
        }
    }
    return false;
}

static void draw_fault_lane(FILE *f, const struct judged *j, struct plot_span s, uint16_t v, int y,
                            int bottom, struct legend *legend)
{
    const struct topology *t = j->run.history.topology;
    plot_label(f, y + LANE_HEIGHT - 5, t->procs[v - 1].name);

    for (uint32_t i = 0; i < j->figures.effects.ordered_n; i++) {
        const struct effect *e = &j->figures.effects.at[i];
        const struct plot_span time = {e->timings.fault_at, e->fault.until_us};
        const char *colour = families[fault_row(e->fault.kind)->target].colour;
        char target[FAULT_WORDS_TARGET_LEN], how[FAULT_WORDS_LEN];
        if (!targets(e, v) || time.until < s.from || time.from > s.until) {
            continue;
        }

        fprintf(
            f,
            "<rect class=shade x=%d y=%d width=%d height=%d fill=\"%s\"/><a href=#fault-%u><title>",
            plot_x(s, time.from), y, plot_x(s, time.until) - plot_x(s, time.from), bottom - y,
            colour, i + 1);
        page_printf(f, "%u. %s: %s", i + 1, fault_words_target(t, e->fault.parts, target),
                    fault_words_how(&e->fault, how));
        fputs("</title>", f);
        bar(f, s, time, y, colour, fault_word(e->fault.kind));
        fputs("</a>", f);
        legend_add(legend, LEGEND_BAND, colour, families[fault_row(e->fault.kind)->target].name);
    }
}

static void curve(FILE *f, const struct judged *j, struct plot_span s, enum plot_level level, int y,
                  const char *name)
{
    struct plot_curve c;
    plot_count(&j->run.history, &j->figures, level, s, &c);

    plot_draw(f, &c, y + CURVE_HEIGHT - 6, y + 4, "stroke:var(--ink)");
    plot_label(f, y + CURVE_HEIGHT / 2, name);
    fprintf(f, "<text x=%d y=%d text-anchor=end>0–%lld</text>", PLOT_LEFT - 8,
            y + CURVE_HEIGHT / 2 + 14, (long long)c.most);
}

/* Draw the bar of the process that took a role with event `e`, and a stroke at the takeover. */
static void draw_role_bar(FILE *f, const struct judged *j, struct plot_span s,
                          const struct event *e, int64_t until_us, int y, struct legend *legend)
{
    const struct topology_proc *p = topology_proc_of(j->run.history.topology, e->proc);
    const char *colour = chart_colour(e->proc);
    const char *meaning = p->name;
    if (e->kind == EVENT_PG_ACTIVE) {
        meaning = p->side == SIDE_A ? "PG side A" : "PG side B";
        colour = p->side == SIDE_A ? "#44546a" : "#7d8ba1";
    }

    if (bar(f, s, (struct plot_span){e->at.us, until_us}, y, colour, p->name)) {
        legend_add(legend, LEGEND_AREA, colour, meaning);
    }
    if (bar(f, s, (struct plot_span){e->at.us, e->at.us}, y, "var(--ink)", "")) {
        legend_add(legend, LEGEND_LINE, "var(--ink)", "a leader or PG side takes over");
    }
}

/* Draw which node was the leader (RAFT_SERVING), or which side of PG `pair` was active (PG_ACTIVE).
 * A process holds the role from its event to the next event of that kind. */
static void draw_role_lane(FILE *f, const struct judged *j, struct plot_span s,
                           enum event_kind kind, uint32_t pair, int y, struct legend *legend)
{
    const struct history *h = &j->run.history;
    const struct event *last = NULL;
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        const struct topology_proc *p = topology_proc_of(h->topology, e->proc);
        if (e->kind != kind || p == NULL || (kind == EVENT_PG_ACTIVE && p->pair != pair)) {
            continue;
        }

        if (last != NULL) {
            draw_role_bar(f, j, s, last, e->at.us, y, legend);
        }
        last = e;
    }
    if (last != NULL) {
        draw_role_bar(f, j, s, last, h->end_us, y, legend);
    }

    /* Paint over the periods in which no side of the pair had control. */
    struct plot_span gap;
    size_t cursor = 0;
    while (kind == EVENT_PG_ACTIVE &&
           run_figures_next_gap(&j->figures, design_pair(h->topology, pair), &cursor, &gap.from,
                                &gap.until)) {
        if (bar(f, s, gap, y, "var(--none)", "")) {
            legend_add(legend, LEGEND_AREA, "var(--none)", "out of service");
        }
    }

    plot_label(f, y + LANE_HEIGHT - 5, kind == EVENT_PG_ACTIVE ? "PG side" : "leader");
}

void bands_draw(FILE *f, const struct judged *j, struct plot_span s)
{
    const struct history *h = &j->run.history;
    struct legend legend = {0};
    int top = CHART_TOP - 8;
    int y = CHART_TOP + CHART_HEIGHT + 8;
    const int bottom = y + 2 * CURVE_HEIGHT + LANE_HEIGHT * (1 + (int)h->index.pairs_n);
    for (uint16_t v = 1; v <= h->topology->procs_n; v++) {
        if (has_lane(j, v)) {
            top -= LANE_HEIGHT;
        }
    }

    fprintf(f,
            "<div class=scroll><svg class=bands viewBox=\"0 %d %d %d\" role=img "
            "aria-label=\"faults and what they did, over time\">",
            top, PLOT_WIDTH, bottom + 36 - top);
    plot_axis(f, s, j->timings.fault_at, bottom, top);
    chart_stack(f, j, s, &legend);
    plot_label(f, CHART_TOP + CHART_HEIGHT / 2, "phones");

    for (uint16_t v = 1; v <= h->topology->procs_n; v++) {
        if (has_lane(j, v)) {
            draw_fault_lane(f, j, s, v, top, bottom, &legend);
            top += LANE_HEIGHT;
        }
    }

    curve(f, j, s, PLOT_TALKS, y, "in calls");
    curve(f, j, s, PLOT_AGENTS, y + CURVE_HEIGHT, "agents");
    y += 2 * CURVE_HEIGHT;

    draw_role_lane(f, j, s, EVENT_RAFT_SERVING, 0, y, &legend);
    for (uint32_t i = 0; i < h->index.pairs_n; i++) {
        y += LANE_HEIGHT;
        draw_role_lane(f, j, s, EVENT_PG_ACTIVE, h->index.pairs[i].pair, y, &legend);
    }

    fputs("</svg></div>", f);
    legend_write(f, &legend);
}
