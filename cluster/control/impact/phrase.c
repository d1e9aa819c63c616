#include "cluster/control/impact/phrase.h"

#include "cluster/control/terminal/text.h"
#include "node/base/members.h"

static const char *const nouns[SITE_KINDS] = {"phone", "gateway", "agent", "dialled number"};

struct phrase phrase_of(const char *format, ...)
{
    struct phrase p;
    va_list args;
    va_start(args, format);
    const int length = vsnprintf(p.text, sizeof p.text, format, args);
    va_end(args);
    ASSERT(length < PHRASE_LEN); /* it has a few names and numbers */
    return p;
}

struct phrase phrase_time(int64_t ms)
{
    return ms == FIGURES_NEVER  ? phrase_of("never")
           : ms > 0 && ms < 100 ? phrase_of("%d ms", (int)ms)
           : ms < 10000         ? phrase_of("%.*g s", ms < 1000 ? 1 : 2, (double)ms / 1000)
           : ms < 300000        ? phrase_of("%.0f s", (double)ms / 1000)
                                : phrase_of("%.0f min", (double)ms / 60000);
}

struct phrase phrase_number(int64_t n)
{
    struct phrase groups = {""};
    for (; n >= 1000; n /= 1000) {
        groups = phrase_of(",%03d%s", (int)(n % 1000), groups.text);
    }
    return phrase_of("%d%s", (int)n, groups.text);
}

struct phrase phrase_count(int64_t n, const char *noun)
{
    return phrase_of("%s %s%s", phrase_number(n).text, noun, n == 1 ? "" : "s");
}

struct phrase phrase_share(int64_t n, int64_t all, const char *noun)
{
    if (all == 1) {
        return phrase_of("the only %s", noun);
    }
    if (n == all) {
        return phrase_of("all %s", phrase_count(all, noun).text);
    }
    return phrase_of("%s of the %s", phrase_number(n).text, phrase_count(all, noun).text);
}

struct phrase phrase_devices(int64_t phones, int64_t gateways)
{
    if (gateways == 0) {
        return phrase_count(phones, "phone");
    }
    if (phones == 0) {
        return phrase_count(gateways, "gateway");
    }
    return phrase_of("%s and %s", phrase_count(phones, "phone").text,
                     phrase_count(gateways, "gateway").text);
}

struct phrase phrase_figure(enum figure figure, int64_t value)
{
    return figures_is_time(figure) ? phrase_time(value) : phrase_number(value);
}

struct phrase phrase_range(const struct study_row *row, enum figure figure)
{
    const struct phrase min = phrase_figure(figure, row->min[figure]),
                        max = phrase_figure(figure, row->max[figure]);
    return strcmp(min.text, max.text) == 0 ? min : phrase_of("%s to %s", min.text, max.text);
}

static struct phrase lasting_harm(const int64_t *of)
{
    const bool stops = of[FIGURE_ROUTING_GAP] == FIGURES_NEVER;
    const bool by_hand = of[FIGURE_LEFT_AGENTS] > 0 && of[FIGURE_PHONES_STRANDED] == 0;
    struct phrase p = phrase_of("%s", stops ? "stops all routing" : "");
    for (enum site_kind kind = 0; kind < (stops ? SITE_GATEWAYS : SITE_KINDS); kind++) {
        const int64_t n = of[figures_like(FIGURE_PHONES_STRANDED, kind)];
        if (n > 0) {
            p = phrase_of("%s%sleaves %s out of service", p.text, stops ? " and " : "",
                          phrase_count(n, nouns[kind]).text);
            break;
        }
    }
    return phrase_of("%s until %s", p.text, by_hand ? "the agents log in" : "the repair");
}

struct phrase phrase_harm(const struct study_row *row)
{
    const int64_t *of = row->median;
    if (row->loss.island) {
        return phrase_of("is " PHRASE_NOT_MODELLED);
    }
    if (row->effect >= STUDY_PARTIAL) {
        return lasting_harm(of);
    }
    if (of[FIGURE_ROUTING_GAP] > 0 && 2 * of[FIGURE_ROUTING_GAP] > of[FIGURE_PHONES_MAX]) {
        return phrase_of("pauses routing for %s", phrase_time(of[FIGURE_ROUTING_GAP]).text);
    }
    for (enum site_kind kind = 0; kind < SITE_KINDS; kind++) {
        const int64_t n = of[figures_like(FIGURE_PHONES_HIT, kind)];
        if (n > 0) {
            return phrase_of("interrupts %s for up to %s", phrase_count(n, nouns[kind]).text,
                             phrase_time(of[figures_like(FIGURE_PHONES_MAX, kind)]).text);
        }
    }
    return phrase_of("%s", row->effect == STUDY_NONE
                               ? "has no measurable effect on callers or agents"
                               : "affects only calls in progress");
}

