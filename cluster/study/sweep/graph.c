#include "cluster/study/sweep/graph.h"

#include "cluster/web/page/page.h"
#include "node/base/err.h"
#include "node/base/memory.h"

#include <math.h>

#define MARGIN      16
#define LEFT        76
#define LEGEND      76 /* below the axis */
#define LEGEND_LINE 22
#define KEY_WIDTH   24
#define LETTER      0.56 /* the width of an average letter, as a share of the font's size */
#define FONT        14
#define LOG_FROM    25 /* the ratio of the highest value to the lowest */
#define INK         "#1b2330"
#define SOFT        "#5a6678"

/* A picture that is being written. All measures are in pixels. */
struct sheet {
    FILE *out;
    int width, right, top, bottom;
};

/* How the values of an axis become pixels. */
struct scale {
    double low, high;
    double from, to;
    bool log;
};

void graph_tick(struct graph_axis *axis, double at, const char *label)
{
    ASSERT(axis->ticks_n < GRAPH_TICKS_MAX);
    axis->ticks[axis->ticks_n].at = at;
    snprintf(axis->ticks[axis->ticks_n++].label, GRAPH_TEXT_LEN, "%s", label);
}

void graph_series(struct graph *g, struct graph_style style, const char *label)
{
    g->series = memory_more(g->series, g->n + 1, sizeof *g->series);
    g->series[g->n] = (struct graph_series){.style = style};
    snprintf(g->series[g->n++].label, GRAPH_TEXT_LEN, "%s", label);
}

void graph_point(struct graph *g, double x, double y)
{
    struct graph_series *s = &g->series[g->n - 1];
    s->points = memory_grow(s->points, s->n, &s->room, sizeof *s->points);
    s->points[s->n++] = (struct graph_point){x, y};
}

/* -- Scales. -- */

/* The series 1, 2, 5, 10, 20, ..., which begins at 0.001. */
static double round_number(int nth)
{
    static const double factors[] = {1, 2, 5};
    const int power = nth / 3 - 3;
    return factors[nth % 3] * pow(10, power);
}

static int first_round_from(double value)
{
    int nth = 0;
    while (round_number(nth) < value) {
        nth++;
    }
    return nth;
}

static void add_number(struct graph_axis *axis, double at)
{
    char label[32];
    snprintf(label, sizeof label, "%.10g", at);
    graph_tick(axis, at, label);
}

static void add_linear_ticks(struct graph_axis *axis, double high)
{
    const double step = round_number(first_round_from(high / 7));
    for (int i = 0; (i - 1) * step < high; i++) {
        add_number(axis, i * step);
    }
}

/* Over many decades only the powers of ten have room. */
static void add_log_ticks(struct graph_axis *axis, double low, double high)
{
    int first = first_round_from(low);
    if (first > 0 && round_number(first) > low) {
        first--;
    }

    const int last = first_round_from(high);
    const int stride = last - first > 10 ? 3 : 1;
    for (int nth = first / stride * stride; nth < last + stride; nth += stride) {
        add_number(axis, round_number(nth));
    }
}

static struct scale fit(struct graph *g, struct graph_axis *axis, double from, double to)
{
    double low = INFINITY, high = 0;
    for (size_t k = 0; k < g->n; k++) {
        const struct graph_series *s = &g->series[k];
        for (size_t i = 0; i < s->n; i++) {
            const double value = axis == &g->x ? s->points[i].x : s->points[i].y;
            low = fmin(low, value);
            high = fmax(high, value);
        }
    }

    const bool is_log = axis->ticks_n == 0 && !axis->linear && low > 0 && high > low * LOG_FROM;
    if (is_log) {
        add_log_ticks(axis, low, high);
    } else if (axis->ticks_n == 0) {
        add_linear_ticks(axis, high > 0 ? high : 1);
    }
    return (struct scale){axis->ticks[0].at, axis->ticks[axis->ticks_n - 1].at, from, to, is_log};
}

static double place(const struct scale *s, double value)
{
    double share = 0.5;
    if (s->log) {
        share = log(value / s->low) / log(s->high / s->low);
    } else if (s->high > s->low) {
        share = (value - s->low) / (s->high - s->low);
    }
    return s->from + share * (s->to - s->from);
}

/* -- Drawing. -- */

static double width_of(const char *text, double size)
{
    return (double)strlen(text) * size * LETTER;
}

/* A text that is wider than the picture gets a smaller font. */
static void put_text(const struct sheet *sheet, struct graph_point at, double size,
                     const char *style, const char *text)
{
    FILE *out = sheet->out;
    size = fmin(size, (sheet->width - 4 * MARGIN) / fmax(width_of(text, 1), 1));
    fprintf(out, "<text x='%.1f' y='%.1f' style='font-size:%.1fpx;%s'>", at.x, at.y, size, style);
    page_text(out, text);
    fputs("</text>", out);
}

