#include "cluster/chaos/random/sim_result.h"

#include "cluster/chaos/runner/parts.h"
#include "cluster/chaos/runner/seed_log.h"
#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/chaos/scenario/scenario_setup.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/site/topology_text.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/outcome.h"
#include "cluster/terminal/text.h"

#include <sys/resource.h>

enum total { DIGEST, EVENTS, LEGS, ROWS, SIP_TALKS, VIRTUAL_US, MEMORY_KIB, VERDICT, TOTALS };

/* Note the likeliest cause in full, and the other failed checks by id. */
static void note_failure(struct sim_result *r)
{
    const struct sim_outcome *o = &r->outcome;
    const struct check_result *first = check_first_failure(o->results, o->results_n);
    if (first == NULL) {
        return;
    }

    memcpy(r->check, first->id, sizeof r->check);
    memcpy(r->observed, first->observed, sizeof r->observed);
    for (const struct check_result *c = o->results; c < o->results + o->results_n; c++) {
        if (c->verdict == VERDICT_FAIL && c != first) {
            text_add(r->observed, sizeof r->observed, "; %s, too", c->id);
        }
    }
}

void sim_result_play(const struct sim_seed *ask, uint64_t seed, struct sim_result *ret)
{
    struct sim_seed_case c;
    memset(ret, 0, sizeof *ret);
    sim_seed_case_init(ask, seed, &c);
    sim_seed_play(ask, &c.scenario, seed, &ret->outcome);
    sim_seed_case_deinit(&c);
    note_failure(ret);

    struct rusage used;
    ret->memory_kib = getrusage(RUSAGE_SELF, &used) == 0 ? (uint64_t)used.ru_maxrss : 0;
}

void sim_result_crash(const char *words, struct sim_result *ret)
{
    memset(ret, 0, sizeof *ret);
    ret->crashed = true;
    ret->outcome.verdict = VERDICT_FAIL;
    snprintf(ret->check, sizeof ret->check, "crash");
    snprintf(ret->observed, sizeof ret->observed, "%s", words);
}

/* -- JSON. Only the build that wrote it reads it, so its lists need no names. -- */

static json_t *doubts_json(const struct sim_outcome *o)
{
    json_t *doubts = json_array();
    for (const struct check_result *c = o->results; c < o->results + o->results_n; c++) {
        if (o->verdict == VERDICT_INCONCLUSIVE && c->decides) {
            json_array_append_new(
                doubts, json_pack("[o, o]", json_text_of(c->id), json_text_of(c->observed)));
        }
    }
    return doubts;
}

json_t *sim_result_json(const struct sim_result *r)
{
    const struct sim_outcome *o = &r->outcome;
    const uint64_t totals[TOTALS] = {[DIGEST] = o->digest,
                                     [EVENTS] = o->events,
                                     [LEGS] = o->legs,
                                     [ROWS] = o->rows,
                                     [SIP_TALKS] = o->sip_talks,
                                     [VIRTUAL_US] = (uint64_t)o->virtual_us,
                                     [MEMORY_KIB] = r->memory_kib,
                                     [VERDICT] = o->verdict};

    json_t *tradeoffs = json_array();
    for (enum partition p = 0; p < PARTITION_COUNT; p++) {
        json_array_append_new(tradeoffs, seed_log_list(o->tradeoffs[p].count, TRADEOFF_FIGURES));
    }

    return json_pack("{s:o, s:o, s:b, s:o, s:o, s:o, s:o, s:o}", "check", json_text_of(r->check),
                     "observed", json_text_of(r->observed), "crashed", (int)r->crashed, "doubts",
                     doubts_json(o), "totals", seed_log_list(totals, TOTALS), "fired",
                     seed_log_list(o->fired, FAULT_COUNT), "counts",
                     seed_log_list(o->counts, EVENT_COUNT), "tradeoffs", tradeoffs);
}

static void read_doubts(const json_t *doubts, struct sim_outcome *o)
{
    for (; o->results_n < json_array_size(doubts) && o->results_n < CHECK_RESULTS_MAX;
         o->results_n++) {
        const json_t *doubt = json_array_get(doubts, o->results_n);
        struct check_result *c = &o->results[o->results_n];
        c->verdict = VERDICT_INCONCLUSIVE;
        c->decides = true;
        json_text_bytes(json_array_get(doubt, 0), c->id, sizeof c->id);
        json_text_bytes(json_array_get(doubt, 1), c->observed, sizeof c->observed);
    }
}

