#include "cluster/study/impact/phrase.h"

#include "cluster/study/impact/loss_entries.h"
#include "cluster/terminal/text.h"
#include "node/base/members.h"
#include "node/base/minmax.h"

#define BRIEF_MS 1000 /* beside a shorter interruption, dropped calls are the greater harm */

static const char *const nouns[SITE_KINDS] = {"phone", "gateway", "agent", "dialled number"};

struct phrase phrase_of(const char *format, ...)
{
    struct phrase p;
    va_list args;
    va_start(args, format);
    const int length = vsnprintf(p.text, sizeof p.text, format, args);
    va_end(args);
    ASSERT(length < PHRASE_LEN); /* callers pass only a few names and numbers */
    return p;
}

struct phrase phrase_time(int64_t ms)
{
    const double seconds = (double)ms / 1000;
    if (ms == LOSS_COST_NEVER) {
        return phrase_of("never");
    }
    if (ms > 0 && ms < 100) {
        return phrase_of("%d ms", (int)ms);
    }
    if (ms < 1000) {
        return phrase_of("%.1g s", seconds);
    }
    if (ms < 10000) {
        return phrase_of("%.2g s", seconds);
    }
    if (ms < 300000) {
        return phrase_of("%.0f s", seconds);
    }
    return phrase_of("%.0f min", (double)ms / 60000);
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
    return loss_cost_is_time(figure) ? phrase_time(value) : phrase_number(value);
}

bool phrase_varies(const struct study_row *row, enum figure figure)
{
    return strcmp(phrase_figure(figure, row->min[figure]).text,
                  phrase_figure(figure, row->max[figure]).text) != 0;
}

struct phrase phrase_range(const struct study_row *row, enum figure figure)
{
    const struct phrase low = phrase_figure(figure, row->min[figure]);
    if (!phrase_varies(row, figure)) {
        return low;
    }
    return phrase_of("%s to %s", low.text, phrase_figure(figure, row->max[figure]).text);
}

const char *phrase_lead(const struct study_row *row)
{
    const struct guess_doubt doubt = row->doubt;
    const bool figures =
        row->effect <= STUDY_RECOVERS && (doubt.routing || doubt.phones || doubt.agents);
    return doubt.effect || figures ? "If the guesses are right, the loss of " : "The loss of ";
}

struct phrase phrase_effect(const struct study_row *row)
{
    return phrase_of("%s%s", study_effect_text(row->effect), row->doubt.effect ? "?" : "");
}

const char *phrase_noun(enum site_kind kind)
{
    return nouns[kind];
}

struct phrase phrase_calls(const struct study_row *row, enum figure figure)
{
    if (row->median[figure] == 0) {
        return phrase_of("-");
    }
    return row->calls_guessed ? phrase_of("some") : phrase_number(row->median[figure]);
}

static struct phrase joined(struct phrase first, struct phrase second)
{
    const bool both = first.text[0] != '\0' && second.text[0] != '\0';
    return phrase_of("%s%s%s", first.text, both ? " and " : "", second.text);
}

/* "12 phones out of service and 850 phones in SRST"; empty if none stays out. */
static struct phrase phones_left(const int64_t *of)
{
    struct phrase p = {""};
    if (of[FIGURE_PHONES_STRANDED] > 0) {
        p = phrase_of("%s out of service", phrase_count(of[FIGURE_PHONES_STRANDED], "phone").text);
    }
    if (of[FIGURE_PHONES_SRST] > 0) {
        p = joined(p, phrase_of("%s in SRST", phrase_count(of[FIGURE_PHONES_SRST], "phone").text));
    }
    return p;
}

