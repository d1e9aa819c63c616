#include "cluster/recording/report.h"

#include "cluster/recording/chart.h"
#include "cluster/recording/glossary.h"
#include "cluster/recording/line.h"
#include "cluster/recording/page.h"
#include "cluster/recording/page_style.h"
#include "cluster/recording/report_faults.h"
#include "cluster/recording/summary.h"
#include "node/base/plural.h"

#include <string.h>

#define LEGS_MAX   200 /* of the ledger's exceptions, and of the calls kept */
#define EVENTS_MAX 80

static const char *title_of(const struct judged *j)
{
    return j->title[0] != '\0' ? j->title : j->scenario[0] != '\0' ? j->scenario : "A recorded run";
}

static void head(FILE *f, const struct judged *j)
{
    char stamp[LINE_STAMP_LEN], length[PAGE_TIME_LEN];
    const struct history *h = &j->run.history;
    fputs("<!doctype html><html lang=en><head><meta charset=utf-8>"
          "<meta name=viewport content=\"width=device-width,initial-scale=1\"><title>",
          f);
    page_say(f, "%s: %s – %s", j->site, title_of(j), check_verdict_text(j->verdict));
    fputs("</title>", f);
    page_style_write(f);
    fputs("</head><body><main><p class=site>", f);
    page_text(f, j->site);
    fputs("</p><h1>", f);
    page_text(f, title_of(j));
    fputs("</h1><p class=lead>", f);
    line_stamp(h->begin_us + wall_offset(&j->run.wall, h->begin_us), stamp);
    stamp[19] = '\0';
    stamp[10] = ' ';
    page_say(f, "%u phones, gateways and dialled numbers · profile %s · seed %llu · %s UTC · %s",
             topology_devices(h->topology), h->topology->timers.profile,
             (unsigned long long)j->seed, stamp, page_time(h->end_us - h->begin_us, length));
    fputs("</p>", f);
}

/* Answers, each once. */
static void count(const struct judged *j, uint64_t counts[VERDICTS])
{
    memset(counts, 0, VERDICTS * sizeof counts[0]);
    for (size_t i = 0; i < j->results_n; i++) {
        counts[j->results[i].verdict] += j->results[i].same_as[0] == '\0' ? 1 : 0;
    }
}

static void banner(FILE *f, const struct judged *j)
{
    uint64_t counts[VERDICTS];
    char summary[SUMMARY_LEN];
    count(j, counts);
    fprintf(f, "<section class=\"banner %s\"><div class=word>%s</div><div><div>",
            check_verdict_text(j->verdict), check_verdict_text(j->verdict));
    page_text(f, summary_of(j, summary));
    fputs("</div><div class=sub>", f);
    page_say(f, "%llu of %llu checks passed", (unsigned long long)counts[VERDICT_PASS],
             (unsigned long long)(counts[VERDICT_PASS] + counts[VERDICT_FAIL] +
                                  counts[VERDICT_INCONCLUSIVE]));
    if (counts[VERDICT_FAIL] > 0) {
        fprintf(f, ", <b>%llu failed</b>", (unsigned long long)counts[VERDICT_FAIL]);
    }
    if (counts[VERDICT_INCONCLUSIVE] > 0) {
        fprintf(f, ", %llu saw nothing to judge", (unsigned long long)counts[VERDICT_INCONCLUSIVE]);
    }
    if (counts[VERDICT_DOES_NOT_APPLY] > 0) {
        fprintf(f, "; %llu more did not apply", (unsigned long long)counts[VERDICT_DOES_NOT_APPLY]);
    }
    fputs("</div></div></section>", f);
}

static void card(FILE *f, const char *value, const char *what)
{
    fputs("<div class=card><b>", f);
    page_text(f, value);
    fputs("</b><span>", f);
    page_text(f, what);
    fputs("</span></div>", f);
}

static void card_number(FILE *f, uint64_t value, const char *what)
{
    char text[32];
    snprintf(text, sizeof text, "%llu", (unsigned long long)value);
    card(f, text, what);
}

/* Over all faults, as the summary. */
static void cards(FILE *f, const struct judged *j)
{
    char text[PAGE_TIME_LEN];
    const struct timings t = effects_worst(&j->figures.effects);

    fputs("<div class=cards>", f);
    card(f, page_time(t.callers_out, text),
         "the longest pause in which no caller reached an agent");
    card(f, page_time(t.phones_out, text), "the longest outage of a phone or gateway");
    card(f, page_time(t.agents_out, text), "the longest outage of an agent");
    card_number(f, t.moved, "moves of idle phones and gateways");
    card_number(f, t.lost, "found no server");
    card_number(f, j->figures.preserved, "parties kept their call without a CallManager");
    card_number(f, j->figures.dropped_in_setup, "parties were cut off while a call was set up");
    card(f, page_time(j->figures.media_gap_us, text), "the longest silence in a call");
    fputs("</div>", f);
}