static void put_axis_title(const struct sheet *sheet, struct graph_point at,
                           const struct graph_axis *axis, bool is_log)
{
    char title[2 * GRAPH_TEXT_LEN];
    snprintf(title, sizeof title, "%s%s", axis->title, is_log ? " (log scale)" : "");
    put_text(sheet, at, FONT + 1, "text-anchor:middle;fill:" INK, title);
}

static void put_axes(const struct sheet *sheet, const struct graph *g, const struct scale *x,
                     const struct scale *y)
{
    FILE *out = sheet->out;
    double taken = 0; /* labels reach up to here */
    for (uint32_t i = 0; i < g->x.ticks_n; i++) {
        const double at = place(x, g->x.ticks[i].at);
        const double half = width_of(g->x.ticks[i].label, FONT) / 2;
        fprintf(out, "<path d='M%.1f %dV%d' stroke='#e6e9ef'/>", at, sheet->top, sheet->bottom);
        if (at - half > taken) {
            taken = at + half + 10;
            put_text(sheet, (struct graph_point){at, sheet->bottom + 21}, FONT,
                     "text-anchor:middle;fill:" SOFT, g->x.ticks[i].label);
        }
    }

    for (uint32_t i = 0; i < g->y.ticks_n; i++) {
        const double at = place(y, g->y.ticks[i].at);
        fprintf(out, "<path d='M%d %.1fH%d' stroke='#e6e9ef'/>", LEFT, at, sheet->right);
        put_text(sheet, (struct graph_point){LEFT - 8, at + 5}, FONT, "text-anchor:end;fill:" SOFT,
                 g->y.ticks[i].label);
    }

    fprintf(out, "<path d='M%d %dV%dH%d' fill='none' stroke='" SOFT "'/>", LEFT, sheet->top,
            sheet->bottom, sheet->right);
    put_axis_title(sheet, (struct graph_point){(LEFT + sheet->right) / 2.0, sheet->bottom + 45},
                   &g->x, x->log);

    /* The upright title must fit the height of the axis. */
    struct sheet upright = *sheet;
    upright.width = sheet->bottom - sheet->top + 6 * MARGIN;
    fputs("<g transform='rotate(-90)'>", out);
    put_axis_title(&upright, (struct graph_point){-(sheet->top + sheet->bottom) / 2.0, MARGIN + 2},
                   &g->y, y->log);
    fputs("</g>", out);
}

/* The first six are from Okabe and Ito's palette for colour-blind readers. */
static const char *colour_of(const struct graph_style *style)
{
    static const char *const palette[] = {"#0072b2", "#009e73", "#e69f00", "#d55e00",
                                          "#cc79a7", "#56b4e9", "#6a3d9a", "#7f9a1f",
                                          "#8c564b", "#00868b", "#b0125b", "#3d3dc4"};
    if (style->colour == GRAPH_INK) {
        return INK;
    }
    if (style->colour == GRAPH_SOFT) {
        return SOFT;
    }
    return palette[style->colour % (sizeof palette / sizeof palette[0])];
}

/* The points are in pixels. */
static void put_line(FILE *out, const struct graph_style *style, const struct graph_point *points,
                     size_t n)
{
    if (style->line == GRAPH_NO_LINE || n < 2) {
        return;
    }

    static const char *const strokes[] = {[GRAPH_SOLID] = "stroke-width='2.5'",
                                          [GRAPH_THIN] = "stroke-width='1'",
                                          [GRAPH_DASHED] =
                                              "stroke-width='1.5' stroke-dasharray='6 4'",
                                          [GRAPH_STEPS] = "stroke-width='2.5'"};
    fprintf(out, "<path fill='none' stroke='%s' stroke-linejoin='round' %s d='M%.1f %.1f",
            colour_of(style), strokes[style->line], points[0].x, points[0].y);
    for (size_t i = 1; i < n; i++) {
        fprintf(out, style->line == GRAPH_STEPS ? "H%.1fV%.1f" : "L%.1f %.1f", points[i].x,
                points[i].y);
    }
    fputs("'/>", out);
}

static void put_bars(FILE *out, const struct graph_style *style, const struct graph_point *points,
                     size_t n)
{
    for (size_t i = 0; i + 1 < n; i += 2) {
        fprintf(out,
                "<path fill='none' stroke='%s' stroke-width='1.5' "
                "d='M%.1f %.1fh12m-6 0V%.1fm-6 0h12'/>",
                colour_of(style), points[i].x - 6, points[i].y, points[i + 1].y);
    }
}