/* The first of gateways, agents and dialled numbers of which some stay out; or empty. */
static struct phrase others_left(const struct study_row *row)
{
    for (enum site_kind kind = SITE_GATEWAYS; kind < SITE_KINDS; kind++) {
        const int64_t n = row->median[loss_cost_like(FIGURE_PHONES_STRANDED, kind)];
        if (n > (kind == SITE_GATEWAYS ? row->loss.rerouted : 0)) {
            return phrase_of("%s out of service", phrase_count(n, nouns[kind]).text);
        }
    }
    return phrase_of("%s", "");
}

static struct phrase lasting_harm(const struct study_row *row, bool with_phones)
{
    const int64_t *of = row->median;
    const bool stops = of[FIGURE_ROUTING_GAP] == LOSS_COST_NEVER;
    const bool by_hand =
        of[FIGURE_LEFT_AGENTS] > 0 && of[FIGURE_PHONES_STRANDED] + of[FIGURE_PHONES_SRST] == 0;

    struct phrase left = {""};
    if (!stops && (!with_phones || of[FIGURE_PHONES_STRANDED] == 0)) {
        left = others_left(row);
    }
    if (with_phones) {
        left = joined(left, phones_left(of));
    }
    if (!stops && row->channels.lacking > 0) {
        const struct loss_channels c = row->channels;
        left = joined(
            left,
            phrase_of("only %s", phrase_share(c.left, c.left + c.lacking, "needed channel").text));
    }

    struct phrase p = phrase_of("%s", stops ? "stops all routing" : "");
    if (left.text[0] != '\0') {
        p = joined(p, phrase_of("leaves %s", left.text));
    }
    if (of[FIGURE_GATEWAYS_UNROUTED] > 0 && !stops && !by_hand) {
        const struct phrase gateways = phrase_count(of[FIGURE_GATEWAYS_UNROUTED], "gateway");
        p = joined(p, phrase_of("stops the calls through %s", gateways.text));
    }
    return phrase_of("%s until %s", p.text, by_hand ? "the agents log in" : "the repair");
}

struct phrase phrase_known_harm(const struct study_row *row)
{
    if (row->doubt.phones_known) {
        return phrase_of("leaves %s until the repair", phones_left(row->median).text);
    }
    return lasting_harm(row, true);
}

struct phrase phrase_open_harm(const struct study_row *row)
{
    return lasting_harm(row, !row->doubt.phones_known);
}

/* The interruption that matters most; empty if none is felt. */
static struct phrase interruption(const struct study_row *row)
{
    const int64_t *of = row->median;
    const int64_t longest = study_longest_ms(row);
    if (longest == 0) {
        return phrase_of("%s", "");
    }

    const int64_t gap = loss_cost_felt(of[FIGURE_ROUTING_GAP]);
    if (2 * gap > of[FIGURE_PHONES_MAX] && (gap >= BRIEF_MS || 2 * gap > longest)) {
        return phrase_of("pauses routing for %s", phrase_time(gap).text);
    }

    for (enum site_kind kind = 0; kind < SITE_KINDS; kind++) {
        const int64_t *users = &of[loss_cost_like(FIGURE_PHONES_HIT, kind)];
        const int64_t ms = loss_cost_felt(users[FIGURE_PHONES_MAX]);
        if (ms >= BRIEF_MS || 2 * ms > longest) {
            const int64_t n = users[FIGURE_PHONES_HIT] - users[FIGURE_PHONES_STRANDED];
            return phrase_of("interrupts %s for up to %s", phrase_count(n, nouns[kind]).text,
                             phrase_time(ms).text);
        }
    }
    return phrase_of("stops the calls through some gateways for %s", phrase_time(longest).text);
}

/* The effect of a loss that interrupts nobody. */
static struct phrase slight_harm(const struct study_row *row)
{
    const int64_t *of = row->median;
    if (study_moved(row->typical) > 0) {
        return phrase_of("moves %s to a backup without a pause",
                         phrase_count(study_moved(row->typical), "phone").text);
    }
    if (of[FIGURE_LOGGED_OUT] > 0) {
        return phrase_of("logs out %s for a moment",
                         phrase_count(of[FIGURE_LOGGED_OUT], "agent").text);
    }

