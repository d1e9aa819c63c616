#include "cluster/study/impact/headline.h"

#include "cluster/study/impact/phrase.h"
#include "cluster/study/impact/short_names.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/web/page/page.h"
#include "node/base/minmax.h"

#include <stdarg.h>

#define SENTENCES_MAX     3
#define SERVERS_NAMED_MAX 4

struct headline {
    FILE *f;
    const struct study *study;
    const struct design_findings *findings;
    const struct study_row *worst; /* NULL: no single loss is known to leave anything down */
    uint32_t sentences;
};

uint64_t headline_critical(const struct study *s)
{
    uint64_t set = 0;
    STUDY_EACH (row, s) {
        if (row->loss.kind == LOSS_SERVER && study_known_harm(row) > 0) {
            set |= row->loss.procs;
        }
    }
    return set;
}

/* Writes a sentence if there is room for it. The first is bold. */
__attribute__((format(printf, 2, 3))) static void say(struct headline *h, const char *format, ...)
{
    if (h->sentences == SENTENCES_MAX) {
        return;
    }

    char text[DESIGN_FINDINGS_TEXT_LEN + PHRASE_LEN];
    va_list args;
    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);

    const bool first = h->sentences++ == 0;
    fputs(first ? "<b>" : " ", h->f);
    page_text(h->f, text);
    fputs(first ? "</b>" : "", h->f);
}

/* The loss of the only data centre, if no finding is about it; else NULL. */
static const struct study_row *accepted_centre(const struct impact_site *site)
{
    const struct study_row *centre = study_only_centre(site->study);
    for (uint32_t i = 0; i < site->findings.n; i++) {
        if (site->findings.at[i].row == centre) {
            return NULL;
        }
    }
    return centre;
}

/* The only data centre would hide every flaw, so it leads only as a finding. */
static const struct study_row *worst_single(const struct impact_site *site)
{
    const struct study_row *centre = accepted_centre(site);
    const struct study_row *worst = NULL;
    int64_t most = 0;
    STUDY_EACH (row, site->study) {
        if (study_is_listed(row) && !row->loss.several && row != centre &&
            study_known_harm(row) > most) {
            worst = row;
            most = study_known_harm(row);
        }
    }
    return worst;
}

static void say_finding(struct headline *h)
{
    const struct design_findings *all = h->findings;
    if (all->n == 1) {
        say(h, "The design has 1 flaw: %s", all->at[0].reason);
    } else if (all->n > 1) {
        say(h, "The first of %u flaws: %s", all->n, all->at[0].reason);
    }
}

static void say_centre(struct headline *h)
{
    const struct study_row *centre = study_only_centre(h->study);
    if (centre != NULL && centre != h->worst) {
        say(h, "All of Unified CM stands in %s, whose loss %s.",
            topology_proc_of(&h->study->site, proc_set_first(centre->loss.procs))->place,
            phrase_harm(centre).text);
    }
}

static void say_survival(struct headline *h, uint64_t critical)
{
    const struct topology *t = &h->study->site;
    bool survives = critical != design_servers(t);
    int64_t longest = 0;
    STUDY_EACH (row, h->study) {
        const bool server = row->loss.kind == LOSS_SERVER || row->loss.kind == LOSS_CVP;
        if (server && (row->loss.procs & critical) == 0) {
            survives = survives && row->effect <= STUDY_RECOVERS;
            longest = max(longest, study_longest_ms(row));
        }
    }

    const bool guessed = guess_doubt_about_design(t);
    if (h->sentences == 0 && guessed) {
        say(h, "No server is known to be a single point of failure.");
    }
    if (!survives) {
        return;
    }

    struct phrase pause = {""};
    if (longest > 0) {
        const bool timers = !guessed && guess_has(t->guessed, GUESS_TIMERS);
        pause = phrase_of(", with interruptions of up to about %s%s", phrase_time(longest).text,
                          timers ? " if the phones use the default timers" : "");
    }
    say(h, "%s site survives the loss of any %s server%s.",
        guessed ? "If the guesses are right, the" : "The", critical != 0 ? "other" : "one",
        pause.text);
}

/* Names the critical servers, unless the worst loss is that of the only one. */
static void say_servers(struct headline *h)
{
    const uint64_t critical = headline_critical(h->study);
    const bool told =
        h->worst != NULL && h->worst->loss.kind == LOSS_SERVER && h->worst->loss.procs == critical;
    if (critical == 0 || told) {
        say_survival(h, critical);
    } else if (members_count(critical) > SERVERS_NAMED_MAX) {
        say(h, "The site does not recover by itself from the loss of any of %u servers.",
            members_count(critical));
    } else {
        char names[DESIGN_NAMES_LEN];
        say(h, "The site does not recover by itself from the loss of %s.",
            design_names(&h->study->site, critical, " or ", names));
    }
}

static void write_notes(FILE *f, const struct impact_site *site)
{
    if (design_kind(&site->study->site, PROC_PG) == 0) {
        fputs("<p class=note>This covers only Unified CM: the file has no contact centre, and "
              "Contact Center Express is not modelled.</p>",
              f);
    }
    if (site->study->places_left_out > 0) {
        fprintf(f, "<p class=note>%s</p>", phrase_left_out(site->study).text);
    }
    for (size_t n = 0; n < json_array_size(site->warnings); n++) {
        fputs("<p class=note>" IMPACT_WARNING, f);
        page_text(f, json_string_value(json_array_get(site->warnings, n)));
        fputs(".</p>", f);
    }
}

char *headline_of(const struct impact_site *site)
{
    char *html = NULL;
    size_t length = 0;
    struct headline h = {.f = memory_text(&html, &length),
                         .study = site->study,
                         .findings = &site->findings,
                         .worst = worst_single(site)};

    fputs("<p class=answer>", h.f);
    if (h.worst != NULL) {
        say(&h, "The loss of %s %s.", h.worst->loss.title, phrase_known_harm(h.worst).text);
    }

    const bool flawed = site->findings.n > 0 && !site->findings.at[0].row->loss.several;
    const bool servers_lead = h.worst == NULL && !flawed;
    if (servers_lead) {
        say_servers(&h);
    }
    say_finding(&h);
    say_centre(&h);
    if (!servers_lead) {
        say_servers(&h);
    }
    fputs("</p>", h.f);

    write_notes(h.f, site);
    memory_text_end(h.f);
    short_names_apply(&site->study->site, html);
    return html;
}