static void timeline(FILE *f, const struct judged *j)
{
    const struct history *h = &j->run.history;
    const struct timings *t = &j->timings;
    fputs("<section><h2>Which nodes served the phones</h2><p class=lead>Phones and gateways in "
          "service at each node. A device is out of service from the failure on, however late it "
          "notices.</p>",
          f);
    chart_legend(f, j);
    chart_phones(f, j, h->begin_us, h->end_us);
    if (t->fault_at != TIMINGS_NONE) {
        int64_t most = t->steady > t->last_rehome ? t->steady : t->last_rehome;
        most = most < 200000 ? 200000 : most;
        fputs("<h2 style=\"margin-top:20px\">The failover, close up</h2>", f);
        int64_t until = t->fault_at + most * 5 / 4;
        chart_phones(f, j, t->fault_at - most / 8, until < h->end_us ? until : h->end_us);
    }
    fputs("</section>", f);
}

static void anatomy(FILE *f, const struct judged *j)
{
    if (j->timings.fault_at == TIMINGS_NONE) {
        return;
    }
    fputs("<section><h2>Anatomy of the failover</h2><p class=lead>After the first fault. Each bar "
          "begins when its cause occurred.</p>",
          f);
    chart_anatomy(f, j);
    fputs("</section>", f);
}

/* With the promises that take its answer. */
static void check_row(FILE *f, const struct judged *j, const struct check_result *r)
{
    const char *word = check_verdict_text(r->verdict);
    fprintf(f, "<tr><td><span class=\"pill %s\">%s</span><td class=id>",
            r->verdict == VERDICT_DOES_NOT_APPLY ? "neutral" : word, word);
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
    fputs(r->decides ? "</span><br><b>This decided the verdict.</b></tr>" : "</span></tr>", f);
}

