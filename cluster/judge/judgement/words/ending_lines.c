#include "cluster/judge/judgement/words/ending_lines.h"

#include "cluster/judge/judgement/words/summary.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/judge/text/page_time.h"
#include "node/base/design.h"
#include "node/base/plural.h"
#include "node/base/raft_only.h"

static const char *separator(const json_t *line)
{
    return json_string_length(line) > 0 ? "; " : "";
}

static void add_count(json_t *line, uint64_t n, const char *what)
{
    if (n > 0) {
        json_text_add(line, "%s%llu %s", separator(line), (unsigned long long)n, what);
    }
}

static void add_outages(json_t *line, const struct effects_outages *outages, const char *what)
{
    char time[PAGE_TIME_LEN];
    if (outages->hit == 0) {
        json_text_add(line, "no outage because of a fault");
        return;
    }

    add_count(line, outages->hit, what);
    if (outages->cause != 0) {
        json_text_add(line, " for %s%s", outages->hit > 1 ? "up to " : "",
                      page_time(outages->longest_us, time));
    } else if (outages->stranded == 0) {
        json_text_add(line, " only during a call");
    }
    add_count(line, outages->stranded, "still out");
}

static json_t *phones(const struct effects *all)
{
    const struct effects_account *cost = &all->by[EFFECTS_FAULT];
    json_t *line = json_string("");

    const char *what = "out of service";
    if (cost->gateways_hit == cost->devices.hit) {
        what = plural_of(cost->gateways_hit, "gateway out", "gateways out");
    } else if (cost->gateways_hit > 0) {
        what = "phones and gateways out";
    }
    add_outages(line, &cost->devices, what);

    if (cost->devices.hit > 0 && cost->devices.stranded == 0) {
        add_count(line, all->kept_calls,
                  plural_of(all->kept_calls, "kept its call", "kept their call"));
    }
    return line;
}

static json_t *agents(const struct effects_account *cost)
{
    json_t *line = json_string("");
    add_outages(line, &cost->agents, "out of service");
    add_count(line, cost->logouts.hit, "logged out");
    return line;
}

static json_t *callers(const struct run_figures *f)
{
    const struct effects_account *cost = &f->effects.by[EFFECTS_FAULT];
    char time[PAGE_TIME_LEN];
    const char *longest = page_time(cost->callers.longest_us, time);
    const char *up_to = cost->callers.hit > 1 ? "up to " : "";
    json_t *line = json_string("");

    add_count(line, f->disconnected, "disconnected");
    json_text_add(line, "%s", separator(line));
    if (cost->callers.stranded > 0) {
        json_text_add(line, "none routed for %s%s, nor at the end", up_to, longest);
    } else if (cost->callers.hit > 0) {
        json_text_add(line, "none reached an agent for %s%s", up_to, longest);
    } else if (f->effects.reached == 0) {
        json_text_add(line, "none routed after the first fault");
    } else {
        json_text_add(line, "no fault paused all routing");
    }

    if (summary_names_numbers(&f->effects)) {
        add_outages(line, &cost->numbers,
                    plural_of(cost->numbers.hit, "dialled number out", "dialled numbers out"));
    }
    return line;
}

static json_t *records(const struct judged *j)
{
    const struct summary_records r = summary_records_of(j);
    const uint64_t *n = j->ledger.by_class;
    if (r.wrong == 0 && r.failed != NULL) {
        return json_sprintf("some lost, doubled or wrong (%s)", r.failed);
    }
    if (r.wrong == 0 && (!r.sound || j->ledger.calls + j->ledger.waiting == 0)) {
        return json_string("not judged in this run");
    }

    json_t *line = json_string("");
    add_count(line, n[LEDGER_TRUNCATED], "cut short");
    add_count(line, n[LEDGER_SPLIT], "split");
    add_count(line, n[LEDGER_UNSEEN], "never written");
    add_count(line, j->ledger.waiting, "waiting");

    if (r.wrong > 0) {
        add_count(line, r.wrong, "lost, doubled or wrong");
        return line;
    }
    json_text_add(line, "%snone lost or doubled", separator(line));
    return line;
}

static json_t *stalls(const struct stalls_sum *sum)
{
    char time[PAGE_TIME_LEN];
    return json_sprintf("this machine stood still for %s%s, which is not counted",
                        sum->n > 1 ? "up to " : "", page_time(sum->longest_us, time));
}

json_t *ending_lines_json(const struct judged *j)
{
    const struct topology *t = j->run.history.topology;
    const struct run_figures *f = &j->figures;
    json_t *lines = json_object();
    if (f->effects.faults_n == 0 || raft_only(t)) {
        return lines;
    }

    char reads[SUMMARY_READS_LEN];
    if (summary_reads(&f->client, reads)[0] != '\0') {
        json_object_set_new(lines, "reads", json_string(reads));
    }

    json_object_set_new(lines, "phones", phones(&f->effects));
    if (topology_agents_total(t) > 0) {
        json_object_set_new(lines, "agents", agents(&f->effects.by[EFFECTS_FAULT]));
    }
    if (design_routes(t)) {
        json_object_set_new(lines, "callers", callers(f));
    }
    if (design_kind(t, PROC_PG) != 0) {
        json_object_set_new(lines, "records", records(j));
    }
    if (f->effects.stalled && f->stalls.n > 0) {
        json_object_set_new(lines, "stalls", stalls(&f->stalls));
    }
    return lines;
}
