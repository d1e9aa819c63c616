#include "cluster/study/impact/impact.h"

#include "cluster/site/topology_text.h"
#include "cluster/study/impact/assumptions.h"
#include "cluster/study/impact/card.h"
#include "cluster/study/impact/headline.h"
#include "cluster/study/impact/short_names.h"
#include "cluster/study/impact/summary_sheet.h"
#include "cluster/study/impact/wiring_svg.h"
#include "cluster/web/page/page.h"
#include "cluster/web/page/page_style.h"

#include <stdlib.h>
#include <string.h>

#define PAIRS_WITH_WORDS 8 /* with more servers, a cell of the pairs table shows only a sign */

/* The files of these names in this folder, embedded by CMakeLists.txt. */
extern const char impact_prose_html[];
extern const char impact_summary_css[]; /* the four effects, the header, the findings, the tables */
extern const char impact_cards_css[];   /* the cards and their two pictures */
extern const char impact_media_css[];   /* narrow screens and A4 paper */

static void write_prose(FILE *f, const char *name, const char *const values_or_null[])
{
    page_fragment_of(f, impact_prose_html, name, values_or_null);
}

static void element(FILE *f, const char *before, const char *text, const char *after)
{
    fputs(before, f);
    page_text(f, text);
    fputs(after, f);
}

/* Writes `text` as a <pre> element, and frees it. */
static void write_lines(FILE *f, char *text)
{
    fputs("<pre>", f);
    for (char *rest = text; rest != NULL && *rest != '\0';) {
        element(f, "", strsep(&rest, "\n"), "\n");
    }
    fputs("</pre>", f);
    free(text);
}

static void write_head(FILE *f, const struct impact *i, const char *answer)
{
    const struct study *s = i->site.study;
    const char *const meanings[STUDY_EFFECTS] = {
        "the figures show no harm", "harm, but nothing stays down", "a part stays down",
        design_routes(&s->site) ? "all routing or all phones stay down" : "all phones stay down"};
    uint32_t counts[STUDY_EFFECTS] = {0};
    uint32_t all = 0;
    uint32_t open = 0;
    STUDY_EACH (row, s) {
        counts[row->effect] += study_is_listed(row) && !row->doubt.effect;
        open += study_is_listed(row) && row->doubt.effect;
        all += study_is_listed(row);
    }

    write_prose(f, "header",
                (const char *[]){s->site.name, phrase_size(s).text, phrase_of("%u", all).text,
                                 phrase_of("%.10s", i->date).text});
    fputs(answer, f);

    fputs("</header><div class=cards>", f);
    for (int effect = STUDY_OUTAGE; effect >= 0; effect--) {
        fprintf(f, "<div class=card><b>%u</b>", counts[effect]);
        card_effect(f, (enum study_effect)effect);
        fprintf(f, "<small>%s</small></div>", meanings[effect]);
    }
    if (open > 0) {
        write_prose(f, "open", (const char *[]){phrase_number(open).text});
    }
    fputs("</div>\n", f);
}

static void write_findings(FILE *f, const struct impact_site *site, bool named)
{
    fputs("<section class=long><h2>Findings and their changes", f);
    if (named) {
        element(f, ", for ", site->label, "");
    }
    fputs("</h2>", f);
    if (site->findings.n == 0) {
        fprintf(f, "None. %s", phrase_no_findings(site->study));
    }

    fputs("<ol>", f);
    for (uint32_t n = 0; n < site->findings.n; n++) {
        const struct finding *one = &site->findings.at[n];
        element(f, "<li><p><b>", one->reason, "</b> ");
        element(f, "", one->harm, "</p><div class=change>");
        element(f, "<p><b>",
                one->change.text[0] != '\0' ? one->change.text : DESIGN_FINDINGS_NO_CHANGE,
                "</b> ");
        element(f, "", one->after, "</p>");
        write_lines(f, redesign_lines(&one->change));
        fputs("</div>", f);
    }
    fputs("</ol></section>\n", f);
}

static void write_questions(FILE *f, const struct impact_site *site)
{
    const struct questions *all = &site->questions;
    if (all->n == 0) {
        return;
    }

    write_prose(f, "answers", (const char *[]){site->label});
    for (const struct question *q = all->at; q < all->at + all->n; q++) {
        element(f, "<li><b>", q->ask, "</b> ");
        element(f, "", q->meanwhile, "<br>");
        element(f, "<span class=why>", q->answer, "</span>");
    }
    fputs("</ul></section>\n", f);
}