    const int64_t calls =
        of[FIGURE_CALLS_DROPPED] + of[FIGURE_CALLS_PRESERVED] + of[FIGURE_CALLS_KEPT];
    const int64_t records =
        of[FIGURE_RECORDS_CUT] + of[FIGURE_RECORDS_DOUBLED] + of[FIGURE_RECORDS_MISSING];
    return phrase_of("affects only %s",
                     calls == 0 && records > 0 ? "call records" : "calls in progress");
}

struct phrase phrase_harm(const struct study_row *row)
{
    if (row->effect >= STUDY_PARTIAL) {
        return row->doubt.effect ? lasting_harm(row, true) : phrase_known_harm(row);
    }
    if (row->effect == STUDY_NONE) {
        return phrase_of("has no measurable effect on callers or agents");
    }

    struct phrase p = interruption(row);
    const int64_t dropped = row->median[FIGURE_CALLS_DROPPED];
    const bool splits = row->typical->split_brain;
    if (dropped > 0 && (splits || study_longest_ms(row) < BRIEF_MS) &&
        !loss_entries_is(&row->loss)) {
        const struct phrase calls = phrase_count(dropped, "call");
        p = joined(p, phrase_of("drops %s", row->calls_guessed ? "some calls" : calls.text));
    }
    if (splits) {
        return phrase_of("%s%ssplits the controller", p.text, p.text[0] != '\0' ? ", and " : "");
    }
    return p.text[0] != '\0' ? p : slight_harm(row);
}

static struct phrase marked(struct phrase cell, const char *nothing, bool guessed)
{
    if (!guessed) {
        return cell;
    }
    return phrase_of("%s?", cell.text[0] == '-' ? nothing : cell.text);
}

static struct phrase users_out(const struct study_row *row, enum site_kind kind)
{
    const int64_t *of = &row->median[loss_cost_like(FIGURE_PHONES_HIT, kind)];
    if (kind == SITE_PHONES && of[FIGURE_PHONES_STRANDED] > 0 && of[FIGURE_PHONES_SRST] > 0) {
        return phrase_of("%s out, %s SRST", phrase_number(of[FIGURE_PHONES_STRANDED]).text,
                         phrase_number(of[FIGURE_PHONES_SRST]).text);
    }
    if (of[FIGURE_PHONES_STRANDED] > 0) {
        return phrase_of("%s stay out", phrase_number(of[FIGURE_PHONES_STRANDED]).text);
    }
    if (kind == SITE_PHONES && of[FIGURE_PHONES_SRST] > 0) {
        return phrase_of("%s in SRST", phrase_number(of[FIGURE_PHONES_SRST]).text);
    }
    if (loss_cost_felt(of[FIGURE_PHONES_MAX]) > 0) {
        return phrase_of("%s for %s", phrase_number(of[FIGURE_PHONES_HIT]).text,
                         phrase_time(of[FIGURE_PHONES_MAX]).text);
    }
    return phrase_of("-");
}

struct phrase phrase_out(const struct study_row *row, enum site_kind kind)
{
    return marked(users_out(row, kind), "none",
                  kind == SITE_PHONES ? row->doubt.phones : row->doubt.agents);
}

static struct phrase routing_out(const struct study_row *row)
{
    const struct study_routing routing = study_routing_of(row);
    const char *part = routing.part ? "part " : "";
    if (routing.ms == LOSS_COST_NEVER) {
        return phrase_of("%sstops", part);
    }
    if (routing.ms > 0) {
        return phrase_of("%s%s", part, phrase_time(routing.ms).text);
    }
    return phrase_of("-");
}

struct phrase phrase_routing(const struct study_row *row)
{
    return marked(routing_out(row), "no pause", row->doubt.routing);
}

struct phrase phrase_brief(const struct study_row *row)
{
    if (row == NULL) {
        return phrase_of("not in this design");
    }