static void put_mark(FILE *out, const struct graph_style *style, struct graph_point at)
{
    const char *colour = colour_of(style);
    if (style->mark == GRAPH_DOT) {
        fprintf(out, "<circle cx='%.1f' cy='%.1f' r='4' fill='%s'/>", at.x, at.y, colour);
    } else if (style->mark == GRAPH_RING) {
        fprintf(out,
                "<circle cx='%.1f' cy='%.1f' r='6.5' fill='none' stroke='%s' stroke-width='2'/>",
                at.x, at.y, colour);
    } else if (style->mark == GRAPH_DIAMOND) {
        fprintf(out,
                "<path d='M%.1f %.1fm0-8l8 8-8 8-8-8z' fill='%s' stroke='" INK
                "' stroke-width='1.5'/>",
                at.x, at.y, colour);
    } else if (style->mark != GRAPH_NO_MARK) {
        static const char *const outlines[] = {[GRAPH_SQUARE] = "m-4-4h8v8h-8z",
                                               [GRAPH_CROSS] = "m-4-4l8 8m0-8l-8 8",
                                               [GRAPH_DASH] = "m-7 0h14",
                                               [GRAPH_TRIANGLE] = "m0-5l5 9h-10z"};
        fprintf(out, "<path d='M%.1f %.1f%s' fill='#fff' stroke='%s' stroke-width='1.5'/>", at.x,
                at.y, outlines[style->mark], colour);
    }
}

static void put_series(FILE *out, const struct graph_series *s, const struct scale *x,
                       const struct scale *y)
{
    struct graph_point *pixels = memory_new(s->n + 1, sizeof *pixels);
    for (size_t i = 0; i < s->n; i++) {
        pixels[i].x = place(x, s->points[i].x) + s->style.shift;
        pixels[i].y = place(y, s->points[i].y);
    }

    if (s->style.line == GRAPH_BARS) {
        put_bars(out, &s->style, pixels, s->n);
    } else {
        put_line(out, &s->style, pixels, s->n);
    }
    for (size_t i = 0; i < s->n; i++) {
        put_mark(out, &s->style, pixels[i]);
    }
    free(pixels);
}

/* Returns the height of the whole picture. Without `out` it only measures. */
static double put_legend(const struct sheet *sheet, const struct graph *g)
{
    FILE *out = sheet->out;
    struct graph_point at = {MARGIN, sheet->bottom + LEGEND};
    for (size_t i = 0; i < g->n; i++) {
        const struct graph_series *s = &g->series[i];
        const double width = KEY_WIDTH + 6 + width_of(s->label, FONT);
        if (s->label[0] == '\0') {
            continue;
        }
        if (at.x > MARGIN && at.x + width > sheet->width - MARGIN) {
            at = (struct graph_point){MARGIN, at.y + LEGEND_LINE};
        }

        if (out != NULL) {
            put_line(out, &s->style, (struct graph_point[]){at, {at.x + KEY_WIDTH, at.y}}, 2);
            put_mark(out, &s->style, (struct graph_point){at.x + KEY_WIDTH / 2.0, at.y});
            put_text(sheet, (struct graph_point){at.x + KEY_WIDTH + 6, at.y + 5}, FONT, "fill:" INK,
                     s->label);
        }
        at.x += width + MARGIN;
    }
    return at.y + LEGEND_LINE;
}

void graph_write(const struct graph *g, enum graph_form form, FILE *out)
{
    static const struct sheet sheets[] = {
        [GRAPH_WIDE] = {.width = 640, .right = 612, .top = 72, .bottom = 352},
        [GRAPH_NARROW] = {.width = 360, .right = 340, .top = 16, .bottom = 246}};
    struct sheet sheet = sheets[form];
    const double height = put_legend(&sheet, g);
    sheet.out = out;

    /* Given ticks are where the points are, so they keep clear of the frame. */
    struct graph fitted = *g;
    const double inset = g->x.ticks_n > 0 ? (double)(sheet.right - LEFT) / (3 * g->x.ticks_n) : 0;
    const struct scale x = fit(&fitted, &fitted.x, LEFT + inset, sheet.right - inset);
    const struct scale y = fit(&fitted, &fitted.y, sheet.bottom, sheet.top);

    fprintf(
        out,
        "<svg xmlns='http://www.w3.org/2000/svg' width='%d' height='%.0f' viewBox='0 0 %d %.0f' "
        "role='img' font-family='Helvetica,Arial,sans-serif'><title>",
        sheet.width, height, sheet.width, height);
    page_printf(out, "%s. %s", g->title, g->subtitle);
    fputs("</title><rect width='100%' height='100%' rx='8' fill='#fff'/>", out);

    if (form == GRAPH_WIDE) {
        put_text(&sheet, (struct graph_point){MARGIN, 28}, FONT + 5, "font-weight:bold;fill:" INK,
                 g->title);
        put_text(&sheet, (struct graph_point){MARGIN, 49}, FONT, "fill:" SOFT, g->subtitle);
    }
    put_axes(&sheet, &fitted, &x, &y);
    (void)put_legend(&sheet, g);

    for (size_t i = 0; i < g->n; i++) {
        put_series(out, &g->series[i], &x, &y);
    }
    fputs("</svg>", out);
}

void graph_deinit(struct graph *g)
{
    for (size_t i = 0; i < g->n; i++) {
        free(g->series[i].points);
    }
    free(g->series);
}
