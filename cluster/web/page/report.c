#include "cluster/web/page/report.h"

#include "cluster/judge/store/line.h"
#include "cluster/web/page/chart.h"
#include "cluster/web/page/glossary.h"
#include "cluster/web/page/page.h"
#include "cluster/web/page/page_style.h"
#include "cluster/web/page/report_anatomy.h"
#include "cluster/web/page/report_clients.h"
#include "cluster/web/page/report_ending.h"
#include "cluster/web/page/report_faults.h"
#include "cluster/web/page/report_programs.h"
#include "cluster/web/page/report_replication.h"
#include "cluster/web/page/report_requests.h"
#include "cluster/web/page/report_sip.h"
#include "cluster/web/page/report_tiles.h"
#include "node/base/plural.h"
#include "node/base/raft_only.h"
#include "node/base/stamp.h"

#include <stdlib.h>
#include <string.h>

static const char *title_of(const struct judged *j)
{
    if (j->title[0] != '\0') {
        return j->title;
    }
    return j->scenario[0] != '\0' ? j->scenario : "A recorded run";
}

static void head(FILE *f, const struct judged *j)
{
    char stamp[STAMP_LEN], length[PAGE_TIME_LEN];
    const struct history *h = &j->run.history;

    page_fragment(f, "head");
    page_printf(f, "%s: %s – %s", j->site, title_of(j), check_verdict_text(j->verdict));
    fputs("</title>", f);
    page_style_write(f);

    fputs("</head><body><main><p class=site>", f);
    page_text(f, j->site);
    fputs("</p><h1>", f);
    page_text(f, title_of(j));
    fputs("</h1><p class=about>", f);

    const int64_t begin_us = j->figures.begin_us;
    stamp_text(begin_us + wall_offset(&j->run.wall, begin_us), STAMP_US, stamp);
    /* Cut the stamp to "2026-11-23 20:15:00". */
    stamp[19] = '\0';
    stamp[10] = ' ';
    if (!raft_only(h->topology)) {
        page_printf(f, "%u phones, gateways and dialled numbers · ", topology_devices(h->topology));
    }
    page_printf(f, "profile %s · seed %llu · %s UTC · %s", h->topology->timers.profile,
                (unsigned long long)j->seed, stamp, page_time(h->end_us - begin_us, length));
    if (begin_us > h->begin_us) {
        page_printf(f, " · the standard checks also cover the %s before",
                    page_time(begin_us - h->begin_us, length));
    }
    fputs("</p>", f);
}

static void timeline(FILE *f, const struct judged *j)
{
    const struct history *h = &j->run.history;
    page_fragment(f, "timeline");
    chart_phones(f, j, (struct plot_span){j->figures.begin_us, h->end_us}, chart_origin(j));
    fputs("</section>", f);
}

/* The row also lists the ids of the checks that share this result. */
static void check_row(FILE *f, const struct judged *j, const struct check_result *r)
{
    const char *word = check_verdict_text(r->verdict);
    fprintf(f, "<tr id=check-%td><td><span class=\"pill %s\">%s</span><td class=id>",
            r - j->results + 1, r->verdict == VERDICT_DOES_NOT_APPLY ? "neutral" : word, word);
    page_text(f, r->id);

    for (size_t i = 0; i < j->results_n; i++) {
        if (strcmp(j->results[i].same_as, r->id) == 0) {
            fputs("<br>", f);
            page_text(f, j->results[i].id);
        }
    }

    fputs("<td>", f);
    page_text(f, r->title);
    fputs("<br><span class=obs>", f);
    page_text(f, r->observed);

    char cases[CASES_TEXT_LEN];
    if (cases_text(&r->cases, cases)[0] != '\0') {
        fputs("<br>", f);
        page_text(f, cases);
    }
    fputs("</span>", f);
    if (r->decides) {
        fputs("<br><b>This decided the verdict.</b>", f);
    }
    fputs("</tr>", f);
}