static void checks(FILE *f, const struct judged *j)
{
    fputs("<section class=long><h2>What was promised, and what happened</h2><div class=scroll>"
          "<table class=checks><thead><tr><th>verdict<th>check<th>promise and "
          "observation</tr></thead><tbody>",
          f);
    /* What decided comes first. */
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

/* What a table left out, if it did. */
static void more(FILE *f, uint64_t all, uint64_t shown)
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

static void ledger_row(FILE *f, const struct judged *j, const struct ledger_entry *e)
{
    const struct history *h = &j->run.history;
    char at[PAGE_TIME_LEN], length[PAGE_TIME_LEN];
    fprintf(f, "<tr><td><span class=\"pill %s\">%s</span><td>",
            is_wrong(e->found) ? "fail" : "inconclusive", ledger_class_text(e->found));
    if (e->leg != UINT32_MAX) {
        const struct history_leg *leg = &h->legs[e->leg];
        page_say(f, "%s%s", e->at_route_point ? "route point " : "",
                 e->at_route_point ? leg->to : leg->number);
        fprintf(f, "<td><code>%016llx</code><td class=n>", (unsigned long long)leg->call.v);
        page_text(f, page_time(leg->begin_us - h->begin_us, at));
        fputs("<td class=n>", f);
        page_text(f, page_time(leg->end_us - leg->begin_us, length));
        fputs("<td>", f);
        page_text(f, reason_text(leg->reason));
    } else {
        page_say(f, "%s", h->rows[e->rows[0]].instrument);
        fprintf(f, "<td><code>%016llx</code><td class=n>–<td class=n>–<td>a row without a leg",
                (unsigned long long)h->rows[e->rows[0]].call.v);
    }
    fputs("<td>", f);
    for (uint32_t i = 0; i < e->rows_n; i++) {
        const struct history_row *row = &h->rows[e->rows[i]];
        page_say(f, "%s%lld%s", i > 0 ? ", " : "", (long long)row->recovery_key,
                 row->partial ? " (partial)" : "");
    }
    fputs(e->rows_n == 0 ? "none</tr>" : "</tr>", f);
}

/* What must not be stands open; what the fault explains is folded. */
static void ledger_rows(FILE *f, const struct judged *j, bool wrong)
{
    const struct ledger *l = &j->ledger;
    uint64_t wanted = 0, shown = 0;
    for (unsigned c = LEDGER_OK + 1; c < LEDGER_LEFT_OUT; c++) {
        wanted += is_wrong((enum ledger_class)c) == wrong ? l->by_class[c] : 0;
    }
    if (wanted == 0) {
        return;
    }
    if (!wrong) {
        fprintf(f, "<details><summary>the %llu that a fault explains</summary>",
                (unsigned long long)wanted);
    }
    fputs("<div class=scroll><table><thead><tr><th>class<th>phone<th>call<th class=n>began at"
          "<th class=n>lasted<th>ended<th>RecoveryKey of its rows</tr></thead><tbody>",
          f);
    for (size_t i = 0; i < l->entries_n; i++) {
        const struct ledger_entry *e = &l->entries[i];
        if (e->found != LEDGER_OK && e->found != LEDGER_LEFT_OUT && is_wrong(e->found) == wrong &&
            shown++ < LEGS_MAX) {
            ledger_row(f, j, e);
        }
    }
    fputs("</tbody></table></div>", f);
    more(f, shown, LEGS_MAX);
    fputs(wrong ? "" : "</details>", f);
}

static void ledger(FILE *f, const struct judged *j)
{
    const struct ledger *l = &j->ledger;
    fputs("<section class=long><h2>The ledger of call records</h2><p class=lead>Every leg that the "
          "phones saw, its class predicted from the fault times, against the rows of "
          "Termination_Call_Detail.",
          f);
    if (!l->conclusive) {
        page_say(f, " Not judged: %s.", l->why_not);
    }
    fputs("</p><div class=strip>", f);
    for (unsigned c = 0; c < LEDGER_LEFT_OUT && l->calls > 0; c++) {
        if (l->by_class[c] > 0) {
            fprintf(f, "<i style=\"flex:%llu;background:%s\"></i>",
                    (unsigned long long)l->by_class[c], class_colour((enum ledger_class)c));
        }
    }
    fputs("</div><div class=legend>", f);
    for (unsigned c = 0; c < LEDGER_CLASSES; c++) {
        fprintf(f, "<span><i style=\"background:%s\"></i>%llu %s</span>",
                class_colour((enum ledger_class)c), (unsigned long long)l->by_class[c],
                c == LEDGER_LEFT_OUT ? "left out" : ledger_class_text((enum ledger_class)c));
    }
    fputs("</div>", f);
    ledger_rows(f, j, true);
    ledger_rows(f, j, false);
    fputs("</section>", f);
}

static void call_row(FILE *f, const struct judged *j, const struct history_leg *leg)
{
    char talk[PAGE_TIME_LEN], gap[PAGE_TIME_LEN];
    struct device_info info = {0};
    bool known = topology_device(j->run.history.topology, leg->device, &info);
    fputs("<tr><td class=id>", f);
    page_text(f, known ? info.name : "?");
    fputs("<td>", f);
    page_text(f, leg->number);
    fprintf(f, "<td><code>%016llx</code><td>", (unsigned long long)leg->call.v);
    page_text(f, leg->preserved ? "kept its media" : "dropped in setup");
    fputs("<td class=n>", f);
    page_text(f, leg->answer_us != 0 ? page_time(leg->end_us - leg->answer_us, talk) : "–");
    fputs("<td class=n>", f);
    page_text(f, leg->answer_us != 0 ? page_time(leg->gap_us, gap) : "–");
    fputs("<td>", f);
    page_text(f, reason_text(leg->reason));
    fputs("</tr>", f);
}

static void calls(FILE *f, const struct judged *j)
{
    const struct history *h = &j->run.history;
    uint64_t shown = 0;
    fputs("<section class=long><h2>Calls that the fault touched</h2><p class=lead>", f);
    page_say(f, "%llu %s media, %llu %s being set up.", (unsigned long long)j->figures.preserved,
             plural_of(j->figures.preserved, "leg kept its", "legs kept their"),
             (unsigned long long)j->figures.dropped_in_setup,
             plural_of(j->figures.dropped_in_setup, "was dropped while it was",
                       "were dropped while they were"));
    if (j->figures.preserved + j->figures.dropped_in_setup == 0) {
        fputs("</p></section>", f);
        return;
    }
    fputs("</p><details><summary>show them</summary><div "
          "class=scroll><table><thead><tr><th>device<th>number<th>call<th>what happened"
          "<th class=n>talked<th class=n>longest pause<th>ended</tr></thead><tbody>",
          f);
    for (size_t i = 0; i < h->legs_n; i++) {
        const struct history_leg *leg = &h->legs[i];
        if ((leg->preserved || leg->reason == REASON_DROPPED_IN_SETUP) && shown++ < LEGS_MAX) {
            call_row(f, j, leg);
        }
    }
    fputs("</tbody></table></div>", f);
    more(f, shown, LEGS_MAX);
    fputs("</details></section>", f);
}

static void processes(FILE *f, const struct judged *j)
{
    fputs("<section><h2>Processes</h2>", f);
    chart_processes(f, j);
    fputs("</section>", f);
}

static bool is_key_moment(const struct event *e)
{
    switch ((int)e->kind) {
    case EVENT_FAULT:
    case EVENT_HEAL:
    case EVENT_SERVICE_CRASH:
    case EVENT_SERVICE_STOP:
    case EVENT_PROCESS_STOP:
    case EVENT_NODE_DOWN:
    case EVENT_RAFT_SERVING:
    case EVENT_LEASE_LOST:
    case EVENT_PROVIDER_UP:
    case EVENT_PROVIDER_DOWN:
    case EVENT_PG_ACTIVE:
    case EVENT_PG_STANDBY:
    case EVENT_PG_GRANTED:
    case EVENT_PG_REFUSED:
    case EVENT_CTI_GAP:
        return true;
    default:
        return false;
    }
}

/* What the event means, up to its first semicolon, with the name of the peer for the word. */
static void moment_text(FILE *f, const struct topology *t, const struct event *e)
{
    const char *text = event_explanation(e->kind);
    const char *name = proc_id_some(e->peer) ? topology_name(t, e->peer) : "";
    int length = (int)strcspn(text, ";");
    const char *peer = strstr(text, "peer");
    if (name[0] == '\0') {
        page_say(f, "%.*s", length, text);
    } else if (peer == NULL || peer >= text + length) {
        page_say(f, "%.*s: %s", length, text, name);
    } else {
        page_say(f, "%.*s%s%.*s", (int)(peer - text), text, name, length - (int)(peer - text) - 4,
                 peer + 4);
    }
}

static void moments(FILE *f, const struct judged *j)
{
    const struct history *h = &j->run.history;
    char at[PAGE_TIME_LEN];
    int64_t zero = j->timings.fault_at != TIMINGS_NONE ? j->timings.fault_at : h->begin_us;
    uint64_t shown = 0;
    fputs("<section class=long><h2>Key moments</h2><div class=scroll><table><thead><tr>"
          "<th class=n>time<th>process<th>what it says</tr></thead><tbody>",
          f);
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (!is_key_moment(e) || shown++ >= EVENTS_MAX) {
            continue;
        }
        bool before = e->at.us < zero;
        fprintf(f, "<tr><td class=n>%s%s<td class=id>", before ? "−" : "+",
                page_time(before ? zero - e->at.us : e->at.us - zero, at));
        page_text(f, e->proc.v > PROCS_MAX ? "operator" : topology_name(h->topology, e->proc));
        fputs("<td>", f);
        moment_text(f, h->topology, e);
        fputs("<br><span class=obs>", f);
        page_say(f, "%s%s%s%s%s", event_word(e->kind),
                 e->text[0] != '\0' || e->reason != REASON_NONE ? ": " : "", e->text,
                 e->text[0] != '\0' && e->reason != REASON_NONE ? ", " : "",
                 e->reason != REASON_NONE ? reason_text(e->reason) : "");
        fputs("</span></tr>", f);
    }
    fputs("</tbody></table></div>", f);
    more(f, shown, EVENTS_MAX);
    fputs("</section>", f);
}