struct phrase phrase_out(const struct study_row *row, enum site_kind kind)
{
    const int64_t *of = &row->median[figures_like(FIGURE_PHONES_HIT, kind)];
    return of[FIGURE_PHONES_STRANDED] > 0
               ? phrase_of("%s stay out", phrase_number(of[FIGURE_PHONES_STRANDED]).text)
           : of[FIGURE_PHONES_HIT] > 0
               ? phrase_of("%s for %s", phrase_number(of[FIGURE_PHONES_HIT]).text,
                           phrase_time(of[FIGURE_PHONES_MAX]).text)
               : phrase_of("-");
}

struct phrase phrase_routing(const struct study_row *row)
{
    const int64_t *of = row->median;
    const int64_t gap = of[FIGURE_ROUTING_GAP];
    if (gap == FIGURES_NEVER) {
        return phrase_of("stops");
    }
    if (of[FIGURE_NUMBERS_STRANDED] + of[FIGURE_GATEWAYS_STRANDED] > 0) {
        return phrase_of("part stops");
    }

    int64_t part = of[FIGURE_NUMBERS_MAX];
    if (of[FIGURE_GATEWAYS_MAX] > part) {
        part = of[FIGURE_GATEWAYS_MAX];
    }
    if (part > 2 * gap) {
        return phrase_of("part %s", phrase_time(part).text);
    }
    return gap > 0 ? phrase_time(gap) : phrase_of("-");
}

struct phrase phrase_brief(const struct study_row *row)
{
    if (row != NULL && row->loss.island) {
        return phrase_of(PHRASE_NOT_MODELLED);
    }
    if (row == NULL || row->effect != STUDY_RECOVERS) {
        return phrase_of("%s", row != NULL ? study_effect_text(row->effect) : "not in this design");
    }
    const bool phones = row->median[FIGURE_PHONES_HIT] > 0;
    const struct phrase routing = phrase_routing(row),
                        out = phrase_of("%s out",
                                        phrase_count(row->median[FIGURE_PHONES_HIT], "phone").text);
    if (routing.text[0] == '-') {
        return phones ? out : phrase_of("%s", study_effect_text(row->effect));
    }
    return phrase_of("%s pause%s%s", routing.text, phones ? ", " : "", phones ? out.text : "");
}

struct phrase phrase_size(const struct study *s)
{
    const struct topology *t = &s->site;
    return phrase_of("%s, %s, %s",
                     phrase_count(topology_devices(t) - t->gateways_n - t->dialled_n, "phone").text,
                     phrase_count(topology_agents_total(t), "agent").text,
                     phrase_count(members_count(design_servers(t)), "server").text);
}

const char *phrase_no_findings(const struct study *s)
{
    if (study_worst(s) != NULL) {
        return "In the single losses that are modelled, only the devices and agents in the "
               "affected place stay down.";
    }
    return "The site recovers by itself from every single loss that is modelled.";
}

struct phrase phrase_seeds(const struct study *s)
{
    uint32_t least = UINT32_MAX, most = 0;
    int64_t spread = 0;
    STUDY_EACH (row, s) {
        if (study_is_single(row) || row->seeds > 1) {
            least = row->seeds < least ? row->seeds : least;
            most = row->seeds > most ? row->seeds : most;
            spread = study_spread_ms(row) > spread ? study_spread_ms(row) : spread;
        }
    }
    if (most <= 1) {
        return phrase_of("The figures come from one seed, so their spread is unknown.");
    }
    const struct phrase seeds =
        least < most ? phrase_of("%u to %u", least, most) : phrase_number(most);
    return phrase_of("Each figure is the median of %s seeds. The times of phones, agents and "
                     "routing differ between seeds by at most %s.",
                     seeds.text, phrase_time(spread).text);
}