static void write_matrix(FILE *f, const struct study *s)
{
    write_prose(f, "matrix", NULL);
    card_begin_table(f, &s->site);

    const struct study_row *before = NULL;
    STUDY_EACH (row, s) {
        if (!study_is_listed(row)) {
            continue;
        }
        if (before == NULL || before->loss.kind != row->loss.kind) {
            fprintf(f, "<tr class=kind><th colspan=%d>%s", card_columns(&s->site),
                    loss_heading(row->loss.kind));
        }
        before = row;

        fputs("<tr><td>", f);
        card_link(f, s, row);
        fputs("<td>", f);
        card_result(f, row);
        card_cells(f, &s->site, row);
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
        if (rows[n] == NULL || rows[n]->effect == STUDY_RECOVERS) {
            element(context, " ", phrase_brief(rows[n]).text, "");
        }
    }
}

static void write_against(FILE *f, const struct impact *i)
{
    write_prose(f, "comparison", (const char *[]){i->site.label, i->against.label});
    study_compare(i->site.study, i->against.study, write_both, f);
    fputs("</table></div></section>\n", f);

    write_findings(f, &i->against, true);
}

static void write_pair_cell(FILE *f, const struct study_row *row, bool sign_only)
{
    fprintf(f, "<td class='e%d%s'>", (int)row->effect, row->doubt.effect ? " open" : "");
    if (sign_only) {
        return;
    }

    if (row->effect == STUDY_RECOVERS && study_longest_ms(row) > 0) {
        fputs(phrase_time(study_longest_ms(row)).text, f);
    } else {
        fputs(phrase_effect(row).text, f);
    }
}

static void write_pairs(FILE *f, const struct study *s)
{
    const uint64_t servers = design_servers(&s->site);
    const bool many = members_count(servers) > PAIRS_WITH_WORDS;
    const struct study_row *last = &s->rows[s->rows_n - 1];
    if (last->loss.kind != LOSS_PAIR || last->seeds == 0) {
        return;
    }

    write_prose(f, "pairs", NULL);
    if (many) {
        fputs("<br>", f);
        for (enum study_effect effect = 0; effect < STUDY_EFFECTS; effect++) {
            card_effect(f, effect);
            fputc(' ', f);
        }
        fputs("</p><div class=scroll><table class='pairs many'>", f);
    } else {
        fputs(" A time is the longest interruption.</p><div class=scroll><table class='pairs'>", f);
    }

    /* A triangle: the first server has no row, and the last has no column. */
    PROC_SET_EACH (id, servers & (servers - 1)) {
        fputs("<tr><th>", f);
        short_names_write(f, &s->site, topology_name(&s->site, id));
        PROC_SET_EACH (earlier, servers & (proc_set_of(id) - 1)) {
            write_pair_cell(f, study_of(s, proc_set_of(id) | proc_set_of(earlier)), many);
        }
    }

    fputs("<tfoot><tr><th>", f);
    PROC_SET_EACH (id, servers) {
        fputs("<th>", f);
        if (proc_id_some(proc_set_next(servers, id))) {
            short_names_write(f, &s->site, topology_name(&s->site, id));
        }
    }
    fputs("</table></div></section>\n", f);
}

static void write_cards(FILE *f, const struct study *s)
{
    write_prose(f, "cards", NULL);
    card_write_all(f, s);
    fputs("</div>", f);
}

static void write_sentences(FILE *f, const json_t *sentences)
{
    fputs("<ul>", f);
    for (size_t n = 0; n < json_array_size(sentences); n++) {
        element(f, "<li>", json_string_value(json_array_get(sentences, n)), "");
    }
    fputs("</ul>", f);
}

static void write_assumed(FILE *f, const struct impact_site *site)
{
    if (json_array_size(site->assumed) > 0) {
        element(f, "<section><h2>Assumed in the file of ", site->label, "</h2>");
        write_sentences(f, site->assumed);
        fputs("</section>", f);
    }
}