bool sim_result_read(const json_t *json, struct sim_result *ret)
{
    struct sim_outcome *o = &ret->outcome;
    uint64_t totals[TOTALS];
    memset(ret, 0, sizeof *ret);

    bool whole = json_is_string(json_object_get(json, "check")) &&
                 seed_log_numbers(json_object_get(json, "totals"), TOTALS, totals) &&
                 seed_log_numbers(json_object_get(json, "fired"), FAULT_COUNT, o->fired) &&
                 seed_log_numbers(json_object_get(json, "counts"), EVENT_COUNT, o->counts);
    for (enum partition p = 0; p < PARTITION_COUNT; p++) {
        whole = whole && seed_log_numbers(json_array_get(json_object_get(json, "tradeoffs"), p),
                                          TRADEOFF_FIGURES, o->tradeoffs[p].count);
    }
    if (!whole || totals[VERDICT] >= VERDICTS) {
        return false;
    }

    o->digest = totals[DIGEST];
    o->events = totals[EVENTS];
    o->legs = totals[LEGS];
    o->rows = totals[ROWS];
    o->sip_talks = totals[SIP_TALKS];
    o->virtual_us = (int64_t)totals[VIRTUAL_US];
    o->verdict = (enum verdict)totals[VERDICT];
    read_doubts(json_object_get(json, "doubts"), o);

    ret->memory_kib = totals[MEMORY_KIB];
    ret->crashed = json_is_true(json_object_get(json, "crashed"));
    json_text_bytes(json_object_get(json, "check"), ret->check, sizeof ret->check);
    json_text_bytes(json_object_get(json, "observed"), ret->observed, sizeof ret->observed);
    return true;
}

/* -- The options. -- */

/* It leaves out the path of the topology, which may differ between machines. */
static json_t *scenario_hash(const struct scenario *s)
{
    struct scenario anywhere = *s;
    char *text = NULL;
    size_t length = 0;
    if (!scenario_has_own_cluster(s)) {
        snprintf(anywhere.topology, sizeof anywhere.topology, "-");
    }

    FILE *out = memory_text(&text, &length);
    scenario_file_print(out, &anywhere);
    memory_text_end(out);

    json_t *hash = parts_hash(text);
    free(text);
    return hash;
}

static int add_scenario(const struct sim_seed *ask, json_t *options)
{
    struct topology *t = memory_new(1, sizeof *t);
    const int code = scenario_setup_load(ask->scenario, ask->topology, ask->profile, 1, t);
    if (code == OUTCOME_DONE) {
        char *text = topology_text_of(t);
        json_object_set_new(options, "the hash of the scenario", scenario_hash(ask->scenario));
        json_object_set_new(options, "the hash of the topology", parts_hash(text));
        free(text);
    }

    topology_deinit(t);
    free(t);
    return code;
}

static json_t *number_or_null(uint32_t value, uint32_t usual)
{
    return value != usual ? json_integer(value) : json_null();
}

int sim_result_options(const struct sim_seed *ask, json_t **ret_options)
{
    const struct scenario *s = ask->scenario;
    const struct scenario_trigger *trigger = ask->trigger;
    if (s != NULL && trigger == NULL) {
        trigger = &s->triggers[0];
    }

    *ret_options = json_pack(
        "{s:b, s:o, s:o, s:o, s:o, s:b, s:o, s:o, s:o, s:o, s:b, s:b, s:b, s:o}", "--raft", 0,
        "--scenario", json_text_of(s != NULL ? s->name : NULL), "--trigger",
        json_text_of(trigger != NULL ? trigger->name : NULL), "--profile",
        json_text_of(ask->profile), "--faults",
        ask->kinds_text != NULL ? parts_kinds(ask->kinds) : json_null(), "--topology",
        (int)(ask->topology != NULL), "--faults-max", number_or_null(ask->faults_max, SIM_SEED_ALL),
        "the mask of --only", number_or_null(ask->only, SIM_SEED_ALL), "--traffic",
        number_or_null(ask->traffic, 100), "--target", json_text_of(ask->target), "--sip",
        (int)ask->sip, "--cti", (int)ask->cti, "--islands", (int)ask->islands, "--plant",
        json_text_of(ask->plant));
    return s != NULL ? add_scenario(ask, *ret_options) : OUTCOME_DONE;
}