static void checks(FILE *f, const struct judged *j)
{
    page_fragment(f, "checks");

    /* The checks that decided the verdict come first. */
    for (int pass = 0; pass < 2; pass++) {
        for (size_t i = 0; i < j->results_n; i++) {
            const struct check_result *r = &j->results[i];
            if (r->same_as[0] == '\0' && r->decides == (pass == 0)) {
                check_row(f, j, r);
            }
        }
    }

    fputs("</tbody></table></div></section>", f);
}

/* State how many rows a table omits, if any. */
static void note_omitted_rows(FILE *f, uint64_t all, uint64_t shown)
{
    if (all > shown) {
        fprintf(f, "<p class=lead>%llu more like these.</p>", (unsigned long long)(all - shown));
    }
}

static const char *class_colour(enum ledger_class class)
{
    static const char *const colours[LEDGER_CLASSES] = {"var(--pass)", "var(--n0)",   "var(--n2)",
                                                        "var(--n4)",   "var(--fail)", "var(--fail)",
                                                        "var(--fail)", "var(--line)"};
    return colours[class];
}

static bool is_wrong(enum ledger_class class)
{
    return class >= LEDGER_LOST && class <= LEDGER_UNEXPLAINED;
}

static const char *why_legless(const struct ledger_list_entry *e)
{
    if (e->lost == EVENT_NONE) {
        return is_wrong(e->found) ? "a row without a leg" : "a leg of a SIP device";
    }
    return e->lost == EVENT_TCD_WRITTEN ? "written, but never stored" : "never written";
}

static void ledger_row(FILE *f, const struct judged *j, const struct ledger_list_entry *e)
{
    char at[PAGE_TIME_LEN], length[PAGE_TIME_LEN];
    fprintf(f, "<tr><td><span class=\"pill %s\">%s</span><td>",
            is_wrong(e->found) ? "fail" : "inconclusive", ledger_class_text(e->found));

    if (e->has_leg) {
        const struct history_leg *leg = &e->leg;
        if (e->at_route_point) {
            page_printf(f, "route point %s", leg->to);
        } else {
            page_text(f, leg->number);
        }
        fprintf(f, "<td><code>%016llx</code><td class=n>", (unsigned long long)leg->call.v);
        const int64_t began_us = leg->begin_us - j->figures.begin_us;
        page_printf(f, "%s%s", began_us < 0 ? "−" : "", page_time(llabs(began_us), at));
        fputs("<td class=n>", f);
        page_text(f, page_time(leg->end_us - leg->begin_us, length));
        fputs("<td>", f);
        page_text(f, reason_text(leg->reason));
    } else {
        page_text(f, e->number);
        fprintf(f, "<td><code>%016llx</code><td class=n>–<td class=n>–<td>%s",
                (unsigned long long)e->call.v, why_legless(e));
    }

    fputs("<td>", f);
    for (uint32_t i = 0; i < e->rows_n; i++) {
        const struct ledger_list_row *row = &e->rows[i];
        page_printf(f, "%s%lld%s", i > 0 ? ", " : "", (long long)row->recovery_key,
                    row->partial ? " (partial)" : "");
    }
    if (e->rows_n == 0) {
        fputs("none", f);
    }
    fputs("</tr>", f);
}

/* Write the table of wrong legs, or the collapsed table of legs that a fault explains. */
static void ledger_rows(FILE *f, const struct judged *j, bool wrong)
{
    const struct ledger_list *list = wrong ? &j->wrong : &j->explained;
    if (list->n == 0) {
        return;
    }

    if (!wrong) {
        fprintf(f, "<details><summary>the %llu that a fault explains</summary>",
                (unsigned long long)list->all_n);
    }
    page_fragment(f, "ledger-table");

    for (size_t i = 0; i < list->n; i++) {
        ledger_row(f, j, &list->at[i]);
    }

    fputs("</tbody></table></div>", f);
    note_omitted_rows(f, list->all_n, list->n);
    if (!wrong) {
        fputs("</details>", f);
    }
}

