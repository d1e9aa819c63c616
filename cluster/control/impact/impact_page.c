#include "cluster/control/impact/impact.h"

#include "cluster/control/impact/assumptions.h"
#include "cluster/control/impact/card.h"
#include "cluster/control/impact/impact_style.h"
#include "cluster/control/impact/wiring_svg.h"
#include "cluster/control/scenario/topology_text.h"
#include "cluster/recording/page.h"

#include <stdlib.h>
#include <string.h>

#define PAIRS_WITH_WORDS 8 /* servers; with more, a cell has room for a sign only */

static void element(FILE *f, const char *before, const char *text, const char *after)
{
    fputs(before, f);
    page_text(f, text);
    fputs(after, f);
}

/* Takes the text. */
static void write_lines(FILE *f, char *text)
{
    fputs("<pre>", f);
    for (char *rest = text; rest != NULL && *rest != '\0';) {
        element(f, "", strsep(&rest, "\n"), "\n");
    }
    fputs("</pre>", f);
    free(text);
}

static uint64_t critical(const struct study *s)
{
    uint64_t set = 0;
    STUDY_EACH (row, s) {
        set |= row->loss.kind == LOSS_SERVER && row->effect >= STUDY_PARTIAL ? row->loss.procs : 0;
    }
    return set;
}

static int64_t longest_ms(const struct study_row *row)
{
    int64_t ms = row->median[FIGURE_ROUTING_GAP];
    for (enum site_kind kind = 0; kind < SITE_KINDS; kind++) {
        const int64_t worst = row->median[figures_like(FIGURE_PHONES_MAX, kind)];
        ms = worst > ms ? worst : ms;
    }
    return ms;
}

static void write_harm(FILE *f, const struct study_row *row)
{
    element(f, "The loss of ", row->loss.title, " ");
    fprintf(f, "%s. ", phrase_harm(row).text);
}

/* `worst` has been named already; NULL: nothing stays down. */
static void write_servers(FILE *f, const struct study *s, const struct study_row *worst)
{
    uint64_t weak = critical(s);
    const char *end = ". ";
    if (worst != NULL && worst->loss.kind == LOSS_SERVER) {
        weak &= ~worst->loss.procs;
        end = " either. ";
    }
    if (weak != 0) {
        char names[DESIGN_NAMES_LEN];
        element(f, "The site does not recover by itself from the loss of ",
                design_names(&s->site, weak, " or ", names), end);
    }
    if (critical(s) == design_servers(&s->site)) {
        return;
    }

    int64_t longest = 0;
    STUDY_EACH (row, s) {
        const bool counts = row->loss.kind == LOSS_SERVER && row->effect == STUDY_RECOVERS;
        if (counts && longest_ms(row) > longest) {
            longest = longest_ms(row);
        }
    }

    if (worst == NULL) {
        fputs("<b>The site survives the loss of any one server</b>", f);
    } else {
        fprintf(f, "The site survives the loss of any %s server",
                critical(s) != 0 ? "other" : "one");
    }
    if (longest > 0) {
        fprintf(f, ", with interruptions of up to about %s", phrase_time(longest).text);
    }
    fputs(". ", f);
}

/* Every place; of the links, those that are unknown, and those to a place without servers. */
static void write_places(FILE *f, const struct study *s, const struct study_row *worst)
{
    STUDY_EACH (row, s) {
        const bool branch = (row->loss.procs & design_servers(&s->site)) == 0;
        const bool named = row->loss.kind == LOSS_PLACE || row->loss.island || branch;
        if (named && study_is_listed(row) && row != worst) {
            write_harm(f, row);
        }
    }
}

static void write_answer(FILE *f, const struct impact_site *site)
{
    const struct study_row *worst = study_worst(site->study);
    fputs("<p class=answer>", f);
    if (worst != NULL) {
        fputs("<b>", f);
        write_harm(f, worst);
        fputs("</b>", f);
    }

    write_servers(f, site->study, worst);
    write_places(f, site->study, worst);
    if (site->findings.n > 0) {
        fprintf(f, "The design has %s.", phrase_count(site->findings.n, "flaw").text);
    }
    fputs("</p>", f);
}

static void write_head(FILE *f, const struct impact *i)
{
    static const char *const meanings[STUDY_EFFECTS] = {
        "nobody notices", "service returns by itself", "a part stays down",
        "all routing or all phones stay down"};
    const struct study *s = i->site.study;
    uint32_t counts[STUDY_EFFECTS] = {0}, all = 0;
    STUDY_EACH (row, s) {
        counts[row->effect] += study_is_known(row);
        all += study_is_known(row);
    }
    element(f, "<header><p class=site>What happens when a server is lost</p><h1>", s->site.name,
            "</h1>");
    fprintf(f, "<p>%s · %u single losses computed on %.10s</p>", phrase_size(s).text, all, i->date);
    write_answer(f, &i->site);
    fputs("</header><div class=cards>", f);
    for (int effect = STUDY_OUTAGE; effect >= 0; effect--) {
        fprintf(f, "<div class=card><b>%u</b>", counts[effect]);
        card_effect(f, (enum study_effect)effect);
        fprintf(f, "<small>%s</small></div>", meanings[effect]);
    }
    fputs("</div>\n", f);
}