static void write_assumptions(FILE *f, const struct study *s)
{
    json_t *assumptions = assumptions_list(s);
    fputs("<section><h2>Assumptions</h2>", f);
    write_sentences(f, assumptions);
    fputs("</section>", f);
    json_decref(assumptions);

    write_prose(f, "timers", (const char *[]){s->site.timers.profile});
    for (enum assumptions_timer timer = 0; timer < ASSUMPTIONS_TIMERS; timer++) {
        const struct assumptions assumption = assumptions_of(&s->site, timer);
        fprintf(f,
                "<tr><td>%s<td style=white-space:nowrap>%s<td><b>%s:</b> %s Set it with "
                "<code>%s</code>.",
                assumption.name, assumption.value.text, assumption.source, assumption.reference,
                assumption.key);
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

static void write_footer(FILE *f, const struct impact *i)
{
    static const char *const ends[] = {
        [LOSS_BY_POWER] = "loses its power", [LOSS_BY_CRASH] = "crashes", [LOSS_BY_HANG] = "hangs"};
    const struct study *s = i->site.study;
    const size_t assumed = json_array_size(i->site.assumed);
    write_prose(f, "footer",
                (const char *[]){REHOME_VERSION, s->site.timers.profile, ends[s->how],
                                 phrase_seeds(s).text});
    if (assumed > 0) {
        fprintf(f, " The site's file itself makes %s.",
                phrase_count((int64_t)assumed, "assumption").text);
    }
    if (i->against.study != NULL) {
        fputs(" The appendix begins with the comparison of the two designs.", f);
    }
    fputs("</p>", f);
}

static bool has_private_network(const struct topology *t)
{
    PROC_SET_EACH (id, design_kind(t, PROC_PG)) {
        if (members_count(design_sides(t, id)) > 1) {
            return true;
        }
    }
    return members_count(design_kind(t, PROC_ICM)) > 1;
}

static void write_legend(FILE *f, const struct study *s)
{
    const struct topology *t = &s->site;
    const char *pg = "Each side of a Peripheral Gateway (PG) uses the CTI Manager of one node.";
    const char *const parts[] = {
        has_private_network(t) ? "; a thick one is a private network" : "",
        design_kind(t, PROC_PG) != 0 ? pg : "",
        headline_critical(s) != 0 ? "A red frame marks a single point of failure." : "",
        guess_doubt_about_design(t) ? "What is dotted or has a ? is guessed." : "",
    };
    write_prose(f, "wiring", parts);
}

static void write_folds_legend(FILE *f, const struct study *s)
{
    const char *who = topology_agents_total(&s->site) > 0 ? "phone or agent" : "phone";
    const char *part = "";
    const char *srst = "";
    STUDY_EACH (row, s) {
        const struct study_routing routing = study_routing_of(row);
        if (study_is_listed(row) && routing.part && routing.ms != 0) {
            part = "“Part”: only some of the new calls fail.";
        }
        if (study_is_listed(row) && row->median[FIGURE_PHONES_SRST] > 0) {
            srst = "“SRST”: only basic calls, through a local router.";
        }
    }

    const char *guesses = "What has a ? rests on a guess.";
    write_prose(
        f, "folds",
        (const char *[]){who, part, srst, guess_doubt_about_results(&s->site) ? guesses : ""});
}

static void write_sheet(FILE *f, const struct impact *i)
{
    const struct study *s = i->site.study;
    char *answer = headline_of(&i->site);
    struct summary_sheet sheet = summary_sheet_begin(f, s, answer);
    fputs("<div class=sheet>", f);
    write_head(f, i, answer);
    free(answer);

    fputs("<section><h2>Findings</h2>", f);
    summary_sheet_write_findings(&sheet, &i->site);
    fputs("</section>\n", f);
    summary_sheet_write_questions(&sheet, &i->site.questions);

    write_legend(f, s);
    wiring_svg_draw_sheet(f, &s->site, headline_critical(s));
    fputs("</section>\n", f);

    write_folds_legend(f, s);
    card_begin_table(f, &s->site);
    summary_sheet_write_losses(&sheet, s);
    fputs("</table></section>\n", f);

    write_footer(f, i);
    fputs("</div>\n", f);
}

static void write_appendix(FILE *f, const struct impact *i)
{
    const struct study *s = i->site.study;
    write_prose(f, "appendix", NULL);
    if (i->against.study != NULL) {
        write_against(f, i);
    }

    if (i->site.findings.n > 0) {
        fputs("<a id=findings></a>", f);
        write_findings(f, &i->site, i->against.study != NULL);
    }
    write_questions(f, &i->site);
    write_questions(f, &i->against);
    write_matrix(f, s);

    if (wiring_svg_is_large(&s->site)) {
        write_legend(f, s);
        wiring_svg_draw(f, &s->site, headline_critical(s));
        fputs("</section>\n", f);
    }

    write_pairs(f, s);
    write_cards(f, s);
    write_assumed(f, &i->site);
    write_assumed(f, &i->against);
    write_assumptions(f, s);

    write_prose(f, "reproduce",
                (const char *[]){REHOME_VERSION, phrase_of("%.10s", i->date).text,
                                 phrase_seeds(s).text, i->again});
    write_file(f, "site.yaml", s);
    write_file(f, "other.yaml", i->against.study);
    fputs("</section></div>", f);
}

void impact_page_write(FILE *f, const struct impact *i)
{
    write_prose(f, "document", (const char *[]){i->site.study->site.name});
    page_style_write(f);
    fprintf(f, "<style>%s%s%s</style>", impact_summary_css, impact_cards_css, impact_media_css);

    fputs("<main>", f);
    write_sheet(f, i);
    write_appendix(f, i);
    fputs("</main></html>\n", f);
}
