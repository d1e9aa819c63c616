#include "cluster/control/impact/headline.h"

#include "cluster/control/impact/loss_entries.h"
#include "cluster/control/impact/phrase.h"
#include "cluster/control/impact/short_names.h"
#include "cluster/control/terminal/memory.h"
#include "cluster/page/page.h"
#include "node/base/minmax.h"

/* The paragraph must leave room on the first sheet. */
#define BRANCHES_NAMED_MAX 3
#define PLACES_NAMED_MAX   4
#define SERVERS_NAMED_MAX  4

uint64_t headline_critical(const struct study *s)
{
    uint64_t set = 0;
    STUDY_EACH (row, s) {
        /* No guess changes which phones a known server takes with it. */
        const int64_t phones =
            row->median[FIGURE_PHONES_STRANDED] + row->median[FIGURE_PHONES_SRST];
        const bool known = !row->doubt.open || (phones > 0 && row->doubt.guess != GUESS_SERVER);
        if (row->loss.kind == LOSS_SERVER && row->effect >= STUDY_PARTIAL && known) {
            set |= row->loss.procs;
        }
    }
    return set;
}

static void write_harm(FILE *f, const struct study_row *row)
{
    fputs(phrase_lead(row), f);
    page_text(f, row->loss.title);
    fprintf(f, " %s. ", phrase_harm(row).text);
}

/* Names the critical servers, except `worst`, which the page has just described.
 * `worst` is NULL if no loss leaves anything down. */
static void write_servers(FILE *f, const struct study *s, const struct study_row *worst)
{
    uint64_t weak = headline_critical(s);
    const char *end = ". ";
    if (worst != NULL && worst->loss.kind == LOSS_SERVER) {
        weak &= ~worst->loss.procs;
        end = " either. ";
    }
    if (members_count(weak) > SERVERS_NAMED_MAX) {
        fprintf(f, "The site does not recover by itself from the loss of any of %u %s. ",
                members_count(weak), weak == headline_critical(s) ? "servers" : "other servers");
    } else if (weak != 0) {
        char names[DESIGN_NAMES_LEN];
        fputs("The site does not recover by itself from the loss of ", f);
        page_text(f, design_names(&s->site, weak, " or ", names));
        fputs(end, f);
    }
}

/* Says which losses of a server the site survives. With `leads`, the paragraph begins with it. */
static void write_survival(FILE *f, const struct study *s, bool leads)
{
    const uint64_t critical = headline_critical(s);
    bool survives = critical != design_servers(&s->site);
    int64_t longest = 0;
    STUDY_EACH (row, s) {
        if (row->loss.kind == LOSS_SERVER && (row->loss.procs & critical) == 0) {
            survives = survives && row->effect <= STUDY_RECOVERS;
            longest = max(longest, study_longest_ms(row));
        }
    }

    const bool guessed = doubt_about_design(&s->site);
    if (leads && guessed) {
        fputs("<b>No server is known to be a single point of failure.</b> ", f);
    }
    if (!survives) {
        return;
    }

    if (leads && !guessed) {
        fputs("<b>The site survives the loss of any one server</b>", f);
    } else {
        fprintf(f, "%s site survives the loss of any %s server",
                guessed ? "If the guesses are right, the" : "The", critical != 0 ? "other" : "one");
    }
    if (longest > 0) {
        fprintf(f, ", with interruptions of up to about %s", phrase_time(longest).text);
        if (!guessed && guess_has(s->site.guessed, GUESS_TIMERS)) {
            fputs(" if the phones use the default timers", f);
        }
    }
    fputs(". ", f);
}

static bool is_branch(const struct study *s, const struct study_row *row)
{
    return study_is_fact(row) && !loss_entries_is(&row->loss) && row->loss.procs != 0 &&
           (row->loss.procs & design_servers(&s->site)) == 0;
}

/* Describes the loss of every place, of each link that makes an island, and of each link to a place
 * without servers. Of those, many that harm nobody else get one sentence together. */