static void ledger(FILE *f, const struct judged *j)
{
    const struct ledger *l = &j->ledger;
    page_fragment(f, "ledger");
    fprintf(f, " This run left out %llu.", (unsigned long long)l->by_class[LEDGER_LEFT_OUT]);
    if (!l->conclusive) {
        page_printf(f, " Not judged: %s.", l->why_not);
    }

    fputs("</p><div class=strip>", f);
    for (unsigned c = 0; c < LEDGER_LEFT_OUT; c++) {
        if (l->by_class[c] > 0) {
            fprintf(f, "<i style=\"flex:%llu;background:%s\"></i>",
                    (unsigned long long)l->by_class[c], class_colour((enum ledger_class)c));
        }
    }

    fputs("</div><div class=legend>", f);
    for (enum ledger_class c = 0; c < LEDGER_LEFT_OUT; c++) {
        if (l->by_class[c] > 0) {
            fprintf(f, "<span><i style=\"background:%s\"></i>%llu %s</span>", class_colour(c),
                    (unsigned long long)l->by_class[c], ledger_class_text(c));
        }
    }
    fputs("</div>", f);

    ledger_rows(f, j, true);
    ledger_rows(f, j, false);
    fputs("</section>", f);
}

static void call_row(FILE *f, const struct judged *j, const struct history_leg *leg)
{
    char talk[PAGE_TIME_LEN] = "–";
    char gap[PAGE_TIME_LEN] = "–";
    if (leg->answer_us != 0) {
        page_time(leg->end_us - leg->answer_us, talk);
        page_time(leg->gap_us, gap);
    }

    struct device_info info = {0};
    bool known = topology_device(j->run.history.topology, leg->device, &info);

    fputs("<tr><td class=id>", f);
    page_text(f, known ? info.name : "?");
    fputs("<td>", f);
    page_text(f, leg->number);
    fprintf(f, "<td><code>%016llx</code><td>", (unsigned long long)leg->call.v);
    page_text(f, leg->preserved ? "kept its media" : "dropped in setup or change");
    fputs("<td class=n>", f);
    page_text(f, talk);
    fputs("<td class=n>", f);
    page_text(f, gap);
    fputs("<td>", f);
    page_text(f, reason_text(leg->reason));
    fputs("</tr>", f);
}

static void calls(FILE *f, const struct judged *j)
{
    const struct run_details *d = &j->figures.details;
    fputs("<section class=long><h2>Calls that the fault touched</h2><p class=lead>", f);
    page_printf(f, "%llu %s media, %llu %s being set up or changed.",
                (unsigned long long)j->figures.preserved,
                plural_of(j->figures.preserved, "leg kept its", "legs kept their"),
                (unsigned long long)j->figures.dropped_in_setup,
                plural_of(j->figures.dropped_in_setup, "was dropped while it was",
                          "were dropped while they were"));
    if (j->figures.media_gap_us > 0) {
        char gap[PAGE_TIME_LEN];
        page_printf(f, " The longest silence in a judged call was %s.",
                    page_time(j->figures.media_gap_us, gap));
    }

    if (j->figures.preserved + j->figures.dropped_in_setup == 0 || d->touched_n == 0) {
        fputs("</p></section>", f);
        return;
    }

    fputs("</p>", f);
    page_fragment(f, "calls-table");

    for (uint64_t i = 0; i < d->touched_n && i < RUN_DETAILS_TOUCHED_MAX; i++) {
        call_row(f, j, &d->touched[i]);
    }

    fputs("</tbody></table></div>", f);
    note_omitted_rows(f, d->touched_n, RUN_DETAILS_TOUCHED_MAX);
    if (j->run.history.topology->sip_n > 0) {
        fputs("<p class=lead>A SIP device keeps no call log, so its legs have no row here.</p>", f);
    }
    fputs("</details></section>", f);
}

