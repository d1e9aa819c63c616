#include "cluster/control/impact/card.h"

#include "cluster/control/impact/account.h"
#include "cluster/control/impact/wiring_svg.h"
#include "cluster/recording/page.h"

#include <ctype.h>

#define BAR_STEP 10 /* percent; the smallest outage is still seen */

struct card {
    FILE *f;
    const struct topology *site;
};

void card_effect(FILE *f, enum study_effect effect)
{
    fprintf(f, "<span class='pill e%d'>%s</span>", (int)effect, study_effect_text(effect));
}

void card_link(FILE *f, const struct study *s, const struct study_row *row)
{
    fprintf(f, "<a href=#l%d>", (int)(row - s->rows));
    page_text(f, row->loss.title);
    fputs("</a>", f);
}

/* A line never breaks between a number and its unit. */
static void write_sentences(FILE *f, const char *text)
{
    for (const char *c = text; *c != '\0'; c++) {
        const bool unit_follows = *c == ' ' && c > text && isdigit((unsigned char)c[-1]) &&
                                  (c[1] == '%' || (c[1] == 's' && !isalpha((unsigned char)c[2])));
        page_text(f, unit_follows ? "\u00a0" : (char[]){*c, '\0'});
    }
}

static void write_line(void *context, const char *topic, const char *text, uint32_t timers)
{
    const struct card *c = context;
    const char *before = "<small>";
    fprintf(c->f, "<dt>%s<dd>", topic);
    write_sentences(c->f, text);
    for (enum assumptions_timer timer = 0; timer < ASSUMPTIONS_TIMERS; timer++) {
        const struct assumptions b = assumptions_of(c->site, timer);
        if ((timers >> timer & 1) != 0) {
            fprintf(c->f, "%s%s %s (%s)", before, b.name, b.value.text, b.source);
            before = " · ";
        }
    }
    fputs(timers != 0 ? "</small>" : "", c->f);
}

/* `inverse`: the bar is what is missing from 100 percent. */
static void draw_bars(FILE *f, const uint8_t *percent, bool inverse, const char *class)
{
    int height = 0;
    bool begun = false;
    for (int i = 0; i <= FIGURES_POINTS; i++) {
        const int next =
            i == FIGURES_POINTS
                ? 0
                : ((inverse ? 100 - percent[i] : percent[i]) + BAR_STEP - 1) / BAR_STEP;
        if (next != height && !begun) {
            fprintf(f, "<path class=%s d='M0 10", class);
            begun = true;
        }
        if (next != height) {
            fprintf(f, "H%dV%d", i, 10 - next);
        }
        height = next;
    }
    fputs(begun ? "'/>" : "", f);
}

static void draw_lane(FILE *f, const struct figures *run, const char *label, enum gauge_kind kind)
{
    fprintf(f, "<b>%s</b>", label);
    for (int part = 0; part < 2; part++) {
        const struct figures_course *course = part == 0 ? &run->lost : &run->back;
        fprintf(f, "<svg viewBox='0 0 %d 10' preserveAspectRatio=none>", FIGURES_POINTS);
        if (kind == GAUGE_PHONES) {
            draw_bars(f, course->away, false, "away");
        }
        draw_bars(f, course->works[kind], true, "out");
        fputs("</svg>", f);
    }
}

static void draw_timeline(FILE *f, const struct topology *t, const struct figures *run)
{
    fputs("<div class=timeline role=img aria-label=Timeline>", f);
    if (design_routes(t)) {
        draw_lane(f, run, "Routing", GAUGE_NUMBERS);
    }
    draw_lane(f, run, "Phones", GAUGE_PHONES);
    if (t->agents_n > 0) {
        draw_lane(f, run, "Agents", GAUGE_AGENTS);
    }
    fprintf(f, "<b></b><p>loss<i>%s</i><i>%s</i><p>repair<i>+%s</i></div>",
            phrase_time(run->lost.length_us / 2000).text,
            phrase_time(run->lost.length_us / 1000).text,
            phrase_time(run->back.length_us / 1000).text);
}

void card_write(FILE *f, const struct study *s, const struct study_row *row)
{
    fprintf(f, "<article id=l%d class=e%d><h3>", (int)(row - s->rows), (int)row->effect);
    card_effect(f, row->effect);
    fputs("<span>The loss of <b>", f);
    page_text(f, row->loss.title);
    fprintf(f, "</b> %s.</span></h3><dl>", phrase_harm(row).text);
    account_tell(s, row, write_line, &(struct card){f, &s->site});
    fputs("</dl>", f);
    if (row->effect != STUDY_NONE) {
        fputs("<figure>", f);
        draw_timeline(f, &s->site, row->typical);
        wiring_svg_draw_loss(f, &s->site, &row->loss);
        fputs("</figure>", f);
    }
    fputs("</article>\n", f);
}