static void write_places(FILE *f, const struct study *s, const struct study_row *worst)
{
    uint32_t contained = 0;
    STUDY_EACH (row, s) {
        contained += is_branch(s, row) && !study_spreads(row) && row != worst;
    }

    const bool together = contained > BRANCHES_NAMED_MAX;
    uint32_t places = 0;
    STUDY_EACH (row, s) {
        const bool branch = is_branch(s, row) && (!together || study_spreads(row));
        const bool named = row->loss.kind == LOSS_PLACE || row->loss.island || branch;
        const bool told = row == worst || doubt_is_only_centre(&s->site, &row->loss);
        if (named && study_is_fact(row) && !told && ++places <= PLACES_NAMED_MAX) {
            write_harm(f, row);
        }
    }
    if (places > PLACES_NAMED_MAX) {
        fputs("The tables have the other places. ", f);
    }

    if (together) {
        fprintf(f, "When one of %u further places is cut off, only its own devices stay down. ",
                contained);
    }
    if (s->places_left_out > 0) {
        fprintf(f, "%s ", phrase_left_out(s).text);
    }
}

/* A place takes its own phones along, even if the rest of its loss is open. Names the largest. */
static void write_open_place(FILE *f, const struct study *s)
{
    const struct loss *largest = NULL;
    uint32_t most = 0;
    STUDY_EACH (row, s) {
        if (row->loss.kind == LOSS_PLACE && row->doubt.open && row->loss.phones > most) {
            largest = &row->loss;
            most = largest->phones;
        }
    }

    if (largest != NULL) {
        fputs("The loss of ", f);
        page_text(f, largest->title);
        fprintf(f, " takes at least the %s there. ", phrase_count(most, "phone").text);
    }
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

static void write_centre(FILE *f, const struct study *s, const struct study_row *worst)
{
    const struct study_row *centre = study_only_centre(s);
    if (centre == NULL || centre == worst) {
        return;
    }

    fprintf(f, "<b>%s of Unified CM stands in ", worst == NULL ? "But all" : "All");
    page_text(f, topology_proc_of(&s->site, proc_set_first(centre->loss.procs))->place);
    fprintf(f, ".</b> The loss of that place %s. ", phrase_harm(centre).text);
}

/* Writes the worst fact, and returns its loss; NULL: no fact leaves anything down. The only data
 * centre would hide every flaw, so it leads only as a finding. */
static const struct study_row *write_worst(FILE *f, const struct impact_site *site)
{
    const struct study_row *worst = study_worst(site->study, accepted_centre(site));

    /* A flaw can be a fact, although the whole result of its loss is not. */
    const struct finding *first = site->findings.n > 0 ? &site->findings.at[0] : NULL;
    if (first != NULL && first->row->doubt.open && (worst == NULL || !study_spreads(worst))) {
        fputs("<b>", f);
        page_text(f, first->reason);
        fputs(" </b>", f);
        page_text(f, first->harm);
        fputc(' ', f);
        return first->row;
    }

    if (worst != NULL) {
        fputs("<b>", f);
        write_harm(f, worst);
        fputs("</b>", f);
    }
    return worst;
}

char *headline_of(const struct impact_site *site)
{
    char *html = NULL;
    size_t length = 0;
    FILE *f = memory_text(&html, &length);
    fputs("<p class=answer>", f);

    const struct study_row *worst = write_worst(f, site);
    write_servers(f, site->study, worst);
    write_survival(f, site->study, worst == NULL);
    write_centre(f, site->study, worst);
    write_places(f, site->study, worst);
    write_open_place(f, site->study);
    if (design_kind(&site->study->site, PROC_PG) == 0) {
        fputs("This covers only Unified CM: the file has no contact centre, and Contact Center "
              "Express is not modelled. ",
              f);
    }

    for (size_t n = 0; n < json_array_size(site->warnings); n++) {
        fputs(IMPACT_WARNING, f);
        page_text(f, json_string_value(json_array_get(site->warnings, n)));
        fputs(". ", f);
    }
    if (site->findings.n > 0) {
        fprintf(f, "The design has %s.", phrase_count(site->findings.n, "flaw").text);
    }
    if (site->questions.n > 0) {
        fprintf(f, " The study leaves %s open.", phrase_count(site->questions.n, "question").text);
    }

    fputs("</p>", f);
    memory_end(f);
    short_names_apply(&site->study->site, html);
    return html;
}