static void tradeoff(FILE *f, const struct judged *j)
{
    if (!tradeoff_some(&j->figures.tradeoff)) {
        return;
    }

    fprintf(f, "<section><h2>Without a quorum, under <code>partition: %s</code></h2><table><tbody>",
            partition_text(j->run.history.topology->policies.partition));
    for (enum tradeoff_figure i = 0; i < TRADEOFF_FIGURES; i++) {
        fprintf(f, "<tr><td>%s<td class=n>%llu</tr>", tradeoff_text(i),
                (unsigned long long)j->figures.tradeoff.count[i]);
    }
    fputs("</tbody></table></section>", f);
}

static void exercised(FILE *f, const struct judged *j)
{
    fputs("<section id=exercised><h2>What the run exercised</h2><p class=lead>A pass says nothing "
          "about what never happened.</p><div class=cards>",
          f);
    for (enum exercised_path p = 0; p < EXERCISED_PATHS; p++) {
        if (exercised_applies(p, j->run.history.topology)) {
            fprintf(f, "<div class=card><b>%llu</b><span>%s</span></div>",
                    (unsigned long long)j->figures.exercised.count[p], exercised_label(p));
        }
    }
    fputs("</div></section>", f);
}

static void processes(FILE *f, const struct judged *j)
{
    page_fragment(f, "processes");
    chart_processes(f, j);
    fputs("</section>", f);
}

/* Write the explanation of the event up to its first semicolon, with the peer's name in place of
 * the word "peer". */
static void moment_text(FILE *f, const struct topology *t, const struct event *e)
{
    const char *text = event_explanation(e->kind);
    const char *name = proc_id_some(e->peer) ? topology_name(t, e->peer) : "";
    int length = (int)strcspn(text, ";");
    const char *peer = strstr(text, "peer");

    if (name[0] == '\0') {
        page_printf(f, "%.*s", length, text);
    } else if (peer == NULL || peer >= text + length) {
        page_printf(f, "%.*s: %s", length, text, name);
    } else {
        page_printf(f, "%.*s%s%.*s", (int)(peer - text), text, name,
                    length - (int)(peer - text) - 4, peer + 4);
    }
}

static bool is_unordered(const struct event *e)
{
    return (e->kind == EVENT_FAULT || e->kind == EVENT_HEAL) && event_fault_is_outside(e);
}

/* Such an event was inferred, and the operator had no part in it. */
static void unordered_moment(FILE *f, const struct topology *t, const struct event *e)
{
    const char *what = event_fault(e) == FAULT_HANG ? "stands still" : "ends";
    page_text(f, topology_name(t, e->peer));
    fprintf(f, "<td>the process %s<br><span class=obs>", e->kind == EVENT_HEAL ? "goes on" : what);
    page_printf(f, "%s, which nobody ordered", e->text);
    fputs("</span></tr>", f);
}

static void moments(FILE *f, const struct judged *j)
{
    const struct history *h = &j->run.history;
    char at[PAGE_TIME_LEN];
    int64_t zero = chart_origin(j);
    const struct run_details *d = &j->figures.details;

    page_fragment(f, "moments");

    for (uint64_t i = 0; i < d->moments_n && i < RUN_DETAILS_MOMENTS_MAX; i++) {
        const struct event *e = &d->moments[i];
        bool before = e->at.us < zero;
        fprintf(f, "<tr><td class=n>%s%s<td class=id>", before ? "−" : "+",
                page_time(llabs(e->at.us - zero), at));
        if (is_unordered(e)) {
            unordered_moment(f, h->topology, e);
            continue;
        }

        page_text(f, e->proc.v > PROCS_MAX ? "operator" : topology_name(h->topology, e->proc));
        fputs("<td>", f);
        moment_text(f, h->topology, e);

        fputs("<br><span class=obs>", f);
        page_text(f, event_word(e->kind));
        const char *separator = ": ";
        if (e->text[0] != '\0') {
            page_printf(f, "%s%s", separator, e->text);
            separator = ", ";
        }
        if (e->reason != REASON_NONE) {
            page_printf(f, "%s%s", separator, reason_text(e->reason));
        }
        fputs("</span></tr>", f);
    }

    fputs("</tbody></table></div>", f);
    note_omitted_rows(f, d->moments_n, RUN_DETAILS_MOMENTS_MAX);
    fputs("</section>", f);
}

