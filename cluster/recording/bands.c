#include "cluster/recording/bands.h"

#include "cluster/figures/fault_words.h"
#include "cluster/recording/page.h"

#include <string.h>

#define LANE  17 /* its height */
#define CURVE 46

static const struct {
    const char *name, *colour;
} families[] = {[FAULT_MEETS_PROCESS] = {"process", "#b3261e"},
                [FAULT_MEETS_SERVICE] = {"service", "#b8326f"},
                [FAULT_MEETS_PARTS] = {"cut network", "#6a3fb5"},
                [FAULT_MEETS_NETWORK] = {"slow network", "#1d6a96"},
                [FAULT_MEETS_DISK] = {"disk", "#9a5b00"},
                [FAULT_MEETS_CLOCK] = {"clock", "#56616e"},
                [FAULT_MEETS_MACHINE] = {"processor, memory", "#4d7317"},
                [FAULT_MEETS_MEMBERS] = {"members", "#5c5470"}};

void bands_legend(FILE *f)
{
    fputs("<div class=legend><span>Faults of</span>", f);
    for (size_t i = 0; i < sizeof families / sizeof families[0]; i++) {
        fprintf(f, "<span><i style=\"background:%s\"></i>%s</span>", families[i].colour,
                families[i].name);
    }
    fputs("</div>", f);
}

/* A bar in the lane at `y`, with its word if that fits. */
static void bar(FILE *f, struct plot_span s, struct plot_span time, int y, const char *colour,
                const char *word)
{
    const int x = plot_x(s, time.from), width = plot_x(s, time.until) - x;
    if (time.until < s.from || time.from > s.until) {
        return;
    }
    fprintf(f, "<rect x=%d y=%d width=%d height=%d rx=2 fill=\"%s\"/>", x, y, width < 2 ? 2 : width,
            LANE - 2, colour);
    if ((int)strlen(word) * (PLOT_LETTER - 1) + 4 < width) {
        fprintf(f, "<text class=on x=%d y=%d>", x + 3, y + LANE - 6);
        page_text(f, word);
        fputs("</text>", f);
    }
}

static bool is_about(const struct effect *e, uint16_t v)
{
    return (fault_words_core(e->fault.parts[0], e->fault.parts[1]) >> v & 1) != 0;
}

static bool has_lane(const struct judged *j, uint16_t v)
{
    bool met = false;
    for (uint32_t i = 0; i < j->figures.effects.ordered_n && !met; i++) {
        met = is_about(&j->figures.effects.at[i], v);
    }
    return met;
}

static void faults_of(FILE *f, const struct judged *j, struct plot_span s, uint16_t v, int y,
                      int bottom)
{
    const struct topology *t = j->run.history.topology;
    plot_label(f, y + LANE - 5, t->procs[v - 1].name);
    for (uint32_t i = 0; i < j->figures.effects.ordered_n; i++) {
        const struct effect *e = &j->figures.effects.at[i];
        const struct plot_span time = {e->timings.fault_at, e->fault.until_us};
        const char *colour = families[fault_row(e->fault.kind)->meets].colour;
        char whom[FAULT_WORDS_TARGET_LEN];
        if (!is_about(e, v) || time.until < s.from || time.from > s.until) {
            continue;
        }
        fprintf(
            f,
            "<rect class=shade x=%d y=%d width=%d height=%d fill=\"%s\"/><a href=#fault-%u><title>",
            plot_x(s, time.from), y, plot_x(s, time.until) - plot_x(s, time.from), bottom - y,
            colour, i + 1);
        page_say(f, "%u. %s: %s", i + 1, fault_words_target(t, e->fault.parts, whom),
                 e->fault.detail);
        fputs("</title>", f);
        bar(f, s, time, y, colour, fault_word(e->fault.kind));
        fputs("</a>", f);
    }
}

static void curve(FILE *f, const struct judged *j, struct plot_span s, enum plot_level level, int y,
                  const char *name)
{
    struct plot_curve c;
    plot_count(&j->run.history, &j->figures, level, s, &c);
    plot_draw(f, &c, y + CURVE - 6, y + 4, "stroke:var(--ink)");
    plot_label(f, y + CURVE / 2, name);
    fprintf(f, "<text x=%d y=%d text-anchor=end>0–%lld</text>", PLOT_LEFT - 8, y + CURVE / 2 + 14,
            (long long)c.most);
}

/* Who had the part from each event of a kind to the next, which has a stroke. `pair`: of a PG. */
static void holders(FILE *f, const struct judged *j, struct plot_span s, enum event_kind kind,
                    uint32_t pair, int y)
{
    const struct history *h = &j->run.history;
    const struct event *last = NULL;
    for (size_t i = 0; i <= h->events_n; i++) {
        const struct event *e = i < h->events_n ? &h->events[i] : NULL;
        const struct topology_proc *p =
            e != NULL && e->kind == kind ? topology_proc_of(h->topology, e->proc) : NULL;
        if (e != NULL && (p == NULL || (kind == EVENT_PG_ACTIVE && p->pair != pair))) {
            continue;
        }
        if (last != NULL) {
            p = topology_proc_of(h->topology, last->proc);
            const char *colour = kind != EVENT_PG_ACTIVE ? chart_colour(j, last->proc)
                                 : p->side == SIDE_A     ? "#44546a"
                                                         : "#7d8ba1";
            bar(f, s, (struct plot_span){last->at.us, e != NULL ? e->at.us : h->end_us}, y, colour,
                p->name);
            bar(f, s, (struct plot_span){last->at.us, last->at.us}, y, "var(--ink)", "");
        }
        last = e;
    }
    for (uint32_t i = 0; i < h->windows_n && kind == EVENT_PG_ACTIVE; i++) {
        if (h->windows[i].pair == pair) {
            bar(f, s, (struct plot_span){h->windows[i].from, h->windows[i].until}, y, "var(--none)",
                "");
        }
    }
    plot_label(f, y + LANE - 5, kind == EVENT_PG_ACTIVE ? "PG side" : "leader");
}

void bands_draw(FILE *f, const struct judged *j, struct plot_span s)
{
    const struct history *h = &j->run.history;
    int top = CHART_TOP - 8, y = CHART_TOP + CHART_HEIGHT + 8;
    const int bottom = y + 2 * CURVE + LANE * (1 + (int)h->index.pairs_n);
    for (uint16_t v = 1; v <= h->topology->procs_n; v++) {
        top -= has_lane(j, v) ? LANE : 0;
    }
    fprintf(f,
            "<div class=scroll><svg class=bands viewBox=\"0 %d %d %d\" role=img "
            "aria-label=\"faults and what they did, over time\">",
            top, PLOT_WIDTH, bottom + 36 - top);
    plot_axis(f, s, j->timings.fault_at, bottom, top);
    chart_stack(f, j, s);
    plot_label(f, CHART_TOP + CHART_HEIGHT / 2, "phones");
    for (uint16_t v = 1; v <= h->topology->procs_n; v++) {
        if (has_lane(j, v)) {
            faults_of(f, j, s, v, top, bottom);
            top += LANE;
        }
    }
    curve(f, j, s, PLOT_TALKS, y, "in calls");
    curve(f, j, s, PLOT_AGENTS, y + CURVE, "agents");
    y += 2 * CURVE;
    holders(f, j, s, EVENT_RAFT_SERVING, 0, y);
    for (uint32_t i = 0; i < h->index.pairs_n; i++) {
        holders(f, j, s, EVENT_PG_ACTIVE, h->index.pairs[i].pair, y += LANE);
    }
    fputs("</svg></div>", f);
}