static void write_findings(FILE *f, const struct impact_site *site, bool named)
{
    element(f, named ? "<section class=long><h2>Findings for " : "<section class=long><h2>Findings",
            named ? site->label : "", "</h2>");
    if (site->findings.n == 0) {
        fprintf(f, "None. %s", phrase_no_findings(site->study));
    }
    fputs("<ol>", f);
    for (uint32_t n = 0; n < site->findings.n; n++) {
        const struct finding *one = &site->findings.at[n];
        element(f, "<li><p><b>", one->reason, "</b> ");
        element(f, "", one->harm, "</p><div class=change>");
        element(f, "<p><b>", one->change.text[0] != '\0' ? one->change.text : FINDINGS_NO_CHANGE,
                "</b> ");
        element(f, "", one->after, "</p>");
        write_lines(f, redesign_lines(&one->change));
        fputs("</div>", f);
    }
    fputs("</ol></section>\n", f);
}

static void write_cell(FILE *f, const char *label, struct phrase value)
{
    if (strcmp(value.text, "-") == 0 || strcmp(value.text, "0") == 0) {
        fputs("<td class=nil>–", f);
    } else {
        fprintf(f, "<td data-l='%s'>%s", label, value.text);
    }
}

static void write_figures(FILE *f, const struct study_row *row)
{
    if (row->loss.island) {
        fputs("<td colspan=5 class=why>Unified CM goes on as an island; the model does not.", f);
        return;
    }
    write_cell(f, "No routing", phrase_routing(row));
    write_cell(f, "Phones out", phrase_out(row, SITE_PHONES));
    write_cell(f, "Agents out", phrase_out(row, SITE_AGENTS));
    write_cell(f, "Calls dropped", phrase_number(row->median[FIGURE_CALLS_DROPPED]));
    write_cell(f, "Records missing", phrase_number(row->median[FIGURE_RECORDS_MISSING]));
}

static void write_matrix(FILE *f, const struct study *s)
{
    fputs("<section class=long><h2>Every single loss</h2><p class=lead>A time is that of the last "
          "phone or agent to come back. "
          "“Part” means that only the calls to some dialled numbers, or through some gateways, "
          "fail.</p><table "
          "class=matrix><thead><tr><th>Loss of<th>Effect"
          "<th>No routing<th>Phones out<th>Agents out<th>Calls dropped<th>Records missing<tbody>",
          f);
    const struct study_row *before = NULL;
    STUDY_EACH (row, s) {
        if (!study_is_listed(row)) {
            continue;
        }
        if (before == NULL || before->loss.kind != row->loss.kind) {
            fprintf(f, "<tr class=kind><th colspan=7>%s", loss_heading(row->loss.kind));
        }
        before = row;

        fputs("<tr><td>", f);
        card_link(f, s, row);
        fputs("<td>", f);
        card_result(f, row);
        write_figures(f, row);
    }
    fputs("</table></section>\n", f);
}

static void write_both(void *context, const struct study_row *one, const struct study_row *other)
{
    const struct study_row *rows[] = {one, other};
    element(context, "<tr><td>", (one != NULL ? one : other)->loss.title, "");
    for (int n = 0; n < 2; n++) {
        fputs("<td>", context);
        if (rows[n] != NULL) {
            card_result(context, rows[n]);
        }
        if (rows[n] == NULL || (rows[n]->effect == STUDY_RECOVERS && !rows[n]->loss.island)) {
            element(context, " ", phrase_brief(rows[n]).text, "");
        }
    }
}

static void write_against(FILE *f, const struct impact *i)
{
    write_findings(f, &i->against, true);
    element(f,
            "<section class=long><h2>The two designs, loss by loss</h2><p class=lead>A pause is a "
            "time without routing. Losses that neither design feels are left out. The rest of this "
            "page describes ",
            i->site.label, ".</p>");
    element(f, "<div class=scroll><table><thead><tr><th>Loss of<th>", i->site.label, "<th>");
    element(f, "", i->against.label, "<tbody>");
    study_compare(i->site.study, i->against.study, write_both, f);
    fputs("</table></div></section>\n", f);
}

