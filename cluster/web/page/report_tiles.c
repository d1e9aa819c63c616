#include "cluster/web/page/report_tiles.h"

#include "cluster/judge/figures/fault_words.h"
#include "cluster/judge/judgement/words/summary.h"
#include "cluster/web/page/page.h"

#include <inttypes.h>

/* `alarm`: the harm had not ended when the run did. */
static void begin_tile(FILE *f, const char *title, const char *value, const char *what, bool alarm)
{
    fprintf(f, "<div class=\"tile%s\"><h2>%s</h2><p><b>%s</b>%s</p><dl>", alarm ? " fail" : "",
            title, value, what);
}

static void begin_outages(FILE *f, const char *title, const struct effects_outages *outages)
{
    char time[PAGE_TIME_LEN];
    if (outages->hit == 0) {
        begin_tile(f, title, "no outage", "because of a fault", false);
    } else if (outages->stranded > 0) {
        begin_tile(f, title, page_time(outages->longest_us, time), "not all back at the end", true);
    } else {
        begin_tile(f, title, page_time(outages->longest_us, time), "longest outage", false);
    }
}

/* Of several faults, name the one behind the longest outage. */
static void end_outages(FILE *f, const struct effects *all, const struct effects_outages *outages)
{
    const struct effect *cause = effects_numbered(all, outages->cause);
    char clause[FAULT_WORDS_LEN];

    fputs("</dl>", f);
    if (all->faults_n > 1 && cause != NULL) {
        fputs("<small>", f);
        page_printf(f, "Longest after fault %td: %s", cause - all->at + 1,
                    fault_words_clause(all->state.topology, &cause->fault, clause));
        fputs("</small>", f);
    }
    fputs("</div>", f);
}

static void count_row(FILE *f, const char *what, uint64_t n)
{
    if (n > 0) {
        fprintf(f, "<dt>%s<dd>%" PRIu64, what, n);
    }
}

static void time_row(FILE *f, const char *what, int64_t us)
{
    char time[PAGE_TIME_LEN];
    fprintf(f, "<dt>%s<dd>%s", what, page_time(us, time));
}

static void phones(FILE *f, const struct effects *all)
{
    const struct effects_account *cost = &all->by[EFFECTS_FAULT];

    begin_outages(f, cost->gateways_hit > 0 ? "Phones, gateways" : "Phones", &cost->devices);
    if (cost->devices.hit > 0) {
        count_row(f, "out of service", cost->devices.hit);
        count_row(f, "kept their call", all->kept_calls);
        count_row(f, "still out", cost->devices.stranded);
    }
    end_outages(f, all, &cost->devices);
}

static void agents(FILE *f, const struct effects *all)
{
    const struct effects_account *cost = &all->by[EFFECTS_FAULT];

    begin_outages(f, "Agents", &cost->agents);
    count_row(f, "out of service", cost->agents.hit);
    count_row(f, "logged out", cost->logouts.hit);
    count_row(f, "still out", cost->agents.stranded);
    end_outages(f, all, &cost->agents);
}

static void callers(FILE *f, const struct effects *all, uint64_t disconnected)
{
    const struct effects_outages *pauses = &all->by[EFFECTS_FAULT].callers;
    const struct effects_outages *numbers = &all->by[EFFECTS_FAULT].numbers;
    char time[PAGE_TIME_LEN];

    if (pauses->hit > 0) {
        const bool lasts = pauses->stranded > 0;
        begin_tile(f, "Callers", page_time(pauses->longest_us, time),
                   lasts ? "no routing at the end" : "longest routing pause", lasts);
    } else if (all->reached == 0) {
        begin_tile(f, "Callers", "no call", "routed after the first fault", false);
    } else {
        begin_tile(f, "Callers", "no pause", "of all routing by a fault", numbers->stranded > 0);
    }

    count_row(f, "disconnected", disconnected);
    count_row(f, "pauses", pauses->hit);
    if (pauses->hit > 1) {
        time_row(f, "together", pauses->total_us);
    }
    if (summary_names_numbers(all)) {
        count_row(f, "dialled numbers out", numbers->hit);
        time_row(f, "for up to", numbers->longest_us);
        count_row(f, "still out", numbers->stranded);
    }
    end_outages(f, all, pauses);
}

static void ledger_rows(FILE *f, const struct ledger *l)
{
    count_row(f, "whole", l->by_class[LEDGER_OK]);
    count_row(f, "cut short", l->by_class[LEDGER_TRUNCATED]);
    count_row(f, "split", l->by_class[LEDGER_SPLIT]);
    count_row(f, "unseen, no record", l->by_class[LEDGER_UNSEEN]);
    count_row(f, "waiting in an outbox", l->waiting);
}

static void records(FILE *f, const struct judged *j)
{
    const struct summary_records r = summary_records_of(j);
    const char *what = "lost, doubled or wrong";

    if (r.wrong > 0) {
        char value[32];
        snprintf(value, sizeof value, "%" PRIu64, r.wrong);
        begin_tile(f, "Call records", value, what, true);
        ledger_rows(f, &j->ledger);
    } else if (r.failed != NULL) {
        begin_tile(f, "Call records", "some", what, true);
    } else if (r.sound && j->ledger.calls + j->ledger.waiting > 0) {
        begin_tile(f, "Call records", "0", what, false);
        ledger_rows(f, &j->ledger);
    } else {
        begin_tile(f, "Call records", "not judged", "in this run", false);
    }
    fputs("</dl><small><a href=\"#ledger\">See the ledger</a></small></div>", f);
}

void report_tiles_write(FILE *f, const struct judged *j)
{
    const struct topology *t = j->run.history.topology;

    fputs("<div class=tiles>", f);
    phones(f, &j->figures.effects);
    if (topology_agents_total(t) > 0) {
        agents(f, &j->figures.effects);
    }
    if (design_routes(t)) {
        callers(f, &j->figures.effects, j->figures.disconnected);
    }
    if (design_kind(t, PROC_PG) != 0) {
        records(f, j);
    }
    fputs("</div>", f);
}

static bool has_outage(const struct effects_account *a)
{
    return a->devices.hit + a->agents.hit + a->numbers.hit + a->callers.hit > 0;
}

bool report_tiles_have_harm(const struct judged *j)
{
    const struct run_figures *all = &j->figures;
    const struct summary_records r = summary_records_of(j);

    return has_outage(&all->effects.by[EFFECTS_FAULT]) ||
           has_outage(&all->effects.by[EFFECTS_UNEXPLAINED]) ||
           all->preserved + all->dropped_in_setup + all->disconnected > 0 || r.wrong > 0 ||
           r.failed != NULL;
}