    const bool felt = loss_cost_felt(row->median[FIGURE_PHONES_MAX]) > 0;
    const int64_t phones = felt ? row->median[FIGURE_PHONES_HIT] : 0;
    const struct phrase routing = phrase_routing(row);
    const bool pauses = study_routing_of(row).ms > 0;
    if (row->effect != STUDY_RECOVERS || (!pauses && phones <= 0)) {
        return phrase_effect(row);
    }

    if (phones <= 0) {
        return phrase_of("%s pause", routing.text);
    }
    if (!pauses) {
        return phrase_of("%s out", phrase_count(phones, "phone").text);
    }
    return phrase_of("%s pause, %s out", routing.text, phrase_count(phones, "phone").text);
}

struct phrase phrase_size(const struct study *s)
{
    const struct topology *t = &s->site;
    const uint32_t guessed = members_count(guess_doubt_servers(t, GUESS_SERVER));
    const uint32_t known = members_count(design_servers(t)) - guessed;
    const char *agent = guess_has(t->guessed, GUESS_AGENTS) ? "guessed agent" : "agent";

    struct phrase size = phrase_count(t->phones_n, "phone");
    if (topology_agents_total(t) > 0) {
        size = phrase_of("%s, %s", size.text, phrase_count(topology_agents_total(t), agent).text);
    }
    size = phrase_of("%s, %s", size.text, phrase_count(known, "server").text);
    return guessed > 0 ? joined(size, phrase_count(guessed, "guessed one")) : size;
}

const char *phrase_no_findings(const struct study *s)
{
    if (study_only_centre(s) != NULL) {
        return "Apart from the one data centre, what is known shows no flaw.";
    }
    if (guess_doubt_about_design(&s->site)) {
        return "What is known shows no flaw, but the answers to the questions may.";
    }

    /* Any other loss that spreads is a finding. */
    STUDY_EACH (row, s) {
        if (study_is_listed(row) && study_spreads(row)) {
            return "In the single losses that are modelled, something stays down only in the "
                   "affected place, or when a whole network between data centres is lost.";
        }
    }

    STUDY_EACH (row, s) {
        if (study_is_listed(row) && study_known_harm(row) > 0) {
            return "In the single losses that are modelled, only the devices and agents in the "
                   "affected place stay down.";
        }
    }
    return "The site recovers by itself from every single loss that is modelled.";
}

struct phrase phrase_seeds(const struct study *s)
{
    uint32_t least = UINT32_MAX;
    uint32_t most = 0;
    int64_t spread = 0;
    STUDY_EACH (row, s) {
        if (study_is_single(row) || row->seeds > 1) {
            least = min(least, row->seeds);
            most = max(most, row->seeds);
            spread = max(spread, study_spread_ms(row));
        }
    }

    if (most <= 1) {
        return phrase_of("The figures come from one seed, so their spread is unknown.");
    }

    const struct phrase seeds =
        least < most ? phrase_of("%u to %u", least, most) : phrase_number(most);
    return phrase_of("Of %s seeds, those with the worst effect give each median. Times of "
                     "phones, agents and routing vary by at most %s.",
                     seeds.text, phrase_time(max(spread, LOSS_COST_FELT_MS)).text);
}

struct phrase phrase_left_out(const struct study *s)
{
    if (s->places_left_out == 0) {
        return phrase_of("%s", "");
    }
    return phrase_of(
        "The loss of %s is not computed; the others have servers, or a larger share of "
        "the devices or of a skill group.",
        phrase_count(s->places_left_out, "more place").text);
}

struct phrase phrase_twins(const struct study_row *row)
{
    if (row->loss.twins == 0) {
        return phrase_of("%s", "");
    }
    return phrase_of("%s stands for %s equal branches.", row->loss.id,
                     phrase_number(row->loss.twins + 1).text);
}
