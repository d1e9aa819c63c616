#include "cluster/judge/judgement/words/ending_tiles.h"

#include "cluster/judge/figures/fault_words.h"
#include "cluster/judge/judgement/words/summary.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/judge/text/page_time.h"
#include "node/base/design.h"

#include <inttypes.h>
#include <stdio.h>

#define COUNT_LEN 24

static json_t *tile_of(const char *title, const char *value, const char *what, bool alarm)
{
    return json_pack("{s:s, s:s, s:s, s:b, s:[], s:s, s:s}", "title", title, "value", value, "what",
                     what, "alarm", alarm, "rows", "note", "", "anchor", "");
}

static const char *count_text(uint64_t n, char ret[COUNT_LEN])
{
    snprintf(ret, COUNT_LEN, "%" PRIu64, n);
    return ret;
}

static void add_row(json_t *tile, const char *label, const char *text)
{
    json_array_append_new(json_object_get(tile, "rows"),
                          json_pack("{s:s, s:s}", "label", label, "text", text));
}

static void add_count(json_t *tile, const char *label, uint64_t n)
{
    char count[COUNT_LEN];
    if (n > 0) {
        add_row(tile, label, count_text(n, count));
    }
}

static void add_time(json_t *tile, const char *label, int64_t us)
{
    char time[PAGE_TIME_LEN];
    add_row(tile, label, page_time(us, time));
}

static json_t *tile_of_outages(const char *title, const struct effects_outages *outages)
{
    char time[PAGE_TIME_LEN];
    if (outages->hit == 0) {
        return tile_of(title, "no outage", "because of a fault", false);
    }

    const bool lasts = outages->stranded > 0;
    return tile_of(title, page_time(outages->longest_us, time),
                   lasts ? "not all back at the end" : "longest outage", lasts);
}

/* Of several faults, name the one behind the longest outage. */
static void add_cause(json_t *tile, const struct effects *all,
                      const struct effects_outages *outages)
{
    const struct effect *cause = effects_numbered(all, outages->cause);
    char clause[FAULT_WORDS_LEN];
    if (all->faults_n > 1 && cause != NULL) {
        json_text_add(json_object_get(tile, "note"), "Longest after fault %td: %s",
                      cause - all->at + 1,
                      fault_words_clause(all->state.topology, &cause->fault, clause));
    }
}

static json_t *phones(const struct effects *all)
{
    const struct effects_account *cost = &all->by[EFFECTS_FAULT];
    json_t *tile =
        tile_of_outages(cost->gateways_hit > 0 ? "Phones, gateways" : "Phones", &cost->devices);

    if (cost->devices.hit > 0) {
        add_count(tile, "out of service", cost->devices.hit);
        add_count(tile, "kept their call", all->kept_calls);
        add_count(tile, "still out", cost->devices.stranded);
    }
    add_cause(tile, all, &cost->devices);
    return tile;
}

static json_t *agents(const struct effects *all)
{
    const struct effects_account *cost = &all->by[EFFECTS_FAULT];
    json_t *tile = tile_of_outages("Agents", &cost->agents);

    add_count(tile, "out of service", cost->agents.hit);
    add_count(tile, "logged out", cost->logouts.hit);
    add_count(tile, "still out", cost->agents.stranded);
    add_cause(tile, all, &cost->agents);
    return tile;
}

static json_t *tile_of_routing(const struct effects *all)
{
    const struct effects_account *cost = &all->by[EFFECTS_FAULT];
    char time[PAGE_TIME_LEN];

    if (cost->callers.hit > 0) {
        const bool lasts = cost->callers.stranded > 0;
        return tile_of("Callers", page_time(cost->callers.longest_us, time),
                       lasts ? "no routing at the end" : "longest routing pause", lasts);
    }
    if (all->reached == 0) {
        return tile_of("Callers", "no call", "routed after the first fault", false);
    }
    return tile_of("Callers", "no pause", "of all routing by a fault", cost->numbers.stranded > 0);
}

static json_t *callers(const struct effects *all, uint64_t disconnected)
{
    const struct effects_outages *pauses = &all->by[EFFECTS_FAULT].callers;
    const struct effects_outages *numbers = &all->by[EFFECTS_FAULT].numbers;
    json_t *tile = tile_of_routing(all);

    add_count(tile, "disconnected", disconnected);
    add_count(tile, "pauses", pauses->hit);
    if (pauses->hit > 1) {
        add_time(tile, "together", pauses->total_us);
    }
    if (summary_names_numbers(all)) {
        add_count(tile, "dialled numbers out", numbers->hit);
        add_time(tile, "for up to", numbers->longest_us);
        add_count(tile, "still out", numbers->stranded);
    }
    add_cause(tile, all, pauses);
    return tile;
}

static json_t *tile_of_ledger(const struct judged *j)
{
    const struct summary_records r = summary_records_of(j);
    const struct ledger *l = &j->ledger;
    const char *what = "lost, doubled or wrong";
    if (r.wrong == 0 && r.failed != NULL) {
        return tile_of("Call records", "some", what, true);
    }
    if (r.wrong == 0 && (!r.sound || l->calls + l->waiting == 0)) {
        return tile_of("Call records", "not judged", "in this run", false);
    }

    char count[COUNT_LEN];
    json_t *tile = tile_of("Call records", count_text(r.wrong, count), what, r.wrong > 0);
    add_count(tile, "whole", l->by_class[LEDGER_OK]);
    add_count(tile, "cut short", l->by_class[LEDGER_TRUNCATED]);
    add_count(tile, "split", l->by_class[LEDGER_SPLIT]);
    add_count(tile, "unseen, no record", l->by_class[LEDGER_UNSEEN]);
    add_count(tile, "waiting in an outbox", l->waiting);
    return tile;
}

json_t *ending_tiles_json(const struct judged *j)
{
    const struct topology *t = j->run.history.topology;
    json_t *tiles = json_array();

    json_array_append_new(tiles, phones(&j->figures.effects));
    if (topology_agents_total(t) > 0) {
        json_array_append_new(tiles, agents(&j->figures.effects));
    }
    if (design_routes(t)) {
        json_array_append_new(tiles, callers(&j->figures.effects, j->figures.disconnected));
    }
    if (design_kind(t, PROC_PG) != 0) {
        json_t *records = tile_of_ledger(j);
        json_object_set_new(records, "anchor", json_string("ledger"));
        json_array_append_new(tiles, records);
    }
    return tiles;
}