static void write_pairs(FILE *f, const struct study *s)
{
    const uint64_t servers = design_servers(&s->site);
    const bool many = members_count(servers) > PAIRS_WITH_WORDS;
    const struct study_row *last = &s->rows[s->rows_n - 1];
    if (last->loss.kind != LOSS_PAIR || last->seeds == 0) {
        return;
    }
    fputs("<section><h2>Two servers at once</h2><p class=lead>Each cell is the loss of its row and "
          "its column, with one seed.",
          f);
    for (enum study_effect effect = 0; effect < STUDY_EFFECTS && many; effect++) {
        fputs(effect == 0 ? "<br>" : " ", f);
        card_effect(f, effect);
    }
    fprintf(f, "%s</p><div class=scroll><table class='pairs%s'>",
            many ? "" : " A time is the longest interruption.", many ? " many" : "");
    PROC_SET_EACH (id, servers & (servers - 1)) {
        element(f, "<tr><th>", topology_name(&s->site, id), "");
        PROC_SET_EACH (earlier, servers & (proc_set_of(id) - 1)) {
            const struct study_row *row = study_of(s, proc_set_of(id) | proc_set_of(earlier));
            fprintf(f, "<td class=e%d>%s", (int)row->effect,
                    many                            ? ""
                    : row->effect == STUDY_RECOVERS ? phrase_time(longest_ms(row)).text
                                                    : study_effect_text(row->effect));
        }
    }
    fputs("<tfoot><tr><th>", f);
    PROC_SET_EACH (id, servers) {
        element(f, "<th>",
                proc_id_some(proc_set_next(servers, id)) ? topology_name(&s->site, id) : "", "");
    }
    fputs("</table></div></section>\n", f);
}

static void write_cards(FILE *f, const struct study *s)
{
    fputs("<p class=paper>This is a summary. The HTML file also has a card for each loss, the "
          "timers, and the description of the site.</p><div class=detail><h2>Each loss in detail, "
          "worst first</h2><p class=lead>In a timeline, a solid bar is "
          "the share that is out of service; "
          "a pale bar is the share of phones on a backup. A phone or agent in a call counts as out "
          "from the end of that call.</p>\n",
          f);
    card_write_all(f, s);
    fputs("</div>", f);
}

static void write_basis(FILE *f, const struct study *s)
{
    json_t *assumptions = assumptions_list(s);
    fputs("<section><h2>Assumptions</h2><ul>", f);
    for (size_t n = 0; n < json_array_size(assumptions); n++) {
        element(f, "<li>", json_string_value(json_array_get(assumptions, n)), "");
    }
    json_decref(assumptions);
    fprintf(f,
            "</ul></section><section class=detail><h2>Timers (profile "
            "%s)</h2><table><tr><th>Timer<th>Value<th>Source",
            s->site.timers.profile);
    for (enum assumptions_timer timer = 0; timer < ASSUMPTIONS_TIMERS; timer++) {
        const struct assumptions b = assumptions_of(&s->site, timer);
        fprintf(f, "<tr><td>%s<td style=white-space:nowrap>%s<td><b>%s:</b> %s", b.name,
                b.value.text, b.source, b.reference);
    }
    fputs("</table></section>\n", f);
}

static void write_file(FILE *f, const char *name, const struct study *s)
{
    if (s != NULL) {
        fprintf(f, "<details><summary>%s</summary>", name);
        write_lines(f, topology_text_of(&s->site));
        fputs("</details>", f);
    }
}

void impact_page_write(FILE *f, const struct impact *i)
{
    const struct study *s = i->site.study;
    element(f,
            "<!doctype html><html lang=en><meta charset=utf-8><meta name=viewport "
            "content='width=device-width,initial-scale=1'><title>",
            s->site.name, ": what happens when a server is lost</title>");
    impact_style_write(f);
    fputs("<main>", f);
    write_head(f, i);
    write_findings(f, &i->site, i->against.study != NULL);
    if (i->against.study != NULL) {
        write_against(f, i);
    }
    write_matrix(f, s);
    fputs("<section><h2>Who is wired to whom</h2><p class=lead>Phones register with their first "
          "CallManager (solid) or a backup (dashed). "
          "Each side of a Peripheral Gateway (PG) uses the CTI Manager of one node. A thick grey "
          "line "
          "is a private network.</p>",
          f);
    wiring_svg_draw(f, &s->site, critical(s));
    fputs("</section>\n", f);
    write_pairs(f, s);
    write_cards(f, s);
    write_basis(f, s);
    fprintf(f,
            "<section><h2>How to compute it again</h2>rehome " REHOME_VERSION
            " computed this page on %.10s. %s A seed is one simulated run with its own random "
            "calls; seeds count from 1. "
            "The HTML file contains the description of the site; with it, this command gives the "
            "same figures: ",
            i->date, phrase_seeds(s).text);
    element(f, "<code>", i->again, "</code>");
    write_file(f, "site.yaml", s);
    write_file(f, "other.yaml", i->against.study);
    fputs("</section></main></html>\n", f);
}