/* For a recording of several machines, show the measured offsets of their clocks. */
static void clocks(FILE *f, const struct judged *j)
{
    const struct run_clocks *c = &j->run.clocks;
    if (c->n == 0) {
        return;
    }

    page_fragment(f, "clocks");

    for (uint32_t i = 0; i < c->n; i++) {
        const struct run_clock *one = &c->at[i];
        fputs("<tr><td class=id>", f);
        page_text(f, one->name);
        fprintf(f, "<td class=n>%+.6f<td class=n>%+.3f<td class=n>%.3f<td class=n>%u</tr>",
                (double)one->shift_us / 1e6, (double)one->wall_shift_us / 1e3,
                (double)one->known_to_us / 1e3, one->samples);
    }
    fputs("</tbody></table></div></section>", f);
}

static void glossary(FILE *f)
{
    static const char *const used[] = {"CallManager", "CTI Manager", "re-home", "route point",
                                       "registry",    "leader",      "lease",   "device epoch",
                                       "PG",          "side",        "monitor", "leg",
                                       "TCD",         "truncated",   "split",   "unseen"};
    fputs("<section class=long><h2>Words on this page</h2><dl class=words>", f);

    for (size_t i = 0; i < sizeof used / sizeof used[0]; i++) {
        const struct glossary_row *row = glossary_rows;
        while (row->word != NULL && strcmp(row->word, used[i]) != 0) {
            row++;
        }
        ASSERT(row->word != NULL);

        fputs("<dt>", f);
        page_text(f, row->word);
        fputs("<dd>", f);
        page_text(f, row->text);
    }
    fputs("</dl></section>", f);
}

static void foot(FILE *f)
{
    page_fragment(f, "foot");
    fputc('\n', f);
}

/* For a cluster without phones. */
static void raft_sections(FILE *f, const struct judged *j)
{
    (void)report_ending_write(f, j);
    report_requests_write(f, j);
    report_replication_write(f, j, "Replication");
    report_programs_write(f, j);
    checks(f, j);
    processes(f, j);
    clocks(f, j);
}

static void sections(FILE *f, const struct judged *j)
{
    const bool has_tiles = report_ending_write(f, j);
    const bool chaos = j->chaos && j->figures.effects.ordered_n > 0;

    /* What a run was about comes first. */
    const bool harmed = report_tiles_have_harm(j);
    if (!harmed) {
        report_requests_write(f, j);
    }
    if (has_tiles) {
        report_tiles_write(f, j);
    }
    if (chaos) {
        report_faults_timeline(f, j);
    } else {
        timeline(f, j);
    }

    report_anatomy_write(f, j);
    if (chaos || j->figures.effects.ordered_n > 1) {
        report_faults_table(f, j);
    }
    tradeoff(f, j);
    report_replication_write(f, j, "Replication");
    if (harmed) {
        report_requests_write(f, j);
    }
    report_clients_write(f, j);
    report_programs_write(f, j);
    exercised(f, j);
    checks(f, j);
    if (!chaos) {
        processes(f, j);
        moments(f, j);
    }

    ledger(f, j);
    calls(f, j);
    report_sip_write(f, j);
    clocks(f, j);
    glossary(f);
}

enum err report_write(const struct judged *j, const char *path)
{
    char temporary[4096];
    if (snprintf(temporary, sizeof temporary, "%s.new", path) >= (int)sizeof temporary) {
        return ERR_IO;
    }

    FILE *f = fopen(temporary, "we");
    if (f == NULL) {
        return ERR_IO;
    }

    head(f, j);
    if (raft_only(j->run.history.topology)) {
        raft_sections(f, j);
    } else {
        sections(f, j);
    }
    foot(f);

    bool good = ferror(f) == 0;
    good = fclose(f) == 0 && good;
    if (!good || rename(temporary, path) != 0) {
        (void)remove(temporary);
        return ERR_IO;
    }
    return ERR_OK;
}