/* A record of several machines says how their clocks were brought together. */
static void clocks(FILE *f, const struct judged *j)
{
    const struct run_clocks *c = &j->run.clocks;
    if (c->n == 0) {
        return;
    }
    fputs("<section><h2>Clocks</h2><p class=note>Each machine’s times were converted to the clock "
          "of the machine that ran the command. An offset is known to half of the quickest round "
          "trip.</p><div class=scroll><table><thead><tr><th>Machine<th class=n>Monotonic, s<th "
          "class=n>Wall, ms<th class=n>Known to, ms<th class=n>Samples</tr></thead><tbody>",
          f);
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

static void words(FILE *f)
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
    fputs(
        "<p class=note>Written by rehome from the recorded events, the phones’ own call log "
        "and the record database. The judges never include the code that they judge; a check that "
        "saw nothing says so.</p></main></body></html>\n",
        f);
}

enum err report_write(const struct judged *j, const char *path)
{
    char beside[4096];
    if (snprintf(beside, sizeof beside, "%s.new", path) >= (int)sizeof beside) {
        return ERR_IO;
    }
    FILE *f = fopen(beside, "we");
    if (f == NULL) {
        return ERR_IO;
    }
    head(f, j);
    banner(f, j);
    const bool chaos = j->chaos && j->figures.effects.ordered_n > 0;
    if (chaos) {
        report_faults_course(f, j);
    } else {
        anatomy(f, j);
        timeline(f, j);
    }
    cards(f, j);
    if (chaos || j->figures.effects.ordered_n > 1) {
        report_faults_table(f, j);
    }
    checks(f, j);
    if (!chaos) {
        processes(f, j);
        moments(f, j);
    }
    ledger(f, j);
    calls(f, j);
    clocks(f, j);
    words(f);
    foot(f);
    bool good = ferror(f) == 0;
    good = fclose(f) == 0 && good;
    return good && rename(beside, path) == 0 ? ERR_OK : ERR_IO;
}
